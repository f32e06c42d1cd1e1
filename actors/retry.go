package actors

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/hold"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A retry presents a credential once more that the provider has refused. An operator asks for it, or package
// incident does. The account stays in needs_reauth and gets an entry in the schedule. From there on the retry is
// a refresh like any other, with a claim and a permit.

// Retry schedules a retry for an operator, and returns the account without waiting for the provider. It
// changes nothing if the account is active, or awaits a retry already.
func (s *System) Retry(ctx context.Context, ref model.Ref) (model.Account, error) {
	r := s.scheduleRetry(ctx, ref, time.Time{}, "an operator has asked for it")
	return r.record(), r.err
}

func (s *System) scheduleRetry(ctx context.Context, ref model.Ref, refusedBefore time.Time, why string) result {
	sh := s.of(ref)
	if err := sh.ensureOwned(ctx, time.Now()); err != nil {
		return result{err: err}
	}
	if s.isClosing(ref.Tenant) {
		return result{err: model.ErrClosing}
	}
	return s.ask(ctx, sh, func(req request) message { return retryRefused{req, refusedBefore, why} }, ref)
}

// retryRefused asks for a retry, unless the account was refused again after refusedBefore, which may be zero.
type retryRefused struct {
	request
	refusedBefore time.Time
	why           string
}

func (m retryRefused) apply(a *account) {
	in := a.shard.sys.integration(a.rec.Integration)
	err := a.retryConflicts(func() error {
		switch rec := a.rec; {
		case !a.exists:
			return model.ErrNotFound
		case rec.State == model.StateDisconnected:
			return model.ErrDisconnected
		case rec.State == model.StateActive, rec.AwaitsRetry(), !m.refusedBefore.IsZero() && rec.RefusedAt().After(m.refusedBefore):
			return nil
		case rec.MayRecover() && in.RetryObstacle(rec) == "":
			if a.job != nil || a.mayTryAgain(time.Now()) {
				return nil
			}
		case !in.MayRetry(rec):
			return &model.Unavailable{Err: model.ErrNeedsReauth, Reason: rec.Reason}
		}
		after := a.rec.Clone()
		if after.NextRefreshAt = time.Now().UTC(); after.Refused() {
			after.RefusedSince, after.Failures = after.RefusedAt(), 1
		}
		return a.commit(after, a.lines(model.WhatRetryScheduled, "", "the refused credential is presented once more, because "+m.why), nil)
	})
	m.reply <- result{account: a.rec, err: err}
	if err == nil && a.rec.AwaitsRetry() && in.Hold.On() { // The schedule waits for the hold, which a retry may lift.
		_ = a.begin(hold.Requested)
	}
}

// checkRetriedToken says why a retry must not present its refresh token, or returns nil. A refused token can be
// imported for another account. If that account has spent it, the retry would end the grant.
func (s *System) checkRetriedToken(ctx context.Context, rec *model.Account, j *job, token model.Secret) *model.Failure {
	if !rec.AwaitsRetry() || !rec.HasRefreshToken() || !j.integration.Entry.Rotates() || s.tokenID == nil {
		return nil
	}
	id := s.tokenID(ctx, rec.Integration, token)
	if len(id) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, j.timeout/introspectShare)
	defer cancel()
	switch n, err := s.holders(ctx, model.GrantQuery{ID: id, But: rec.Ref, AtMost: 1}); {
	case err != nil:
		return mayBeSpentFailure(model.Transient)
	case n > 0:
		return mayBeSpentFailure(model.Terminal)
	}
	return nil
}

// incidentOf tells package incident the result of a request, and returns the id of the open incident that the
// result belongs to, if there is one. f is nil after a success, and then incidentOf does not block.
func (s *System) incidentOf(rec *model.Account, j *job, f *model.Failure) string {
	in := j.integration
	switch {
	case f == nil:
		if s.incidents.Succeeded(in); !rec.AwaitsRetry() {
			return ""
		}
	case f.Class != model.Terminal:
		return ""
	case rec.State == model.StateActive && !mayBeSpent(rec, in):
		refused := *rec
		if refused.State, refused.Reason = model.StateNeedsReauth, f.Code; !in.MayRetry(&refused) {
			return ""
		}
		// A credential that never worked here may have been dead on arrival, unless the client has changed since.
		if !rec.LastRefreshAt.IsZero() || in.AcceptedAt.IsZero() && in.ClientEdit.At.After(rec.UpdatedAt) {
			s.incidents.Refused(in, s.customerOf(in, rec.Ref), f)
		}
	}
	if i := s.integration(in.ID).Incident; i.Open() {
		return i.ID
	}
	return ""
}

// customerOf names an account's customer: its tenant, or the account itself if all accounts are of one tenant.
func (s *System) customerOf(in *registry.Integration, ref model.Ref) string {
	if s.isOnlyTenant(in, ref.Tenant) {
		return ref.String()
	}
	return ref.Tenant
}

// refusedAccounts implements incident.Accounts.
type refusedAccounts struct{ sys *System }

func (r refusedAccounts) MayAsk(in *registry.Integration) bool {
	return !r.sys.quiet() && !in.Pause.On() && slices.ContainsFunc(r.sys.shards, (*shard).owned)
}

func (r refusedAccounts) Load(ref model.Ref) *model.Account {
	sh := r.sys.of(ref)
	if rec, _, err := sh.store.Load(ref); err == nil && sh.owned() {
		return &rec
	}
	return nil
}

func (r refusedAccounts) EachInactive(ctx context.Context, integration string, fn func(*model.Account)) error {
	other := func(a *model.Account) bool { return a.State != model.StateNeedsReauth || a.Integration != integration }
	for _, sh := range r.sys.shards {
		q := model.Query{Integration: integration, State: model.StateNeedsReauth}
		for more := true; more && sh.owned(); {
			var page []*model.Account // fn may block, so it is not called while the store is read.
			err := sh.store.Search(q, other, func(a model.Account) bool {
				if q.After = a.Ref; !other(&a) {
					page = append(page, &a)
				}
				return len(page) < searchBatch
			})
			if err = errors.Join(err, ctx.Err()); err != nil {
				return err
			}
			for _, a := range page {
				fn(a)
			}
			more = len(page) == searchBatch
		}
	}
	return nil
}

func (r refusedAccounts) Retry(ctx context.Context, ref model.Ref, refusedBefore time.Time, why string) error {
	ctx, cancel := context.WithTimeout(ctx, refreshWaitTimeout)
	defer cancel()
	err := r.sys.scheduleRetry(ctx, ref, refusedBefore, why).err
	for _, gone := range []error{model.ErrNotFound, model.ErrDisconnected, model.ErrNeedsReauth, model.ErrClosing} {
		if errors.Is(err, gone) { // The account has left the incident.
			return nil
		}
	}
	return err
}
