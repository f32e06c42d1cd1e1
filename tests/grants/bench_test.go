package grants

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/bench"
	"github.com/grantd/grantd/tests/support/rig"
)

// runBench runs grantd bench, reads its JSON into report, and returns what it printed. It must leave no
// folder behind.
func runBench(t *testing.T, report any, args ...string) string {
	t.Helper()
	file, temporary := filepath.Join(t.TempDir(), "new", "report.json"), t.TempDir()
	cmd := exec.CommandContext(t.Context(), rig.GrantdBinary(t), append(append([]string{"bench"}, args...), "--json", file)...)
	cmd.Env = append(os.Environ(), "TMPDIR="+temporary)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	text, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(text, report)
	}
	if left, _ := os.ReadDir(temporary); err != nil || len(left) > 0 {
		t.Fatalf("%v; left behind: %v", err, left)
	}
	return string(out)
}

func TestBenchKillsNodesInARefresh(t *testing.T) {
	t.Parallel()
	var report bench.Report
	out := runBench(t, &report, "--strategies", "grantd,grantd-3,grantd-3-killed", "--scenarios", "killed-forgiving", "--kills", "2")
	if table := report.Tables[0]; len(table.Results) != 2 || !strings.Contains(out, "grantd-3-killed is left out") {
		t.Fatalf("%+v\n%s", table, out)
	}
	for _, r := range report.Tables[0].Results {
		if r.Requests != 2 || r.GrantsLost != 0 || r.Stuck != 0 || r.ProviderRequests < 2 {
			t.Errorf("%+v", r)
		}
	}
}

func TestBenchServesLivingGrantsWhileOthersAreRevoked(t *testing.T) {
	t.Parallel()
	var report bench.Report
	out := runBench(t, &report, "--strategies", "grantd", "--scenarios", "revoked")
	r := report.Tables[0].Results[0]
	if n := r.Harm.RevokedRefreshes; r.Requests != 2400 || r.Failed+r.GrantsLost+r.Stuck != 0 || n < 80 || n > 100 {
		t.Errorf("want all living grants served, and one refresh for each revoked grant beside a few probes:\n%s", out)
	}
}

func TestBenchMeasuresManyAccounts(t *testing.T) {
	t.Parallel()
	var r bench.ScaleReport
	out := runBench(t, &r, "scale", "--accounts", "300", "--in-use", "50", "--wake", "150", "--rate-limit", "200", "--token-bytes", "2000", "--lifetime", "10m", "--watch", "100ms")
	if r.Accounts != 300 || r.DiskMiB == 0 || r.TokensAsked == 0 || r.TokensFailed > 0 || r.StartSeconds == 0 || r.Replays+r.Woken.ExpiredRefreshes != 0 || !strings.Contains(out, "150 of 150") {
		t.Errorf("%+v\n%s", r, out)
	}
}

func TestBenchReadsAndProxiesInAFleet(t *testing.T) {
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("only Linux reports the processor time and memory of other processes")
	}
	var report bench.Report
	profiles := t.TempDir()
	out := runBench(t, &report, "--strategies", "grantd,go-proxy", "--scenarios", "fleet,proxy",
		"--accounts", "1000", "--duration", "100ms", "--warm-up", "1m", "--profiles", profiles)
	results := slices.Concat(report.Tables[0].Results, report.Tables[1].Results)
	if len(results) != 3 {
		t.Fatalf("want grantd in both scenarios, and go-proxy in one:\n%s", out)
	}
	for _, r := range results {
		repeated := r.Fleet.Phases[1]
		hasCost := repeated.CPUMicroseconds > 0 && repeated.PeakServerMemoryMiB > 0
		if r.Failed+r.GrantsLost > 0 || repeated.Reached != 1000 || !hasCost {
			t.Errorf("%s:\n%s", r.Strategy, out)
		}
	}
	if files, _ := os.ReadDir(profiles); len(files) != 10 {
		t.Errorf("want two profiles for each of five phases, got %v", files)
	}
}
