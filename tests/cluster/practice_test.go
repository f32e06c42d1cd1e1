package cluster

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"

	"github.com/grantd/grantd/tests/support/process"
)

// practiseAsDocumented runs the commands of "Practise a restore" on the machine of a running node.
func (c *cluster) practiseAsDocumented() {
	t, n := c.t, c.nodes[0]
	t.Helper()
	page, err := os.ReadFile("../../docs/operate/backup.md")
	must(t, err)
	_, section, _ := strings.Cut(string(page), "\n## Practise a restore\n")
	section, _, _ = strings.Cut(section, "\n## ")
	blocks := regexp.MustCompile("(?s)```sh[^\n]*\n(.*?)```").FindAllStringSubmatch(section, -1)
	if len(blocks) != 3 {
		t.Fatalf("the section has %d blocks; want one each to restore, to start and to look", len(blocks))
	}
	dir := t.TempDir()
	must(t, os.Symlink(n.Binary, filepath.Join(dir, "grantd")))
	ours := strings.NewReplacer("grantd-data/kek.json", n.KEK, "127.0.0.1:8520", process.FreeAddr(t), "grantd serve", "exec grantd serve")
	command := func(block int) *exec.Cmd {
		cmd := exec.Command("bash", "-ec", ours.Replace(blocks[block][1]))
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"), "GRANTD_KEY="+c.admin.Reveal(), "GRANTD_ADDR=http://"+n.Listen)
		return cmd
	}
	if out, err := command(0).CombinedOutput(); err != nil {
		t.Fatalf("restore: %v\n%s", err, out)
	}
	ctx, cancel := context.WithTimeout(t.Context(), startTimeout)
	defer cancel()
	serve := command(1)
	serve.Env = append(serve.Env, "GRANTD_LOG_FORMAT=json", "GRANTD_CLUSTER_SHARDS="+strconv.Itoa(n.Shards))
	practice, err := process.Start(ctx, serve, process.ServingAddr)
	must(t, err)
	if out, err := command(2).CombinedOutput(); err != nil || !strings.Contains(string(out), "is not tried before grantd takeover") {
		t.Errorf("report: %v\n%s", err, out)
	}
	must(t, practice.Stop(syscall.SIGTERM))
}
