package sim

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/cluster/fitness"
	"github.com/grantd/grantd/cluster/ring"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/registry/access"
)

const (
	// recoveryTime is how long after the first symptom all calls must succeed, if a majority is healthy.
	recoveryTime = 30 * time.Second
	// callLimit is how long such a call may take. After a second, a replica would hide that the leader was not found.
	callLimit = 900 * time.Millisecond
	// sickTTL is short, so that every shard needs refreshes all the time.
	sickTTL = 20 * time.Second
)

// ward is a cluster with sick nodes, and callers who use the nodes that are ready.
type ward struct {
	*World
	t        *testing.T
	accounts []*Account
}

// sickness is a fault, and the nodes that must be set aside because of it.
type sickness struct {
	what        string
	size, zones int
	strike      func(ctx context.Context, w *ward)
	aside       map[string]fitness.Cause
}

func sicknesses() []sickness {
	const long = time.Hour
	slowDisk := func(ctx context.Context, w *ward, m *Machine) {
		w.makeRoom(ctx, m)
		m.Slow(4*time.Second, long)
	}
	n3 := func(cause fitness.Cause) map[string]fitness.Cause { return map[string]fitness.Cause{"n3": cause} }
	return []sickness{
		{"a kill", 3, 0, func(_ context.Context, w *ward) { w.Machines[2].Lose(long, 100, 1) }, nil},
		{"a slow disk", 3, 0, func(ctx context.Context, w *ward) { slowDisk(ctx, w, w.Machines[2]) }, n3(fitness.CauseDisk)},
		{"a slow disk at the leader of meta", 3, 0, func(ctx context.Context, w *ward) { slowDisk(ctx, w, w.Machines[0]) }, map[string]fitness.Cause{"n1": fitness.CauseDisk}},
		{"no route to the provider", 3, 0, func(ctx context.Context, w *ward) { w.loseRoute(ctx, w.Machines[2]) }, n3(fitness.CauseProviders)},
		{"a clock that is behind", 3, 0, func(_ context.Context, w *ward) { w.Machines[2].SetClock(-5 * time.Minute) }, n3(fitness.CauseClock)},
		{"a clock that is ahead beside a dead node", 3, 0, func(_ context.Context, w *ward) {
			w.Machines[1].Lose(long, 100, 1)
			w.Machines[0].SetClock(time.Hour)
		}, nil},
		{"two nodes that do not reach each other", 3, 0, func(_ context.Context, w *ward) { w.cut(1, 3) }, n3(fitness.CausePeers)},
		{"a drain", 3, 0, func(ctx context.Context, w *ward) { w.setDrained(ctx, "n3", true) }, n3(fitness.CauseDrained)},
		{"a fault that comes and goes", 3, 0, func(ctx context.Context, w *ward) {
			w.makeRoom(ctx, w.Machines[2])
			w.Machines[2].Slow(4*time.Second, 12*time.Second)
			go func() {
				for pause(ctx, 20*time.Second) {
					w.Machines[2].Slow(4*time.Second, 12*time.Second)
				}
			}()
		}, n3(fitness.CauseDisk)},
		{"two faults among five nodes", 5, 0, func(ctx context.Context, w *ward) {
			slowDisk(ctx, w, w.Machines[1])
			w.loseRoute(ctx, w.Machines[3])
		}, map[string]fitness.Cause{"n2": fitness.CauseDisk, "n4": fitness.CauseProviders}},
		{"the loss of one of three zones", 6, 3, func(_ context.Context, w *ward) {
			w.Machines[0].Lose(long, 100, 1)
			w.Machines[3].Lose(long, 100, 1)
		}, nil},
	}
}

// With a healthy majority, calls succeed after recoveryTime, and the nodes return when the fault is over.
func TestASickNodeDoesNoMoreHarmThanADeadOne(t *testing.T) {
	skipWithRace(t)
	for _, s := range sicknesses() {
		t.Run(s.what, func(t *testing.T) {
			t.Parallel()
			treat(t, FleetOptions{Size: s.size, Zones: s.zones}, func(ctx context.Context, w *ward) {
				sick, heal := context.WithCancel(ctx)
				defer heal()
				s.strike(sick, w)
				w.call(ctx, recoveryTime)
				if calls, failures := w.call(ctx, 2*sickTTL); len(failures) > 0 {
					t.Errorf("%d of %d calls have failed, for example: %v", len(failures), calls, failures[0])
				}
				if got := w.aside(ctx); !maps.Equal(got, s.aside) {
					t.Errorf("set aside: %v, want %v", got, s.aside)
				}
				if s.aside["n3"] == fitness.CauseDrained {
					w.setDrained(ctx, "n3", false)
				}
			})
		})
	}
}

// The provider's answers arrive while the disks hang. A minute is longer than the node waits for its disk.
func TestAHangingDiskLosesNoAnswer(t *testing.T) {
	skipWithRace(t)
	for _, c := range []struct {
		nodes int
		stall time.Duration
	}{{1, 3 * time.Second}, {1, 10 * time.Second}, {1, time.Minute}, {3, 10 * time.Second}} {
		t.Run(fmt.Sprint(c.nodes, " for ", c.stall), func(t *testing.T) {
			t.Parallel()
			out := treat(t, FleetOptions{Size: 3}, func(ctx context.Context, w *ward) {
				w.makeRoom(ctx, w.Machines[:c.nodes]...)
				id, err := w.Provider.AddFault(strict.Fault{Kind: strict.FaultSlowAnswer, Delay: 2 * time.Second, Endpoint: strict.EndpointToken})
				if err != nil {
					t.Fatal(err)
				}
				refreshes := w.refreshAll(ctx, recoveryTime)
				time.Sleep(time.Second)
				w.Provider.RemoveFault(id)
				for _, m := range w.Machines[:c.nodes] {
					m.Stall(c.stall)
				}
				time.Sleep(c.stall / 2)
				if !w.Machines[0].current().drive.holds() && c.stall < time.Minute {
					t.Error("the disk does not hang")
				}
				refreshes.Wait()
				w.call(ctx, c.stall)
			})
			for _, a := range out.evidence.Cases {
				if a.Record == nil || a.Record.State != model.StateActive {
					t.Errorf("a grant is lost:\n%s", out.evidence.Story(&a))
				}
			}
		})
	}
}

// A node without a replica must also answer: the proxy and keys with a scope read the account before its token.
func TestEveryNodeServesValidTokensWithoutAMajority(t *testing.T) {
	skipWithRace(t)
	treat(t, FleetOptions{Size: 6}, func(ctx context.Context, w *ward) {
		a := w.accounts[0]
		var replicas []string
		_, _ = w.Machines[0].Do(ctx, func(_ context.Context, c *node.Core) error {
			replicas = c.Member.Replicas(ring.ShardOf(a.Ref, c.Member.Host().Shards()))
			return nil
		})
		if err := a.Refresh(ctx, nil); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second) // until the followers have applied that
		var living []*Machine
		for _, m := range w.Machines {
			if slices.Contains(replicas[:2], m.name()) {
				m.Lose(time.Minute, 100, 1)
			} else {
				living = append(living, m)
			}
		}
		time.Sleep(2 * time.Second)
		var all sync.WaitGroup
		for _, m := range living {
			all.Go(func() {
				_, err := m.Do(ctx, func(ctx context.Context, c *node.Core) error {
					ctx, cancel := context.WithTimeout(ctx, 8*time.Second)
					defer cancel()
					account, err := c.Accounts().Account(ctx, a.Ref)
					if err != nil {
						return err
					}
					token, err := c.Accounts().Token(ctx, a.Ref, 0)
					if err == nil && (!account.Replica || !token.Replica) {
						return errors.New("the answers are not marked")
					}
					return err
				})
				if err != nil {
					t.Errorf("at %s, with replicas on %v: %v", m.name(), replicas, err)
				}
			})
		}
		all.Wait()
	})
}

func TestANodeWithAWrongClockJudgesKeysByTheTimeOfTheOthers(t *testing.T) {
	skipWithRace(t)
	treat(t, FleetOptions{Size: 3}, func(ctx context.Context, w *ward) {
		const lifetime = time.Minute
		var text model.Secret
		_, err := w.Machines[0].Do(ctx, func(ctx context.Context, c *node.Core) (err error) {
			key := access.Key{Tenant: "tenant0", Permissions: []string{"tokens:read"}, ExpiresAt: time.Now().Add(lifetime)}
			_, text, err = c.Registry.Keys.CreateKey(ctx, key)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		accepts := func(c *node.Core) bool {
			_, ok := c.Registry.Keys.Authenticate(text.Reveal())
			return ok
		}
		for _, want := range []struct {
			clock time.Duration
			nodes int
		}{{10 * time.Minute, 3}, {-10 * time.Minute, 0}} {
			w.Machines[2].SetClock(want.clock)
			time.Sleep(lifetime * 2 / 3)
			if got := len(w.nodes(ctx, accepts)); got != want.nodes {
				t.Errorf("with one clock off by %v, %d nodes accept the key, want %d", want.clock, got, want.nodes)
			}
		}
	})
}

// treat runs a scenario on a cluster with accounts of several tenants, ends all faults, and checks every promise.
func treat(t *testing.T, fleet FleetOptions, scene func(context.Context, *ward)) outcome {
	t.Helper()
	out := simulate(t, func() (*World, func(context.Context) error, error) {
		world, err := NewCluster(strict.Options{AccessTTL: sickTTL}, fleet, MachineOptions{Shards: fleet.Size}, nil)
		w := &ward{World: world, t: t}
		return world, func(ctx context.Context) error {
			if err := w.admit(ctx); err != nil {
				return err
			}
			scene(ctx, w)
			return w.discharge(ctx)
		}, err
	})
	out.complain(t, t.Name())
	return out
}

func (w *ward) admit(ctx context.Context) error {
	in := demo
	in.AccessTTL = sickTTL
	steps := []func(context.Context) error{func(ctx context.Context) error { return w.Put(ctx, in) }, w.Subscribe, w.Settled}
	for i := range 4 * len(w.Machines) {
		a := w.NewAccount(fmt.Sprint("a", i), model.KindOAuth2, in)
		a.Ref.Tenant = fmt.Sprint("tenant", i)
		w.accounts, steps = append(w.accounts, a), append(steps, a.Import)
	}
	for _, step := range steps {
		if err := w.Insist(ctx, step); err != nil {
			return err
		}
	}
	return nil
}

// discharge ends the faults. Every node must then lead its shards again.
func (w *ward) discharge(ctx context.Context) error {
	w.Calm()
	for _, m := range w.Machines {
		m.Find()
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	if err := w.Settled(ctx); err != nil {
		return fmt.Errorf("the placement has not settled: %w%s", err, w.placed(ctx))
	}
	time.Sleep(sickTTL)
	w.Informed(ctx)
	return w.Insist(ctx, w.Look)
}

// makeRoom fills the write-ahead logs of the machines until they have begun large ones. A simulated disk is slow only
// while its log has room; see [drive].
func (w *ward) makeRoom(ctx context.Context, machines ...*Machine) {
	lacksRoom := func(m *Machine) bool {
		d := m.current().drive
		d.mu.Lock()
		defer d.mu.Unlock()
		return d.room-d.written < 500<<10
	}
	for i := 0; slices.ContainsFunc(machines, lacksRoom); i++ {
		_, err := machines[0].Do(ctx, func(ctx context.Context, c *node.Core) error {
			_, err := c.Member.KV().Put(ctx, fmt.Sprint("filler/", time.Now().UnixNano(), i), 0, make([]byte, 50<<10))
			return err
		})
		if err != nil {
			w.t.Fatal(err)
		}
	}
}

// loseRoute returns at the first symptom, when the machine's connections have timed out.
func (w *ward) loseRoute(ctx context.Context, m *Machine) {
	m.SetRoute(false)
	w.refreshAll(ctx, connectTimeout).Wait()
}

func (w *ward) refreshAll(ctx context.Context, timeout time.Duration) *sync.WaitGroup {
	var all sync.WaitGroup
	for _, a := range w.accounts {
		all.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			_ = a.Refresh(ctx, nil)
		})
	}
	return &all
}

func (w *ward) cut(a, b int) {
	w.Network.Cut(hostName(a), hostName(b))
	w.Network.Cut(hostName(b), hostName(a))
}

func (w *ward) setDrained(ctx context.Context, name string, drained bool) {
	_, err := w.Machines[0].Do(ctx, func(ctx context.Context, c *node.Core) error { return c.Member.SetDrained(ctx, name, drained) })
	if err != nil {
		w.t.Errorf("drain of %s: %v", name, err)
	}
}

// nodes returns the machines that serve, and whose node satisfies a condition.
func (w *ward) nodes(ctx context.Context, satisfies func(*node.Core) bool) (all []*Machine) {
	for _, m := range w.Machines {
		if !m.serves() {
			continue
		}
		_, _ = m.Do(ctx, func(_ context.Context, c *node.Core) error {
			if satisfies(c) {
				all = append(all, m)
			}
			return nil
		})
	}
	return all
}

func (w *ward) ready(ctx context.Context) []*Machine {
	return w.nodes(ctx, func(c *node.Core) bool { return c.Member.Ready() == nil })
}

// aside returns the nodes that are set aside, as all ready nodes see them.
func (w *ward) aside(ctx context.Context) map[string]fitness.Cause {
	var views []map[string]fitness.Cause
	w.nodes(ctx, func(c *node.Core) bool {
		view := map[string]fitness.Cause{}
		for _, name := range c.Member.Registered() {
			if condition := c.Member.Condition(name); condition.IsAside() {
				view[name] = condition.Cause
			}
		}
		if c.Member.Ready() == nil {
			views = append(views, view)
		}
		return false
	})
	for _, view := range views {
		if !maps.Equal(view, views[0]) {
			w.t.Errorf("the nodes disagree about who is set aside: %v", views)
		}
	}
	return views[0]
}

// call asks for two tokens a second, each at a node that is ready. An expired token is never allowed.
func (w *ward) call(ctx context.Context, d time.Duration) (calls int, failures []error) {
	var all sync.WaitGroup
	var mu sync.Mutex
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(500 * time.Millisecond) {
		a, ready := w.accounts[calls%len(w.accounts)], w.ready(ctx)
		calls++
		if len(ready) == 0 {
			ready = w.nodes(ctx, func(*node.Core) bool { return true })
		}
		m := ready[rand.IntN(len(ready))]
		all.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, callLimit)
			defer cancel()
			token, err := a.TokenAt(ctx, m)
			if err == nil && token.ExpiresAt.Before(time.Now()) {
				w.t.Errorf("%s has returned a token that expired at %v", m.name(), token.ExpiresAt)
			}
			if err != nil {
				mu.Lock()
				defer mu.Unlock()
				failures = append(failures, fmt.Errorf("%s at %s, %v: %w", a.Ref, m.name(), time.Now().Format(time.TimeOnly), err))
			}
		})
	}
	all.Wait()
	return calls, failures
}
