package cli

import (
	"testing"

	"github.com/grantd/grantd/internal/cli/command"
)

func TestEditChangesOnlyWhatItNames(t *testing.T) {
	p := newPipeline(t)
	p.consent()
	const show = "accounts show demo/bob --json"
	p.run("accounts edit demo/bob", command.ExitUsage, "give --name")
	p.run("accounts edit demo/bob --name Sales", command.ExitDone)
	p.run("accounts edit demo/bob --label plan:gold", command.ExitDone)
	p.run(show, command.ExitDone, "Sales", "gold")

	p.run("accounts edit demo/bob --name Support", command.ExitDone)
	p.run(show, command.ExitDone, "Support", "gold")
}
