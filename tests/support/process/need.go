package process

import (
	"fmt"
	"os"
	"os/exec"
	"testing"
)

// programsVariable says what a suite expects of programs other than Go. scripts/suites sets it to
// "none" for the suites of make test, and to "all" for the others. Without it, as in a plain
// go test, a test uses the programs that are installed, and is skipped if one is missing.
const programsVariable = "TEST_PROGRAMS"

// Need returns the path of the first of the programs that is installed. If none is, it calls
// [Missing]. scripts/setup lists the programs and installs them.
func Need(t testing.TB, programs ...string) string {
	t.Helper()
	NeedsMoreThanGo(t)
	for _, name := range programs {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	Missing(t, "%q: not installed; make deps installs it", programs)
	return ""
}

// NeedsMoreThanGo fails a test that is in a suite of make test, even on a machine that has all
// programs. [Need] calls it; a test that finds its programs in another way calls it itself.
func NeedsMoreThanGo(t testing.TB) {
	t.Helper()
	if os.Getenv(programsVariable) == "none" {
		t.Fatal("make test needs Go alone, but this test needs more; give it to another suite in scripts/suites/table.go")
	}
}

// Missing ends a test that lacks a program or a package. In a suite, the test fails, so that a
// green run has tested everything. In a plain go test, it is skipped.
func Missing(t testing.TB, format string, args ...any) {
	t.Helper()
	end := t.Skip
	if os.Getenv(programsVariable) != "" {
		end = t.Fatal
	}
	end(fmt.Sprintf(format, args...))
}
