package dashboard_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/activity/events/feed/feedtest"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// wholeWorld returns a world in which every node answers. An attempt to connect with its integration crm has failed.
func wholeWorld(t *testing.T) *apitest.World {
	w := apitest.NewWorld(t)
	w.Silent = nil
	w.Facts = func(f *health.Facts) {
		f.Shards, f.Memory, f.Away = 1, health.Memory{}, nil
	}
	w.Call("PUT", "/v1/integrations/crm", apitest.AdminKey, `{"provider":"github","client_id":"c"}`)
	w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"url":"https://app.example/hooks","events":["*"]}`)
	w.Events.Add(1, model.Event{
		ID: "e1", Type: model.EventLinkFailed, At: time.Now().Add(time.Minute), Ref: model.Ref{Tenant: "acme", ID: "new"}, Integration: "crm", Reason: "invalid_scope",
	})
	return w
}

func silentNode(w *apitest.World) { w.Silent = []string{"n3"} }

func uncountedShard(w *apitest.World) {
	whole := w.Facts
	w.Facts = func(f *health.Facts) {
		whole(f)
		f.Shards++
	}
}

// lostQuorum also lets the numbers expire that the menu reuses.
func lostQuorum(w *apitest.World) {
	w.Fail = model.ErrNoQuorum
	time.Sleep(30 * time.Second)
}

func slowEvents(w *apitest.World) { w.Events.Takes.Store(int64(time.Minute)) }

func unreadableEvents(w *apitest.World) {
	w.Events.Change(1, func(o *feedtest.Outbox) { o.Lag = 1 })
}

func manyAccounts(w *apitest.World) {
	for i := range 25 {
		w.Seed("acme", fmt.Sprint("a", i), "github")
	}
}

// slowSearch puts more accounts before the others than a page has time to read.
func slowSearch(w *apitest.World) {
	for i := range 1001 {
		w.Seed("aaa", fmt.Sprint("a", i), "slack")
	}
	w.ListTakes = time.Minute
}

func TestAPageIsCompleteOrSaysSo(t *testing.T) {
	showStatus := []string{"/ui/", "/ui/integrations", "/ui/integrations/slack", "/ui/webhooks", "/ui/webhooks/*/app", "/ui/cluster", "/ui/accounts/acme/gh", "/ui/accounts?state=needs_reauth"}
	showAttempts := []string{"/ui/integrations", "/ui/integrations/crm", "/ui/connected?account=acme/new"}
	for _, c := range []struct {
		fault func(*apitest.World)
		paths []string
		says  string
	}{
		{silentNode, showStatus, "may be missing, because these nodes did not report: n3"},
		{uncountedShard, showStatus, "may be missing, because the accounts of 1 of 2 shards"},
		{slowEvents, showAttempts, "no time to read all events"},
		{unreadableEvents, showAttempts, "some events cannot be read"},
		{lostQuorum, []string{"/ui/providers"}, "The findings could not be counted"},
		{func(w *apitest.World) { w.Records[model.Ref{Tenant: "acme", ID: "gh"}].Replica = true }, []string{"/ui/tenants/acme"}, "The newest events may be missing"},
		{manyAccounts, []string{"/ui/tenants/acme"}, "has read only the newest history"},
		{manyAccounts, []string{"/ui/search?q=Rockets"}, "More may match"},
		{slowSearch, []string{"/ui/integrations/github/check"}, "Only some accounts are suggested"},
	} {
		t.Run(c.says, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := wholeWorld(t)
				w.NameTenants(t, "acme", "Rockets")
				p := w.SignIn(t, apitest.AdminKey)
				for _, path := range c.paths {
					p.SeesNot(path, c.says, "incomplete.")
				}
				c.fault(w)
				for _, path := range c.paths {
					p.Sees(path, c.says)
				}
			})
		})
	}
}

func TestAPersonCanWaitForAllFailedAttempts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := wholeWorld(t)
		slowEvents(w)
		p := w.SignIn(t, apitest.AdminKey)
		p.Sees("/ui/integrations/crm", `href="/ui/integrations/crm?events=all"`)
		p.SeesNot("/ui/integrations/crm", "Not tried yet")
		p.Sees("/ui/integrations/crm?events=all", "invalid_scope")
		p.SeesNot("/ui/integrations/crm?events=all", "incomplete.")
	})
}

func TestAnAnswerIsCompleteOrSaysSo(t *testing.T) {
	reads := []string{wire.PermAccountsRead}
	keys := []access.Key{
		{Tenant: wire.All, Permissions: reads},
		{Tenant: wire.All, Integrations: []string{"crm"}, Permissions: reads},
		{Tenant: "acme", Permissions: reads},
	}
	admin := []access.Key{{Tenant: wire.All, Permissions: []string{wire.PermAdmin}}}
	for _, c := range []struct {
		fault              func(*apitest.World)
		keys               []access.Key
		method, path, body string
	}{
		{silentNode, keys, "GET", "/v1/status", ""},
		{uncountedShard, keys, "GET", "/v1/status", ""},
		{unreadableEvents, keys, "GET", "/v1/events?after=start", ""},
		{unreadableEvents, keys, "GET", "/v1/events?after=start&wait=5s&types=link:denied", ""},
		{
			func(w *apitest.World) { w.Deliveries.ListError = model.ErrNoQuorum },
			admin, "POST", "/v1/effects", `{"kind":"webhooks","id":"app","action":"delete"}`,
		},
	} {
		for _, k := range c.keys {
			synctest.Test(t, func(t *testing.T) {
				w := wholeWorld(t)
				key := w.Key(t, k)
				for _, isFaulty := range []bool{false, true} {
					if isFaulty {
						c.fault(w)
					}
					rec := w.Call(c.method, c.path, key, c.body, "Accept", "application/json")
					body := rec.Body.String()
					claimsHealth := isFaulty && strings.Contains(body, "healthy; ")
					if rec.Code != http.StatusOK || strings.Contains(body, `"incomplete":true`) != isFaulty || claimsHealth {
						t.Errorf("%s for %+v, with a fault: %v: %d %s", c.path, k, isFaulty, rec.Code, body)
					}
				}
			})
		}
	}
}
