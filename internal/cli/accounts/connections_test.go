package accounts

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/wire"
)

func TestCommandsShowAReconnectThatTheHistoryHasLost(t *testing.T) {
	a := clitest.Account(1)
	a.ConnectionLog = &wire.ConnectionLog{Entries: []wire.ConnectionEntry{{At: clitest.At(17), What: wire.ConnectionReconnected}}, CompleteSince: clitest.At(9)}
	f := grantd.NewFakeServer(t)
	f.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		page := wire.History{History: []wire.HistoryLine{{What: "refreshed"}}}
		if strings.Contains(r.URL.Path, "/old/") {
			page.History[0].Number = 300
		}
		if r.URL.Query().Get("limit") == "1" {
			page.NextCursor = "more"
		}
		if strings.HasSuffix(r.URL.Path, "/history") {
			clitest.Reply(w, http.StatusOK, page)
		} else {
			clitest.Reply(w, http.StatusOK, a)
		}
	})
	for args, want := range map[string]bool{
		"show acme/old":              true,
		"history acme/old":           true,
		"history acme/old --limit 1": false,
		"history acme/old --json":    false,
		"history acme/new":           false,
	} {
		got := f.Against("", strings.Fields("accounts "+args)...)
		for _, text := range []string{"reconnected", output.Time(clitest.At(17)), "missing up to " + output.Time(clitest.At(9))} {
			if got.Code != 0 || strings.Contains(got.Stdout, text) != want {
				t.Errorf("accounts %s, looking for %q: %+v", args, text, got)
			}
		}
	}
}
