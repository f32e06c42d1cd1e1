package bench

import (
	"cmp"
	"slices"

	"github.com/grantd/grantd/bench/chart"
)

// Fleet is what a strategy did in the scenario fleet or proxy.
type Fleet struct {
	// FillSeconds is the time until the strategy served all accounts.
	FillSeconds float64      `json:"fill_seconds"`
	Phases      []FleetPhase `json:"phases"`
	// FirstFailure is the error of the first call that failed, if any did.
	FirstFailure string `json:"first_failure,omitempty"`
}

// FleetPhase is a measured phase. Its processor time and memory are 0 if the system does not report them.
type FleetPhase struct {
	Name    string  `json:"name"`
	Seconds float64 `json:"seconds"`
	// Reached is how many accounts had been used by its end. Repeated calls choose among those.
	Reached  int `json:"accounts_reached"`
	Requests int `json:"requests"`
	Failed   int `json:"failed"`
	// These cover the calls that succeeded.
	PerSecond       float64 `json:"per_second"`
	P50             float64 `json:"p50_ms"`
	P99             float64 `json:"p99_ms"`
	CPUMicroseconds float64 `json:"cpu_us,omitempty"`

	Refreshes float64 `json:"refreshes_per_second"`
	// PeakMemoryMiB covers all processes, and PeakServerMemoryMiB the largest node, database server or proxy.
	PeakMemoryMiB       float64 `json:"peak_memory_mib,omitempty"`
	PeakServerMemoryMiB float64 `json:"peak_server_memory_mib,omitempty"`
}

// combineFleets applies a statistic to each metric. It returns nil for the runs of another scenario.
func combineFleets(runs []Result, statistic func([]float64) float64) *Fleet {
	if runs[0].Fleet == nil {
		return nil
	}
	results := sample[Result]{runs, statistic}
	all := &Fleet{FillSeconds: results.value(func(r Result) float64 { return r.Fleet.FillSeconds })}
	for _, r := range runs {
		all.FirstFailure = cmp.Or(all.FirstFailure, r.Fleet.FirstFailure)
	}
	for i, first := range runs[0].Fleet.Phases {
		s := partOf(results, func(r Result) FleetPhase { return r.Fleet.Phases[i] })
		all.Phases = append(all.Phases, FleetPhase{
			Name:                first.Name,
			Seconds:             s.value(func(p FleetPhase) float64 { return p.Seconds }),
			Reached:             s.count(func(p FleetPhase) int { return p.Reached }),
			Requests:            s.count(func(p FleetPhase) int { return p.Requests }),
			Failed:              s.count(func(p FleetPhase) int { return p.Failed }),
			PerSecond:           s.value(func(p FleetPhase) float64 { return p.PerSecond }),
			P50:                 s.value(func(p FleetPhase) float64 { return p.P50 }),
			P99:                 s.value(func(p FleetPhase) float64 { return p.P99 }),
			CPUMicroseconds:     s.wait(func(p FleetPhase) float64 { return p.CPUMicroseconds }),
			Refreshes:           s.value(func(p FleetPhase) float64 { return p.Refreshes }),
			PeakMemoryMiB:       s.value(func(p FleetPhase) float64 { return p.PeakMemoryMiB }),
			PeakServerMemoryMiB: s.value(func(p FleetPhase) float64 { return p.PeakServerMemoryMiB }),
		})
	}
	return all
}

func (t Table) isFleet() bool { return len(t.Results) > 0 && t.Results[0].Fleet != nil }

func (t Table) fleetRows() []metricRow {
	rows := []metricRow{
		{label: "whole run"},
		numberRow("filled in, s", 0, func(r Result) float64 { return r.Fleet.FillSeconds }),
		numberRow("calls failed", 0, func(r Result) float64 { return float64(r.Failed) }),
		numberRow("grants lost", 0, func(r Result) float64 { return float64(r.GrantsLost) }),
	}
	for i, p := range t.Results[0].Fleet.Phases {
		phase := func(r Result) FleetPhase { return r.Fleet.Phases[i] }
		rows = append(rows,
			metricRow{label: p.Name},
			numberRow("calls/s", 0, func(r Result) float64 { return phase(r).PerSecond }),
			optionalRow("CPU/call, µs", func(r Result) float64 { return phase(r).CPUMicroseconds }),
			waitRow("p50", func(r Result) float64 { return phase(r).P50 }),
			waitRow("p99", func(r Result) float64 { return phase(r).P99 }),
			numberRow("accounts reached", 0, func(r Result) float64 { return float64(phase(r).Reached) }),
			numberRow("refreshes/s", 0, func(r Result) float64 { return phase(r).Refreshes }),
			optionalRow("peak memory of a server, MiB", func(r Result) float64 { return phase(r).PeakServerMemoryMiB }),
			optionalRow("peak memory of all, MiB", func(r Result) float64 { return phase(r).PeakMemoryMiB }),
		)
	}
	return rows
}

func (t Table) fleetNotes() (notes []string) {
	for _, r := range t.Results {
		if r.Fleet != nil && r.Fleet.FirstFailure != "" {
			notes = append(notes, "the first failed call of "+r.Strategy+": "+r.Fleet.FirstFailure)
		}
	}
	return notes
}

// fleetPlots draws the rate in each phase of a scenario against the accounts, if it ran with several sizes.
func (r *Report) fleetPlots(scenario string) (plots []plot) {
	tables := slices.DeleteFunc(slices.Clone(r.Tables), func(t Table) bool { return t.Scenario != scenario || !t.isFleet() })
	if len(tables) < 2 {
		return nil
	}
	for i, phase := range tables[0].Results[0].Fleet.Phases {
		c := chart.Chart{Title: "The highest rate of " + phase.Name, XLabel: "accounts", YLabel: "per second"}
		var sizes []chart.Tick
		for _, t := range tables {
			accounts := float64(t.Results[0].Accounts)
			sizes = append(sizes, chart.Tick{Value: accounts, Label: grouped(accounts, 0)})
			for _, result := range t.Results {
				addPoint(&c, result.Strategy, accounts, result.Fleet.Phases[i].PerSecond)
			}
		}
		plots = append(plots, plot{scenario + "-" + unsafeInFileName.ReplaceAllString(phase.Name, "-"), c.Scaling(sizes)})
	}
	return plots
}
