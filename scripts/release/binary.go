package main

import (
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

// program is grantd for one platform.
type program struct {
	os, arch string
	path     string
	info     *buildinfo.BuildInfo
}

// build builds grantd for a platform, such as linux/amd64. Without cgo the program is static: it runs
// on any distribution, and without one.
func (r *release) build(platform string) (program, error) {
	system, arch, ok := strings.Cut(platform, "/")
	if !ok {
		return program{}, fmt.Errorf("write a platform as system/architecture")
	}
	p := program{os: system, arch: arch, path: filepath.Join(r.work, system+"-"+arch, "grantd")}
	fmt.Println("building for", platform)
	env := []string{"CGO_ENABLED=0", "GOFLAGS=-trimpath -gcflags=all=-dwarf=false", "GOOS=" + system, "GOARCH=" + arch}
	if _, err := output(env, "go", "build", "-buildvcs=true", "-ldflags=-s -w", "-o", p.path, "./cmd/grantd"); err != nil {
		return program{}, err
	}
	var err error
	p.info, err = buildinfo.ReadFile(p.path)
	return p, err
}

// take copies a program that is built for this machine.
func (r *release) take(path string) (program, error) {
	p := program{os: runtime.GOOS, arch: runtime.GOARCH, path: filepath.Join(r.work, "ready", "grantd")}
	content, err := os.ReadFile(path)
	if err != nil {
		return program{}, err
	}
	if err := errors.Join(write(p.path, string(content)), os.Chmod(p.path, 0o755)); err != nil { // people run it
		return program{}, err
	}
	if p.info, err = buildinfo.ReadFile(p.path); err != nil {
		return program{}, err
	}
	file, err := os.Stat(path)
	if err != nil {
		return program{}, err
	}
	r.at = file.ModTime() // unless the program knows its commit
	return p, nil
}

// describe checks the version of the program for this machine, learns the time from it, and has it write
// the manual pages and completions.
func (r *release) describe(p program) error {
	printed, err := output(nil, p.path, "version", "--json")
	if err != nil {
		return err
	}
	var built struct{ Version string }
	if err := json.Unmarshal([]byte(printed), &built); err != nil {
		return err
	}
	if built.Version != "v"+r.version {
		return fmt.Errorf("the program is %s, but VERSION has %s; run make version, and build the program again", built.Version, r.version)
	}
	for _, s := range p.info.Settings {
		if s.Key == "vcs.time" {
			if r.at, err = time.Parse(time.RFC3339, s.Value); err != nil {
				return err
			}
		}
	}
	if r.at.IsZero() {
		return errors.New("go build did not find the commit; run this in a clone made by git clone, not in a folder made by git worktree")
	}
	if _, err := output(nil, p.path, "man", filepath.Join(r.pages, "man")); err != nil {
		return err
	}
	for shell, name := range map[string]string{"bash": "grantd.bash", "zsh": "_grantd", "fish": "grantd.fish"} {
		script, err := output(nil, p.path, "completion", shell)
		if err != nil {
			return err
		}
		if err := write(filepath.Join(r.pages, "completions", name), script+"\n"); err != nil {
			return err
		}
	}
	return nil
}

// write writes a file that everybody may read, and makes its folder.
func write(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil { // files of a release
		return err
	}
	return os.WriteFile(path, []byte(text), 0o644)
}
