package actors

import (
	"errors"
	"math/rand/v2"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A refresh, after the provider's answer is in the journal: the actor commits what it means for the
// record, as settle.go decides. Only then do the callers get the new token, in waiters.go.

// answered brings what came of a request to the provider.
type answered struct {
	jobStep
	answer *answer
}

// apply takes the answer to this actor's job, or to that of an actor before it.
func (m answered) apply(a *account) {
	m.job.answer = m.answer
	if m.answer.Attempt == a.claimAttempt {
		a.claimGone, a.claimUnanswerable = time.Now(), gatewayLostRequest(m.answer.Failure)
	}
	a.commitOutcome(m.job)
}

// commitOutcome commits what the answer means for the record, and answers the callers that
// wait.
func (a *account) commitOutcome(j *job) {
	sys := a.shard.sys
	var failure *model.Failure
	for {
		s, change, wanted := a.outcomeOf(j)
		if !wanted {
			break
		}
		sys.failpoint(PointSettling)
		before, rev, span := a.rec, a.rev, j.traceCommit("commit outcome")
		err := a.write(change)
		span.End()
		if err == nil {
			sys.failpoint(PointSettled)
			a.report(j, &s)
			sys.incidents.Stored(j.integration, before, a.rec)
			if !s.superseded {
				failure = j.answer.Failure
			}
			break
		}
		if loadErr := a.load(); errors.Is(err, model.ErrConflict) && loadErr == nil && a.rev != rev {
			continue // decide anew on the record that won
		}
		a.commitLater(j, err)
		return
	}
	a.settled(j, failure)
}

// outcomeOf decides what the answer changes in the present record. wanted is false if it
// changes nothing.
func (a *account) outcomeOf(j *job) (s settlement, change model.Change, wanted bool) {
	sys := a.shard.sys
	s, ok := settle(a.rec, j.answer, &settleContext{
		policy: sys.policy, integration: j.integration, now: time.Now().UTC(), jitter: rand.Float64(),
		eventID: model.NewID(), node: sys.node, shard: a.shard.id, salvaged: j.from != fromCall, idle: a.idle(), request: a.requestEnd(), unproven: j.unproven,
		earlyRetry: j.early && j.declined, incident: j.incident,
		wantsRefreshed: sys.wantsRefreshEvents != nil && sys.wantsRefreshEvents(a.ref, a.rec.Integration),
	})
	revoke := a.lateRevocation(j)
	if !ok {
		s.after = a.rec.Clone() // only a revocation may be written
		if revoke != nil && s.after.State == model.StateDisconnected && model.IsNextGeneration(j.answer.Generation, s.after.Generation) {
			s.after.Generation = j.answer.Generation // so the revoker knows that the earlier refresh token is spent
		}
	}
	return s, model.Change{After: s.after, Lines: s.lines, Events: s.events, Revoke: revoke}, ok || revoke != nil
}

// report updates the counters, and marks the integration, after an outcome was committed.
func (a *account) report(j *job, s *settlement) {
	sys := a.shard.sys
	for _, l := range s.lines {
		switch l.What {
		case model.WhatSalvaged:
			sys.counters.salvaged(j.from)
		case model.WhatOutcomeLost:
			sys.counters.OutcomesLost.Add(1)
		case model.WhatNeedsReauth:
			sys.counters.NeedsReauth.Add(1)
		case model.WhatAnswerDiscarded:
			sys.counters.Discarded.Add(1)
		}
	}
	if f := j.answer.Failure; f != nil {
		sys.marker.Failed(j.integration, f)
	} else if j.from == fromCall { // a journal's answer is of before
		sys.marker.Accepted(j.integration)
	}
}

// settled ends a job whose outcome is stored or not needed any more.
func (a *account) settled(j *job, f *model.Failure) {
	sys := a.shard.sys
	if j.answer.conclusive() {
		if err := sys.journal.Delete(j.answer.Attempt); err != nil {
			sys.log.Error("journal entry could not be deleted", "attempt", j.answer.Attempt, "err", err)
		}
	}
	if c := a.rec.Claim; c == nil || c.Attempt != j.answer.Attempt { // otherwise a node that finds it must learn that it was sent
		sys.attempts.forget(j.answer.Attempt)
	}
	if a.writeInDoubt { // the outcome was found stored, so that the store can tell by now
		a.settleUnknownWrite()
		a.loaded = false
	}
	a.noteOutcome(j, f)
	var err error
	if f != nil {
		err = a.backingOff(j.integration, f.Class.String()+": "+f.Code, a.backoffEnd(j.integration), time.Now())
		if f.Class == model.Misconfigured {
			err = &model.Unavailable{Err: model.ErrMisconfigured, Reason: f.Code, RetryAfter: sys.policy.BrokenProbe}
		}
	}
	a.finish(j, err)
}

// commitLater handles an outcome that may not be stored. The answer is safe in a journal.
// If it came from a journal, it will be offered from there again. The answer to this job's
// own request is committed again until the record shows it, or until the shard is lost and
// this node's journal offers it to the new owner.
func (a *account) commitLater(j *job, err error) {
	if j.from == fromFate || j.from == fromOffer {
		j.err = err
		a.finish(j, retryable(err))
		return
	}
	a.failWaiters(retryable(err))
	j.tries++
	j.suspended = true
	sys := a.shard.sys
	sys.after(a.policy().backoff().AfterFailure(j.tries, rand.Float64()), func() {
		a.shard.send(retryOutcomeCommit{jobStep{signal{a.ref, func() { j.end(sys) }}, j}})
	})
}

// retryOutcomeCommit says that it is time to commit an outcome once more.
type retryOutcomeCommit struct{ jobStep }

func (m retryOutcomeCommit) apply(a *account) { a.commitOutcome(m.job) }

// retryable is the error for callers whose refresh has an answer that is not known to be
// stored. They get it if they ask again, here or at the new owner.
func retryable(err error) error {
	if errors.Is(err, model.ErrUnknownOutcome) {
		return &model.Unavailable{Err: model.ErrNoQuorum, Reason: "the refresh is not known to be stored yet", RetryAfter: time.Second}
	}
	return err
}
