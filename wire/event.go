package wire

// EventGap is the type of the event that reports a gap in the stream: events were
// dropped before the stream read them.
const EventGap = "stream:gap"

// Event is something that happened to an account or an integration.
type Event struct {
	// The event's unique id, by which you can recognise a repetition. An event of the type `stream:gap` has
	// none.
	ID string `json:"id,omitempty"`
	// The type of the event, such as `integrated_account:created`. Later versions can add types.
	Type string `json:"type"`
	// When the event happened.
	Timestamp Time      `json:"timestamp"`
	Data      EventData `json:"data"`
}

// EventData describes what an event concerns.
type EventData struct {
	// The account's tenant. It is absent for events of an integration.
	Tenant string `json:"tenant,omitempty"`
	// The account, as `tenant/id`.
	Account string `json:"account,omitempty"`
	// The account's display name, if it has one.
	AccountName string `json:"account_name,omitempty"`
	// The account's user, if it has one.
	User string `json:"user,omitempty"`
	// The account's labels, if it has any. An event about a link has the link's labels.
	Labels LabelSet `json:"labels,omitzero" form:"labels"`
	Holder *Holder  `json:"holder,omitempty"` // only in events about an account's connection, if it is known
	// The organisations that the account opens. Only events about its connection have them.
	Organisations *[]Organisation `json:"organisations,omitempty"`
	// The integration's id.
	Integration string `json:"integration,omitempty"`
	// The account's state after the event, if the event's type determines it.
	State string `json:"state,omitempty" values:"StateActive.."`
	// A code of the provider or of grantd that says why the event happened.
	Reason string `json:"reason,omitempty"`
	// The provider's own explanation of a refusal, as one line of plain text without secrets. It is meant for
	// people, and programs should look at `reason`.
	ProviderMessage string `json:"provider_message,omitempty" maxLength:"240"`
	// For `integrated_account:unusable`, the `remedy` of the account's field `unusable`.
	Remedy string `json:"remedy,omitempty"`
	// For `integrated_account:unusable`, the resource whose token is refused, if that is the cause.
	Resource string `json:"resource,omitempty"`
	// The id of the incident in which the account was refused or has come back, if there is one.
	Incident string `json:"incident,omitempty"`
	// The account's generation after the event.
	Generation uint64 `json:"generation,omitempty" minimum:"0"`
	// For `stream:gap`, the number of events that were dropped. Only keys that see all accounts get this
	// field.
	Lost uint64 `json:"lost,omitempty" minimum:"1"`
	// For `link:denied` and `link:failed`, a link that the person can forward to an administrator, if an approval
	// may help.
	ApprovalURL string `json:"approval_url,omitempty"`
	// With `approval_url`, whether the provider has said that the person needs an approval.
	ApprovalRequired bool `json:"approval_required,omitempty"`
}

// EventList is a list of events.
type EventList struct {
	// The events.
	Events []Event `json:"events"`
	// The position after these events. Send it as `after` in your next request.
	Next string `json:"next"`
	// True if the list is shorter than `limit` although there may be more events, because some could not be read.
	// A later request with `next` gets them.
	Incomplete bool `json:"incomplete,omitempty"`
}
