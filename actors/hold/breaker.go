package hold

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Store has the holds of all nodes; [registry.Registry] implements it.
type Store interface {
	// Integration returns the integration as this node knows it. It does not block.
	Integration(id string) (*registry.Integration, bool)
	// ChangeHold is [registry.Registry.ChangeHold]. Integration returns the new hold afterwards.
	ChangeHold(ctx context.Context, id string, change func(registry.Hold) registry.Hold) (changed bool, err error)
}

// Breaker guards the refreshes of one node. Its methods, and those of its tickets, may be called
// concurrently. No callback runs under its lock.
type Breaker struct {
	store   Store
	write   func(func(context.Context) error)
	started time.Time

	mu     sync.Mutex
	gates  map[string]*gate // by integration
	after  []func()         // what runs when mu is unlocked
	closed bool
}

// New returns a breaker whose integrations are all in their slow start. write runs a change of the
// store in another goroutine, with a deadline.
func New(store Store, write func(func(context.Context) error)) *Breaker {
	return &Breaker{store: store, write: write, started: time.Now(), gates: make(map[string]*gate)}
}

// Ticket is the way of one refresh through the breaker. The zero value stands for a refresh that is
// not guarded, and its methods do nothing.
type Ticket struct {
	candidate
	gate    *gate
	decided func(refusal error)
	// missed is set if the account was long overdue when this process began. In a snapshot, these are
	// the accounts that production has refreshed since, whichever tenant they belong to.
	missed bool
	// The fields below are guarded by the breaker's lock.
	queued, done bool
	probeOf      time.Time // the beginning of the hold that it probes; zero: it is no probe
}

// Result is what came of a refresh.
type Result uint8

// The results.
const (
	Inconclusive Result = iota // the refresh token was not presented, or not judged
	Unanswered                 // it was presented, and nobody knows what became of it
	Refused                    // the provider says that the grant has expired or was revoked
	Succeeded
)

// ResultOf returns the result of a request. f is nil if it has succeeded.
func ResultOf(f *model.Failure) Result {
	switch {
	case f == nil:
		return Succeeded
	case f.Class == model.Terminal:
		return Refused
	case f.Class == model.Transient:
		return Inconclusive
	}
	return Unanswered
}

// errHeld is the answer to a refresh that is held.
func errHeld(integration string, wait time.Duration) error {
	return &model.Unavailable{
		Err: model.ErrProviderUnavailable, RetryAfter: min(max(wait, time.Second), time.Minute),
		Reason: fmt.Sprintf("held: the provider has refused several refresh tokens of %s in a row, so grantd presents no more of them; grantd status says how to continue", integration),
	}
}

var errClosed = &model.Unavailable{Err: model.ErrNoQuorum, Reason: "the node is stopping", RetryAfter: time.Second}

// unlock releases the lock and runs what had to wait for that.
func (b *Breaker) unlock() {
	after := b.after
	b.after = nil
	b.mu.Unlock()
	for _, fn := range after {
		fn()
	}
}

// Enter asks whether an account may be refreshed, and fills in t, which the caller must end with
// [Ticket.Done]. It returns an error if the refresh is held. If the refresh has to wait, queued is
// set, and decided is called later, with nil or with that error; decided must not block.
func (b *Breaker) Enter(t *Ticket, in *registry.Integration, rec *model.Account, cause Cause, decided func(refusal error)) (queued bool, err error) {
	c, guarded := candidateOf(in, rec, cause)
	if !guarded {
		return false, nil
	}
	now := time.Now()
	b.mu.Lock()
	defer b.unlock()
	if b.closed {
		return false, errClosed
	}
	g := b.gate(in.ID)
	g.restartIfInterrupted(&c, now)
	if c.exempt(g.hold) || g.held() && g.isCurrent(&c) {
		return false, nil
	}
	if g.held() && (cause != Scheduled || g.untilProbe(now) > 0) {
		return false, errHeld(g.id, g.untilProbe(now))
	}
	*t = Ticket{candidate: c, gate: g, decided: decided, missed: c.isDue(b.started.Add(-interruption))}
	if !g.held() && g.passesAtOnce(t, now) {
		return false, nil
	}
	t.queued = true
	g.queue = append(g.queue, t)
	if g.held() || g.hasRoom() {
		g.advance(now)
	}
	return true, nil
}

// Wait returns for how long the schedule need not offer refreshes of an integration.
func (b *Breaker) Wait(integration string, now time.Time) time.Duration {
	b.mu.Lock()
	defer b.unlock()
	if g := b.gate(integration); g.held() {
		return g.untilProbe(now)
	}
	return 0
}

// Changed tells the breaker that an integration was written or deleted.
func (b *Breaker) Changed(integration string) {
	b.mu.Lock()
	defer b.unlock()
	g := b.gate(integration)
	g.advance(time.Now())
	if _, exists := b.store.Integration(integration); !exists {
		g.close(&model.Unavailable{Err: model.ErrMisconfigured, Reason: "integration " + integration + " does not exist"})
		delete(b.gates, integration)
	}
}

// Close refuses the refreshes that wait, and all later ones.
func (b *Breaker) Close() {
	b.mu.Lock()
	defer b.unlock()
	b.closed = true
	for _, g := range b.gates {
		g.close(errClosed)
	}
}

// gate returns the gate of an integration, with its present hold. Call it with the lock held.
func (b *Breaker) gate(integration string) *gate {
	g := b.gates[integration]
	if g == nil {
		g = &gate{breaker: b, id: integration, since: b.started.Round(0), closed: b.closed}
		g.restart()
		b.gates[integration] = g
	}
	g.readHold()
	return g
}

// Hurry says that a caller now waits for a scheduled refresh, which is then not delayed on purpose.
func (t *Ticket) Hurry() {
	t.with(func(g *gate, now time.Time) {
		if t.queued && t.cause == Scheduled {
			t.cause = Requested
			g.advance(now)
		}
	})
}

// Check returns an error if a hold has begun since the refresh passed the breaker.
func (t *Ticket) Check() (err error) {
	t.with(func(g *gate, now time.Time) {
		if g.held() && t.probeOf.IsZero() && !t.exempt(g.hold) && !g.isCurrent(&t.candidate) {
			err = errHeld(g.id, g.untilProbe(now))
		}
	})
	return err
}

// Overdue says that the provider has not answered for long. The refresh gives up its place in the
// window, so that a few customers whose hosts hang do not stop all others.
func (t *Ticket) Overdue() {
	t.with(func(g *gate, now time.Time) {
		g.leave(t)
		g.advance(now)
	})
}

// Done ends the ticket. Only the first call counts. oneTenant matters for a refusal: it says that no
// other tenant is known to use the integration.
func (t *Ticket) Done(r Result, oneTenant bool) {
	t.with(func(g *gate, now time.Time) {
		if t.done {
			return
		}
		if t.done = true; t.queued {
			g.queue = without(g.queue, t)
		}
		g.leave(t)
		g.learn(t, r, oneTenant, now)
		g.advance(now)
	})
}

// with calls fn with the lock held, unless the refresh is not guarded.
func (t *Ticket) with(fn func(g *gate, now time.Time)) {
	if t.gate == nil {
		return
	}
	t.gate.breaker.mu.Lock()
	defer t.gate.breaker.unlock()
	t.gate.readHold()
	fn(t.gate, time.Now())
}
