package scenarios

import (
	"encoding/json"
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

func TestRepeatedRevocationNeitherRevokesNorIgnoresLaterGrants(t *testing.T) {
	t.Parallel()
	const request, acme = "POST /v1/revocations", `{"tenant":"acme"}`
	for _, providerFails := range []bool{false, true} {
		withRepeater(t, func(t *testing.T, c *nodetest.Cluster, send func(string, string, int) string) {
			c.Connect("ann", "mail")
			repeated := http.StatusCreated
			if providerFails { // The first revocation stays under way.
				c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503, Endpoint: strict.EndpointRevoke}))
				repeated = http.StatusOK
			}
			send(request, acme, http.StatusCreated)
			send(request, acme, repeated)
			list, err := c.Admin.Revocations(t.Context())
			c.Must(err)
			last := list.Revocations[0].ID

			later := c.Connect("bob", "calendar")
			for _, selection := range []string{acme, `{}`} {
				if refusal := send(request, selection, http.StatusConflict); !strings.Contains(refusal, `\"after\": \"`+last) {
					t.Errorf("the refusal gives no advice: %s", refusal)
				}
			}
			send(request, `{"tenant":"globex"}`, http.StatusCreated)
			send(request, `{"tenant":"acme","again":false}`, http.StatusOK)
			c.Must(c.Provider.SetFaults())
			if _, err := c.Admin.Token(t.Context(), "acme/calendar", 0); err != nil {
				t.Fatalf("the later account: %v", err)
			}
			send(request, `{"tenant":"acme","after":"`+last+`"}`, http.StatusCreated)
			c.AwaitRevoked(later)
		})
	}
}

func TestRevocationAfterAnOutdatedOneIsRefused(t *testing.T) {
	t.Parallel()
	const request = "POST /v1/revocations"
	withRepeater(t, func(t *testing.T, c *nodetest.Cluster, send func(string, string, int) string) {
		idOf := func(answer string) string {
			var r wire.Revocation
			c.Must(json.Unmarshal([]byte(answer), &r))
			return r.ID
		}
		first := idOf(send(request, `{}`, http.StatusCreated))
		second := idOf(send(request, `{"again":true}`, http.StatusCreated))
		outdated, current := `{"after":"`+first+`"}`, `{"after":"`+second+`"}`
		send(request, outdated, http.StatusOK) // There is nothing to revoke.

		grant := c.Connect("ann", "mail")
		if refusal := send(request, outdated, http.StatusConflict); !strings.Contains(refusal, `\"after\": \"`+second) {
			t.Errorf("the refusal gives no advice: %s", refusal)
		}
		send(request, `{"after":"`+first+`","again":false}`, http.StatusOK)
		third := idOf(send(request, current, http.StatusCreated))
		c.AwaitRevoked(grant)

		grant = c.Connect("ann", "mail")
		if repeated := idOf(send(request, current, http.StatusOK)); repeated != third {
			t.Errorf("the repetition returns %s, want %s", repeated, third)
		}
		send(request, outdated, http.StatusConflict)
		if !c.Provider.GrantAlive(grant) {
			t.Error("the later grant is revoked")
		}
	})
}
