// Package declaration declares the fields of integrations. No program imports it: make generate reads it,
// and writes wire.NewIntegration, wire.IntegrationInfo and integration.Spec, the copying between them, their
// schemas, and flags of grantd integrations put. The files of grantd apply follow wire.NewIntegration.
//
// A new field usually needs no options. It is then in the request, in the record and in the answer, and is
// left out of each while it is empty:
//
//	// The address of your help page.
//	//
//	// Flag: `address` of your help page
//	HelpURL string `json:"help_url" clean:"url" maxLength:"2048"`
//
// The first paragraph is the description in the OpenAPI document. A paragraph that begins with "In answers:"
// replaces it for answers. One that begins with "Flag:" is the usage of a flag that is named after the field.
//
// A stored field is a string, a bool, an int, a []string, a map[string]string, or a pointer to a struct of
// package wire. Package integration needs a struct of the same name with the same fields.
//
// The tag spec has the Go name in integration.Spec, if it is a different one. go doc ./scripts/generate/openapi
// explains the tags for limits. The tag options can have these values, separated by spaces:
//
//	request      Only requests have the field. The handler decides what becomes of it.
//	answer       Only answers have the field. The handler sets it.
//	always       Answers have the field even if it is empty.
//	storedempty  Records have the field even if it is empty.
//	unlimited    The schema of answers does not repeat the limits.
//	permanent    The flag --clear cannot remove the field.
package declaration

import (
	"encoding/json"

	"github.com/grantd/grantd/wire"
)

// Fields has the fields of integrations, in the order of the structs of package wire.
type Fields struct {
	// The integration's id.
	ID string `json:"id" form:"integration" options:"answer"`
	// The one tenant that has the integration. It follows from the id, and is absent if the integration is
	// common to all tenants.
	Tenant string `json:"tenant,omitempty" options:"answer"`
	// The name under which the links and sessions of `tenant` use the integration. It is absent if `tenant`
	// is.
	Replaces string `json:"replaces,omitempty" options:"answer"`
	// The URL of an MCP server, in place of `provider`. The URL cannot have a query or a fragment. It must use
	// https, unless the server is on the node's own machine. grantd discovers whatever the request does not
	// set, and sets up an OAuth client. For a server that takes an API key, also set `connect_by` to `values`. For one
	// that takes no credential, set `api_credential` to `none` as well.
	MCPURL string `json:"mcp_url" clean:"url" format:"uri" maxLength:"2048" options:"request"`
	// The provider's id in the catalogue, or `custom`.
	Provider string `json:"provider" clean:"word" minLength:"1" options:"always unlimited storedempty permanent"`
	// The id of your OAuth client. With `mcp_url`, send it only if you have registered a client yourself.
	//
	// In answers: The id of your OAuth client.
	//
	// Flag: client `id` that the provider gave
	ClientID string `json:"client_id" clean:"key" minLength:"1" maxLength:"1024" options:"always unlimited storedempty permanent"`
	// The secret of your OAuth client. grantd never returns it. If it is absent, an existing integration keeps
	// its secret.
	ClientSecret wire.Secret `json:"client_secret" clean:"key" maxLength:"16384" options:"request"`
	// Store a new `client_secret` without trying it at the provider, for example after a leak. Otherwise grantd refuses a
	// secret that fails while the stored one works.
	SkipSecretCheck bool `json:"skip_secret_check" options:"request"`
	// Store another client id, token or refresh URL, issuer, MCP server, `connect_by` or `url_variables`, although the
	// integration has active OAuth accounts or pending revocations, which may then fail. Otherwise the answer is 409
	// `conflict` with the reason `endangers_accounts`.
	EndangerAccounts bool `json:"endanger_accounts" options:"request"`
	// A private key for signed JWTs or mutual TLS, as PEM, a JWK, or the JSON file of a Google service
	// account. To have grantd generate one, send `generate` (for RS256), `generate:ES256`, `generate:PS256` or
	// `generate:EdDSA`. grantd never returns the key. If the field is absent, an existing integration keeps
	// its key.
	ClientKey wire.Secret `json:"client_key" clean:"pem" maxLength:"32768" options:"request"`
	// The private key to which the provider binds tokens with DPoP (RFC 9449). grantd reveals this key only in
	// an export. Send it only when you restore an integration from an export. An integration that already has
	// such a key keeps its own.
	DPoPKey wire.Secret `json:"dpop_key" clean:"text" options:"request"`
	// The secret with which the provider signs its webhooks, if that is not the client secret. grantd reveals it only
	// in an export. If it is absent, an existing integration keeps its signing secret.
	SigningSecret wire.Secret `json:"signing_secret" clean:"key" maxLength:"16384" options:"request"`
	// Whether a signing secret is stored.
	SigningSecretSet bool `json:"signing_secret_set,omitempty" options:"answer"`
	// For how long the provider's webhooks, session tokens and installs are still accepted with the previous secret, after
	// you have replaced the secret that signs them. Without it, the previous secret stops working at once.
	SecretOverlapSeconds int `json:"secret_overlap_seconds" minimum:"0" maximum:"604800"`
	// Whether a client secret is stored.
	ClientSecretSet bool `json:"client_secret_set" options:"answer"`
	// Whether a client key is stored.
	ClientKeySet bool `json:"client_key_set" options:"answer"`
	// The certificate for `client_key` and its chain, in PEM, for mutual TLS (RFC 8705). If the request has
	// neither `client_certificate` nor `client_key`, an existing integration keeps its certificate.
	//
	// In answers: The certificate for the client key, in PEM.
	ClientCertificate string `json:"client_certificate" clean:"pem" maxLength:"32768" options:"unlimited permanent" spec:"Certificate"`
	// The scopes that links ask for by default.
	//
	// Flag: `scopes` to ask for, separated by commas
	Scopes []string `json:"scopes" clean:"requested" form:"scopes" options:"always unlimited"`
	// The redirect URI that you registered at the provider. The default is grantd's public address followed by
	// `/callback`, or for an MCP server by `/oauth/callback/` and the integration's id. The URI cannot have a
	// fragment. It must use https, unless it leads to the node's own machine.
	//
	// In answers: The integration's own redirect URI, if it has one.
	//
	// Flag: `uri` registered at the provider
	RedirectURI string `json:"redirect_uri" clean:"url" maxLength:"2048" options:"always unlimited"`
	// The name of your application, which people see when they connect an account.
	//
	// Flag: `name` of your product, which customers see when they connect an account
	DisplayName string         `json:"display_name" clean:"text" maxLength:"128" options:"always"`
	Branding    *wire.Branding `json:"branding"` // absent: a neutral look
	// A plain description of each scope, which people see when they connect an account.
	ScopeDescriptions map[string]string `json:"scope_descriptions" clean:"text" maxLength:"512" options:"always"`
	// The origins to which grantd may send people after they have connected an account, such as
	// `https://app.example.com`.
	//
	// In answers: The origins to which grantd may send people after they have connected an account.
	//
	// Flag: `origins` of the pages to which people may be sent after they have connected an account, separated
	// by commas
	ReturnOrigins []string `json:"return_origins" clean:"origin" maxItems:"32" options:"always"`
	// One line that tells customers what the integration is for. Without it, they see a line of grantd's own.
	//
	// Flag: one `line` that tells customers what the integration is for
	Description string `json:"description" clean:"line" maxLength:"512"`
	// Lets an install start at the provider, at the address `/oauth/callback/` with the integration's id. grantd
	// keeps the grant, and sends the browser to this page of your application with `install` and `integration` in
	// the query. Your application then claims the install with a link.
	//
	// Flag: `address` of your page for people who have installed the app at the provider
	InstallReturnURL string `json:"install_return_url" clean:"url" maxLength:"2048"`
	// The day on which the client secret expires, such as `2027-06-30`. grantd warns 14 days ahead. A request that
	// replaces the secret and repeats the stored day removes the day.
	//
	// In answers: The day on which the client secret expires, if an operator has recorded it.
	//
	// Flag: `day` on which the client secret expires, such as 2027-06-30. grantd warns 14 days ahead
	ClientSecretExpiresOn string `json:"client_secret_expires_on" clean:"text" maxLength:"10"`
	// What a link, a claim or an exchange does if it would take the grant of another active account. That happens
	// where a consent invalidates the earlier tokens, as at Shopify and Zoom. With `refuse`, the other account keeps
	// working, and the request ends as `already_connected` or `account_exists`. That is the default, except for a
	// consent that returns the other account's token again. With `allow`, the other account loses its grant.
	//
	// Flag: `policy` for a consent that would take the grant of another active account: refuse (the default) or allow
	OnTransfer string `json:"on_transfer" clean:"word" values:"TransferAllow.."`
	// Settings override fields of the provider's catalogue entry, such as token_url, token_auth_method,
	// scope_separator and pkce.
	Settings map[string]json.RawMessage `json:"-" options:"request"`
	// Version is the version to replace, from an [Integration]. If the integration has another version, the
	// answer is [CodeConflict]. Empty: any. It is sent in the header If-Match.
	Version string          `json:"-" options:"request"`
	Logo    *wire.Logo      `json:"logo,omitempty" options:"answer"` // absent: none was uploaded
	MCP     *wire.MCPServer `json:"mcp,omitempty" options:"answer"`
	// `misconfigured` means that the provider refuses your OAuth client.
	State string `json:"state" values:"IntegrationOK.." options:"answer"`
	// Why the integration is misconfigured. It is empty otherwise.
	Reason string `json:"reason" options:"answer"`
	// Tells programs how the integration is misconfigured: the provider refuses the `client`, the `issuer`
	// gave no usable metadata, the node cannot use the catalogue's `entry`, or `other`. It is absent unless
	// the integration is misconfigured. Later versions can add conditions.
	Condition string `json:"condition,omitempty" options:"answer"`
	// When an operator paused the integration. It is absent unless the integration is paused.
	PausedAt wire.Time `json:"paused_at,omitzero" options:"answer"`
	// Why the integration is paused.
	PauseReason string         `json:"pause_reason,omitempty" options:"answer"`
	Incident    *wire.Incident `json:"incident,omitempty" options:"answer"` // the latest, which may be closed
	// When grantd stopped the refreshes because the provider refused one refresh token after another. It is
	// absent unless the refreshes are held.
	HeldAt wire.Time `json:"held_at,omitzero" options:"answer"`
	// Since when grantd has not asked for some narrow tokens, because grants were lost when the provider refused them.
	// It is absent unless a narrow token is held. `GET /v1/status` names them.
	ResourcesHeldAt wire.Time `json:"resources_held_at,omitzero" options:"answer"`
	// When the integration was created.
	CreatedAt wire.Time `json:"created_at" options:"answer"`
	// When the integration last changed.
	UpdatedAt wire.Time `json:"updated_at" options:"answer"`
	// Only in the answer to a change: sentences about settings that probably do not do what you want.
	Warnings []string `json:"warnings,omitempty" options:"answer"`
}
