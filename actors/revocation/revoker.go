package revocation

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/time/retry"
)

const (
	// maxPause is the longest time between two tries.
	maxPause = time.Hour
	// maxPerShard bounds the revocations of a shard that are under way.
	maxPerShard = 64
	// maxPerIntegration bounds those of one integration, because its provider may hang.
	maxPerIntegration = 8
	// storeErrorPause is the time before a revocation begins again that could not be read or written.
	storeErrorPause = time.Second
	// overdueWindow is how long a revoker tries a revocation whose deadline passed while it could not work, with pauses
	// of at most maxOverduePause. Right after a start, other shards may have no leader yet.
	overdueWindow   = 10 * time.Minute
	maxOverduePause = time.Minute
)

// Revoker works off the revocations of one shard. Start and Close alternate, and only one goroutine at a time may
// call them. The other methods may be called concurrently.
type Revoker struct {
	cfg       Config
	scheduler *schedule.Scheduler
	index     index

	process context.Context    // ends when the node stops
	run     context.Context    // ends with Close
	cancel  context.CancelFunc // of run; nil if the revoker does not run
	tries   sync.WaitGroup

	// since is when the revoker could begin to work: its start, or the end of the quiet.
	since atomic.Pointer[time.Time]
}

// New returns a revoker that does not run yet. ctx ends when the node stops.
func New(ctx context.Context, c Config) *Revoker {
	r := &Revoker{cfg: c, process: ctx}
	r.scheduler = schedule.NewScheduler(c.Logger.With("shard", c.Shard), schedule.Tasks{
		Due:               r.due,
		Next:              r.next,
		Wait:              r.pause,
		Begin:             r.begin,
		MaxInFlight:       maxPerShard,
		MaxPerIntegration: maxPerIntegration,
	})
	return r
}

// Start begins the work.
func (r *Revoker) Start() {
	r.run, r.cancel = context.WithCancel(r.process)
	r.since.Store(new(time.Now()))
	r.scheduler.Start()
}

// Close cancels the tries that are under way, and waits for them.
func (r *Revoker) Close() {
	if r.cancel == nil {
		return
	}
	r.scheduler.Close()
	r.cancel()
	r.tries.Wait()
	r.cancel = nil
}

// Schedule follows a write that has stored revocations.
func (r *Revoker) Schedule(stored ...model.Revocation) {
	for i := range stored {
		r.scheduler.EntryWritten(stored[i].Due())
	}
}

func (r *Revoker) rescheduled(v model.Revocation) {
	r.Index(v)
	r.Schedule(v)
}

func (r *Revoker) begin(e model.Due, _ time.Time) {
	r.tries.Go(func() {
		done := r.try(r.run, e)
		r.scheduler.End(e, !done)
	})
}

func (r *Revoker) due(now time.Time, after model.Due, limit int) (due []model.Due, err error) {
	list, err := r.cfg.Store.Revocations(after, limit)
	for _, v := range list {
		if v.At.After(now) {
			break
		}
		due = append(due, v.Due())
	}
	return due, err
}

func (r *Revoker) next(after model.Due) (at time.Time, ok bool, err error) {
	list, err := r.cfg.Store.Revocations(after, 1)
	if err != nil || len(list) == 0 {
		return at, false, err
	}
	return list[0].At, true, nil
}

// pause implements [schedule.Tasks.Wait].
func (r *Revoker) pause(integration string, now time.Time) (pause time.Duration, closed bool) {
	if r.cfg.Quiet() {
		r.since.Store(&now)
		return schedule.QuietPause, true
	}
	if why := r.cfg.Admission.SchedulePause(integration, model.WorkRevocation); why != nil {
		return why.RetryAfter, true
	}
	return 0, false
}

// tooOld reports whether a revocation was tried for long enough.
func (r *Revoker) tooOld(v model.Revocation) bool {
	return r.hasTriedFor(v, model.RevocationRetryPeriod)
}

func (r *Revoker) hasTriedFor(v model.Revocation, period time.Duration) bool {
	return r.hasPassed(v.Since.Add(period), time.Now()) && time.Since(*r.since.Load()) >= overdueWindow
}

func (r *Revoker) hasPassed(t, now time.Time) bool {
	return !now.Before(t) && r.cfg.Clock.Wait(t) == 0
}

// scheduleRetry schedules the next try, not before the given time has passed.
func (r *Revoker) scheduleRetry(ctx context.Context, v model.Revocation, least time.Duration) (done bool) {
	now := time.Now().UTC()
	last := v.Since.Add(model.RevocationRetryPeriod)
	most := maxPause
	if !now.Before(last) {
		most = maxOverduePause
	}
	next := v
	next.Tries++
	next.At = now.Add(max(least, retry.Backoff(next.Tries, r.cfg.Policy.BackoffMin, most, rand.Float64())))
	if next.At.After(last) && now.Before(last) {
		next.At = last // the last try
	}
	ctx, cancel := context.WithTimeout(ctx, r.cfg.Policy.CommitTimeout)
	defer cancel()
	switch err := r.cfg.Store.RescheduleRevocation(ctx, v, next); {
	case errors.Is(err, model.ErrConflict): // It was forced or sealed anew, and begins again.
		return false
	case err != nil:
		return r.backOffAfterStoreError(ctx, v, err)
	}
	r.rescheduled(next)
	return true
}

// backOffAfterStoreError waits before a revocation begins again whose result could not be stored.
func (r *Revoker) backOffAfterStoreError(ctx context.Context, v model.Revocation, err error) (done bool) {
	if ctx.Err() == nil {
		r.cfg.Logger.Warn("the result of a revocation could not be stored; the revocation begins again", "account", v.Account.Ref.String(), "err", err)
		retry.Sleep(ctx, storeErrorPause)
	}
	return false
}
