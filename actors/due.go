package actors

import (
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/refusal"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

// A refresh, after the scheduler has woken the account: its actor does what package schedule says is next.

// resumeJitter is over how much time the shards that wait for an integration come back. Without a random
// delay, the same shard could be first each time, in a hold or in the queue of a rate limit. It must be well
// below the head start in package health.
const resumeJitter = 100 * time.Millisecond

// pauseRecheck is how often a shard asks about a paused integration. A probe's result can shorten the pause to this
// time, and a shard that has not asked by then misses its turn.
const pauseRecheck = 5 * time.Second

// refreshTasks are the tasks of the shard's schedule.
func (sh *shard) refreshTasks() schedule.Tasks {
	sys, most := sh.sys, sh.sys.policy.ShardConcurrency
	return schedule.Tasks{
		Due: sh.store.Due, Next: sh.store.NextDue, Wait: sys.schedulePause, MaxInFlight: most, MaxPerIntegration: max(1, most*3/4),
		Preferred: sh.preferredProbe,
		Slack: func(ref model.Ref) time.Duration {
			rec, _, err := sh.store.LoadCached(ref)
			if err != nil {
				return 0
			}
			return schedule.Slack(rec)
		},
		Begin: func(e model.Due, ready time.Time) {
			arrived := sys.load.TrackMessage(true)
			sh.signal(e.Ref, func(a *account) {
				arrived()
				// The outcome of such a job moves the entry. A retry that a caller has begun can wait long for its permit.
				if a.job != nil && (a.rec.Claim != nil || waitsForRetryTurn(a.rec)) {
					a.endTask(nil)
					return
				}
				a.beginTask(schedule.NewTurn(a.rec, e, ready))
			}, func() { arrived(); sh.sched.Finished(e.Ref) })
		},
	}
}

// preferredProbe implements [schedule.Tasks.Preferred]. While an integration needs probes, it prefers an account whose
// last refresh has not failed, because that account is the most likely to work.
func (sh *shard) preferredProbe(entries []model.Due) int {
	id, needsProbes := entries[0].Integration, false
	if sh.sys.integration(id) != deleted { // Otherwise Inspect would create its health again.
		sh.sys.admission.Inspect(id, func(m *health.Machine, _ time.Time) { needsProbes = m.NeedsProbes() })
	}
	if !needsProbes {
		return -1
	}
	return slices.IndexFunc(entries, func(e model.Due) bool {
		rec, _, err := sh.store.LoadCached(e.Ref)
		// A check can fail without leaving a count of failures.
		return err == nil && rec.Renews() && rec.Schedule.Failures == 0
	})
}

// schedulePause implements [schedule.Tasks.Wait].
func (s *System) schedulePause(e model.Due, now time.Time) (pause time.Duration, closed bool) {
	if s.quiet() {
		return schedule.QuietPause, true
	}
	if in := s.integration(e.Integration); in == deleted || in.Pause.On() || s.isTooLateToRefresh() {
		return schedule.RecheckEvery, true
	}
	if why := s.admission.SchedulePause(e.Integration, model.WorkRefresh, e.At); why != nil {
		return min(max(why.RetryAfter, time.Millisecond), pauseRecheck) + rand.N(resumeJitter), why.Cause != model.CauseQueued
	}
	return s.load.SchedulePause(s.policy.MaxDelay, now), false
}

// beginTask begins the task for which the scheduler has woken the account. A refresh that has to wait for its permit
// counts as late until it gets one.
func (a *account) beginTask(turn schedule.Turn) {
	now := time.Now()
	goesOn, err := a.doNext()
	if j := a.job; goesOn && j != nil && !j.hasOwnClaim() {
		j.turn = new(turn)
	} else {
		a.sys.counters.ScheduledLag.Observe(turn, now)
	}
	if !goesOn || err != nil {
		a.endTask(err)
	}
}

// doNext does the account's next task. If that goes on without an error, it notifies the scheduler of its completion itself.
func (a *account) doNext() (goesOn bool, err error) {
	rec, p := a.rec, a.planner()
	if rec.Refusal.State == model.RefusalRecovering {
		a.sys.admission.Inspect(rec.Integration, func(m *health.Machine, now time.Time) { p.OthersProbe = m.Probed(now) })
	}
	switch task := p.Next(rec); {
	case task.Work == "" || rec.Schedule.NextRefreshAt.After(p.Now): // It was done meanwhile.
		return false, nil
	case a.job == nil && p.TokenIsUncertain(rec) && !rec.Claim.Uncertain: // The claim could not be marked before.
		a.resolveClaim()
		return false, nil
	case task.Work == model.WorkRefresh && (a.job != nil || !task.At.After(p.Now)):
		if wait := a.retryPostponement(); wait > 0 {
			return false, a.reschedule(p.Now.Add(wait))
		}
		return true, a.begin(health.Urgency{})
	case task.At.After(p.Now):
		return false, a.reschedule(task.At)
	case task.Work == model.WorkCheck:
		return a.checkIfNeeded()
	case rec.CanServe(0, p.Now):
		return false, a.apply(func(d *protocol.Draft) { d.AnnounceExpiry(); d.Plan(&d.After) })
	}
	return false, a.endWithoutRenewal(refusal.Expired, detailTokenExpired)
}

// endTask reports to the scheduler how a task has finished. The scheduler can pause only whole integrations, so an
// account moves its own entry past the pause of its host or tenant.
func (a *account) endTask(err error) {
	if why, ok := errors.AsType[*model.Unavailable](err); ok && (why.Scope == model.ScopeHost || why.Scope == model.ScopeTenant) {
		err = a.apply(func(d *protocol.Draft) { d.PlanAfterPause(&d.After, why.RetryAfter) })
	}
	switch {
	case err == nil:
		a.shard.sched.Finished(a.ref)
	case errors.Is(err, errExchanging): // The scheduler does not know how long that takes.
		a.shard.sched.Failed(a.ref)
	case model.IsWait(err):
		a.shard.sched.Refused(a.ref)
	default:
		a.sys.log.Warn("scheduled refresh could not begin", "account", a.ref.String(), "err", err)
		a.shard.sched.Failed(a.ref)
	}
}
