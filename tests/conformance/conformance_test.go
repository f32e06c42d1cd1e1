// Package conformance runs the MCP project's conformance suite against a real node, as a server and as a client.
package conformance

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

const legacy, modern = "2025-11-25", "2026-07-28"

// notApplicable matches the scenarios and checks for what grantd does not offer.
var notApplicable = regexp.MustCompile(strings.Join([]string{
	// grantd does not declare these capabilities.
	`^(resources|prompts|completion|logging|tasks)-`, `resource-not-found`, `non-tool-request`, `(prompts|resources).*-caching-hints`, `^tools-call-with-logging`,
	`^elicitation-`, `^tools-call-(sampling|elicitation)`,
	// These are optional extensions of MCP's authorization.
	`^auth/(client-credentials|enterprise|dpop|wif)`,
	// This needs a node with a public address.
	`^auth/basic-cimd`,
	timedCheck,
}, "|"))

// expectation is the outcome of one run. docs/reference/mcp-reference.md gives the reason for each deviation.
type expectation struct {
	passed     int
	whole      score
	deviations []string
}

// score counts all scenarios and checks, also those for what grantd does not offer.
type score struct{ passedScenarios, scenarios, passedChecks, checks int }

// timedCheck needs an idle machine. Package mcpgateway tests the same in virtual time.
const timedCheck = "client-sse-retry-timing"

// scoreOf leaves out timedCheck. A scenario passes if all its checks do, without a warning.
func scoreOf(all map[string]check) (s score) {
	hasFailed := map[string]bool{}
	for name, c := range all {
		if c.ID == timedCheck {
			continue
		}
		scenario, _, _ := strings.Cut(name, ":")
		hasFailed[scenario] = hasFailed[scenario] || c.Status != "SUCCESS"
		s.checks++
		if c.Status == "SUCCESS" {
			s.passedChecks++
		}
	}
	s.scenarios = len(hasFailed)
	for _, failed := range hasFailed {
		if !failed {
			s.passedScenarios++
		}
	}
	return s
}

func TestAsAServer(t *testing.T) {
	const anyOrigin = "dns-rebinding-protection:localhost-host-rebinding-rejected"
	for revision, want := range map[string]expectation{
		legacy: {34, score{13, 32, 52, 71}, []string{anyOrigin}},
		modern: {101, score{24, 49, 126, 175}, []string{
			anyOrigin,
			"json-schema-2020-12:sep-2106-composition-keywords-preserved",
			"server-stateless:sep-2575-server-sends-tools-list-changed-on-subscription",
		}},
	} {
		t.Run(revision, func(t *testing.T) {
			suite := suiteCommand(t, "server", revision)
			suite.Args = append(suite.Args, "--url", startNode(t).serveFixture())
			want.compare(t, run(t, suite))
		})
	}
}

func TestAsAClient(t *testing.T) {
	const lateChallenge = "auth/scope-step-up:scope-step-up-initial"
	for revision, want := range map[string]expectation{
		legacy: {185, score{16, 25, 185, 205}, []string{lateChallenge}},
		modern: {318, score{28, 39, 318, 337}, []string{
			lateChallenge,
			"auth/scope-step-up:sep-2350-scope-union-on-reauth", // It misses the scope of that challenge.
			"auth/authorization-server-migration:sep-2352-reregister-on-as-change",
			"auth/iss-normalized:sep-2468-client-no-normalization",
			"json-schema-2020-12-preservation:sep-2106-client-composition-keywords-preserved",
		}},
	} {
		t.Run(revision, func(t *testing.T) {
			suite := suiteCommand(t, "client", revision)
			suite.Args = append(suite.Args, "--command", "sh client.sh")
			suite.Env = append(os.Environ(), "DRIVER="+startNode(t).serveDriver())
			want.compare(t, run(t, suite))
		})
	}
}

func suiteCommand(t *testing.T, role, revision string) *exec.Cmd {
	t.Helper()
	process.Need(t, "curl")
	process.Need(t, "node_modules/.bin/conformance")
	must(t, process.DependsOn("package-lock.json", "loopback.mjs", "client.sh"))
	return exec.CommandContext(t.Context(), process.NeedNode(t), "--import", "./loopback.mjs", "node_modules/.bin/conformance",
		role, "--requirements", revision, "--timeout", "120000")
}

type check struct{ ID, Status, Description, ErrorMessage string }

var resultFile = regexp.MustCompile(`^(?:server-)?(.*)-\d{4}-\d\d-\d\dT[^/]*/checks.json$`)

// run returns all checks, by scenario and id. A check that is made several times has its worst outcome.
func run(t *testing.T, suite *exec.Cmd) map[string]check {
	t.Helper()
	dir := t.TempDir()
	suite.Args = append(suite.Args, "--output-dir", dir)
	output, exit := suite.CombinedOutput() // The suite also fails for scenarios of what grantd does not offer.
	all := map[string]check{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(path string, _ fs.DirEntry, err error) error {
		scenario := resultFile.FindStringSubmatch(path)
		if scenario == nil {
			return err
		}
		data, err := os.ReadFile(filepath.Join(dir, path))
		must(t, err)
		var checks []check
		must(t, json.Unmarshal(data, &checks))
		severity := map[string]int{"SUCCESS": 1, "WARNING": 2, "FAILURE": 3}
		for _, c := range checks {
			if name := scenario[1] + ":" + c.ID; severity[c.Status] > severity[all[name].Status] {
				all[name] = c
			}
		}
		return nil
	}))
	if len(all) == 0 {
		t.Fatalf("the suite has made no checks: %v\n%s", exit, output)
	}
	return all
}

func (want expectation) compare(t *testing.T, got map[string]check) {
	t.Helper()
	if whole := scoreOf(got); whole != want.whole {
		t.Errorf("the whole suite has %+v, want %+v; if the change is intended, correct docs/reference/mcp-reference.md too", whole, want.whole)
	}
	maps.DeleteFunc(got, func(name string, _ check) bool { return notApplicable.MatchString(name) })
	passed := 0
	for _, name := range slices.Sorted(maps.Keys(got)) {
		if c := got[name]; c.Status == "SUCCESS" {
			passed++
		} else if !slices.Contains(want.deviations, name) {
			t.Errorf("%s: %s: %s %s", name, c.Status, c.ErrorMessage, c.Description)
		}
	}
	t.Logf("%d of %d checks pass", passed, len(got))
	if passed != want.passed || len(got) != want.passed+len(want.deviations) {
		t.Errorf("want %d of %d; if the change is intended, correct docs/reference/mcp-reference.md too", want.passed, want.passed+len(want.deviations))
	}
}
