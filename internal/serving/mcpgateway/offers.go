package mcpgateway

import (
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/internal/serving/proxy"
)

// maxNotOffered is how many of the accounts that are not offered an answer names.
const maxNotOffered = 50

// obstacle says why /v1/mcp does not offer an account that the key reaches.
type obstacle struct {
	Reason string `json:"reason"`
	Detail string `json:"detail"`
}

var (
	noMCPTools = &obstacle{"no_mcp_tools", "The account is at an MCP server, and the API key has allow but no mcp_tools."}
	noAPITools = &obstacle{"no_api_tools", "The account is not at an MCP server, and the API key lacks api_tools or allow."}
	noAddress  = &obstacle{"no_api_address", "The integration has neither mcp_url nor api_base_url."}
	noRule     = &obstacle{"no_allowed_request", "No rule in the API key's allow is for the hosts of this API."}
)

// notOffered lists the accounts that have an obstacle.
type notOffered struct {
	Accounts []notOfferedAccount `json:"accounts"`
	More     int                 `json:"more,omitempty"`
}

type notOfferedAccount struct {
	Account     string `json:"account"`
	Integration string `json:"integration"`
	*obstacle
}

func (n *notOffered) isEmpty() bool { return len(n.Accounts) == 0 }

// addTo adds the list to a result, unless it is empty.
func (n *notOffered) addTo(result fields, name string) {
	if !n.isEmpty() {
		result[name] = n
	}
}

// isAPI reports whether the connection is used through the tools of package apitools, and not as an MCP server.
func (c *connection) isAPI() bool { return !c.direct && c.integration.MCP == nil }

// record returns the connection's account, or the zero value if there is none.
func (c *connection) record() *model.Account {
	if c.account == nil {
		return &model.Account{}
	}
	return &c.account.Account
}

// obstacleTo returns nil for a connection that the caller is offered.
func (x *exchange) obstacleTo(c *connection) *obstacle {
	switch {
	case !c.isAPI() && x.key.HasPolicy() && len(x.key.MCPTools) == 0:
		return noMCPTools
	case !c.isAPI():
		return nil
	case !x.key.HasAPITools():
		return noAPITools
	case !apitools.HasAddress(c.integration, c.record()):
		return noAddress
	case len(x.key.RulesAt(proxy.Bases(c.integration, c.record()))) == 0:
		return noRule
	}
	return nil
}

// admits reports whether the caller is offered a connection. If not, it notes an account that is in use in x.notOffered.
func (x *exchange) admits(c *connection) bool {
	why := x.obstacleTo(c)
	switch {
	case why == nil:
		return true
	case c.account == nil || c.account.State == model.StateDisconnected:
	case len(x.notOffered.Accounts) == maxNotOffered:
		x.notOffered.More++
	default:
		x.notOffered.Accounts = append(x.notOffered.Accounts, notOfferedAccount{c.ref.String(), c.integration.ID, why})
	}
	return false
}
