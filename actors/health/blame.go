package health

import (
	"maps"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Whom a refusal concerns follows from who is refused, whatever the provider calls it. It is the account if
// another one has worked since. It is everybody if several customers are refused in a row and nobody is left
// to try. Until either is known, accounts of other customers are tried early, one after the other.

// Verdict is what the result of a request means.
type Verdict struct {
	// Failure is nil after a success. Its class says whom it concerns: Misconfigured the integration, and
	// any other class the account, which is tried again unless the class is Terminal.
	Failure *model.Failure
	// Unproven is set if nothing shows that a refusal concerns this account alone.
	Unproven bool
	// OnlyTenant is set after a failure if no other tenant is known to use the integration.
	OnlyTenant bool
	// refusesKeys is set if the provider refuses the keys of several customers, and accepts none.
	refusesKeys bool
}

// doubt is why a refusal may concern others than it seems to.
type doubt uint8

const (
	noDoubt     doubt = iota
	ofClient          // the provider refuses the client, which one customer can cause
	unexplained       // the answer does not mention the grant, like a firewall's page
	ofSecret          // the request also carries a secret of the operator, and either may be wrong
	ofKey             // a customer's key is refused, but an API can refuse all keys for a while
)

func doubtOf(in *registry.Integration, a *model.Account, f *model.Failure) doubt {
	ours, host := in.Entry.SendsOperatorValue(), in.Entry.HostOf(a.Variables)
	switch {
	case f.Class == model.Misconfigured:
		return ofClient
	case f.Class == model.Unrecognised && isWitness(a) && (ours || !host.OutsideProvider):
		return unexplained
	case f.Class != model.Terminal:
	case f.Code == model.CodeValuesRefused && !ours && !a.Kind.Refreshes() && a.State == model.StateActive && host.Name == "":
		return ofKey
	case f.Sent && a.Kind == model.KindJWTBearer && !neverHadToken(a): // RFC 7523 has invalid_grant for a wrong signature too.
		return ofSecret
	case in.Entry.SendsPassword() && len(in.Entry.MisconfiguredErrors) > 0:
		// The provider has other words for the operator's secret, and may lock the password.
	case f.Sent && f.Code == model.CodeValuesRefused && ours:
		return ofSecret
	}
	return noDoubt
}

// isWitness reports whether a refusal of the account says anything about others.
func isWitness(a *model.Account) bool { return !a.MayRecover() && !neverHadToken(a) }

// neverHadToken reports whether nothing shows that the account can get tokens. An account
// that fetches each token anew may be configured by a customer in a way that the client may
// not use, or with an assertion that no server accepts.
func neverHadToken(rec *model.Account) bool {
	return rec.Kind.HasReusableCredential() && rec.LastRefreshAt.IsZero()
}

// customerMayCause reports whether a customer can cause the refusal: Microsoft answers
// unauthorized_client if a tenant has removed the app, and a provider with a host for each
// customer knows its clients by customer.
func customerMayCause(rec *model.Account, f *model.Failure) bool {
	return f.Code == "unauthorized_client" || len(rec.Variables) > 0 || neverHadToken(rec)
}

// judge returns the verdict on a result, and tells all nodes what it shows about the integration's client.
func (m *Machine) judge(r *Request, f *model.Failure, now time.Time) (v Verdict) {
	in := r.Integration
	if f == nil {
		m.succeed(r, now)
		if r.Work == model.WorkRefresh && (in.Broken || in.AcceptedAt.IsZero()) || r.Work == model.WorkCheck && in.Broken {
			m.emit(MarkAccepted{in})
		}
		return v
	}
	if v = m.blame(r, f, now); v.Failure.Class == model.Misconfigured && !in.Broken {
		m.emit(MarkBroken{in, f.Code})
	}
	v.OnlyTenant = !m.servesOthers(r.Account.Tenant, now)
	return v
}

func (m *Machine) blame(r *Request, f *model.Failure, now time.Time) Verdict {
	a, v, kind := r.Account, Verdict{Failure: f}, doubtOf(r.Integration, r.Account, f)
	alone := (a.Failures > 0 || !a.Kind.Refreshes()) && m.othersWorkedSince(a, a.RefusedSince, now)
	if c := m.parts[tenantOf(r)]; kind == ofClient && c != nil && c.isCurrent(now) { // The client is refused for whole tenants.
		alone = alone || m.othersWorkedSince(a, c.report.FailingSince, now)
	}
	if kind == noDoubt || kind == ofKey && (alone || !a.ExpiresAt.IsZero() && !a.ExpiresAt.After(now)) {
		return v
	}
	first, everybody := m.refused.tenants() == 0, false
	if isWitness(a) {
		m.dropSample(a.Tenant)
	}
	if isWitness(a) && !alone {
		m.refused.add(r, now)
		everybody = m.severalCustomers(&m.refused, now) && !m.mayWork(now)
	}
	neighbours := kind != ofClient && m.refusedWithNeighbours(r, now)
	switch {
	case kind == ofClient:
		v = m.blameClient(r, f, everybody, now)
	case kind == ofKey && m.refusesOtherKeys(a.Tenant, now):
		v = Verdict{Failure: reclassify(f, model.Unrecognised, ""), Unproven: true, refusesKeys: true}
	case kind == ofKey && now.Sub(a.RefusedSince) < 2*time.Minute: // A comparison that has brought nothing is repeated.
		v.Unproven = len(m.samples) > 0
	case kind == ofKey: // An old refusal may have been excused by others that a new leader has not seen yet.
		v.Unproven = first
	case kind == ofSecret && alone && m.isLastTry(r):
	case kind == ofSecret && (alone || !isWitness(a)):
		v.Failure = reclassify(f, model.Unrecognised, "")
	case alone:
		v.Unproven = neighbours || !m.othersWorkedSince(a, a.UpdatedAt, now)
	case r.Integration.Broken || everybody && m.mayMark(r, now):
		v = Verdict{Failure: reclassify(f, model.Misconfigured, "several customers are refused, and no refresh succeeds: "), Unproven: true}
	default:
		v = Verdict{Failure: reclassify(f, model.Unrecognised, ""), Unproven: kind == unexplained || m.refused.tenants() > 1 || m.mayWork(now)}
	}
	if kind == ofKey || isWitness(a) && v.Failure.Class == model.Unrecognised {
		m.compare(a, kind, now)
	}
	return v
}

func reclassify(f *model.Failure, class model.Class, why string) *model.Failure {
	changed := *f
	changed.Class, changed.Detail = class, why+f.Detail
	return &changed
}

// blameClient takes the provider's word that the client is wrong, unless other customers can show the opposite.
// At an account's last try it also takes that word if nothing has worked meanwhile, because the grant may be alive.
func (m *Machine) blameClient(r *Request, f *model.Failure, everybody bool, now time.Time) Verdict {
	a, last := r.Account, m.otherSuccess(r.Account)
	works := last.version == r.Integration.Version && now.Sub(last.at) <= successTTL
	silent := !neverHadToken(a) && !m.othersWorkedSince(a, a.UpdatedAt, now)
	final := silent && a.Refusals+1 >= m.policy.Refusals && now.Sub(last.at) >= m.policy.AfterRefusal(a.Refusals, 0)
	why, unproven := "the client is refused for this account, and works for others: ", false
	switch {
	case a.MayRecover():
		why = "the account was refused before: "
	case neverHadToken(a) && (f.Code == "unsupported_grant_type" || f.Code == "unauthorized_client"):
		why = "the client may not fetch tokens in the way of this account: "
	case r.Integration.Broken, everybody, final && !m.mayWork(now), !m.hasSampleOutside(a.Tenant) && !(works && customerMayCause(a, f)):
		return Verdict{Failure: f}
	case final, !works, silent && a.Refusals > 0:
		why, unproven = "the client is refused for this account, and it is not known yet whether it works for others: ", true
	}
	return Verdict{Failure: reclassify(f, model.Unrecognised, why), Unproven: unproven}
}

// isLastTry reports whether an account that was refused before is given up now. Keys and passwords get two tries.
// Other accounts get more, because no provider locks them, and a change of a role at AWS can take a minute.
func (m *Machine) isLastTry(r *Request) bool {
	return !r.Account.Kind.Refreshes() || r.Integration.Entry.SendsPassword() || r.Account.Refusals+1 >= m.policy.Refusals
}

// mayMark reports whether refusals that do not name the client make the integration misconfigured.
func (m *Machine) mayMark(r *Request, now time.Time) bool {
	elsewhere := m.successes.find(func(s sighting) bool { return !maps.Equal(s.variables, r.Account.Variables) })
	switch {
	case len(r.Account.Variables) > 0 && len(m.refusedAt) < 2 && now.Sub(elsewhere.at) <= successTTL:
		return false // Only the account's endpoints refuse.
	case now.Sub(m.falseMarkAt) < successTTL && now.Sub(m.successes.last().at) < recentSuccess && m.all.failures+1 < m.policy.BreakerFailures:
		return false // These are probably a few dead grants among living ones, as at the last mark.
	case m.markedVersion != r.Integration.Version || now.Sub(m.markedAt) > successTTL:
		m.markedAt, m.markedVersion = now, r.Integration.Version
	}
	// If an older mark is gone, the integration works for other nodes, so this node's address may be refused.
	return now.Sub(m.markedAt) < m.policy.CommitTimeout
}

// compare has another customer's account tried, unless that would tell nothing new. The schedule does not check
// keys that are in use, so the refusal of a key always needs a comparison that follows it.
func (m *Machine) compare(a *model.Account, kind doubt, now time.Time) {
	worked := m.successes.last().at
	pending := m.compared.Ref != a.Ref && now.Sub(m.compared.at) < compareTime && !worked.After(m.compared.at)
	if len(m.samples) > 0 && !pending && (kind == ofKey || m.refused.tenants() < enoughRefused && now.Sub(worked) >= compareTime) {
		m.compared = sighting{Ref: m.samples[0], at: now}
		m.emit(Compare(m.compared.Ref))
	}
}
