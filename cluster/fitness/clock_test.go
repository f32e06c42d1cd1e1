package fitness

import (
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// One node's clock is set while other nodes die and return, so the cluster often cannot spare it.
func TestAWrongClockDecidesNothing(t *testing.T) {
	steps := []time.Duration{0, -time.Hour, time.Hour, 30 * 24 * time.Hour, -time.Minute}
	for seed := range uint64(8) {
		synctest.Test(t, func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 4))
			size := 3 + 2*rng.IntN(2)
			r := newRig(t, size)
			r.pass(10*time.Second, nil)
			monitor := r.monitors["n1"]
			for episode := range 12 {
				for _, name := range r.names[1+size/2:] {
					r.set(name, func(m *machine) { m.dead = rng.IntN(3) > 0 })
				}
				r.pass(10*time.Second, nil)
				step := steps[rng.IntN(len(steps))]
				r.set("n1", func(m *machine) { m.clock = step })
				if step != 0 && len(monitor.ForwardTo()) == 0 {
					t.Fatalf("seed %d, episode %d: the node answers requests right after a step to %v", seed, episode, step)
				}
				if rng.IntN(2) == 0 {
					monitor.cfg.Clock.comparison.Store(nil) // as after a restart
				}
				r.pass(7*time.Second, nil)
				if off := time.Until(monitor.cfg.Clock.Now()); off.Abs() > time.Second {
					t.Fatalf("seed %d, episode %d: the corrected time is off by %v", seed, episode, off)
				}
				if step != 0 && (!monitor.MustNotLead("n1") || len(monitor.ForwardTo()) == 0) {
					t.Fatalf("seed %d, episode %d: the node still works with a clock that is off by %v", seed, episode, step)
				}
				if other := r.monitors["n2"]; other.MustNotLead("n2") || other.ForwardTo() != nil {
					t.Fatalf("seed %d, episode %d: a node with the right time gives its work away", seed, episode)
				}
			}
		})
	}
}

func TestANodeKeepsItsWorkUnlessAnotherHasTheRightTime(t *testing.T) {
	for what, faults := range map[string]faults{
		"all clocks are set alike":       {"n1 n2 n3": lateClock},
		"all clocks are set differently": {"n1": lateClock, "n2": func(m *machine) { m.clock = time.Hour }, "n3": func(m *machine) { m.clock = -time.Hour }},
		"the others are dead":            {"n1": lateClock, "n2 n3": killed},
		"the guard is off":               {"n1": func(m *machine) { m.disabled, m.clock = true, time.Hour }},
	} {
		t.Run(what, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := newRig(t, 3)
				r.pass(10*time.Second, nil)
				for names, fault := range faults {
					r.set(names, fault)
				}
				r.pass(10*time.Second, nil)
				if slices.ContainsFunc(r.names, func(name string) bool {
					return r.monitors[name].MustNotLead(name) || r.monitors[name].ForwardTo() != nil
				}) {
					t.Error("a node gives its work away")
				}
			})
		})
	}
}

func TestAWrongClockIsCorrected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, 3)
		check := func(when string, ahead time.Duration) {
			t.Helper()
			if got := time.Until(r.monitors["n1"].cfg.Clock.Now()); (got - ahead).Abs() > 100*time.Millisecond {
				t.Errorf("%s, the time is %v ahead, want %v", when, got, ahead)
			}
		}
		r.set("n1", lateClock)
		check("right after a step back", 0)
		r.pass(10*time.Second, nil)
		check("after the next exchanges", 0)
		r.set("n2 n3", killed)
		r.pass(time.Hour, nil)
		check("without peers", 0)
		r.set("n1", func(m *machine) { m.clock = 0 })
		check("when the clock is fixed without peers", 0)
		r.set("n1", func(m *machine) { m.clock = time.Hour })
		check("after a step forward, which may be the end of a suspension", time.Hour)
		r.set("n2 n3", func(m *machine) { m.dead = false })
		r.pass(3*time.Second, nil)
		check("when the peers are back", 0)
	})
}
