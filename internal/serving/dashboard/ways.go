package dashboard

import (
	"cmp"
	"slices"

	"github.com/grantd/grantd/wire"
)

// An operator whose customers paste API keys has no OAuth client, and nobody authorises anything. The two tables
// in this file give each way to connect, and each type of credential, the texts that are true of it.

// way has the texts for the page of an integration.
type way struct {
	Name string // completes "Accounts connect by"
	How  string
	// Callback is set if the operator must register a callback URL at the provider.
	Callback bool
	// Client is set if the operator has registered an OAuth client, and looks after its secret.
	Client bool
	// stored is set if the accounts have no tokens.
	stored bool
	// isUnchecked is set if grantd has no request with which to try such a credential.
	isUnchecked bool
	// subject is what the provider accepts or refuses.
	subject string
}

// Ways to connect that follow from more than the entry's connect_by.
const (
	byMachine    = "machine"
	byRegistered = "registered"
)

// ways has a row for each value of connect_by, and for the two constants above.
var ways = map[string]way{
	"consent": {
		Name: "consent (OAuth)", How: "A person signs in at the provider and allows your OAuth client access. grantd refreshes the tokens.",
		Callback: true, Client: true, subject: "this client",
	},
	"installation": {
		Name: "installing your app", How: "A customer installs your app at the provider. grantd gets the installation's tokens.",
		Callback: true, Client: true, subject: "this app",
	},
	byMachine: {
		Name: "import", How: "The provider has no page for consent here, so your application imports the accounts. grantd gets their tokens with your OAuth client.",
		Client: true, subject: "this client",
	},
	byRegistered: {
		Name: "consent (MCP server)", How: "A person signs in and allows access to the MCP server. grantd has obtained the OAuth client itself, so you register nothing.",
		subject: "this client",
	},
	"values": {
		Name: "a key or a password", How: "A person enters credentials, which every request to the provider's API carries. grantd stores them encrypted.",
		stored: true, subject: "this integration's requests",
	},
	"login": {
		Name: "a login", How: "A person enters credentials, with which grantd logs in at the provider whenever it needs a new token.",
		subject: "this integration's logins",
	},
	"client": {
		Name: "the customer's own OAuth client", How: "A person enters the credentials of an OAuth client of their own, with which grantd gets tokens.",
		subject: "this integration's token requests",
	},
}

// wayOf returns how accounts of an integration are connected. entry has the integration's settings applied.
func wayOf(in wire.Integration, entry wire.Provider) way {
	by := cmp.Or(entry.ConnectBy, "consent")
	switch {
	case in.MCP != nil && in.MCP.Client != wire.MCPClientGiven:
		by = byRegistered
	case by == "consent" && in.MCP == nil && entry.TokenURL != "" && entry.AuthorizationURL == "" && entry.Issuer == "":
		by = byMachine
	}
	w := cmp.Or(ways[by], ways["consent"])
	w.isUnchecked = w.stored && entry.FactsRequest == nil
	return w
}

// pauseMessage says what a pause means for the accounts.
func (w way) pauseMessage(in wire.Integration) string {
	text := "Its accounts get no new tokens, and nobody can connect one."
	if w.stored {
		text = "Callers still get the credentials, but grantd does not check them, and nobody can connect an account."
	}
	if in.PauseReason != "" {
		text = in.PauseReason + ". " + text
	}
	return text
}

func (w way) outageTitle() string {
	if w.stored {
		return "Checks at the provider fail"
	}
	return "The provider gives no tokens"
}

// ownNames are what the provider calls the integration's client_id and client_secret. A name is empty if the
// integration has no such value that an operator looks after.
type ownNames struct{ ID, Secret string }

// ownNamesOf returns those names. An integration without an OAuth client can still have values that all its
// accounts share, such as the key of an app.
func ownNamesOf(w way, entry wire.Provider) ownNames {
	shared := func(secret bool) string {
		if i := slices.IndexFunc(entry.Inputs, func(in wire.Input) bool { return in.SetBy != "" && in.Secret == secret }); i >= 0 {
			return entry.Inputs[i].Title
		}
		return ""
	}
	switch {
	case w.Client:
		return ownNames{"Client id", "client secret"}
	case entry.TokenAuthMethod == "aws4_hmac_sha256":
		return ownNames{"Access key id", "secret access key"}
	}
	return ownNames{shared(false), shared(true)}
}

// credentialType has the texts for the page of an account.
type credentialType struct {
	Name string
	// Stored is set if callers get the credential itself, so that there is no token to refresh.
	Stored bool
	noun   string // the credential within a sentence, in the singular
	repair string // completes "Needs reauth:"
}

// credentialTypes has a row for each type of account.
var credentialTypes = map[string]credentialType{
	wire.TypeOAuth2:            {Name: "OAuth grant", noun: "grant", repair: "the customer must authorise again"},
	wire.TypeClientCredentials: {Name: "Client credentials", noun: "credential", repair: "the provider gives the client no token for this account"},
	wire.TypeJWTBearer:         {Name: "Signed assertion (JWT bearer)", noun: "assertion", repair: "the provider no longer accepts the assertion"},
	wire.TypeTokenExchange:     {Name: "Token exchange", noun: "subject token", repair: "the account needs a new subject token"},
	wire.TypeValuesExchange:    {Name: "Login", noun: "login", repair: "the customer must enter their current credentials"},
	wire.TypeAPIKey:            {Name: "API key", Stored: true, noun: "key", repair: "the customer must enter a working key"},
	wire.TypeBasic:             {Name: "User name with a password or key", Stored: true, noun: "credential", repair: "the customer must enter their current credentials"},
	wire.TypeValues:            {Name: "Several entered values", Stored: true, noun: "credential", repair: "the customer must enter their current credentials"},
}

// credentialTypeOf also has texts for a type that a newer version has stored.
func credentialTypeOf(a wire.Account) credentialType {
	return cmp.Or(credentialTypes[a.Type], credentialType{Name: codeLabel(a.Type), noun: "credential", repair: "the account must be connected again"})
}
