package sim

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// wrongClock draws one of the faults of clocks that read leases must survive.
func wrongClock(r *rand.Rand) WrongClock {
	c := WrongClock{Rate: oneOf(r, 0.76, 0.76, 1, 1.3)}
	if c.Suspends = often(r, 50); !c.Suspends {
		c.Step = oneOf(r, 0, time.Hour, -time.Hour)
	}
	return c
}

// readEverywhere asks each machine that serves for the account's token again and again, until ctx ends.
func readEverywhere(ctx context.Context, a *Account, machines []*Machine) {
	var readers sync.WaitGroup
	for _, m := range machines {
		readers.Go(func() {
			for pause(ctx, 10*time.Millisecond+rand.N(40*time.Millisecond)) {
				if m.serves() {
					_, _ = a.TokenAt(ctx, m)
				}
			}
		})
	}
	readers.Wait()
}

// witness makes it likely that a fault which begins when it returns finds read leases in use. It reads an
// account at all nodes from before the fault until a new leader can have been elected, and replaces or
// destroys the account's credential just after the fault has begun.
func (o *clusterRun) witness(busy context.Context) {
	if o.watched == nil || !o.watching.CompareAndSwap(false, true) {
		return
	}
	const before, after = 300 * time.Millisecond, 5 * time.Second
	ctx, cancel := context.WithTimeout(busy, before+after)
	o.wg.Go(func() {
		defer o.watching.Store(false)
		defer cancel()
		together(func() { readEverywhere(ctx, o.watched, o.w.activeMachines()) }, func() {
			if !pause(ctx, before+rand.N(100*time.Millisecond)) {
				return
			}
			if rand.IntN(3) == 0 {
				_ = o.watched.Disconnect(ctx)
			}
			if ctx.Err() == nil {
				_ = o.watched.Import(ctx)
			}
		})
	})
	pause(busy, before)
}

// disconnectBeside lets a follower of the account's shard get a read lease and then fail. The leader
// disconnects the account meanwhile.
func disconnectBeside(t *testing.T, clock WrongClock, fail func(s *stage, follower *Machine)) outcome {
	t.Helper()
	return enact(t, MachineOptions{Clock: func(int) WrongClock { return clock }}, func(ctx context.Context, s *stage) {
		leader := s.owner(ctx)
		follower := s.Machines[slices.IndexFunc(s.Machines, func(m *Machine) bool { return m != leader })]
		reading, stop := context.WithTimeout(ctx, 6*time.Second)
		defer stop()
		together(func() { readEverywhere(reading, s.a, []*Machine{follower}) }, func() {
			time.Sleep(3 * time.Second)
			fail(s, follower)
		}, func() {
			time.Sleep(3*time.Second + 10*time.Millisecond)
			if err := s.a.disconnectThrough(ctx, leader.Do); err != nil {
				t.Error(err)
			}
		})
	})
}

func cutOff(s *stage, m *Machine)  { s.isolate(m, 2*time.Second) }
func suspend(_ *stage, m *Machine) { m.Pause(2 * time.Second) }

func TestLeaseHolderReturnsNoStaleToken(t *testing.T) {
	skipWithRace(t)
	disconnectBeside(t, WrongClock{Rate: 0.76, Step: -time.Hour}, cutOff).complain(t, "a holder with slow clocks is cut off")
	disconnectBeside(t, WrongClock{Suspends: true}, suspend).complain(t, "a holder's machine is suspended")
}

// TestStaleTokenIsSeen gives the holder clocks that are far slower than the design allows, so that the
// leader acknowledges the disconnect while the holder still relies on its lease.
func TestStaleTokenIsSeen(t *testing.T) {
	skipWithRace(t)
	problems := disconnectBeside(t, WrongClock{Rate: 0.1}, cutOff).evidence.Problems()
	if !slices.ContainsFunc(problems, func(p string) bool { return strings.Contains(p, "I10") }) {
		t.Errorf("the stale token was not noticed: %v", problems)
	}
}
