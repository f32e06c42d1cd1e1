package cluster

import (
	"testing"
	"time"
)

// TestNodeThatWasAloneFoundsWithItsData starts a single node with accounts and then
// configures it for a cluster. Other nodes join. When the first node dies, they take over.
func TestNodeThatWasAloneFoundsWithItsData(t *testing.T) {
	t.Parallel()
	c := newClusterOf(t, time.Hour)
	nodes := c.add("n1", "n2", "n3")
	first, others := nodes[0], nodes[1:]
	first.Alone = true
	first.start()
	c.eventually("the node alone is ready", first.ready)
	c.register()
	accounts := c.connect("acme", 24)
	c.refreshAll(accounts)
	c.checkGrants(t, accounts)
	first.stop()

	first.Alone = false
	start(others...) // they must not found a cluster without the data of the first node
	start(first)
	c.settled()
	c.refreshAll(accounts)
	c.checkGrants(t, accounts)

	first.kill()
	c.eventually("another node owns what the first one owned", func() error { return others[0].owned(first) })
	c.refreshAll(accounts)
	c.checkGrants(t, accounts)
}
