package apikeys

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"regexp"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/jsonrecord"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/withdrawn"
)

// Change is what a caller wants an API key to be.
type Change struct {
	// Spec returns the name, scope and expiry, or refuses the change. It gets the stored key, or nil if there is
	// none, and is called again if another write comes in between.
	Spec func(old *access.Key) (access.Key, error)
	// Text is the key's value. If it is empty, an existing key keeps its value and a new one gets Fresh.
	Text, Fresh model.Secret
	// Overlap is how long a replaced value still works. Zero also cancels an overlap that is under way.
	Overlap time.Duration
	// Reinstate accepts a Text that is withdrawn.
	Reinstate bool
	// Origin is that of the caller.
	Origin access.Origin
}

// PutKey makes, changes or rotates the key with an id. It writes nothing if nothing differs.
// Errors: model.ErrInvalid with a reason, [withdrawn.ErrWithdrawn], [ErrReplacedValue], those of c.Spec, and those of the KV.
func (st *Store) PutKey(ctx context.Context, id string, c Change) (k *access.Key, created bool, err error) {
	err = registry.RetryConflicts(ctx, func() error {
		old, rev, err := st.readKey(id)
		if err != nil {
			return err
		}
		next, err := st.changedKey(id, old, c)
		if err != nil {
			return err
		}
		k = &next.Key
		created = old == nil
		if !created {
			if jsonrecord.Equal(old.Key, next.Key) {
				return nil
			}
			if err := st.withdrawValues(ctx, old, next); err != nil {
				return err
			}
			if next.hash == old.hash { // A deletion that is under way may have withdrawn it.
				return st.putKey(ctx, next, rev)
			}
		}
		return st.withdrawn.Reinstating(ctx, next.hash, func() error { return st.putKey(ctx, next, rev) })
	})
	return k, created, err
}

// PreviewKey returns what [Store.PutKey] would store.
func (st *Store) PreviewKey(id string, c Change) (*access.Key, error) {
	old, _, err := st.readKey(id)
	if err != nil {
		return nil, err
	}
	next, err := st.changedKey(id, old, c)
	if err != nil {
		return nil, err
	}
	return &next.Key, nil
}

// readKey reads a key from the store. It returns nil if there is none.
func (st *Store) readKey(id string) (*keyEntry, uint64, error) {
	value, rev, err := st.kv.Get(Prefix + id)
	if errors.Is(err, model.ErrNotFound) {
		return nil, 0, nil
	} else if err != nil {
		return nil, 0, err
	}
	k, err := decodeKey(id, value)
	return k, rev, err
}

// IsAdminKey reports whether an id is that of the admin key, or of the one before it.
func IsAdminKey(id string) bool { return id == AdminKeyID || id == PreviousAdminKeyID }

// declaredID has no dot and no colon, which mark the ids of minted keys and of people.
var declaredID = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$`)

// changedKey returns what a change makes of old, which is nil for a new key.
func (st *Store) changedKey(id string, old *keyEntry, c Change) (*keyEntry, error) {
	var was *access.Key
	if old != nil {
		was = &old.Key
	}
	spec, err := c.Spec(was)
	switch {
	case err != nil:
		return nil, err
	case IsAdminKey(id):
		return nil, model.Invalid("the admin key cannot be changed in this way; replace it with grantd admin-key rotate")
	case !declaredID.MatchString(id):
		return nil, model.Invalid("the id must have 1 to 64 letters, digits, hyphens and underscores, and begin with a letter or a digit")
	case old == nil && c.Text.IsZero() && c.Fresh.IsZero():
		return nil, model.Invalid("key is missing: a new API key needs a value")
	case old != nil && (spec.Tenant != old.Tenant || spec.User != old.User):
		return nil, model.Invalid("the tenant and the user of an API key cannot be changed; make one with another id")
	case old != nil && old.IsNarrowed() && !spec.IsNarrowed(): // An earlier client drops the field when it edits a key.
		return nil, model.Invalid("the narrowing of an API key can be changed, but not removed; send it, or make a key with another id")
	}
	if err := cmp.Or(checkKey(spec), withdrawn.CheckOverlap(c.Overlap), st.jobs.CheckOpenUser(spec.Tenant, spec.User)); err != nil {
		return nil, err
	}
	if old != nil && (!spec.Keeps(was) || spec.OutlivedBy(was)) { // That could lock the present value out.
		if err := st.CheckMayReplace(c.Origin, id); err != nil {
			return nil, err
		}
	}
	next := newKey(spec, c.Text)
	next.ID = id
	next.declared = true
	next.Origin = c.Origin
	reinstated := false
	switch {
	case c.Text.IsZero() && old == nil:
		next.hash = withdrawn.HashOf(c.Fresh)
	case c.Text.IsZero():
		next.hash = old.hash
	case old == nil || next.hash != old.hash:
		if err := cmp.Or(st.CheckMayReplace(c.Origin, id), st.checkKeyText(id, c)); err != nil {
			return nil, err
		}
		err := st.checkValueNotWithdrawn(old, next)
		reinstated = c.Reinstate && errors.Is(err, withdrawn.ErrWithdrawn)
		if err != nil && !reinstated {
			return nil, err
		}
	}
	// A value that comes back must not bring back its minted keys and sessions, so it gets another epoch.
	if old == nil {
		next.Epoch = rand.N(1<<30) + 1
		return next, st.checkRoomForKey(spec.Tenant)
	}
	err = next.succeed(old, c.Overlap, time.Now().UTC())
	if next.Retired && next.hash != old.hash {
		return nil, model.Invalid("this key is retired, so a new value would not work; use another id, or also give it a new lifetime, as with grantd keys put --ttl")
	}
	if reinstated {
		next.Epoch++
	}
	return next, err
}

// checkKeyText refuses a value that is weak, or that belongs to another key.
func (st *Store) checkKeyText(id string, c Change) error {
	text := c.Text
	if why := weakness(text.Reveal()); why != "" {
		return model.Invalid("key %s; use a random value, such as the output of openssl rand -hex 32", why)
	}
	other, _ := st.authenticateStored(text.Reveal()) // It also returns a key that has expired.
	switch {
	case other == nil || other.ID == id:
	case other.ByPrevious && !time.Now().Before(other.PreviousUntil) && !c.Reinstate:
		return withdrawn.ErrAt(other.PreviousUntil)
	default:
		return model.Invalid("key is or was the value of another API key; give each one its own")
	}
	return nil
}

// succeed gives k the history of the key that it replaces.
func (k *keyEntry) succeed(old *keyEntry, overlap time.Duration, now time.Time) error {
	k.CreatedAt = old.CreatedAt
	k.CreatedBy = old.CreatedBy
	k.Epoch = old.Epoch
	k.RevokedVersions = old.RevokedVersions
	k.Rotations = old.Rotations
	k.PreviousUntil = old.PreviousUntil
	k.previous = old.previous
	k.Retired = old.Retired && k.Expired(now)
	if !k.Keeps(&old.Key) {
		k.Epoch++
	}
	overlapping := old.previous != nil && now.Before(old.PreviousUntil)
	switch {
	case k.hash == old.hash:
		k.Origin = old.Origin
		if overlapping && overlap == 0 {
			k.PreviousUntil = now
		}
	case overlapping && overlap > 0 && k.hash != old.previous.hash:
		return model.Invalid("the previous value of this key works until %s, and a third value would end it; wait, or first end it with an overlap of 0s", old.PreviousUntil.Format(time.RFC3339))
	default:
		if old.previous != nil && k.hash == old.previous.hash { // Whoever knew the value before a rollback still does.
			k.Origin = old.previous.Origin
		}
		k.Rotations = old.Rotations + 1
		k.PreviousUntil = now.Add(overlap)
		k.previous = old
		if old.Retired { // An overlap would bring its value back.
			k.PreviousUntil = now
			k.previous = nil
		}
	}
	if overlap == 0 { // Without the hash, a node whose clock is behind refuses the value too.
		k.previous = nil
		k.RevokedVersions = k.Rotations
	}
	return nil
}
