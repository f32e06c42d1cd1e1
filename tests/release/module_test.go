package release

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/module"
	"golang.org/x/mod/zip"

	"github.com/grantd/grantd/tests/support/process"
)

const modulePath = "github.com/grantd/grantd"

// caller is a program that uses the Go client.
const caller = `package main

import "github.com/grantd/grantd/client"

func main() {
	if _, err := client.New("https://grants.example.com", "the-key", client.Options{}); err != nil {
		panic(err)
	}
}
`

// TestModuleFromAProxy installs grantd and uses its client as a Go module that a proxy serves. Compiling
// all of grantd again takes a minute, so that only the tests of a finished release do it.
func TestModuleFromAProxy(t *testing.T) {
	t.Parallel()
	process.Need(t, "git")
	at := time.Now().UTC().Truncate(time.Second)
	v := module.Version{Path: modulePath, Version: module.PseudoVersion("v1", "", at, "0123456789ab")}
	bin, work := t.TempDir(), t.TempDir()
	cache := goEnv(t, "GOMODCACHE") // the modules that grantd needs are there, and checked
	proxies := "file://" + publish(t, cache, v, at) + ",file://" + filepath.Join(cache, "cache", "download")
	env := append(os.Environ(), "GOPROXY="+proxies, "GOSUMDB=off", "GOFLAGS="+os.Getenv("GOFLAGS")+" -modcacherw", "GOBIN="+bin)
	run := func(name string, args ...string) string {
		t.Helper()
		cmd := exec.Command(name, args...)
		cmd.Dir, cmd.Env = work, env
		return output(t, cmd)
	}

	install := []string{"install", "-n", modulePath + "/cmd/grantd@" + v.Version}
	if os.Getenv("RELEASE") != "" {
		install = append(install[:1], install[2:]...)
	}
	run("go", install...)
	if os.Getenv("RELEASE") != "" {
		var got struct{ Version, Revision, Time string }
		must(t, json.Unmarshal([]byte(run(filepath.Join(bin, "grantd"), "version", "--json")), &got))
		if got.Version != "v"+version(t) || got.Revision != "0123456789ab" || got.Time != at.Format(time.RFC3339) {
			t.Errorf("grantd version: %+v", got)
		}
	}

	must(t, os.WriteFile(filepath.Join(work, "main.go"), []byte(caller), 0o600))
	run("go", "mod", "init", "example.com/caller")
	run("go", "get", modulePath+"/client@"+v.Version)
	run("go", "run", ".")
}

// publish writes the working tree as a module to the folder of a proxy. When the test ends, it removes
// what the Go command has unpacked in its cache.
func publish(t *testing.T, cache string, v module.Version, at time.Time) (proxy string) {
	t.Helper()
	proxy = t.TempDir()
	dir := filepath.Join(proxy, v.Path, "@v")
	must(t, os.MkdirAll(dir, 0o755))
	must(t, os.WriteFile(filepath.Join(dir, "list"), []byte(v.Version+"\n"), 0o600))
	write := func(ending string, content []byte) {
		t.Helper()
		must(t, os.WriteFile(filepath.Join(dir, v.Version+ending), content, 0o600))
	}
	mod, err := os.ReadFile("../../go.mod")
	must(t, err)
	write(".mod", mod)
	write(".info", fmt.Appendf(nil, `{"Version": %q, "Time": %q}`, v.Version, at.Format(time.RFC3339)))

	list := exec.Command("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	list.Dir = "../.."
	var all []zip.File
	for name := range strings.SplitSeq(strings.TrimRight(output(t, list), "\x00"), "\x00") {
		if _, err := os.Lstat(source(name).disk()); err == nil { // else it is deleted and not yet committed
			all = append(all, source(name))
		}
	}
	f, err := os.Create(filepath.Join(dir, v.Version+".zip"))
	must(t, err)
	must(t, zip.Create(f, v, all))
	must(t, f.Close())

	t.Cleanup(func() {
		must(t, os.RemoveAll(filepath.Join(cache, v.String())))
		left, err := filepath.Glob(filepath.Join(cache, "cache", "download", v.Path, "@v", v.Version+".*"))
		must(t, err)
		for _, name := range left {
			must(t, os.Remove(name))
		}
	})
	return proxy
}

func goEnv(t *testing.T, name string) string {
	t.Helper()
	return output(t, exec.Command("go", "env", name))
}

// source is the path of a file of grantd, from the root of the module.
type source string

func (s source) disk() string                 { return filepath.Join("../..", string(s)) }
func (s source) Path() string                 { return string(s) }
func (s source) Lstat() (os.FileInfo, error)  { return os.Lstat(s.disk()) }
func (s source) Open() (io.ReadCloser, error) { return os.Open(s.disk()) }
