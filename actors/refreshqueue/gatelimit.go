package refreshqueue

import (
	"math"
	"sync"
	"time"
)

const (
	// turnsPerProcessor keep the processors busy while some refreshes wait for disks and providers.
	turnsPerProcessor = 40
	// There are fewer turns, down to a floodDivisor-th, only if callers wait for a processor for floodDelay while the
	// gate refuses others. DESIGN.md says why.
	floodDivisor = 4
	floodDelay   = 20 * time.Millisecond
	// sampleInterval is how often the wait for a processor is measured, which costs processor time too.
	sampleInterval = 10 * time.Millisecond
	// The processors count as saturated for saturationMemory after a caller has waited saturationDelay for one.
	saturationDelay  = 10 * time.Millisecond
	saturationMemory = time.Second
	// holdTime is for how long the limit does not rise after a long wait. Most samples are short even on saturated
	// processors, and a node that rose with them would take the leaders' time from the callers of the other nodes.
	holdTime = 400 * time.Millisecond
	// doublingTime is how fast the limit rises. Letting all callers in at once would cause the next saturation.
	doublingTime = 300 * time.Millisecond
	// shrinkFactor is what one long wait leaves of the limit.
	shrinkFactor = 0.8
)

// gateLimit looks for the highest number of turns at which nearly all waits for a processor are short. The slower the
// providers are, the higher that number is.
type gateLimit struct {
	lowest         int
	processorDelay func() time.Duration

	mu          sync.Mutex
	turns       float64
	sampledAt   time.Time
	saturatedAt time.Time
	refusedAt   time.Time
}

// measure returns the current limit, and whether the processors were saturated lately.
func (l *gateLimit) measure(callersQueue bool) (turns int, isSaturated bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if elapsed := time.Since(l.sampledAt); elapsed >= sampleInterval {
		l.sampledAt = time.Now()
		l.mu.Unlock()
		delay := l.processorDelay()
		l.mu.Lock()
		l.adjust(delay, elapsed, callersQueue)
	}
	return int(l.turns), l.isSaturated()
}

func (l *gateLimit) isSaturated() bool { return time.Since(l.saturatedAt) < saturationMemory }

func (l *gateLimit) adjust(delay, sinceLastSample time.Duration, callersQueue bool) {
	isRefusing := time.Since(l.refusedAt) < saturationMemory
	if !isRefusing {
		l.turns = max(l.turns, float64(l.lowest))
	}
	switch {
	case delay > floodDelay && isRefusing:
		l.shrink(float64(l.lowest) / floodDivisor)
	case delay > saturationDelay:
		l.shrink(min(l.turns, float64(l.lowest)))
	case time.Since(l.saturatedAt) < holdTime:
	case callersQueue && l.isSaturated(): // A gap between samples may have been a stall.
		l.grow(sampleInterval)
	case callersQueue:
		l.grow(min(sinceLastSample, saturationMemory))
	case !l.isSaturated(): // The next saturation may have other providers.
		l.turns = float64(l.lowest)
	}
}

func (l *gateLimit) noteRefusal() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refusedAt = time.Now()
}

func (l *gateLimit) shrink(least float64) {
	l.saturatedAt = time.Now()
	l.turns = max(l.turns*shrinkFactor, least)
}

func (l *gateLimit) grow(calmFor time.Duration) {
	l.turns = min(l.turns*math.Exp2(calmFor.Seconds()/doublingTime.Seconds()), maxGateCallers)
}
