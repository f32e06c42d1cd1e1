package pages

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"html/template"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync"
	"testing"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestComponentOutcomesInABrowser wants the same messages and events in a popup and on a phone, with and without the
// back/forward cache. Each step is the component's message, and the events since the previous step.
func TestComponentOutcomesInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.FindComplete(t) // The headless shell has no back/forward cache.
	const denied = "Not connected yet. Access was denied. Start again here. []"
	want := map[string]string{
		"left":              "Not connected yet. []",
		"denied":            denied,
		"allowed after all": "CRM: Connected [change active]",
		"provider fails":    "Not connected yet. This does not work at the moment. Try again in a few minutes. []",
		"unknown code":      "Not connected yet. If this happens again, ask support. Error code: odd_code []",
		"withheld":          "CRM: Connected, but some permissions are missing. [change active contacts.write]",
		"reloaded":          "Missing permissions: contacts.write []",
		"completed":         "CRM: Connected [change active]",

		"renewed rename":     "CRM, Sales: Renamed [expired]",
		"renewed connect":    "CRM: Connected [expired, change active]",
		"renewed disconnect": "CRM, Sales: Disconnected [expired, change disconnected]",
		"failed rename":      "Rename: CRM, Twin: This does not work at the moment. []",
		"other tenant":       "This does not work at the moment. [expired]",
		"not renewed":        "The session has expired. Reload the page. Reload [expired]",
		"late renewal":       "CRM, Late: Renamed",
		"idle":               "The session has expired. Reload the page. Reload [expired]",
		"offline":            "This does not work at the moment. []",
	}
	for name, device := range map[string]struct{ phone, cache bool }{
		"popup": {}, "phone": {phone: true}, "phone-cached": {phone: true, cache: true},
	} {
		t.Run(name, func(t *testing.T) {
			node, product := startRenewingApp(t)
			var seen struct {
				Steps    map[string]string
				Faults   []string
				Restored bool
			}
			browser.Run(t, "outcomes.mjs", map[string]any{
				"executable": browser.Executable, "product": product, "phone": device.phone, "cache": device.cache, "pictures": t.ArtifactDir(),
			}, &seen)
			for step, text := range want {
				if got := seen.Steps[step]; got != text {
					t.Errorf("%s: got %q, want %q", step, got, text)
				}
			}
			if len(seen.Faults) > 0 || seen.Restored != device.cache {
				t.Errorf("faults %q; restored from the cache: %v", seen.Faults, seen.Restored)
			}
			var other wire.Account
			node.Must(http.MethodGet, "/v1/accounts/globex/twin", nil, &other)
			if other.State != wire.StateActive {
				t.Errorf("the other tenant's account is %s", other.State)
			}
		})
	}
}

// renewingPage has the manual's handler of grantd-expired, unless the script has changed renewal. The tab's storage
// collects the events of all its pages.
var renewingPage = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en"><meta name="viewport" content="width=device-width"><title>Product</title>
<script type="module" src="{{.Node}}/connections.js"></script>
<style>body { font-family: system-ui, sans-serif }</style>
<script>
const record = (...words) => { sessionStorage.events = JSON.stringify([...JSON.parse(sessionStorage.events ?? '[]'), words.join(' ')]) }
addEventListener('grantd-change', ({ detail }) => record('change', detail.state, ...detail.missing_scopes ?? []))
addEventListener('pageshow', ({ persisted }) => { if (persisted) sessionStorage.restored = true })
renewal = '/session'
addEventListener('grantd-expired', async ({ target }) => {
  record('expired')
  if (!renewal) return
  const answer = await fetch(renewal, { method: 'POST' })
  target.setAttribute('session', await answer.text())
})
</script>
<main><h1>Settings</h1><grantd-connections session="{{.Key}}"></grantd-connections></main></html>`))

// consentPage lets the person decide. Each code is the scope that it grants.
var consentPage = template.Must(template.New("").Parse(`<!doctype html><title>Provider</title>
{{range $name, $to := .}}<p><a href="{{$to}}">{{$name}}</a>{{end}}`))

func serveConsent(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/token" {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(map[string]string{"access_token": rand.Text(), "token_type": "Bearer", "scope": r.FormValue("code")})
		return
	}
	back := r.FormValue("redirect_uri") + "?state=" + url.QueryEscape(r.FormValue("state"))
	_ = consentPage.Execute(w, map[string]string{
		"Allow":        back + "&code=" + url.QueryEscape(r.FormValue("scope")),
		"Only reading": back + "&code=contacts.read",
		"Deny":         back + "&error=access_denied",
		"Fail":         back + "&error=server_error",
		"Fail oddly":   back + "&error=odd_code",
	})
}

// sessionMaker makes each session with an API key of its own, so that it can end them all without a wait.
type sessionMaker struct {
	node *rig.Node

	mu   sync.Mutex
	keys []string
}

// make makes a session for the tenant in the query, by default acme.
func (m *sessionMaker) make(r *http.Request) string {
	tenant := cmp.Or(r.FormValue("tenant"), "acme")
	var key wire.CreatedKey
	m.call(m.node, r, http.MethodPost, "/v1/keys", wire.NewKey{
		Tenant: tenant, Permissions: []string{wire.PermAccountsRead, wire.PermAccountsWrite, wire.PermLinksCreate},
	}, &key)
	backend := *m.node
	backend.Key = key.Secret.Reveal()
	var session wire.Session
	m.call(&backend, r, http.MethodPost, "/v1/sessions", wire.NewSession{
		Tenant: tenant, PageURL: "http://" + r.Host + "/", Allow: []string{wire.AllowConnect, wire.AllowRename, wire.AllowDisconnect},
	}, &session)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.keys = append(m.keys, key.ID)
	return session.Key.Reveal()
}

func (m *sessionMaker) expire(_ http.ResponseWriter, r *http.Request) {
	m.mu.Lock()
	keys := m.keys
	m.keys = nil
	m.mu.Unlock()
	for _, id := range keys {
		m.call(m.node, r, http.MethodDelete, "/v1/keys/"+id, nil, nil)
	}
}

func (m *sessionMaker) call(as *rig.Node, r *http.Request, method, path string, in, out any) {
	if err := as.Call(context.WithoutCancel(r.Context()), method, path, in, out); err != nil {
		m.node.T.Error(err)
	}
}

// startRenewingApp starts an application with the component. POST /expire ends all its sessions. Two tenants have an
// account with the id twin.
func startRenewingApp(t *testing.T) (node *rig.Node, product string) {
	t.Helper()
	node, public := startBehindTLS(t)
	provider := httptest.NewServer(http.HandlerFunc(serveConsent))
	t.Cleanup(provider.Close)
	mux := http.NewServeMux()
	app := httptest.NewServer(mux)
	t.Cleanup(app.Close)
	node.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "app", ClientSecret: "secret", Scopes: []string{"contacts.read", "contacts.write"}, ReturnOrigins: []string{app.URL},
		Settings: map[string]json.RawMessage{
			"name":              json.RawMessage(`"CRM"`),
			"authorization_url": wire.AppendString(nil, provider.URL+"/authorize"),
			"token_url":         wire.AppendString(nil, provider.URL+"/token"),
		},
	}, nil)
	for _, tenant := range []string{"acme", "globex"} {
		node.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: tenant, ID: "twin", DisplayName: "Twin", Integration: "crm", Credentials: wire.Credentials{
			Type: wire.TypeOAuth2, AccessToken: wire.Secret("token-of-" + tenant),
		}}, nil)
	}
	sessions := &sessionMaker{node: node}
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		_ = renewingPage.Execute(w, map[string]string{"Node": public, "Key": sessions.make(r)})
	})
	mux.HandleFunc("POST /session", func(w http.ResponseWriter, r *http.Request) { _, _ = fmt.Fprint(w, sessions.make(r)) })
	mux.HandleFunc("POST /expire", sessions.expire)
	return node, app.URL
}
