package schedule

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// A shard's refreshes are scheduled for the same moments, so that their writes share rounds of raft.

const (
	// RefreshStep is the time between two moments for which a shard's refreshes are scheduled, unless their
	// tokens are short-lived, or the shard has few refreshes (rate.go).
	RefreshStep = 1600 * time.Millisecond
	// refreshTurns is how many moments of each step the shards share among them, so that the nodes and the
	// providers get an even load. It is a power of two.
	refreshTurns = 32
	// minStepsInMargins is how many steps must fit between the two margins of a token, so that tokens that
	// expire together are still refreshed at different times.
	minStepsInMargins = 4
	// minRefreshStep is the shortest step that is worth having.
	minRefreshStep = RefreshStep / 16
)

// Moments are the times for which a shard's refreshes are scheduled.
type Moments struct {
	Shard int
	// Step is the time between two of them, from [StepFor]; 0: [RefreshStep].
	Step time.Duration
}

// Before returns the last moment up to at.
func (m Moments) Before(at time.Time) time.Time {
	return alignTo(cmp.Or(m.Step, RefreshStep), at, m.Shard)
}

// alignTo is [Moments.Before] for any step. Reversing the bits of the shard's number spreads any number of shards
// evenly over the turns. A step longer than RefreshStep has some of that step's moments, so that refreshes
// which were planned with different steps still meet.
func alignTo(step time.Duration, at time.Time, shard int) time.Time {
	short := min(step, RefreshStep)
	offset := short / refreshTurns * time.Duration(bits.Reverse8(uint8(shard))/(256/refreshTurns))
	offset += short * (time.Duration(shard/4) % (step / short)) // the lowest two bits have chosen the quarter
	return at.Add(-offset).Truncate(step).Add(offset)
}

// within moves a time to one of the moments between first and last. It leaves the time as it is if those are too
// close together.
func (m Moments) within(first, last, at time.Time) time.Time {
	step := cmp.Or(m.Step, RefreshStep)
	for step*minStepsInMargins > last.Sub(first) {
		if step /= 2; step < minRefreshStep {
			return at
		}
	}
	if at = alignTo(step, at, m.Shard); at.Before(first) {
		return at.Add(step)
	}
	return at
}

// Thousands of accounts can be imported within seconds, with tokens that have expired or will expire at the
// same time. Their first refreshes are spread, so that neither the provider nor the node gets them all at
// once. Those that are overdue wait for their turn, and those that would come in a burst are brought forward.
// A caller who asks for a token does not wait for this.
//
// Overdue refreshes are begun in order of time, so a backlog at a provider's limit would delay the accounts that
// work. Accounts without a valid token therefore have slower turns of their own, which use only a part of the limit.

const (
	// firstRefreshPause is the time between two overdue first refreshes of an integration on a node.
	firstRefreshPause = 20 * time.Millisecond
	// expiredShare is the part of a provider's limit that first refreshes of accounts without a valid token use.
	expiredShare = 0.25
	// firstRefreshBurst is how many more first refreshes a second must have than an earlier one, for the next
	// to move there. So a small import, or one whose tokens expire evenly, keeps its times.
	firstRefreshBurst = int(time.Second / firstRefreshPause)
	// maxBroughtForward is how much earlier a first refresh may be than it would be alone.
	maxBroughtForward = 10 * time.Minute
	// countedSeconds is for how many different seconds a node counts first refreshes.
	countedSeconds = 4096
)

// FirstRefreshes chooses the times of the first refreshes of imported accounts.
type FirstRefreshes struct {
	// OwnRate returns this node's part of a rate that applies to the cluster; nil: all of it. It does not block.
	OwnRate func(perSecond float64) float64

	mu          sync.Mutex
	next        map[string]time.Time // the next free turn, by integration
	nextLimited map[string]time.Time // the same for the slower turns
	seconds     []secondCount        // by Unix time, modulo countedSeconds
}

// secondCount is how many first refreshes were scheduled for one second.
type secondCount struct {
	unix      int64
	refreshes int
}

// PlanFirst moves the usual entry of an account that was imported or adopted together with many others.
func (p *Planner) PlanFirst(a *model.Account, others *FirstRefreshes) {
	if a.Schedule.NextRefreshAt.IsZero() || !a.Renews() {
		return
	}
	var at time.Time
	if pause := others.limitedPause(p.Integration.Entry.RateLimit); pause > firstRefreshPause && p.canWait(a) {
		at = others.takeLimitedTurn(a.Integration, pause, p.Now)
		at = keepAlive(at, p.Now, p.Integration.Entry.RefreshTokenIdle)
		at = keepAlive(at, p.Now, a.Credential.RefreshExpiresAt.Sub(p.Now))
	} else {
		at = others.place(a.Integration, p.Moments.Shard, a.Schedule.NextRefreshAt, p.Now)
	}
	if !p.Window(a).IsEarly(at) {
		a.Schedule.NextRefreshAt = at
	}
}

// canWait reports whether an account has no token to lose by a late first refresh, and no check that needs one.
func (p *Planner) canWait(a *model.Account) bool {
	return !a.CanServe(0, p.Now) && !a.Schedule.GrantCheck.IsPending()
}

// limitedPause returns the time between two of the slower turns, or 0 if the provider has no limit. A limit on
// concurrent requests counts as if each took a second.
func (f *FirstRefreshes) limitedPause(limit catalog.RateLimit) time.Duration {
	perSecond := limit.RequestsPerSecond
	if n := float64(limit.Concurrency); n > 0 && (perSecond <= 0 || n < perSecond) {
		perSecond = n
	}
	if perSecond <= 0 {
		return 0
	}
	if f.OwnRate != nil {
		perSecond = f.OwnRate(perSecond)
	}
	return time.Duration(min(float64(time.Second)/(perSecond*expiredShare), float64(24*time.Hour)))
}

// takeLimitedTurn returns the next of an integration's slower turns.
func (f *FirstRefreshes) takeLimitedTurn(integration string, pause time.Duration, now time.Time) time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.nextLimited == nil {
		f.nextLimited = make(map[string]time.Time)
	}
	turn := instant.Max(f.nextLimited[integration], now)
	f.nextLimited[integration] = turn.Add(pause)
	return turn
}

// place returns the time of the first refresh of an account in a shard, if it alone would be refreshed at due.
func (f *FirstRefreshes) place(integration string, shard int, due, now time.Time) time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.next == nil {
		f.next, f.seconds = make(map[string]time.Time), make([]secondCount, countedSeconds)
	}
	turn := instant.Max(f.next[integration], now)
	if due.After(turn) {
		return f.avoidBurst(shard, due, now)
	}
	f.next[integration] = turn.Add(firstRefreshPause)
	return turn
}

// Forget drops the turns of a deleted integration.
func (f *FirstRefreshes) Forget(integration string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.next, integration)
	delete(f.nextLimited, integration)
}

// avoidBurst draws an earlier time, and returns it if its second has far fewer refreshes than that of due.
// Otherwise it returns due. The caller holds f.mu.
func (f *FirstRefreshes) avoidBurst(shard int, due, now time.Time) time.Time {
	if burst := f.count(due).refreshes; burst >= firstRefreshBurst {
		first := due.Add(-min(due.Sub(now), maxBroughtForward))
		other := Moments{Shard: shard}.within(first, due, first.Add(rand.N(due.Sub(first))))
		if f.count(other).refreshes+firstRefreshBurst <= burst {
			due = other
		}
	}
	f.count(due).refreshes++
	return due
}

// count returns the count of the second that contains at. It forgets the second that had its place before.
func (f *FirstRefreshes) count(at time.Time) *secondCount {
	c := &f.seconds[uint64(at.Unix())%countedSeconds]
	if c.unix != at.Unix() {
		*c = secondCount{unix: at.Unix()}
	}
	return c
}
