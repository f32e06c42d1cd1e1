package webhook

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/util/scancount"
)

// launch sends what is due, as far as there are permits. It returns when it must be called
// again; zero: when something changes.
func (g *group) launch(ctx context.Context) (next time.Time, err error) {
	now := time.Now().UTC()
	scancount.Add(len(g.backlog))
	for _, webhook := range slices.Sorted(maps.Keys(g.backlog)) {
		e, known := g.d.registry.Endpoint(webhook)
		if s := g.backlog[webhook]; s.Open == s.Parked || !known || !g.isOn(e) {
			continue
		}
		l := g.lane(e.ID)
		if l.look || !l.next.IsZero() && !l.next.After(now) {
			if err := g.launchTo(ctx, e, l, now); err != nil {
				return next, err
			}
		}
		if !l.next.IsZero() && (next.IsZero() || l.next.Before(next)) {
			next = l.next
		}
	}
	return next, nil
}

// launchTo sends what is due to one endpoint.
func (g *group) launchTo(ctx context.Context, e *delivery.Endpoint, l *lane, now time.Time) error {
	// During a backlog, each permit that becomes free wakes all groups. Those that come too late must read nothing.
	free := g.d.permits.free(e.ID, g.wake)
	if free == 0 {
		l.starve()
		return nil
	}
	limit := free + 1 // The last one makes the lane wait for a permit.
	skip := func(p delivery.Place) bool { _, flies := l.flying[p]; return flies }
	due, next, err := g.store.DueDeliveries(e.ID, l.from, now, skip, limit)
	if err != nil {
		return err
	}
	l.look, l.next = len(due) == limit, next // More may be due.
	if l.look {
		l.next = time.Time{}
	}
	for i := range due {
		if !g.d.permits.take(e.ID, g.wake) {
			l.starve()
			next = due[i].NextAt
			break
		}
		d := due[i]
		l.flying[d.Place] = d.NextAt
		l.orderKeys[d.OrderKey()] = struct{}{}
		g.underWay++
		g.flights.Go(func() { g.fly(ctx, e, d) })
	}
	l.from = now
	if !next.IsZero() && next.Before(now) {
		l.from = next
	}
	for _, at := range l.flying {
		if at.Before(l.from) {
			l.from = at
		}
	}
	return nil
}

// fly makes one attempt and hands over its result. It does not send an event that the end
// point has ceased to want since the event was taken in: the person who changed the endpoint
// may not be allowed to see it.
func (g *group) fly(ctx context.Context, e *delivery.Endpoint, d delivery.Delivery) {
	r := result{webhook: d.Webhook, incarnation: e.Incarnation, place: d.Place, orderKey: d.OrderKey(), attempts: d.Attempts}
	if r.unwanted = !e.Wants(&d.Event); r.unwanted {
		r.known = true
	} else if r.attempt, r.known = g.d.attempt(ctx, e, &d); r.known && r.attempt.Gone() {
		g.d.disable(ctx, e)
	}
	g.d.permits.give(e.ID)
	select {
	case g.results <- r:
	case <-ctx.Done():
	}
}
