package cluster

import (
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/grantd/grantd/tests/released/history"
	"github.com/grantd/grantd/tests/support/process"
)

// buildingRelease keeps parallel tests from building the same release twice.
var buildingRelease sync.Mutex

// grantdOf builds a version of grantd into the folder bin of the repository, where the next run
// finds it. The version is named as in package history.
func grantdOf(t *testing.T, version, command string) string {
	t.Helper()
	process.NeedsMoreThanGo(t)
	binary, err := filepath.Abs(filepath.Join("../../bin", "grantd-"+version[:12]))
	must(t, err)
	buildingRelease.Lock()
	defer buildingRelease.Unlock()
	if _, err := os.Stat(binary); err == nil {
		return binary
	}
	must(t, os.MkdirAll(filepath.Dir(binary), 0o755))
	must(t, process.Build(history.Sources(t, "../..", version), command, binary+".new"))
	must(t, os.Rename(binary+".new", binary))
	return binary
}
