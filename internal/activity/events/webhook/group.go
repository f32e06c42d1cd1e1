package webhook

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// group delivers the events of one group while this node leads it. One goroutine owns all
// fields below, except the channels and the stats.
type group struct {
	d       *Dispatcher
	id      uint16
	store   Store
	cancel  context.CancelFunc
	drain   chan struct{} // closed: send nothing more, and exit when nothing is under way
	ended   chan struct{} // closed when the goroutine and the attempts have finished
	results chan result
	asks    chan *ask
	wake    chan struct{} // capacity 1: there may be a permit again
	flights sync.WaitGroup

	open, parked atomic.Int64 // sums over standings, for the metrics
	receiversMu  sync.Mutex
	receivers    map[string]model.ReceiverHealth // for [Dispatcher.Receivers]

	ledger    delivery.Ledger
	durable   uint64 // the cursor as it is stored
	rev       uint64
	standings map[string]*delivery.Standing
	lanes     map[string]*lane
	arrived   []result // results that are not committed yet
	draining  bool
	underWay  int

	// These are derived from the standings, so that an event costs nothing for the webhooks of other tenants.
	backlog     map[string]delivery.Standing // the standings with open deliveries, as they were last counted
	bytes       int64                        // their sum
	subscribers subscribers
	// reconciled is closed when the registry changes after the last reconciliation; nil: one is due.
	reconciled <-chan struct{}
}

// lane is one endpoint's part of a group.
type lane struct {
	// next is when the next delivery is due; zero: not known.
	next time.Time
	look bool // check for due deliveries, whatever next is
	// from is where the next scan of the due index begins. It skips the tombstones of
	// deliveries already made.
	from      time.Time
	flying    map[delivery.Place]time.Time // the deliveries under way, and when they were due
	orderKeys map[string]struct{}          // of the deliveries in flying
	starved   bool                         // it waits for a permit
	contact   model.Contact                // how the attempts went
}

// result is the result of an attempt.
type result struct {
	webhook, incarnation string
	place                delivery.Place
	orderKey             string
	attempts             int // attempts that the delivery had before
	attempt              Attempt
	known                bool
	unwanted             bool // nothing was sent, and the delivery must be forgotten
}

func newGroup(d *Dispatcher, id uint16, store Store, cancel context.CancelFunc) *group {
	return &group{
		d: d, id: id, store: store, cancel: cancel, drain: make(chan struct{}), ended: make(chan struct{}),
		results: make(chan result), asks: make(chan *ask), wake: make(chan struct{}, 1), lanes: make(map[string]*lane),
		receivers: make(map[string]model.ReceiverHealth), backlog: make(map[string]delivery.Standing),
	}
}

// againMin and againMax bound the wait before a group whose store failed starts again.
const (
	againMin = 50 * time.Millisecond
	againMax = 5 * time.Second
)

// run works until ctx is cancelled, or the group is drained.
func (g *group) run(ctx context.Context) {
	pauses := retry.Doubling(againMin, againMax)
	for {
		began := time.Now()
		err := g.serve(ctx)
		if err == nil || ctx.Err() != nil {
			return
		}
		if time.Since(began) > againMax {
			pauses.Reset()
		}
		if !errors.Is(err, model.ErrNotLeader) {
			g.d.log.Warn("webhook deliveries of a group begin again", "group", g.id, "err", err)
		}
		retry.Sleep(ctx, pauses.NextBackOff())
	}
}

// load reads the group's state from the store.
func (g *group) load() (err error) {
	if g.ledger, g.rev, err = g.store.DeliveryLedger(); err != nil {
		return err
	}
	g.durable = g.ledger.Cursor
	all, err := g.store.Standings()
	if err != nil {
		return err
	}
	g.standings = make(map[string]*delivery.Standing, len(all))
	for _, s := range all {
		if s.Open > 0 && s.Bytes <= 0 {
			if err := g.count(&s); err != nil {
				return err
			}
		}
		g.standings[s.Webhook] = &s
		g.lane(s.Webhook).lookAgain(time.Time{})
		if err := g.recall(&s); err != nil {
			return err
		}
	}
	g.reconciled = nil
	g.findSubscribers()
	for webhook := range g.lanes { // Each present or former standing has one.
		g.recount(webhook)
	}
	return nil
}

// serve works until something fails. It returns nil when it is drained.
func (g *group) serve(ctx context.Context) error {
	if err := g.load(); err != nil {
		return err
	}
	for {
		grown, changed := g.store.Grown(), g.d.registry.Changed()
		if err := g.settle(ctx); err != nil {
			return err
		}
		more, next := false, time.Time{}
		if !g.draining {
			if err := g.reconcileIfDue(ctx, changed); err != nil {
				return err
			}
			if err := g.limitTenants(ctx); err != nil {
				return err
			}
			var err error
			if more, err = g.intake(ctx); err != nil {
				return err
			}
			if next, err = g.launch(ctx); err != nil {
				return err
			}
		} else if g.underWay == 0 {
			return nil
		}
		if len(g.standings) == 0 {
			grown = nil // no endpoint wants events
		}
		if err := g.wait(ctx, more, next, grown, changed); err != nil {
			return err
		}
	}
}

// wait returns when there is something to do. If more is set, it returns at once.
func (g *group) wait(ctx context.Context, more bool, next time.Time, grown, changed <-chan struct{}) error {
	var timer <-chan time.Time
	if more {
		closed := make(chan time.Time)
		close(closed)
		timer = closed
	} else if !next.IsZero() {
		t := time.NewTimer(max(time.Until(next), time.Millisecond))
		defer t.Stop()
		timer = t.C
	}
	drain := g.drain
	if g.draining {
		drain = nil
	}
	select {
	case <-grown:
	case <-changed:
	case <-timer:
	case <-g.wake:
		for webhook := range g.backlog {
			l := g.lane(webhook)
			l.look, l.starved = l.look || l.starved, false
		}
	case r := <-g.results:
		g.arrive(r)
	case a := <-g.asks:
		if !g.answer(ctx, a) {
			return g.load()
		}
	case <-drain:
		g.draining = true
	case <-ctx.Done():
		return ctx.Err()
	}
	for { // all results that have arrived meanwhile go into one step
		select {
		case r := <-g.results:
			g.arrive(r)
		default:
			return nil
		}
	}
}

// arrive accepts the result of an attempt.
func (g *group) arrive(r result) {
	g.underWay--
	if !r.known {
		g.land(r)
		return
	}
	if !r.unwanted {
		g.lane(r.webhook).note(&r.attempt, time.Now().UTC())
	}
	g.arrived = append(g.arrived, r)
}

// land removes an attempt from those under way.
func (g *group) land(r result) {
	l := g.lane(r.webhook)
	delete(l.flying, r.place)
	delete(l.orderKeys, r.orderKey)
	l.look = true
}

func (g *group) lane(webhook string) *lane {
	l := g.lanes[webhook]
	if l == nil {
		l = &lane{flying: make(map[delivery.Place]time.Time), orderKeys: make(map[string]struct{})}
		g.lanes[webhook] = l
	}
	return l
}

// starve notes that nothing can be sent until a permit is free.
func (l *lane) starve() { l.starved, l.look, l.next = true, false, time.Time{} }

// lookAgain notes that a delivery is due at a time.
func (l *lane) lookAgain(at time.Time) {
	l.look = true
	if at.Before(l.from) {
		l.from = at
	}
}

// commitTimeout bounds how long the group waits for a step.
const commitTimeout = 10 * time.Second

// commit commits a step. The group's standings must already be as they are after the step.
// After an error the group must be loaded again.
func (g *group) commit(ctx context.Context, s delivery.Step) error {
	s.Expect, s.Ledger = g.rev, g.ledger
	bounded, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	rev, err := g.store.Commit(bounded, s)
	if errors.Is(err, model.ErrUnknownOutcome) {
		if barrier := g.store.Barrier(ctx); barrier != nil {
			err = fmt.Errorf("%w; %w", err, barrier)
		}
	}
	if err != nil {
		return err
	}
	g.rev, g.durable = rev, s.Ledger.Cursor
	for _, w := range s.Writes {
		if d := w.After; d != nil && !d.NextAt.IsZero() {
			g.lane(d.Webhook).lookAgain(d.NextAt)
		}
	}
	for i := range s.Standings {
		g.recount(s.Standings[i].Webhook)
	}
	return nil
}

// recount updates what is derived from the counts in an endpoint's standing, which may have been deleted.
func (g *group) recount(webhook string) {
	var now delivery.Standing
	var contact model.Contact
	if s := g.standings[webhook]; s != nil {
		now = *s
		contact = g.lane(webhook).contact
	}
	g.publish(webhook, model.ReceiverHealth{Pending: now.Open - now.Parked, Parked: now.Parked, Contact: contact})

	before := g.backlog[webhook]
	if now.Open > 0 {
		g.backlog[webhook] = now
	} else {
		now = delivery.Standing{}
		delete(g.backlog, webhook)
	}
	g.open.Add(int64(now.Open - before.Open))
	g.parked.Add(int64(now.Parked - before.Parked))
	g.bytes += now.Bytes - before.Bytes
}

// tally is a step that also updates the standings for what it writes.
type tally struct {
	g         *group
	step      delivery.Step
	standings map[string]*delivery.Standing
}

func (g *group) begin() *tally {
	return &tally{g: g, standings: make(map[string]*delivery.Standing)}
}

// standing returns an endpoint's standing, which the caller may change.
func (t *tally) standing(webhook string) *delivery.Standing {
	s := t.standings[webhook]
	if s == nil {
		s = &delivery.Standing{Webhook: webhook}
		if old := t.g.standings[webhook]; old != nil {
			*s = *old
		}
		t.standings[webhook] = s
	}
	return s
}

// write adds a write.
func (t *tally) write(before, after *delivery.Delivery) {
	t.step.Writes = append(t.step.Writes, delivery.Write{Before: before, After: after})
	count := func(d *delivery.Delivery, by int) {
		if d == nil {
			return
		}
		s := t.standing(d.Webhook)
		switch d.State {
		case delivery.Delivered:
			s.Kept += by
			if by > 0 && (s.Kept == 1 || d.Place.Compare(s.KeptFrom) < 0) {
				s.KeptFrom = d.Place
			}
		case delivery.Parked:
			s.Parked += by
			s.ParkedBytes += int64(by) * d.Size()
			fallthrough
		default:
			s.Open += by
			s.Bytes += int64(by) * d.Size()
		}
	}
	count(before, -1)
	count(after, 1)
}

// commit commits the step. If that fails, the group's state in memory is unchanged.
func (t *tally) commit(ctx context.Context) error {
	old := make(map[string]*delivery.Standing, len(t.standings))
	for id, s := range t.standings {
		old[id] = t.g.standings[id]
		t.step.Standings = append(t.step.Standings, *s)
		t.g.standings[id] = s
	}
	err := t.g.commit(ctx, t.step)
	if err != nil {
		for id, s := range old {
			t.g.standings[id] = s
			if s == nil {
				delete(t.g.standings, id)
			}
		}
	}
	return err
}
