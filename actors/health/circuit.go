package health

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/util/time/instant"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// A failure counts in the circuits of the account's tenant, of its host if its variables select one, and of the
// integration. An open circuit lets one probe pass after each pause, and a success closes it.

// part names the requests that a circuit is about.
type part struct {
	scope model.Scope
	name  string
}

// circuit is a circuit breaker.
type circuit struct {
	part
	failures int // in a row
	// failed has the accounts of those failures, and down those among them for which the host itself has
	// failed. limited has the accounts that have got a Retry-After.
	failed, down, limited affected
	opened                int       // how often in a row the circuit has opened
	openedAt              time.Time // the first of these times
	openUntil             time.Time
	askedUntil            time.Time // the end of the pause that the provider has asked for
	probe                 *Request
	// early paces the probes for callers without a valid token, unless doubtful is set: one of the failures was not
	// declined, so each further probe may put a grant at risk.
	early     Streak
	isSuspect bool
	// outlasted is set if the failures have gone on after a success outside the circuit.
	outlasted bool
	report    model.ProviderHealth
}

const (
	// maxParts bounds the circuits of hosts and tenants. The accounts of one that is dropped still back off.
	maxParts = 2048
	// clientProbes is how many probes a misconfigured integration gets at most in Policy.BrokenProbe.
	clientProbes = 12
	// NotSent is the code of a failure for which no request was sent.
	NotSent = "not_sent"
	// TooManyRequests is the HTTP status that reports a limit, which may be a customer's own.
	TooManyRequests = 429
)

func hostOf(r *Request) part {
	return part{model.ScopeHost, hosts.OfAccount(&r.Integration.Entry, r.Account.Variables).Name}
}

func tenantOf(r *Request) part { return part{model.ScopeTenant, r.Account.Tenant} }

// circuitsOf returns the circuits that can stop a request; some may be nil. That of a tenant stops only early
// retries which no other circuit paces, because the tenant's other accounts may work.
func (m *Machine) circuitsOf(r *Request) [3]*circuit {
	var host, tenant *circuit
	if len(m.parts) > 0 {
		host = m.parts[hostOf(r)]
	}
	if r.SkipsBackoff && m.all.opened == 0 && (host == nil || host.opened == 0) {
		tenant = m.parts[tenantOf(r)]
	}
	return [...]*circuit{host, &m.all, tenant}
}

// spares reports whether an open circuit lets a tenant pass because only a few others have failed. Those
// would otherwise take all probes, and so keep the circuit open for everybody.
func (c *circuit) spares(tenant string) bool {
	return c.opened > 0 && c.failed.tenants() < enoughTenants && c.failed.find(func(s observation) bool { return s.Tenant == tenant }).at.IsZero()
}

func (m *Machine) sparesWorkingTenant(now time.Time) bool {
	return m.all.opened > 0 && now.Sub(m.successes.find(func(s observation) bool { return m.all.spares(s.Tenant) }).at) <= successTTL
}

// isUntroubled reports whether no request of a tenant has failed since its last success.
func (m *Machine) isUntroubled(tenant string) bool {
	return m.parts[part{model.ScopeTenant, tenant}] == nil
}

// NeedsProbes reports whether the integration is paused until a request succeeds.
func (m *Machine) NeedsProbes() bool { return m.in.Broken || m.all.opened > 0 }

// isFreshProbe reports whether a caller of an untroubled tenant may pass a pause of the integration. Such callers
// have turns of their own, or a few tenants that fail could take all probes.
func (m *Machine) isFreshProbe(r *Request, now time.Time) bool {
	if r.fresh {
		return true
	}
	newCaller := r.Urgent && !r.passed
	due := m.NeedsProbes() && !now.Before(m.freshProbe)
	return newCaller && due && m.isUntroubled(r.Account.Tenant)
}

// pass refuses a request, or lets it pass as the probe of each open circuit that it goes through.
func (m *Machine) pass(r *Request, now time.Time) {
	if why := m.circuitRefusal(r, now); why != nil {
		m.emit(Refuse{r, why})
		return
	}
	if r.fresh = m.isFreshProbe(r, now) && !m.all.spares(r.Account.Tenant); r.fresh {
		m.freshProbe = now.Add(policy.ProbePause(now.Sub(cmp.Or(m.all.openedAt, m.in.Since)), m.policy.BreakerMin, m.policy.BreakerMax))
	}
	for _, c := range m.circuitsOf(r) {
		if c != nil && c.opened > 0 && c.probe == nil && !c.spares(r.Account.Tenant) {
			c.probe, r.probes = r, append(r.probes, c)
		}
	}
	r.passed, r.probesClient = true, m.in.Broken
	if r.probesClient {
		m.clientProbe = now.Add(m.clientPause(now.Sub(m.in.Since)))
	}
	if !r.Urgent {
		m.turn = turn{}
	}
	m.emit(Pass{r})
}

func (m *Machine) clientPause(lasted time.Duration) time.Duration {
	return policy.ProbePause(lasted, m.policy.BrokenProbe/clientProbes, m.policy.BrokenProbe)
}

func (m *Machine) circuitRefusal(r *Request, now time.Time) *model.Unavailable {
	why := m.clientRefusal(r, now)
	for _, c := range m.circuitsOf(r) {
		if why == nil && c != nil {
			why = m.pause(c, r, c.spares(r.Account.Tenant) || c == &m.all && m.isFreshProbe(r, now), now)
		}
	}
	return why
}

// clientRefusal stops all requests of a misconfigured integration but its probes.
func (m *Machine) clientRefusal(r *Request, now time.Time) *model.Unavailable {
	lacksTurn := !r.probesClient && (r.passed || now.Before(m.clientProbe))
	if m.in.Broken && lacksTurn && !m.isFreshProbe(r, now) {
		return model.CauseMisconfigured.Refusal(model.ScopeIntegration, m.clientProbe.Sub(now), m.in.Reason)
	}
	return nil
}

// pause says why one circuit stops a request, or returns nil.
func (m *Machine) pause(c *circuit, r *Request, spared bool, now time.Time) *model.Unavailable {
	until, early := c.openUntil, r.LacksToken && c.opened > 0 && !c.isSuspect
	if early {
		until = instant.Min(until, c.early.next)
	}
	wait := until.Sub(now)
	scope := c.scope
	reason := "provider paused after failures"
	if scope != model.ScopeIntegration {
		reason = "requests of the " + string(scope) + " " + c.name + " are paused after failures"
	} else if m.sparesWorkingTenant(now) {
		scope = model.ScopeTenant
	}
	switch {
	case now.Before(c.askedUntil):
		return model.CauseRetryAfter.Refusal(c.scope, c.askedUntil.Sub(now), reason)
	case spared, c.probe == r, c.probe == nil && wait <= 0:
		return nil
	case wait <= 0: // Another request is the probe.
		wait, until = time.Second, now.Add(earlyPause(m.policy, c.early.length, 1))
	}
	why := model.CauseCircuitOpen.Refusal(scope, wait, reason)
	if early {
		return c.early.Mark(why, until)
	}
	return why
}

// updateCircuits takes what a verdict says about the provider rather than about the grant.
func (m *Machine) updateCircuits(r *Request, v Verdict, declined bool, now time.Time) {
	switch f := v.Failure; {
	case f == nil || f.Class == model.Terminal:
		m.closeCircuit(m.all.askedUntil)
		m.freshProbe = time.Time{}
		m.all.report.Succeed(now)
		if len(m.parts) > 0 {
			m.closePart(hostOf(r))
			m.closePart(tenantOf(r))
		}
	case f.Code == NotSent, r.Account.Refusal.State == model.RefusalRecovering: // A refusal that has gone on for long says nothing new.
	case f.Class == model.Unrecognised && r.Account.RetryWork() == model.WorkCheck:
	case f.Class == model.Misconfigured:
		var lasted time.Duration
		if m.in.Broken && !v.Unproven { // Otherwise accounts that work must not wait long behind the others.
			lasted = now.Sub(m.in.Since)
		}
		m.closeCircuit(m.all.askedUntil)
		m.all.openUntil = now.Add(m.policy.BreakerMin) // The mark takes a moment to arrive.
		asked := now.Add(min(f.RetryAfter, m.policy.MaxRetryAfter))
		m.clientProbe, m.freshProbe = instant.Max(now.Add(m.clientPause(lasted)), asked), instant.Max(m.freshProbe, asked)
		m.circuitOf(tenantOf(r), now).report.Fail(reasonOf(f), now)
	default:
		m.fail(Answered{r, f, declined}, now)
	}
}

// closeCircuit closes the integration's circuit.
func (m *Machine) closeCircuit(askedUntil time.Time) {
	if m.all.opened > 0 {
		m.emit(CircuitClosed{})
	}
	report := model.ProviderHealth{Contact: model.Contact{Worked: m.all.report.Worked}}
	m.all, m.failedHosts = circuit{part: part{scope: model.ScopeIntegration}, askedUntil: askedUntil, report: report}, nil
}

func (m *Machine) closePart(p part) {
	if c := m.parts[p]; c != nil && c.opened > 0 {
		m.emit(CircuitClosed{})
	}
	delete(m.parts, p)
}

// fail counts a failure in its circuits. A server outside the provider's domain never counts for the integration.
// The provider's subdomains do, but open its circuit only if many of them fail.
func (m *Machine) fail(e Answered, now time.Time) {
	a, f := e.Account, e.Failure
	host := hosts.OfAccount(&e.Integration.Entry, a.Variables)
	down := IsOutage(f) && f.Status != TooManyRequests && !neverHadToken(a)
	sharedDown := down && !customerMayCause(a, f)
	// A pause for Retry-After has no probes. So a tenant cannot ask for it twice while another one may work.
	mayOpen := f.RetryAfter == 0 || m.isUntroubled(a.Tenant) || !slices.ContainsFunc(m.samples, func(ref model.Ref) bool { return m.isUntroubled(ref.Tenant) }) &&
		now.Sub(m.successes.find(func(s observation) bool { return m.isUntroubled(s.Tenant) }).at) > successTTL
	m.count(m.circuitOf(tenantOf(e.Request), now), e, sharedDown, f.RetryAfter == 0, now)
	if host.Name != "" {
		m.count(m.circuitOf(hostOf(e.Request), now), e, down, true, now)
		if host.OutsideProvider {
			return
		}
		if len(m.failedHosts) < m.policy.BreakerFailures && !slices.Contains(m.failedHosts, host.Name) {
			m.failedHosts = append(m.failedHosts, host.Name)
		}
	}
	m.count(&m.all, e, sharedDown, mayOpen && (host.Name == "" || len(m.failedHosts) >= m.policy.BreakerFailures), now)
}

// circuitOf returns the circuit of a part that has just failed. It may drop the one that has not failed for longest.
func (m *Machine) circuitOf(p part, now time.Time) *circuit {
	if c := m.parts[p]; c != nil && c.isCurrent(now) {
		return c
	}
	if len(m.parts) >= maxParts {
		oldest := slices.MinFunc(slices.Collect(maps.Values(m.parts)), func(a, b *circuit) int { return a.report.Failed.Compare(b.report.Failed) })
		delete(m.parts, oldest.part)
	}
	m.parts[p] = &circuit{part: p}
	return m.parts[p]
}

// count adds a failure to a circuit. down is set if no customer can have caused it. A circuit that customers
// share does not open for what may be one customer's own failure.
func (m *Machine) count(c *circuit, e Answered, down, mayOpen bool, now time.Time) {
	c.report.Fail(reasonOf(e.Failure), now)
	c.isSuspect, c.outlasted = c.isSuspect || !e.Declined, m.all.report.Worked.After(c.report.FailingSince)
	if pause := min(e.Failure.RetryAfter, m.policy.MaxRetryAfter); pause > 0 {
		c.limited.add(e.Request, now)
		if mayOpen && m.severalCustomers(&c.limited, now) {
			c.askedUntil = instant.Max(c.askedUntil, now.Add(pause))
		}
		return
	}
	c.failures++
	c.failed.add(e.Request, now)
	if down {
		c.down.add(e.Request, now)
	}
	mayOpen = mayOpen && (c.scope == model.ScopeTenant || c.down.severalAccounts || m.severalCustomers(&c.failed, now))
	trips := mayOpen && c.failures >= m.policy.BreakerFailures && !now.Before(c.pausedUntil())
	if c.probe == e.Request || c.probe == nil && trips {
		c.open(m.policy, now, m.draw)
	} else if c.scope == model.ScopeTenant && c.opened == 0 { // Its accounts have made early retries since the first failure.
		c.early.Fail(m.policy, 0, now, m.draw)
	}
}

func (c *circuit) pausedUntil() time.Time { return instant.Max(c.openUntil, c.askedUntil) }

// open opens the circuit for up to twice as long as before. Without jitter, each probe could meet the same
// phase of a provider that fails periodically.
func (c *circuit) open(p *policy.Policy, now time.Time, draw float64) {
	c.opened++
	if c.opened == 1 {
		c.openedAt = now
	}
	c.openUntil = now.Add(retry.Backoff(c.opened, p.BreakerMin, policy.ProbePause(now.Sub(c.openedAt), p.BreakerMin, p.BreakerMax), draw))
	c.early.Fail(p, 0, now, draw)
}

// Probed reports whether other accounts are about to find out whether the integration works again: as far as
// is known it does not, and its next probe is not long overdue.
func (m *Machine) Probed(now time.Time) bool {
	clientProbed := m.in.Broken && now.Sub(m.clientProbe) < m.policy.BrokenProbe
	circuitProbed := m.all.opened > 0 && now.Sub(m.all.pausedUntil()) < m.policy.BreakerMax
	return clientProbed || m.IsOpen(now) || circuitProbed
}
