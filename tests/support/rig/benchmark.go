package rig

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

// StartDev runs grantd dev and returns the addresses of the node and the demo provider.
func StartDev(b *testing.B) (node, provider string, key wire.Secret) {
	b.Helper()
	dir := b.TempDir()
	cmd := exec.Command(GrantdBinary(b), "dev", "--data", dir, "--listen", "127.0.0.1:0", "--demo-listen", "127.0.0.1:0")
	welcome := StartProgram(b, cmd, func(line string) (string, bool) {
		for _, label := range []string{"Dashboard", "Demo provider"} {
			if rest, ok := strings.CutPrefix(strings.TrimSpace(line), label); ok {
				address, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
				if label == "Dashboard" {
					node = strings.TrimSuffix(address, "/ui/")
				} else {
					provider = address
				}
			}
		}
		return "", strings.HasPrefix(line, "Ctrl-C")
	}, syscall.SIGTERM)
	admin, err := os.ReadFile(filepath.Join(dir, "admin.key"))
	if err != nil || node == "" || provider == "" {
		b.Fatalf("%v; its welcome:\n%s", err, welcome.Output())
	}
	return node, provider, wire.Secret(strings.TrimSpace(string(admin)))
}

// StartProgram runs a program until the benchmark ends. Then the program's standard input is closed,
// and it gets the signals in end.
func StartProgram(b *testing.B, cmd *exec.Cmd, ready func(line string) (string, bool), end ...os.Signal) *process.Process {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.Context(), StartTimeout)
	defer cancel()
	p, err := process.Start(ctx, cmd, ready)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := p.Stop(end...); err != nil {
			b.Errorf("%s did not end well: %v", cmd.Path, err)
		}
	})
	return p
}
