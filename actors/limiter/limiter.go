// Package limiter decides when the token requests of an integration may be sent, and
// learns from what came of them.
//
// It bounds how many requests of an integration are in flight and how many begin in a
// second. It sends none while the provider is down (circuit breaker), asks for a pause
// (Retry-After) or refuses the client itself. One customer's failures do not count
// against the others.
//
//   - permit.go: the right to send one request.
//   - places.go: how tenants share the places, and the queue.
//   - backoff.go: how long a single account pauses after a failure.
//   - breaker.go: what a finished request says about its provider.
//   - early.go: how soon a failed request is repeated for a caller without a valid token.
//   - hosts.go: a circuit for each host that only some accounts use.
//   - outage.go: since when a provider fails, for people.
//   - attribute.go: whether a failure concerns one account or the integration.
//   - customers.go: who else could show that.
//   - unexplained.go: the same for refusals that do not mention the grant.
//   - sharedsecret.go: the same for refusals that a secret of the operator may have caused.
//   - keys.go: the same for keys that an API refuses.
//   - mark.go: an integration becomes misconfigured, and recovers.
//   - overload.go: whether this node has more refreshes to store than it can.
//
// DESIGN.md in this folder says when a failure counts against all customers.
package limiter

import (
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Limiter limits the token requests of all integrations. Methods may be called
// concurrently. No callback runs under its lock.
type Limiter struct {
	policy Policy
	mu     sync.Mutex
	byID   map[string]*state // bounded by the number of integrations
	closed bool
}

// Policy holds the bounds of a Limiter. All fields are required.
type Policy struct {
	// Concurrency bounds the requests in flight to an integration whose provider's own
	// bound is not known.
	Concurrency int
	// BreakerFailures failures in a row open the circuit, for BreakerMin at first and for
	// at most BreakerMax.
	BreakerFailures        int
	BreakerMin, BreakerMax time.Duration
	// BrokenProbe is the longest pause between two refreshes that try an integration which is marked
	// misconfigured.
	BrokenProbe time.Duration
	// MaxRetryAfter bounds the pause that a provider can ask for.
	MaxRetryAfter time.Duration
	// Refusals is how many unrecognised refusals in a row end an account.
	Refusals int
	Backoff  Backoff
	// MarkTimeout bounds how long it takes until all nodes see an integration's mark.
	MarkTimeout time.Duration
}

// state is what is known of one integration's requests. Limiter.mu guards it.
type state struct {
	concurrency int
	limiter     *rate.Limiter // nil: no rate known
	limit       rate.Limit
	inFlight    int
	inFlightOf  map[string]int // by tenant
	// urgent requests have a caller that waits. They go before those of the schedule.
	urgent, scheduled queue
	timer             *time.Timer // starts requests when the rate allows more

	// settings are those with which the failures below were counted, and suspended says whether the
	// integration was misconfigured or paused when it was last written. See [Limiter.Changed].
	settings  settings
	suspended bool

	circuit             // of the whole integration
	nextProbe time.Time // of a misconfigured integration
	// hosts has a circuit for each host of accounts that fails, at most maxFailingHosts.
	hosts map[string]*hostCircuit
	// failedHosts are the provider's subdomains that have failed since the last success, at most
	// BreakerFailures.
	failedHosts []string
	// tenants has a streak for each tenant whose requests are declined, at most maxFailingTenants.
	tenants map[string]*Streak

	successes successes
	// suspect is the first account since the last success for which the client was
	// refused; zero: none.
	suspect     model.Ref
	customers   customers
	keyRefusals keyRefusals
	unexplainedRefusals
}

// New returns a Limiter without any requests.
func New(p Policy) *Limiter { return &Limiter{policy: p, byID: make(map[string]*state)} }

// state returns the integration's state with its current bounds. Call it with the lock
// held.
func (l *Limiter) state(in *registry.Integration) *state {
	s := l.byID[in.ID]
	if s == nil {
		s = &state{settings: settingsOf(in), suspended: isSuspended(in), inFlightOf: make(map[string]int)}
		l.byID[in.ID] = s
	}
	bounds := in.Entry.RateLimit
	s.concurrency = l.policy.Concurrency
	if bounds.Concurrency > 0 {
		s.concurrency = bounds.Concurrency
	}
	if limit := rate.Limit(bounds.RequestsPerSecond); limit != s.limit {
		s.limit, s.limiter = limit, nil
		if limit > 0 {
			s.limiter = rate.NewLimiter(limit, max(bounds.Burst, 1))
		}
	}
	return s
}

// queueSeconds is how many seconds' worth of scheduled requests may queue where the rate
// is bounded.
const queueSeconds = 2

// Accepts says whether the schedule may wake one more account of the integration: nil, or
// why not and when to ask again. An account that waits in a long queue would hold a place
// in its shard's schedule that accounts of other integrations need. Then the error is
// model.ErrOverloaded.
func (l *Limiter) Accepts(in *registry.Integration, now time.Time) *model.Unavailable {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.state(in)
	if why := s.refusal(in, Request{Tenant: s.sparedTenant(now)}, now, l.policy); why != nil {
		return why
	}
	if s.limiter != nil && float64(s.scheduled.length) >= max(1, queueSeconds*float64(s.limit)) {
		return &model.Unavailable{Err: model.ErrOverloaded, Reason: "others wait already", RetryAfter: time.Second}
	}
	return nil
}

// OwnPause says why an account must wait although the schedule goes on for others: its host fails, or its
// tenant does. It returns nil if there is no such reason.
func (l *Limiter) OwnPause(in *registry.Integration, rec *model.Account, now time.Time) *model.Unavailable {
	l.mu.Lock()
	defer l.mu.Unlock()
	s, r := l.state(in), Request{Tenant: rec.Tenant}
	name, host := s.failingHost(in, rec)
	if why := host.refusal(name, r, now, l.policy); why != nil || s.sparedTenant(now) == "" {
		return why
	}
	return s.refusal(in, r, now, l.policy)
}

// sparedTenant returns a tenant that has worked lately and that the open circuit spares, or "".
func (s *state) sparedTenant(now time.Time) string {
	for _, w := range s.successes {
		if s.spares(Request{Tenant: w.account.Tenant}) && now.Sub(w.at) <= successTTL {
			return w.account.Tenant
		}
	}
	return ""
}

// startAll tells permits that they have a place. Call it without the lock.
func startAll(permits []*Permit) {
	for _, p := range permits {
		p.start()
	}
}

// Close stops the timers and drops the queued requests without calling start.
func (l *Limiter) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	for _, s := range l.byID {
		if s.timer != nil {
			s.timer.Stop()
		}
		s.urgent, s.scheduled = queue{}, queue{}
	}
}
