package connect

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
)

// complete exchanges the code of a flow whose state is used up, stores the account and records the outcome, also in
// the verdict. It returns the record as it is then.
func (c *Connect) complete(ctx context.Context, name string, r *record, v *verdict) *record {
	v.ending = c.exchange(ctx, name, r, v)
	finish := func(r *record) (bool, []model.Event, error) {
		f := r.find(v.secret)
		if f == nil {
			return false, nil, nil
		}
		f.end(v.ending)
		if v.outcome == OutcomeDone {
			r.markUsed(v.ending)
			if v.duplicate != "" { // A further flow asks for what the duplicate has lost.
				r.Scopes = intake.Union(r.Scopes, v.missing)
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
	}
	return c.recordEnding(ctx, name, r, &v.ending, finish)
}

// recordEnding stores how an attempt has finished, and returns the record for its page. If the write fails, the account
// still has the result, and the link stays usable until it expires.
func (c *Connect) recordEnding(ctx context.Context, name string, r *record, end *ending, fn func(*record) (bool, []model.Event, error)) *record {
	after, err := c.change(ctx, name, fn)
	if err == nil {
		return after
	}
	c.log.Error("outcome of a link could not be stored", "account", r.ref().String(), "outcome", string(end.outcome), "err", err)
	if end.outcome != OutcomeDone {
		return r
	}
	if after, _, err = c.load(name); err != nil { // It is not known whether the link holds the grant.
		*end = ending{outcome: OutcomeTryAgain, cause: err}
		return r
	}
	_, _, _ = fn(after) // A success has neither events nor an error.
	return after
}

// markUsed records an attempt that has connected the account, or whose grant the link holds.
func (r *record) markUsed(end ending) {
	r.UsedAt = time.Now().UTC()
	if r.Held == nil {
		r.Duplicate, r.StoredAt = end.duplicate, end.storedAt
	}
}

// exchange exchanges the code and stores the account.
func (c *Connect) exchange(ctx context.Context, name string, r *record, v *verdict) ending {
	if c.accountChanged(ctx, r) {
		return ending{outcome: OutcomeChanged}
	}
	if err := c.intake.AwaitRevocations(ctx, r.connectedRef(), r.Integration); err != nil {
		return ending{outcome: OutcomeRevoking, cause: err}
	}
	verifier, err := c.sealer.Open(ctx, v.flow.label(r.Tenant, name), v.flow.Verifier)
	if err != nil {
		return ending{outcome: OutcomeNotStored, reason: "not_opened", cause: fmt.Errorf("the PKCE verifier does not open: %w", err)}
	}
	reported, facts, err := consentrules.FromCallback(&v.integration.Entry, v.params.Get)
	if err != nil {
		return ending{outcome: OutcomeVariables, cause: err}
	}
	v.flow.Variables = hosts.AfterCallback(&v.integration.Entry, v.flow.Variables, reported)
	request := v.answered(authorization(r, &v.flow, joinState(v.secret, name), nonceOf(v.secret, v.browser), verifier))
	release := c.intake.AwaitTurn(ctx, v.integration.Integration, v.flow.Variables)
	defer release()
	if r.Install == "" { // A claim has asked before its consent.
		if err := c.intake.CheckTransfer(ctx, v.integration.Integration, r.redirected(r.into(v.flow.Variables)), c.request(name, r)); err != nil {
			return r.endingOf(nil, err)
		}
	}
	asking, cancel := context.WithTimeout(ctx, exchangeTime)
	defer cancel()
	if request.Known, err = c.known(asking, r); err != nil {
		return ending{outcome: OutcomeNotStored, cause: fmt.Errorf("the account's profile could not be read: %w", err)}
	}
	sentAt := time.Now()
	answer, err := c.provider.Exchange(asking, model.AuthorizationResponse{
		AuthorizationRequest: request,
		Code:                 model.NewSecret(v.code()),
		Facts:                facts,
		Repeated:             consentrules.RepeatedInExchange(&v.integration.Entry, v.params.Get),
	})
	if err != nil {
		cause := fmt.Errorf("the authorization code could not be exchanged: %w", err)
		c.noteFailedExchange(ctx, r, v, err)
		f, ok := errors.AsType[*model.Failure](err)
		switch {
		case !ok:
			return ending{outcome: OutcomeExchange, cause: cause}
		case f.Code == model.CodeBadIDToken, f.Code == model.CodeOtherInstallation, f.Code == model.CodeNotAdministrator:
			return ending{outcome: OutcomeNotAccepted, reason: f.Code, cause: cause}
		case f.Code == model.CodeAppLacksPermission:
			v.providerMessage = "The app needs the permission " + f.Permission + "."
			return ending{outcome: OutcomeNotAccepted, reason: f.Code, cause: cause}
		}
		v.providerMessage = f.Message
		return ending{outcome: OutcomeExchange, reason: clean(f.Code), cause: cause}
	}
	grant := intake.NewGrant(answer, r.into(v.flow.Variables), sentAt)
	grant.Facts = model.MergeFacts(model.MergeFacts(nil, facts), grant.Facts)
	if v.integration.fetches() {
		installation(&grant.Import)
		c.nameAsProvider(ctx, &grant.Import)
	}
	return c.endRound(ctx, r, v, &grant.Import, func() ending { return c.admit(ctx, name, r, grant, confirmationOf(v.secret, v.browser), v.flow.State) })
}

// noteFailedExchange has the accounts checked whose tokens an exchange may have invalidated although it has failed.
func (c *Connect) noteFailedExchange(ctx context.Context, r *record, v *verdict, why error) {
	if !intake.MayHaveIssued(why) {
		return
	}
	if err := c.intake.NoteLostAnswer(ctx, v.integration.Integration, r.connectedRef(), v.flow.Variables); err != nil {
		c.log.Warn("accounts could not be checked after an exchange without an answer", "integration", r.Integration, "err", err)
	}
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
