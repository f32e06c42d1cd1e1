package dashboard_test

import (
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
