package cluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/process"
)

// podValues has short times, as the configuration of other tests. All pods are in one network, so each
// listens at its own address only.
const podValues = `
publicUrl: https://grants.example.com
config:
  cluster: {shards: 6}
  outgoing: {allow: [127.0.0.1]}
  refresh: {margin_min: 2s, margin_max: 4s, short_lifetime: 8s, call_timeout: 2s, commit_timeout: 2s, backoff_min: 50ms, backoff_max: 500ms, uncertain_hold: 2s}
env:
  - {name: GRANTD_HTTP_LISTEN, value: "$(POD_IP):8420"}
`

// statefulSet is the pods of the chart, and its service.
type statefulSet struct {
	c     *cluster
	chart *chart
	pods  []*pod
	service
}

func newStatefulSet(c *cluster) *statefulSet {
	t := c.t
	t.Helper()
	s := &statefulSet{c: c, chart: render(t, podValues)}
	names := ""
	for i := range s.chart.replicas {
		name := fmt.Sprint("grantd-", i)
		names += "," + name
		n := c.newNode(name)
		n.Binary = process.PublicCopy(t, n.Binary)
		p := &pod{node: n, called: name, chart: s.chart, box: newContainer(t), secret: c.path("cluster", "shared")}
		n.run = p.command
		s.pods, c.nodes = append(s.pods, p), append(c.nodes, n)
	}
	// The setup job runs this, and keeps the files in the secret.
	if out, err := exec.CommandContext(t.Context(), process.GrantdBinary(t), "cluster", "init", "--nodes", names[1:], "--dir", c.path("cluster")).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	c.certs = c.path("cluster", "shared")
	c.admin = process.AdminKey(t, c.certs)
	return s
}

// create starts a pod with a new address, which all pods can look up.
func (s *statefulSet) create(p *pod) {
	p.moveTo(newHost(s.c.t))
	var hosts []string
	for _, each := range s.pods {
		hosts = append(hosts, each.host+" grantd-nodes.default.svc")
	}
	for _, each := range s.pods {
		each.box.hosts(hosts...)
	}
	p.start()
}

// service is the addresses at which callers reach ready pods.
type service struct {
	mu    sync.Mutex
	ready []string
	dials int
}

func (s *service) set(addr string, ready bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ready = slices.DeleteFunc(s.ready, func(a string) bool { return a == addr })
	if ready {
		s.ready = append(s.ready, addr)
	}
}

// dial connects to the ready pods in turn. A connection stays with its pod.
func (s *service) dial(ctx context.Context, network, _ string) (net.Conn, error) {
	s.mu.Lock()
	if len(s.ready) == 0 {
		s.mu.Unlock()
		return nil, errors.New("no pod is ready")
	}
	s.dials++
	addr := s.ready[s.dials%len(s.ready)]
	s.mu.Unlock()
	var d net.Dialer
	return d.DialContext(ctx, network, addr)
}

// callers returns a client whose connections go to ready pods.
func (s *statefulSet) callers() *client.Client {
	t := s.c.t
	t.Helper()
	pool := &http.Transport{DialContext: s.dial, MaxIdleConnsPerHost: 16}
	t.Cleanup(pool.CloseIdleConnections)
	api, err := client.New("http://grantd.default.svc:8420", s.c.admin, client.Options{HTTP: &http.Client{Transport: pool, Timeout: 30 * time.Second}})
	must(t, err)
	return api
}

// TestPodsAreReplacedUnderLoad replaces the certificates in the secret, and then the pods one by one,
// as a StatefulSet does. No call may fail.
func TestPodsAreReplacedUnderLoad(t *testing.T) {
	t.Parallel()
	c := newClusterOf(t, time.Hour)
	s := newStatefulSet(c)
	for _, p := range s.pods {
		s.create(p)
	}
	c.settled()
	for _, p := range s.pods {
		s.set(p.Listen, true)
	}
	c.register()
	accounts := c.connect("acme", 24)
	l := c.loadAt([]*client.Client{s.callers()}, accounts, 4, never)
	l.passes(100)
	for _, p := range s.pods {
		c.makeCerts(c.certs, "node", p.Name)
		p.project()
	}
	for _, p := range slices.Backward(s.pods) {
		p.says(0, "certificate files replaced")
		addr := p.Listen
		time.AfterFunc(time.Second, func() { s.set(addr, false) }) // the other machines learn late that the pod ends
		p.stop()
		s.create(p)
		c.eventually(p.Name+" is ready", p.ready)
		s.set(p.Listen, true)
		l.passes(100)
	}
	l.hush()
	l.check()
	s.loseVolume(s.pods[1])
	c.refreshAll(accounts)
	c.checkGrants(t, accounts)
}

// loseVolume replaces a node whose machine is lost with its volume. The pod gets a node with another
// name, as the value names of the chart says.
func (s *statefulSet) loseVolume(p *pod) {
	t := s.c.t
	t.Helper()
	lost := p.Name
	p.kill()
	must(t, os.RemoveAll(p.box.path("/var/lib/grantd/data")))
	p.Name = lost + "b"
	s.certify(p)
	s.create(p)
	must(t, s.pods[0].exec("cluster", "remove", lost, "--yes")) // perhaps while the others elect a leader
	s.c.settled()

	// An upgrade without that value gives the pod the certificate of the lost node again.
	p.stop()
	s.c.makeCerts(s.c.certs, "node", lost)
	if why := p.refused().why(); !strings.Contains(why, "is of node "+p.Name+", and this node is called "+lost+" ") {
		t.Errorf("under its former name, the node says: %s", why)
	}
	s.certify(p)
	s.create(p)
	s.c.settled()
}

// certify puts a certificate for the pod's node into the secret, under the name of the pod.
func (s *statefulSet) certify(p *pod) {
	s.c.t.Helper()
	s.c.makeCerts(s.c.certs, "node", p.Name)
	for _, end := range []string{".pem", "-key.pem"} {
		must(s.c.t, os.Rename(filepath.Join(s.c.certs, p.Name+end), filepath.Join(s.c.certs, p.called+end)))
	}
}
