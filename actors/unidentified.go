package actors

import (
	"context"
	"math"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/revocationrules"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Two grants cannot be compared by their ids until the provider has named both people. This file finds the candidates:
// the accounts that may turn out to share a grant, and for which its revocation therefore waits or is skipped (I9).

const (
	// maxLookupsPerShard bounds the lookups that one check of a revocation causes.
	maxLookupsPerShard = 8
	// maxTokenComparisons bounds the accounts of a shard whose tokens one query opens. Any further account is a candidate.
	maxTokenComparisons = 128
)

// HasCandidate reports whether an active account of some kind could share a grant.
func (r revokerAccounts) HasCandidate(ctx context.Context, v *model.Revocation, kind model.CandidateKind) (bool, error) {
	sys := r.shard.sys
	for _, q := range sys.candidateQueries(ctx, v, model.Candidates{Kind: kind}) {
		if n, err := sys.holders(ctx, q); n > 0 || err != nil {
			return n > 0, err
		}
	}
	return false, nil
}

// LookUpUnidentified queues the lookups that are due for some of the candidates that await their person.
func (r revokerAccounts) LookUpUnidentified(ctx context.Context, v *model.Revocation) {
	sys := r.shard.sys
	for _, q := range sys.candidateQueries(ctx, v, model.Candidates{Kind: model.AwaitingPerson, LookUp: true}) {
		q.AtMost = math.MaxInt32   // so that every shard is asked
		_, _ = sys.holders(ctx, q) // The revocation's next check asks again.
	}
}

// candidateQueries returns a query for each integration whose accounts could share a grant.
func (s *System) candidateQueries(ctx context.Context, v *model.Revocation, which model.Candidates) (queries []model.GrantQuery) {
	if s.describe == nil {
		return nil
	}
	grant := &v.Account
	in, err := s.integrations.IntegrationAt(grant.Integration, grant.UpdatedAt) // Others may use the client of a deleted one.
	if err != nil {
		in = s.integration(grant.Integration)
	}
	q := model.GrantQuery{But: grant.Ref, AtMost: 1, Candidates: which}
	q.Candidates.Server = hosts.GrantServer(&in.Entry, grant.Variables)
	// A replaced grant is also kept for an account of the same person that has other tokens.
	if revocationrules.Of(&in.Entry).RevokesSingleTokens() && v.Origin != model.OriginReplaced {
		if renewal, access, err := (secrets{s}).OpenBoth(ctx, *grant); err == nil {
			q.TokenHashes = q.HashTokens(renewal, access)
		}
	}
	for _, id := range s.integrationsReachedBy(in) {
		q.Candidates.Integration = id
		queries = append(queries, q)
	}
	return queries
}

// integrationsReachedBy returns the integrations whose grants a revocation with the OAuth client of in could reach.
func (s *System) integrationsReachedBy(in *integration.Integration) (ids []string) {
	rules := revocationrules.Of(&in.Entry)
	family := rules.RevokedClients(in.ClientID)
	others := s.integrations.WithClient(in.ClientID)
	if family != "" { // Only this entry's pattern says which clients belong together, so no index has them.
		others = s.integrations.All()
	}
	for _, other := range others {
		if other.Entry.TokenURL != in.Entry.TokenURL {
			continue
		}
		if other.ClientID == in.ClientID || family != "" && family == rules.RevokedClients(other.ClientID) {
			ids = append(ids, other.ID)
		}
	}
	return ids
}

// countCandidates answers a query for [model.Candidates].
func (sh *shard) countCandidates(ctx context.Context, q model.GrantQuery) (int, error) {
	which := q.Candidates
	in := sh.sys.integration(which.Integration)
	isActive := func(c model.Count) bool { return c.Integration == which.Integration && c.State == model.StateActive }
	switch {
	case which.Kind == model.AwaitingPerson:
	case !sh.mayHold(isActive):
		return 0, nil
	case which.Kind == model.LackingPerson:
	case len(q.TokenHashes) == 0 && (which.Server == "" || len(in.Entry.URLVariables) == 0):
		return 1, nil // Nothing tells the accounts apart.
	}
	if in == deleted {
		return 0, nil
	}
	set, err := sh.candidates.Load().read(ctx, in, which.Kind)
	if err != nil {
		return 0, err
	}
	found, err := sh.findCandidates(ctx, set, q)
	if which.LookUp {
		sh.sys.lookUpCandidates(set, found)
	}
	return len(found), err
}

// findCandidates returns a few accounts of a set that match a query.
func (sh *shard) findCandidates(ctx context.Context, set *candidateSet, q model.GrantQuery) (found []*model.Account, err error) {
	compared := 0
	for ref := range set.at(q.Candidates.Server) {
		rec, ok, err := set.load(sh.store, ref)
		if err != nil {
			return nil, err
		}
		if ok && len(q.TokenHashes) > 0 && compared < maxTokenComparisons {
			compared++
			hasToken, err := sh.sys.hasOneOfTokens(ctx, &rec, q)
			ok = hasToken || err != nil
		}
		if ok {
			found = append(found, &rec)
		}
		if len(found) >= min(q.AtMost, maxLookupsPerShard) {
			break
		}
	}
	return found, nil
}

func (s *System) lookUpCandidates(set *candidateSet, found []*model.Account) {
	now := time.Now()
	for _, rec := range found {
		isWanted := rec.CanServe(0, now) && protocol.WantsLookup(rec, set.in, nil, now)
		if isWanted && set.reserveLookup(rec, now) {
			s.queueLookup(accountLookup{rec: rec, person: true})
		}
	}
}
