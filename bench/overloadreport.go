package bench

import (
	"fmt"

	"github.com/grantd/grantd/bench/chart"
)

func (t Table) isOverload() bool { return len(t.Results) > 0 && t.Results[0].Overload != nil }

func (t Table) overloadRows() []metricRow {
	rows := []metricRow{
		{label: "whole run"},
		numberRow("capacity, refreshes/s", 0, func(r Result) float64 { return r.Overload.Capacity }),
		numberRow("grants lost", 0, func(r Result) float64 { return float64(r.GrantsLost) }),
		numberRow("accounts stuck", 0, func(r Result) float64 { return float64(r.Stuck) }),
		numberRow("backlog gone after, s", 1, func(r Result) float64 { return r.Overload.Backlog }),
		numberRow("recovered after, s", 1, func(r Result) float64 { return r.Overload.Recovery }),
		{"CPU/refresh, µs", cpuCell},
		{"written/refresh, bytes", writtenCell},
	}
	for i, p := range t.Results[0].Overload.Phases {
		rows = append(rows, metricRow{label: fmt.Sprintf("%s, %.0f s", p.Name, p.Seconds)})
		rows = append(rows, phaseRows(func(r Result) Phase { return r.Overload.Phases[i] })...)
		if p.Second.Requests > 0 {
			rows = append(rows, callRows("second integration", func(r Result) Calls { return r.Overload.Phases[i].Second })...)
		}
	}
	return rows
}

func phaseRows(phase func(Result) Phase) []metricRow {
	rows := []metricRow{
		numberRow("offered/s", 0, func(r Result) float64 { return phase(r).Offered }),
		numberRow("refreshes/s", 0, func(r Result) float64 { return phase(r).Refreshes }),
		numberRow("delivered/s", 0, func(r Result) float64 { return phase(r).Delivered }),
	}
	rows = append(rows, callRows("expired", func(r Result) Calls { return phase(r).Expired })...)
	rows = append(rows, waitRow("expired: p50 of failures", func(r Result) float64 { return phase(r).Expired.FailedP50 }))
	rows = append(rows, callRows("valid", func(r Result) Calls { return phase(r).Valid })...)
	return append(rows,
		metricRow{"leader changes", func(r Result) string {
			if phase(r).LeaderChanges == nil {
				return noFigure
			}
			return withRange(r, func(r Result) float64 { return float64(*phase(r).LeaderChanges) }, 0)
		}},
		optionalRow("peak memory, MiB", func(r Result) float64 { return phase(r).PeakMemoryMiB }),
	)
}

func callRows(kind string, calls func(Result) Calls) []metricRow {
	return []metricRow{
		{kind + ": failed", func(r Result) string {
			text := withRange(r, func(r Result) float64 { return float64(calls(r).Failed) }, 0)
			text += " of " + grouped(float64(calls(r).Requests), 0)
			if _, most := r.extremes(); calls(most).Unsent > 0 {
				text += "; " + withRange(r, func(r Result) float64 { return float64(calls(r).Unsent) }, 0) + " unsent"
			}
			return text
		}},
		waitRow(kind+": p50", func(r Result) float64 { return calls(r).P50 }),
		waitRow(kind+": p99", func(r Result) float64 { return calls(r).P99 }),
	}
}

func (t Table) overloadNotes() (notes []string) {
	for _, r := range t.Results {
		if _, most := r.extremes(); most.Overload != nil && most.Overload.Unrecovered > 0 {
			notes = append(notes, r.Strategy+" had not recovered at the end of a run, so its time to recover is a lower bound")
		}
	}
	return notes
}

// overloadPlots draws the timelines, with a plot for each metric.
func (t Table) overloadPlots() []plot {
	var phases []chart.Tick
	for _, p := range t.Results[0].Overload.Phases {
		phases = append(phases, chart.Tick{Value: p.Start, Label: p.Name})
	}
	var plots []plot
	for _, metric := range []struct {
		name, title, unit string
		scale             chart.Scale
		value             func(Interval) float64
	}{
		{"refreshes", "Completed refreshes", "per second", chart.Linear, func(i Interval) float64 { return i.Refreshes }},
		{"delivered", "New tokens that reached their callers", "per second", chart.Linear, func(i Interval) float64 { return i.Delivered }},
		{"expired-waits", "Wait for an expired token", "p99 in ms", chart.Logarithmic, func(i Interval) float64 { return i.Expired.P99 }},
		{"valid-waits", "Wait for a valid token", "p99 in ms", chart.Logarithmic, func(i Interval) float64 { return i.Valid.P99 }},
		{"expired-failed", "Failed calls for expired tokens", "per second", chart.Linear, func(i Interval) float64 { return float64(i.Expired.Failed) }},
		{"valid-failed", "Failed calls for valid tokens", "per second", chart.Linear, func(i Interval) float64 { return float64(i.Valid.Failed) }},
	} {
		c := chart.Chart{Title: metric.title + ", at multiples of each strategy's own capacity", XLabel: "seconds", YLabel: metric.unit}
		for _, r := range t.Results {
			for _, second := range r.Overload.Timeline {
				value := metric.value(second)
				if nobodyServed := metric.scale == chart.Logarithmic && value == 0; nobodyServed {
					value = float64(callerTimeout.Milliseconds())
				}
				addPoint(&c, r.Strategy, second.Start+second.Seconds/2, value)
			}
		}
		plots = append(plots, plot{t.Scenario + "-" + metric.name, c.Timeline(metric.scale, phases)})
	}
	return plots
}
