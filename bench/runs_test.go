package bench

import (
	"context"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/service"
	"github.com/grantd/grantd/bench/worker"
)

// idleManager is a strategy that is never asked for a token.
type idleManager struct{ manager }

func (idleManager) add(context.Context, []worker.Grant) error { return nil }
func (idleManager) end() error                                { return nil }

func TestStrategiesTakeTurns(t *testing.T) {
	var order string
	strategy := func(name string, err error) Strategy {
		return Strategy{Name: name, start: func(context.Context, *environment) (manager, error) {
			order += name
			return idleManager{}, err
		}}
	}
	var last Progress
	report, err := Run(t.Context(), Config{
		Runs: 3, Progress: func(p Progress) { last = p },
		Strategies: []Strategy{strategy("a", nil), strategy("b", nil), strategy("c", nil), strategy("x", service.ErrMissing)},
		Scenarios: []Scenario{{run: func(context.Context, *trial) (*waits, error) {
			w := newWaits()
			w.perSecond = float64(len(order))
			return w, nil
		}}},
	})
	if err != nil || order != "abcxbaccba" || last.Done != 11 || last.Total != 12 {
		t.Fatalf("the order was %s, and the last progress %+v: %v", order, last, err)
	}
	table := report.Tables[0]
	if len(table.Results) != 3 || len(table.LeftOut) != 1 || report.Runs != 3 {
		t.Fatalf("%+v", report)
	}
	if a := table.Results[0]; a.Strategy != "a" || a.PerSecond != 6 || a.Min.PerSecond != 1 || a.Max.PerSecond != 10 || len(a.Runs) != 3 {
		t.Errorf("%+v", a)
	}
}

// resultOf returns a result in which every figure is n.
func resultOf(n int) Result {
	r := Result{Strategy: "s", Waits: Waits{Curve: []Point{{99, float64(n)}}}}
	for _, v := range []reflect.Value{reflect.ValueOf(&r).Elem(), reflect.ValueOf(&r.Waits).Elem()} {
		for _, field := range v.Fields() {
			if field.CanInt() {
				field.SetInt(int64(n))
			} else if field.CanFloat() {
				field.SetFloat(float64(n))
			}
		}
	}
	return r
}

func TestEveryFigureHasItsMedianAndRange(t *testing.T) {
	for _, runs := range [][]Result{
		{resultOf(90), resultOf(1), resultOf(5)},
		{resultOf(6), resultOf(90), resultOf(1), resultOf(4)},
	} {
		want := resultOf(5)
		want.Min, want.Max, want.Runs = new(resultOf(1)), new(resultOf(90)), runs
		if got := summarise(runs); !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
	if r := summarise([]Result{{Failed: 9}, resultOf(4)}); r.Waits.P99 != 4 || r.Min.Waits.P99 != 4 || r.Failed != 7 {
		t.Errorf("with a run in which nobody got a token: %+v", r)
	}
}

func TestOutputOfOneRunHasNoRange(t *testing.T) {
	r := resultOf(2)
	r.LateStart = 0
	table := Table{Scenario: "hot", Title: "a title", Results: []Result{summarise([]Result{r})}}
	const want = `hot: a title
STRATEGY  GRANTS LOST  STUCK  CALLS FAILED  REFRESHES  PEAK/S  P50     P99     P99.9   MAX     TOKENS/S  P99 IF VALID  IMPORTS/S
s         2 of 2       2      2 of 2        2          2       2.0 ms  2.0 ms  2.0 ms  2.0 ms  2         2.0 ms        2

`
	var text strings.Builder
	if err := table.Write(&text); err != nil || text.String() != want {
		t.Errorf("%v\n%s", err, &text)
	}
	if got, err := json.Marshal(Report{Tables: []Table{table}}); err != nil || strings.Contains(string(got), `"runs"`) || strings.Contains(string(got), `"min"`) {
		t.Errorf("%s, %v", got, err)
	}
}

func TestOutputOfSeveralRuns(t *testing.T) {
	run := func(p99 float64, failed int, late time.Duration) Result {
		return Result{Strategy: "s", Accounts: 1, Requests: 1000, Failed: failed, ProviderRequests: 1, LateStart: late.Seconds(), Waits: Waits{P99: p99, Curve: []Point{{}}}}
	}
	report := Report{Runs: 3, Tables: []Table{
		{Scenario: "hot", Title: "expired", Results: []Result{summarise([]Result{run(1200, 0, 0), run(80, 0, 0), run(2500, 7, 2*time.Second)})}},
		{Scenario: "fresh", Title: "valid", Results: []Result{{Strategy: "s", PerSecond: 24810}}, LeftOut: []LeftOut{{"redis", "it is missing"}}},
	}}
	const want = `hot: expired (median of 3 runs)
STRATEGY  GRANTS LOST  STUCK  CALLS FAILED  REFRESHES  PEAK/S  P50  P99      P99.9  MAX  TOKENS/S  P99 IF VALID
s         0 of 1       0      0 of 1000     1          0       -    1200 ms  -      -    -         -
  min     0 of 1       0      0 of 1000     1          0       -    80 ms    -      -    -         -
  max     0 of 1       0      7 of 1000     1          0       -    2500 ms  -      -    -         -
s took so long to accept the accounts that its callers began 2.0 s late, so its figures cannot be compared

Each figure is the median of 3 runs. If the runs differ, their range follows in brackets.

Grants lost:

| scenario | s |
|---|---|
| expired | 0 |

The 99th percentile of the waiting time, in milliseconds:

| scenario | s |
|---|---|
| expired | 1,200 (80–2,500); 0 (0–7) of 1,000 calls failed |

Requests to the provider:

| scenario | s |
|---|---|
| expired | 1 |

The highest rate, in tokens per second:

| scenario | s |
|---|---|
| valid | 24,810 |

- hot: s took so long to accept the accounts that its callers began 2.0 s late, so its figures cannot be compared
- fresh: redis is left out: it is missing
`
	var text strings.Builder
	if err := report.Tables[0].Write(&text); err != nil {
		t.Fatal(err)
	}
	if err := report.WriteMarkdown(&text); err != nil || text.String() != want {
		t.Errorf("%v\n%s", err, &text)
	}
}

// Otherwise a strategy whose callers take longer to connect would meet a shorter failure.
func TestFaultsChangeOnlyOnceTheCallersAreConnected(t *testing.T) {
	changed := make(chan struct{})
	_, err := (&trial{
		strategy: Strategy{start: func(context.Context, *environment) (manager, error) { return idleManager{}, nil }},
		scenario: Scenario{
			change: func(context.Context, *provider) { close(changed) }, // A second call would panic.
			run: func(ctx context.Context, tr *trial) (*waits, error) {
				if tr.pendingChange == nil {
					t.Error("the faults change before the load begins")
				}
				w := tr.load(ctx, nil, 1)
				<-changed
				return w, nil
			},
		},
	}).run(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
}
