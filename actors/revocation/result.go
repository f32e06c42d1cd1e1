package revocation

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// result says what became of a grant that had to be revoked.
type result struct {
	revocation    model.Revocation
	decidedAs     model.Revoke // what the revocation asked for when the try began
	what          model.What
	code, detail  string
	revealsOthers bool               // it depends on who else holds the grant
	spared        bool               // it is skipped because an account holds the grant
	deferred      bool               // it is skipped for now, and its tokens stay
	watches       bool               // it is deferred only for a link or an install
	left          model.OtherOutcome // why a replaced grant is skipped; empty: the other fields say it
}

// skip says that the provider was not asked, and why.
func (res *result) skip(reason, detail string) {
	res.what = model.WhatRevocationSkipped
	res.code = reason
	res.detail = detail
}

// fail says that the revocation is given up.
func (res *result) fail(err error) {
	res.what = model.WhatRevocationFailed
	res.detail = "the provider did not take the revocation; the grant may live on there"
	if f, ok := errors.AsType[*model.Failure](err); ok {
		res.code = f.Code
	}
}

// write adds the line to the account's history, and destroys the tokens unless the revocation is deferred.
func (res *result) write(d *protocol.Draft) {
	line := d.Line(res.what, res.code, res.detail)
	line.Generation = res.revocation.Account.Credential.Generation
	line.Attempt = ""
	line.RevealsOthers = res.revealsOthers
	d.Revoked = []model.Revocation{res.revocation}
	switch {
	case res.watches:
		d.Revoke = []model.Revocation{watching(res.revocation, d.Now)}
	case res.deferred:
		d.Revoke = []model.Revocation{deferred(res.revocation, d.Now)}
	}
	res.count(d)
}

// count adds the result to the account's other grants, if the account has got another grant since. A resumed revocation
// was counted when it was deferred, or when the account was connected again.
func (res *result) count(d *protocol.Draft) {
	a := &res.revocation.Account
	isEarlier := d.Rec.State != model.StateDisconnected || d.Rec.Credential.Generation > a.Credential.Generation
	switch {
	case a.Revoke == model.RevokeMoved:
		d.After.OtherGrants.Add(res.otherOutcome(), 1)
	case isEarlier && res.what != model.WhatRevoked && res.code != model.ReasonDeferred && a.Kind == model.KindOAuth2:
		d.After.OtherGrants.Add(model.OtherDisconnected, 1)
	}
}

// describeReach returns what a line about a revoked grant has to add if the grant was not the account's last.
func describeReach(a *model.Account) string {
	if a.Revoke == model.RevokeMoved {
		return "the grant from before the move, of integration " + a.Integration
	}
	return ""
}

// storeResult finishes or defers a revocation. done is false if that could not be stored.
func (r *Revoker) storeResult(ctx context.Context, res result) (done bool) {
	within, cancel := context.WithTimeout(ctx, r.cfg.Policy.CommitTimeout)
	defer cancel()
	var err error
	switch a := &res.revocation.Account; {
	case a.Replaced:
		err = r.storeReplaced(within, res)
	case a.Revoke == model.RevokeDiscarded:
		err = r.storeDiscarded(within, res)
	default:
		err = r.storeInHistory(within, res)
	}
	if errors.Is(err, errForced) {
		return false
	}
	return err == nil || r.backOffAfterStoreError(ctx, res.revocation, err)
}

func (r *Revoker) storeInHistory(ctx context.Context, res result) error {
	v := res.revocation
	if v.Account.Revoke == model.RevokeResumed {
		if res.code != "" {
			res.detail += " (" + res.code + ")"
		}
		res.code = model.ReasonDeferred
		res.revealsOthers = true // That there is a second line reveals the other account.
	}
	var isOverruled atomic.Bool
	err := r.cfg.Accounts.Update(ctx, v.Account.Ref, func(d *protocol.Draft) {
		if r.isOverruled(&res) {
			isOverruled.Store(true)
			return
		}
		res.write(d)
		if isLate(&v) {
			r.noteRevoking(d)
		}
	})
	if isOverruled.Load() {
		return errForced
	}
	if errors.Is(err, model.ErrNotFound) { // The account was removed just when its revocation was resumed.
		err = r.destroy(ctx, v.Account.Ref, v)
	}
	if err == nil && !res.deferred {
		r.index.remove(v)
	}
	return err
}

// destroy deletes revocations with their tokens, and writes neither the account's record nor its history.
func (r *Revoker) destroy(ctx context.Context, ref model.Ref, all ...model.Revocation) error {
	_, err := r.cfg.Store.Commit(ctx, model.Change{Ref: ref, OnlyRevocations: true, Revoked: all})
	return err
}
