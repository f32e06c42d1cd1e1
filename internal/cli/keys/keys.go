package keys

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/localnode"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/time/duration"
	"github.com/grantd/grantd/wire"
)

func Command() command.Command {
	return command.Command{
		Name:  "keys",
		Short: "create, change, rotate, mint, list, retire, delete and trace API keys",
		Sub:   []command.Command{keysCreate(), keysPut(), keysRotate(), keysMint(), keysList(), keysShow(), keysRetire(), keysDelete(), keysTrace()},
	}
}

func keysCreate() command.Command {
	var (
		o      keyFlags
		asJSON bool
	)
	return command.Command{
		Name:  "create",
		Short: "create an API key and print it; it cannot be shown again",
		Long:  "Each run creates another key. In a step that is repeated, use grantd keys put.",
		Flags: func(fs *pflag.FlagSet) {
			o.register(fs)
			flags.JSON(fs, &asJSON)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			n, err := o.over(in, wire.NewKey{})
			if err != nil {
				return err
			}
			k, err := c.CreateKey(ctx, n)
			if err != nil {
				return err
			}
			in.Warn(k.Warnings)
			if asJSON {
				return output.JSON(in.Stdout, k)
			}
			fmt.Fprintf(in.Stderr, "Key %s was created. It is shown only now; grantd keeps a hash of it.\n", output.Plain(k.ID))
			_, err = fmt.Fprintln(in.Stdout, k.Secret.Reveal())
			return err
		},
	}
}

const apiToolsUsage = "offer the tools at /v1/mcp with which a model sends the requests of --allow to the APIs of the key's accounts"

const allUsersUsage = "let the key of an agent reach the accounts of all users. Without this flag, --user and --accounts, it reaches only shared accounts"

// keyFlags are the flags that describe a key.
type keyFlags struct {
	key                                        wire.NewKey
	integrations, permissions, accounts, tools string
	narrow                                     flags.Narrowing
}

func (o *keyFlags) register(fs *pflag.FlagSet) {
	n := &o.key
	fs.StringVar(&n.Name, "name", "", "`name` of the key, shown in lists")
	fs.StringVar(&n.Tenant, "tenant", "", "`tenant` that the key is limited to, or \""+wire.All+"\" for all")
	flags.NonEmpty(fs, &n.User, "user", "`id` of the user that the key is limited to. The key can also use the tenant's shared accounts, but not change them")
	fs.BoolVar(&n.AllUsers, "all-users", false, allUsersUsage)
	fs.BoolVar(&n.RequireUser, "require-user", false, "refuse every key, session, link and import that this key makes without a user")
	flags.NonEmpty(fs, &n.ConfirmURL, "confirm-url", "`url` at which your application confirms every link that the key makes")
	fs.StringVar(&o.integrations, "integrations", "", "`ids` of integrations that the key is limited to, separated by commas (default: all)")
	fs.StringVar(&o.permissions, "permissions", "", "`permissions`, separated by commas: "+strings.Join(wire.Permissions(), ", "))
	fs.StringVar(&o.accounts, "accounts", "", "`accounts`, as tenant/id, that the key is limited to, separated by commas (default: all accounts that --tenant and --integrations allow)")
	fs.StringVar(&n.Agent, "agent", "", "`name` of the AI agent that the key is for. Each token that the agent gets is recorded in the account's history")
	fs.StringVar(&n.TTL, "ttl", "", "`time` for which the key works, such as 15m or 30d (default: until it is deleted)")
	fs.Func("allow", "`request` that the key may send through the proxy, such as 'GET /contacts/**'; may be repeated (default: any request; with --mcp-tools, only requests to MCP servers)", func(s string) error {
		n.Allow = append(n.Allow, s)
		return nil
	})
	fs.StringVar(&o.tools, "mcp-tools", "", "`names` of the tools of MCP servers that the key may call through the proxy, separated by commas, such as 'list_issues,get_*' (default: any tool; with --allow, no tool)")
	fs.BoolVar(&n.APITools, "api-tools", false, apiToolsUsage)
	o.narrow.Register(fs, "each token of the key")
	fs.IntVar(&n.MaxRate, "max-rate", 0, "`requests` a second that the key may make to a node (default: as the node's configuration says)")
}

// over returns n with the fields that the given flags name.
func (o *keyFlags) over(in *command.Input, n wire.NewKey) (wire.NewKey, error) {
	for name, set := range map[string]func(){
		"name":         func() { n.Name = o.key.Name },
		"tenant":       func() { n.Tenant = o.key.Tenant },
		"user":         func() { n.User = o.key.User },
		"all-users":    func() { n.AllUsers = o.key.AllUsers },
		"require-user": func() { n.RequireUser = o.key.RequireUser },
		"confirm-url":  func() { n.ConfirmURL = o.key.ConfirmURL },
		"agent":        func() { n.Agent = o.key.Agent },
		"ttl":          func() { n.TTL = o.key.TTL },
		"allow":        func() { n.Allow = o.key.Allow },
		"api-tools":    func() { n.APITools = o.key.APITools },
		"max-rate":     func() { n.MaxRate = o.key.MaxRate },
		"integrations": func() { n.Integrations = clean.List(o.integrations) },
		"permissions":  func() { n.Permissions = clean.List(clean.Word(o.permissions)) },
		"accounts":     func() { n.Accounts = clean.List(o.accounts) },
		"mcp-tools":    func() { n.MCPTools = flags.CommaList(o.tools) },
	} {
		if in.HasFlag[name] {
			set()
		}
	}
	n.Narrowing = o.narrow.Over(n.Narrowing)
	if in.HasFlag["max-rate"] && n.MaxRate < 1 {
		return n, command.Usagef("--max-rate %d allows no request", n.MaxRate)
	}
	err := checkNewKey(&n)
	return n, err
}

// checkNewKey checks the flags, and writes the lifetime in a form that nodes of all
// versions can read.
func checkNewKey(n *wire.NewKey) error {
	switch {
	case n.Tenant == "":
		return command.Usagef("--tenant is missing; write \"%s\" for all", wire.All)
	case len(n.Permissions) == 0:
		return command.Usagef("--permissions is missing; choose from %s", strings.Join(wire.Permissions(), ", "))
	}
	for _, p := range n.Permissions {
		if !slices.Contains(wire.Permissions(), p) {
			return command.Usagef("permission %q is unknown; choose from %s", p, strings.Join(wire.Permissions(), ", "))
		}
	}
	if n.TTL != "" {
		ttl, err := duration.Parse(n.TTL)
		if err != nil {
			return command.Usagef("--ttl: %q is %v", n.TTL, err)
		}
		n.TTL = ttl.String()
	}
	return nil
}

func keysList() command.Command {
	return command.ListCommand(command.Command{
		Name:  "list",
		Short: "list API keys and what they may access, without their secrets",
	}, func(c *client.Client, _ *command.Input) command.Listing[wire.Key] {
		return command.Listing[wire.Key]{
			Member: "keys",
			Header: []string{"KEY", "NAME", "TENANT", "INTEGRATIONS", "PERMISSIONS", "AGENT", "CREATED", "EXPIRES", "ACCOUNTS", "ALLOWED", "USER", "LAST_USED", "CREATED_BY", "NARROWING"},
			Row: func(k wire.Key) []string {
				return []string{k.ID, k.Name, k.Tenant, output.Join(k.Integrations), output.Join(k.Permissions), k.Agent, output.Time(k.CreatedAt), output.Time(k.ExpiresAt), accountsOf(k), policy(k), k.User, output.Time(k.LastUsedAt), k.CreatedBy, tokenLimit(k)}
			},
			Page: func(ctx context.Context, cursor string, limit int) ([]wire.Key, string, error) {
				p, err := c.Keys(ctx, cursor, limit)
				return p.Keys, p.NextCursor, err
			},
		}
	})
}

// accountsOf returns the accounts to which a key is limited, or "*" if there is no limit.
func accountsOf(k wire.Key) string {
	switch {
	case k.SharedOnly():
		return "shared"
	case len(k.Accounts) == 0:
		return wire.All
	}
	return output.Join(k.Accounts)
}

// policy returns what a key may send through the proxy.
func policy(k wire.Key) string {
	all := slices.Clone(k.Allow)
	for _, tool := range k.MCPTools {
		all = append(all, "tool "+tool)
	}
	if len(all) == 0 {
		all = append(all, wire.All)
	}
	if k.APITools {
		all = append(all, "API tools")
	}
	return strings.Join(all, ", ")
}

func keysDelete() command.Command {
	return command.DeleteCommand(wire.SetupKeys, "delete an API key; it stops working at once on every node that is connected to the cluster", (*command.Input).ConfirmOnTerminal,
		func(id string) string {
			return "End the key " + id + "? Programs that use it are refused at once, its links end, and its value is withdrawn."
		},
		func(api *client.Client, ctx context.Context, id string) error {
			if id == localnode.AdminKeyID {
				return errors.New("the admin key cannot be deleted; replace it with grantd admin-key rotate")
			}
			return api.DeleteKey(ctx, id)
		})
}

// tokenLimit describes the narrow token that a key is limited to, or returns "*".
func tokenLimit(k wire.Key) string {
	if k.Narrowing == nil {
		return wire.All
	}
	return model.Narrowing(*k.Narrowing).String()
}
