package cli

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/tests/support/nango"
	"github.com/grantd/grantd/wire"
)

// nangoScene is a real node and a Nango from which it imports.
type nangoScene struct {
	nango     *nango.Server
	grantd    *client.Client
	addr, key string
}

func startNangoScene(t *testing.T, connections ...nango.Connection) *nangoScene {
	t.Helper()
	d := startDev(t, t.TempDir())
	t.Cleanup(d.stop)
	addr, _ := d.addresses()
	c, err := client.New("http://"+addr, wire.Secret(d.key), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return &nangoScene{nango: nango.Start(t, connections...), grantd: c, addr: "http://" + addr, key: d.key}
}

func (s *nangoScene) run(args ...string) clitest.Result {
	return grantd.Run([]string{envvar.Addr + "=" + s.addr, envvar.Key + "=" + s.key, envvar.NangoKey + "=" + nango.Key}, "", args...)
}

func (s *nangoScene) importAll(flags ...string) clitest.Result {
	return s.run(append([]string{"import", "--from-nango", s.nango.URL}, flags...)...)
}

func nangoConnection(integration, provider, id string, credentials, settings map[string]any) nango.Connection {
	return nango.Connection{
		"provider_config_key": integration, "provider": provider, "connection_id": id,
		"credentials": credentials, "connection_config": settings, "tags": map[string]string{"organization_id": "acme"},
	}
}

func TestImportFromNango(t *testing.T) {
	grant := func(name string) map[string]any {
		return map[string]any{"type": "OAUTH2", "access_token": "at-" + name, "refresh_token": "rt-" + name, "expires_at": time.Now().Add(24 * time.Hour).Format(time.RFC3339)}
	}
	key := map[string]any{"type": "API_KEY", "apiKey": "key-0123456789"}
	ofOther := grant("other")
	ofOther["config_override"] = map[string]string{"client_id": "their-own"}
	all := []nango.Connection{
		nangoConnection("Our CRM", "salesforce-sandbox", "ada", grant("1"), map[string]any{"instance_url": "https://acme--uat.sandbox.my.salesforce.com"}),
		nangoConnection("mail", "outlook", "ada", grant("2"), nil),
		nangoConnection("mail", "outlook", "other-client", ofOther, nil),
		nangoConnection("mail", "outlook", "own-setting", grant("3"), map[string]any{"shard": "7"}),
		nangoConnection("mail", "outlook", "exhausted", map[string]any{"type": "exhausted"}, nil),
		nangoConnection("mail", "outlook", "damaged", map[string]any{"type": "damaged"}, nil),
		nangoConnection("mail", "outlook", "a#b", grant("4"), nil),
		nangoConnection("mail", "outlook", "..", grant("5"), nil),
		nangoConnection("mail", "outlook", "tba", map[string]any{"type": "TBA"}, nil),
		nangoConnection("desk", "freshdesk", "desk", map[string]any{"type": "BASIC", "username": "fd-0123456789", "password": "X"}, map[string]any{"subdomain": "acme"}),
		nangoConnection("sendgrid", "sendgrid", "sendgrid", key, nil),
		nangoConnection("shared", "github", "shared", grant("6"), nil),
		nangoConnection("unknown", "unknown-here", "unknown", key, nil),
		nangoConnection("vanished", "github", "vanished", grant("7"), nil),
	}
	slices.Reverse(all) // Nango lists the newest first
	s := startNangoScene(t, all...)
	for integration, id := range map[string]string{"Our CRM": "client-1", "mail": "client-2", "shared": ""} {
		s.nango.Integrations[integration]["credentials"] = map[string]any{"type": "OAUTH2", "client_id": id, "client_secret": id, "scopes": "offline_access"}
	}
	delete(s.nango.Integrations, "vanished")

	s.nango.Syncs["mail"] = []string{"PAUSED", "SUCCESS"}
	if got := s.importAll("--create-integrations"); got.Code != command.ExitFailed || !strings.Contains(got.Stderr, "nothing was imported") || len(s.nango.Fetched()) > 0 {
		t.Errorf("while syncs run: exit %d, %s", got.Code, got.Stderr)
	}
	s.nango.Syncs = nil
	if got := s.importAll("--create-integrations", "--dry-run", "--integration", "Our CRM"); got.Code != command.ExitDone || !strings.Contains(got.Stdout, "would be created first") {
		t.Errorf("dry run: exit %d, %s%s", got.Code, got.Stdout, got.Stderr)
	}
	rejects := filepath.Join(t.TempDir(), "refused.json")
	got := s.importAll("--create-integrations", "--errors", rejects)
	clitest.Golden(t, "import-nango", got.Stdout)
	for _, want := range []string{"Created the integration Our-CRM for salesforce.", "shared uses Nango's own OAuth client", "no entry for Nango's provider unknown-here"} {
		if !strings.Contains(got.Stderr, want) {
			t.Errorf("no %q in\n%s", want, got.Stderr)
		}
	}
	if text, err := os.ReadFile(rejects); err != nil || !strings.Contains(string(text), `"connection_config.shard":"7"`) {
		t.Errorf("rejects: %s, %v", text, err)
	}
	if a, err := s.grantd.Account(t.Context(), "acme/ada-Our-CRM"); err != nil || a.Variables["domain"] != "test.salesforce.com" {
		t.Errorf("the sandbox has the variables %v, %v", a.Variables, err)
	}
	if token, err := s.grantd.Token(t.Context(), "acme/desk", 0); err != nil || token.APIKey != "fd-0123456789" {
		t.Errorf("Freshdesk's key was not stored: %v", err)
	}

	s.importAll("--integration", "mail", "--map", "facts.shard=connection_config.shard")
	if a, err := s.grantd.Account(t.Context(), "acme/own-setting"); err != nil || a.Facts["shard"] != "7" {
		t.Errorf("with --map, the facts are %v, %v", a.Facts, err)
	}
	for want, args := range map[string][]string{
		"go with --from-nango":                                  {"import", "--file", "-", "--nango-ignore", "shard"},
		"there is no such column; there are: ":                  {"import", "--from-nango", s.nango.URL, "--map", "tenant=absent"},
		"Nango does not accept the key: The API key is unknown": {"import", "--from-nango", s.nango.URL, "--nango-key-file", keyFile(t, "another")},
	} {
		if got := s.run(args...); got.Code == command.ExitDone || !strings.Contains(got.Stderr, want) {
			t.Errorf("%q: exit %d, stderr %q", args, got.Code, got.Stderr)
		}
	}
}

// The provider revokes a grant whose spent refresh token is sent again. Its access tokens expire soon
// enough for Nango to refresh them at every request, and late enough for grantd to wait.
func TestMovingFromNangoEndsNoGrant(t *testing.T) {
	provider, err := strict.New(strict.Options{AccessTTL: 14 * time.Minute})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(provider.Close)
	web := httptest.NewServer(provider.Handler())
	t.Cleanup(web.Close)
	var connections []nango.Connection
	grants := map[string]string{}
	for _, id := range []string{"ada", "bob"} {
		tokens, err := provider.NewGrant("demo-basic", id, nil)
		if err != nil {
			t.Fatal(err)
		}
		grants[id] = tokens.Grant
		connections = append(connections, nangoConnection("crm", "hubspot", id, map[string]any{
			"type": "OAUTH2", "access_token": tokens.AccessToken.Reveal(), "refresh_token": tokens.RefreshToken.Reveal(), "expires_at": time.Now().Format(time.RFC3339),
		}, nil))
	}
	s := startNangoScene(t, connections...)
	s.nango.ProviderURL = web.URL
	s.nango.Integrations["crm"]["credentials"] = map[string]any{"type": "OAUTH2", "client_id": "demo-basic", "client_secret": "demo-basic-secret"}
	if _, err := s.grantd.PutIntegration(t.Context(), "crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: map[string]json.RawMessage{"token_url": []byte(`"` + web.URL + `/token"`)},
	}); err != nil {
		t.Fatal(err)
	}
	refresh := func(account string) {
		t.Helper()
		if _, err := s.grantd.Refresh(t.Context(), account, nil); err != nil {
			t.Fatalf("refresh of %s: %v", account, err)
		}
	}
	expectFetched := func(want int, flags ...string) string {
		t.Helper()
		got := s.importAll(flags...)
		if fetched := s.nango.Fetched(); len(fetched) != want {
			t.Fatalf("%q fetched %q, want %d connections\n%s%s", flags, fetched, want, got.Stdout, got.Stderr)
		}
		return got.Stdout + got.Stderr
	}

	expectFetched(2, "--observed")
	expectFetched(2, "--observed")
	for _, account := range []string{"acme/ada", "acme/bob"} {
		if _, err := s.grantd.Adopt(t.Context(), account, true); err != nil {
			t.Fatal(err)
		}
		refresh(account)
	}
	for _, flags := range [][]string{nil, {"--dry-run"}, {"--observed"}, {"--retry-dead"}, {"--map", "tenant=provider"}} {
		if said := expectFetched(0, flags...); !strings.Contains(said, "2 skipped") {
			t.Errorf("%q: %s", flags, said)
		}
	}
	admin := s.key
	for _, scope := range []wire.NewKey{{Tenant: "globex"}, {Tenant: wire.All, Integrations: []string{"demo"}}} {
		scope.Name, scope.Permissions = "limited", []string{wire.PermAdmin}
		key, err := s.grantd.CreateKey(t.Context(), scope)
		if err != nil {
			t.Fatal(err)
		}
		s.key = key.Secret.Reveal()
		if said := expectFetched(0, "--dry-run", "--create-integrations"); !strings.Contains(said, "2 refused") {
			t.Errorf("a key that does not see the accounts: %s", said)
		}
	}
	s.key = admin

	// The command warns against deleting a connection, and advises to delete the integration.
	if said := expectFetched(0); !strings.Contains(said, "delete each integration") || !strings.Contains(said, "Do not delete single connections") {
		t.Errorf("the advice is missing: %s", said)
	}
	for _, path := range []string{"/connections/bob?provider_config_key=crm", "/integrations/crm"} {
		req, _ := http.NewRequest(http.MethodDelete, s.nango.URL+path, nil)
		req.Header.Set("Authorization", "Bearer "+nango.Key)
		res, err := s.nango.Client().Do(req)
		if err != nil || res.StatusCode != http.StatusOK {
			t.Fatalf("DELETE %s: %v, %v", path, res, err)
		}
		res.Body.Close()
	}
	if provider.GrantAlive(grants["bob"]) {
		t.Error("deleting a connection has not revoked its grant")
	}
	refresh("acme/ada")
	if violations := provider.Judge(); len(violations) > 0 {
		t.Errorf("the provider reports %v", violations)
	}

	s.nango = nango.Start(t, connections[0])
	if _, err := s.grantd.HandBack(t.Context(), "acme/ada"); err != nil {
		t.Fatal(err)
	}
	expectFetched(0, "--observed")
}

func keyFile(t *testing.T, key string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(path, []byte(key+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
