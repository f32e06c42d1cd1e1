package audit

import (
	"context"
	"errors"
	"hash/maphash"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/cache"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// Bounds of what a node has not sent yet.
const (
	// gather is how long entries wait for others at most. A node that dies loses these, and those that
	// are being written.
	gather = 500 * time.Millisecond
	// sendTurns is how many moments of that time the groups share among them, so that callers never wait
	// behind the records of all groups.
	sendTurns = 8
	// maxPending is how many entries wait while a shard has no leader. Further ones are lost, and
	// counted.
	maxPending = 100_000
	// parcelEntries is how many entries are sent at once.
	parcelEntries = 2000
	// sendTimeout bounds one attempt to write a parcel.
	sendTimeout        = 10 * time.Second
	againMin, againMax = 50 * time.Millisecond, 5 * time.Second
)

// Parcel has entries of one node for one group. Boot and Number distinguish it from the node's others, so
// that it is written once, however often it is sent.
type Parcel struct {
	Node    string  `json:"node"`
	Boot    string  `json:"boot"`
	Number  uint64  `json:"parcel"`
	Entries []Entry `json:"entries"`
}

// RecorderConfig configures a Recorder.
type RecorderConfig struct {
	Node, Boot string
	// GroupOf returns the raft group that keeps the entries about an account, or about none.
	GroupOf func(model.Ref) uint16
	// Append has the leader of a group append a parcel to the group's log. It is called once at a
	// time for each group, until it succeeds.
	Append func(ctx context.Context, group uint16, p Parcel) error
	// Budget has the memory in which repeated reads are recognised. It may be nil.
	Budget *cache.Budget
	Logger *slog.Logger
}

// Recorder gathers the entries of this node. The nil Recorder records nothing. Methods may be
// called concurrently.
type Recorder struct {
	cfg     RecorderConfig
	taken   recentReads
	calls   callCounters
	pending atomic.Int64 // entries that wait
	untold  atomic.Int64 // lost since the last entry that says so
	lost    atomic.Int64
	written atomic.Int64

	mu      sync.Mutex
	queues  map[uint16]*queue
	closed  bool
	closing chan struct{} // closed when closed is set
	cancel  context.CancelFunc
	ctx     context.Context
	work    sync.WaitGroup
}

// queue has the entries for one group. While there are any, a goroutine sends them.
type queue struct {
	entries []Entry
	number  uint64 // of the last parcel
	sending bool
}

// NewRecorder returns a Recorder. It must be stopped.
func NewRecorder(c RecorderConfig) *Recorder {
	ctx, cancel := context.WithCancel(context.Background())
	r := &Recorder{cfg: c, queues: make(map[uint16]*queue), closing: make(chan struct{}), ctx: ctx, cancel: cancel}
	r.taken.memory = c.Budget.OrDefault().Share(cache.AuditedReads)
	return r
}

// Stats are counts since the start.
type Stats struct{ Written, Pending, Lost int64 }

// Stats returns how many entries were written, wait, and were lost.
func (r *Recorder) Stats() Stats {
	if r == nil {
		return Stats{}
	}
	return Stats{r.written.Load(), r.pending.Load(), r.lost.Load()}
}

// Took records that a caller took the credential of an account. It does so once a day for each
// credential, caller and address: to get the same token again tells the caller nothing new.
func (r *Recorder) Took(e Entry, id Identity) {
	if r == nil {
		return
	}
	if r.taken.add(&e, id) && !r.record(e) {
		r.taken.remove(&e, id) // what was lost is recorded when it happens again
	}
}

// NoteDeletion makes [Recorder.Took] treat a later account of the same name as a new one. A Ref without an ID stands
// for all accounts of its tenant. NoteDeletion does not block.
func (r *Recorder) NoteDeletion(ref model.Ref) {
	if r != nil {
		r.taken.noteDeletion(maphash.Comparable(seed, ref))
	}
}

// NoteUserDeletion is like [Recorder.NoteDeletion] for the accounts of some user of a tenant.
func (r *Recorder) NoteUserDeletion(tenant string) {
	if r != nil {
		r.taken.noteDeletion(maphash.Comparable(seed, usersOf(tenant)))
	}
}

// ForgetAll makes [Recorder.Took] record every next read. It is for a node that may have missed deletions.
func (r *Recorder) ForgetAll() {
	if r != nil {
		r.taken.clear()
	}
}

// Record records an entry. It does not block.
func (r *Recorder) Record(e Entry) {
	if r != nil {
		r.record(e)
	}
}

// record reports whether the entry waits to be written. If not, it is lost.
func (r *Recorder) record(e Entry) bool {
	if r.pending.Add(1) > maxPending {
		r.pending.Add(-1)
		r.lost.Add(1)
		if r.untold.Add(1) == 1 {
			r.cfg.Logger.Error("entries of the audit log are lost: their shards cannot be written")
		}
		return false
	}
	e.At, e.Node = e.At.UTC(), r.cfg.Node
	group := r.cfg.GroupOf(e.Ref())
	r.mu.Lock()
	defer r.mu.Unlock()
	q := r.queues[group]
	if q == nil {
		q = &queue{}
		r.queues[group] = q
	}
	q.entries = append(q.entries, e)
	if !q.sending && !r.closed {
		q.sending = true
		r.work.Go(func() { r.send(group, q) })
	}
	return true
}

// send writes the entries of a group until none is left.
func (r *Recorder) send(group uint16, q *queue) {
	pause := time.NewTimer(untilTurn(group, time.Now()))
	defer pause.Stop()
	for {
		select {
		case <-pause.C:
		case <-r.closing:
		}
		p, more := r.next(q)
		if !more {
			return
		}
		if len(p.Entries) >= parcelEntries { // more may be waiting
			pause.Reset(0)
		} else {
			pause.Reset(untilTurn(group, time.Now()))
		}
		if !r.deliver(group, p) {
			r.untold.Add(countEntries(p.Entries)) // The node stops.
			return
		}
		r.pending.Add(-int64(len(p.Entries)))
		r.written.Add(int64(len(p.Entries)))
	}
}

// untilTurn returns how long it is until the next moment at which parcels are sent to a group. All nodes
// use the same moments, so that the group's leader can append their parcels together; see [Batcher].
func untilTurn(group uint16, now time.Time) time.Duration {
	offset := gather / sendTurns * time.Duration(group%sendTurns)
	return now.Add(-offset).Truncate(gather).Add(offset + gather).Sub(now)
}

// next takes the next entries of a queue. more is false if there are none; then the goroutine must
// exit.
func (r *Recorder) next(q *queue) (p Parcel, more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := min(len(q.entries), parcelEntries)
	if n == 0 {
		q.entries, q.sending = nil, false
		return p, false
	}
	p = Parcel{Node: r.cfg.Node, Boot: r.cfg.Boot, Entries: q.entries[:n:n]}
	if lost := r.untold.Swap(0); lost > 0 {
		p.Entries = append([]Entry{{At: time.Now().UTC(), Node: r.cfg.Node, Lost: int(lost)}}, p.Entries...)
		r.pending.Add(1)
	}
	q.entries = q.entries[n:]
	q.number++
	p.Number = q.number
	return p, true
}

// deliver sends a parcel until it is written, and returns false if the recorder was stopped first.
func (r *Recorder) deliver(group uint16, p Parcel) bool {
	for failures := 1; ; failures++ {
		ctx, cancel := context.WithTimeout(r.ctx, sendTimeout)
		err := r.cfg.Append(ctx, group, p)
		cancel()
		if err == nil {
			return true
		}
		if r.ctx.Err() != nil {
			return false
		}
		if !errors.Is(err, model.ErrNotLeader) && failures == warnAfter {
			r.cfg.Logger.Warn("the audit log cannot be written; entries wait", "group", group, "err", err)
		}
		retry.Sleep(r.ctx, retry.Backoff(failures, againMin, againMax, 0.5))
	}
}

// warnAfter is the number of failures in a row that are worth a log line.
const warnAfter = 8

// Stop returns when everything is written, or ctx is cancelled. Then nothing is recorded any more. It returns
// the number of lost entries that the log does not mention.
func (r *Recorder) Stop(ctx context.Context) (lost int64) {
	if r == nil {
		return 0
	}
	r.flushCounts()
	r.mu.Lock()
	if !r.closed {
		r.closed = true
		close(r.closing)
	}
	r.mu.Unlock()
	done := make(chan struct{})
	go func() {
		r.work.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
	}
	r.cancel()
	<-done
	if n := r.pending.Load(); n > 0 {
		r.cfg.Logger.Warn("entries of the audit log are lost: they could not be written before the node stopped", "entries", n)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, q := range r.queues {
		lost += countEntries(q.entries)
	}
	return lost + r.untold.Load()
}

// countEntries includes the lost entries that others stand for.
func countEntries(entries []Entry) (n int64) {
	for i := range entries {
		n += int64(max(entries[i].Lost, 1))
	}
	return n
}
