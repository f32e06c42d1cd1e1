package revocation

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/time/retry"
)

// try asks the provider once, and stores the result. done is false if that was not possible.
func (r *Revoker) try(ctx context.Context, e model.Due) (done bool) {
	v, err := r.cfg.Store.Revocation(e)
	switch {
	case errors.Is(err, model.ErrNotFound):
		return true
	case err != nil:
		r.cfg.Logger.Error("grant to be revoked could not be read", "account", e.Ref.String(), "err", err)
		retry.Sleep(ctx, storeErrorPause)
		return false
	}
	if isWatching(&v) {
		return r.watch(ctx, v)
	}
	if v.Account.Revoke == model.RevokeDeferred {
		return r.keepWaiting(ctx, v)
	}
	res, err := r.identifyAndDecide(ctx, &v)
	if err == nil && res.what == model.WhatRevoked {
		v, err = r.revokeUnderPermit(ctx, v)
		res.revocation = v
	}
	if in := r.integration(v.Account.Integration); err == nil && res.spared && r.removesOrganisations(&v.Account, in) {
		err = r.removeOrganisations(ctx, &res, in)
		v = res.revocation
	}
	if ctx.Err() != nil || model.IsWait(err) {
		return false // It begins again, after the pause or at the next leader.
	}
	switch {
	case err == nil && res.what == model.WhatRevoked:
		r.cfg.Counters.Revoked.Add(1)
		res.detail = describeReach(&v.Account)
	case err == nil && res.spared:
		r.cfg.Counters.Spared.Add(1)
	case err == nil:
	case errors.Is(err, model.ErrNoRevocation):
		res.skip(model.ReasonNoRevocation, "the provider has no way to revoke; the grant may live on until the customer removes the app there")
	case errors.Is(err, errRefreshing):
		return r.scheduleRetry(ctx, v, v.Account.Claim.Lifetime)
	case errors.Is(err, errUnidentified), isRetryable(err) && !r.tooOld(v):
		return r.scheduleRetry(ctx, v, min(retryAfter(err), r.cfg.Policy.MaxRetryAfter))
	case errors.Is(err, errHolders):
		res.skip("", "the shards could not be asked for a day whether another account holds the grant")
	default:
		res.fail(err)
		r.cfg.Counters.Failed.Add(1)
		r.cfg.Logger.Warn("grant could not be revoked at the provider", "account", v.Account.Ref.String(), "integration", v.Account.Integration, "err", err)
	}
	r.resumeBefore(ctx, res)
	if !r.storeResult(ctx, res) {
		return false
	}
	r.resumeAfter(ctx, res)
	return true
}

// revokeUnderPermit returns the revocation as it is stored afterwards.
func (r *Revoker) revokeUnderPermit(ctx context.Context, v model.Revocation) (model.Revocation, error) {
	err := r.underPermit(ctx, &v.Account, func() (err error) {
		v, err = r.revoke(ctx, v)
		return err
	})
	return v, err
}

func (r *Revoker) underPermit(ctx context.Context, a *model.Account, call func() error) error {
	// The integration may be deleted, and its revocations share one lane whatever their hosts.
	req := health.Request{
		Work:        model.WorkRevocation,
		Integration: &integration.Integration{ID: a.Integration},
		Account:     &model.Account{Ref: a.Ref},
	}
	return r.cfg.Admission.Call(ctx, req, call)
}

// maxRequestTime can be short, because a revocation can be repeated.
const maxRequestTime = 10 * time.Second

// ask opens the tokens and presents them, the refresh token first.
func (r *Revoker) ask(ctx context.Context, v model.Revocation) error {
	renewal, access, err := r.cfg.Secrets.OpenBoth(ctx, v.Account)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, min(r.cfg.Policy.CallTimeout, maxRequestTime))
	defer cancel()
	req := v.Account.TokenRequest(renewal, access)
	req.ChangedAt = v.Account.UpdatedAt
	return r.cfg.Provider.Revoke(ctx, req)
}

// isRetryable reports whether a failed revocation may succeed later. A refusal will not,
// unless it refuses the client, which an operator can correct, or has no known reason.
// Tokens that cannot be opened never will be.
func isRetryable(err error) bool {
	if errors.Is(err, model.ErrSealed) {
		return false
	}
	f, ok := errors.AsType[*model.Failure](err)
	return !ok || f.Class != model.Terminal && f.Class != model.Unrecognised
}

func retryAfter(err error) time.Duration {
	if f, ok := errors.AsType[*model.Failure](err); ok {
		return f.RetryAfter
	}
	return 0
}
