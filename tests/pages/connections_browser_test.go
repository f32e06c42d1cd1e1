package pages

import (
	"encoding/json"
	"fmt"
	"html/template"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// productPage is a page of a product, on another origin than the node. A policy allows it only
// what docs/connect/component.md names.
var productPage = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>Product</title>
<script type="module" src="{{.Node}}/connections.js"></script>
<style nonce="product">body { font-family: system-ui, sans-serif; background: #fff; color: #111 } @media (prefers-color-scheme: dark) { body { background: #111; color: #eee } }</style>
<script nonce="product">changes = []; addEventListener('grantd-change', (e) => changes.push(e.detail.account + ' ' + e.detail.state))</script>
<main><h1>Settings</h1><grantd-connections session="{{.Key}}"></grantd-connections></main></html>`))

// product is a product that shows its customer their connections.
type product struct {
	url     string
	session atomic.Pointer[wire.Session]
}

func startProduct(t *testing.T, node string) *product {
	t.Helper()
	p := &product{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/" { // the browser requests an icon
			w.WriteHeader(http.StatusNoContent)
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Header().Set("Content-Security-Policy", fmt.Sprintf("default-src 'none'; style-src 'nonce-product'; script-src %[1]s 'nonce-product'; connect-src %[1]s", node))
		_ = productPage.Execute(w, map[string]string{"Node": node, "Key": p.session.Load().Key.Reveal()})
	}))
	t.Cleanup(server.Close)
	p.url = server.URL
	return p
}

// connectionsSeen is what chromium/connections.mjs prints.
type connectionsSeen struct {
	Complaints, Faults, Changes []string
	Texts                       map[string]string
	Returned, Refused           string
	Windows, Overflow           int
}

// useProduct lets the person authorise on the page of the product: acme/ada, whose grant has
// ended, in a popup, and another account in the same window.
func useProduct(a rig.SignedAccount, p *product) {
	a.T.Helper()
	a.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: "bea", Integration: "signed", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, RefreshToken: "of-a-grant-that-has-ended",
	}}, nil)
	if err := a.Call(a.T.Context(), http.MethodPost, "/v1/accounts/acme/bea/refresh", nil, nil); err == nil {
		a.T.Fatal("a grant that does not exist was refreshed")
	}
	var s wire.Session
	a.Must(http.MethodPost, "/v1/sessions", wire.NewSession{Tenant: "acme", PageURL: p.url + "/", Origins: []string{p.url}}, &s)
	p.session.Store(&s)
	var seen connectionsSeen
	browser := chromium.FindComplete(a.T)
	browser.Run(a.T, "connections.mjs", map[string]any{"executable": browser.Executable, "product": p.url + "/", "pictures": a.T.ArtifactDir(), "logins": map[string]string{"ada": "user-1", "bea": "user-2"}}, &seen)
	for page, want := range map[string]string{
		"ended": "Needs your permission again", "open": "Continue in the new window.", "closed": "Not connected yet.", "again": "127.0.0.1: Connected", "phone": "Needs your permission again",
		"popup": "erneut verbinden", "used": "ist verbunden",
	} {
		if !strings.Contains(seen.Texts[page], want) {
			a.T.Errorf("%s: the page reads %q, want %q in it", page, seen.Texts[page], want)
		}
	}
	if seen.Returned != p.url+"/?status=open&tab=2&account=acme%2Fbea#/settings" || seen.Windows != 1 || strings.Join(seen.Changes, ",") != "ada active" {
		a.T.Errorf("the phone ends at %s; %d windows after a blocked popup; changes %q", seen.Returned, seen.Windows, seen.Changes)
	}
	if seen.Refused != p.url+"/?account=acme%2Fbea&status=denied#/settings" {
		a.T.Errorf("after a refusal, the phone is at %s", seen.Refused)
	}
	if len(seen.Complaints)+len(seen.Faults)+seen.Overflow > 0 {
		a.T.Errorf("complaints %q, faults %q, %d pixels too wide", seen.Complaints, seen.Faults, seen.Overflow)
	}
	a.Is(wire.StateActive)
}

// componentSeen is what chromium/components.mjs prints.
type componentSeen struct {
	Complaints, Faults, Logos []string
	Changes                   map[string]int
	Focus, BadDay             map[string]string
	Ending                    string // the row of an account whose key ends soon
	Overflow                  int
	Design                    map[string]string // see chromium/componentdesign.mjs
}

// TestComponentInFrameworks lets a customer connect accounts on pages with and without frameworks,
// replace a key that ends soon, rename an account and disconnect it. Then requests fail.
func TestComponentInFrameworks(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	g := rig.StartGrantd(t)
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/logo.svg" {
			w.Header().Set("Content-Type", "image/svg+xml")
			_, _ = w.Write([]byte(`<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"/>`))
			return
		}
		answer := map[string]any{"team": "Ops"}
		switch r.Header.Get("Authorization") {
		case "Bearer good-key":
		case "Bearer ending-key":
			answer["ends"] = time.Now().Add(72 * time.Hour)
		default:
			w.WriteHeader(http.StatusUnauthorized)
		}
		_ = json.NewEncoder(w).Encode(answer)
	}))
	t.Cleanup(provider.Close)
	// The browser's script serves the pages, so it tells the backend their origin.
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		origin := r.FormValue("origin")
		for id, own := range map[string]map[string]any{"monitors": {"name": "Monitors", "logo_url": provider.URL + "/logo.svg"}, "status": {"name": "Status Pages", "credential_expires_field": "ends"}} {
			settings := map[string]json.RawMessage{}
			maps.Copy(own, map[string]any{
				"connect_by": "values", "api_base_url": provider.URL, "facts_request": map[string]any{"url": provider.URL + "/me", "fields": map[string]string{"name": "team"}},
				"inputs": []wire.Input{{Name: "api_key", Title: "API key", Secret: true}},
			})
			for name, v := range own {
				settings[name], _ = json.Marshal(v)
			}
			integration := wire.NewIntegration{Provider: wire.ProviderCustom, Settings: settings, ReturnOrigins: []string{origin}}
			if err := g.Call(r.Context(), http.MethodPut, "/v1/integrations/"+id, integration, nil); err != nil {
				t.Error(err)
			}
		}
		var s wire.Session
		request := wire.NewSession{Tenant: "acme", PageURL: origin + r.URL.Path, Allow: []string{wire.AllowConnect, wire.AllowRename, wire.AllowDisconnect}}
		if err := g.Call(r.Context(), http.MethodPost, "/v1/sessions", request, &s); err != nil {
			t.Error(err)
		}
		_, _ = fmt.Fprint(w, s.Key.Reveal())
	}))
	t.Cleanup(backend.Close)
	var seen componentSeen
	pictures := t.ArtifactDir()
	browser.Run(t, "components.mjs", map[string]any{"executable": browser.Executable, "node": g.URL, "backend": backend.URL, "pictures": pictures}, &seen)
	copyToManual(t, filepath.Join(pictures, "component-many.png"), "component.png")
	if len(seen.Complaints)+len(seen.Faults)+seen.Overflow > 0 {
		t.Errorf("complaints %q, faults %q, %d pixels too wide", seen.Complaints, seen.Faults, seen.Overflow)
	}
	if want := map[string]int{"plain": 3, "react18": 1, "react19": 1, "vue": 1}; !maps.Equal(seen.Changes, want) { // plain also replaces two keys
		t.Errorf("the pages were told of changes %v, want %v", seen.Changes, want)
	}
	if logos := strings.Join(seen.Logos, " "); logos != "80 80 80 SP 80 SP" {
		t.Errorf("the logos are %s", logos)
	}
	if !strings.Contains(seen.Ending, "Expires on ") || !strings.Contains(seen.Ending, "Reconnect") {
		t.Errorf("a key that ends soon is shown as %q", seen.Ending)
	}
	for when, want := range map[string]string{
		"Rename": "Rename: Monitors, Ops", "renamed": "More actions: Monitors, W", "Disconnect": "Cancel", "cancelled": "More actions: Monitors, W", "disconnected": "Your connections",
	} {
		if got := seen.Focus[when]; !strings.HasPrefix(got, want) {
			t.Errorf("%s: the focus is on %q, want %q", when, got, want)
		}
	}
	for when, want := range map[string]string{
		"cause":         `grantd-connections: server "http://127.0.0.1/": This session has ended.`,
		"blanks":        `1`,
		"shared":        `Wiki|Shared with your organisation|An administrator must reconnect it|CRM|Connected||Disconnect|Team|Shared with your organisation|Connected`,
		"refusals":      `2`,
		"removed":       `0`,
		"other session": `0 This does not work at the moment.`,
		"first session": `1`,
		"no session":    `0`,
		"renewed":       `0 CRM: Disconnected`,
		"gone":          `0`,
		"down":          `1 Continue in the new window.`,
		"first window":  `2 CRM: Connected`,
		"changes":       `new1`,
		"initials":      `𠮷W`,
		"usual link":    `{"integration":"crm","on_duplicate":"refuse","popup":true}`,
		"attributes":    `{"integration":"crm","on_duplicate":"reconnect","choose_organisation":true,"omit_hint":true,"popup":true}`,
		"foreign code":  `1 confirmation, ?tab=2`,
		"unconfirmed":   `1 Not connected yet. Start again here.`,
		"pending code":  `?grantd_code=c2`,
		"own code":      `1 CRM: Connected`,
		"wrong_user":    `1 Not connected yet. You are signed in here as a different user.`,
		"not_confirmed": `1 Not connected yet. The time has run out.`,
		"new_reason":    `1 Not connected yet. If this happens again, ask support. Error code: new_reason`,
		"dead twin":     `Cancel|Add it anyway|Use another account|Reconnect`,
		"one token":     `Cancel|Use another account`,
		"in the window": `1 Continue in the new window.`,
		"whose":         `1 Continue in the new window. Sign in as Ada.`,
		"same account":  `1 CRM: Connected`,
	} {
		if got := seen.BadDay[when]; got != want {
			t.Errorf("%s: got %q, want %q", when, got, want)
		}
	}
	for what, want := range map[string]string{
		"headings":      "Needs your attention|Your connections|Add a connection",
		"needs":         "Needs your permission again|Expired on 14 Mar 2021|No longer has access to Acme Retail",
		"buttons":       "Reconnect: Google, billing@acme.example|More actions: Google, billing@acme.example",
		"names":         "Acme · A · B · +2|Ada Lovelace · Acme|Invoices · ada@acme.example · Acme|same@acme.example · 6qj4|same@acme.example · 9690",
		"removed":       "Has lost access to an organisation, offers Reconnect",
		"unusable":      "Needs your permission again|Not working. Check your account at the provider, offers Reconnect",
		"strangers":     "<b>x</b> · شركة النور · <img src=x>|No longer has access to <img src=x>, 0 elements",
		"long":          "WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW…WWWWWWWWWWWWWWWWWWW@acme.example",
		"entered":       "Needs your current credentials",
		"search":        "Xero|Xero",
		"accents":       "Slack",
		"no match":      "Nothing matches your search.",
		"menu":          "inside the window, then closed",
		"alert":         "3 rows, 0 headings, 0 search fields",
		"incident":      `1 says "Interrupted. Retrying automatically, no need to reconnect yet", offers Reconnect`,
		"calm alert":    "0 pixels",
		"few":           "0 search fields",
		"only a colour": "rgb(255, 204, 0), text rgb(17, 17, 17)",
		"part":          "uppercase",
		"markup":        "<img src=x onerror=alert(1)>|شركة النور",
		"language":      "Handlungsbedarf, asks for de",
		"faults":        "",
	} {
		if got, ok := seen.Design[what]; !ok || got != want {
			t.Errorf("%s: got %q, want %q", what, got, want)
		}
	}
}
