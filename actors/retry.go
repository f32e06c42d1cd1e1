package actors

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A retry presents a credential once more that the provider has refused. An operator asks for it, or package
// incident does. The account stays in needs_reauth and gets an entry in the schedule. From there on the retry is
// a refresh like any other, with a claim and a permit.

// Retry schedules a retry for an operator, and returns the account without waiting for the provider. It
// changes nothing if the account is active, or awaits a retry already.
func (s *System) Retry(ctx context.Context, ref model.Ref) (model.Account, error) {
	return s.scheduleRetry(ctx, ref, time.Time{}, "an operator has asked for it")
}

// scheduleRetry leaves an account alone that was refused again after refusedBefore, unless that is zero.
func (s *System) scheduleRetry(ctx context.Context, ref model.Ref, refusedBefore time.Time, why string) (model.Account, error) {
	rec, err := s.update(ctx, ref, func(a *account) error {
		d := a.draft()
		switch rec := a.rec; {
		case s.isClosing(ref.Tenant):
			return model.ErrClosing
		case rec.State == model.StateActive, rec.AwaitsRetry(), !refusedBefore.IsZero() && rec.RefusedAt().After(refusedBefore):
			return nil
		case d.Integration.MayRetry(rec):
			d.After.RefusedSince, d.After.Failures = rec.RefusedAt(), 1
		case !rec.MayRecover() || d.Integration.RetryObstacle(rec) != "":
			return a.inactive()
		case a.job != nil || a.mayTryAgain(d.Now):
			return nil
		}
		d.PlanAt(&d.After, d.Now)
		d.Line(model.WhatRetryScheduled, "", "the refused credential is presented once more, because "+why)
		return a.commit(d)
	})
	if err == nil && s.integration(rec.Integration).Hold.On() { // The schedule waits for the hold, which a retry may lift.
		s.of(ref).signal(ref, func(a *account) {
			if a.rec.AwaitsRetry() {
				_ = a.begin(health.Urgency{Urgent: true})
			}
		}, nil)
	}
	return rec, err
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
		s.incidents.Succeeded(in)
		if !rec.AwaitsRetry() {
			return ""
		}
	case f.Class != model.Terminal:
		return ""
	case rec.State == model.StateActive && !protocol.MayBeSpent(rec, in):
		refused := *rec
		refused.State, refused.Reason = model.StateNeedsReauth, f.Code
		if !in.MayRetry(&refused) {
			return ""
		}
		// A credential that never worked here may have been dead on arrival, unless the client has changed since.
		if !rec.LastRefreshAt.IsZero() || in.AcceptedAt.IsZero() && in.ClientEdit.At.After(rec.UpdatedAt) {
			s.incidents.Refused(in, customerOf(rec.Ref, j.verdict), f)
		}
	}
	if i := s.integration(in.ID).Incident; i.Open() {
		return i.ID
	}
	return ""
}

// customerOf names an account's customer: its tenant, or the account itself if all accounts are of one tenant.
func customerOf(ref model.Ref, v health.Verdict) string {
	if v.OnlyTenant {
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

func (r refusedAccounts) EachInactive(ctx context.Context, integration string, fn func(*model.Account)) (err error) {
	q := model.Query{Integration: integration, State: model.StateNeedsReauth}
	for _, sh := range r.sys.shards {
		err = errors.Join(err, sh.scan(ctx, q, 0, (*model.Account).Refused, func(found []model.Account) error {
			for i := range found {
				fn(&found[i])
			}
			return nil
		}))
	}
	return err
}

func (r refusedAccounts) Retry(ctx context.Context, ref model.Ref, refusedBefore time.Time, why string) error {
	ctx, cancel := context.WithTimeout(ctx, refreshWaitTimeout)
	defer cancel()
	_, err := r.sys.scheduleRetry(ctx, ref, refusedBefore, why)
	for _, gone := range []error{model.ErrNotFound, model.ErrDisconnected, model.ErrNeedsReauth, model.ErrClosing} {
		if errors.Is(err, gone) { // The account has left the incident.
			return nil
		}
	}
	return err
}
