package bench

import (
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	programs "github.com/grantd/grantd/tests/support/process"
)

func TestAFleetsAccountIsUsedOnceAndThenOnlyByTheSameCaller(t *testing.T) {
	p, err := newProvider(providerConfig{})
	if err != nil {
		t.Fatal(err)
	}
	defer p.end()
	load := newFleetLoad(&plainProxy{addr: strings.TrimPrefix(p.url, "http://")}, minFleet)
	defer load.close()
	var callers sync.Map
	for _, c := range load.callers {
		callers.Store(c.used[0], c.httpCaller)
	}
	first := load.run(t.Context(), time.Minute, load.unusedAccount, func(_ context.Context, c *httpCaller, _ string, account int, _ time.Time) error {
		if _, wasUsed := callers.LoadOrStore(account, c); wasUsed {
			return os.ErrExist
		}
		return nil
	})
	if served := first.times.TotalCount(); served != minFleet-freshCallers || first.failed > 0 {
		t.Errorf("%d accounts were used once, and %d twice", served, first.failed)
	}
	for _, c := range load.callers {
		for range 100 {
			account, _ := usedAccount(c)
			if firstCaller, _ := callers.Load(account); firstCaller != c.httpCaller {
				t.Fatalf("account %d has two callers", account)
			}
		}
	}
}

func TestAFleetsNodesInheritOnlyHarmlessSettings(t *testing.T) {
	harmless := []string{"GRANTD_AUDIT_KEEP=0s", "GRANTD_REFRESH_CONCURRENCY=8"}
	others := []string{"HOME=/", "GRANTD_CONFIG=grantd.yaml", "GRANTD_BACKUP_ADDRESS=file:///backups", "GRANTD_CLUSTER_JOIN=n1"}
	if got := inheritedSettings(slices.Concat(others, harmless)); !slices.Equal(got, harmless) {
		t.Errorf("got %q, want %q", got, harmless)
	}
}

func TestRivalsServeAFleet(t *testing.T) {
	programs.NeedsMoreThanGo(t)
	if testing.Short() {
		t.Skip("it starts databases; run it without -short")
	}
	for strategy, scenario := range map[string]Scenario{"redis": fleet(), "postgres": fleet(), "nginx": proxy()} {
		t.Run(strategy, func(t *testing.T) {
			report, err := Run(t.Context(), Config{
				Program: os.Args[0], Scenarios: []Scenario{scenario},
				Strategies: named(t, Strategies(), func(s Strategy) string { return s.Name }, strategy),
				Fleet:      FleetConfig{Accounts: []int{1500}, Duration: 100 * time.Millisecond, WarmUp: time.Minute},
			})
			if err != nil {
				t.Fatal(err)
			}
			if left := report.Tables[0].LeftOut; len(left) > 0 {
				programs.Missing(t, "%v", left)
			}
			if r := report.Tables[0].Results[0]; r.Failed+r.GrantsLost > 0 || r.Fleet.Phases[1].Reached != 1500 {
				t.Errorf("%+v, %+v", r, r.Fleet)
			}
		})
	}
}

func TestFleetsOfSeveralSizesHaveMediansAndAPlot(t *testing.T) {
	var report Report
	for _, accounts := range []int{minFleet, maxFleet} {
		var runs []Result
		for _, rate := range []float64{3000, 1000, 2000} {
			phases := []FleetPhase{{Name: "first reads", PerSecond: rate}}
			runs = append(runs, Result{Strategy: "grantd", Accounts: accounts, Fleet: &Fleet{Phases: phases}})
		}
		report.Tables = append(report.Tables, Table{Scenario: "fleet", Results: []Result{summarise(runs)}})
	}
	var text strings.Builder
	report.WriteMarkdown(&text)
	if strings.Count(text.String(), "| calls/s | 2,000 (1,000–3,000) |") != 2 {
		t.Error(text.String())
	}
	plots := report.plots()
	if len(plots) != 1 || plots[0].name != "fleet-first-reads" {
		t.Fatalf("%+v", plots)
	}
	if svg := string(plots[0].picture.SVG()); !strings.Contains(svg, ">1,000,000<") {
		t.Error(svg)
	}
}
