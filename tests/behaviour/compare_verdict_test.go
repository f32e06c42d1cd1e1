package behaviour

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/released/transcript"
)

// The kind of an observation is the first word of its name.
var (
	// stateKinds show the state on which later steps depend.
	stateKinds = []string{"account", "token", "grant", "job", "event", "integration", "confirmations"}
	allKinds   = append([]string{"answer", "provider", "report", "receipt"}, stateKinds...)
)

func kindOf(name string) string {
	kind, _, _ := strings.Cut(name, " ")
	return kind
}

// Why a comparison ends before its script.
const (
	byFailure    = "a failure"
	byDivergence = "different states"
	byIncident   = "an incident"
	byKeyCheck   = "the check of an API key"
)

// verdict is the result of comparing the versions on one script.
type verdict struct {
	// failure has the first step's differences that no correction explains.
	failure string
	used    []*correction
	// compared counts the steps, and kinds has those of their observations.
	compared int
	kinds    []string
	endedBy  string
}

// compareSteps compares two recordings of a script until a step has a difference that is not listed, or leaves the
// versions in different states.
func compareSteps(document *transcript.Document, corrections []*correction, s script, earlier, later []transcript.Step) (v verdict) {
	for i, step := range s.steps {
		if i >= min(len(earlier), len(later)) {
			v.endedBy = byKeyCheck
			break
		}
		if hasIncident(earlier[i]) && hasIncident(later[i]) { // grantd draws the accounts that it tries again.
			v.endedBy = byIncident
			break
		}
		soFar := s
		soFar.steps = s.steps[:i+1]
		lines := document.Differences(earlier[i], later[i])
		unexplained, met := explain(corrections, soFar.String(), lines)
		v.used = append(v.used, met...)
		if len(unexplained) > 0 {
			v.failure = fmt.Sprintf("step %d (%s) differs, earlier => checkout:\n%s", i, step, strings.Join(unexplained, "\n"))
			v.endedBy = byFailure
			break
		}
		v.compared++
		for name := range earlier[i] {
			v.kinds = append(v.kinds, kindOf(name))
		}
		if slices.ContainsFunc(lines, isAboutState) {
			v.endedBy = byDivergence
			break
		}
	}
	return v
}

func isAboutState(line string) bool { return slices.Contains(stateKinds, kindOf(line)) }

func hasIncident(step transcript.Step) bool {
	return slices.ContainsFunc(accountNames, func(name string) bool {
		account, _ := step["account "+name].(map[string]any)
		return account["incident"] != nil
	})
}

func TestAListedDifferenceHidesNoOther(t *testing.T) {
	document, err := transcript.ReadDocument([]byte(`{"properties":{"id":{}}}`))
	if err != nil {
		t.Fatal(err)
	}
	corrections := parseCorrections(t, "# an answer\nscript: wait\nline: answer a: 1 => 2\n# a state\nscript: wait\nline: grant g: 1 => 2")
	s := parseScript(t, "independent; wait; wait")
	const same = `{"answer a":1,"answer b":1,"grant g":1}`
	decode := func(first, second string) (steps []transcript.Step) {
		if err := json.Unmarshal([]byte("["+first+","+second+"]"), &steps); err != nil {
			t.Fatal(err)
		}
		return steps
	}
	const (
		listedAnswer = `{"answer a":2,"answer b":1,"grant g":1}`
		listedState  = `{"answer a":1,"answer b":1,"grant g":2}`
		unlisted     = `{"answer a":1,"answer b":2,"grant g":1}`
	)
	for name, c := range map[string]struct {
		first, second string
		compared      int
		endedBy       string
	}{
		"no difference":              {same, same, 2, ""},
		"a listed answer":            {listedAnswer, same, 2, ""},
		"another beside that answer": {`{"answer a":2,"answer b":2,"grant g":1}`, same, 0, byFailure},
		"another after that answer":  {listedAnswer, unlisted, 1, byFailure},
		"a listed state":             {listedState, unlisted, 1, byDivergence},
		"another beside that state":  {`{"answer a":1,"answer b":2,"grant g":2}`, same, 0, byFailure},
	} {
		v := compareSteps(document, corrections, s, decode(same, same), decode(c.first, c.second))
		if v.compared != c.compared || v.endedBy != c.endedBy {
			t.Errorf("%s: %d steps were compared until %q, want %d until %q", name, v.compared, v.endedBy, c.compared, c.endedBy)
		}
		if isReported := strings.HasSuffix(v.failure, ":\nanswer b: 1 => 2"); isReported != (c.endedBy == byFailure) {
			t.Errorf("%s: the failure is %q", name, v.failure)
		}
	}
}
