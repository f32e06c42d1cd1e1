package pages

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// Accounts that the operator looks for.
const (
	deadAccount    = "acme/ada"
	leavingAccount = "initech/payroll-of-the-subsidiaries-in-northern-europe-and-of-all-their-branches-abroad"
	leavingName    = "<b>Initech</b> 株式会社 شركة"
)

// dashboardSeen is what chromium/dashboard.mjs prints.
type dashboardSeen struct {
	Requests    []string // the origins
	Complaints  []struct{ Step, Text, URL string }
	Texts       map[string]string
	CookiesLeft int
	ToEnd       int     // accounts for which the browser asks once more
	Hidden      int     // those that are not in view
	TimeEnds    float64 // where the column of the time ends, on a tablet
	Kept        struct {
		Session, Local map[string]string
		Databases      int
		Cookies        []struct {
			Name, Value, SameSite string
			Secure, HTTPOnly      bool
		}
	}
	Looks map[string]struct {
		Faults []string
		Named  []struct{ Role, Name string }
		Walk   struct {
			Count             int
			Unreached, Unseen []string
		}
		Overflow struct {
			Pixels   int
			Elements []string
		}
		Beyond int // pixels of tables that are out of view on a phone or a tablet
	}
}

// TestDashboardInABrowser works as an operator does, in a real browser, over TLS and behind a
// proxy: a grant is dead, and its customer authorises again at a real authorization server.
func TestDashboardInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	g, public := startBehindTLS(t)
	a := rig.SignedAccount{Node: g, Server: rig.StartSigned(t, public+"/callback"), Chromium: browser, ClientID: authserver.Signed}
	a.Register(false, "")
	long := "globex/" + strings.Repeat("0123456789", 10)
	pictures := ""
	if flag.Lookup("test.artifacts").Value.String() == "true" {
		pictures = t.ArtifactDir()
	}
	fillDashboard(g, long)
	g.Must(http.MethodPut, "/v1/installation", wire.Installation{Name: "production"}, nil) // It takes room in the header.
	pages := map[string]string{                                                            // the others have the same parts
		"overview": "/ui/", "accounts": "/ui/accounts?search=" + long, "account": "/ui/accounts/" + long, "integration": "/ui/integrations/refused",
		"webhook": "/ui/webhooks/*/app", "integrations": "/ui/integrations", "keys": "/ui/keys", "tenant": "/ui/tenants/initech",
	}
	var seen dashboardSeen
	browser.Run(t, "dashboard.mjs", map[string]any{
		"url": public, "executable": browser.Executable, "key": g.Key, "dead": deadAccount, "deadName": "Acme Corp · ada", "leaving": leavingAccount, "pages": pages, "pictures": pictures,
	}, &seen)
	seen.checkWork(t)
	seen.checkKept(t, g.Key, public)
	seen.checkLooks(t, len(pages)+1)
	a.Is(wire.StateActive)
}

// checkWork checks what the pages said.
func (s dashboardSeen) checkWork(t *testing.T) {
	t.Helper()
	for page, want := range map[string][]string{
		"refused": {"not valid here"}, "dead": {"Needs reauth", "removed your app"}, "customer": {"is connected"}, "alive": {"has not granted contacts.read", "Works again"},
		"found": {leavingAccount, "initech/shop", "2 selected"}, "links": {leavingAccount + "\thttps://", "initech/shop\thttps://"}, "disconnected": {"Its credentials are destroyed"}, "signedOut": {"API key"},
		"offboard": {"Offboard " + leavingName + "?", "2\naccounts, 1 active"}, "offboarded": {"Deleted"}, "receipt": {`"tenant":"initech"`, `"signature"`}, "paused": {"Paused, as of "},
		"asOf": {"Live, as of "}, "stale": {"Not current since " + strings.TrimPrefix(s.Texts["asOf"], "Live, as of ")},
	} {
		for _, text := range want {
			if !strings.Contains(s.Texts[page], text) {
				t.Errorf("%s: there is no %q in %s", page, text, s.Texts[page])
			}
		}
	}
	if s.TimeEnds == 0 || s.TimeEnds > 768 {
		t.Errorf("on a tablet, the time of an event ends at %v", s.TimeEnds)
	}
	if s.ToEnd != 100 || s.Hidden > 0 {
		t.Errorf("of %d accounts that would be disconnected, %d are hidden", s.ToEnd, s.Hidden)
	}
	if strings.Contains(s.Texts["found"], "crowd") || strings.Contains(s.Texts["signedOut"], deadAccount) {
		t.Errorf("found %s; signed out %s", s.Texts["found"], s.Texts["signedOut"])
	}
}

// checkKept checks what the browser keeps, and whom it asks.
func (s dashboardSeen) checkKept(t *testing.T, key, public string) {
	t.Helper()
	k := s.Kept
	if len(k.Session)+len(k.Local)+k.Databases > 0 || len(k.Cookies) != 1 || s.CookiesLeft != 0 {
		t.Fatalf("the browser keeps %+v, and %d cookies after signing out", k, s.CookiesLeft)
	}
	if c := k.Cookies[0]; c.Name != "__Host-grantd-session" || !c.Secure || !c.HTTPOnly || c.SameSite != "Strict" || strings.Contains(c.Value, key) {
		t.Errorf("the cookie is %+v", c)
	}
	if others := slices.DeleteFunc(s.Requests, func(origin string) bool { return origin == public || origin == "null" }); len(others) > 0 {
		t.Errorf("the pages ask %q", others)
	}
	for _, c := range s.Complaints {
		if !strings.HasPrefix(c.Text, "Failed to load resource: the server responded with a status of 4") { // pages that explain an error
			t.Errorf("in %s the browser complains: %s (%s)", c.Step, c.Text, c.URL)
		}
	}
}

// checkLooks checks the pages on a phone, for keyboards and for screen readers.
func (s dashboardSeen) checkLooks(t *testing.T, pages int) {
	t.Helper()
	if len(s.Looks) != pages {
		t.Errorf("looked at %d pages of %d", len(s.Looks), pages)
	}
	for page, looks := range s.Looks {
		if len(looks.Faults) > 0 || len(looks.Walk.Unreached) > 0 || len(looks.Walk.Unseen) > 0 || looks.Walk.Count == 0 || looks.Overflow.Pixels > 0 || len(looks.Overflow.Elements) > 0 {
			t.Errorf("page %s: faults %q, keyboard %+v, too wide %+v", page, looks.Faults, looks.Walk, looks.Overflow)
		}
		if looks.Beyond > 0 {
			t.Errorf("page %s: %d pixels of a table are out of view", page, looks.Beyond)
		}
		for _, n := range looks.Named {
			if n.Name == "" {
				t.Errorf("page %s: a %s has no name", page, n.Role)
			}
		}
	}
}

// fillDashboard creates what the pages show: a dead grant at the real authorization server,
// accounts in every state, an integration that its provider refuses, and more accounts than
// fit on a page. long is the name of an account whose grant is dead.
func fillDashboard(g *rig.Node, long string) {
	g.T.Helper()
	tokens := httptest.NewServer(http.HandlerFunc(rig.AnswerTokens))
	g.T.Cleanup(tokens.Close)
	for id, client := range map[string]string{"crm": "known", "refused": "unknown"} {
		g.Must(http.MethodPut, "/v1/integrations/"+id, wire.NewIntegration{
			Provider: wire.ProviderCustom, ClientID: client, ClientSecret: "client-secret-of-the-test", Settings: map[string]json.RawMessage{"token_url": wire.AppendString(nil, tokens.URL), "authorization_url": wire.AppendString(nil, tokens.URL)},
		}, nil)
	}
	g.Must(http.MethodPut, "/v1/webhooks/app", wire.NewWebhook{URL: tokens.URL + "/hooks", Events: []string{"*"}}, nil)
	add := func(name, integration string, refreshToken wire.Secret, minutes int64) {
		tenant, id, _ := strings.Cut(name, "/")
		seconds := 60 * minutes
		g.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: tenant, ID: id, Integration: integration, Credentials: wire.Credentials{
			Type: wire.TypeOAuth2, AccessToken: "access-token-of-the-test", RefreshToken: refreshToken, ExpiresIn: &seconds, Scopes: []string{"contacts.read"},
		}}, nil)
	}
	g.Must(http.MethodPut, "/v1/tenants/acme", wire.NewTenant{Name: "Acme Corp"}, nil)
	g.Must(http.MethodPut, "/v1/tenants/initech", wire.NewTenant{Name: leavingName}, nil)
	add(deadAccount, "signed", "of-a-grant-that-has-ended", 60)
	add(long, "crm", "dead", 60)
	add(leavingAccount, "crm", "good", 60)
	add("initech/shop", "crm", "good", 60)
	add("umbrella/mail", "refused", "good", 60)
	for i := range int64(100) {
		add(fmt.Sprintf("crowd-%02d/crm", i), "crm", "good", 30+i*i%47)
	}
	for _, name := range []string{deadAccount, long, "umbrella/mail"} {
		var no rig.Refusal
		if err := g.Call(g.T.Context(), http.MethodPost, "/v1/accounts/"+name+"/refresh", nil, nil); !errors.As(err, &no) {
			g.T.Fatalf("refresh of %s: %v, want a refusal", name, err)
		}
	}
	g.Eventually(func() error {
		var i wire.Integration
		if err := g.Call(g.T.Context(), http.MethodGet, "/v1/integrations/refused", nil, &i); err != nil || i.State == wire.IntegrationMisconfigured {
			return err
		}
		return fmt.Errorf("the integration's state is %s", i.State)
	})
}
