package admission

import (
	"cmp"
	"slices"
	"time"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
)

// A lane has a fixed number of places for calls in flight. A call that hangs keeps its place until it times
// out, so no tenant may take them all. All functions here are called with the lane's lock held.

type places struct {
	limits     catalog.RateLimit // this node's part of the provider's
	limiter    *rate.Limiter     // nil: no rate is known
	refill     *time.Timer       // fires when the rate or the node may allow another call
	inFlight   int
	inFlightOf map[string]int // by tenant
	// urgent calls have a caller that waits. They go before those of the schedule.
	urgent, scheduled queue
}

const (
	// tenantShare is how many places a tenant may have for each one that is free. So one tenant gets three
	// quarters of the places, and a second one three quarters of the rest.
	tenantShare = 3
	// standingQueue is how long the first caller may have waited when others are to join it.
	standingQueue = 100 * time.Millisecond
)

// updateLimits follows the integration's record and the node's share. A node can always send one request.
func (l *lane) updateLimits(now time.Time) {
	own := l.in.Entry.RateLimit
	if own != (catalog.RateLimit{}) {
		share := l.c.Share()
		part := func(n int) int { return min(n, max(1, int(float64(n)*share))) }
		own = catalog.RateLimit{RequestsPerSecond: own.RequestsPerSecond * share, Burst: part(max(own.Burst, 1)), Concurrency: part(own.Concurrency)}
	}
	switch {
	case own.RequestsPerSecond <= 0:
		l.limiter = nil
	case l.limiter == nil:
		l.limiter = rate.NewLimiter(rate.Limit(own.RequestsPerSecond), own.Burst)
	case own != l.limits: // A new limiter would allow another burst with each shard that moves.
		l.limiter.SetLimitAt(now, rate.Limit(own.RequestsPerSecond))
		l.limiter.SetBurstAt(now, own.Burst)
	}
	l.limits = own
}

func (l *lane) providerHasLimits() bool {
	return l.limiter != nil || l.limits.Concurrency != 0
}

func (l *lane) free() int {
	return cmp.Or(l.limits.Concurrency, l.c.Policy.Concurrency) - l.inFlight
}

// isWithinShare reports whether a tenant may have the next free place. The last of many is for a tenant that has none.
func (l *lane) isWithinShare(tenant string, now time.Time) bool {
	has, last := l.inFlightOf[tenant], l.free() <= 1 && l.inFlight > tenantShare
	return has == 0 || !last && has < tenantShare*max(l.free(), 1) || l.health.WorksAlone(tenant, now)
}

// enqueue gives a permit a place or queues it. It refuses a caller if more callers come than places become
// free. A burst makes no such queue, and a provider with limits of its own may always have one.
func (l *lane) enqueue(p *Permit, now time.Time) {
	stands := func(first *Permit) bool { return first != nil && now.Sub(first.since) > standingQueue }
	switch p.since = now; {
	case l.urgent.length+l.scheduled.length == 0 && l.isWithinShare(p.tenant(), now) && l.takePlace(p, now):
	case !p.request.Urgent:
		l.scheduled.push(p)
	case !l.providerHasLimits() && (stands(l.urgent.first(p.tenant())) || stands(l.next(&l.urgent, now))):
		l.decide(&p.request, model.CauseOverloaded.Refusal(model.ScopeIntegration, time.Second,
			"as many token requests of this integration or tenant are under way as refresh.concurrency allows, and others wait"))
	default:
		l.urgent.push(p)
	}
}

// takePlace gives the permit a place if one is free and the rate allows another call.
func (l *lane) takePlace(p *Permit, now time.Time) bool {
	if l.free() <= 0 {
		return false
	}
	if l.limiter != nil && !l.limiter.AllowN(now, 1) {
		l.setTimer(&l.refill, time.Duration((1-l.limiter.TokensAt(now))/float64(l.limiter.Limit())*float64(time.Second))+1)
		return false
	}
	l.inFlight++
	l.inFlightOf[p.tenant()]++
	p.placed = true
	l.decide(&p.request, nil)
	return true
}

// end takes a permit's place or its turn away, and tells the machine why.
func (l *lane) end(p *Permit, why health.Event, now time.Time) {
	if p.ended = true; p.placed {
		l.inFlight--
		if l.inFlightOf[p.tenant()]--; l.inFlightOf[p.tenant()] == 0 {
			delete(l.inFlightOf, p.tenant())
		}
	} else if !l.urgent.remove(p) {
		l.scheduled.remove(p)
	}
	delete(l.waiting, &p.request)
	l.step(why, now)
}

// fillPlaces gives out the free places. When a provider ends a stall, all places become free at once, so scheduled
// refreshes get only as many as the node has room for. A provider with limits could not make up for such a pause.
func (l *lane) fillPlaces(now time.Time) {
	l.fillFrom(&l.urgent, l.urgent.length, now)
	room := l.scheduled.length
	if room > 0 && l.work == model.WorkRefresh && !l.providerHasLimits() {
		room = l.c.Load.Room()
	}
	l.fillFrom(&l.scheduled, room, now)
}

// fillFrom gives places to at most so many permits of a queue, and comes back for the others.
func (l *lane) fillFrom(q *queue, most int, now time.Time) {
	for p := l.next(q, now); p != nil; p, most = l.next(q, now), most-1 {
		if most == 0 {
			l.setTimer(&l.refill, FullPause)
			return
		}
		if !l.takePlace(p, now) {
			return
		}
		q.remove(p)
	}
}

// next returns the permit of a queue that gets the next free place, or nil.
func (l *lane) next(q *queue, now time.Time) *Permit {
	for _, tenant := range q.turns {
		if l.isWithinShare(tenant, now) {
			return q.first(tenant)
		}
	}
	return nil
}

// queue has permits that wait for a place. The tenants take turns. The zero value is empty.
type queue struct {
	turns    []string
	byTenant map[string][]*Permit
	length   int
}

func (q *queue) push(p *Permit) {
	tenant := p.tenant()
	if q.byTenant == nil {
		q.byTenant = make(map[string][]*Permit)
	}
	if q.first(tenant) == nil {
		q.turns = append(q.turns, tenant)
	}
	q.byTenant[tenant] = append(q.byTenant[tenant], p)
	q.length++
}

// first returns the tenant's oldest permit, or nil.
func (q *queue) first(tenant string) *Permit {
	if waiting := q.byTenant[tenant]; len(waiting) > 0 {
		return waiting[0]
	}
	return nil
}

// remove reports whether the queue had the permit. Its tenant's next turn comes after those of all others.
func (q *queue) remove(p *Permit) bool {
	tenant := p.tenant()
	if !slices.Contains(q.byTenant[tenant], p) {
		return false
	}
	q.length--
	if q.turns, q.byTenant[tenant] = without(q.turns, tenant), without(q.byTenant[tenant], p); q.first(tenant) == nil {
		delete(q.byTenant, tenant)
	} else {
		q.turns = append(q.turns, tenant)
	}
	return true
}

// without removes an element. It moves those before it, because the element is nearly always one of the first.
func without[T comparable](s []T, element T) []T {
	copy(s[1:], s[:slices.Index(s, element)])
	clear(s[:1])
	return s[1:]
}

func (p *Permit) tenant() string { return p.request.Account.Tenant }
