package limiter

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Outcome is what came of a request. The zero value is a request that was not made.
type Outcome struct {
	// Failure is why it brought no token; nil: it did. Its class says whom it concerns:
	// Misconfigured the integration, any other the account.
	Failure *model.Failure
	// Unproven: the provider refused without mentioning the grant, and nothing shows that
	// the refusal concerns this account alone.
	Unproven bool
	// Compare is an account of another customer whose refresh shows whom a refusal concerns;
	// zero: none is needed.
	Compare model.Ref
	// Declined is set for a temporary failure that leaves no doubt about the credential, such as a 503 or a
	// refused connection. Only such a failure allows an early retry.
	Declined bool
	account  *model.Account // nil: no request was made
	// refusesKeys is set if the provider refuses the keys of several customers, and accepts none.
	refusesKeys bool
}

// Attribute decides whether the result of an account's request concerns the account or all
// of its integration. f is nil if the refresh succeeded.
func (l *Limiter) Attribute(in *registry.Integration, rec *model.Account, f *model.Failure, now time.Time) Outcome {
	l.mu.Lock()
	defer l.mu.Unlock()
	s, o := l.state(in), Outcome{Failure: f, account: rec}
	if mayBeProvidersFault(in, rec, f) {
		return s.attributeKey(rec, f, now)
	}
	shared := mayBeOperatorsFault(in, rec, f)
	refused := f != nil && (f.Class == model.Misconfigured || f.Class == model.Unrecognised || shared) && !rec.MayRecover() && !neverHadToken(rec)
	if refused && f.Class == model.Unrecognised && sharesNothing(in, rec) {
		return o
	}
	if refused {
		s.customers.refuse(rec)
	}
	switch {
	case f == nil:
		s.succeeded(success{account: rec.Ref, at: now, version: in.Version, endpoints: endpoints(rec)})
	case shared:
		o.Failure, o.Unproven = l.attributeSharedSecret(s, in, rec, f, now)
	case f.Class == model.Misconfigured && rec.MayRecover():
		o.Failure = concernsAccount(f, "the account was refused before: ")
	case f.Class == model.Misconfigured:
		o.Failure, o.Unproven = l.attributeClient(s, in, rec, f, now)
	case f.Class == model.Unrecognised && !rec.MayRecover() && !neverHadToken(rec):
		o.Failure, o.Unproven = l.attributeUnexplained(s, in, rec, f, now)
	}
	if refused && o.Failure.Class == model.Unrecognised {
		o.Compare = s.compare(rec, now)
	}
	return o
}

// sharesNothing reports whether the account's requests go to a server outside the provider's domain, and
// carry nothing of the integration. Other accounts then cannot show why that server refuses.
func sharesNothing(in *registry.Integration, rec *model.Account) bool {
	return !in.Entry.SendsOperatorValue() && in.Entry.HostOf(rec.Variables).OutsideProvider
}

// NeedsCustomers reports whether [Limiter.Attribute] needs to know other customers to judge a result. If so,
// call [Limiter.SetCustomers] first.
func NeedsCustomers(in *registry.Integration, rec *model.Account, f *model.Failure) bool {
	return f != nil && (f.Class == model.Misconfigured || f.Class == model.Unrecognised || f.RetryAfter > 0 ||
		mayBeOperatorsFault(in, rec, f) || mayBeProvidersFault(in, rec, f))
}

// attributeClient decides whom a refusal of the client concerns. Usually it is the
// integration, whose refreshes all pause then.
//
// It is the account if one customer can have caused the refusal and the client has just
// worked for another account. After a few tries that account has to be authorised again. If
// accounts of another customer are known, one of them is tried before the integration is
// blamed. unproven: that has shown nothing yet.
//
// It is the integration after all when two customers are refused without a success in
// between, and at an account's last try if no refresh has succeeded since the one before:
// the grant may be alive. An account that never had a token has no grant to lose.
func (l *Limiter) attributeClient(s *state, in *registry.Integration, rec *model.Account, f *model.Failure, now time.Time) (_ *model.Failure, unproven bool) {
	switch {
	case neverHadToken(rec) && (f.Code == "unsupported_grant_type" || f.Code == "unauthorized_client"):
		return concernsAccount(f, "the client may not fetch tokens in the way of this account: "), false
	case in.Broken:
		return f, false
	}
	last := s.successes[0]
	if last.account == rec.Ref {
		last = s.successes[1]
	}
	works := last.version == in.Version && now.Sub(last.at) <= successTTL
	if !s.customers.hasOtherTenant(rec.Ref.Tenant) && !(works && customerMayCause(rec, f)) {
		return f, false
	}
	if s.suspect == (model.Ref{}) {
		s.suspect = rec.Ref
	}
	nothingWorked := !neverHadToken(rec) && !s.successes.ofOthersSince(rec, rec.UpdatedAt, now) // since its last try
	final := nothingWorked && rec.Refusals+1 >= l.policy.Refusals && now.Sub(last.at) >= l.policy.Backoff.AfterRefusal(rec.Refusals, 0)
	switch {
	case (final || s.twoCustomers(s.suspect, rec.Ref, now)) && !s.mayWork(now):
		return f, false
	case final || !works || nothingWorked && rec.Refusals > 0:
		return concernsAccount(f, "the client is refused for this account, and it is not known yet whether it works for others: "), true
	}
	return concernsAccount(f, "the client is refused for this account, and works for others: "), false
}

// concernsAccount is a refusal of the client that concerns one account only.
func concernsAccount(f *model.Failure, why string) *model.Failure {
	one := *f
	one.Class, one.Detail = model.Unrecognised, why+f.Detail
	return &one
}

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

// success is a refresh that succeeded.
type success struct {
	account   model.Ref
	at        time.Time
	version   uint64 // of the integration
	endpoints string // see endpoints
}

// successes are the last one, and the last one of another tenant.
type successes [2]success

// successTTL is for how long a success shows that the client works: as long as most
// access tokens live, so that each account has had one.
const successTTL = time.Hour

func (s *state) succeeded(w success) {
	s.unexplainedRefusals.succeeded(w)
	if w.account.Tenant != s.successes[0].account.Tenant {
		s.successes[1] = s.successes[0]
	}
	s.successes[0], s.suspect = w, model.Ref{}
	s.customers.refused = nil
}

// twoCustomers reports whether two accounts belong to two customers, that is to two
// tenants: one tenant can bring any number of accounts, and break them all. If no account of
// another tenant is known, and none was refreshed lately, all customers may be in the one
// tenant, and each account counts as a customer.
func (s *state) twoCustomers(a, b model.Ref, now time.Time) bool {
	if a == b || a.Tenant != b.Tenant {
		return a != b
	}
	return !s.servesOthers(a.Tenant, now)
}

// ServesOthers reports whether a tenant other than this one is known to use the integration.
func (l *Limiter) ServesOthers(in *registry.Integration, tenant string, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state(in).servesOthers(tenant, now)
}

func (s *state) servesOthers(tenant string, now time.Time) bool {
	return s.customers.hasOtherTenant(tenant) || slices.ContainsFunc(s.successes[:], func(w success) bool {
		return w.account.Tenant != tenant && now.Sub(w.at) <= successTTL
	})
}
