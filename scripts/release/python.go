package main

import (
	"os"
	"path/filepath"
	"strconv"
)

const (
	pythonSource = "client/python"
	// pythonProgram has the package's build backend. scripts/setup installs it.
	pythonProgram = "bin/python/bin/python"
	// buildDistributions calls the hooks of PEP 517 as pip does, but downloads nothing.
	buildDistributions = `import os, sys
from flit_core import buildapi
os.chdir(sys.argv[1])
buildapi.build_sdist(sys.argv[2])
buildapi.build_wheel(sys.argv[2])`
)

// python writes the wheel and the sdist of the Python client, from a copy of its sources that has the
// licence.
func (r *release) python() error {
	licence, err := os.ReadFile("LICENSE")
	if err != nil {
		return err
	}
	out, err := filepath.Abs(r.out)
	if err != nil {
		return err
	}
	dir := filepath.Join(r.work, "python")
	if err := os.CopyFS(dir, os.DirFS(pythonSource)); err != nil {
		return err
	}
	if err := write(filepath.Join(dir, "LICENSE"), string(licence)); err != nil {
		return err
	}
	env := []string{"SOURCE_DATE_EPOCH=" + strconv.FormatInt(r.at.Unix(), 10)}
	_, err = output(env, pythonProgram, "-B", "-c", buildDistributions, dir, out)
	return err
}
