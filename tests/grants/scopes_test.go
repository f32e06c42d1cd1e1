package grants

import (
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestScopeReview shows what accounts were granted and which areas of their API were used, also
// after a restart.
func TestScopeReview(t *testing.T) {
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/admin" {
			w.Header().Set("WWW-Authenticate", `Bearer error="insufficient_scope", scope="admin"`)
			w.WriteHeader(http.StatusForbidden)
		}
	})
	p.Account("crm", nil, wire.Credentials{})
	p.Account("idle", nil, wire.Credentials{})
	p.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: "second", Integration: "crm", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: "at", Scopes: []string{"contacts"}, ExpiresIn: new(int64(3600)),
	}}, nil)
	for _, path := range []string{"/contacts/4711", "/contacts/4712", "/admin"} {
		p.Ask(p.Request(http.MethodGet, "crm", path, nil))
	}
	if err := p.Stop(); err != nil {
		t.Fatal(err)
	}
	p.HTTP.CloseIdleConnections()
	p.MustStart()

	c, err := client.New(p.URL, wire.Secret(p.Key), client.Options{})
	rig.MustDo(t, err)
	pages := 0
	review, err := c.ReviewScopes(t.Context(), "", func(int) { pages++ })
	rig.MustDo(t, err)
	if review.Accounts != 3 || pages != 1 || len(review.Integrations) != 2 {
		t.Fatalf("%d pages: %+v", pages, review)
	}
	crm := review.Integrations[0]
	scopes := make(map[string]wire.ReviewedScope)
	for _, s := range crm.Scopes {
		scopes[s.Name] = s
	}
	if crm.Accounts != 2 || scopes["contacts"].Granted != 1 || scopes["admin"].Needed != 1 {
		t.Errorf("%+v", crm)
	}
	area := p.API.Listener.Addr().String() + "/v1/contacts"
	if len(crm.Areas) != 1 || crm.Areas[0].Area != area || crm.Areas[0].LastUsed < time.Now().Add(-time.Hour).UTC().Format(time.DateOnly) || crm.Areas[0].Use != wire.Used {
		t.Errorf("%+v, want %s", crm.Areas, area)
	}

	first, err := c.ScopeReview(t.Context(), "crm", "", 1)
	rig.MustDo(t, err)
	last, err := c.ScopeReview(t.Context(), "crm", first.NextCursor, 1)
	rig.MustDo(t, err)
	if first.Accounts != 1 || first.NextCursor == "" || last.Accounts != 1 || len(last.Integrations) != 1 || last.Integrations[0].ID != "crm" {
		t.Errorf("the pages of one integration: %+v, %+v", first, last)
	}
}
