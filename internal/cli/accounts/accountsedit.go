package accounts

import (
	"context"
	"fmt"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/wire"
)

func accountsEdit() command.Command {
	var (
		name, user    string
		labels        map[string]string
		noLabels, yes bool
	)
	return command.Command{
		Name:       "edit",
		Args:       []string{"TENANT/ID"},
		MayBeEmpty: "--name",
		Short:      "change an account's display name or labels, or give a shared account to a user",
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&name, "name", "", "display `name` that the account has from now on; an empty one removes it")
			flags.NonEmpty(fs, &user, "user", "give the shared account to the user with this `id`. This cannot be undone")
			flags.Labels(fs, &labels, "label that the account has from now on, in place of its present ones")
			fs.BoolVar(&noLabels, "no-labels", false, "remove all labels")
			flags.Yes(fs, &yes)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			var change wire.AccountChange
			if in.HasFlag["name"] {
				change.DisplayName = &name
			}
			switch {
			case noLabels && labels != nil:
				return command.Usagef("give either --label or --no-labels")
			case noLabels:
				change.Labels = &map[string]string{}
			case labels != nil:
				change.Labels = &labels
			case user == "" && change.DisplayName == nil:
				return command.Usagef("nothing would change; give --name, --user, --label or --no-labels")
			}
			if user != "" {
				if err := in.Confirm(yes, fmt.Sprintf("Give %s to the user %s? This cannot be undone.", in.Arg(), user)); err != nil {
					return err
				}
				change.User = &user
			}
			_, err := c.ChangeAccount(ctx, in.Arg(), change)
			return err
		},
	}
}
