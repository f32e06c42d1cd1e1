package connect

import (
	"context"
	"encoding/json"
	"errors"
	"strings"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/erasure"
	"github.com/grantd/grantd/internal/registry/index"
)

// HasLinks reports whether a tenant or, if user is not empty, that user of it has a link or a device authorization.
func (c *Connect) HasLinks(tenant, user string) (bool, error) {
	return c.links.Any([]string{index.User(tenant, user)}, func(_ string, r *record) bool { return r.Tenant == tenant && (user == "" || r.User == user) })
}

// DeleteLinks deletes the links and device authorizations of a tenant or, if user is not empty, of that user
// of it. The grants that they hold are revoked. It runs on the node that leads the meta group.
func (c *Connect) DeleteLinks(ctx context.Context, tenant, user string) error {
	return c.erase(ctx, erasure.NewSet(erasure.Subject{Tenant: tenant, User: user}), user)
}

// EraseLinks is like [Connect.DeleteLinks] for several tenants and users.
func (c *Connect) EraseLinks(ctx context.Context, erased erasure.Set) error {
	return c.erase(ctx, erased, "")
}

// erase looks only among the links of a user, unless that is empty.
func (c *Connect) erase(ctx context.Context, erased erasure.Set, user string) error {
	covers := func(r *record) bool { return erased.Covers(r.ref(), r.User, r.CreatedAt) }
	tenants := erased.Tenants()
	for _, tenant := range tenants {
		if err := c.dropGrants(ctx, tenant, covers); err != nil {
			return err
		}
	}
	for _, tenant := range tenants {
		if err := c.eraseLinksOf(ctx, index.User(tenant, user), covers); err != nil {
			return err
		}
	}
	return nil
}

func (c *Connect) eraseLinksOf(ctx context.Context, group string, covers func(*record) bool) error {
	for more := true; more; {
		batch, holding := make(map[string]uint64), make(map[string]*record)
		err := c.links.Index.Scan(group, "", func(key string, value []byte, rev uint64) error {
			var r record
			if json.Unmarshal(value, &r) == nil && covers(&r) {
				batch[key] = rev
				if r.holdsGrant() {
					holding[strings.TrimPrefix(key, prefix)] = &r
				}
			}
			if len(batch) == records.Batch {
				return errFull
			}
			return ctx.Err()
		})
		if more = errors.Is(err, errFull); err != nil && !more {
			return err
		}
		if len(batch) == 0 {
			return nil
		}
		for name, r := range holding {
			if err := c.discardErased(ctx, name, r); err != nil {
				return err
			}
		}
		if err := c.kv.DeleteAll(ctx, batch); err != nil {
			return err // a link that was used meanwhile; the next try finds it again
		}
	}
	return nil
}

// dropGrants marks the grants of some links as dropped, so that they do not keep each other from being revoked.
func (c *Connect) dropGrants(ctx context.Context, tenant string, covers func(*record) bool) error {
	all, err := c.holding(ofTenant(groupHolding, tenant))
	for name, r := range all {
		if err != nil || !covers(r) {
			continue
		}
		_, err = c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
			if !r.holdsGrant() {
				return false, nil, nil
			}
			r.drop(string(OutcomeEnded)) // The deletion would erase the event.
			return true, nil, nil
		})
	}
	return err
}

// discardErased hands over the grant of a link that is erased. A grant that another waiting one may share is not revoked.
func (c *Connect) discardErased(ctx context.Context, name string, r *record) error {
	request := c.request(name, r)
	request.Refusal = &intake.Ended{Err: ErrEnded}
	admitted, err := c.admitHeld(ctx, name, r, request)
	switch {
	case errors.Is(err, model.ErrSealed): // A restore may have destroyed the key.
		return c.abandonHeld(ctx, name, r)
	case !errors.Is(err, ErrEnded):
		return err
	case admitted.DiscardErr != nil:
		return admitted.DiscardErr
	}
	return c.intake.AbandonUnsettled(ctx, c.describeHeld(ctx, name, r), admitted)
}
