package sdk

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// python returns the command that runs Python in a folder of the checkout, with the packages that
// scripts/setup has installed. The test is skipped without them.
func python(t *testing.T, dir string, args ...string) *exec.Cmd {
	t.Helper()
	venv, err := filepath.Abs(filepath.Join(root, "bin", "python"))
	must(t, err)
	if _, err := os.Stat(filepath.Join(venv, "installed")); err != nil {
		process.Missing(t, "the Python packages are not installed; make deps installs them: %v", err)
	}
	cmd := exec.Command(filepath.Join(venv, "bin", "python"), args...)
	cmd.Dir = filepath.Join(root, dir)
	// A cache among the sources would make go test believe that they have changed.
	cache := filepath.Join(venv, "cache")
	cmd.Env = append(cmd.Environ(), "PYTHONPYCACHEPREFIX="+cache, "MYPY_CACHE_DIR="+filepath.Join(cache, "mypy"),
		"PYTEST_ADDOPTS=-q -p no:cacheprovider")
	return cmd
}

func TestPythonClient(t *testing.T) {
	t.Parallel()
	run(t, python(t, "client/python", "-m", "pytest"))
}

// TestPythonAdapterWithTheOldestGoogleAuth uses the packages of requirements-oldest.txt.
func TestPythonAdapterWithTheOldestGoogleAuth(t *testing.T) {
	t.Parallel()
	oldest, err := filepath.Abs(filepath.Join(root, "bin", "python-oldest"))
	must(t, err)
	if _, err := os.Stat(filepath.Join(oldest, "installed")); err != nil {
		process.Missing(t, "the oldest Python packages are not installed; make deps installs them: %v", err)
	}
	withOldest := func(args ...string) string {
		cmd := python(t, "client/python", args...)
		cmd.Env = append(cmd.Env, "PYTHONPATH="+oldest)
		return run(t, cmd)
	}
	if file := withOldest("-c", "import google.auth; print(google.auth.__file__)"); !strings.Contains(file, oldest) {
		t.Fatalf("Python imports %s", file)
	}
	withOldest("-m", "pytest", "tests/test_conformance.py", "tests/test_vendors.py", "-k", "google")
}

func TestPythonExample(t *testing.T) {
	t.Parallel()
	run(t, python(t, "client/examples/python", "-m", "pytest"))
}

func TestPythonExampleInABrowser(t *testing.T) {
	t.Parallel()
	exampleInABrowser(t, python(t, "client/examples/python", "app.py"))
}

func TestPythonModelsAreCurrent(t *testing.T) {
	t.Parallel()
	run(t, python(t, "client/python", "tools/generate.py", "--check"))
}

func TestPythonLinters(t *testing.T) {
	t.Parallel()
	run(t, python(t, ".", "-m", "ruff", "check"))
	run(t, python(t, ".", "-m", "ruff", "format", "--diff"))
	run(t, python(t, "client/python", "-m", "mypy"))
}
