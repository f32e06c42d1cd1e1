package grants

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/tests/support/tokentable"
	"github.com/grantd/grantd/wire"
)

// grantBook is a provider that knows some grants. Each refresh token works once.
type grantBook struct {
	mu               sync.Mutex
	access, refresh  map[string]bool
	calls, refreshes int
	declines         bool // valid refresh tokens
}

func (b *grantBook) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	if r.URL.Path == "/me" {
		b.calls++
		if !b.access[strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")] {
			w.WriteHeader(http.StatusUnauthorized)
		}
		fmt.Fprint(w, `{}`)
		return
	}
	b.refreshes++
	token := r.PostFormValue("refresh_token")
	if !b.refresh[token] {
		http.Error(w, `{"error":"invalid_grant"}`, http.StatusBadRequest)
		return
	}
	if b.declines {
		http.Error(w, `{"error":"not_yet"}`, http.StatusBadRequest)
		return
	}
	delete(b.refresh, token)
	access, refresh := fmt.Sprintf("at-%d", b.refreshes), fmt.Sprintf("rt-%d", b.refreshes)
	b.access[access], b.refresh[refresh] = true, true
	fmt.Fprintf(w, `{"access_token":%q,"refresh_token":%q,"token_type":"Bearer","expires_in":86400}`, access, refresh)
}

func (b *grantBook) requests() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return fmt.Sprintf("%d refreshes, %d calls", b.refreshes, b.calls)
}

// newGrants returns five grants that can be refreshed, and that expire long after the test.
func newGrants(r *rand.Rand) (grants []tokentable.Grant) {
	for _, g := range tokentable.Grants(r, 100, time.Now().Add(24*time.Hour)) {
		if g.RefreshToken != "" && !strings.Contains(g.AccessToken+g.RefreshToken, "|") && len(grants) < 5 {
			grants = append(grants, g)
		}
	}
	return grants
}

// withGrantBook makes an integration whose provider knows these grants.
func withGrantBook(g *rig.Node, id string, grants []tokentable.Grant) *grantBook {
	b := &grantBook{access: map[string]bool{}, refresh: map[string]bool{}}
	for _, grant := range grants {
		b.access[grant.AccessToken], b.refresh[grant.RefreshToken] = true, true
	}
	server := httptest.NewServer(b)
	g.T.Cleanup(server.Close)
	g.Must(http.MethodPut, "/v1/integrations/"+id, map[string]any{
		"provider": wire.ProviderCustom, "client_id": "client", "client_secret": "secret", "token_url": server.URL + "/token", "api_base_url": server.URL,
	}, nil)
	return b
}

// importTable imports a file for an integration, and returns the result and the trial of each row.
func importTable(g *rig.Node, id string, file []byte, flags string) (rows, stderr string, status int) {
	g.T.Helper()
	path := filepath.Join(g.T.TempDir(), "tokens")
	rig.MustDo(g.T, os.WriteFile(path, file, 0o600))
	out, stderr, status := shell(g, "grantd import --json --integration "+id+" --file "+path+" "+flags)
	var all []string
	for line := range strings.Lines(out) {
		var row struct{ Result, Verified string }
		rig.MustDo(g.T, json.Unmarshal([]byte(line), &row))
		all = append(all, strings.TrimSuffix(row.Result+":"+row.Verified, ":"))
	}
	return strings.Join(all, " "), stderr, status
}

func TestAnImportProvesItself(t *testing.T) {
	t.Parallel()
	g, r := rig.StartGrantd(t), rand.New(rand.NewPCG(1, 2))
	for i, schema := range tokentable.Schemas {
		id, grants, form := fmt.Sprintf("table%d", i), newGrants(r), tokentable.Forms[i%len(tokentable.Forms)]
		book := withGrantBook(g, id, grants)
		rows, stderr, status := importTable(g, id, form.Write(schema.Table(id, grants)), strings.Join(schema.Flags(), " ")+" --verify 5")
		if rows != strings.TrimSpace(strings.Repeat("created:passed ", 5)) || status != 0 || book.requests() != "5 refreshes, 0 calls" {
			t.Errorf("%s, %s: %s with %s, and the exit status %d: %s", schema.Name, form.Name, rows, book.requests(), status, stderr)
		}
	}

	const rest = " created created created"
	schema := tokentable.Schemas[0]
	for i, c := range []struct {
		name, flags          string
		change               func(grants []tokentable.Grant)
		rows, requests, says string
		status               int
	}{
		{name: "only the first accounts are tried", flags: "--verify 2 --verify-path /me", rows: "created:passed created:passed" + rest, requests: "2 refreshes, 2 calls", says: "Verified at the provider: 2 accounts"},
		{
			name: "a wrong refresh token stops the import", flags: "--verify 3", change: func(g []tokentable.Grant) { g[1].RefreshToken = "cnQtMQ==" },
			rows: "created:passed created:failed", requests: "2 refreshes, 0 calls", says: "The other 3 of 5 rows were not imported", status: 1,
		},
		{name: "observed accounts are not refreshed", flags: "--observed --verify 2 --verify-path /me", rows: "created:passed created:passed" + rest, requests: "0 refreshes, 2 calls"},
		{
			name: "a wrong access token stops the import", flags: "--observed --verify 2 --verify-path /me", change: func(g []tokentable.Grant) { g[0].AccessToken = "YXQtMQ==" },
			rows: "created:failed", requests: "0 refreshes, 1 calls", says: "the API call has failed", status: 1,
		},
		{name: "no API call is known", flags: "--observed --verify 2", rows: "created:unknown created:unknown", requests: "0 refreshes, 0 calls", says: "with --verify-path", status: 1},
		{name: "a dry run sends nothing", flags: "--verify 2 --dry-run", rows: "created created" + rest, requests: "0 refreshes, 0 calls", says: "A dry run tries no account"},
		{
			name: "a dry run refuses a shared refresh token", flags: "--dry-run", change: func(g []tokentable.Grant) { g[1].RefreshToken = g[0].RefreshToken },
			rows: "created refused" + rest, requests: "0 refreshes, 0 calls", status: 1,
		},
		{
			name: "so does the real run", change: func(g []tokentable.Grant) { g[1].RefreshToken = g[0].RefreshToken },
			rows: "created refused" + rest, requests: "0 refreshes, 0 calls", status: 1,
		},
	} {
		id, grants := fmt.Sprintf("case%d", i), newGrants(r)
		book := withGrantBook(g, id, grants)
		if c.change != nil {
			c.change(grants)
		}
		rows, stderr, status := importTable(g, id, tokentable.Forms[0].Write(schema.Table(id, grants)), strings.Join(schema.Flags(), " ")+" "+c.flags)
		if rows != c.rows || status != c.status || book.requests() != c.requests || !strings.Contains(stderr, c.says) {
			t.Errorf("%s: %s with %s, and the exit status %d: %s", c.name, rows, book.requests(), status, stderr)
		}
	}
}

func TestAnImportIsVerifiedBeforeTheProviderAcceptsARefresh(t *testing.T) {
	t.Parallel()
	g, r := rig.StartGrantd(t), rand.New(rand.NewPCG(1, 2))
	schema := tokentable.Schemas[0]
	for _, c := range []struct {
		id, flags, want                     string
		noWindow, wrongAccess, wrongRefresh bool
	}{
		{id: "working", flags: "--verify-path /me", want: "passed"},
		{id: "no-path", want: "unknown"},
		{id: "no-window", flags: "--verify-path /me", noWindow: true, want: "failed"},
		{id: "wrong-access", flags: "--verify-path /me", wrongAccess: true, want: "failed"},
		{id: "wrong-refresh", flags: "--verify-path /me", wrongRefresh: true, want: "failed"},
	} {
		grants := newGrants(r)[:1]
		book := withGrantBook(g, c.id, grants)
		book.mu.Lock()
		book.declines = true
		book.access[grants[0].AccessToken] = !c.wrongAccess
		book.refresh[grants[0].RefreshToken] = !c.wrongRefresh
		book.mu.Unlock()
		if !c.noWindow {
			if _, stderr, status := shell(g, "grantd integrations put "+c.id+" --set refresh_window_seconds=30"); status != 0 {
				t.Fatal(stderr)
			}
		}
		file := tokentable.Forms[0].Write(schema.Table(c.id, grants))
		rows, stderr, status := importTable(g, c.id, file, strings.Join(schema.Flags(), " ")+" --verify 1 "+c.flags)
		if rows != "created:"+c.want || (status == 0) != (c.want == "passed") {
			t.Errorf("%s: %s, and the exit status %d: %s", c.id, rows, status, stderr)
		}
	}
}
