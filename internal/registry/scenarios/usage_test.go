package scenarios

import (
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestUseOfAPIsComesFromAllNodes, and stays when a node restarts.
func TestUseOfAPIsComesFromAllNodes(t *testing.T) {
	nodetest.Long(t)
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{RareHeartbeats: true})
		c.Must(c.PutIntegration(t.Context(), "n1"))
		today := time.Now().UTC().Format(time.DateOnly)
		stored := func(at string, areas ...string) func() bool {
			want := make(map[string]string)
			for _, area := range areas {
				want[area] = today
			}
			return func() bool {
				in, ok := c.Core(at).Registry.Integrations.Integration(nodetest.Integration)
				if !ok {
					return false
				}
				u, err := c.Core(at).Registry.Usage.Of(in)
				return err == nil && !u.Since.IsZero() && maps.Equal(u.Areas, want)
			}
		}
		for range 100 {
			c.Core("n1").Usage.Note(nodetest.Integration, "api.test/contacts")
			c.Core("n2").Usage.Note(nodetest.Integration, "api.test/contacts")
			c.Core("n2").Usage.Note(nodetest.Integration, "api.test/deals")
		}
		c.Await(6*time.Minute, "the use of two nodes", stored("n3", "api.test/contacts", "api.test/deals"))

		c.Core("n1").Usage.Note(nodetest.Integration, "api.test/notes")
		c.Stop("n1")
		c.Start("n1")
		c.Await(time.Minute, "what the node noted before it stopped", stored("n1", "api.test/contacts", "api.test/deals", "api.test/notes"))
	})
}
