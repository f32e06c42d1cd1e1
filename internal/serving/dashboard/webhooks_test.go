package dashboard_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// TestWebhookSaysHowDeliveriesGo: it is green only after one has arrived.
func TestWebhookSaysHowDeliveriesGo(t *testing.T) {
	w := apitest.NewWorld(t)
	if rec := w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"url":"https://app.example/hooks","events":["*"]}`); rec.Code != 201 {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	p, now := w.SignIn(t, apitest.AdminKey), time.Now().UTC()
	since, old := now.Add(-3*time.Minute), now.Add(-50*time.Hour)
	const page, green = "/ui/webhooks/*/app", `class="card status good"`
	for want, r := range map[string]model.ReceiverHealth{
		since.Format("Failing since 15:04 UTC") + ", 129 waiting":      {Pending: 129, Contact: model.Contact{FailingSince: since, Failed: now, Reason: "HTTP 500"}},
		old.Format("Failing since 2 Jan, 15:04 UTC") + ", 129 waiting": {Pending: 129, Contact: model.Contact{FailingSince: old, Failed: now, Reason: "HTTP 500"}},
		"Enabled, 3 parked": {Parked: 3, Contact: model.Contact{Worked: now}},
		"Enabled":           {},
		"Working":           {Contact: model.Contact{Worked: now}},
	} {
		w.Facts = func(f *health.Facts) {
			f.Now, f.Webhooks, f.Reports[0].Receivers = now, []health.Webhook{{Name: "app"}}, map[string]model.ReceiverHealth{"app": r}
		}
		p.Sees(page, "<h2>"+want+"</h2>")
		p.Sees("/ui/webhooks", "<b>"+want+"</b>")
		if isGreen := strings.Contains(p.Get(page).Body.String(), green); isGreen != (want == "Working") {
			t.Errorf("%s: green %v", want, isGreen)
		}
		if !r.Contact.FailingSince.IsZero() {
			p.Sees("/ui/", `<a href="/ui/webhooks/%2A/app">Webhook app has failed for `, `(HTTP 500). 129 deliveries wait.`)
		}
	}
}

// TestOperatorBringsAWebhookBack that grantd has disabled, or deletes it.
func TestOperatorBringsAWebhookBack(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	for path, tenant := range map[string]string{"/ui/webhooks/*/app": "", "/ui/webhooks/acme/own": "acme"} {
		id := path[strings.LastIndexByte(path, '/')+1:]
		spec := webhooks.Spec{Tenant: tenant, URL: "https://app.example/old", Events: []string{"integrated_account:created"}, Integrations: []string{"github"}, Enabled: true}
		hook, _, err := w.Registry.Webhooks.PutWebhook(t.Context(), id, spec, model.Secret{}, model.NewSecret("whsec_c2VjcmV0LXNlY3JldC1zZWNyZXQtc2VjcmV0"))
		if err != nil {
			t.Fatal(err)
		}
		endpoint, _ := w.Registry.Webhooks.Endpoint(hook.Name())
		if err := w.Registry.Webhooks.DisableWebhook(t.Context(), hook.Name(), endpoint.Revision, "HTTP 410"); err != nil {
			t.Fatal(err)
		}
		p.Sees(path, "<h2>Disabled</h2>", "HTTP 410", "Enable", "Delete…")
		p.Sees(path+"/edit", "Save and enable", `value="integrated_account:created" checked`, `name="integrations" value="github"`)
		if rec := p.Post(path+"/edit", "url", "no address", "event", "*"); rec.Code != 400 || !strings.Contains(rec.Body.String(), `value="no address"`) || !strings.Contains(rec.Body.String(), `id="fault-url"`) {
			t.Errorf("a wrong URL: %s", apitest.TextOf(rec))
		}
		p.Post(path+"/edit", "url", "https://app.example/new", "event", "integrated_account:created", "integrations", "github", "enable", "yes")
		spec.URL = "https://app.example/new"
		if now, _ := w.Registry.Webhooks.Webhook(tenant, id); !reflect.DeepEqual(now.Spec, spec) || now.Reason != "" {
			t.Errorf("it is %+v, want %+v", now, spec)
		}
		p.Post(path+"/disable", "sure", "yes")
		if now, _ := w.Registry.Webhooks.Webhook(tenant, id); now.Enabled {
			t.Error("it is still enabled")
		}
		for _, change := range []string{"/rotate", "/delete", "/disable"} {
			if rec := p.Post(path + change); !strings.Contains(rec.Body.String(), `name="sure"`) || strings.Contains(rec.Body.String(), "whsec_") {
				t.Errorf("%s does not ask first: %s", change, apitest.TextOf(rec))
			}
		}
		if now, ok := w.Registry.Webhooks.Webhook(tenant, id); !ok || now.Version != hook.Version+3 {
			t.Errorf("without a yes it has changed: %+v", now)
		}
		p.Post(path+"/delete", "sure", "yes")
		if _, ok := w.Registry.Webhooks.Webhook(tenant, id); ok {
			t.Error("it is still there")
		}
	}
}

func TestNextAttemptIsNeverInThePast(t *testing.T) {
	w := apitest.NewWorld(t)
	if rec := w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"url":"https://app.example/hooks","events":["*"]}`); rec.Code != 201 {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	w.Deliveries.Listed = make([]delivery.Listed, 2)
	for i, wait := range []time.Duration{-17 * time.Minute, time.Hour} {
		d := &w.Deliveries.Listed[i]
		d.State, d.NextAt = wire.DeliveryPending, time.Now().Add(wait)
	}
	p := w.SignIn(t, apitest.AdminKey)
	const page = "/ui/webhooks/*/app"
	p.Sees(page, ", next is due", ", next <time")
	p.Post(page+"/disable", "sure", "yes")
	p.Sees(page, ", waits until the webhook is enabled")
	p.SeesNot(page, ", next ")
}

// TestNothingToSendAgainIsNoError.
func TestNothingToSendAgainIsNoError(t *testing.T) {
	w := apitest.NewWorld(t)
	if rec := w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"url":"https://app.example/hooks","events":["*"]}`); rec.Code != 201 {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	p := w.SignIn(t, apitest.AdminKey)
	for path, fields := range map[string][]string{"send": nil, "replay": {"delivery", "that-is-gone"}} {
		rec := p.Post("/ui/webhooks/*/app/"+path, fields...)
		if to := rec.Header().Get("Location"); to != "" {
			rec = p.Get(to)
		}
		if body := rec.Body.String(); !strings.Contains(body, `class="notice`) || !strings.Contains(body, "<h1>app</h1>") {
			t.Errorf("%q: %s", fields, apitest.TextOf(rec))
		}
	}
}

// TestOperatorMakesAWebhook, and a form that is sent twice does not replace it.
func TestOperatorMakesAWebhook(t *testing.T) {
	w := apitest.NewWorld(t)
	for key, tenant := range map[string]string{apitest.AdminKey: "", apitest.AcmeBoss: "acme"} {
		p := w.SignIn(t, key)
		p.Get("/ui/webhooks/new")
		for fault, typed := range map[string][]string{
			"id":    {"id", "my app", "url", "https://app.example/hooks", "event", "*"},
			"url":   {"id", "app", "url", "app.example", "event", "*"},
			"event": {"id", "app", "url", "https://app.example/hooks"},
		} {
			if rec := p.Post("/ui/webhooks/new", typed...); rec.Code != 400 || !strings.Contains(rec.Body.String(), `id="fault-`+fault+`"`) {
				t.Errorf("%q: %s", typed, apitest.TextOf(rec))
			}
		}
		form := []string{"id", "app", "url", "https://app.example/hooks", "event", "*", "event", "integrated_account:refreshed", "integrations", "slack, github"}
		if rec := p.Post("/ui/webhooks/new", form...); !strings.Contains(rec.Body.String(), `value="whsec_`) {
			t.Fatalf("no secret is shown: %s", apitest.TextOf(rec))
		}
		form[3] = "https://other.example/"
		if rec := p.Post("/ui/webhooks/new", form...); rec.Code != 400 || strings.Contains(rec.Body.String(), "whsec_") {
			t.Errorf("the same name again: %s", apitest.TextOf(rec))
		}
		want := webhooks.Spec{Tenant: tenant, URL: "https://app.example/hooks", Events: []string{"*", "integrated_account:refreshed"}, Integrations: []string{"github", "slack"}, Enabled: true}
		if got, ok := w.Registry.Webhooks.Webhook(tenant, "app"); !ok || !reflect.DeepEqual(got.Spec, want) {
			t.Errorf("the webhook is %+v, want %+v", got, want)
		}
	}
}
