package scenarios

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestASlowAnswerIsAwaitedForTheCallTimeout uses a whole node, because every layer between the account's
// actor and the provider could end the request sooner.
func TestASlowAnswerIsAwaitedForTheCallTimeout(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		setting, delay time.Duration
		stored         bool
	}{
		{0, 44 * time.Second, true},
		{0, 46 * time.Second, false},
		{5 * time.Second, 6 * time.Second, false},
		{5 * time.Minute, 299 * time.Second, true},
	} {
		t.Run(fmt.Sprint(tc.setting, ", answer after ", tc.delay), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.Start(t, nodetest.Options{Alone: true, Policy: actors.Policy{CallTimeout: tc.setting}})
				c.Fill(t.Context(), "n1", 1)
				c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultSlowAnswer, Delay: tc.delay}))
				accounts := c.Core("n1").Accounts()
				if _, err := accounts.Refresh(nodetest.Within(t, time.Second), nodetest.Ref(0), nil); err == nil {
					t.Fatal("the provider has answered at once")
				}
				time.Sleep(tc.delay)
				a, err := accounts.Account(t.Context(), nodetest.Ref(0))
				if err != nil || (a.Credential.Generation == 2) != tc.stored {
					t.Errorf("the account has generation %d, %v", a.Credential.Generation, err)
				}
			})
		})
	}
}
