package intake

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A grant that no account gets leaves by one of two ways, before its tokens are erased. Either the revoker takes it and
// stores its outcome later, or it is abandoned, and its outcome is recorded here.

// Reasons why a grant is abandoned, besides those of package model. They are stored.
const (
	ReasonMayUninstall = "may_uninstall" // The entry does not allow the revocation of an install.
	ReasonUnidentified = "unidentified"  // A revocation could not spare the accounts of the same person.
	ReasonNotKept      = "not_kept"      // The tokens could not be stored, opened or handed over.
	// ReasonRevocationPending leaves the grant to the pending revocation because of which it was refused.
	ReasonRevocationPending = "revocation_pending"
)

// handOver passes a grant to the revoker, or abandons a grant that the revoker cannot take.
func (s *Service) handOver(ctx context.Context, g Grant) error {
	if g.Kind() != model.KindOAuth2 && g.hasWaited() { // No revocation reaches a key or a password that was stored.
		if err := s.record(ctx, g, model.GrantNotRevocable, string(g.Kind())); err != nil {
			return err
		}
	}
	return s.cfg.Accounts.Discard(ctx, g.Import)
}

// Abandon records that a grant is not revoked, and may stay valid. The caller may erase its tokens afterwards. A grant
// whose tokens cannot be opened has no Credential.
func (s *Service) Abandon(ctx context.Context, g Grant, reason string) error {
	return s.record(ctx, g, model.GrantKept, reason)
}

// AbandonUnsettled is [Service.Abandon] if the result of [Service.Admit] has left the grant with a caller that cannot keep it.
func (s *Service) AbandonUnsettled(ctx context.Context, g Grant, admitted Result) error {
	switch {
	case !admitted.IsUnsettled:
		return nil
	case admitted.DiscardErr != nil:
		return s.Abandon(ctx, g, ReasonNotKept)
	}
	return s.Abandon(ctx, g, model.ReasonGrantShared)
}

// AbandonOutdated is [Service.Abandon] for a grant that a later consent has invalidated.
func (s *Service) AbandonOutdated(ctx context.Context, g Grant) error {
	return s.record(ctx, g, model.GrantAlreadyInvalid, model.ReasonGrantReplaced)
}

// AdmitOnce is [Service.Admit] for a grant that is stored nowhere, so that nobody can try again.
func (s *Service) AdmitOnce(ctx context.Context, g Grant, r Request) (Result, error) {
	admitted, err := s.Admit(ctx, g, r)
	if admitted.IsUnsettled || err != nil && !IsRefusal(err) {
		s.NoteLost(ctx, g)
	}
	return admitted, err
}

// NoteLost abandons a grant that has never been stored. It only logs a failure, because the tokens are lost either way.
func (s *Service) NoteLost(ctx context.Context, g Grant) {
	if g.Kind() != model.KindOAuth2 { // The person has entered it, and grantd has not obtained it.
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), releaseTimeout)
	defer cancel()
	if err := s.Abandon(ctx, g, ReasonNotKept); err != nil {
		s.cfg.Logger.Warn("a grant that no account gets could not be recorded; it may stay valid", "account", g.Ref.String(), "err", err)
	}
}

// abandonSuperseded abandons a grant that is left unused because its account has newer tokens.
func (a *admission) abandonSuperseded(ctx context.Context, d Decision) error {
	isSuperseded := d.Refusal == nil && (!d.Waits || a.loan() != nil)
	if !isSuperseded {
		return nil
	}
	g := a.grant
	g.IsCopy = a.situation.IsCopy // The link may have taken its install just now.
	if a.situation.Invalidates && a.situation.IsOutdated {
		return a.AbandonOutdated(ctx, g)
	}
	return a.Abandon(ctx, g, model.ReasonGrantReplaced)
}

func (s *Service) record(ctx context.Context, g Grant, outcome model.GrantOutcome, reason string) error {
	if !g.mayHaveOwnSecrets() {
		return nil
	}
	return s.cfg.Outcomes.Record(ctx, g.withOutcome(outcome, reason))
}

// mayHaveOwnSecrets is false if the grant is known to be empty, or if an account or another place answers for it.
func (g *Grant) mayHaveOwnSecrets() bool {
	switch {
	case g.IsCopy, g.Loan != nil:
		return false
	case g.Credential == nil:
		return true
	}
	slots := model.Pack(g.Credential)
	return !slots.Access.IsZero() || !slots.Renewal.IsZero() || len(g.Secrets) > 0
}

func (g *Grant) withOutcome(outcome model.GrantOutcome, reason string) model.AccountlessGrant {
	return model.AccountlessGrant{
		Ref: g.Ref, User: g.User, HadFurtherSecrets: len(g.Secrets) > 0,
		RevocationSummary: model.RevocationSummary{
			ID: cmp.Or(g.OutcomeID, model.NewID()), Origin: model.OriginDiscarded, Integration: g.Integration,
			RevocationStatus: model.RevocationStatus{Outcome: outcome, At: time.Now().UTC(), Reason: reason},
		},
	}
}

// Dropped returns the grants that no request can connect any more, and whose tokens are still in a link or an install.
// A grant may occur twice, with the same ID. Dropped reads this node's copy of the store.
func (s *Service) Dropped(ctx context.Context, q model.RevocationQuery) (all []model.AccountlessGrant, err error) {
	add := func(g Grant) {
		isOfOwner := cmp.Or(q.Tenant, g.Ref.Tenant) == g.Ref.Tenant && cmp.Or(q.User, g.User) == g.User
		isOfIntegration := cmp.Or(q.Integration, g.Integration) == g.Integration
		if isOfOwner && isOfIntegration && g.mayHaveOwnSecrets() {
			all = append(all, g.withOutcome(model.GrantKept, ""))
		}
	}
	// The first place is read again, because a link passes an unidentified grant back to the installs.
	for _, place := range slices.Concat(s.places, s.places[:1]) {
		if err := place.EachDropped(ctx, q, add); err != nil {
			return nil, err
		}
	}
	return all, nil
}
