package cluster

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/wire"
)

// TestClusterFormsInWhateverOrderItsNodesStart starts nodes in different orders. In some
// clusters there is a long pause after each node, so that the node gives up waiting for
// others. Then a fourth node joins that knows only one of them.
func TestClusterFormsInWhateverOrderItsNodesStart(t *testing.T) {
	t.Parallel()
	orders := [][]int{{0, 1, 2}, {2, 1, 0}, {1, 2, 0}, {1, 0, 2}, {2, 0, 1}, {0, 2, 1}}
	gaps := func(i int) bool { return i < len(orders)/2 || long() }
	clusters := make([]*cluster, len(orders))
	for i := range clusters {
		clusters[i] = newCluster(t)
		clusters[i].add("n1", "n2", "n3")
	}
	for step := range 3 {
		for i, c := range clusters {
			c.nodes[orders[i][step]].start()
		}
		for i, c := range clusters {
			if step < 2 && gaps(i) {
				c.nodes[orders[i][step]].says(0, "no cluster yet")
			}
		}
	}
	for _, c := range clusters {
		c.settled()
	}
	for i, c := range clusters {
		if i >= 3 && !long() {
			continue
		}
		fourth := c.add("n4")[0]
		fourth.Join = []string{c.nodes[i%3].Gossip}
		fourth.start()
	}
	for _, c := range clusters {
		c.settled()
	}
}

// TestNodeThatDoesNotFitIsRefused checks that each such node ends with one line that says
// what to do. The cluster continues to work.
func TestNodeThatDoesNotFitIsRefused(t *testing.T) {
	t.Parallel()
	c := newClusterOf(t, time.Hour)
	start(c.add("n1", "n2", "n3")...)
	c.settled()
	c.register()
	accounts := c.connect("acme", 12)
	removed := c.add("n4")[0]
	start(removed)
	c.settled()
	c.remove(removed)
	n := c.add("kek", "shards", "papers", "foreign", "own-data", "deaf")

	newKEK(t, c.path("other-kek.json"))
	n[0].KEK = c.path("other-kek.json")
	n[1].Shards = shards + 1
	n[2].UseCertificate(c.certs, "n1")
	c.makeCerts(c.path("foreign-certs"), "node", "foreign")
	n[3].UseCertificate(c.path("foreign-certs"), "foreign")
	n[4].Alone = true
	n[4].start()
	c.eventually("the node alone is ready", n[4].ready)
	n[4].stop()
	n[4].Alone = false
	deaf := n[5]
	deaf.GossipKey = c.path("foreign-certs", "gossip.key")

	// This node lost its data.
	lost := c.nodes[2]
	lost.kill()
	must(t, os.RemoveAll(lost.DataDir))

	closed := []string{"node n4 was removed from the cluster for good", "give it a new name and a new data directory"}
	if said := removed.refused().why(); slices.ContainsFunc(closed, func(words string) bool { return !strings.Contains(said, words) }) {
		t.Errorf("with its data: %s", said)
	}
	must(t, os.RemoveAll(removed.DataDir)) // half of what the message told the person to do

	deaf.start()
	var started []*refusal
	for _, each := range append(n[:5:5], removed, lost) {
		started = append(started, each.refused())
	}
	for i, words := range [][]string{
		{"node kek has another key-encryption key than the cluster", "seal.kek"},
		{"is configured for 7 shards and the cluster has 6", "cluster.shards"},
		{"cluster.tls", "node/n1", "node/papers is needed"},
		{"certificate", "authority has not signed", "cluster.tls"},
		{"this node has data of its own", "another data directory"},
		closed,
		{"n3 belongs to a node with other data", "lost its data", "new name"},
	} {
		said := started[i].why()
		for _, w := range words {
			if !strings.Contains(said, w) {
				t.Errorf("%s: %q does not say %q", started[i].n.Name, said, w)
			}
		}
	}
	// A node that cannot gossip reaches no other node, so no node can refuse it.
	deaf.says(0, "no other node found yet")
	deaf.says(0, "gossip", "key")
	if !deaf.Running() {
		t.Error("the node with another gossip key does not wait")
	}
	deaf.stop()
	for _, name := range []string{"n1", "n2"} {
		c.eventually("gossip has noticed that the refused nodes have exited", func() error {
			seen, err := c.node(name).api().Cluster(t.Context())
			if err != nil {
				return err
			}
			for _, s := range seen.Nodes {
				if s.ID != "n1" && s.ID != "n2" && (s.ID != "n3" || s.State != wire.NodeDead) {
					return fmt.Errorf("%s sees %s %s", name, s.ID, s.State)
				}
			}
			return nil
		})
	}
	c.refreshAll(accounts)
	c.checkGrants(t, accounts)
}

// remove removes a node from the cluster permanently, and stops it.
func (c *cluster) remove(n *node) {
	c.t.Helper()
	c.eventually(n.Name+" is removed", func() error {
		r, err := c.nodes[0].api().RemoveNode(c.t.Context(), n.Name)
		if err == nil && r.State != wire.NodeRemoved {
			err = fmt.Errorf("it is %s and holds %d shards", r.State, r.ShardsLeft)
		}
		return err
	})
	n.stop()
}
