package cluster

import (
	"errors"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// TestNodeWithoutAnAdminKeyFileKeepsTheKeyOfItsCluster: the node makes a key for the missing file, but
// nobody has chosen that key.
func TestNodeWithoutAnAdminKeyFileKeepsTheKeyOfItsCluster(t *testing.T) {
	t.Parallel()
	c := up(t, "n1")
	n := c.nodes[0]
	n.stop()
	must(t, os.Remove(c.path("admin.key")))
	n.start()
	c.eventually("the node is ready", n.ready)

	made, err := os.ReadFile(c.path("admin.key"))
	must(t, err)
	_, err = n.Client(wire.Secret(strings.TrimSpace(string(made)))).Cluster(t.Context())
	if e, ok := errors.AsType[*client.Error](err); !ok || e.Status != http.StatusUnauthorized {
		t.Errorf("the key that the node has made is not refused: %v", err)
	}
	if _, err := n.api().Cluster(t.Context()); err != nil {
		t.Errorf("the admin key of the cluster: %v", err)
	}
}
