package dashboard_test

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

var (
	requiredSetting = regexp.MustCompile(`<input name="(\w+\.\w+|redirect_uri_name)"[^>]* required`)
	inputField      = regexp.MustCompile(`<input[^>]* name="([^"]+)"(?:[^>]* value="([^"]*)")?[^>]*>`)
	textareaField   = regexp.MustCompile(`(?s)<textarea name="([^"]+)"[^>]*>(.*?)</textarea>`)
)

// filledIn returns the names and values of the fields on a page, as a browser sends them after a person
// has changed some. changes are pairs of a name and a value, and apply only to fields that the page has.
func filledIn(page string, changes ...string) (fields []string) {
	_, page, _ = strings.Cut(page, "<main")
	for _, found := range slices.Concat(inputField.FindAllStringSubmatch(page, -1), textareaField.FindAllStringSubmatch(page, -1)) {
		if strings.Contains(found[0], `type="checkbox"`) && !strings.Contains(found[0], " checked") {
			continue
		}
		name, value := found[1], html.UnescapeString(found[2])
		for change := range slices.Chunk(changes, 2) {
			if change[0] == name {
				value = change[1]
			}
		}
		fields = append(fields, name, value)
	}
	return fields
}

func TestEditingChangesOnlyWhatWasTyped(t *testing.T) {
	w := apitest.NewWorld(t)
	const api, page = "/v1/integrations/crm", "/ui/integrations/crm/edit"
	if rec := w.Call("PUT", api, apitest.AdminKey, `{"provider":"github","client_id":"c","client_secret":"s","scopes":["repo","read:org"],"display_name":"Acme <b>",
		"scope_descriptions":{"repo":"Code"},"return_origins":["https://app.example"],"authorization_params":{"a":"b&c"}}`); rec.Code != 201 {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	stored := func() string {
		return regexp.MustCompile(`"updated_at":"[^"]+"`).ReplaceAllString(w.Call("GET", api, apitest.AdminKey, "").Body.String(), "")
	}
	p, before := w.SignIn(t, apitest.AdminKey), stored()
	form := p.Get(page).Body.String()
	for _, wrong := range [][]string{{"settings", "{"}, {"settings", "[]"}, {"settings", `{"client_id":"x"}`}, {"settings", `{"tokn_url":"x"}`}, {"return_origins", "ftp://x/y"}} {
		if rec := p.Post(page, filledIn(form, wrong...)...); rec.Code != 400 || !strings.Contains(html.UnescapeString(rec.Body.String()), wrong[1]) {
			t.Errorf("%q: %s", wrong, apitest.TextOf(rec))
		}
	}
	if rec := p.Post(page, filledIn(form)...); rec.Code != 303 || stored() != before {
		t.Errorf("saving without a change makes\n%s\nof\n%s\n%s", stored(), before, apitest.TextOf(rec))
	}
	form = p.Get(page).Body.String()
	p.Post(page, filledIn(form, "scopes", "repo\r\ngist")...)
	want := strings.Replace(before, "read:org", "gist", 1)
	if stored() != want {
		t.Errorf("the integration is\n%s\nwant\n%s", stored(), want)
	}
	if rec := p.Post(page, filledIn(form, "client_id", "other")...); rec.Code != 409 || stored() != want {
		t.Errorf("an outdated form: %s", apitest.TextOf(rec))
	}
}

func TestOperatorEntersASigningSecret(t *testing.T) {
	w := apitest.NewWorld(t)
	const page = "/ui/integrations/slack/edit"
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees(page, "New signing secret", "None is stored")
	for _, typed := range []string{apitest.Canary, ""} { // An empty field keeps the secret.
		p.Post(page, filledIn(p.Get(page).Body.String(), "signing_secret", typed)...)
		in, _ := w.Registry.Integrations.Integration("slack")
		if secrets, err := w.Registry.Integrations.Secrets(t.Context(), in); err != nil || secrets.Signing.Reveal() != apitest.Canary {
			t.Errorf("the secret is not stored after typing %q: %v", typed, err)
		}
	}
	p.Sees("/ui/integrations/slack", "Signing secret")
	if strings.Contains(p.Get(page).Body.String(), apitest.Canary) {
		t.Error("the form shows the secret")
	}
}

func TestOperatorPausesAndResumesAnIntegration(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Call("PUT", "/v1/integrations/books", apitest.AdminKey, `{"provider":"github","client_id":"c","refresh_token_idle_seconds":5184000}`)
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/integrations/books/pause", "provider_unavailable", "has not been used for 60 days")
	p.Post("/ui/integrations/books/pause", "reason", "We are <moving>")
	p.Sees("/ui/integrations/books", "Paused", "We are &lt;moving&gt;", "/books/resume")
	p.Post("/ui/integrations/books/resume")
	if in, _ := w.Registry.Integrations.Integration("books"); in.Pause.On() {
		t.Error("the integration is still paused")
	}
}

func TestCorrectionsOfACheckAreSavedOnlyAfterAReview(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	found := p.Post("/ui/integrations/github/check", "account", "acme/gh", "step", wire.StepRefresh).Body.String()
	if !strings.Contains(found, "1 difference from") {
		t.Fatalf("the findings: %s", found)
	}
	review := p.Post("/ui/integrations/github/correct", filledIn(found)...).Body.String()
	if in, _ := w.Registry.Integrations.Integration("github"); len(in.Overrides) > 0 {
		t.Fatalf("before the review, the settings are %s", in.Overrides)
	}
	p.Post("/ui/integrations/github/edit", filledIn(review)...)
	if in, _ := w.Registry.Integrations.Integration("github"); string(in.Overrides["refresh_rotation"]) != `"rotating"` {
		t.Errorf("after the review, the settings are %s", in.Overrides)
	}
}

func TestJobsAreOnlyForThoseWhoMay(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, w.Key(t, access.Key{Tenant: wire.All, Permissions: []string{wire.PermAccountsRead}}))
	p.Get("/ui/accounts")
	p.SeesNot("/ui/integrations/github", "/edit", "/pause", "/check", "/ui/connect", "/ui/bulk")
	p.SeesNot("/ui/accounts", "/ui/bulk", "/ui/connect")
	for _, path := range []string{
		"/ui/integrations/github/edit", "/ui/integrations/github/pause", "/ui/integrations/github/check", "/ui/integrations/github/release",
		"/ui/webhooks/new", "/ui/bulk/links", "/ui/bulk/refresh", "/ui/bulk/disconnect", "/ui/connect?integration=github",
	} {
		form := []string{"integration", "github", "tenant", "acme", "id", "new", "account", "acme/gh", "sure", "yes"}
		if get, post := p.Get(path), p.Post(path, form...); get.Code != 403 || post.Code != 403 || !strings.Contains(post.Body.String(), "permission") {
			t.Errorf("%s: %d, and its form %s", path, get.Code, apitest.TextOf(post))
		}
	}
}

func TestManyIntegrationsCanAllBeReached(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/accounts", `<select name="integration">`)
	for i := range 101 {
		w.Call("PUT", fmt.Sprintf("/v1/integrations/z%03d", i), apitest.AdminKey, `{"provider":"github","client_id":"c"}`)
	}
	p.SeesNot("/ui/integrations", "z100")
	p.Sees(linkOn(p, "/ui/integrations", "Next page"), "z100", "First page")
	p.Sees("/ui/accounts?integration=z100", `<input name="integration" value="z100"`, "<option>z000</option>")
}

func TestOperatorSetsUpACustomersOwnIntegration(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/integrations", `href="/ui/start"`)
	p.Sees("/ui/start", "/ui/start?provider=github", "/ui/start?provider=slack")
	p.Sees("/ui/start?search=xero", "/ui/start?provider=xero")
	rec := p.Post("/ui/start", "provider", "salesforce", "id", "crm~acme", "tenant", "acme", "client_id", "c1", "secret", "s", "scopes", "api")
	if in, ok := w.Registry.Integrations.Integration("crm~acme"); !ok || in.ClientID != "c1" || rec.Code != 303 {
		t.Errorf("the integration is %+v after %s", in, apitest.TextOf(rec))
	}
}

func TestSetUpRecordsWhenTheSecretExpires(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	form := p.Get("/ui/start?provider=github").Body.String()
	setUp := func(id, day string) string {
		typed := filledIn(form, "id", id, "client_id", "c1", "secret", "s", "client_secret_expires_on", day)
		return p.Post("/ui/start", typed...).Body.String()
	}
	for id, day := range map[string]string{"expiring": "2099-06-30", "lasting": ""} {
		setUp(id, day)
		if in, ok := w.Registry.Integrations.Integration(id); !ok || in.ClientSecretExpiresOn != day {
			t.Errorf("the integration %s is %+v, want the day %q", id, in, day)
		}
	}

	page := setUp("mistyped", "30.6.2099")
	_, saved := w.Registry.Integrations.Integration("mistyped")
	if saved || !strings.Contains(page, `value="30.6.2099"`) || !strings.Contains(page, "Write a day such as") {
		t.Errorf("saved is %v after %s", saved, page)
	}
}

func TestANewSecretGetsItsOwnExpiry(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	const page = "/ui/integrations/code"
	saved := p.Post("/ui/start", "provider", "github", "id", "code", "tenant", "acme", "client_id", "c1", "secret", "s", "client_secret_expires_on", "2020-01-01")
	if got := noticesOn(saved.Body.String(), warningNotice); !strings.Contains(got, "expired on 2020-01-01") {
		t.Errorf("a day in the past gets the warnings %q", got)
	}
	p.Sees(page, "expiry on 2020-01-01")

	refused := p.Post(page+"/secret", "secret", "s2", "client_secret_expires_on", "30.6.2099").Body.String()
	if !strings.Contains(refused, `value="30.6.2099"`) || !strings.Contains(refused, "Write a day such as") {
		t.Errorf("a mistyped day gives %s", refused)
	}
	p.Post(page+"/secret", "secret", "s2", "client_secret_expires_on", "2099-06-30")
	p.Sees(page, "expiry on 2099-06-30")
	p.Post(page+"/secret", "secret", "s3")
	p.SeesNot(page, "expiry on")
}

// TestEveryProviderCanBeSetUp with the fields that its form has, so that a link can be made.
func TestEveryProviderCanBeSetUp(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	for _, entry := range w.Registry.Integrations.Providers() {
		if entry.ID == wire.ProviderCustom {
			continue
		}
		form := p.Get("/ui/start?provider=" + url.QueryEscape(entry.ID)).Body.String()
		typed := []string{"id", "new", "client_id", "AKIAIOSFODNN7EXAMPLE", "secret", "the-secret", "scopes", "read", "client_key", wire.GenerateKey + ":ES256"}
		for _, required := range requiredSetting.FindAllStringSubmatch(form, -1) {
			typed = append(typed, required[1], "acme")
		}
		rec := p.Post("/ui/start", filledIn(form, typed...)...)
		if strings.Contains(rec.Body.String(), "Continue anyway") {
			rec = p.Post("/ui/connect", "integration", "new", "tenant", "test", "id", "new")
		}
		in, ok := w.Registry.Integrations.Integration("new")
		if !ok {
			t.Errorf("%s: %s", entry.ID, regexp.MustCompile(`(role="alert"|class="fault"[^>]*)>[^<]*`).FindAllString(rec.Body.String(), -1))
			continue
		}
		if hasPage := entry.AuthorizationURL != "" || !entry.ConnectBy.IsConsentOnly(); hasPage && (rec.Code != 303 || !connect.CanConnect(in) || consentrules.UnmetRequirement(&in.Entry, true) != nil) {
			t.Errorf("%s: no link can be made: %d", entry.ID, rec.Code)
		} else if !hasPage && !strings.Contains(rec.Body.String(), `action="/ui/connect"`) && rec.Code != 303 {
			t.Errorf("%s: no way to connect is offered: %s", entry.ID, apitest.TextOf(rec))
		}
		if rec := w.Call("DELETE", "/v1/integrations/new", apitest.AdminKey, ""); rec.Code/100 != 2 {
			t.Fatalf("%d %s", rec.Code, rec.Body)
		}
	}
}

func TestPagesShowTheNotesOfAnEntry(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	w.Call("PUT", "/v1/integrations/shop", apitest.AdminKey, `{"provider":"etsy","client_id":"id"}`)
	for _, page := range []string{"/ui/providers/etsy", "/ui/start?provider=etsy", "/ui/integrations/shop"} {
		p.Sees(page, "The proxy adds the header x-api-key.")
	}
	p.SeesNot("/ui/start?provider=custom", "Notes on this provider")
}

func TestPagesOfIntegrationsReadOnlyWhatTheyShow(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	paths := []string{"/ui/connect", "/ui/integrations"}
	added := 0
	allocationsWith := func(integrations int) (all []float64) {
		for ; added < integrations; added++ {
			w.Call("PUT", fmt.Sprintf("/v1/integrations/crm~t%03d", added), apitest.AdminKey, `{"provider":"github","client_id":"c"}`)
		}
		for _, path := range paths {
			all = append(all, testing.AllocsPerRun(3, func() { p.Get(path) }))
		}
		return all
	}
	p.SeesNot("/ui/connect", `<input name="tenant"`, "Next page")
	few := allocationsWith(100)
	many := allocationsWith(400)
	for i, path := range paths {
		if many[i] > 1.4*few[i] {
			t.Errorf("%s makes %.0f allocations with 100 integrations, and %.0f with 400", path, few[i], many[i])
		}
	}
	p.Sees("/ui/connect", `<input name="tenant"`)
	p.Sees(linkOn(p, "/ui/connect", "Next page"), "crm~t150", "First page")
	p.Sees("/ui/connect?tenant=t399", "crm~t399", "<b>github</b>")
}
