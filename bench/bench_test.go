package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/grantd/grantd/bench/worker"
	programs "github.com/grantd/grantd/tests/support/process"
)

// TestMain also is the program that runs the processes of strategies.
func TestMain(m *testing.M) {
	text := os.Getenv(worker.ConfigVariable)
	if text == "" {
		goleak.VerifyTestMain(m)
		return
	}
	var c worker.Config
	err := json.Unmarshal([]byte(text), &c)
	if err == nil {
		err = worker.Run(context.Background(), c, os.Stdin, os.Stdout)
	}
	if err != nil {
		panic(err)
	}
}

func named[T any](t *testing.T, all []T, nameOf func(T) string, names ...string) (some []T) {
	t.Helper()
	for _, name := range names {
		at := slices.IndexFunc(all, func(v T) bool { return nameOf(v) == name })
		if at < 0 {
			t.Fatalf("there is no %s", name)
		}
		some = append(some, all[at])
	}
	return some
}

func measure(t *testing.T, scenario string, strategies ...string) *Report {
	t.Helper()
	programs.NeedsMoreThanGo(t)
	if testing.Short() {
		t.Skip("it starts databases; run it without -short")
	}
	report, err := Run(t.Context(), Config{
		Program: os.Args[0], Kills: 2, TokenBytes: 2000,
		Strategies: named(t, Strategies(), func(s Strategy) string { return s.Name }, strategies...),
		Scenarios:  named(t, Scenarios(), func(s Scenario) string { return s.Name }, scenario),
	})
	if err != nil {
		t.Fatal(err)
	}
	if left := report.Tables[0].LeftOut; len(left) > 0 {
		programs.Missing(t, "strategies are left out: %v", left)
	}
	return report
}

func TestOnlyALockSavesTheGrant(t *testing.T) {
	report := measure(t, "hot", "no-lock", "oauth2", "postgres", "redis")
	for _, r := range report.Tables[0].Results {
		switch r.Strategy {
		case "no-lock", "oauth2":
			if r.GrantsLost != 1 || r.Failed == 0 || r.ProviderRequests < 2 || r.Stuck != 0 {
				t.Errorf("without a lock: %+v", r)
			}
		default:
			// redsync gives a try 400 ms. A lock that it gets later is held for 8 s, and callers give up.
			failed := r.Failed != 0 && r.Strategy != "redis"
			if r.GrantsLost != 0 || r.Stuck != 0 || failed || r.ProviderRequests != 1 || r.Waits.P50 < 20 || r.Waits.Max < r.Waits.P99 {
				t.Errorf("with a lock: %+v", r)
			}
		}
	}
	var table strings.Builder
	if err := report.Tables[0].Write(&table); err != nil || strings.Count(table.String(), "\n") < 4 {
		t.Errorf("%v, table\n%s", err, table.String())
	}
	files, err := report.WritePlots(t.TempDir())
	if err != nil || len(files) != 6 {
		t.Errorf("plots %s, %v", files, err)
	}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if want := map[string]string{".svg": "<svg", ".png": "\x89PNG"}[filepath.Ext(name)]; err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s is no picture: %v", name, err)
		}
	}
}

func TestKilledProcessesStartAgain(t *testing.T) {
	for _, r := range measure(t, "killed-forgiving", "postgres").Tables[0].Results {
		if r.Requests != 2 || r.Failed != 0 || r.GrantsLost != 0 {
			t.Errorf("%+v", r)
		}
		wantCost(t, r, PerRefresh)
	}
}

func TestOthersAnswerForAProcessThatStaysAway(t *testing.T) {
	for _, r := range measure(t, "stays-away", "postgres").Tables[0].Results {
		if r.Requests != 1 || r.Failed != 0 || r.GrantsLost != 0 {
			t.Errorf("%+v", r)
		}
	}
}

// judge puts another token manager through a scenario.
func judge(t *testing.T, o Other, s Scenario) Table {
	t.Helper()
	strategy, err := o.Strategy()
	if err != nil {
		t.Fatal(err)
	}
	report, err := Run(t.Context(), Config{Strategies: []Strategy{strategy}, Scenarios: []Scenario{s}})
	if err != nil {
		t.Fatal(err)
	}
	return report.Tables[0]
}

func TestACommandMustRefresh(t *testing.T) {
	t.Chdir(t.TempDir())
	never := Other{Prepare: `cp "$GRANTS" grants`, Command: `grep '"{account}"' grants`}
	for left, failed := range map[time.Duration]int{time.Hour: 0, expired: 2} {
		r := judge(t, never, Scenario{accounts: 2, left: left, run: sending([]request{{account: 0}, {account: 1}})}).Results[0]
		if r.Requests != 2 || r.Failed != failed || r.Stuck != failed || r.ProviderRequests != 0 {
			t.Errorf("tokens with %v left: %+v", left, r)
		}
	}
	killed := named(t, Scenarios(), func(s Scenario) string { return s.Name }, "killed")[0]
	if table := judge(t, never, killed); len(table.Results) != 0 || len(table.LeftOut) != 1 {
		t.Errorf("processes that are not known: %+v", table)
	}
}

// A request that finds no free caller waits, and that time counts.
func TestAWaitCountsFromWhenTheRequestWasDue(t *testing.T) {
	t.Chdir(t.TempDir())
	const slow = 100 * time.Millisecond
	var asked atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		grant, err := os.ReadFile("grants")
		if err != nil || r.Header.Get("X-Key") != "k" || r.URL.RequestURI() != "/connection?id=a0" {
			http.NotFound(w, r)
			return
		}
		if asked.Add(1) == 2 { // the first checks the token manager
			sleepUntil(r.Context(), time.Now().Add(slow))
		}
		fmt.Fprintf(w, `{"credentials": %s}`, grant)
	}))
	defer server.Close()
	other := Other{Prepare: `cp "$GRANTS" grants`, URL: server.URL + "/connection?id={account}", Header: "X-Key: k"}
	r := judge(t, other, Scenario{accounts: 1, left: time.Hour, run: func(ctx context.Context, t *trial) (*waits, error) {
		return t.measure(ctx, make([]request, 10), 1)
	}}).Results[0]
	if r.Requests != 10 || r.Failed != 0 || r.Waits.P50 < float64(slow.Milliseconds()) {
		t.Errorf("%+v", r)
	}
}

func TestMistakesInAnotherTokenManagerAreNamed(t *testing.T) {
	const url = "http://127.0.0.1:1/{account}"
	for _, c := range []struct {
		other Other
		want  string
	}{
		{Other{Prepare: "true"}, "a URL or a command"},
		{Other{URL: url}, "prepares it"},
		{Other{Prepare: "true", URL: "http://127.0.0.1:1/token"}, accountMark},
		{Other{Prepare: "true", URL: "http://me:hidden@127.0.0.1:1/{account}"}, "as a header"},
		{Other{Prepare: "true", URL: url, Header: "hidden"}, "on one line"},
	} {
		if _, err := c.other.Strategy(); err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "hidden") {
			t.Errorf("%+v: %v, want %q", c.other, err, c.want)
		}
	}
}

func TestRatesFollowTheBestRival(t *testing.T) {
	own := Result{Strategy: "grantd", PerSecond: 4000}
	for want, results := range map[string][]Result{
		" 1000 callers": {{Strategy: "postgres", PerSecond: 1000, rival: true}, {Strategy: "redis", PerSecond: 2000, rival: true}, own},
		" 2000 callers": {own},
	} {
		if s := freshAt(0.5, Table{Results: results}); !strings.Contains(s.Title, want) {
			t.Errorf("%q lacks %q", s.Title, want)
		}
	}
}
