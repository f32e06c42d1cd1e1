package wire

// KeyTrace describes what an API key or a person has left behind.
//
// It is the answer of GET /v1/keys:trace: what an API key or a person has left behind, directly or through
// other keys.
type KeyTrace struct {
	// What still exists and gives access. Each key follows the key that has made it.
	Objects []TracedObject `json:"objects"`
	// What the audit log has of the same keys, the oldest first.
	Actions []TracedAction `json:"actions"`
	// Sentences about what the trace may lack.
	Warnings []string `json:"warnings,omitempty"`
	// True if a part of the period could not be read or listed. The warnings say why. Without `since`, the period
	// is that of `audit.keep`.
	Incomplete bool `json:"incomplete,omitempty"`
	// The time from which the audit log is complete. It is absent unless entries of the period have been removed.
	CompleteSince Time `json:"complete_since,omitzero"`
	// The percentage of the audit log that has been read. Only the lines of a stream have it, except the last.
	Progress *int `json:"progress,omitempty" minimum:"0" maximum:"100"`
}

// TraceStreamType is the media type with which a caller asks for a [KeyTrace] in parts, one on each line.
const TraceStreamType = "application/x-ndjson"

// The kinds of a [TracedObject].
const (
	TracedKeys     = SetupKeys
	TracedWebhooks = SetupWebhooks
	TracedLinks    = "links"
)

// TracedObject is an API key, a webhook or an open link.
type TracedObject struct {
	// `keys`, `webhooks` or `links`.
	Kind string `json:"kind"`
	// The object's id, or `tenant/id` for the webhook of a tenant.
	ID string `json:"id"`
	// A description for people.
	Detail string `json:"detail"`
	// The key that has made the object, or has given it its secret or URL.
	By string `json:"by"`
	// When that key did so.
	At Time `json:"at" schema:"notnull"`
	// Whether this is the calling key.
	Caller bool `json:"caller,omitempty"`
}

// TracedAction holds the entries of the audit log in which one key has done the same to one object.
type TracedAction struct {
	// The id of the key.
	By string `json:"by"`
	// The method and the path, as in the audit log.
	Request string `json:"request"`
	// An account as `tenant/id`, or the id of another object.
	Object string `json:"object,omitempty"`
	// The time of the first entry.
	FirstAt Time `json:"first_at" schema:"notnull"`
	// The time of the last entry.
	LastAt Time `json:"last_at" schema:"notnull"`
}
