package cli

import (
	"strings"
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

func TestAnEmptyNameRemovesTheName(t *testing.T) {
	p := newPipeline(t)
	p.consent()
	for _, tc := range []struct{ rename, show string }{
		{"accounts rename demo/bob", "accounts show demo/bob"},
		{"accounts edit demo/bob --name", "accounts show demo/bob"},
		{"tenants rename demo", "tenants list"},
		{"installation rename --yes", "installation"},
	} {
		p.run(tc.rename+" Sales", command.ExitDone)
		p.run(tc.show, command.ExitDone, "Sales")
		p.run(tc.rename+" \u200b", command.ExitDone) // This is empty once it is cleaned.
		if shown := p.run(tc.show, command.ExitDone); strings.Contains(shown, "Sales") {
			t.Errorf("%s has kept the name: %s", tc.rename, shown)
		}
	}
}
