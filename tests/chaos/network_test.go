package chaos

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/process"
)

// Names of what the test creates. The names of namespaces and file systems contain the id
// of the process that created them.
const (
	spacePrefix = "grantd-chaos-"
	linkPrefix  = "gc" // names of links must be short
)

// addrPrefix begins all addresses. Its range is reserved for tests (RFC 2544).
const addrPrefix = "198.18.0."

// network is a bridge in the namespace of the test. The test has an address on it, and so has each
// node, in its own namespace.
type network struct {
	tag   string // of this process and network
	nodes []string
}

// networks counts the networks of this process.
var networks atomic.Int64

// newNetwork creates the network of the nodes. It skips the test if that is not possible.
func newNetwork(t *testing.T, nodes []string) *network {
	t.Helper()
	process.NeedIsolation(t)
	process.Need(t, "ip")
	process.Need(t, "nft")
	removeLeftovers(t)
	w := &network{tag: fmt.Sprintf("%d-%d", os.Getpid(), networks.Add(1)), nodes: nodes}
	if err := ip("link", "add", w.bridge(), "type", "bridge"); err != nil {
		if strings.Contains(err.Error(), "not permitted") || strings.Contains(err.Error(), "not supported") {
			t.Skipf("this root may not make links: %v", err)
		}
		t.Fatal(err)
	}
	t.Cleanup(func() { w.remove(t) })
	must(t, ip("link", "set", "lo", "up"))
	must(t, ip("addr", "add", w.host()+"/24", "dev", w.bridge()))
	must(t, ip("link", "set", w.bridge(), "up"))
	for _, n := range nodes {
		must(t, ip("netns", "add", w.space(n)))
		must(t, ip("link", "add", w.link(n), "type", "veth", "peer", "name", "eth0", "netns", w.space(n)))
		must(t, ip("link", "set", w.link(n), "master", w.bridge(), "up"))
		must(t, ip("-n", w.space(n), "addr", "add", w.addr(n)+"/24", "dev", "eth0"))
		must(t, ip("-n", w.space(n), "link", "set", "eth0", "up"))
		must(t, ip("-n", w.space(n), "link", "set", "lo", "up"))
	}
	return w
}

// The names of links have room for a process id and a few more characters.
func (w *network) bridge() string           { return linkPrefix + w.tag }
func (w *network) link(node string) string  { return linkPrefix + w.tag + node }
func (w *network) space(node string) string { return spacePrefix + w.tag + "-" + node }
func (w *network) host() string             { return addrPrefix + "254" }
func (w *network) addr(node string) string {
	return fmt.Sprint(addrPrefix, 1+slices.Index(w.nodes, node))
}
func (w *network) nodeAt(addr string) string {
	for _, n := range w.nodes {
		if w.addr(n) == addr {
			return n
		}
	}
	return ""
}

// ip runs iproute2.
func ip(args ...string) error { return command("", "ip", args...) }

func command(input, name string, args ...string) error {
	cmd := exec.Command(name, args...)
	cmd.Stdin = strings.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w %s", name, strings.Join(args, " "), err, out)
	}
	return nil
}

// direction says which of a node's traffic with the other nodes is lost.
type direction int

const (
	both direction = iota
	inbound
	outbound
)

// cut silently drops packets between a node and the other nodes. The node still reaches
// callers and the provider, so this is when it could do harm.
func (w *network) cut(node string, d direction) error {
	var others []string
	for _, n := range w.nodes {
		if n != node {
			others = append(others, n)
		}
	}
	var errs []error
	if d != outbound {
		for _, n := range others {
			errs = append(errs, w.drop(node, n))
		}
	}
	if d != inbound {
		for _, n := range others { // at the receiver: the sender would notice a packet that is dropped where it is sent
			errs = append(errs, w.drop(n, node))
		}
	}
	return errors.Join(errs...)
}

// drop makes the node at lose all packets from another node.
func (w *network) drop(at, from string) error {
	return w.nft(at, fmt.Sprintf(`add table ip chaos
add chain ip chaos lost { type filter hook input priority 0; }
add rule ip chaos lost ip saddr %s drop
`, w.addr(from)))
}

// blockProvider keeps a node from opening connections to the provider. Open ones stay, so that no answer is lost.
func (w *network) blockProvider(node, port string) error {
	return w.nft(node, fmt.Sprintf(`add table ip chaos
add chain ip chaos out { type filter hook output priority 0; }
add rule ip chaos out ip daddr %s tcp dport %s tcp flags syn drop
`, w.host(), port))
}

// unplug disconnects a node from all others.
func (w *network) unplug(node string) error { return ip("link", "set", w.link(node), "down") }

// heal ends all cuts.
func (w *network) heal() error {
	var errs []error
	for _, n := range w.nodes {
		errs = append(errs, w.nft(n, "flush ruleset\n"), ip("link", "set", w.link(n), "up"))
	}
	return errors.Join(errs...)
}

func (w *network) nft(node, commands string) error {
	return command(commands, "ip", "netns", "exec", w.space(node), "nft", "-f", "-")
}

// remove removes the network. The nodes must have ended.
func (w *network) remove(t *testing.T) {
	for _, n := range w.nodes {
		if err := ip("netns", "del", w.space(n)); err != nil && !errors.Is(exists(w.space(n)), fs.ErrNotExist) {
			t.Error(err)
		}
		_ = ip("link", "del", w.link(n)) // the kernel removes it with the namespace, but maybe later
	}
	if err := ip("link", "del", w.bridge()); err != nil {
		t.Error(err)
	}
}

const spacesDir = "/run/netns"

func exists(space string) error {
	_, err := os.Stat(filepath.Join(spacesDir, space))
	return err
}

// removeLeftovers removes what earlier runs of this test left behind when they were killed.
func removeLeftovers(t *testing.T) {
	t.Helper()
	spaces, err := filepath.Glob(filepath.Join(spacesDir, spacePrefix+"*"))
	must(t, err)
	for _, path := range spaces {
		if leftover(filepath.Base(path)) {
			endAll(t, filepath.Base(path))
			_ = ip("netns", "del", filepath.Base(path))
		}
	}
	mounts, err := os.ReadFile("/proc/self/mounts")
	must(t, err)
	for line := range strings.Lines(string(mounts)) {
		if f := strings.Fields(line); len(f) > 1 {
			if leftover(f[0]) {
				_ = syscall.Unmount(f[1], syscall.MNT_DETACH)
			}
		}
	}
}

// leftover reports whether this test created the name in a process that has ended.
func leftover(name string) bool {
	rest, ours := strings.CutPrefix(name, spacePrefix)
	pid, _, _ := strings.Cut(rest, "-")
	if _, err := strconv.Atoi(pid); !ours || err != nil {
		return false
	}
	_, err := os.Stat("/proc/" + pid)
	return errors.Is(err, fs.ErrNotExist)
}

// endAll kills the processes that still run in a leftover namespace, and waits for their
// end.
func endAll(t *testing.T, space string) {
	t.Helper()
	eventually(t, 10*time.Second, "end what runs in "+space, func() error {
		pids, err := exec.Command("ip", "netns", "pids", space).Output()
		if err != nil || len(bytes.Fields(pids)) == 0 {
			return err
		}
		for p := range bytes.FieldsSeq(pids) {
			if pid, err := strconv.Atoi(string(p)); err == nil {
				_ = syscall.Kill(pid, syscall.SIGKILL)
			}
		}
		return fmt.Errorf("processes %s run", bytes.TrimSpace(pids))
	})
}
