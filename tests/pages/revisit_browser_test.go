package pages

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// companyBooks is a provider whose codes and tokens are the ids of companies. It checks a key only after /release.
func companyBooks() http.Handler {
	released := make(chan struct{})
	release := sync.OnceFunc(func() { close(released) })
	mux := http.NewServeMux()
	mux.HandleFunc("/release", func(http.ResponseWriter, *http.Request) { release() })
	mux.HandleFunc("/confirm", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("/authorize", func(w http.ResponseWriter, r *http.Request) {
		back := r.FormValue("redirect_uri") + "?state=" + url.QueryEscape(r.FormValue("state"))
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprintf(w, `<a href="%[1]s&error=access_denied">Deny</a> <a href="%[1]s&code=a">Allow a</a> <a href="%[1]s&code=b">Allow b</a>`, back)
	})
	mux.HandleFunc("/token", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"access_token":%[1]q,"refresh_token":%[1]q,"token_type":"Bearer","expires_in":86400}`, r.FormValue("code"))
	})
	mux.HandleFunc("/me", func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("slow") != "" {
			select {
			case <-released:
			case <-r.Context().Done():
			}
		}
		company := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"sub":"ann","companies":[{"id":%[1]q,"name":"Company %[1]s"}]}`, company)
	})
	return mux
}

func TestPeopleComeBackToALinksPagesInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	g := rig.StartGrantd(t)
	books := httptest.NewServer(companyBooks())
	t.Cleanup(books.Close)
	integrate := func(id string, n wire.NewIntegration, settings string) {
		n.Provider, n.ReturnOrigins = wire.ProviderCustom, []string{books.URL}
		rig.MustDo(t, json.Unmarshal([]byte(strings.ReplaceAll(settings, "BOOKS", books.URL)), &n.Settings))
		g.Must(http.MethodPut, "/v1/integrations/"+id, n, nil)
	}
	integrate("books", wire.NewIntegration{ClientID: "app", ClientSecret: "the-secret"}, `{
		"name": "Books", "authorization_url": "BOOKS/authorize", "token_url": "BOOKS/token", "holder_id": "request.sub",
		"organisation_id": "element.id", "organisation_name": "element.name",
		"facts_request": {"url": "BOOKS/me", "list_path": "companies", "fields": {"company": "id"}}}`)
	integrate("keys", wire.NewIntegration{}, `{
		"name": "Ledger", "connect_by": "values", "inputs": [{"name": "api_key", "title": "API key", "secret": true}], "api_base_url": "BOOKS",
		"facts_request": {"url": "BOOKS/me?slow=1", "fields": {"person": "sub"}}}`)
	link := func(n wire.NewLink) string {
		var l wire.Link
		n.Tenant = "acme"
		g.Must(http.MethodPost, "/v1/links", n, &l)
		return l.URL.Reveal()
	}
	links := map[string]string{
		"consent": link(wire.NewLink{Integration: "books", Account: "new"}), "release": books.URL + "/release",
		"key": link(wire.NewLink{Integration: "keys", Account: "key", ConfirmURL: books.URL + "/confirm"}),
	}
	earlier := httpbrowser.New(nil)
	consent, err := earlier.Open(t.Context(), link(wire.NewLink{Integration: "books", Account: "old"}))
	rig.MustDo(t, err)
	_, err = earlier.Open(t.Context(), g.URL+"/callback?code=a&state="+consent.URL.Query().Get("state"))
	rig.MustDo(t, err)
	links["reconnect"] = link(wire.NewLink{Integration: "books", Account: "old"})

	var seen struct {
		Pages   map[string]string
		Defects []string
	}
	browser.Run(t, "revisit.mjs", map[string]any{"executable": browser.Executable, "pictures": t.ArtifactDir(), "links": links}, &seen)
	for page, want := range map[string]string{
		"denied": "Nothing was connected", "backTwice": "is connected", "secondTab": "Company a", "otherBrowser": "used already",
		"otherCompany": "changed nothing", "rightCompany": "is connected", "unconfirmed": "One more step", "returned": seen.Pages["doubleTap"],
	} {
		if !strings.Contains(seen.Pages[page], want) {
			t.Errorf("page %s reads %q, want %q in it", page, seen.Pages[page], want)
		}
	}
	if len(seen.Defects) > 0 {
		t.Errorf("%q", seen.Defects)
	}
	confirmation, err := url.Parse(seen.Pages["doubleTap"])
	rig.MustDo(t, err)
	g.Must(http.MethodPost, "/v1/links:confirm", wire.LinkConfirmation{Code: wire.Secret(confirmation.Query().Get("code")), Tenant: "acme"}, nil)
}
