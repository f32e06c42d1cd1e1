package main

import (
	"path/filepath"
	"testing"
)

func TestGeneratedFilesAreCurrent(t *testing.T) {
	const root = "../.."
	files, err := generate(root)
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range files {
		if !isCurrent(filepath.Join(root, name), content) {
			t.Errorf("%s is stale or was edited by hand; change its source, which contributing/extending.md names, and run: make generate", name)
		}
	}
}
