package chaos

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"

	"github.com/grantd/grantd/tests/support/process"
)

// node is one grantd. It can be started several times; each process is a life.
type node struct {
	*process.Grantd
	name, space, addr string
}

// start starts a new life and returns when the node serves. If ctx ends before that, the
// node is killed.
func (n *node) start(ctx context.Context) error {
	serve := n.Command("GRANTD_TEST_CONTROL=" + n.control(""))
	// The program ip replaces itself with the node, so the process is the same.
	cmd := exec.Command("ip", append([]string{"netns", "exec", n.space}, serve.Args...)...)
	cmd.Dir, cmd.Env, cmd.SysProcAttr = serve.Dir, serve.Env, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return n.Start(ctx, cmd)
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
		return fmt.Errorf("node %s goes on: %w", n.name, context.Cause(ctx))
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
