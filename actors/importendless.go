package actors

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/limiter"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Some providers are about to refuse access tokens without an end. An import may bring such
// a token. It is exchanged for one that expires and a refresh token. The provider answers a
// repeated exchange with the same pair, so a lost answer does no harm.

// exchangeNonExpiring exchanges the account's token if it has no end, and stores the new
// tokens. If the provider does not exchange it, ok is false and the account keeps its
// token.
func (s *System) exchangeNonExpiring(ctx context.Context, a model.Account) (after model.Account, ok bool) {
	in, known := s.integrations.Integration(a.Integration)
	if !known || in.Pause.On() || !exchangeable(&a, in) {
		return a, false
	}
	old, err := s.sealer.Open(ctx, a.AccessLabel(), a.AccessToken)
	if err != nil {
		return a, false
	}
	g, err := s.requestExchange(ctx, in, &a, old)
	if err != nil {
		code := limiter.NotSent
		if f, ok := errors.AsType[*model.Failure](err); ok {
			code = f.Code
		}
		s.log.Warn("an access token without an end was not exchanged for one that expires", "account", a.Ref.String(), "code", code)
		return a, false
	}
	sh, now := s.of(a.Ref), time.Now()
	if rec := sh.peek(a.Ref, now); rec == nil || rec.Generation != a.Generation {
		return a, false // newer credentials were imported
	}
	what := model.Import{
		Ref: a.Ref, Integration: a.Integration, Credential: model.OAuthGrant{AccessToken: g.AccessToken, RefreshToken: g.RefreshToken}, TokenType: g.TokenType,
		Scopes: a.Scopes, RequestedScopes: a.RequestedScopes, Facts: g.Facts, GrantID: g.ID, WiderGrantID: g.WiderID,
	}
	if g.Scopes != nil {
		what.Scopes = g.Scopes
	}
	if g.ExpiresIn > 0 {
		what.ExpiresAt = now.Add(g.ExpiresIn)
	}
	if g.RefreshExpiresIn > 0 {
		what.RefreshExpiresAt = now.Add(g.RefreshExpiresIn)
	}
	r := s.ask(ctx, sh, func(req request) message { return importCredentials{request: req, what: what, exchanged: old} }, a.Ref)
	if r.err != nil {
		s.log.Error("the tokens that came for one without an end could not be stored; import it again", "account", a.Ref.String(), "err", r.err)
		return a, false
	}
	after = r.record()
	return after, after.State == model.StateActive
}

// requestExchange asks the provider, under a permit like a refresh. The limiter learns of successes and outages.
// It does not learn of refusals, because a provider may refuse an exchange to a client that works.
func (s *System) requestExchange(ctx context.Context, in *registry.Integration, a *model.Account, old model.Secret) (model.Grant, error) {
	permit, err := s.limiter.Wait(ctx, in, limiter.Request{Tenant: a.Tenant, Account: a, Urgent: true})
	if err != nil {
		return model.Grant{}, err
	}
	g, err := s.provider.Refresh(ctx, a.TokenRequest(model.Secret{}, old))
	var outcome limiter.Outcome
	if f, failed := errors.AsType[*model.Failure](err); err == nil || failed && (f.Class == model.Transient || f.Class == model.Ambiguous) {
		outcome = s.compareCustomers(in, a, f)
	}
	permit.Done(outcome, time.Now())
	return g, err
}

// exchangeable reports whether the account holds such a token.
func exchangeable(a *model.Account, in *registry.Integration) bool {
	return in.Entry.ExchangesNonExpiring() && a.LacksRefreshToken() && a.State == model.StateActive && !a.Observed &&
		len(a.AccessToken) > 0 && a.ExpiresAt.IsZero()
}

// revokeExchanged has the new tokens revoked if the account was disconnected meanwhile.
func (a *account) revokeExchanged(what model.Import, in *registry.Integration) error {
	got, err := a.imported(what, in)
	if err != nil {
		return err
	}
	got.Revoke = a.rec.Revoke
	return a.write(model.Change{After: a.rec.Clone(), Revoke: toRevoke(model.NewID(), got, time.Now().UTC())})
}
