package scenarios

import (
	"net/http"
	"net/url"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

// Each link ends while its customer is at the provider.
func TestTheLogSaysWhyALinkHasEnded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var log nodetest.Log
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1, Logger: log.Logger()})
		c.PutConnectable()
		for _, tc := range []struct{ tenant, request, cause string }{
			{"acme", "DELETE /v1/tenants/acme", "deleted with its tenant or user"},
			{"globex", "DELETE /v1/tenants/globex/users/ann", "deleted with its tenant or user"},
			{"hooli", "", "link_cancelled"},
		} {
			c.NewKey(wire.NewKey{Tenant: tc.tenant, Permissions: []string{wire.PermAccountsRead}}) // So the tenant exists.
			link, err := c.Admin.CreateLink(t.Context(), wire.NewLink{Tenant: tc.tenant, User: "ann", Account: "crm", Integration: nodetest.Integration})
			c.Must(err)
			customer := httpbrowser.New(nodetest.Serve(c.Handler("n1")))
			customer.StopAt = httpbrowser.AnyRedirect
			page, err := customer.Post(t.Context(), link.URL.Reveal(), url.Values{})
			c.Must(err)

			if tc.request == "" {
				tc.request = "DELETE /v1/links/" + link.ID
			}
			if w := c.Call("n1", nodetest.AdminKey, tc.request, ""); w.Code >= http.StatusBadRequest {
				t.Fatalf("%s: %s", tc.request, w.Body)
			}
			time.Sleep(time.Minute)
			answer := url.Values{"state": {page.Redirect.Query().Get("state")}, "code": {"code"}}
			for i, address := range []string{nodetest.PublicURL + "/callback?" + answer.Encode(), link.URL.Reveal()} {
				_, err := customer.Open(t.Context(), address)
				c.Must(err)
				if n := log.Count("a customer got an error", "link="+link.ID, tc.cause); n != i+1 {
					t.Errorf("after %s and %d pages, %d lines have the cause", tc.request, i+1, n)
				}
			}
		}
	})
}
