package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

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
	c          *cluster
	name, host string

	alone         bool // without the cluster section in its configuration
	join          []string
	expect        int
	shards        int
	kek           string
	ca, cert, key string // files for the cluster's TLS
	gossipKey     string
	dataDir       string
	more          string // lines that are added to the configuration
	// run returns the command of the node, if that is not serve with the configuration of these fields.
	run func(args ...string) *exec.Cmd
}

// newNode returns a node that has only a name and an address.
func (c *cluster) newNode(name string) *node {
	c.t.Helper()
	n := &node{Grantd: process.NewGrantd(c.t, name), c: c, name: name, host: newHost(c.t)}
	n.URL, n.HTTP = "http://"+n.http(), c.http
	return n
}

func (n *node) gossip() string { return n.host + ":7946" }
func (n *node) rpc() string    { return n.host + ":7947" }
func (n *node) http() string   { return n.host + ":8420" }

// configuration has short times, so that accounts are due for a refresh all the time.
const configuration = `node: {name: %s, data_dir: %q}
http: {listen: %q, shutdown_timeout: %s}
log: {level: info, format: json}
seal: {kek: %q}
auth: {admin_key_file: %q}
outgoing: {allow: [127.0.0.1]}
refresh:
  margin_min: 2s
  margin_max: 4s
  short_lifetime: 8s
  call_timeout: 2s
  commit_timeout: 2s
  backoff_min: 50ms
  backoff_max: 500ms
  uncertain_hold: 2s
`

const clusterSection = `cluster:
  gossip: %q
  rpc: %q
  join: [%s]
  bootstrap_expect: %d
  shards: %d
  gossip_key: %q
  tls: {ca: %q, cert: %q, key: %q}
`

func (n *node) configuration() string {
	text := fmt.Sprintf(configuration, n.name, n.dataDir, n.http(), shutdownTimeout, "file://"+n.kek, n.c.path("admin.key"))
	if n.alone {
		text += fmt.Sprintf("cluster: {shards: %d}\n", n.shards)
	} else {
		text += fmt.Sprintf(clusterSection, n.gossip(), n.rpc(), strings.Join(n.join, ", "), n.expect, n.shards, n.gossipKey, n.ca, n.cert, n.key)
	}
	return text + n.more
}

func (n *node) command(args ...string) *exec.Cmd {
	n.c.t.Helper()
	if n.run != nil {
		return n.run(args...)
	}
	n.Configure(n.configuration())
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
	must(n.c.t, n.Launch(n.c.t.Context(), cmd, n.http()))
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
		t.Errorf("%s ended with %v, want exit status 1", r.n.name, err)
	}
	var said []string
	for line := range strings.Lines(r.errs.String()) {
		if !strings.HasPrefix(line, "{") { // not a line of the log
			said = append(said, strings.TrimSpace(line))
		}
	}
	if len(said) != 1 {
		t.Errorf("%s: it took %d lines to say why:\n%s", r.n.name, len(said), strings.Join(said, "\n"))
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
	n.c.eventually(fmt.Sprintf("%s says %q", n.name, words), func() error {
		if n.Log.Count(from, words...) == 0 {
			return errors.New("it does not")
		}
		return nil
	})
}

// api returns a client of the node's HTTP API with the admin key.
func (n *node) api() *client.Client { return n.Client(n.c.admin) }

// papers sets the certificate that the node presents.
func (n *node) papers(dir, name string) {
	n.ca, n.cert, n.key = filepath.Join(dir, "ca.pem"), filepath.Join(dir, name+".pem"), filepath.Join(dir, name+"-key.pem")
}
