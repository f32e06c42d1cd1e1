package accounts

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/wire"
)

func TestCommandsSayWhatWaits(t *testing.T) {
	f := grantd.NewFakeServer(t)
	f.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			w.Header().Set("Retry-After", "60")
			clitest.Reply(w, http.StatusServiceUnavailable, wire.Problem{Code: wire.CodeProviderUnavailable, Cause: wire.CauseRetryAfter, Scope: wire.WaitScopeIntegration})
			return
		}
		a := clitest.Account(1)
		a.Wait = &wire.Wait{Work: wire.WorkRefresh, Cause: wire.CauseRetryAfter, Scope: wire.WaitScopeIntegration, Until: clitest.At(30)}
		clitest.Reply(w, http.StatusOK, a)
	})
	const why = " because the provider has asked for a pause (this concerns the whole integration); "
	if got := f.Against("", "accounts", "show", "acme/1"); !strings.Contains(got.Stdout, "the refresh waits"+why+"the next try is planned for 20") {
		t.Errorf("accounts show: %+v", got)
	}
	if got := f.Against("", "refresh", "acme/1"); got.Code != command.ExitFailed || !strings.Contains(got.Stderr, why+"try again in 1m0s") {
		t.Errorf("refresh: %+v", got)
	}
}

func TestAnAccountShowsItsFailedCalls(t *testing.T) {
	a := clitest.Account(1)
	a.CallsFailingSince = clitest.At(3)
	a.Use = &wire.AccountUse{LastDay: "2027-01-05"}
	a.CallFailures = []wire.CallFailure{
		{Status: 403, Code: "QUOTA_SPENT", RequestID: "r-7", Count: 30, FirstAt: clitest.At(3), LastAt: clitest.At(4), Method: "POST", Tool: "add", GrantdRequestID: "g-1"},
		{Status: 500, Count: 2, FirstAt: clitest.At(0), LastAt: clitest.At(1), EndedAt: clitest.At(2)},
	}
	f := &clitest.FakeServer{Program: grantd, Server: httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { clitest.Reply(w, http.StatusOK, a) }))}
	defer f.Close()
	got := f.Against("", "accounts", "show", "acme/1").Stdout
	for _, want := range []string{"2027-01-05 (UTC)", "POST, tool add, X-Request-Id g-1", "calls fail since", "30 with HTTP 403 QUOTA_SPENT, " + output.Time(clitest.At(3)), "request id r-7", "ended " + output.Time(clitest.At(2))} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in:\n%s", want, got)
		}
	}
}
