package measure

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
)

// benchFailing runs a benchmark that ends at its begin, with the status 7 of a command.
func benchFailing(args ...string) clitest.Result {
	return grantd.Run(nil, "", append([]string{"bench", "--strategies", "none", "--command", "true", "--prepare", "exit 7"}, args...)...)
}

func TestBenchChecksItsFilesBeforeItMeasures(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.MkdirAll("taken/grants-lost.svg", 0o755); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"--json", "taken"}, {"--json", "new/"}, {"--json", strings.Repeat("x", 300)}, {"--plots", "taken"}, {"--markdown", "taken"}} {
		if r := benchFailing(args...); r.Code != 1 || !strings.Contains(r.Stderr, args[1]) || strings.Contains(r.Stderr, "status 7") {
			t.Errorf("%s: %+v", args, r)
		}
	}
	if r := benchFailing("--json", "both", "--markdown", "./both"); r.Code != 2 || !strings.Contains(r.Stderr, "the same file") {
		t.Errorf("one file for both: %+v", r)
	}
	clitest.WriteFile(t, "old", "figures")
	err := errors.Join(prepareFile("old"), prepareFile("empty/new"), os.Remove("empty"))
	if text, _ := os.ReadFile("old"); err != nil || string(text) != "figures" {
		t.Errorf("the check changes files: %v, %q", err, text)
	}
}

func TestBenchWithoutAResultKeepsEarlierFigures(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, flag := range []string{"--json", "--markdown"} {
		clitest.WriteFile(t, "old", "figures")
		r := benchFailing(flag, "old")
		if text, _ := os.ReadFile("old"); r.Code != 1 || string(text) != "figures" {
			t.Errorf("%s: the file has %q after %+v", flag, text, r)
		}
	}
}

func TestBenchRunsNoMoreThanWasAskedFor(t *testing.T) {
	for names, want := range map[string]string{"a,a": "a", "b, a,b": "ba", "a,b,a,b": "ab"} {
		if some, err := chosen(names, "letter", []string{"a", "b"}, strings.Clone); err != nil || strings.Join(some, "") != want {
			t.Errorf("%s: %s, %v", names, some, err)
		}
	}
	for _, flag := range []string{"kills", "runs"} {
		for _, n := range []string{"0", "-1", "1001"} {
			if r := benchFailing("--"+flag, n); r.Code != 2 || !strings.Contains(r.Stderr, flag) {
				t.Errorf("%s %s: %+v", n, flag, r)
			}
		}
	}
}

func TestBenchRunsWhatIsOptInOnlyIfItIsNamed(t *testing.T) {
	for flags, want := range map[benchFlags]string{
		{scenarios: "hot"}:   "no-lock oauth2 postgres redis grantd grantd-3 grantd-3-killed hot",
		{scenarios: "proxy"}: "no-lock oauth2 postgres redis grantd grantd-3 grantd-3-killed go-proxy nginx proxy",
		{strategies: "none"}: "hot same-second jitter slow flapping lost-answer hang-up killed killed-forgiving stays-away " +
			"revoked refused tenant-hangs fresh",
		{strategies: "postgres-3", scenarios: "refresh-cost,read-cost"}: "postgres-3 refresh-cost read-cost",
	} {
		c, err := flags.config()
		var names []string
		for _, s := range c.Strategies {
			names = append(names, s.Name)
		}
		for _, s := range c.Scenarios {
			names = append(names, s.Name)
		}
		if got := strings.Join(names, " "); err != nil || got != want {
			t.Errorf("%+v: %s, %v", flags, got, err)
		}
	}
}

func TestBenchRefusesImpossibleTokens(t *testing.T) {
	for _, length := range []string{"-1", "16385"} {
		if r := benchFailing("--token-bytes", length); r.Code != 2 || !strings.Contains(r.Stderr, "0 to 16384") {
			t.Errorf("%s: %+v", length, r)
		}
	}
}

func TestBenchRefusesImpossiblePhases(t *testing.T) {
	for _, length := range []string{"0s", "1500ms", "3m"} {
		if r := benchFailing("--phase", length); r.Code != 2 || !strings.Contains(r.Stderr, "phase") {
			t.Errorf("%s: %+v", length, r)
		}
	}
}

func TestBenchRefusesAProviderThatNoCallerCouldWaitFor(t *testing.T) {
	if r := benchFailing("--provider-delay", "9s"); r.Code != 2 || !strings.Contains(r.Stderr, "up to 8s") {
		t.Errorf("%+v", r)
	}
}

func TestBenchRunsAStrategyWithAnotherBuild(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("old", nil, 0o755); err != nil {
		t.Fatal(err)
	}
	c, err := (&benchFlags{strategies: "grantd-3, grantd-3@./old"}).config()
	if err != nil || len(c.Strategies) != 2 {
		t.Fatalf("%+v, %v", c.Strategies, err)
	}
	if own, old := c.Strategies[0], c.Strategies[1]; own.Program != "" || old.Program != "./old" || old.Name != "grantd-3@./old" {
		t.Errorf("%+v", c.Strategies)
	}
	for _, name := range []string{"grantd@", "grantd@./missing", "unknown@./old", "@./old"} {
		if _, err := (&benchFlags{strategies: name}).config(); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestBenchRefusesOnlyImpossibleFleets(t *testing.T) {
	for flag, possible := range map[string]bool{
		"--accounts=1000, 1000000": true, "--accounts=999": false, "--accounts=1000001": false, "--accounts=100,000": false,
		"--accounts=many": false, "--duration=1s": true, "--duration=0s": false, "--warm-up=0s": true, "--warm-up=-1s": false,
	} {
		if r := benchFailing(flag); (r.Code != 2) != possible {
			t.Errorf("%s: %+v", flag, r)
		}
	}
}
