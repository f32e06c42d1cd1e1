package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

const pythonEnvironment = "../../bin/python"

// canBuildPython reports whether make deps has installed what the Python package is built with.
func canBuildPython() bool {
	_, err := os.Stat(filepath.Join(pythonEnvironment, "installed"))
	return err == nil
}

// pythonCaller uses the installed package, and checks what type checkers and pytest look for.
const pythonCaller = `
from importlib import metadata, resources
from grantd.testing import DevNode

assert resources.files("grantd").joinpath("py.typed").is_file()
assert [entry.group for entry in metadata.distribution("grantd").entry_points] == ["pytest11"]
with DevNode("./grantd-program") as dev:
    print(dev.accepts(dev.connect("acme/crm").token().access_token.reveal()))
`

// TestPythonPackage installs the package outside the checkout in each way, and uses it with the
// program of the release and without any other package.
func TestPythonPackage(t *testing.T) {
	t.Parallel()
	process.Need(t, "git")
	if !canBuildPython() {
		process.Missing(t, "the Python packages are not installed; make deps installs them")
	}
	python, err := filepath.Abs(filepath.Join(pythonEnvironment, "bin", "python"))
	must(t, err)
	app := t.TempDir()
	output(t, exec.Command("tar", "-C", app, "-xzf", file(t, "grantd_*_linux_ARCH.tar.gz")))
	must(t, os.Rename(filepath.Join(app, "grantd"), filepath.Join(app, "grantd-program")))

	for name, source := range map[string]string{
		"wheel": file(t, "grantd-*-py3-none-any.whl"),
		"sdist": file(t, "grantd-[0-9]*.tar.gz"),
		"git":   "grantd @ git+file://localhost" + pythonRepository(t) + "#subdirectory=client/python",
	} {
		t.Run(name, func(t *testing.T) {
			packages := t.TempDir()
			cache := "PYTHONPYCACHEPREFIX=" + filepath.Join(python, "..", "..", "cache")
			install := exec.Command(python, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--no-cache-dir", "--no-compile", "--target", packages, source)
			install.Dir, install.Env = app, append(os.Environ(), cache)
			output(t, install)

			call := exec.Command(python, "-S", "-c", pythonCaller) // -S hides the environment's own packages
			call.Dir, call.Env = app, append(os.Environ(), cache, "PYTHONPATH="+packages)
			if got := output(t, call); got != "True" {
				t.Errorf("the caller printed %q", got)
			}
		})
	}
}

// pythonRepository returns a git repository with the package's sources as they are in the working tree.
func pythonRepository(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	must(t, os.CopyFS(filepath.Join(dir, "client", "python"), os.DirFS("../../client/python")))
	for _, args := range [][]string{
		{"init"}, {"add", "."},
		{"-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit", "-m", "sources"},
	} {
		cmd := exec.Command("git", args...)
		cmd.Dir = dir
		output(t, cmd)
	}
	return dir
}
