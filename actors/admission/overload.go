package admission

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors/refreshqueue"
	"github.com/grantd/grantd/internal/model"
)

// A node that gets more refreshes than it can store must refuse some, or all callers wait
// ever longer. Refreshes for callers are refused while two things are true: many wait until
// their claim is committed, and even the fastest of them waits long. A burst passes, and so
// does a pause of the disk: only a queue that stays is overload. How long providers take does
// not count, and callers that join a refresh under way are never refused.
//
// Scheduled refreshes give way to callers. All but a few stop at half of the delay, and they do not count
// among the many that wait, so that a backlog of the schedule alone never has a caller refused.
//
// A new refresh first gives way to everything that the node has begun. Otherwise each of the many
// steps of a refresh would wait for all new callers, also for those that are then refused.

const (
	// alwaysAdmittedRefreshes may always wait.
	alwaysAdmittedRefreshes = 32
	// enoughRefreshes keep a node busy. More of them only delay everything else, in the end also the
	// heartbeats of raft.
	enoughRefreshes = 64
	// Go has no priorities, so a caller with a valid token waits for a processor behind the scheduled refreshes
	// that are writing. Those are limited to minScheduledWrites, or to more on a node with many processors. A
	// slow disk or network gets one for each writeSpacing of its latency, so that it does not limit their rate.
	minScheduledWrites, scheduledWritesPerProcessor = 32, 10
	writeSpacing                                    = 500 * time.Microsecond
	// However many callers wait, the schedule keeps a part of its writes, so that it does not stop for a long job.
	reservedDivisor = 4
	// FullPause is how long scheduled refreshes wait when the node has no room for them.
	FullPause = 10 * time.Millisecond
	// LoadWindow is for how long the shortest wait is looked for.
	LoadWindow = 40 * time.Millisecond
	// overloadCooldown is for how long after a refusal the node is stricter: half the delay, and a
	// single long wait, are enough for the next refusal.
	overloadCooldown = time.Second
	// idle nodes have at most idleRefreshes waiting. The time that they need for a claim is
	// that of the disk and of the network.
	idleRefreshes = 2
	// noBaselineFactor is how much more patient a node is that has not been idle yet: its disk may be
	// slow.
	noBaselineFactor = 5
)

// Load measures how busy the node is with beginning refreshes. The zero value is ready.
type Load struct {
	waiting atomic.Int64 // callers that give way, messages on their way to an actor, and claims being committed
	// scheduled is how many of those belong to refreshes for which no caller waits.
	scheduled atomic.Int64
	outcomes  atomic.Int64 // of scheduled refreshes, being committed

	callers refreshqueue.Queue

	mu                           sync.Mutex
	schedLatency, mailbox, claim windowedMin
	idle                         time.Duration // the usual time of a claim on an idle node; 0: not known yet
	refused                      time.Time     // the last caller
	// callersByAccount counts the callers of each account that wait for an answer. However many they are, the
	// node has one refresh to store for them.
	callersByAccount map[model.Ref]int
}

// windowedMin is the shortest of the latest times: those of this window and of the one before.
type windowedMin struct {
	began       time.Time
	now, before time.Duration
	latest      time.Duration
}

func (s *windowedMin) add(took time.Duration, now time.Time) {
	if now.Sub(s.began) >= LoadWindow {
		s.began, s.before, s.now = now, s.now, took
	}
	s.now, s.latest = min(s.now, took), took
}

// at returns the shortest time, or the latest one. It returns 0 if none was added lately.
func (s *windowedMin) at(now time.Time, latest bool) time.Duration {
	switch {
	case now.Sub(s.began) > 2*LoadWindow:
		return 0
	case latest:
		return s.latest
	}
	return min(s.now, s.before)
}

// yield returns when everything that could go on before has done so.
func (l *Load) yield() {
	l.waiting.Add(1)
	took := refreshqueue.Yield()
	l.waiting.Add(-1)
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.schedLatency.add(took, now)
}

// count changes the number of refreshes that wait, and returns it.
func (l *Load) count(n int64, scheduled bool) int64 {
	if scheduled {
		l.scheduled.Add(n)
	}
	return l.waiting.Add(n)
}

// TrackMessage counts a message that begins a refresh. Call the function that it returns when the actor
// has the message, or never gets it. Later calls do nothing.
func (l *Load) TrackMessage(scheduled bool) (arrived func()) {
	l.count(1, scheduled)
	sent := time.Now()
	return sync.OnceFunc(func() {
		l.count(-1, scheduled)
		now := time.Now()
		l.mu.Lock()
		defer l.mu.Unlock()
		l.mailbox.add(now.Sub(sent), now)
	})
}

// Commit counts a claim whose commit begins now. Call the function that it returns when the
// commit has finished.
func (l *Load) Commit(scheduled bool) (ended func()) {
	alone := l.count(1, scheduled) <= idleRefreshes
	begun := time.Now()
	return func() {
		l.count(-1, scheduled)
		now := time.Now()
		l.mu.Lock()
		defer l.mu.Unlock()
		took := now.Sub(begun)
		l.claim.add(took, now)
		switch {
		case !alone:
		case l.idle == 0:
			l.idle = took
		default:
			l.idle += (took - l.idle) / 8
		}
	}
}

// CommitOutcome counts the outcome of a scheduled refresh until the function that it returns is called.
func (l *Load) CommitOutcome() (ended func()) {
	l.outcomes.Add(1)
	return func() { l.outcomes.Add(-1) }
}

// Refuses says why the node does not take on one more refresh; nil: it does. delay is how much
// longer than on an idle node a refresh may wait.
func (l *Load) Refuses(delay time.Duration, now time.Time) *model.Unavailable {
	if l.waiting.Load() < alwaysAdmittedRefreshes {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	again := now.Sub(l.refused) < overloadCooldown
	if again {
		delay /= 2
	}
	most := delay + l.idle
	if l.idle == 0 {
		most = noBaselineFactor * delay
	}
	if l.schedLatency.at(now, again)+l.mailbox.at(now, again)+l.claim.at(now, again) < most {
		return nil
	}
	return errBusy
}

// SchedulePause returns how long the next scheduled refresh has to give way to callers; 0: it may begin. delay is as for
// [Load.Admit].
func (l *Load) SchedulePause(delay time.Duration, now time.Time) time.Duration {
	switch {
	case l.reservedRoom() > 0:
		return 0
	case !l.HasQueue() && l.Refuses(delay/2, now) != nil:
		return LoadWindow
	case l.Room() == 0:
		return FullPause
	}
	return 0
}

// Room returns how many more scheduled refreshes may begin now.
func (l *Load) Room() int {
	if l.HasQueue() { // The callers take all other room.
		return l.reservedRoom()
	}
	return int(max(0, min(enoughRefreshes-l.waiting.Load(), l.maxScheduledWrites()-l.scheduledWrites())))
}

// reservedRoom returns how many more scheduled refreshes may begin now, however busy callers keep the node.
func (l *Load) reservedRoom() int {
	return int(max(0, l.maxScheduledWrites()/reservedDivisor-l.scheduledWrites()))
}

func (l *Load) scheduledWrites() int64 { return l.scheduled.Load() + l.outcomes.Load() }

// spareRoom is Room for a queue that has both callers and scheduled refreshes. It ends before the node counts as
// overloaded, because the schedule would then stop, and leave that queue to the callers.
func (l *Load) spareRoom() int {
	return min(l.Room(), int(l.maxScheduledWrites()*3/4-l.waiting.Load()))
}

func (l *Load) maxScheduledWrites() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return max(minScheduledWrites, scheduledWritesPerProcessor*int64(runtime.GOMAXPROCS(0)), int64(l.idle/writeSpacing))
}

// Admit decides on a caller's refresh after everything that the node has begun could go on. It says
// why the refresh must not begin; nil: it may. underWay reports whether the account is at work
// already: such callers are never refused.
func (l *Load) Admit(delay time.Duration, underWay func() bool) *model.Unavailable {
	l.yield()
	if l.waiting.Load()-l.scheduled.Load() < alwaysAdmittedRefreshes {
		return nil
	}
	now := time.Now()
	why := l.Refuses(delay, now)
	if why == nil || underWay() {
		return nil
	}
	l.refuse(now)
	return why
}

// refuse notes that a caller is refused.
func (l *Load) refuse(now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refused = now
}

// Join counts a caller of an account until Leave is called. It reports whether it is the only one
// now.
func (l *Load) Join(ref model.Ref) (first bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.callersByAccount == nil {
		l.callersByAccount = make(map[model.Ref]int)
	}
	l.callersByAccount[ref]++
	return l.callersByAccount[ref] == 1
}

// Leave undoes the count of Join.
func (l *Load) Leave(ref model.Ref) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.callersByAccount[ref]--
	if l.callersByAccount[ref] == 0 {
		delete(l.callersByAccount, ref)
	}
}

var errBusy = model.CauseOverloaded.Refusal(model.ScopeNode, time.Second, "this node has more refreshes to store than it can")
