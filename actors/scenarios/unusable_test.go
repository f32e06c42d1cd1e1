package scenarios

import (
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// unusableEvents returns the events about usability in the stream, each as "account type reason remedy".
func unusableEvents(c *nodetest.Cluster, at string) (all []string) {
	c.T.Helper()
	for _, e := range c.Events(at, client.EventFilter{}) {
		if what, ok := strings.CutPrefix(e.Type, "integrated_account:"); ok && strings.HasSuffix(what, "usable") {
			all = append(all, strings.TrimSpace(strings.Join([]string{e.Data.Account, what, e.Data.Reason, e.Data.Remedy}, " ")))
		}
	}
	return all
}

func TestOnlyAnAccountsOwnFailuresMakeItUnusable(t *testing.T) {
	nodetest.Long(t)
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ids := []string{"a", "b", "c", "d"}
		var statuses sync.Map // by the path, which is the account's id
		api := http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			if status, ok := statuses.Load(req.URL.Path[1:]); ok {
				w.WriteHeader(status.(int))
			}
			_, _ = io.WriteString(w, "{}")
		})
		c := nodetest.Start(t, nodetest.Options{Expect: 2, Shards: 2, RareHeartbeats: true, Providers: nodetest.Serve(api)})
		in := wire.NewIntegration{Provider: wire.ProviderCustom, Settings: nodetest.Settings(keyInput, `"api_base_url": "https://api.example"`)}
		_, err := c.Admin.PutIntegration(t.Context(), "crm", in)
		c.Must(err)
		time.Sleep(time.Second)
		for _, id := range ids {
			_, err = c.Admin.CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: id, Integration: "crm", Credentials: entered("api_key")})
			c.Must(err)
		}
		callFor := func(d time.Duration, answers ...int) {
			statuses.Clear()
			for i, status := range answers {
				statuses.Store(ids[i], status)
			}
			for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Minute) {
				for _, id := range ids {
					succeeds(t, c.API("n2", nodetest.AdminKey).Proxy("acme/"+id), "/"+id)
				}
			}
		}
		expect := func(listed int, events ...string) {
			t.Helper()
			for _, at := range c.Names() {
				list, err := c.API(at, nodetest.AdminKey).Accounts(t.Context(), client.AccountFilter{Unusable: true})
				c.Must(err)
				if got := unusableEvents(c, at); len(list.Accounts) != listed || !slices.Equal(got, events) {
					t.Fatalf("the list has %+v, and the events are %q", list.Accounts, got)
				}
				if listed > 0 && list.Accounts[0].Unusable.Remedy != wire.RemedyCheckProvider {
					t.Errorf("the account has %+v", list.Accounts[0].Unusable)
				}
			}
		}

		callFor(8*time.Minute, 403, 403, 403, 403)
		callFor(2 * time.Minute)
		expect(0)
		callFor(8*time.Minute, 403, 404, 429)
		const begun = "acme/a unusable calls_failing check_provider"
		expect(1, begun)
		callFor(2 * time.Minute)
		expect(0, begun, "acme/a usable calls_failing")
	})
}
