package scenarios

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/wire"
)

func TestMintedKeyWorksOnEveryNodeUntilItsTenantOrParentIsDeleted(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Fill(nodetest.Within(t, time.Minute), "n1", 1)
		n1 := c.Core("n1")
		parent, parentText, err := n1.Registry.Keys.CreateKey(nodetest.Within(t, time.Minute), access.Key{Tenant: wire.All, Permissions: []string{wire.PermKeysMint, wire.PermProxy}})
		if err != nil {
			t.Fatal(err)
		}
		mint := func() string {
			t.Helper()
			spec := access.Key{Tenant: nodetest.Tenant, Permissions: []string{wire.PermProxy}, ExpiresAt: time.Now().Add(24 * time.Hour)}
			_, text, err := n1.Registry.Keys.Mint(nodetest.Within(t, time.Minute), parentText.Reveal(), spec)
			if err != nil {
				t.Fatal(err)
			}
			return text.Reveal()
		}
		awaitEverywhere := func(what, key string, valid bool) {
			t.Helper()
			for _, name := range c.Names() {
				c.Await(time.Minute, what+" at "+name, func() bool {
					_, ok := c.Core(name).Registry.Keys.Authenticate(key)
					return ok == valid
				})
			}
		}
		old := mint()
		awaitEverywhere("the key works", old, true)

		if _, err := n1.Offboarding.DeleteTenant(nodetest.Within(t, time.Minute), nodetest.Tenant, parent.ID, false); err != nil {
			t.Fatal(err)
		}
		c.Await(time.Hour, "the tenant is deleted", func() bool {
			j, err := n1.Registry.Jobs.Deletion(nodetest.Tenant)
			return err == nil && j.Stage == jobs.StageDone && !n1.Registry.Jobs.IsClosing(nodetest.Tenant)
		})
		time.Sleep(time.Second) // so that the next key is younger than the deletion
		newer := mint()
		awaitEverywhere("the key of a new tenant of that name works", newer, true)
		awaitEverywhere("the key of the deleted tenant is refused", old, false)

		if err := n1.Registry.Keys.DeleteKey(nodetest.Within(t, time.Minute), parent.ID); err != nil {
			t.Fatal(err)
		}
		awaitEverywhere("the key ends with its parent", newer, false)
	})
}
