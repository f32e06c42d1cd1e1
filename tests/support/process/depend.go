package process

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// DependsOn makes the cached result of the running test depend on every file at or below the paths.
// go test sees which files the test itself read, but not what programs read that the
// test built or ran.
func DependsOn(paths ...string) (err error) {
	for _, path := range paths {
		err = errors.Join(err, statTree(path))
	}
	return err
}

func statTree(dir string) error {
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		passed := d.Name() == ".git" || d.Name() == "node_modules" || d.Name() == "bin"
		switch {
		case d.IsDir() && passed:
			return fs.SkipDir
		case d.IsDir() || passed: // it may be a link to a target that does not exist yet
			return nil
		}
		_, err = os.Stat(path)
		return err
	})
}

// DependsOnSources is like [DependsOn] for the files that the program pkg of the module in a folder
// is built from. flags are those of go build.
func DependsOnSources(folder, pkg string, flags ...string) error {
	paths, err := sources(folder, pkg, flags)
	for _, path := range paths {
		_, _ = os.Stat(path) // go test also records that a file is missing
	}
	return err
}

// sources lists the files of a program, and their folders, whose times change when a file is added.
// go.mod and go.sum stand for the modules that are downloaded.
func sources(folder, pkg string, flags []string) (paths []string, err error) {
	out, err := goCommand(folder, slices.Concat([]string{"list", "-deps", "-json=Dir,Module,GoFiles,CgoFiles,SFiles,IgnoredGoFiles,EmbedFiles"}, flags, []string{pkg})...)
	if err != nil {
		return nil, err
	}
	for list := json.NewDecoder(strings.NewReader(out)); list.More(); {
		var p struct {
			Dir    string
			Module struct{ Dir, Sum string }

			GoFiles, CgoFiles, SFiles, IgnoredGoFiles, EmbedFiles []string
		}
		if err := list.Decode(&p); err != nil {
			return nil, err
		}
		if p.Module.Dir == "" || p.Module.Sum != "" { // it is in the standard library, or was downloaded
			continue
		}
		paths = append(paths, p.Dir, filepath.Join(p.Module.Dir, "go.mod"), filepath.Join(p.Module.Dir, "go.sum"))
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.SFiles, p.IgnoredGoFiles, p.EmbedFiles) {
			for ; name != "."; name = filepath.Dir(name) {
				paths = append(paths, filepath.Join(p.Dir, name))
			}
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths), nil
}
