package webhook

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
)

// Config configures a Dispatcher.
type Config struct {
	Registry Registry
	Profiles Profiles
	// Transport carries the messages. It must refuse addresses that endpoints must not reach.
	Transport http.RoundTripper
	// Agent is the User-Agent of messages.
	Agent  string
	Policy Policy
	Logger *slog.Logger
	// Begin is closed when messages may be sent. nil: they always may.
	Begin <-chan struct{}
}

// Counters count from the start of the dispatcher.
type Counters struct {
	Delivered atomic.Int64 // deliveries that endpoints have accepted
	Failed    atomic.Int64 // attempts that failed
	Parked    atomic.Int64 // deliveries given up until a person replays them
	Replayed  atomic.Int64
	Dropped   atomic.Int64 // deliveries lost because there were too many open ones
	Missed    atomic.Int64 // events lost because the outbox dropped them unread
}

// Dispatcher delivers the events of the groups that this node leads. Methods may
// be called concurrently.
type Dispatcher struct {
	registry Registry
	profiles Profiles
	sender   sender
	policy   Policy
	log      *slog.Logger
	begin    <-chan struct{} // see Config
	permits  *permits
	counters Counters

	mu      sync.Mutex
	groups  map[uint16]*group
	tests   map[string]testResult // by endpoint
	stopped bool
}

// New returns a dispatcher that leads no group yet. It must be stopped.
func New(c Config) *Dispatcher {
	p := c.Policy.WithDefaults()
	if c.Begin == nil {
		always := make(chan struct{})
		close(always)
		c.Begin = always
	}
	return &Dispatcher{
		registry: c.Registry, profiles: c.Profiles, policy: p, log: c.Logger, begin: c.Begin, permits: newPermits(p.Concurrency), groups: make(map[uint16]*group),
		tests: make(map[string]testResult), sender: sender{transport: c.Transport, agent: c.Agent, timeout: p.Timeout},
	}
}

// Counters returns the live counters.
func (d *Dispatcher) Counters() *Counters { return &d.counters }

// Open returns how many deliveries of the groups led here are pending and
// parked, and how many attempts are under way.
func (d *Dispatcher) Open() (pending, parked, underWay int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, g := range d.groups {
		parkedHere := int(g.parked.Load())
		parked += parkedHere
		pending += int(g.open.Load()) - parkedHere
	}
	return pending, parked, d.permits.underWay()
}

// Lead begins to deliver the events of a group that this node leads from now on. When it
// returns, the earlier work for the group has stopped. Only one call at a time is allowed for a
// group.
func (d *Dispatcher) Lead(id uint16, store Store) {
	d.Yield(id)
	ctx, cancel := context.WithCancel(context.Background())
	g := newGroup(d, id, store, cancel)
	d.mu.Lock()
	if d.stopped {
		d.mu.Unlock()
		cancel()
		return
	}
	d.groups[id] = g
	d.mu.Unlock()
	go func() {
		defer close(g.ended)
		if g.awaitBegin(ctx) {
			g.run(ctx)
		}
		g.flights.Wait()
	}()
}

// Yield stops the work for a group, including attempts under way, and returns when it has
// stopped.
func (d *Dispatcher) Yield(id uint16) {
	d.mu.Lock()
	g := d.groups[id]
	delete(d.groups, id)
	d.mu.Unlock()
	if g != nil {
		g.cancel()
		<-g.ended
	}
}

// Stop stops the work for all groups. It sends nothing more, and waits until ctx is cancelled for
// messages under way and for their results to be stored. After Stop, Lead does nothing.
func (d *Dispatcher) Stop(ctx context.Context) {
	d.mu.Lock()
	d.stopped = true
	groups := d.groups
	d.groups = make(map[uint16]*group)
	d.mu.Unlock()
	for _, g := range groups {
		close(g.drain)
	}
	for _, g := range groups {
		select {
		case <-g.ended:
		case <-ctx.Done():
		}
		g.cancel()
		<-g.ended
	}
}

// Replay repeats deliveries of a group. The error is model.ErrNotLeader if this node does
// not own the group, and model.ErrNotFound if there is no such delivery.
func (d *Dispatcher) Replay(ctx context.Context, id uint16, r delivery.Replay) (out delivery.Replayed, err error) {
	if err := r.Validate(); err != nil {
		return delivery.Replayed{}, err
	}
	err = d.inGroup(ctx, id, func(ctx context.Context, g *group) (err error) {
		out, err = g.replay(ctx, &r)
		return err
	})
	return out, err
}

// Test sends a message of TypeTest to an endpoint, once, and returns the result. The end
// point may be disabled. The error is model.ErrNotFound if there is no such endpoint.
func (d *Dispatcher) Test(ctx context.Context, id, messageID string) (Attempt, error) {
	e, ok := d.registry.Endpoint(id)
	if !ok {
		return Attempt{}, model.ErrNotFound
	}
	now := time.Now().UTC()
	body, err := encode(&model.Event{Type: TypeTest, At: now, Ref: model.Ref{Tenant: e.Tenant}}, model.Profile{})
	if err != nil {
		return Attempt{}, err
	}
	secrets, err := d.registry.Secrets(ctx, e)
	if err != nil {
		return Attempt{}, err
	}
	a, ok := d.sender.send(ctx, e, secrets, message{messageID, now, body})
	if !ok {
		return a, context.Cause(ctx)
	}
	d.noteTest(id, e.URL, &a)
	return a, nil
}

// attempt sends a delivery once. ok is false if ctx cancelled the attempt.
func (d *Dispatcher) attempt(ctx context.Context, e *delivery.Endpoint, del *delivery.Delivery) (a Attempt, ok bool) {
	p, err := d.profileOf(ctx, &del.Event)
	if err != nil {
		if ctx.Err() != nil {
			return a, false
		}
		d.log.Error("the profile in an event does not open; the delivery is tried again", "webhook", e.ID, "event", del.Event.ID, "err", err)
		return Attempt{Error: "the account's holder and organisations do not open"}, true
	}
	body, err := encode(&del.Event, p)
	if err != nil {
		return Attempt{Error: "the event cannot be written as JSON"}, true
	}
	secrets, err := d.registry.Secrets(ctx, e)
	if err != nil {
		if ctx.Err() != nil {
			return a, false
		}
		d.log.Error("signing secret of a webhook does not open", "webhook", e.ID, "err", err)
		return Attempt{Error: "the signing secret does not open"}, true
	}
	a, ok = d.sender.send(ctx, e, secrets, message{del.Event.ID, time.Now(), body})
	if quotesProfile(a.Answer, p) {
		a.Answer = answerWithheld
	}
	return a, ok
}

// disable disables an endpoint that has answered that it is gone.
func (d *Dispatcher) disable(ctx context.Context, e *delivery.Endpoint) {
	const reason = "it answered 410 Gone"
	if err := d.registry.Disable(ctx, e, reason); err != nil && !errors.Is(err, context.Canceled) {
		d.log.Error("webhook that is gone could not be disabled; it is tried again with the next delivery", "webhook", e.ID, "err", err)
		return
	}
	d.log.Warn("webhook disabled", "webhook", e.ID, "reason", reason)
}

func draw() float64 { return rand.Float64() }
