package connect

import (
	"context"
	"errors"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
)

// This file accounts for the held grants that their links will not store.

// droppedLinks returns the links of a query's tenant and integration that hold such a grant.
func (c *Connect) droppedLinks(q model.RevocationQuery) (map[string]*record, error) {
	revocations, err := c.authority.Revocations()
	if err != nil {
		return nil, err
	}
	group := groupHolding
	if q.Tenant != "" {
		group = ofTenant(groupHolding, q.Tenant)
	}
	all, err := c.holding(group)
	for name, r := range all {
		isOfTenant := q.Tenant == "" || q.Tenant == r.Tenant
		isOfIntegration := q.Integration == "" || q.Integration == r.Integration
		isDropped := r.Held.Step == stepFailed || c.whyEnded(r, revocations) != ""
		if !isOfTenant || !isOfIntegration || !isDropped {
			delete(all, name)
		}
	}
	return all, err
}

// EachDropped implements intake.Place.
func (c *Connect) EachDropped(ctx context.Context, q model.RevocationQuery, fn func(intake.Grant)) error {
	all, err := c.droppedLinks(q)
	for name, r := range all {
		fn(c.describeHeld(ctx, name, r))
	}
	return err
}

// DiscardDropped discards the grants of the links that a mass revocation has cancelled, without waiting for their expiry.
func (c *Connect) DiscardDropped(ctx context.Context, q model.RevocationQuery) error {
	all, err := c.droppedLinks(q)
	if err != nil {
		return err
	}
	// All are marked first, so that they do not keep each other from being revoked.
	notMarked := records.Settle(ctx, all, func(ctx context.Context, name string, _ *record) error {
		_, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
			if !r.holdsGrant() || !r.Held.waits() {
				return false, nil, nil
			}
			return true, r.drop(string(OutcomeEnded)), nil
		})
		return err
	})
	return errors.Join(notMarked, records.Settle(ctx, all, func(ctx context.Context, name string, _ *record) error {
		r, _, err := c.load(name)
		if err != nil || !r.holdsGrant() {
			return err
		}
		return c.settle(ctx, name, r)
	}))
}

// describeHeld is like [Connect.heldGrant], but returns a grant that cannot be opened without its credential.
func (c *Connect) describeHeld(ctx context.Context, name string, r *record) intake.Grant {
	if g, err := c.heldGrant(ctx, name, r); err == nil {
		return g
	}
	return intake.Grant{Import: r.into(nil), OutcomeID: r.Held.outcomeID(name), Loan: r.Held.Loan}
}

// outcomeID returns the [intake.Grant.OutcomeID]. A link that is reopened holds one grant after another.
func (h *held) outcomeID(name string) string { return name + "/" + encoding.EncodeToString(h.Code) }

// abandonHeld records the grant of a link that is removed although the grant could not be discarded.
func (c *Connect) abandonHeld(ctx context.Context, name string, r *record) error {
	if !r.holdsGrant() {
		return nil
	}
	return c.intake.Abandon(ctx, c.describeHeld(ctx, name, r), intake.ReasonNotKept)
}
