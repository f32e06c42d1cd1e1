package actors

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A refresh, after the limiter has given the job its place: the actor commits a claim, which is the
// right to send one request. Without a majority there is no claim, and without a claim no request.
// call.go is next.

// claim commits the right to send one request, and sends it. Without a claim, the job ends.
func (a *account) claim(j *job) {
	if claimed, err := a.commitClaim(j); !claimed {
		a.finish(j, err)
		return
	}
	sys := a.shard.sys
	sys.failpoint(PointClaimed)
	rec, deadline := a.rec, earliest(a.claimDeadline, time.Now().Add(j.timeout))
	j.suspended = true
	sys.call(func() { a.shard.call(rec, j, deadline) }) // beside the actor, which may take an import meanwhile
}

// commitClaim returns false without an error if the credential was replaced while the job waited.
// Callers that want the new credential refreshed begin again then: it may need no refresh, or have
// no refresh token.
func (a *account) commitClaim(j *job) (claimed bool, err error) {
	for try := 1; a.rec.Generation == j.generation; try++ {
		err := a.tryClaim(j)
		if err == nil {
			return true, nil
		}
		if errors.Is(err, model.ErrConflict) && try < commitTries {
			if err = a.load(); err == nil {
				_, err = a.mayRefresh(time.Now())
			}
		}
		if err != nil {
			return false, err
		}
	}
	return false, nil
}

// tryClaim commits the claim to the record in hand.
func (a *account) tryClaim(j *job) error {
	sys := a.shard.sys
	j.started, j.timeout = time.Now(), a.policy().requestTime(j.integration)
	j.claim = &model.Claim{
		Attempt: newAttempt(j.started), Generation: a.rec.Generation,
		Node: sys.node, Boot: sys.boot, Term: a.term,
		At: j.started.UTC(), Lifetime: a.policy().claimTime(j.integration),
		Uncertain: a.tokenInDoubt(),
	}
	before, after := a.rec.Claim, *a.rec
	if j.claim.Uncertain {
		j.claim.At = before.At // a provider's grace for reuse counts from the first use
	}
	after.Claim = j.claim
	after.Logins = model.AddLogin(after.Logins, j.integration.Entry.LoginsPerHour, j.started)
	after.NextRefreshAt = j.started.UTC().Add(claimCheckDelay(a.rec, j.integration, j.claim.Lifetime, j.started)) // then the shard's owner looks what became of the claim
	var lines []model.Line
	if j.claim.Uncertain {
		detail := "the refresh token of an interrupted refresh is presented once more"
		if before.FromBackup() {
			detail = "the refresh token of the backup is presented; it may have been used since"
		}
		lines = a.lines(model.WhatRetriedUncertain, "", detail)
	}
	sys.failpoint(PointBeforeClaim)
	ends := j.started.Add(j.claim.Lifetime)
	sys.attempts.begin(j.claim.Attempt, a.ref, ends)
	committed, span := sys.load.Commit(j.scheduled && len(a.waiters) == 0), j.traceCommit("commit claim")
	err := a.commit(after, lines, nil)
	span.End()
	committed()
	if err != nil {
		if errors.Is(err, model.ErrUnknownOutcome) { // it may be committed all the same
			sys.attempts.markUnused(j.claim.Attempt)
			a.releaseUnusedClaimLater()
		} else {
			sys.attempts.forget(j.claim.Attempt)
		}
		return err
	}
	if j.claim.Uncertain {
		sys.counters.UncertainRetries.Add(1)
	}
	a.claimAttempt, a.claimDeadline, a.claimGone, a.claimUnanswerable = j.claim.Attempt, ends, time.Time{}, false
	if before != nil {
		sys.attempts.forget(before.Attempt) // nothing holds it any more
	}
	return nil
}

// newAttempt returns the id of an attempt: 48 bits of time, in milliseconds, and 80 random
// bits. The ids are keys of the journal. With the time in front, the newest entries, which
// are soon deleted, are next to each other in the store, where they cost least.
func newAttempt(now time.Time) string {
	var b [16]byte
	_, _ = rand.Read(b[6:]) // never fails
	ms := now.UnixMilli()
	binary.BigEndian.PutUint16(b[:], uint16(ms>>32))
	binary.BigEndian.PutUint32(b[2:], uint32(ms))
	return hex.EncodeToString(b[:])
}

// claimTime is how long a claim lasts: its request has ended by then.
func (p Policy) claimTime(in *registry.Integration) time.Duration {
	return p.ClaimLifetime - p.CallTimeout + p.requestTime(in)
}

// requestTime is how long a provider may take for a refresh. It is long, because a request
// that is given up may have spent the refresh token. But if the provider accepts a used
// token for a while, there must be time to present it again.
func (p Policy) requestTime(in *registry.Integration) time.Duration {
	if in.Entry.Rotates() && in.Entry.RefreshReuseGrace >= minReuseGrace {
		return min(p.CallTimeout, in.Entry.RefreshReuseGrace/2)
	}
	return p.CallTimeout
}

// minReuseGrace is the shortest time of accepted reuse that is useful after a node has died:
// another one has to find the claim, and to wait for the end of its request.
const minReuseGrace = 30 * time.Second

// claimCheckDelay is how long after a claim the schedule looks at its account if no caller does:
// when its request has ended, or early in the time for which the provider accepts a used
// refresh token. It also looks when the access token ends.
func claimCheckDelay(a *model.Account, in *registry.Integration, lifetime time.Duration, now time.Time) time.Duration {
	after := lifetime
	if in.Entry.Rotates() && in.Entry.RefreshReuseGrace > 0 {
		after = min(after, in.Entry.RefreshReuseGrace/6)
	}
	switch {
	case len(a.AccessToken) == 0:
		after = 0
	case !a.ExpiresAt.IsZero():
		after = min(after, a.ExpiresAt.Sub(now))
	}
	return min(lifetime, max(after, minClaimCheckDelay))
}

// minClaimCheckDelay is the least time after a claim until the schedule looks at its account.
const minClaimCheckDelay = time.Second
