package schedule

import (
	"sync"
	"time"
)

// A refresh alone costs several times as much as one in a batch, because a round of raft costs the same for one
// entry as for ten. So the fewer refreshes a shard has, the further apart are its moments.

const (
	// minBatch is how many refreshes should share a moment. Larger batches gain little, and callers wait behind them.
	minBatch = 8
	// MaxRefreshStep is the longest time between two moments of a shard.
	MaxRefreshStep = 8 * RefreshStep
	// rateSamples is over how many tokens a shard's rate is measured. They span several batches.
	rateSamples = 8 * minBatch
)

// StepFor returns the time between the moments of a shard that gets a new token at the given mean interval.
func StepFor(interval time.Duration) time.Duration {
	step := RefreshStep
	for step < MaxRefreshStep && step/minBatch < interval {
		step *= 2
	}
	return step
}

// TokenRate measures how often a shard stores new tokens. Their refreshes will be due at about the same rate, also
// if they come in waves. The zero value is ready.
type TokenRate struct {
	mu     sync.Mutex
	stored [rateSamples]time.Time
	oldest int
}

// Add notes a new token.
func (r *TokenRate) Add(now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stored[r.oldest] = now
	r.oldest = (r.oldest + 1) % rateSamples
}

// Step returns the time between the shard's moments. It is [RefreshStep] until the rate is known.
func (r *TokenRate) Step(now time.Time) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	since := r.stored[r.oldest]
	if since.IsZero() {
		return RefreshStep
	}
	return StepFor(now.Sub(since) / rateSamples)
}
