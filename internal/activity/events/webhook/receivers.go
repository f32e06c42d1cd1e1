package webhook

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/scancount"
)

// Receivers returns the endpoints that have open deliveries, or got one lately, by their ids.
func (d *Dispatcher) Receivers() map[string]model.ReceiverHealth {
	d.mu.Lock()
	groups := slices.Collect(maps.Values(d.groups))
	d.mu.Unlock()
	parts := []map[string]model.ReceiverHealth{d.lastTests()}
	for _, g := range groups {
		parts = append(parts, g.withDelays())
	}
	return model.JoinByID(parts)
}

// testResult is the result of the last test message to an endpoint, which then had this URL.
type testResult struct {
	url     string
	contact model.Contact
}

func (d *Dispatcher) noteTest(id, url string, a *Attempt) {
	result := testResult{url: url}
	noteAttempt(&result.contact, a, time.Now())
	d.mu.Lock()
	defer d.mu.Unlock()
	d.tests[id] = result
}

// lastTests returns the results of the tests, and forgets those of endpoints that were deleted or have moved.
func (d *Dispatcher) lastTests() map[string]model.ReceiverHealth {
	d.mu.Lock()
	defer d.mu.Unlock()
	all := make(map[string]model.ReceiverHealth)
	for id, result := range d.tests {
		if e, ok := d.registry.Endpoint(id); ok && e.URL == result.url {
			all[id] = model.ReceiverHealth{Test: result.contact}
		} else {
			delete(d.tests, id)
		}
	}
	return all
}

// soon is the longest wait for a next attempt that does not count as a delay.
const soon = time.Minute

// withDelays returns the published receivers, and adds since when deliveries are delayed. Each delivery backs off on
// its own, so they go on waiting after their receiver has accepted others. Any goroutine may call it.
func (g *group) withDelays() map[string]model.ReceiverHealth {
	g.receiversMu.Lock()
	all := maps.Clone(g.receivers)
	g.receiversMu.Unlock()
	scancount.Add(len(all))
	for id, r := range all {
		if r.Pending == 0 {
			continue
		}
		// After an error, the group is being given up, and its next leader reports it.
		if later, _, err := g.store.DueDeliveries(id, time.Now().Add(soon), far, nobody, 1); err == nil && len(later) > 0 {
			r.DelayedSince = later[0].FirstAt
			all[id] = r
		}
	}
	return all
}

// publish makes the state of a receiver readable for other goroutines.
func (g *group) publish(webhook string, r model.ReceiverHealth) {
	g.receiversMu.Lock()
	defer g.receiversMu.Unlock()
	if r == (model.ReceiverHealth{}) {
		delete(g.receivers, webhook)
	} else {
		g.receivers[webhook] = r
	}
}

// note adds the result of an attempt to what is known of its endpoint.
func (l *lane) note(a *Attempt, now time.Time) { noteAttempt(&l.contact, a, now) }

func noteAttempt(c *model.Contact, a *Attempt, now time.Time) {
	if a.Taken() {
		c.Succeed(now)
	} else {
		c.Fail(failureOf(a.Status, a.Error), now)
	}
}

func failureOf(status int, text string) string {
	if status != 0 {
		return fmt.Sprintf("HTTP %d", status)
	}
	return text
}

// remembered is how many pending deliveries of an endpoint [group.recall] reads.
const remembered = 16

// far is later than the time of any delivery.
var far = time.Unix(1<<40, 0)

// recall finds out from the pending deliveries whether an endpoint fails, for a group that was
// owned by another node or process.
func (g *group) recall(s *delivery.Standing) error {
	l := g.lane(s.Webhook)
	if s.Open == s.Parked || l.contact != (model.Contact{}) {
		return nil
	}
	due, _, err := g.store.DueDeliveries(s.Webhook, time.Time{}, far, func(delivery.Place) bool { return false }, remembered)
	for _, d := range due {
		if d.Attempts == 0 {
			continue
		}
		if since := l.contact.FailingSince; since.IsZero() || d.FirstAt.Before(since) {
			l.contact.FailingSince = d.FirstAt
		}
		if d.LastAt.After(l.contact.Failed) {
			l.contact.Failed, l.contact.Reason = d.LastAt, failureOf(d.Status, d.Error)
		}
	}
	return err
}
