package route

import (
	"context"
	"runtime"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/time/retry"
)

// The queues for refreshes refuse a caller only when eight seconds of work are ahead of it. Saturated processors
// may not get that far: each further caller needs a new connection and new memory, heartbeats come too late to renew
// the leases, and hardly any refresh completes. So a congested node stops callers with expired tokens before it
// looks for their leader. A single node forwards nothing and has no lease to lose, so it is never congested.

const (
	// A node is congested if more than congestionBacklog requests wait for leaders, and one of them has waited longer
	// than congestionDelay for a processor within the last congestionMemory. A slow provider or an election causes only
	// the backlog, and other work on the machine only the delay.
	congestionBacklog = 500
	congestionDelay   = 40 * time.Millisecond
	congestionMemory  = 250 * time.Millisecond
	// congestionWait is how long a caller waits before it is refused. It outlasts a garbage collection, and slows
	// down callers who ignore Retry-After.
	congestionWait = 500 * time.Millisecond
)

var errCongested = model.CauseOverloaded.Refusal(model.ScopeNode, 2*time.Second, "this node's processors are saturated, and many requests wait for a refresh")

// timeYield returns how long the goroutines take that are ready to run.
func timeYield() time.Duration {
	begun := time.Now()
	runtime.Gosched()
	return time.Since(begun)
}

// sampleCongestion is called for requests that will probably wait anyway.
func (r *Router) sampleCongestion() {
	if r.asking.Load() > congestionBacklog && r.cfg.ProcessorDelay() > congestionDelay {
		r.delayedAt.Store(new(time.Now()))
	}
}

func (r *Router) isCongested() bool {
	delayedAt := r.delayedAt.Load()
	if delayedAt == nil || r.asking.Load() <= congestionBacklog {
		return false
	}
	return time.Since(*delayedAt) < congestionMemory
}

// admit refuses a caller with an expired token if the node is congested, and still is after a wait.
func (r *Router) admit(ctx context.Context, shard int, ref model.Ref, minTTL time.Duration) error {
	mustWait := func() bool { return r.isCongested() && r.seemsExpired(shard, ref, minTTL) }
	if !mustWait() {
		return nil
	}
	r.sampleCongestion()
	if retry.Sleep(ctx, congestionWait) && !mustWait() {
		return nil
	}
	r.cfg.Overloaded.Add(1)
	return errCongested
}
