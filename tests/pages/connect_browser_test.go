package pages

import (
	"encoding/json"
	"html/template"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// connectSeen is what chromium/connect.mjs prints.
type connectSeen struct {
	Complaints []struct{ Step, Text, URL string }
	Pages      map[string]struct{ URL, Title, Text, Alert string }
	Looks      map[string]struct {
		Faults []string
		Named  []struct{ Role, Name string }
		Walk   struct {
			Count             int
			Unreached, Unseen []string
		}
		Overflow, Enlarged struct {
			Pixels   int
			Elements []string
		}
	}
	LogoWidth int // of the picture that was loaded
	Cookies   []struct {
		Name, Path, Domain, SameSite string
		Secure, HTTPOnly             bool
	}
}

// startBehindTLS starts a node behind a proxy that speaks TLS. It also returns the address
// that people use.
func startBehindTLS(t *testing.T) (g *rig.Node, public string) {
	t.Helper()
	var target atomic.Pointer[url.URL]
	proxy := httptest.NewTLSServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target.Load()) }})
	t.Cleanup(proxy.Close)
	g = rig.StartGrantd(t, "GRANTD_HTTP_PUBLIC_URL="+proxy.URL)
	base, err := url.Parse(g.URL)
	rig.MustDo(t, err)
	target.Store(base)
	return g, proxy.URL
}

// TestConnectLinksInABrowser opens links in a real browser without JavaScript, over TLS and
// behind a proxy, as in production.
func TestConnectLinksInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	g, public := startBehindTLS(t)
	logo := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "image/svg+xml")
		_, _ = w.Write([]byte(`<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"><circle cx="20" cy="20" r="18" fill="#e07a00"/></svg>`))
	}))
	t.Cleanup(logo.Close)
	product := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = w.Write([]byte("<title>product</title>back at the product"))
	}))
	t.Cleanup(product.Close)
	demo := strict.DemoClients()[0]
	demo.RedirectURIs = []string{public + "/callback"}
	provider, issuer := stricttest.Serve(t, strict.Options{Clients: []strict.Client{demo}})
	poster := httptest.NewServer(postsAnswers(issuer))
	t.Cleanup(poster.Close)

	integration := func(id string, settings map[string]any) {
		set := map[string]json.RawMessage{}
		for name, v := range map[string]any{"authorization_url": issuer + "/auth", "token_url": issuer + "/token", "issuer": issuer, "authorization_response_iss": true} {
			set[name], _ = json.Marshal(v)
		}
		for name, v := range settings {
			set[name], _ = json.Marshal(v)
		}
		g.Must(http.MethodPut, "/v1/integrations/"+id, wire.NewIntegration{
			Provider: wire.ProviderCustom, ClientID: demo.ID, ClientSecret: wire.Secret(demo.Secret.Reveal()), Scopes: []string{"openid", "api"},
			DisplayName: "Acme <CRM>", Branding: &wire.Branding{LogoURL: logo.URL + "/logo.svg", Color: "#ffcc00"}, ScopeDescriptions: map[string]string{"api": "Read your contacts"}, ReturnOrigins: []string{product.URL}, Settings: set,
		}, nil)
	}
	integration("crm", nil)
	integration("denying", map[string]any{"authorization_params": map[string]string{"login_hint": strict.DenyHint}})
	integration("posting", map[string]any{"authorization_url": poster.URL + "/auth"})
	integration("asking", map[string]any{"authorization_url": issuer + "/{page}", "url_variables": map[string]string{"page": ""}})
	monitors := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("X-Api-Key") == "narrow-key" {
			_, _ = w.Write([]byte(`{"rights":[]}`))
			return
		}
		keyedAPI().ServeHTTP(w, r)
	}))
	t.Cleanup(monitors.Close)
	values := map[string]json.RawMessage{}
	for name, v := range map[string]any{
		"name": "Monitors", "connect_by": "values", "api_base_url": monitors.URL + "/{org}", "api_credential": []string{"X-Api-Key: {api_key}", "X-App-Key: {app_key}"},
		"inputs":     []wire.Input{{Name: "api_key", Title: "API key", Secret: true, Example: "k-1"}, {Name: "app_key", Title: "Application key", Secret: true}, {Name: "org", Title: "Organisation"}},
		"inputs_url": monitors.URL + "/keys", "inputs_help": "Settings > Keys", "credential_scopes_field": "rights", "facts_request": map[string]any{"url": monitors.URL + "/{org}/me", "fields": map[string]string{"name": "org"}},
	} {
		values[name], _ = json.Marshal(v)
	}
	g.Must(http.MethodPut, "/v1/integrations/monitors", wire.NewIntegration{
		Provider: wire.ProviderCustom, DisplayName: "Acme <CRM>", ReturnOrigins: []string{product.URL}, Settings: values,
		Scopes: []string{"monitors_and_their_notifications:read"}, ScopeDescriptions: map[string]string{"monitors_and_their_notifications:read": "Read your monitors"},
	}, nil)
	link := func(account, integration, back string) string {
		var l wire.Link
		g.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Account: account, Integration: integration, ReturnURL: back}, &l)
		return l.URL.Reveal()
	}
	var seen connectSeen
	browser.Run(t, "connect.mjs", map[string]any{
		"executable": browser.Executable, "pictures": t.ArtifactDir(), "links": map[string]string{
			"looked": link("looked", "crm", ""), "looked2": link("looked2", "crm", ""), "plain": link("plain", "crm", ""), "returning": link("returning", "crm", product.URL+"/done?x=1"),
			"denying": link("denying", "denying", ""), "asking": link("asking", "asking", ""), "posting": link("posting", "posting", ""), "stolen": link("stolen", "posting", ""), "keys": link("keys", "monitors", product.URL+"/done"),
			"nothing": public + "/connect/" + strings.Repeat("A", 43),
		},
	}, &seen)
	seen.check(t, product.URL)
	for _, id := range []string{"plain", "looked2", "returning", "asking", "posting"} {
		var a wire.Account
		g.Must(http.MethodGet, "/v1/accounts/acme/"+id, nil, &a)
		if a.State != wire.StateActive || len(a.RequestedScopes) != 2 {
			t.Errorf("account %s: %+v", id, a)
		}
	}
	var a wire.Account
	g.Must(http.MethodGet, "/v1/accounts/acme/keys", nil, &a)
	if a.Type != wire.TypeValues || a.Variables["org"] != "acme" || a.DisplayName != "Acme Inc." {
		t.Errorf("the account with keys is %+v", a)
	}
	for _, id := range []string{"looked", "denying", "stolen"} {
		if err := g.Call(t.Context(), http.MethodGet, "/v1/accounts/acme/"+id, nil, nil); err == nil {
			t.Errorf("account %s exists", id)
		}
	}
	for _, v := range provider.Judge() {
		t.Errorf("the provider complains: %+v", v)
	}
}

// keyedAPI insists on two keys.
func keyedAPI() http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.Header.Get("X-Api-Key") != "good-key" || r.Header.Get("X-App-Key") != "app-key" || r.URL.Path != "/acme/me" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = w.Write([]byte(`{"org":"Acme Inc."}`))
	}
}

// postsAnswers is the provider's authorization page with response_mode form_post, for
// browsers without JavaScript. The person submits the answer.
func postsAnswers(issuer string) http.HandlerFunc {
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	form := template.Must(template.New("").Parse(`<title>provider</title><form method="post" action="{{.Action}}">{{range $n, $v := .Fields}}<input type="hidden" name="{{$n}}" value="{{index $v 0}}">{{end}}<button>send</button></form>`))
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/auth" { // the browser requests an icon
			http.NotFound(w, r)
			return
		}
		req, err := http.NewRequestWithContext(r.Context(), http.MethodGet, issuer+r.URL.String(), nil)
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		resp, err := client.Do(req)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer func() { _ = resp.Body.Close() }()
		to, err := resp.Location()
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_ = form.Execute(w, map[string]any{"Action": to.Scheme + "://" + to.Host + to.Path, "Fields": to.Query()})
	}
}

// check checks what the browser saw.
func (s connectSeen) check(t *testing.T, product string) {
	t.Helper()
	for page, want := range map[string]string{
		"consent": "Acme <CRM> wants to use your", "done": "is connected", "back": "is connected", "ended": "is connected", "returned": "back at the product",
		"denied": "Nothing was connected", "refused": "Please check what you entered", "variable": "is connected", "posted": "is connected",
		"translated": "Auf Englisch: Application key", "wrongKeys": "not accepted by Monitors", "keys": "back at the product", "held": "send", "stolen": "in the browser in which you started", "expired": "This link does not work",
	} {
		if !strings.Contains(s.Pages[page].Text, want) {
			t.Errorf("page %s reads %q, want %q in it", page, s.Pages[page].Text, want)
		}
	}
	if got := s.Pages["returned"].URL; got != product+"/done?account=acme%2Freturning&status=success&x=1" {
		t.Errorf("returned to %s", got)
	}
	if text := s.Pages["consent"].Text; !strings.Contains(text, "Read your contacts") || !strings.Contains(text, "openid") {
		t.Errorf("what is asked for is not on the page: %s", text)
	}
	for page, looks := range s.Looks {
		if len(looks.Faults) > 0 || len(looks.Walk.Unreached) > 0 || len(looks.Walk.Unseen) > 0 || looks.Overflow.Pixels > 0 || looks.Enlarged.Pixels > 0 {
			t.Errorf("page %s: %+v", page, looks)
		}
		for _, n := range looks.Named {
			if n.Name == "" {
				t.Errorf("page %s: a %s has no name", page, n.Role)
			}
		}
	}
	if s.LogoWidth != 80 {
		t.Errorf("the logo has %d pixels", s.LogoWidth)
	}
	if kept := s.Pages["wrongKeys"]; kept.Alert != "acme|" || !strings.Contains(kept.Text, "Settings > Keys") {
		t.Errorf("after a wrong key, the form has %q; the page reads %q", kept.Alert, kept.Text)
	}
	if len(s.Looks) != 5 {
		t.Errorf("looked at %d pages", len(s.Looks))
	}
	if len(s.Cookies) != 1 || s.Cookies[0].Name != "__Host-grantd-connect" || !s.Cookies[0].Secure || !s.Cookies[0].HTTPOnly || s.Cookies[0].SameSite != "Lax" || s.Cookies[0].Path != "/" {
		t.Errorf("cookies %+v", s.Cookies)
	}
	for _, c := range s.Complaints {
		if !strings.HasPrefix(c.Text, "Failed to load resource: the server responded with a status of 4") { // pages that explain an error
			t.Errorf("in %s the browser complains: %s (%s)", c.Step, c.Text, c.URL)
		}
	}
}
