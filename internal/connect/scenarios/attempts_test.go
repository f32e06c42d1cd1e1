package scenarios

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

func TestSupportStaffSeeWhyANewCustomerHasNoAccount(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var log nodetest.Log
		c := nodetest.Start(t, nodetest.Options{Shards: 2, Logger: log.Logger()})
		c.PutConnectable()
		open := func(b *httpbrowser.Browser, path string, texts ...string) {
			t.Helper()
			page, err := b.Open(t.Context(), nodetest.PublicURL+path)
			c.Must(err)
			for _, text := range texts {
				if !strings.Contains(page.Body, text) {
					t.Errorf("%s lacks %q: %s", path, text, page.Text())
				}
			}
		}
		signIn := func(key wire.NewKey) *httpbrowser.Browser {
			key.Permissions = []string{wire.PermAccountsRead, wire.PermLinksCreate}
			b := httpbrowser.New(nodetest.Serve(c.Handler("n3")))
			_, err := b.Post(t.Context(), nodetest.PublicURL+"/ui/signin", url.Values{"key": {c.NewKey(key).Reveal()}})
			c.Must(err)
			return b
		}

		customer := httpbrowser.New(nodetest.Serve(c.Handler("n2")))
		customer.StopAt = httpbrowser.AnyRedirect
		page, err := customer.Post(t.Context(), nodetest.PublicURL+"/connect/"+c.Link("n1", model.Ref{Tenant: "initech", ID: "crm"}), url.Values{})
		c.Must(err)
		answer := url.Values{"state": {page.Redirect.Query().Get("state")}, "error": {"invalid_scope"}, "error_description": {"<b>No such scope"}}
		open(customer, "/callback?"+answer.Encode(), "That did not work")
		c.Follow("n1", c.Link("n1", model.Ref{Tenant: "initech", ID: "mail"}))
		c.Link("n1", model.Ref{Tenant: "hooli", ID: "crm"})
		if log.Count("a customer got an error", "account=initech/crm", "reason=invalid_scope", "No such scope", "link=ln_") != 1 {
			t.Error("the log lacks the failure")
		}

		support := signIn(wire.NewKey{Name: "support", Tenant: wire.All})
		open(support, "/ui/search?q=init", `"/ui/tenants/initech"`)
		open(support, "/ui/tenants/initech", "invalid_scope", "does not know one of the scopes", "&lt;b&gt;No such scope", "has not come back")
		open(support, "/ui/search?q=hooli", `"/ui/tenants/hooli"`)
		open(support, "/ui/tenants?search=hooli", `"/ui/tenants/hooli"`)
		open(support, "/ui/tenants/hooli", "A link was made")

		for _, key := range []wire.NewKey{{Name: "of a tenant", Tenant: "globex"}, {Name: "of an integration", Tenant: wire.All, Integrations: []string{"other"}}} {
			other := signIn(key)
			open(other, "/ui/search?q=hooli", "Nothing matches")
			open(other, "/ui/tenants/initech", "There is no such tenant")
		}
	})
}

func TestAttemptsFollowAnAccountThatIsGivenToAUser(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Shards: 1})
		c.PutConnectable()
		c.Invite(wire.NewLink{Tenant: "acme", Account: "crm", Integration: nodetest.Integration}).Agree().Want("n1", connect.OutcomeDone)
		keys := make(map[string]wire.Secret)
		for _, user := range []string{"ann", "bob"} {
			keys[user] = c.NewKey(wire.NewKey{Name: user, Tenant: "acme", User: user, Permissions: []string{wire.PermAccountsRead}})
		}
		want := func(user string, attempts int) {
			t.Helper()
			if list, err := c.API("n1", keys[user]).ConnectAttempts(t.Context(), "acme"); err != nil || len(list.Attempts) != attempts {
				t.Errorf("%s sees %+v: %v", user, list, err)
			}
		}
		want("bob", 1)
		if w := c.Call("n1", nodetest.AdminKey, "PATCH /v1/accounts/acme/crm", `{"user":"ann"}`); w.Code != http.StatusOK {
			t.Fatal(w.Body)
		}
		want("ann", 1)
		want("bob", 0)
	})
}
