package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/wire"
)

func TestCommandsSayThatAResultIsIncomplete(t *testing.T) {
	healthy := wire.Status{Healthy: true, Verdict: "nothing", Shards: 2, ShardsCounted: 2}
	lines := []wire.HistoryLine{{What: "created"}}
	keys := []wire.SealKey{{Tenant: "acme", ID: 1, State: wire.SealKeyPrimary}}
	effects := func(isIncomplete bool) wire.EffectList {
		return wire.EffectList{Effects: []wire.Effect{{Kind: wire.EffectDeliveries, Text: "Ends deliveries.", Incomplete: isIncomplete}}}
	}
	for _, c := range []struct {
		args           string
		whole, partial any
		prints, why    string
	}{
		{"status", healthy, wire.Status{Healthy: true, Verdict: "nothing", Silent: []string{"n3"}}, "nothing", "these nodes did not report: n3"},
		{"status --json", healthy, wire.Status{Healthy: true, Shards: 2, ShardsCounted: 1}, `"healthy"`, "the accounts of 1 of 2 shards"},
		{"status", healthy, wire.Status{Healthy: true, Verdict: "nothing", More: true}, "nothing", "there are more accounts"},
		{"status", healthy, wire.Status{Healthy: true, Verdict: "nothing", Incomplete: true}, "nothing", "a part of the cluster"},
		{"accounts history acme/gh", wire.History{History: lines}, wire.History{History: lines, Replica: true}, "created", "the account's leader"},
		{"seal status", wire.SealKeyList{Keys: keys}, wire.SealKeyList{Keys: keys, Away: []string{"n2"}}, "acme", "no answer from n2"},
		{"seal status --json", wire.SealKeyList{Keys: keys}, wire.SealKeyList{Keys: keys, Away: []string{"n2"}}, "acme", "no answer from n2"},
		{"webhooks replay app --pending", wire.Replayed{Replayed: 7}, wire.Replayed{Replayed: 7, More: true}, "7 ", "there are more deliveries"},
		{"webhooks delete app --dry-run", effects(false), effects(true), "Ends deliveries.", "a node did not answer"},
	} {
		t.Run(c.args, func(t *testing.T) {
			t.Parallel()
			got := answering(t, c.whole).Against("", strings.Fields(c.args)...)
			if got.Code != command.ExitDone || !strings.Contains(got.Stdout, c.prints) || strings.Contains(got.Stderr, "incomplete") {
				t.Errorf("with a whole answer: %+v", got)
			}
			got = answering(t, c.partial).Against("", strings.Fields(c.args)...)
			if got.Code != command.ExitDone || !strings.Contains(got.Stdout, c.prints) || !strings.Contains(got.Stderr, "the result is incomplete: "+c.why) {
				t.Errorf("with a partial answer: %+v", got)
			}
		})
	}
}

func TestOtherWaysToShowAPartialResult(t *testing.T) {
	page := wire.History{History: []wire.HistoryLine{{What: "created"}}, NextCursor: "c7"}
	for _, c := range []struct {
		args   string
		answer any
		code   int
		says   string
	}{
		{"status", wire.Status{Findings: []wire.Finding{{Text: "late"}}, Silent: []string{"n3"}}, command.ExitNeedsPerson, "incomplete: these nodes"},
		{"accounts history acme/gh --limit 1", page, command.ExitDone, "add --cursor c7"},
		{"accounts show acme/gh", wire.Account{Replica: true}, command.ExitDone, "from a replica"},
		{"webhooks replay app --pending --json", wire.Replayed{More: true}, command.ExitDone, `"more": true`},
	} {
		if got := answering(t, c.answer).Against("", strings.Fields(c.args)...); got.Code != c.code || !strings.Contains(got.Stdout+got.Stderr, c.says) {
			t.Errorf("%s: %+v", c.args, got)
		}
	}
}

// answering returns a server that gives the same answer to every request.
func answering(t *testing.T, answer any) *clitest.FakeServer {
	f := grantd.NewFakeServer(t)
	f.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { clitest.Reply(w, http.StatusOK, answer) })
	return f
}
