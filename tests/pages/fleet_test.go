package pages

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// fleet fills a node as a product with many customers would, for the pictures and the benchmark of the dashboard.
type fleet struct {
	testing.TB
	api     *client.Client
	revoked []string // accounts whose next refresh the provider refuses
}

// The tenant and the account that the pictures show.
const (
	shownTenant  = "org_1000"
	shownAccount = shownTenant + "/xero"
)

// fleetIntegrations says how many of 100 tenants use each integration, and how many of 100 of its grants are revoked.
var fleetIntegrations = []struct {
	id, scope     string
	used, revoked int
}{
	{"hubspot", "crm.objects.contacts.read", 80, 1},
	{"google-workspace", "https://www.googleapis.com/auth/calendar", 60, 1},
	{"salesforce", "api", 50, 0},
	{"slack", "chat:write", 70, 2},
	{"xero", "accounting.transactions", 30, 14},
	{"legacy-erp", "orders", 10, 0},
}

// companyName makes up the name of the i-th customer.
func companyName(i int) string {
	places := strings.Fields("Northwind Harbour Alpine Cedar Meridian Blueline Ironbridge Lakeside Summit Redwood Solstice Granite Juniper Halden Oakfield Tidewater Kestrel Aurora Foxglove Marlow Östra Bellmont Quayside")
	trades := strings.Fields("Traders Logistics Analytics Foods Health Robotics Studios Energy Capital Textiles Legal Outfitters Labs Freight Dental Brewing Press")
	forms := []string{"", " Ltd", " GmbH", " Inc.", " & Co", " Group", " AB", " SAS", " Europe"}
	return places[i%len(places)] + " " + trades[i%len(trades)] + forms[i/(len(places)*len(trades))%len(forms)]
}

// newFleet makes integrations, keys, webhooks and a number of accounts, about three for each tenant.
func newFleet(t testing.TB, addr string, key wire.Secret, accounts int) *fleet {
	t.Helper()
	api, err := client.New(addr, key, client.Options{})
	f := &fleet{TB: t, api: api}
	f.must(nil, err)
	mux := http.NewServeMux()
	mux.HandleFunc("/token", func(w http.ResponseWriter, r *http.Request) {
		kind, _, _ := strings.Cut(r.PostFormValue("refresh_token"), "-") // each account has a token of its own
		r.PostForm.Set("refresh_token", kind)
		rig.AnswerTokens(w, r)
	})
	mux.HandleFunc("/billing-sync", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	mux.HandleFunc("/data-warehouse", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusGone) })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)

	endpoint := wire.AppendString(nil, server.URL+"/token")
	for _, in := range fleetIntegrations {
		n := wire.NewIntegration{
			Provider: wire.ProviderCustom, ClientID: "known", ClientSecret: "client-secret-of-the-test", Scopes: []string{in.scope},
			Settings: map[string]json.RawMessage{"token_url": endpoint, "authorization_url": endpoint},
		}
		if in.id == "legacy-erp" {
			n.ClientID = "retired"
		}
		f.must(api.PutIntegration(t.Context(), in.id, n))
	}
	f.importAccounts(accounts)
	for _, id := range []string{"billing-sync", "data-warehouse"} {
		f.must(api.PutWebhook(t.Context(), id, wire.NewWebhook{URL: server.URL + "/" + id, Events: []string{"integrated_account:authentication_error"}}))
	}
	for _, k := range []wire.NewKey{
		{Name: "sync-worker", Tenant: wire.All, Permissions: []string{wire.PermTokensRead}},
		{Name: "support", Tenant: wire.All, Permissions: []string{wire.PermAccountsRead, wire.PermLinksCreate}},
		{Name: "northwind-assistant", Tenant: shownTenant, Agent: "assistant", TTL: "30d", Permissions: []string{wire.PermProxy}},
	} {
		f.must(api.CreateKey(t.Context(), k))
	}
	for _, in := range fleetIntegrations[:4] { // so that grantd knows that these work
		f.must(api.Refresh(t.Context(), shownTenant+"/"+in.id, nil))
	}
	return f
}

func (f *fleet) must(_ any, err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// importAccounts imports accounts, and names their tenants.
func (f *fleet) importAccounts(n int) {
	var all []wire.NewAccount
	var naming errgroup.Group
	naming.SetLimit(32)
	counts := map[string]int{}
	for i := 0; len(all) < n; i++ {
		tenant := fmt.Sprint("org_", 1000+i)
		naming.Go(func() error {
			_, err := f.api.PutTenant(f.Context(), tenant, wire.NewTenant{Name: companyName(i)})
			return err
		})
		for k, in := range fleetIntegrations {
			if i*(37+4*k*k)%101 >= in.used || len(all) == n {
				continue
			}
			counts[in.id]++
			expires := wire.At(time.Now().Add(time.Duration(1500+len(all)*len(all)*37%5400) * time.Second))
			a := wire.NewAccount{Tenant: tenant, ID: in.id, Integration: in.id, Credentials: wire.Credentials{
				Type: wire.TypeOAuth2, AccessToken: "access-token-of-the-test", RefreshToken: wire.Secret(fmt.Sprint("good-", len(all))), ExpiresAt: &expires, Scopes: []string{in.scope},
			}}
			if in.id == "google-workspace" {
				a.User, a.DisplayName = fmt.Sprint("usr_", 48210+7*i), "Sales calendar"
			}
			if a.Tenant+"/"+a.ID == shownAccount || counts[in.id]*61%100 < in.revoked {
				a.Credentials.RefreshToken, f.revoked = wire.Secret(fmt.Sprint("dead-", len(all))), append(f.revoked, tenant+"/"+in.id)
			}
			all = append(all, a)
		}
	}
	f.must(nil, naming.Wait())
	for r, err := range f.api.ImportAccounts(f.Context(), slices.All(all), client.ImportOptions{}) {
		if f.must(nil, err); r.Result != wire.ImportCreated {
			f.Fatalf("the import says %+v", r)
		}
	}
}

// haveABadDay lets grantd find out that grants are revoked, and that the provider refuses one integration.
func (f *fleet) haveABadDay() {
	for _, name := range append(f.revoked[1:], f.revoked[0], shownTenant+"/legacy-erp") {
		if _, err := f.api.Refresh(f.Context(), name, nil); client.CodeOf(err) == "" {
			f.Fatalf("refresh of %s: %v, want a refusal", name, err)
		}
	}
}
