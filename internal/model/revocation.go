package model

import (
	"errors"
	"fmt"
	"time"
)

// RevocationRetryPeriod is how long a revocation is tried. After that its tokens are destroyed,
// too.
const RevocationRetryPeriod = 24 * time.Hour

// ErrNoRevocation means that the provider has no way to revoke a grant, which may live on there.
var ErrNoRevocation = errors.New("the provider cannot revoke")

// Revoke says what a disconnect does with the grant at the provider.
type Revoke string

// The choices. Empty means [RevokeAuto].
const (
	RevokeAuto   Revoke = "auto"   // revoked, unless another account would lose its grant
	RevokeAlways Revoke = "always" // revoked in any case
	RevokeNever  Revoke = "never"  // left as it is
	// RevokeLeaked is RevokeAlways also if the account is authorised again before the
	// provider has answered: strangers may have the old tokens. Only nodes choose it.
	RevokeLeaked Revoke = "leaked"
	// RevokeDiscarded is RevokeAuto for a grant that no account has ever held, see
	// [AccountOperations.Discard]. Only nodes choose it.
	RevokeDiscarded Revoke = "discarded"
	// RevokeMoved is RevokeAuto for the grant that an account had before it moved to another integration.
	RevokeMoved Revoke = "moved"
	// RevokeDeferred marks a revocation that waits until the last account of the same grant has left, and
	// RevokeResumed one whose wait is over.
	RevokeDeferred Revoke = "deferred"
	RevokeResumed  Revoke = "resumed"
)

// ReasonDeferred is the reason of the line that says what became of a revocation that had waited for other accounts.
const ReasonDeferred = "deferred"

// ParseRevoke reads a choice. The error is an [ErrInvalid].
func ParseRevoke(s string) (Revoke, error) {
	switch r := Revoke(s); r {
	case "":
		return RevokeAuto, nil
	case RevokeAuto, RevokeAlways, RevokeNever:
		return r, nil
	}
	return "", fmt.Errorf("%w: revoke must be one of auto, always, never", ErrInvalid)
}

// KeepsSharedGrant reports whether a grant stays that another account holds.
func (r Revoke) KeepsSharedGrant() bool { return r != RevokeAlways && r != RevokeLeaked }

// Revocation is a grant of a disconnected account, or a discarded one, that still has to be revoked at
// its provider. Only the revocation still holds the account's tokens, and callers cannot
// get them.
type Revocation struct {
	ID string // unique within its account
	// Account is the record before the disconnect: its sealed tokens, and what is
	// needed to reach the provider.
	Account Account
	Since   time.Time // when the account was disconnected
	At      time.Time // the time of the next try
	Tries   int       // tries that have failed, or have found the grant in a link or an install
	// Revision is the revision of the stored revocation; 0: it is not stored yet.
	Revision uint64
}

// Due returns the schedule entry of the next try.
func (r *Revocation) Due() Due {
	return Due{At: r.At, Ref: r.Account.Ref, Integration: r.Account.Integration, Revocation: r.ID}
}
