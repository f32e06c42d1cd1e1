package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/mcpgateway"
	"github.com/grantd/grantd/wire"
)

// auditingAgents wraps the handler of the proxy. It records the method and the outcome of each request of an agent's
// key, unless the MCP gateway has recorded the request as the call of a tool.
func auditingAgents(handle func(*request) error) func(*request) error {
	return func(req *request) error {
		if req.key.Agent == "" {
			return handle(req)
		}
		call := mcpgateway.ToolCall{Method: methodLabel(req.r.Method), Outcome: wire.OutcomeFailed}
		var err error
		defer func() { // The handler panics if the API breaks off its answer.
			if req.isCallAudited {
				return
			}
			isAPIsAnswer := err == nil && !isMCP(req.r) // The gateway also answers for accounts that do not exist.
			if isAPIsAnswer || req.seesAccount(req.account) {
				call.Account = req.account
			}
			req.called(call)
		}()
		if err = handle(req); err != nil {
			call.Outcome = mcpgateway.OutcomeOf(err, problemOf(err).code)
		} else if req.status < http.StatusBadRequest {
			call.Outcome = wire.OutcomeSucceeded
		}
		return err
	}
}

// seesAccount reports whether an account is known to exist in the key's scope. It also works if the caller has left.
func (req *request) seesAccount(ref model.Ref) bool {
	if ref.ID == "" || !req.key.SeesName(ref) {
		return false
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(req.r.Context()), time.Second)
	defer cancel()
	account, err := req.a.Accounts.Account(ctx, ref)
	return err == nil && req.key.Sees(&account)
}

// called records the call of an agent.
func (req *request) called(call mcpgateway.ToolCall) {
	req.isCallAudited = true
	e := req.auditEntry()
	e.Tenant = cmp.Or(call.Account.Tenant, req.key.Tenant)
	if e.Tenant == wire.All {
		e.Tenant = ""
	}
	e.Account = call.Account.ID
	e.Tool = call.Tool
	e.Method = call.Method
	e.Outcome = call.Outcome
	req.a.Audit.Called(audit.Call{Entry: e, IsToolUnverified: call.IsToolUnverified})
}
