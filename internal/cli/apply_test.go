package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/wire"
)

const appliedFile = `providers:
  ours: {name: Ours, token_url: "https://127.0.0.1:1/token"}
integrations:
  crm:
    provider: ours
    client_id: 12.50
    client_secret: {from_env: SECRET}
    client_key: generate:ES256
    display_name: App
webhooks:
  app: {tenant: acme, url: "http://127.0.0.1:1/h", enabled: no, secret: {from_env: GRANTD_WEBHOOK_SECRET}}
keys:
  worker: {tenant: "*", permissions: [tokens:read, admin], max_rate: 1000000, expires_at: 2099-01-02T00:00:00Z, key: {from_env: WORKER}}
`

// secretMark is part of every secret in these tests.
const secretMark = "q7Zp2Lx9"

// pipeline runs commands against a real node, and fails if one of them prints a secret.
type pipeline struct {
	t         *testing.T
	file      string
	variables map[string]string
}

func newPipeline(t *testing.T) *pipeline { return newPipelineIn(t, t.TempDir()) }

func newPipelineIn(t *testing.T, data string) *pipeline {
	d := startDev(t, data)
	t.Cleanup(d.stop)
	addr, _ := d.addresses()
	p := &pipeline{t: t, file: filepath.Join(t.TempDir(), "a.yaml"), variables: map[string]string{
		envvar.Addr: "http://" + addr, envvar.Key: d.key, envvar.APIKey: "key-0123456789", "SECRET": secretMark,
		"WORKER": secretMark + "9f86d081884c7d659a2feaa0c55ad015", envvar.WebhookSecret: "whsec_" + strings.Repeat(secretMark, 4),
	}}
	p.write(appliedFile)
	return p
}

func (p *pipeline) write(text string, replacements ...string) {
	if err := os.WriteFile(p.file, []byte(strings.NewReplacer(replacements...).Replace(text)), 0o600); err != nil {
		p.t.Fatal(err)
	}
}

func (p *pipeline) run(command string, code int, wants ...string) string {
	p.t.Helper()
	var environ []string
	for name, value := range p.variables {
		environ = append(environ, name+"="+value)
	}
	got := grantd.Run(environ, "", strings.Fields(strings.Replace(command, "FILE", p.file, 1))...)
	said := got.Stdout + got.Stderr
	if got.Code != code || strings.Contains(said, secretMark) || slices.ContainsFunc(wants, func(w string) bool { return !strings.Contains(said, w) }) {
		p.t.Errorf("%s: exit %d, %s\nwant %d, %q", command, got.Code, said, code, wants)
	}
	return said
}

func (p *pipeline) publicKey() string {
	res, err := http.Get(p.variables[envvar.Addr] + "/v1/integrations/crm/jwks.json")
	if err != nil || res.StatusCode != http.StatusOK {
		p.t.Fatal(res, err)
	}
	defer res.Body.Close()
	set, _ := io.ReadAll(res.Body)
	return string(set)
}

const checkDrift = "apply -f FILE --prune --dry-run --exit-code"

func TestApplyMakesTheNodeEqualToTheFiles(t *testing.T) {
	p := newPipeline(t)
	p.write(appliedFile, "display_name", "display_nam", "admin]", "root]")
	p.run("apply -f FILE", 1, "a.yaml:9: integrations/crm", "a.yaml:13: keys/worker")
	p.write("installation: staging\n" + appliedFile)
	p.run("apply -f FILE", 1, "has no name")
	p.run("installation rename production", 0)
	p.run("apply -f FILE", 1, "a.yaml:1: the file is for staging, but this installation is production")
	p.run("installation rename staging", 2, "Installation: production")
	p.run("installation rename staging --yes", 0)
	p.run(checkDrift+" --json", 3, `"12.50"`)
	p.run("apply -f FILE", 0, "4 to create")
	before := p.run("integrations show crm --json", 0)
	p.run("apply -f FILE", 0, "4 unchanged")
	p.run("integrations show crm --json", 0, before)

	generated := p.publicKey()
	p.variables["SECRET"] += "2"
	p.variables["WORKER"] += "2"
	p.variables[envvar.WebhookSecret] += secretMark
	p.write(appliedFile, "display_name: App", "")
	p.run("apply -f FILE", 0, `"App" -> (none)`, "client_secret: (new", "3 to update")
	if p.publicKey() != generated {
		t.Error("the client key was generated again")
	}
	p.run(checkDrift, 0)
	p.run("keys put worker --permissions proxy", 0)
	p.run(checkDrift, 3, `["proxy"] -> ["admin","tokens:read"]`)

	folder := t.TempDir()
	p.run("apply export "+folder, 0)
	p.run("apply export "+folder, 1, "exists")
	p.run("apply --dry-run --exit-code -f "+folder, 0, "5 unchanged")
}

func TestApplyPrunesOnlyWhatItManages(t *testing.T) {
	p := newPipeline(t)
	p.run("installation rename production", 0)
	p.run("apply -f FILE", 0)
	p.write("set: others\nkeys:")
	p.run(checkDrift, 0)
	p.write("keys:")
	p.run("apply -f FILE", 0, "keep keys/worker", "0 to delete")
	p.run("apply -f FILE --prune --key "+p.variables["WORKER"], 1, "lock out")
	p.run("keys delete worker --yes", 0, "Installation: production")
	p.run("keys put worker --tenant acme --permissions proxy", 0, "gk_worker_")
	p.run("apply -f FILE --prune", 0, "3 to delete")
	p.run("integrations show demo", 0)
	p.run("providers show ours", 1)
	p.write("keys: {worker: {tenant: acme, permissions: [proxy]}}")
	p.run("apply -f FILE", 0, "adopt keys/worker")
	p.write("keys:")
	p.run(checkDrift, 3, "1 to delete")
}

func TestApplyGuardsConnectedAccounts(t *testing.T) {
	p := newPipeline(t)
	p.write(appliedFile, "12.50", "first")
	p.run("apply -f FILE", 0)
	p.write(appliedFile)
	p.run("apply -f FILE", 0, "1 to update")
	p.run("import acme/crm --integration crm --type api_key", 0)
	for _, edit := range [][]string{{"12.50", "other"}, {"/token", "/other"}, {"display_name: App", "token_url: https://127.0.0.1:1/own"}, {"crm:", "renamed:"}} {
		p.write(appliedFile, edit...)
		p.run("apply -f FILE --prune", 1, "endangered accounts: 1", "nothing was changed")
	}
	p.write(appliedFile)
	p.run(checkDrift, 0)
	p.write(appliedFile, "App", "Product", "Ours", "Theirs")
	p.run("apply -f FILE", 0, "2 to update")
	p.write(appliedFile, "12.50", "other")
	p.run("apply -f FILE --endanger-accounts", 0, "Applied")
}

func TestCommandsConfirmAnotherClientForOAuthAccounts(t *testing.T) {
	p := newPipeline(t)
	p.write(appliedFile)
	p.run("apply -f FILE", 0)
	p.variables[envvar.AccessToken] = "the-access-token"
	p.run("import acme/crm --integration crm", 0)
	p.run("integrations put crm --client-id second", 2, "--yes")
	p.run(checkDrift, 0)
	p.run("integrations put crm --client-id second --yes", 0, "second")
	p.run("apply -f FILE --endanger-accounts", 0, "Applied")
	p.run(checkDrift, 0)
	p.write(appliedFile, "display_name: App", "endanger_accounts: true")
	p.run("apply -f FILE", 1, "each later run")
}

func TestImportNeedsNoSecretForAnAPIThatTakesNone(t *testing.T) {
	p := newPipeline(t)
	p.write(appliedFile)
	p.run("apply -f FILE", 0)
	p.run("integrations put open --provider custom --set connect_by=values --set api_credential=none --set api_base_url=https://open.example", 0)
	p.run("import acme/open --integration open", 0, "active")
	p.run("import acme/crm --integration crm", 2, "no token")
}

func TestApplyFinishesWhatWasInterrupted(t *testing.T) {
	p := newPipeline(t)
	node, _ := url.Parse(p.variables[envvar.Addr])
	var left atomic.Int64
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if left.Add(-1) < 0 {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		httputil.NewSingleHostReverseProxy(node).ServeHTTP(w, r)
	}))
	defer front.Close()
	for requests := range int64(10) { // Two make the plan, and each object needs two.
		left.Store(requests)
		p.write(appliedFile)
		p.run("apply -f FILE --addr "+front.URL, 1)
		p.run("apply -f FILE", 0)
		p.run(checkDrift, 0, "4 unchanged")
		p.write("keys:")
		p.run("apply -f FILE --prune", 0, "4 to delete")
	}
}

func TestGivenWebhookSecretIsNotPrintedAndOverlaps(t *testing.T) {
	p := newPipeline(t)
	p.run("webhooks put app --url http://127.0.0.1:1/h --disabled", 0)
	for _, step := range []struct {
		command, added string
		old            int
	}{{"put", "", 0}, {"put", "AAAA", 1}, {"put", "", 1}, {"rotate", "BBBB", 2}, {"put --overlap 0s", "", 0}} {
		p.variables[envvar.WebhookSecret] += step.added
		var w wire.Webhook
		if err := json.Unmarshal([]byte(p.run("webhooks "+step.command+" app --json", 0)), &w); err != nil || len(w.OldSecretsUntil) != step.old {
			t.Errorf("%+v: %v, %v", step, w.OldSecretsUntil, err)
		}
	}
}

func TestApplyCreatesNothingWithoutItsOptionalSecret(t *testing.T) {
	p := newPipeline(t)
	unset := []string{"{from_env: ", "{optional: true, from_env: NO_"}
	p.write(appliedFile, unset...)
	p.run("apply -f FILE", 1, "a.yaml:7: integrations/crm is new", "NO_SECRET", "NO_WORKER", "NO_"+envvar.WebhookSecret)
	p.write(appliedFile, "{from_env: ", "{optional: true, from_env: ")
	p.run("apply -f FILE", 0, "4 to create")
	p.write(appliedFile, unset...)
	p.run(checkDrift, 0)
}
