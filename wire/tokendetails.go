package wire

import "log/slog"

// TokenDetails describes what you need in order to use a token at the provider's API. It has either
// `attach` or `proxy_only`.
type TokenDetails struct {
	// For how many whole seconds the token is still valid. Unlike `expires_at`, it does not depend on your
	// clock. It is absent if the token has no known expiry.
	ExpiresIn *int64 `json:"expires_in,omitempty" minimum:"0"`
	// The whole seconds until `replaces_at`, if the token has that field.
	ReplacesIn *int64 `json:"replaces_in,omitempty" minimum:"0"`
	// The id of the account's integration.
	Integration string `json:"integration"`
	// The provider's id in the catalogue, or `custom`.
	Provider string `json:"provider"`
	// What the provider has said about the account, such as `instance_url`.
	Facts map[string]string `json:"facts"`
	// The account's values for variables in the provider's addresses.
	Variables map[string]string `json:"variables"`
	// The base URLs of the provider's API for this account. Send the credential only to addresses below them.
	// The list is empty if grantd knows none.
	APIBaseURLs []string         `json:"api_base_urls"`
	Attach      *TokenAttachment `json:"attach,omitempty"`
	// Why only the proxy can put the credential on a request: `signature`, `dpop`, `body`,
	// `integration_secret` or `unknown`. Later versions can add reasons.
	ProxyOnly string `json:"proxy_only,omitempty"`
	// It is `true` for an API key or a password that grantd checks with the provider after a report. A
	// successful check discards the report. Otherwise the field is absent. It can change, so read it just before you report.
	Checkable bool `json:"checkable,omitempty"`
}

// LogValue omits the credential.
func (d TokenDetails) LogValue() slog.Value {
	return slog.GroupValue(slog.String("integration", d.Integration), slog.Any("api_base_urls", d.APIBaseURLs))
}

// The reasons why only the proxy can put a credential on a request.
const (
	ProxyOnlySignature         = "signature"          // each request is signed, or needs a short-lived JWT
	ProxyOnlyDPoP              = "dpop"               // each request needs a DPoP proof
	ProxyOnlyBody              = "body"               // the credential is a part of the request's body
	ProxyOnlyIntegrationSecret = "integration_secret" // requests also carry the integration's secret, which callers never get
	ProxyOnlyUnknown           = "unknown"            // the integration does not say where the credential goes
)

// TokenAttachment holds the headers and query parameters that each request to the provider's API needs.
type TokenAttachment struct {
	// The headers that carry the credential. They are secret.
	Headers map[string]Secret `json:"headers"`
	// The query parameters that carry the credential. They are secret, and not yet percent-encoded.
	Query map[string]Secret `json:"query,omitempty"`
	// Headers with fixed values, such as the version of the API. Set each one unless your request has its own
	// value.
	DefaultHeaders map[string]string `json:"default_headers,omitempty"`
	// Query parameters with fixed values. Set each one unless your request has its own value.
	DefaultQuery map[string]string `json:"default_query,omitempty"`
}

// LogValue returns [Redacted].
func (TokenAttachment) LogValue() slog.Value { return slog.StringValue(Redacted) }

// RefreshedAccount is the answer of POST /v1/accounts/{tenant}/{account}/refresh.
type RefreshedAccount struct {
	Account
	// Token is the account's newest token. It is nil if the API key may not read tokens, or if the
	// token could not be read after the refresh.
	Token *Token `json:"token,omitempty"`
}

// LogValue omits the token.
func (r RefreshedAccount) LogValue() slog.Value {
	return slog.GroupValue(slog.String("account", r.Name()), slog.Uint64("generation", r.Generation))
}
