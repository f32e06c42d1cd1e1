package main

import (
	"errors"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/bench"
)

// The values are those of the usual tables of Wilcoxon's signed-rank test, two-sided at 0.01.
func TestCriticalRankSums(t *testing.T) {
	for pairs, want := range map[int]int{minPairs - 1: -1, minPairs: 0, 9: 1, 10: 3, 12: 7, 15: 15, 20: 37, 30: 109} {
		if got := criticalRankSum(pairs); got != want {
			t.Errorf("%d pairs: %d, want %d", pairs, got, want)
		}
	}
}

func TestNoiseIsToldFromAChange(t *testing.T) {
	const comparisons = 2000
	for name, c := range map[string]struct {
		factor      float64 // of the checkout's true cost
		drift       float64 // of the machine's speed between pairs
		disturbed   float64 // the share of runs that cost twice as much
		least, most float64 // the share of comparisons that find a difference
	}{
		"equal":                         {factor: 1, most: 1.6 * falseAlarms},
		"equal on a restless machine":   {factor: 1, drift: 0.3, disturbed: 0.2, most: 1.6 * falseAlarms},
		"a tenth higher":                {factor: 1.1, least: 0.99, most: 1},
		"a tenth lower":                 {factor: 0.9, least: 0.99, most: 1},
		"higher while the speed drifts": {factor: 1.1, drift: 0.3, least: 0.99, most: 1},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		run := func(cost float64) float64 {
			if random.Float64() < c.disturbed {
				cost *= 2
			}
			return cost * math.Exp(0.025*random.NormFloat64())
		}
		found := 0
		for range comparisons {
			differences := make([]float64, 10)
			for i := range differences {
				cost := math.Exp(c.drift * random.NormFloat64())
				differences[i] = run(cost*c.factor) - run(cost)
			}
			s := estimateShift(differences)
			if s.low > 0 && c.factor >= 1 || s.high < 0 && c.factor <= 1 {
				found++
			}
		}
		if share := float64(found) / comparisons; share < c.least || share > c.most {
			t.Errorf("%s: a difference in %.1f%% of the comparisons", name, 100*share)
		}
	}
}

func TestVerdicts(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(run int, checkout *bench.Result)
		want    string
		problem string
	}{
		"equal":     {func(int, *bench.Result) {}, "+0.0% to +0.0% within the noise", ""},
		"slower":    {func(_ int, r *bench.Result) { r.Cost.CPUMicroseconds += 100 }, "CPU µs/read 1000 1100 +10.0% +10.0% to +10.0% higher", "CPU µs: the cost has risen"},
		"faster":    {func(_ int, r *bench.Result) { r.Cost.CPUMicroseconds -= 100 }, "-10.0% lower", ""},
		"writes":    {func(_ int, r *bench.Result) { *r.Cost.WrittenBytes = 40 }, "+40 to +40 higher", "bytes written: the cost has risen"},
		"a trickle": {func(_ int, r *bench.Result) { *r.Cost.WrittenBytes = 0.2 }, "+0 to +0 within the noise", ""},
		"mixed":     {func(run int, r *bench.Result) { r.Cost.CPUMicroseconds += float64(run%2*300 - 100) }, "-10.0% to +20.0% within the noise", ""},
		"no bytes":  {func(_ int, r *bench.Result) { r.Cost.WrittenBytes, r.CostNote = nil, "tmpfs" }, "CPU µs/read", "bytes written: tmpfs"},
		"no cost":   {func(_ int, r *bench.Result) { r.Cost, r.CostNote = nil, "hidden" }, "", "CPU µs: hidden"},
		"failed":    {func(run int, r *bench.Result) { r.Failed = run / 9 }, "", "not reliable"},
		"late":      {func(_ int, r *bench.Result) { r.LateStart = 1 }, "", "not reliable"},
	} {
		table := bench.Table{Scenario: "s", Results: make([]bench.Result, 2)}
		for run := range 10 {
			for i := range table.Results {
				cost := &bench.Cost{Per: bench.PerRead, CPUMicroseconds: 1000, WrittenBytes: new(0.0)}
				table.Results[i].Runs = append(table.Results[i].Runs, bench.Result{Cost: cost})
			}
			c.change(run, &table.Results[1].Runs[run])
		}
		var out strings.Builder
		err := writeComparison(&out, []bench.Table{table})
		if (err != nil) != (c.problem != "") || err != nil && !strings.Contains(err.Error(), c.problem) {
			t.Errorf("%s: %v, want %q", name, err, c.problem)
		}
		if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), c.want) {
			t.Errorf("%s: %q is missing in\n%s", name, c.want, &out)
		}
	}
}

func TestThePreviousRelease(t *testing.T) {
	if revision, err := previousRelease("../.."); err != nil || revision == "" {
		t.Errorf("in this repository: %q, %v", revision, err)
	}
	dir := t.TempDir()
	page := filepath.Join(dir, releasesPage)
	const table = "| release | revision |\n|---|---|\n| 1.2.0 | It prints its version. |\n| 1.1.0 | `c212d0cb` |\n"
	if err := errors.Join(os.MkdirAll(filepath.Dir(page), 0o755), os.WriteFile(page, []byte(table), 0o644)); err != nil {
		t.Fatal(err)
	}
	for version, want := range map[string]string{"1.2.0": "c212d0cb", "1.2.0-rc.1": "c212d0cb", "1.3.0-alpha.0": "v1.2.0"} {
		if err := os.WriteFile(filepath.Join(dir, "VERSION"), []byte(version+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		if got, err := previousRelease(dir); err != nil || got != want {
			t.Errorf("%s: %q, %v", version, got, err)
		}
	}
}

func TestWrongFlagsAreRefused(t *testing.T) {
	for o, want := range map[options]string{
		{runs: 7, strategy: "grantd", scenarios: "hot"}:    "-runs",
		{runs: 8, strategy: "redis", scenarios: "hot"}:     "-strategy",
		{runs: 8, tokenBytes: -1}:                          "tokens of -1 bytes",
		{runs: 8, strategy: "grantd", scenarios: "hot,no"}: `no scenario "no"`,
	} {
		if _, err := o.config(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v", o, err)
		}
	}
}
