package fitness

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// machine is what a test can break at one node.
type machine struct {
	sync       time.Duration // of each sync
	hangsSince time.Time
	clock      time.Duration // ahead
	reach      func(origin string) Reach
	dead       bool
	drained    bool
	disabled   bool
	cutFrom    []string
	busy       bool
	delay      time.Duration // of each message

	probes int
	synced bool
}

// rig is a cluster of monitors in virtual time.
type rig struct {
	t        *testing.T
	names    []string
	monitors map[string]*Monitor

	mu       sync.Mutex
	machines map[string]*machine
	resigns  map[string]bool
	changes  int // times that a node was set aside
}

func newRig(t *testing.T, size int) *rig {
	r := &rig{t: t, monitors: map[string]*Monitor{}, machines: map[string]*machine{}, resigns: map[string]bool{}}
	for i := range size {
		name := fmt.Sprintf("n%d", i+1)
		r.names, r.machines[name] = append(r.names, name), &machine{sync: time.Millisecond, delay: time.Millisecond}
	}
	for _, name := range r.names {
		r.monitors[name] = New(r.config(name))
	}
	ctx, cancel := context.WithCancel(t.Context())
	var all sync.WaitGroup
	t.Cleanup(func() {
		cancel()
		all.Wait()
	})
	for _, name := range r.names {
		r.monitors[name].Start(ctx)
		all.Go(func() { r.monitors[name].Run(ctx) })
		time.Sleep(137 * time.Millisecond) // The rounds of real nodes are not in step either.
	}
	return r
}

func (r *rig) config(name string) Config {
	wasAside := false
	return Config{
		Node: name, Boot: "1", Logger: slog.New(slog.DiscardHandler), Changed: func() {},
		Clock:     NewClock(func() time.Time { return time.Now().Add(r.look(name).clock) }),
		Cluster:   func() Cluster { return r.cluster(name) },
		Ask:       func(ctx context.Context, to string, q Request) (Response, error) { return r.ask(ctx, name, to, q) },
		Disk:      func() Disk { return r.disk(name) },
		ProbeDisk: func() { r.set(name, func(m *machine) { m.synced = true }) },
		ProbeHost: func(_ context.Context, t Target) Reach {
			r.set(name, func(m *machine) { m.probes++ })
			if reach := r.look(name).reach; reach != nil {
				return reach(t.Origin)
			}
			return Answered
		},
		Decided: func(s Situation) {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.resigns[name] = HasBadDisk(s) && MayResign(s, r.names)
			if s.Self.Condition.IsAside() && !wasAside {
				r.changes++
			}
			wasAside = s.Self.Condition.IsAside()
		},
	}
}

func (r *rig) look(name string) machine {
	r.mu.Lock()
	defer r.mu.Unlock()
	return *r.machines[name]
}

// set changes the machines with the given names.
func (r *rig) set(names string, change func(*machine)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for name := range strings.FieldsSeq(names) {
		change(r.machines[name])
	}
}

func (r *rig) cluster(name string) Cluster {
	own := r.look(name)
	c := Cluster{Members: r.names, Drained: own.drained, Enabled: !own.disabled}
	for _, other := range r.names {
		if other != name && !own.dead && !r.look(other).dead {
			c.Living = append(c.Living, other)
		}
	}
	return c
}

func (r *rig) disk(name string) (d Disk) {
	r.set(name, func(m *machine) {
		switch {
		case !m.hangsSince.IsZero():
			d = Disk{Longest: time.Since(m.hangsSince), Pending: time.Since(m.hangsSince)}
		case m.synced || m.sync >= slowSync: // Otherwise the node is idle.
			d = Disk{Longest: m.sync, Synced: true}
		}
		m.synced = false
	})
	return d
}

func (r *rig) ask(ctx context.Context, from, to string, q Request) (a Response, err error) {
	if r.look(to).busy {
		return a, ErrBusy
	}
	travel := func() error {
		sender, receiver := r.look(from), r.look(to)
		arrival := time.After(sender.delay + receiver.delay)
		if slices.Contains(sender.cutFrom, to) || receiver.dead {
			arrival = nil
		}
		select {
		case <-arrival:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if err := errors.Join(travel(), asJSON(&q)); err != nil {
		return a, err
	}
	a = r.monitors[to].Answer(from, q)
	return a, errors.Join(travel(), asJSON(&a))
}

// asJSON replaces a value by what arrives of it at another node.
func asJSON[T any](v *T) error {
	text, err := json.Marshal(v)
	*v = *new(T)
	return errors.Join(err, json.Unmarshal(text, v))
}

// failRequests reports a failed request of each tenant at the nodes, unless they reach the host.
func (r *rig) failRequests(origin string, isProvidersOwn bool, tenants ...string) {
	for _, name := range r.names {
		if reach := r.look(name).reach; reach == nil || reach(origin) == Answered {
			continue
		}
		for _, tenant := range tenants {
			r.monitors[name].NoteFailure(Failure{Target: Target{Integration: "crm", Origin: origin}, Tenant: tenant, IsProvidersOwn: isProvidersOwn})
		}
	}
}

// aside lists the living nodes that are set aside, such as "n3:disk".
func (r *rig) aside() string {
	var all []string
	for _, name := range r.names {
		if c := r.monitors[name].Condition(name); c.IsAside() && !r.look(name).dead {
			all = append(all, name+":"+string(c.Cause))
		}
	}
	return strings.Join(all, " ")
}

// pass lets time pass, and calls each once a second.
func (r *rig) pass(d time.Duration, each func()) {
	for range int(d / time.Second) {
		if each != nil {
			each()
		}
		time.Sleep(time.Second)
	}
}

func (r *rig) timesSetAside() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.changes
}

func (r *rig) isResigning(name string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.resigns[name]
}

func (r *rig) heal() {
	r.set(strings.Join(r.names, " "), func(m *machine) { *m = machine{sync: time.Millisecond, delay: time.Millisecond} })
}

func slowDisk(m *machine)    { m.sync = 2 * time.Second }
func hangingDisk(m *machine) { m.hangsSince = time.Now() }
func lateClock(m *machine)   { m.clock = -5 * time.Minute }
func noRoute(m *machine)     { m.reach = func(string) Reach { return NoAnswer } }
func blocked(m *machine)     { m.reach = func(string) Reach { return Refused } }
func killed(m *machine)      { m.dead = true }
func drained(m *machine)     { m.drained = true }

func cutFrom(names ...string) func(*machine) { return func(m *machine) { m.cutFrom = names } }
