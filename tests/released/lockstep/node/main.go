// Command node is a single node of this version for package lockstep.
package main

import (
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/tests/released/lockstep"
)

func main() {
	lockstep.Main(func(t *testing.T, providers http.RoundTripper) lockstep.Local {
		var c *nodetest.Cluster
		return lockstep.Local{AdminKey: nodetest.AdminKey, Restart: func() http.Handler {
			if c == nil {
				c = nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Providers: providers})
			} else {
				c.Kill("n1")
				time.Sleep(5 * time.Second)
				c.Start("n1")
				c.Settle()
			}
			return c.Handler("n1")
		}}
	})
}
