package rpc_test

import (
	"testing"

	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/wire/rpcpb"
)

func TestANodeThatIsSetAsideHasAnotherAnswerServices(t *testing.T) {
	inRig(t, rpc.RoleNode, func(t *testing.T, fit *world, other *rig) {
		delete(fit.accounts, crm) // Only the node that is set aside still has it.
		aside := newRigBeside(t, rpc.RoleClient, newWorld().services(), other.peers)
		ask := func(key, tenant, id string) rpcpb.Code {
			req := &rpcpb.Request{Kind: &rpcpb.Request_Token{Token: &rpcpb.TokenRequest{Ref: &rpcpb.Ref{Tenant: tenant, Id: id}}}}
			return aside.answer(t, key, req).GetError().GetCode()
		}
		for _, c := range []struct {
			key, tenant, id string
			want            rpcpb.Code
		}{
			{"acme", "acme", "sl", 0},
			{"acme", "acme", "crm", rpcpb.Code_CODE_NOT_FOUND},
			{"acme", "globex", "gh", rpcpb.Code_CODE_NOT_FOUND},
			{"reader", "acme", "sl", rpcpb.Code_CODE_FORBIDDEN},
			{"unknown", "acme", "sl", rpcpb.Code_CODE_UNAUTHENTICATED},
		} {
			if got := ask(c.key, c.tenant, c.id); got != c.want {
				t.Errorf("%+v: %v", c, got)
			}
		}
		onlyForNodes := &rpcpb.Request{Kind: &rpcpb.Request_ReplicaAccount{ReplicaAccount: &rpcpb.Ref{Tenant: "globex", Id: "gh"}}}
		if got := aside.answer(t, "acme", onlyForNodes).GetError().GetCode(); got != rpcpb.Code_CODE_FORBIDDEN {
			t.Errorf("a service has used the forwarding node's rights: %v", got)
		}
		other.server.Provide(rpc.Services{})
		if got := ask("acme", "acme", "crm"); got != 0 {
			t.Errorf("while the other node is not ready: %v", got)
		}
	})
}
