package chaos

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// node is one grantd. It can be started several times; each process is a life.
type node struct {
	*process.Grantd
	addr string
}

// newNode returns a node that runs in its network namespace.
func newNode(t *testing.T, w *network, name string, env ...string) *node {
	t.Helper()
	n := &node{Grantd: process.NewGrantd(t, name, env...), addr: w.addr(name)}
	must(t, os.MkdirAll(n.control(""), 0o700))
	n.Env = append(n.Env, "GRANTD_TEST_CONTROL="+n.control(""))
	n.Wrap = func(serve *exec.Cmd) *exec.Cmd {
		// The program ip replaces itself with the node, so the process is the same.
		cmd := exec.Command("ip", append([]string{"netns", "exec", w.space(name)}, serve.Args...)...)
		cmd.Dir, cmd.Env, cmd.SysProcAttr = serve.Dir, serve.Env, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		return cmd
	}
	return n
}

// start starts a new life and returns when the node serves. If ctx ends before that, the
// node is killed.
func (n *node) start(ctx context.Context) error {
	return n.Start(ctx, n.Command())
}

// control returns the name of a file that tells a running node about a fault.
func (n *node) control(file string) string { return filepath.Join(n.Dir, "control", file) }

// tell writes such a file atomically.
func (n *node) tell(file, what string) error {
	if err := os.WriteFile(n.control(".new"), []byte(what), 0o600); err != nil {
		return err
	}
	return os.Rename(n.control(".new"), n.control(file))
}

// untell ends the faults that the node was told about.
func (n *node) untell() error {
	return errors.Join(removed(n.control("kill")), removed(n.control("disk")), removed(n.control("clock")))
}

func removed(file string) error {
	if err := os.Remove(file); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// dies waits until the process ends by itself, and returns how it ended.
func (n *node) dies(ctx context.Context) error {
	p := n.Process()
	select {
	case <-p.Ended():
		return p.Stop()
	case <-ctx.Done():
		return fmt.Errorf("node %s goes on: %w", n.Name, context.Cause(ctx))
	}
}

// exitStatus returns the exit status of a process that ended by itself, otherwise -1.
func exitStatus(err error) int {
	var exit *exec.ExitError
	if !errors.As(err, &exit) {
		return -1
	}
	return exit.ExitCode()
}
