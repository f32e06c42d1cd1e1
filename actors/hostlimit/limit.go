// Package hostlimit decides how many token requests a node has in flight at one host. A provider goes on with a request
// that grantd has given up, and rotates its refresh token. So requests must not queue at the provider until they time out.
//
// A [Limit] follows the answers, as the congestion window of TCP does. It has no clock, no lock and no I/O. Package
// admission asks it, the scripts in testdata show its rules, and DESIGN.md has the reasons.
package hostlimit

import (
	"slices"
	"sort"
	"time"
)

const (
	// ClusterStart is how many requests all nodes together send to a host before it has answered.
	ClusterStart = 16
	// lowest leaves a place for a second request, whose answer shows whether the first one hangs.
	lowest = 2
	// An answer is late after timeout/lateDivisor. At a host that is slow by itself, it is late after slowHostFactor
	// times the fastest answer.
	lateDivisor    = 8
	slowHostFactor = 1.5
	// passedFactor is how much later an answer may come if later requests have succeeded before it.
	passedFactor = 2
	// safeDivisor: the limit never grows to where a request could take more than timeout/safeDivisor.
	safeDivisor = 2
	// usualDivisor: a time above timeout/usualDivisor is never taken for a host's new normal. It may be that of a queue
	// which other nodes keep.
	usualDivisor = 3
	// overtakenFactor is how many later requests must succeed, for each one that was in flight when a request began,
	// until that request counts as overtaken. A queue that is not quite in order lets fewer pass.
	overtakenFactor = 2
	// reserveDivisor gives the number of tenants that can each have a request in flight, even beyond the limit.
	reserveDivisor = 4
	// A host is probed when it has been silent for probeFactor times its latest answer, but at least minProbePause.
	probeFactor   = 2
	minProbePause = time.Second
	// maxPause bounds the pause after timeouts, because the host may have dropped its queue.
	maxPause = 5 * time.Minute
	// IdleAfter is for how long a limit that has grown is kept without being used up.
	IdleAfter = time.Minute
	// protectionTime is for how long the limit applies after a request that spends something, or a late answer.
	protectionTime = time.Hour
)

// Background stands for the tenant of requests that are no refreshes, such as revocations. They count together, so that
// they cannot keep refreshes out if they hang. One of them is always allowed, so that refreshes cannot keep them out.
const Background = ""

// Limit is what one node knows of one host. The zero value is ready. It is not safe for concurrent use.
type Limit struct {
	size  float64
	start int // the node's share of ClusterStart

	counted   []*Request     // in flight and not overtaken, the oldest first
	countedOf map[string]int // by tenant

	timeout   time.Duration // the shortest of the requests to this host
	timeoutAt time.Time     // when a request last had it
	fastest   time.Duration // of the successes; 0: there was none
	latest    time.Duration // likewise
	slowdown  slowdown

	activeAt time.Time // when a request last began or succeeded
	excess   int       // requests that have begun without room since the last success

	// When the limit was last used up, when a request that spends something was last expected, and the last late answer.
	fullAt, spentAt, lateAt time.Time
}

// Request is one request to the host. The limit tells requests apart by their addresses.
type Request struct {
	// Tenant may be [Background].
	Tenant  string
	Timeout time.Duration
	// Spends is set if the answer may have the only valid refresh token, or such requests may have to queue behind this one.
	Spends bool

	beganAt time.Time
	load    int // how many requests counted when it began, including itself
	passed  int // the weight of the later requests that have succeeded
}

// Result says how a request has finished.
type Result struct {
	// Took is how long the host had the request. It is 0 if that says nothing, or nothing was sent.
	Took      time.Duration
	Succeeded bool
	// NodeIsBusy says that the node could not do more requests anyway, so the limit must not grow.
	NodeIsBusy bool
}

// Expect announces a request that is going to ask for a place. start is the node's share of [ClusterStart], or
// less if the request's timeout is shorter than usual.
func (l *Limit) Expect(r *Request, start int, now time.Time) {
	if r.Timeout <= l.timeout || now.Sub(l.timeoutAt) > protectionTime {
		l.timeout, l.timeoutAt, l.start = r.Timeout, now, max(start, lowest)
	}
	if l.size == 0 {
		l.size = float64(l.start)
	}
	if now.Sub(l.fullAt) > IdleAfter {
		l.size = min(l.size, float64(l.start))
	}
	if r.Spends {
		l.spentAt = now
	}
}

// Size returns how many requests may count at a time. While the host answers nothing, that is no more than at the start.
func (l *Limit) Size(now time.Time) int {
	if l.isStalled(now) {
		return min(int(l.size), l.start)
	}
	return int(l.size)
}

// isStalled reports whether a request is late that no later one has passed. Such requests are the last of the list.
func (l *Limit) isStalled(now time.Time) bool {
	first := sort.Search(len(l.counted), func(i int) bool { return l.counted[i].passed == 0 })
	return first < len(l.counted) && now.Sub(l.counted[first].beganAt) > l.lateAfter()
}

// HasRoom reports whether any tenant may begin a request.
func (l *Limit) HasRoom(now time.Time) bool {
	isProtected := now.Sub(l.spentAt) < protectionTime || l.WasLate(now)
	return !isProtected || len(l.counted) < l.Size(now) && !l.isPaused(now)
}

func (l *Limit) isPaused(now time.Time) bool { return now.Before(l.slowdown.pausedUntil) }

// HasReserve reports whether a tenant without a request may begin one, even if there is no room. So tenants whose
// requests hang cannot keep the others out: a few not at all, and many only until a probe has succeeded.
func (l *Limit) HasReserve(now time.Time) bool {
	hasFewTenants := len(l.countedOf) < max(lowest, int(l.size)/reserveDivisor)
	return !l.isPaused(now) && (hasFewTenants || !now.Before(l.nextProbe()))
}

// NextOpening returns when a host without room may have a place again, even if no request ends.
func (l *Limit) NextOpening(now time.Time) time.Time {
	if l.isPaused(now) {
		return l.slowdown.pausedUntil
	}
	return l.nextProbe()
}

// nextProbe returns when a host that stays silent gets one more request. The pauses grow, because the host may have
// stalled, and each probe then risks another grant.
func (l *Limit) nextProbe() time.Time {
	pause := l.lateAfter()
	if l.fastest > 0 {
		pause = max(probeFactor*l.latest, minProbePause)
	}
	return l.activeAt.Add(pause * time.Duration(1+l.excess))
}

// Allows reports whether a tenant may begin a request.
func (l *Limit) Allows(tenant string, now time.Time) bool {
	hasNone := l.countedOf[tenant] == 0
	if tenant == Background { // Such requests have short timeouts, and would stay in a long queue uncounted.
		return hasNone || l.HasRoom(now) && l.latest <= l.timeout/lateDivisor
	}
	return l.HasRoom(now) || hasNone && l.HasReserve(now)
}

// WasLate reports whether the host has lately been too slow for the requests that it got.
func (l *Limit) WasLate(now time.Time) bool { return now.Sub(l.lateAt) < protectionTime }

// Begin counts a request that the limit allows.
func (l *Limit) Begin(r *Request, now time.Time) {
	if l.countedOf == nil {
		l.countedOf = make(map[string]int)
	}
	if !l.HasRoom(now) {
		l.excess++
	}
	l.activeAt = now
	l.counted = append(l.counted, r)
	l.countedOf[r.Tenant]++
	r.beganAt, r.load = now, len(l.counted)
	if r.load >= int(l.size) {
		l.fullAt = now
	}
}

// End finishes a request that has begun. One that was overtaken says nothing about the host.
func (l *Limit) End(r *Request, result Result, now time.Time) {
	position := slices.Index(l.counted, r)
	if position < 0 {
		return
	}
	if result.Succeeded {
		l.activeAt, l.excess, l.latest = now, 0, result.Took
		l.learnFromSuccess(r, result, now)
		l.pass(l.counted[:position], r.Tenant)
	} else {
		l.learnFromFailure(r, result.Took, now)
	}
	l.counted = slices.DeleteFunc(l.counted, func(c *Request) bool {
		leaves := c == r || c.passed >= overtakenFactor*c.load
		if leaves {
			l.uncount(c.Tenant)
		}
		return leaves
	})
}

// pass notes that a tenant's request has succeeded before earlier ones. It passes all requests of another tenant at
// once, because they may hang for the same reason.
func (l *Limit) pass(earlier []*Request, tenant string) {
	for _, r := range earlier {
		if r.Tenant == tenant {
			r.passed++
		} else {
			r.passed += l.countedOf[r.Tenant]
		}
	}
}

func (l *Limit) uncount(tenant string) {
	l.countedOf[tenant]--
	if l.countedOf[tenant] == 0 {
		delete(l.countedOf, tenant)
	}
}

// Outlook returns the size on which callers who queue now can count, if each request keeps its place for some time. A
// higher limit serves more of them only if that time is not spent in a queue.
func (l *Limit) Outlook(each time.Duration) float64 {
	if isQueueing := l.fastest > 0 && each > 2*l.fastest; isQueueing {
		return l.size
	}
	return l.size * max(1, float64(l.growsUntil())/float64(max(each, time.Millisecond)))
}
