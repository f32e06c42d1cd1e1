package pages

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// formUser uses the dashboard as a browser without JavaScript does.
type formUser struct {
	*rig.Node
	browser *httpbrowser.Browser
}

func useForms(g *rig.Node, key string) formUser {
	browser := httpbrowser.New(g.HTTP.Transport)
	_, err := browser.Post(g.T.Context(), g.URL+"/ui/signin", url.Values{"key": {key}, "next": {"/ui/providers/slack"}})
	rig.MustDo(g.T, err)
	return formUser{g, browser}
}

func (u formUser) open(path string) httpbrowser.Page {
	u.T.Helper()
	page, err := u.browser.Open(u.T.Context(), u.URL+path)
	rig.MustDo(u.T, err)
	return page
}

// submit sends the hidden fields of a page to an address, with pairs of names and values that a person has entered.
func (u formUser) submit(p httpbrowser.Page, action string, entered ...string) httpbrowser.Page {
	u.T.Helper()
	form := url.Values{}
	for _, shown := range p.Forms() {
		for name, values := range shown.Hidden() {
			form[name] = append(form[name], values...)
		}
	}
	for i := 0; i < len(entered); i += 2 {
		form.Add(entered[i], entered[i+1])
	}
	page, err := u.browser.Post(u.T.Context(), u.URL+action, form)
	rig.MustDo(u.T, err)
	return page
}

func (u formUser) wants(p httpbrowser.Page, texts ...string) {
	u.T.Helper()
	for _, text := range texts {
		if !strings.Contains(p.Body, text) {
			u.T.Fatalf("there is no %q in %s", text, p)
		}
	}
}

// results waits until a batch has finished, and returns the rows of its export by account id.
func (u formUser) results(batch httpbrowser.Page) map[string][]string {
	u.T.Helper()
	u.Eventually(func() error {
		if p := u.open(batch.URL.RequestURI()); !strings.Contains(p.Body, "Finished: ") || strings.Contains(p.Body, "data-live") {
			return fmt.Errorf("the batch has not finished: %s", p)
		}
		return nil
	})
	rows, err := csv.NewReader(strings.NewReader(u.open(batch.URL.RequestURI() + "/results.csv").Body)).ReadAll()
	rig.MustDo(u.T, err)
	byID := map[string][]string{}
	for _, row := range rows[1:] {
		byID[row[1]] = row[2:]
	}
	return byID
}

// TestOperatorsJobsWithoutAScript does the jobs whose results depend on real accounts, at one real node.
func TestOperatorsJobsWithoutAScript(t *testing.T) {
	t.Parallel()
	g := rig.StartGrantd(t)
	tokens := httptest.NewServer(http.HandlerFunc(rig.AnswerTokens))
	t.Cleanup(tokens.Close)
	address := wire.AppendString(nil, tokens.URL)
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "known", ClientSecret: "client-secret-of-the-test", Settings: map[string]json.RawMessage{"token_url": address, "authorization_url": address},
	}, nil)
	u := useForms(g, g.Key)
	u.disconnectsOnlyWhatWasConfirmed()
	u.makesLinksOnce()
	u.connectsInEveryWay()
	u.offboardsATenantWithLinks()
	u.setsUpALateIssuer()
}

func (u formUser) setsUpALateIssuer() {
	var runs atomic.Bool
	issuer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !runs.Load() {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"issuer":"http://%[1]s","authorization_endpoint":"http://%[1]s/authorize","token_endpoint":"http://%[1]s/token"}`, r.Host)
	}))
	defer issuer.Close()
	typed := []string{"id", "late", "tenant", "test", "issuer", issuer.URL, "client_id", "c", "secret", "secret-of-the-late-issuer", "send", "yes"}
	failed := u.submit(u.open("/ui/start?provider=custom"), "/ui/start", typed...)
	u.wants(failed, "no usable metadata", `action="/ui/start"`)
	u.wants(u.submit(failed, "/ui/integrations/late/issuer"), "still has no usable metadata")
	u.wants(u.submit(u.open("/ui/start?provider=custom"), "/ui/start", typed...), "There is an integration late already")
	runs.Store(true)
	u.submit(failed, "/ui/start", typed...)
	u.wants(u.open("/ui/integrations/late"), "Not tried yet")
}

func (u formUser) offboardsATenantWithLinks() {
	u.importGrant("parting", "crm", "4")
	batch := u.submit(u.open("/ui/accounts"), "/ui/bulk/links", "account", "parting/crm", "account", "staying/same")
	before := u.results(batch)
	const form = "/ui/tenants/parting/offboard"
	u.submit(u.open(form), form, "confirm", "parting")
	if after := u.results(batch); before["crm"][2] == "" || after["crm"][2] != "" || after["same"][2] == "" {
		u.T.Errorf("the links were %q, and are %q after the offboarding", before, after)
	}
	u.Eventually(func() error {
		if p := u.open("/ui/audit?tenant=parting"); !strings.Contains(p.Body, "Deleted a tenant") {
			return fmt.Errorf("the tenant's audit log lacks its deletion: %s", p)
		}
		return nil
	})
}

// importGrant gives an account of the integration crm a grant that no other account has.
func (u formUser) importGrant(tenant, id, token string) {
	u.T.Helper()
	seconds := int64(3600)
	u.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: tenant, ID: id, Integration: "crm", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret("access-" + id + token), RefreshToken: wire.Secret("refresh-" + id + token), ExpiresIn: &seconds,
	}}, nil)
}

func (u formUser) wantsStates(tenant string, want map[string]string) {
	u.T.Helper()
	for id, state := range want {
		var a wire.Account
		if u.Must(http.MethodGet, "/v1/accounts/"+tenant+"/"+id, nil, &a); a.State != state {
			u.T.Errorf("%s is %s, want %s", a.Name(), a.State, state)
		}
	}
}

func (u formUser) disconnectsOnlyWhatWasConfirmed() {
	for _, id := range []string{"same", "refreshed", "reconnected", "gone"} {
		u.importGrant("leaving", id, "1")
	}
	u.importGrant("staying", "same", "2")
	const action = "/ui/bulk/disconnect?tenant=leaving"
	asked := u.submit(u.open("/ui/accounts?tenant=leaving"), "/ui/bulk/disconnect?tenant=leaving", "all", "yes")
	u.wants(u.open(asked.URL.RequestURI()), "Disconnect 4 accounts?") // the browser can go back to it

	u.importGrant("leaving", "later", "1")
	u.Must(http.MethodPost, "/v1/accounts/leaving/refreshed/refresh", nil, nil)
	for _, id := range []string{"reconnected", "gone"} {
		u.Must(http.MethodDelete, "/v1/accounts/leaving/"+id+"?revoke=never", nil, nil)
	}
	u.importGrant("leaving", "reconnected", "2")

	batch := u.submit(asked, action)
	if got := u.results(batch); len(got) != 3 || got["same"][0] != "not_revoked" || got["refreshed"][0] != "not_revoked" || got["reconnected"][0] != "skipped" {
		u.T.Errorf("the results are %q", got)
	}
	u.wants(u.open(batch.URL.RequestURI()), "0 succeeded, 0 failed, 1 left alone, 2 disconnected but not revoked", "Not included: 1 account")
	u.wantsStates("leaving", map[string]string{"same": wire.StateDisconnected, "refreshed": wire.StateDisconnected, "reconnected": wire.StateActive, "later": wire.StateActive})

	u.importGrant("leaving", "same", "3")
	if again := u.submit(asked, action); again.URL.RequestURI() != batch.URL.RequestURI() {
		u.T.Errorf("the same form leads to %s, and not to its batch", again)
	}
	u.wantsStates("leaving", map[string]string{"same": wire.StateActive})
	u.wantsStates("staying", map[string]string{"same": wire.StateActive})
}

func (u formUser) makesLinksOnce() {
	list := u.open("/ui/accounts")
	ticked := []string{"account", "leaving/same", "account", "leaving/gone", "account", "leaving/none"}
	batch := u.submit(list, "/ui/bulk/links", ticked...)
	links := u.results(batch)
	if len(links) != 2 || !strings.Contains(links["same"][2], "/connect/") || links["same"][2] == links["gone"][2] {
		u.T.Fatalf("the links are %q", links)
	}
	if again := u.submit(list, "/ui/bulk/links", ticked...); again.URL.RequestURI() != batch.URL.RequestURI() {
		u.T.Errorf("the same form leads to %s, and not to its batch", again)
	}
	if other := useForms(u.Node, u.Key).open(batch.URL.RequestURI()); other.Status != http.StatusNotFound {
		u.T.Errorf("another session sees %s", other)
	}
	u.wants(u.open("/ui/bulk/links?tenant=leaving"), "You started such a batch", batch.URL.RequestURI())
	refreshed := u.results(u.submit(list, "/ui/bulk/refresh", ticked...))
	if refreshed["same"][0] != "succeeded" || refreshed["gone"][0] != "skipped" || !strings.Contains(refreshed["gone"][1], "make a link") {
		u.T.Errorf("the results of the refresh are %q", refreshed)
	}
	u.KillAndRestart()
	u.Eventually(func() error { // until the shards have leaders again
		if p := u.open("/ui/accounts"); !strings.Contains(p.Body, batch.URL.RequestURI()) {
			return fmt.Errorf("after a restart, the list does not lead to the batch: %s", p)
		}
		return nil
	})
	u.wants(u.open(batch.URL.RequestURI()), links["same"][2])
}

func (u formUser) connectsInEveryWay() {
	demo := strict.DemoClients()[0]
	_, issuer := stricttest.Serve(u.T, strict.Options{Clients: []strict.Client{demo}, AccessTTL: time.Hour})
	u.Must(http.MethodPut, "/v1/integrations/demo", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: demo.ID, ClientSecret: wire.Secret(demo.Secret.Reveal()), Settings: map[string]json.RawMessage{"issuer": wire.AppendString(nil, issuer)},
	}, nil)
	connect := func(integration, way string, entered ...string) httpbrowser.Page {
		return u.submit(u.open("/ui/connect?integration="+integration+"&way="+way), "/ui/connect", append(entered, "tenant", "acme", "id", way)...)
	}
	for _, tc := range []struct {
		integration, way, token string
		entered                 []string
	}{
		{"demo", wire.TypeClientCredentials, "strict_m_", nil},
		{"crm", wire.TypeOAuth2, "another-access-token", []string{"refresh_token", "of-another-system"}},
		{"crm", wire.TypeTokenExchange, "another-access-token", []string{"subject_token", "of-another-issuer", "subject_token_type", "urn:ietf:params:oauth:token-type:jwt"}},
		{"crm", wire.TypeAPIKey, "key-1", []string{"api_key", " key-1\n"}},
		{"crm", wire.TypeBasic, "pass word", []string{"username", "ada", "password", "pass word"}},
	} {
		stored := connect(tc.integration, tc.way, tc.entered...)
		u.wants(stored, "Show the token")
		u.wants(u.submit(stored, stored.URL.RequestURI()), `readonly value="`+tc.token)
		u.wants(connect(tc.integration, tc.way, tc.entered...), "exists already")
	}
	u.wants(connect("demo", "link", "send", "yes"), "/connect/", "/ui/connected?account=acme%2Flink")
	u.wants(u.open("/ui/connected?account=acme/link&status=success"), "not connected yet")

	code := connect("demo", "device")
	next := regexp.MustCompile(`href="(/ui/connected[^"]+)"`).FindStringSubmatch(code.Body)
	if next == nil || !strings.Contains(code.Body, issuer) {
		u.T.Fatalf("there is no device code: %s", code)
	}
	u.wants(u.open(html.UnescapeString(next[1])), "not connected yet")

	steps := u.submit(u.open("/ui/integrations/demo/check"), "/ui/integrations/demo/check", "account", "acme/client_credentials")
	u.wants(steps, "What the check will send", "Run the check")
	u.wants(u.submit(steps, "/ui/integrations/demo/check"), "What the check has sent", "Findings")
}
