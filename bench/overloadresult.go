package bench

import (
	"slices"
	"time"
)

// Overload is what a strategy did in the scenario overload.
type Overload struct {
	// Capacity is how many refreshes a second it completed for a fixed number of callers.
	Capacity float64 `json:"capacity_per_second"`
	Phases   []Phase `json:"phases"`
	// Backlog is how many seconds after the highest load its last call or refresh finished.
	Backlog float64 `json:"backlog_seconds"`
	// Recovery is how many seconds after the highest load the last call was due that failed or was slow.
	Recovery float64 `json:"recovery_seconds"`
	// Unrecovered counts such calls in the last second of the run. If there are any, Recovery is a lower bound.
	Unrecovered int `json:"unrecovered"`
	// Timeline has each second of the phases.
	Timeline []Interval `json:"timeline"`
}

// Phase is a time with a constant load.
type Phase struct {
	Name string `json:"name"`
	Interval
	// LeaderChanges is nil if the strategy has no leaders, or did not report them.
	LeaderChanges *int `json:"leader_changes,omitempty"`
	// PeakMemoryMiB is that of all processes together; 0: it was not measured.
	PeakMemoryMiB float64 `json:"peak_memory_mib,omitempty"`
}

// Interval has the metrics of a part of the run.
type Interval struct {
	Start   float64 `json:"start_seconds"`
	Seconds float64 `json:"seconds"`
	// Offered is the rate of calls for expired tokens. Refreshes is the rate at which the provider issued new
	// tokens, and Delivered the rate at which callers received them.
	Offered   float64 `json:"offered_per_second"`
	Refreshes float64 `json:"refreshes_per_second"`
	Delivered float64 `json:"delivered_per_second"`
	// Expired and Valid cover the calls that were due in the interval, whenever they finished.
	Expired Calls `json:"expired"`
	Valid   Calls `json:"valid"`
	// Second covers the calls for the expired tokens of a second integration, if the run has one.
	Second Calls `json:"second_integration,omitzero"`
}

// Calls is what one kind of caller experienced.
type Calls struct {
	Requests int `json:"requests"`
	Failed   int `json:"failed"`
	// Unsent counts the failed calls that the benchmark did not send, because too many callers were waiting.
	Unsent int `json:"unsent"`
	// P50 and P99 are the waits for a token, and FailedP50 is the wait for a failure; 0: there was no such call.
	P50       float64 `json:"p50_ms"`
	P99       float64 `json:"p99_ms"`
	FailedP50 float64 `json:"failed_p50_ms"`
}

// overloadRecord has the observations of a run.
type overloadRecord struct {
	capacity       float64
	providerDelay  time.Duration // of the option; 0: the usual one
	phases         []phasePlan
	expired, valid []call
	second         []call
	refreshed      map[int]time.Duration // when the provider refreshed an account
	leaderChanges  []*int                // by phase
	peakMemory     []uint64              // by phase, in bytes
}

func (r *overloadRecord) recovery() span { return r.phases[len(r.phases)-1].span }

func (r *overloadRecord) summary() *Overload {
	o := &Overload{Capacity: r.capacity}
	for i, p := range r.phases {
		o.Phases = append(o.Phases, Phase{
			Name: p.name, Interval: r.interval(p.span),
			LeaderChanges: r.leaderChanges[i], PeakMemoryMiB: float64(r.peakMemory[i]) / (1 << 20),
		})
	}
	recovery := r.recovery()
	for at := time.Duration(0); at < recovery.to; at += time.Second {
		o.Timeline = append(o.Timeline, r.interval(span{at, at + time.Second}))
	}
	for _, c := range slices.Concat(r.expired, r.valid) {
		degraded := c.outcome != callServed || c.waited > promptly+r.providerDelay
		switch {
		case c.at < recovery.from:
			finished := max(c.finishedAt(), r.refreshed[c.account])
			o.Backlog = max(o.Backlog, (finished - recovery.from).Seconds())
		case degraded:
			o.Recovery = max(o.Recovery, (c.at - recovery.from).Seconds())
			if c.at >= recovery.to-time.Second {
				o.Unrecovered++
			}
		}
	}
	return o
}

func (r *overloadRecord) interval(s span) Interval {
	var refreshes, delivered float64
	for _, at := range r.refreshed {
		if s.contains(at) {
			refreshes++
		}
	}
	for _, c := range r.expired {
		if c.outcome == callServed && s.contains(c.finishedAt()) {
			delivered++
		}
	}
	expired := callsIn(s, r.expired)
	return Interval{
		Start: s.from.Seconds(), Seconds: s.seconds(), Expired: expired, Valid: callsIn(s, r.valid), Second: callsIn(s, r.second),
		Offered: float64(expired.Requests) / s.seconds(), Refreshes: refreshes / s.seconds(), Delivered: delivered / s.seconds(),
	}
}

func callsIn(s span, calls []call) Calls {
	waits := make(map[outcome][]time.Duration)
	for _, c := range calls {
		if s.contains(c.at) {
			waits[c.outcome] = append(waits[c.outcome], c.waited)
		}
	}
	served := waits[callServed]
	failed := len(waits[callFailed]) + len(waits[callUnsent])
	return Calls{
		Requests: len(served) + failed, Failed: failed, Unsent: len(waits[callUnsent]),
		P50: percentileOf(served, 50), P99: percentileOf(served, 99), FailedP50: percentileOf(waits[callFailed], 50),
	}
}

// percentileOf sorts waits, and returns a percentile in milliseconds, or 0 if there are none.
func percentileOf(waits []time.Duration, percentile int) float64 {
	if len(waits) == 0 {
		return 0
	}
	slices.Sort(waits)
	rank := (len(waits)*percentile + 99) / 100
	return float64(waits[rank-1].Microseconds()) / 1000
}

// waits returns the totals that every scenario has.
func (r *overloadRecord) waits() *waits {
	w := newWaits()
	for _, c := range r.valid {
		w.note(c.request, c.waited, c.outcome == callServed)
	}
	w.valid.Merge(w.times)
	for _, c := range r.expired {
		w.note(c.request, c.waited, c.outcome == callServed)
		// A grant whose refresh token is unused cannot be lost, and checking all of those would take minutes.
		if _, refreshed := r.refreshed[c.account]; !refreshed {
			delete(w.unserved, c.account)
		}
	}
	return w
}
