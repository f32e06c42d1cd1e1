package actors

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/imports"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

// What an account's actor has of its record: read once, and written by commits.

// ensure loads the record if necessary, and handles a claim that it finds.
func (a *account) ensure() error {
	if a.loaded && !a.writeIsUncertain {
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
		if a.exists { // Otherwise the record is empty already.
			a.rec = &model.Account{Ref: a.ref}
		}
		a.exists, a.rev, a.loaded = false, 0, true
		a.refusedGeneration = 0
		return nil
	case err != nil:
		a.loaded = false
		return err
	}
	a.exists, a.rec, a.rev, a.loaded = true, new(rec), rev, true
	if c := rec.Claim; c != nil && c.Attempt != a.claimAttempt {
		a.claimAttempt, a.request = c.Attempt, schedule.Request{Deadline: a.deadlineOf(c)}
		if sys := a.sys; c.Node == sys.node && c.Boot != sys.boot {
			a.request.Gone, a.request.Unanswerable = sys.previousBootDeadline().Add(schedule.MaxTransitTime), true
		}
	}
	a.planReviewIfHeld() // The write that held it may have seemed to fail.
	return nil
}

// draftOf returns a draft of a record that is read outside its actor, to see what a rule would make of it.
func (sh *shard) draftOf(rec *model.Account) *protocol.Draft {
	return protocol.NewDraft(rec, sh.planner(rec, time.Now()), sh.sys.node)
}

// draft begins a change of the record.
func (a *account) draft() *protocol.Draft { return protocol.NewDraft(a.rec, a.planner(), a.sys.node) }

// apply commits what a rule makes of a new draft.
func (a *account) apply(rule func(*protocol.Draft)) error {
	d := a.draft()
	rule(d)
	return a.commit(d)
}

// commit writes the account's next record. When it returns nil, the record is durable, and
// reads show it. After an error the record is read anew before it is used again.
func (a *account) commit(d *protocol.Draft) error {
	sys, change := a.sys, &d.Change
	change.Ref, change.Expect = a.ref, a.rev
	if a.exists {
		change.Before = a.rec
	}
	past := a.past(d)
	past.RecordOwnToken()
	past.RecordRecentToken()
	if a.rec.ConnectionsAreBehind() && !change.Remove {
		d.History = a.storedLines()
	}
	d.Finish()
	if a.job != nil && a.job.scheduled && len(a.waiters) == 0 && a.view.pending.Load() <= 1 { // Nobody waits for it.
		change.RoundSize = a.shard.sched.UnderWay()
	}
	rev, err := a.shard.store.Commit(sys.commitContext(), *change)
	defer a.shard.revoker.Written(change, err) // By then, the store knows whether a failed write took effect.
	a.shard.candidates.Load().noteWrite(&change.After, err == nil)
	if err != nil {
		sys.counters.CommitFailures.Add(1)
		a.loaded = false
		switch {
		case errors.Is(err, model.ErrUnknownOutcome):
			a.settleUnknownWrite()
		case errors.Is(err, model.ErrConflict):
			a.writeIsUncertain = false // writes keep their order
		}
		return err
	}
	a.writeIsUncertain = false
	if change.Remove {
		a.removed()
		return nil
	}
	sys.counters.countChange(change)
	a.countGrantCheck(d)
	after := change.After
	if after.Credential.Generation != a.rec.Credential.Generation && after.Renews() {
		a.shard.newTokens.Add(time.Now())
	}
	a.exists, a.rec, a.rev, a.loaded = true, &after, rev, true
	a.shard.sched.EntryWritten(model.Due{At: after.Schedule.NextRefreshAt, Ref: a.ref, Integration: after.Integration})
	a.planReviewIfHeld()
	a.planSecondTry()
	return nil
}

// storedLines returns the account's history, or nothing if it cannot be read. That must not fail a write, whose tokens
// may exist nowhere else.
func (a *account) storedLines() []model.NumberedLine {
	h, err := a.shard.store.History(a.ref, a.rec.HistoryNext, protocol.HistoryPage)
	if err != nil {
		a.sys.log.Warn("the history cannot be read, so the account's connection log has a gap", "account", a.ref.String(), "err", err)
		return nil
	}
	return h.Lines
}

// settleUnknownWrite waits until the store can tell whether a write took effect: once a
// later entry is applied, it has or it never will.
func (a *account) settleUnknownWrite() {
	sys := a.sys
	ctx, cancel := context.WithTimeout(sys.ctx, sys.policy.CommitTimeout)
	defer cancel()
	err := a.shard.store.Barrier(ctx)
	if a.writeIsUncertain = err != nil; a.writeIsUncertain {
		sys.log.Warn("outcome of a write stays unknown; every later write checks the record's revision", "account", a.ref.String(), "err", err)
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

// secrets seals and opens for an actor, which must not wait for a key for longer than for a write.
type secrets struct{ sys *System }

func (s secrets) Seal(l model.Label, v model.Secret) (model.Sealed, error) {
	return s.sys.sealer.Seal(s.sys.commitContext(), l, v)
}

func (s secrets) Open(l model.Label, v model.Sealed) (model.Secret, error) {
	return s.sys.sealer.Open(s.sys.commitContext(), l, v)
}

// OpenBoth opens both secrets of a record, see [model.Slots].
func (s secrets) OpenBoth(ctx context.Context, rec model.Account) (renewal, access model.Secret, err error) {
	ctx, cancel := context.WithTimeout(ctx, s.sys.policy.CommitTimeout)
	defer cancel()
	var rErr, aErr error
	if len(rec.Credential.RefreshToken) > 0 {
		renewal, rErr = s.sys.sealer.Open(ctx, rec.RefreshLabel(), rec.Credential.RefreshToken)
	}
	if len(rec.Credential.AccessToken) > 0 {
		access, aErr = s.sys.sealer.Open(ctx, rec.AccessLabel(), rec.Credential.AccessToken)
	}
	return renewal, access, errors.Join(rErr, aErr)
}

func (a *account) past(d *protocol.Draft) imports.Past {
	return imports.Past{Draft: d, Secrets: secrets{a.sys}, Log: a.sys.log}
}
