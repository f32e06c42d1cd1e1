package pages

import (
	"encoding/json"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// startWithUsers starts a node with the integration crm, a disabled webhook, and twelve users of the tenant acme.
func startWithUsers(t *testing.T, provider string) *rig.Node {
	g := rig.StartGrantd(t)
	address := wire.AppendString(nil, provider+"/token")
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "known", ClientSecret: "client-secret-of-the-test", Scopes: []string{"read"},
		Settings: map[string]json.RawMessage{"token_url": address, "authorization_url": address},
	}, nil)
	g.Must(http.MethodPut, "/v1/webhooks/app", wire.NewWebhook{URL: provider + "/hook", Events: []string{"link:denied"}, Enabled: new(false)}, nil)
	for i := 1; i <= 12; i++ {
		id := fmt.Sprintf("user-%02d", i)
		g.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: id, User: id, DisplayName: "Mailbox", Integration: "crm", Credentials: wire.Credentials{
			Type: wire.TypeOAuth2, AccessToken: wire.Secret("access-" + id), RefreshToken: wire.Secret("refresh-" + id), ExpiresIn: new(int64(3600)),
		}}, nil)
	}
	return g
}

func TestNoJobEndsInADeadEndInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	routes := http.NewServeMux()
	routes.HandleFunc("/token", rig.AnswerTokens)
	routes.HandleFunc("/me", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("X-Api-Key") != "the-key-of-the-customer" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		fmt.Fprint(w, "{}")
	})
	provider := httptest.NewServer(routes)
	t.Cleanup(provider.Close)
	for name, viewport := range map[string]map[string]int{"desktop": {"width": 1440, "height": 900}, "phone": {"width": 360, "height": 740}} {
		t.Run(name, func(t *testing.T) {
			g := startWithUsers(t, provider.URL)
			pictures := ""
			if flag.Lookup("test.artifacts").Value.String() == "true" {
				pictures = t.ArtifactDir()
			}
			var seen dashboardSeen
			browser.Run(t, "deadends.mjs", map[string]any{
				"url": g.URL, "executable": browser.Executable, "key": g.Key, "pictures": pictures, "viewport": viewport, "api": provider.URL,
			}, &seen)
			for page, texts := range map[string][]string{
				"conflict":  {"Nothing was saved", "“theirs”"},
				"merged":    {"The integration is saved", "mine", "write"},
				"resumed":   {"The pause has ended"},
				"webhook":   {"It has missed any events"},
				"offboard":  {"user-12"},
				"namesakes": {"acme/user-01", "acme/user-12"},
				"audit":     {"Imported an account", "UTC+09:00"},
				"in use":    {"Disconnect them first"},
				"deleted":   {"The integration is deleted"},
				"eventTime": {"UTC"},
				"focus":     {"Accounts by integration"},
			} {
				for _, text := range texts {
					if !strings.Contains(seen.Texts[page], text) {
						t.Errorf("%s lacks %q:\n%s", page, text, seen.Texts[page])
					}
				}
			}
			if strings.Contains(seen.Texts["reloaded"], "The pause has ended") || len(seen.Complaints) > 0 {
				t.Errorf("after a reload, the page says %q; the scripts have thrown %+v", seen.Texts["reloaded"], seen.Complaints)
			}
			seen.checkLooks(t, 10)
		})
	}
}
