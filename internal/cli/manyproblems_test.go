package cli

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/util/input/untrusted"
)

func TestAnInputWithManyMistakesGetsAShortAnswer(t *testing.T) {
	p := newPipeline(t)
	var file strings.Builder
	var names []string
	for i := range 500 {
		names = append(names, fmt.Sprintf("wrong%d", i))
		fmt.Fprintf(&file, "%s: 1\n", names[i])
	}
	path := clitest.WriteFile(t, filepath.Join(t.TempDir(), "wrong.yaml"), file.String())
	for what, said := range map[string]string{
		"a configuration": p.run("serve --check --config "+path, command.ExitFailed, "480 more problems"),
		"a file to apply": p.run("apply --dry-run -f "+path, command.ExitFailed, "480 more problems"),
		"a key's scope":   p.run("keys put bot --tenant acme --permissions proxy --integrations "+strings.Join(names, ","), command.ExitDone, "not checked (480 of 500)"),
	} {
		if lines := strings.Count(said, "\n"); lines > 2*untrusted.MaxProblems {
			t.Errorf("%s: the answer has %d lines", what, lines)
		}
	}
}
