package integrations

import (
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/input/nearest"
	"github.com/grantd/grantd/internal/util/input/textfile"
	"github.com/grantd/grantd/internal/util/time/duration"
	"github.com/grantd/grantd/wire"
)

// putFlags are the flags of integrations put.
type putFlags struct {
	mcpURL, provider                      string
	fields                                fieldValues
	clear                                 string
	logoURL, color                        string
	settings                              settings
	keyFile, generateKey, certificateFile string
	caFile                                string
	overlap                               *time.Duration // nil: not given
	secretStdin, asJSON, yes              bool
	skipSecretCheck                       bool
}

func integrationsPut() command.Command {
	o := putFlags{fields: newFieldValues()}
	return command.Command{
		Name:  "put",
		Args:  []string{"ID"},
		Short: "create an integration, or change the fields that you name",
		Long: `Fields that you do not name stay as they are; --clear removes a field. A change of provider
or of --mcp-url removes the integration's scopes and its settings for the previous one, except how an
MCP server takes its API keys.

The client secret is never taken from the command line. It comes from $` + envvar.ClientSecret + `, from the first line of standard input with --secret-stdin, or is asked for on a terminal. If
none is given, an existing integration keeps its secret.

The secret with which the provider signs its webhooks comes from $` + envvar.SigningSecret + `. If that is
empty, an existing integration keeps its signing secret.

Grants work only with the OAuth client and the server that issued them. If the integration has
active OAuth accounts or pending revocations, the command therefore asks you to confirm another
client id, token URL, issuer or MCP server. In a script, such a change needs --yes.

With --tenant, the integration belongs to that tenant alone, and takes the place of the common
integration ID in its links and sessions.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&o.mcpURL, "mcp-url", "", "`URL` of an MCP server. grantd discovers the server's settings, so you need neither --provider nor --client-id")
			fs.StringVar(&o.provider, "provider", "", "`id` in the catalogue (grantd providers list), or the word "+wire.ProviderCustom+" for a provider whose endpoints you give yourself")
			o.fields.register(fs)
			fs.StringVar(&o.keyFile, "client-key-file", "", "`file` with the client's private key: PEM, a JWK, or the JSON file of a Google service account")
			fs.StringVar(&o.generateKey, "generate-key", "", "make a private key with which the OAuth client authenticates in place of a client secret, for the `algorithm` RS256, PS256, ES256 or EdDSA. The public key is published at /v1/integrations/ID/jwks.json")
			fs.StringVar(&o.certificateFile, "client-certificate-file", "", "`file` with the certificate of the client key, in PEM")
			fs.StringVar(&o.caFile, "ca-file", "", "`file` with the certificates of private authorities that only this integration trusts, in PEM. It sets the field ca_certificates")
			fs.StringVar(&o.logoURL, "logo-url", "", "https `address` of your product's logo, which customers see when they connect an account")
			fs.StringVar(&o.color, "color", "", "`colour` of buttons on the pages that customers see when they connect an account, such as #1f6f5c")
			fs.Var(&o.settings, "set", "override a field of the catalogue entry, written as `field=value`, such as token_url=https://example.com/token. A value that is valid JSON keeps its type. Can be repeated")
			fs.StringVar(&o.clear, "clear", "", "`fields` to remove, separated by commas: "+strings.Join(clearableNames(), ", ")+", or any field that was set with --set")
			fs.BoolVar(&o.secretStdin, "secret-stdin", false, "read the client secret from standard input")
			skipSecretCheckFlag(fs, &o.skipSecretCheck)
			fs.Func("secret-overlap", "`duration` for which the provider's webhooks are still accepted with a secret that you have replaced, such as 1h", func(text string) error {
				overlap, err := duration.Parse(text)
				o.overlap = &overlap
				return err
			})
			flags.Yes(fs, &o.yes)
			flags.JSON(fs, &o.asJSON)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			given, err := o.given(in)
			if err != nil {
				return err
			}
			var entry wire.Provider
			var isConfirmed bool
			change := func(old *wire.Integration) (wire.NewIntegration, error) {
				n, err := o.change(in, old, given)
				if err == nil && o.provider != "" && o.provider != wire.ProviderCustom {
					entry, _ = c.Provider(ctx, o.provider) // storing the integration reports an unknown provider
				}
				n.EndangerAccounts = isConfirmed
				return n, err
			}
			i, err := Edit(ctx, c, in.Arg(), change)
			if endangersAccounts(err) {
				in.Warn([]string{endangeredWarning})
				if err := in.Confirm(o.yes, "Change "+in.Arg()+" anyway?"); err != nil {
					return err
				}
				isConfirmed = true
				i, err = Edit(ctx, c, in.Arg(), change)
			}
			if err != nil {
				return err
			}
			if err := showIntegration(in, o.asJSON, i); err != nil {
				return err
			}
			in.Warn(i.Warnings)
			return printRequirements(in.Stderr, entry)
		},
	}
}

func skipSecretCheckFlag(fs *pflag.FlagSet, skip *bool) {
	fs.BoolVar(skip, "skip-secret-check", false, "store a new client secret without trying it at the provider, for example after a leak")
}

func integrationsRotateSecret() command.Command {
	var stdin, skipCheck, asJSON bool
	return command.Command{
		Name:  "rotate-secret",
		Args:  []string{"ID"},
		Short: "give an integration another client secret, and change nothing else",
		Long: `The secret comes from $` + envvar.ClientSecret + `, from the first line of standard input
with --secret-stdin, or is asked for on a terminal. grantd first tries it at the provider, with
requests that use no grant, and refuses it if it fails while the stored one works. Otherwise
refreshes use it at once.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.BoolVar(&stdin, "secret-stdin", false, "read the client secret from standard input")
			skipSecretCheckFlag(fs, &skipCheck)
			flags.JSON(fs, &asJSON)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			secret, err := in.Secret(command.SecretSource{Env: envvar.ClientSecret, Stdin: stdin, Prompt: "new client secret"})
			if err != nil {
				return err
			}
			if secret == "" {
				return command.Usagef("no client secret; set $%s, or use --secret-stdin", envvar.ClientSecret)
			}
			i, err := Edit(ctx, c, in.Arg(), func(old *wire.Integration) (wire.NewIntegration, error) {
				if old == nil {
					return wire.NewIntegration{}, fmt.Errorf("there is no integration %s; grantd integrations list shows all", in.Arg())
				}
				n := old.Edit()
				n.ClientSecret = secret
				n.SkipSecretCheck = skipCheck
				return n, nil
			})
			if err != nil {
				return err
			}
			in.Warn(i.Warnings)
			return showIntegration(in, asJSON, i)
		},
	}
}

// editTries bounds how often a change is tried again because another user was faster.
const editTries = 5

// Edit reads an integration, applies change, and stores the result if the
// integration has not changed since. Otherwise it starts again. old is nil if the
// integration does not exist.
func Edit(ctx context.Context, c *client.Client, id string, change func(old *wire.Integration) (wire.NewIntegration, error)) (wire.Integration, error) {
	for try := 1; ; try++ {
		var old *wire.Integration
		switch i, err := c.Integration(ctx, id); {
		case err == nil:
			old = &i
		case client.CodeOf(err) != wire.CodeNotFound:
			return wire.Integration{}, err
		}
		n, err := change(old)
		if err != nil {
			return wire.Integration{}, err
		}
		i, err := c.PutIntegration(ctx, id, n)
		if client.CodeOf(err) != wire.CodeConflict || endangersAccounts(err) || try == editTries {
			return i, err
		}
	}
}

func endangersAccounts(err error) bool {
	return client.ReasonOf(err) == wire.ReasonEndangersAccounts
}

const endangeredWarning = "grants work only with the OAuth client and the server that issued them. After this change, each OAuth account may " +
	"have to be reconnected when its next refresh is due, and pending revocations may leave their grants valid. " +
	"If you undo the change, grantd tries the refused accounts again where that is safe."

// given reads the secret and the files that the flags name, and refuses combinations of
// flags that are not possible.
func (o *putFlags) given(in *command.Input) (n wire.NewIntegration, err error) {
	switch {
	case o.mcpURL != "" && o.provider != "":
		return n, command.Usagef("--mcp-url and --provider exclude each other")
	case o.settings.wrong != nil:
		return n, o.settings.wrong
	case o.keyFile != "" && o.generateKey != "":
		return n, command.Usagef("--client-key-file and --generate-key exclude each other")
	case o.generateKey != "":
		n.ClientKey = wire.Secret(wire.GenerateKey + ":" + o.generateKey)
	case o.keyFile != "":
		b, err := textfile.ReadFile(o.keyFile)
		if err != nil {
			return n, err
		}
		n.ClientKey = wire.Secret(b)
	}
	if o.certificateFile != "" {
		b, err := textfile.ReadFile(o.certificateFile)
		if err != nil {
			return n, err
		}
		n.ClientCertificate = string(b)
	}
	if o.caFile != "" {
		if err := o.readAuthorities(); err != nil {
			return n, err
		}
	}
	if n.SigningSecret, err = in.Secret(command.SecretSource{Env: envvar.SigningSecret}); err != nil {
		return n, err
	}
	from := command.SecretSource{Env: envvar.ClientSecret, Stdin: o.secretStdin, Prompt: "client secret (empty: none, or keep the present one)"}
	if *o.fields["client-id"] == "" { // the client is found, or stays
		from.Prompt = ""
	}
	n.ClientSecret, err = in.Secret(from)
	return n, err
}

// readAuthorities adds the content of --ca-file to the settings.
func (o *putFlags) readAuthorities() error {
	content, err := textfile.ReadFile(o.caFile)
	if err != nil {
		return err
	}
	text := clean.PEM(string(content))
	if text == "" {
		return command.Usagef("--ca-file: %s is empty; to remove the authorities, use --clear ca_certificates", o.caFile)
	}
	return o.settings.Set("ca_certificates=" + string(wire.AppendString(nil, text)))
}

// change returns the integration to send: the stored one with the changes of the flags.
func (o *putFlags) change(in *command.Input, old *wire.Integration, given wire.NewIntegration) (wire.NewIntegration, error) {
	var n wire.NewIntegration
	if old != nil {
		n = old.Edit()
	}
	if err := o.clearFields(&n); err != nil {
		return n, err
	}
	o.changeProvider(&n)
	n.ClientSecret = given.ClientSecret
	n.SkipSecretCheck = o.skipSecretCheck
	n.ClientKey = given.ClientKey
	n.SigningSecret = given.SigningSecret
	if o.overlap != nil {
		n.SecretOverlapSeconds = int(o.overlap.Seconds())
	}
	n.ClientCertificate = given.ClientCertificate
	o.fields.applyTo(&n)
	o.changeBranding(&n)
	for name, value := range o.settings.fields {
		if n.Settings == nil {
			n.Settings = map[string]json.RawMessage{}
		}
		n.Settings[name] = value
	}
	needsClientID := n.MCPURL == "" && n.Provider == wire.ProviderCustom && n.Settings["connect_by"] == nil
	switch {
	case n.MCPURL == "" && n.Provider == "":
		return n, command.Usagef("--provider is missing, or --mcp-url in its place: there is no integration %s yet", in.Arg())
	case needsClientID && n.ClientID == "":
		return n, command.Usagef("--client-id is missing")
	}
	return n, nil
}

// changeBranding changes the parts of the branding that are named.
func (o *putFlags) changeBranding(n *wire.NewIntegration) {
	if o.logoURL+o.color == "" {
		return
	}
	var b wire.Branding
	if n.Branding != nil {
		b = *n.Branding
	}
	n.Branding = &wire.Branding{LogoURL: cmp.Or(o.logoURL, b.LogoURL), Color: cmp.Or(o.color, b.Color)}
}

// credentialSettings say how an MCP server without OAuth takes the credentials that its accounts have.
var credentialSettings = []string{"connect_by", "inputs", "api_credential"}

// changeProvider removes the settings of the previous provider if another one, or another MCP server, is named. The
// accounts keep their credentials, so a server at a new address keeps the credentialSettings.
func (o *putFlags) changeProvider(n *wire.NewIntegration) {
	was, wasMCP := n.MCPURL+n.Provider, n.MCPURL != ""
	switch {
	case o.provider != "":
		n.Provider, n.MCPURL = o.provider, ""
	case o.mcpURL != "":
		n.Provider, n.MCPURL = "", o.mcpURL
	}
	if n.MCPURL+n.Provider != was {
		isMovedServer := wasMCP && n.MCPURL != ""
		maps.DeleteFunc(n.Settings, func(name string, _ json.RawMessage) bool {
			return !isMovedServer || !slices.Contains(credentialSettings, name)
		})
		n.Scopes = nil
		n.ScopeDescriptions = nil
		if n.MCPURL != "" {
			n.ClientID = ""
		}
	}
}

// clearFields removes the fields that --clear names.
func (o *putFlags) clearFields(n *wire.NewIntegration) error {
	known := slices.Concat(clearableNames(), catalogueFields(), slices.Collect(maps.Keys(n.Settings)))
	for _, name := range clean.List(o.clear) {
		name = strings.ReplaceAll(name, "-", "_")
		if i := slices.Index(clearableNames(), name); i >= 0 {
			clearableFields[i].clear(n)
			continue
		}
		switch name {
		case "client_certificate":
			return command.Usagef("--clear: to remove the client certificate, give --client-key-file without --client-certificate-file")
		case "client_key", "signing_secret":
			return command.Usagef("--clear: %s can be replaced, but not removed", name)
		}
		if !slices.Contains(known, name) {
			if near := nearest.Name(name, known); near != "" {
				return command.Usagef("--clear: there is no field %s; did you mean %s?", name, near)
			}
			return command.Usagef("--clear: there is no field %s", name)
		}
		delete(n.Settings, name) // one that is not set is clear already
	}
	return nil
}

// catalogueFields are the names of the fields of a catalogue entry.
func catalogueFields() []string {
	var names []string
	for _, f := range reflect.VisibleFields(reflect.TypeFor[wire.Provider]()) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// showIntegration prints an integration, for the commands put and show.
func showIntegration(in *command.Input, asJSON bool, i wire.Integration) error {
	secret := "none"
	if i.ClientSecretSet {
		secret = "stored"
	}
	state, reason := stateOf(i)
	rows := [][]string{
		{"integration", i.ID}, {"provider", i.Provider}, {"client id", i.ClientID}, {"client secret", secret},
		{"scopes", output.Join(i.Scopes)}, {"redirect uri", i.RedirectURI},
		{"display name", i.DisplayName}, {"return origins", output.Join(i.ReturnOrigins)}, {"state", state}, {"reason", reason},
	}
	if i.Tenant != "" {
		rows = slices.Insert(rows, 1, []string{"tenant", i.Tenant}, []string{"replaces", i.Replaces})
	}
	if i.ClientSecretExpiresOn != "" {
		rows = append(rows, []string{"client secret expires", i.ClientSecretExpiresOn})
	}
	if i.InstallReturnURL != "" {
		rows = append(rows, []string{"install return url", i.InstallReturnURL})
	}
	if i.OnTransfer != "" {
		rows = append(rows, []string{"on transfer", i.OnTransfer})
	}
	if i.ClientKeySet {
		rows = append(rows, []string{"client key", "stored"})
	}
	if i.SigningSecretSet {
		rows = append(rows, []string{"signing secret", "stored"})
	}
	if i.SecretOverlapSeconds > 0 {
		rows = append(rows, []string{"secret overlap", (time.Duration(i.SecretOverlapSeconds) * time.Second).String()})
	}
	if c := firstCertificate(i.ClientCertificate); c != nil {
		expiry := c.NotAfter.UTC().Format(output.TimeLayout)
		validity := "expires "
		if time.Now().After(c.NotAfter) {
			validity = "expired "
			in.Warn([]string{"the client certificate expired at " + expiry + ", so servers may refuse it; give a new one with --client-certificate-file"})
		}
		rows = append(rows, []string{"client certificate", c.Subject.String() + ", " + validity + expiry})
	}
	if m := i.MCP; m != nil {
		rows = append(rows, []string{"mcp server", m.URL}, []string{"mcp resource", m.Resource}, []string{"authorization server", m.AuthorizationServer}, []string{"client", m.Client})
	}
	rows = append(rows, incidentRows(i.Incident)...)
	if i.Description != "" {
		rows = append(rows, []string{"description", i.Description})
	}
	if i.Logo != nil {
		rows = append(rows, []string{"uploaded logo", i.Logo.Path})
	}
	if b := i.Branding; b != nil {
		rows = append(rows, []string{"logo url", b.LogoURL}, []string{"color", b.Color})
	}
	for _, name := range slices.Sorted(maps.Keys(i.Settings)) {
		rows = append(rows, []string{name, string(i.Settings[name])})
	}
	return output.Show(in.Stdout, asJSON, i, rows...)
}

// firstCertificate returns the first certificate of a chain in PEM, or nil.
func firstCertificate(chain string) *x509.Certificate {
	block, _ := pem.Decode([]byte(chain))
	if block == nil {
		return nil
	}
	c, _ := x509.ParseCertificate(block.Bytes) // The node has checked it.
	return c
}

// incidentRows describes an integration's latest incident. i may be nil.
func incidentRows(i *wire.Incident) [][]string {
	if i == nil {
		return nil
	}
	state := "open since " + output.Time(i.Since)
	if !i.Open {
		state = "from " + output.Time(i.Since) + ", closed " + output.Time(i.ClosedAt)
	}
	rows := [][]string{{"incident", i.ID + ", " + state}}
	if said := cmp.Or(i.ProviderMessage, i.Reason); said != "" && said != model.CodeValuesRefused {
		rows = append(rows, []string{"provider said", said})
	}
	if !i.EditedAt.IsZero() {
		rows = append(rows, []string{"edited before", output.Join(i.EditedFields) + " at " + output.Time(i.EditedAt)})
	}
	if !i.RecoveredAt.IsZero() {
		rows = append(rows, []string{"last recovery", output.Time(i.RecoveredAt)})
	}
	return rows
}
