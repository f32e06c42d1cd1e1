package audit

import (
	"sync"
	"time"

	"github.com/grantd/grantd/wire"
)

const (
	// countPeriod is how often the repeats of a call become an entry. A node that dies loses the counts of one period.
	countPeriod = time.Minute
	// maxCounters bounds the calls whose repeats a node counts. Beyond it, each call is an entry.
	maxCounters = 100_000
	// maxUnverifiedTools is how many names that only the caller vouches for are kept at a time, for one key and account.
	maxUnverifiedTools = 5
)

// Call is one call of an agent. Its entry has an outcome.
type Call struct {
	Entry
	// IsToolUnverified means that the caller may have invented the tool's name.
	IsToolUnverified bool
}

// callCounters counts the repeats of recent calls.
type callCounters struct {
	mu sync.Mutex
	// byCall has the calls that were recorded or repeated in this period or the last one. Its keys come from [callKey].
	byCall map[Entry]*callCounter
	// unverified counts the counters that have an unverified name.
	unverified map[callerAccount]int
	isFlushing bool // a goroutine ends the periods
}

type callerAccount struct{ key, tenant, account string }

func callerAccountOf(e *Entry) callerAccount { return callerAccount{e.Key, e.Tenant, e.Account} }

type callCounter struct {
	repeats          int
	lastRequestID    string
	isNew            bool // it was made in this period
	isToolUnverified bool
}

// callKey returns what the repeats of a call have in common.
func callKey(e Entry) Entry {
	e.At = time.Time{}
	e.RequestID = ""
	return e
}

// Called records the first of some equal calls at once, and their repeats as one entry a minute. It does not block.
func (r *Recorder) Called(call Call) {
	if r == nil {
		return
	}
	isFirst, needsFlushing := r.calls.add(&call)
	if isFirst {
		call.Calls = 1
		r.record(call.Entry)
	}
	if !needsFlushing {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.closed {
		r.work.Go(r.flushPeriodically)
	}
}

// flushPeriodically returns when no counter is left, or when the recorder stops.
func (r *Recorder) flushPeriodically() {
	ticker := time.NewTicker(countPeriod)
	defer ticker.Stop()
	for {
		select {
		case <-r.closing:
			return
		case <-ticker.C:
			if more := r.flushCounts(); !more {
				return
			}
		}
	}
}

// flushCounts records the repeats since the last flush, and reports whether any counter is left.
func (r *Recorder) flushCounts() (more bool) {
	entries, more := r.calls.endPeriod(time.Now())
	for _, e := range entries {
		r.record(e)
	}
	return more
}

// add counts a call unless it is the first of its kind. It may replace the name of the call's tool.
func (c *callCounters) add(call *Call) (isFirst, needsFlushing bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	caller := callerAccountOf(&call.Entry)
	counter := c.byCall[callKey(call.Entry)]
	if counter == nil && call.IsToolUnverified && c.unverified[caller] >= maxUnverifiedTools {
		call.Tool = wire.UnknownTool
		call.IsToolUnverified = false
		counter = c.byCall[callKey(call.Entry)]
	}
	if counter != nil {
		counter.repeats++
		counter.lastRequestID = call.RequestID
		return false, false
	}
	if len(c.byCall) >= maxCounters {
		return true, false
	}
	if needsFlushing = !c.isFlushing; needsFlushing {
		c.isFlushing = true
		c.byCall = map[Entry]*callCounter{}
		c.unverified = map[callerAccount]int{}
	}
	c.byCall[callKey(call.Entry)] = &callCounter{isNew: true, isToolUnverified: call.IsToolUnverified}
	if call.IsToolUnverified {
		c.unverified[caller]++
	}
	return true, needsFlushing
}

// endPeriod returns an entry for each call that was repeated, and drops the counters that were idle for the whole period.
func (c *callCounters) endPeriod(now time.Time) (entries []Entry, more bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.unverified)
	for e, counter := range c.byCall {
		if counter.repeats == 0 && !counter.isNew {
			delete(c.byCall, e)
			continue
		}
		if counter.isToolUnverified {
			c.unverified[callerAccountOf(&e)]++
		}
		if counter.repeats > 0 {
			e.At = now
			e.RequestID = counter.lastRequestID
			e.Calls = counter.repeats
			entries = append(entries, e)
		}
		counter.repeats = 0
		counter.isNew = false
	}
	c.isFlushing = len(c.byCall) > 0
	return entries, c.isFlushing
}
