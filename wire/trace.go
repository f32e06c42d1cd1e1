package wire

// KeyTrace is the answer of GET /v1/keys:trace: what an API key or a person has left behind, directly or through
// other keys.
type KeyTrace struct {
	// Objects still exist and give access. Each key follows the key that has made it.
	Objects []TracedObject `json:"objects"`
	// Actions are what the audit log has of the same keys, the oldest first.
	Actions []TracedAction `json:"actions"`
	// Warnings are sentences about what the trace may lack.
	Warnings []string `json:"warnings,omitempty"`
}

// The kinds of a [TracedObject].
const (
	TracedKeys     = SetupKeys
	TracedWebhooks = SetupWebhooks
	TracedLinks    = "links"
)

// TracedObject is an API key, a webhook or an open link.
type TracedObject struct {
	Kind string `json:"kind"`
	ID   string `json:"id"` // TENANT/ID for the webhook of a tenant
	// Detail describes the object for people.
	Detail string `json:"detail"`
	// By is the key that has made the object, or has given it its secret or URL, and At is when.
	By string `json:"by"`
	At Time   `json:"at"`
	// Caller marks the key with which the trace was requested.
	Caller bool `json:"caller,omitempty"`
}

// TracedAction sums up the entries of the audit log in which one key has done the same to one object.
type TracedAction struct {
	By      string `json:"by"`
	Request string `json:"request"`          // as in [AuditEntry]
	Object  string `json:"object,omitempty"` // an account as tenant/id, or the id of something else
	FirstAt Time   `json:"first_at"`
	LastAt  Time   `json:"last_at"`
}
