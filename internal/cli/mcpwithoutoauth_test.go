package cli

import (
	"testing"

	"github.com/grantd/grantd/internal/cli/command"
)

func TestMCPServerWithoutOAuthIsDeclaredAndEdited(t *testing.T) {
	p := newPipeline(t)
	p.write("integrations:\n  wiki: {mcp_url: 'https://wiki.example/mcp', connect_by: values}\n")
	p.run("apply -f FILE", command.ExitDone, "create")
	p.run(checkDrift, command.ExitDone)
	folder := t.TempDir()
	p.run("apply export "+folder, command.ExitDone)
	p.run("apply --dry-run --exit-code -f "+folder, command.ExitDone)
	p.run("integrations put wiki --display-name App", command.ExitDone)
	p.run("integrations show wiki", command.ExitDone, "https://wiki.example/mcp")
}
