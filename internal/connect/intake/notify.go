package intake

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
)

// An entry can be wrong about which tokens a consent invalidates, and clocks about which consent was the last. So an
// account is not declared broken here. It is told to compare its tokens with the consent's, and to ask the provider.

// staleGrant is the age at which a waiting grant is checked once it is stored. The app may have been uninstalled.
const staleGrant = 5 * time.Minute

// notify has the accounts check their tokens that the decision has left in doubt.
func (a *admission) notify(ctx context.Context, d Decision) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), notifyTimeout)
	defer cancel()
	s := &a.situation
	if a.holder != nil && a.isInDoubt(ctx) {
		a.check(ctx, a.holder.Ref)
	}
	// A refused grant has not touched the previous account, unless consents invalidate each other.
	concernsPrevious := s.Previous != nil && (s.Invalidates || d.Refusal == nil)
	switch p := s.Previous; {
	case d.Action == Identify && !s.IsInstall:
		a.check(ctx, a.grant.Ref)
	case s.Invalidates && s.IsUnidentified && d.Refusal == nil && !s.IsInstall && !a.grant.hasWaited():
		copied := a.grant
		copied.IsCopy = true
		a.identify(ctx, copied)
		if d.Waits {
			a.check(ctx, a.grant.Ref)
		}
	case a.grant.hasWaited() && a.holder == nil && concernsPrevious && p.HasNewerTokens && !s.IsLent && !s.IsOutdated:
		a.check(ctx, a.previous.Ref)
	}
	for i := range a.matches {
		if m := &a.matches[i]; a.hasLostTokens(m, d) {
			a.noteReplaced(ctx, m.Ref, a.consentFor(m, d))
		}
	}
}

// isInDoubt reports whether the tokens that an account has just got may no longer work.
func (a *admission) isInDoubt(ctx context.Context) bool {
	g := &a.grant
	if !g.hasWaited() || g.Kind() != model.KindOAuth2 {
		return a.order.overlaps
	}
	hasRival := a.situation.Previous != nil && a.situation.Previous.HasNewerTokens
	return hasRival || a.order.overlaps || a.mayBeUninstalled(ctx)
}

// mayBeUninstalled reports whether the app may have been uninstalled while the grant waited.
func (a *admission) mayBeUninstalled(ctx context.Context) bool {
	g := &a.grant
	return time.Since(g.ReceivedAt) > staleGrant || a.hadUninstallSince(ctx, g.Integration, g.SentAt)
}

// hasLostTokens reports whether an account has to learn of the consent now.
func (a *admission) hasLostTokens(m *Match, d Decision) bool {
	hasGotTokens := a.holder != nil && a.holder.Ref == m.Ref || a.grant.IsCopy && a.holder == nil && m.Ref == a.grant.Ref
	keepsTokens := d.Waits && a.holder == nil && !a.situation.IsOutdated
	getsTokensLater := keepsTokens && m.Likeness == Same && a.roleOf(&m.AccountView) != Unrelated
	// The others were told when the grant arrived. The previous account may have been spared then.
	wasTold := a.grant.hasWaited() && (a.situation.IsLent || a.situation.IsOutdated || d.Action == Leave)
	return m.State == model.StateActive && !hasGotTokens && !getsTokensLater && !wasTold
}

// consentFor describes the consent to an account that has not got its tokens.
func (a *admission) consentFor(m *Match, d Decision) model.LaterConsent {
	hash := func(token model.Secret) []byte {
		if token.IsZero() {
			return nil
		}
		return m.HashOf(token)
	}
	isStored := a.holder != nil && a.holder.State == model.StateActive
	waitsWithTokens := d.Waits && d.Action == Leave && a.situation.hasOwnTokens()
	return model.LaterConsent{
		Generation:        m.Credential.Generation,
		AccessHash:        hash(model.AccessTokenOf(a.grant.Credential)),
		RefreshHash:       hash(model.RefreshTokenOf(a.grant.Credential)),
		IsForOtherAccount: isStored || waitsWithTokens && a.roleOf(&m.AccountView) == Unrelated,
	}
}

func (s *Service) noteReplaced(ctx context.Context, ref model.Ref, consent model.LaterConsent) {
	err := records.Persist(ctx, func() error {
		err := s.cfg.Accounts.NoteReplaced(ctx, ref, consent)
		if errors.Is(err, model.ErrEarlierVersion) { // It counts as temporary, and retries would use up the time for the check.
			_, err = s.cfg.Accounts.CheckGrant(ctx, ref)
		}
		return err
	})
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		s.cfg.Logger.Warn("an account could not be told that a consent has invalidated its tokens", "account", ref.String(), "err", err)
	}
}

// check has an account ask the provider whether its tokens work. If that fails, the next refresh shows it.
func (s *Service) check(ctx context.Context, ref model.Ref) {
	if _, err := s.cfg.Accounts.CheckGrant(ctx, ref); err != nil && !errors.Is(err, model.ErrNotFound) {
		s.cfg.Logger.Warn("the grant of an account could not be checked after a consent", "account", ref.String(), "err", err)
	}
}

func (s *Service) identify(ctx context.Context, g Grant) (isKept bool) {
	if s.cfg.Identify == nil {
		return false
	}
	err := s.cfg.Identify(ctx, g)
	if err != nil {
		s.cfg.Logger.Warn("a grant whose holder is not known could not be kept; an account may have lost its tokens to it", "integration", g.Integration, "err", err)
	}
	return err == nil
}

// NoteLostAnswer has the accounts checked whose tokens an exchange without an answer may have invalidated: those of
// the shop that its variables name, and its target, which may be the zero Ref. Grants that wait are checked later.
func (s *Service) NoteLostAnswer(ctx context.Context, in *integration.Integration, target model.Ref, variables map[string]string) error {
	if !in.ConsentEndsEarlierTokens() {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), notifyTimeout)
	defer cancel()
	s.doubtWaitingGrants(ctx, in.ID)
	if target != (model.Ref{}) {
		s.check(ctx, target)
	}
	if !NamesShop(in) {
		return nil
	}
	matches, err := s.find(ctx, in, model.Query{Integration: in.ID}, External{Variables: variables})
	for i := range matches {
		m := &matches[i]
		hasShopsToken := m.hasLastingGrant() || in.ExchangesForShopToken(m.Kind)
		if hasShopsToken && m.State == model.StateActive && m.Ref != target {
			_, failed := s.cfg.Accounts.CheckGrant(ctx, m.Ref)
			if !errors.Is(failed, model.ErrNotFound) {
				err = errors.Join(err, failed)
			}
		}
	}
	return err
}

// NoteOwnExchange notifies the other accounts of a shop after an account has exchanged its stored session token for
// the shop's token. That exchange is a refresh, so its grant does not pass [Service.Admit].
func (s *Service) NoteOwnExchange(ctx context.Context, account *model.Account) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout+notifyTimeout)
	defer cancel()
	for _, in := range s.withSameClient(s.integration(account.Integration)) {
		var matches []Match
		err := records.Persist(ctx, func() (err error) {
			matches, err = s.AccountsOfShop(ctx, in, "", account.Variables)
			return err
		})
		if err != nil {
			s.cfg.Logger.Warn("accounts whose tokens an exchange has invalidated could not be looked for", "integration", in.ID, "err", err)
		}
		for i := range matches {
			if m := &matches[i]; m.State == model.StateActive && m.Ref != account.Ref {
				s.noteReplaced(ctx, m.Ref, model.LaterConsent{Generation: m.Credential.Generation})
			}
		}
	}
}

// MayHaveIssued reports whether a token request with this outcome may have made the provider issue tokens.
func MayHaveIssued(err error) bool {
	f, ok := errors.AsType[*model.Failure](err)
	if !ok {
		return err == nil
	}
	isRefusal := f.Status >= 400 && f.Status < 500 && f.Status != 408
	return f.Sent && !isRefusal
}
