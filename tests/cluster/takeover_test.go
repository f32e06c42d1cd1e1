package cluster

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestRepeatedTakeoverNamesOldNodesThatRun restores a cluster as a single node, which cannot tell the
// old nodes to end. The copy has the address of the old n3, and must not take itself for that node.
func TestRepeatedTakeoverNamesOldNodesThatRun(t *testing.T) {
	t.Parallel()
	c := newClusterOf(t, time.Hour)
	start(c.add("n1", "n2", "n3")...)
	c.settled()
	old, restored := c.nodes[:2], c.nodes[2]
	run := func(status int, args ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), restored.Binary, args...)
		cmd.Env = append(os.Environ(), "GRANTD_KEY="+c.admin.Reveal(), "GRANTD_ADDR=http://"+restored.Listen)
		out, err := cmd.CombinedOutput()
		if cmd.ProcessState.ExitCode() != status {
			t.Fatalf("grantd %s: %v, want exit status %d\n%s", args[0], err, status, out)
		}
		return string(out)
	}
	run(0, "backup", c.path("backup.grantd"))
	for _, n := range c.nodes {
		n.kill()
	}
	restored.Alone, restored.DataDir = true, c.path("restored")
	run(0, "restore", c.path("backup.grantd"), "--data", restored.DataDir, "--kek", "file://"+restored.KEK)
	restored.start()
	c.eventually("the copy is ready", restored.ready)
	run(0, "takeover")
	run(0, "takeover")

	start(old...)
	for _, n := range old {
		c.eventually("the old "+n.Name+" is ready", n.ready)
	}
	if said := run(1, "takeover"); !strings.Contains(said, "an answer comes from n1, n2. Stop these nodes") {
		t.Errorf("beside old nodes, takeover says: %s", said)
	}
	run(1, "takeover", "--json")
	if took, err := restored.api().TakeOver(t.Context()); err != nil || !slices.Equal(took.Running, []string{"n1", "n2"}) {
		t.Errorf("the API answers %+v, %v", took, err)
	}

	for _, n := range old {
		n.kill()
	}
	run(0, "takeover")
}
