package catalog

import "time"

// Custom is the id of the empty entry. An integration that uses it sets the endpoints and all other
// fields itself; see [loader.Override].
const Custom = "custom"

// RedirectURIPlaceholder stands for the integration's redirect URI, as the value of redirect_uri in
// RefreshParams.
const RedirectURIPlaceholder = "{redirect_uri}"

// OptionalRedirectURIPlaceholder is like [RedirectURIPlaceholder], but a refused refresh is repeated without it.
const OptionalRedirectURIPlaceholder = "{optional_redirect_uri}"

// RedirectHostPlaceholder stands for the host of that redirect URI, as the value of AssertionIssuer.
const RedirectHostPlaceholder = "{redirect_host}"

// AuthMethod is how a client authenticates at the token endpoint. The values are
// those of RFC 7591 section 2.
type AuthMethod string

// The methods. Unknown ("") is treated as [ClientSecretBasic], which every
// server must support (RFC 6749 section 2.3.1).
const (
	ClientSecretBasic AuthMethod = "client_secret_basic"
	ClientSecretPost  AuthMethod = "client_secret_post"
	ClientSecretJWT   AuthMethod = "client_secret_jwt"           // OpenID Connect Core section 9
	PrivateKeyJWT     AuthMethod = "private_key_jwt"             // RFC 7523 section 2.2
	TLSClientAuth     AuthMethod = "tls_client_auth"             // RFC 8705 section 2.1
	SelfSignedTLS     AuthMethod = "self_signed_tls_client_auth" // RFC 8705 section 2.2
	NoSecret          AuthMethod = "none"                        // a public client: client_id in the body
	AWSSignature      AuthMethod = "aws4_hmac_sha256"            // not of RFC 7591: the request is signed as AWS wants it
)

// MutualTLS reports whether the client authenticates with its certificate.
func (m AuthMethod) MutualTLS() bool { return m == TLSClientAuth || m == SelfSignedTLS }

// DPoP says whether the provider binds tokens to a key of the client (RFC 9449). grantd
// requests such tokens only with [DPoPRequired], because every request with one must be
// signed.
type DPoP string

// Support of DPoP. Unknown ("") is treated as no support.
const (
	DPoPRequired  DPoP = "required"
	DPoPSupported DPoP = "supported"
)

// BodyFormat is how the parameters of a token request are encoded.
type BodyFormat string

// The formats. Unknown ("") is treated as [FormBody], as in the standard.
const (
	FormBody BodyFormat = "form"
	JSONBody BodyFormat = "json"
)

// Rotation says what happens to a refresh token that is used.
type Rotation string

// The kinds of rotation. Unknown ("") is treated as [Rotating], because there a mistake
// costs the grant.
const (
	Rotating  Rotation = "rotating" // a refresh returns a new one, and the old one stops working
	Static    Rotation = "static"   // it stays the same
	NoRefresh Rotation = "none"     // the provider gives no refresh tokens
)

// PKCE says whether the provider supports RFC 7636.
type PKCE string

// Support of PKCE. Unknown ("") is treated as [PKCESupported]: a server that
// does not know the parameters ignores them (RFC 6749 section 3.1).
const (
	PKCERequired    PKCE = "required"
	PKCESupported   PKCE = "supported"
	PKCEUnsupported PKCE = "unsupported" // its parameters are refused, or weaken the grant
)

// The values of RefreshReuseEnds, which say what a provider revokes when a used refresh token is sent
// again.
const (
	ReuseRevokesToken     = "token"  // only this token
	ReuseRevokesGrant     = "grant"  // all tokens of the same authorization
	ReuseRevokesAllGrants = "person" // all authorizations that the person has given the client
)

// Provider is an entry of the catalogue: what is known about one provider. A field whose value is not
// known is zero. Maps and slices are shared, so call [Provider.Clone] before you change them.
//
// This declaration is the only source of the catalogue's fields, and the comments on the fields are the
// text of the manual. After changing it, run "make generate". The documentation of
// scripts/generate/fieldgen explains the tags.
type Provider struct {
	// The id by which integrations refer to the entry. It consists of lower-case letters, digits and hyphens.
	// An entry's file must be named after its id, so the entry `zoom` is in `zoom.yaml`.
	ID string `field:"id,entry,always" topic:"entry" form:"own_id"`

	// The name of the provider, as people see it when they connect an account.
	Name string `field:"name,always" topic:"entry" form:"line"`

	// What you must supply or do before the entry works, apart from registering an OAuth client.
	// `grantd providers show` and `grantd integrations put` print this list.
	Requirements []Requirement `field:"requirements,entry" topic:"entry"`

	// Rules of the provider that you should know, each in whole sentences. `grantd providers show` and the dashboard
	// display them.
	Notes []string `field:"notes,entry" topic:"entry" form:"line"`

	// The provider's documentation about authentication.
	DocsURL string `field:"docs_url,entry" topic:"entry" form:"url"`

	// The URL of the provider's logo. People's browsers load the picture from there. No built-in entry has a
	// logo.
	//
	// Default: grantd's pages draw a picture from the name.
	LogoURL string `field:"logo_url" topic:"entry" form:"url"`

	// The authorization endpoint, where a person gives their consent (RFC 6749 section 3.1). The URL may end
	// with a fragment, such as `#/oauth/authorize`.
	AuthorizationURL string `field:"authorization_url" topic:"endpoints" form:"page_url"`

	// The token endpoint (RFC 6749 section 3.2). With `connect_by: login`, it is the URL at which grantd logs
	// in. An entry needs either this field or `issuer`, unless it has `connect_by: values`.
	TokenURL string `field:"token_url" topic:"endpoints" form:"url"`

	// The revocation endpoint (RFC 7009). With `connect_by: login`, it is the URL at which grantd logs out.
	// The URL can contain `{client_id}` and `{token}`.
	RevocationURL string `field:"revocation_url" topic:"endpoints" form:"url"`

	// The introspection endpoint (RFC 7662), at which grantd can ask whether a token is still valid.
	IntrospectionURL string `field:"introspection_url" topic:"endpoints" form:"url"`

	// The issuer identifier of the authorization server, exactly as the server writes it. grantd compares it
	// with the issuer of ID tokens and callbacks. If the entry has no `token_url`, grantd reads the server's
	// metadata (RFC 8414 or OpenID Connect Discovery) to find the endpoints that the entry leaves out.
	Issuer string `field:"issuer" topic:"endpoints" form:"url"`

	// The endpoint for pushed authorization requests (RFC 9126). If it is set, grantd sends the parameters of
	// an authorization request there, and the browser carries only a reference to them.
	PushedAuthorizationRequestURL string `field:"pushed_authorization_request_url" topic:"endpoints" form:"url"`

	// The device authorization endpoint (RFC 8628), with which a person can connect an account by typing a
	// code.
	DeviceAuthorizationURL string `field:"device_authorization_url" topic:"endpoints" form:"url"`

	// The endpoint that says whose token it is (OpenID Connect Core section 5.3). `userinfo_subject_field`
	// says where its answer has the person's id.
	UserinfoURL string `field:"userinfo_url" topic:"endpoints" form:"url"`

	// The URL of the authorization server's public keys.
	JWKSURL string `field:"jwks_url" topic:"endpoints" form:"url"`

	// The endpoint for dynamic client registration (RFC 7591).
	RegistrationURL string `field:"registration_url" topic:"endpoints" form:"url"`

	// The token endpoint for OAuth clients that authenticate with a certificate, if the provider has a
	// separate one (RFC 8705 section 5).
	//
	// Default: The value of `token_url`.
	MTLSTokenURL string `field:"mtls_token_url" topic:"endpoints" form:"url"`

	// The certificates of private authorities in PEM, which grantd trusts beside the system's. They apply only to
	// the requests of this integration, or of the integrations that use this entry.
	CACertificates string `field:"ca_certificates" topic:"endpoints" form:"certificates"`

	// The variables that the entry's URLs contain in braces, each with its default value. If the default is empty,
	// the integration, the connect link or the account must supply a value. By default, only the integration may set
	// a variable that stands for a whole host. A default can contain
	// other variables in braces. If an integration or an extending entry sets this field, its variables are merged
	// with the inherited ones. A variable that stands for a whole host, as in `https://{host}/api`, accepts a value
	// with a path, such as `acme.example/store`. No path is accepted if the variable is listed in
	// `url_variable_patterns` or `variable_values`.
	URLVariables map[string]string `field:"url_variables" topic:"variables" keys:"variable" form:"variable_default"` // See [hosts.Fill].

	// The URL at which the provider's API begins. The proxy appends the path of your request to it. The URL
	// can contain facts of the account in braces. If it begins with a fact, such as `{instance_url}`,
	// `url_variable_patterns` must limit that fact to the provider's hosts.
	APIBaseURL string `field:"api_base_url" topic:"api" form:"api_url"`

	// Further base URLs of the API. To reach one of them through the proxy, write the whole URL in place of the
	// path, or send the base URL in the header `Grantd-Base-Url`.
	APIBaseURLs []string `field:"api_base_urls" topic:"api" form:"api_url" maxlen:"256"`

	// The URL below which git reaches the provider's repositories. The proxy sends the access token there as
	// the password of the user that `git_users` names.
	GitURL string `field:"git_url" topic:"api" form:"url"`

	// For each git host that takes a token only from a certain user, the name of that user, as in
	// `bitbucket.org: x-token-auth`.
	//
	// Default: The user that a built-in entry names for the host, or else `oauth2`.
	GitUsers map[string]string `field:"git_users" topic:"api" keys:"line" form:"line"` // See [loader.GitUser].

	// Where a request to the API carries the credential. `X-Api-Key: {token}` is a header, `?api_key={token}` is a
	// query parameter, and `$.key={token}` is a member of the JSON body. If the API needs several of these, write
	// a list, or one text with each of them on a line of its own. Instead of `{token}`, you can write the name of
	// an input in braces. A header whose value has no placeholder is only a default, which your request can
	// replace. If you write a colon or `{token}` after the word `Basic`, as in `Authorization: Basic
	// {username}:{password}`, grantd fills in the values and then encodes everything after that word in Base64.
	// Write `none` for an API that takes no credential. The entry then has `connect_by: values` and no `inputs`, and
	// its accounts are imported without `credentials`.
	//
	// Default: The header `Authorization`.
	APICredential string `field:"api_credential" topic:"api" form:"api_credential"` // See [apicredential.Parse].

	// Headers that identify your application to the API, such as `Client-Id: "{client_id}"`. A value can contain
	// `{client_id}`, `{client_secret}` and variables. A header is left out if one of these has no value, or if the
	// caller or `api_credential` sets it. Callers can read all headers except those with `{client_secret}`, which
	// grantd sends only to the registered domain of `token_url`, and never with values that customers enter.
	APIHeaders map[string]string `field:"api_headers" topic:"api" keys:"header" form:"header_value"`

	// How grantd signs requests, for an API that expects a signature in place of the credential itself. It is
	// an alternative to `api_credential`.
	RequestSignature RequestSignature `field:"request_signature" topic:"api"`

	// A short-lived JWT that grantd signs with a key that a person enters, for an API that never receives the
	// key itself. Requests carry the JWT where `api_credential` has `{token}`, or else as a bearer token.
	RequestJWT *RequestJWT `field:"request_jwt" topic:"api"`

	// A query parameter that requests to the API carry beside an OAuth access token: the HMAC-SHA256 of the token
	// under the client secret, in hexadecimal. An integration without a client secret sends none.
	TokenProof *TokenProof `field:"token_proof" topic:"api"`

	// How the OAuth client authenticates at the token endpoint. The values are those of RFC 7591 section 2,
	// apart from `aws4_hmac_sha256`, which signs the request with AWS Signature Version 4. With `connect_by:
	// login`, only that value has an effect. Any other login carries just `token_params` and `token_headers`.
	//
	// Default: `client_secret_basic` if the integration has a client secret, `private_key_jwt` if it has only
	// a private key, and otherwise `none`. If the metadata of `issuer` offer only `client_secret_post`, grantd
	// uses that.
	TokenAuthMethod AuthMethod `field:"token_auth_method" topic:"client"`

	// Whether the provider requires mutual TLS in addition to `token_auth_method`. grantd then presents the
	// integration's client certificate even with `private_key_jwt`, and uses the provider's separate endpoints
	// for mutual TLS, such as `mtls_token_url`.
	MutualTLS bool `field:"mutual_tls" topic:"client"`

	// The header that carries the client secret, for a provider that supports none of the methods of
	// `token_auth_method`. An example is `Authorization: Basic {client_secret}:`. grantd then sends nothing
	// else to identify the OAuth client.
	ClientCredential string `field:"client_credential" topic:"client" form:"client_credential"` // See [apicredential.ParseClient].

	// The audience (`aud`) of the JWTs that the OAuth client signs (RFC 7523 section 3).
	//
	// Default: grantd tries three values in turn until the server accepts one: `issuer`, the URL to which it
	// sends the request, and `token_url`.
	AssertionAudience string `field:"assertion_audience" topic:"client" form:"claim"`

	// The issuer (`iss`) of the JWTs that the OAuth client signs. The value `{redirect_host}` stands for the
	// host of the integration's redirect URI.
	//
	// Default: The client id.
	AssertionIssuer string `field:"assertion_issuer" topic:"client" form:"claim"`

	// Whether the provider names its issuer in every callback (RFC 9207). If this is `true`, grantd refuses a
	// callback that does not.
	//
	// Default: `false`.
	AuthorizationResponseIss bool `field:"authorization_response_iss" topic:"client"`

	// Whether the provider binds tokens to a key of the OAuth client (DPoP, RFC 9449). grantd requests such
	// tokens only if the value is `required`, because every request that uses one must be signed.
	//
	// Default: Tokens are not bound to a key.
	DPoP DPoP `field:"dpop" topic:"client"`

	// Whether the provider supports PKCE (RFC 7636). grantd uses PKCE unless the value is `unsupported`. Use
	// that value for a provider that refuses the parameters of PKCE.
	//
	// Default: grantd uses PKCE, because a server that does not know the parameters must ignore them.
	PKCE PKCE `field:"pkce" topic:"client"`

	// Whether the provider refuses PKCE from an OAuth client that has a secret.
	//
	// Default: `false`.
	PKCEOnlyWithoutSecret bool `field:"pkce_only_without_secret" topic:"client"`

	// The character between scopes, in requests and in answers.
	//
	// Default: A space.
	ScopeSeparator string `field:"scope_separator" topic:"scopes" form:"separator"` // See [Provider.Separator].

	// The scopes that give access to everything that a person has at the provider, or to all of their mail, files
	// or code. `grantd scopes` points them out.
	BroadScopes []string `field:"broad_scopes,entry" topic:"scopes" form:"scope"` // See [scoperules.Names.IsBroad].

	// The parts of the API that each scope gives access to, which `grantd scopes` uses to find unused scopes.
	// Write each part as a host and the beginning of a path, and separate the parts by spaces, as in `files.read:
	// api.example.com/files api.example.com/search`. A `*` in a scope stands for any text, so `files.*` covers
	// `files.read` and `files.write`. List a scope only if you know all of its parts. Otherwise a scope that is in
	// use may be reported as unused.
	ScopeAreas map[string]string `field:"scope_areas,entry" topic:"scopes" keys:"scope" form:"areas"` // See [scoperules.Names.AreasOf].

	// The resource indicators (RFC 8707) that grantd sends with every authorization request and token request.
	// If `narrow_by` has `resource`, a token request names only one of them.
	Resources []string `field:"resources" topic:"requests" form:"uri"`

	// How the parameters of a token request are encoded in its body.
	//
	// Default: `form`.
	TokenBodyFormat BodyFormat `field:"token_body_format" topic:"requests"`

	// Parameters that grantd adds to every authorization request, such as `access_type: offline`. They cannot
	// replace the parameters that the protocol sets. If an OpenID Connect server without a built-in entry withholds
	// the refresh token for `offline_access`, a link asks again with `prompt: consent`, except at Microsoft. Any
	// `prompt` here, even an empty one, turns that off.
	AuthorizationParams map[string]string `field:"authorization_params" topic:"requests" keys:"parameter"`

	// Parameters that grantd adds to every token request. With `connect_by: client` or `connect_by: login`, a
	// value can name inputs in braces. Only a login can have the parameters that OAuth itself sets, such as
	// `grant_type`, `scope` and `assertion`. In a login with a JSON body, dots in a name create nested objects.
	TokenParams map[string]string `field:"token_params" topic:"requests" keys:"parameter"`

	// Parameters that grantd adds to every refresh request. They take precedence over `token_params`. For a
	// provider that wants the integration's redirect URI in a refresh, write `redirect_uri: "{redirect_uri}"`.
	// With `{optional_redirect_uri}` instead, grantd repeats a refused refresh without the parameter.
	RefreshParams map[string]string `field:"refresh_params" topic:"refresh" keys:"parameter"`

	// What happens to a refresh token when it is used. With `rotating`, the provider returns a new refresh
	// token and the used one stops working. With `static`, the refresh token stays valid. With `none`, the
	// provider issues no refresh tokens.
	//
	// Default: grantd assumes `rotating`, because a used refresh token that is sent again can cost the grant.
	RefreshRotation Rotation `field:"refresh_rotation" topic:"refresh"`

	// How long the provider still accepts a refresh token after it has been used. If the answer to a refresh
	// is lost, grantd can safely send the same refresh token again within this time.
	//
	// Default: 0.
	RefreshReuseGrace time.Duration `field:"refresh_reuse_grace_seconds" topic:"refresh" min:"0"`

	// What stops working if a used refresh token is sent again after the grace period. With `token`, the
	// provider only refuses that token. With `grant`, it revokes all tokens of the same authorization. With
	// `person`, it revokes every authorization that the person has given to your OAuth client.
	//
	// Default: `grant`.
	RefreshReuseEnds string `field:"refresh_reuse_ends" topic:"refresh" values:"token grant person"`

	// Whether the previous access token stops working when grantd gets a new one. Answers with a token then
	// have `replaces_at`, and `min_ttl` counts to that time.
	//
	// Default: `false`.
	RefreshEndsAccessToken bool `field:"refresh_ends_access_token" topic:"refresh"`

	// How long before an access token expires the provider begins to accept a refresh. grantd schedules no refresh
	// before that, and returns the current token even if it does not last for `min_ttl`. If the provider demands a
	// minimum age instead, subtract that age from the token's lifetime.
	//
	// Default: The provider accepts a refresh at any time.
	RefreshWindow time.Duration `field:"refresh_window_seconds" topic:"refresh"`

	// How long an access token is valid. grantd uses this value only if the token answer states no lifetime.
	//
	// Default: The setting `refresh.assumed_lifetime`.
	AccessTokenLifetime time.Duration `field:"access_token_lifetime_seconds" topic:"lifetimes"`

	// Whether access tokens expire. Set it to `false` for a provider whose access tokens never expire although
	// refresh tokens come with them. grantd then does not refresh them ahead of time.
	//
	// Default: `true`.
	AccessTokenExpires *bool `field:"access_token_expires" topic:"lifetimes"`

	// How long a refresh token is valid. The time counts from when the refresh token was issued, unless
	// `refresh_token_lifetime_fixed` is set.
	RefreshTokenLifetime time.Duration `field:"refresh_token_lifetime_seconds" topic:"lifetimes"`

	// Whether the lifetime of refresh tokens counts from the person's consent. If this is `true`, a refresh
	// does not extend the grant, and the person must connect again when it expires.
	//
	// Default: `false`.
	RefreshTokenLifetimeFixed bool `field:"refresh_token_lifetime_fixed" topic:"lifetimes" wire:"RefreshLifetimeFixed"`

	// How long a refresh token stays valid without being used. grantd refreshes an account early enough to
	// keep its refresh token from expiring in this way.
	RefreshTokenIdle time.Duration `field:"refresh_token_idle_seconds" topic:"lifetimes"`

	// Whether a customer, or whoever runs the server, can shorten the time for which an unused refresh token stays
	// valid. An account then rests only if the provider's answers state when its refresh token expires, and the
	// entry assumes no lifetime of its own. An integration or an extending entry turns this field off by setting
	// `refresh_token_idle_seconds`.
	//
	// Default: `false`.
	RefreshTokenIdleVaries bool `field:"refresh_token_idle_varies" topic:"lifetimes"`

	// How long an account must go unused before it rests. grantd refreshes a resting account only about once a
	// day, and its next caller waits for one refresh. This is the operator's choice, so no built-in entry sets it.
	//
	// Default: The node's setting `refresh.rest_after`.
	RestAfter time.Duration `field:"rest_after_seconds" topic:"refresh"`

	// The path of the object that holds the tokens, for a provider that nests them in its answer.
	//
	// Default: The tokens are at the top of the answer.
	TokenPath string `field:"token_path" topic:"answers" form:"path"`

	// The error codes with which the provider says that a grant or a customer's API key no longer works. List
	// only codes that RFC 6749 section 5.2 does not have, or that the provider uses with a different meaning. If
	// an answer also matches another list, `transient_errors` takes precedence, then `misconfigured_errors`, and
	// this list comes last.
	TerminalErrors []string `field:"terminal_errors" topic:"errors" form:"error_code"`

	// The error codes with which the provider says that the same request may succeed later.
	TransientErrors []string `field:"transient_errors" topic:"errors" form:"error_code"`

	// The error codes with which the provider says that your OAuth client is set up wrongly, for example that
	// its client secret is wrong.
	MisconfiguredErrors []string `field:"misconfigured_errors" topic:"errors" form:"error_code"`

	// How many requests the token endpoint accepts from one OAuth client. grantd paces its refreshes to stay
	// within these limits.
	RateLimit RateLimit `field:"rate_limit" topic:"limits"`

	// The provider's page on which a person can remove an app's access, or a page that explains how to do
	// that.
	GrantsPageURL string `field:"grants_page_url,entry" topic:"revocation" form:"url"`

	ValueRules
	InstallationRules
	ApprovalRules
	MarketplaceRules
	MachineRules
	NarrowRules
	SubjectTokenRules
	RequestQuirks
	AnswerQuirks
	WebhookRules
	RevocationQuirks
	FactRules
	ProfileRules
	Metadata
	SetupHelp
}

// RateLimit is the rate of requests that a provider's token endpoint accepts from one OAuth client. A
// limit that is not known is zero.
type RateLimit struct {
	// The average number of requests a second. It can be a fraction.
	RequestsPerSecond float64 `json:"requests_per_second,omitempty"`

	// How many requests may be sent in quick succession before the average applies.
	Burst int `json:"burst,omitempty"`

	// How many requests may wait for an answer at the same time.
	Concurrency int `json:"concurrency,omitempty"`
}

// Rotates reports whether a refresh token may work only once.
func (p *Provider) Rotates() bool {
	return p.RefreshRotation == Rotating || p.RefreshRotation == ""
}

// ReturnsNonce reports whether the provider returns a nonce. Unknown is treated as yes,
// because a login without a nonce is checked less.
func (p *Provider) ReturnsNonce() bool { return p.NonceReturned == nil || *p.NonceReturned }

// AccessTokensNeverExpire reports whether an access token stays valid for ever unless the answer
// states a lifetime.
func (p *Provider) AccessTokensNeverExpire() bool {
	return p.AccessTokenExpires != nil && !*p.AccessTokenExpires
}

// Separator returns the text between scopes: that of the catalogue, otherwise a space
// (RFC 6749 section 3.3).
func (p *Provider) Separator() string {
	if p.ScopeSeparator == "" {
		return " "
	}
	return p.ScopeSeparator
}

// IsOperatorsOwn reports whether an entry is neither built in nor extends another.
func (p *Provider) IsOperatorsOwn() bool { return p.Origin != Builtin && p.Extends == "" }

// NoCredential is the api_credential of an API that takes none, and the API key that its accounts have.
const NoCredential = "none"
