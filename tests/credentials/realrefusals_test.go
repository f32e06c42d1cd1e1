package credentials

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/process"
	"github.com/grantd/grantd/tests/rig"
	"github.com/grantd/grantd/wire"
)

// These tests meet the refusals of real servers. They take minutes and need large programs, which
// conda-forge has, so only make soak runs them.

// realServer is a provider's program on loopback.
type realServer struct {
	t    *testing.T
	base string
	// admin is the bearer token with which the test changes what the server accepts.
	admin string
}

// startRealServer runs a program until the test ends. ADDR in its arguments stands for a free address.
func startRealServer(t *testing.T, admin, health, program string, args ...string) *realServer {
	t.Helper()
	if os.Getenv("REAL_SERVERS") == "" {
		t.Skip("make soak runs this test")
	}
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("%s is not installed; conda-forge has it", program)
	}
	addr := process.FreeAddr(t)
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], "ADDR", addr)
	}
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = t.TempDir()
	cmd.Env = append(os.Environ(), "HOME="+cmd.Dir)
	rig.MustDo(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // it is killed, so an error is expected
	s := &realServer{t: t, base: "http://" + addr, admin: admin}
	eventually(t, 2*time.Minute, program+" answers", func() bool {
		res, err := http.Get(s.base + health)
		return err == nil && res.Body.Close() == nil && res.StatusCode == http.StatusOK
	})
	return s
}

// eventually returns when a condition holds. It looks four times a second.
func eventually(t *testing.T, most time.Duration, what string, holds func() bool) {
	t.Helper()
	tick, end := time.NewTicker(time.Second/4), time.After(most)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-end:
			t.Fatalf("not within %v: %s", most, what)
		}
	}
}

// must sends an administrator's request, and decodes the answer into out unless that is nil.
func (s *realServer) must(method, path, body string, out any) {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.base+path, strings.NewReader(body))
	rig.MustDo(s.t, err)
	req.Header.Set("Authorization", "Bearer "+s.admin)
	req.Header.Set("Content-Type", "application/json")
	res, err := http.DefaultClient.Do(req)
	rig.MustDo(s.t, err)
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode >= http.StatusMultipleChoices {
		s.t.Fatalf("%s %s: HTTP %d %s %v", method, path, res.StatusCode, bytes.TrimSpace(answer), err)
	}
	if out != nil {
		rig.MustDo(s.t, json.Unmarshal(answer, out))
	}
}

// integrate makes the integration "real" from settings in which BASE stands for the server's address.
func (s *realServer) integrate(g *rig.Node, settings string) {
	g.Must(http.MethodPut, "/v1/integrations/real", json.RawMessage(strings.ReplaceAll(settings, "BASE", s.base)), nil)
}

func enterValues(g *rig.Node, id string, values map[string]wire.Secret) {
	g.T.Helper()
	g.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: id, Integration: "real", Credentials: wire.Credentials{Type: wire.TypeValues, Values: values}}, nil)
}

func proxies(g *rig.Node, id, path string) bool {
	return g.Call(g.T.Context(), http.MethodGet, "/v1/proxy/acme/"+id+path, nil, nil) == nil
}

func stateOf(g *rig.Node, id string) string {
	var a wire.Account
	g.Must(http.MethodGet, "/v1/accounts/acme/"+id, nil, &a)
	return a.State
}

// Meilisearch answers a deleted key exactly as it answers a key that lacks a right: 403 invalid_api_key.
func TestRealServerTellsADeletedKeyFromAMissingRight(t *testing.T) {
	const master = "the-master-key-of-the-test"
	s := startRealServer(t, master, "/health", "meilisearch", "--http-addr", "ADDR", "--master-key", master, "--no-analytics")
	g := rig.StartGrantd(t)
	s.integrate(g, `{"provider": "custom", "connect_by": "values", "inputs": [{"name": "api_key", "title": "Key"}], "api_base_url": "BASE",
		"facts_request": {"url": "BASE/version", "fields": {}}, "error_statuses": {"403": "terminal"}}`)
	var key struct{ Key string }
	for _, id := range []string{"limited", "deleted"} {
		s.must(http.MethodPost, "/keys", `{"actions": ["version"], "indexes": ["*"], "expiresAt": null}`, &key)
		if enterValues(g, id, map[string]wire.Secret{"api_key": wire.Secret(key.Key)}); !proxies(g, id, "/version") {
			t.Fatalf("the key %s does not work", id)
		}
	}
	s.must(http.MethodDelete, "/keys/"+key.Key, "", nil)
	if proxies(g, "deleted", "/version") {
		t.Fatal("the deleted key works")
	}
	eventually(t, 2*time.Minute, "the account with the deleted key needs its customer", func() bool {
		if proxies(g, "limited", "/stats") {
			t.Fatal("the limited key has the right to statistics")
		}
		return stateOf(g, "deleted") == "needs_reauth"
	})
	if !proxies(g, "limited", "/version") {
		t.Errorf("the account with the limited key is %s", stateOf(g, "limited"))
	}
}

// Vault refuses a destroyed secret with a bare 400, and locks the role after five such logins.
func TestRealServerDoesNotLockARoleWhoseSecretWasDestroyed(t *testing.T) {
	const root, role = "the-root-token", "/v1/auth/approle/role/app"
	s := startRealServer(t, root, "/v1/sys/health", "vault", "server", "-dev", "-dev-no-store-token", "-dev-root-token-id="+root, "-dev-listen-address=ADDR")
	g := rig.StartGrantd(t, "GRANTD_REFRESH_BACKOFF_MIN=1ms", "GRANTD_REFRESH_BACKOFF_MAX=100ms") // the usual pauses of hours pass in seconds
	s.integrate(g, `{"provider": "custom", "connect_by": "login", "token_url": "BASE/v1/auth/approle/login", "token_body_format": "json",
		"inputs": [{"name": "role_id", "title": "Role", "secret": false}, {"name": "secret_id", "title": "Secret"}],
		"token_params": {"role_id": "{role_id}", "secret_id": "{secret_id}"}, "access_token_field": "auth.client_token", "expires_in_field": "auth.lease_duration",
		"api_base_url": "BASE/v1"}`)
	s.must(http.MethodPost, "/v1/sys/auth/approle", `{"type": "approle"}`, nil)
	s.must(http.MethodPost, role, `{"token_ttl": "3s"}`, nil)
	s.must(http.MethodPost, role+"/role-id", `{"role_id": "the-role"}`, nil)
	connect := func(secret wire.Secret) {
		s.must(http.MethodPost, role+"/custom-secret-id", `{"secret_id": "`+secret.Reveal()+`"}`, nil)
		enterValues(g, "vault", map[string]wire.Secret{"role_id": "the-role", "secret_id": secret})
		eventually(t, 30*time.Second, "a login with "+secret.Reveal()+" works", func() bool { return proxies(g, "vault", "/auth/token/lookup-self") })
	}
	connect("the-first-secret")
	s.must(http.MethodPost, role+"/secret-id/destroy", `{"secret_id": "the-first-secret"}`, nil)
	calls := 0
	eventually(t, time.Minute, "the application has kept calling for a while", func() bool {
		proxies(g, "vault", "/auth/token/lookup-self")
		calls++
		return calls == 60
	})
	if state := stateOf(g, "vault"); state != "needs_reauth" {
		t.Errorf("the account is %s", state)
	}
	connect("the-second-secret")
}
