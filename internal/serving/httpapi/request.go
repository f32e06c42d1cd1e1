package httpapi

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/util/panics"
	"github.com/grantd/grantd/wire"
)

// request is one request and its answer. It is its own http.ResponseWriter, so that it
// knows what was answered. It belongs to the request's goroutine and ends with it.
type request struct {
	http.ResponseWriter
	a   *api
	r   *http.Request
	ctx requestContext // ends with the connection, or after Options.RequestTimeout
	key *access.Key    // the caller's; nil on open routes
	// allow is what the customer of a session may do, as in wire.NewSession.
	allow []string
	// labels are those of the accounts that a session newly connects.
	labels map[string]string
	// pageURL is that of a session, as in wire.NewSession.
	pageURL string

	caller      func() (*access.Key, bool) // see serveFor
	hadBasePath bool                       // it has been cut from the path of r
	receivedURL *url.URL                   // with the base path
	isForwarded bool                       // another node answers, counts and logs the request

	isCallAudited bool // see auditingAgents

	span   trace.Span // nil: the request is not traced
	route  *route     // nil: no path matched
	status int        // 0: not answered yet
	sent   int64      // bytes of the body
	id     [1]string  // the header with the request's id
	// For the logs.
	account model.Ref
	user    string // whom the request names
	tried   bool   // the request asked only what would happen
	made    string // the id of what the request has created, if the path does not name it
	count   int    // of the accounts that it has exported
	code    wire.Code

	customerError *customerError
}

// WriteHeader remembers and writes the status. Others may come before the answer's own.
func (req *request) WriteHeader(status int) {
	if req.status == 0 && status >= http.StatusOK {
		req.status = status
	}
	req.ResponseWriter.WriteHeader(status)
}

// Write writes a part of the body.
func (req *request) Write(b []byte) (int, error) {
	if req.status == 0 {
		req.status = http.StatusOK
	}
	n, err := req.ResponseWriter.Write(b)
	req.sent += int64(n)
	return n, err
}

// Unwrap lets http.ResponseController reach the connection.
func (req *request) Unwrap() http.ResponseWriter { return req.ResponseWriter }

// ServeHTTP answers any request.
func (a *api) ServeHTTP(w http.ResponseWriter, r *http.Request) { a.serveFor(nil, w, r) }

// serveFor answers a request of a caller who was recognised without an API key in the request.
// caller returns the key as it is now, and false if it is no longer valid. If caller is nil, the request
// itself must have a key.
func (a *api) serveFor(caller func() (*access.Key, bool), w http.ResponseWriter, r *http.Request) {
	start := time.Now()
	receivedURL := r.URL
	r, hadBasePath := a.cutBasePath(r)
	req := &request{ResponseWriter: w, a: a, r: r, caller: caller, hadBasePath: hadBasePath, receivedURL: receivedURL}
	req.id[0] = requestIDOf(r.Header.Get(headerRequestID))
	w.Header()[headerRequestID] = req.id[:]
	req.ctx.id = req.id[0]
	req.ctx.Begin(r.Context(), start.Add(a.timeout))
	defer req.ctx.End()
	defer req.finish(start)
	r, ok := routable(r)
	if !ok || r.Method == http.MethodConnect {
		noRoute(req, r)
		return
	}
	a.mux.ServeHTTP(req, r)
}

// fromDashboard reports whether a page of the dashboard makes the request for a person.
func (req *request) fromDashboard() bool { return req.caller != nil }

// serve authenticates and runs the route.
func (req *request) serve(rt *route) {
	req.route = rt
	if req.forwardToFitNode() {
		return
	}
	if rt.session {
		allowPages(req.Header())
	}
	if !rt.open {
		err := req.authenticate()
		if err == nil {
			req.a.Registry.KeyUses.NoteKeyUse(req.key)
			err = req.checkRate()
		}
		if err != nil {
			req.fail(err)
			return
		}
		req.beginSpan()
	}
	if rt.outside && req.a.Quiet() {
		req.fail(model.ErrQuiet)
		return
	}
	if err := rt.handle(req); err != nil {
		req.fail(err)
	}
}

// checkRate refuses the request if the key, or the tenant in the path, has made too many.
func (req *request) checkRate() error {
	wait := req.a.Rates.Take(req.key, req.r.PathValue("tenant"))
	if wait == 0 {
		return nil
	}
	p := &problem{kind: kindTooMany, detail: "This API key, or this tenant, has made more requests to this node than it may in a second. Try again after Retry-After. An operator can raise limits.key_requests and limits.tenant_requests."}
	p.retry = wait
	return p
}

// fail answers with the problem for err.
func (req *request) fail(err error) {
	p := req.explainSharedOnly(problemOf(err), err)
	req.code = p.code
	if req.route.isForCustomers() {
		req.customerError = &customerError{kind: string(p.code), reason: p.detail, cause: p.cause}
	} else if p.status == http.StatusInternalServerError {
		req.a.log.ErrorContext(&req.ctx, "request failed", req.attrs(slog.Any("error", p.cause))...)
	}
	if req.status != 0 {
		panic(http.ErrAbortHandler) // half of an answer was written: close the connection
	}
	if !req.answerMCP(err, p) {
		p.write(req)
	}
}

// finish completes a request: it answers a panic, counts and logs. It must be deferred.
func (req *request) finish(start time.Time) {
	abort := false
	if v := recover(); v != nil {
		abort = req.panicked(v)
	}
	if !req.isForwarded {
		req.record(time.Since(start))
	}
	if abort {
		panic(http.ErrAbortHandler)
	}
}

// record writes a request into the metrics, the logs and the trace.
func (req *request) record(elapsed time.Duration) {
	req.a.metrics.observe(req.route, req.status, elapsed)
	if req.route != nil && req.route.audit && req.key != nil && req.status/100 == 2 && !req.tried {
		req.changed()
	}
	if req.route.isForCustomers() {
		req.logCustomerError()
	}
	req.access(elapsed)
	req.endSpan()
}

// panicked logs a panic and answers it if possible. Otherwise it reports that the
// connection must be closed.
func (req *request) panicked(v any) (abort bool) {
	if v == http.ErrAbortHandler {
		return true
	}
	panics.Recovered(v)
	req.a.log.ErrorContext(&req.ctx, "handler panicked",
		req.attrs(slog.String("panic", panics.Describe(v)), slog.String("stack", string(debug.Stack())))...)
	if req.status != 0 {
		return true
	}
	req.code = wire.CodeInternal
	(&problem{kind: kindInternal, detail: detailInternal}).write(req)
	return false
}

// access writes the access log, at info for requests that change something or are outside
// the policy of their key, and else at debug. It logs the pattern of a path, not the path, and no query: callers may put secrets
// there by mistake.
func (req *request) access(elapsed time.Duration) {
	level := slog.LevelDebug
	if req.route != nil && req.key != nil && (req.route.audit || req.code == wire.CodeOutsidePolicy || (req.route.method == anyMethod || req.route.path == mcpPath) && changes(req.r.Method)) {
		level = slog.LevelInfo
	}
	if !req.a.log.Enabled(&req.ctx, level) {
		return
	}
	req.a.log.Log(&req.ctx, level, "request",
		req.attrs(slog.Int("status", req.status), slog.Int64("bytes", req.sent), slog.Duration("took", elapsed))...)
}

// attrs describes the request for a log line.
func (req *request) attrs(more ...any) []any {
	attrs := []any{slog.String("method", methodLabel(req.r.Method))}
	if req.route != nil {
		attrs = append(attrs, slog.String("route", req.route.path))
	}
	if req.key != nil {
		attrs = append(attrs, slog.String("key", req.key.ID))
		if req.key.Agent != "" {
			attrs = append(attrs, slog.String("agent", req.key.Agent))
		}
		if req.key.Session != "" {
			attrs = append(attrs, slog.String("session", req.key.Session))
		}
	}
	if req.account != (model.Ref{}) {
		attrs = append(attrs, slog.String("account", req.account.String()))
	}
	if req.code != "" {
		attrs = append(attrs, slog.String("code", string(req.code)))
	}
	return append(attrs, more...)
}

// Values of headers that are the same in all answers. They must not be changed.
var (
	valueJSON    = []string{"application/json"}
	valueNoStore = []string{"no-store"}
	// valueShared is for documents about a client, which authorization servers need at each
	// request of the client. They keep them while grantd cannot be reached.
	valueShared = []string{"public, max-age=300, stale-if-error=86400"}
)

// json answers with v.
func (req *request) json(status int, v any) error {
	body, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("answer does not encode: %w", err)
	}
	req.raw(status, body)
	return nil
}

// raw answers with a JSON text, which must not change until raw returns. Caches must not
// store answers of the API, unless the handler has allowed it.
func (req *request) raw(status int, body []byte) (written bool) {
	h := req.Header()
	h["Content-Type"] = valueJSON
	if h["Cache-Control"] == nil {
		h["Cache-Control"] = valueNoStore
	}
	if len(body) > 1024 { // net/http itself sets the length of shorter ones
		h["Content-Length"] = []string{strconv.Itoa(len(body))}
	}
	req.WriteHeader(status)
	_, err := req.Write(body) // a client that has gone needs no answer
	return err == nil
}

// changes reports whether a request of this method may change something.
func changes(method string) bool {
	return method != http.MethodGet && method != http.MethodHead && method != http.MethodOptions
}

// methodLabel limits the label values in metrics and the text in log lines.
func methodLabel(m string) string {
	switch m {
	case "GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "CONNECT", "TRACE":
		return m
	}
	return "other"
}

// decodeBody reads the body into v, see decode.
func (req *request) decodeBody(v any) error {
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	return decode(body, v)
}

// decodeOptionalBody is decodeBody for a body that may be missing. Then v stays as it is.
func (req *request) decodeOptionalBody(v any) error {
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil || len(body) == 0 {
		return err
	}
	return decode(body, v)
}

// bearer returns the API key in the Authorization header.
func bearer(header string) (string, bool) {
	const scheme = "bearer "
	if len(header) <= len(scheme) || !strings.EqualFold(header[:len(scheme)], scheme) {
		return "", false
	}
	return strings.TrimSpace(header[len(scheme):]), true
}

// recognise returns the caller's key as it is now. ok is false if it is not valid, or if its limits have changed
// during this request.
func (req *request) recognise() (k *access.Key, ok bool) {
	if req.caller != nil {
		return req.caller()
	}
	presented, _ := bearer(req.r.Header.Get("Authorization"))
	k, ok = req.a.Registry.Keys.Authenticate(presented)
	return k, ok && (req.key == nil || k.Epoch == req.key.Epoch)
}

func (req *request) authenticate() error {
	presented, ok := bearer(req.r.Header.Get("Authorization"))
	if !ok && req.caller == nil {
		return &problem{kind: kindUnauthorized, detail: "Send an API key in the header Authorization: Bearer <key>."}
	}
	if !req.a.KeysCurrent() {
		return &problem{kind: kindNotReady, detail: "This node does not know which API keys were deleted, so it accepts none. It has just started or resumed, or has had no contact with its cluster for too long. Ask another node, or try again after Retry-After."}
	}
	if req.route.session {
		return req.openSession(presented)
	}
	if req.key, ok = req.recognise(); !ok {
		req.key = nil
		return keyNotValid()
	}
	return nil
}

func keyNotValid() *problem {
	return &problem{kind: kindUnauthorized, detail: "This API key is not valid here: it was mistyped, has expired, was deleted, or belongs to another installation."}
}
