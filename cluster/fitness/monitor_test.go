package fitness

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

const host = "https://provider.test"

// faults has what is wrong with the nodes whose names are in the key.
type faults map[string]func(*machine)

func TestOnlyANodeThatIsWorseOffThanAMajorityIsSetAside(t *testing.T) {
	for _, c := range []struct {
		what   string
		size   int
		faults faults
		aside  string
	}{
		{"no fault", 3, nil, ""},
		{"a slow disk", 3, faults{"n2": slowDisk}, "n2:disk"},
		{"a hanging disk", 3, faults{"n2": hangingDisk}, "n2:disk"},
		{"a clock that is behind", 3, faults{"n1": lateClock}, "n1:clock"},
		{"a clock that is ahead", 3, faults{"n1": func(m *machine) { m.clock = time.Hour }}, "n1:clock"},
		{"no route to the provider", 3, faults{"n3": noRoute}, "n3:providers"},
		{"an address that the provider blocks", 3, faults{"n3": blocked}, "n3:providers"},
		{"two nodes that do not reach each other", 3, faults{"n1": cutFrom("n3"), "n3": cutFrom("n1")}, "n3:peers"},
		{"the same in one direction", 3, faults{"n1": cutFrom("n3")}, "n3:peers"},
		{"a node that nobody reaches", 3, faults{"n2 n3": cutFrom("n1")}, "n1:peers"},
		{"a drained node", 3, faults{"n1": drained}, "n1:drained"},
		{"two faults among five nodes", 5, faults{"n1": slowDisk, "n4": noRoute}, "n1:disk n4:providers"},
		{"a fault and a death among five nodes", 5, faults{"n1": killed, "n4": lateClock}, "n4:clock"},

		{"all disks are slow", 3, faults{"n1 n2 n3": slowDisk}, ""},
		{"all disks hang", 3, faults{"n1 n2 n3": hangingDisk}, ""},
		{"two of three disks are slow", 3, faults{"n1 n2": slowDisk}, ""},
		{"a disk is not much slower", 3, faults{"n1": slowDisk, "n2 n3": func(m *machine) { m.sync = 300 * time.Millisecond }}, ""},
		{"a disk is slower, but fast enough", 3, faults{"n1": func(m *machine) { m.sync = 200 * time.Millisecond }}, ""},
		{"the provider is down", 3, faults{"n1 n2 n3": noRoute}, ""},
		{"the provider refuses every probe", 3, faults{"n1 n2 n3": blocked}, ""},
		{"all clocks are behind", 3, faults{"n1 n2 n3": lateClock}, ""},
		{"a clock differs a little", 3, faults{"n1": func(m *machine) { m.clock = 3 * time.Second }}, ""},
		{"all nodes are too busy to answer", 3, faults{"n1 n2 n3": func(m *machine) { m.delay = 3 * time.Second }}, ""},
		{"one node is too busy to answer", 3, faults{"n1": func(m *machine) { m.busy = true }}, ""},
		{"a dead node", 3, faults{"n3": killed}, ""},
		{"a fault beside a dead node", 3, faults{"n1": slowDisk, "n3": killed}, ""},
		{"a drain beside a dead node", 3, faults{"n1": drained, "n3": killed}, ""},
		{"a fault beside a drained node", 3, faults{"n1": drained, "n3": lateClock}, "n1:drained"},
		{"one of two nodes", 2, faults{"n1": slowDisk}, ""},
		{"three faults among six nodes", 6, faults{"n1": killed, "n2": drained, "n3": lateClock}, "n2:drained"},
		{"the guard is off", 3, faults{"n1": func(m *machine) { m.disabled, m.sync = true, 2*time.Second }}, ""},
	} {
		t.Run(c.what, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := newRig(t, c.size)
				for names, fault := range c.faults {
					r.set(names, fault)
				}
				traffic := func() { r.failRequests(host, false, "acme", "globex") }
				r.pass(25*time.Second, traffic)
				if got := r.aside(); got != c.aside {
					t.Fatalf("after 25 s, %q is set aside, want %q", got, c.aside)
				}
				r.pass(90*time.Second, func() {
					if c.aside == "" {
						traffic() // A node that is set aside has none.
					}
				})
				if got, times := r.aside(), r.timesSetAside(); got != c.aside || times != len(strings.Fields(c.aside)) {
					t.Fatalf("in the end %q is set aside, after %d changes; want %q", got, times, c.aside)
				}
				r.heal()
				r.pass(30*time.Second, nil)
				for _, name := range r.names {
					if condition := r.monitors["n1"].Condition(name); !condition.IsFit() {
						t.Errorf("%s has not returned: %+v", name, condition)
					}
				}
			})
		})
	}
}

func TestOneTenantsServersSetNoNodeAside(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, 3)
		r.set("n3", noRoute)
		ownServers := func() {
			for i := range 2 * maxHosts {
				r.failRequests(fmt.Sprintf("https://%d.acme.test", i), false, "acme")
			}
		}
		r.pass(time.Minute, ownServers)
		if got, probes := r.aside(), r.look("n1").probes; got != "" || probes > 0 {
			t.Errorf("%q is set aside, after %d probes", got, probes)
		}
		r.pass(20*time.Second, func() {
			r.failRequests(host, true, "acme")
			ownServers()
		})
		if got := r.aside(); got != "n3:providers" {
			t.Errorf("the provider's own host fails too, and %q is set aside", got)
		}
	})
}

func TestCustomersServersKeepNoNodeAside(t *testing.T) {
	at := func(origin, tenant string, isTenantsChoice bool) Failure {
		return Failure{Target: Target{Integration: "git", Origin: origin}, Tenant: tenant, IsTenantsChoice: isTenantsChoice}
	}
	for what, failures := range map[string][]Failure{
		"a server for each tenant":             {at("https://acme.test", "acme", false), at("https://globex.test", "globex", false)},
		"a server that two tenants have named": {at("https://acme.test", "acme", true), at("https://acme.test", "acme-staging", true)},
	} {
		t.Run(what, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := newRig(t, 3)
				traffic := func() {
					for _, f := range failures {
						if n3 := r.monitors["n3"]; !n3.Condition("n3").IsAside() {
							n3.NoteFailure(f)
						}
					}
				}
				want := func(when, aside string) {
					t.Helper()
					if got := r.aside(); got != aside {
						t.Fatalf("%s, %q is set aside, want %q", when, got, aside)
					}
				}
				r.set("n3", noRoute)
				r.pass(20*time.Second, traffic)
				want("at first", "n3:providers")
				r.pass(20*time.Second, nil)
				want("when nobody uses the servers", "")
				r.pass(20*time.Minute, traffic)
				if times := r.timesSetAside(); times > 8 {
					t.Errorf("the node was set aside %d times", times)
				}
				r.set("n2", slowDisk)
				r.pass(30*time.Second, traffic)
				want("when another node needs the place", "n2:disk")
				r.pass(forgetFailure+maxRecovery+time.Second, nil)
				if got := r.monitors["n3"].Condition("n3"); !got.IsFit() {
					t.Errorf("n3 is still unfit: %+v", got)
				}
			})
		})
	}
}

// A node that is still recovering must not keep the next one from being set aside.
func TestEachOfManyFaultsIsHandled(t *testing.T) {
	for seed := range uint64(4) {
		synctest.Test(t, func(t *testing.T) {
			r, rng := newRig(t, 3), rand.New(rand.NewPCG(seed, 3))
			kinds := []func(*machine){noRoute, blocked, noRoute, slowDisk, lateClock}
			traffic := func() { r.failRequests(host, false, "acme", "globex") }
			for episode := range 15 {
				victim := r.names[rng.IntN(3)]
				r.set(victim, kinds[rng.IntN(len(kinds))])
				r.pass(30*time.Second, traffic)
				if got := r.aside(); !strings.HasPrefix(got, victim+":") {
					t.Fatalf("seed %d, episode %d: %s is sick, and %q is set aside", seed, episode, victim, got)
				}
				r.heal()
				r.pass(time.Duration(15+rng.IntN(60))*time.Second, nil)
			}
		})
	}
}

func TestANodeThatIsNeededStillNamesItsCause(t *testing.T) {
	for cause, fault := range map[Cause]func(*machine){CauseDisk: slowDisk, CauseProviders: noRoute} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t, 3)
			r.set("n3", killed)
			r.set("n1", fault)
			r.pass(time.Minute, func() { r.failRequests(host, true, "acme") })
			if got := r.monitors["n2"].Condition("n1"); got.Cause != cause || got.Stage != StageNeeded {
				t.Errorf("%+v, want the cause %s", got, cause)
			}
		})
	}
}

func TestAProvidersOutagesSetNoNodeAside(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, rng := newRig(t, 3), rand.New(rand.NewPCG(1, 1))
		for range 40 {
			r.set("n1 n2 n3", noRoute)
			r.pass(time.Duration(1+rng.IntN(90))*time.Second, func() { r.failRequests(host, true, "acme") })
			r.set("n1 n2 n3", func(m *machine) { m.reach = nil })
			r.pass(time.Duration(1+rng.IntN(30))*time.Second, nil)
		}
		if times := r.timesSetAside(); times > 0 {
			t.Errorf("a node was set aside %d times", times)
		}
	})
}

func TestAnOutageCausesFewProbes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, 3)
		r.set("n1 n2 n3", noRoute)
		r.pass(10*time.Minute, func() { r.failRequests(host, true, "acme") })
		if probes := r.look("n1").probes; probes > 80 {
			t.Errorf("a node has sent %d probes in ten minutes", probes)
		}
	})
}

func TestFlappingIsBounded(t *testing.T) {
	for _, pause := range []time.Duration{3 * time.Second, 20 * time.Second, 3 * time.Minute} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t, 3)
			for began := time.Now(); time.Since(began) < time.Hour; {
				r.set("n2", slowDisk)
				r.pass(10*time.Second, nil)
				r.heal()
				r.pass(pause, nil)
			}
			if times := r.timesSetAside(); times < 1 || times > 6 {
				t.Errorf("with pauses of %v, the node was set aside %d times in an hour", pause, times)
			}
		})
	}
}

func TestANodeReturnsWhenAnotherDies(t *testing.T) {
	for _, fault := range []func(*machine){slowDisk, drained} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t, 3)
			r.set("n2", fault)
			r.pass(20*time.Second, nil)
			r.set("n1", killed)
			r.pass(2*time.Second, nil)
			if got := r.aside(); got != "" || r.isResigning("n2") || r.monitors["n2"].ForwardTo() != nil {
				t.Errorf("%q is set aside, and n2 resigns: %v", got, r.isResigning("n2"))
			}
		})
	}
}

func TestAHangingLeaderResignsUnlessAllHang(t *testing.T) {
	for hanging, resigns := range map[string]bool{"n1": true, "n1 n2": false, "n1 n2 n3": false} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t, 3)
			r.set("n1 n2 n3", func(m *machine) { m.synced, m.disabled = true, true })
			r.pass(time.Second, nil)
			r.set(hanging, hangingDisk)
			resigned := false
			r.pass(7*time.Second, func() { resigned = resigned || r.isResigning("n1") })
			if resigned != resigns {
				t.Errorf("the disks of %s hang, and n1 resigns: %v", hanging, resigned)
			}
		})
	}
}

// Faults begin at random nodes, often at the same moment, while messages take up to a second and a half.
func TestOnlyAMinorityIsEverSetAside(t *testing.T) {
	for seed := range uint64(12) {
		synctest.Test(t, func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 0))
			size := 3 + rng.IntN(4)
			r := newRig(t, size)
			for range 8 {
				for _, name := range r.names {
					kinds := []func(*machine){slowDisk, noRoute, drained, drained, cutFrom(r.names[rng.IntN(size)]), func(*machine) {}}
					r.set(name, kinds[rng.IntN(len(kinds))])
					r.set(name, func(m *machine) { m.delay = time.Duration(rng.IntN(375)) * time.Millisecond })
					time.Sleep(time.Duration(rng.IntN(2)*rng.IntN(1500)) * time.Millisecond)
				}
				r.failRequests(host, true, "acme")
				for range 200 {
					time.Sleep(100 * time.Millisecond)
					if aside := r.aside(); 2*len(strings.Fields(aside)) >= size {
						t.Fatalf("seed %d: of %d nodes, %s are set aside", seed, size, aside)
					}
				}
				r.heal()
				r.pass(time.Duration(rng.IntN(20))*time.Second, nil)
			}
		})
	}
}
