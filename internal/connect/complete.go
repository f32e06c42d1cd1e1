package connect

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// complete exchanges the code of a flow whose state is used up, stores the account and records the outcome, also in
// the verdict. It returns the record as it is then.
func (c *Connect) complete(ctx context.Context, name string, r *record, v *verdict) *record {
	v.ending = c.exchange(ctx, name, r, v)
	after, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		f := r.find(v.secret)
		if f == nil {
			return false, nil, nil
		}
		f.end(v.ending)
		if v.outcome == OutcomeDone {
			r.UsedAt, r.Duplicate = time.Now().UTC(), v.duplicate
			if v.duplicate != "" { // A further flow asks for what the duplicate has lost.
				r.Scopes = union(r.Scopes, v.missing)
			}
			return true, nil, nil // the account's own event reports it
		}
		if v.outcome == outcomeNextRound {
			return true, nil, nil
		}
		event := r.event(model.EventLinkFailed, v.eventReason())
		event.ProviderMessage = v.providerMessage
		c.offerApproval(name, r, v, &event)
		return true, []model.Event{event}, nil
	})
	if err == nil {
		return after
	}
	// The account has the result; the link stays usable until it expires.
	c.log.Error("outcome of a link could not be stored", "account", r.ref().String(), "outcome", string(v.outcome), "err", err)
	if v.outcome != OutcomeDone || !r.ChooseOrganisation {
		return r
	}
	if after, _, err = c.load(name); err != nil { // It is not known whether the grant waits for a choice.
		v.outcome = OutcomeTryAgain
		return r
	}
	return after
}

// exchange exchanges the code and stores the account.
func (c *Connect) exchange(ctx context.Context, name string, r *record, v *verdict) ending {
	if c.accountChanged(ctx, r) {
		return ending{outcome: OutcomeChanged}
	}
	verifier, err := c.sealer.Open(ctx, v.flow.label(r.Tenant, name), v.flow.Verifier)
	if err != nil {
		c.log.Error("PKCE verifier does not open", "account", r.ref().String(), "err", err)
		return ending{outcome: OutcomeNotStored, reason: "not_opened"}
	}
	told, facts, err := v.integration.Entry.FromCallback(v.params.Get)
	if err != nil {
		return ending{outcome: OutcomeVariables}
	}
	v.flow.Variables = merge(v.flow.Variables, told)
	request := v.answered(authorization(r, &v.flow, joinState(v.secret, name), nonceOf(v.secret, v.browser), verifier))
	mayEndTokens := r.Install != "" && v.integration.ConsentEndsEarlierTokens()
	if mayEndTokens {
		release := c.AwaitTurn(ctx, r.Integration, v.flow.Variables)
		defer release()
	}
	asking, cancel := context.WithTimeout(ctx, exchangeTime)
	defer cancel()
	if request.Known, err = c.known(asking, r); err != nil {
		c.log.Error("the profile of the account that is reconnected could not be read", "account", r.ref().String(), "err", err)
		return ending{outcome: OutcomeNotStored}
	}
	grant, err := c.provider.Exchange(asking, model.AuthorizationResponse{
		AuthorizationRequest: request,
		Code:                 model.NewSecret(v.code()),
		Facts:                facts,
		Repeated:             v.integration.Entry.RepeatedInExchange(v.params.Get),
	})
	if err != nil {
		c.log.Warn("authorization code could not be exchanged", "account", r.ref().String(), "integration", r.Integration, "err", err)
		f, ok := errors.AsType[*model.Failure](err)
		switch {
		case !ok:
			return ending{outcome: OutcomeExchange}
		case f.Code == model.CodeBadIDToken, f.Code == model.CodeOtherInstallation:
			return ending{outcome: OutcomeNotAccepted, reason: f.Code}
		}
		v.providerMessage = f.Message
		return ending{outcome: OutcomeExchange, reason: clean(f.Code)}
	}
	receivedAt := time.Now()
	in := imported(r, v.flow.Variables, grant, receivedAt)
	in.Facts = model.MergeFacts(model.MergeFacts(nil, facts), in.Facts)
	if mayEndTokens {
		if err := c.installs.EndTokens(ctx, r.Install); err != nil {
			c.log.Warn("unclaimed installs keep tokens that a consent has ended", "integration", r.Integration, "err", err)
		}
		grant.Facts = in.Facts
		lent, err := c.lend(ctx, &Install{Integration: r.Integration, Variables: v.flow.Variables, Grant: grant, ReceivedAt: receivedAt})
		if err != nil {
			c.log.Error("an account could not get the tokens that have replaced its own", "integration", r.Integration, "err", err)
			return ending{outcome: OutcomeNotStored}
		}
		if lent != nil {
			return c.holdLent(ctx, name, r, in, v, lent)
		}
	}
	if v.integration.fetches() {
		installation(&in)
		c.nameAsProvider(ctx, &in)
	}
	if r.lacksChoices(v.integration, &in) {
		return ending{outcome: OutcomeUnidentified}
	}
	return c.endRound(ctx, r, v, &in, func() ending { return c.acceptOrHold(ctx, name, r, in, v.confirmation(), v.flow.State) })
}

// nameAsProvider gives an account the name that the provider has for it, unless it has one.
func (c *Connect) nameAsProvider(ctx context.Context, what *model.Import) {
	called := what.Facts["name"]
	if what.DisplayName != "" || called == "" || model.CheckDisplayName(called) != nil {
		return
	}
	had, err := c.accounts.Account(ctx, what.Ref)
	if errors.Is(err, model.ErrNotFound) || err == nil && had.DisplayName == "" {
		what.DisplayName = called
	}
}

// accept stores the account that a person agreed to.
func (c *Connect) accept(ctx context.Context, name string, r *record, in model.Import) ending {
	a, err := c.storeOnce(ctx, name, r, in)
	duplicate := r.duplicateIn(&a, err)
	switch {
	case errors.Is(err, ErrDuplicate):
		c.noteRefused(ctx, r.refOr(duplicate), in, model.RefusedDuplicate)
		return ending{outcome: OutcomeDuplicate, duplicate: duplicate}
	case errors.Is(err, model.ErrOtherIdentity):
		c.noteRefused(ctx, r.connectedRef(), in, model.RefusedOtherPerson)
		return ending{outcome: OutcomeOtherIdentity}
	case errors.Is(err, model.ErrProviderUnavailable):
		c.noteRefused(ctx, r.connectedRef(), in, model.RefusedUnidentified)
		return ending{outcome: OutcomeUnidentified}
	case errors.Is(err, model.ErrExists):
		c.revokeRefused(ctx, r, in)
		return ending{outcome: OutcomeChanged}
	case errors.Is(err, ErrEnded):
		c.revokeRefused(ctx, r, in)
		return ending{outcome: OutcomeEnded}
	case err != nil:
		c.log.Error("account could not be stored after a person's consent", "account", in.Ref.String(), "err", err)
		return ending{outcome: OutcomeNotStored}
	}
	return ending{outcome: OutcomeDone, duplicate: duplicate, missing: a.Scopes.Missing()}
}

// noteRefused leaves a grant to the account for whose sake it was refused, which counts it and revokes it if that is safe.
func (c *Connect) noteRefused(ctx context.Context, ref model.Ref, in model.Import, why model.RefusedConsent) {
	in.Ref = ref
	in.Refused = why
	if err := c.accounts.Discard(ctx, in); err != nil {
		c.log.Warn("a refused grant could not be counted", "account", ref.String(), "err", err)
	}
}

func (c *Connect) revokeRefused(ctx context.Context, r *record, in model.Import) {
	if err := c.revoke(ctx, r, in); err != nil {
		c.log.Warn("a grant that no account gets could not be discarded", "account", in.Ref.String(), "err", err)
	}
}

// imported returns the account that a grant makes.
func imported(r *record, variables map[string]string, g model.Grant, now time.Time) model.Import {
	return g.Import(model.Import{
		Ref: r.ref(), DisplayName: r.DisplayName, User: r.User, Labels: r.Labels, Integration: r.Integration,
		RequestedScopes: r.Scopes, Variables: variables, AllowOtherIdentity: r.AllowOtherIdentity, MoveFrom: r.MoveFrom,
	}, now)
}
