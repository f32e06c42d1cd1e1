package member

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	// defaultTrustCopy is much longer than a fail-over, and about as long as an access
	// token lives: after it, a replica has hardly any tokens left to hand out.
	defaultTrustCopy = time.Hour
	// freezeAfter is the longest time for which the process may stand still without counting as frozen.
	freezeAfter = 10 * time.Second
	// distrustFor is how long a node waits for an answer of the majority after a start or a freeze. Without one, the
	// majority is probably lost, and callers need the tokens of this node's replicas.
	distrustFor = 10 * time.Second
	// pulseEvery is how often a process notes that it runs.
	pulseEvery = time.Second
	// holdCaller is how long a caller waits for the registry in that time. A healthy node needs one round trip after a
	// freeze, so its callers get no refusal.
	holdCaller = 250 * time.Millisecond
)

// instant has both clocks of the machine at one moment.
type instant struct {
	monotonic time.Time
	wall      time.Time // without a monotonic reading
}

// since returns the longer of the times that the two clocks have measured. The monotonic clock stops while a machine is
// suspended, and the wall clock can be set back.
func (i instant) since(earlier instant) time.Duration {
	return max(i.monotonic.Sub(earlier.monotonic), i.wall.Sub(earlier.wall))
}

// run is a time in which the process has not been frozen.
type run struct {
	// waitsSince is when the run began, or when a leader last answered since. It is on the monotonic clock.
	waitsSince atomic.Pointer[time.Time]
	// current is closed when a check that began in this run has found the registry current.
	current chan struct{}
}

func (r *run) hasBeenCurrent() bool {
	select {
	case <-r.current:
		return true
	default:
		return false
	}
}

// pulse is a moment at which the process was running.
type pulse struct {
	at  instant
	run *run
}

// awaitsRegistry reports whether the process had just started or resumed, and had not found the registry current yet.
func (p pulse) awaitsRegistry() bool {
	return !p.run.hasBeenCurrent() && p.at.monotonic.Sub(*p.run.waitsSince.Load()) < distrustFor
}

// copyTrust decides whether this node's copy of the registry is recent enough to check API keys against it.
// One goroutine calls restore and confirm, and any may call the other methods.
type copyTrust struct {
	limit time.Duration // see ClusterConfig.TrustCopy
	now   func() instant
	// resumed has a value when a run has begun, so that the registry must be checked at once.
	resumed chan struct{}

	mu          sync.Mutex              // serializes the writes of last
	last        atomic.Pointer[pulse]   // nil: the first run has not begun
	lastCurrent atomic.Pointer[instant] // nil: not known
}

// newCopyTrust returns a copyTrust that knows of no current copy. wall is nil for the machine's clock.
func newCopyTrust(limit time.Duration, wall func() time.Time) *copyTrust {
	return &copyTrust{limit: limit, resumed: make(chan struct{}, 1), now: func() instant {
		now := time.Now()
		if wall != nil {
			return instant{now, wall().Round(0)}
		}
		return instant{now, now.Round(0)}
	}}
}

// restore takes the time at which an earlier process last found the copy current. It ignores a time in the future,
// which says nothing about the age of the copy, and then returns false.
func (t *copyTrust) restore(at time.Time) bool {
	now := t.now()
	age := now.wall.Sub(at)
	if age < 0 {
		return false
	}
	t.lastCurrent.Store(&instant{now.monotonic.Add(-min(age, t.limit)), at})
	return true
}

// pulse notes that the process runs, and begins a new run if it has been frozen. Every check of a key calls it too.
// So the first request after a freeze notices the freeze, and a node that is too busy for its timers is not taken for frozen.
func (t *copyTrust) pulse() pulse {
	now := t.now()
	if last := t.last.Load(); last != nil && now.since(last.at) < pulseEvery {
		return pulse{now, last.run}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	next := pulse{at: t.now()}
	last := t.last.Load()
	if last != nil && next.at.since(last.at) <= freezeAfter {
		next.run = last.run
		t.last.Store(&next)
		return next
	}
	next.run = &run{current: make(chan struct{})}
	next.run.waitsSince.Store(&next.at.monotonic)
	t.last.Store(&next)
	select {
	case t.resumed <- struct{}{}:
	default:
	}
	return next
}

// noteMajority notes that a leader has answered. So the copy will be current, and however long that takes, the node waits.
func (t *copyTrust) noteMajority() {
	p := t.pulse()
	p.run.waitsSince.Store(&p.at.monotonic)
}

// confirm notes that the copy has all that was committed before a pulse. That says nothing about a later run.
func (t *copyTrust) confirm(p pulse) {
	t.lastCurrent.Store(&p.at)
	if !p.run.hasBeenCurrent() {
		close(p.run.current)
	}
}

// isRecent reports whether the copy was current within the limit.
func (t *copyTrust) isRecent(p pulse) bool {
	last := t.lastCurrent.Load()
	return last != nil && p.at.since(*last) < t.limit
}

// isConfirmed reports whether the copy was current within the limit, and since the last start or freeze.
func (t *copyTrust) isConfirmed() bool {
	p := t.pulse()
	return p.run.hasBeenCurrent() && t.isRecent(p)
}

// hasExpired reports whether the node has stopped waiting for a current copy, and its own is too old.
func (t *copyTrust) hasExpired() bool {
	p := t.pulse()
	return !p.awaitsRegistry() && !t.isRecent(p)
}

// trusts implements [Member.Current].
func (t *copyTrust) trusts() bool {
	p := t.pulse()
	if !p.awaitsRegistry() {
		return t.isRecent(p)
	}
	select {
	case <-p.run.current:
		return t.isConfirmed()
	case <-time.After(holdCaller):
		return false
	}
}
