package apikeys

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/withdrawn"
)

// keyEntry is an API key with the hash that recognises it. The hash never leaves the
// package. An entry is shared and never changed.
type keyEntry struct {
	access.Key
	hash [sha256.Size]byte
	// declared keys were written by [Store.PutKey]. They are found by their hash, because their text need
	// not contain their id.
	declared bool
	// previous is the same key with the value that it had before its last rotation, or nil.
	previous *keyEntry
}

// works reports whether the entry's value is still accepted.
func (k *keyEntry) works(now time.Time) bool {
	isOver := k.Retired || k.Expired(now) // A node whose clock is behind refuses a retired key too.
	return !isOver && (!k.ByPrevious || now.Before(k.PreviousUntil))
}

// A key's text is gk_<id>_<43 characters of base64url>. The id finds the key, and the
// rest is 256 random bits. The admin key and declared keys may be any text that an operator chose.
const keyPrefix = "gk_"

const (
	// minAdminKey is the least length of an admin key that an operator chooses.
	minAdminKey = 16
	// maxKeyText is the longest text that can be a key.
	maxKeyText = 4096
)

// CreateKey makes a key with the scope, name and expiry of k, and sets its id. It returns
// the key's text, which is not stored and cannot be shown again.
// Errors: model.ErrInvalid with a reason, and those of the KV.
func (st *Store) CreateKey(ctx context.Context, k access.Key) (*access.Key, model.Secret, error) {
	err := checkKey(k)
	if err == nil {
		err = st.jobs.CheckOpenUser(k.Tenant, k.User)
	}
	if err != nil {
		return nil, model.Secret{}, err
	}
	st.dropExpiredKeys(ctx, k.Tenant)
	if err := st.checkRoomForKey(k.Tenant); err != nil {
		return nil, model.Secret{}, err
	}
	var random [8]byte
	_, _ = rand.Read(random[:]) // never fails
	k.ID = hex.EncodeToString(random[:])
	text := NewKeyText(k.ID)
	made := newKey(k, text)
	if err := st.putKey(ctx, made, 0); err != nil {
		return nil, model.Secret{}, err
	}
	return &made.Key, text, nil
}

// NewKeyText returns a random value for the key with an id.
func NewKeyText(id string) model.Secret {
	var random [32]byte
	_, _ = rand.Read(random[:]) // never fails
	return model.NewSecret(keyPrefix + id + "_" + base64.RawURLEncoding.EncodeToString(random[:]))
}

func (st *Store) checkRoomForKey(tenant string) error {
	if st.keys.IsFull(MaxKeys, tenant) {
		return model.Invalid("%w: at most %d keys, and half of them for one tenant; delete some that are not used", registry.ErrFull, MaxKeys)
	}
	return nil
}

// newKey returns the entry of a new key. It copies what the caller may change later.
func newKey(k access.Key, text model.Secret) *keyEntry {
	k.Integrations = slices.Clone(k.Integrations)
	k.Permissions = slices.Clone(k.Permissions)
	k.Accounts = slices.Clone(k.Accounts)
	k.Allow = slices.Clone(k.Allow)
	k.MCPTools = slices.Clone(k.MCPTools)
	k.Narrowing.Scopes = slices.Clone(k.Narrowing.Scopes)
	k.Narrowing.Repositories = slices.Clone(k.Narrowing.Repositories)
	k.CreatedAt = time.Now().UTC()
	return &keyEntry{Key: k, hash: withdrawn.HashOf(text)}
}

func (st *Store) putKey(ctx context.Context, k *keyEntry, expect uint64) error {
	b, err := k.encode()
	if err != nil {
		return err
	}
	if _, err = st.kv.Put(ctx, Prefix+k.ID, expect, b); err != nil {
		return err
	}
	st.cache.CatchUp(ctx, Prefix+k.ID)
	return nil
}

// same reports whether two keys have the same text and permissions.
func (k *keyEntry) same(o *keyEntry) bool {
	return subtle.ConstantTimeCompare(k.hash[:], o.hash[:]) == 1 && slices.Equal(k.Permissions, o.Permissions)
}

// values returns an entry for each value of the key.
func (k *keyEntry) values() []*keyEntry {
	if k.previous == nil {
		return []*keyEntry{k}
	}
	return []*keyEntry{k, k.previous}
}
