package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
)

// Package intake decides what happens to the grant of a link. This file says what the link has asked for, and reads
// the result.

// refOr returns the duplicate with an id, or the link's own account if the id is empty.
func (r *record) refOr(duplicate string) model.Ref {
	return model.Ref{Tenant: r.Tenant, ID: cmp.Or(duplicate, r.Account)}
}

// connectedRef returns the account that the link has connected, or is going to.
func (r *record) connectedRef() model.Ref {
	if r.UsedAt.IsZero() {
		return r.ref()
	}
	return r.refOr(r.Duplicate)
}

// into describes the link's account, see [model.Grant.Import].
func (r *record) into(variables map[string]string) model.Import {
	return model.Import{
		Ref: r.ref(), DisplayName: r.DisplayName, User: r.User, Labels: r.Labels, Integration: r.Integration,
		RequestedScopes: r.Scopes, Variables: variables, AllowOtherIdentity: r.AllowOtherIdentity, MoveFrom: r.MoveFrom,
	}
}

// redirected gives an import to the duplicate that the link has connected. Its person adds the scopes that it lacked.
func (r *record) redirected(in model.Import) model.Import {
	if ref := r.connectedRef(); ref != in.Ref {
		return intake.Redirect(in, ref)
	}
	return in
}

func (c *Connect) request(name string, r *record) intake.Request {
	return intake.Request{
		IsClaim: r.Install != "", OnDuplicate: r.OnDuplicate, DefaultOnDuplicate: r.DefaultOnDuplicate, Visible: r.Visible, Reconnects: r.Active,
		CheckOpen: func() error { return c.checkStillOpen(name) },
		Take:      func(ctx context.Context) error { return c.cancelOtherTakeovers(ctx, name, r) },
	}
}

// admit admits a grant that has just arrived. If a choice or a confirmation must come first, the link holds the grant,
// and is used up. secret is that of the confirmation, and state that of the flow, if there is one.
func (c *Connect) admit(ctx context.Context, name string, r *record, grant intake.Grant, secret string, state []byte) ending {
	grant.Import = r.redirected(grant.Import)
	request := c.request(name, r)
	request.OffersChoice = r.asksForChoice(&grant.Import)
	request.Waits = r.ConfirmURL != "" || request.OffersChoice
	in, exists := c.integration(r.Integration)
	if exists && r.lacksChoices(&in.Entry, &grant.Import) {
		request.Refusal = model.ErrProviderUnavailable
	}
	if exists && r.grantsOnlyIdentity(&in.Entry, grant.Scopes) {
		request.Refusal = intake.ErrOnlyIdentity
	}
	if c.intake.IsBeingRevoked(ctx, &grant) {
		request.Refusal = intake.ErrBeingRevoked
	}
	admitted, err := c.intake.AdmitOnce(ctx, grant, request)
	if err == nil && request.Waits {
		grant.Loan = admitted.Loan
		err = c.holdOrDiscard(ctx, name, r, grant, secret, state)
	}
	end := r.endingOf(&admitted.Account, err)
	end.hasInvalidated = admitted.HasInvalidated
	if end.outcome == OutcomeOtherIdentity {
		end.signedInAs = c.sealRefused(ctx, name, r, grant.Profile)
	}
	return end
}

func (c *Connect) holdOrDiscard(ctx context.Context, name string, r *record, grant intake.Grant, secret string, state []byte) error {
	err := c.hold(ctx, name, r, grant, secret, state, func(*record) {})
	if errors.Is(err, ErrNoLink) || errors.Is(err, ErrEnded) {
		request := c.request(name, r)
		request.Refusal = cmp.Or(request.CheckOpen(), err)
		grant.WaitsIn = name
		_, err = c.intake.AdmitOnce(ctx, grant, request)
	} else if err != nil {
		c.intake.NoteLost(ctx, grant)
	}
	return err
}

// WithheldScopes returns the scopes that the person has not allowed. Many servers issue a refresh token without listing
// offline_access.
func WithheldScopes(a *model.AccountView) []string {
	return slices.DeleteFunc(a.Scopes.Missing(), func(scope string) bool { return scope == catalog.OfflineAccess && a.HasRefreshToken() })
}

// endingOf returns how an attempt has finished, given the account that it has connected or its error.
func (r *record) endingOf(a *model.AccountView, err error) ending {
	refusal, namesDuplicate := errors.AsType[*intake.DuplicateError](err)
	switch {
	case err == nil:
		end := ending{outcome: OutcomeDone, missing: WithheldScopes(a), storedAt: cmp.Or(a.UpdatedAt, time.Now().UTC())}
		if a.ID != r.Account {
			end.duplicate = a.ID
		}
		return end
	case namesDuplicate:
		return ending{outcome: OutcomeDuplicate, duplicate: refusal.Account.ID, cause: err}
	case intake.IsAlreadyConnected(err):
		return ending{outcome: OutcomeDuplicate, cause: err}
	case errors.Is(err, intake.ErrOutdated):
		return ending{outcome: OutcomeNotStored, reason: model.ReasonGrantReplaced}
	case errors.Is(err, intake.ErrBeingRevoked):
		return ending{outcome: OutcomeRevoking, cause: err}
	case errors.Is(err, intake.ErrOnlyIdentity):
		return ending{outcome: OutcomeNotGranted}
	case errors.Is(err, model.ErrOtherIdentity):
		return ending{outcome: OutcomeOtherIdentity}
	case errors.Is(err, model.ErrProviderUnavailable):
		return ending{outcome: OutcomeUnidentified, cause: err}
	case errors.Is(err, model.ErrExists) && r.Held == nil:
		return ending{outcome: OutcomeChanged}
	case errors.Is(err, ErrEnded):
		return ending{outcome: OutcomeEnded, cause: err}
	case errors.Is(err, ErrUsed):
		return ending{outcome: OutcomeUsed}
	}
	return ending{outcome: OutcomeNotStored, cause: fmt.Errorf("the grant could not be stored: %w", err)}
}
