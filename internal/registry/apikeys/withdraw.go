package apikeys

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/managed"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/wire"
)

// ErrReplacedValue refuses a change by which the holder of a replaced value could undo its rotation.
var ErrReplacedValue = errors.New("a replaced value of an API key cannot undo its rotation")

// DeleteKey deletes a key and withdraws its values, or fails with model.ErrNotFound. The admin key cannot
// be deleted.
func (st *Store) DeleteKey(ctx context.Context, id string) error {
	return st.deleteKey(ctx, id, func(old *keyEntry) error { return st.withdrawValues(ctx, old, nil) })
}

// PruneKey is [Store.DeleteKey] for a key whose present value may be declared again, until
// [Store.WithdrawPruned] withdraws it.
func (st *Store) PruneKey(ctx context.Context, id string) error {
	return st.deleteKey(ctx, id, func(old *keyEntry) error {
		if err := st.withdrawValues(ctx, old, &keyEntry{hash: old.hash}); err != nil || !old.declared {
			return err
		}
		return st.withdrawn.RememberPruned(ctx, id, old.hash, withdrawn.Record{At: time.Now().UTC(), Pool: old.pool()})
	})
}

func (st *Store) deleteKey(ctx context.Context, id string, withdraw func(old *keyEntry) error) error {
	if id == AdminKeyID {
		return model.Invalid("the admin key cannot be deleted; replace it with grantd admin-key rotate")
	}
	return managed.Delete(ctx, st.cache, Prefix+id, func(value []byte) error {
		old, damage := decodeKey(id, value)
		if damage != nil {
			return nil // A damaged key can be deleted too.
		}
		if st.BeforeDelete != nil {
			if err := st.BeforeDelete(ctx, &old.Key); err != nil {
				return err
			}
		}
		return withdraw(old)
	})
}

// withdrawValues records the expiry of each value of old that is not the present value of next. For a deletion,
// next is nil.
func (st *Store) withdrawValues(ctx context.Context, old, next *keyEntry) error {
	for _, v := range old.values() {
		expiresAt := time.Now().UTC()
		switch {
		case next != nil && v.hash == next.hash:
			continue
		case next != nil && next.previous != nil && v.hash == next.previous.hash:
			expiresAt = next.PreviousUntil
		case v.ByPrevious && v.PreviousUntil.Before(expiresAt):
			expiresAt = v.PreviousUntil
		}
		if err := st.withdrawn.Withdraw(ctx, v.hash, withdrawn.Record{At: expiresAt, Pool: old.pool()}); err != nil {
			return err
		}
	}
	return nil
}

func (k *keyEntry) pool() string {
	if k.declared || IsAdminKey(k.ID) {
		return declaredPool(k.Tenant)
	}
	return withdrawn.PoolOf(k.Tenant, "generated key")
}

func declaredPool(tenant string) string { return withdrawn.PoolOf(tenant, "declared key") }

// checkValueNotWithdrawn refuses a withdrawn value for the key old, which is nil for a new key. A key can go
// back to its previous value during the overlap.
func (st *Store) checkValueNotWithdrawn(old, next *keyEntry) error {
	if old != nil && old.previous != nil && old.previous.hash == next.hash {
		if time.Now().Before(old.PreviousUntil) {
			return nil
		}
		return withdrawn.ErrAt(old.PreviousUntil)
	}
	if err := st.withdrawn.Check(next.hash); err != nil {
		return err
	}
	history, _, err := st.adminHistory()
	if err == nil && history.IsRetired(next.hashText()) { // A key file has replaced it, at a time that is not recorded.
		return withdrawn.ErrWithdrawn
	}
	return err
}

// CheckMayReplace returns [ErrReplacedValue] if a caller must not delete the key with an id, limit it or give it
// another value. That holds for the key's previous value, and for the keys that this value has made since the
// rotation. During the overlap they cannot replace the admin key either, with which they could do all that.
func (st *Store) CheckMayReplace(caller access.Origin, id string) error {
	for _, m := range caller {
		k, ok := st.KeyOf(m)
		if !ok {
			continue
		}
		isPrevious := m.Replaced && m.Version == k.Rotations
		isPreviousAdmin := m.Key == PreviousAdminKeyID && !k.Expired(time.Now())
		inOverlap := isPrevious && time.Now().Before(k.PreviousUntil) || isPreviousAdmin
		replacesOwnKey := isPrevious && id == k.ID
		if replacesOwnKey || inOverlap && id == AdminKeyID {
			return ErrReplacedValue
		}
	}
	return nil
}

// KeyOf returns the key of a maker, unless it was deleted. It may have expired.
func (st *Store) KeyOf(m access.Maker) (*access.Key, bool) {
	ids := []string{m.Key}
	if m.Key == AdminKeyID {
		ids = append(ids, PreviousAdminKeyID)
	}
	for _, id := range ids {
		if k, ok := st.Key(id); ok && k.CreatedAt.Equal(m.KeyCreatedAt) {
			return k, true
		}
	}
	return nil, false
}

// IsRevoked reports whether the key of a maker was deleted, or its value replaced without an overlap. Neither
// an expiry nor an overlap that has run out counts. The answer is false for a person, and for an unknown maker.
func (st *Store) IsRevoked(m access.Maker) bool {
	if m.KeyCreatedAt.IsZero() {
		return false
	}
	k, ok := st.KeyOf(m)
	return !ok || m.Version <= k.RevokedVersions
}

// IsValueRevokedOrExpired is [Store.IsRevoked], except that an overlap that has run out counts too.
func (st *Store) IsValueRevokedOrExpired(k *access.Key) bool {
	m := k.AsMaker()
	stored, ok := st.KeyOf(m)
	if !ok || st.IsRevoked(m) {
		return st.IsRevoked(m)
	}
	now := time.Now()
	if stored.ID == PreviousAdminKeyID {
		return stored.Expired(now)
	}
	return m.Version <= stored.Rotations && !now.Before(stored.PreviousUntil)
}

const (
	// dropAtOnce is how many expired keys are removed when a new key is made. More than one
	// keeps them from piling up; few keep the request fast.
	dropAtOnce = 4
	// checkAtOnce is how many keys are looked at for that, unless there is no room for the new one.
	checkAtOnce = 16
	// keepForLinks is longer than any link can connect an account. A key that can make links is kept for
	// that long after its expiry, because its links stop working when its record is gone.
	keepForLinks = 25 * time.Hour
)

// dropExpiredKeys removes some of the expired keys. A key that cannot be removed now is
// tried again another time: it no longer gives access.
func (st *Store) dropExpiredKeys(ctx context.Context, tenant string) {
	now := st.now()
	left := dropAtOnce
	needsRoom := st.checkRoomForKey(tenant) != nil
	for k := range st.keysToCheck(needsRoom) {
		if !k.Expired(now) {
			continue
		}
		mayHaveLinks := (k.Retired || k.Can(wire.PermLinksCreate)) && now.Sub(k.ExpiresAt) < keepForLinks
		if needsRoom || !mayHaveLinks && !st.uses.isInUse(k.ID) { // Its streams would stop with its record.
			_ = st.PruneKey(ctx, k.ID)
			left--
		}
		if left == 0 {
			return
		}
	}
}

// keysToCheck returns the next few keys that have an expiry, or all keys. Successive calls go round.
func (st *Store) keysToCheck(all bool) iter.Seq[*keyEntry] {
	if all {
		return st.keys.Values()
	}
	return func(yield func(*keyEntry) bool) {
		after, checked := "", 0
		if last := st.lastChecked.Swap(nil); last != nil {
			after = *last
		}
		for k := range st.keys.After(groupExpiring, after) {
			checked++
			if !yield(k) {
				st.lastChecked.Store(&after) // More keys may have expired here.
				return
			}
			if checked == checkAtOnce {
				st.lastChecked.Store(new(k.ID))
				return
			}
		}
	}
}

// DeleteTenantKeys deletes the API keys that belong to a tenant alone. It goes on after a failure.
func (st *Store) DeleteTenantKeys(ctx context.Context, tenant string) error {
	var errs []error
	for k := range st.keys.In(index.Tenant(tenant)) {
		if err := st.DeleteKey(ctx, k.ID); !errors.Is(err, model.ErrNotFound) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// DeleteUserKeys deletes the API keys of a user.
func (st *Store) DeleteUserKeys(ctx context.Context, tenant, user string) error {
	for k := range st.keys.In(index.User(tenant, user)) {
		if err := st.DeleteKey(ctx, k.ID); err != nil && !errors.Is(err, model.ErrNotFound) {
			return err
		}
	}
	return nil
}
