package pages

import (
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestOperatorsJobsInABrowser does an operator's jobs at a new node, in a real browser, and counts the clicks.
func TestOperatorsJobsInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	g, public := startBehindTLS(t)
	demo := strict.DemoClients()[0]
	demo.RedirectURIs = []string{public + "/callback"}
	_, issuer := stricttest.Serve(t, strict.Options{Clients: []strict.Client{demo}, AskBrowsers: true, AccessTTL: time.Hour})
	const dead = 12
	app := &brokenReceiver{node: g, dead: dead}
	receiver := httptest.NewServer(app)
	t.Cleanup(receiver.Close)
	pictures := ""
	if flag.Lookup("test.artifacts").Value.String() == "true" {
		pictures = t.ArtifactDir()
	}
	var seen struct {
		dashboardSeen
		Clicks map[string]int
	}
	browser.Run(t, "jobs.mjs", map[string]any{
		"url": public, "executable": browser.Executable, "key": g.Key, "pictures": pictures, "dead": dead,
		"issuer": issuer, "clientID": demo.ID, "clientSecret": demo.Secret.Reveal(), "receiver": receiver.URL,
	}, &seen)

	for job, most := range map[string]int{"first account": 6, "links": 3, "deliveries": 2} {
		if got := seen.Clicks[job]; got == 0 || got > most {
			t.Errorf("%s: %d clicks, want at most %d", job, got, most)
		}
	}
	if !strings.HasPrefix(seen.Texts["token"], "strict_a_") || strings.Count(seen.Texts["links"], "\t"+public+"/connect/") != dead {
		t.Errorf("the token is %q, and the links are %q", seen.Texts["token"], seen.Texts["links"])
	}
	seen.checkLooks(t, 12)
	for _, c := range seen.Complaints {
		if !strings.HasSuffix(c.URL, "/favicon.ico") { // of the provider
			t.Errorf("in %s the browser complains: %s (%s)", c.Step, c.Text, c.URL)
		}
	}
	g.Eventually(func() error {
		n := 0
		app.told.Range(func(_, _ any) bool { n++; return true })
		if n != dead {
			return fmt.Errorf("the webhook has learnt of %d dead accounts, want %d", n, dead)
		}
		return nil
	})
}

// brokenReceiver is an application that asks grantd to come back in an hour, until it is repaired. The
// browser's script controls it with the paths /add, /kill and /repair.
type brokenReceiver struct {
	node     *rig.Node
	dead     int
	repaired atomic.Bool
	told     sync.Map // the accounts of which it has learnt that they need reauth
}

func (b *brokenReceiver) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var event wire.Event
	_ = json.NewDecoder(r.Body).Decode(&event)
	switch {
	case r.URL.Path == "/add":
		if err := b.addAccounts(r); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	case r.URL.Path == "/kill":
		if !b.revokeAccounts(r) {
			w.WriteHeader(http.StatusConflict)
		}
	case r.URL.Path == "/repair":
		if !b.allRefused(r) {
			w.WriteHeader(http.StatusConflict)
			return
		}
		b.repaired.Store(true)
	case event.Data.Account == "": // a test message
	case !b.repaired.Load():
		w.Header().Set("Retry-After", "3600")
		w.WriteHeader(http.StatusServiceUnavailable)
	case event.Type == "integrated_account:authentication_error":
		b.told.Store(event.Data.Account, true)
	}
}

func (b *brokenReceiver) addAccounts(r *http.Request) error {
	names := []string{"Northwind Traders", "<b>Contoso</b> & Co", "株式会社サクラ", "شركة النور"}
	for i := range b.dead {
		tenant := fmt.Sprintf("org-%d", 100+i)
		err := b.node.Call(r.Context(), http.MethodPost, "/v1/accounts", wire.NewAccount{
			Tenant: tenant, ID: "crm", DisplayName: names[i%len(names)], Integration: "crm",
			Credentials: wire.Credentials{Type: wire.TypeOAuth2, AccessToken: wire.Secret("access-" + tenant)},
		}, nil)
		if err != nil {
			return err
		}
	}
	return nil
}

// revokeAccounts tells grantd that the provider has revoked the grants of the added accounts, and reports
// whether all need reauth now. grantd disregards such a notice in an account's first seconds.
func (b *brokenReceiver) revokeAccounts(r *http.Request) bool {
	for i := range b.dead {
		var got wire.NoticeResults
		notice := wire.RevocationNotice{Account: fmt.Sprintf("org-%d/crm", 100+i), OccurredAt: wire.At(time.Now())}
		err := b.node.Call(r.Context(), http.MethodPost, "/v1/revocation-notices", notice, &got)
		if err != nil || len(got.Accounts) != 1 || got.Accounts[0].Result != wire.NoticeRevoked && got.Accounts[0].Result != wire.NoticeInactive {
			return false
		}
	}
	return true
}

// allRefused reports whether grantd has stored a refusal for each account. Until then an attempt can be
// under way, which "Send all now" would not repeat.
func (b *brokenReceiver) allRefused(r *http.Request) bool {
	var list wire.DeliveryList
	err := b.node.Call(r.Context(), http.MethodGet, "/v1/webhooks/billing-sync/deliveries?state=pending&limit=100", nil, &list)
	refused := slices.DeleteFunc(list.Deliveries, func(d wire.Delivery) bool { return d.Attempts == 0 })
	return err == nil && len(refused) >= b.dead
}
