package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"filippo.io/age"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/wire"
)

// refusedWorld is a real node whose account acme/a was refused.
type refusedWorld struct {
	t        *testing.T
	environ  []string
	status   atomic.Int32 // of the provider's answers
	requests atomic.Int32
}

func newRefusedWorld(t *testing.T) *refusedWorld {
	w := &refusedWorld{t: t}
	w.status.Store(http.StatusBadRequest)
	provider := httptest.NewServer(http.HandlerFunc(func(to http.ResponseWriter, _ *http.Request) {
		w.requests.Add(1)
		status := int(w.status.Load())
		to.WriteHeader(status)
		_, _ = io.WriteString(to, map[int]string{
			http.StatusOK:         `{"access_token":"the-access-token","token_type":"Bearer","expires_in":3600}`,
			http.StatusBadRequest: `{"error":"invalid_grant"}`,
		}[status])
	}))
	t.Cleanup(provider.Close)
	d := startDev(t, t.TempDir())
	t.Cleanup(func() { d.stop() })
	addr, _ := d.addresses()
	w.environ = []string{envvar.Key + "=" + d.key, envvar.Addr + "=" + addr}
	c, err := client.New("http://"+addr, wire.Secret(d.key), client.Options{})
	w.must(err)
	_, err = c.PutIntegration(t.Context(), "crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "client", ClientSecret: "client-secret",
		Settings: map[string]json.RawMessage{"token_url": wire.AppendString(nil, provider.URL)},
	})
	w.must(err)
	_, err = c.CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: "a", Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "the-refused-token"}})
	w.must(err)
	w.grantd(command.ExitFailed, "grantd retry", "refresh", "acme/a")
	return w
}

func (w *refusedWorld) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *refusedWorld) grantd(want int, says string, args ...string) {
	w.t.Helper()
	if got := grantd.Run(w.environ, "", args...); got.Code != want || !strings.Contains(got.Stdout+got.Stderr, says) {
		w.t.Errorf("%s: exit %d, %s%s", args, got.Code, got.Stdout, got.Stderr)
	}
}

func TestRetryCountsFirstAndReportsEachResult(t *testing.T) {
	t.Parallel()
	w := newRefusedWorld(t)
	w.grantd(command.ExitUsage, "name one account", "retry")
	w.grantd(command.ExitFailed, "integration cmr", "retry", "--integration", "cmr")
	w.grantd(command.ExitFailed, "No integration has this incident", "retry", "--incident", "other")
	w.grantd(command.ExitUsage, "Try 1 account again?", "retry", "--integration", "crm")
	w.grantd(command.ExitDone, "1 account can be tried", "retry", "--integration", "crm", "--since", "1h", "--dry-run")
	w.grantd(command.ExitDone, "0 accounts can be tried", "retry", "--integration", "crm", "--since", "now")
	w.grantd(command.ExitFailed, "0 active, 1 still refused", "retry", "acme/a")
	if n := w.requests.Load(); n != 2 {
		t.Errorf("the provider has got %d requests, want the first one and one retry", n)
	}
	w.status.Store(http.StatusServiceUnavailable)
	w.grantd(command.ExitFailed, "1 still pending", "retry", "acme/a", "--wait", "1s")
	w.status.Store(http.StatusOK)
	w.grantd(command.ExitDone, "1 active", "retry", "acme/a")
	w.grantd(command.ExitDone, "0 accounts can be tried", "retry", "--integration", "crm", "--yes")
}

func TestHandBackGivesAwayNoTokenThatARetryCanPresent(t *testing.T) {
	w := newRefusedWorld(t)
	table, sealed := filepath.Join(t.TempDir(), "tokens.csv"), filepath.Join(t.TempDir(), "tokens.age")
	w.grantd(command.ExitDone, "run grantd retry", "accounts", "hand-back", "--integration", "crm", "--yes", "--plain", table)
	if text, err := os.ReadFile(table); err != nil || strings.Contains(string(text), "the-refused-token") {
		t.Errorf("the table has %q: %v", text, err)
	}
	w.grantd(command.ExitDone, "1 account can be tried", "retry", "acme/a", "--dry-run")

	key, err := age.GenerateX25519Identity()
	w.must(err)
	w.grantd(command.ExitDone, "1 account in needs_reauth, such as acme/a", "accounts", "hand-back", "--integration", "crm", "--dry-run", "--to", key.Recipient().String(), sealed)
	w.grantd(command.ExitDone, "has 1 account, 1 of them in needs_reauth", "accounts", "hand-back", "--integration", "crm", "--yes", "--to", key.Recipient().String(), sealed)
	file, err := os.ReadFile(sealed)
	w.must(err)
	opened, err := age.Decrypt(strings.NewReader(string(file)), key)
	w.must(err)
	if text, err := io.ReadAll(opened); err != nil || !strings.Contains(string(text), "the-refused-token") {
		t.Errorf("the sealed file lacks the token: %v", err)
	}
	w.grantd(command.ExitFailed, "another system refreshes the account", "retry", "acme/a")
}
