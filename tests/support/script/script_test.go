package script

import (
	"os"
	"path/filepath"
	"testing"
)

type recorder struct {
	testing.TB
	failed bool
}

func (r *recorder) Errorf(string, ...any) { r.failed = true }

func TestOnlyACorrectLinePasses(t *testing.T) {
	echo := func(s *Step) string {
		s.Word()
		return s.Option("say", "")
	}
	for line, passes := range map[string]bool{
		"step say=a => a # a comment":            true,
		"step{1..2} say={1..2} => 1 | 2 | 1 | 2": true,
		"step{1..3} say=a => a ×3":               true,
		"step{1..3} say=a => a":                  false,
		"step say=a => b":                        false,
		"step say=a":                             false,
		"step => a":                              false,
		"step misspelt":                          false,
	} {
		path := filepath.Join(t.TempDir(), "script.txt")
		if err := os.WriteFile(path, []byte(line), 0o600); err != nil {
			t.Fatal(err)
		}
		r := &recorder{TB: t}
		runFile(r, path, echo)
		if r.failed == passes {
			t.Errorf("%q: failed: %v", line, r.failed)
		}
	}
}
