package moving

import (
	"context"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/accounts"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/operations/moving/importing"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// importFlags are the flags of import.
type importFlags struct {
	integration, kind, scopes, username string
	user                                string
	labels                              map[string]string
	expiresIn                           int64
	retryDead, observed, asJSON         bool
	sourceStopped                       bool
	file                                fileFlags
	from                                fromFlags
}

func ImportCommand() command.Command {
	var o importFlags
	return command.Command{
		Name:  "import",
		Args:  []string{"[TENANT[/ID]]"},
		Short: "import accounts with credentials obtained elsewhere",
		Long: `To import one account, name it as TENANT/ID. If you give only TENANT, grantd generates the id.
The secrets come from the environment (` + envvar.RefreshToken + `,
` + envvar.AccessToken + `, ` + envvar.APIKey + `, ` + envvar.Password + `) or the command asks for them on the terminal. If you give no argument, the command reads the
account from standard input, as the JSON body of POST /v1/accounts. Flags override the fields of
that JSON.

To import many accounts, use --file for a table or a JSON file. --from-postgres and --from-mysql
read directly from a database, and --from-nango from Nango. Start with --dry-run. The command
recognises columns with common names, such as tenant, customer, accessToken or expires, and you
can name other columns with --map. If there is no column for the id, the integration's name is
also used as the account's id. It is safe to interrupt and repeat an import.

If a file belongs to one customer, as Google's token.json does, name TENANT or TENANT/ID together
with --file. A row that names another tenant or id is refused.

The output begins with what was understood: the column and an example of each field, and what the
accounts will lack. A row that seems to be misunderstood is refused, and the message names the
option that accepts it. With --verify, the first accounts are also tried at the provider.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&o.integration, "integration", "", "`id` of the integration that the credentials belong to")
			fs.StringVar(&o.kind, "type", wire.TypeOAuth2, "`type` of the credentials: oauth2, client_credentials, api_key or basic. Other types must be given as JSON on standard input")
			fs.StringVar(&o.scopes, "scopes", "", "`scopes` of the grant, separated by commas")
			flags.NonEmpty(fs, &o.user, "user", "`id` of the user to whom the account belongs (default: a new account is shared by the tenant)")
			flags.Labels(fs, &o.labels, "label for the account")
			fs.StringVar(&o.username, "username", "", "`user` name, for --type basic")
			fs.Var((*flags.Seconds)(&o.expiresIn), "expires-in", "remaining lifetime of the access token in `seconds`")
			fs.BoolVar(&o.retryDead, "retry-dead", false, "try a token again although the provider has refused it. Use this after you have corrected the integration's OAuth client")
			fs.BoolVar(&o.observed, "observed", false, "do not refresh the imported accounts, because another system still does. See grantd accounts adopt")
			fs.BoolVar(&o.sourceStopped, "source-stopped", false, "state that the cluster which wrote the export has not refreshed its accounts since, and never will. Without this, new accounts from grantd export are observed if their refresh tokens may rotate")
			flags.JSON(fs, &o.asJSON)
			o.file.register(fs)
			o.from.register(fs)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			if err := o.checkFile(in); err != nil {
				return err
			}
			switch {
			case o.file.path != "":
				return o.importFile(ctx, in, c)
			case o.from.source() != "":
				return o.importFrom(ctx, in, c)
			}
			account, err := o.account(in)
			if err != nil {
				return err
			}
			if account.Credentials.Type == "" && !takesNoCredential(ctx, c, account.Integration) {
				return checkImportSecrets(wire.Credentials{Type: o.kind}, in.Arg() == "")
			}
			// Afterwards, grantd may already be spending a token that it has just taken.
			whyKept := importing.WhyKept(ctx, c, &account)
			a, err := c.CreateAccount(ctx, account)
			if err != nil {
				return err
			}
			if a.State == wire.StateNeedsReauth {
				fmt.Fprintln(in.Stderr, notRevived(account))
			} else if whyKept != "" {
				fmt.Fprintf(in.Stderr, "The account has kept its own tokens: %s.\n", whyKept)
			}
			return accounts.Print(in, o.asJSON, a)
		},
	}
}

// notRevived says why an account still needs its owner after an import.
func notRevived(account wire.NewAccount) string {
	if account.RetryDead {
		return "The account still needs its owner: these credentials are spent."
	}
	return "The account still needs its owner: grantd knows these credentials, and they were refused or are spent. If the integration's client was wrong and is corrected now, add --retry-dead."
}

// account returns the account to send. It has no credentials if neither a type nor a secret is given.
func (o *importFlags) account(in *command.Input) (wire.NewAccount, error) {
	var a wire.NewAccount
	name := in.Arg()
	switch {
	case name == "" && in.StdinTerminal:
		return a, command.Usagef("TENANT is missing, and nothing is piped in")
	case name == "":
		if err := readImport(in.Stdin, &a); err != nil {
			return a, err
		}
	default:
		var err error
		if a.Tenant, a.ID, err = splitTarget(name); err != nil {
			return a, err
		}
	}
	if o.integration != "" {
		a.Integration = o.integration
	}
	isUntyped := a.Credentials.Type == "" && !in.HasFlag["type"]
	if isUntyped || in.HasFlag["type"] {
		a.Credentials.Type = o.kind
	}
	if o.scopes != "" {
		a.Credentials.Scopes = clean.Scopes(o.scopes)
	}
	if in.HasFlag["expires-in"] {
		a.Credentials.ExpiresIn = &o.expiresIn
	}
	if o.user != "" {
		a.User = o.user
	}
	if o.labels != nil {
		a.Labels = o.labels
	}
	if o.username != "" {
		a.Credentials.Username = o.username
	}
	a.RetryDead = a.RetryDead || o.retryDead
	a.Replace = a.Replace || o.file.replace
	a.Observed = a.Observed || o.observed
	if err := checkImportTarget(a); err != nil {
		return a, err
	}
	if name != "" {
		if err := readCredentials(in, &a.Credentials); err != nil {
			return a, err
		}
	}
	if isUntyped && reflect.DeepEqual(a.Credentials, wire.Credentials{Type: o.kind}) {
		a.Credentials = wire.Credentials{}
	}
	return a, checkImportSecrets(a.Credentials, name == "")
}

// takesNoCredential reports whether the API of an integration is known to take no credential.
func takesNoCredential(ctx context.Context, c *client.Client, id string) bool {
	in, err := c.Integration(ctx, id)
	if own, ok := in.Settings["api_credential"]; ok || err != nil {
		return string(own) == strconv.Quote(catalog.NoCredential)
	}
	entry, err := c.Provider(ctx, in.Provider)
	return err == nil && entry.APICredential == catalog.NoCredential
}

// splitTarget reads the argument TENANT[/ID].
func splitTarget(name string) (tenant, id string, err error) {
	tenant, id, slash := strings.Cut(name, "/")
	invalidID := slash && id == "" || strings.Contains(id, "/")
	if tenant == "" || invalidID {
		return "", "", command.Usagef("%q names neither a tenant nor an account; write tenant or tenant/id", name)
	}
	return tenant, id, nil
}

// readCredentials reads the secrets for the type from the environment, or asks for
// them. It knows the types that need only secrets.
func readCredentials(in *command.Input, c *wire.Credentials) (err error) {
	read := func(into *wire.Secret, env, prompt string) {
		if err == nil {
			*into, err = in.Secret(command.SecretSource{Env: env, Prompt: prompt})
		}
	}
	switch c.Type {
	case wire.TypeOAuth2:
		read(&c.RefreshToken, envvar.RefreshToken, "refresh token (empty: none)")
		read(&c.AccessToken, envvar.AccessToken, "access token (empty: none)")
	case wire.TypeAPIKey:
		read(&c.APIKey, envvar.APIKey, "API key")
	case wire.TypeBasic:
		read(&c.Password, envvar.Password, "password")
	case wire.TypeClientCredentials: // the integration's own client is the credential
	default:
		kinds := []string{wire.TypeOAuth2, wire.TypeClientCredentials, wire.TypeAPIKey, wire.TypeBasic}
		return command.Usagef("--type %q is not one of %s; accounts of other types are read from standard input", c.Type, strings.Join(kinds, ", "))
	}
	return err
}

// checkImportTarget checks the flags before the user is asked for a secret.
func checkImportTarget(a wire.NewAccount) error {
	switch {
	case a.Tenant == "":
		return command.Usagef("tenant is missing")
	case a.Integration == "":
		return command.Usagef("--integration is missing")
	}
	return nil
}

// checkImportSecrets checks the account before it is sent. piped is true if it was read
// from standard input.
func checkImportSecrets(c wire.Credentials, piped bool) error {
	from := func(piece, typed string) string {
		if piped {
			return piece + " in its credentials"
		}
		return typed
	}
	switch {
	case c.Type == wire.TypeOAuth2 && c.AccessToken == "" && c.RefreshToken == "":
		return command.Usagef("no token; set %s", from("refresh_token, access_token or both", "$"+envvar.RefreshToken+", $"+envvar.AccessToken+" or both"))
	case c.Type == wire.TypeAPIKey && c.APIKey == "":
		return command.Usagef("no API key of the provider; set %s", from("api_key", "$"+envvar.APIKey))
	case c.Type == wire.TypeBasic && (c.Username == "" || c.Password == ""):
		return command.Usagef("type %s needs %s", wire.TypeBasic, from("username and password", "--username and a password in $"+envvar.Password))
	}
	return nil
}
