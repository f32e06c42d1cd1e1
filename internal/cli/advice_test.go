package cli

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

// adviceWorld is a real node whose provider has refused all accounts of the tenant acme.
type adviceWorld struct {
	refusedWorld
	api      *client.Client
	browser  *httpbrowser.Browser // is signed in to the dashboard
	url, key string
}

func newAdviceWorld(t *testing.T, workedBefore bool, accounts []string) *adviceWorld {
	var works atomic.Bool
	works.Store(workedBefore)
	provider := httptest.NewServer(http.HandlerFunc(func(to http.ResponseWriter, _ *http.Request) {
		if works.Load() {
			_, _ = io.WriteString(to, `{"access_token":"the-access-token","token_type":"Bearer","expires_in":3600}`)
			return
		}
		clitest.Reply(to, http.StatusBadRequest, map[string]string{"error": "invalid_grant"})
	}))
	t.Cleanup(provider.Close)
	d := startDev(t, t.TempDir())
	t.Cleanup(func() { d.stop() })
	addr, _ := d.addresses()
	w := &adviceWorld{url: "http://" + addr, key: d.key}
	w.t, w.environ = t, []string{envvar.Key + "=" + d.key, envvar.Addr + "=" + addr}
	w.browser = httpbrowser.New(nil)
	_, err := w.browser.Post(t.Context(), w.url+"/ui/signin", url.Values{"key": {d.key}})
	w.must(err)
	w.api, err = client.New(w.url, wire.Secret(d.key), client.Options{})
	w.must(err)
	at := wire.AppendString(nil, provider.URL)
	_, err = w.api.PutIntegration(t.Context(), "crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "client", ClientSecret: "client-secret",
		Settings: map[string]json.RawMessage{"token_url": at, "authorization_url": at, "api_base_url": at},
	})
	w.must(err)
	for _, id := range accounts {
		grant := wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: wire.Secret("the-refresh-token-of-" + id)}
		_, err = w.api.CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: id, Integration: "crm", Credentials: grant})
		w.must(err)
		if _, err := w.api.Token(t.Context(), "acme/"+id, 0); workedBefore {
			w.must(err)
		}
	}
	works.Store(false)
	for _, id := range accounts {
		w.await(func() bool {
			_, err := w.api.Refresh(t.Context(), "acme/"+id, nil)
			return client.CodeOf(err) == wire.CodeNeedsReauth
		})
	}
	return w
}

func (w *adviceWorld) await(done func() bool) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), time.Minute)
	defer cancel()
	w.must(command.Follow(ctx, 100*time.Millisecond, time.Second, func() (bool, error) { return done(), nil }))
}

// ask returns what a command prints, or the body of the answer to "METHOD PATH".
func (w *adviceWorld) ask(surface string) string {
	method, path, _ := strings.Cut(surface, " ")
	key, body, accept := w.key, "", "*/*"
	switch {
	case method == "grantd":
		got := grantd.Run(w.environ, "", strings.Fields(path)...)
		return got.Stdout + got.Stderr
	case method == "MCP":
		body = `{"jsonrpc":"2.0","id":1,"method":"` + path + `","params":{"name":"search"}}`
		method, path, accept = http.MethodPost, "/v1/proxy/acme/a", "application/json, text/event-stream"
	case strings.HasPrefix(path, "/v1/session/"):
		session, err := w.api.CreateSession(w.t.Context(), wire.NewSession{Tenant: "acme"})
		w.must(err)
		key = session.Key.Reveal()
	}
	req, err := http.NewRequestWithContext(w.t.Context(), method, w.url+path, strings.NewReader(body))
	w.must(err)
	req.Header = http.Header{"Authorization": {"Bearer " + key}, "Accept": {accept}, "Content-Type": {"application/json"}}
	page, err := w.browser.Do(req)
	w.must(err)
	return page.Body
}

func TestAllSurfacesGiveOneAdvice(t *testing.T) {
	t.Parallel()
	const field, advice = `"incident":`, "no need to reconnect yet, but a customer may"
	// A surface says waits if the account is in an incident, and otherwise if it is not.
	surfaces := []struct{ name, waits, otherwise string }{
		{"GET /v1/accounts/acme/a", field, ""},
		{"GET /v1/accounts", field, ""},
		{"GET /v1/accounts/acme/a/token", field, "connect link"},
		{"POST /v1/accounts/acme/a/refresh", advice, "connect link"},
		{"GET /v1/proxy/acme/a/things", field, "connect link"},
		{"GET /v1/integrations/crm", field, ""},
		{"GET /v1/session/connections", field, ""},
		{"MCP tools/list", advice, "how the user can connect"},
		{"MCP tools/call", advice, "Ask the user"},
		{"MCP tools/call", field, ""},
		{"MCP resources/list", field, "connect link"},
		{"GET /ui/", advice, ""},
		{"GET /ui/accounts", advice, ""},
		{"GET /ui/accounts/acme/a", advice, "must authorise again"},
		{"GET /ui/accounts/acme/a", "<button>Make reconnect link", `class="main">Make reconnect link`},
		{"GET /ui/tenants/acme", advice, `main" href="/ui/bulk/links`},
		{"GET /ui/integrations/crm", advice, `main" href="/ui/bulk/links`},
		{"GET /ui/bulk/links?state=needs_reauth", advice, ""},
		{"grantd status", advice, ""},
		{"grantd token acme/a", advice, "connect link"},
		{"grantd accounts show acme/a", advice, ""},
		{"grantd accounts list", advice, ""},
		{"grantd retry acme/a", advice, ""},
	}
	for name, c := range map[string]struct {
		accounts            []string
		workedBefore, waits bool
	}{
		"refused together": {accounts: []string{"a", "b"}, workedBefore: true, waits: true},
		"refused alone":    {accounts: []string{"a"}, workedBefore: true},
		"imported dead":    {accounts: []string{"a", "b"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newAdviceWorld(t, c.workedBefore, c.accounts)
			if len(c.accounts) > 1 { // Only a retry shows that a silent incident has opened.
				w.await(func() bool {
					seen := w.ask("GET /v1/accounts/acme/a") + w.ask("grantd accounts history acme/a") + w.ask("grantd accounts history acme/b")
					return strings.Contains(seen, field) || strings.Contains(seen, "retry_scheduled")
				})
			}
			for _, s := range surfaces {
				got := w.ask(s.name)
				if strings.Contains(got, s.waits) != c.waits {
					t.Errorf("%s: want %q in it: %t\n%s", s.name, s.waits, c.waits, got)
				}
				if s.otherwise != "" && strings.Contains(got, s.otherwise) == c.waits {
					t.Errorf("%s: want %q in it: %t\n%s", s.name, s.otherwise, !c.waits, got)
				}
			}
		})
	}
}
