package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/tests/support/httpbrowser"
)

// consent connects demo/bob with all scopes of the demo integration.
func (p *pipeline) consent() {
	_, link, _ := strings.Cut(p.run("link --tenant demo --integration demo --account bob", command.ExitDone), "http://")
	defer http.DefaultClient.CloseIdleConnections()
	if _, err := httpbrowser.New(nil).Open(p.t.Context(), "http://"+strings.Fields(link)[0]); err != nil {
		p.t.Fatal(err)
	}
}

func TestCommandsForNarrowTokens(t *testing.T) {
	p := newPipeline(t)
	p.consent()
	p.run("token demo/bob --scope api", command.ExitFailed, "narrow_by")
	p.run(`integrations put demo --set narrow_by=["scope"]`, command.ExitDone)
	full := p.run("token demo/bob", command.ExitDone)
	narrow := p.run("token demo/bob --scope api", command.ExitDone)
	next := p.run("token demo/bob --scope api --stale-generation 2", command.ExitDone)
	if narrow == full || next == full || next == narrow {
		t.Error("the tokens are not three different ones")
	}
	p.run("token demo/bob --scope admin", command.ExitFailed, "narrow_token_refused", "--scopes admin")
	for _, flags := range []string{"--scope=", "--resource=", "--repository=,", "--resource a --resource b"} {
		p.run("token demo/bob "+flags, command.ExitUsage)
	}

	p.variables[envvar.Key] = strings.TrimSpace(p.run("keys mint --tenant demo --permissions tokens:read --scope api", command.ExitDone))
	p.run("token demo/bob --json", command.ExitDone, `"narrowing"`)
	p.run("token demo/bob --scope profile", command.ExitFailed, "outside_policy")
}

func TestAKeyKeepsThePartsOfItsNarrowingThatAreNotNamed(t *testing.T) {
	p := newPipeline(t)
	p.run("keys create --tenant acme --permissions proxy --resource https://files.example", command.ExitDone)
	p.run("keys put job --tenant acme --permissions tokens:read --scope a,b --scope c --repository site", command.ExitDone)
	p.run("keys put job --name Job", command.ExitDone)
	p.run("keys put job --repository docs", command.ExitDone)
	p.run("keys list", command.ExitDone, "resource=https://files.example", "scope=a scope=b scope=c repository=docs\n")
}

func TestApplyDeclaresALimitedKey(t *testing.T) {
	const file = `keys:
  job: {tenant: acme, permissions: [tokens:read], key: {from_env: WORKER}, narrowing: LIMIT}
`
	p := newPipeline(t)
	p.write(file, "LIMIT", "{scopes: [contents:read], repositories: [2048]}")
	p.run("apply -f FILE", command.ExitDone, "narrowing")
	p.run(checkDrift, command.ExitDone)
	folder := t.TempDir()
	p.run("apply export "+folder, command.ExitDone)
	p.run("apply --dry-run --exit-code -f "+folder, command.ExitDone)
	p.run("keys put job --scope contents:write", command.ExitDone)
	p.run("apply -f FILE", command.ExitDone, "update", "narrowing")
	for _, limit := range []string{"{}", "null", "{scopes: [a], repository: [b]}", "{scopes: [a], repositories: []}"} {
		p.write(file, "LIMIT", limit)
		p.run("apply -f FILE", command.ExitFailed, "narrowing")
	}
	p.run("keys show job", command.ExitDone, "scope=contents:read repository=2048")
}
