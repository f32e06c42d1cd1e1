package installation

import (
	"context"
	"fmt"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/wire"
)

func Command() command.Command {
	var asJSON bool
	return command.Command{
		Name:  "installation",
		Short: "print the name of the installation, such as production",
		Flags: func(fs *pflag.FlagSet) { flags.JSON(fs, &asJSON) },
		Call: func(ctx context.Context, in *command.Input, api *client.Client) error {
			i, err := api.Installation(ctx)
			switch {
			case err != nil:
			case asJSON:
				err = output.JSON(in.Stdout, i)
			case i.Name == "":
				fmt.Fprintln(in.Stderr, "This installation has no name. Give it one with grantd installation rename.")
			default:
				_, err = fmt.Fprintln(in.Stdout, output.Plain(i.Name))
			}
			return err
		},
		Sub: []command.Command{installationRename()},
	}
}

func installationRename() command.Command {
	var yes bool
	return command.Command{
		Name:       "rename",
		Args:       []string{"NAME"},
		MayBeEmpty: "NAME",
		Short:      "name the installation, or remove its name if NAME is empty; replacing a name needs a confirmation",
		Flags:      func(fs *pflag.FlagSet) { flags.Yes(fs, &yes) },
		Call: func(ctx context.Context, in *command.Input, api *client.Client) error {
			old, err := api.Installation(ctx)
			if err == nil && old.Name != "" && old.Name != in.Arg() {
				err = in.Confirm(yes, fmt.Sprintf("Rename it to %q? It then accepts the files for that name.", in.Arg()))
			}
			if err == nil {
				_, err = api.PutInstallation(ctx, wire.Installation{Name: in.Arg()})
			}
			return err
		},
	}
}
