package actors

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// What an account's actor has of its record: read once, written by commits, and published after each.

// ensure loads the record if necessary, and handles a claim that it finds.
func (a *account) ensure() error {
	if a.loaded && !a.writeInDoubt {
		return nil
	}
	if err := a.load(); err != nil {
		return err
	}
	if a.rec.Claim != nil && a.job == nil {
		a.resolveClaim()
		if !a.loaded {
			return a.load()
		}
	}
	return nil
}

// load reads the record anew.
func (a *account) load() error {
	rec, rev, err := a.shard.store.Load(a.ref)
	switch {
	case errors.Is(err, model.ErrNotFound):
		a.exists, a.rec, a.rev, a.loaded = false, &model.Account{Ref: a.ref}, 0, true
		return nil
	case err != nil:
		a.loaded = false
		return err
	}
	a.exists, a.rec, a.rev, a.loaded = true, &rec, rev, true
	if c := rec.Claim; c != nil && c.Attempt != a.claimAttempt {
		a.claimAttempt, a.claimDeadline, a.claimGone, a.claimUnanswerable = c.Attempt, time.Now().Add(c.Lifetime), time.Time{}, false
		if sys := a.shard.sys; c.Node == sys.node && c.Boot != sys.boot {
			a.claimGone, a.claimUnanswerable = sys.previousBootDeadline().Add(maxTransitTime), true
		}
	}
	a.publish()
	return nil
}

// commit writes the account's next record. When it returns nil, the record is durable and
// published. After an error the record is read anew before it is used again.
func (a *account) commit(after model.Account, lines []model.Line, events []model.Event) error {
	return a.write(model.Change{After: after, Lines: lines, Events: events})
}

// write is commit for a change whose Ref, Expect and Before are set here.
func (a *account) write(change model.Change) error {
	sys := a.shard.sys
	change.Ref, change.Expect = a.ref, a.rev
	if a.exists {
		change.Before = a.rec
	}
	if change.After.Observed {
		change.After.NextRefreshAt = time.Time{}
	}
	a.recordOwnToken(&change.After)
	change.After.DropOutdatedHandover()
	if at := change.After.CredentialExpiresAt; change.After.State != model.StateActive || !at.Equal(change.After.ExpiresAt) && !at.Equal(change.After.RefreshExpiresAt) {
		change.After.CredentialExpiresAt = time.Time{} // it was about an earlier credential
	}
	change.After.HistoryNext = a.rec.HistoryNext + uint64(len(change.Lines))
	a.joinBatch()
	a.view.replacing.Store(change.After.Generation != a.rec.Generation || change.After.State != a.rec.State)
	defer a.view.replacing.Store(false)
	rev, err := a.shard.store.Commit(sys.commitContext(), change)
	if err != nil {
		sys.counters.CommitFailures.Add(1)
		a.loaded = false
		a.view.record.Store(nil) // readers look into the store, until it is read anew
		switch {
		case errors.Is(err, model.ErrUnknownOutcome):
			a.settleUnknownWrite()
		case errors.Is(err, model.ErrConflict):
			a.writeInDoubt = false // writes keep their order
		}
		return err
	}
	a.writeInDoubt = false
	if change.Remove {
		a.removed()
		return nil
	}
	after := change.After
	a.exists, a.rec, a.rev, a.loaded = true, &after, rev, true
	a.publish()
	a.shard.sched.entryWritten(model.Due{At: after.NextRefreshAt, Ref: a.ref, Integration: after.Integration})
	for _, v := range change.Revoke {
		a.shard.revoker.entryWritten(v.Due())
	}
	return nil
}

// settleUnknownWrite waits until the store can tell whether a write took effect: once a
// later entry is applied, it has or it never will.
func (a *account) settleUnknownWrite() {
	sys := a.shard.sys
	ctx, cancel := context.WithTimeout(sys.ctx, sys.policy.CommitTimeout)
	defer cancel()
	err := a.shard.store.Barrier(ctx)
	if a.writeInDoubt = err != nil; a.writeInDoubt {
		sys.log.Warn("outcome of a write stays unknown; every later write checks the record's revision", "account", a.ref.String(), "err", err)
	}
}

// publish makes the record visible to reads that do not go through the mailbox.
func (a *account) publish() {
	if a.writeInDoubt {
		return
	}
	if first := a.view.record.Swap(a.rec) == nil; first {
		a.shard.sys.snapshots.add(a.ref, &a.view)
	}
}

// commitTries bounds how often a change is computed anew because the record
// changed meanwhile.
const commitTries = 3

// retryConflicts makes a change that depends on the record. If the record has changed
// meanwhile, it repeats the change a few times.
func (a *account) retryConflicts(change func() error) error {
	for try := 1; ; try++ {
		err := change()
		if !errors.Is(err, model.ErrConflict) || try == commitTries {
			return err
		}
		if err := a.ensure(); err != nil {
			return err
		}
	}
}

// lines makes one line of history for the record as it stands.
func (a *account) lines(what model.What, reason, detail string) []model.Line {
	l := model.Line{At: time.Now().UTC(), What: what, Reason: reason, Detail: detail, Generation: a.rec.Generation, Node: a.shard.sys.node}
	if a.rec.Claim != nil {
		l.Attempt = a.rec.Claim.Attempt
	}
	return []model.Line{l}
}

func (a *account) events(t model.EventType, after *model.Account) []model.Event {
	return []model.Event{eventOf(after, model.NewID(), t, after.Reason, time.Now().UTC())}
}

// eventOf returns an event about an account as it is after a change.
func eventOf(after *model.Account, id string, t model.EventType, reason string, at time.Time) model.Event {
	return model.Event{
		ID: id, Type: t, Ref: after.Ref, DisplayName: after.DisplayName, User: after.User, Labels: model.LabelSetOf(after.Labels),
		At: at, Reason: reason, Generation: after.Generation, Integration: after.Integration,
	}
}
