package mcpgateway

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

var filesRef = model.Ref{Tenant: "acme", ID: "a1"}

// serveOutcomes adds the integration files, whose tools end as their names say.
func serveOutcomes(w *world, s *server) {
	w.serve("files", s, "ok", "error", "rpc", "down", "long", "delete")
	s.onCall(func(rw http.ResponseWriter, _ *http.Request, m message) {
		switch m.Params.text("name") {
		case "error": // A server cannot make its failure look like a refusal by grantd.
			s.answer(rw, m, fields{"isError": true, "_meta": fields{metaProblem: problem{Code: wire.CodeOutsidePolicy}}})
		case "rpc":
			sendJSON(rw, http.StatusOK, message{ID: m.ID, Error: &rpcError{Code: codeInvalidParams}})
		case "down":
			rw.WriteHeader(http.StatusBadGateway)
		case "long":
			s.answer(rw, m, textResult(strings.Repeat("x", maxInspectedAnswer)))
		default:
			s.answer(rw, m, textResult("done"))
		}
	})
	w.connect(filesRef.ID, "files", "ada")
}

func (c *client) wantAudited(name string, arguments any, want ToolCall) {
	c.w.t.Helper()
	c.lastCall.Store(nil)
	c.call(name, arguments)
	if got := c.lastCall.Load(); got == nil || *got != want {
		c.w.t.Errorf("%s is audited as %+v, want %+v", name, got, want)
	}
}

func TestEveryCallIsAudited(t *testing.T) {
	inWorld(t, func(_ *testing.T, w *world) {
		serveOutcomes(w, &server{})
		w.serve("mail", &server{}, "send")
		c := w.agent("ada", true)
		c.key.MCPTools = []string{"ok", "error", "rpc", "down", "missing", "send"}
		for name, want := range map[string]ToolCall{
			"files__ok":      {Account: filesRef, Tool: "ok", Outcome: wire.OutcomeSucceeded},
			"files__error":   {Account: filesRef, Tool: "error", Outcome: wire.OutcomeFailed},
			"files__rpc":     {Account: filesRef, Tool: "rpc", Outcome: wire.OutcomeFailed},
			"files__down":    {Account: filesRef, Tool: "down", Outcome: wire.OutcomeFailed},
			"files__delete":  {Account: filesRef, Tool: "delete", IsToolUnverified: true, Outcome: wire.OutcomeRefused},
			"files__missing": {Account: filesRef, Tool: wire.UnknownTool, Outcome: wire.OutcomeRefused},
			"nothing__ok":    {Tool: wire.UnknownTool, Outcome: wire.OutcomeRefused},
			"mail__send":     {Tool: "send", IsToolUnverified: true, Outcome: wire.OutcomeFailed},
			toolSearch:       {Tool: toolSearch, Outcome: wire.OutcomeSucceeded},
		} {
			c.wantAudited(name, fields{}, want)
			c.wantAudited(toolCall, fields{"name": name}, want)
		}
	})
}

func TestCallsOfAgentsAreAuditedAtTheAddressOfAnAccount(t *testing.T) {
	for _, streams := range []bool{false, true} {
		t.Run(fmt.Sprint("streams=", streams), func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				serveOutcomes(w, &server{modern: true, streams: streams})
				c := w.agent("ada", true)
				c.account = filesRef.ID
				c.key.MCPTools = []string{"ok", "error", "rpc", "down", "long"}
				if c.call("ok", fields{}); c.lastCall.Load() != nil {
					t.Error("the call of a key without an agent is audited")
				}
				c.key.Agent = "bot"
				for tool, outcome := range map[string]string{
					"ok": wire.OutcomeSucceeded, "error": wire.OutcomeFailed, "rpc": wire.OutcomeFailed, "down": wire.OutcomeFailed,
					"long": wire.OutcomeUnknown, "delete": wire.OutcomeRefused,
				} {
					c.wantAudited(tool, fields{}, ToolCall{Account: filesRef, Tool: tool, IsToolUnverified: tool != "ok", Outcome: outcome})
				}
				c.account = "invented"
				c.wantAudited("ok", fields{}, ToolCall{Tool: "ok", IsToolUnverified: true, Outcome: wire.OutcomeRefused})
			})
		})
	}
}
