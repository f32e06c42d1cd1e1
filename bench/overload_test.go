package bench

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"net/http/httptest"
	"net/url"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/worker"
	programs "github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

// queueingManager is a strategy that completes 200 refreshes a second, in the order of their callers.
type queueingManager struct {
	idleManager
	provider *provider
	grants   map[string]worker.Grant
	turn     chan struct{}
}

func (m *queueingManager) caller(int) caller { return m }
func (*queueingManager) close()              {}

func (m *queueingManager) add(_ context.Context, grants []worker.Grant) error {
	for _, g := range grants {
		m.grants[g.Account] = g
	}
	return nil
}

func (m *queueingManager) ask(ctx context.Context, account string, _ time.Time) (wire.Secret, error) {
	g := m.grants[account]
	if time.Now().Before(g.ExpiresAt) {
		sleepUntil(ctx, time.Now().Add(time.Millisecond))
		return g.AccessToken, nil
	}
	m.turn <- struct{}{}
	sleepUntil(ctx, time.Now().Add(5*time.Millisecond))
	<-m.turn
	form := url.Values{"grant_type": {"refresh_token"}, "refresh_token": {g.RefreshToken.Reveal()}}
	req := httptest.NewRequest(http.MethodPost, "/token", strings.NewReader(form.Encode()))
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.SetBasicAuth(clientID, clientSecret)
	answer := httptest.NewRecorder()
	m.provider.Handler().ServeHTTP(answer, req)
	return tokenIn(answer.Body.Bytes()), nil
}

// queueingTrial returns a trial of that strategy with its valid accounts. It needs virtual time.
func queueingTrial(t *testing.T, p *provider) *trial {
	t.Helper()
	tr := &trial{
		scenario: overload(), phase: 2 * time.Second, provider: p, env: new(environment), progress: func(string) {},
		manager: &queueingManager{provider: p, grants: make(map[string]worker.Grant), turn: make(chan struct{}, 1)},
	}
	if err := tr.importAccounts(t.Context()); err != nil {
		t.Fatal(err)
	}
	return tr
}

func TestOverloadMeasuresAKnownQueue(t *testing.T) {
	p := testProvider(t)
	synctest.Test(t, func(t *testing.T) {
		tr := queueingTrial(t, p)
		w, err := tr.scenario.run(t.Context(), tr)
		if err != nil || w.failed > 0 {
			t.Fatalf("%+v, %v", w, err)
		}
		wantNear := func(what string, got, want float64) {
			if math.Abs(got-want) > want/50 {
				t.Errorf("%s is %v, want %v", what, got, want)
			}
		}
		o := tr.overload
		wantNear("the capacity", o.Capacity, 200)
		wantNear("the backlog", o.Backlog, 4)
		wantNear("the wait at 3x", o.Phases[2].Expired.P50, 2000)
		for i, want := range []struct{ offered, completed float64 }{{100, 100}, {200, 200}, {600, 200}, {100, 200}} {
			phase := o.Phases[i]
			wantNear(phase.Name+": offered", phase.Offered, want.offered)
			wantNear(phase.Name+": refreshes", phase.Refreshes, want.completed)
			wantNear(phase.Name+": delivered", phase.Delivered, want.completed)
			wantNear(phase.Name+": the wait for a valid token", phase.Valid.P99, 1)
		}
		if o.Unrecovered == 0 || len(o.Timeline) != 10 {
			t.Errorf("%d unrecovered calls after %d seconds", o.Unrecovered, len(o.Timeline))
		}
	})
}

func TestASecondIntegrationHasItsOwnProviderAndCalls(t *testing.T) {
	if testing.Short() {
		t.Skip("it builds and starts grantd; run it without -short")
	}
	var got Calls
	run := func(ctx context.Context, tr *trial) (*waits, error) { // The first provider holds all requests.
		second, err := tr.addSecondIntegration(ctx, time.Second/2)
		if err != nil {
			return nil, err
		}
		second.send(ctx, time.Now())
		got = callsIn(span{0, time.Second}, second.calls)
		return newWaits(), second.trial.provider.end()
	}
	tr := &trial{strategy: Strategy{start: nodes(1)}, scenario: Scenario{run: run}}
	r, err := tr.run(t.Context(), programs.GrantdBinary(t))
	if err != nil || r.ProviderRequests != 0 || got.Requests != secondRate/2 || got.Failed != 0 {
		t.Errorf("%+v with %d requests at the first provider, %v", got, r.ProviderRequests, err)
	}
	if _, err := new(trial).addSecondIntegration(t.Context(), time.Second); !errors.Is(err, errOmitted) {
		t.Errorf("a strategy without nodes: %v", err)
	}
}

func TestAFullStreamDoesNotQueue(t *testing.T) {
	p := testProvider(t)
	synctest.Test(t, func(t *testing.T) {
		calls := make([]call, 101)
		calls[100].at = time.Second
		queueingTrial(t, p).newStream(60).send(t.Context(), time.Now(), calls)
		want := Calls{Requests: 101, Failed: 40, Unsent: 40, P50: 1, P99: 1}
		if got := callsIn(span{0, time.Minute}, calls); got != want {
			t.Errorf("%+v", got)
		}
	})
}

func TestARefusedCallIsNotRepeated(t *testing.T) {
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(http.StatusServiceUnavailable)
	}))
	defer server.Close()
	from := newHTTPCaller([]string{server.Listener.Addr().String()}, 0, "/", "", again)
	defer from.close()
	var c call
	new(trial).sendCall(t.Context(), from, &c, time.Now())
	if c.outcome != callFailed || requests.Load() != 1 {
		t.Errorf("%+v after %d requests", c, requests.Load())
	}
}

// recordOf returns a record of phases of one second, with a capacity and leader changes that depend on n.
func recordOf(n int) *overloadRecord {
	const ms = time.Millisecond
	return &overloadRecord{
		capacity: float64(100 * n), phases: planPhases(time.Second),
		leaderChanges: []*int{nil, new(0), &n, new(0)}, peakMemory: []uint64{0, 0, 5 << 20, 0},
		valid: []call{{request{at: 2000 * ms}, callServed, time.Duration(n) * ms}},
		expired: []call{
			{request{at: 2000 * ms, account: 1}, callFailed, 100 * ms},
			{request{at: 2500 * ms, account: 2}, callUnsent, 0},
			{request{at: 3500 * ms, account: 3}, callServed, 1200 * ms},
			{request{at: 4500 * ms, account: 4}, callServed, 20 * ms},
		},
		refreshed: map[int]time.Duration{1: 3250 * ms, 3: 4600 * ms, 4: 4510 * ms},
	}
}

func TestARefreshWithoutItsCallerIsBacklogAndIsChecked(t *testing.T) {
	record := recordOf(1)
	o := record.summary()
	if o.Backlog != 0.25 || o.Recovery != 0.5 || o.Unrecovered != 0 {
		t.Errorf("%+v", o)
	}
	if recovery := o.Phases[3]; recovery.Refreshes != 1.5 || recovery.Delivered != 1 {
		t.Errorf("%+v", recovery)
	}
	if unserved := record.waits().unserved; len(unserved) != 1 || !unserved[1] {
		t.Errorf("the accounts to check are %v", unserved)
	}
}

func TestOutputOfOverloadHasTheMedians(t *testing.T) {
	var runs []Result
	for _, n := range []int{9, 1, 2} {
		runs = append(runs, Result{Strategy: "s", Overload: recordOf(n).summary()})
	}
	result := summarise(runs)
	if !reflect.DeepEqual(result.Overload, runs[2].Overload) {
		t.Errorf("got %+v, want %+v", result.Overload, runs[2].Overload)
	}
	report := Report{Tables: []Table{{Scenario: "overload", Results: []Result{result}}}}
	var out strings.Builder
	if err := errors.Join(report.Tables[0].Write(&out), report.WriteMarkdown(&out), json.NewEncoder(&out).Encode(report)); err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{
		"capacity, refreshes/s 200 (100–900)", "expired: failed 2 of 2; 1 unsent", "peak memory, MiB 5",
		"| leader changes | 2 (1–9) |", "| leader changes | – |", "| valid: p99, ms | 2.0 (1.0–9.0) |", `"leader_changes":0`,
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the output lacks %q", want)
		}
	}
	plots := report.plots()
	if len(plots) != 6 {
		t.Errorf("%d plots", len(plots))
	}
	for _, p := range plots {
		if svg := string(p.picture.SVG()); !strings.Contains(svg, ">3x<") || strings.Contains(svg, "NaN") {
			t.Errorf("%s:\n%s", p.name, svg)
		}
	}
}

func TestOverloadLeavesOutAnotherTokenManager(t *testing.T) {
	if _, err := overload().run(t.Context(), &trial{strategy: Strategy{foreign: true}}); !errors.Is(err, errOmitted) {
		t.Error(err)
	}
}

func TestANodeRefreshesExpiredAccountsOnlyForCallers(t *testing.T) {
	if testing.Short() {
		t.Skip("it builds and starts grantd; run it without -short")
	}
	run := func(ctx context.Context, tr *trial) (*waits, error) {
		tr.provider.release()
		if err := errors.Join(tr.addExpired(ctx, 10), tr.addExpired(ctx, 10)); err != nil {
			return nil, err
		}
		if runtime.GOOS == "linux" && tr.env.meter.peakMemory(ctx, time.Now()) == 0 {
			t.Error("the node's memory is not measured")
		}
		tr.provider.recordRotations()
		return tr.load(ctx, []request{{account: 0, timeout: lastCallerTimeout}, {account: 19, timeout: lastCallerTimeout}}, 1), nil
	}
	tr := &trial{strategy: Strategy{start: nodes(1)}, scenario: Scenario{run: run}}
	r, err := tr.run(t.Context(), programs.GrantdBinary(t))
	if err != nil || r.ProviderRequests != 2 || r.Failed+r.GrantsLost != 0 {
		t.Errorf("%+v, %v", r, err)
	}
}
