package scenarios

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// withRepeater runs a test with a function that sends a request, checks the status, and lets the job finish.
func withRepeater(t *testing.T, test func(t *testing.T, c *nodetest.Cluster, send func(request, body string, want int) string)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		c.PutConnectable()
		test(t, c, func(request, body string, want int) string {
			t.Helper()
			time.Sleep(time.Second) // What was connected at the instant of a job counts as later.
			w := c.Call("n1", nodetest.AdminKey, request, body)
			if w.Code != want {
				t.Fatalf("%s %s: %d %s, want %d", request, body, w.Code, w.Body, want)
			}
			time.Sleep(time.Minute)
			return w.Body.String()
		})
	})
}

func TestRepeatedDeletionSparesTheNextOwnerOfTheID(t *testing.T) {
	t.Parallel()
	for _, request := range []string{"DELETE /v1/tenants/acme", "DELETE /v1/tenants/acme/users/ann"} {
		withRepeater(t, func(t *testing.T, c *nodetest.Cluster, send func(string, string, int) string) {
			c.Connect("ann", "mail")
			send(request, "", http.StatusAccepted)

			// A session is not stored, so no refusal could report it.
			session, err := c.Admin.CreateSession(t.Context(), wire.NewSession{Tenant: "acme", User: "ann", TTL: "24h"})
			c.Must(err)
			for _, step := range []struct {
				query string
				want  int
			}{{"?again=false", http.StatusOK}, {"", http.StatusUnauthorized}} {
				send(request+step.query, "", http.StatusOK)
				if got := c.Call("n1", session.Key, "GET /v1/session/connections", "").Code; got != step.want {
					t.Errorf("after %s%s, a later session gets %d", request, step.query, got)
				}
			}

			next := c.Connect("ann", "mail")
			if refusal := send(request, "", http.StatusConflict); !strings.Contains(refusal, "again=true") || !c.Provider.GrantAlive(next) {
				t.Errorf("the refusal gives no advice, or the new grant is revoked: %s", refusal)
			}
			send(request+"?again=true", "", http.StatusAccepted)
			c.AwaitRevoked(next)
		})
	}
}
