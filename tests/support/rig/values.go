package rig

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/internal/model"
)

func Rewrite(t *testing.T, path string, change func(string) string) {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(change(string(b))), 0o600); err != nil {
		t.Fatal(err)
	}
}

func MustDo(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func Secret(s string) model.Secret { return model.NewSecret(s) }

// TempFile writes a file in a folder of its own, and returns its path.
func TempFile(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	MustDo(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}
