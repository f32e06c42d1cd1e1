package cluster

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/process"
)

// TestRefusedCopyLeavesOnlyByARestore follows the advice that a refused copy gives. The copy does not
// take the place of its original while that is stopped, and grantd restore makes a quiet node of it.
func TestRefusedCopyLeavesOnlyByARestore(t *testing.T) {
	t.Parallel()
	c := newClusterOf(t, time.Hour)
	start(c.add("n1", "n2", "n3")...)
	c.settled()
	c.register()
	accounts := c.connect("acme", 6)
	original := c.nodes[2]
	original.stop()
	clone := *original
	clone.host, clone.dataDir, clone.Grantd = newHost(t), c.path("copy"), process.NewGrantd(t, "the copy")
	must(t, os.CopyFS(clone.dataDir, os.DirFS(original.dataDir)))
	original.start()
	c.settled()

	refused := func(when string) {
		t.Helper()
		if why := clone.refused().why(); !strings.Contains(why, "this node runs already") || !strings.Contains(why, original.rpc()) {
			t.Fatalf("%s, the copy exits with: %s", when, why)
		}
	}
	refused("beside its original")
	original.stop()
	refused("while its original is stopped")
	original.start()
	c.settled()
	c.checkGrants(t, accounts)

	restored := c.path("restored")
	if out, err := exec.CommandContext(t.Context(), clone.Binary, "restore", clone.dataDir, "--data", restored, "--kek", "file://"+clone.kek).CombinedOutput(); err != nil {
		t.Fatalf("restore: %v\n%s", err, out)
	}
	clone.dataDir, clone.alone = restored, true
	clone.start()
	c.nodes = append(c.nodes, &clone) // so that its log is searched for secrets
	c.eventually("the restored copy is ready", clone.ready)
}
