package revocation

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A disconnect that spares nobody also applies to the revocations that earlier disconnects have left in the store,
// whatever they wait for.

// errForced means that a revocation was forced after a try had decided to skip it.
var errForced = errors.New("the revocation was forced meanwhile")

// Force makes the stored revocations of an account due, and has them spare nobody. how is [model.RevokeAlways] or
// [model.RevokeLeaked]. Replaced grants are left to [Revoker.ResumeReplaced]. Only the account's actor may call it.
func (r *Revoker) Force(ctx context.Context, ref model.Ref, how model.Revoke) (err error) {
	for range storeTries { // A try may reschedule a revocation at the same time.
		if err = r.forceOnce(ctx, ref, how); !errors.Is(err, model.ErrConflict) {
			break
		}
	}
	return err
}

func (r *Revoker) forceOnce(ctx context.Context, ref model.Ref, how model.Revoke) error {
	all, err := r.index.find(r.cfg.Store, forcibleKey(ref))
	all = slices.DeleteFunc(all, func(v model.Revocation) bool { return !isForcible(&v) || v.Account.Revoke == how })
	err = errors.Join(err, r.resume(ctx, all, how))
	for _, v := range all {
		if v.Account.Revoke == model.RevokeDeferred || r.hasLostClient(&v.Account) {
			continue
		}
		next := v
		next.Account.Revoke = how
		next.Tries = 0
		if now := time.Now().UTC(); v.At.After(now) { // One that is due keeps its key, which a running try may need.
			next.At = now
		}
		err = errors.Join(err, r.cfg.Store.RescheduleRevocation(ctx, v, next))
		r.rescheduled(next)
	}
	return err
}

// isForcible reports whether a revocation comes from a disconnect, and may still be skipped.
func isForcible(v *model.Revocation) bool {
	how := v.Account.Revoke
	isOtherGrant := v.Account.Replaced || how == model.RevokeDiscarded || how == model.RevokeMoved
	return !isOtherGrant && how != model.RevokeLeaked
}

// isOverruled reports whether a result skips a revocation that has been forced since the decision.
func (r *Revoker) isOverruled(res *result) bool {
	if res.what != model.WhatRevocationSkipped {
		return false
	}
	stored, err := r.cfg.Store.Revocation(res.revocation.Due())
	return errors.Is(err, model.ErrNotFound) || err == nil && stored.Account.Revoke != res.decidedAs
}
