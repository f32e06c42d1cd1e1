package revocation

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/catalog/revocationrules"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// Few providers say how far a revocation reaches. It may revoke the tokens of the person's other accounts, so it is
// skipped while there are any. It may also revoke only its own token, so the skipped revocation stays in the store.
// The revocation of the last account resumes it.
//
// So does an operator who spares nobody, and the expiry of a link or an install (watch.go). Nothing else does (I9).
// That no active account holds a grant is not enough: the last one may be about to recover,
// or may have taken the grant to another system.

const (
	// deferredPause is between two looks at whether an account still holds the grant.
	deferredPause = 24 * time.Hour
	// deferredGrace is how long the tokens are kept after that was last so.
	deferredGrace = 7 * 24 * time.Hour
	// resumeTimeout bounds the questions to other shards that follow a revocation, and hold up the next.
	resumeTimeout = time.Second
)

// defers reports whether a revocation that is skipped for another account's sake has to be sent later.
func (r *Revoker) defers(a *model.Account, in *integration.Integration) bool {
	e := &in.Entry
	reachesAllHolders := len(a.Grant.SecondID) == 0 || e.RevocationClients != ""
	lastRevokesAll := e.RevocationRevokes == catalog.RevokesGrant && reachesAllHolders
	return mayRevokeOthers(in) && !lastRevokesAll && r.canKeep(a)
}

// defersForOwnAccount is like defers for a revocation that is skipped because its account is connected again.
func (r *Revoker) defersForOwnAccount(v *model.Revocation, now *model.Account, in *integration.Integration) bool {
	a := &v.Account
	if isLate(v) || !slices.ContainsFunc(grantIDs(a), now.HoldsGrant) { // Nothing would resume it.
		return false
	}
	return r.defers(a, in) || revocationrules.Of(&in.Entry).RevokesSingleTokens() && r.canKeep(a)
}

// canKeep reports whether the tokens of a skipped revocation can stay in the store. A node of version 1.0.0 would keep
// them when their tenant is deleted.
func (r *Revoker) canKeep(a *model.Account) bool {
	return !r.cfg.HasOlderNode() && a.Revoke != model.RevokeDiscarded
}

// deferred returns a revocation that waits from now on.
func deferred(v model.Revocation, now time.Time) model.Revocation {
	v.Account.Revoke = model.RevokeDeferred
	v.Since = now
	v.At = now.Add(deferredPause)
	v.Tries = 0
	return v
}

// ResumeGrant makes the shard's deferred revocations of a grant due, because its last account has left.
func (r *Revoker) ResumeGrant(ctx context.Context, id []byte) error {
	all, err := r.index.find(r.cfg.Store, string(id))
	all = slices.DeleteFunc(all, r.waitsForOwnAccount)
	err = errors.Join(err, r.resume(ctx, all, model.RevokeResumed))
	for _, v := range all {
		if v.Account.Revoke != model.RevokeDeferred {
			continue
		}
		if failed := r.cfg.Accounts.Update(ctx, v.Account.Ref, r.noteRevoking); !errors.Is(failed, model.ErrNotFound) {
			err = errors.Join(err, failed)
		}
	}
	return err
}

// waitsForOwnAccount reports whether a revocation is that of a replaced grant whose account may be connected.
func (r *Revoker) waitsForOwnAccount(v model.Revocation) bool {
	if !v.Account.Replaced {
		return false
	}
	rec, _, err := r.cfg.Store.Load(v.Account.Ref)
	return !errors.Is(err, model.ErrNotFound) && (err != nil || rec.State != model.StateDisconnected)
}

func (r *Revoker) resume(ctx context.Context, all []model.Revocation, how model.Revoke) (err error) {
	for _, v := range all {
		if v.Account.Revoke != model.RevokeDeferred {
			continue
		}
		next := v
		next.Account.Revoke = how
		next.Since = time.Now().UTC()
		next.At = next.Since
		next.Tries = 0
		if r.hasLostClient(&v.Account) {
			next.Account.Revoke = model.RevokeResumed // which reports that
		}
		err = errors.Join(err, r.cfg.Store.RescheduleRevocation(ctx, v, next))
		r.rescheduled(next)
	}
	return err
}

// resumeIfLast resumes what waits for a grant, unless an account holds it.
func (r *Revoker) resumeIfLast(ctx context.Context, a *model.Account) (held bool, err error) {
	if held, err = r.isHeld(ctx, a, false); held || err != nil {
		return held, err
	}
	// An inactive account with the same token would have the resumed revocation deferred again.
	if a.Replaced || revocationrules.Of(&r.integration(a.Integration).Entry).RevokesSingleTokens() {
		if held, err = r.hasTokenHolder(ctx, a); held || err != nil {
			return held, err
		}
	}
	return r.isHeld(ctx, a, true)
}

// resumeAfter follows a stored result. The last holder may have left before a deferred revocation was stored. And
// one that spares nobody has not asked for holders, because it must not wait for other shards.
func (r *Revoker) resumeAfter(ctx context.Context, res result) {
	a := &res.revocation.Account
	sparesNobody := !a.Revoke.KeepsSharedGrant()
	mayBeLast := res.deferred || sparesNobody && r.defers(a, r.integration(a.Integration))
	if !mayBeLast || r.waitsForOwnAccount(res.revocation) {
		return
	}
	if res.deferred && r.wouldDeferAgain(ctx, res.revocation) {
		return
	}
	r.tryToResume(ctx, a)
}

// wouldDeferAgain reports whether a revocation may still have a cause to wait. It repeats the decision itself, because
// any cause that a separate check missed would let the revocation resume itself for ever.
func (r *Revoker) wouldDeferAgain(ctx context.Context, v model.Revocation) bool {
	asking, cancel := context.WithTimeout(ctx, resumeTimeout)
	defer cancel()
	v.Account.Revoke = model.RevokeResumed
	res, err := r.decide(asking, v)
	if err != nil && ctx.Err() == nil {
		r.cfg.Logger.Warn("a revocation that waits for a shared grant could not be checked", "account", v.Account.Ref.String(), "err", err)
	}
	return res.deferred || err != nil
}

// resumeBefore precedes the result of an account's own revocation that has reached only its tokens, and so has not
// resumed anything. Other revocations may have waited for the account, in case it has their tokens.
func (r *Revoker) resumeBefore(ctx context.Context, res result) {
	a := &res.revocation.Account
	if revocationrules.Of(&r.integration(a.Integration).Entry).RevokesSingleTokens() && !isLate(&res.revocation) && a.Revoke != model.RevokeDiscarded {
		r.tryToResume(ctx, a)
	}
}

func (r *Revoker) tryToResume(ctx context.Context, a *model.Account) {
	asking, cancel := context.WithTimeout(ctx, resumeTimeout)
	defer cancel()
	if _, err := r.resumeIfLast(asking, a); err != nil && ctx.Err() == nil {
		r.cfg.Logger.Warn("revocations that wait for a shared grant could not be resumed", "account", a.Ref.String(), "err", err)
	}
}

// keepWaiting looks after a deferred revocation, and gives it up if no account is left that could resume it.
func (r *Revoker) keepWaiting(ctx context.Context, v model.Revocation) (done bool) {
	now := time.Now().UTC()
	var err error
	held := r.waitsForOwnAccount(v)
	if !held {
		held, err = r.isHeld(ctx, &v.Account, false)
	}
	if !held && err == nil && r.hasPassed(v.Since.Add(deferredGrace), now) {
		r.cfg.Logger.Warn("a revocation that waited for other accounts was given up; the tokens may live on at the provider", "account", v.Account.Ref.String())
		res := result{revocation: v, decidedAs: v.Account.Revoke, revealsOthers: true}
		res.skip(model.ReasonDeferred, "no active account holds the grant, and the last one did not revoke it; this account's tokens may live on at the provider")
		return r.storeResult(ctx, res)
	}
	next := deferred(v, now)
	if !held {
		next.Since = v.Since
	}
	return r.postpone(ctx, v, next)
}

func (r *Revoker) postpone(ctx context.Context, v, next model.Revocation) (done bool) {
	if _, err := r.replace(ctx, v, next); err != nil {
		return r.backOffAfterStoreError(ctx, v, err)
	}
	r.rescheduled(next)
	return true
}

// DropDeferred destroys the tokens of an account's deferred revocations, which its history shows as skipped. It
// does nothing if another late revocation is pending. Only the account's actor may call it.
func (r *Revoker) DropDeferred(ctx context.Context, ref model.Ref) (pending bool, err error) {
	own, err := r.index.find(r.cfg.Store, ref.String())
	pending = slices.ContainsFunc(own, func(v model.Revocation) bool { return v.Account.Revoke != model.RevokeDeferred })
	if err != nil || pending || len(own) == 0 {
		return pending, err
	}
	if err := r.destroy(ctx, ref, own...); err != nil {
		return false, err
	}
	r.index.remove(own...)
	return false, nil
}
