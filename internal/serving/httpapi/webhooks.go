package httpapi

import (
	"cmp"
	"errors"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/activity/events/webhook"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/time/duration"
	"github.com/grantd/grantd/wire"
)

// The names of webhooks are unique within their tenant, as those of accounts are, so that
// no key learns which names other tenants use. A key of one tenant names webhooks of its
// tenant. A key of all tenants names webhooks of no tenant, or chooses with ?tenant=.

// webhookTenant returns the tenant whose webhooks a request is about; empty: webhooks of
// no tenant. asked is the tenant in the request, which may be empty or wire.All.
func (req *request) webhookTenant(asked string) (string, error) {
	if asked != "" && asked != wire.All {
		if err := model.CheckID("tenant", asked); err != nil {
			return "", err
		}
		if !req.key.SeesTenant(asked) {
			return "", notFound()
		}
		return asked, nil
	}
	if req.key.Tenant == wire.All {
		return "", nil
	}
	if asked == wire.All {
		return "", notFound()
	}
	return req.key.Tenant, nil
}

// webhook finds the webhook that a request names, within the key's scope. allowed are
// the query parameters that the request takes besides tenant.
func (req *request) webhook(allowed ...string) (w *webhooks.Webhook, q url.Values, err error) {
	id, err := req.pathID("webhook")
	if err != nil {
		return nil, nil, err
	}
	if q, err = req.query(append(allowed, "tenant")...); err != nil {
		return nil, nil, err
	}
	tenant, err := req.webhookTenant(q.Get("tenant"))
	if err != nil {
		return nil, nil, err
	}
	if err := req.need(wire.PermAdmin); err != nil {
		return nil, nil, err
	}
	w, ok := req.a.Registry.Webhooks.Webhook(tenant, id)
	if !ok || !req.seesWebhook(w) {
		return nil, nil, notFound()
	}
	return w, q, nil
}

// coversWebhook reports whether all events that a webhook gets are in the key's scope.
func (req *request) coversWebhook(spec webhooks.Spec) bool {
	return req.key.Covers(spec.Scope())
}

// seesWebhook reports whether the key covers a webhook, or is the maker to whose scope the webhook is limited.
func (req *request) seesWebhook(w *webhooks.Webhook) bool {
	maker, isLimited := req.a.Registry.Webhooks.LimitedBy(w)
	return req.coversWebhook(w.Spec) || isLimited && maker.ID == req.key.ID
}

// makerWarnings says so if a webhook gets fewer events than it subscribes to.
func (req *request) makerWarnings(w *webhooks.Webhook) []string {
	maker, isLimited := req.a.Registry.Webhooks.LimitedBy(w)
	if !isLimited {
		return nil
	}
	return []string{"The webhook " + w.Name() + " gets only the events that the API key " + maker.ID + " sees, because that key has set its URL. " +
		"To get all its events, widen that key, or create the webhook anew with another key."}
}

// putWebhook answers PUT /v1/webhooks/{id} with 201 and the secret for a new webhook, and
// with 200 for a replaced one.
func (a *api) putWebhook(req *request) error {
	id, err := req.pathID("webhook")
	if err != nil {
		return err
	}
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	q, err := req.query("tenant")
	if err != nil {
		return err
	}
	spec, given, err := req.newWebhook(q.Get("tenant"), id, body)
	if err != nil {
		return err
	}
	if old, ok := a.Registry.Webhooks.Webhook(spec.Tenant, id); ok && !req.coversWebhook(old.Spec) {
		return notFound()
	}
	if err := a.checkDeliverable(req, spec, given); err != nil {
		return err
	}
	fresh := webhook.NewSecret()
	w, created, err := a.Registry.Webhooks.PutWebhook(&req.ctx, id, spec, given, fresh)
	if err != nil {
		return err
	}
	out := wire.WebhookWithSecret{Webhook: webhookOf(w)}
	out.Warnings = append(req.unknownIntegrations(w.Integrations), req.makerWarnings(w)...)
	if !created {
		return req.json(http.StatusOK, out.Webhook)
	}
	if given.IsZero() {
		given = fresh
	}
	location := "/v1/webhooks/" + id
	if spec.Tenant != "" {
		location += "?tenant=" + url.QueryEscape(spec.Tenant)
	}
	req.setLocation(location)
	out.Secret = wire.Secret(given.Reveal())
	return req.json(http.StatusCreated, out)
}

// checkDeliverable refuses a webhook whose messages could not be signed, or would not be sent.
func (a *api) checkDeliverable(req *request, spec webhooks.Spec, given model.Secret) error {
	if !given.IsZero() {
		if err := webhook.CheckSecret(given); err != nil {
			return invalid("Field \"secret\": %s.", err)
		}
	}
	if spec.Enabled {
		if err := a.Deliveries.CheckReach(&req.ctx, spec.URL); err != nil {
			return err
		}
	}
	return nil
}

// newWebhook reads the webhook in a request, and the secret that comes with it. It refuses
// a webhook that would get events which the key does not see.
func (req *request) newWebhook(asked, id string, body []byte) (spec webhooks.Spec, given model.Secret, err error) {
	if body, err = withoutReadOnly[wire.Webhook, wire.NewWebhook](body, id); err != nil {
		return spec, given, err
	}
	var in wire.NewWebhook
	if err := decode(body, &in); err != nil {
		return spec, given, err
	}
	if in.Tenant == "" {
		in.Tenant = asked
	} else if asked != "" && asked != in.Tenant {
		return spec, given, invalid("Query parameter tenant and field \"tenant\" name two different tenants. Send one of them.")
	}
	if in.Events == nil {
		in.Events = []string{delivery.AllEvents}
	}
	spec = webhooks.Spec{URL: in.URL, Events: in.Events, Enabled: in.Enabled == nil || *in.Enabled}
	if spec.Tenant, err = req.webhookTenant(in.Tenant); err != nil {
		return spec, given, err
	}
	if err := req.need(wire.PermAdmin); err != nil {
		return spec, given, err
	}
	if spec.Integrations, err = webhookIntegrations(in.Integrations); err != nil {
		return spec, given, err
	}
	spec.Reinstate, spec.Origin = in.Reinstate, req.key.Makes()
	if spec.Overlap, err = overlapOf(in.Overlap); err != nil {
		return spec, given, err
	}
	if !req.coversWebhook(spec) {
		return spec, given, &problem{kind: kindForbidden, detail: "This API key cannot subscribe to events that it does not see itself. Name integrations in its scope."}
	}
	spec.ConfirmedAt = spec.Origin.Maker().At
	return spec, model.NewSecret(in.Secret.Reveal()), nil
}

// webhookIntegrations checks the list; nil: all integrations.
func webhookIntegrations(list []string) ([]string, error) {
	if list == nil || slices.Equal(list, []string{wire.All}) {
		return nil, nil
	}
	if len(list) == 0 {
		return nil, invalid("Field \"integrations\" is an empty list: nothing would be sent. Leave the field out, or send [\"*\"], for all integrations.")
	}
	for i, id := range list {
		if err := model.CheckIntegration("integration", id); err != nil {
			return nil, invalid("Field \"integrations[%d]\" does not name an integration: %s.", i, err)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(list))), nil
}

func (a *api) getWebhook(req *request) error {
	w, _, err := req.webhook()
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, webhookOf(w))
}

func (a *api) listWebhooks(req *request) error {
	if err := req.need(wire.PermAdmin); err != nil {
		return err
	}
	q, err := req.query("limit", "cursor")
	if err != nil {
		return err
	}
	items, next, err := sortedList[*webhooks.Webhook]{
		after:  func(name string) iter.Seq[*webhooks.Webhook] { return a.Registry.Webhooks.After(req.key.Tenant, name) },
		name:   (*webhooks.Webhook).Name,
		isName: func(string) bool { return true },
		shows:  req.seesWebhook,
	}.page(q)
	if err != nil {
		return err
	}
	list := wire.WebhookList{Webhooks: make([]wire.Webhook, len(items)), NextCursor: next}
	for i, w := range items {
		list.Webhooks[i] = webhookOf(w)
	}
	return req.json(http.StatusOK, list)
}

// webhookOf returns a webhook as the API shows it.
func webhookOf(w *webhooks.Webhook) wire.Webhook {
	out := wire.Webhook{
		ID: w.ID, Tenant: cmp.Or(w.Tenant, wire.All), URL: w.URL, Events: w.Events, Integrations: w.Integrations, Enabled: w.Enabled, Reason: w.Reason,
		OldSecretsUntil: []wire.Time{}, EnabledAt: wire.At(w.Since), CreatedAt: wire.At(w.CreatedAt), UpdatedAt: wire.At(w.UpdatedAt),
	}
	if w.Integrations == nil {
		out.Integrations = []string{wire.All}
	}
	for _, until := range w.Overlaps(time.Now()) {
		out.OldSecretsUntil = append(out.OldSecretsUntil, wire.At(until))
	}
	return out
}

func (a *api) deleteWebhook(req *request) error {
	w, q, err := req.webhook("prune")
	if err != nil {
		return err
	}
	prune, err := flagOf(q, "prune")
	if err != nil {
		return err
	}
	remove := a.Registry.Webhooks.DeleteWebhook
	if prune {
		remove = a.Registry.Webhooks.PruneWebhook
	}
	if err := remove(&req.ctx, w.Tenant, w.ID); err != nil {
		return err
	}
	req.WriteHeader(http.StatusNoContent)
	return nil
}

const defaultOverlap = 24 * time.Hour

// overlapOf reads how long a replaced secret stays in use.
func overlapOf(text string) (time.Duration, error) {
	if text == "" {
		return defaultOverlap, nil
	}
	overlap, err := duration.Parse(text)
	if err != nil || overlap < 0 {
		return 0, invalid("Field \"overlap\" must be a duration such as 24h, or 0s for none.")
	}
	return overlap, nil
}

// rotateWebhook answers POST /v1/webhooks/{id}/rotate.
func (a *api) rotateWebhook(req *request) error {
	w, _, err := req.webhook()
	if err != nil {
		return err
	}
	var in wire.Rotation
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	overlap, err := overlapOf(in.Overlap)
	if err != nil {
		return err
	}
	secret := model.NewSecret(in.Secret.Reveal())
	if secret.IsZero() {
		secret = webhook.NewSecret()
	} else if err := webhook.CheckSecret(secret); err != nil {
		return invalid("Field \"secret\": %s.", err)
	}
	change := webhooks.Change{Overlap: overlap, Reinstate: in.Reinstate, Origin: req.key.Makes()}
	if w, err = a.Registry.Webhooks.RotateWebhook(&req.ctx, w.Tenant, w.ID, secret, change); err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.WebhookWithSecret{Webhook: webhookOf(w), Secret: wire.Secret(secret.Reveal())})
}

// testWebhook answers POST /v1/webhooks/{id}/test. It sends a message now, once.
func (a *api) testWebhook(req *request) error {
	w, _, err := req.webhook()
	if err != nil {
		return err
	}
	got, err := a.Deliveries.Test(&req.ctx, w.Name())
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.WebhookTest{
		Delivered: got.Taken(), Status: got.Status, LatencyMS: got.Latency.Milliseconds(), Answer: got.Answer, Error: got.Error,
	})
}

// deliveries answers GET /v1/webhooks/{id}/deliveries.
func (a *api) deliveries(req *request) error {
	w, values, err := req.webhook("state", "account", "limit", "cursor")
	if err != nil {
		return err
	}
	q := delivery.Query{Webhook: w.Name(), State: delivery.State(clean.Word(values.Get("state")))}
	switch q.State {
	case "", delivery.Pending, delivery.Delivered, delivery.Parked:
	default:
		return invalid("Query parameter state must be one of pending, delivered, parked.")
	}
	if name := values.Get("account"); name != "" {
		if q.Ref, err = model.ParseRef(name); err != nil {
			return err
		}
	}
	if q.Limit, err = limitOf(values); err != nil {
		return err
	}
	after, err := decodeCursor(values)
	if err != nil {
		return err
	}
	var cursor delivery.Cursor
	if after != "" {
		if cursor.Group, cursor.Place, err = a.DeliveryIDs.Parse(&req.ctx, after); errors.Is(err, model.ErrBadName) {
			return badCursor()
		} else if err != nil {
			return err
		}
	}
	all, next, err := a.Deliveries.Deliveries(&req.ctx, q, cursor)
	if err != nil {
		return err
	}
	list := wire.DeliveryList{Deliveries: []wire.Delivery{}}
	for i := range all {
		if w.Wants(&all[i].Event) { // the others are older than the last change of the webhook
			d := deliveryOf(&all[i])
			if d.ID, err = a.DeliveryIDs.Of(&req.ctx, all[i].Group, all[i].Place); err != nil {
				return err
			}
			list.Deliveries = append(list.Deliveries, d)
		}
	}
	if next != (delivery.Cursor{}) {
		id, err := a.DeliveryIDs.Of(&req.ctx, next.Group, next.Place)
		if err != nil {
			return err
		}
		list.NextCursor = encodeCursor(id)
	}
	return req.json(http.StatusOK, list)
}

// deliveryOf returns a delivery as the API shows it, without its id.
func deliveryOf(l *delivery.Listed) wire.Delivery {
	e := &l.Event
	d := wire.Delivery{
		Event: e.ID, Type: string(e.Type), Integration: e.Integration, State: string(l.State), Attempts: l.Attempts, EventAt: wire.At(e.At),
		LastAttemptAt: wire.At(l.LastAt), Status: l.Status, LatencyMS: l.Latency.Milliseconds(), Answer: l.Answer, Error: l.Error,
		NextAttemptAt: wire.At(l.NextAt),
	}
	if e.Ref.ID != "" {
		d.Account = e.Ref.String()
	}
	return d
}

// replay answers POST /v1/webhooks/{id}/replay.
func (a *api) replay(req *request) error {
	w, _, err := req.webhook()
	if err != nil {
		return err
	}
	var in wire.Replay
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	r := delivery.Replay{Webhook: w.Name(), From: in.From.Time, To: in.To.Time, Parked: in.Parked, Pending: in.Pending}
	var group *uint16
	if in.Delivery != "" {
		of, place, err := a.DeliveryIDs.Parse(&req.ctx, in.Delivery)
		if err != nil && !errors.Is(err, model.ErrBadName) {
			return err
		}
		if err != nil {
			return invalid("Field \"delivery\" is not the id of a delivery. Take one from GET /v1/webhooks/%s/deliveries.", w.ID)
		}
		group, r.Place = &of, place
	}
	// The dashboard's "Send all now" selects both kinds in one request, so that it has one entry in the audit log.
	// The pending deliveries go first, because the parked ones are pending too once they are selected.
	selections := []delivery.Replay{r}
	if r.Pending && r.Parked && req.fromDashboard() {
		selections = append(selections, r)
		selections[0].Parked, selections[1].Pending = false, false
	}
	if err := selections[0].Validate(); err != nil {
		return invalid("Send exactly one of \"delivery\", \"parked\", \"pending\", and a range of \"from\" and \"to\" that does not end before it begins.")
	}
	var out wire.Replayed
	for _, selection := range selections {
		n, more, err := a.Deliveries.Replay(&req.ctx, selection, group)
		if err != nil {
			return err
		}
		out.Replayed, out.More = out.Replayed+n, out.More || more
	}
	return req.json(http.StatusOK, out)
}
