package httpapi

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/activity/events/feed"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/offboarding"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/serving/proxy/ratelimit"
	"github.com/grantd/grantd/wire"
)

// kind is how one kind of error is answered.
type kind struct {
	code   wire.Code
	status int
	title  string
	// retry is the Retry-After, unless the error has its own; 0: none.
	retry time.Duration
}

// Kinds of errors without a sentinel error. Those with one are in [sentinels]. Each code is
// in only one of the two places.
var (
	kindInvalid        = kind{wire.CodeInvalidRequest, http.StatusBadRequest, "Invalid request", 0}
	kindSignature      = kind{wire.CodeInvalidSignature, http.StatusBadRequest, "The webhook's signature is not valid", 0}
	kindUnauthorized   = kind{wire.CodeUnauthorized, http.StatusUnauthorized, "No valid API key", 0}
	kindForbidden      = kind{wire.CodeForbidden, http.StatusForbidden, "Permission missing", 0}
	kindNotFound       = kind{wire.CodeNotFound, http.StatusNotFound, "Not found", 0}
	kindMethod         = kind{wire.CodeMethodNotAllowed, http.StatusMethodNotAllowed, "Method not allowed", 0}
	kindConflict       = kind{wire.CodeConflict, http.StatusConflict, "Changed meanwhile", 0}
	kindAmbiguous      = kind{wire.CodeAmbiguous, http.StatusConflict, "More than one account fits", 0}
	kindInUse          = kind{wire.CodeIntegrationInUse, http.StatusConflict, "Integration in use", 0}
	kindTooLarge       = kind{wire.CodeBodyTooLarge, http.StatusRequestEntityTooLarge, "Body too large", 0}
	kindMediaType      = kind{wire.CodeUnsupportedMediaType, http.StatusUnsupportedMediaType, "Unsupported media type", 0}
	kindTooMany        = kind{wire.CodeTooManyRequests, http.StatusTooManyRequests, "Too many requests", time.Second}
	kindAPIUnreachable = kind{wire.CodeAPIUnreachable, http.StatusBadGateway, "The provider's API was not reached", 0}
	kindInternal       = kind{wire.CodeInternal, http.StatusInternalServerError, "Internal error", 0}
	kindNoQuorum       = kind{wire.CodeNoQuorum, http.StatusServiceUnavailable, "No quorum", time.Second}
	kindDisconnected   = kind{wire.CodeDisconnected, http.StatusConflict, "Account is disconnected", 0}
	kindUnavailable    = kind{wire.CodeProviderUnavailable, http.StatusServiceUnavailable, "Provider unavailable", 5 * time.Second}
	kindNotReady       = kind{wire.CodeNotReady, http.StatusServiceUnavailable, "Not ready", time.Second}
	kindTimeout        = kind{wire.CodeTimeout, http.StatusServiceUnavailable, "Timed out", time.Second}
)

// sentinel is a row of the table from errors to answers.
type sentinel struct {
	err  error
	kind kind
	// detail says what to do; empty: the text of the error does.
	detail string
}

// detailNotFound is the same for what does not exist and for what a key may not see. It
// names nothing, so that the two cannot be told apart.
const detailNotFound = "The object does not exist, or this API key may not see it. Check the name, and the key's tenant and integrations."

// sentinels is the table from errors to answers. The first row that errors.Is matches
// counts.
var sentinels = []sentinel{
	{model.ErrNotFound, kindNotFound, detailNotFound},
	{access.ErrNamesCustomer, kindForbidden,
		"Credentials of the type jwt_bearer, client_credentials with variables, and roles with an external id name the customer whose data they give access to, and that customer is not asked. Use an API key for all tenants (tenant \"*\") that is not limited to some accounts, or have the customer consent through a link (POST /v1/links)."},
	{access.ErrShared, kindForbidden,
		"This account is shared by the whole tenant. The API key or session of a user may use it, but not change it or connect it again. Use a key or a session without a user."},
	{access.ErrNamesUser, kindForbidden, "This API key is for one user, and the request names another. Leave \"user\" out."},
	{access.ErrSharedOnly, kindForbidden, detailSharedOnly},
	{access.ErrNamesConfirmURL, kindForbidden, "This API key has its own confirm_url, and the request names another. Leave \"confirm_url\" out."},
	{access.ErrNoConfirmURL, kindForbidden,
		"The API key of a user or an agent gets no link unless the key itself has a confirm_url, because a link could be passed on. That includes the keys and sessions that it makes. Have your backend create or mint the key with \"confirm_url\", or make the link with the backend's own key."},
	{connect.ErrWrongUser,
		kind{wire.CodeWrongUser, http.StatusForbidden, "The link was made for somebody else", 0},
		"The link was made for another user or tenant than the one who is signed in, so this request has connected nothing. Unless the link was confirmed before, its grant is dropped."},
	{connect.ErrNoInstall, kindNotFound, "The install does not exist or has expired, or this API key may not see it. The person has to start again at the provider, or follow a link without \"install\"."},
	{connect.ErrInstallClaimed, kind{wire.CodeConflict, http.StatusConflict, "The install was claimed", 0}, "An install can be claimed only once."},
	{connect.ErrNotHeld,
		kind{wire.CodeLinkExpired, http.StatusGone, "The link can no longer be confirmed", 0},
		"The link was not confirmed within 10 minutes of the consent, it has ended, or its grant was dropped or replaced before. Make a new link with POST /v1/links."},
	{access.ErrPolicy, kind{wire.CodeOutsidePolicy, http.StatusForbidden, "Outside the API key's policy", 0}, ""},
	{proxy.ErrForeignOrganisation, kind{wire.CodeOutsidePolicy, http.StatusForbidden, "Outside the account's organisations", 0}, ""},
	{proxy.ErrWithdrawn, kindForbidden, ""},
	{model.ErrBadName, kindInvalid, ""},
	{model.ErrInvalid, kindInvalid, ""},
	{model.ErrNeedsReauth,
		kind{wire.CodeNeedsReauth, http.StatusConflict, "Account needs to be authorised again", 0},
		"The account's credential no longer works; reason says why. Send the customer a connect link (POST /v1/links), or import a new credential (POST /v1/accounts)."},
	{model.ErrClosing, kindDisconnected, "The account counts as disconnected, because its tenant is being deleted. When that is done, you can use the tenant's name again."},
	{model.ErrDisconnected,
		kindDisconnected,
		"The account was disconnected and has no credential. To use it again, send the customer a connect link (POST /v1/links), or import a new credential (POST /v1/accounts)."},
	{model.ErrObserved,
		kind{wire.CodeObserved, http.StatusConflict, "Another system refreshes the account", 0},
		"The current token expires too soon for this request, and grantd does not refresh this account; reason says why. Ask the other system for a token, or have an operator run grantd accounts adopt, with --source-stopped if the account has source_may_refresh."},
	{model.ErrNarrowRefused, kind{wire.CodeNarrowTokenRefused, http.StatusConflict, "No such narrow token", 0}, ""},
	{ErrLastNode,
		kind{wire.CodeLastNode, http.StatusConflict, "Last node", 0},
		"This is the only node, or the only one that is not being removed: there is no other place for its data. Add a node first."},
	{model.ErrOldClusterRuns, kind{wire.CodeConflict, http.StatusConflict, "The old cluster runs", 0}, ""},
	{offboarding.ErrConnectedSince, kind{wire.CodeConflict, http.StatusConflict, "Connected since an earlier revocation", 0}, ""},
	{jobs.ErrDeletedBefore, kind{wire.CodeConflict, http.StatusConflict, "Deleted before", 0}, ""},
	{withdrawn.ErrWithdrawn, kind{wire.CodeConflict, http.StatusConflict, "The secret is withdrawn", 0}, ""},
	{apikeys.ErrReplacedValue, kindForbidden,
		"This request uses the previous value of a rotated API key, or a key that this value has made since the rotation. Neither can delete or limit the rotated key, give it another value, or replace the admin key. Use the new value, or another key."},
	{model.ErrOlderImport,
		kind{wire.CodeAccountExists, http.StatusConflict, "Account has newer tokens", 0},
		`The account is active, and the expiry of the imported access token shows that the import is older. Nothing was changed. If you are sure that the imported tokens work, add "replace": true, or --replace to the command.`},
	{model.ErrSourceMayRefresh,
		kind{wire.CodeConflict, http.StatusConflict, "Another system may refresh the account", 0},
		`The account's refresh token came from an export of a running cluster, or a hand-back has delivered it, so another system may spend it. Nothing was changed. Stop that system, with grantd accounts hand-back if it is a grantd, and import its newest tokens. If it has not spent this token and never will, add "source_stopped": true, or --source-stopped to grantd accounts adopt.`},
	{model.ErrExists,
		kind{wire.CodeAccountExists, http.StatusConflict, "Account exists already", 0},
		"An account of this name exists. Choose another id. After a disconnect, the account can take another integration or type of credential, but never another user."},
	{intake.ErrConnectedElsewhere,
		kind{wire.CodeAlreadyConnected, http.StatusConflict, "Already connected", 0},
		"Another account has the same account at the provider, and either the integration's on_transfer is not allow, or the provider has returned that account's refresh token. No account was connected."},
	{intake.ErrDuplicate,
		kind{wire.CodeAlreadyConnected, http.StatusConflict, "Already connected", 0},
		"The person has connected the same account before, and the link refuses duplicates (on_duplicate). No account was created. Use the existing one, or make a link with on_duplicate reconnect or with choose_account."},
	{model.ErrExchangeFailed, kind{wire.CodeExchangeFailed, http.StatusConflict, "The exchange has failed", 0}, ""},
	{model.ErrOtherIdentity,
		kind{wire.CodeOtherIdentity, http.StatusConflict, "Another identity", 0},
		"The consent is of another person, shop or organisation than the account. Nothing was changed. Have the same user authorise the same one, or allow another identity in the link."},
	{model.ErrProviderUnavailable,
		kindUnavailable,
		"This request needs a new token, and grantd cannot get one from the provider now; reason says why. Try again after Retry-After."},
	{model.ErrMisconfigured,
		kind{wire.CodeMisconfigured, http.StatusServiceUnavailable, "Integration is misconfigured", 60 * time.Second},
		"This integration gets no tokens from its provider with its present settings; reason says why. An operator must correct them with PUT /v1/integrations/{id}, or remove the cause at the provider. Its accounts then recover."},
	{model.ErrEarlierVersion,
		kind{wire.CodeNoQuorum, http.StatusServiceUnavailable, "A node runs an earlier version", time.Second},
		"A node that this request needs runs an earlier version of grantd, which cannot carry it out. Try again once every node is upgraded."},
	{model.ErrNoQuorum, kindNoQuorum, "The account's shard cannot commit changes at the moment. Try again after Retry-After."},
	{model.ErrNotLeader, kindNoQuorum, "The shard has no leader at the moment, because the nodes are electing one or too few of them are running. Try again after Retry-After."},
	{feed.ErrPosition, kindInvalid,
		"Query parameter after (or the header Last-Event-ID) is not a position of this event stream: it is incomplete, or from another installation. Leave it out to begin now, or send after=start to begin with the oldest events that are kept."},
	{feed.ErrTooMany,
		kind{wire.CodeTooManyStreams, http.StatusTooManyRequests, "Too many event streams", 5 * time.Second},
		"This API key has too many open event streams on this node. Close some, or have several consumers share one."},
	{feed.ErrClosed,
		kind{wire.CodeNotReady, http.StatusServiceUnavailable, "The node is stopping", time.Second},
		"This node is stopping. Send the request again, so that another node answers it."},
	{proxy.ErrTooMany,
		kindTooMany,
		"This account has too many proxied requests under way on this node. Try again when some have finished. An operator can raise proxy.max_requests and proxy.max_bytes."},
	{ratelimit.ErrLimited, kindTooMany, ""},
	{proxy.ErrTooLarge, kindTooLarge, ""},
	{proxy.ErrTimeout,
		kind{wire.CodeAPITimeout, http.StatusGatewayTimeout, "The provider's API did not answer in time", 0},
		"The request was sent, and no answer began within proxy.answer_timeout. The provider may have carried it out."},
	{proxy.ErrUnreachable, kindAPIUnreachable, "The provider's API did not answer in HTTP, or broke the connection off. If the request was sent, the provider may have carried it out."},
	{proxy.ErrTokenRefused,
		kind{wire.CodeTokenRefused, http.StatusBadGateway, "The provider's API refuses the account's token", 0},
		"The API answered 401, also to a new token if the request could be repeated. Send it again in a minute. If the API still refuses, send the customer a connect link (POST /v1/links), or import a new credential (POST /v1/accounts)."},
	{proxy.ErrClosed, kindNotReady, "This node is stopping. Send the request again, so that another node answers it."},
	{model.ErrOverloaded,
		kind{wire.CodeOverloaded, http.StatusServiceUnavailable, "Overloaded", time.Second},
		"Too many requests are waiting. Try again after Retry-After, and send fewer."},
	{model.ErrUnknownOutcome,
		kind{wire.CodeUnknownOutcome, http.StatusServiceUnavailable, "Outcome not known", time.Second},
		"The change may or may not have been made: it was not confirmed in time. Read the resource before you repeat the request."},
	{model.ErrConflict, kindConflict, "The object has changed since you read it. Read it again before you repeat your change."},
	{model.ErrSealed,
		kind{wire.CodeUnreadableSecret, http.StatusInternalServerError, "Stored secret does not open", 0},
		"A stored secret cannot be opened on this node. The log of the node says which, and why."},
	{context.DeadlineExceeded, kindTimeout, "The request took longer than the server allows. Try again after Retry-After."},
	{context.Canceled, kindTimeout, "The request was canceled before it was done. Try again after Retry-After."},
}

// causeDetails replace a sentinel's detail. They go by the cause, because only that arrives from another node.
var causeDetails = map[model.Cause]string{
	model.CausePaused: "An operator has paused the integration; reason says why. Until the pause ends, only tokens that are still valid are returned, and no account can be connected.",
	model.CauseQuiet:  "This cluster was restored from a backup, and sends nothing to providers until an operator runs grantd takeover.",
}

// problem is an error with its answer.
type problem struct {
	kind
	detail string
	reason string
	field  string     // see [wire.Problem]
	link   *wire.Link // see [wire.Problem]
	allow  string     // for status 405
	cause  error      // for the log; never in the answer

	waitCause wire.Cause
	waitScope wire.WaitScope
	incident  string
	account   string
	missing   *wire.Narrowing
}

// Error describes the problem in one line.
func (p *problem) Error() string { return fmt.Sprintf("%s: %s", p.code, p.detail) }

// Unwrap returns the cause, for the log.
func (p *problem) Unwrap() error { return p.cause }

// invalid returns the problem of a request that is wrong in itself. The text becomes the
// answer's detail. It says what is wrong and where, and never repeats a value that could be
// secret.
func invalid(format string, args ...any) *problem {
	return &problem{kind: kindInvalid, detail: fmt.Sprintf(format, args...)}
}

func notFound() *problem { return &problem{kind: kindNotFound, detail: detailNotFound} }

// notUsable is notFound for a body that names a tenant, an account and an integration. The
// answer is the same whichever of them is wrong.
func notUsable() *problem {
	return &problem{kind: kindNotFound, detail: "There is no integration of the name in \"integration\", or this API key may not use it for this tenant and account. GET /v1/integrations lists those that it may see."}
}

func forbidden(permission string) *problem {
	return &problem{kind: kindForbidden, detail: fmt.Sprintf(
		"This API key lacks the permission %s. Use a key that has it, or have an administrator make one with POST /v1/keys.", permission)}
}

const detailInternal = "The server failed. Its log tells more under the id in this answer's X-Request-Id header; give that to its operator."

// problemOf returns the answer to err.
func problemOf(err error) *problem {
	if p, ok := errors.AsType[*problem](err); ok {
		return p
	}
	if f, ok := errors.AsType[*model.FieldError](err); ok {
		p := invalid("Field %q %s.", f.Field, f.Text)
		p.field = f.Field
		return p
	}
	for i := range sentinels {
		if errors.Is(err, sentinels[i].err) {
			return fromSentinel(&sentinels[i], err)
		}
	}
	return &problem{kind: kindInternal, detail: detailInternal, cause: err}
}

// connectDetail returns the detail for a request that got no connection to the provider's API.
func connectDetail(err *proxy.ConnectError) string {
	if err.MaybeSent {
		return "The request got no answer, but the provider may have carried it out: " + err.Text + "."
	}
	return "The request was not sent: " + err.Text + "."
}

func fromSentinel(row *sentinel, err error) *problem {
	p := &problem{kind: row.kind, detail: row.detail, cause: err}
	if u, ok := errors.AsType[*model.Unavailable](err); ok {
		p.reason, p.waitCause, p.waitScope = u.Reason, wire.Cause(u.Cause), wire.WaitScope(u.Scope)
		p.detail = cmp.Or(causeDetails[u.Cause], p.detail)
		if u.Incident != "" {
			p.incident, p.detail = u.Incident, "The provider has refused the account's credential. "+model.IncidentAdvice
		}
		if u.RetryAfter > 0 && p.retry > 0 {
			p.retry = u.RetryAfter
		}
	}
	if failed, ok := errors.AsType[*proxy.ConnectError](err); ok {
		p.detail = connectDetail(failed)
	}
	if limited, ok := errors.AsType[*ratelimit.LimitedError](err); ok {
		p.retry = max(p.retry, limited.RetryAfter)
	}
	if failure, ok := errors.AsType[*model.ExchangeFailure](err); ok {
		p.reason, p.detail = failure.Reason, failure.Detail
	}
	if duplicate, ok := errors.AsType[*intake.DuplicateError](err); ok {
		p.account = duplicate.Account.String()
	}
	if refusal, ok := errors.AsType[*model.NarrowRefusal](err); ok {
		p.explainRefusal(refusal)
	}
	if p.detail == "" {
		p.detail, p.reason = sentence(strings.TrimPrefix(err.Error(), model.ErrInvalid.Error()+": ")), "" // the code says that already
	}
	if errors.Is(err, withdrawn.ErrWithdrawn) {
		p.reason = wire.ReasonWithdrawn
		p.detail += `. Choose a new one. If you are sure that it has not leaked, add "reinstate": true, or --reinstate to a command.`
	}
	return p
}

// sentence joins the lines of several errors into one.
func sentence(text string) string { return strings.ReplaceAll(text, "\n", "; ") }

// problemBase begins the URIs that identify kinds of problems (RFC 9457). There is no page
// at them.
const problemBase = "https://grantd.dev/problems/"

// IsProblem reports whether a URI identifies a kind of grantd's problems.
func IsProblem(uri string) bool { return strings.HasPrefix(uri, problemBase) }

// document returns the problem as the answer has it.
func (p *problem) document() wire.Problem {
	return wire.Problem{
		Type: problemBase + string(p.code), Title: p.title, Status: p.status,
		Code: p.code, Detail: p.detail, Reason: p.reason, Field: p.field, Link: p.link, Cause: p.waitCause, Scope: p.waitScope, Incident: p.incident,
		Missing: p.missing, Account: p.account,
	}
}

// body returns the problem document in JSON.
func (p *problem) body() []byte {
	b, err := json.Marshal(p.document())
	if err != nil { // cannot happen with strings and a number
		return []byte(`{"code":"internal","status":500}`)
	}
	return b
}

// write sends the answer. The header must not have been written yet.
func (p *problem) write(w http.ResponseWriter) {
	body := p.body()
	h := w.Header()
	h.Set("Content-Type", wire.ProblemType)
	h.Set("Cache-Control", "no-store")
	h.Set(proxy.HeaderError, string(p.code))
	h.Set("Content-Length", strconv.Itoa(len(body)))
	if p.status == http.StatusUnauthorized {
		h.Set("WWW-Authenticate", `Bearer realm="grantd"`)
	}
	if p.retry > 0 {
		h.Set("Retry-After", retrySeconds(p.retry))
	}
	if p.allow != "" {
		h.Set("Allow", p.allow)
	}
	w.WriteHeader(p.status)
	_, _ = w.Write(body) // a client that has gone needs no answer
}

// retrySeconds rounds up to whole seconds, at least 1 and at most a day.
func retrySeconds(d time.Duration) string {
	s := int64((d + time.Second - 1) / time.Second)
	return strconv.FormatInt(min(max(s, 1), 24*60*60), 10)
}
