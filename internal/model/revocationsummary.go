package model

import "time"

// Reasons why a revocation is still pending. They are part of the HTTP API.
const (
	DelayRequestFailed  = "request_failed"       // the provider's last answer says how
	DelayRefreshing     = "refresh_under_way"    // the refresh token may be in use
	DelayOwnPerson      = "person_unknown"       // the provider has yet to say whose grant it is
	DelayUnidentified   = "unidentified_account" // another account, a link or an install may turn out to share it
	DelayHoldersUnknown = "holders_unknown"      // a shard could not be asked who shares it
	DelayOrganisations  = "organisations"        // it is shared, and its organisations are being removed from it
)

// RevocationAnswer describes a request for a revocation that has failed. It has no text of the provider, which could
// name a person.
type RevocationAnswer struct {
	At     time.Time `json:"at"`
	Status int       `json:"status,omitempty"` // of HTTP; 0: there was no answer
	Code   string    `json:"code"`             // see [Failure.Code]
}

// RevocationSummary describes a grant that grantd has given up, without its tokens. The names in JSON are stored.
type RevocationSummary struct {
	ID          string      `json:"id,omitempty"` // of its [Revocation], if it has had one
	Origin      GrantOrigin `json:"origin"`
	Integration string      `json:"integration"`
	Generation  uint64      `json:"generation,omitempty"` // of its tokens
	RevocationStatus
	Answer RevocationAnswer `json:"answer,omitzero"`
	// RevealsOthers is set if the outcome or its reason depends on who else holds the grant; see [Line.RevealsOthers].
	RevealsOthers bool `json:"reveals_others,omitempty"`
	// WasInvalid is set if the provider had called the tokens invalid, so that their revocation may have reached nothing.
	WasInvalid bool `json:"was_invalid,omitempty"`
	// MayLackSecrets is set if the account's further secrets were not counted; see [Revocation.AreSecretsCounted].
	MayLackSecrets bool `json:"may_lack_secrets,omitempty"`
	// NextTryAt and Deadline are set while the outcome is pending. After the deadline, the tokens are destroyed.
	NextTryAt time.Time `json:"next_try_at,omitzero"`
	Deadline  time.Time `json:"deadline,omitzero"`
}

// AccountRevocations says what has become of the grants that an account has given up.
type AccountRevocations struct {
	// IsDisconnected is the state of the record from which the other fields come.
	IsDisconnected bool `json:"is_disconnected,omitempty"`
	// Last is about the grant of the last disconnect, which was at DisconnectedAt; nil: no disconnect is known.
	Last           *RevocationSummary `json:"last,omitempty"`
	DisconnectedAt time.Time          `json:"disconnected_at,omitzero"`
	// Earlier has the other grants whose tokens are still stored, and the latest finished ones, newest first.
	Earlier []RevocationSummary `json:"earlier,omitempty"`
	// Others counts all grants besides Last by their [OtherOutcome].
	Others map[string]int `json:"others,omitempty"`
	// IsUnderWay is set while the outcome of any of the grants is pending.
	IsUnderWay bool `json:"is_under_way,omitempty"`
}

// AccountlessGrant is the grant of a link, an exchange or an install that no account counts.
type AccountlessGrant struct {
	// Ref and User say for whom it was meant.
	Ref  Ref    `json:"ref"`
	User string `json:"user,omitempty"`
	RevocationSummary
	HadFurtherSecrets bool `json:"had_further_secrets,omitempty"`
}

// RevocationQuery selects revocations. An empty field selects all.
type RevocationQuery struct {
	Tenant      string `json:"tenant,omitempty"`
	User        string `json:"user,omitempty"`
	Integration string `json:"integration,omitempty"`
}

// RevocationDelay counts an integration's pending revocations that fail or wait for the same reason.
type RevocationDelay struct {
	Integration   string           `json:"integration"`
	Reason        string           `json:"reason"`
	Answer        RevocationAnswer `json:"answer,omitzero"`
	RevealsOthers bool             `json:"reveals_others,omitempty"`
	Count         int              `json:"count"`
	// Account, Since and Deadline are those of the oldest revocation. The account need not exist.
	Account  Ref       `json:"account"`
	Since    time.Time `json:"since"`
	Deadline time.Time `json:"deadline"`
}
