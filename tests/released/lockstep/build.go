package lockstep

import (
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/tests/released/history"
	"github.com/grantd/grantd/tests/support/process"
)

const program = "./tests/released/lockstep/node"

// Checkout returns the node's program, built from this checkout.
func Checkout(t testing.TB) string { return process.Binary(t, program) }

// Release returns the node's program for a version of package history, from 1.3.0 on. The file lasts
// until the test ends.
func Release(t testing.TB, repository, version string) string {
	t.Helper()
	sources := history.Sources(t, repository, version)
	binary := filepath.Join(t.TempDir(), "node")
	must(t, process.Build(sources, program, binary))
	return binary
}
