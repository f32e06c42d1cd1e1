package refreshqueue

import (
	"context"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/model"
)

const (
	// turnsPerProcessor keep the processors busy while some refreshes wait for disks and providers.
	turnsPerProcessor = 40
	// The processors count as saturated for saturationMemory after a caller has waited saturationDelay for one.
	saturationDelay  = 10 * time.Millisecond
	saturationMemory = time.Second
	// TurnTimeout ends the turn of a caller who still waits, probably for a slow provider. The caller goes on.
	TurnTimeout = time.Second
	// openingFactor is how many turns follow each one that ends after the saturation.
	openingFactor = 8
	// maxGateCallers bounds the callers who wait at a gate.
	maxGateCallers = 1 << 16
)

// Gate is a queue that holds callers back only while the node's processors are saturated. Go has no priorities, so
// each caller who is let in then delays valid tokens, heartbeats, and the refreshes that are under way.
type Gate struct {
	limit          int
	processorDelay func() time.Duration

	queue       Queue
	waiting     atomic.Int64
	saturatedAt atomic.Pointer[time.Time]
}

// NewGate returns a gate for a number of processors. processorDelay is usually [Yield].
func NewGate(processors int, processorDelay func() time.Duration) *Gate {
	return &Gate{limit: turnsPerProcessor * processors, processorDelay: processorDelay}
}

// Yield lets the goroutines run that are ready, and returns how long they took.
func Yield() time.Duration {
	begun := time.Now()
	runtime.Gosched()
	return time.Since(begun)
}

// Limit returns for how many accounts the gate lets callers in at once while the processors are saturated.
func (g *Gate) Limit() int { return g.limit }

// Enter waits until a caller may ask for the refresh of an account. Call leave when the caller has its answer, also
// after an error. The error is [model.ErrOverloaded].
func (g *Gate) Enter(ctx context.Context, integration string, ref model.Ref) (leave func(), err error) {
	defer g.waiting.Add(-1)
	if g.waiting.Add(1) > maxGateCallers {
		return func() {}, refusal(maxWait)
	}
	if !g.isSaturated() && g.queue.Len() == 0 {
		return func() {}, nil
	}
	turn, err := g.queue.Wait(ctx, Party{Integration: integration, Tenant: ref.Tenant}, ref, g.limit)
	if turn == nil {
		if err != nil && !IsRefusal(err) {
			err = refusal(0)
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

// end ends a turn. If the processors have time again, the queue empties within a few rounds of turns. Letting all
// callers in at once would cause the next saturation.
func (g *Gate) end(turn *Turn) {
	if !g.isSaturated() {
		g.queue.beginExtraTurns(openingFactor)
	}
	turn.End(nil)
}

func (g *Gate) isSaturated() bool {
	if g.wasSaturatedWithin(saturationMemory / 10) { // Measuring costs processor time too.
		return true
	}
	if g.processorDelay() > saturationDelay {
		g.saturatedAt.Store(new(time.Now()))
	}
	return g.wasSaturatedWithin(saturationMemory)
}

func (g *Gate) wasSaturatedWithin(period time.Duration) bool {
	at := g.saturatedAt.Load()
	return at != nil && time.Since(*at) < period
}
