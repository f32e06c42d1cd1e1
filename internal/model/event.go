package model

import "time"

// Event notifies subscribers of a change of state. It is committed together with the
// change. The names in JSON are sent between nodes.
type Event struct {
	ID   string    `json:"ID"` // unique; receivers use it to drop doubles
	Type EventType `json:"Type"`
	// Ref is the account. It is empty for events about an integration. A Ref without an
	// ID means the whole tenant.
	Ref Ref `json:"Ref"`
	// DisplayName is the account's at that time; empty: none.
	DisplayName string `json:"DisplayName,omitempty"`
	// User and Labels are the account's at that time. UserUnknown marks an event that an earlier version
	// has stored or passed on, and so lacks both.
	User        string    `json:"User,omitempty"`
	Labels      LabelSet  `json:"Labels,omitempty"`
	UserUnknown bool      `json:"UserUnknown,omitempty"`
	At          time.Time `json:"At"`
	Reason      string    `json:"Reason"`
	// ProviderMessage is [Failure.Message] of the refusal that caused the event, if there was one.
	ProviderMessage string `json:"ProviderMessage,omitempty"`
	// Remedy and Resource are those of the mark that an [EventUnusable] announces.
	Remedy   Remedy `json:"Remedy,omitempty"`
	Resource string `json:"Resource,omitempty"`
	// Incident names the incident in which the account was refused or has come back, if there is one.
	Incident string `json:"Incident,omitempty"`
	// ApprovalURL is the approval link that a failed link offers, if it offers one. ApprovalRequired reports
	// whether the provider has said that the person needs an approval.
	ApprovalURL      string `json:"ApprovalURL,omitempty"`
	ApprovalRequired bool   `json:"ApprovalRequired,omitempty"`
	// Profile is the account's sealed profile at that time, if the type of the event has it.
	Profile SealedText `json:"Profile,omitempty"`
	// Generation of the account after the change.
	Generation  uint64 `json:"Generation"`
	Integration string `json:"Integration"`
}

// EventPos is an event's position in the outbox of its group. Positions begin with 1,
// rise by one in the order of the commits, and are the same on every node. 0 is before
// the first event. A gap after the last position that was read is the number of events
// that were dropped unread.
type EventPos uint64

// StoredEvent is an event in an outbox.
type StoredEvent struct {
	Pos EventPos
	// Revision is the index of the log entry that brought the event. For an account it
	// is the revision of its record at that moment.
	Revision uint64
	Event    Event
}

// EventType names an event in webhooks and in the event stream.
type EventType string

// The events.
const (
	EventCreated      EventType = "integrated_account:created"
	EventRefreshed    EventType = "integrated_account:refreshed" // off by default
	EventAuthError    EventType = "integrated_account:authentication_error"
	EventReactivated  EventType = "integrated_account:reactivated"
	EventDisconnected EventType = "integrated_account:disconnected"
	// EventMoved: a consent has moved the account to the event's integration.
	EventMoved EventType = "integrated_account:moved"
	// EventUnverified: an active account has accepted a consent or an import that may be another person's. The
	// reason is [ReasonIdentityUnknown], as in an [EventReactivated] or an [EventMoved] of such a consent.
	EventUnverified EventType = "integrated_account:unverified"
	// EventReassigned: an active account has got another person's credential, or a consent that was allowed to be
	// anybody's and whose person is unknown.
	EventReassigned EventType = "integrated_account:reassigned"
	// EventCredentialExpiring: the credential expires soon, and only a person can replace it.
	EventCredentialExpiring EventType = "integrated_account:credential_expiring"
	// Callers cannot use an active account, or they can again. The reason is an [UnusableCause].
	EventUnusable EventType = "integrated_account:unusable"
	EventUsable   EventType = "integrated_account:usable"
	// To the system that refreshes an observed account: grantd takes the account over, or
	// has handed it back.
	EventAdopted       EventType = "integrated_account:adopted"
	EventHandedBack    EventType = "integrated_account:handed_back"
	EventMisconfigured EventType = "integration:misconfigured"
	EventRecovered     EventType = "integration:recovered"
	// Of many accounts of an integration at once: they lost their grants within a short
	// time, or most of them are back.
	EventUnhealthy EventType = "integration:unhealthy"
	EventHealthy   EventType = "integration:healthy"
	// The refreshes of an integration are held because its grants are refused one after the other,
	// or they continue.
	EventHeld     EventType = "integration:held"
	EventReleased EventType = "integration:released"
	// grantd no longer asks for a narrow token because such requests have destroyed grants, or it asks again.
	EventResourceHeld      EventType = "integration:resource_held"
	EventResourcesReleased EventType = "integration:resources_released"
	// EventClientSecretExpiring: the day that an operator has recorded for the client secret is near, or has passed.
	EventClientSecretExpiring EventType = "integration:client_secret_expiring"
	// Of connect links: a person declined, the authorization failed for the given
	// reason, or the link was opened too late. The account that they name may not exist
	// yet.
	EventLinkDenied  EventType = "link:denied"
	EventLinkFailed  EventType = "link:failed"
	EventLinkExpired EventType = "link:expired"
	// EventLinkApprovalReported: somebody with a link's approval link has brought an unsigned answer that says
	// that an administrator has approved the client.
	EventLinkApprovalReported EventType = "link:approval_reported"
	// EventExported: an export of accounts with their secrets begins.
	EventExported EventType = "accounts:exported"
)

// EventTypes are all types of events.
func EventTypes() []EventType {
	return []EventType{
		EventCreated, EventRefreshed, EventAuthError, EventReactivated, EventDisconnected, EventCredentialExpiring, EventAdopted, EventHandedBack, EventMoved,
		EventUnusable, EventUsable,
		EventMisconfigured, EventRecovered, EventUnhealthy, EventHealthy, EventHeld, EventReleased, EventLinkDenied, EventLinkFailed, EventLinkExpired, EventExported,
		EventResourceHeld, EventResourcesReleased, EventLinkApprovalReported, EventClientSecretExpiring, EventUnverified, EventReassigned,
	}
}

// StateAfter returns the state of an account after an event of this type. It returns an empty
// string if the type does not determine the state.
func (t EventType) StateAfter() State {
	switch t {
	case EventCreated, EventRefreshed, EventReactivated, EventUnusable, EventUsable, EventUnverified, EventReassigned:
		return StateActive
	case EventAuthError:
		return StateNeedsReauth
	case EventDisconnected:
		return StateDisconnected
	}
	return ""
}

// HasProfile reports whether events of this type say whose the account is. Those are the events after which an
// application shows the account to a person, or writes to them about it.
func (t EventType) HasProfile() bool {
	switch t {
	case EventCreated, EventReactivated, EventMoved, EventAuthError, EventDisconnected, EventCredentialExpiring,
		EventUnusable, EventUsable, EventUnverified, EventReassigned:
		return true
	}
	return false
}
