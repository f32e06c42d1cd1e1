package connect

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/index"
)

// idPrefix and the name of its record are the id of a link. The id does not let anybody follow the link.
const idPrefix = "ln_"

// IDOf returns the id of the link whose URL ends in a secret.
func IDOf(secret string) string { return idPrefix + recordOf(secret) }

// Link describes a link or a device authorization, without its secret.
type Link struct {
	ID                   string
	Ref                  model.Ref
	User, Integration    string
	Device               bool
	Origin               access.Origin
	CreatedAt, ExpiresAt time.Time
}

// Account returns what decides whether the link is in the scope of a key.
func (l *Link) Account() *model.AccountView {
	return &model.AccountView{Account: model.Account{Ref: l.Ref, User: l.User, Integration: l.Integration}}
}

func (r *record) link(name string) Link {
	return Link{
		ID: idPrefix + name, Ref: r.ref(), User: r.User, Integration: r.Integration, Device: r.Device != nil,
		Origin: r.Origin, CreatedAt: r.CreatedAt, ExpiresAt: r.ExpiresAt,
	}
}

// mayConnect reports whether a link can still give its account a grant, unless it was invalidated. A person who has
// begun in time can finish after the link has expired.
func (r *record) mayConnect(now time.Time) bool {
	switch {
	case r.Device != nil:
		return r.Device.Step == stepStarted
	case r.Held != nil:
		return r.Held.Step == stepTaken || r.Held.waits() && now.Before(r.Held.Until)
	case r.UsedAt.IsZero() && now.Before(r.ExpiresAt):
		return true
	}
	return slices.ContainsFunc(r.Flows, func(f flow) bool {
		atProvider := f.Step == stepStarted && now.Before(f.ExpiresAt) && (r.UsedAt.IsZero() || f.Completes)
		return atProvider || f.isExchanging(now) || r.mayStartAgain(&f, now)
	})
}

// Links is [Connect.LinksWithin] for all tenants.
func (c *Connect) Links(after string, limit int, match func(*Link) bool) ([]Link, error) {
	return c.LinksWithin("", after, limit, match)
}

// LinksWithin returns up to limit links of a tenant that can still connect an account and that match, in order of
// their ids. An empty tenant stands for all. It begins after an id, which may be empty.
func (c *Connect) LinksWithin(tenant, after string, limit int, match func(*Link) bool) (all []Link, err error) {
	revocations, err := c.authority.Revocations()
	if err != nil {
		return nil, err
	}
	now, after := time.Now(), strings.TrimPrefix(after, idPrefix)
	add := func(key string, value []byte, _ uint64) error {
		var r record
		name := strings.TrimPrefix(key, prefix)
		isOpen := name > after && json.Unmarshal(value, &r) == nil && r.mayConnect(now) && c.whyEnded(&r, revocations) == ""
		isWithin := tenant == "" || r.Tenant == tenant
		if l := r.link(name); isOpen && isWithin && match(&l) {
			all = append(all, l)
		}
		if len(all) == limit {
			return errFull
		}
		return nil
	}
	if tenant == "" {
		err = c.kv.Scan(prefix, add)
	} else {
		err = c.links.Index.Scan(index.Tenant(tenant), after, add)
	}
	if errors.Is(err, errFull) {
		err = nil
	}
	return all, err
}

// Cancel invalidates the link with an id, and can be repeated. Errors: [ErrNoLink], also if the caller may not cancel
// it; [ErrUsed] if it has been used up.
func (c *Connect) Cancel(ctx context.Context, id string, may func(*Link) bool) error {
	name, ok := strings.CutPrefix(id, idPrefix)
	if !ok || !isSecret(strings.TrimPrefix(name, devicePrefix)) {
		return ErrNoLink
	}
	r, _, err := c.load(name)
	if err != nil {
		return err
	}
	if l := r.link(name); !may(&l) {
		return ErrNoLink
	}
	return c.cancel(ctx, name, reasonCancelled)
}

// CancelFor cancels the links of an account whose grant is about to be revoked.
func (c *Connect) CancelFor(ctx context.Context, ref model.Ref) error {
	now := time.Now()
	return c.cancelEach(ctx, ref, reasonRevoked, func(_ string, r *record) bool { return r.mayConnect(now) || r.hasOpenApproval(now) })
}

// cancelEach cancels the links of an account that match.
func (c *Connect) cancelEach(ctx context.Context, ref model.Ref, reason string, matches func(name string, r *record) bool) error {
	var names []string
	err := c.links.EachIn(groupOfAccount(ref), "", func(name string, r *record) error {
		if r.ref() == ref && matches(name, r) {
			names = append(names, name)
		}
		return nil
	})
	for _, name := range names {
		if failed := c.cancel(ctx, name, reason); !errors.Is(failed, ErrUsed) && !errors.Is(failed, ErrNoLink) {
			err = errors.Join(err, failed)
		}
	}
	return err
}
