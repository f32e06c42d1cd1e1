package revocation

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// An install can expire without a revocation of its own, which would resume the deferred ones. So a revocation that is
// deferred only for a link or an install watches that grant, and writes no history meanwhile. Once an account holds the
// grant, the revocation waits for that account like any other.

// watchPause is short, so that the revocation notices an account before that can take the grant to another system.
const watchPause = 10 * time.Second

// watching returns a deferred revocation that is tried again soon.
func watching(v model.Revocation, now time.Time) model.Revocation {
	next := deferred(v, now)
	next.At = now.Add(watchPause)
	next.Tries = v.Tries + 1
	return next
}

// isWatching reports whether a revocation comes from [watching]. Other deferred revocations count no tries.
func isWatching(v *model.Revocation) bool {
	return v.Account.Revoke == model.RevokeDeferred && v.Tries > 0
}

// watch resumes a revocation if the waiting grant has gone without an account.
func (r *Revoker) watch(ctx context.Context, v model.Revocation) (done bool) {
	a := &v.Account
	held := false
	awaited, err := r.isAwaited(ctx, model.WaitingGrantQuery{IDs: grantIDs(a)})
	if awaited {
		held, err = r.isHeld(ctx, a, false)
	} else if err == nil {
		held, err = r.resumeIfLast(ctx, a)
	}
	switch now := time.Now().UTC(); {
	case held:
		return r.postpone(ctx, v, deferred(v, now))
	case awaited, err != nil:
		return r.postpone(ctx, v, watching(v, now))
	}
	return true
}
