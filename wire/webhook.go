package wire

import "log/slog"

// NewWebhook is the body of PUT /v1/webhooks/{id}.
type NewWebhook struct {
	URL string `json:"url" clean:"url"`
	// Events are types of events; "*" means all except integrated_account:refreshed, and
	// is the default.
	Events []string `json:"events" clean:"word"`
	// Tenant whose events are sent, or [All]; absent: the key's.
	Tenant string `json:"tenant,omitempty" clean:"name"`
	// Integrations whose events are sent; absent, or only [All]: all.
	Integrations []string `json:"integrations,omitempty" clean:"name"`
	Enabled      *bool    `json:"enabled,omitempty"` // absent: true
	// Secret signs the messages: whsec_ and base64 of 24 to 64 bytes. If it is absent,
	// a new end point gets a new one and an old end point keeps its own.
	Secret Secret `json:"secret,omitempty" clean:"token"`
	// Overlap is how long the secret that Secret replaces also signs; absent: 24h. With "0s", only Secret signs.
	Overlap string `json:"overlap,omitempty" clean:"text"`
	// Reinstate accepts a Secret that is withdrawn, because it was deleted or replaced before.
	Reinstate bool `json:"reinstate,omitempty"`
}

// LogValue omits the secret and the URL, which may hold a token.
func (n NewWebhook) LogValue() slog.Value {
	return slog.GroupValue(slog.String("tenant", n.Tenant), slog.Any("events", n.Events))
}

// Webhook is an end point of webhooks, without its secret.
type Webhook struct {
	ID           string   `json:"id"`
	Tenant       string   `json:"tenant"` // [All]: of no tenant
	URL          string   `json:"url"`
	Events       []string `json:"events"`
	Integrations []string `json:"integrations"` // ["*"]: all
	Enabled      bool     `json:"enabled"`
	// Reason says why it was disabled, unless an operator did it.
	Reason string `json:"reason"`
	// OldSecretsUntil are the times until which earlier secrets also sign.
	OldSecretsUntil []Time `json:"old_secrets_until"`
	CreatedAt       Time   `json:"created_at"`
	UpdatedAt       Time   `json:"updated_at"`
	// Warnings are only in the answer to a change; see [CreatedKey].
	Warnings []string `json:"warnings,omitempty"`
}

// WebhookWithSecret is the answer that makes an end point or replaces its secret. Only
// this answer has the secret.
type WebhookWithSecret struct {
	Webhook
	Secret Secret `json:"secret"`
}

// LogValue returns the end point's name.
func (w WebhookWithSecret) LogValue() slog.Value {
	return slog.GroupValue(slog.String("id", w.ID), slog.String("tenant", w.Tenant))
}

// WebhookList is a page of end points, in order of tenant and id.
type WebhookList struct {
	Webhooks   []Webhook `json:"webhooks"`
	NextCursor string    `json:"next_cursor"` // empty: the list is complete
}

// Rotation is the body of POST /v1/webhooks/{id}/rotate.
type Rotation struct {
	// Overlap is how long the old secret also signs, such as 24h; absent: 24h.
	Overlap string `json:"overlap,omitempty" clean:"text"`
	Secret  Secret `json:"secret,omitempty" clean:"token"` // absent: the server makes one
	// Reinstate accepts a Secret that is withdrawn, because it was deleted or replaced before.
	Reinstate bool `json:"reinstate,omitempty"`
}

// LogValue omits the secret.
func (r Rotation) LogValue() slog.Value {
	return slog.GroupValue(slog.String("overlap", r.Overlap))
}

// WebhookTest is the result of a test.
type WebhookTest struct {
	Delivered bool   `json:"delivered"`   // the end point answered 2xx
	Status    int    `json:"http_status"` // 0: there was no answer
	LatencyMS int64  `json:"latency_ms"`
	Answer    string `json:"answer"` // the first bytes, without control characters
	Error     string `json:"error"`  // why there was no answer
}

// States of a delivery.
const (
	DeliveryPending   = "pending"
	DeliveryDelivered = "delivered"
	DeliveryParked    = "parked"
)

// Delivery is an event on its way to an end point.
type Delivery struct {
	ID          string `json:"id"`
	Event       string `json:"event"` // the id that the message carries as webhook-id
	Type        string `json:"type"`
	Account     string `json:"account"` // tenant/id; empty: the event is not about an account
	Integration string `json:"integration"`
	State       string `json:"state"`
	Attempts    int    `json:"attempts"`
	EventAt     Time   `json:"event_at"` // when it happened

	// The newest attempt.
	LastAttemptAt Time   `json:"last_attempt_at"`
	Status        int    `json:"http_status"` // 0: there was no answer, or no attempt yet
	LatencyMS     int64  `json:"latency_ms"`
	Answer        string `json:"answer"`
	Error         string `json:"error"`

	// NextAttemptAt is null unless the delivery is pending, and while an earlier event
	// of the same account is pending.
	NextAttemptAt Time `json:"next_attempt_at"`
}

// DeliveryList is a page of deliveries, newest first.
type DeliveryList struct {
	Deliveries []Delivery `json:"deliveries"`
	NextCursor string     `json:"next_cursor"` // empty: the list is complete
}

// Replay is the body of POST /v1/webhooks/{id}/replay. It selects one delivery, the
// events in a range of times, all parked deliveries, or all pending ones.
type Replay struct {
	Delivery string `json:"delivery,omitempty" clean:"text"`
	From     Time   `json:"from,omitzero"` // including From
	To       Time   `json:"to,omitzero"`   // excluding To
	Parked   bool   `json:"parked,omitempty"`
	// Pending sends now what waits for its next attempt.
	Pending bool `json:"pending,omitempty"`
}

// Replayed is the result of a Replay.
type Replayed struct {
	Replayed int `json:"replayed"`
	// More: some are left; ask again when these are delivered.
	More bool `json:"more"`
}
