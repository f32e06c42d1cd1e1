package webhook

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
)

// reconcileIfDue reconciles the group if the registry has changed, or was behind the last time. changed must be from
// before the call.
func (g *group) reconcileIfDue(ctx context.Context, changed <-chan struct{}) error {
	if g.reconciled != nil {
		select {
		case <-g.reconciled:
		default:
			return nil
		}
	}
	g.reconciled = changed
	if err := g.reconcile(ctx); err != nil {
		return err
	}
	g.findSubscribers()
	return nil
}

// reconcile updates what the group knows of endpoints from the registry. New endpoints get a
// standing, and deleted ones are forgotten. It also notes when an endpoint is disabled or
// enabled.
func (g *group) reconcile(ctx context.Context) error {
	t := g.begin()
	back := g.ledger.Cursor // the lowest After of the endpoints that begin
	seen := make(map[string]bool)
	for _, e := range g.d.registry.Endpoints() {
		if s := g.standings[e.ID]; s != nil && e.Revision < s.Seen {
			continue // an earlier leader knew a newer version
		}
		seen[e.ID] = true
		after, begins, err := g.adjust(t, e)
		if err != nil {
			return err
		}
		if begins {
			back = min(back, after)
		}
	}
	for id, s := range g.standings {
		switch {
		case seen[id]:
		case g.d.registry.Gone(id, s.Seen):
			t.step.Purge = append(t.step.Purge, id)
		default:
			// This node's registry does not have the current version of the endpoint yet.
			// Until then the cursor moves on with the others, and the endpoint is treated as
			// disabled. The registry may learn of a deletion without a change that it reports.
			g.reconciled = nil
			if !s.Off {
				g.switchOff(t, id)
			}
		}
	}
	if len(t.standings) == 0 && len(t.step.Purge) == 0 {
		return nil
	}
	if back < g.ledger.Cursor {
		// The outbox is read again from there, but only for the endpoints that begin.
		for id := range g.standings {
			if s := g.standings[id]; seen[id] && s.After < g.ledger.Cursor && t.standings[id] == nil {
				t.standing(id).After = g.ledger.Cursor
			}
		}
		g.ledger.Cursor = back
	}
	if err := t.commit(ctx); err != nil {
		return err
	}
	for _, id := range t.step.Purge {
		if t.standings[id] == nil {
			delete(g.standings, id)
			delete(g.lanes, id)
			g.recount(id)
		}
	}
	return nil
}

// adjust changes an endpoint's standing to match the registry. begins reports whether the end
// point gets events from after on, which may be behind the cursor.
func (g *group) adjust(t *tally, e *delivery.Endpoint) (after uint64, begins bool, err error) {
	s := g.standings[e.ID]
	if s != nil && s.Incarnation != e.Incarnation {
		t.step.Purge = append(t.step.Purge, e.ID)
		s = nil
	}
	switch {
	case s == nil && !e.Enabled, s != nil && s.Off && !e.Enabled, s != nil && !s.Off && e.Enabled:
		if s == nil && g.standings[e.ID] != nil { // it was deleted and made again, and is disabled
			*t.standing(e.ID) = delivery.Standing{Webhook: e.ID, Incarnation: e.Incarnation, Seen: e.Revision, Off: true, After: g.ledger.Cursor}
		}
		return 0, false, nil
	case s != nil && !e.Enabled:
		g.switchOff(t, e.ID)
		return 0, false, nil
	}
	if after, err = g.before(e.Since); err != nil {
		return 0, false, err
	}
	if s == nil {
		*t.standing(e.ID) = delivery.Standing{Webhook: e.ID, Incarnation: e.Incarnation, Seen: e.Revision, After: after}
		return after, true, nil
	}
	on := t.standing(e.ID)
	on.Off, on.After = false, max(on.After, after)
	g.lane(e.ID).lookAgain(time.Time{})
	return on.After, true, nil
}

// switchOff notes the position up to which an endpoint got events.
func (g *group) switchOff(t *tally, webhook string) {
	s := t.standing(webhook)
	s.Off, s.After = true, max(s.After, g.ledger.Cursor)
}

// before returns the position of the newest event that is older than since. That is usually one of the last, so it
// reads backwards, ever more at a time.
func (g *group) before(since time.Time) (uint64, error) {
	first, last, err := g.store.EventBounds()
	if err != nil {
		return 0, err
	}
	for size := model.EventPos(1); last >= first; size = min(2*size, maxEvents) {
		size = min(size, last-first+1)
		last -= size
		events, err := g.store.Events(last, int(size))
		if err != nil {
			return 0, err
		}
		for _, e := range slices.Backward(events) {
			if e.Event.At.Before(since) {
				return uint64(e.Pos), nil
			}
		}
	}
	return uint64(first) - 1, nil
}
