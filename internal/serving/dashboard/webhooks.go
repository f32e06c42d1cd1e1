package dashboard

import (
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// listedWebhook is a webhook with its state.
type listedWebhook struct {
	wire.Webhook
	Status status
	Counts wire.WebhookStatus
}

// deliveryCounts returns how many deliveries to a webhook wait or are parked.
func deliveryCounts(w wire.Webhook, st wire.Status) wire.WebhookStatus {
	if i := slices.IndexFunc(st.Webhooks, func(s wire.WebhookStatus) bool { return s.ID == w.ID && s.Tenant == w.Tenant }); i >= 0 {
		return st.Webhooks[i]
	}
	return wire.WebhookStatus{}
}

// webhooks answers GET /ui/webhooks.
func (v *visit) webhooks() error {
	api := v.api()
	st, err := v.status()
	if err != nil {
		return err
	}
	var all []listedWebhook
	for cursor := ""; ; {
		list, err := api.Webhooks(v.r.Context(), cursor, 1000)
		if err != nil {
			return err
		}
		for _, w := range list.Webhooks {
			all = append(all, listedWebhook{w, ofWebhook(w, st), deliveryCounts(w, st)})
		}
		if cursor = list.NextCursor; cursor == "" {
			return v.show("webhooks", "Webhooks", all)
		}
	}
}

// status returns what is found; nothing if the key may not see it.
func (v *visit) status() (st wire.Status, err error) {
	if !v.can(wire.PermAccountsRead) {
		return st, nil
	}
	return v.health()
}

// webhookBody is the content of a webhook's page.
type webhookBody struct {
	wire.Webhook
	Status     status
	Counts     wire.WebhookStatus
	Path       string
	State      string // the filter
	Deliveries []wire.Delivery
	Next       string
	Secret     wire.Secret       // new; empty: it was not replaced now
	Test       *wire.WebhookTest // just done
}

// gapReminder is how long the page of a webhook that was enabled again says that it has missed events.
const gapReminder = 7 * 24 * time.Hour

// WasDisabledLately reports whether the webhook was enabled again in the time of gapReminder.
func (b webhookBody) WasDisabledLately() bool {
	return b.EnabledAt.After(b.CreatedAt.Time) && time.Since(b.EnabledAt.Time) < gapReminder
}

// NextAttempt says when a delivery is sent again, as the end of a sentence. It is empty if no attempt is planned.
func (b webhookBody) NextAttempt(d wire.Delivery) template.HTML {
	switch {
	case d.NextAttemptAt.IsZero():
		return ""
	case !b.Enabled:
		return ", waits until the webhook is enabled"
	case !d.NextAttemptAt.After(time.Now()):
		return ", next is due"
	}
	return ", next " + timeElement(d.NextAttemptAt)
}

func (v *visit) hook() client.Hook {
	return client.Hook{Tenant: v.r.PathValue("tenant"), ID: v.r.PathValue("id")}
}

// hookPath returns the address of a webhook's page. Webhooks of no tenant have "*" there.
func hookPath(tenant, id string) string {
	return "/ui/webhooks/" + url.PathEscape(tenant) + "/" + url.PathEscape(id)
}

const deliveriesAtOnce = 50

// webhook answers GET /ui/webhooks/{tenant}/{id}.
func (v *visit) webhook() error { return v.showWebhook(webhookBody{}) }

// showWebhook shows a webhook, with the results in b.
func (v *visit) showWebhook(b webhookBody) error {
	var err error
	if b.Webhook, err = v.api().Webhook(v.r.Context(), v.hook()); err != nil {
		return err
	}
	st, err := v.status()
	if err != nil {
		return err
	}
	b.Status, b.Counts = ofWebhook(b.Webhook, st), deliveryCounts(b.Webhook, st)
	b.State = v.value("state")
	list, err := v.api().Deliveries(v.r.Context(), v.hook(), client.DeliveryFilter{State: b.State, Cursor: v.value("cursor"), Limit: deliveriesAtOnce})
	if err != nil {
		return err
	}
	b.Path, b.Deliveries = hookPath(b.Tenant, b.ID), list.Deliveries
	if list.NextCursor != "" {
		b.Next = b.Path + "?" + url.Values{"state": {b.State}, "cursor": {list.NextCursor}}.Encode()
	}
	v.subtitle = b.URL
	return v.show("webhook", b.ID, b)
}

// testWebhook answers POST …/test.
func (v *visit) testWebhook() error {
	test, err := v.api().TestWebhook(v.r.Context(), v.hook())
	if err != nil {
		return v.webhookRefused(err)
	}
	return v.showWebhook(webhookBody{Test: &test})
}

// hookPath returns the address of the page of the webhook that a request names.
func (v *visit) hookPath() string { return hookPath(v.r.PathValue("tenant"), v.r.PathValue("id")) }

// rotateWebhook answers POST …/rotate: it asks once before it does so. The new secret is only on
// the page that answers.
func (v *visit) rotateWebhook() error {
	switch isConfirmed, err := v.confirmedWebhook(); {
	case err != nil:
		return err
	case !isConfirmed:
		return v.show("webhooksecret", "Replace the secret of "+v.r.PathValue("id")+"?", v.hookPath())
	}
	hook, err := v.api().RotateWebhook(v.r.Context(), v.hook(), wire.Rotation{Overlap: v.r.PostForm.Get("overlap")})
	if err != nil {
		return v.webhookRefused(err)
	}
	return v.showWebhook(webhookBody{Secret: hook.Secret})
}

// enableWebhook answers POST …/enable.
func (v *visit) enableWebhook() error { return v.switchWebhook(true, "enabled") }

// disableWebhook answers POST …/disable: it asks once before it does so.
func (v *visit) disableWebhook() error {
	switch isConfirmed, err := v.confirmedWebhook(); {
	case err != nil:
		return err
	case !isConfirmed:
		return v.ask("Disable the webhook "+v.r.PathValue("id")+"?", "It gets no event that happens until you enable it again.", "Disable", v.hookPath())
	}
	return v.switchWebhook(false, "disabled")
}

func (v *visit) switchWebhook(enabled bool, done string) error {
	w, err := v.api().Webhook(v.r.Context(), v.hook())
	if err != nil {
		return err
	}
	n := wire.NewWebhook{URL: w.URL, Events: w.Events, Tenant: w.Tenant, Integrations: w.Integrations, Enabled: &enabled}
	if _, err := v.api().PutWebhook(v.r.Context(), w.ID, n); err != nil {
		return v.webhookRefused(err)
	}
	return v.back(v.hookPath(), done)
}

// deleteWebhook answers POST …/delete: it asks once before it does so.
func (v *visit) deleteWebhook() error {
	switch isConfirmed, err := v.confirmedWebhook(); {
	case err != nil:
		return err
	case !isConfirmed:
		text := "Its deliveries are deleted, too, also those that were not sent yet." + v.effectsOfDeleting(wire.SetupWebhooks, v.hook().Name())
		return v.ask("Delete the webhook "+v.r.PathValue("id")+"?", text, "Delete", v.hookPath())
	}
	if err := v.api().DeleteWebhook(v.r.Context(), v.hook()); err != nil {
		return v.webhookRefused(err)
	}
	return v.back("/ui/webhooks", "webhook")
}

// webhookRefused shows the webhook, and what did not work.
func (v *visit) webhookRefused(err error) error {
	v.refuse(err)
	return v.showWebhook(webhookBody{})
}

// replay answers POST …/replay, for one delivery.
func (v *visit) replay() error { return v.send(wire.Replay{Delivery: v.r.PostForm.Get("delivery")}) }

// sendAll answers POST …/send, for all deliveries that wait and all that grantd has given up.
func (v *visit) sendAll() error { return v.send(wire.Replay{Pending: true, Parked: true}) }

func (v *visit) send(selection wire.Replay) error {
	w, err := v.api().Webhook(v.r.Context(), v.hook())
	if err != nil {
		return err
	}
	if !w.Enabled {
		return v.webhookRefused(&problem{http.StatusConflict, "Nothing was sent, because the webhook is disabled. Enable it first."})
	}
	sent, err := v.api().Replay(v.r.Context(), v.hook(), selection)
	switch {
	case err != nil:
		return v.webhookRefused(err)
	case sent.More:
		return v.back(v.hookPath(), "more")
	case sent.Replayed > 0:
		return v.back(v.hookPath(), "replayed")
	}
	return v.back(v.hookPath(), "nothing")
}
