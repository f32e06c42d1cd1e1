package schedule

import (
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// schedulerLoop is the work of a scheduler's goroutine: it reads the schedule into the backlog, and
// begins tasks while there are places.
type schedulerLoop struct {
	*Scheduler
	backlog *backlog
	recheck time.Time // when entries are looked for that are still there
	begun   int       // since the last recheck
}

func newSchedulerLoop(s *Scheduler) *schedulerLoop {
	return &schedulerLoop{Scheduler: s, backlog: newBacklog(func(now time.Time, after model.Due, limit int) ([]model.Due, error) {
		if err := s.ctx.Err(); err != nil {
			return nil, err
		}
		return s.tasks.Due(now, after, limit)
	})}
}

// advance begins what is due, and returns how long there is nothing to do, unless wakeUp is
// called before.
func (w *schedulerLoop) advance() time.Duration {
	now := time.Now()
	w.applyUpdates(now)
	if err := w.beginAll(now); err != nil {
		if w.ctx.Err() == nil {
			w.log.Error("schedule could not be read", "err", err)
		}
		return time.Second
	}
	return w.sleep(now)
}

// applyUpdates applies what has happened since the last call.
func (w *schedulerLoop) applyUpdates(now time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if now.UTC().Before(w.readUntil) { // the clock was set back: what was overdue may not be
		w.backlog = newBacklog(w.backlog.due)
		w.next, w.written = time.Time{}, nil
		clear(w.full)
	}
	for _, e := range w.written {
		if !w.backlog.insert(e) {
			w.next = time.Time{}
		}
	}
	for _, id := range w.freed {
		w.backlog.freed(id)
	}
	w.backlog.resume(now, w.resumed)
	w.written, w.freed, w.resumed = nil, nil, false
}

func (w *schedulerLoop) beginAll(now time.Time) error {
	for more := true; more; {
		var err error
		if more, err = w.read(now); err != nil {
			return err
		}
		if err := w.beginSome(now); err != nil {
			return err
		}
	}
	if now.Before(w.recheck) {
		return nil
	}
	most, more := max(readBatch, w.begun), true // no more work than refreshing is
	w.recheck, w.begun = now.Add(RecheckEvery), 0
	for n := 0; n < most && more; n += readBatch {
		var err error
		if more, err = w.backlog.recheck(now, w.busy); err != nil {
			return err
		}
	}
	return w.beginSome(now)
}

// read reads a batch of entries whose time has come since the last time. more: there
// may be others.
func (w *schedulerLoop) read(now time.Time) (more bool, err error) {
	w.mu.Lock()
	if now.Before(w.next) {
		w.mu.Unlock()
		return false, nil
	}
	// What is written from here on may be missed by this reading.
	w.readUntil, w.next = now.UTC(), now.Add(RecheckEvery)
	w.mu.Unlock()
	more, err = w.backlog.readMore(now)
	var next time.Time // at once
	ok := true
	if err == nil && !more {
		next, ok, err = w.tasks.Next(w.backlog.read)
	}
	if ok || err != nil {
		w.mu.Lock()
		w.next = instant.Min(w.next, next)
		w.mu.Unlock()
	}
	return more, err
}

// beginSome begins tasks while there are places. The integrations take turns.
func (w *schedulerLoop) beginSome(now time.Time) error {
	for w.room() {
		q, err := w.backlog.next(now)
		if q == nil || err != nil {
			return err
		}
		i, ranked := w.choose(q)
		if wait, closed := w.tasks.Wait(ranked, now); wait > 0 {
			if closed {
				q.ready = now.Add(wait)
			}
			w.backlog.pause(q, now.Add(wait))
			continue
		}
		if w.hasShare(q.integration) {
			q.full = true
			continue
		}
		if wait := q.pace.Wait(q.entries[0], now, w.tasks.Slack); wait > 0 {
			w.backlog.pause(q, now.Add(wait))
			continue
		}
		e := q.pop(i)
		w.backlog.markReady(q)
		if w.take(e) {
			w.begun++
			w.tasks.Begin(e, q.ready)
		}
	}
	return nil
}

// preferredLead is how much longer a preferred entry counts as overdue.
const preferredLead = 365 * 24 * time.Hour

// choose returns the index of the queue's next entry, and that entry as [Tasks.Wait] gets it.
func (s *Scheduler) choose(q *dueQueue) (int, model.Due) {
	if s.tasks.Preferred != nil {
		if i := s.tasks.Preferred(q.entries); i >= 0 {
			e := q.entries[i]
			e.At = e.At.Add(-preferredLead)
			return i, e
		}
	}
	return 0, q.entries[0]
}

// hasShare reports whether an integration has as many tasks in flight as it may. If so, the
// scheduler wakes up when one of them finishes.
func (s *Scheduler) hasShare(integration string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byID[integration] < s.tasks.MaxPerIntegration {
		return false
	}
	s.full[integration] = struct{}{}
	return true
}

// take puts an entry in flight, unless it is.
func (s *Scheduler) take(e model.Due) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, busy := s.inFlight[keyOf(e)]; busy {
		return false
	}
	s.inFlight[keyOf(e)] = e
	s.byID[e.Integration]++
	return true
}

func (s *Scheduler) busy(e model.Due) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, busy := s.inFlight[keyOf(e)]
	return busy
}

// room reports whether another task may begin. If not, the scheduler wakes up when one
// finishes.
func (s *Scheduler) room() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.starved = len(s.inFlight) >= s.tasks.MaxInFlight
	return !s.starved
}

// sleep notes when the scheduler looks again by itself, and returns how long that is.
func (w *schedulerLoop) sleep(now time.Time) time.Duration {
	at := w.recheck
	if pauseEnds := w.backlog.resume(now, false); !pauseEnds.IsZero() {
		at = instant.Min(at, pauseEnds)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.written) > 0 { // an entry was written meanwhile whose time has come
		at = now
	}
	w.wakeAt = instant.Min(at, w.next)
	return w.wakeAt.Sub(now)
}
