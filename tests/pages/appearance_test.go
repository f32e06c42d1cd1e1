package pages

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func TestAllPagesOfALinkHaveItsLanguageAndBrand(t *testing.T) {
	t.Parallel()
	g := rig.StartGrantd(t)
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		io.WriteString(w, `{"access_token":"a","refresh_token":"r","token_type":"Bearer","expires_in":3600}`)
	}))
	t.Cleanup(provider.Close)
	endpoint := wire.AppendString(nil, provider.URL+"/oauth")
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "c", ClientSecret: "the-secret", DisplayName: "Acme", Branding: &wire.Branding{Color: "#123456"},
		Settings: map[string]json.RawMessage{"authorization_url": endpoint, "token_url": endpoint},
	}, nil)
	newLink := func(language string) (link wire.Link) {
		g.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Integration: "crm", Language: language}, &link)
		return link
	}
	own, other := httpbrowser.New(nil), httpbrowser.New(nil)
	other.Jar = nil
	link := newLink("de_AT").URL.Reveal()
	startFlow := func() (state string) {
		res, err := own.Post(t.Context(), link, nil)
		if err != nil {
			t.Fatal(err)
		}
		return url.QueryEscape(res.URL.Query().Get("state"))
	}
	cancelled := newLink("ja")
	g.Must(http.MethodDelete, "/v1/links/"+cancelled.ID, nil, nil)
	callback := g.URL + "/callback?state="
	_, record, _ := strings.Cut(startFlow(), ".")

	for _, page := range []struct {
		name     string
		browser  *httpbrowser.Browser
		url      string
		status   int
		language string
		branded  bool
	}{
		{"consent", own, link, 200, "de", true},
		{"denied", own, callback + startFlow() + "&error=access_denied", 200, "de", true},
		{"two codes", own, callback + startFlow() + "&code=c&code=d", 400, "de", true},
		{"other browser", other, callback + startFlow() + "&code=c", 403, "de", true},
		{"connected", own, callback + startFlow() + "&code=c", 200, "de", true},
		{"used", other, link, 410, "de", true},
		{"cancelled", own, cancelled.URL.Reveal(), 410, "ja", true},
		{"no language", own, newLink("").URL.Reveal(), 200, "fr", true},
		{"language without texts", own, newLink("ko").URL.Reveal(), 200, "fr", true},
		{"unknown link", own, link + "x", 404, "fr", false},
		{"unknown state of a used link", other, callback + record + "." + record, 410, "fr", false},
		{"unknown state", own, callback + record + "." + strings.TrimPrefix(newLink("de").ID, "ln_"), 400, "fr", false},
	} {
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, page.url, nil)
		req.Header = http.Header{"Accept": {"text/html"}, "Accept-Language": {"fr"}}
		res, err := page.browser.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		language := res.Header.Get("Content-Language")
		named, coloured := strings.Contains(res.Body, ">Acme<"), strings.Contains(res.Body, "#123456")
		if res.Status != page.status || language != page.language || named != page.branded || coloured != page.branded {
			t.Errorf("%s: status %d, language %s, name %v, colour %v", page.name, res.Status, language, named, coloured)
		}
	}

	err := g.Call(t.Context(), http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Integration: "crm", Language: "Plattdeutsch"}, nil)
	if err == nil || !strings.Contains(err.Error(), "language") {
		t.Errorf("a language that is no tag: %v", err)
	}
}
