package authserver

import (
	"context"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// command returns the command that starts a server.
func command(t testing.TB, kind Kind) (*exec.Cmd, error) {
	t.Helper()
	servers, err := process.ServersDir()
	if err != nil {
		return nil, err
	}
	if err := process.DependsOn(servers); err != nil {
		return nil, err
	}
	if kind != OIDCProvider {
		cmd := exec.Command("go", "run", "./"+string(kind))
		cmd.Dir = filepath.Join(servers, "go")
		return cmd, nil
	}
	return process.Node(context.Background(), t, filepath.Join(servers, string(kind)), "server.mjs"), nil
}
