package moving

import (
	"fmt"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
)

func TestATerminalShowsASampleOfALargeImport(t *testing.T) {
	for name, c := range map[string]struct {
		rows      int
		terminal  bool
		flags     []string
		wantLines int
		wantNote  string
	}{
		"a terminal":         {rows: 5000, terminal: true, wantLines: 1 + rowsOfAKind + 1, wantNote: "Not shown: 4996 more rows."},
		"few rows":           {rows: maxRowsOnTerminal, terminal: true, wantLines: 1 + maxRowsOnTerminal},
		"a script":           {rows: 100, wantLines: 1 + 100},
		"JSON on a terminal": {rows: 100, terminal: true, flags: []string{"--json"}, wantLines: 100},
	} {
		var table, stdout, stderr strings.Builder
		table.WriteString("tenant,refresh_token\n")
		for i := range c.rows - 1 {
			fmt.Fprintf(&table, "t%d,rt-%[1]d\n", i)
		}
		table.WriteString("bad,rt-last\n")
		args := append([]string{"import", "--file", "-", "--integration", "crm"}, c.flags...)
		code := grantd.RunIn(t.Context(), args, command.Env{
			Stdin: strings.NewReader(table.String()), Stdout: &stdout, Stderr: &stderr, StdoutTerminal: c.terminal,
			Environ: []string{envvar.Addr + "=" + grantd.NewFakeServer(t).URL, envvar.Key + "=" + clitest.Key},
		})
		if lines := strings.Count(stdout.String(), "\n"); code != command.ExitFailed || lines != c.wantLines || !strings.Contains(stdout.String(), "refused") {
			t.Errorf("%s: exit %d and %d lines, want %d with the refused row: %.500s", name, code, lines, c.wantLines, &stdout)
		}
		said := stderr.String()
		if !strings.Contains(said, c.wantNote) || c.wantNote == "" && strings.Contains(said, "Not shown") {
			t.Errorf("%s: stderr is %q, want the note %q", name, said, c.wantNote)
		}
		if want := fmt.Sprintf("%d created, 1 refused.", c.rows-1); !strings.Contains(said, want) {
			t.Errorf("%s: stderr is %q, want %q", name, said, want)
		}
	}
}
