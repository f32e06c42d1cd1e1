package cli

import (
	"testing"

	"github.com/grantd/grantd/internal/cli/command"
)

func TestAPIToolsAreDeclaredAndSurviveAnEdit(t *testing.T) {
	const file = "keys:\n  bot: {tenant: acme, permissions: [proxy], key: {from_env: WORKER}, allow: [GET /**], api_tools: true}\n"
	p := newPipeline(t)
	p.write(file)
	p.run("apply -f FILE", command.ExitDone, "api_tools")
	p.run(checkDrift, command.ExitDone)
	p.run("keys put bot --max-rate 5", command.ExitDone)
	p.run("keys show bot", command.ExitDone, "GET /**, API tools")
	p.run("keys put bot --api-tools=false", command.ExitDone)
	p.run("apply -f FILE", command.ExitDone, "update", "api_tools")
}
