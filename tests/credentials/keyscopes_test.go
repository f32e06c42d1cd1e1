package credentials

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// entering starts a node, and an API for the keys that a customer enters.
func entering(t *testing.T, handler http.HandlerFunc) *customer {
	api := httptest.NewServer(handler)
	t.Cleanup(api.Close)
	return &customer{Node: rig.StartGrantd(t), at: api.URL, browser: cookieless()}
}

// integrateAs makes an integration that has the name of its provider. settings are JSON, in which API
// stands for the address of the test's API.
func (c *customer) integrateAs(in wire.NewIntegration, settings string) {
	c.T.Helper()
	rig.MustDo(c.T, json.Unmarshal([]byte(strings.ReplaceAll(settings, "API", c.at)), &in.Settings))
	c.Must(http.MethodPut, "/v1/integrations/"+in.Provider, in, nil)
}

func TestTheRightsThatAKeyLacksAreNamed(t *testing.T) {
	t.Parallel()
	c := entering(t, func(w http.ResponseWriter, r *http.Request) {
		key := r.Header.Get("Authorization") + r.Header.Get("X-Shopify-Access-Token")
		full := strings.HasSuffix(key, "-full")
		switch path := r.URL.Path; {
		case !strings.HasSuffix(key, "-narrow") && !full:
			w.WriteHeader(http.StatusUnauthorized)
		case path == "/v3/scopes":
			_, _ = fmt.Fprintf(w, `{"scopes":["mail.send",%q]}`, map[bool]string{true: "alerts.read", false: "alerts.create"}[full])
		case path == "/admin/oauth/access_scopes.json":
			_, _ = fmt.Fprintf(w, `{"access_scopes":[{"handle":"write_products"},{"handle":%q}]}`, map[bool]string{true: "write_orders", false: "read_themes"}[full])
		case !full && (path == "/v1/invoices" || path == "/api/lists" || path == "/products"):
			w.WriteHeader(http.StatusForbidden)
		}
	})
	for id, tc := range map[string]struct{ base, verification, has, lacks string }{
		"stripe-key":   {"/v1", "/v1/charges", "customer_write", "invoice_read"}, // the first cannot be checked
		"klaviyo-key":  {"", "/api/accounts", "campaigns:read", "lists:read"},
		"paddle-key":   {"", "/event-types", "customer.read", "product.read"},
		"sendgrid-key": {"", "/v3/scopes", "mail.send", "alerts.read"},
		"shopify-key":  {"", "/admin/oauth/access_scopes.json", "read_products", "read_orders"},
	} {
		c.integrateAs(wire.NewIntegration{Provider: id, Scopes: []string{tc.has}, ScopeDescriptions: map[string]string{tc.lacks: "See <all>"}},
			fmt.Sprintf(`{"api_base_url": "API%s", "facts_request": {"url": "API%s", "fields": {}}}`, tc.base, tc.verification))
		var l wire.Link
		c.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Account: id, Integration: id, Scopes: []string{tc.lacks}}, &l)
		named := `See &lt;all&gt; <code class="name">` + tc.lacks + "</code>"
		if page, _ := c.visit(l.URL.Reveal(), nil); !strings.Contains(page, "<code>"+tc.has+"</code>") || !strings.Contains(page, named) {
			t.Errorf("%s: the form is %s", id, page)
		}

		page, _ := c.visit(l.URL.Reveal(), url.Values{"api_key": {`Key: "hush-narrow"`}, "shop": {"acme"}})
		_, alert, _ := strings.Cut(page, `role="alert"`)
		if alert, _, _ = strings.Cut(alert, "</div>"); !strings.Contains(alert, named) || strings.Contains(alert, tc.has) || strings.Contains(page, "hush") {
			t.Errorf("%s: a key without a right gets %s", id, page)
		}
		if c.Call(t.Context(), http.MethodGet, "/v1/accounts/acme/"+id, nil, nil) == nil {
			t.Errorf("%s: a key without a right is saved", id)
		}
		if page, _ := c.visit(l.URL.Reveal(), url.Values{"api_key": {"hush-wrong"}, "shop": {"acme"}}); !strings.Contains(page, "was not accepted") {
			t.Errorf("%s: a wrong key gets %s", id, page)
		}

		c.visit(l.URL.Reveal(), url.Values{"api_key": {"hush-full"}, "shop": {"acme"}})
		var account wire.Account
		if c.Must(http.MethodGet, "/v1/accounts/acme/"+id, nil, &account); len(account.Scopes)+len(account.MissingScopes) > 0 {
			t.Errorf("%s: the account has %q, and lacks %q", id, account.Scopes, account.MissingScopes)
		}
	}
}

func TestAKeyOfAnotherCompanyTakesOverNoAccount(t *testing.T) {
	t.Parallel()
	c := entering(t, func(w http.ResponseWriter, r *http.Request) {
		company, _, _ := strings.Cut(r.Header.Get("X-Api-Token"), "-")
		_, _ = fmt.Fprintf(w, `{"data":{"company_id":%s}}`, company)
	})
	c.browser.StopAt = httpbrowser.AnyRedirect
	const id, verification = "pipedrive-key", `"facts_request": {"url": "API/me", "fields": {"company_id": "data.company_id"}}`
	enter := func(key string, in wire.NewLink) (string, *url.URL) {
		var l wire.Link
		in.Tenant, in.Account, in.Integration = "acme", "crm", id
		c.Must(http.MethodPost, "/v1/links", in, &l)
		return c.visit(l.URL.Reveal(), url.Values{"api_key": {key}, "subdomain": {"acme"}})
	}
	c.integrateAs(wire.NewIntegration{Provider: id}, `{"subject_field": null, `+verification+`}`)
	if page, _ := enter("1-old", wire.NewLink{}); !strings.Contains(page, "is connected") {
		t.Fatalf("an account without a subject: %s", page)
	}

	c.integrateAs(wire.NewIntegration{Provider: id, ReturnOrigins: []string{"https://app.example"}}, `{`+verification+`}`)
	for _, step := range []struct {
		key         string
		allow       bool
		page, holds string
	}{
		{"2-first", false, "is connected", "2-first"},
		{"2-colleague", false, "is connected", "2-colleague"},
		{"3-stranger", false, "belongs to another", "2-colleague"},
		{"null-untold", false, "is connected", "null-untold"},
		{"3-stranger", false, "belongs to another", "null-untold"},
		{"3-successor", true, "is connected", "3-successor"},
		{"2-first", false, "belongs to another", "3-successor"},
	} {
		if page, _ := enter(step.key, wire.NewLink{AllowOtherIdentity: step.allow}); !strings.Contains(page, step.page) {
			t.Fatalf("%s gets %s", step.key, page)
		}
		if holds := strings.TrimSpace(c.command("token", "acme/crm")); holds != step.holds {
			t.Fatalf("after %s, the account has %s", step.key, holds)
		}
	}
	if page, next := enter("4-stranger", wire.NewLink{ReturnURL: "https://app.example/done"}); next == nil || next.Query().Get("status") != "error" || next.Query().Get("reason") != "other_identity" {
		t.Errorf("the person is sent to %v: %s", next, page)
	}
}
