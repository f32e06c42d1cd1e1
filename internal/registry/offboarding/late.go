package offboarding

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// An import or an exchange that began before a deletion can store its account after the deletion has counted the others.
// The counts cannot be made again once accounts have been removed, so such a late account is added to them.

// beginRemoval closes the counts of a deletion. lastDisconnect comes from the counted accounts, so that none of them
// seems late if the nodes' clocks differ.
func beginRemoval(j *jobs.Job, lastDisconnect time.Time) {
	j.Stage = jobs.StageRemoving
	j.CountedUntil = instant.Max(lastDisconnect, j.AskedAt)
	counted := 0
	for _, n := range j.Grants {
		counted += n
	}
	j.Accounts = max(j.Accounts, counted) // The first stage may have missed some.
}

// isAfterCounts reports whether a deletion's counts lack a disconnect.
func isAfterCounts(j *jobs.Job, disconnectedAt time.Time) bool {
	return !j.CountedUntil.IsZero() && disconnectedAt.After(j.CountedUntil)
}

// countIfLate reports whether the deletion has counted an account, so that it may be removed. A late account is counted
// when its outcome is final, and again if its removal then fails.
func (r *outcomeReader) countIfLate(ctx context.Context, a model.AccountView) (isCounted bool, err error) {
	if a.State == model.StateDisconnected && !isAfterCounts(&r.job, a.ConnectionLog().DisconnectedAt()) {
		return true, nil
	}
	out, err := r.outcome(ctx, a)
	switch {
	case err != nil:
		return false, err
	case out.needsDisconnect:
		return false, r.disconnectAccount(ctx, r.job, a.Ref)
	case out.Outcome == "", out.Outcome == model.GrantPending:
		return false, nil
	case !isAfterCounts(&r.job, out.disconnectedAt): // The list came from a node that is behind.
		return true, nil
	}
	err = r.advance(ctx, r.job, func(now *jobs.Job) {
		now.Accounts++
		now.Grants = withCounts(now.Grants, map[model.GrantOutcome]int{out.Outcome: 1})
		now.OtherGrants = withCounts(now.OtherGrants, out.others)
		if mayLeaveGrant(out.Outcome, out.others) {
			noteUnrevoked(now, map[string]string{a.Integration: a.Provider})
		}
	})
	return err == nil, err
}

// withCounts returns the sums in a new map.
func withCounts[K comparable](counts, more map[K]int) map[K]int {
	sum := make(map[K]int)
	addCounts(sum, counts)
	addCounts(sum, more)
	return sum
}
