package scenarios

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

func TestAgentInALoopIsCountedInAFewEntries(t *testing.T) {
	api := func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			w.WriteHeader(http.StatusConflict)
		}
	}
	withNode(t, api, func(t *testing.T, n node) {
		n.putAPI("crm")
		n.connect("ada", "crm")
		n.connect("bob", "crm")
		spec := wire.NewKey{Tenant: "acme", User: "ada", Permissions: []string{wire.PermProxy}, Allow: []string{"GET /**", "PUT /**"}}
		program := n.NewKey(spec)
		spec.Agent = "bot"
		agent := n.NewKey(spec)
		for i := range 20 {
			private := "private" + strconv.Itoa(i)
			for _, method := range []string{"GET", "PUT", "DELETE"} {
				n.Call("n1", agent, method+" /v1/proxy/acme/ada-crm/"+private, "")
				n.Call("n1", program, method+" /v1/proxy/acme/ada-crm/"+private, "")
			}
			n.Call("n1", agent, "GET /v1/proxy/acme/"+private+"/contacts", "")
			n.Call("n1", agent, "GET /v1/proxy/"+private+"/ada-crm/contacts", "")
			n.Call("n1", agent, "GET /v1/proxy/acme/bob-crm/contacts", "")
			n.mcp(agent, "tools/call", map[string]any{"name": private})
		}
		entries := n.wantCalls(map[string]int{
			"acme/ada-crm||GET|succeeded": 20, "acme/ada-crm||PUT|failed": 20, "acme/ada-crm||DELETE|refused": 20,
			"acme/||GET|refused": 60, "acme/|(unknown)||refused": 20,
		})
		if entries != 10 {
			t.Errorf("there are %d entries, want two for each kind of call", entries)
		}
		if log := n.admin("GET /v1/audit", ""); strings.Contains(log, "private") || !strings.Contains(log, `"outcome":"refused","calls":19`) {
			t.Errorf("the export is %s", log)
		}
	})
}

func TestCallThatLosesItsRightUnderWayIsNotCalledRefused(t *testing.T) {
	var disconnect func()
	api := func(_ http.ResponseWriter, r *http.Request) {
		disconnect()
		<-r.Context().Done()
	}
	withNode(t, api, func(t *testing.T, n node) {
		n.putAPI("crm")
		spec := adasAgent("POST /**")
		spec.Agent = "bot"
		agent := n.NewKey(spec)
		disconnect = func() { _, _ = n.Admin.Disconnect(t.Context(), "acme/ada-crm") }
		n.connect("ada", "crm")
		n.Call("n1", agent, "POST /v1/proxy/acme/ada-crm/contacts", "{}")
		n.connect("ada", "crm")
		n.wantFailure(agent, write, `{"account":"crm","method":"POST","path":"/contacts"}`, `may have been carried out`)
		n.wantCalls(map[string]int{"acme/ada-crm||POST|failed": 1, "acme/ada-crm|" + write + "|POST|failed": 1})
	})
}
