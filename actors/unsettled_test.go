package actors_test

import (
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/internal/model"
)

// Writes that look uncertain and take effect.

// The disk stalls while the outcome is written, for longer than anybody waits.
func TestAccountIsAtRestAgainAfterAStall(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.account("crm")
		r.faults.set(func(f *faults) {
			f.commit = func(c model.Change, do func() (uint64, error)) (uint64, error) {
				rev, err := do()
				if c.After.Credential.Generation == 2 {
					err = model.ErrUnknownOutcome
				}
				return rev, err
			}
			f.barrier = func() error { return model.ErrNoQuorum }
		})
		if _, err := r.system.Refresh(t.Context(), ref, nil); !errors.Is(err, model.ErrNoQuorum) {
			t.Errorf("in the stall: %v", err)
		}
		r.faults.set(func(f *faults) { f.commit, f.barrier = nil, nil })
		time.Sleep(5 * time.Minute)
		if n := r.system.Counters().Actors.Load(); n != 0 || r.get(ref).Credential.Generation != 2 {
			t.Errorf("%d actors are busy five minutes later", n)
		}
	})
}

func TestAnswerThatWasStoredThoughTheWriteLookedUncertainIsTaken(t *testing.T) {
	inPair(t, func(t *testing.T, p *pair) {
		ref, grant := p.account("crm")
		var once sync.Once
		p.members["n2"].faults.set(func(f *faults) {
			f.commit = func(c model.Change, do func() (uint64, error)) (rev uint64, err error) {
				rev, err = do()
				if c.After.Credential.Generation == 2 {
					once.Do(func() { err = model.ErrUnknownOutcome })
				}
				return rev, err
			}
		})
		p.links.Store("n1>n2", true) // the answer comes when n2 asks for it, and is not offered
		p.links.Store("n2>n1", true)
		p.lose(ref, actors.PointSettling, absence{})
		time.Sleep(20 * time.Second) // the claim's time is over
		p.links.Delete("n2>n1")
		time.Sleep(time.Minute)
		p.links.Delete("n1>n2")
		time.Sleep(time.Minute) // n1 hears that it may forget the answer
		if a := p.get(ref); a.Credential.Generation != 2 || a.Claim != nil {
			t.Errorf("generation %d, claim %+v", a.Credential.Generation, a.Claim)
		}
		p.inOrder(ref, grant)
	})
}
