package actors

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A refresh that takes long: callers are told to ask again, and the request goes on.

// refreshWaitTimeout is how long a caller waits for a refresh. The provider may take much longer. The
// request goes on then, because its answer may hold the only refresh token, and the caller
// can ask again.
const refreshWaitTimeout = 10 * time.Second

var errSlowRefresh = &model.Unavailable{
	Err: model.ErrProviderUnavailable, RetryAfter: 2 * time.Second,
	Reason: "the provider has not answered yet; its answer is waited for, ask again",
}

// watchWaiters keeps a timer while callers wait, for when the first has waited long enough.
func (a *account) watchWaiters() {
	switch sh, ref := a.shard, a.ref; {
	case len(a.waiters) == 0 && a.waiterTimer != nil:
		a.waiterTimer.Stop()
		a.waiterTimer = nil
	case len(a.waiters) > 0 && a.waiterTimer == nil:
		a.waiterTimer = time.AfterFunc(time.Until(a.waiters[0].until), func() { sh.send(waiterTimeout{signal{ref: ref}}) })
	}
}

// waiterTimeout says that the first waiter has waited for long enough.
type waiterTimeout struct{ signal }

// apply answers all that have waited for long enough.
func (waiterTimeout) apply(a *account) {
	a.waiterTimer = nil
	now := time.Now()
	a.waiters = slices.DeleteFunc(a.waiters, func(w waiter) bool {
		over := !now.Before(w.until)
		if over {
			w.fail(errSlowRefresh)
		}
		return over
	})
}

// requestOverdue says that the provider has not answered yet.
type requestOverdue struct {
	signal
	job *job
}

// apply ends the wait for a provider that does not answer: callers are told to ask
// again, the account gives up its place in the schedule, and the integration's circuit
// counts a failure. The request goes on.
func (m requestOverdue) apply(a *account) {
	j := m.job
	if a.job != j {
		return
	}
	j.slow = true
	j.permit.Overdue(time.Now())
	j.ticket.Overdue()
	if j.scheduled {
		j.scheduled = false
		a.shard.sched.finished(a.ref)
	}
	a.failWaiters(errSlowRefresh)
}
