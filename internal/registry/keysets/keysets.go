// Package keysets keeps the tenants' wrapped keysets in the registry, and the request to replace them all.
// Package envelope makes and uses them.
package keysets

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Prefix and the id of a tenant name its keyset.
const Prefix = "keyset/"

// Store keeps the tenants' wrapped keysets in a KV. It implements envelope.Keysets.
type Store struct{ KV registry.KV }

// Load implements envelope.Keysets.
func (k Store) Load(_ context.Context, tenant string) ([]byte, error) {
	wrapped, _, err := k.KV.Get(Prefix + tenant)
	return wrapped, err
}

// Current implements envelope.Keysets for a KV whose reads are always current.
func (k Store) Current(context.Context) error { return nil }

// Each calls fn with all keysets, in order of their tenants, until fn fails.
func (k Store) Each(fn func(tenant string, wrapped []byte) error) error {
	return k.KV.Scan(Prefix, func(key string, wrapped []byte, _ uint64) error {
		return fn(strings.TrimPrefix(key, Prefix), wrapped)
	})
}

// Tenants returns up to limit tenants that have a keyset and follow after, in order.
func (k Store) Tenants(after string, limit int) (tenants []string, err error) {
	errFull := errors.New("the page is full")
	err = k.KV.ScanAfter(Prefix, after, func(key string, _ []byte, _ uint64) error {
		if len(tenants) == limit {
			return errFull
		}
		tenants = append(tenants, strings.TrimPrefix(key, Prefix))
		return nil
	})
	if errors.Is(err, errFull) {
		err = nil
	}
	return tenants, err
}

// Create implements envelope.Keysets.
func (k Store) Create(ctx context.Context, tenant string, wrapped []byte) ([]byte, error) {
	return registry.CreateOnce(ctx, k.KV, Prefix+tenant, func() ([]byte, error) { return wrapped, nil })
}

// Replace implements envelope.Keysets.
func (k Store) Replace(ctx context.Context, tenant string, old, wrapped []byte) error {
	stored, rev, err := k.KV.Get(Prefix + tenant)
	if err != nil {
		return err
	}
	if !bytes.Equal(stored, old) {
		return fmt.Errorf("keyset of tenant %q: %w", tenant, model.ErrConflict)
	}
	_, err = k.KV.Put(ctx, Prefix+tenant, rev, wrapped)
	return err
}

// Delete destroys a tenant's keyset, and with it all that it has sealed. It is no error if there
// is none.
func (k Store) Delete(ctx context.Context, tenant string) error {
	if err := registry.Delete(ctx, k.KV, Prefix+tenant); !errors.Is(err, model.ErrNotFound) {
		return err
	}
	return nil
}

// HasKeyset reports whether a tenant has keys.
func (k Store) HasKeyset(tenant string) (bool, error) {
	_, _, err := k.KV.Get(Prefix + tenant)
	if errors.Is(err, model.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// keyRotation is the key of the record that says when new keys for all tenants were asked for.
const keyRotation = "rotation"

type storedRotation struct {
	AskedAt time.Time `json:"asked_at"`
}

// Asked returns when new keys for all tenants were last asked for; zero: never.
func (k Store) Asked() (time.Time, error) {
	s, _, err := k.rotation()
	return s.AskedAt, err
}

func (k Store) rotation() (s storedRotation, rev uint64, err error) {
	value, rev, err := k.KV.Get(keyRotation)
	if errors.Is(err, model.ErrNotFound) {
		return s, 0, nil
	}
	if err == nil {
		err = json.Unmarshal(value, &s)
	}
	return s, rev, err
}

// Ask notes that new keys for all tenants are asked for. Errors are those of the KV.
func (k Store) Ask(ctx context.Context, at time.Time) error {
	return registry.RetryConflicts(ctx, func() error {
		s, rev, err := k.rotation()
		if err != nil || !s.AskedAt.Before(at) {
			return err
		}
		value, err := json.Marshal(storedRotation{at.UTC()})
		if err == nil {
			_, err = k.KV.Put(ctx, keyRotation, rev, value)
		}
		return err
	})
}

// ParseChange says what the change of a key of the KV means: the keyset of a tenant is another
// one, or new keys for all tenants were asked for. ok is false for all other keys.
func ParseChange(key string) (tenant string, asked, ok bool) {
	tenant, ok = strings.CutPrefix(key, Prefix)
	return tenant, key == keyRotation, ok || key == keyRotation
}
