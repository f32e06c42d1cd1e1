package cli

import (
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
)

// linkRows reads a file of links, by account.
func linkRows(t *testing.T, path string) map[string]string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	all, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil || len(all) == 0 {
		t.Fatalf("%s: %v in\n%s", path, err, text)
	}
	rows := make(map[string]string)
	for _, row := range all[1:] {
		rows[row[0]] = row[1]
	}
	return rows
}

// fleet is a real node with OAuth accounts.
type fleet struct {
	*devServer
	addr string
}

func startFleet(t *testing.T, accounts int) fleet {
	d := startDev(t, t.TempDir())
	t.Cleanup(d.stop)
	addr, _ := d.addresses()
	f := fleet{d, addr}
	f.connect(0, accounts)
	return f
}

// connect imports accounts fleet/from to fleet/to-1, as a migration or a customer's consent does.
func (f fleet) connect(from, to int) {
	f.t.Helper()
	for i := from; i < to; i++ {
		account := fmt.Sprintf(`{"tenant":"fleet","id":"%d","integration":"demo","credentials":{"type":"oauth2","access_token":"at-%[1]d","refresh_token":"rt-%[1]d","expires_at":"2100-01-01T00:00:00Z"}}`, i)
		if got := grantd.Run([]string{envvar.Key + "=" + f.key}, account, "import", "--addr", f.addr); got.Code != command.ExitDone {
			f.t.Fatalf("import: %+v", got)
		}
	}
}

// states returns the states of the accounts.
func (f fleet) states() map[string]int {
	f.t.Helper()
	got := f.try("accounts", "list", "--tenant", "fleet", "--json", "--addr", f.addr)
	states := make(map[string]int)
	for _, state := range []string{"active", "disconnected"} {
		states[state] = strings.Count(got.Stdout, `"state": "`+state+`"`) + strings.Count(got.Stdout, `"state":"`+state+`"`)
	}
	return states
}

// interruptedAt runs a command whose connection breaks at the nth link, and stops it there.
func (f fleet) interruptedAt(nth int32, args ...string) clitest.Result {
	f.t.Helper()
	ctx, cancel := context.WithCancel(f.t.Context())
	defer cancel()
	var links atomic.Int32
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: f.addr})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/links" && links.Add(1) >= nth {
			cancel()
			panic(http.ErrAbortHandler)
		}
		proxy.ServeHTTP(w, r)
	}))
	defer front.Close()
	var stdout, stderr bytes.Buffer
	code := grantd.RunIn(ctx, append(args, "--addr", front.URL), command.Env{
		Program: "grantd", Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr, Environ: []string{envvar.Key + "=" + f.key},
	})
	return clitest.Result{Code: code, Stdout: stdout.String(), Stderr: stderr.String()}
}

// TestAnInterruptedRevocationGoesOn with its links, and leaves alone the customers who connected
// again meanwhile. A command that has ended begins anew, but not by mistake.
func TestAnInterruptedRevocationGoesOn(t *testing.T) {
	t.Parallel()
	const accounts, back = 40, 6
	f := startFleet(t, accounts)
	links := filepath.Join(t.TempDir(), "links.csv")
	revoke := []string{"revoke", "--tenant", "fleet", "--integration", "demo", "--yes", "--reconnect", links}
	if got := f.interruptedAt(accounts/2, revoke...); got.Code == command.ExitDone {
		t.Fatalf("the interrupted command: %+v", got)
	}
	early := linkRows(t, links)
	if n := len(early); n == 0 || n >= accounts {
		t.Fatalf("%d links before the interruption", n)
	}
	f.connect(0, back)

	again := func(args ...string) clitest.Result {
		t.Helper()
		got := f.try(append(args, "--addr", f.addr)...)
		if got.Code != command.ExitDone {
			t.Fatalf("%v: %+v", args, got)
		}
		return got
	}
	// Other accounts are another revocation, which neither ends this one nor its links.
	again("revoke", "--tenant", "demo", "--yes", "--reconnect", links)
	if got := again(revoke...); !strings.Contains(got.Stderr, "--again") {
		t.Errorf("it does not say that it leaves accounts alone: %s", got.Stderr)
	}
	if s := f.states(); s["active"] != back {
		t.Errorf("%v, want %d active", s, back)
	}
	late := linkRows(t, links)
	for i := range accounts {
		name := fmt.Sprintf("fleet/%d", i)
		if link := late[name]; (link != "") != (i >= back) || early[name] != "" && i >= back && link != early[name] {
			t.Errorf("%s has the link %q, and had %q", name, link, early[name])
		}
	}
	if late["demo/ada"] == "" {
		t.Error("the link of another revocation is lost")
	}

	if got := again("revoke", "--tenant", "Fleet", "--yes"); !strings.Contains(got.Stderr, "no account is in the report") {
		t.Errorf("a tenant that is called otherwise: %+v", got)
	}
	if got := f.try(append(revoke, "--addr", f.addr)...); got.Code != command.ExitUsage || !strings.Contains(got.Stderr, "complete") || f.states()["active"] != back {
		t.Errorf("a command that has ended, and its file of links: %+v, %v", got, f.states())
	}
	again(append(revoke, "--again")...)
	if s := f.states(); s["active"] != 0 {
		t.Errorf("after the next leak: %v", s)
	}
}

// TestAgainRevokesWhatWasConnectedSince an interruption.
func TestAgainRevokesWhatWasConnectedSince(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 3)
	revoke := []string{"revoke", "--tenant", "fleet", "--yes", "--reconnect", filepath.Join(t.TempDir(), "links.csv")}
	f.interruptedAt(1, revoke...)
	f.connect(0, 3)
	if got := f.try(append(revoke, "--again", "--addr", f.addr)...); got.Code != command.ExitDone || f.states()["active"] != 0 {
		t.Errorf("%+v, %v", got, f.states())
	}
}
