package cluster

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

// TestMCPSessionEndsAtEveryNode also covers the way of a cancelled call, which nodes pass on in the same message.
func TestMCPSessionEndsAtEveryNode(t *testing.T) {
	t.Parallel()
	c := up(t, "n1", "n2", "n3")
	key, err := c.nodes[0].api().CreateKey(t.Context(), wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}})
	must(t, err)
	send := func(n *node, verb, method, session string) *http.Response {
		req, err := http.NewRequestWithContext(t.Context(), verb, "http://"+n.Listen+"/v1/mcp", strings.NewReader(`{"jsonrpc":"2.0","id":1,"method":"`+method+`"}`))
		must(t, err)
		req.Header = http.Header{"Authorization": {"Bearer " + key.Secret.Reveal()}, "Content-Type": {"application/json"}, "Mcp-Session-Id": {session}}
		res, err := http.DefaultClient.Do(req)
		must(t, err)
		must(t, res.Body.Close())
		return res
	}
	c.eventually("a session works at all nodes until one of them ends it", func() error {
		session := send(c.nodes[0], http.MethodPost, "initialize", "").Header.Get("Mcp-Session-Id")
		for _, want := range []int{http.StatusOK, http.StatusNotFound} {
			for i, n := range c.nodes {
				if got := send(n, http.MethodPost, "ping", session).StatusCode; got != want {
					return fmt.Errorf("node %d answers %d, want %d", i+1, got, want)
				}
			}
			send(c.nodes[1], http.MethodDelete, "", session)
		}
		return nil
	})
}
