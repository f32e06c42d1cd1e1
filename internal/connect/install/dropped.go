package install

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/accountless"
	"github.com/grantd/grantd/internal/registry/index"
)

// This file accounts for the grants that no link can claim.

// disposeBatch is how many installs one call of [Receiver.DiscardDropped] handles.
const disposeBatch = 100

// eachWithTokens calls fn for the records with tokens that a query may select.
func (s *Store) eachWithTokens(q model.RevocationQuery, fn func(id string, r *record) error) error {
	group := groupWithTokens(q.Integration)
	if q.Tenant != "" {
		group = index.Tenant(q.Tenant)
	}
	return s.records.EachIn(group, "", func(id string, r *record) error {
		if len(r.Tokens) == 0 {
			return nil
		}
		return fn(id, r)
	})
}

// EachDropped implements intake.Place.
func (s *Store) EachDropped(ctx context.Context, q model.RevocationQuery, fn func(intake.Grant)) error {
	revocations, err := s.cfg.Revocations()
	if err != nil {
		return err
	}
	return s.eachWithTokens(q, func(id string, r *record) error {
		if !s.isClaimable(r, revocations) {
			fn(s.describe(ctx, id, r))
		}
		return ctx.Err()
	})
}

// DiscardDropped disposes of some installs that a mass revocation has cancelled, without waiting for the sweep. It
// reports whether another call may find more.
func (rc *Receiver) DiscardDropped(ctx context.Context, q model.RevocationQuery) (more bool, err error) {
	revocations, err := rc.store.cfg.Revocations()
	if err != nil {
		return false, err
	}
	due := map[string]*record{}
	err = rc.store.eachWithTokens(q, func(id string, r *record) error {
		if r.isRevoked(revocations) {
			due[id] = r
		}
		if len(due) == disposeBatch {
			return errPageFull
		}
		return nil
	})
	if err != nil && !errors.Is(err, errPageFull) {
		return false, err
	}
	err = records.Settle(ctx, due, func(ctx context.Context, id string, r *record) error {
		if r.Step == stepIdentifying {
			return rc.giveUp(ctx, id, r)
		}
		return rc.dispose(ctx, id, r)
	})
	return len(due) > 0 && err == nil, err
}

// describe returns the grant of a record, without its credential if that cannot be opened.
func (s *Store) describe(ctx context.Context, id string, r *record) intake.Grant {
	if install, err := s.unseal(ctx, id, r); err == nil {
		return install.grantOf(r)
	}
	target, _ := model.ParseRef(r.Target) // An install has none.
	return intake.Grant{Import: model.Import{Ref: target, Integration: r.Integration}, OutcomeID: id}
}

// abandon records that the tokens of a record, if it has any, are erased without a revocation.
func (rc *Receiver) abandon(ctx context.Context, id string, r *record, reason string) error {
	if len(r.Tokens) == 0 {
		return nil
	}
	return rc.cfg.Intake.Abandon(ctx, rc.store.describe(ctx, id, r), reason)
}

// maxSinceDeletion is for how long after an integration's deletion its installs are revoked. The retries of a later
// revocation could outlast the copy of the integration, and reach the server of a new one with the same id.
const maxSinceDeletion = time.Hour

// discard hands the grant of an expired install over to be revoked, if that is known to do no harm (I9), and abandons it
// otherwise. The revocation itself spares a grant that an account holds, which it can recognise only by the grant's id.
func (rc *Receiver) discard(ctx context.Context, id string, r *record) error {
	if len(r.Tokens) == 0 {
		return nil
	}
	// The revocation will use this integration, so it must be the one that obtained the grant.
	in, err := rc.store.cfg.Integrations.IntegrationAt(r.Integration, time.Now())
	switch {
	case errors.Is(err, model.ErrNotFound):
		return rc.abandon(ctx, id, r, intake.ReasonNotKept)
	case err != nil:
		return err
	case in.CreatedAt.After(r.CreatedAt), !in.DeletedAt.IsZero() && time.Since(in.DeletedAt) > maxSinceDeletion:
		return rc.abandon(ctx, id, r, intake.ReasonNotKept)
	case !in.Entry.MarketplaceRevokesUnclaimed:
		return rc.abandon(ctx, id, r, intake.ReasonMayUninstall)
	case len(r.GrantID) == 0:
		return rc.abandon(ctx, id, r, intake.ReasonUnidentified)
	}
	install, err := rc.store.unseal(ctx, id, r)
	if err != nil {
		return err
	}
	grant := install.GrantFor(model.Import{Ref: model.Ref{Tenant: accountless.UnclaimedTenant, ID: id}})
	grant.WaitsIn = id
	return rc.cfg.Intake.Revoke(ctx, grant)
}
