package wire

// Code identifies a kind of error for programs. Codes are part of the API: new ones may
// be added, and none changes its meaning.
type Code string

// The codes.
const (
	CodeInvalidRequest       Code = "invalid_request"        // 400: the request is not valid; detail says where
	CodeInvalidSignature     Code = "invalid_signature"      // 400: the signature of a provider's webhook is missing, wrong or too old
	CodeUnauthorized         Code = "unauthorized"           // 401: no API key, or not a valid one
	CodeForbidden            Code = "forbidden"              // 403: the key sees the resource and lacks the permission
	CodeOutsidePolicy        Code = "outside_policy"         // 403: the key's policy does not allow this proxied request, or this narrow token
	CodeWrongUser            Code = "wrong_user"             // 403: the link was made for another user or tenant than the confirmation names
	CodeNotFound             Code = "not_found"              // 404: absent, or outside the key's scope
	CodeMethodNotAllowed     Code = "method_not_allowed"     // 405: the header Allow has the methods
	CodeNeedsReauth          Code = "needs_reauth"           // 409: reason says why
	CodeDisconnected         Code = "disconnected"           // 409: the account's tokens are destroyed
	CodeObserved             Code = "observed"               // 409: another system refreshes the account, and its present token does not live long enough
	CodeNarrowTokenRefused   Code = "narrow_token_refused"   // 409: the account works, but yields no such narrow token; reason says why
	CodeAccountExists        Code = "account_exists"         // 409: an active account is not replaced
	CodeOtherIdentity        Code = "other_identity"         // 409: another user authorised than the one who connected the account
	CodeAlreadyConnected     Code = "already_connected"      // 409: the link refuses duplicates, and has found one
	CodeExchangeFailed       Code = "exchange_failed"        // 409: the code or token has brought no grant; reason says why
	CodeAmbiguous            Code = "ambiguous"              // 409: more than one account fits
	CodeConflict             Code = "conflict"               // 409: it was changed meanwhile; read it again and decide anew
	CodeLastNode             Code = "last_node"              // 409: the last node of a cluster cannot be removed
	CodeIntegrationInUse     Code = "integration_in_use"     // 409: accounts still use it
	CodeLinkExpired          Code = "link_expired"           // 410: the link was not confirmed in time, or its grant was dropped before
	CodeBodyTooLarge         Code = "body_too_large"         // 413
	CodeUnsupportedMediaType Code = "unsupported_media_type" // 415: bodies must be application/json
	CodeTooManyStreams       Code = "too_many_streams"       // 429: this key has too many event streams open
	CodeTooManyRequests      Code = "too_many_requests"      // 429: the API key or tenant makes too many requests, or the account has too many proxied ones under way
	CodeInternal             Code = "internal"               // 500: the server failed; its log has the request id
	CodeUnreadableSecret     Code = "unreadable_secret"      // 500: a stored secret does not open with this node's key
	CodeAPIUnreachable       Code = "api_unreachable"        // 502: a proxied request did not reach the provider's API
	CodeTokenRefused         Code = "token_refused"          // 502: an MCP server refuses the account's token
	CodeProviderUnavailable  Code = "provider_unavailable"   // 503: the provider did not answer usefully
	CodeMisconfigured        Code = "misconfigured"          // 503: the provider refuses the integration; an operator must fix it
	CodeNoQuorum             Code = "no_quorum"              // 503: the shard cannot commit now
	CodeOverloaded           Code = "overloaded"             // 503: too many requests wait
	CodeUnknownOutcome       Code = "unknown_outcome"        // 503: the change may or may not have been made; read before repeating
	CodeTimeout              Code = "timeout"                // 503: no answer within the server's time for a request
	CodeAPITimeout           Code = "api_timeout"            // 504: the provider's API did not answer a proxied request in time
	CodeNotReady             Code = "not_ready"              // 503: the node cannot serve accounts now (GET /readyz); another one may
)

// ReasonWithdrawn is the reason of a [CodeConflict] that refuses a secret which was deleted or replaced before.
const ReasonWithdrawn = "withdrawn"

// ReasonSecretRefused is the reason of a [CodeInvalidRequest] for a new client secret that the provider refuses, while it
// accepts the stored one.
const ReasonSecretRefused = "client_secret_refused"

// ReasonTakenOver is the reason of a [CodeConflict] that refuses to delete a user whose account another person has
// taken over.
const ReasonTakenOver = "taken_over"

// ReasonEndangersAccounts is the reason of a [CodeConflict] that refuses a change of an integration after which its
// OAuth accounts may stop working.
const ReasonEndangersAccounts = "endangers_accounts"

// ProblemType is the media type of a [Problem] (RFC 9457).
const ProblemType = "application/problem+json"

// Problem is an error, as a problem document (RFC 9457). The header `X-Request-Id` identifies the request
// in grantd's log.
//
// Two answers with the same code to the same request have the same bytes, except for a link.
type Problem struct {
	// A URI that names the kind of error.
	Type string `json:"type" format:"uri-reference"`
	// The kind of error, for people.
	Title string `json:"title"`
	// The HTTP status.
	Status int `json:"status"`
	// The kind of error, for programs. Later versions can add codes, but no code changes its meaning.
	Code Code `json:"code" values:"CodeInvalidRequest.. -CodeOutsidePolicy -CodeAPIUnreachable -CodeTokenRefused -CodeAPITimeout"`
	// What went wrong and what to do about it, for people.
	Detail string `json:"detail"`
	// Why the account is in `needs_reauth`, or why the provider is unavailable. With `narrow_token_refused`,
	// it is `not_granted`, `too_broad`, `held`, `answer_too_long` or the provider's error code. With `exchange_failed`,
	// it is `code_used`, `not_stored` or an error code of the request to the provider.
	Reason string `json:"reason,omitempty"`
	// The field of the request that is wrong, such as `credentials.expires_at`. It is absent if no single
	// field is to blame.
	Field string `json:"field,omitempty"`
	// A confirmed link that connects the account which the request needed. Only an API key with `links:create`
	// and a `confirm_url` gets one.
	Link *Link `json:"link,omitempty"`
	// Why the work that the request needs has to wait. It has the values of an account's `wait.cause`, and is
	// absent from other errors.
	Cause Cause `json:"cause,omitempty"`
	// Who waits for the same cause. It has the values of an account's `wait.scope`.
	Scope WaitScope `json:"scope,omitempty"`
	// The id of the incident that may still bring back an account in `needs_reauth`. While it is present,
	// grantd retries by itself, and the customer need not reconnect yet.
	Incident string `json:"incident,omitempty"`
	// With `narrow_token_refused`, the scopes that a connect link should ask for, if they are known.
	Missing *Narrowing `json:"missing,omitempty"`
	// With `already_connected`, the existing account as `tenant/id`.
	Account string `json:"account,omitempty"`
}
