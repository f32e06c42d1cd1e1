package dashboard_test

import (
	"encoding/csv"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"golang.org/x/net/html"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// linkOn returns the address of the first link on a page whose text matches a pattern.
func linkOn(p *apitest.Person, path, pattern string) string {
	p.T.Helper()
	page := p.Get(path)
	found := regexp.MustCompile(`href="([^"#]+)[^"]*"[^>]*>(?:<bdi>)?` + pattern).FindStringSubmatch(page.Body.String())
	if found == nil {
		p.T.Fatalf("%s has no link %q: %s", path, pattern, apitest.TextOf(page))
	}
	return html.UnescapeString(found[1])
}

func TestEveryUserCanBeOffboarded(t *testing.T) {
	w := apitest.NewWorld(t)
	for i := range 1100 { // more than the tenant's page reads
		id := fmt.Sprintf("mail-%04d", i)
		w.Seed("acme", id, "github")
		w.Records[model.Ref{Tenant: "acme", ID: id}].User = fmt.Sprintf("user-%03d", i/10)
	}
	p := w.SignIn(t, apitest.AdminKey)
	const offboard = `href="/ui/tenants/acme/offboard?user=user-109"`
	all := linkOn(p, "/ui/tenants/acme", "All users")
	p.Sees(all, "100 of 110 users", "10 accounts")
	p.Sees(linkOn(p, all, "Next page"), offboard)
	p.Sees(all+"?search=R-109", offboard, "1 user")
	p.Sees(linkOn(p, "/ui/search?q=user-109", "user-109"), offboard)

	reader := w.SignIn(t, w.Key(t, access.Key{Tenant: "acme", Permissions: []string{wire.PermAccountsRead}}))
	reader.Sees(all, "user-000")
	reader.SeesNot(all, "/offboard")
	reader.SeesNot("/ui/accounts?tenant=acme&user=user-109", "/offboard")
	w.SignIn(t, apitest.GlobexKey).SeesNot(all, "user-000")
}

func TestEveryKeyThatTheSearchFindsCanBeDeleted(t *testing.T) {
	w := apitest.NewWorld(t)
	for i := range 120 {
		w.Key(t, access.Key{Name: fmt.Sprintf("worker %03d", i), Tenant: "acme", Permissions: []string{wire.PermAccountsRead}})
	}
	p := w.SignIn(t, apitest.AdminKey)
	all := linkOn(p, "/ui/search?q=worker", "All 120 keys")
	p.Sees(linkOn(p, all, "worker 119"), `aria-label="Delete worker 119"`)
}

func TestEveryProviderThatMatchesCanBeSetUp(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	all := linkOn(p, "/ui/start?search=a", `All \d+`)
	page := linkOn(p, all, "Asana")
	p.Sees(linkOn(p, page, "Set up"), "Save and connect", `name="provider" value="asana"`)
	w.SignIn(t, apitest.AcmeKey).SeesNot(page, "/ui/start")
}

func TestExportOfLinksNamesTheRecipients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := apitest.NewWorld(t)
		w.NameTenants(t, "acme", "Acme Ltd")
		r := w.Records[model.Ref{Tenant: "acme", ID: "gh"}]
		r.User, r.DisplayName = "u-17", "=Code"
		giveProfile(t, w, "acme", "gh", model.Profile{Holder: model.Holder{ID: "1", Name: "Ada", Email: "ada@acme.example"}})
		p := w.SignIn(t, apitest.AdminKey)
		batch := p.Post("/ui/bulk/links", "account", "acme/gh").Header().Get("Location")
		rows, err := csv.NewReader(p.Get(batch + "/results.csv").Body).ReadAll()
		if err != nil || len(rows) != 2 {
			t.Fatalf("%q, %v", rows, err)
		}
		for column, want := range map[string]string{"tenant name": "Acme Ltd", "name": "'=Code", "user": "u-17", "holder name": "Ada", "holder email": "ada@acme.example"} {
			if i := slices.Index(rows[0], column); i < 0 || rows[1][i] != want {
				t.Errorf("%q lacks %s %q", rows, column, want)
			}
		}
	})
}

func TestAddressIsFoundAsMailProgramsWriteIt(t *testing.T) {
	w := apitest.NewWorld(t)
	giveProfile(t, w, "acme", "gh", model.Profile{Holder: model.Holder{ID: "1", Email: "ada@acme.example"}})
	p := w.SignIn(t, apitest.AdminKey)
	for _, text := range []string{"Ada <ada@acme.example>", `"Lovelace, Ada" <Ada@acme.example>;`, "<ada@acme.example>", "mailto:ada@acme.example"} {
		p.Sees("/ui/search?q="+url.QueryEscape(text), "/ui/accounts/acme/gh")
		p.Sees("/ui/accounts?search="+url.QueryEscape(text), "/ui/accounts/acme/gh")
	}
	p.SeesNot("/ui/search?q="+url.QueryEscape("Ada <ada@globex.example>"), "/ui/accounts/acme/gh")
}

func TestGatewayIsAdvisedOnlyForKeysThatItServes(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	for _, c := range []struct {
		fields   []string
		isServed bool
	}{
		{[]string{"tenant", "acme", "permission", "proxy"}, true},
		{[]string{"tenant", "acme", "permission", "proxy", "allow", "GET /a", "mcp_tools", "get_*"}, true},
		{[]string{"tenant", "*", "permission", "proxy"}, false},
		{[]string{"tenant", "acme", "permission", "tokens:read"}, false},
		{[]string{"tenant", "acme", "permission", "proxy", "allow", "GET /a"}, false},
	} {
		page := p.Post("/ui/keys", append(c.fields, "agent", "bot")...)
		wantsPage(t, page, http.StatusOK, "The new key")
		if strings.Contains(page.Body.String(), "/v1/mcp") != c.isServed {
			t.Errorf("%q: %s", c.fields, apitest.TextOf(page))
		}
	}
}
