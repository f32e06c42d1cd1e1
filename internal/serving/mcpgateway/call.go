package mcpgateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/wire"
)

// callTool answers tools/call.
func (x *exchange) callTool(ctx context.Context) (result object, err error) {
	x.called = ToolCall{Tool: wire.UnknownTool}
	defer func() {
		if x.called.Outcome == "" {
			x.called.Outcome = x.outcomeOfAnswer(result, err)
		}
	}()
	name, arguments := x.message.Params.text("name"), x.message.Params["arguments"]
	if name == toolCall {
		return x.callByName(ctx, arguments)
	}
	return x.call(ctx, name, arguments)
}

// call calls a tool of grantd or of a server.
func (x *exchange) call(ctx context.Context, name string, arguments json.RawMessage) (object, error) {
	all, err := x.connections(ctx)
	if err != nil {
		return nil, err
	}
	switch name {
	case toolSearch:
		x.called.setTool(name)
		return x.searchTools(ctx, all, arguments), nil
	case toolListConnections:
		x.called.setTool(name)
		return x.listConnections(ctx, all, arguments), nil
	}
	if tool := apitools.Named(name); tool != nil && x.account == nil && x.key.HasAPITools() {
		return x.callAPI(ctx, all, tool, arguments)
	}
	for _, c := range servers(all) {
		if !c.direct && isToolOf(c.ownName(), name) {
			c.setName(c.ownName())
		} else if c.nameErr != nil && isToolOf(integrationName(c.integration), name) {
			return x.failedCall(ctx, c, c.nameErr, outcomeNotRun)
		}
		if name == toolConnect+c.name {
			x.called.setAccount(c)
			x.called.setTool(name)
			return x.whenConnected(ctx, c, x.reportConnected)
		}
		rest, ok := strings.CutPrefix(name, c.prefix)
		if !ok || rest == "" {
			continue
		}
		x.called.setAccount(c)
		x.called.setUnverifiedTool(rest)
		// A shortened name says too little for the policy. The server's list decides about it.
		if err := x.key.CheckTool(rest); err != nil && x.key.HasPolicy() && c.integration.MCP != nil && !endsWithHash.MatchString(rest) {
			return nil, err
		}
		return x.whenConnected(ctx, c, func(ctx context.Context, c *connection) (object, error) {
			return x.callServer(ctx, c, name, arguments)
		})
	}
	return nil, unknownTool(name)
}

func unknownTool(name string) *problem {
	return &problem{Code: wire.CodeNotFound, Detail: fmt.Sprintf("There is no tool %.200q for this API key. %s finds those that exist.", name, toolSearch)}
}

// callServer calls a tool at the server of a connection.
func (x *exchange) callServer(ctx context.Context, c *connection, name string, arguments json.RawMessage) (object, error) {
	u, release := x.upstream(c)
	defer release()
	// Headers that do not fit can mean that the tool has changed since this node read it. The call has not been
	// carried out then, so it is tried once more with the server's present list.
	for fresh := false; ; fresh = true {
		t, err := findTool(ctx, u, c, name, fresh)
		switch {
		case err != nil:
			return x.failedCall(ctx, c, err, outcomeNotRun)
		case t == nil:
			x.called.setTool(wire.UnknownTool)
			return nil, unknownTool(name)
		case t.defect != "":
			return nil, &problem{Code: wire.CodeNotFound, Detail: t.problem().Detail}
		}
		x.called.setTool(t.name)
		if mismatch := x.checkParameters(t, arguments); mismatch != nil && fresh {
			return nil, mismatch
		} else if mismatch != nil {
			continue
		}
		req := x.serverRequest(t, arguments)
		result, err := x.resultFor(ctx, u, req)
		if err == nil {
			x.called.Outcome = outcomeOfResult(result)
			return result, nil
		}
		if _, forClient := errors.AsType[*rpcError](err); forClient {
			return nil, err
		}
		s, _ := u.session.last()
		switch refused, ok := errors.AsType[*refusal](err); {
		case ok && x.passesOn(refused):
			return nil, refused.rpc
		case !ok || fresh || !refused.hasRPCCode(codeHeaderMismatch) || s == nil || !s.modern:
			return x.failedCall(ctx, c, err, req.outcome())
		}
	}
}

// findTool returns the server's tool that the agent knows under a name, or nil if there is none. With fresh, it
// does not use the list that the node has.
func findTool(ctx context.Context, u *upstream, c *connection, name string, fresh bool) (*tool, error) {
	find := func(tools []*tool) *tool {
		for _, t := range tools {
			if c.toolName(t.name) == name {
				return t
			}
		}
		return nil
	}
	known, _ := u.tools.last()
	maxAge := time.Second
	if fresh {
		maxAge = 0
	} else if t := find(known); t != nil && t.defect == "" {
		return t, nil
	}
	tools, err := u.tools.get(ctx, maxAge, fetchTimeout)
	return find(tools), err
}

// serverRequest returns the request that calls a tool at its server.
func (x *exchange) serverRequest(t *tool, arguments json.RawMessage) *request {
	params, meta := x.message.Params, x.message.Params.child("_meta")
	req := &request{
		method: methodCallTool, params: object{"name": encode(t.name)}, meta: meta.only("progressToken"),
		keyWorks: x.caller.Valid, onProgress: x.progressRelay(), onReplica: x.reply.markReplica,
	}
	if arguments != nil && string(arguments) != "null" {
		req.params["arguments"] = t.serversArguments(arguments)
	}
	req.header = t.parameterHeaders(req.params["arguments"])
	if x.modern {
		req.capabilities = meta.child(metaCapabilities).only("elicitation", "sampling", "roots")
		if params.text("requestState") != stateConnecting {
			maps.Copy(req.params, params.only("requestState", "inputResponses"))
		}
	}
	return req
}

func textResult(text string) fields {
	return fields{"content": []fields{{"type": "text", "text": text}}}
}

// errorResult returns a result with a text for the model, and the same problem for programs.
func errorResult(text string, p problem) object {
	result := textResult(text)
	p.Detail = ""
	p.Advice = ""
	result["isError"], result["_meta"] = true, fields{metaProblem: p}
	return result.object()
}
