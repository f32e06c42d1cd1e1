package node_test

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestANodeStaysReadyThroughAnElection: all nodes notice an election, and some node must get
// the requests.
func TestANodeStaysReadyThroughAnElection(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		time.Sleep(10 * time.Second)
		c.Kill("n1")
		for range 100 {
			for _, at := range c.Names() {
				c.Must(c.Core(at).Member.Ready())
			}
			time.Sleep(50 * time.Millisecond)
		}
	})
}

// TestANodeThatLostTheMajorityIsNotReady also checks that the node logs this, and that it is
// ready again when the majority is back.
func TestANodeThatLostTheMajorityIsNotReady(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		log := &nodetest.Log{}
		c := nodetest.Start(t, nodetest.Options{Logger: log.Logger()})
		time.Sleep(10 * time.Second)
		c.Cut("n1", "")
		cut := time.Now()
		c.Await(10*time.Second, "n1 not to be ready", func() bool { return c.Core("n1").Member.Ready() != nil })
		if took := time.Since(cut); took < 4*time.Second {
			t.Errorf("it was not ready after %v", took)
		}
		if err := c.Core("n1").Member.Ready(); !strings.Contains(err.Error(), "meta group has no leader") {
			t.Errorf("it says: %v", err)
		}
		time.Sleep(time.Second)
		if n := log.Count("level=WARN", "not ready", "on=n1", "meta group has no leader", `away="[n2 n3]"`); n != 1 {
			t.Errorf("its log says so %d times", n)
		}
		asked := time.Now()
		if _, err := c.Core("n1").Accounts().Refresh(t.Context(), nodetest.Ref(0), nil); !errors.Is(err, model.ErrNoQuorum) || time.Since(asked) > 6*time.Second {
			t.Errorf("whoever asks it hears %v after %v", err, time.Since(asked))
		}
		for _, at := range []string{"n2", "n3"} {
			if err := c.Core(at).Member.Ready(); err != nil {
				t.Errorf("%s: %v", at, err)
			}
		}
		c.Heal("n1", "")
		c.Settle()
		time.Sleep(2 * time.Second)
		if again, all := log.Count("ready again", "on=n1"), log.Count("ready"); again != 1 || all != 2 {
			t.Errorf("%d lines say that it is ready again, of %d", again, all)
		}
	})
}
