package mcpgateway

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

// maxRequest is the longest message that the gateway reads from a client, in bytes.
const maxRequest = 4 << 20

// The id of a legacy client's session is sessionPrefix, a random text, and sessionElicits if the
// client has declared URL elicitation. It holds all that the gateway must remember, so every node
// accepts it. It needs no signature, because it grants nothing.
const (
	sessionPrefix  = "grantd."
	sessionElicits = ".url"
	maxSessionID   = 64
)

const instructions = "The tools act for the user at other services. If a result contains a link, show the link to the user, " +
	"and repeat the call when they have connected. " + toolSearch + " finds tools that are not in your list, and " + toolCall + " calls them. " +
	"If " + toolListConnections + " is in your list, call it before you first use a service: it has the service's notes on its tools."

// exchange is one HTTP request of a client, and its answer.
type exchange struct {
	g       *Gateway
	r       *http.Request
	reply   *reply
	caller  Caller
	key     *access.Key
	options Options
	// account is the address of a single account at which the request arrived. It is nil at /v1/mcp.
	account *address

	message message // is zero unless the request is a POST
	modern  bool
	session string // is empty unless the client has a session of the gateway
	// called is filled in while the request calls a tool.
	called ToolCall
	// notOffered is from the last call of connections.
	notOffered notOffered
}

func (g *Gateway) newExchange(w http.ResponseWriter, r *http.Request, caller Caller) *exchange {
	x := &exchange{g: g, r: r, reply: newReply(w, r), caller: caller, key: caller.Key()}
	if id := r.Header.Get(headerSession); strings.HasPrefix(id, sessionPrefix) && len(id) <= maxSessionID {
		x.session = id
	}
	return x
}

// peekBody returns the body of a request, or its beginning if it is longer than maxRequest. The
// request still has its whole body afterwards.
func peekBody(r *http.Request) (body []byte, complete bool, err error) {
	if r.ContentLength == 0 {
		return nil, true, nil
	}
	if body, err = io.ReadAll(io.LimitReader(r.Body, maxRequest+1)); err != nil {
		return nil, false, fmt.Errorf("%w: the body was not received completely", model.ErrInvalid)
	}
	complete = len(body) <= maxRequest
	var rest io.Reader = http.NoBody
	if !complete {
		rest = r.Body
	}
	r.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(bytes.NewReader(body), rest), r.Body}
	return body, complete, nil
}

// serve answers the request.
func (x *exchange) serve() {
	if refused := x.checkVersionHeader(); refused != nil && x.r.Method != http.MethodPost {
		x.reply.fail(http.StatusBadRequest, refused)
		return
	}
	if x.session != "" && x.message.Method != methodInitialize {
		ctx, stop := context.WithCancelCause(x.r.Context())
		defer stop(nil)
		x.r = x.r.WithContext(ctx)
		leave, ok := x.g.sessions.enter(x, stop)
		if !ok {
			x.reply.fail(http.StatusNotFound, &rpcError{Code: codeInvalidRequest, Message: "This session has ended. Begin a new one with " + methodInitialize + "."})
			return
		}
		defer leave()
	}
	switch {
	case x.r.Method == http.MethodGet && x.session != "":
		x.streamChanges()
	case x.r.Method == http.MethodDelete:
		x.cancel("")
		x.reply.empty(http.StatusNoContent)
	case x.r.Method != http.MethodPost:
		x.reply.refuseMethod()
	case !x.message.isRequest():
		if x.message.Method == methodCancelled {
			x.cancel(requestHash(x.message.Params["requestId"]))
		}
		x.reply.empty(http.StatusAccepted)
	case x.modern && x.message.Method == methodListen:
		x.streamChanges()
	default:
		x.finish(x.run())
	}
}

// run carries out a request that has one result.
func (x *exchange) run() (object, error) {
	switch method := x.message.Method; {
	case method == methodInitialize && !x.modern:
		return x.initialize()
	case method == methodDiscover:
		if err := x.checkKey(); err != nil {
			return nil, err
		}
		return x.cacheable(fields{"supportedVersions": supportedVersions(), "capabilities": capabilities(), "instructions": instructions}), nil
	case method == "ping" && !x.modern:
		return object{}, nil
	case method == methodListTools:
		return x.whileKeyWorks(x.listTools)
	case method == methodCallTool:
		return x.whileKeyWorks(x.callTool)
	}
	return nil, &rpcError{Code: codeNoMethod, Message: fmt.Sprintf("grantd offers only tools here, and does not know the method %.100q.", x.message.Method)}
}

func capabilities() fields { return fields{"tools": fields{"listChanged": true}} }

func (x *exchange) initialize() (object, error) {
	if err := x.checkKey(); err != nil {
		return nil, err
	}
	version := x.message.Params.text("protocolVersion")
	if !slices.Contains(legacyVersions, version) {
		version = legacyVersion
	}
	id := sessionPrefix + rand.Text()
	if version == legacyVersion && declaresURLElicitation(x.message.Params.child("capabilities")) {
		id += sessionElicits
	}
	x.reply.w.Header().Set(headerSession, id)
	return fields{"protocolVersion": version, "capabilities": capabilities(), "serverInfo": x.g.implementation(), "instructions": instructions}.object(), nil
}

// cacheable adds the members that tell a modern client not to keep a result, which can change with
// the next consent.
func (x *exchange) cacheable(result fields) object {
	if x.modern {
		result["ttlMs"], result["cacheScope"] = 0, "private"
	}
	return result.object()
}

// finish sends the response to the client's request.
func (x *exchange) finish(result object, err error) {
	if errors.Is(context.Cause(x.r.Context()), errCancelled) {
		x.reply.cancelled()
		return
	}
	if err != nil {
		status, refused := http.StatusOK, x.errorOf(err)
		switch {
		case x.modern && refused.Code == codeNoMethod && x.message.Method != methodCallTool:
			status = http.StatusNotFound
		case x.modern && (refused.Code == codeMissingCapability || refused.Code == codeHeaderMismatch):
			status = http.StatusBadRequest
		}
		x.reply.fail(status, refused)
		return
	}
	meta := object{}
	maps.Copy(meta, result.child("_meta"))
	delete(meta, metaReplica) // A server cannot know that.
	if x.reply.usedReplica() {
		meta[metaReplica] = encode(true)
	}
	if x.modern {
		result["resultType"], meta[metaServerInfo] = encode(cmp.Or(result.text("resultType"), resultComplete)), encode(x.g.implementation())
	}
	result["_meta"] = encode(meta)
	if len(meta) == 0 {
		delete(result, "_meta")
	}
	x.reply.succeed(result)
}

// problem says in the terms of the HTTP API why the gateway could not do something. Programs find it
// in the data of an error, or in the _meta of a result.
type problem struct {
	Code        wire.Code      `json:"code"`
	Detail      string         `json:"detail,omitempty"`
	Integration string         `json:"integration,omitempty"`
	Link        *wire.Link     `json:"link,omitempty"`
	Cause       wire.Cause     `json:"cause,omitempty"`
	Scope       wire.WaitScope `json:"scope,omitempty"`
	Incident    string         `json:"incident,omitempty"`
	Outcome     outcome        `json:"outcome,omitempty"`
	Advice      string         `json:"advice,omitempty"`
	RetryAfter  int            `json:"retry_after_seconds,omitempty"`
	Answer      *serverAnswer  `json:"untrusted_answer,omitempty"`
}

// Error implements error.
func (p *problem) Error() string { return string(p.Code) + ": " + p.Detail }

func (x *exchange) problemOf(err error) problem {
	if p, ok := errors.AsType[*problem](err); ok {
		return *p
	}
	if refused, ok := errors.AsType[*refusal](err); ok {
		return refused.problem()
	}
	p := x.caller.Explain(err)
	if p.Reason != "" {
		p.Detail += " Reason: " + p.Reason
	}
	explained := problem{Code: p.Code, Detail: p.Detail, Cause: p.Cause, Scope: p.Scope, Incident: p.Incident}
	if unavailable, ok := errors.AsType[*model.Unavailable](err); ok {
		explained.adviseToWait(unavailable.RetryAfter)
	}
	return explained
}

// errorOf returns the JSON-RPC error for err.
func (x *exchange) errorOf(err error) *rpcError {
	if refused, ok := errors.AsType[*rpcError](err); ok {
		return refused
	}
	p, code := x.problemOf(err), codeInternal
	switch p.Code {
	case wire.CodeInvalidRequest, wire.CodeNotFound, wire.CodeOutsidePolicy:
		code = codeInvalidParams
	case wire.CodeUnauthorized, wire.CodeForbidden:
		code = codeInvalidRequest
	}
	return &rpcError{Code: code, Message: p.Error(), Data: encode(problem{Code: p.Code, Cause: p.Cause, Scope: p.Scope, Incident: p.Incident})}
}

// keyCheckInterval is how often the key of a long request is checked again.
const keyCheckInterval = time.Second

var errKeyEnded = &problem{Code: wire.CodeUnauthorized, Detail: "The API key expired, or was changed or deleted, during this request. If the request called a tool, the server may have carried it out."}

// whileKeyWorks runs fn, and cancels it when the client leaves or its key stops working. A key that has
// stopped working gets no result. Meanwhile the client is sent signs of life, because load balancers
// close connections that are silent.
func (x *exchange) whileKeyWorks(fn func(context.Context) (object, error)) (object, error) {
	ctx, cancel := context.WithCancel(x.r.Context())
	var watcher sync.WaitGroup
	defer watcher.Wait()
	defer cancel()
	watcher.Go(func() {
		defer cancel()
		for sleep(ctx, keyCheckInterval) && x.caller.Valid() {
			x.reply.keepAlive()
		}
	})
	result, err := fn(ctx)
	if !x.caller.Valid() {
		return nil, errKeyEnded
	}
	return result, err
}

// sleep waits for d. It returns false if ctx is cancelled first.
func sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// untilClosed returns a context that is also cancelled when the gateway is closed.
func (x *exchange) untilClosed(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(x.g.closed, cancel)
	return ctx, func() {
		stop()
		cancel()
	}
}
