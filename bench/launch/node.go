package launch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/grantd/grantd/bench/program"
)

// Both limits are for a busy machine.
const (
	startTimeout = 90 * time.Second
	readyTimeout = 3 * time.Minute
)

const configFile = "grantd.yaml"

// Node is a node that can be started and stopped several times. Its fields may be changed while no other
// goroutine uses it. For example, an upgrade is a new Binary between a stop and a start.
type Node struct {
	Name   string
	Binary string
	Dir    string   // the working directory, which has grantd.yaml
	Env    []string // added to the environment of this process
	URL    string   // of the HTTP API

	HTTP   *http.Client // optional; asks whether the node is ready
	Stdout io.Writer    // optional; gets the output of all its processes
	// Wrap is optional, and changes the node's command, for example to run it in a network namespace.
	Wrap func(*exec.Cmd) *exec.Cmd

	proc atomic.Pointer[program.Process]
}

// WriteConfig writes the node's configuration file.
func (n *Node) WriteConfig(text string) error {
	return os.WriteFile(filepath.Join(n.Dir, configFile), []byte(text), 0o600)
}

// Apply writes c as the node's configuration file, and sets URL.
func (n *Node) Apply(c Config) error {
	n.SetAddr(c.Listen)
	return n.WriteConfig(c.YAML())
}

// SetAddr sets URL. Other goroutines may read URL meanwhile if the address stays the same, as in a restart.
func (n *Node) SetAddr(addr string) {
	if url := "http://" + addr; url != n.URL {
		n.URL = url
	}
}

// Command returns the command that runs the node, with further environment variables.
func (n *Node) Command(env ...string) *exec.Cmd {
	cmd := exec.Command(n.Binary, "serve", "--config", configFile)
	cmd.Dir, cmd.Env = n.Dir, slices.Concat(os.Environ(), n.Env, env)
	if n.Wrap != nil {
		return n.Wrap(cmd)
	}
	return cmd
}

// Start runs cmd, which is usually [Node.Command]. It waits until the node logs in JSON that it
// serves, and sets URL. If ctx ends before that, the node is killed.
func (n *Node) Start(ctx context.Context, cmd *exec.Cmd) error {
	return n.start(ctx, cmd, program.ServingAddr)
}

// Launch is like Start, but waits only for the first line of the log, because a node of a cluster
// may need others before it serves. It leaves URL alone.
func (n *Node) Launch(ctx context.Context, cmd *exec.Cmd) error {
	return n.start(ctx, cmd, func(string) (string, bool) { return "", true })
}

func (n *Node) start(ctx context.Context, cmd *exec.Cmd, addr func(line string) (string, bool)) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	n.closeIdleConnections()
	cmd.Stdout = n.Stdout
	p, err := program.Start(ctx, cmd, addr)
	if err != nil {
		return errors.Join(fmt.Errorf("%s: %w", n.Name, err), context.Cause(ctx))
	}
	if p.Ready != "" {
		n.SetAddr(p.Ready)
	}
	n.proc.Store(p)
	return nil
}

func (n *Node) closeIdleConnections() {
	if n.HTTP != nil {
		n.HTTP.CloseIdleConnections()
	}
}

// Ready returns an error if the node should get no requests.
func (n *Node) Ready(ctx context.Context) error {
	if err := probe(ctx, n.HTTP, n.URL+"/readyz"); err != nil {
		return fmt.Errorf("%s: %w", n.Name, err)
	}
	return nil
}

// AwaitReady waits until a node that was started is ready. An error contains the end of its output.
func (n *Node) AwaitReady(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	if err := AwaitOK(ctx, n.Name+" does not get ready", n.HTTP, n.URL+"/readyz", n.Running); err != nil {
		return fmt.Errorf("%w\n%s", errors.Join(err, ctx.Err()), n.Process().Output())
	}
	return nil
}

// Process returns the node's newest process, or nil if it has never started.
func (n *Node) Process() *program.Process { return n.proc.Load() }

// Running reports whether the node's newest process is running.
func (n *Node) Running() bool {
	if n.Process() == nil {
		return false
	}
	select {
	case <-n.Process().Ended():
		return false
	default:
		return true
	}
}

// Signal sends the node a signal.
func (n *Node) Signal(s os.Signal) error { return n.Process().Signal(s) }

// Stop sends SIGTERM and waits. It returns an error unless the node exits with status 0.
func (n *Node) Stop() error {
	if err := n.Process().Stop(syscall.SIGTERM); err != nil {
		return fmt.Errorf("%s did not exit well after SIGTERM: %w", n.Name, err)
	}
	return nil
}

// Kill sends SIGKILL and waits. It returns an error if the node has exited in another way.
func (n *Node) Kill() error {
	if err := n.Process().Stop(os.Kill); !WasKilled(err) {
		return errors.Join(fmt.Errorf("%s had exited before it was killed", n.Name), err)
	}
	return nil
}

// WasKilled reports whether err says that SIGKILL ended a process.
func WasKilled(err error) bool {
	var exit *exec.ExitError
	if !errors.As(err, &exit) {
		return false
	}
	status, ok := exit.Sys().(syscall.WaitStatus)
	return ok && status.Signaled() && status.Signal() == syscall.SIGKILL
}
