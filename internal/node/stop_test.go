package node_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// The provider may take 45 seconds, and the commit five.
func TestAStoppingNodeBeginsOnlyRefreshesThatItCanFinish(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true, Provider: strict.Options{AccessTTL: 30 * time.Second}})
		c.Fill(t.Context(), "n1", 1)
		core, ref := c.Core("n1"), nodetest.Ref(0)
		core.Actors.WillStopAt(time.Now().Add(time.Minute))
		time.Sleep(9 * time.Second)
		last, err := core.Accounts().Refresh(t.Context(), ref, nil)
		if err != nil {
			t.Fatalf("with 51 seconds left: %v", err)
		}
		time.Sleep(2 * time.Second)
		if _, err := core.Accounts().Refresh(t.Context(), ref, nil); !errors.Is(err, model.ErrNoQuorum) {
			t.Errorf("with 49 seconds left: %v", err)
		}
		if _, err := core.Accounts().Token(t.Context(), ref, 0); err != nil {
			t.Errorf("the valid token: %v", err)
		}
		time.Sleep(40 * time.Second)
		if a, err := core.Accounts().Account(t.Context(), ref); err != nil || a.Credential.Generation != last.Credential.Generation {
			t.Errorf("the schedule has refreshed the account: generation %d, %v", a.Credential.Generation, err)
		}
	})
}
