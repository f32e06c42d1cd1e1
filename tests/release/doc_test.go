// Package release tests the files of a release by using them: packages are installed, the container image
// runs, install.sh downloads, and the Go command installs the module.
//
// The files are packed once, from a program that is built for the tests. With RELEASE=FOLDER, those in
// FOLDER are tested: make release check-release
package release

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"github.com/grantd/grantd/tests/support/process"
)

// files are those of the release.
var files struct {
	once sync.Once
	dir  string
	err  error
}

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m, goleak.Cleanup(func(code int) {
		if os.Getenv("RELEASE") == "" {
			_ = os.RemoveAll(filepath.Dir(files.dir))
		}
		os.Exit(code)
	}))
}

// folder returns the folder with the files of the release.
func folder(t *testing.T) string {
	t.Helper()
	files.once.Do(func() {
		if files.dir = os.Getenv("RELEASE"); files.dir == "" {
			files.dir, files.err = pack()
		}
	})
	must(t, files.err)
	return files.dir
}

// pack builds grantd from packages that other tests have compiled too, and packs it.
func pack() (string, error) {
	if err := process.DependsOn("../.."); err != nil {
		return "", err
	}
	work, err := os.MkdirTemp("", "grantd-release-")
	if err != nil {
		return "", err
	}
	dir, program, tool := filepath.Join(work, "dist"), filepath.Join(work, "grantd"), filepath.Join(work, "release")
	link := "-s -w"
	if cgo, _ := exec.Command("go", "env", "CGO_ENABLED").Output(); string(cgo) == "1\n" {
		link += " -linkmode external -extldflags -static" // a container has no libraries
	}
	if err := errors.Join(process.Build("../..", "./cmd/grantd", program, "-ldflags", link), process.Build("../../scripts/release", ".", tool)); err != nil {
		return dir, err
	}
	var sdks []string
	if canBuildTypeScript() {
		sdks = append(sdks, "typescript")
	}
	if canBuildPython() {
		sdks = append(sdks, "python")
	}
	cmd := exec.Command(tool, "-program", program, "-out", dir, "-sdks", strings.Join(sdks, ","))
	cmd.Dir = "../.."
	if out, err := cmd.CombinedOutput(); err != nil {
		return dir, fmt.Errorf("%s: %w\n%s", cmd, err, out)
	}
	return dir, nil
}

// file returns the path of the one file that matches a pattern, in which ARCH is the architecture of this
// machine as Go names it.
func file(t *testing.T, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(folder(t), strings.ReplaceAll(pattern, "ARCH", runtime.GOARCH)))
	if err != nil || len(found) != 1 {
		t.Fatalf("%s: %q, %v", pattern, found, err)
	}
	return found[0]
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// output runs a command that must succeed, and returns what it prints.
func output(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", strings.Join(cmd.Args, " "), err, out, &problems)
	}
	return strings.TrimSpace(string(out))
}
