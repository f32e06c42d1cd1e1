package dashboard_test

import (
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

func TestAccountsPageLeadsToTheCallsOfAgents(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Audit.Record(audit.Entry{
		At: time.Now().Add(-time.Minute), Request: "POST /v1/mcp", Tenant: "acme", Account: "gh", Key: "k1",
		Tool: "<b>delete", Outcome: wire.OutcomeRefused, Calls: 3,
	})
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/accounts/acme/gh", "/ui/audit?action=proxy&amp;when=30d&amp;tenant=acme&amp;account=gh")
	p.Sees("/ui/audit?action=proxy&when=30d&tenant=acme&account=gh", "Called the tool &#34;&lt;b&gt;delete&#34; 3 times: refused")
	w.SignIn(t, apitest.AcmeKey).SeesNot("/ui/accounts/acme/gh", "/ui/audit")
}

func TestKeyGetsAPIToolsOnlyWithATickAndRules(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	create := func(fields ...string) string {
		return p.Post("/ui/keys", append(fields, "agent", "bot", "tenant", "acme", "permission", "proxy")...).Body.String()
	}
	if page := create("api_tools", "on", "allow", ""); !strings.Contains(page, `id="fault-api_tools"`) {
		t.Errorf("the page does not ask for rules: %s", page)
	}
	if page := create("allow", "GET /**"); strings.Contains(page, "API tools") {
		t.Error("a key has the tools without a tick")
	}
	if page := create("api_tools", "on", "allow", "GET /**"); !strings.Contains(page, ">API tools<") {
		t.Errorf("the list does not show the tools: %s", page)
	}
}
