package actors

import (
	"slices"
	"time"

	"github.com/grantd/grantd/actors/hold"
	"github.com/grantd/grantd/actors/limiter"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A refresh, after the provider has answered: whether a refusal concerns one customer or all of the
// integration. The limiter decides that. It needs to know of the integration's customers.

const (
	// customerLookahead: accounts that are refreshed later say nothing about a refusal now.
	customerLookahead = time.Hour
	// customerEntries bounds the entries of the schedules that are read to find customers.
	customerEntries = 4096
	// compareAfter lets the outcome of the refused account be stored first.
	compareAfter = 200 * time.Millisecond
)

// attribute finds out whom the result of a request concerns.
func (s *System) attribute(rec *model.Account, j *job, f *model.Failure) limiter.Outcome {
	outcome := s.compareCustomers(j.integration, rec, f)
	j.unproven = outcome.Unproven
	if f != nil {
		s.recovery.noteLogin(j.integration)
	}
	result := hold.ResultOf(outcome.Failure)
	j.ticket.Done(result, result == hold.Refused && hold.MayBeSpentElsewhere(j.integration, rec) && s.isOnlyTenant(j.integration, rec.Tenant))
	return outcome
}

// compareCustomers has the limiter attribute the result of a refresh or a check, and tries the account of
// another customer if the limiter asks for that.
func (s *System) compareCustomers(in *registry.Integration, rec *model.Account, f *model.Failure) limiter.Outcome {
	if limiter.NeedsCustomers(in, rec, f) {
		s.findCustomers(in, time.Now())
	}
	outcome := s.limiter.Attribute(in, rec, f, time.Now())
	s.compareWith(outcome.Compare)
	return outcome
}

// isOnlyTenant reports whether no other tenant is known to use the integration.
func (s *System) isOnlyTenant(in *registry.Integration, tenant string) bool {
	s.findCustomers(in, time.Now())
	return !s.limiter.ServesOthers(in, tenant, time.Now())
}

// findCustomers tells the limiter of accounts of several tenants that use the integration.
func (s *System) findCustomers(in *registry.Integration, now time.Time) {
	s.findCustomersMu.Lock() // accounts that are refused at the same time need the answer, too
	defer s.findCustomersMu.Unlock()
	if s.limiter.KnowsCustomers(in, now) {
		return
	}
	var some []model.Ref
	entries, horizon := 0, now.Add(customerLookahead)
	if in.Entry.ConnectBy.EntersValues() { // These accounts may be due only once a day.
		horizon = horizon.Add(s.policy.VerifyEvery)
	}
	for _, sh := range s.shards {
		var after model.Due
		for sh.owned() && entries < customerEntries && len(some) < limiter.MaxCustomerSamples {
			page, err := sh.store.Due(horizon, after, searchBatch)
			if err != nil || len(page) == 0 {
				break
			}
			entries += len(page)
			after = page[len(page)-1]
			some = sh.addCustomers(some, in, page)
		}
	}
	s.limiter.SetCustomers(in, some, now)
}

// addCustomers adds accounts of the entries, one for each tenant.
func (sh *shard) addCustomers(some []model.Ref, in *registry.Integration, entries []model.Due) []model.Ref {
	for _, e := range entries {
		known := slices.ContainsFunc(some, func(ref model.Ref) bool { return ref.Tenant == e.Ref.Tenant })
		if e.Integration != in.ID || e.Revocation != "" || known {
			continue
		}
		if rec, _, err := sh.store.Load(e.Ref); err != nil || !canTestClient(&rec, in) {
			continue
		}
		if some = append(some, e.Ref); len(some) == limiter.MaxCustomerSamples {
			break
		}
	}
	return some
}

// canTestClient reports whether a refresh or a check of the account shows whether the provider accepts the
// integration's client: as far as is known, the account's own credential works.
func canTestClient(rec *model.Account, in *registry.Integration) bool {
	if !rec.Kind.Refreshes() {
		// A refusal before the last edit may have been the fault of the operator's secret.
		unrefused := rec.RefusedSince.IsZero() || in.Entry.SendsOperatorValue() && rec.RefusedSince.Before(in.UpdatedAt)
		return rec.State == model.StateActive && unrefused && supportsVerification(in)
	}
	canRefresh := len(rec.RefreshToken) > 0 || rec.Kind.HasReusableCredential() && !rec.LastRefreshAt.IsZero()
	return rec.State == model.StateActive && rec.Failures == 0 && rec.Claim == nil && canRefresh
}

// compareWith refreshes or checks an account early, to compare it with one that was refused.
func (s *System) compareWith(ref model.Ref) {
	if ref != (model.Ref{}) {
		s.after(compareAfter, func() { s.of(ref).send(compare{signal{ref: ref}}) })
	}
}

type compare struct{ signal }

func (compare) apply(a *account) {
	switch in := a.shard.sys.integration(a.rec.Integration); {
	case !a.exists || a.job != nil || !canTestClient(a.rec, in):
	case a.rec.Kind.Refreshes():
		_ = a.begin(hold.Requested) // otherwise nothing is found out now
	default:
		a.queueVerification(&verification{integration: in, unscheduled: true})
	}
}
