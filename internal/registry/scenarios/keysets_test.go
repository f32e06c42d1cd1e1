package scenarios

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestANodeThatIsBehindDoesNotSayWhatThereIsNot: only a node that hears from the leader may
// say that a tenant has no keyset. Other nodes say that the caller may try again.
func TestANodeThatIsBehindDoesNotSayWhatThereIsNot(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Fill(t.Context(), "n2", 1)
		leader, _ := c.MetaLeader("n1")
		open := func(at string) error {
			_, err := c.Core(at).Sealer.Open(nodetest.Within(t, 5*time.Second), model.Label{Tenant: "nobody", Account: "a"}, model.Sealed("x"))
			return err
		}
		for _, at := range c.Names() {
			if err := open(at); !errors.Is(err, model.ErrSealed) {
				t.Errorf("%s: %v", at, err)
			}
		}
		for _, at := range c.Names() {
			if at == leader {
				continue
			}
			c.Cut(at, "")
			if err := open(at); !errors.Is(err, model.ErrNoQuorum) || errors.Is(err, model.ErrSealed) {
				t.Errorf("%s, cut off: %v", at, err)
			}
			c.Heal(at, "")
		}
		c.Settle()
	})
}

// TestANodeIsReadyWhenItKnowsWhatTheOthersKnow.
func TestANodeIsReadyWhenItKnowsWhatTheOthersKnow(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.Fill(t.Context(), "n2", 1)
		leader, _ := c.MetaLeader("n1")
		c.Start("n4")
		c.Await(time.Minute, "n4 to be ready", func() bool { return c.Core("n4").Member.Ready() == nil })
		if _, ok := c.Core("n4").Registry.Integrations.Integration(nodetest.Integration); !ok {
			t.Errorf("n4 is ready and does not know of the integration; the leader is %s", leader)
		}
	})
}

// TestANodeThatIsCutOffCeasesToTakeKeys: it does not learn which keys are revoked. Until it
// stops, it serves fresh tokens, as in every fail-over.
func TestANodeThatIsCutOffCeasesToTakeKeys(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{TrustCopy: 3 * time.Minute})
		c.Fill(t.Context(), "n2", 1)
		leader, _ := c.MetaLeader("n1")
		names := slices.DeleteFunc(c.Names(), func(name string) bool { return name == leader })
		off, other := c.Core(names[0]), c.Core(names[1])
		time.Sleep(time.Second) // a write is done when two of three nodes have it; the third gets it by now
		c.Cut(names[0], "")
		time.Sleep(2 * time.Minute)
		if !off.Member.Current() || !other.Member.Current() {
			t.Errorf("keys are taken: by the node that is cut off %v, by another %v; want both", off.Member.Current(), other.Member.Current())
		}
		if tok, err := off.Accounts().Token(nodetest.Within(t, 20*time.Second), nodetest.Ref(0), 0); err != nil || !tok.Replica {
			t.Errorf("the fresh token of a replica: %v", err)
		}
		time.Sleep(2 * time.Minute)
		if off.Member.Current() || !other.Member.Current() {
			t.Errorf("after its time keys are taken: by the node that is cut off %v, by another %v; want the latter", off.Member.Current(), other.Member.Current())
		}
		c.Heal(names[0], "")
		c.Await(time.Minute, "the node to hear of keys again", off.Member.Current)
		c.Settle()
	})
}
