package dashboard_test

import (
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/dashboard"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

// worldWithWebhook returns a world with the webhook acme/app, and an operator who has signed in.
func worldWithWebhook(t *testing.T) (*apitest.World, *apitest.Person) {
	w := apitest.NewWorld(t)
	if rec := w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"tenant":"acme","url":"https://app.example/hooks","events":["*"]}`); rec.Code != 201 {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	return w, w.SignIn(t, apitest.AdminKey)
}

// TestNoFormActsTwice sends each form of the dashboard to one node, and again to another. The audit log shows what they do.
func TestNoFormActsTwice(t *testing.T) {
	typed := map[string]string{
		"/ui/start":                       "provider github id crm tenant acme client_id c secret s",
		"/ui/connect":                     "integration github tenant acme id new send yes",
		"/ui/keys":                        "tenant acme permission tokens:read",
		"/ui/integrations/{id}/secret":    "secret another",
		"/ui/integrations/{id}/check":     "account acme/gh step refresh",
		"/ui/tenants/{tenant}/name":       "name Acme",
		"/ui/tenants/{tenant}/offboard":   "confirm acme",
		"/ui/webhooks/new":                "id new url https://app.example/new event *",
		"/ui/webhooks/{tenant}/{id}/edit": "url https://app.example/new event *",
		"/ui/bulk/{action}":               "account acme/gh",
	}
	onlyShow := []string{"/ui/connected", "/ui/integrations/{id}/correct"}
	for _, pattern := range dashboard.New(dashboard.Config{}).Forms() {
		t.Run(pattern, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w, p := worldWithWebhook(t)
				addUnusedIntegration(t, w)
				path := strings.NewReplacer(
					"integrations/{id}/delete", "integrations/unused/delete",
					"integrations/{id}", "integrations/github", "keys/{id}", "keys/"+strings.Split(apitest.AcmeKey, "_")[1],
					"{tenant}", "acme", "{account}", "gh", "{id}", "app", "{action}", "refresh", "connected", "connected?account=acme/gh",
				).Replace(pattern)
				if action, ok := strings.CutPrefix(pattern, "/ui/batches/{id}"); ok {
					path = p.Post("/ui/bulk/links", "account", "acme/gh").Header().Get("Location") + action
				}
				fields := strings.Fields("nonce n sure yes " + typed[pattern])
				if strings.HasSuffix(path, "/replay") {
					w.Deliveries.Listed = []delivery.Listed{apitest.SampleDelivery(1)}
					fields = append(fields, regexp.MustCompile(`name="(delivery)" value="([^"]+)"`).FindStringSubmatch(p.Get("/ui/webhooks/acme/app").Body.String())[1:]...)
				}
				send := func() *httptest.ResponseRecorder {
					if strings.HasSuffix(path, "/logo") {
						return p.UploadLogo(path, "n")
					}
					return p.Post(path, fields...)
				}
				first := send()
				if first.Code >= 400 {
					t.Fatalf("the form needs other values in this test: %s", apitest.TextOf(first))
				}
				entries, writes := len(w.Audit.Recorded), 0
				w.Forms.Before = func(string) error { writes++; return nil }
				p.Handler = w.New(prometheus.NewRegistry())
				again := send()
				if slices.Contains(onlyShow, pattern) {
					if again.Code != 200 {
						t.Errorf("the page cannot be reloaded: %s", apitest.TextOf(again))
					}
					return
				}
				if again.Code != 303 || writes > 0 || len(w.Audit.Recorded) > entries {
					t.Fatalf("sent again, it has made %d writes and %+v: %s", writes, w.Audit.Recorded[entries:], apitest.TextOf(again))
				}
				to := again.Header().Get("Location")
				if page := p.Get(to); page.Code != 200 || to != first.Header().Get("Location") && !strings.Contains(page.Body.String(), "sent before") {
					t.Errorf("it leads to %s: %s", to, apitest.TextOf(page))
				}
			})
		})
	}
}

func TestFormsCanBeRepeatedOnPurpose(t *testing.T) {
	w, p := worldWithWebhook(t)
	for i, c := range []struct {
		fields             string
		store              error
		status, oldSecrets int
	}{
		{"nonce a", nil, 200, 0}, {"nonce a", nil, 200, 0}, // the question
		{"nonce b sure yes overlap soon", nil, 400, 0}, {"nonce b sure yes overlap soon", nil, 400, 0},
		{"nonce b sure yes", model.ErrNoQuorum, 503, 0},
		{"nonce b sure yes", nil, 200, 1}, {"nonce b sure yes", nil, 303, 1},
		{"nonce c sure yes", nil, 200, 2},
		{"nonce c sure yes overlap 0s", nil, 200, 0},
	} {
		w.Forms.Before = func(string) error { return c.store }
		rec := p.Post("/ui/webhooks/acme/app/rotate", strings.Fields(c.fields)...)
		hook, _ := w.Registry.Webhooks.Webhook("acme", "app")
		if old := len(hook.Overlaps(time.Now())); rec.Code != c.status || old != c.oldSecrets {
			t.Errorf("after form %d, %d old secrets sign: %s", i, old, apitest.TextOf(rec))
		}
	}
}

func TestFailuresLeadOn(t *testing.T) {
	w, p := worldWithWebhook(t)
	w.CutOff.Store(true)
	p.Sees("/ui/accounts?state=active", `href="/ui/accounts?state=active">Try again`)
	w.CutOff.Store(false)
	p.Token = "of an earlier session"
	if rec := p.Post("/ui/webhooks/acme/app/test"); !strings.Contains(rec.Body.String(), `href="/ui/webhooks/acme/app">Back to the form`) {
		t.Errorf("an old form: %s", apitest.TextOf(rec))
	}
	p.Cookie = nil
	if rec := p.Post("/ui/webhooks/acme/app/test"); !strings.Contains(rec.Body.String(), `name="next" value="/ui/webhooks/acme/app"`) {
		t.Errorf("an ended session: %s", apitest.TextOf(rec))
	}
}
