package launch

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/grantd/grantd/wire"
)

const adminKeyFile = "admin.key"

// Certs runs a subcommand of grantd certs on a folder. For example, "node" with the names of nodes issues their
// certificates, and creates the authority and the gossip key if they are missing.
func Certs(ctx context.Context, binary, dir, subcommand string, args ...string) error {
	cmd := exec.CommandContext(ctx, binary, append([]string{"certs", subcommand, "--dir", dir}, args...)...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("certificates: %w\n%s", err, out)
	}
	return nil
}

// WriteAdminKey writes the file admin.key in a folder.
func WriteAdminKey(dir string, key wire.Secret) error {
	return os.WriteFile(filepath.Join(dir, adminKeyFile), []byte(key.Reveal()+"\n"), 0o600)
}

// ReadAdminKey reads the file admin.key in a folder.
func ReadAdminKey(dir string) (wire.Secret, error) {
	text, err := os.ReadFile(filepath.Join(dir, adminKeyFile))
	return wire.Secret(strings.TrimSpace(string(text))), err
}
