package bench

import (
	"bytes"
	"compress/flate"
	"errors"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"
)

func wantCost(t *testing.T, r Result, per string) {
	t.Helper()
	if runtime.GOOS == "linux" && (r.Cost == nil || r.Cost.Per != per || r.Cost.CPUMicroseconds <= 0) {
		t.Errorf("%s: the cost is %+v: %s", r.Strategy, r.Cost, r.CostNote)
	}
}

// A store that compresses would otherwise write less than with real tokens.
func TestLongTokensDoNotCompress(t *testing.T) {
	p, err := newProvider(providerConfig{tokenBytes: 2000})
	if err != nil {
		t.Fatal(err)
	}
	g, _, err := p.grant("a", time.Time{})
	if err = errors.Join(err, p.end()); err != nil {
		t.Fatal(err)
	}
	both := g.AccessToken.Reveal() + g.RefreshToken.Reveal()
	var compressed bytes.Buffer
	w, _ := flate.NewWriter(&compressed, flate.BestCompression)
	w.Write([]byte(both))
	w.Close()
	if len(both) != 4000 || compressed.Len() < 2900 { // base64 has six bits in a byte
		t.Errorf("%d bytes compress to %d", len(both), compressed.Len())
	}
}

func TestCostIsStatedForRefreshesOrForReads(t *testing.T) {
	const tokenBytes = 16 << 10
	requests := []request{{account: 0}, {account: 1}}
	report, err := Run(t.Context(), Config{
		Program: os.Args[0], TokenBytes: tokenBytes,
		Strategies: named(t, Strategies(), func(s Strategy) string { return s.Name }, "no-lock"),
		Scenarios: []Scenario{
			{accounts: 20, left: expired, run: sending(requests)},
			{accounts: 20, left: accessTTL, run: sending(requests)},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	refresh, read := report.Tables[0].Results[0], report.Tables[1].Results[0]
	wantCost(t, refresh, PerRefresh)
	wantCost(t, read, PerRead)
	if refresh.Failed+read.Failed > 0 {
		t.Errorf("callers do not get long tokens: %+v, %+v", refresh, read)
	}
	if refresh.Cost == nil || refresh.Cost.WrittenBytes == nil {
		t.Skip(refresh.CostNote)
	}
	// The import of all accounts, which must not count, is 20 tokens for each request.
	if written := *refresh.Cost.WrittenBytes; written < 2*tokenBytes || written > 10*tokenBytes {
		t.Errorf("a refresh wrote %.0f bytes", written)
	}
	if written := *read.Cost.WrittenBytes; written >= tokenBytes {
		t.Errorf("a read wrote %.0f bytes", written)
	}
}

func TestUnknownProcessesHaveNoCost(t *testing.T) {
	t.Chdir(t.TempDir())
	r := judge(t, Other{Prepare: `cp "$GRANTS" grants`, Command: "cat grants"}, valid()).Results[0]
	if r.Cost != nil || !strings.Contains(r.CostNote, "not known") {
		t.Errorf("%+v", r)
	}
}

func TestCostsInTheOutput(t *testing.T) {
	run := func(cpu float64, written *float64, note string) Result {
		return Result{Strategy: "s", Cost: &Cost{Per: PerRefresh, CPUMicroseconds: cpu, WrittenBytes: written}, CostNote: note}
	}
	full := run(900, new(5000.0), "")
	for name, c := range map[string]struct {
		runs []Result
		want []string
	}{
		"all figures": {
			[]Result{full, run(1500, new(4000.0), ""), run(1000, new(9000.0), "")},
			[]string{"CPU/REFRESH  WRITTEN/REFRESH", "1000 µs      5000 B", "| t | 1,000 (900–1,500) |", "| t | 5,000 (4,000–9,000) |"},
		},
		"a run without bytes": {
			[]Result{full, run(900, nil, "no bytes")},
			[]string{"900 µs       -", "for s, no bytes", "each refresh:\n\n| scenario | s |\n|---|---|\n| t | – |"},
		},
		"a run without a cost": {
			[]Result{run(900, nil, "no bytes"), {Strategy: "s", CostNote: "no cost"}},
			[]string{"P99 IF VALID\n", "for s, no cost"},
		},
	} {
		report := Report{Tables: []Table{{Title: "t", Results: []Result{summarise(c.runs)}}}}
		var text strings.Builder
		if err := errors.Join(report.Tables[0].Write(&text), report.WriteMarkdown(&text)); err != nil {
			t.Fatal(err)
		}
		for _, want := range c.want {
			if !strings.Contains(text.String(), want) {
				t.Errorf("%s: %q is missing in\n%s", name, want, &text)
			}
		}
	}
}
