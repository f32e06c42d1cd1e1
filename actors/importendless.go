package actors

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/actors/imports"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Some providers are about to refuse access tokens without an expiry. An import may bring such
// a token. It is exchanged for one that expires and a refresh token. The provider answers a
// repeated exchange with the same pair, so a lost answer does no harm.

// exchangeNonExpiring exchanges the account's token if it has no expiry, and stores the new
// tokens. If the provider does not exchange it, ok is false and the account keeps its
// token.
func (s *System) exchangeNonExpiring(ctx context.Context, rec model.Account) (after model.Account, ok bool) {
	in, known := s.integrations.Integration(rec.Integration)
	if !known || in.Pause.On() || !exchangeable(&rec, in) {
		return rec, false
	}
	a := rec // Only this copy moves to the heap, so the other imports allocate no record here.
	old, err := s.sealer.Open(ctx, a.AccessLabel(), a.Credential.AccessToken)
	if err != nil {
		return a, false
	}
	var g model.Grant
	err = s.admission.Call(ctx, health.Request{Work: model.WorkRefresh, Integration: in, Account: &a, Urgency: health.Urgency{Urgent: true}}, func() (err error) {
		g, err = s.provider.Refresh(ctx, a.TokenRequest(model.Secret{}, old))
		return err
	})
	if err != nil {
		code := health.NotSent
		if f, ok := errors.AsType[*model.Failure](err); ok {
			code = f.Code
		}
		s.log.Warn("an access token without an end was not exchanged for one that expires", "account", a.Ref.String(), "code", code)
		return a, false
	}
	sh, now := s.of(a.Ref), time.Now()
	if rec := sh.peek(a.Ref); rec == nil || rec.Credential.Generation != a.Credential.Generation {
		return a, false // newer credentials were imported
	}
	what := model.Import{
		Ref: a.Ref, Integration: a.Integration, Credential: model.OAuthGrant{AccessToken: g.AccessToken, RefreshToken: g.RefreshToken}, TokenType: g.TokenType,
		Scopes: a.Scopes.Granted, RequestedScopes: a.Scopes.Requested, Facts: g.Facts, GrantID: g.ID, SecondGrantID: g.SecondID,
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
	got, err := s.runImport(ctx, imports.Import{What: what, Exchanged: old}, false)
	if err != nil {
		s.log.Error("the tokens that came for one without an end could not be stored; import it again", "account", a.Ref.String(), "err", err)
		return a, false
	}
	return got.Account.Account, got.Account.State == model.StateActive
}

// exchangeable reports whether the account holds such a token.
func exchangeable(a *model.Account, in *integration.Integration) bool {
	managed := a.State == model.StateActive && !a.Handover.Observed
	endless := a.LacksRefreshToken() && len(a.Credential.AccessToken) > 0 && a.Credential.ExpiresAt.IsZero()
	return in.Entry.ExchangesNonExpiring() && managed && endless
}
