package revocation

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

const (
	// maxPerShard bounds the revocations of a shard that are under way.
	maxPerShard = 64
	// maxPerIntegration bounds those of one integration, because its provider may hang.
	maxPerIntegration = 8
)

// Revoker works off the revocations of one shard. Start and Close alternate, and only one goroutine at a time may
// call them. The other methods may be called concurrently.
type Revoker struct {
	cfg       Config
	scheduler *schedule.Scheduler
	index     index

	process context.Context    // is cancelled when the node stops
	run     context.Context    // ends with Close
	cancel  context.CancelFunc // of run; nil if the revoker does not run
	tries   sync.WaitGroup

	// since is when the revoker could begin to work: its start, or the end of the quiet.
	since atomic.Pointer[time.Time]
}

// New returns a revoker that does not run yet. ctx is cancelled when the node stops.
func New(ctx context.Context, c Config) *Revoker {
	r := &Revoker{cfg: c, process: ctx, index: index{store: c.Store}}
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

func (r *Revoker) begin(e model.Due, _ time.Time) {
	r.tries.Go(func() {
		done := r.try(r.run, e)
		r.scheduler.End(e, !done)
	})
}

// due reads ever more at a time, so that it does not decode the many revocations that may wait for a later try.
func (r *Revoker) due(now time.Time, after model.Due, limit int) (due []model.Due, err error) {
	for len(due) < limit {
		size := min(len(due)+1, limit-len(due))
		list, err := r.cfg.Store.Revocations(after, size)
		for _, v := range list {
			if v.At.After(now) {
				return due, nil
			}
			after = v.Due()
			due = append(due, after)
		}
		if err != nil || len(list) < size {
			return due, err
		}
	}
	return due, nil
}

func (r *Revoker) next(after model.Due) (at time.Time, ok bool, err error) {
	list, err := r.cfg.Store.Revocations(after, 1)
	if err != nil || len(list) == 0 {
		return at, false, err
	}
	return list[0].At, true, nil
}

// pause implements [schedule.Tasks.Wait].
func (r *Revoker) pause(e model.Due, now time.Time) (pause time.Duration, closed bool) {
	if r.cfg.Quiet() {
		r.since.Store(&now)
		return schedule.QuietPause, true
	}
	if why := r.cfg.Admission.SchedulePause(e.Integration, model.WorkRevocation, e.At); why != nil {
		return why.RetryAfter, true
	}
	return 0, false
}
