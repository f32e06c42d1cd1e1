package cluster

import (
	"errors"
	"syscall"
	"testing"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// unbegun reports whether no node has started to answer a call: the connection was
// refused, or the node says that it is starting.
func unbegun(err error) bool {
	return errors.Is(err, syscall.ECONNREFUSED) || client.CodeOf(err) == wire.CodeNotReady
}

// TestNoRequestFailsWhenNodesAreStopped sends SIGTERM to each node in turn, while callers
// use connections that are kept alive.
func TestNoRequestFailsWhenNodesAreStopped(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	for _, n := range c.add("n1", "n2", "n3") {
		if !long() {
			n.Settings["http.drain"] = "500ms" // No load balancer has to notice the stop.
		}
		n.start()
	}
	c.settled()
	c.register()
	accounts := c.connect("acme", 60)
	l := c.load(accounts, c.nodes, 16, unbegun)
	l.passes(200)
	for _, n := range c.nodes {
		mark := n.Log.Mark()
		n.stop()
		if moved := n.Log.Count(mark, `"msg":"placement"`, `"step":"transfer"`); moved < shards/len(c.nodes) {
			t.Errorf("%s handed over %d shards before it went, and owned %d", n.Name, moved, shards/len(c.nodes))
		}
		l.passes(200)
		for _, m := range c.running() {
			c.eventually("others own what the node owned", func() error { return m.owned(n) })
		}
		n.start()
		c.settled()
		l.passes(200)
	}
	l.check()
	c.checkGrants(t, accounts)
}
