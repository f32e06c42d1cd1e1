package pages

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// startSuccessiveConsents starts a provider at which each consent is another person's. It revokes grants, and its API fails.
func startSuccessiveConsents(t *testing.T) (address string) {
	var consents atomic.Int32
	mux := http.NewServeMux()
	mux.HandleFunc("/authorize", func(w http.ResponseWriter, r *http.Request) {
		answer := url.Values{"state": {r.FormValue("state")}, "code": {fmt.Sprint("person-", consents.Add(1))}}
		http.Redirect(w, r, r.FormValue("redirect_uri")+"?"+answer.Encode(), http.StatusSeeOther)
	})
	mux.HandleFunc("/token", func(w http.ResponseWriter, r *http.Request) {
		person := r.FormValue("code") + strings.TrimPrefix(r.FormValue("refresh_token"), "refresh-")
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"access_token":"access-%s","refresh_token":"refresh-%[1]s","token_type":"Bearer","expires_in":3600,"user":"%[1]s"}`, person)
	})
	mux.HandleFunc("/revoke", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusOK) })
	mux.HandleFunc("/api/", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusInternalServerError) })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL
}

// fillWithRevocable adds the integration crm, which can revoke, and files, which cannot, with some accounts.
func fillWithRevocable(g *rig.Node, provider string) {
	for id, entry := range map[string]map[string]string{
		"crm":   {"name": "Acme CRM", "revocation_url": provider + "/revoke", "api_base_url": provider + "/api", "subject_field": "user"},
		"files": {"name": "File Store", "grants_page_url": "https://files.example/settings/applications/authorised-by-you"},
	} {
		entry["id"], entry["authorization_url"], entry["token_url"] = id, provider+"/authorize", provider+"/token"
		g.Must(http.MethodPut, "/v1/providers/"+id, entry, nil)
		g.Must(http.MethodPut, "/v1/integrations/"+id, wire.NewIntegration{Provider: id, ClientID: id, ClientSecret: "client-secret-of-the-test"}, nil)
	}
	for _, a := range []wire.NewAccount{
		{Tenant: "acme", ID: "drive", Integration: "files", User: "ann"},
		{Tenant: "globex", ID: "single", Integration: "files"},
		{Tenant: "initech", ID: "drive", Integration: "files"},
	} {
		token := wire.Secret(a.Tenant + a.ID)
		a.Credentials = wire.Credentials{Type: wire.TypeOAuth2, AccessToken: "access-" + token, RefreshToken: "refresh-" + token, ExpiresIn: new(int64(3600))}
		g.Must(http.MethodPost, "/v1/accounts", a, nil)
	}
}

// TestResultsInABrowser ends each job less than well. No page may be green, and each must say what is left to do.
func TestResultsInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	const removeApp = "https://files.example/settings/applications"
	want := map[string][]string{
		"overview":   {"mail: The last attempt to connect failed", "must approve"},
		"attempts":   {"needs approval", "An administrator of the customer must approve your app.", "may have opened the link and left"},
		"check":      {"The check is incomplete", "API call, API call after refresh"},
		"disconnect": {"Its credentials are destroyed", "File Store", removeApp},
		"batch":      {"1 disconnected but not revoked", "File Store", removeApp},
		"takeover":   {"Another person has taken over 1 account", "sales"},
		"deletion":   {"Deleted, but grants may still work", "Acme CRM", "File Store", removeApp},
		"receipt":    {"Offboarding of ann"},
	}
	unwanted := map[string]string{"attempts": "declined", "batch": "Acme CRM", "takeover": "drive"}
	for name, isPhone := range map[string]bool{"desktop": false, "phone": true} {
		t.Run(name, func(t *testing.T) {
			g, _ := startBlocked(t, "error=access_denied&error_description=AADSTS90094%3A+Ask+an+administrator.")
			fillWithRevocable(g, startSuccessiveConsents(t))
			links := map[string]string{}
			for name, n := range map[string]wire.NewLink{
				"blocked":   {Tenant: "acme", Account: "inbox", Integration: "mail"},
				"left":      {Tenant: "acme", Account: "archive", Integration: "files"},
				"leaver":    {Tenant: "acme", Account: "sales", Integration: "crm", User: "ann"},
				"revocable": {Tenant: "initech", Account: "sales", Integration: "crm"},
			} {
				var link wire.Link
				g.Must(http.MethodPost, "/v1/links", n, &link)
				links[name] = link.URL.Reveal()
			}
			public, _, _ := strings.Cut(links["left"], "/connect/")
			var seen struct {
				Pages map[string]struct {
					Text    string
					IsGreen bool
				}
				Faults []string
			}
			browser.Run(t, "results.mjs", map[string]any{
				"executable": browser.Executable, "url": public, "key": g.Key, "phone": isPhone, "pictures": t.ArtifactDir(), "links": links,
			}, &seen)
			for step, texts := range want {
				page := seen.Pages[step]
				for _, text := range texts {
					if !strings.Contains(page.Text, text) {
						t.Errorf("%s: there is no %q in %s", step, text, page.Text)
					}
				}
				if text, ok := unwanted[step]; page.IsGreen || ok && strings.Contains(page.Text, text) {
					t.Errorf("%s is green or has %q: %+v", step, text, page)
				}
			}
			if len(seen.Faults) > 0 {
				t.Errorf("faults: %q", seen.Faults)
			}
		})
	}
}
