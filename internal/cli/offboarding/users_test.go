package offboarding

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/operations/display/connectiontext"
	"github.com/grantd/grantd/wire"
)

// userNode answers like a node at which the user ann has one account, whose deletion leaves an earlier grant valid.
func userNode(t *testing.T, a wire.Account) (addr string, isDeleted *atomic.Bool) {
	t.Helper()
	isDeleted = new(atomic.Bool)
	done := wire.TenantDeletion{
		Stage: wire.StageDone, Accounts: 1, Grants: map[string]int{wire.GrantRevoked: 1}, OtherGrants: map[string]int{"other_person": 1},
		Unrevoked: []wire.UnrevokedIntegration{{Integration: "crm", HelpURL: "https://crm.example/apps"}},
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/accounts", func(w http.ResponseWriter, _ *http.Request) {
		clitest.Reply(w, 200, wire.AccountList{Accounts: []wire.Account{a}})
	})
	mux.HandleFunc("DELETE /v1/tenants/acme/users/ann", func(w http.ResponseWriter, r *http.Request) {
		if connectiontext.IsTakenOver(a) && r.FormValue("include_taken_over") != "true" {
			clitest.Reply(w, 409, wire.Problem{Status: 409, Code: wire.CodeConflict, Reason: wire.ReasonTakenOver})
			return
		}
		isDeleted.Store(true)
		clitest.Reply(w, 200, done)
	})
	mux.HandleFunc("GET /v1/tenants/acme/users/ann/deletion", func(w http.ResponseWriter, _ *http.Request) {
		if isDeleted.Load() {
			clitest.Reply(w, 200, done)
			return
		}
		clitest.Reply(w, 404, wire.Problem{Status: 404, Code: wire.CodeNotFound})
	})
	node := httptest.NewServer(mux)
	t.Cleanup(node.Close)
	return node.URL, isDeleted
}

func TestUserWithAnAccountThatWasTakenOver(t *testing.T) {
	const certain, possible, left = "Another person has taken over acme/sales", "may have been taken over: acme/sales", "crm (https://crm.example/apps)"
	for _, c := range []struct {
		state, entry, identity, flag string
		code                         int
		isDeleted                    bool
		says                         string
	}{
		{wire.StateActive, wire.ConnectionHolderChanged, wire.IdentityKnown, "--yes", command.ExitUsage, false, certain},
		{wire.StateNeedsReauth, wire.ConnectionHolderChanged, wire.IdentityKnown, "--yes", command.ExitUsage, false, "add --include-taken-over"},
		{wire.StateActive, wire.ConnectionHolderChanged, wire.IdentityKnown, "--dry-run", command.ExitDone, false, certain},
		{wire.StateActive, wire.ConnectionHolderChanged, wire.IdentityKnown, "--yes --include-taken-over", command.ExitDone, true, certain},
		{wire.StateDisconnected, wire.ConnectionHolderChanged, wire.IdentityKnown, "--yes", command.ExitDone, true, left},
		{wire.StateActive, wire.ConnectionReconnected, wire.IdentityKnown, "--yes", command.ExitDone, true, left},
		{wire.StateActive, wire.ConnectionReconnected, wire.IdentityUnknown, "--yes", command.ExitDone, true, possible},
	} {
		addr, isDeleted := userNode(t, wire.Account{
			Tenant: "acme", ID: "sales", User: "ann", State: c.state, Identity: c.identity,
			ConnectionLog: &wire.ConnectionLog{Entries: []wire.ConnectionEntry{{What: c.entry}}},
		})
		got := grantd.Run(nil, "", strings.Fields("users delete acme ann --key k --addr "+addr+" "+c.flag)...)
		isFalseAlarm := c.says == left && strings.Contains(got.Stderr, "taken over")
		if got.Code != c.code || isDeleted.Load() != c.isDeleted || !strings.Contains(got.Stderr, c.says) || isFalseAlarm {
			t.Errorf("%+v: deleted %v, %+v", c, isDeleted.Load(), got)
		}
	}
}
