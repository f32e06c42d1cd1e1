package dashboard

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var webhookFormRoutes = routes{
	"GET /ui/webhooks/new":                 (*visit).newWebhook,
	"POST /ui/webhooks/new":                (*visit).createWebhook,
	"GET /ui/webhooks/{tenant}/{id}/edit":  (*visit).editWebhook,
	"POST /ui/webhooks/{tenant}/{id}/edit": (*visit).saveWebhook,
}

// webhookForm is the content of the form for a new or an existing webhook.
type webhookForm struct {
	ID, Tenant, URL, Integrations string
	Events                        []string
	New, AsksTenant, Disabled     bool
	Action, Back                  string
	Basis                         string // see [editForm]
}

// Types returns the types of events that can be chosen one by one.
func (webhookForm) Types() []string { return eventsBody{}.Types() }

// Has reports whether a type of events is chosen.
func (f webhookForm) Has(eventType string) bool { return slices.Contains(f.Events, eventType) }

func (f webhookForm) values() url.Values {
	return url.Values{"url": {f.URL}, "event": f.Events, "integrations": {f.Integrations}}
}

// splitList splits what a person has typed at blanks and commas. It returns nil for no names.
func splitList(text string) []string {
	return append([]string(nil), strings.Fields(strings.ReplaceAll(clean.Text(text), ",", " "))...)
}

func (v *visit) blankWebhookForm() webhookForm {
	return webhookForm{
		Tenant: v.value("tenant"), Events: []string{wire.All}, Integrations: strings.Join(v.key.Integrations, " "),
		New: true, AsksTenant: v.key.Tenant == wire.All, Action: "/ui/webhooks/new", Back: "/ui/webhooks",
	}
}

func (v *visit) showWebhookForm(f webhookForm) error {
	if f.New {
		return v.show("webhookform", "New webhook", f)
	}
	return v.show("webhookform", "Edit "+f.ID, f)
}

// newWebhook answers GET /ui/webhooks/new.
func (v *visit) newWebhook() error {
	if _, err := v.api().Webhooks(v.r.Context(), "", 1); err != nil { // the API says who may
		return err
	}
	return v.showWebhookForm(v.blankWebhookForm())
}

// createWebhook answers POST /ui/webhooks/new. The signing secret is only on the page that answers.
func (v *visit) createWebhook() error {
	f := v.typedWebhook(v.blankWebhookForm())
	f.ID, f.Tenant = clean.Text(v.r.PostForm.Get("id")), clean.Text(v.r.PostForm.Get("tenant"))
	if model.CheckID("webhook", f.ID) != nil {
		v.fault(fields["id"], nameHint)
		return v.showWebhookForm(f)
	}
	_, err := v.api().Webhook(v.r.Context(), client.Hook{Tenant: f.Tenant, ID: f.ID})
	if err == nil {
		v.fault(fields["id"], "There is a webhook "+f.ID+" already. Choose another name.")
	} else if client.CodeOf(err) != wire.CodeNotFound {
		v.refuse(err)
	} else if made, ok := v.putWebhook(f); ok {
		v.r.SetPathValue("tenant", made.Tenant)
		v.r.SetPathValue("id", made.ID)
		v.result = v.hookPath()
		v.notice = strings.Join(append([]string{"The webhook is ready. Give your application the signing secret, and then send a test."}, made.Warnings...), " ")
		return v.showWebhook(webhookBody{Secret: made.Secret})
	}
	return v.showWebhookForm(f)
}

// storedWebhookForm returns the form for the webhook in the address.
func (v *visit) storedWebhookForm() (webhookForm, error) {
	w, err := v.api().Webhook(v.r.Context(), v.hook())
	f := webhookForm{ID: w.ID, Tenant: w.Tenant, URL: w.URL, Events: w.Events, Disabled: !w.Enabled, Action: v.hookPath() + "/edit", Back: v.hookPath()}
	if !slices.Contains(w.Integrations, wire.All) {
		f.Integrations = strings.Join(w.Integrations, " ")
	}
	f.Basis = basisOf(f.values())
	return f, err
}

// editWebhook answers GET /ui/webhooks/{tenant}/{id}/edit.
func (v *visit) editWebhook() error {
	f, err := v.storedWebhookForm()
	if err != nil {
		return err
	}
	return v.showWebhookForm(f)
}

// saveWebhook answers POST /ui/webhooks/{tenant}/{id}/edit. Only its button "enable" enables a disabled webhook.
func (v *visit) saveWebhook() error {
	f, err := v.storedWebhookForm()
	if err != nil {
		return err
	}
	isAccepted := v.acceptEdit("webhook", f.values())
	f = v.typedWebhook(f)
	if !isAccepted {
		return v.showWebhookForm(f)
	}
	saved, ok := v.putWebhook(f)
	switch {
	case !ok:
		return v.showWebhookForm(f)
	case len(saved.Warnings) > 0:
		v.notice = "The webhook is saved. " + strings.Join(saved.Warnings, " ")
		return v.webhook()
	case !saved.Enabled:
		return v.back(f.Back, "webhook-saved-disabled")
	}
	return v.back(f.Back, "webhook-saved")
}

// typedWebhook returns a form with what the person has entered.
func (v *visit) typedWebhook(f webhookForm) webhookForm {
	form := v.r.PostForm
	f.URL, f.Integrations, f.Events = form.Get("url"), form.Get("integrations"), form["event"]
	return f
}

// putWebhook stores a webhook. If that is refused, it notes why for the form.
func (v *visit) putWebhook(f webhookForm) (_ wire.WebhookWithSecret, ok bool) {
	if len(f.Events) == 0 {
		v.fault(field{Name: "event", Label: "Events"}, "Choose at least one kind of event.")
		return wire.WebhookWithSecret{}, false
	}
	enabled := !f.Disabled || v.r.PostForm.Has("enable")
	w, err := v.api().PutWebhook(v.r.Context(), f.ID, wire.NewWebhook{
		URL: f.URL, Events: f.Events, Tenant: cmp.Or(f.Tenant, v.key.Tenant), Integrations: splitList(f.Integrations), Enabled: &enabled,
	})
	if err != nil {
		v.refuse(err)
		if _, reason := explain(err); v.faults["url"] != "" {
			v.faults["url"] += " " + reason // it says why the address cannot be used
		}
	}
	return w, err == nil
}
