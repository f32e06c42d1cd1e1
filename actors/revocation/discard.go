package revocation

import (
	"bytes"
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/imports"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// A person's consent can bring a grant that no account gets, because the application did not confirm the
// link. Such a grant joins the revocations of its shard, like that of a disconnected account. The account that
// it was meant for may not exist, so its history is not written. If it exists, it counts a grant that stays.

// Discard stores the revocation of a grant that no account gets.
func (r *Revoker) Discard(ctx context.Context, what model.Import) error {
	now := time.Now().UTC()
	slots := model.Pack(what.Credential)
	if err := r.cfg.Accounts.EnsureOwned(ctx); err != nil {
		return err
	}
	// The tokens are sealed under generation 0, which no account has.
	rec := model.Account{
		Ref: what.Ref, User: what.User, Kind: what.Kind(), Integration: what.Integration, Provider: r.integration(what.Integration).Provider,
		State: model.StateActive, Revoke: model.RevokeDiscarded,
		Variables: what.Variables, Facts: what.Facts,
		UpdatedAt:  now,
		Credential: model.SealedCredential{Username: slots.Username, TokenType: what.TokenType, ExpiresAt: what.ExpiresAt.UTC()},
		Scopes:     model.Scopes{Granted: what.Scopes, Requested: what.RequestedScopes},
		Grant:      model.GrantIdentity{ID: what.GrantID, SecondID: what.SecondGrantID},
	}
	if err := imports.Seal(&rec, r.cfg.Secrets, slots.Access, slots.Renewal); err != nil {
		return err
	}
	if what.Refused != "" {
		return r.noteRefused(ctx, rec, what.Refused)
	}
	rec.Grant.Identity = what.Identity
	revoke := protocol.ToRevoke(model.NewID(), rec, now)
	if len(revoke) == 0 {
		return nil
	}
	if _, err := r.cfg.Store.Commit(ctx, model.Change{Ref: what.Ref, OnlyRevocations: true, Revoke: revoke}); err != nil {
		return err
	}
	r.Schedule(revoke...)
	return nil
}

// mayHoldDiscarded reports whether the account for which a discarded grant was meant may hold the same grant.
// If the provider has not named both people, that is assumed unless the grant was meant for another user.
func mayHoldDiscarded(rec, discarded *model.Account) bool {
	samePerson := rec.User == discarded.User
	if len(rec.Grant.ID) > 0 && len(discarded.Grant.ID) > 0 && rec.Integration == discarded.Integration {
		samePerson = bytes.Equal(rec.Grant.ID, discarded.Grant.ID)
	}
	return rec.MayRefresh() && mayShareGrant(rec, discarded) && samePerson
}

// isRevokedByDeletion reports whether the account's grant is about to be revoked because its tenant or its user is
// being deleted. A deletion discards the grants of links before it reaches the accounts.
func (r *Revoker) isRevokedByDeletion(rec *model.Account) bool {
	return !rec.Handover.Observed && r.cfg.Accounts.IsBeingDeleted(rec)
}

// storeDiscarded destroys the tokens of a discarded grant, and logs what became of it.
func (r *Revoker) storeDiscarded(ctx context.Context, res result) error {
	v := res.revocation
	err := model.ErrNotFound
	if res.what != model.WhatRevoked {
		err = r.cfg.Accounts.Update(ctx, v.Account.Ref, func(d *protocol.Draft) {
			d.Revoked = []model.Revocation{v}
			if !r.revocationCovers(d.Rec, &v.Account) {
				d.After.OtherGrants.Add(model.OtherUnconfirmed, 1)
			}
		})
	}
	if errors.Is(err, model.ErrNotFound) {
		err = r.destroy(ctx, v.Account.Ref, v)
	}
	if err == nil {
		r.cfg.Logger.Info("the grant of an unconfirmed link was discarded", "account", v.Account.Ref.String(), "outcome", string(res.what), "reason", res.code)
	}
	return err
}
