package pages

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func TestALinkSaysWhatItsScopesAllow(t *testing.T) {
	t.Parallel()
	const google = "https://www.googleapis.com/auth/"
	g := rig.StartGrantd(t)
	g.Must(http.MethodPut, "/v1/integrations/mail", wire.NewIntegration{
		Provider: "google", ClientID: "1-a.apps.googleusercontent.com", ClientSecret: "the-secret",
		Scopes:            []string{google + "gmail.readonly", google + "contacts", google + "unheard.of"},
		ScopeDescriptions: map[string]string{google + "contacts": "Keep your address book in step"},
	}, nil)
	for language, described := range map[string]string{"en": "Read email and email settings.", "de": "E-Mails und E-Mail-Einstellungen lesen."} {
		var link wire.Link
		g.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Integration: "mail", Language: language}, &link)
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, link.URL.Reveal(), nil)
		req.Header.Set("Accept", "text/html")
		res, err := http.DefaultTransport.RoundTrip(req) // A client would follow a redirect to the real provider.
		if err != nil {
			t.Fatal(err)
		}
		page, err := io.ReadAll(res.Body)
		res.Body.Close()
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{
			"<li>" + described + "</li>",
			"<li>Keep your address book in step</li>",
			"<li><code>" + google + "unheard.of</code></li>",
			`<code class="name">` + google + "gmail.readonly</code>",
		} {
			if !strings.Contains(string(page), want) {
				t.Errorf("the page in %s lacks %s:\n%s", language, want, page)
			}
		}
	}
}
