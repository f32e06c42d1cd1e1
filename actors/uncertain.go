package actors

import (
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A claim is uncertain if its request may have been sent and the answer is lost. If the provider
// rotates and did answer, its refresh token is spent, and the provider may revoke the whole grant if
// it is presented again. So that happens only when it is known to be harmless, or when nothing is
// left to lose.

// tokenInDoubt reports whether the present refresh token may be spent: the record has a
// claim for it without an outcome.
func (a *account) tokenInDoubt() bool {
	c := a.rec.Claim
	return c != nil && c.Generation == a.rec.Generation && a.rec.MayRefresh() && !a.claimUnused()
}

// claimUnused reports whether this process made the record's claim and sent nothing for it:
// the commit seemed to fail, and took effect all the same.
func (a *account) claimUnused() bool {
	c, sys := a.rec.Claim, a.shard.sys
	return c != nil && !c.Uncertain && c.Boot == sys.boot && sys.attempts.unsent(c.Attempt)
}

// requestEnd is what is known about the end of a claim's request.
type requestEnd struct {
	// deadline is when it has certainly ended.
	deadline time.Time
	// gone is when its process or connection had ended and the request was not on its way
	// any more. Zero: that is not known. The provider may still work on it.
	gone time.Time
	// unanswerable: no answer can come any more, because the process has ended, nothing was
	// sent, or a gateway has lost the request.
	unanswerable bool
}

// gatewayLostRequest reports whether a gateway has said that its connection to the provider failed or ended.
// After a gateway's timeout, such as 504, the provider may still be working on the request.
func gatewayLostRequest(f *model.Failure) bool {
	return f != nil && (f.Status == 502 || f.Status >= 520 && f.Status <= 523)
}

// maxTransitTime is how long a request may still be on its way after its process or connection
// has ended.
const maxTransitTime = 250 * time.Millisecond

// requestEnd is what is known of the end of the claim's request.
func (a *account) requestEnd() requestEnd {
	end := requestEnd{deadline: a.claimDeadline, gone: a.claimGone, unanswerable: a.claimUnanswerable}
	if c := a.rec.Claim; c != nil && c.Boot == a.shard.sys.boot && a.shard.sys.attempts.unsent(c.Attempt) {
		end.gone, end.unanswerable = a.claimDeadline.Add(-c.Lifetime), true // it was made before that
	}
	return end
}

// retryUncertainAt is when the refresh token of an uncertain claim may be
// presented once more. It depends on nothing but the record and the clock, so that
// asking again later gives the same time, or says that a chance has passed.
//
//   - The provider does not rotate, or forgives reuse for a while that is not over
//     yet: as soon as the interrupted request is gone. Should the provider still work
//     on it, nothing is lost.
//   - It rotates, and the access token in hand still serves: when it no longer
//     does, or after Policy.UncertainHold, for the answer may yet turn up in the
//     journal of the node that got it. Where other accounts of the person may lose
//     their grants for it, only when it no longer does.
//   - It rotates, and the refresh token came out of a backup: when the access token no
//     longer serves. No answer can turn up.
//   - It rotates, and the access token is gone: when the interrupted request has
//     surely ended, or is gone and cannot be answered. Nothing is left to lose, unless reuse
//     ends other grants of the person, too.
func (p Policy) retryUncertainAt(a *model.Account, in *registry.Integration, end requestEnd, now time.Time) time.Time {
	soonest := end.deadline
	if !end.gone.IsZero() {
		soonest = earliest(soonest, end.gone)
	}
	// The claim's time may be of another node's clock, which differs by less than a
	// grace lasts.
	forgiven := in.Entry.RefreshReuseGrace > 0 && latest(soonest, now).Sub(a.Claim.At) <= in.Entry.RefreshReuseGrace
	if !in.Entry.Rotates() || forgiven || a.Kind.HasReusableCredential() {
		return soonest
	}
	held, last := end.deadline.Add(p.UncertainHold), end.deadline
	if end.unanswerable && in.Entry.RefreshReuseEnds != catalog.ReuseRevokesAllGrants {
		last = soonest
	}
	switch {
	case len(a.AccessToken) == 0, a.AwaitsRetry(): // Callers get no token of an account that needs_reauth.
		return last
	case a.Claim.FromBackup():
		return latest(end.deadline, a.ExpiresAt)
	case a.ExpiresAt.IsZero() || a.ExpiresAt.After(held) && in.Entry.RefreshReuseEnds != catalog.ReuseRevokesAllGrants:
		return held
	default:
		return latest(last, a.ExpiresAt)
	}
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func earliest(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}
