package actors

import (
	"math/rand/v2"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Thousands of accounts can be imported within seconds, with tokens that have expired or will expire at the
// same time. Their first refreshes are spread, so that neither the provider nor the node gets them all at
// once. Those that are overdue wait for their turn, and those that would come in a crowd are brought forward.
// A caller who asks for a token does not wait for this.

const (
	// firstRefreshPause is the time between two overdue first refreshes of an integration on a node.
	firstRefreshPause = 20 * time.Millisecond
	// firstRefreshCrowd is how many more first refreshes a second must have than an earlier one, for the next
	// to move there. So a small import, or one whose tokens expire evenly, keeps its times.
	firstRefreshCrowd = int(time.Second / firstRefreshPause)
	// maxBroughtForward is how much earlier a first refresh may be than it would be alone.
	maxBroughtForward = 10 * time.Minute
	// countedSeconds is for how many different seconds a node counts first refreshes.
	countedSeconds = 4096
)

// firstRefreshes chooses the times of the first refreshes of imported accounts.
type firstRefreshes struct {
	mu      sync.Mutex
	next    map[string]time.Time // the next free turn, by integration
	seconds []secondCount        // by Unix time, modulo countedSeconds
}

// secondCount is how many first refreshes were scheduled for one second.
type secondCount struct {
	unix      int64
	refreshes int
}

// place returns the time of the first refresh of an account in a shard, if it alone would be refreshed at due.
func (f *firstRefreshes) place(a *model.Account, shard int, due, now time.Time) time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	turn := f.next[a.Integration]
	if turn.Before(now) {
		turn = now
	}
	switch {
	case !due.After(turn):
		if f.next == nil {
			f.next = make(map[string]time.Time)
		}
		f.next[a.Integration] = turn.Add(firstRefreshPause)
		return turn
	case a.Renews():
		return f.avoidCrowd(shard, due, now)
	}
	return due
}

// avoidCrowd draws an earlier time, and returns it if its second has far fewer refreshes than that of due.
// Otherwise it returns due. The caller holds f.mu.
func (f *firstRefreshes) avoidCrowd(shard int, due, now time.Time) time.Time {
	if crowd := f.count(due).refreshes; crowd >= firstRefreshCrowd {
		first := due.Add(-min(due.Sub(now), maxBroughtForward))
		other := alignWithin(first, due, first.Add(rand.N(due.Sub(first))), shard)
		if f.count(other).refreshes+firstRefreshCrowd <= crowd {
			due = other
		}
	}
	f.count(due).refreshes++
	return due
}

// count returns the count of the second that contains at. It forgets the second that had its place before.
func (f *firstRefreshes) count(at time.Time) *secondCount {
	if f.seconds == nil {
		f.seconds = make([]secondCount, countedSeconds)
	}
	c := &f.seconds[uint64(at.Unix())%countedSeconds]
	if c.unix != at.Unix() {
		*c = secondCount{unix: at.Unix()}
	}
	return c
}
