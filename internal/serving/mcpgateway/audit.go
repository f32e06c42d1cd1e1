package mcpgateway

import (
	"bytes"
	"errors"
	"net/http"
	"slices"

	"github.com/tmaxmax/go-sse"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/util/input/untrusted"
	"github.com/grantd/grantd/wire"
)

const (
	// maxAuditedName bounds the name of a tool in the audit log. MCP recommends at most 128 characters.
	maxAuditedName = 128
	// maxInspectedAnswer is how much of an answer that passes through is kept to find its outcome.
	maxInspectedAnswer = 1 << 20
)

// ToolCall is what the audit log says about the call of a tool.
type ToolCall struct {
	// Account is zero if the tool concerns no account, or none that exists for the key.
	Account model.Ref
	// Tool is the name at the tool's server, that of one of grantd's tools, or [wire.UnknownTool].
	Tool string
	// IsToolUnverified means that the client may have invented the name.
	IsToolUnverified bool
	// Method is the HTTP method of a call to an API.
	Method  string
	Outcome string
}

func (t *ToolCall) setAccount(c *connection) {
	if c.account != nil {
		t.Account = c.ref
	}
}

// setTool notes a name that grantd or the server has listed.
func (t *ToolCall) setTool(name string) {
	t.Tool = untrusted.Name(name, maxAuditedName)
	t.IsToolUnverified = false
}

func (t *ToolCall) setUnverifiedTool(name string) {
	t.setTool(name)
	t.IsToolUnverified = true
}

// audit reports the call of a tool that the request has made, if any. At the address of a single account, any program
// can be the caller, so only the keys of agents are audited.
func (x *exchange) audit() {
	if x.called.Outcome != "" && (x.account == nil || x.key.Agent != "") {
		x.caller.Called(x.called)
	}
}

// outcomeOfAnswer returns the outcome of a call for which the gateway has no result of a server.
func (x *exchange) outcomeOfAnswer(result object, err error) string {
	_, isRPCError := errors.AsType[*rpcError](err)
	switch {
	case isRPCError:
		return wire.OutcomeFailed
	case err != nil:
		return OutcomeOf(err, x.problemOf(err).Code)
	case result["isError"] == nil:
		return wire.OutcomeSucceeded
	}
	p := result.child("_meta").child(metaProblem)
	if p.text("outcome") == string(outcomeUnknown) {
		return wire.OutcomeFailed
	}
	return OutcomeOf(nil, wire.Code(p.text("code")))
}

// OutcomeOf returns the outcome of a call that grantd has answered with an error and its code. A request that lost its
// right while it was under way has the code of a refusal, but was sent.
func OutcomeOf(err error, code wire.Code) string {
	isRefusal := slices.Contains([]wire.Code{wire.CodeForbidden, wire.CodeOutsidePolicy, wire.CodeNotFound, wire.CodeInvalidRequest}, code)
	if isRefusal && !errors.Is(err, proxy.ErrWithdrawn) {
		return wire.OutcomeRefused
	}
	return wire.OutcomeFailed
}

func outcomeOfResult(result object) string {
	switch {
	case result.text("resultType") == resultInputRequired, result["task"] != nil:
		return wire.OutcomeUnknown
	case string(result["isError"]) == "true":
		return wire.OutcomeFailed
	}
	return wire.OutcomeSucceeded
}

// passAudited passes a message on to the server. If an agent calls a tool with it, passAudited notes the outcome.
func (x *exchange) passAudited(w http.ResponseWriter, pass func(http.ResponseWriter) error) error {
	if x.key.Agent == "" || x.message.Method != methodCallTool {
		return pass(w)
	}
	x.called = ToolCall{Account: x.account.ref, Outcome: wire.OutcomeFailed} // pass panics if the answer breaks off.
	x.called.setUnverifiedTool(x.message.Params.text("name"))
	x.r.Header.Set("Accept-Encoding", "identity")
	answer := &inspectedAnswer{ResponseWriter: w}
	if err := pass(answer); err != nil {
		x.called.Outcome = OutcomeOf(err, x.problemOf(err).Code)
		if all, err := x.connections(x.r.Context()); err != nil || all[0].account == nil {
			x.called.Account = model.Ref{}
		}
		return err
	}
	x.called.Outcome = answer.outcome()
	x.called.IsToolUnverified = x.called.Outcome != wire.OutcomeSucceeded
	return nil
}

// inspectedAnswer keeps the beginning of an answer that passes through.
type inspectedAnswer struct {
	http.ResponseWriter
	status int
	body   []byte
}

// WriteHeader implements http.ResponseWriter.
func (a *inspectedAnswer) WriteHeader(status int) {
	a.status = status
	a.ResponseWriter.WriteHeader(status)
}

// Write implements io.Writer.
func (a *inspectedAnswer) Write(p []byte) (int, error) {
	a.body = append(a.body, p[:min(len(p), maxInspectedAnswer-len(a.body))]...)
	return a.ResponseWriter.Write(p)
}

// Unwrap lets http.ResponseController reach the connection.
func (a *inspectedAnswer) Unwrap() http.ResponseWriter { return a.ResponseWriter }

func (a *inspectedAnswer) outcome() string {
	response, found := responseIn(a.body)
	switch {
	case a.status >= http.StatusMultipleChoices, response.Error != nil:
		return wire.OutcomeFailed
	case !found:
		return wire.OutcomeUnknown
	}
	return outcomeOfResult(response.Result)
}

// responseIn returns the response in a body that is one message, or a stream of them.
func responseIn(body []byte) (message, bool) {
	if m, ok := decodeMessage(body); ok {
		return m, m.isResponse()
	}
	for event, err := range sse.Read(bytes.NewReader(body), &sse.ReadConfig{MaxEventSize: maxInspectedAnswer}) {
		if m, ok := decodeMessage([]byte(event.Data)); err == nil && ok && m.isResponse() {
			return m, true
		}
	}
	return message{}, false
}
