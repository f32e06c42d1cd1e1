package fitness

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"
)

const (
	// maxHosts bounds the failing hosts that a node remembers, and maxFailing those that it has probed at once.
	maxHosts   = 64
	maxFailing = 8
	// maxProbed bounds the hosts that a node probes for itself and for others.
	maxProbed = 3 * maxFailing
	// probeTimeout bounds one probe.
	probeTimeout = 2 * time.Second
	// A host is probed every quickProbes at first, and every slowProbes after quickPeriod.
	quickProbes = 2 * time.Second
	slowProbes  = 10 * time.Second
	quickPeriod = 20 * time.Second
	// failedProbes is how many probes in a row must fail while the other nodes reach the host. One is not enough at
	// the end of an outage, or if the provider drops some connections of everybody.
	failedProbes = 3
	// enoughTenants is how many tenants a node must fail, unless the host is the provider's own.
	enoughTenants = 2
	// A host is not probed again for restAfterSuccess if this node has reached it after all, and for restAfterOutage
	// if the others do not reach it either.
	restAfterSuccess = 10 * time.Second
	restAfterOutage  = time.Minute
	// forgetFailure is how long a failed request is a reason for probes.
	forgetFailure = time.Minute
)

// Failure is a request to a provider that got no answer, or was refused in a way that may concern this node's address.
type Failure struct {
	Target
	Tenant string
	// IsProvidersOwn is set if the catalogue names the host, so that it cannot be a tenant's server.
	IsProvidersOwn bool
	// IsTenantsChoice is set if the tenant may have named the host, in its own integration or in an account's variables.
	IsTenantsChoice bool
}

// failingHost is a host at which this node's requests have failed.
type failingHost struct {
	Target
	tenants           []string // at most enoughTenants
	isProvidersOwn    bool
	isOperatorsChoice bool
	failedAt          time.Time
	restsUntil        time.Time
	// contested counts the failed probes in a row that began while the other nodes reached the host.
	contested int
}

func (h *failingHost) isUnreachable() bool { return h.contested >= failedProbes }

// mayBeCustomersOwn reports whether a customer may decide which nodes the host admits.
func (h *failingHost) mayBeCustomersOwn() bool {
	isShared := h.isOperatorsChoice && len(h.tenants) >= enoughTenants
	return !h.isProvidersOwn && !isShared
}

// isObsolete reports whether the host no longer says anything about this node. A node that is set aside sends no requests,
// so failed probes must be enough to keep it there. Those of a customer's server are not, because they may fail for ever.
func (h *failingHost) isObsolete(s Situation) bool {
	isOld := s.Now.Sub(h.failedAt) >= forgetFailure
	if h.mayBeCustomersOwn() {
		return isOld || s.Self.Condition.IsAside()
	}
	return isOld && !h.isUnreachable()
}

// probing is the state of this node's probes of one host.
type probing struct {
	first, last time.Time // when the first and the last one began
	running     bool
	contested   bool // the other nodes reached the host when the last one began
	result      Reach
}

func (p *probing) isDue(now time.Time) bool {
	pause := quickProbes
	if now.Sub(p.first) >= quickPeriod {
		pause = slowProbes
	}
	return !p.running && now.Sub(p.last) >= pause
}

// providers finds out whether this node fails to reach hosts that the other nodes reach. It does no I/O: step says which
// probes to send, and probed takes their results. Its methods may be called concurrently.
type providers struct {
	mu      sync.Mutex
	failing map[string]*failingHost // by origin
	probes  map[string]*probing     // by origin
}

func newProviders() *providers {
	return &providers{failing: map[string]*failingHost{}, probes: map[string]*probing{}}
}

func (p *providers) note(f Failure, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	h := p.failing[f.Origin]
	if h == nil {
		if len(p.failing) >= maxHosts {
			delete(p.failing, slices.MaxFunc(slices.Collect(maps.Values(p.failing)), compareHosts).Origin)
		}
		h = &failingHost{}
		p.failing[f.Origin] = h
	}
	h.Target, h.failedAt = f.Target, now
	h.isProvidersOwn = h.isProvidersOwn || f.IsProvidersOwn
	h.isOperatorsChoice = h.isOperatorsChoice || !f.IsTenantsChoice
	if len(h.tenants) < enoughTenants && !slices.Contains(h.tenants, f.Tenant) {
		h.tenants = append(h.tenants, f.Tenant)
	}
}

// compareHosts puts the hosts first that say most about this node, so that many servers of one tenant displace none of them.
func compareHosts(a, b *failingHost) int {
	weight := func(h *failingHost) int {
		if h.isProvidersOwn {
			return enoughTenants
		}
		return len(h.tenants)
	}
	return cmp.Or(
		cmp.Compare(weight(b), weight(a)), cmp.Compare(b.contested, a.contested), b.failedAt.Compare(a.failedAt), cmp.Compare(a.Origin, b.Origin),
	)
}

// concernsTheNode reports whether failures at these hosts can be more than one tenant's problem.
func concernsTheNode(hosts []*failingHost) bool {
	tenants := map[string]bool{}
	for _, h := range hosts {
		if h.isProvidersOwn {
			return true
		}
		for _, tenant := range h.tenants {
			tenants[tenant] = true
		}
	}
	return len(tenants) >= enoughTenants
}

// findings are the result of one round.
type findings struct {
	failing     []Target         // see [Report]
	probed      map[string]Reach // see [Report]
	unreachable []string         // see [Situation]
	due         []Target         // to be probed now
}

// step takes one round. Of s, it uses the time, this node's condition, the members and their reports.
func (p *providers) step(s Situation) (f findings) {
	p.mu.Lock()
	defer p.mu.Unlock()
	var unreachable []*failingHost
	for _, h := range p.suspects(s) {
		f.failing = append(f.failing, h.Target)
		if h.isUnreachable() {
			unreachable = append(unreachable, h)
		}
	}
	if concernsTheNode(unreachable) {
		for _, h := range unreachable {
			f.unreachable = append(f.unreachable, h.Origin)
		}
		slices.Sort(f.unreachable)
	}
	wanted := slices.Clone(f.failing)
	for _, name := range slices.Sorted(maps.Keys(s.Peers)) {
		wanted = append(wanted, s.Peers[name].Failing...)
	}
	f.due, f.probed = p.schedule(wanted, s)
	return f
}

// suspects returns the hosts that are worth probing.
func (p *providers) suspects(s Situation) (hosts []*failingHost) {
	for origin, h := range p.failing {
		switch own := p.probes[origin]; {
		case s.Now.Before(h.restsUntil):
		case own != nil && s.othersFailAlike(origin, own.result):
			h.contested, h.restsUntil = 0, s.Now.Add(restAfterOutage)
		case h.isObsolete(s):
			delete(p.failing, origin)
		default:
			hosts = append(hosts, h)
		}
	}
	slices.SortFunc(hosts, compareHosts)
	if hosts = hosts[:min(len(hosts), maxFailing)]; !concernsTheNode(hosts) {
		return nil
	}
	return hosts
}

// schedule returns the wanted targets whose next probe is due, and the results so far. It forgets all other probes.
func (p *providers) schedule(wanted []Target, s Situation) (due []Target, results map[string]Reach) {
	kept := map[string]*probing{}
	for _, t := range wanted {
		if kept[t.Origin] != nil || len(kept) == maxProbed {
			continue
		}
		probe := p.probes[t.Origin]
		if probe == nil {
			probe = &probing{first: s.Now}
		}
		kept[t.Origin] = probe
		if probe.result != NotProbed {
			if results == nil {
				results = map[string]Reach{}
			}
			results[t.Origin] = probe.result
		}
		if probe.isDue(s.Now) {
			probe.running, probe.last = true, s.Now
			probe.contested = s.othersReach(t.Origin, max(probe.result, NoAnswer))
			due = append(due, t)
		}
	}
	p.probes = kept
	return due, results
}

// probed takes the result of a probe that step has asked for.
func (p *providers) probed(origin string, result Reach, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	probe := p.probes[origin]
	if probe == nil {
		return
	}
	hasNotImproved := result <= max(probe.result, NoAnswer)
	probe.running, probe.result = false, result
	h := p.failing[origin]
	switch {
	case h == nil || now.Before(h.restsUntil):
	case result == Answered, result == NotProbed:
		*h = failingHost{Target: h.Target, restsUntil: now.Add(restAfterSuccess)}
	case probe.contested && hasNotImproved:
		h.contested = min(h.contested+1, failedProbes)
	case !h.isUnreachable():
		h.contested = 0
	}
}

// othersReach reports whether the other nodes have a better result than the given one.
func (s Situation) othersReach(origin string, own Reach) bool {
	return s.isWorseThan(func(name string) bool { return s.Peers[name].Probed[origin] > own })
}

// othersFailAlike reports whether this node's probe has failed, and so many others have failed too that the remaining
// ones cannot change that.
func (s Situation) othersFailAlike(origin string, own Reach) bool {
	if own == NotProbed || own == Answered {
		return false
	}
	failed := countFunc(s.Members, func(name string) bool {
		result := s.Peers[name].Probed[origin]
		return result != NotProbed && result <= own
	})
	return failed > 0 && !s.isMajority(s.Living-failed)
}
