package node_test

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

func TestEveryNodeShowsWhyARevocationFails(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Fill(t.Context(), "n1", 1)
		key := c.NewKey(wire.NewKey{Tenant: wire.All, Permissions: []string{wire.PermAdmin}})
		_, _, err := c.Core("n1").Registry.Integrations.PutIntegration(t.Context(), nodetest.Integration, nodetest.Spec(), model.NewSecret("disabled"))
		c.Must(err)
		c.Must(c.Core("n2").Member.CatchUp(t.Context()))
		c.Must(c.Core("n3").Member.CatchUp(t.Context()))
		_, err = c.API("n1", key).StartRevocation(t.Context(), wire.NewRevocation{})
		c.Must(err)
		isHiddenAt := func(at string) bool {
			return slices.ContainsFunc([]string{"status", "revocations", "accounts/" + nodetest.Ref(0).String()}, func(path string) bool {
				return !strings.Contains(c.Call(at, key, "GET /v1/"+path, "").Body.String(), "corrected client secret")
			})
		}
		isShown := func() bool { return !slices.ContainsFunc(c.Names(), isHiddenAt) }
		c.Await(10*time.Second, "the cause at all nodes", isShown)
		for _, name := range c.Names() {
			c.Kill(name)
			c.Await(time.Minute, "the cause without "+name, isShown)
			c.Start(name)
		}
	})
}
