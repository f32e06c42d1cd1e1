package admission

import (
	"maps"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/actors/hostlimit"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// A call to the host of a token endpoint needs a place there as well as in its lane. The integrations that share a host share its
// [hostlimit.Limit], and take turns when it is used up. Except for those of the controller's interface, all functions
// here are called with the lock held.

// host is the host and port of a token endpoint.
type host struct {
	hostlimit.Limit
	name       string
	turnover   turnover
	answeredAt time.Time
	answerTime average   // of the successes, without the commit of their claims
	lanes      []*lane   // that have calls queued for it, in the order of their turns
	permits    int       // that have not been released
	endedAt    time.Time // of the last one
}

// hostQueue counts the calls of one lane that are queued for one host.
type hostQueue struct {
	length int
	since  time.Time
}

// minHostsToSweep is how many hosts a node knows before it forgets any.
const minHostsToSweep = 1024

// hostOf returns the name of the host whose limit applies to a call. ok is false if none does. Revocations and
// introspection count if they would share a queue with the refreshes.
func hostOf(r *health.Request) (name string, ok bool) {
	entry, variables := &r.Integration.Entry, r.Account.Variables
	name = hosts.OfRefresh(entry, variables)
	endpoint := entry.IntrospectionURL
	if r.Work == model.WorkRevocation {
		endpoint = entry.RevocationURL
	}
	isApart := r.Work != model.WorkRefresh && endpoint != "" && hosts.OfEndpoint(entry, endpoint, variables) != name
	return name, r.Work != model.WorkCheck && !isApart
}

// joinHost gives a permit its host.
func (l *lane) joinHost(p *Permit, name string, now time.Time) {
	c, r := l.c, &p.request
	if c.hosts[name] == nil {
		c.sweepHosts(now)
		c.hosts[name] = &host{name: name}
	}
	p.host = c.hosts[name]
	p.host.permits++
	spends := schedule.Rotates(r.Integration, r.Account) && (r.Account.HasRefreshToken() || l.work != model.WorkRefresh)
	timeout := c.Policy.RequestTime(r.Integration)
	p.atHost = hostlimit.Request{Tenant: l.tenantAtHost(p.tenant()), Timeout: timeout, Spends: spends}
	p.host.Expect(&p.atHost, int(time.Duration(l.hostStart)*timeout/c.Policy.CallTimeout), now)
}

// sweepHosts forgets the idle hosts that have not been slow, each time that the number of hosts has doubled. Some
// providers have a host for each customer.
func (c *Controller) sweepHosts(now time.Time) {
	if c.hosts == nil {
		c.hosts = make(map[string]*host)
	}
	if len(c.hosts) < max(minHostsToSweep, 2*c.hostsKept) {
		return
	}
	maps.DeleteFunc(c.hosts, func(_ string, h *host) bool {
		return h.permits == 0 && now.Sub(h.endedAt) > hostlimit.IdleAfter && !h.WasLate(now)
	})
	c.hostsKept = len(c.hosts)
}

func (l *lane) tenantAtHost(tenant string) string {
	if l.work != model.WorkRefresh {
		return hostlimit.Background
	}
	return tenant
}

// hostAllows reports whether a party may begin a call. The nil host has no limit.
func (l *lane) hostAllows(who party, now time.Time) bool {
	return who.host == nil || who.host.Allows(l.tenantAtHost(who.tenant), now)
}

// isClosed reports whether no tenant may begin a refresh.
func (h *host) isClosed(now time.Time) bool { return h != nil && !h.HasRoom(now) && !h.HasReserve(now) }

// holdsBack reports whether calls queue because of the host. They do not if they spend most of their time on this node.
func (h *host) holdsBack(now time.Time) bool {
	return h != nil && !h.HasRoom(now) && 2*h.answerTime >= h.turnover.average
}

// countQueued notes that a call has entered the lane's queues, or has left them.
func (l *lane) countQueued(h *host, change int, now time.Time) {
	q, known := l.queuedFor[h]
	q.length += change
	switch {
	case q.length == 0:
		delete(l.queuedFor, h)
		if h != nil {
			h.lanes = without(h.lanes, l)
		}
		return
	case !known && h != nil:
		q.since = now
		h.lanes = append(h.lanes, l)
	}
	l.queuedFor[h] = q
}

// hasOpenHost reports whether one of the queued calls may have a place at its host. It spares a search of long queues.
func (l *lane) hasOpenHost(now time.Time) bool {
	for h := range l.queuedFor {
		if !h.isClosed(now) || l.work != model.WorkRefresh && h.Allows(hostlimit.Background, now) {
			return true
		}
	}
	return false
}

// awaitProbe has the lane woken when the first of the hosts for which it has calls may be probed, or ends a pause.
func (l *lane) awaitProbe(now time.Time) {
	var first time.Time
	for h := range l.queuedFor {
		if h.isClosed(now) {
			first = instant.Sooner(first, h.NextOpening(now))
		}
	}
	if !first.IsZero() {
		l.setTimer(&l.probe, first.Sub(now))
	}
}

// leaveHost releases a permit at its host, and gives the places that become free there to the lanes in turn.
func (p *Permit) leaveHost(result hostlimit.Result, now time.Time) {
	h := p.host
	h.permits--
	h.endedAt = now
	if !p.placed {
		return
	}
	wasFull := !h.HasRoom(now) || !h.Allows(hostlimit.Background, now)
	result.NodeIsBusy = p.lane.c.Load.waiting.Load() >= alwaysAdmittedRefreshes
	h.End(&p.atHost, result, now)
	if result.Succeeded {
		h.turnover.average.add(now.Sub(p.placedAt))
		h.answerTime.add(result.Took)
		h.answeredAt = now
	}
	mayBegin := func() bool {
		return !h.isClosed(now) || p.atHost.Tenant == hostlimit.Background && h.Allows(hostlimit.Background, now)
	}
	for begun, passed := 0, 0; wasFull && passed < len(h.lanes) && mayBegin(); passed++ {
		next := h.lanes[0]
		h.lanes = append(h.lanes[1:], next)
		if next.fillPlace(begun, now) {
			begun++
			passed = -1
		}
	}
	if !result.Succeeded { // The host may pause now, and then no request is left whose end would wake the lanes.
		for _, waiting := range h.lanes {
			waiting.awaitProbe(now)
		}
	}
}

// HoldsBack reports whether the refresh of an account would have to queue for the limit of its host.
func (c *Controller) HoldsBack(in *integration.Integration, a *model.Account) bool {
	name := hosts.OfRefresh(&in.Entry, a.Variables)
	c.mu.Lock()
	defer c.mu.Unlock()
	h := c.hosts[name]
	return h.holdsBack(time.Now()) && len(h.lanes) > 0
}

// HeldBack returns, for each integration whose refreshes queue for the limit of a host, the queue that began first.
func (c *Controller) HeldBack() map[string]model.HeldBack {
	all := make(map[string]model.HeldBack)
	for _, value := range c.lanes.Range {
		l := value.(*lane)
		if l.work != model.WorkRefresh {
			continue
		}
		c.mu.Lock()
		now := time.Now()
		for h, q := range l.queuedFor {
			oldest, known := all[l.integration]
			if h.holdsBack(now) && (!known || q.since.Before(oldest.Since)) {
				all[l.integration] = model.HeldBack{
					Host: h.name, Since: q.since, Limit: h.Size(now), AnswerTime: time.Duration(h.answerTime), AnsweredAt: h.answeredAt,
				}
			}
		}
		c.mu.Unlock()
	}
	return all
}
