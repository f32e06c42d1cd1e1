package scenarios

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// Package actors tests many kinds of failure. Here the callers also reach the leaders through other nodes.
func TestCallersOfAnyNodeWaitThroughABriefOutage(t *testing.T) {
	nodetest.Long(t)
	t.Parallel()
	const accounts, outage = 60, 500 * time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Must(c.PutIntegration(t.Context(), "n1"))
		c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503}))
		for i := range accounts {
			in := c.Grant(nodetest.Ref(i))
			in.ExpiresAt = time.Now().Add(-time.Second)
			if _, _, err := c.Core("n1").Accounts().Import(t.Context(), in); err != nil {
				t.Fatal(err)
			}
		}
		began := time.Now()
		var callers sync.WaitGroup
		for i := range accounts {
			callers.Go(func() {
				token, err := c.Core(c.Names()[i%3]).Accounts().Token(nodetest.Within(t, time.Minute), nodetest.Ref(i), 0)
				if waited := time.Since(began); err != nil || !c.Provider.TokenLive(token.Secret) || waited > 2*outage {
					t.Errorf("account %d, after %v: %v", i, waited, err)
				}
			})
		}
		time.Sleep(outage)
		if err := c.Provider.SetFaults(); err != nil {
			t.Error(err)
		}
		callers.Wait()
		t.Logf("the last caller had its token after %v; the provider got %d requests", time.Since(began), c.Provider.Report().Refreshes)
		c.Judge()
	})
}
