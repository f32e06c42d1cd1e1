package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
)

func TestATokenIsFoundInAnyText(t *testing.T) {
	for _, length := range []int{0, 70, 71, 72, 73, 74, 2000, maxTokenBytes} {
		findToken(t, length)
	}
}

func findToken(t *testing.T, length int) {
	p, err := newProvider(providerConfig{tokenBytes: length})
	if err != nil {
		t.Fatal(err)
	}
	g, _, err := p.grant("a", time.Time{})
	if err = errors.Join(err, p.end()); err != nil {
		t.Fatal(err)
	}
	token := g.AccessToken.Reveal()
	for _, form := range []string{
		"%s", "\ufeff%s\r\n", `{"token":"%s\n"}`, `{"body":"{\"token\":\"%s\"}"}`, "\x1b[32m%s\x1b[0m", "Token(%s)", "%s\x00", "It is %s.",
		"using %.12[1]s...\n%[1]s\n",
	} {
		if tokenIn(fmt.Appendf(nil, form, token)) != g.AccessToken {
			t.Errorf("%q: the token of %d bytes is not found", form, length)
		}
	}
	if part := tokenIn([]byte(token[:len(token)-1])); part == g.AccessToken || length == 0 && part != "" {
		t.Error("a part counts as a token")
	}
}

func TestTheTokenOfAnotherAccountDoesNotCount(t *testing.T) {
	t.Chdir(t.TempDir())
	three := Scenario{accounts: 3, left: time.Hour, run: sending([]request{{account: 0}, {account: 1}, {account: 2}})}
	for command, failed := range map[string]int{`grep '"{account}"' grants`: 0, "cat grants": 2, `grep '"a0"' grants`: 2, "tail -n 1 grants": 2} {
		if r := judge(t, Other{Prepare: `cp "$GRANTS" grants`, Command: command}, three).Results[0]; r.Failed != failed || r.Stuck != failed {
			t.Errorf("%s: %+v", command, r)
		}
	}
}

// fifo makes a named pipe in the current folder.
func fifo(t *testing.T, name string) {
	t.Helper()
	if err := syscall.Mkfifo(name, 0o600); err != nil {
		t.Fatal(err)
	}
}

// valid is a scenario of one request for a valid token.
func valid() Scenario {
	return Scenario{accounts: 1, left: time.Hour, run: sending(make([]request, 1))}
}

func TestCommandsCanLeaveProgramsRunning(t *testing.T) {
	t.Chdir(t.TempDir())
	fifo(t, "alive")
	alive, err := os.OpenFile("alive", os.O_RDWR, 0) // each cat ends when this is closed
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = alive.Close() }()
	const prepare, leave = `cp "$GRANTS" grants`, "exec 3<alive; cat <&3 "
	for _, o := range []Other{
		{Prepare: prepare, Command: leave + "& cat grants"},
		{Prepare: prepare, Command: leave + ">/dev/null & cat grants"},
		{Prepare: leave + "& " + prepare, Command: "cat grants"},
	} {
		if r := judge(t, o, valid()).Results[0]; r.Failed != 0 {
			t.Errorf("%+v: %+v", o, r)
		}
	}
}

func TestACallerWhoHangsUpEndsTheWholeCommand(t *testing.T) {
	t.Chdir(t.TempDir())
	fifo(t, "running")
	fifo(t, "never")
	const hangs = "sh -c 'exec 3>running; read line <never'"
	for _, command := range []string{hangs + "; true", hangs + " | cat", hangs + " & wait"} {
		ctx, hangUp := context.WithCancel(t.Context())
		var work sync.WaitGroup
		c := (&otherManager{Other: Other{Command: command}, env: &environment{dir: t.TempDir()}}).caller(0)
		work.Go(func() { _, _ = c.ask(ctx, "a0", time.Now().Add(time.Hour)) })
		running, err := os.Open("running")
		hangUp()
		work.Wait()
		if err != nil {
			t.Fatal(err)
		}
		_, err = io.ReadAll(running) // until the program has ended
		if err = errors.Join(err, running.Close()); err != nil {
			t.Errorf("%s: %v", command, err)
		}
	}
}

func TestAnInterruptedScenarioHasNoTable(t *testing.T) {
	t.Chdir(t.TempDir())
	// The request after the scenario gets this much of an answer.
	for _, begun := range []string{"", "HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"} {
		ctx, interrupt := context.WithCancel(t.Context())
		var over atomic.Bool
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if !over.Load() {
				grants, _ := os.ReadFile("grants")
				_, _ = w.Write(grants)
			} else if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
				_, _ = io.WriteString(conn, begun)
				interrupt()
				_, _ = io.Copy(io.Discard, conn)
				_ = conn.Close()
			}
		}))
		other, err := Other{Prepare: `cp "$GRANTS" grants`, URL: server.URL + "/{account}"}.Strategy()
		if err != nil {
			t.Fatal(err)
		}
		s := Scenario{accounts: 1, left: time.Hour, run: func(context.Context, *trial) (*waits, error) {
			over.Store(true)
			w := newWaits()
			w.note(request{}, 0, false)
			return w, nil
		}}
		if report, err := Run(ctx, Config{Strategies: []Strategy{other}, Scenarios: []Scenario{s}}); !errors.Is(err, context.Canceled) || len(report.Tables) != 0 {
			t.Errorf("%q: %v, %+v", begun, err, report.Tables)
		}
		c := newHTTPCaller([]string{server.Listener.Addr().String()}, 0, "/", "", again)
		if _, err := c.ask(ctx, "a0", time.Now().Add(time.Hour)); !errors.Is(err, context.Canceled) {
			t.Errorf("%q: a caller with a long timeout: %v", begun, err)
		}
		server.Close()
	}
}

func TestAManagerThatGivesNoTokenIsNotJudged(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		status, _ := strconv.Atoi(r.FormValue("status"))
		w.WriteHeader(status)
		fmt.Fprint(w, "<h1>Log in</h1>")
	}))
	defer server.Close()
	url := server.URL + "/{account}?key=hidden&status="
	for o, want := range map[Other]string{
		{URL: url + "401"}:                    "401 Unauthorized",
		{URL: url + "302"}:                    "302 Found",
		{URL: url + "200"}:                    "no access token",
		{Command: "true hidden"}:              "no access token",
		{Command: "./my folder/token hidden"}: "./my",
		{Command: "echo " + strict.AccessTokenPrefix + strings.Repeat("A", strict.AccessTokenLen)}: "does not accept",
	} {
		o.Prepare = "true"
		other, err := o.Strategy()
		if err != nil {
			t.Fatal(err)
		}
		report, err := Run(t.Context(), Config{Strategies: []Strategy{other}, Scenarios: []Scenario{valid()}})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hidden") || len(report.Tables) != 0 {
			t.Errorf("%+v: %v, want %q; %+v", o, err, want, report.Tables)
		}
	}
}

func TestStuckAccountsShowInThePlot(t *testing.T) {
	for want, r := range map[string]Result{">100<": {Stuck: 10}, ">80<": {Stuck: 5, GrantsLost: 3}, "lost or stuck": {Stuck: 1}, "lost, in": {GrantsLost: 1}} {
		r.Accounts, r.ProviderRequests = 10, 1
		dir := t.TempDir()
		if _, err := (&Report{Tables: []Table{{Results: []Result{r}}}}).WritePlots(dir); err != nil {
			t.Fatal(err)
		}
		if text, err := os.ReadFile(filepath.Join(dir, "grants-lost.svg")); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%+v: %v, the plot lacks %q", r, err, want)
		}
	}
}
