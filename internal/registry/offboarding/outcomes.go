package offboarding

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// countOutcomes looks at the next accounts, and counts what became of their grants. Package actors
// revokes them. The stage ends with a pass in which no grant waits for its provider.
func (o *Offboarding) countOutcomes(ctx context.Context, j jobs.Job, w *work) error {
	if w.grants == nil {
		w.startPass()
		w.revoked = o.revokedGrantsOf(j)
	}
	page, err := o.page(ctx, j, w.after)
	if err != nil {
		return err
	}
	counts := tally{of: make(map[model.GrantOutcome]int), others: make(map[string]int)}
	err = each(page.Accounts, func(a model.AccountView) error {
		status, ok, err := o.outcome(ctx, j, a, w.revoked)
		if ok {
			counts.add(status.Outcome, otherGrants(&a.Account))
		}
		if err != nil || status.Outcome != model.GrantPending || a.State == model.StateDisconnected && !a.OtherGrants.Revoking {
			return err
		}
		return o.disconnectAccount(ctx, j, a.Ref) // the job may have missed it
	})
	if err != nil {
		w.revoked = o.revokedGrantsOf(j) // It may hold the error.
		return err
	}
	addCounts(w.others, counts.others)
	for outcome, n := range counts.of {
		w.grants[outcome] += n
	}
	w.after = page.Next
	if page.Next != (model.Ref{}) {
		return nil
	}
	grants, others := w.grants, w.others
	// An account that was counted early may have been waiting for one that was counted later.
	settled := grants[model.GrantPending] == 0
	mayChange := grants[model.GrantKept]+others[string(model.OtherShared)] > 0 && !w.settled
	if w.settled = settled; settled && mayChange {
		w.grants = nil
		return nil
	}
	if settled { // The next stage does not inherit the pauses of a long wait.
		w.pause = 0
	}
	w.rest()
	return o.advance(ctx, j, func(now *jobs.Job) {
		now.Grants = grants
		now.OtherGrants = others
		switch {
		case grants[model.GrantPending] > 0:
		case now.Deletes():
			now.Stage = jobs.StageRemoving
		default:
			now.Stage, now.DoneAt = jobs.StageDone, time.Now().UTC()
		}
	})
}

// historyPage is how many lines are read at a time. Mostly, the first few say enough.
const historyPage = 16

// history reads the history of an account, newest line first, until the lines are enough.
func (o *Offboarding) history(ctx context.Context, ref model.Ref, enough func([]model.NumberedLine) bool) (lines []model.NumberedLine, err error) {
	for below := uint64(0); ; {
		h, err := o.Accounts().History(ctx, ref, below, historyPage)
		if err != nil {
			return nil, err
		}
		lines = append(lines, h.Lines...)
		if h.Next == 0 || len(lines) > 0 && enough(lines) {
			return lines, nil
		}
		below = h.Next
	}
}

// revocationStatus returns what became of the grant that an account had when the job disconnected it. ok is
// false for an account that is newer than the job.
func (o *Offboarding) revocationStatus(ctx context.Context, j jobs.Job, a model.AccountView) (status model.RevocationStatus, ok bool, err error) {
	lines, err := o.history(ctx, a.Ref, func(lines []model.NumberedLine) bool {
		_, found := model.RevocationStatusOf(a.Kind, lines, time.Now())
		return found && lines[len(lines)-1].At.Before(j.AskedAt)
	})
	if gone(err) {
		return status, false, nil
	}
	if err != nil {
		return status, false, err
	}
	if waits(j, a, lines) {
		return model.RevocationStatus{Outcome: model.GrantPending}, true, nil
	}
	// A disconnect in the history of such an account is about another grant.
	if status, ok = model.ReplacedSince(lines, j.AskedAt); ok && !j.Deletes() && !a.CreatedAt.After(j.AskedAt) {
		return status, true, nil
	}
	if status, ok = model.RevocationStatusOf(a.Kind, lines, time.Now()); ok {
		return status, true, nil
	}
	switch last, hasResult := model.LastRevocationResult(a.Credential.Generation, lines); {
	case a.State == model.StateDisconnected && hasResult:
		return last, true, nil
	case a.State == model.StateDisconnected: // a copy that lags
		return model.RevocationStatus{Outcome: model.GrantPending, At: a.UpdatedAt}, true, nil
	case a.CreatedAt.After(j.AskedAt):
		return status, false, nil
	}
	return model.RevocationStatus{Outcome: model.GrantUnknown}, true, nil // its history has no place for so old lines
}

// waits reports whether an account still holds the grant that the job revokes. What its history says
// is about an earlier one then. lines reach back to the last disconnect, or as far as there are any.
// The account and its lines may come from different nodes, of which one is behind.
func waits(j jobs.Job, a model.AccountView, lines []model.NumberedLine) bool {
	if len(lines) == 0 { // each account has some
		return !a.CreatedAt.After(j.AskedAt)
	}
	if a.State == model.StateDisconnected {
		return isConnected(lines)
	}
	if model.ConnectedSince(lines, j.AskedAt) {
		return false
	}
	disconnected := slices.ContainsFunc(lines, func(l model.NumberedLine) bool {
		return l.What == model.WhatDisconnected && !l.At.Before(j.AskedAt)
	})
	return !disconnected && (j.Stage == jobs.StageDisconnecting || lines[len(lines)-1].At.Before(j.AskedAt))
}

// isConnected reports whether the account was connected after its last disconnect.
func isConnected(lines []model.NumberedLine) bool {
	for _, l := range lines {
		switch l.What {
		case model.WhatDisconnected:
			return false
		case model.WhatCreated, model.WhatReactivated:
			return true
		}
	}
	return false
}
