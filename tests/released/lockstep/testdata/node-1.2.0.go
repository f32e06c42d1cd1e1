// This is the program in ../node for the sources of release 1.2.0.
package main

import (
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/tests/released/lockstep"
	"github.com/grantd/grantd/wire"
)

const adminKey = "the-admin-key-of-the-application"

func main() {
	lockstep.Main(func(t *testing.T, providers http.RoundTripper) lockstep.Local {
		c := nodetest.New(t, nodetest.Options{Expect: 1, Shards: 2, Providers: providers})
		return lockstep.Local{AdminKey: adminKey, Restart: func() http.Handler {
			if _, isRunning := c.Running("n1"); isRunning {
				c.Kill("n1")
				time.Sleep(5 * time.Second)
			}
			if err := c.Open(t.Context(), c.Config("n1", true)); err != nil {
				t.Fatal(err)
			}
			c.Settle()
			if err := c.Core("n1").Registry.Keys.EnsureAdmin(t.Context(), model.NewSecret(adminKey), wire.Permissions()); err != nil {
				t.Fatal(err)
			}
			return node.WholeAPI(c.Core("n1"), providers)
		}}
	})
}
