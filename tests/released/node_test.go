package released

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/cluster/link/issue"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

// patience limits every wait on a busy machine.
const patience = 2 * time.Minute

// opened is a copy of released data with nodes of this version running on it.
type opened struct {
	t     *testing.T
	l     *List
	dir   string
	addrs []string // three for each node
	nodes []*process.Grantd
}

// open unpacks data and starts its nodes. They are stopped when t ends.
func open(t *testing.T, l *List, data string) *opened {
	t.Helper()
	o := &opened{t: t, l: l}
	o.prepare()
	must(t, Unpack(data, filepath.Join(o.dir, "data")))
	if len(l.Nodes) > 1 {
		o.certify()
	}
	o.start()
	return o
}

// prepare gives the nodes a folder and addresses. It stops them at the end of the test.
func (o *opened) prepare() {
	o.dir, o.addrs = o.t.TempDir(), Addresses(3*len(o.l.Nodes))
	for _, name := range o.l.Nodes {
		// The data may be years old, and no load balancer has to notice a stop.
		o.nodes = append(o.nodes, process.NewGrantd(o.t, name, "GRANTD_AUDIT_KEEP=87600h", "GRANTD_HTTP_DRAIN=0s"))
	}
}

// certify creates certificates for the nodes. The original ones have expired, and are not
// part of the data.
func (o *opened) certify() {
	o.t.Helper()
	now := time.Now()
	ca, err := issue.New(now.Add(-time.Hour), now.Add(24*time.Hour))
	must(o.t, err)
	key := make([]byte, 32)
	_, _ = rand.Read(key) // never fails
	files := map[string][]byte{"ca.pem": ca.Pair().Cert, "gossip.key": []byte(base64.StdEncoding.EncodeToString(key))}
	for _, name := range o.l.Nodes {
		pair, err := ca.Node(name, now.Add(-time.Hour), now.Add(24*time.Hour))
		must(o.t, err)
		files[name+".pem"], files[name+"-key.pem"] = pair.Cert, pair.Key
	}
	service, err := ca.Client("program", now.Add(-time.Hour), now.Add(24*time.Hour))
	must(o.t, err)
	files["client-program.pem"], files["client-program-key.pem"] = service.Cert, service.Key
	must(o.t, os.Mkdir(filepath.Join(o.dir, "certs"), 0o700))
	for name, b := range files {
		must(o.t, os.WriteFile(filepath.Join(o.dir, "certs", name), b, 0o600))
	}
}

// start starts all nodes and waits until they are ready.
func (o *opened) start() {
	o.t.Helper()
	for i, text := range Configurations(o.dir, o.l.Nodes, o.addrs) {
		n := o.nodes[i]
		n.Configure(text)
		must(o.t, n.Launch(o.t.Context(), n.Command(), o.addrs[3*i]))
	}
	for i, name := range o.l.Nodes {
		eventually(o.t, patience, name+" is ready", func() error {
			if !o.nodes[i].Running() {
				o.t.Fatalf("%s has exited by itself", name)
			}
			return o.nodes[i].Ready(o.t.Context())
		})
	}
}

// stop ends all nodes in order.
func (o *opened) stop() {
	o.t.Helper()
	for _, n := range o.nodes {
		n.HTTP.CloseIdleConnections()
		must(o.t, n.Signal(syscall.SIGTERM))
	}
	for i, n := range o.nodes {
		if err := n.Process().Stop(); err != nil {
			o.t.Errorf("%s did not end well after SIGTERM: %v", o.l.Nodes[i], err)
		}
	}
}

// get requests a path from a node, with a key of the list.
func (o *opened) get(node int, path, key, accept string) (status int, body []byte, err error) {
	return o.nodes[node].Get(o.t.Context(), path, wire.Secret(o.l.Keys[key]), accept)
}

// answers compares the answers of the API with those of the released version. It asks all
// nodes in turn.
func (o *opened) answers() {
	o.t.Helper()
	end := time.Now().Add(patience)
	for i, then := range o.l.Answers {
		// The first page of a history may now begin with newer lines.
		then.Path = strings.Replace(then.Path, "/history?limit=2", "/history?limit=1000", 1)
		try := func() error {
			status, body, err := o.get(i%len(o.l.Nodes), then.Path, then.Key, "application/json")
			switch {
			case err != nil:
				return err
			case status != then.Status:
				return fmt.Errorf("HTTP %d, and was %d: %.300s", status, then.Status, body)
			case status >= http.StatusBadRequest: // the text of an error is for people, and may change
				return nil
			}
			return holds(body, then.Body, o.l.Moving)
		}
		if then.Key == "agent" && time.Since(o.l.Made) > agentLife {
			then.Status = http.StatusUnauthorized
		}
		// A node that has just started may not have replicated all data yet.
		eventually(o.t, max(time.Until(end), 0), "GET "+then.Path+" with the key "+then.Key, try)
	}
}

// agentLife is the longest lifetime that an API key can have.
const agentLife = 10*365*24*time.Hour - time.Hour

func (o *opened) api() *client.Client {
	return o.nodes[0].Client(wire.Secret(o.l.Keys["admin"]))
}

// readList reads the list beside data.
func readList(t *testing.T, file string) *List {
	t.Helper()
	b, err := os.ReadFile(file)
	must(t, err)
	l := &List{}
	must(t, json.Unmarshal(b, l))
	if len(l.Answers) == 0 || len(l.RefreshTokens) == 0 {
		t.Fatal(errors.New(file + " lists nothing"))
	}
	return l
}
