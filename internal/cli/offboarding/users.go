package offboarding

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/operations/display/connectiontext"
	"github.com/grantd/grantd/internal/operations/display/profiletext"
	"github.com/grantd/grantd/wire"
)

func UsersCommand() command.Command {
	return command.Command{Name: "users", Short: "delete users of tenants", Sub: []command.Command{usersDelete()}}
}

func usersDelete() command.Command {
	var o deleteFlags
	var includeTakenOver bool
	return command.Command{
		Name:  "delete",
		Args:  []string{"TENANT", "USER"},
		Short: "delete one user's accounts, API keys, sessions and links, for good",
		Long: `The command first revokes the grants of the user's accounts, and leaves the tenant's shared accounts
alone. The cluster finishes the work even if the command is interrupted or a node fails, and you
can run the command again to see the progress.

If you have deleted this user before, and they have got new accounts since, the command deletes
nothing unless you add --again. It also deletes nothing if another person has taken over one of
the user's accounts, unless you add --include-taken-over.`,
		Flags: func(fs *pflag.FlagSet) {
			o.register(fs, "user")
			fs.BoolVar(&includeTakenOver, "include-taken-over", false, "also delete the accounts that another person has taken over, and revoke that person's grants")
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			tenant, user := in.Args[0], in.Args[1]
			if tenant == "" || user == "" {
				return command.Usagef("TENANT and USER must not be empty")
			}
			with := client.DeleteOptions{Again: o.again, IncludeTakenOver: includeTakenOver}
			return o.delete(ctx, in, c, deletionTarget{
				kind: "user", name: user + " of " + tenant, accounts: client.AccountFilter{Tenant: tenant, User: user},
				start: func(ctx context.Context) (wire.TenantDeletion, error) {
					return c.DeleteUserWith(ctx, tenant, user, with)
				},
				progress: func(ctx context.Context) (wire.TenantDeletion, error) { return c.UserDeletion(ctx, tenant, user) },
				receipt:  func(ctx context.Context, to io.Writer) error { return c.UserReceipt(ctx, tenant, user, to) },

				review: func(ctx context.Context, accounts int) error {
					if accounts == 0 {
						return warnIfUnknownUser(ctx, in, c, tenant, user)
					}
					return warnOfTakeovers(ctx, in, c, tenant, user)
				},
			})
		},
	}
}

// warnOfTakeovers names the accounts of a user that another person has taken over, or may have.
func warnOfTakeovers(ctx context.Context, in *command.Input, c *client.Client, tenant, user string) error {
	var certain, possible []string
	for a, err := range c.AllAccounts(ctx, client.AccountFilter{Tenant: tenant, User: user, Limit: command.PageSize}) {
		switch {
		case err != nil:
			return err
		case connectiontext.IsTakenOver(a):
			certain = append(certain, strings.TrimSuffix(a.Name()+" ("+profiletext.Holder(a.Holder)+")", " ()"))
		case connectiontext.MayBeTakenOver(a):
			possible = append(possible, a.Name())
		}
	}
	if len(possible) > 0 {
		in.Warn([]string{"These accounts may have been taken over: " + strings.Join(possible, ", ") + ". " + connectiontext.UnnamedHolder})
	}
	if len(certain) > 0 {
		in.Warn([]string{"Another person has taken over " + strings.Join(certain, ", ") + ". " + connectiontext.TakeoverConsequence + " " + connectiontext.TakeoverAdvice})
	}
	return nil
}

// warnIfUnknownUser warns of a user without accounts whose id may be mistyped. grantd has no list of users, so it
// deletes any id that it is given.
func warnIfUnknownUser(ctx context.Context, in *command.Input, c *client.Client, tenant, user string) error {
	if d, err := c.UserDeletion(ctx, tenant, user); err == nil && (d.Accounts > 0 || d.Stage != wire.StageDone) {
		return nil // the command is being repeated
	}
	for cursor := ""; ; {
		list, err := c.Keys(ctx, cursor, 0)
		if err != nil || slices.ContainsFunc(list.Keys, func(k wire.Key) bool { return k.Tenant == tenant && k.User == user }) {
			return err
		}
		if cursor = list.NextCursor; cursor == "" {
			in.Warn([]string{fmt.Sprintf("No account and no API key of the user %s was found in the tenant %s. Check both names, which are compared exactly.", user, tenant)})
			return nil
		}
	}
}
