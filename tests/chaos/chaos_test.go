package chaos

import (
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// These environment variables say how much the tests run; see the Makefile.
const (
	envSeed = "CHAOS_SEED"
	envRuns = "CHAOS_RUNS" // of each fault; unset: TestEveryFault is skipped, and only make chaos runs it
)

// selection names the faults that are tested for every change: one of each kind, in one
// cluster.
func selection() []string { return []string{"killed_journalled", "cut", "paused"} }

func TestBrokenClusterKeepsItsPromises(t *testing.T) {
	if os.Getenv(envRuns) != "" {
		t.Skip("TestEveryFault runs")
	}
	if testing.Short() {
		t.Skip("a cluster of processes is broken in several ways")
	}
	names := selection()
	var rounds []fault
	for _, f := range faults() {
		if slices.Contains(names, f.name) {
			rounds = append(rounds, f)
		}
	}
	breakAndJudge(t, process.Seed(t, envSeed), rounds...)
}

func TestEveryFault(t *testing.T) {
	runs, err := strconv.Atoi(os.Getenv(envRuns))
	if err != nil {
		t.Skipf("%s does not say how often: use make chaos RUNS=n", envRuns)
	}
	var rows []row
	for _, f := range faults() {
		t.Run(f.name, func(t *testing.T) {
			tr := breakAndJudge(t, process.Seed(t, envSeed), slices.Repeat([]fault{f}, runs)...)
			r := tr.row()
			t.Logf("\n%s", table([]row{r}))
			rows = append(rows, r)
		})
	}
	t.Logf("\n%s", table(rows))
}
