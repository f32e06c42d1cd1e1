package schedule

import (
	"cmp"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// backlog holds the overdue entries of a schedule whose tasks may begin next.
//
// The store has the entries of all integrations in one list, in order of time. The backlog
// reads it once and keeps the first entries of each integration. If an integration has more
// than fit, they are read again when its queue runs low. So a paused or slow integration
// does not hide the entries of others, and two or three entries are read for each account,
// however many are overdue.
//
// One goroutine uses it.
type backlog struct {
	due         func(now time.Time, after model.Due, limit int) ([]model.Due, error)
	queues      map[string]*dueQueue // by integration; those that have entries
	readyQueues []*dueQueue          // those that may go, in the order in which they do
	paused      []*dueQueue
	// read is the last entry that was read, and checked the last one that recheck
	// has looked at.
	read, checked model.Due
}

// dueQueue are the overdue entries of one integration.
type dueQueue struct {
	integration string
	entries     []model.Due // in order; at most maxQueued + readBatch
	// more: the store has entries after until that were read and did not fit.
	more    bool
	until   model.Due
	full    bool      // it has no turn: its integration has its share of the places
	resumes time.Time // when its pause ends
	// ready is since when the node could have begun what is in the queue: since the queue was
	// empty, or its provider worked again.
	ready time.Time
	pace  CatchUp
}

const (
	// maxQueued is how many entries of an integration are enough.
	maxQueued = 256
	// readBatch is how many entries are read at once.
	readBatch = 256
)

func newBacklog(due func(time.Time, model.Due, int) ([]model.Due, error)) *backlog {
	return &backlog{due: due, queues: make(map[string]*dueQueue)}
}

// compareDue orders entries as the store does.
func compareDue(a, b model.Due) int {
	return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Ref.Tenant, b.Ref.Tenant), cmp.Compare(a.Ref.ID, b.Ref.ID), cmp.Compare(a.Revocation, b.Revocation))
}

// readMore reads the next entries whose time has come. more: there may be others.
func (b *backlog) readMore(now time.Time) (more bool, err error) {
	entries, err := b.due(now, b.read, readBatch)
	for _, e := range entries {
		switch q := b.queue(e.Integration); {
		case q.more:
		case len(q.entries) >= maxQueued:
			q.more, q.until = true, q.entries[len(q.entries)-1]
		default:
			q.entries = append(q.entries, e)
		}
		b.read = e
	}
	return len(entries) == readBatch, err
}

// queue returns the integration's queue. A new one takes its turn after the others.
func (b *backlog) queue(integration string) *dueQueue {
	q := b.queues[integration]
	if q == nil {
		q = &dueQueue{integration: integration, ready: time.Now()}
		b.queues[integration] = q
		b.markReady(q)
	}
	return q
}

func (b *backlog) markReady(q *dueQueue) { b.readyQueues = append(b.readyQueues, q) }

// next removes the queue whose turn it is from the turns; nil: no queue has an entry.
func (b *backlog) next(now time.Time) (*dueQueue, error) {
	for len(b.readyQueues) > 0 {
		q := b.readyQueues[0]
		if len(q.entries) == 0 && q.more {
			if err := b.refill(now); err != nil {
				return nil, err
			}
		}
		b.readyQueues[0] = nil
		b.readyQueues = b.readyQueues[1:]
		switch {
		case len(q.entries) > 0:
			return q, nil
		case q.more: // others go on meanwhile
			b.markReady(q)
		default:
			delete(b.queues, q.integration)
		}
	}
	return nil, nil
}

// pop removes the entry at index i.
func (q *dueQueue) pop(i int) model.Due {
	e := q.entries[i]
	copy(q.entries[1:], q.entries[:i])
	q.entries[0] = model.Due{}
	q.entries = q.entries[1:]
	return e
}

// refill reads the entries again that did not fit, for all queues that run low.
func (b *backlog) refill(now time.Time) error {
	low, from := make(map[string]*dueQueue), b.read
	for _, q := range b.queues {
		if q.more && len(q.entries) <= maxQueued/2 {
			low[q.integration] = q
			if compareDue(q.until, from) < 0 {
				from = q.until
			}
		}
	}
	entries, err := b.due(now, from, readBatch)
	if err != nil {
		return err
	}
	end := b.read
	if n := len(entries); n == readBatch && compareDue(entries[n-1], end) < 0 {
		end = entries[n-1]
	}
	for _, e := range entries {
		if q := low[e.Integration]; q != nil && compareDue(e, q.until) > 0 && compareDue(e, end) <= 0 {
			q.entries = append(q.entries, e)
		}
	}
	for _, q := range low {
		if compareDue(q.until, end) < 0 {
			q.until = end
		}
		q.more = compareDue(q.until, b.read) < 0
	}
	return nil
}

// insert adds an entry that may have been written before the place up to which the schedule
// was read, or that must begin again. It does nothing if the entry is there, or will be
// read again. It returns false if the entry has not been read yet.
func (b *backlog) insert(e model.Due) bool {
	if compareDue(e, b.read) > 0 {
		return false
	}
	q := b.queue(e.Integration)
	if q.more && compareDue(e, q.until) > 0 {
		return true
	}
	i, there := slices.BinarySearchFunc(q.entries, e, compareDue)
	if there {
		return true
	}
	q.entries = slices.Insert(q.entries, i, e)
	if n := len(q.entries); n > maxQueued+readBatch {
		q.entries = q.entries[:n-1]
		q.more, q.until = true, q.entries[n-2]
	}
	return true
}

// recheck looks for entries that were begun and are still there, because their accounts
// could not commit. It reads one batch. busy reports whether an entry's task is in flight.
// more: the next call goes on.
func (b *backlog) recheck(now time.Time, busy func(model.Due) bool) (more bool, err error) {
	entries, err := b.due(now, b.checked, readBatch)
	if err == nil {
		b.dropMoved(entries)
	}
	for _, e := range entries {
		if !busy(e) {
			b.insert(e)
		}
		b.checked = e
	}
	if more = len(entries) == readBatch; !more {
		b.checked = model.Due{}
	}
	return more, err
}

// dropMoved removes from the paused queues what the store no longer has. stored is the batch after b.checked.
// Each former entry would give its account a further turn as the probe.
func (b *backlog) dropMoved(stored []model.Due) {
	hasMoved := func(e model.Due) bool {
		i, there := slices.BinarySearchFunc(stored, e, compareDue)
		beyondBatch := i == readBatch
		return !there && !beyondBatch && compareDue(e, b.checked) > 0
	}
	for _, q := range b.paused {
		q.entries = slices.DeleteFunc(q.entries, hasMoved)
	}
}

// pause takes a queue out of the turns until then.
func (b *backlog) pause(q *dueQueue, until time.Time) {
	q.resumes = until
	b.paused = append(b.paused, q)
}

// resume gives the queues whose pause is over a turn, or all of them. It returns when the
// next pause ends; zero: there is none.
func (b *backlog) resume(now time.Time, all bool) (next time.Time) {
	b.paused = slices.DeleteFunc(b.paused, func(q *dueQueue) bool {
		if all || !q.resumes.After(now) {
			b.markReady(q)
			return true
		}
		if next.IsZero() || q.resumes.Before(next) {
			next = q.resumes
		}
		return false
	})
	return next
}

// freed gives a full queue turns again: its integration has fewer tasks in flight than it may.
func (b *backlog) freed(integration string) {
	if q := b.queues[integration]; q != nil && q.full {
		q.full = false
		b.markReady(q)
	}
}
