package dashboard_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func settingOf(t *testing.T, w *apitest.World, id, name string) string {
	t.Helper()
	var fields map[string]json.RawMessage
	if rec := w.Call("GET", "/v1/integrations/"+id, apitest.AdminKey, ""); rec.Code != http.StatusOK || json.Unmarshal(rec.Body.Bytes(), &fields) != nil {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	return string(fields[name])
}

func TestAPIWithKeysIsSetUpInAForm(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	page := linkOn(p, "/ui/start", "<b>An API with keys")
	valid := []string{"id", "ledger", "api_base_url", "https://api.ledger.example/v1/", "api_credential", "X-Api-Key: {api_key}", "check_path", "/me"}
	for field, value := range map[string]string{"api_base_url": "", "api_credential": "X-Api-Key", "check_path": "https://elsewhere.example/me"} {
		refused := formIn(p, p.Get(page), "/ui/start").send(append(slices.Clone(valid), field, value)...)
		wantsPage(t, refused, http.StatusBadRequest, `id="fault-`+field+`"`, `value="ledger"`)
	}
	if rec := formIn(p, p.Get(page), "/ui/start").send(valid...); rec.Code >= http.StatusBadRequest {
		t.Fatal(apitest.TextOf(rec))
	}
	for name, want := range map[string]string{
		"connect_by": `"values"`, "name": `"ledger"`, "api_credential": `"X-Api-Key: {api_key}"`,
		"facts_request": `{"fields":{},"url":"https://api.ledger.example/v1/me"}`,
	} {
		if got := settingOf(t, w, "ledger", name); got != want {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
	p.Sees("/ui/integrations/ledger", "Accounts connect by a key or a password", "when a person connects")
}

func TestAnotherOAuthServerGetsTheAddressOfItsAPI(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	form := formIn(p, p.Get("/ui/start?provider=custom"), "/ui/start")
	if !form.values.Has("api_base_url") {
		t.Errorf("the form has only %q", form.values)
	}
	refused := form.send("id", "crm", "client_id", "c", "secret", "s", "authorization_url", "https://crm.example/authorize", "token_url", "https://crm.example/token", "api_base_url", "crm example")
	wantsPage(t, refused, http.StatusBadRequest, `id="fault-api_base_url"`)
	formIn(p, refused, "/ui/start").send("api_base_url", "https://api.crm.example")
	if got := settingOf(t, w, "crm", "api_base_url"); got != `"https://api.crm.example"` {
		t.Errorf("api_base_url is %s", got)
	}
}
