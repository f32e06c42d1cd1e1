package revocation

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// storeErrorPause is the time before a revocation begins again that could not be read or written.
const storeErrorPause = time.Second

// try takes a revocation one step further. done is false if it has to begin again.
func (r *Revoker) try(ctx context.Context, e model.Due) (done bool) {
	v, err := r.cfg.Store.Revocation(e)
	if errors.Is(err, model.ErrNotFound) {
		return true
	}
	if err == nil {
		r.index.written([]model.Revocation{v}, nil) // The write that stored it may have seemed to fail.
		err = r.step(ctx, v)
	}
	hasChanged := errors.Is(err, model.ErrConflict) || errors.Is(err, errOverridden)
	isInterrupted := ctx.Err() != nil || model.IsWait(err) // It begins again, after the pause or at the next leader.
	if err != nil && !hasChanged && !isInterrupted {
		r.cfg.Logger.Warn("a revocation could not be read or stored; it begins again", "account", e.Ref.String(), "err", err)
		retry.Sleep(ctx, storeErrorPause)
	}
	return err == nil
}

// step carries a decision out.
func (r *Revoker) step(ctx context.Context, v model.Revocation) error {
	f, err := r.gather(ctx, v)
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	d := decide(f)
	if d.isLastHolder && !r.resumeOthers(ctx, &f.Revocation) { // This revocation's retries carry the others through failures.
		f.others.areUnknown = true
		d = decide(f)
	}
	f.RevealsOthers = d.revealsOthers
	switch {
	case d.action == revoke && f.SparesOthers() && isWaitForHolders(v.Reason):
		return r.endWaitForHolders(ctx, f.Revocation)
	case d.action == revoke:
		return r.revokeNow(ctx, f, d)
	case d.action == wait:
		if d.reason == model.DelayUnidentified {
			asking, cancel := context.WithTimeout(ctx, holdersTimeout)
			defer cancel()
			r.cfg.Accounts.LookUpUnidentified(asking, &f.Revocation)
		}
		return r.retryLater(ctx, f.Revocation, d.reason, 0)
	case d.action == resume:
		r.resumeIfLast(ctx, f) // If that fails, the scheduler finds the revocation still due.
		return nil
	case d.action == keep && v.State == model.RevocationDeferred:
		return r.keepDeferred(ctx, v, d)
	}
	return r.spare(ctx, f, d)
}

// revokeNow asks the provider once.
func (r *Revoker) revokeNow(ctx context.Context, f *facts, d decision) error {
	res := &result{revocation: f.Revocation, decision: d, outcome: model.GrantRevoked}
	v := &res.revocation
	err := r.underPermit(ctx, &f.Account, func() (err error) {
		*v, err = r.revoke(ctx, f)
		if res.wasInvalid = errors.Is(err, errWasInvalid); res.wasInvalid {
			return nil
		}
		if err == nil {
			r.index.noteAccepted(&f.Revocation)
		}
		return err
	})
	switch {
	case ctx.Err() != nil, r.isPaused(f, err):
		return cmp.Or(ctx.Err(), err)
	case err == nil:
		r.cfg.Counters.Revoked.Add(1)
	case errors.Is(err, model.ErrNoRevocation):
		res.outcome = model.GrantNotRevocable
		res.reason = model.ReasonNoRevocation
		res.detail = "the provider has no way to revoke; the grant may live on until the customer removes the app there"
	case errors.Is(err, errRefreshing), !isFinal(err, v) && !r.tooOld(*v):
		return r.retryRequest(ctx, f, *v, model.DelayRequestFailed, err)
	default:
		noteFailure(v, err)
		res.outcome = model.GrantRefused
		res.reason = v.Answer.Code
		res.detail = "the provider did not take the revocation; the grant may live on there"
		r.cfg.Counters.Failed.Add(1)
		r.cfg.Counters.RecentFailures.add(v.Account.Integration, time.Now())
		r.cfg.Logger.Warn("grant could not be revoked at the provider", "account", v.Account.Ref.String(), "integration", v.Account.Integration, "err", err)
	}
	return r.finish(ctx, f, res)
}

// spare defers a revocation, or gives it up.
func (r *Revoker) spare(ctx context.Context, f *facts, d decision) error {
	res := &result{revocation: f.Revocation, decision: d, outcome: model.GrantKept}
	if in := r.integration(f.Account.Integration); d.isSpared && r.removesOrganisations(f, in) {
		switch err := r.removeOrganisations(ctx, res, in); {
		case ctx.Err() != nil, r.isPaused(f, err):
			return cmp.Or(ctx.Err(), err)
		case err != nil:
			return r.retryRequest(ctx, f, res.revocation, model.DelayOrganisations, err)
		}
	}
	if d.isSpared {
		r.cfg.Counters.Spared.Add(1)
	}
	if f.State == model.RevocationDeferred {
		r.cfg.Logger.Warn("a revocation that waited for other accounts was given up; the tokens may live on at the provider", "account", f.Account.Ref.String())
	}
	return r.finish(ctx, f, res)
}

// isPaused reports whether a request was not sent because of a pause that the scheduler observes too. That of a single
// host is not among them.
func (r *Revoker) isPaused(f *facts, err error) bool {
	if !model.IsWait(err) {
		return false
	}
	_, isClosed := r.pause(model.Due{Integration: f.Account.Integration}, time.Now())
	return isClosed
}

// retryRequest follows a request that has failed with err. v is the revocation as it is stored now.
func (r *Revoker) retryRequest(ctx context.Context, f *facts, v model.Revocation, reason string, err error) error {
	if errors.Is(err, errRefreshing) {
		return r.retryLater(ctx, v, model.DelayRefreshing, v.Account.Claim.Lifetime)
	}
	if in := r.integration(v.Account.Integration); in.CreatedAt.Equal(f.in.CreatedAt) && in.UpdatedAt.After(f.in.UpdatedAt) {
		v.Tries = 0 // An edit during the request may have corrected the cause.
	}
	retryAfter := noteFailure(&v, err)
	return r.retryLater(ctx, v, reason, min(retryAfter, r.cfg.Policy.MaxRetryAfter))
}

// finish resumes other revocations before it stores a result, so that a report is not final without them.
func (r *Revoker) finish(ctx context.Context, f *facts, res *result) error {
	if f.mayReleaseOthers() {
		r.resumeIfLast(ctx, f)
	}
	err := r.store(ctx, res)
	if err == nil && res.action == keep {
		r.recheckDeferred(ctx, res.revocation)
	}
	return err
}

func (r *Revoker) underPermit(ctx context.Context, a *model.Account, call func() error) error {
	// A pause or a hold of the integration does not apply to revocations.
	req := health.Request{
		Work:        model.WorkRevocation,
		Integration: &integration.Integration{ID: a.Integration, Entry: r.integration(a.Integration).Entry},
		Account:     &model.Account{Ref: a.Ref, Variables: a.Variables},
	}
	return r.cfg.Admission.Call(ctx, req, call)
}

// maxRequestTime can be short, because a revocation can be repeated.
const maxRequestTime = 10 * time.Second

// maxAskTime is for the two requests with the refresh token and the access token.
const maxAskTime = 2 * maxRequestTime

// errWasInvalid finishes a revocation like a success. But it says nothing about the person's other tokens, which may be
// from a later consent.
var errWasInvalid = errors.New("the provider has called the tokens invalid")

// ask opens the tokens and presents them, the refresh token first.
func (r *Revoker) ask(ctx context.Context, v model.Revocation) error {
	renewal, access, err := r.cfg.Secrets.OpenBoth(ctx, v.Account)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, min(r.cfg.Policy.CallTimeout, maxAskTime))
	defer cancel()
	req := v.Account.TokenRequest(renewal, access)
	req.ChangedAt = v.Account.UpdatedAt
	isAccepted, err := r.cfg.Provider.Revoke(ctx, req)
	if err == nil && !isAccepted {
		return errWasInvalid
	}
	return err
}
