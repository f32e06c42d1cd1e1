package hostlimit

import (
	"time"

	"github.com/grantd/grantd/internal/util/time/instant"
)

// This file has how answers change the size of a limit.

// unchangedShare is how much of their time the answers must still take, with half of the load, to show that the load
// is not the cause.
const unchangedShare = 0.8

// slowdown describes the late answers since the last one that was in time.
type slowdown struct {
	load    int           // the highest
	took    time.Duration // the longest
	answers int
	// pausedUntil is when the host should have completed the requests that timed out in its queue.
	pausedUntil time.Time
}

// lateAfter returns how long an answer may take before the limit shrinks.
func (l *Limit) lateAfter() time.Duration {
	ofSlowHost := min(time.Duration(slowHostFactor*float64(l.fastest)), l.timeout/safeDivisor)
	return max(l.timeout/lateDivisor, ofSlowHost, l.fastest+l.fastest/8)
}

// growsUntil returns how long an answer may take for the limit to grow.
func (l *Limit) growsUntil() time.Duration { return min(l.lateAfter(), l.timeout/safeDivisor) }

func (l *Limit) learnFromSuccess(r *Request, result Result, now time.Time) {
	took := max(result.Took, time.Microsecond)
	if l.fastest == 0 || took < l.fastest {
		l.fastest = took
	}
	mayBeUsual := took <= l.timeout/usualDivisor
	switch {
	case took <= l.lateAfter():
		l.slowdown = slowdown{}
		if !result.NodeIsBusy {
			l.grow(r, took)
		}
	case mayBeUsual && l.isSlowByItself(r.load, took): // Shrinking was a mistake.
		l.size = max(l.size, float64(l.slowdown.load))
		l.fastest, l.slowdown = took, slowdown{}
	case mayBeUsual && r.load <= lowest && int(l.size) <= lowest: // Nothing is left to take away.
		l.fastest = took
	case r.load <= lowest: // It has not queued behind this node's requests.
	case r.passed > 0:
		l.learnFromPassed(r, took, now)
	default:
		if 2*r.load > l.slowdown.load {
			l.slowdown.load = max(l.slowdown.load, r.load)
			l.slowdown.took = max(l.slowdown.took, took)
		}
		l.slowdown.answers++
		l.shrink(r, took, 1-float64(l.lateAfter())/float64(took), now)
	}
}

// learnFromPassed takes a late answer that later ones have passed. It may have been slow for a reason of its own, so it
// must be much later to count, and leaves the size of the start. The quick answers have raised the limit meanwhile.
func (l *Limit) learnFromPassed(r *Request, took time.Duration, now time.Time) {
	if took > passedFactor*l.lateAfter() {
		l.size = min(l.size, max(float64(l.start), capacity(r.load, took, l.lateAfter())))
		l.lateAt = now
	}
}

// isSlowByItself reports whether a late answer shows that the host is no faster with fewer of this node's requests.
func (l *Limit) isSlowByItself(load int, took time.Duration) bool {
	hasHalved := 2*load <= l.slowdown.load
	return hasHalved && float64(took) >= unchangedShare*float64(l.slowdown.took)
}

// learnFromFailure shrinks the limit after a timeout, also that of a gateway. A quick failure shows no room, because it
// may not have passed the host's queue.
func (l *Limit) learnFromFailure(r *Request, took time.Duration, now time.Time) {
	mayHaveQueued := r.load > 1 && r.passed == 0
	if mayHaveQueued && took > min(l.lateAfter(), l.timeout*9/10) {
		l.shrink(r, took, 1, now)
		l.pauseForAbandoned(r, now)
	}
}

// pauseForAbandoned gives the host the time to complete a request that has timed out in its queue, because the next
// request would wait behind it. Only answers that took nearly as long show such a queue, and how fast it moves.
func (l *Limit) pauseForAbandoned(r *Request, now time.Time) {
	hasMovingQueue := l.slowdown.answers > 0 && l.latest > l.timeout/safeDivisor
	if !r.Spends || !hasMovingQueue {
		return
	}
	each := l.latest / time.Duration(l.slowdown.answers)
	until := instant.Max(l.slowdown.pausedUntil, now).Add(each)
	l.slowdown.pausedUntil = instant.Min(until, now.Add(maxPause))
}

// grow adds at most one place for each answer, so the limit at most doubles in the time of one request.
func (l *Limit) grow(r *Request, took time.Duration) {
	if l.wasUsedUp(r) {
		l.size = max(l.size, min(l.size+1, capacity(r.load, took, l.growsUntil())))
	}
}

// shrink takes some places from a limit that is used up. One that is not may be far too high, and falls to a safe size.
func (l *Limit) shrink(r *Request, took time.Duration, places float64, now time.Time) {
	if l.wasUsedUp(r) {
		l.size -= places
	}
	inFlight := max(r.load, len(l.counted), l.slowdown.load) // The first of a burst has the smallest load.
	l.size = max(lowest, min(l.size, capacity(inFlight, took, l.timeout/safeDivisor)))
	l.lateAt = now
}

func (l *Limit) wasUsedUp(r *Request) bool { return !l.fullAt.Before(r.beganAt) }

// capacity returns how many requests a host answers within a time, even if it is saturated, if it has answered load
// requests in took.
func capacity(load int, took, within time.Duration) float64 {
	return float64(load) * float64(within) / float64(took)
}
