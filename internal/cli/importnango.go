package cli

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/input/clean"
	"github.com/grantd/grantd/internal/input/textfile"
	"github.com/grantd/grantd/internal/moving/accountfile"
	"github.com/grantd/grantd/internal/moving/accountfile/nango"
	"github.com/grantd/grantd/wire"
)

// stillRefreshes says what the API of Nango does not show. Nango runs the hooks that revoke a grant
// when a connection is deleted, and not when its integration is.
const stillRefreshes = `Nango refreshes a connection when a program asks it for the token, and otherwise after a day. Many providers end a grant that two programs refresh. So let no program ask Nango any more, and within a day delete each integration there whose connections are all imported. Do not delete single connections: Nango then revokes the grant at some providers.
`

// nangoFlags are the flags of import that go with --from-nango.
type nangoFlags struct {
	url, keyFile string
	create       bool     // integrations that are missing
	ignored      []string // settings of connections
}

func (o *nangoFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&o.url, "from-nango", "", "import the connections of a Nango environment, whose API has this `URL`. With --integration, only that integration's connections are imported. The secret key is in $"+envNangoKey+" or --nango-key-file, or asked for")
	fs.StringVar(&o.keyFile, "nango-key-file", "", "`file` with the secret key of the environment of Nango")
	fs.BoolVar(&o.create, "create-integrations", false, "with --from-nango, create the integrations that grantd does not have yet, with the OAuth clients that are stored in Nango")
	fs.Func("nango-ignore", "with --from-nango, import connections without these `settings` of their connection_config, separated by commas. Can be repeated", func(s string) error {
		for name := range strings.SplitSeq(s, ",") {
			o.ignored = append(o.ignored, strings.TrimPrefix(clean.Bare(name), nango.SettingPrefix))
		}
		return nil
	})
}

// nangoMove is one run of an import from Nango.
type nangoMove struct {
	in             *input
	nango          *nango.Client
	grantd         *client.Client
	create, dryRun bool
	observed       bool // Nango goes on refreshing
}

// importFromNango imports the connections of Nango.
func (o *importFlags) importFromNango(ctx context.Context, in *input, c *client.Client, options accountfile.Options) error {
	base, err := baseURL(o.from.nango.url)
	if err != nil {
		return err
	}
	key, err := o.from.nango.key(in)
	if err != nil {
		return err
	}
	m := &nangoMove{in: in, nango: nango.New(base, key), grantd: c, create: o.from.nango.create, dryRun: o.file.dryRun, observed: o.observed}
	defer m.nango.Close()
	stream, err := m.stream(ctx, &options)
	if err != nil {
		return err
	}
	stream.Settings = o.from.nango.settings(options)
	guard, err := newNangoGuard(ctx, c, stream, options)
	if err != nil {
		return err
	}
	stream.Withhold = guard.withhold
	f, err := accountfile.OpenStream("Nango", "connection", stream, options)
	if err != nil {
		return err
	}
	if !o.observed {
		fmt.Fprint(in.Stderr, stillRefreshes)
	}
	err = o.importRows(ctx, in, c, f, "")
	if names := stream.LeftBehind(); len(names) > 0 {
		fmt.Fprintf(in.Stderr, "grantd does not take over these settings of connections: %s. If your application needs one, read it from Nango before you delete the integration there.\n", plain(strings.Join(names, ", ")))
	}
	return err
}

// stream lists the connections that the options select, and prepares their integrations. The
// integration in the options may be a key of Nango, and is replaced by its id in grantd.
func (m *nangoMove) stream(ctx context.Context, options *accountfile.Options) (*nango.Stream, error) {
	connections, err := m.nango.Connections(ctx)
	if err != nil {
		return nil, err
	}
	if err := nango.NameAccounts(connections, m.grantd.AllAccounts(ctx, client.AccountFilter{Limit: 1000})); err != nil {
		return nil, fmt.Errorf("cannot find out which accounts grantd has already: %w", err)
	}
	ids := nango.IntegrationIDs(connections)
	if only := &options.Defaults.Integration; *only != "" {
		if id, isKey := ids[*only]; isKey {
			*only = id
		}
		connections = slices.DeleteFunc(connections, func(c nango.Connection) bool { return ids[c.Integration] != *only })
	}
	targets, err := m.targets(ctx, connections, ids)
	return &nango.Stream{Client: m.nango, Connections: connections, Targets: targets}, err
}

// settings returns what --map and --nango-ignore say about settings of connections.
func (o *nangoFlags) settings(options accountfile.Options) nango.Settings {
	s := nango.Settings{Ignored: o.ignored}
	for _, column := range options.Columns {
		if name, ok := strings.CutPrefix(column, nango.SettingPrefix); ok {
			s.Mapped = append(s.Mapped, name)
		}
	}
	return s
}

func (o *nangoFlags) key(in *input) (wire.Secret, error) {
	if o.keyFile != "" {
		data, err := textfile.ReadFile(o.keyFile)
		if err != nil {
			return "", err
		}
		return bareSecret(string(data), o.keyFile)
	}
	key, err := in.secret(secretFrom{env: envNangoKey, prompt: "secret key of the environment of Nango"})
	if err == nil && key == "" {
		err = usagef("no secret key of Nango; set $%s, or use --nango-key-file", envNangoKey)
	}
	return key, err
}
