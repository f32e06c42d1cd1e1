package revocation

import (
	"context"
	"errors"
	"slices"

	"github.com/grantd/grantd/internal/catalog/revocationrules"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// unknown stands for a deleted integration, of whose provider nothing is known.
var unknown = &integration.Integration{}

// integration returns an integration as it is now, or unknown.
func (r *Revoker) integration(id string) *integration.Integration {
	if in, ok := r.cfg.Integrations.Integration(id); ok {
		return in
	}
	return unknown
}

// decide says whether a grant has to be revoked now, and what the history will say. Many
// providers have one grant for a person and a client. Revoking it would invalidate what the person
// has authorised since, or for another account.
func (r *Revoker) decide(ctx context.Context, v model.Revocation) (result, error) {
	res := result{revocation: v, decidedAs: v.Account.Revoke, what: model.WhatRevoked}
	if err := r.cfg.Accounts.EnsureOwned(ctx); err != nil { // The account may be back, and only another node know it.
		return res, err
	}
	in, err := r.cfg.Integrations.IntegrationAt(v.Account.Integration, v.Account.UpdatedAt)
	if errors.Is(err, model.ErrNotFound) {
		in = unknown
	} else if err != nil {
		return res, err
	}
	rec, _, err := r.cfg.Store.Load(v.Account.Ref)
	if v.Account.Replaced && err == nil {
		return r.decideReplaced(ctx, res, &rec, in)
	}
	if v.Account.Replaced && errors.Is(err, model.ErrNotFound) {
		return res.leave(model.OtherNotKept, "the account was removed"), nil
	}
	switch discarded := v.Account.Revoke == model.RevokeDiscarded; {
	case v.Account.Revoke == model.RevokeResumed && r.hasLostClient(&v.Account):
		res.skip("", "the integration was deleted; the tokens may live on at the provider")
		return res, nil
	case v.Account.Revoke == model.RevokeMoved && mayRevokeOthers(in):
		// Nobody has asked to revoke the grant, and accounts that do not know their person cannot be counted (I9).
		res.skip(string(model.RevokeMoved), "a revocation could end accounts that have yet to move; the old grant may live on until its client is deleted at the provider")
		return res, nil
	case errors.Is(err, model.ErrNotFound):
	case err != nil:
		return res, err
	case discarded && mayHoldDiscarded(&rec, &v.Account) && !r.isRevokedByDeletion(&rec):
		res.skip(model.ReasonGrantShared, "the account may have the same grant")
		return res, nil
	case !discarded && r.mayRevokeNewGrant(&rec, &v, in):
		res.skip(model.ReasonReauthorised, "the account was authorised again, and may have the same grant")
		res.deferred = r.defersForOwnAccount(&v, &rec, in)
		return res, nil
	}
	if v.Account.Revoke.KeepsSharedGrant() {
		return r.spareOthers(ctx, res, in)
	}
	return res, nil
}

// spareOthers skips a revocation whose grant another account holds.
//
// If accounts that share a grant are disconnected at the same time, the last one revokes
// it: each decides after its own disconnect is committed, and asks the leaders of the other
// shards.
func (r *Revoker) spareOthers(ctx context.Context, res result, in *integration.Integration) (result, error) {
	a := &res.revocation.Account
	if given, err := r.isGivenElsewhere(ctx, a); given || err != nil {
		res.revealsOthers = true
		res.skip(model.ReasonGrantShared, "another account was given the same token, and a revocation would end it")
		return res, err
	}
	if revocationrules.Of(&in.Entry).RevokesSingleTokens() {
		return r.spareTokenHolders(ctx, res)
	}
	if len(a.Grant.ID) == 0 || !mayRevokeOthers(in) {
		return res, nil
	}
	res.revealsOthers = true
	if a.Revoke != model.RevokeDiscarded { // Whoever discards a grant has looked for waiting ones.
		if awaited, err := r.isAwaited(ctx, model.WaitingGrantQuery{IDs: grantIDs(a)}); awaited || err != nil {
			res.spared, res.deferred = true, r.defers(a, in)
			res.skip(model.ReasonGrantShared, "a link or an install that waits for its account has the same grant, which a revocation would end")
			if res.deferred && err == nil {
				var held bool
				held, err = r.isHeld(ctx, a, false)
				res.watches = !held && err == nil
			}
			return res, err
		}
	}
	held, err := r.resumeIfLast(ctx, a)
	if held {
		res.spared = true
		res.skip(model.ReasonGrantShared, "another account holds the same grant, which a revocation would end")
		res.deferred = r.defers(a, in)
	}
	if res.deferred {
		res.detail = "an active account may hold the same grant; these tokens are revoked together with those of the last such account"
	}
	return res, err
}

// mayRevokeOthers reports whether the provider has a revocation that may reach further than its token.
func mayRevokeOthers(in *integration.Integration) bool {
	return canRevoke(in) && !revocationrules.Of(&in.Entry).RevokesSingleTokens()
}

func canRevoke(in *integration.Integration) bool {
	return in.Entry.RevocationURL != "" || in.Entry.TokenURL == "" // Without either, metadata name the endpoints.
}

// mayRevokeNewGrant reports whether a revocation may invalidate what its account has got since, in a way that counting the
// grant's holders would not show. from is the integration of the revocation.
func (r *Revoker) mayRevokeNewGrant(now *model.Account, v *model.Revocation, from *integration.Integration) bool {
	switch {
	case now.State != model.StateActive || v.Account.Revoke == model.RevokeLeaked:
		return false
	case !isLate(v):
		return mayShareGrant(now, &v.Account) && !hasOtherPerson(now, &v.Account)
	}
	to := r.integration(now.Integration)
	family := revocationrules.Of(&from.Entry).RevokedClients(from.ClientID)
	related := from.ClientID == to.ClientID || family != "" && family == revocationrules.Of(&from.Entry).RevokedClients(to.ClientID)
	counted := mayRevokeOthers(from) && slices.ContainsFunc(grantIDs(&v.Account), now.HoldsGrant)
	otherPerson := now.Integration == v.Account.Integration && len(now.Grant.ID) > 0 && !now.HoldsGrant(v.Account.Grant.ID)
	return related && !counted && !otherPerson
}

// hasOtherPerson reports whether an account is known to have another person's grant now. Different ids of the grants
// are not enough, because they may come from different sources (I9).
func hasOtherPerson(now, before *model.Account) bool {
	areComparable := now.Integration == before.Integration && len(now.Grant.ID) > 0 && len(before.Grant.ID) > 0
	if !areComparable || slices.ContainsFunc(grantIDs(before), now.HoldsGrant) {
		return false
	}
	earlier := before.Grant.Identity.PersonOf(before.Imports.Hash)
	same, by := earlier.Compare(now.Grant.Identity.PersonOf(now.Imports.Hash).IDs)
	return !same && by != 0 && !by.MayVary()
}

// mayShareGrant reports whether the credentials that an account got after a disconnect can be of the
// same grant as those before. They cannot if the account is of another kind or provider now.
func mayShareGrant(now, before *model.Account) bool {
	return now.Kind == before.Kind && (now.Integration == before.Integration || now.Provider == before.Provider)
}

// hasLostClient reports whether a revocation has outlived the copy of its deleted integration. A newer one with the
// same id may lead to another server.
func (r *Revoker) hasLostClient(a *model.Account) bool {
	in, err := r.cfg.Integrations.IntegrationAt(a.Integration, a.UpdatedAt)
	return errors.Is(err, model.ErrNotFound) || err == nil && in.CreatedAt.After(a.UpdatedAt)
}
