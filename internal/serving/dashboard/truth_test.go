package dashboard_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

func TestOnePressHasOneTrueAuditEntry(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"url":"https://app.example/hooks","events":["*"]}`)
	p := w.SignIn(t, apitest.AdminKey)
	for _, c := range []struct{ path, tenant string }{
		{"/ui/accounts/acme/gh/refresh", "acme"}, {"/ui/webhooks/*/app/send", ""}, {"/ui/tenants/acme/offboard", "acme"},
	} {
		before := len(w.Audit.Recorded)
		rec := p.Post(c.path, "confirm", "acme")
		got := w.Audit.Recorded[before:]
		if rec.Code != http.StatusSeeOther || len(got) != 1 || slices.ContainsFunc(got, func(e audit.Entry) bool {
			return e.Tenant != c.tenant || wire.AuditAction(e.Request) != wire.ActionChange
		}) {
			t.Errorf("%s wrote %+v: %s", c.path, got, apitest.TextOf(rec))
		}
	}
	p.Sees("/ui/audit?tenant=acme", "Deleted a tenant", "without seeing its token")
}

func TestKeyFormThatIsSentTwiceMakesOneKey(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/keys/new", `name="nonce"`)
	before := len(w.Registry.Keys.All())
	for i, c := range []struct {
		nonce, ttl   string
		status, keys int
	}{{"a", "soon", 400, 0}, {"a", "1h", 200, 1}, {"a", "1h", 303, 1}, {"b", "1h", 200, 2}} {
		rec := p.Post("/ui/keys", "nonce", c.nonce, "ttl", c.ttl, "tenant", "acme", "permission", "tokens:read")
		if made := len(w.Registry.Keys.All()) - before; rec.Code != c.status || made != c.keys {
			t.Errorf("after form %d there are %d keys: %s", i, made, apitest.TextOf(rec))
		}
	}
}

func TestMissingMetadataAreNoRefusal(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	in, _ := w.Registry.Integrations.Integration("slack")
	if err := w.Registry.Integrations.MarkBroken(t.Context(), "slack", in.Version, "issuer: no route"); err != nil {
		t.Fatal(err)
	}
	p.Sees("/ui/integrations/slack", "no route", "Ask the issuer again")
	p.SeesNot("/ui/integrations/slack", "refuses")
	p.Post("/ui/integrations/slack/issuer")
	if in, _ := w.Registry.Integrations.Integration("slack"); in.Broken {
		t.Error("the integration is still misconfigured")
	}
}

func TestSearchIgnoresTheFinalFormOfALetter(t *testing.T) {
	w := apitest.NewWorld(t)
	w.NameTenants(t, "globex", "ΟΔΟΣ")
	w.Records[model.Ref{Tenant: "acme", ID: "sl"}].DisplayName = "ΟΔΟΣ 7"
	w.Key(t, access.Key{Name: "ΟΔΟΣ", Tenant: "acme", Permissions: []string{wire.PermTokensRead}})
	w.SignIn(t, apitest.AdminKey).Sees("/ui/search?q="+url.QueryEscape("οδος"), `"/ui/tenants/globex"`, `"/ui/accounts/acme/sl"`, `"/ui/keys?id=`)
}

func TestMenuLacksAnOverviewThatTheKeyMayNotSee(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, w.Key(t, access.Key{Tenant: "acme", Permissions: []string{wire.PermTokensRead}}))
	for path, proof := range map[string]string{"/ui/providers": "from documents", "/ui/providers/slack": "and an emulator"} {
		if !strings.Contains(p.Get(path).Body.String(), proof) {
			t.Errorf("%s does not say %q", path, proof)
		}
	}
	if page := p.Get("/ui/providers").Body.String(); strings.Contains(page, "Overview") || !strings.Contains(page, "Catalogue") {
		t.Errorf("the page is %.2000s", page)
	}
}
