package wire

import "log/slog"

// NewWebhook is a webhook to store.
//
// It is the body of PUT /v1/webhooks/{id}.
type NewWebhook struct {
	// Where grantd posts the events. A private address must be allowed in the setting `outgoing.allow`.
	URL string `json:"url" clean:"url" format:"uri" maxLength:"2048"`
	// The types of events to deliver. `*` stands for all types except `integrated_account:refreshed`, and is
	// the default.
	Events []string `json:"events" clean:"word" minItems:"1" schema:"optional,unique"`
	// Deliver only the events of this tenant. `*` selects all tenants and the events of integrations. The
	// default is the API key's tenant.
	Tenant string `json:"tenant,omitempty" clean:"name" minLength:"1" maxLength:"128"`
	// Deliver only the events of these integrations. The default is all integrations.
	Integrations []string `json:"integrations,omitempty" clean:"name" minLength:"1" maxLength:"128" minItems:"1"`
	// With `false`, the webhook gets no events. Events that happen while it is disabled are not delivered
	// later, even if you enable it again.
	Enabled *bool `json:"enabled,omitempty" default:"true"`
	// The signing secret: `whsec_` followed by 24 to 64 bytes in base64. By default, grantd generates one.
	//
	// An existing webhook keeps its secret if this is empty.
	Secret Secret `json:"secret,omitempty" clean:"token"`
	// How long the secret that `secret` replaces also signs. The default is `24h`. With `0s`, all older
	// secrets end, even if you send no `secret`.
	Overlap string `json:"overlap,omitempty" clean:"text"`
	// Accept a secret that is withdrawn, because it was deleted or replaced before.
	Reinstate bool `json:"reinstate,omitempty"`
}

// LogValue omits the secret and the URL, which may hold a token.
func (n NewWebhook) LogValue() slog.Value {
	return slog.GroupValue(slog.String("tenant", n.Tenant), slog.Any("events", n.Events))
}

// Webhook is an endpoint to which grantd sends events.
type Webhook struct {
	// The webhook's id, which is unique within its tenant.
	ID string `json:"id"`
	// The tenant whose events are delivered, or `*` for all tenants.
	Tenant string `json:"tenant"`
	// Where grantd posts the events.
	URL string `json:"url"`
	// The types of events that are delivered.
	Events []string `json:"events"`
	// The integrations whose events are delivered. `*` stands for all of them.
	Integrations []string `json:"integrations"`
	// Whether grantd delivers events.
	Enabled bool `json:"enabled"`
	// When the webhook was created or last enabled. If that is after `created_at`, it has missed any events that
	// happened while it was disabled.
	EnabledAt Time `json:"enabled_at"`
	// Why grantd itself disabled the webhook, which it does when the receiver answers 410.
	Reason string `json:"reason"`
	// For each earlier secret that grantd still signs with, the time at which it stops doing so.
	OldSecretsUntil []Time `json:"old_secrets_until"`
	// When the webhook was created.
	CreatedAt Time `json:"created_at"`
	// When the webhook last changed.
	UpdatedAt Time `json:"updated_at"`
	// Hints about possible mistakes in the request, such as an integration that does not exist.
	Warnings []string `json:"warnings,omitempty"`
}

// WebhookWithSecret is a webhook, with its secret if that is new.
type WebhookWithSecret struct {
	Webhook
	// The signing secret. grantd does not show it again.
	Secret Secret `json:"secret"`
}

// LogValue returns the end point's name.
func (w WebhookWithSecret) LogValue() slog.Value {
	return slog.GroupValue(slog.String("id", w.ID), slog.String("tenant", w.Tenant))
}

// WebhookList is a page of webhooks.
//
// They are in order of tenant and id.
type WebhookList struct {
	// The webhooks.
	Webhooks []Webhook `json:"webhooks"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}

// Rotation is a request for a new signing secret.
//
// It is the body of POST /v1/webhooks/{id}/rotate.
type Rotation struct {
	// How long grantd also signs with the old secret, such as `24h`. The maximum is 30 days, and `0s` retires
	// the old secret at once.
	Overlap string `json:"overlap,omitempty" clean:"text" default:"24h"`
	// The new secret. By default, grantd generates one.
	Secret Secret `json:"secret,omitempty" clean:"token"`
	// Accept a secret that is withdrawn, because it was deleted or replaced before.
	Reinstate bool `json:"reinstate,omitempty"`
}

// LogValue omits the secret.
func (r Rotation) LogValue() slog.Value {
	return slog.GroupValue(slog.String("overlap", r.Overlap))
}

// WebhookTest describes how the receiver answered a test message.
type WebhookTest struct {
	// Whether the receiver answered with a 2xx status.
	Delivered bool `json:"delivered"`
	// The receiver's status, or 0 if it did not answer.
	Status int `json:"http_status"`
	// How long the attempt took, in milliseconds.
	LatencyMS int64 `json:"latency_ms"`
	// The first 1 KiB of the receiver's answer, without control characters.
	Answer string `json:"answer"`
	// Why there was no answer.
	Error string `json:"error"`
}

// States of a delivery.
const (
	DeliveryPending   = "pending"
	DeliveryDelivered = "delivered"
	DeliveryParked    = "parked"
)

// Delivery is one event on its way to one webhook.
type Delivery struct {
	// The delivery's id.
	ID string `json:"id"`
	// The event's id, which the message carries as `webhook-id`.
	Event string `json:"event"`
	// The event's type.
	Type string `json:"type"`
	// The event's account as `tenant/id`. It is empty if the event concerns no account.
	Account string `json:"account"`
	// The event's integration.
	Integration string `json:"integration"`
	// A parked delivery is not tried again until you replay it.
	State string `json:"state" values:"DeliveryPending.."`
	// The number of attempts since the delivery was created or last replayed.
	Attempts int `json:"attempts"`
	// When the event happened.
	EventAt Time `json:"event_at"`
	// When the last attempt was made.
	LastAttemptAt Time `json:"last_attempt_at"`
	// The status of the last attempt, or 0 if there has been no answer.
	Status int `json:"http_status"`
	// How long the last attempt took, in milliseconds.
	LatencyMS int64 `json:"latency_ms"`
	// The beginning of the receiver's last answer.
	Answer string `json:"answer"`
	// Why the last attempt got no answer.
	Error string `json:"error"`
	// When the next attempt is due. For a pending delivery, null means that it waits for an earlier event of
	// the same account.
	NextAttemptAt Time `json:"next_attempt_at"`
}

// DeliveryList is a page of deliveries.
//
// They are listed newest first.
type DeliveryList struct {
	// The deliveries, newest first.
	Deliveries []Delivery `json:"deliveries"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}

// Replay holds the deliveries to send again. Choose exactly one of `delivery`, `parked`, `pending`, or a
// period.
//
// It is the body of POST /v1/webhooks/{id}/replay.
type Replay struct {
	// The id of one delivery.
	Delivery string `json:"delivery,omitempty" clean:"text"`
	// The start of the period in which the events happened.
	From Time `json:"from,omitzero"`
	// The end of that period, which is not included.
	To Time `json:"to,omitzero"`
	// With `true`, send all parked deliveries.
	Parked bool `json:"parked,omitempty"`
	// With `true`, send all deliveries that are waiting for their next attempt.
	Pending bool `json:"pending,omitempty"`
}

// Replayed is the result of a replay.
type Replayed struct {
	// The number of deliveries that will be sent again.
	Replayed int `json:"replayed"`
	// True if there were too many deliveries for one call. Repeat the call when these have been delivered.
	More bool `json:"more"`
}
