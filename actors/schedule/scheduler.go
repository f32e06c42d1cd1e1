package schedule

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// Scheduler begins a shard's tasks when their time has come: refreshes, or revocations.
// It reads the schedule from the store, in order of time, so it uses no
// memory for accounts that have nothing to do. It runs while this node leads the shard.
//
// Entries stay in the store until a commit moves them. Overdue ones wait in a [backlog],
// where the integrations take turns.
type Scheduler struct {
	log   *slog.Logger
	tasks Tasks
	// inFlight are the entries that were begun and have not reported back; bounded by
	// tasks.MaxInFlight. Guarded by mu, like all down to wakeAt.
	mu       sync.Mutex
	inFlight map[entryKey]model.Due
	byID     map[string]int      // how many of them each integration has
	full     map[string]struct{} // integrations that have their share, and more to do
	freed    []string            // those that have less again
	starved  bool                // entries wait for room in inFlight
	resumed  bool                // an integration was fixed
	// written are entries that the run may have read past: since its last look, for
	// times before readUntil. next is no later than the first entry after those.
	written         []model.Due
	readUntil, next time.Time
	wakeAt          time.Time // when the run looks again by itself
	signal          chan struct{}

	ctx     context.Context // of the run under way
	stop    context.CancelFunc
	running sync.WaitGroup
}

// Tasks are the kind of work that a scheduler begins.
type Tasks struct {
	// Due returns the entries after the given one whose time has come, and Next the time of the first after it.
	Due  func(now time.Time, after model.Due, limit int) ([]model.Due, error)
	Next func(after model.Due) (time.Time, bool, error)
	// Preferred returns the index of the entry that goes before an integration's other overdue entries, or -1 if they
	// go in order of time. It may be nil.
	Preferred func(entries []model.Due) int
	// Wait is for how long nothing can be done for the integration whose next entry is e; 0: it can. The time of a
	// preferred entry is moved back, so that it also ranks before the other entries of other shards.
	// closed reports whether its provider is the cause, and not that there is much to do.
	Wait func(e model.Due, now time.Time) (pause time.Duration, closed bool)
	// Begin begins the task of an entry, which finishes with [Scheduler.End]. It does
	// not block. ready is since when this node could have begun it, if that is later than the
	// entry's time.
	Begin func(e model.Due, ready time.Time)
	// MaxInFlight bounds the tasks in flight, and MaxPerIntegration those of one integration: a slow
	// provider leaves places to the others.
	MaxInFlight, MaxPerIntegration int
	// Slack returns the [Slack] of an account, within which overdue tasks are paced. If it is nil, none are.
	Slack func(model.Ref) time.Duration
}

// QuietPause is how often a quiet cluster looks whether it may ask providers.
const QuietPause = time.Second

// entryKey identifies what an entry is about, whatever its time.
type entryKey struct {
	ref        model.Ref
	revocation string
}

func keyOf(e model.Due) entryKey { return entryKey{e.Ref, e.Revocation} }

// NewScheduler returns a scheduler that does not run yet.
func NewScheduler(log *slog.Logger, t Tasks) *Scheduler {
	return &Scheduler{log: log, stop: func() {}, tasks: t, inFlight: make(map[entryKey]model.Due), byID: make(map[string]int), full: make(map[string]struct{}), signal: make(chan struct{}, 1)}
}

// Start begins the walk. Start and Close alternate.
func (s *Scheduler) Start() {
	s.ctx, s.stop = context.WithCancel(context.Background())
	s.mu.Lock()
	clear(s.inFlight)
	clear(s.byID)
	clear(s.full)
	s.freed, s.written, s.readUntil, s.next = nil, nil, time.Time{}, time.Time{}
	s.mu.Unlock()
	s.running.Go(s.run)
}

// Close stops the walk, and waits for that.
func (s *Scheduler) Close() {
	s.stop()
	s.running.Wait()
}

// EntryWritten says that an entry was written.
func (s *Scheduler) EntryWritten(e model.Due) {
	if e.At.IsZero() {
		return
	}
	s.mu.Lock()
	if e.At.After(s.readUntil) {
		s.next = instant.Min(s.next, e.At)
	} else {
		s.written = append(s.written, e)
	}
	early := e.At.Before(s.wakeAt)
	s.mu.Unlock()
	if early {
		s.wakeUp()
	}
}

// Resume cancels the pauses of all integrations: their providers may take requests again.
func (s *Scheduler) Resume() {
	s.mu.Lock()
	s.resumed = true
	s.mu.Unlock()
	s.wakeUp()
}

// Finished says that an account that was woken has done its work.
func (s *Scheduler) Finished(ref model.Ref) { s.End(model.Due{Ref: ref}, false) }

// Refused says that an account that was woken could do nothing, because its integration is
// paused. It is woken again after the pause.
func (s *Scheduler) Refused(ref model.Ref) { s.End(model.Due{Ref: ref}, true) }

// FailedPause is how long an account waits that could not store its work.
const FailedPause = time.Second

// Failed says that an account that was woken could not store its work. It is woken again
// soon, and keeps its place until then: other accounts would fail, too.
func (s *Scheduler) Failed(ref model.Ref) {
	time.AfterFunc(FailedPause, func() { s.End(model.Due{Ref: ref}, true) })
}

// End finishes a task; again: it has to begin again.
func (s *Scheduler) End(task model.Due, again bool) {
	key := keyOf(task)
	s.mu.Lock()
	e, ok := s.inFlight[key]
	if ok {
		delete(s.inFlight, key)
		s.byID[e.Integration]--
		if s.byID[e.Integration] == 0 {
			delete(s.byID, e.Integration)
		}
		if again {
			s.written = append(s.written, e)
		}
	}
	_, full := s.full[e.Integration]
	if full {
		delete(s.full, e.Integration)
		s.freed = append(s.freed, e.Integration)
	}
	wanted := full || again || s.starved
	s.starved = false
	s.mu.Unlock()
	if wanted {
		s.wakeUp()
	}
}

// UnderWay returns how many tasks have begun and not finished.
func (s *Scheduler) UnderWay() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.inFlight)
}

func (s *Scheduler) wakeUp() {
	select {
	case s.signal <- struct{}{}:
	default:
	}
}

// RecheckEvery is how often the scheduler looks for entries that were begun and are still
// there. It also bounds how long it does not ask about a paused integration.
const RecheckEvery = 10 * time.Second

func (s *Scheduler) run() {
	timer := time.NewTimer(0)
	defer timer.Stop()
	w := newSchedulerLoop(s)
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-timer.C:
		case <-s.signal:
		}
		timer.Reset(w.advance())
	}
}
