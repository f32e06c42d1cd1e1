package node_test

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
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// unusableEvents returns the events about usability in the stream, each as "account type reason remedy".
func unusableEvents(r *verdictRig, c *client.Client) (all []string) {
	r.t.Helper()
	list, err := c.Events(r.t.Context(), client.EventFilter{After: "start"}, time.Second, 100)
	r.must(err)
	for _, e := range list.Events {
		if what, ok := strings.CutPrefix(e.Type, "integrated_account:"); ok && strings.HasSuffix(what, "usable") {
			all = append(all, strings.TrimSpace(strings.Join([]string{e.Data.Account, what, e.Data.Reason, e.Data.Remedy}, " ")))
		}
	}
	return all
}

func TestOnlyAnAccountsOwnFailuresMakeItUnusable(t *testing.T) {
	if testing.Short() {
		t.Skip("a cluster lives for twenty minutes; run it without -short")
	}
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, ids := &verdictRig{t: t}, []string{"a", "b", "c", "d"}
		var statuses sync.Map // by the path, which is the account's id
		api := http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
			if status, ok := statuses.Load(req.URL.Path[1:]); ok {
				w.WriteHeader(status.(int))
			}
			_, _ = io.WriteString(w, "{}")
		})
		cluster := nodetest.New(t, nodetest.Options{Expect: 2, Shards: 2, RareHeartbeats: true})
		cluster.Start("n1", "n2")
		r.must(cluster.Core("n1").Registry.Keys.EnsureAdmin(t.Context(), model.NewSecret(backendKey), wire.Permissions()))
		var nodes []*client.Client
		for _, name := range cluster.Names() {
			c, err := client.New("https://grants.example", backendKey, client.Options{HTTP: &http.Client{Transport: handlerTransport{node.WholeAPI(cluster.Core(name), handlerTransport{api})}}})
			r.must(err)
			nodes = append(nodes, c)
		}
		in := wire.NewIntegration{Provider: wire.ProviderCustom, Settings: settingsIn(t, keyInput, `"api_base_url": "https://api.example"`)}
		_, err := nodes[0].PutIntegration(t.Context(), "crm", in)
		r.must(err)
		time.Sleep(time.Second)
		for _, id := range ids {
			_, err = nodes[0].CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: id, Integration: "crm", Credentials: entered("api_key")})
			r.must(err)
		}
		callFor := func(d time.Duration, answers ...int) {
			statuses.Clear()
			for i, status := range answers {
				statuses.Store(ids[i], status)
			}
			for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Minute) {
				for _, id := range ids {
					r.succeeds(nodes[1].Proxy("acme/"+id), "/"+id)
				}
			}
		}
		expect := func(listed int, events ...string) {
			t.Helper()
			for _, c := range nodes {
				list, err := c.Accounts(t.Context(), client.AccountFilter{Unusable: true})
				r.must(err)
				if got := unusableEvents(r, c); len(list.Accounts) != listed || !slices.Equal(got, events) {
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
