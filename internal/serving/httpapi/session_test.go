package httpapi_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

const productPage = "https://app.example.com"

// session makes a session and returns its key.
func session(w *apitest.World, t *testing.T, key, spec string) string {
	t.Helper()
	rec := w.Call("POST", "/v1/sessions", key, spec)
	if rec.Code != http.StatusCreated {
		t.Fatalf("session %s: %d %s", spec, rec.Code, rec.Body)
	}
	return body(t, rec)["key"].(string)
}

// backend makes the API key of a product's backend.
func backend(w *apitest.World, t *testing.T, k access.Key) string {
	t.Helper()
	k.Permissions = []string{wire.PermAccountsRead, wire.PermLinksCreate}
	return w.Key(t, k)
}

func TestSessionSeesOnlyItsConnections(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Seed("acme", "old", "github")
	w.Records[model.Ref{Tenant: "acme", ID: "old"}].State = model.StateDisconnected
	all, github := backend(w, t, access.Key{Tenant: wire.All}), backend(w, t, access.Key{Tenant: wire.All, Integrations: []string{"github"}})
	account := backend(w, t, access.Key{Tenant: wire.All, Accounts: []model.Ref{{Tenant: "acme", ID: "sl"}, {Tenant: "globex", ID: "gh"}}})
	for _, c := range []struct{ name, key, spec, sees string }{
		{"all of a tenant", all, `{"tenant":"acme"}`, "gh sl"},
		{"one account", all, `{"tenant":"acme","accounts":["acme/sl"]}`, "sl"},
		{"one integration", all, `{"tenant":"acme","integrations":["github"]}`, "gh"},
		{"an API key for one integration", github, `{"tenant":"acme"}`, "gh"},
		{"an API key for one account", account, `{"tenant":"acme"}`, "sl"},
	} {
		t.Run(c.name, func(t *testing.T) {
			key := session(w, t, c.key, `{"page_url":"`+productPage+`",`+c.spec[1:])
			rec := w.Call("GET", "/v1/session/connections", key, "", "Origin", productPage)
			var seen []string
			for _, c := range body(t, rec)["connections"].([]any) {
				seen = append(seen, c.(map[string]any)["account"].(string))
			}
			if got := strings.Join(seen, " "); got != c.sees || strings.Contains(c.sees, "sl") != strings.Contains(rec.Body.String(), `"name":"Slack"`) || strings.Contains(rec.Body.String(), apitest.Canary) {
				t.Errorf("sees %q in %s, want %q", got, rec.Body, c.sees)
			}
			for _, id := range []string{"gh", "sl", "old", "none"} {
				rec := w.Call("POST", "/v1/session/links", key, `{"account":"`+id+`","confirms":true,"return_url":"`+productPage+`/"}`)
				if visible := slices.Contains(strings.Fields(c.sees), id); visible != (rec.Code == http.StatusCreated) || !visible && rec.Code != http.StatusNotFound {
					t.Errorf("link for %s: %d %s", id, rec.Code, rec.Body)
				}
			}
		})
	}
	for _, made := range w.Created {
		if made.Ref.Tenant != "acme" || made.ReturnURL != productPage+"/" || made.AllowOtherIdentity {
			t.Errorf("a session made the link %+v", made)
		}
	}
}

func TestSessionIsRefused(t *testing.T) {
	w := apitest.NewWorld(t)
	backend := backend(w, t, access.Key{Tenant: "acme", Integrations: []string{"github"}})
	var ids []string
	for i := range 60 {
		ids = append(ids, strings.Repeat("i", 100)+strconv.Itoa(i))
	}
	long := strings.Join(ids, `","`)
	for name, c := range map[string]struct {
		key, spec string
		code      wire.Code
	}{
		"without links:create": {apitest.AcmeKey, `{"tenant":"acme"}`, wire.CodeForbidden},
		"another tenant":       {backend, `{"tenant":"globex"}`, wire.CodeForbidden},
		"another integration":  {backend, `{"tenant":"acme","integrations":["slack"]}`, wire.CodeForbidden},
		"all tenants":          {apitest.AdminKey, `{"tenant":"*"}`, wire.CodeInvalidRequest},
		"no tenant":            {apitest.AdminKey, `{}`, wire.CodeInvalidRequest},
		"no accounts":          {apitest.AdminKey, `{"tenant":"acme","accounts":[]}`, wire.CodeInvalidRequest},
		"more than a day":      {apitest.AdminKey, `{"tenant":"acme","ttl":"25h"}`, wire.CodeInvalidRequest},
		"no origins":           {apitest.AdminKey, `{"tenant":"acme","origins":[]}`, wire.CodeInvalidRequest},
		"a page":               {apitest.AdminKey, `{"tenant":"acme","origins":["https://app.example.com/page"]}`, wire.CodeInvalidRequest},
		"rename":               {backend, `{"tenant":"acme","allow":["connect","rename"]}`, wire.CodeForbidden}, // without accounts:write
		"disconnect":           {backend, `{"tenant":"acme","allow":["disconnect"]}`, wire.CodeForbidden},
		"connect one account":  {apitest.AdminKey, `{"tenant":"acme","accounts":["acme/gh"],"allow":["connect"]}`, wire.CodeInvalidRequest},
		"unknown in allow":     {apitest.AdminKey, `{"tenant":"acme","allow":["read"]}`, wire.CodeInvalidRequest},
		"too long":             {apitest.AdminKey, `{"tenant":"acme","integrations":["` + long + `"]}`, wire.CodeInvalidRequest},
	} {
		if rec := w.Call("POST", "/v1/sessions", c.key, c.spec); codeOf(t, rec.Body.String()) != c.code {
			t.Errorf("%s: %d %s, want %s", name, rec.Code, rec.Body, c.code)
		}
	}
}

// TestSessionAllowsOnlyWhatItsBackendSaid also checks that no session reaches another tenant's
// accounts, or another integration's (I7).
func TestSessionAllowsOnlyWhatItsBackendSaid(t *testing.T) {
	for _, c := range []struct {
		spec string
		want string // the answers to the requests below
	}{
		{`{"tenant":"acme"}`, "403 403 403 403, 403 403 403 403"}, // as sessions were before they had allow
		{`{"tenant":"acme","allow":["connect"]}`, "200 201 403 403, 201 403 403 404"},
		{`{"tenant":"acme","allow":["rename"]}`, "403 403 200 403, 403 404 403 403"},
		{`{"tenant":"acme","allow":["disconnect"]}`, "403 403 403 204, 403 403 404 403"},
		{`{"tenant":"acme","integrations":["github"],"allow":["connect","disconnect","rename"]}`, "200 201 200 204, 404 404 404 404"},
		{`{"tenant":"acme","accounts":["acme/gh"],"allow":["disconnect","rename"]}`, "403 403 200 204, 403 404 404 403"},
	} {
		w := apitest.NewWorld(t)
		w.Seed("globex", "theirs", "github")
		if _, _, err := w.Registry.Integrations.PutIntegration(t.Context(), "broken", integration.Spec{Provider: catalog.Custom, ClientID: "c", Overrides: map[string]json.RawMessage{"token_url": json.RawMessage(`"https://idp.example/token"`)}}, model.Secret{}); err != nil {
			t.Fatal(err)
		}
		key := session(w, t, apitest.AdminKey, `{"confirm_url":"`+productPage+`",`+c.spec[1:])
		var got []string
		for _, r := range []struct{ method, path, body string }{
			{"GET", "/integrations", ""},
			{"POST", "/links", `{"integration":"github"}`},
			{"PATCH", "/connections/gh", `{"name":"Work"}`},
			{"DELETE", "/connections/gh", ""},

			{"POST", "/links", `{"integration":"slack"}`},
			{"PATCH", "/connections/theirs", `{"name":"Mine"}`},
			{"DELETE", "/connections/theirs", ""},
			{"POST", "/links", `{"integration":"none"}`},
		} {
			rec := w.Call(r.method, "/v1/session"+r.path, key, r.body, "Origin", productPage)
			if got = append(got, strconv.Itoa(rec.Code)); r.path == "/integrations" && rec.Code == http.StatusOK && strings.Contains(rec.Body.String(), "broken") {
				t.Errorf("an integration without a page to connect is offered: %s", rec.Body)
			}
		}
		if got := strings.Join(got[:4], " ") + ", " + strings.Join(got[4:], " "); got != c.want {
			t.Errorf("session %s: %s, want %s", c.spec, got, c.want)
		}
		if r := w.Records[model.Ref{Tenant: "globex", ID: "theirs"}]; r.State != model.StateActive || r.DisplayName != "" {
			t.Errorf("session %s changed the account of another tenant: %+v", c.spec, r.Account)
		}
		for _, made := range w.Created {
			if made.Ref.Tenant != "acme" || !strings.HasPrefix(made.Ref.ID, "acc_") || made.AllowOtherIdentity {
				t.Errorf("session %s made the link %+v", c.spec, made)
			}
		}
	}
}

// TestSessionKeyOpensOnlySessionRoutes also checks that only these routes answer pages of other
// origins.
func TestSessionKeyOpensOnlySessionRoutes(t *testing.T) {
	w := apitest.NewWorld(t)
	backend := backend(w, t, access.Key{Tenant: "acme"})
	key := session(w, t, backend, `{"tenant":"acme","origins":["`+productPage+`"]}`)
	const allow = "Access-Control-Allow-Origin"
	for _, c := range []struct {
		method, path, key, origin string
		status                    int
		open                      bool
	}{
		{"GET", "/v1/session/connections", key, productPage, 200, true},
		{"GET", "/v1/session/connections", key, "https://other.example.com", 403, true},
		{"GET", "/v1/session/connections", backend, productPage, 401, true},
		{"GET", "/v1/session/connections", key + "A", productPage, 401, true},
		{"OPTIONS", "/v1/session/connections", "", productPage, 204, true},
		{"OPTIONS", "/v1/session/links", "", productPage, 204, true},
		{"OPTIONS", "/v1/session/connections/gh", "", productPage, 204, true},
		{"GET", "/connections.js", "", productPage, 200, true},
		{"GET", "/v1/session/connections", "gs_" + w.SignIn(t, apitest.AdminKey).Cookie.Value, productPage, 401, true},
		{"GET", "/v1/accounts", key, productPage, 401, false},
		{"GET", apitest.AcmeGitHub + "/token", key, productPage, 401, false},
		{"POST", "/v1/sessions", key, productPage, 401, false},
		{"OPTIONS", "/v1/accounts", "", productPage, 405, false},
		{"OPTIONS", "/v1/sessions", "", productPage, 405, false},
	} {
		rec := w.Call(c.method, c.path, c.key, "", "Origin", c.origin)
		if rec.Code != c.status || (rec.Header().Get(allow) == "*") != c.open || rec.Header().Get("Access-Control-Allow-Credentials") != "" {
			t.Errorf("%s %s from %s: %d %v, want %d", c.method, c.path, c.origin, rec.Code, rec.Header(), c.status)
		}
	}
	if rec := w.Call("GET", "/ui/accounts", "", "", "Accept", apitest.AsBrowser, "Cookie", "grantd-session="+strings.TrimPrefix(key, "gs_")); !strings.Contains(rec.Body.String(), "/ui/signin") || strings.Contains(rec.Body.String(), "/ui/signout") {
		t.Errorf("the session opens the dashboard: %s", rec.Body)
	}
	id := strings.Split(backend, "_")[1]
	if rec := w.Call("DELETE", "/v1/keys/"+id, apitest.AdminKey, ""); rec.Code != http.StatusNoContent {
		t.Fatalf("delete the API key: %d %s", rec.Code, rec.Body)
	}
	if rec := w.Call("GET", "/v1/session/connections", key, ""); rec.Code != http.StatusUnauthorized {
		t.Errorf("the session outlives its API key: %d %s", rec.Code, rec.Body)
	}
}

func TestSessionEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := apitest.NewWorld(t)
		short := backend(w, t, access.Key{Tenant: "acme", ExpiresAt: time.Now().Add(5 * time.Minute)})
		for _, c := range []struct {
			key, spec string
			life      time.Duration
		}{
			{short, `{"tenant":"acme","ttl":"24h"}`, 5 * time.Minute}, // with its API key
			{apitest.AdminKey, `{"tenant":"acme"}`, 15 * time.Minute},
			{apitest.AdminKey, `{"tenant":"acme","ttl":"1m"}`, time.Minute},
		} {
			made := body(t, w.Call("POST", "/v1/sessions", c.key, c.spec))
			key, ends := made["key"].(string), time.Now().Add(c.life).UTC().Format(time.RFC3339)
			if made["expires_at"] != ends {
				t.Errorf("session %s ends at %v, want %s", c.spec, made["expires_at"], ends)
			}
			time.Sleep(c.life - 2*time.Second)
			before := w.Call("GET", "/v1/session/connections", key, "").Code
			time.Sleep(2 * time.Second)
			if after := w.Call("GET", "/v1/session/connections", key, "").Code; before != http.StatusOK || after != http.StatusUnauthorized {
				t.Errorf("session %s: %d before %v, then %d", c.spec, before, c.life, after)
			}
		}
	})
}

// TestSessionHasItsOwnRate checks that a page cannot use up the requests of the product.
func TestSessionHasItsOwnRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // no time passes between the requests
		w := apitest.NewWorld(t)
		w.Rates = access.NewRates(20, 0)
		w.Handler = w.New(prometheus.NewRegistry())
		backend := backend(w, t, access.Key{Tenant: "acme"})
		key := session(w, t, backend, `{"tenant":"acme"}`)
		served := 0
		for range 40 {
			if w.Call("GET", "/v1/session/connections", key, "").Code == http.StatusOK {
				served++
			}
		}
		if rec := w.Call("GET", "/v1/accounts", backend, ""); served != 10 || rec.Code != http.StatusOK {
			t.Errorf("%d requests of the session were served; then the API key got %d", served, rec.Code)
		}
	})
}

// Beside a node of release 0.3, earlier releases have made sessions that name their tenant at the top.
func TestSessionWithItsTenantAtTheTopStillOpens(t *testing.T) {
	w := apitest.NewWorld(t)
	kind := apikeys.SealedKind{Prefix: "gs_", Field: model.FieldCustomerSession}
	var content map[string]any
	if !w.Registry.Keys.OpenKey(t.Context(), kind, session(w, t, backend(w, t, access.Key{Tenant: wire.All}), `{"tenant":"acme"}`), &content) {
		t.Fatal("the session cannot be opened")
	}
	delete(content, "guarded")
	content["tenant"] = "acme"
	key, err := w.Registry.Keys.SealKey(t.Context(), kind, content)
	if err != nil {
		t.Fatal(err)
	}
	if rec := w.Call("GET", "/v1/session/connections", key.Reveal(), ""); rec.Code != http.StatusOK {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}

func TestSessionSeesOnlyTheNamesOfAProfile(t *testing.T) {
	w := apitest.NewWorld(t)
	rec := w.Records[model.Ref{Tenant: "acme", ID: "gh"}]
	err := w.Registry.Profiles.Seal(t.Context(), &rec.Account, model.Profile{
		Holder:        model.Holder{ID: "U1", Name: "Ada", Email: "ada@acme.example"},
		Organisations: []model.Organisation{{ID: "T1", Name: "Acme", APIURL: "https://api.example/T1", Removed: true}},
	})
	if err != nil {
		t.Fatal(err)
	}
	const (
		holder        = `"holder":{"name":"Ada","email":"ada@acme.example"},`
		organisations = `"organisations":[{"id":"T1","name":"Acme","removed":true}]`
	)
	for spec, want := range map[string]string{
		`{"tenant":"acme"}`:              `"name":"GitHub (OAuth app)",` + holder + organisations,
		`{"tenant":"acme","user":"bob"}`: `"name":"GitHub (OAuth app)",` + organisations, // a shared account
	} {
		got := w.Call("GET", "/v1/session/connections", session(w, t, apitest.AdminKey, spec), "").Body.String()
		if !strings.Contains(got, want) {
			t.Errorf("the session %s sees %s, want %s in it", spec, got, want)
		}
	}
}

// The component compares these fields before it continues an action with a renewed session.
func TestConnectionsNameWhoseSessionItIs(t *testing.T) {
	w := apitest.NewWorld(t)
	for spec, user := range map[string]string{`{"tenant":"acme"}`: "", `{"tenant":"acme","user":"bob"}`: "bob"} {
		list := answerAs[wire.ConnectionList](t, w.Call("GET", "/v1/session/connections", session(w, t, apitest.AdminKey, spec), ""), http.StatusOK)
		if list.Tenant != "acme" || list.User != user {
			t.Errorf("the list of the session %s is for %q and %q", spec, list.Tenant, list.User)
		}
	}
}
