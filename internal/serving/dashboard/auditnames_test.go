package dashboard_test

import (
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// worldWithNamedEntries returns a world whose audit log has three entries, from the addresses 192.0.2.11 to 13.
func worldWithNamedEntries(t *testing.T) *apitest.World {
	w := apitest.NewWorld(t)
	w.NameTenants(t, "acme", "Acme Ltd", "globex", "Initech")
	w.Records[model.Ref{Tenant: "acme", ID: "gh"}].DisplayName = "Main code"
	w.Records[model.Ref{Tenant: "globex", ID: "gh"}].DisplayName = "Main code"
	w.Records[model.Ref{Tenant: "acme", ID: "sl"}].DisplayName = "Sales/EU"
	key := strings.Split(w.Key(t, access.Key{Name: "Billing", Tenant: "acme", Permissions: []string{wire.PermTokensRead}}), "_")[1]
	for _, e := range []audit.Entry{
		{From: "192.0.2.11", Tenant: "acme", Account: "gh", Key: key},
		{From: "192.0.2.12", Tenant: "acme", Account: "sl", Key: wire.PersonPrefix + "ada@acme.example"},
		{From: "192.0.2.13", Tenant: "globex", Account: "gh", Key: wire.PersonPrefix + "Bob (s-1)"},
	} {
		e.At, e.Request = time.Now().Add(-time.Minute), "rpc token"
		w.Audit.Record(e)
	}
	return w
}

func TestAuditLogIsFilteredByTheNamesThatItShows(t *testing.T) {
	p := worldWithNamedEntries(t).SignIn(t, apitest.AdminKey)
	for _, c := range []struct{ filter, text, want string }{
		{"tenant", "Acme Ltd", "11 12"}, {"tenant", "initech", "13"}, {"tenant", "acme", "11 12"}, {"tenant", "Acme Ltd acme", "11 12"},
		{"tenant", "deleted", ""},
		{"account", "acme/gh", "11"}, {"account", "gh", "11 13"}, {"account", "Sales/EU", "12"},
		{"account", "Acme Ltd · Main code", "11"}, {"account", "Initech · gh", "13"}, {"account", "Initech · Main code globex/gh", "13"},
		{"key", "billing", "11"}, {"key", "Ada <Ada@acme.example>", "12"}, {"key", "Bob (s-1)", "13"}, {"key", "0123456789abcdef", ""},
	} {
		page := p.Get("/ui/audit?" + url.Values{c.filter: {c.text}}.Encode())
		var got []string
		for _, from := range []string{"11", "12", "13"} {
			if strings.Contains(page.Body.String(), "192.0.2."+from) {
				got = append(got, from)
			}
		}
		if page.Code != http.StatusOK || strings.Join(got, " ") != c.want {
			t.Errorf("%s %q finds %q with status %d, want %q", c.filter, c.text, got, page.Code, c.want)
		}
	}
}

func TestAuditLogAsksWhichNamesakeIsMeant(t *testing.T) {
	p := worldWithNamedEntries(t).SignIn(t, apitest.AdminKey)
	const ambiguous = "/ui/audit?account=Main+code"
	p.SeesNot(ambiguous, "192.0.2.1", "No entries")
	chosen := linkOn(p, ambiguous, "Initech")
	p.Sees(chosen, "192.0.2.13")
	p.SeesNot(chosen, "192.0.2.11")
	p.Sees(ambiguous+"&tenant=Acme+Ltd", "192.0.2.11")
	p.Sees("/ui/audit?tenant=No+such+name", `id="fault-tenant"`, `value="No such name"`)
	p.Sees("/ui/audit?tenant=globex&account=acme/gh", `id="fault-account"`)
}

func TestAuditAPIAcceptsAnAccountWithItsTenant(t *testing.T) {
	w := worldWithNamedEntries(t)
	for _, c := range []struct {
		query, key string
		want       int
	}{
		{"account=acme/gh", apitest.AdminKey, 1}, {"account=acme/gh&tenant=acme", apitest.AdminKey, 1}, {"account=gh", apitest.AdminKey, 2},
		{"account=globex/gh", apitest.AcmeBoss, 0},
	} {
		var page wire.AuditPage
		if err := json.Unmarshal(w.Call("GET", "/v1/audit/entries?"+c.query, c.key, "").Body.Bytes(), &page); err != nil {
			t.Fatal(err)
		}
		if exported := apitest.Exported(t, w.Call("GET", "/v1/audit?"+c.query, c.key, "")); len(page.Entries) != c.want || len(exported) != c.want {
			t.Errorf("%s: the search has %+v and the export %+v, want %d", c.query, page.Entries, exported, c.want)
		}
	}
	for _, query := range []string{"account=acme/gh&tenant=globex", "account=acme/", "account=/gh"} {
		if rec := w.Call("GET", "/v1/audit/entries?"+query, apitest.AdminKey, ""); rec.Code != http.StatusBadRequest {
			t.Errorf("%s: %d %s", query, rec.Code, rec.Body)
		}
	}
}

func TestAuditFilterFindsCallersWithoutAKey(t *testing.T) {
	w := worldWithNamedEntries(t)
	w.Audit.Record(audit.Entry{At: time.Now().Add(-time.Minute), Request: "rpc token", From: "192.0.2.14", Tenant: "acme", Account: "gh"})
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/audit?key=A+customer", "192.0.2.14")
	p.SeesNot("/ui/audit?key=A+customer", "192.0.2.11")
}
