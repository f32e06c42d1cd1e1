// Command apidiff prints the incompatible changes between two versions of some packages, one on each line:
//
//	apidiff OLD-FOLDER NEW-FOLDER IMPORT-PATH...
//
// It is a module of its own, so that golang.org/x/exp/apidiff does not decide the versions of grantd's
// dependencies. Unlike the command of that library, it reads packages with the standard library's
// importer, which always understands the installed compiler.
package main

import (
	"errors"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/exp/apidiff"
)

func main() {
	if len(os.Args) < 4 {
		fmt.Fprintln(os.Stderr, "usage: apidiff OLD-FOLDER NEW-FOLDER IMPORT-PATH...")
		os.Exit(2)
	}
	if err := compare(os.Args[1], os.Args[2], os.Args[3:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func compare(oldFolder, newFolder string, paths []string) error {
	then, oldErr := load(oldFolder, paths)
	now, newErr := load(newFolder, paths)
	if err := errors.Join(oldErr, newErr); err != nil {
		return err
	}
	for i := range paths {
		for _, change := range apidiff.Changes(then[i], now[i]).Changes {
			if !change.Compatible {
				fmt.Printf("%s: %s\n", then[i].Name(), change.Message)
			}
		}
	}
	return nil
}

// load compiles packages of the module in a folder, and returns them in the order of their paths.
func load(folder string, paths []string) ([]*types.Package, error) {
	cmd := exec.Command("go", append([]string{"list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}"}, paths...)...)
	cmd.Dir, cmd.Stderr = folder, os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list in %s: %w", folder, err)
	}
	compiled := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		compiled[path] = file
	}
	from := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) { return os.Open(compiled[path]) })
	packages := make([]*types.Package, len(paths))
	for i, path := range paths {
		if packages[i], err = from.Import(path); err != nil {
			return nil, err
		}
	}
	return packages, nil
}
