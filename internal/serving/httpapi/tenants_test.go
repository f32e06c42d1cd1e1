package httpapi_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// tenants follows a list to its end, and describes each tenant.
func tenants(w *apitest.World, t *testing.T, key, query string) string {
	t.Helper()
	var all []string
	for cursor := ""; ; {
		rec := w.Call("GET", "/v1/tenants?cursor="+cursor+"&"+query, key, "")
		var list wire.TenantList
		if err := json.Unmarshal(rec.Body.Bytes(), &list); err != nil || rec.Code != http.StatusOK {
			t.Fatalf("%s: %d %s", query, rec.Code, rec.Body)
		}
		for _, tenant := range list.Tenants {
			text := tenant.ID
			if tenant.Accounts != nil {
				text += fmt.Sprint(*tenant.Accounts)
			}
			all = append(all, text)
		}
		if cursor = list.NextCursor; cursor == "" {
			if list.Total != len(all) {
				t.Errorf("%s: the total is %d, and the pages have %q", query, list.Total, all)
			}
			return strings.Join(all, " ")
		}
	}
}

func TestTenantsAreListedWithinTheKeysScope(t *testing.T) {
	w := apitest.NewWorld(t)
	w.NameTenants(t, "acme", "Acme Corp", "globex", "Müller & Söhne", "_org|7", "株式会社サンプル")
	oneIntegration := w.Key(t, access.Key{Tenant: wire.All, Integrations: []string{"slack"}, Permissions: []string{wire.PermAdmin}})
	for _, c := range []struct{ key, query, want string }{
		{apitest.AdminKey, "", "_org|7 acme globex"},
		{apitest.AdminKey, "limit=1", "_org|7 acme globex"},
		{apitest.AdminKey, "search=" + url.QueryEscape(" MÜLLER "), "globex"},
		{apitest.AdminKey, "search=" + url.QueryEscape("サンプル"), "_org|7"},
		{apitest.AdminKey, "limit=1&search=O", "_org|7 acme globex"},
		{apitest.AdminKey, "limit=1&ids=globex,nobody,acme", "acme globex"},
		{apitest.AdminKey, "search=GLOB", "globex"},
		{apitest.AdminKey, "ids=globex,nobody,acme,acme", "acme globex"},
		{apitest.AdminKey, "count=true", "_org|7{0 0 false} acme{2 0 false} globex{1 0 false}"},
		{apitest.AdminKey, "count=true&ids=acme,globex", "acme{2 0 false} globex{1 0 false}"},
		{apitest.AcmeKey, "", "acme"},
		{apitest.AcmeKey, "search=globex", ""},
		{apitest.AcmeKey, "ids=globex,acme", "acme"},
		{apitest.GithubKey, "count=true", "acme{1 0 false}"},
		{oneIntegration, "", ""},
		{oneIntegration, "ids=globex", ""},
		{apitest.BoundKey, "", ""},
	} {
		if got := tenants(w, t, c.key, c.query); got != c.want {
			t.Errorf("%q with the key %.12s: %q, want %q", c.query, c.key, got, c.want)
		}
	}
}

func TestLargeTenantDoesNotHideTheCountsOfTheNext(t *testing.T) {
	w := apitest.NewWorld(t)
	w.NameTenants(t, "acme", "Acme", "big", "Big", "globex", "Globex")
	for i := range 1200 {
		w.Seed("big", fmt.Sprint(i), "github")
	}
	w.Records[model.Ref{Tenant: "globex", ID: "gh"}].State = model.StateNeedsReauth
	want := regexp.MustCompile(`^acme\{2 0 false} big\{\d{3,4} 0 true} globex\{0 1 false}$`)
	if got := tenants(w, t, apitest.AdminKey, "count=true"); !want.MatchString(got) {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestTenantIsNamedOnlyByAKeyForAllOfIt(t *testing.T) {
	w := apitest.NewWorld(t)
	for _, c := range []struct {
		key, request, body string
		status             int
		has                string
	}{
		{apitest.AcmeKey, "PUT acme", `{"name":" Acme Corp "}`, 200, `"name":"Acme Corp"`},
		{apitest.GlobexKey, "PUT acme", `{"name":"Other"}`, 404, ""},
		{apitest.GlobexKey, "GET acme", "", 404, ""},
		{apitest.BoundKey, "GET acme", "", 404, ""},
		{apitest.GithubKey, "PUT acme", `{"name":"Other"}`, 403, "whole tenant"},
		{apitest.AcmeKey, "PUT acme", `{}`, 400, "is missing"},
		{apitest.AcmeKey, "PUT acme", `{"name":"` + strings.Repeat("x", 257) + `"}`, 400, "256"},
		{apitest.AdminKey, "PUT ~system", `{"name":"Other"}`, 400, ""},
		{apitest.GithubKey, "GET acme", "", 200, `"name":"Acme Corp"`},
		{apitest.AdminKey, "DELETE acme", "", 202, ""},
		{apitest.AdminKey, "PUT acme", `{"name":"Other"}`, 400, "being deleted"},
		{apitest.AdminKey, "GET acme", "", 200, `"name":"Acme Corp","deleting":true`},
		{apitest.AdminKey, "PUT new", `{"name":"New"}`, 200, ""},
		{apitest.AdminKey, "PUT new", `{"name":""}`, 200, ""},
		{apitest.AdminKey, "GET new", "", 404, ""},
	} {
		method, tenant, _ := strings.Cut(c.request, " ")
		if rec := w.Call(method, "/v1/tenants/"+tenant, c.key, c.body); rec.Code != c.status || !strings.Contains(rec.Body.String(), c.has) {
			t.Errorf("%s %.30s: %d %s, want %d with %s", c.request, c.body, rec.Code, rec.Body, c.status, c.has)
		}
	}
}
