package actors

import (
	"errors"
	"math/rand/v2"
	"time"

	"github.com/grantd/grantd/actors/hold"
	"github.com/grantd/grantd/actors/limiter"
	"github.com/grantd/grantd/internal/model"
)

// A refresh, after scheduler.go has woken the account: its actor finds out what it has to do. If
// that is a refresh, job.go is next.

// resumeJitter is over how much time the shards that wait for an integration come back. The
// first account that does tries whether the integration works again. Without a random delay
// it could come from the same shard each time, and that shard may have only accounts with
// ended grants.
const resumeJitter = 100 * time.Millisecond

// fullPause is how long a shard waits while the node has enough refreshes to begin.
const fullPause = 10 * time.Millisecond

// refreshTasks are the tasks of the shard's schedule: it wakes accounts, which find out what
// they have to do.
func (sh *shard) refreshTasks() tasks {
	sys, most := sh.sys, sh.sys.policy.ShardConcurrency
	return tasks{
		due: sh.store.Due, next: sh.store.NextDue, maxInFlight: most, maxPerIntegration: max(1, most*3/4),
		wait: func(integration string, now time.Time) (time.Duration, bool) {
			if sys.quiet() {
				return quietPause, true
			}
			in, ok := sys.integrations.Integration(integration)
			if !ok || in.Pause.On() {
				return recheckEvery, true
			}
			if wait := sys.breaker.Wait(integration, now); wait > 0 {
				return min(wait, recheckEvery), true
			}
			if why := sys.limiter.Accepts(in, now); why != nil { // it is closed or crowded
				return min(max(why.RetryAfter, time.Millisecond), recheckEvery) + rand.N(resumeJitter), !errors.Is(why, model.ErrOverloaded)
			}
			if sys.load.Refuses(sys.policy.MaxDelay/2, now) != nil { // callers go first
				return limiter.LoadWindow, false
			}
			if sys.load.Full() {
				return fullPause, false
			}
			return 0, false
		},
		begin: func(e model.Due, ready time.Time) {
			now := time.Now()
			late := now.Sub(e.At)
			arrived := sys.load.TrackMessage(true)
			gone := func() { arrived(); sh.sched.finished(e.Ref) }
			sh.send(due{signal{e.Ref, gone}, late, min(late, now.Sub(ready)), arrived})
		},
	}
}

// due says that the account's time in the schedule has come. keycheck.go is next for credentials that
// are never refreshed.
type due struct {
	signal
	late, own time.Duration // see Lag.observe
	arrived   func()        // see limiter.Load.TrackMessage
}

func (m due) arrive() { m.arrived() }

func (m due) apply(a *account) {
	now, rec := time.Now(), a.rec
	in := a.shard.sys.integration(rec.Integration)
	finished := func(err error) {
		if err != nil {
			a.shard.sys.log.Warn("scheduled refresh could not begin", "account", a.ref.String(), "err", err)
			a.shard.sched.failed(a.ref)
			return
		}
		a.shard.sched.finished(a.ref)
	}
	underWay := a.job != nil && rec.Claim != nil
	if !underWay {
		a.shard.sys.counters.ScheduledLag.observe(m.late, m.own, now)
	}
	switch ownPause := a.shard.sys.limiter.OwnPause(in, rec, now); {
	case !a.exists || !rec.MayRefresh() || rec.NextRefreshAt.IsZero() || rec.NextRefreshAt.After(now):
		finished(nil) // done meanwhile
	case underWay:
		finished(nil) // its outcome moves the entry
	case !rec.Kind.Refreshes() && ownPause != nil:
		finished(a.waitOutPause(ownPause, now))
	case !rec.Kind.Refreshes():
		a.verify(m.late, finished)
	case rec.MayRecover() && a.job == nil && a.shard.sys.limiter.Probed(in, now):
		finished(a.reschedule(now.Add(a.policy().recoveryWait(1, rand.Float64()))))
	case a.tokenInDoubt() && a.job == nil && !rec.Claim.Uncertain:
		a.resolveClaim() // it could not be marked before
		finished(nil)
	case a.job == nil && a.claimRetry(in).After(now):
		finished(a.reschedule(onWallClock(a.claimRetry(in), now)))
	case a.job == nil && a.nextLogin(in).After(now):
		finished(a.reschedule(a.nextLogin(in)))
	case rec.LacksRefreshToken() && canServeToken(rec, 0, now) && !rec.RefusedSince.IsZero():
		a.queueVerification(&verification{integration: in})
	case rec.LacksRefreshToken() && canServeToken(rec, 0, now):
		finished(a.announceExpiry())
	case rec.LacksRefreshToken():
		if wait := a.shard.sys.clock.Wait(rec.ExpiresAt); wait > 0 {
			finished(a.reschedule(now.UTC().Add(wait)))
			return
		}
		finished(a.requireReauthWithoutRefreshToken(detailTokenExpired))
	case a.job == nil && ownPause != nil:
		finished(a.waitOutPause(ownPause, now))
	default:
		if err := a.begin(hold.Scheduled); pausesIntegration(err) {
			a.shard.sched.refused(a.ref)
		} else if err != nil {
			finished(err)
		}
	}
}

// pausesIntegration reports whether a refresh could not begin because of its integration.
func pausesIntegration(err error) bool {
	return errors.Is(err, model.ErrProviderUnavailable) || errors.Is(err, model.ErrMisconfigured)
}

// waitOutPause moves the account's entry in the schedule past the pause of its host or tenant. The scheduler itself
// can pause only whole integrations.
func (a *account) waitOutPause(pause *model.Unavailable, now time.Time) error {
	return a.reschedule(now.UTC().Add(pause.RetryAfter + rand.N(a.policy().BreakerMax)))
}

func (a *account) reschedule(at time.Time) error {
	after := a.rec.Clone()
	after.NextRefreshAt = at
	return a.commit(after, nil, nil)
}

// onWallClock converts a time of the monotonic clock for the schedule. The two clocks
// differ after one was set, so it counts from now.
func onWallClock(t, now time.Time) time.Time { return now.Add(t.Sub(now)).UTC() }
