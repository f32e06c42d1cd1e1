package lockstep

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/tests/released/history"
	"github.com/grantd/grantd/tests/support/process"
)

const (
	folder  = "tests/released/lockstep"
	program = "./" + folder + "/node"
)

// Checkout returns the node's program, built from this checkout.
func Checkout(t testing.TB) string { return process.Binary(t, program) }

// Release returns the node's program for a version of package history. The file lasts until the test ends.
func Release(t testing.TB, repository, version string) string {
	t.Helper()
	sources := history.Sources(t, repository, version)
	if version == history.Release1_2 {
		backport(t, repository, sources)
	}
	binary := filepath.Join(t.TempDir(), "node")
	must(t, process.Build(sources, program, binary))
	return binary
}

// backport adds the program to release 1.2.0, which lacks it. That release builds the API of a simulated node in a test file.
func backport(t testing.TB, repository, sources string) {
	must(t, os.MkdirAll(filepath.Join(sources, program), 0o755))
	for from, to := range map[string]string{"protocol.go": "protocol.go", "serve.go": "serve.go", "testdata/node-1.2.0.go": "node/main.go"} {
		text, err := os.ReadFile(filepath.Join(repository, folder, from))
		must(t, err)
		must(t, os.WriteFile(filepath.Join(sources, folder, to), text, 0o644))
	}
	must(t, os.Rename(filepath.Join(sources, "internal/node/export_test.go"), filepath.Join(sources, "internal/node/fortests.go")))
}
