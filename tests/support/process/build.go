package process

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// GrantdBinary returns the path of the build of grantd that all suites share. It has failpoints,
// which do nothing unless a variable GRANTD_TEST_* asks for them.
func GrantdBinary(t testing.TB) string {
	t.Helper()
	return Binary(t, "./cmd/grantd", "-tags", "failpoints")
}

// binaries has a function for each build that [Binary] was asked for.
var binaries sync.Map

// Binary returns the path of a program of this checkout, such as "./scripts/certs", built with
// further flags of go build. All suites share the file in bin/tests, so tests must not change or remove it.
// The cached result of the running test depends on the program's sources. The test fails if the program recovers a panic.
func Binary(t testing.TB, pkg string, flags ...string) string {
	t.Helper()
	failOnPanic(t)
	once, _ := binaries.LoadOrStore(fmt.Sprint(pkg, flags), sync.OnceValues(func() (string, error) { return link(pkg, flags) }))
	path, err := once.(func() (string, error))()
	if err != nil {
		t.Fatal(err)
	}
	return path
}

func link(pkg string, flags []string) (string, error) {
	root, err := checkout()
	if err != nil {
		return "", err
	}
	// Suites that start together wait for one link.
	lock, err := os.Open(filepath.Join(root, pkg))
	if err != nil {
		return "", err
	}
	defer func() { _ = lock.Close() }()
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX); err != nil {
		return "", err
	}
	path := filepath.Join(root, "bin", "tests", "build"+strings.Join(flags, "-"), filepath.Base(pkg))
	return path, Build(root, pkg, path, flags...)
}

// copyIfChanged replaces a file atomically, because another suite may be running it.
const copyIfChanged = `sh -c 'cmp -s "$0" "$1" || { mkdir -p "${1%/*}" && cp "$0" "$1.new" && mv -f "$1.new" "$1"; }'`

// Build is like [Binary] for the program pkg of the module in any folder, and copies it to the file into.
//
// It takes seconds to link grantd. Go's cache keeps what go run links, unlike what go build
// links, so the tests of all packages share one link.
func Build(folder, pkg, into string, flags ...string) error {
	into, err := filepath.Abs(into)
	if err != nil {
		return err
	}
	if _, err := goCommand(folder, slices.Concat([]string{"run", "-exec", copyIfChanged}, flags, []string{pkg, into})...); err != nil {
		return err
	}
	return DependsOnSources(folder, pkg, flags...)
}

// PublicCopy returns a copy of a program that every user may run, until t ends. The checkout and
// t.TempDir may be closed to other users.
func PublicCopy(t testing.TB, program string) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "grantd-public-")
	if err == nil {
		t.Cleanup(func() { _ = os.RemoveAll(dir) })
		err = os.Chmod(dir, 0o755) // other users must enter it
	}
	if err != nil {
		t.Fatal(err)
	}
	// If this process wrote the file, a child of a parallel test could hold it open, and it could not be run.
	if out, err := exec.Command("install", program, dir).CombinedOutput(); err != nil {
		t.Fatalf("copy %s: %v\n%s", program, err, out)
	}
	return filepath.Join(dir, filepath.Base(program))
}

// goCommand runs the go command in a folder and returns what it prints.
func goCommand(folder string, args ...string) (string, error) {
	var problems strings.Builder
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Stderr = folder, &problems
	if slices.Contains(args, "-race") {
		cmd.Env = append(cmd.Environ(), "CGO_ENABLED=1")
	}
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", cmd, err, &problems)
	}
	return strings.TrimSpace(string(out)), nil
}
