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
	clone.moveTo(newHost(t))
	clone.DataDir, clone.Grantd = c.path("copy"), process.NewGrantd(t, "the copy")
	must(t, os.CopyFS(clone.DataDir, os.DirFS(original.DataDir)))
	original.start()
	c.settled()

	refused := func(when string) {
		t.Helper()
		if why := clone.refused().why(); !strings.Contains(why, "this node runs already") || !strings.Contains(why, original.RPC) {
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
	if out, err := exec.CommandContext(t.Context(), clone.Binary, "restore", clone.DataDir, "--data", restored, "--kek", "file://"+clone.KEK).CombinedOutput(); err != nil {
		t.Fatalf("restore: %v\n%s", err, out)
	}
	clone.DataDir, clone.Alone = restored, true
	clone.start()
	c.nodes = append(c.nodes, &clone) // so that its log is searched for secrets
	c.eventually("the restored copy is ready", clone.ready)
}
