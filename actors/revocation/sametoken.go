package revocation

import (
	"context"
	"fmt"

	"github.com/grantd/grantd/internal/model"
)

// Some providers answer a person's second consent with the tokens of the first. Two accounts then have the same
// token, and even a revocation that reaches only that token would end both.

// spareTokenHolders is [Revoker.spareOthers] for a provider that revokes single tokens.
func (r *Revoker) spareTokenHolders(ctx context.Context, res result) (result, error) {
	a := &res.revocation.Account
	res.revealsOthers = len(a.Grant.ID) > 0 || len(a.Imports.TokenID) > 0
	held, err := r.hasTokenHolder(ctx, a)
	if !held {
		return res, err
	}
	res.spared = true
	res.skip(model.ReasonGrantShared, "another account has the same token, which a revocation would end")
	// The other account may have only the access token, and then never revokes the refresh token.
	res.deferred = a.Revoke != model.RevokeMoved && len(a.Grant.ID) > 0 && r.canKeep(a)
	return res, nil
}

// hasTokenHolder reports whether another account has one of a record's tokens. It finds the accounts of the same person,
// and those that were given the same token. An account that the provider has refused counts, because it may come back.
func (r *Revoker) hasTokenHolder(ctx context.Context, a *model.Account) (bool, error) {
	ids := grantIDs(a)
	if len(a.Imports.TokenID) > 0 {
		ids = append(ids, a.Imports.TokenID)
	}
	if len(ids) == 0 {
		return false, nil
	}
	renewal, access, err := r.cfg.Secrets.OpenBoth(ctx, *a)
	if err != nil {
		return false, err
	}
	q := model.GrantQuery{But: a.Ref}
	q.TokenHashes = q.HashTokens(renewal, access)
	return r.hasHolder(ctx, q, ids...)
}

// isAwaited reports whether a link or an unclaimed install holds such a grant. Ask it before the accounts, because a
// link keeps its grant until the account is stored.
func (r *Revoker) isAwaited(ctx context.Context, q model.WaitingGrantQuery) (bool, error) {
	if r.cfg.Organisations == nil {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, holdersTimeout)
	defer cancel()
	awaited, err := r.cfg.Organisations.HasUnconfirmedGrant(ctx, q)
	if err != nil {
		return false, fmt.Errorf("%w: %w", errHolders, err)
	}
	return awaited, nil
}
