package actors

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/time/retry"
)

// Package health finds out whom a refusal concerns by trying accounts of other customers. This file finds and tries them.

const (
	// customerLookahead: accounts that are refreshed later say nothing about a refusal now.
	customerLookahead = time.Hour
	// customerEntries bounds the entries of the schedules that are read to find customers.
	customerEntries = 4096
	// compareAfter lets the outcome of the refused account be stored first.
	compareAfter = 200 * time.Millisecond
)

// findCustomers returns accounts of several tenants that use the integration.
func (s *System) findCustomers(in *registry.Integration) health.Sampled {
	some := health.Sampled{RefusedKeys: make(map[string]time.Time)}
	entries, horizon := 0, time.Now().Add(customerLookahead)
	if in.Entry.ConnectBy.EntersValues() || in.Entry.RestAfter > 0 || s.policy.RestAfter > 0 { // These accounts may be due only once a day.
		horizon = horizon.Add(s.policy.VerifyEvery)
	}
	for _, sh := range s.shardsToSample(in) {
		var after model.Due
		for entries < customerEntries && len(some.Working) < health.MaxSamples {
			page, err := sh.store.Due(horizon, after, searchBatch)
			if err != nil || len(page) == 0 {
				break
			}
			entries += len(page)
			after = page[len(page)-1]
			sh.addCustomers(&some, in, page)
		}
	}
	return some
}

// shardsToSample returns the shards that this node leads, and then the others if customers' keys are compared.
// No mark tells all nodes that an API refuses all keys, so a node that leads only one key needs theirs.
func (s *System) shardsToSample(in *registry.Integration) []*shard {
	var led, others []*shard
	for _, sh := range s.shards {
		if sh.owned() {
			led = append(led, sh)
		} else if s.peers != nil && schedule.ChecksKeys(in) && !in.Entry.SendsOperatorValue() {
			others = append(others, sh)
		}
	}
	return append(led, others...)
}

// addCustomers adds accounts of the entries, one for each tenant.
func (sh *shard) addCustomers(some *health.Sampled, in *registry.Integration, entries []model.Due) {
	for _, e := range entries {
		known := slices.ContainsFunc(some.Working, func(ref model.Ref) bool { return ref.Tenant == e.Ref.Tenant })
		if e.Integration != in.ID || e.Revocation != "" || known {
			continue
		}
		switch rec, _, err := sh.store.Load(e.Ref); {
		case err != nil:
		case canTestClient(&rec, in):
			if some.Working = append(some.Working, e.Ref); len(some.Working) == health.MaxSamples {
				return
			}
		case rec.LastCheck.Result == model.CheckRefused && len(some.RefusedKeys) < health.MaxSamples:
			some.RefusedKeys[rec.Tenant] = rec.LastCheck.At
		}
	}
}

// canTestClient reports whether a refresh or a check of the account shows whether the provider accepts the
// integration's client: as far as is known, the account's own credential works.
func canTestClient(rec *model.Account, in *registry.Integration) bool {
	if !rec.Kind.Refreshes() {
		// A refusal before the last edit may have been the fault of the operator's secret.
		unrefused := rec.RefusedSince.IsZero() || in.Entry.SendsOperatorValue() && rec.RefusedSince.Before(in.UpdatedAt)
		return rec.State == model.StateActive && unrefused && schedule.ChecksKeys(in)
	}
	canRefresh := len(rec.RefreshToken) > 0 || rec.Kind.HasReusableCredential() && !rec.LastRefreshAt.IsZero()
	return rec.State == model.StateActive && rec.Failures == 0 && rec.Claim == nil && canRefresh
}

// compareWith refreshes or checks an account early, to compare it with one that was refused.
func (s *System) compareWith(ref model.Ref) {
	if s.peers == nil || s.of(ref).owned() {
		s.after(compareAfter, func() { s.of(ref).signal(ref, (*account).compare, nil) })
	} else {
		s.call(func() { s.compareElsewhere(ref) })
	}
}

// compareElsewhere has another node check a key. If that fails, the next refusal causes another comparison.
func (s *System) compareElsewhere(ref model.Ref) {
	ctx, cancel := context.WithTimeout(s.ctx, s.policy.CallTimeout)
	defer cancel()
	for retry.Sleep(ctx, compareAfter) {
		rec, err := s.peers.CheckCredential(ctx, ref)
		if why, ok := errors.AsType[*model.Unavailable](err); ok && why.Cause == model.CauseInFlight {
			continue // A third node has chosen the same key, and its check serves both.
		}
		if err == nil {
			s.admission.CheckedElsewhere(&rec)
		}
		return
	}
}

// compare does nothing if the request gets no permit. A later refusal causes another comparison.
func (a *account) compare() {
	switch {
	case !a.exists || a.job != nil || !canTestClient(a.rec, a.integration()):
	case a.rec.Kind.Refreshes():
		_ = a.begin(health.Urgency{Urgent: true})
	default:
		_ = a.beginCheck(&check{})
	}
}
