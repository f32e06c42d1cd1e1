package revocation

import (
	"context"
	"errors"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// That a grant has no other holder is evidence only once the provider has named the people (I9). Until then the
// revocation is tried again, for at most [protocol.PersonWait].

// quietTries pass without a line in the log, because a healthy provider names a person within moments.
const quietTries = 3

var errUnidentified = errors.New("the provider has yet to name the person of an account that may share the grant")

// identifyAndDecide is like [Revoker.decide], but returns an error in place of a revocation that has to wait. It adds
// the grant's id to v if the account has left before it learned its person.
func (r *Revoker) identifyAndDecide(ctx context.Context, v *model.Revocation) (result, error) {
	// This comes first, because an account that is identified between the two questions must not escape both.
	wait := r.checkIdentified(ctx, v)
	res, err := r.decide(ctx, *v)
	if err == nil && res.what == model.WhatRevoked {
		err = wait
	}
	if errors.Is(err, errUnidentified) && v.Tries == quietTries {
		r.cfg.Logger.Warn("a revocation waits for the provider to name a person", "account", v.Account.Ref.String(), "integration", v.Account.Integration)
	}
	return res, err
}

// checkIdentified returns nil if the revocation need not wait for the provider to name anybody.
func (r *Revoker) checkIdentified(ctx context.Context, v *model.Revocation) error {
	a := &v.Account
	if !a.Revoke.KeepsSharedGrant() || r.hasTriedFor(*v, protocol.PersonWait) {
		return nil
	}
	mayLearn := false
	if needsLookup(v) {
		mayLearn = r.cfg.Accounts.IdentifyGrant(ctx, a)
	}
	switch in := r.integration(a.Integration); {
	case !canRevoke(in):
		return nil
	case len(a.Grant.ID) > 0:
		waiting := model.WaitingGrantQuery{IDs: grantIDs(a), UnidentifiedOf: a.Integration, OnlyIdentifiable: true}
		return r.checkNoHolder(ctx, in, waiting, r.cfg.Accounts.UnidentifiedGrants(in))
	case mayLearn:
		return r.checkNoHolder(ctx, in, model.WaitingGrantQuery{AllOf: a.Integration}, r.cfg.Accounts.AllGrants(in))
	}
	return nil
}

// needsLookup reports whether the person of a revocation's own grant has to be looked for.
func needsLookup(v *model.Revocation) bool {
	a := &v.Account
	consentHasAsked := a.Revoke == model.RevokeDiscarded && !a.Grant.Identity.Person().Incomplete
	return len(a.Grant.ID) == 0 && !isLate(v) && !consentHasAsked
}

// checkNoHolder returns errUnidentified if a waiting grant matches the query, or an account counts under one of the ids.
func (r *Revoker) checkNoHolder(ctx context.Context, in *integration.Integration, waiting model.WaitingGrantQuery, ids [][]byte) (err error) {
	found := false
	if mayRevokeOthers(in) {
		found, err = r.isAwaited(ctx, waiting)
	}
	if !found && err == nil {
		found, err = r.hasHolder(ctx, model.GrantQuery{}, ids...)
	}
	if found {
		return errUnidentified
	}
	return err
}
