package wire

import (
	"encoding/json"
	"log/slog"
)

// Types of credentials.
const (
	TypeOAuth2            = "oauth2"
	TypeClientCredentials = "client_credentials"
	TypeJWTBearer         = "jwt_bearer"
	TypeTokenExchange     = "token_exchange"
	TypeAPIKey            = "api_key"
	TypeBasic             = "basic"
	TypeValues            = "values"
	TypeValuesExchange    = "values_exchange" // of accounts whose values are exchanged for each token
)

// States of an account.
const (
	StatePending      = "pending"
	StateActive       = "active"
	StateNeedsReauth  = "needs_reauth"
	StateDisconnected = "disconnected"
)

// What is known of the grant of a restored account; see Account.Restored.
const (
	RestoredWaiting   = "waiting"   // its refresh token was not tried yet
	RestoredUnchecked = "unchecked" // it has none or is observed, so only use shows whether it works
	RestoredLive      = "live"      // the provider has given a new token since
)

// What happens to the grant at the provider after a disconnect.
const (
	RevokeAuto   = "auto"   // revoked, unless another account would lose its grant
	RevokeAlways = "always" // revoked in any case
	RevokeNever  = "never"  // left as it is
)

// The values of Account.Identity.
const (
	IdentityKnown   = "known"
	IdentityUnknown = "unknown" // another person would not be noticed at a reconnect
)

// MaxDisplayName is the longest display name of an account, in bytes.
const MaxDisplayName = 256

// Account is one customer's connection to a provider, without its secrets. An API key with neither `accounts:read` nor
// `tokens:read` reads only what it needs for the proxy: `id`, `tenant`, `type`, `integration`, `provider`, `state`,
// `reason`, `api_base_urls`, `git_url`, and `organisations` without their names. The other fields are empty for it.
type Account struct {
	// The account's id, which is unique within its tenant.
	ID string `json:"id" form:"id"`
	// The customer to whom the account belongs.
	Tenant string `json:"tenant" form:"id"`
	// The account's display name, if it has one.
	DisplayName string `json:"name,omitempty"`
	// The person of the tenant to whom the account belongs. It is absent if the account is shared.
	User string `json:"user,omitempty"`
	// Your application's own labels, if the account has any.
	Labels map[string]string `json:"labels,omitempty" form:"labels"`
	// The kind of credential that the account holds.
	Type string `json:"type" values:"TypeOAuth2.."`
	// The id of the account's integration.
	Integration string `json:"integration" form:"integration"`
	// The provider's id in the catalogue, or `custom`.
	Provider string `json:"provider"`
	// Whether the account's credential works. grantd does not currently use the state `pending`.
	State string `json:"state" values:"StatePending.."`
	// Why the account is in `needs_reauth`. It is empty in other states.
	Reason string `json:"reason"`
	// The scopes that the provider granted. If the provider renamed a scope, both names are listed.
	Scopes []string `json:"scopes"`
	// The scopes that grantd asked for. The list is empty if they are not known.
	RequestedScopes []string `json:"requested_scopes"`
	// The scopes that were requested and not granted. The HTTP API counts a refresh token as a grant of `offline_access`.
	MissingScopes []string `json:"missing_scopes"`
	// The scopes that the provider's API demanded when it refused proxied requests. Some APIs name several
	// scopes of which one is enough.
	NeededScopes []string `json:"needed_scopes,omitempty"`
	// The account's values for variables in the provider's addresses. They take precedence over the
	// integration's.
	Variables map[string]string `json:"variables"`
	// What the provider has said about the account, such as `instance_url`. Facts are not secret.
	Facts  map[string]string `json:"facts"`
	Holder *Holder           `json:"holder,omitempty"` // absent if the provider has not named one
	// The organisations that the account opens, if the provider names any. It has at most 100.
	Organisations []Organisation `json:"organisations,omitempty"`
	// A number that grows whenever the account gets a new credential or token.
	Generation uint64 `json:"generation" minimum:"0"`
	// When the access token or key expires. It is null if it never expires, or if the time is not known.
	ExpiresAt Time `json:"expires_at"`
	// When grantd will refresh the token. It is null if no refresh is planned.
	NextRefreshAt Time `json:"next_refresh_at"`
	// When the last successful refresh happened. It is null before the first one.
	LastRefreshAt Time `json:"last_refresh_at"`
	// The number of refreshes that have failed in a row.
	Failures int `json:"failures" minimum:"0"`
	// When the account was created.
	CreatedAt Time `json:"created_at"`
	// When the account last changed.
	UpdatedAt     Time           `json:"updated_at"`
	ConnectionLog *ConnectionLog `json:"connection_log,omitempty"` // absent: not recorded yet
	// Present if the account was restored from a backup. `waiting` means that its refresh token has not been
	// tried yet. `unchecked` means that it has no refresh token to try, or is observed. `live` means that the provider has
	// issued a new token since the restore.
	Restored string `json:"restored,omitempty" values:"RestoredWaiting.."`
	// Present and true if grantd lets the access token expire, because nobody has used the account lately. The
	// next caller then waits for one refresh.
	Resting bool `json:"resting,omitempty" schema:"true"`
	// Present and true if another system refreshes the account.
	Observed bool `json:"observed,omitempty" schema:"true"`
	// Present and true if adopting this observed account needs `source_stopped`. Its refresh token may rotate, and
	// came from an export of a running cluster, or was delivered by a hand-back.
	SourceMayRefresh bool `json:"source_may_refresh,omitempty" schema:"true"`
	// When grantd told the other system to stop refreshing this observed account.
	AdoptedAt Time `json:"adopted_at,omitzero"`
	// When grantd stopped refreshing this observed account. The field disappears when you import newer tokens.
	HandedBackAt Time `json:"handed_back_at,omitzero"`
	// The recorded state of the account's adoption or hand-back.
	Handover *Handover `json:"handover,omitempty"`
	// The expiry time of a credential that grantd cannot renew. The field appears at most 14 days before that
	// time.
	CredentialExpiresAt Time   `json:"credential_expires_at,omitzero"`
	LastCheck           *Check `json:"last_check,omitempty"` // absent if none is known
	// Whether grantd knows whose OAuth grant the account holds. If it does not, it cannot refuse another
	// person at a reconnect, or see that other accounts share the grant.
	Identity string    `json:"identity,omitempty" values:"IdentityKnown.."`
	Unusable *Unusable `json:"unusable,omitempty"` // absent unless the account is active and callers cannot use it
	// Since when all proxied calls of this active account have failed. The field appears after three failures
	// in a row, and disappears when a call succeeds or the account is reconnected.
	CallsFailingSince Time `json:"calls_failing_since,omitzero"`
	// The recent periods in which proxied calls failed, newest first.
	CallFailures []CallFailure `json:"call_failures,omitempty"`
	// The id of the incident that may still bring back an account in `needs_reauth`. While it is present,
	// grantd retries by itself, and the customer need not reconnect yet.
	Incident string `json:"incident,omitempty"`
	Retry    *Retry `json:"retry,omitempty"` // only from the HTTP calls that get, list or retry accounts
	Wait     *Wait  `json:"wait,omitempty"`  // absent if nothing waits, and in answers of a replica
	// The base URLs of the provider's API for this account. The proxy uses the first by default. Only the call
	// that gets a single account returns this field.
	APIBaseURLs []string `json:"api_base_urls,omitempty"`
	// The base URL of the provider's git repositories. Only the call that gets a single account returns this
	// field.
	GitURL string `json:"git_url,omitempty"`
	// A text for people. After an import, it says what keeps the account from working, such as a missing fact that the
	// URL of the provider's API needs. In a GET of one account, it says that `revocations` could not be read.
	Warning string `json:"warning,omitempty"`
	// Present and true if the shard's leader could not be reached, and another node answered from its own
	// copy. The leader may have newer data.
	Replica bool `json:"replica,omitempty" schema:"true"`

	Revocations *AccountRevocations `json:"revocations,omitempty"` // only from the HTTP call that gets a single account
	Use         *AccountUse         `json:"use,omitempty"`         // only from the HTTP call that gets a single account
}

// AccountUse says when an account was last used, which means that a caller got its credential, or sent a request
// through the proxy or the MCP gateway. grantd cannot see the calls that an application sends directly to the
// provider. Only the call that gets a single account returns this object, and only to keys with `accounts:read`.
// It is absent if it could not be read.
type AccountUse struct {
	// The last day (UTC) with a recorded use. It is absent if no use is recorded. That does not prove that the
	// account is unused, because versions before 1.4.0 record none.
	LastDay string `json:"last_day,omitempty" format:"date"`
}

// CallFailure is a period in which calls to the provider's API failed with one status and one error code.
// Other calls may have succeeded meanwhile.
type CallFailure struct {
	// The HTTP status. It is grantd's own if the API did not answer.
	Status int `json:"status"`
	// The error code, if the answer had one. It is grantd's own if the API did not answer.
	Code string `json:"code,omitempty"`
	// The provider's id for the latest of these calls that had one.
	RequestID string `json:"request_id,omitempty"`
	// The HTTP method of the latest call. It is absent if a version before 1.4.0 has recorded the period.
	Method string `json:"method,omitempty"`
	// The name of the MCP tool, if the latest call was for one. It is the caller's text, cut to 128 bytes.
	Tool string `json:"tool,omitempty"`
	// grantd's own id for the latest call, which its caller got in the header `X-Request-Id`.
	GrantdRequestID string `json:"grantd_request_id,omitempty"`
	// The number of calls that failed.
	Count uint64 `json:"count" minimum:"1"`
	// When the first call failed.
	FirstAt Time `json:"first_at" schema:"notnull"`
	// When the last call failed.
	LastAt Time `json:"last_at" schema:"notnull"`
	// When a call of the account next succeeded. The field is absent if none has.
	EndedAt Time `json:"ended_at,omitzero"`
}

// CallerGaveUp is the code of a [CallFailure] whose callers stopped waiting for the API. Its status is 499.
const CallerGaveUp = "caller_gave_up"

// Check is the latest check of a customer's key or password at the provider's API. A request that has
// succeeded through the proxy can take the place of the daily check. An account lacks this field if no
// check of its present credential is known.
type Check struct {
	// When the provider was asked.
	At Time `json:"at" schema:"notnull"`
	// `inconclusive` means that the provider did not answer, or that its answer did not say whether the
	// credential works.
	Result string `json:"result" values:"CheckAccepted.."`
}

// Results of a [Check].
const (
	CheckAccepted     = "accepted"
	CheckRefused      = "refused"
	CheckInconclusive = "inconclusive" // the provider did not answer, or did not judge the credential
)

// Name returns "tenant/id", the account's name in paths and logs.
func (a Account) Name() string { return a.Tenant + "/" + a.ID }

// AccountList is a page of accounts.
//
// They are in order of tenant and id.
type AccountList struct {
	// The accounts.
	Accounts []Account `json:"accounts"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}

// NewAccount is an account to import.
//
// It is the body of POST /v1/accounts.
type NewAccount struct {
	// The customer to whom the account belongs.
	Tenant string `json:"tenant" clean:"name" form:"id"`
	// The account's id. By default, grantd generates one that sorts by time and cannot be guessed.
	ID          string `json:"id,omitempty" clean:"name" form:"id"`
	DisplayName string `json:"name,omitempty" clean:"line" ref:"DisplayName"` // empty: unchanged
	// The id of the account's integration.
	Integration string `json:"integration" clean:"name" form:"integration"`
	// Leave it out only if the integration's `api_credential` is `none`.
	Credentials Credentials `json:"credentials,omitzero"`
	// Your application's id of the person to whom a new account belongs, such as an e-mail address or a UUID.
	// It is compared exactly. By default, a new account gets the user of the API key, and is shared by the
	// tenant if the key has none. An existing account keeps its user; if you name another one, the answer is
	// 409 `account_exists`.
	User string `json:"user,omitempty" clean:"-" form:"user"`
	// Your application's own labels for the account. They replace all labels that it has; by default, it keeps
	// them. A name has 1 to 64 letters, digits and `. _ -`.
	Labels map[string]string `json:"labels,omitempty" clean:"text" form:"labels"`
	// Values for variables in the provider's addresses, such as a subdomain. An existing account keeps the
	// values that you leave out. An empty text removes one.
	Variables map[string]string `json:"variables,omitempty" clean:"text" maxProperties:"32"`
	// What the provider has said about the account, such as `realm_id`. These are added to the account's
	// facts, and an empty text removes a fact.
	Facts map[string]string `json:"facts,omitempty" clean:"text" maxProperties:"32"`
	// With `true`, grantd tries a token even if the provider has refused it before. The field works only if
	// the account is not active. It does not make an active account take a refused token.
	RetryDead bool `json:"retry_dead,omitempty"`
	// With `true`, a working account takes the tokens although their `expires_at` shows that they are older than
	// its own. Only `POST /v1/accounts` accepts it.
	Replace bool `json:"replace,omitempty"`
	// With `true`, another system refreshes the new account. This field does not change who refreshes an
	// existing account.
	Observed bool      `json:"observed,omitempty"`
	Exported *Exported `json:"exported,omitempty"` // only for POST /v1/accounts:import
}

// Adoption is the step of an adoption.
//
// It is the body of POST /v1/accounts/{tenant}/{account}/adopt. The body may be missing.
type Adoption struct {
	// Send `true` when the other system has stopped refreshing. grantd then refreshes the account.
	Refresh bool `json:"refresh,omitempty"`
	// Send `true` if no other system has spent the account's refresh token, and none will. Without it, `refresh` gets
	// 409 `conflict` for an account that has `source_may_refresh`.
	SourceStopped bool `json:"source_stopped,omitempty"`
}

// LogValue returns the account's name without its credentials.
func (n NewAccount) LogValue() slog.Value {
	return slog.GroupValue(
		slog.String("account", n.Tenant+"/"+n.ID),
		slog.String("integration", n.Integration),
		slog.Any("credentials", n.Credentials))
}

// Credentials are the credentials of a new account. Type says which other fields are
// allowed. An empty string counts as absent.
type Credentials struct {
	Type string `json:"type" clean:"word"`

	AccessToken  Secret `json:"access_token,omitempty" clean:"token"`  // oauth2
	RefreshToken Secret `json:"refresh_token,omitempty" clean:"token"` // oauth2; sufficient without an access token
	// ExpiresIn is the access token's remaining lifetime in seconds, ExpiresAt its end.
	// At most one of them is allowed. oauth2.
	ExpiresIn *int64   `json:"expires_in,omitempty"`
	ExpiresAt *Time    `json:"expires_at,omitempty"`
	Scopes    []string `json:"scopes,omitempty" clean:"scopes"` // oauth2, and all types that fetch a new token each time
	// Secrets are the further secrets that came with the tokens, as in [Token]. oauth2.
	Secrets map[string]Secret `json:"secrets,omitempty" clean:"-"`

	// Subject is the user whom assertions name, Claims are their further claims.
	// jwt_bearer.
	Subject string                     `json:"subject,omitempty" clean:"text"`
	Claims  map[string]json.RawMessage `json:"claims,omitempty"`

	SubjectToken     Secret `json:"subject_token,omitempty" clean:"token"` // token_exchange
	SubjectTokenType string `json:"subject_token_type,omitempty" clean:"text"`
	Audience         string `json:"audience,omitempty" clean:"text"`
	Resource         string `json:"resource,omitempty" clean:"text"`

	APIKey Secret `json:"api_key,omitempty" clean:"key"` // api_key

	Username string `json:"username,omitempty" clean:"text"` // basic
	Password Secret `json:"password,omitempty" clean:"-"`    // basic

	// Values are what people enter to connect an account, by the names of the inputs in the
	// provider's catalogue entry. If only one of them is secret, the account gets the type
	// api_key or basic. values.
	Values map[string]Secret `json:"values,omitempty" clean:"-"`
}

// LogValue returns only the type.
func (c Credentials) LogValue() slog.Value {
	return slog.GroupValue(slog.String("type", c.Type))
}

// AccountChange is a change of an account. It needs at least one field, and a session can send only
// `name`.
//
// It is the body of PATCH /v1/accounts/{tenant}/{account}. Absent fields stay as they are.
type AccountChange struct {
	// One line of at most 256 bytes. An empty text removes the name.
	DisplayName *string `json:"name" clean:"line" maxLength:"256" schema:"optional"`
	// Replace all labels of the account. An empty object removes them.
	Labels *map[string]string `json:"labels,omitempty" clean:"text" form:"labels"`
	// Gives a shared account to this user, which cannot be undone.
	User *string `json:"user,omitempty" clean:"-" form:"user"`
}

// RefreshRequest is a report of a refused token.
//
// It is the body of POST /v1/accounts/{account}/refresh. The body may be missing.
type RefreshRequest struct {
	// The generation of the token that the provider refused. grantd refreshes only if that is still the newest
	// generation.
	StaleGeneration *uint64 `json:"stale_generation,omitempty" minimum:"0"`
}

// History is a page of an account's history.
//
// They are listed newest first.
type History struct {
	// The lines, newest first.
	History []HistoryLine `json:"history"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
	// Present and true if the shard's leader could not be reached, and another node answered from its own
	// copy. The leader may have newer data.
	Replica bool `json:"replica,omitempty" schema:"true"`
}

// HistoryLine is one thing that happened to an account.
type HistoryLine struct {
	// The line's number, counted from 0 for each account.
	Number uint64 `json:"number" minimum:"0"`
	// When it happened.
	At Time `json:"at"`
	// created, imported, reactivated, reauthorised, refreshed, refresh_failed, needs_reauth,
	// refresh_interrupted, refresh_salvaged, refresh_never_sent, refresh_retried, retry_scheduled,
	// refresh_outcome_lost, refresh_discarded, disconnected, revoked, revocation_skipped, revocation_failed,
	// grant_released, refresh_token_expiring, credential_expiring, token_handed_out, link_denied, link_failed,
	// link_expired, lifetime_corrected, token_refused, insufficient_scope, restored, adopting, adopted,
	// handed_back, delivered, identity_changed, moved, calls_failing, calls_recovered, calls_unexplained,
	// organisation_removed, organisation_restored, unusable, usable, refusal_believed; later versions can add values.
	What string `json:"what"`
	// A code that says why it happened, or why it failed.
	Reason string `json:"reason"`
	// An explanation for people. It contains no secrets.
	Detail string `json:"detail"`
	// The account's generation at that time.
	Generation uint64 `json:"generation" minimum:"0"`
	// The id of the refresh to which the line belongs, if any.
	Attempt string `json:"attempt"`
	// The node that wrote the line.
	Node string `json:"node"`
}
