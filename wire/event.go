package wire

// EventGap is the type of the event that reports a gap in the stream: events were
// dropped before the stream read them.
const EventGap = "stream:gap"

// Event reports a change of state, in the event stream and in webhooks.
type Event struct {
	// ID is unique; receivers use it to drop doubles. A gap has none.
	ID        string    `json:"id,omitempty"`
	Type      string    `json:"type"`
	Timestamp Time      `json:"timestamp"`
	Data      EventData `json:"data"`
}

// EventData describes the change.
type EventData struct {
	// Tenant and Account (tenant/id) are absent for events about an integration.
	Tenant      string `json:"tenant,omitempty"`
	Account     string `json:"account,omitempty"`
	AccountName string `json:"account_name,omitempty"` // the account's display name; absent: it has none
	// User and Labels are the account's; absent: it has none.
	User        string   `json:"user,omitempty"`
	Labels      LabelSet `json:"labels,omitzero"`
	Integration string   `json:"integration,omitempty"`
	// State is the account's state after the event. It is absent if the event's type does not determine it.
	State  string `json:"state,omitempty"`
	Reason string `json:"reason,omitempty"`
	// ProviderMessage is the provider's own explanation of a refusal, as one line of plain text with at most
	// 240 characters. It is meant for people. Programs should look at Reason.
	ProviderMessage string `json:"provider_message,omitempty"`
	// Incident is the id of the [Incident] in which the account was refused or has come back, if there is one.
	Incident string `json:"incident,omitempty"`
	// Generation of the account after the change.
	Generation uint64 `json:"generation,omitempty"`
	// Lost is the number of events in a gap, of all accounts. Only keys that see all
	// accounts get it.
	Lost uint64 `json:"lost,omitempty"`
}

// EventList is a part of the event stream.
type EventList struct {
	Events []Event `json:"events"`
	// Next is the position after the last event. Use it to ask for more.
	Next string `json:"next"`
}
