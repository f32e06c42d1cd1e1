package model

import "time"

// ReconnectWait is for how long a pending revocation keeps its person from connecting again. After that, a consent
// cancels the revocation, and reports list the grant as not revoked.
const ReconnectWait = 15 * time.Minute

// ConsentQuery describes a consent, to find the pending revocations that could invalidate its grant.
type ConsentQuery struct {
	Ref         Ref    `json:"ref"` // the account that is to get the grant; zero for an install
	Integration string `json:"integration"`
	// GrantIDs are known only once the provider has issued the grant.
	GrantIDs [][]byte `json:"grant_ids,omitempty"`
	// GrantAge is the time since that grant was asked for. It is no instant, because the nodes' clocks differ.
	GrantAge time.Duration `json:"grant_age,omitempty"`
	// IsUnidentified replaces GrantIDs if the provider has failed to name the person, who may then be anybody.
	IsUnidentified bool `json:"unidentified,omitempty"`
}

// RevocationConflict says how a pending revocation affects a consent. Higher values are stricter. Nodes exchange the numbers.
type RevocationConflict int

// The conflicts.
const (
	NoConflict RevocationConflict = iota
	// ConflictInFlight means that a request is under way, which may be for the same person. The consent waits for the answer.
	ConflictInFlight
	// ConflictPending means that the revocation would either invalidate the new grant, or be cancelled by it.
	ConflictPending
)

// HasConsentSince reports whether the account is active, with a grant that its person has given at or after a time.
func (a *Account) HasConsentSince(t time.Time) bool {
	view := AccountView{Account: *a}
	isLater := view.LastConnection().IsSince(t.Truncate(time.Millisecond)) // The log is no finer.
	return a.State == StateActive && a.Credential.Authorised && isLater
}
