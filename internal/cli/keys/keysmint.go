package keys

import (
	"context"
	"fmt"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

func keysMint() command.Command {
	var (
		n                                          wire.NewKey
		integrations, permissions, accounts, tools string
		narrow                                     flags.Narrowing
		asJSON                                     bool
	)
	return command.Command{
		Name:  "mint",
		Short: "print a short-lived API key for one task; grantd does not store it",
		Long: `The new key can do no more than the API key with which you run this command, and ends when that
key does. A limit that you leave out is the same as that key's.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&n.Tenant, "tenant", "", "`tenant` that the key is limited to")
			fs.StringVar(&n.User, "user", "", "`id` of the user that the key is limited to")
			fs.BoolVar(&n.AllUsers, "all-users", false, allUsersUsage)
			fs.StringVar(&n.ConfirmURL, "confirm-url", "", "`URL` at which your application confirms the links that the key makes")
			fs.StringVar(&integrations, "integrations", "", "`ids` of integrations that the key is limited to, separated by commas")
			fs.StringVar(&accounts, "accounts", "", "`accounts`, as tenant/id, that the key is limited to, separated by commas")
			fs.StringVar(&permissions, "permissions", "", "`permissions`, separated by commas; admin and keys:mint are not possible")
			fs.StringVar(&n.Agent, "agent", "", "`name` of the AI agent that the key is for")
			fs.StringVar(&n.TTL, "ttl", "", "`time` for which the key works, up to 24h (default: 15m)")
			fs.Func("allow", "`request` that the key may send through the proxy, such as 'GET /contacts/**'; may be repeated", func(s string) error {
				n.Allow = append(n.Allow, s)
				return nil
			})
			fs.StringVar(&tools, "mcp-tools", "", "`names` of the tools of MCP servers that the key may call, separated by commas")
			fs.BoolVar(&n.APITools, "api-tools", false, apiToolsUsage)
			narrow.Register(fs, "each token of the key")
			fs.IntVar(&n.MaxRate, "max-rate", 0, "`requests` a second that the key may make to a node")
			flags.JSON(fs, &asJSON)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			n.Integrations = clean.List(integrations)
			n.Permissions = clean.List(clean.Word(permissions))
			n.Accounts = clean.List(accounts)
			n.MCPTools = flags.CommaList(tools)
			n.Narrowing = narrow.Value()
			if in.HasFlag["max-rate"] && n.MaxRate < 1 {
				return command.Usagef("--max-rate %d allows no request", n.MaxRate)
			}
			k, err := c.MintKey(ctx, n)
			if err != nil {
				return err
			}
			in.Warn(k.Warnings)
			if asJSON {
				return output.JSON(in.Stdout, k)
			}
			_, err = fmt.Fprintln(in.Stdout, k.Secret.Reveal())
			return err
		},
	}
}
