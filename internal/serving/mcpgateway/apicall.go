package mcpgateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/wire"
)

// apiToolDefinitions returns the tools with which the caller can call the APIs among its connections.
func (x *exchange) apiToolDefinitions(all []*connection) (definitions []json.RawMessage) {
	var names []string
	for _, c := range all {
		if c.isAPI() && !c.superseded {
			names = append(names, c.name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	for _, tool := range apitools.OfferedTo(x.key) {
		definitions = append(definitions, encode(tool.Definition(names, toolListConnections)))
	}
	return definitions
}

// callAPI runs a tool of package apitools. The arguments come from the model, so each refusal is a result from which
// the model can learn.
func (x *exchange) callAPI(ctx context.Context, all []*connection, tool *apitools.Tool, arguments json.RawMessage) (object, error) {
	req, err := tool.Parse(arguments)
	x.called.setTool(tool.Name)
	x.called.Method = req.Method
	c, nameErr := apiNamed(all, req.Account)
	if c != nil {
		x.called.setAccount(c)
	}
	switch {
	case err != nil:
		return invalidArguments(err.Error() + "."), nil
	case c == nil:
		p := problem{Code: wire.CodeNotFound, Detail: fmt.Sprintf("There is no account %.100q for this tool. %s lists those that exist.", req.Account, toolListConnections)}
		return errorResult(p.Error(), p), nil
	case nameErr != nil:
		return x.failedCall(ctx, c, nameErr, outcomeNotRun)
	}
	return x.whenConnected(ctx, c, func(ctx context.Context, c *connection) (object, error) {
		x.caller.Used(c.ref)
		answer, err := req.Send(ctx, x.g.Proxy, x.key, c.ref)
		switch {
		case err == nil:
			return x.apiResult(ctx, c, answer), nil
		case errors.Is(err, access.ErrPolicy):
			p := x.problemOf(err)
			p.Outcome = outcomeNotRun
			return errorResult(p.withOutcome(outcomeNotRun), p), nil
		case mayHaveRun(err):
			return x.failedCall(ctx, c, err, outcomeUnknown)
		}
		return x.failedCall(ctx, c, err, outcomeNotRun)
	})
}

// apiNamed returns the connection to an API that has a name, or nil. With an error, the name may lead to that connection
// or to another one of its integration.
func apiNamed(all []*connection, name string) (*connection, error) {
	at := slices.IndexFunc(all, func(c *connection) bool { return c.isAPI() && (c.name == name || c.ownName() == name) })
	if at >= 0 {
		return all[at], nil
	}
	for _, c := range all {
		if c.isAPI() && c.nameErr != nil && integrationName(c.integration) == name {
			return c, c.nameErr
		}
	}
	return nil, nil
}

// apiResult returns the answer of an API as the result of a tool.
func (x *exchange) apiResult(ctx context.Context, c *connection, answer *apitools.Answer) object {
	if answer.IsFromReplica {
		x.reply.markReplica()
	}
	if !answer.Failed() {
		return textResult(answer.Text()).object()
	}
	x.called.Outcome = wire.OutcomeFailed
	if answer.Status != http.StatusUnauthorized {
		result := textResult(answer.Text())
		result["isError"] = true
		return result.object()
	}
	// grantd can take minutes to be sure that a credential no longer works. The person need not wait for that.
	p := problem{Code: wire.CodeTokenRefused, Integration: c.integration.ID}
	advice := "The API may have refused the account's credential. If other requests get the status 401 too, the account must be connected again. "
	if link, err := x.link(ctx, c); err == nil {
		p.Link = &link
		advice += "The user can do that with this link: " + link.URL.Reveal()
	} else {
		advice += x.whoCanConsent(c, err)
	}
	answer.Notes = append(answer.Notes, advice)
	return errorResult(answer.Text(), p)
}
