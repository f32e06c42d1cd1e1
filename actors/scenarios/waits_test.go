package scenarios

import (
	"errors"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

func TestEveryNodeSaysWhyARefreshWaits(t *testing.T) {
	for _, tc := range []struct {
		name       string
		begin      func(*testing.T, *nodetest.Cluster) error
		causes     []wire.Cause
		endIsKnown bool
	}{
		{"pause", func(t *testing.T, c *nodetest.Cluster) error {
			_, err := c.Core("n1").Registry.Integrations.PauseIntegration(t.Context(), nodetest.Integration, "maintenance")
			return err
		}, []wire.Cause{wire.CausePaused}, false},
		{"outage", func(_ *testing.T, c *nodetest.Cluster) error {
			return c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503})
		}, []wire.Cause{wire.CauseBackoff, wire.CauseCircuitOpen}, true}, // Chance decides how many attempts have failed.
	} {
		t.Run(tc.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, ctx, ref := nodetest.Start(t, nodetest.Options{}), nodetest.Within(t, 10*time.Minute), nodetest.Ref(0)
				c.Fill(ctx, "n1", 0)
				grant := c.Grant(ref)
				grant.ExpiresAt = time.Now().Add(20 * time.Second)
				c.Must(tc.begin(t, c))
				time.Sleep(time.Second) // All nodes learn of the pause.
				if _, _, err := c.Core("n1").Accounts().Import(ctx, grant); err != nil {
					t.Fatal(err)
				}
				time.Sleep(time.Until(grant.ExpiresAt))
				for _, name := range c.Names() {
					api := c.API(name, nodetest.AdminKey)
					// The first round makes the node ask for a read lease, under which it could answer without the leader.
					for round := range 2 {
						_, err := api.Token(ctx, ref.String(), 0)
						if e, ok := errors.AsType[*client.Error](err); !ok || e.Status != http.StatusServiceUnavailable || !slices.Contains(tc.causes, e.Cause) || e.Scope == "" {
							t.Errorf("%s, round %d: the error is %#v, want a cause in %v", name, round, err, tc.causes)
						}
						one, err := api.Account(ctx, ref.String())
						list, listErr := api.Accounts(ctx, client.AccountFilter{})
						if err := errors.Join(err, listErr); err != nil || len(list.Accounts) != 1 {
							t.Fatalf("%s lists %d accounts: %v", name, len(list.Accounts), err)
						}
						for where, w := range map[string]*wire.Wait{"account": one.Wait, "list": list.Accounts[0].Wait} {
							if w == nil || w.Work != wire.WorkRefresh || !slices.Contains(tc.causes, w.Cause) || w.Scope == "" || w.Until.IsZero() == tc.endIsKnown {
								t.Errorf("%s, round %d: the wait in the %s is %+v, want a cause in %v", name, round, where, w, tc.causes)
							}
						}
						time.Sleep(200 * time.Millisecond)
					}
				}
			})
		})
	}
}
