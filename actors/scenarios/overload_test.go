package scenarios

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// Replicas answer for seconds while a leader is silent, so they must not wait for raft's timer to learn of a commit.
func TestReplicasDropAReplacedTokenAtOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Fill(t.Context(), "n1", 2)
		reconnect := func(ref model.Ref) error { return c.Import(t.Context(), "n1", ref) }
		disconnect := func(ref model.Ref) error {
			_, err := c.Core("n1").Accounts().Disconnect(t.Context(), ref, model.RevokeNever)
			return err
		}
		for i, change := range []func(model.Ref) error{reconnect, disconnect} {
			time.Sleep(5 * time.Second)
			if err := change(nodetest.Ref(i)); err != nil {
				t.Fatal(err)
			}
			time.Sleep(20 * time.Millisecond)
			for _, at := range c.Names() {
				if token, _ := c.Core(at).Actors.ReplicaToken(t.Context(), nodetest.Ref(i), 0); token.Generation == 1 {
					t.Errorf("change %d: the replica of %s has the old token", i, at)
				}
			}
		}
	})
}

func TestCallersWhoShareAWaitLearnItsCause(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Shards: 1})
		c.Fill(t.Context(), "n1", 2)
		limited := nodetest.Spec()
		limited.Overrides["rate_limit"] = []byte(`{"requests_per_second": 0.01}`)
		c.Integrate(nodetest.Integration, limited)
		time.Sleep(time.Second)
		if _, err := c.Core("n1").Accounts().Refresh(t.Context(), nodetest.Ref(0), nil); err != nil { // This uses up the rate.
			t.Fatal(err)
		}
		var callers sync.WaitGroup
		for range 12 {
			for _, at := range append(c.Names(), c.Names()...) {
				callers.Go(func() {
					begun := time.Now()
					_, err := c.Core(at).Accounts().Token(t.Context(), nodetest.Ref(1), 24*time.Hour)
					why, ok := errors.AsType[*model.Unavailable](err)
					if took := time.Since(begun); !ok || why.Cause != model.CauseQueued || took > model.RefreshWaitTimeout+time.Second/4 {
						t.Errorf("at %s after %v: %v", at, took, err)
					}
				})
			}
			time.Sleep(time.Second)
		}
		callers.Wait()
	})
}
