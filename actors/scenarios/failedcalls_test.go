package scenarios

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

func quotaAPI(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/spent" {
		w.Header().Set("X-Request-Id", "r-7")
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, `{"error":"QUOTA_SPENT"}`)
	}
}

func TestFailedCallsOfAllNodesOutlastEveryNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const account = "acme/crm"
		c := nodetest.Start(t, nodetest.Options{Shards: 1, Providers: nodetest.Serve(http.HandlerFunc(quotaAPI))})
		in := wire.NewIntegration{Provider: wire.ProviderCustom, Settings: nodetest.Settings(keyInput, `"api_base_url": "https://api.example"`)}
		_, err := c.Admin.PutIntegration(t.Context(), "crm", in)
		c.Must(err)
		time.Sleep(time.Second)
		_, err = c.Admin.CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: "crm", Integration: "crm", Credentials: entered("api_key")})
		c.Must(err)
		expect := func(failing bool) {
			t.Helper()
			time.Sleep(5 * time.Second)
			for _, name := range c.Names() {
				a, err := c.API(name, nodetest.AdminKey).Account(t.Context(), account)
				c.Must(err)
				if a.State != wire.StateActive || a.CallsFailingSince.IsZero() == failing || len(a.CallFailures) != 1 {
					t.Fatalf("%s shows %+v", name, a)
				}
				f := a.CallFailures[0]
				if f.Count != 30 || f.Status != http.StatusForbidden || f.Code != "QUOTA_SPENT" || f.RequestID != "r-7" || f.EndedAt.IsZero() != failing {
					t.Errorf("%s shows %+v", name, f)
				}
			}
		}

		for _, name := range c.Names() {
			proxy := c.API(name, nodetest.AdminKey).Proxy(account)
			for range 10 {
				succeeds(t, proxy, "/spent")
			}
		}
		expect(true)
		for _, name := range c.Names() {
			c.Kill(name)
			c.Settle()
			c.Start(name)
		}
		expect(true)
		succeeds(t, c.API("n2", nodetest.AdminKey).Proxy(account), "/works")
		expect(false)

		h, err := c.API("n3", nodetest.AdminKey).History(t.Context(), account, "", 10)
		c.Must(err)
		var whats []string
		for _, l := range h.History {
			whats = append(whats, l.What)
		}
		if !slices.Equal(whats, []string{"calls_recovered", "calls_failing", "created"}) || !strings.Contains(h.History[0].Detail, "30 calls") {
			t.Errorf("the history is %+v", h.History)
		}
	})
}
