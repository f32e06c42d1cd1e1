package offboarding

import (
	"context"
	"maps"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// countOutcomes looks at the next accounts, and counts what became of their grants. Package actors
// revokes them. The stage ends with a pass in which no grant waits for its provider.
func (o *Offboarding) countOutcomes(ctx context.Context, j jobs.Job, w *work) error {
	// This follows the disconnects, because a discarded grant is spared while an account holds it.
	if !w.hasDiscarded && o.discardCancelled(ctx, j) {
		return nil
	}
	w.hasDiscarded = true
	if w.grants == nil {
		w.startPass()
		accountless, err := o.countAccountless(ctx, j)
		if err != nil {
			w.grants = nil
			return err
		}
		w.accountless = accountless.Sum()
		w.outcomes = o.outcomesOf(j)
	}
	page, err := o.page(ctx, j, w.after, pageSize)
	if err != nil {
		return err
	}
	counts := tally{of: make(map[model.GrantOutcome]int), others: make(map[string]int), unrevoked: make(map[string]string)}
	err = each(page.Accounts, func(a model.AccountView) error {
		out, err := w.outcomes.outcome(ctx, a)
		counts.add(&a.Account, &out)
		if err != nil || !out.needsDisconnect {
			return err
		}
		return o.disconnectAccount(ctx, j, a.Ref)
	})
	if err != nil {
		w.outcomes = o.outcomesOf(j) // It may hold the error.
		return err
	}
	addCounts(w.others, counts.others)
	maps.Copy(w.unrevoked, counts.unrevoked)
	w.lastDisconnect = instant.Max(w.lastDisconnect, counts.lastDisconnect)
	addCounts(w.grants, counts.of)
	w.after = page.Next
	if page.Next != (model.Ref{}) {
		return nil
	}
	grants, others := w.grants, w.others
	addCounts(others, w.accountless)
	pending := others[string(model.OtherPending)]
	if j.Deletes() { // It removes its accounts first, and then waits for the grants without one.
		pending -= w.accountless[string(model.OtherPending)]
	}
	// An account that was counted early may have been waiting for one that was counted later.
	waitsForOthers := pending > 0 && waitsForProviders(j)
	settled := grants[model.GrantPending] == 0 && !waitsForOthers
	mayChange := grants[model.GrantKept]+others[string(model.OtherShared)] > 0 && !w.settled
	if w.settled = settled; settled && mayChange {
		w.grants = nil
		return nil
	}
	if settled { // The next stage begins at once.
		w.pause, w.grants = 0, nil
	} else {
		w.rest()
	}
	return o.advance(ctx, j, func(now *jobs.Job) {
		now.Grants = grants
		now.OtherGrants = others
		now.Accountless = w.accountless
		switch {
		case !settled:
		case now.Deletes():
			noteUnrevoked(now, w.unrevoked)
			beginRemoval(now, w.lastDisconnect)
		default:
			now.Stage, now.DoneAt = jobs.StageDone, time.Now().UTC()
		}
	})
}
