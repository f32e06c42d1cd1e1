package refreshqueue

import (
	"context"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/model"
)

const (
	// TurnTimeout ends the turn of a caller who still waits, probably for a slow provider. The caller goes on.
	TurnTimeout = time.Second
	// maxGateCallers bounds the callers who wait at a gate.
	maxGateCallers = 1 << 16
)

// Gate is a queue that holds callers back only while the node's processors are saturated. Go has no priorities, so
// each caller who is let in then delays valid tokens, heartbeats, and the refreshes that are under way.
type Gate struct {
	limit   gateLimit
	queue   Queue
	waiting atomic.Int64
}

// NewGate returns a gate for a number of processors. processorDelay is usually [Yield].
func NewGate(processors int, processorDelay func() time.Duration) *Gate {
	lowest := turnsPerProcessor * processors
	return &Gate{limit: gateLimit{lowest: lowest, turns: float64(lowest), processorDelay: processorDelay}}
}

// Yield lets the goroutines run that are ready, and returns how long they took.
func Yield() time.Duration {
	begun := time.Now()
	runtime.Gosched()
	return time.Since(begun)
}

// Limit returns for how many accounts the gate lets callers in at once on saturated processors, unless it must
// refuse others.
func (g *Gate) Limit() int { return g.limit.lowest }

// Enter waits until a caller may ask for the refresh of an account. Call leave when the caller has its answer, also
// after an error. The error is [model.ErrOverloaded].
func (g *Gate) Enter(ctx context.Context, integration string, ref model.Ref) (leave func(), err error) {
	defer g.waiting.Add(-1)
	if g.waiting.Add(1) > maxGateCallers {
		return func() {}, refusal(maxWait)
	}
	turns, isSaturated := g.limit.measure(g.queue.Len() > 0)
	if !isSaturated && g.queue.Len() == 0 {
		return func() {}, nil
	}
	turn, err := g.queue.Wait(ctx, Party{Integration: integration, Tenant: ref.Tenant}, ref, turns)
	if turn == nil {
		if err != nil && !IsRefusal(err) {
			err = refusal(0)
		}
		if err != nil && ctx.Err() == nil {
			g.limit.noteRefusal()
		}
		return func() {}, err
	}
	timeout := time.AfterFunc(TurnTimeout, func() { g.end(turn) })
	return func() {
		if timeout.Stop() {
			g.end(turn)
		}
	}, nil
}

func (g *Gate) end(turn *Turn) {
	turns, _ := g.limit.measure(g.queue.Len() > 0)
	g.queue.setLimit(turns)
	turn.End(nil)
}
