package node

import (
	"bytes"
	"context"
	"errors"
	"iter"
	"net/http"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/verdict"
)

func (core *Core) newIntake(c CoreConfig) *intake.Service {
	cfg := intake.Config{
		KV: linkKV{core.Member.WriteThrough(), core.host.KV()}, Accounts: connectAccounts{core}, Profiles: core.Registry.Profiles,
		Integrations: core.Registry.Integrations, Revocations: core.Registry.Jobs.Revocations, Logger: core.log,
		Identify: func(ctx context.Context, g intake.Grant) error { return core.installReceiver.KeepUnidentified(ctx, g) },
		DisconnectEarly: func(ctx context.Context, accounts iter.Seq2[*model.AccountView, error]) error {
			return core.Offboarding.DisconnectEarly(ctx, accounts)
		},
		RevocationConflict: Revocations{core}.Conflict,
		TestGrant:          core.testGrant, HasAccessToken: core.hasAccessToken, Outcomes: core.Registry.Accountless,
		IsRefreshTokenTaken: func(ctx context.Context, in *model.Import) bool { return core.Actors.IsRefreshTokenTaken(ctx, in) },
	}
	if c.AdjustIntake != nil {
		c.AdjustIntake(&cfg)
	}
	return intake.New(cfg)
}

// hasAccessToken implements intake.Config.HasAccessToken. It asks for no expired token, because that would cause a refresh.
func (core *Core) hasAccessToken(ctx context.Context, a *model.Account, token model.Secret) bool {
	if expiry := a.Credential.ExpiresAt; !expiry.IsZero() && expiry.Before(time.Now()) {
		return false
	}
	own, err := core.Accounts().Token(ctx, a.Ref, 0)
	return err == nil && bytes.Equal(a.HashOf(own.Secret), a.HashOf(token))
}

// testGrant implements intake.Config.TestGrant. Some endpoints refuse even valid tokens, so the account's token must pass.
func (core *Core) testGrant(ctx context.Context, g *intake.Grant, a *model.Account) (isAccepted, isRefused bool) {
	ofGrant := &model.Account{Integration: g.Integration, Variables: g.Variables, Facts: g.Facts}
	if core.Quiet() {
		return false, false
	}
	isAccepted, isRefused = core.tryToken(ctx, ofGrant, model.Token{Kind: model.KindOAuth2, Secret: model.AccessTokenOf(g.Credential)})
	if !isRefused || a == nil {
		return isAccepted, isRefused
	}
	token, err := core.Accounts().Token(ctx, a.Ref, 0)
	if err != nil {
		return false, false
	}
	acceptsAccount, _ := core.tryToken(ctx, a, token)
	return false, acceptsAccount
}

// tryToken sends a token to the entry's facts_request, or else to its userinfo endpoint.
func (core *Core) tryToken(ctx context.Context, a *model.Account, token model.Token) (isAccepted, isRefused bool) {
	if in, exists := core.Registry.Integrations.Integration(a.Integration); exists && in.Entry.FactsRequest != nil {
		probe, err := core.grants.ProbeAPI(ctx, a, token, "")
		return err == nil && probe.Verdict == verdict.Accepted, err == nil && probe.Verdict == verdict.Refused
	}
	probe, err := core.grants.ProbeUserinfo(ctx, a, token)
	failure, hasFailed := errors.AsType[*model.Failure](err)
	return err == nil && probe.Offered, hasFailed && failure.Status == http.StatusUnauthorized
}

// Accounts implements intake.Accounts.
func (c connectAccounts) Accounts(ctx context.Context, q model.Query) (model.Page, error) {
	return c.core.Accounts().Accounts(ctx, q)
}

// History implements intake.Accounts.
func (c connectAccounts) History(ctx context.Context, ref model.Ref, below uint64, limit int) (model.History, error) {
	return c.core.Accounts().History(ctx, ref, below, limit)
}

// Import implements intake.Accounts.
func (c connectAccounts) Import(ctx context.Context, in model.Import) (model.AccountView, bool, error) {
	return c.core.Accounts().Import(ctx, in)
}

// ImportNewer implements intake.Accounts.
func (c connectAccounts) ImportNewer(ctx context.Context, in model.Import, trial bool) (model.Imported, error) {
	return c.core.Accounts().ImportNewer(ctx, in, trial)
}

// Edit implements intake.Accounts.
func (c connectAccounts) Edit(ctx context.Context, ref model.Ref, e model.Edit) (model.AccountView, error) {
	return c.core.Accounts().Edit(ctx, ref, e)
}

// Discard implements intake.Accounts.
func (c connectAccounts) Discard(ctx context.Context, in model.Import) error {
	return c.core.Accounts().Discard(ctx, in)
}

// Disconnect implements intake.Accounts.
func (c connectAccounts) Disconnect(ctx context.Context, ref model.Ref, revoke model.Revoke) (model.AccountView, error) {
	return c.core.Accounts().Disconnect(ctx, ref, revoke)
}

// DisconnectForTransfer implements intake.Accounts.
func (c connectAccounts) DisconnectForTransfer(ctx context.Context, ref model.Ref, generation uint64) (model.AccountView, error) {
	return c.core.Accounts().DisconnectForTransfer(ctx, ref, generation)
}

// CheckGrant implements intake.Accounts.
func (c connectAccounts) CheckGrant(ctx context.Context, ref model.Ref) (model.NoticeResult, error) {
	return c.core.Accounts().CheckGrant(ctx, ref)
}

// NoteRevoked implements intake.Accounts.
func (c connectAccounts) NoteRevoked(ctx context.Context, ref model.Ref, n model.RevocationNotice) (model.NoticeResult, error) {
	return c.core.Accounts().NoteRevoked(ctx, ref, n)
}

// NoteReplaced implements intake.Accounts.
func (c connectAccounts) NoteReplaced(ctx context.Context, ref model.Ref, consent model.LaterConsent) error {
	return c.core.Accounts().NoteReplaced(ctx, ref, consent)
}
