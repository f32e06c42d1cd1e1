package limiter

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/registry"
)

// An integration has a fixed number of places for requests in flight. A request that hangs keeps its place
// until it times out, so no tenant may take them all. All functions here are called with the limiter's lock held.

// tenantShare is how many places a tenant may have for each one that is free. So one tenant gets three
// quarters of the places, and a second one three quarters of the rest.
const tenantShare = 3

// isWithinShare reports whether a tenant may have the next free place. A tenant that alone has had
// successes lately may have all places.
func (s *state) isWithinShare(tenant string, now time.Time) bool {
	return s.inFlightOf[tenant] < tenantShare*max(s.concurrency-s.inFlight, 1) ||
		s.successes[0].account.Tenant == tenant && !s.servesOthers(tenant, now)
}

// takePlace gives the permit a place if one is free and the rate allows another request.
func (l *Limiter) takePlace(p *Permit, now time.Time) bool {
	s := p.state
	if l.closed || s.inFlight >= s.concurrency {
		return false
	}
	if s.limiter != nil && !s.limiter.AllowN(now, 1) {
		l.startLater(s, now)
		return false
	}
	s.inFlight++
	s.inFlightOf[p.request.Tenant]++
	p.placed = true
	return true
}

func (s *state) freePlace(p *Permit) {
	p.placed = false
	s.inFlight--
	if s.inFlightOf[p.request.Tenant]--; s.inFlightOf[p.request.Tenant] == 0 {
		delete(s.inFlightOf, p.request.Tenant)
	}
}

// ready takes the permits off the queues that get a place now.
func (l *Limiter) ready(s *state, now time.Time) (out []*Permit) {
	for _, q := range [...]*queue{&s.urgent, &s.scheduled} {
		for p := s.next(q, now); p != nil && l.takePlace(p, now); p = s.next(q, now) {
			q.pop(p.request.Tenant)
			out = append(out, p)
		}
	}
	return out
}

// next returns the permit of a queue that gets the next free place, or nil.
func (s *state) next(q *queue, now time.Time) *Permit {
	for _, tenant := range q.turns {
		if s.isWithinShare(tenant, now) {
			return q.first(tenant)
		}
	}
	return nil
}

// startLater sets the timer for when the rate allows one more request.
func (l *Limiter) startLater(s *state, now time.Time) {
	if s.timer != nil {
		return
	}
	r := s.limiter.ReserveN(now, 1)
	wait := r.DelayFrom(now)
	r.CancelAt(now)
	s.timer = time.AfterFunc(wait, func() {
		l.mu.Lock()
		s.timer = nil
		ready := l.ready(s, time.Now())
		l.mu.Unlock()
		startAll(ready)
	})
}

// standingQueue is how long the first request may have waited when others are to join it.
const standingQueue = 100 * time.Millisecond

// hasStandingQueue reports whether the callers ahead of a tenant's request stay many, because more of them
// come than places become free. A burst is no such queue, and providers with a bound of their own may
// always have one.
func (s *state) hasStandingQueue(in *registry.Integration, tenant string, now time.Time) bool {
	stands := func(p *Permit) bool { return p != nil && now.Sub(p.since) > standingQueue }
	return s.limiter == nil && in.Entry.RateLimit.Concurrency == 0 && (stands(s.urgent.first(tenant)) || stands(s.next(&s.urgent, now)))
}

// queue has permits that wait for a place. The tenants take turns. The zero value is empty.
type queue struct {
	turns    []string
	byTenant map[string][]*Permit
	length   int
}

func (q *queue) push(p *Permit) {
	tenant := p.request.Tenant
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

// pop removes the tenant's oldest permit. The tenant's next turn comes after those of all others.
func (q *queue) pop(tenant string) {
	copy(q.turns[1:], q.turns[:slices.Index(q.turns, tenant)]) // Only the few tenants that have their share are ahead.
	q.turns = q.turns[1:]
	q.length--
	waiting := q.byTenant[tenant]
	if waiting[0] = nil; len(waiting) == 1 {
		delete(q.byTenant, tenant)
		return
	}
	q.byTenant[tenant], q.turns = waiting[1:], append(q.turns, tenant)
}
