package mcpgateway

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/proxy"
)

// ServeAccount answers an MCP client at the address of a single account. Normally it calls pass,
// which hands the request to the account's server unchanged. The gateway answers itself if the account
// is not connected, and afterwards for as long as the client depends on what the gateway reported to it.
// After an error nothing has been written.
func (g *Gateway) ServeAccount(w http.ResponseWriter, r *http.Request, caller Caller, call proxy.Call, pass func(http.ResponseWriter) error) error {
	x := g.newExchange(w, r, caller)
	defer x.audit()
	x.account = &address{direct: true, ref: call.Ref, path: call.Path, query: proxy.WithoutKey(r.URL.RawQuery, r.Header), base: r.Header.Get(proxy.HeaderBaseURL)}
	var refused *rpcError
	if r.Method == http.MethodPost {
		body, complete, err := peekBody(r)
		if err != nil {
			return err
		}
		if !complete {
			return x.passLong(w, pass)
		}
		refused = x.parse(body)
		if x.message.JSONRPC != "2.0" {
			return pass(w) // Other APIs are called with the same headers.
		}
	}
	if refused != nil && x.session != "" {
		x.reply.fail(http.StatusBadRequest, refused)
		return nil
	}
	if refused == nil && x.dependsOnGateway() {
		x.serve()
		return nil
	}
	err := x.passAudited(w, pass)
	switch {
	case err == nil:
		return nil
	case !x.takesOver(err):
		if errors.Is(err, model.ErrNotFound) {
			return x.withID(err)
		}
		return err
	case refused != nil:
		x.reply.fail(http.StatusBadRequest, refused)
	case x.message.isRequest() && (!slices.Contains(gatewayMethods, x.message.Method) || errors.Is(err, model.ErrObserved)):
		return x.withID(err)
	default:
		x.serve()
	}
	return nil
}

// gatewayMethods are the requests that the gateway can answer in place of a server.
var gatewayMethods = []string{methodInitialize, methodDiscover, "ping", methodListTools, methodCallTool, methodListen}

// takesOver reports whether the gateway answers a request that the proxy has failed with an error.
func (x *exchange) takesOver(err error) bool {
	switch {
	case !x.speaksMCP():
		return false
	case errors.Is(err, model.ErrNotFound):
		_, connectable := x.caller.IntegrationOfMissing(x.account.ref)
		return connectable
	case errors.Is(err, proxy.ErrTokenRefused):
		// A caller that cannot be given a link gets the HTTP error, as in earlier releases.
		return len(x.caller.Connectable()) > 0
	}
	return isConflict(err) && x.r.Method != http.MethodGet // A GET has no message that the gateway could answer.
}

// isConflict reports whether the HTTP API answers an error of the proxy with the status 409, of which MCP
// clients show only the word "Conflict".
func isConflict(err error) bool {
	return errors.Is(err, model.ErrNeedsReauth) || errors.Is(err, model.ErrDisconnected) || errors.Is(err, model.ErrObserved) ||
		errors.Is(err, model.ErrNarrowRefused)
}

// speaksMCP distinguishes MCP from other protocols that send JSON-RPC with the same header Accept. Their callers
// rely on the errors of the HTTP API.
func (x *exchange) speaksMCP() bool {
	area, _, _ := strings.Cut(x.message.Method, "/")
	return x.r.Header.Get(headerVersion) != "" || x.r.Header.Get(headerSession) != "" || slices.Contains(gatewayMethods, x.message.Method) ||
		slices.Contains([]string{"notifications", "resources", "prompts", "completion", "logging"}, area)
}

// passLong passes on a message that is too long to read. The gateway does not know its id, so it can
// only refuse the message as a whole.
func (x *exchange) passLong(w http.ResponseWriter, pass func(http.ResponseWriter) error) error {
	err := pass(w)
	if !isConflict(err) || !x.speaksMCP() {
		return err
	}
	x.reply.fail(http.StatusBadRequest, x.errorOf(err))
	return nil
}

// withID turns an error into the answer to the client's request, if the client has sent a request.
func (x *exchange) withID(err error) error {
	if x.message.isRequest() {
		return &proxy.MessageError{ID: x.message.ID, Err: err}
	}
	return err
}

// dependsOnGateway reports whether the account's server could not answer a request, because the
// request builds on an earlier answer of the gateway.
func (x *exchange) dependsOnGateway() bool {
	method, params := x.message.Method, x.message.Params
	switch {
	case method == methodInitialize:
		return false
	case x.session != "":
		return true
	case method == methodCallTool && (isOwnTool(params.text("name")) || params.text("requestState") == stateConnecting):
		return true
	case !x.modern || method != methodListTools && method != methodCallTool && method != methodListen:
		return false
	}
	// A modern client has no session that would show who answered its discovery. If the server is a
	// legacy one, it was the gateway.
	all, err := x.connections(x.r.Context())
	if err != nil || !all[0].connected() {
		return false
	}
	u, release := x.upstream(all[0])
	defer release()
	s, err := u.session.get(x.r.Context(), forever, 2*discoveryTimeout)
	return err == nil && !s.modern
}
