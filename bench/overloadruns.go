package bench

import (
	"math"
	"slices"
)

// sample has the same part of the result of each run, and a statistic that combines their values.
type sample[T any] struct {
	runs      []T
	statistic func([]float64) float64
}

// partOf returns the sample of a part of each run.
func partOf[T, P any](s sample[T], part func(T) P) sample[P] {
	parts := make([]P, len(s.runs))
	for i, run := range s.runs {
		parts[i] = part(run)
	}
	return sample[P]{parts, s.statistic}
}

func (s sample[T]) value(of func(T) float64) float64 { return s.statistic(partOf(s, of).runs) }

// count rounds up, as [combine] does.
func (s sample[T]) count(of func(T) int) int {
	return int(math.Ceil(s.value(func(run T) float64 { return float64(of(run)) })))
}

// wait leaves out the runs that have no such wait.
func (s sample[T]) wait(of func(T) float64) float64 {
	waits := slices.DeleteFunc(partOf(s, of).runs, func(wait float64) bool { return wait == 0 })
	if len(waits) == 0 {
		return 0
	}
	return s.statistic(waits)
}

// combineOverloads applies a statistic to each metric. It returns nil for the runs of another scenario.
func combineOverloads(runs []Result, statistic func([]float64) float64) *Overload {
	if runs[0].Overload == nil {
		return nil
	}
	s := partOf(sample[Result]{runs, statistic}, func(r Result) *Overload { return r.Overload })
	all := &Overload{
		Capacity:    s.value(func(o *Overload) float64 { return o.Capacity }),
		Backlog:     s.value(func(o *Overload) float64 { return o.Backlog }),
		Recovery:    s.value(func(o *Overload) float64 { return o.Recovery }),
		Unrecovered: s.count(func(o *Overload) int { return o.Unrecovered }),
	}
	for i := range s.runs[0].Phases {
		all.Phases = append(all.Phases, combinePhases(partOf(s, func(o *Overload) Phase { return o.Phases[i] })))
	}
	for i := range s.runs[0].Timeline {
		all.Timeline = append(all.Timeline, combineIntervals(partOf(s, func(o *Overload) Interval { return o.Timeline[i] })))
	}
	return all
}

func combinePhases(s sample[Phase]) Phase {
	all := Phase{
		Name:          s.runs[0].Name,
		Interval:      combineIntervals(partOf(s, func(p Phase) Interval { return p.Interval })),
		PeakMemoryMiB: s.value(func(p Phase) float64 { return p.PeakMemoryMiB }),
	}
	if !slices.ContainsFunc(s.runs, func(p Phase) bool { return p.LeaderChanges == nil }) {
		all.LeaderChanges = new(s.count(func(p Phase) int { return *p.LeaderChanges }))
	}
	return all
}

func combineIntervals(s sample[Interval]) Interval {
	return Interval{
		Start:     s.runs[0].Start,
		Seconds:   s.runs[0].Seconds,
		Offered:   s.value(func(i Interval) float64 { return i.Offered }),
		Refreshes: s.value(func(i Interval) float64 { return i.Refreshes }),
		Delivered: s.value(func(i Interval) float64 { return i.Delivered }),
		Expired:   combineCalls(partOf(s, func(i Interval) Calls { return i.Expired })),
		Valid:     combineCalls(partOf(s, func(i Interval) Calls { return i.Valid })),
		Second:    combineCalls(partOf(s, func(i Interval) Calls { return i.Second })),
	}
}

func combineCalls(s sample[Calls]) Calls {
	return Calls{
		Requests:  s.count(func(c Calls) int { return c.Requests }),
		Failed:    s.count(func(c Calls) int { return c.Failed }),
		Unsent:    s.count(func(c Calls) int { return c.Unsent }),
		P50:       s.wait(func(c Calls) float64 { return c.P50 }),
		P99:       s.wait(func(c Calls) float64 { return c.P99 }),
		FailedP50: s.wait(func(c Calls) float64 { return c.FailedP50 }),
	}
}
