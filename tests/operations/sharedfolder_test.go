package operations

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// TestAVolumeWithoutPermissions: every file has mode 0777 there, as in SMB shares, Azure Files and
// folders of Windows.
func TestAVolumeWithoutPermissions(t *testing.T) {
	t.Parallel()
	bindfs := process.Need(t, "bindfs")
	if os.Getuid() != 0 {
		t.Skip("only root can mount")
	}
	dir := t.TempDir()
	from, volume := filepath.Join(dir, "from"), filepath.Join(dir, "volume")
	rig.MustDo(t, os.Mkdir(from, 0o700))
	rig.MustDo(t, os.Mkdir(volume, 0o700))
	if out, err := exec.Command(bindfs, "--perms=a+rwx", "--chmod-ignore", from, volume).CombinedOutput(); err != nil {
		t.Skipf("no file system can be mounted here: %v\n%s", err, out)
	}
	t.Cleanup(func() {
		if out, err := exec.Command("umount", volume).CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
	})
	g := rig.StartGrantd(t, "GRANTD_NODE_DATA_DIR="+filepath.Join(volume, "data"))
	g.KillAndRestart()
	if log := g.Process().Output(); !strings.Contains(log, "every user who can reach") {
		t.Errorf("the log does not warn:\n%s", log)
	}
	if out, err := g.Run("status"); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
