package rpc_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
	"github.com/grantd/grantd/wire/rpcpb"
)

// A node counts the takings of tokens as uses of their accounts.
func TestOnlyAnAnswerWithATokenIsReportedAsOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var taken atomic.Pointer[model.Ref]
		s := newWorld().services()
		s.Keys = keys{"job": {Tenant: "acme", Permissions: []string{wire.PermTokensRead, wire.PermAccountsRead, wire.PermAccountsWrite}}}
		s.Took = func(took rpc.Taking) {
			if took.Request == "token" {
				taken.Store(&took.Ref)
			}
		}
		r, tokens := newRig(t, rpc.RoleClient, s), 0
		for kind, row := range serviceRequests {
			for _, tenant := range []string{crm.Tenant, "other"} {
				hasToken := r.answer(t, "job", row.build(&rpcpb.Ref{Tenant: tenant, Id: crm.ID})).GetToken() != nil
				if ref := taken.Swap(nil); hasToken != (ref != nil) || hasToken && *ref != crm {
					t.Errorf("%s for %s: has a token: %t; reported: %v", kind, tenant, hasToken, ref)
				}
				if hasToken {
					tokens++
				}
			}
		}
		if tokens != 2 {
			t.Errorf("%d requests got a token, want the default and the narrow one", tokens)
		}
	})
}
