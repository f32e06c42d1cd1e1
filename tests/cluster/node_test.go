package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/grantd/grantd/bench/launch"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/process"
)

const (
	// startTimeout limits every wait for a node on a busy machine.
	startTimeout = time.Minute
	// shutdownTimeout is the time that nodes have to shut down.
	shutdownTimeout = 20 * time.Second
)

// node is grantd with its data folder. It can be started several times; each process is a
// life. Before a start, a test may set its fields to any value that a person could
// configure by mistake.
type node struct {
	*process.Grantd
	launch.Config
	c    *cluster
	host string

	more string // lines that are added to the configuration
	// run returns the command of the node, if that is not serve with the configuration of these fields.
	run func(args ...string) *exec.Cmd
}

// newNode returns a node that has a host of its own, and knows no others.
func (c *cluster) newNode(name string) *node {
	c.t.Helper()
	host := newHost(c.t)
	n := &node{Grantd: process.NewGrantd(c.t, name), Config: launch.NewConfig(c.dir, name, launch.AtHost(host)), c: c, host: host}
	n.SetAddr(n.Listen)
	n.HTTP = c.http
	n.Shards = shards
	// The times are short, so that accounts are due for a refresh all the time.
	n.Settings = map[string]any{
		"http.shutdown_timeout":  shutdownTimeout.String(),
		"log.level":              "info",
		"log.format":             "json",
		"outgoing.allow":         []string{"127.0.0.1"},
		"refresh.margin_min":     "2s",
		"refresh.margin_max":     "4s",
		"refresh.short_lifetime": "8s",
		"refresh.call_timeout":   "2s",
		"refresh.commit_timeout": "2s",
		"refresh.backoff_min":    "50ms",
		"refresh.backoff_max":    "500ms",
		"refresh.uncertain_hold": "2s",
	}
	return n
}

// moveTo gives the node another host for its next start.
func (n *node) moveTo(host string) { n.host, n.Addresses = host, launch.AtHost(host) }

func (n *node) command(args ...string) *exec.Cmd {
	n.c.t.Helper()
	if n.run != nil {
		return n.run(args...)
	}
	n.Configure(n.YAML() + n.more)
	cmd := n.Command()
	cmd.Args = append(cmd.Args, args...)
	if n.Binary == process.GrantdBinary(n.c.t) {
		cmd.Env = append(cmd.Env, process.FollowEveryReport)
	}
	return cmd
}

// start starts a new life of the node. The node may wait for others before it serves.
func (n *node) start() {
	n.c.t.Helper()
	cmd := n.command() // it may give the node a new address
	n.SetAddr(n.Listen)
	must(n.c.t, n.Launch(n.c.t.Context(), cmd))
}

// refusal is a node that should end by itself.
type refusal struct {
	n    *node
	cmd  *exec.Cmd
	errs bytes.Buffer
}

// refused starts the node, which must end with exit status 1.
func (n *node) refused() *refusal {
	n.c.t.Helper()
	r := &refusal{n: n, cmd: n.command()}
	r.cmd.Stderr = &r.errs
	must(n.c.t, r.cmd.Start())
	return r
}

// why waits until the node has ended, and returns the one line in which it gives the
// reason.
func (r *refusal) why() string {
	t := r.n.c.t
	t.Helper()
	late := time.AfterFunc(startTimeout, func() { _ = r.cmd.Process.Kill() })
	defer late.Stop()
	err := r.cmd.Wait()
	_, _ = r.n.Log.Write(r.errs.Bytes())
	var exit *exec.ExitError
	if !errors.As(err, &exit) || exit.ExitCode() != 1 {
		t.Errorf("%s ended with %v, want exit status 1", r.n.Name, err)
	}
	var said []string
	for line := range strings.Lines(r.errs.String()) {
		if !strings.HasPrefix(line, "{") { // not a line of the log
			said = append(said, strings.TrimSpace(line))
		}
	}
	if len(said) != 1 {
		t.Errorf("%s: it took %d lines to say why:\n%s", r.n.Name, len(said), strings.Join(said, "\n"))
	}
	return strings.Join(said, "\n")
}

// check runs serve --check and returns the exit status and the output.
func (n *node) check() (status int, said string) {
	n.c.t.Helper()
	out, err := n.command("--check").CombinedOutput()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		n.c.t.Fatal(err)
	}
	if exit != nil {
		status = exit.ExitCode()
	}
	return status, string(out)
}

// ready returns an error if the node should get no requests.
func (n *node) ready() error { return n.Ready(n.c.t.Context()) }

// stop sends SIGTERM. The node must then end with exit status 0.
func (n *node) stop() {
	n.c.t.Helper()
	if err := n.Stop(); err != nil {
		n.c.t.Error(err)
	}
}

// kill kills the node, as kill -9 does.
func (n *node) kill() { _ = n.Kill() }

// pause sends SIGSTOP, and resume sends SIGCONT.
func (n *node) pause()  { must(n.c.t, n.Signal(syscall.SIGSTOP)) }
func (n *node) resume() { must(n.c.t, n.Signal(syscall.SIGCONT)) }

// says waits until the log has a line after the mark that contains all the words.
func (n *node) says(from int, words ...string) {
	n.c.t.Helper()
	n.c.eventually(fmt.Sprintf("%s says %q", n.Name, words), func() error {
		if n.Log.Count(from, words...) == 0 {
			return errors.New("it does not")
		}
		return nil
	})
}

// api returns a client of the node's HTTP API with the admin key.
func (n *node) api() *client.Client { return n.Client(n.c.admin) }
