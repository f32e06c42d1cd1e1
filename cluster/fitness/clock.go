package fitness

import (
	"slices"
	"sync/atomic"
	"time"
)

const (
	// clocksAgree is how far clocks may be apart, by measurement, and still show the same time.
	clocksAgree = 2 * time.Second
	// clockStep is the least difference between the wall clock and the monotonic clock that counts as a step.
	clockStep = time.Second
)

// majorityOffset returns the time on which a majority of the members agrees, minus this node's. offsets has the same
// for each other node whose clock is known. The result is 0 if this node belongs to that majority. ok is false if there is
// no such majority.
func majorityOffset(offsets []time.Duration, members int) (offset time.Duration, ok bool) {
	all := append([]time.Duration{0}, offsets...)
	slices.Sort(all)
	majority := members/2 + 1
	for i := 0; i+majority <= len(all); i++ {
		agreeing := all[i : i+majority]
		switch {
		case agreeing[majority-1]-agreeing[0] > clocksAgree:
		case slices.Contains(agreeing, 0):
			return 0, true
		default:
			offset, ok = agreeing[majority/2], true
		}
	}
	return offset, ok
}

// Clock is a node's wall clock, corrected by its last known offset from the majority. Its methods may be called
// concurrently.
type Clock struct {
	wall       func() time.Time // nil: the machine's
	comparison atomic.Pointer[comparison]
}

// NewClock returns a clock without a correction. wall is for tests that need a wrong clock, and may be nil.
func NewClock(wall func() time.Time) *Clock { return &Clock{wall: wall} }

// reading has both clocks of a machine at one moment.
type reading struct {
	monotonic time.Time
	wall      time.Time // without a monotonic reading
}

// stepSince returns by how much the wall clock has been set since an earlier reading. A machine that was suspended looks
// like one whose clock was set forward.
func (r reading) stepSince(earlier reading) time.Duration {
	step := r.wall.Sub(earlier.wall) - r.monotonic.Sub(earlier.monotonic)
	if step.Abs() < clockStep {
		return 0
	}
	return step
}

type comparison struct {
	at     reading
	offset time.Duration
}

func (c *Clock) read() reading {
	now := time.Now()
	if c.wall != nil {
		return reading{now, c.wall().Round(0)}
	}
	return reading{now, now.Round(0)}
}

// Now returns the time by which tokens expire.
func (c *Clock) Now() time.Time {
	now := c.read()
	return now.wall.Add(c.offsetAt(now))
}

// measuredOffset returns the time of the majority minus that of this node. It is 0 if the clock has been set since the
// last comparison, because the other clocks may have been set too.
func (c *Clock) measuredOffset() time.Duration {
	last := c.comparison.Load()
	if last == nil || c.read().stepSince(last.at) != 0 {
		return 0
	}
	return last.offset
}

// deviation returns how far the wall clock is from the time of the majority, if the other clocks have run on since the
// last comparison. ok is false if there has been none.
func (c *Clock) deviation() (d time.Duration, ok bool) {
	last := c.comparison.Load()
	if last == nil {
		return 0, false
	}
	return (last.offset - c.read().stepSince(last.at)).Abs(), true
}

// isRight reports whether the wall clock has agreed with a majority, and has not been set since.
func (c *Clock) isRight() bool {
	d, ok := c.deviation()
	return ok && d <= clocksAgree
}

// mayBeWrong reports whether the wall clock is known to be wrong, or has been set and not yet compared again.
func (c *Clock) mayBeWrong() bool {
	d, _ := c.deviation()
	return d > maxClockOffset
}

// offsetAt undoes a step of the clock since the last comparison. It does not undo a step forward beyond the known
// offset, because time may really have passed, and then tokens have expired.
func (c *Clock) offsetAt(now reading) time.Duration {
	last := c.comparison.Load()
	if last == nil {
		return 0
	}
	return max(last.offset-now.stepSince(last.at), min(last.offset, 0))
}
