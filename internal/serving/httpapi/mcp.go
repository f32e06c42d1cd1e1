package httpapi

import (
	"context"
	"log/slog"
	"net/http"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/mcpgateway"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/wire"
)

const mcpPath = "/v1/mcp"

// serveMCP answers /v1/mcp with the tools of all MCP servers and APIs that the key may use.
func (a *api) serveMCP(req *request) error {
	if err := req.need(wire.PermProxy); err != nil {
		return err
	}
	values, err := req.query("tools", "elicitation")
	if err != nil {
		return err
	}
	tools, elicitation := values.Get("tools"), values.Get("elicitation")
	if tools != "" && tools != "all" && tools != "search" {
		return invalid("Query parameter tools must be all or search.")
	}
	if elicitation != "" && elicitation != "on" && elicitation != "off" {
		return invalid("Query parameter elicitation must be on or off.")
	}
	w, r, done := req.withoutDeadlines()
	defer done()
	r = r.WithContext(proxy.WithOrigin(r.Context(), callOrigin{req}))
	return a.Gateway.Serve(w, r, mcpCaller{req}, mcpgateway.Options{SearchOnly: tools == "search", NoElicitation: elicitation == "off"})
}

// mcpCaller is a request as package mcpgateway sees it. It implements mcpgateway.Caller.
type mcpCaller struct{ req *request }

func (c mcpCaller) Key() *access.Key { return c.req.key }

func (c mcpCaller) Valid() bool {
	_, ok := c.req.recognise()
	return ok
}

func (c mcpCaller) Connectable() []*integration.Integration {
	return c.req.connectable(c.req.key.Tenant)
}

func (c mcpCaller) IntegrationOfMissing(ref model.Ref) (*integration.Integration, bool) {
	return c.req.integrationOfMissing(ref)
}

func (c mcpCaller) Link(ctx context.Context, ref model.Ref, integration string, scopes ...string) (wire.Link, error) {
	return c.req.offerLink(ctx, ref, integration, "", scopes...)
}

func (c mcpCaller) Used(ref model.Ref) { c.req.took(ref, 0) }

func (c mcpCaller) Called(call mcpgateway.ToolCall) { c.req.called(call) }

func (c mcpCaller) Explain(err error) wire.Problem {
	p := problemOf(err)
	if p.status == http.StatusInternalServerError && c.req.r.Context().Err() == nil {
		c.req.a.log.ErrorContext(&c.req.ctx, "request failed", c.req.attrs(slog.Any("error", p.cause))...)
	}
	return p.document()
}
