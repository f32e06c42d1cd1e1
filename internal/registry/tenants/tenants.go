// Package tenants keeps the names by which people know tenants, and lists the tenants that exist.
package tenants

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/keysets"
)

// Store keeps the names of tenants. Methods may be called concurrently.
type Store struct {
	kv registry.KV
}

// New returns a Store.
func New(kv registry.KV) *Store {
	return &Store{kv: kv}
}

// prefixTenant begins the keys of tenants' names. They are not kept in memory, because no request for a token needs them.
const prefixTenant = "tenant/"

type storedTenant struct {
	Name string `json:"name"`
}

func decodeTenant(id string, value []byte) (t storedTenant, err error) {
	if err := json.Unmarshal(value, &t); err != nil {
		return t, fmt.Errorf("the name of tenant %q: %w", id, err)
	}
	return t, nil
}

// TenantName returns the name by which people know a tenant, which may be empty. The error is model.ErrNotFound
// if the tenant has neither a name nor sealing keys, which it gets with its first account.
func (st *Store) TenantName(id string) (string, error) {
	value, _, err := st.kv.Get(prefixTenant + id)
	if errors.Is(err, model.ErrNotFound) {
		_, _, err = st.kv.Get(keysets.Prefix + id)
		return "", err
	}
	if err != nil {
		return "", err
	}
	t, err := decodeTenant(id, value)
	return t.Name, err
}

// NameTenant stores a tenant's name, or removes it if name is empty. A tenant that is being deleted gets no name.
func (st *Store) NameTenant(ctx context.Context, id, name string) error {
	if name == "" {
		if err := registry.Delete(ctx, st.kv, prefixTenant+id); !errors.Is(err, model.ErrNotFound) {
			return err
		}
		return nil
	}
	if err := model.CheckDisplayName(name); err != nil {
		return err
	}
	value, err := json.Marshal(storedTenant{Name: name})
	if err != nil {
		return err
	}
	return registry.RetryConflicts(ctx, func() error {
		if err := (jobs.Records{KV: st.kv}).CheckOpen(id); err != nil {
			return err
		}
		old, rev, err := st.kv.Get(prefixTenant + id)
		if err != nil && !errors.Is(err, model.ErrNotFound) {
			return err
		}
		if slices.Equal(old, value) { // an application may send the name at every sign-in
			return nil
		}
		_, err = st.kv.Put(ctx, prefixTenant+id, rev, value)
		return err
	})
}

// Search returns up to limit ids that follow another, in order. They are those of the tenants that have a name or
// sealing keys, and for which [TenantMatches] is true.
func (st *Store) Search(search, after string, limit int) (ids []string, err error) {
	for _, prefix := range []string{keysets.Prefix, prefixTenant} {
		found := 0
		err := st.kv.ScanAfter(prefix, after, func(key string, value []byte, _ uint64) (err error) {
			if found == limit {
				return errEnough
			}
			var t storedTenant
			id := key[len(prefix):]
			if prefix == prefixTenant && search != "" {
				t, err = decodeTenant(id, value)
			}
			if id != model.SystemTenant && TenantMatches(id, t.Name, search) {
				ids = append(ids, id)
				found++
			}
			return err
		})
		if err != nil && !errors.Is(err, errEnough) {
			return nil, err
		}
	}
	slices.Sort(ids)
	ids = slices.Compact(ids)
	return ids[:min(len(ids), limit)], nil
}

var errEnough = errors.New("enough tenants were found")

// TenantMatches reports whether a tenant's id or name contains a text, in any case.
func TenantMatches(id, name, search string) bool {
	if search == "" {
		return true
	}
	return listing.Contains(id, search) || listing.Contains(name, search)
}
