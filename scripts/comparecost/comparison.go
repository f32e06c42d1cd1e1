package main

import (
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"text/tabwriter"

	"github.com/grantd/grantd/bench"
)

// figure is a cost that is compared.
type figure struct {
	name string
	// of returns nil if the figure was not measured.
	of func(*bench.Cost) *float64
}

var figures = []figure{
	{"CPU µs", func(c *bench.Cost) *float64 { return &c.CPUMicroseconds }},
	{"bytes written", func(c *bench.Cost) *float64 {
		if c.WrittenBytes == nil {
			return nil
		}
		return new(math.Round(*c.WrittenBytes)) // a read's share of a node's background writes is below a byte
	}},
}

// writeComparison writes a verdict for each figure. The tables have the results of the previous program and of
// the checkout, in this order. It returns an error for each figure that has risen or cannot be compared.
func writeComparison(w io.Writer, tables []bench.Table) error {
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(out, "SCENARIO\tFIGURE\tPREVIOUS\tCHECKOUT\tCHANGE\t%.0f%% INTERVAL\tVERDICT\n", 100*(1-falseAlarms))
	var problems []error
	for _, t := range tables {
		if len(t.LeftOut) > 0 {
			problems = append(problems, fmt.Errorf("%s did not run: %s", t.Scenario, t.LeftOut[0].Reason))
			continue
		}
		for _, f := range figures {
			if err := f.compare(out, t.Scenario, t.Results[0].Runs, t.Results[1].Runs); err != nil {
				problems = append(problems, fmt.Errorf("%s, %s: %w", t.Scenario, f.name, err))
			}
		}
		if err := checkLoad(t); err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", t.Scenario, err))
		}
	}
	fmt.Fprintln(out, "\nPREVIOUS and CHECKOUT are medians. CHANGE is estimated from the differences within pairs of runs, so it need not be their ratio.")
	return errors.Join(append(problems, out.Flush())...)
}

// checkLoad fails unless all runs did the same work. A program that fails its callers can look cheap.
func checkLoad(t bench.Table) error {
	for _, r := range t.Results {
		if slices.ContainsFunc(r.Runs, func(run bench.Result) bool { return run.Failed > 0 || run.LateStart > 0 }) {
			return fmt.Errorf("calls failed or began late in a run of %s, so the verdicts are not reliable; repeat the comparison on an idle machine", r.Strategy)
		}
	}
	return nil
}

func (f figure) compare(out io.Writer, scenario string, previousRuns, checkoutRuns []bench.Result) error {
	previous, err := f.values(previousRuns)
	if err != nil {
		return err
	}
	checkout, err := f.values(checkoutRuns)
	if err != nil {
		return err
	}
	differences := make([]float64, len(previous))
	for i := range differences {
		differences[i] = checkout[i] - previous[i]
	}
	s := estimateShift(differences)
	verdict := "within the noise"
	switch {
	case s.low > 0:
		verdict = "higher"
		err = errors.New("the cost has risen by more than the noise")
	case s.high < 0:
		verdict = "lower"
	}
	base := median(previous)
	fmt.Fprintf(out, "%s\t%s/%s\t%.0f\t%.0f\t%s\t%s to %s\t%s\n", scenario, f.name, previousRuns[0].Cost.Per,
		base, median(checkout), change(s.estimate, base), change(s.low, base), change(s.high, base), verdict)
	return err
}

func (f figure) values(runs []bench.Result) ([]float64, error) {
	var values []float64
	for _, r := range runs {
		if r.Cost == nil || f.of(r.Cost) == nil {
			return nil, errors.New(r.CostNote)
		}
		values = append(values, *f.of(r.Cost))
	}
	return values, nil
}

// change formats a difference in percent of base, or as it is if base is 0.
func change(difference, base float64) string {
	if base == 0 {
		return fmt.Sprintf("%+.0f", difference)
	}
	return fmt.Sprintf("%+.1f%%", 100*difference/base)
}
