package revocation

import (
	"maps"
	"sync"
	"time"
)

const failuresKeptFor = 24 * time.Hour

// RecentFailures remembers for a day at which integrations a revocation was given up. Its methods may be called
// concurrently, and its zero value is ready for use.
type RecentFailures struct {
	mu   sync.Mutex
	last map[string]time.Time
}

func (r *RecentFailures) add(integration string, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.last == nil {
		r.last = make(map[string]time.Time)
	}
	r.last[integration] = now
}

// ByIntegration returns the time of each integration's last failure.
func (r *RecentFailures) ByIntegration(now time.Time) map[string]time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.last, func(_ string, at time.Time) bool { return now.Sub(at) > failuresKeptFor })
	return maps.Clone(r.last)
}
