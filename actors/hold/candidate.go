package hold

import (
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Cause says who wants a refresh.
type Cause uint8

// The causes.
const (
	Scheduled Cause = iota
	Requested       // a caller waits for it
	Reported        // a caller waits, and says that the provider's API has refused the access token
)

// candidate is what the breaker needs to know of a refresh.
type candidate struct {
	tenant string
	cause  Cause
	// due is the account's time in the schedule, and expires the expiry of its access token. Each
	// is zero if there is none.
	due, expires time.Time
	// obtained is when grantd got the refresh token, or a later time.
	obtained time.Time
	// proven is set if a refresh of grantd's brought the token, so that the grant was alive then.
	// An imported token may have been dead on arrival.
	proven bool
	// final is set if the token is never tried again after a refusal, not even in an incident.
	final bool
}

// candidateOf returns false for a refresh that the breaker leaves alone: presenting its credential
// twice is harmless, or grantd knows already that the token may be spent. The rules for interrupted
// refreshes decide about such a token, and a delay could miss the provider's grace period.
func candidateOf(in *registry.Integration, rec *model.Account, cause Cause) (c candidate, guarded bool) {
	c = candidate{tenant: rec.Tenant, cause: cause, due: rec.NextRefreshAt, expires: rec.ExpiresAt, obtained: rec.LastRefreshAt, proven: true, final: in.ReuseEndsOtherGrants()}
	if rec.LastRefreshAt.IsZero() {
		c.obtained, c.proven = rec.UpdatedAt, false
		if rec.Failures > 0 { // each failure has moved UpdatedAt
			c.obtained = rec.CreatedAt
		}
	}
	rotates := in.Entry.Rotates() && rec.Kind == model.KindOAuth2 && (!c.proven || rec.RefreshGeneration == rec.Generation)
	inDoubt := rec.Claim != nil && rec.Claim.Uncertain && rec.Claim.Generation == rec.Generation
	return c, rotates && !inDoubt && rec.State == model.StateActive
}

// MayBeSpentElsewhere reports whether a refusal of the account's refresh token can be the work of a
// copy: grantd itself has obtained the token, and the provider may rotate it.
func MayBeSpentElsewhere(in *registry.Integration, rec *model.Account) bool {
	c, guarded := candidateOf(in, rec, Scheduled)
	return guarded && c.proven
}

// isDue reports whether the account's time in the schedule has come. A copy of the data follows the
// same schedule, so these are the accounts whose tokens it may have spent.
func (c *candidate) isDue(now time.Time) bool { return !c.due.IsZero() && !c.due.After(now) }

// exempt reports whether a hold does not apply to the refresh. No copy has a token that was obtained
// during the hold, and an operator has accepted the loss of those from before a release.
func (c *candidate) exempt(h registry.Hold) bool {
	return h.On() && c.obtained.After(h.Since) || c.obtained.Before(h.ReleasedAt)
}

// marginShare is the part of the time between an account's scheduled refresh and its token's expiry
// for which the refresh may be delayed.
const marginShare = 4

// notBefore returns until when a scheduled refresh lets a copy go first.
func (c *candidate) notBefore(delay time.Duration) time.Time {
	if c.cause != Scheduled {
		return time.Time{}
	}
	if !c.expires.IsZero() {
		delay = min(delay, c.expires.Sub(c.due)/marginShare)
	}
	return c.due.Add(delay)
}
