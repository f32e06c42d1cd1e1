package revocation

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/catalog/revocationrules"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// What becomes of the revocations that replaced.go has stored.

// decideReplaced is [Revoker.decide] for a replaced grant. rec is its account.
func (r *Revoker) decideReplaced(ctx context.Context, res result, rec *model.Account, in *integration.Integration) (result, error) {
	a := &res.revocation.Account
	connected := rec.State != model.StateDisconnected
	revokesTokens := revocationrules.Of(&in.Entry).RevokesSingleTokens()
	switch {
	case r.hasLostClient(a):
		return res.leave(model.OtherNotKept, "the integration was deleted"), nil
	case a.Revoke == model.RevokeLeaked:
		return res, nil
	case !revokesTokens && a.Integration != rec.Integration:
		return res.leave(model.OtherMoved, "the account has another client now"), nil
	case !revokesTokens && !sameGrantID(a, rec):
		return res.leave(model.OtherPerson, "the account has another person now"), nil
	case connected && !mayPrecedeAccount(a, rec, &in.Entry):
		return res.remember(), nil
	}
	if _, shared, err := r.compareTokens(a, rec); err != nil {
		return res, err
	} else if shared {
		return res.remember(), nil
	}
	isOwnPerson := len(a.Grant.ID) == 0 || sameGrantID(a, rec)
	if isOwnPerson && !a.Revoke.KeepsSharedGrant() {
		return res, nil
	}
	if awaited, err := r.isAwaited(ctx, model.WaitingGrantQuery{IDs: grantIDs(a), UnidentifiedOf: a.Integration}); err != nil {
		return res, err
	} else if awaited {
		return res.leave(model.OtherShared, "a consent that waits for its account may use it"), nil
	}
	// The tokens are always compared, because an entry says "rotating" if only some of the provider's apps rotate.
	held, err := r.hasTokenHolder(ctx, a)
	onlyTokensCount := isOwnPerson && hasUniqueTokens(a, &in.Entry)
	if !held && err == nil && !onlyTokensCount {
		held, err = r.hasHolder(ctx, model.GrantQuery{But: a.Ref}, grantIDs(a)...)
	}
	switch {
	case held && isOwnPerson:
		return res.remember(), nil
	case held:
		return res.leave(model.OtherShared, "another account may use it"), nil
	}
	return res, err
}

// mayPrecedeAccount reports whether a replaced grant may be revoked while its account is connected. The account may have
// changed since the grant was stored: its person may be back, with an access token that rests on that grant.
func mayPrecedeAccount(replaced, account *model.Account, entry *catalog.Provider) bool {
	isOtherPerson := len(replaced.Grant.ID) > 0 && len(account.Grant.ID) > 0 && !sameGrantID(replaced, account)
	mayRestOnIt := !isOtherPerson && replaced.HasRefreshToken() && !account.HasRefreshToken()
	isAllowed := revocationrules.Of(entry).RevokesSingleTokens() && entry.RevokeReplacedGrants
	return isAllowed && !account.Handover.Observed && !mayRestOnIt
}

// remember returns the result that a replaced grant goes on waiting.
func (res *result) remember() result {
	res.skip(model.ReasonGrantShared, "")
	res.deferred = true
	return *res
}

// leave returns the result that a replaced grant is only counted.
func (res *result) leave(outcome model.OtherOutcome, why string) result {
	res.skip("", why)
	res.left = outcome
	return *res
}

// otherOutcome returns how a final result is counted.
func (res *result) otherOutcome() model.OtherOutcome {
	switch {
	case res.left != "":
		return res.left
	case res.what == model.WhatRevoked && res.revocation.Account.Claim != nil:
		return model.OtherRefreshing
	case res.what == model.WhatRevoked:
		return model.OtherRevoked
	case res.what == model.WhatRevocationFailed:
		return model.OtherRefused
	case res.code == model.ReasonNoRevocation:
		return model.OtherNoWay
	case res.revocation.Account.Revoke == model.RevokeMoved && res.code != model.ReasonGrantShared:
		return model.OtherMoved
	}
	return model.OtherShared
}

// storeReplaced counts the result of a replaced grant, or has the grant wait.
func (r *Revoker) storeReplaced(ctx context.Context, res result) error {
	v := res.revocation
	err := r.cfg.Accounts.Update(ctx, v.Account.Ref, func(d *protocol.Draft) {
		if _, err := r.cfg.Store.Revocation(v.Due()); errors.Is(err, model.ErrNotFound) {
			return // A disconnect has dropped or rescheduled it meanwhile.
		}
		d.Revoked = []model.Revocation{v}
		if res.deferred {
			d.Revoke = []model.Revocation{deferred(v, d.Now)}
		} else {
			d.After.OtherGrants.Settle(res.otherOutcome())
			res.writeReplacedLine(d)
		}
		r.noteRevoking(d)
	})
	if errors.Is(err, model.ErrNotFound) {
		err = r.destroy(ctx, v.Account.Ref, v)
	}
	if err == nil && !res.deferred {
		r.index.remove(v)
	}
	return err
}

func (res *result) writeReplacedLine(d *protocol.Draft) {
	detail := "a grant that a reconnect replaced, or that a link refused"
	if res.what != model.WhatRevoked {
		detail += ", may live on at the provider (" + string(res.otherOutcome()) + "): " + res.detail
	}
	line := d.Line(res.what, model.ReasonDeferred, detail)
	line.Generation = res.revocation.Account.Credential.Generation
	line.Attempt = ""
	line.RevealsOthers = true
}

// noteRevoking records whether a late revocation of the draft's account is under way after the draft. Deletions and
// mass revocations wait for those, so that their counts are final.
func (r *Revoker) noteRevoking(d *protocol.Draft) {
	own, err := r.index.find(r.cfg.Store, d.Rec.Ref.String())
	if err != nil {
		return
	}
	own = slices.DeleteFunc(own, func(v model.Revocation) bool {
		return slices.ContainsFunc(d.Revoked, func(done model.Revocation) bool { return done.ID == v.ID })
	})
	isUnderWay := func(v model.Revocation) bool { return isLate(&v) && v.Account.Revoke != model.RevokeDeferred }
	d.After.OtherGrants.Revoking = d.After.State == model.StateDisconnected && slices.ContainsFunc(append(own, d.Revoke...), isUnderWay)
}

// NoteDisconnect completes the draft of a disconnect. If the account's own grant is to stay, so do its replaced ones.
// Otherwise [Revoker.ResumeReplaced] must follow the commit. Only the account's actor may call it.
func (r *Revoker) NoteDisconnect(d *protocol.Draft) error {
	if len(d.Rec.OtherGrants.Counts) == 0 && !d.Rec.Credential.Authorised { // Nothing has replaced a grant.
		return nil
	}
	own, err := r.replacedOf(d.Rec.Ref)
	if err != nil {
		return err
	}
	others := &d.After.OtherGrants
	stays := d.Rec.Handover.Observed || d.After.Revoke == model.RevokeNever
	if stays {
		why := model.OtherNotWanted
		if d.Rec.Handover.Observed {
			why = model.OtherSystem
		}
		d.Revoked = own
		for range own {
			others.Settle(why)
		}
	}
	r.noteRevoking(d)
	others.Revoking = others.Revoking || !stays && len(own) > 0
	return nil
}

// ResumeReplaced makes the replaced grants of a disconnected account due, and notes in the draft whether any
// late revocation is under way. Only the account's actor may call it.
func (r *Revoker) ResumeReplaced(ctx context.Context, d *protocol.Draft, how model.Revoke) error {
	own, err := r.replacedOf(d.Rec.Ref)
	for _, v := range own {
		next := v
		if !how.KeepsSharedGrant() {
			next.Account.Revoke = how
		} else if v.Account.Revoke == model.RevokeDeferred {
			next.Account.Revoke = model.RevokeResumed
		}
		now := time.Now().UTC()
		isFirstWait := v.Tries == 0 && v.At.After(now)
		if next.Account.Revoke == v.Account.Revoke && !isFirstWait {
			continue
		}
		next.Since = now
		next.At = now
		err = errors.Join(err, r.cfg.Store.RescheduleRevocation(ctx, v, next))
		r.rescheduled(next)
	}
	r.noteRevoking(d)
	return err
}
