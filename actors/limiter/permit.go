package limiter

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Request describes a request that wants a place.
type Request struct {
	Tenant string
	// Account is nil if the request does not go to the host that the account's variables select.
	Account *model.Account
	// Urgent is set if a caller waits for the request.
	Urgent bool
	// LacksToken is set if that caller has no valid token, and the request may be an early retry.
	LacksToken bool
	// SkipsBackoff is set if the account's own back-off is not over yet.
	SkipsBackoff bool
}

// Permit is the right to send one request to a provider. It has a place among the integration's
// requests, or waits for one. If it is the probe of an open circuit, only its own end frees the
// circuit for another probe. The zero value holds nothing, and [Permit.Done] does nothing for it.
type Permit struct {
	limiter *Limiter
	state   *state
	in      *registry.Integration // as it was when the permit was asked for
	request Request
	since   time.Time
	start   func()
	// The limiter's lock guards the fields below.
	probes []*circuit
	placed bool
}

// Acquire fills in p, and takes a place for it. If there is none, p queues, and start is called when it has
// one; start must not block. why is set if the request may not queue now. Once p has a place, the caller must
// call [Permit.Done].
func (l *Limiter) Acquire(p *Permit, in *registry.Integration, r Request, now time.Time, start func()) (placed bool, why *model.Unavailable) {
	l.mu.Lock()
	s := l.state(in)
	if why := s.admit(in, r, now, l.policy); why != nil {
		l.mu.Unlock()
		return false, why
	}
	*p = Permit{limiter: l, state: s, in: in, request: r, since: now, start: start}
	p.beginProbes(now)
	if s.urgent.length+s.scheduled.length == 0 && s.isWithinShare(r.Tenant, now) && l.takePlace(p, now) {
		l.mu.Unlock()
		return true, nil
	}
	if r.Urgent {
		s.urgent.push(p)
	} else {
		s.scheduled.push(p)
	}
	ready := slices.DeleteFunc(l.ready(s, now), func(other *Permit) bool { return other == p })
	placed = p.placed
	l.mu.Unlock()
	startAll(ready)
	return placed, nil
}

// Wait is [Limiter.Acquire] and [Permit.Check] for a caller that may block.
func (l *Limiter) Wait(ctx context.Context, in *registry.Integration, r Request) (*Permit, error) {
	p := new(Permit)
	queued, started := context.WithCancel(context.Background())
	placed, why := l.Acquire(p, in, r, time.Now(), started)
	if !placed && why == nil {
		select {
		case <-queued.Done():
			why = p.Check(in, r, time.Now())
		case <-ctx.Done():
			context.AfterFunc(queued, func() { p.Done(Outcome{}, time.Now()) })
			return nil, ctx.Err()
		}
	}
	if why != nil {
		p.Done(Outcome{}, time.Now())
		return nil, why
	}
	return p, nil
}

// admit says why a request may not queue now, or returns nil. Call it with the lock held.
func (s *state) admit(in *registry.Integration, r Request, now time.Time, p Policy) *model.Unavailable {
	name, host := s.failingHost(in, r.Account)
	if why := host.refusal(name, r, now, p); why != nil {
		return why
	}
	if why := s.refusal(in, r, now, p); why != nil {
		return why
	}
	if r.Urgent && s.hasStandingQueue(in, r.Tenant, now) {
		return &model.Unavailable{Err: model.ErrOverloaded, Reason: "as many token requests of this integration or tenant are under way as refresh.concurrency allows, and others wait", RetryAfter: time.Second}
	}
	if isProbe := s.opened > 0 || host != nil && host.opened > 0; r.SkipsBackoff && !isProbe { // Probes are paced already.
		return s.takeTenantTurn(r.Tenant, now, p)
	}
	return nil
}

// beginProbes makes the permit the probe of each of its circuits that has opened. Other requests then
// wait for its outcome.
func (p *Permit) beginProbes(now time.Time) {
	probe := func(c *circuit) {
		if c.opened > 0 && !c.spares(p.request) {
			c.probe, p.probes = p, append(p.probes, c)
		}
	}
	probe(&p.state.circuit)
	if _, host := p.state.failingHost(p.in, p.request.Account); host != nil {
		probe(&host.circuit)
	}
	if p.in.Broken {
		p.state.nextProbe = now.Add(p.limiter.policy.brokenPause(p.in, now))
	}
}

// Check says why a request that has waited for its place must not be sent after all: the provider has
// failed, or has refused the client, meanwhile. in and r are the integration and the request as they are now.
func (p *Permit) Check(in *registry.Integration, r Request, now time.Time) *model.Unavailable {
	l, s := p.limiter, p.state
	l.mu.Lock()
	defer l.mu.Unlock()
	switch name, host := s.failingHost(in, r.Account); {
	case in.Broken && !p.in.Broken:
		return misconfigured(in, s.nextProbe.Sub(now))
	case now.Before(s.pauseEnd(r)):
		return s.mark(paused(s.pauseEnd(r).Sub(now)), r, now, l.policy)
	case host != nil && now.Before(host.pauseEnd(r)):
		return host.mark(hostPaused(name, host.pauseEnd(r).Sub(now)), r, now, l.policy)
	}
	return nil
}

// Overdue counts a request as failed that the provider has not answered for long. The permit keeps its place.
func (p *Permit) Overdue(now time.Time) {
	p.limiter.mu.Lock()
	defer p.limiter.mu.Unlock()
	if p.placed {
		p.learn(Outcome{account: p.request.Account, Failure: &model.Failure{Class: model.Ambiguous}}.finding(p.in), now)
	}
}

// Done gives the place back, and learns from the request. It does nothing if the permit has no place.
func (p *Permit) Done(o Outcome, now time.Time) {
	if p.limiter != nil {
		p.done(o.finding(p.in), now)
	}
}

func (p *Permit) done(f finding, now time.Time) {
	var ready []*Permit
	p.limiter.mu.Lock()
	if p.placed {
		p.state.freePlace(p)
		p.learn(f, now)
		ready = p.limiter.ready(p.state, now)
	}
	p.limiter.mu.Unlock()
	startAll(ready)
}

// learn updates the circuits, and ends the permit's probes.
func (p *Permit) learn(f finding, now time.Time) {
	f.permit, f.brokenPause = p, p.limiter.policy.brokenPause(p.in, now)
	p.state.updateCircuits(f, now, p.limiter.policy)
	for _, c := range p.probes {
		if c.probe == p {
			c.probe = nil
		}
	}
}
