package limiter

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/time/retry"
)

// circuit is a circuit breaker, of an integration or of one host.
type circuit struct {
	failures      int                  // in a row
	failed        affected             // by them
	paused        affected             // by a Retry-After
	openUntil     time.Time            // the circuit is open, or the provider asked for a pause
	opened        int                  // how often in a row the circuit opened
	openedAt      time.Time            // the first of these times
	probe         *Permit              // tries whether the provider works again; nil: none does
	failedTenants []string             // those with failures in this row, at most enoughTenants
	provider      model.ProviderHealth // how the requests went

	askedUntil time.Time // the part of openUntil that the provider asked for
	// early paces the probes for callers without a valid token. It is nil if the circuit has not opened, or if
	// doubtful is set: one of the failures was not declined, so each further probe may put a grant at risk.
	early    *Streak
	doubtful bool
}

// enoughTenants that fail in a row show that the provider fails for everybody.
const enoughTenants = 4

// spares reports whether an open circuit lets a request pass because only a few other tenants have failed.
// Those tenants would otherwise take all probes, and so keep the circuit open for everybody.
func (c *circuit) spares(r Request) bool {
	return c.opened > 0 && r.Tenant != "" && len(c.failedTenants) < enoughTenants && !slices.Contains(c.failedTenants, r.Tenant)
}

// awaitsProbe reports whether a request has to wait for the outcome of a probe.
func (c *circuit) awaitsProbe(r Request) bool { return c.probe != nil && !c.spares(r) }

// pauseEnd returns when the circuit lets a request pass.
func (c *circuit) pauseEnd(r Request) time.Time {
	if c.spares(r) {
		return c.askedUntil
	}
	if r.LacksToken && c.early != nil {
		return latest(c.early.next, c.askedUntil)
	}
	return c.openUntil
}

// mark returns why, marked with a [BriefFailure] if the caller of the request should wait for the next probe.
func (c *circuit) mark(why *model.Unavailable, r Request, now time.Time, p Policy) *model.Unavailable {
	if !r.LacksToken || c.early == nil || now.Before(c.askedUntil) {
		return why
	}
	if now.Before(c.early.next) {
		return c.early.Mark(why, c.early.next)
	}
	return c.early.Mark(why, now.Add(p.earlyPause(c.early.length, 1))) // A probe is under way.
}

// endEarlyProbes wakes the callers that wait for a probe.
func (c *circuit) endEarlyProbes() {
	c.early.end()
	c.early = nil
}

// refusal says why the integration takes no such request now, or returns nil.
func (s *state) refusal(in *registry.Integration, r Request, now time.Time, p Policy) *model.Unavailable {
	if in.Broken && now.Before(s.nextProbe) {
		return misconfigured(in, s.nextProbe.Sub(now))
	}
	if until := s.pauseEnd(r); now.Before(until) {
		return s.mark(paused(until.Sub(now)), r, now, p)
	}
	if s.awaitsProbe(r) {
		return s.mark(&model.Unavailable{Err: model.ErrProviderUnavailable, Reason: "provider is being probed after failures", RetryAfter: time.Second}, r, now, p)
	}
	return nil
}

func misconfigured(in *registry.Integration, wait time.Duration) *model.Unavailable {
	return &model.Unavailable{Err: model.ErrMisconfigured, Reason: in.Reason, RetryAfter: max(wait, 0)}
}

func paused(wait time.Duration) *model.Unavailable {
	return &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: "provider paused after failures", RetryAfter: wait}
}

// finding is what a finished request says about its provider. The zero value says
// nothing.
type finding struct {
	verdict
	account model.Ref
	host    catalog.AccountHost // where the request went
	pause   time.Duration       // that the provider asked for, with limited and refused
	reason  string              // of a failure
	// declined is that of [Outcome].
	declined    bool
	permit      *Permit       // of the request
	brokenPause time.Duration // see [Policy.brokenPause]
}

type verdict uint8

const (
	unused      verdict = iota // no request was sent after all
	healthy                    // the provider answered sensibly, even if it refused this grant
	failing                    // it failed or did not answer; one customer may have caused that
	down                       // the host failed or did not answer, and no customer can have caused that
	limited                    // it asked for a pause
	refused                    // it refused the client itself
	firewall                   // it, or something in front of it, refuses everybody and mentions no grant
	refusesKeys                // it refuses the keys of several customers, and accepts none
)

// finding is what an outcome says about the provider rather than about the grant.
func (o Outcome) finding(in *registry.Integration) finding {
	if o.account == nil {
		return finding{}
	}
	host := in.Entry.HostOf(o.account.Variables)
	f := o.findingAt(host)
	f.host, f.declined = host, o.Declined && f.verdict != unused
	return f
}

func (o Outcome) findingAt(host catalog.AccountHost) finding {
	switch rec, f := o.account, o.Failure; {
	case f == nil || f.Class == model.Terminal:
		return finding{verdict: healthy, account: rec.Ref}
	case o.refusesKeys:
		return finding{verdict: refusesKeys, account: rec.Ref, reason: reasonOf(f)}
	case f.Code == NotSent, rec.MayRecover(): // a refusal that goes on for long says nothing new
		return finding{}
	case f.Class == model.Misconfigured && o.Unproven:
		return finding{verdict: firewall, pause: f.RetryAfter}
	case f.Class == model.Misconfigured:
		return finding{verdict: refused, pause: f.RetryAfter}
	case f.RetryAfter > 0:
		return finding{verdict: limited, account: rec.Ref, pause: f.RetryAfter, reason: reasonOf(f)}
	case hostFailed(rec, host, f):
		return finding{verdict: down, account: rec.Ref, reason: reasonOf(f)}
	default:
		return finding{verdict: failing, account: rec.Ref, reason: reasonOf(f)}
	}
}

// NotSent is the code of a failure where no request was sent. It says nothing about the
// provider.
const NotSent = "not_sent"

// TooManyRequests is the HTTP status that tells of a limit. It may be a customer's own.
const TooManyRequests = 429

// hostFailed reports whether the host itself failed, and no customer can have caused that. Variables that
// select the host explain no failure of that host.
func hostFailed(rec *model.Account, host catalog.AccountHost, f *model.Failure) bool {
	fails := f.Class == model.Transient || f.Class == model.Ambiguous
	return fails && f.Status != TooManyRequests && (!customerMayCause(rec, f) || host.Name != "" && !neverHadToken(rec))
}

// firewallProbes is how many refreshes are tried per BrokenProbe where an integration is
// marked because of refusals that do not mention the grant.
const firewallProbes = 12

// brokenPause returns the pause before the next probe of an integration whose client is refused. Like the
// pause of a circuit, it grows with the length of the trouble.
func (p Policy) brokenPause(in *registry.Integration, now time.Time) time.Duration {
	least := p.BrokenProbe / firewallProbes
	if !in.Broken {
		return least
	}
	return min(max(now.Sub(in.Since)/outageShare, least), p.BrokenProbe)
}

// updateCircuits opens or closes the circuits of the integration and of the account's host.
func (s *state) updateCircuits(f finding, now time.Time, p Policy) {
	s.updateTenantStreak(f, now, p, rand.Float64())
	if f.host.Name != "" {
		f = s.updateHostCircuit(f, now, p)
	}
	switch f.verdict {
	case unused:
	case healthy:
		if s.opened > 0 { // An early probe or a spared request can succeed before the pause is over.
			s.openUntil = s.askedUntil
		}
		s.forgetFailures()
		s.provider.Succeed(now)
	case refused, firewall: // until the integration is marked broken on all nodes
		s.forgetFailures()
		wait := f.brokenPause
		if f.verdict == firewall { // accounts that would be accepted must not wait long behind others
			wait = p.BrokenProbe / firewallProbes
		}
		s.openUntil, s.nextProbe = now.Add(p.BreakerMin), now.Add(max(wait, min(f.pause, p.MaxRetryAfter)))
	case refusesKeys: // An open circuit would also stop the check of a key that works.
		s.recordFailure(&s.circuit, f, now, p, false)
		s.failed.several = true
	case limited, failing, down:
		s.recordFailure(&s.circuit, f, now, p, f.host.Name == "" || len(s.failedHosts) >= p.BreakerFailures)
	}
}

// recordFailure counts a failure in a circuit. Failures in a row, and requests for a pause, open the circuit
// only if mayOpen is set and they affect more than one customer. Until then the cause may be one customer's
// limit, and the accounts of that customer back off by themselves.
func (s *state) recordFailure(c *circuit, f finding, now time.Time, p Policy, mayOpen bool) {
	c.provider.Fail(f.reason, now)
	if len(c.failedTenants) < enoughTenants && !slices.Contains(c.failedTenants, f.account.Tenant) {
		c.failedTenants = append(c.failedTenants, f.account.Tenant)
	}
	if !f.declined {
		c.doubtful = true
		c.endEarlyProbes()
	}
	if f.verdict == limited {
		several := s.addAffected(&c.paused, f, now)
		if until := now.Add(min(f.pause, p.MaxRetryAfter)); mayOpen && several {
			c.openUntil, c.askedUntil = latest(c.openUntil, until), latest(c.askedUntil, until)
		}
		return
	}
	c.failures++
	several := s.addAffected(&c.failed, f, now)
	probeFailed := c.probe != nil && c.probe == f.permit
	if probeFailed || c.probe == nil && mayOpen && several && c.failures >= p.BreakerFailures && !now.Before(c.openUntil) {
		c.open(now, p)
	}
}

// outageShare bounds a pause by the part of the time for which the circuit has been open. So a provider
// that fails for moments is probed often, and callers do not wait much longer than the outage lasts.
const outageShare = 4

// open opens the circuit, for up to twice as long as before.
func (c *circuit) open(now time.Time, p Policy) {
	if c.opened == 0 {
		c.openedAt = now
	}
	c.opened++
	most := min(max(now.Sub(c.openedAt)/outageShare, p.BreakerMin), p.BreakerMax)
	// Without jitter, each probe could meet the same phase of a provider that fails periodically.
	draw := rand.Float64()
	c.openUntil = latest(now.Add(retry.Backoff(c.opened, p.BreakerMin, most, draw)), c.askedUntil)
	if c.doubtful {
		return
	}
	if c.early == nil {
		c.early = newSharedStreak()
	}
	if c.early.Fail(now, 0, p, draw); c.early.next.After(c.openUntil) {
		c.early.next = c.openUntil
	}
}

// affected are the accounts that met the same problem since a request last succeeded.
type affected struct {
	first       model.Ref
	firstShared model.Ref // the first for which the shared host failed; zero: none
	several     bool      // they belong to more than one customer
}

// addAffected adds an account, and reports whether the problem affects more than one customer:
// two customers have met it, or two accounts at the shared host.
func (s *state) addAffected(a *affected, f finding, now time.Time) (several bool) {
	if a.first == (model.Ref{}) {
		a.first = f.account
	}
	a.several = a.several || s.twoCustomers(f.account, a.first, now)
	if f.verdict == down {
		a.firstShared = cmp.Or(a.firstShared, f.account)
		a.several = a.several || f.account != a.firstShared
	}
	return a.several
}

func (s *state) forgetFailures() {
	s.failures, s.opened, s.probe, s.doubtful = 0, 0, nil, false
	s.endEarlyProbes()
	s.failed, s.paused, s.failedHosts, s.failedTenants = affected{}, affected{}, nil, nil
	s.provider = model.ProviderHealth{Contact: model.Contact{Worked: s.provider.Worked}}
}

// Changed tells the limiter that the record of an integration was written. The limiter forgets the
// integration's failures if an operator has edited or resumed it, or if it is no longer misconfigured.
// Other writes, such as those of a hold, say nothing about the provider, so open circuits stay open.
func (l *Limiter) Changed(in *registry.Integration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.byID[in.ID]
	if s == nil {
		return
	}
	if !in.Broken && (s.settings != settingsOf(in) || s.suspended && !isSuspended(in)) {
		s.reset()
	}
	s.settings, s.suspended = settingsOf(in), isSuspended(in)
}

// settings change when an operator edits an integration, or corrects the address in its provider's entry.
type settings struct {
	version  uint64
	tokenURL string
}

func settingsOf(in *registry.Integration) settings { return settings{in.Version, in.Entry.TokenURL} }

func isSuspended(in *registry.Integration) bool { return in.Broken || in.Pause.On() }

// Deleted forgets the failures of an integration that was deleted.
func (l *Limiter) Deleted(id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if s := l.byID[id]; s != nil {
		s.reset()
	}
}

func (s *state) reset() {
	s.forgetFailures()
	s.unexplainedRefusals.affected, s.refusedAt, s.hosts = affected{}, nil, nil
	s.openUntil, s.askedUntil, s.nextProbe, s.tenants = time.Time{}, time.Time{}, time.Time{}, nil
	s.customers = customers{samples: s.customers.samples} // Those that were refused are worth a new try.
}

// Probed reports whether other accounts are about to find out whether an integration works
// again: as far as is known it does not, and its next probe is not long overdue.
func (l *Limiter) Probed(in *registry.Integration, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.state(in)
	return in.Broken && now.Sub(s.nextProbe) < l.policy.BrokenProbe ||
		(s.opened > 0 || now.Before(s.openUntil)) && now.Sub(s.openUntil) < l.policy.BreakerMax
}

// OpenCircuits returns how many integrations send no requests now, for the metrics.
func (l *Limiter) OpenCircuits(now time.Time) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.byID {
		if now.Before(s.openUntil) {
			n++
		}
	}
	return n
}
