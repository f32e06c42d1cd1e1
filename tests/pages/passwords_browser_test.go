package pages

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestFormsWithAPasswordManager uses that of Chromium, with a login that is saved for the
// origin of all pages. It runs without TLS, because the tests have no certificate that Chromium trusts.
func TestFormsWithAPasswordManager(t *testing.T) {
	t.Parallel()
	browser := chromium.FindComplete(t)
	g := rig.StartGrantd(t)
	api := httptest.NewServer(keyedAPI())
	t.Cleanup(api.Close)

	// The last two inputs of each form are sent as the two keys.
	link := func(id string, inputs ...wire.Input) string {
		first, second := inputs[max(len(inputs)-2, 0)].Name, inputs[len(inputs)-1].Name
		settings := map[string]json.RawMessage{}
		for name, v := range map[string]any{
			"connect_by": "values", "inputs": inputs, "api_base_url": api.URL, "api_credential": []string{"X-Api-Key: {" + first + "}", "X-App-Key: {" + second + "}"},
			"facts_request": map[string]any{"url": api.URL + "/acme/me", "fields": map[string]string{"name": "org"}},
		} {
			settings[name], _ = json.Marshal(v)
		}
		g.Must(http.MethodPut, "/v1/integrations/"+id, wire.NewIntegration{Provider: wire.ProviderCustom, Settings: settings}, nil)
		var l wire.Link
		g.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Account: id, Integration: id}, &l)
		return l.URL.Reveal()
	}
	key, appKey := wire.Input{Name: "api_key", Title: "API key", Secret: true}, wire.Input{Name: "app_key", Title: "Application key", Secret: true}
	password := wire.Input{Name: "password", Title: "Password", Secret: true}
	links := map[string]string{
		"one key":             link("one", key),
		"two keys":            link("two", key, appKey),
		"site and key":        link("site", wire.Input{Name: "site", Title: "Site"}, key),
		"user and password":   link("user", wire.Input{Name: "username", Title: "User name"}, password),
		"email and password":  link("email", wire.Input{Name: "email", Title: "Email address"}, password),
		"a new integration":   g.URL + "/ui/start?provider=salesforce",
		"a new client secret": g.URL + "/ui/integrations/one",
	}
	var seen struct {
		Filled           map[string][]string
		Pasted, Scripted string
	}
	browser.Run(t, "passwords.mjs", map[string]any{
		"executable": browser.Executable, "profile": t.TempDir(), "links": links,
		"signIn":   map[string]any{"link": g.URL + "/ui/", "values": map[string]string{"key": g.Key}},
		"pasted":   map[string]any{"link": links["two keys"], "values": map[string]string{"api_key": "good-key", "app_key": "app-key"}},
		"scripted": map[string]any{"link": links["user and password"], "values": map[string]string{"username": "good-key", "password": "app-key"}},
	}, &seen)
	for form := range links {
		if filled, opened := seen.Filled[form]; !opened || len(filled) > 0 {
			t.Errorf("the form with %s (opened: %t) has %q filled in unasked", form, opened, filled)
		}
	}
	for way, heading := range map[string]string{"pasted": seen.Pasted, "set by a script": seen.Scripted} {
		if !strings.Contains(heading, "is connected") {
			t.Errorf("values that were %s lead to %q", way, heading)
		}
	}
}
