package apikeys

import (
	"context"
	"iter"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/wire"
)

// Prefix and the id of an API key name its record.
const Prefix = "key/"

// MaxKeys is how many API keys there can be. Concurrent requests can exceed it by a few.
const MaxKeys = 100_000

// Store keeps the API keys. Methods may be called concurrently.
type Store struct {
	// BeforeDelete is called before a key is deleted, and its error prevents that. It may be nil, and must be set
	// before the store is used.
	BeforeDelete func(context.Context, *access.Key) error

	kv        registry.KV
	cache     *registry.Cache
	sealer    registry.Sealer
	jobs      *jobs.Store
	withdrawn *withdrawn.Store
	now       func() time.Time
	uses      *Uses // nil until [NewUses]

	keys         registry.Table[keyEntry]
	declaredKeys sync.Map  // hash -> *keyEntry, for the present and the previous value
	noKey        *keyEntry // see randomKey
	// lastChecked is the id of the key after which [Store.dropExpiredKeys] goes on; nil: it begins with the first.
	lastChecked atomic.Pointer[string]
	// admin is what the store holds about the admin key. Only rememberAdmin uses it.
	admin struct {
		stored  *keyEntry
		history access.AdminHistory
	}
}

// New returns a Store. It is empty until the cache starts with its [Store.Kinds]. now returns the time by which
// keys expire.
func New(cache *registry.Cache, sealer registry.Sealer, deletions *jobs.Store, now func() time.Time) *Store {
	st := &Store{kv: cache.KV(), cache: cache, sealer: sealer, jobs: deletions, withdrawn: withdrawn.New(cache.KV()), noKey: randomKey(), now: now}
	st.keys.GroupsOf = groupsOf
	return st
}

// groupExpiring has the keys with an expiry.
const groupExpiring = "expiring"

func groupOfName(tenant, name string) string { return "name " + tenant + "/" + name }

func groupsOf(k *keyEntry) []string {
	groups := []string{index.Tenant(k.Tenant), index.User(k.Tenant, k.User)}
	if k.Name != "" {
		groups = append(groups, groupOfName(k.Tenant, k.Name))
	}
	if !k.ExpiresAt.IsZero() {
		groups = append(groups, groupExpiring)
	}
	return groups
}

// Now returns the time by which keys expire.
func (st *Store) Now() time.Time { return st.now() }

// Kinds returns the records that the store keeps in memory. The history comes first, because it decides which
// admin key counts.
func (st *Store) Kinds() []registry.Kind {
	return []registry.Kind{
		{Prefix: keyAdminHistory, Apply: st.rememberAdminHistory},
		{Prefix: Prefix, Apply: st.rememberKey},
	}
}

func (st *Store) rememberKey(id string, value []byte, rev uint64) error {
	var k *keyEntry
	if rev != 0 {
		var err error
		if k, err = decodeKey(id, value); err != nil {
			return err
		}
	}
	st.indexKey(st.keyToCompare(id), k)
	if id == AdminKeyID {
		st.admin.stored = k
		st.rememberAdmin()
		return nil
	}
	st.keys.Set(id, k)
	return nil
}

// indexKey replaces old by next, which may be nil, among the declared keys. It adds before it removes, so that a
// value that both have is never missing.
func (st *Store) indexKey(old, next *keyEntry) {
	if next != nil && next.declared {
		for _, k := range next.values() {
			st.declaredKeys.Store(k.hash, k)
		}
	}
	for _, k := range old.values() {
		st.declaredKeys.CompareAndDelete(k.hash, k)
	}
}

// Key returns the key of an id.
func (st *Store) Key(id string) (*access.Key, bool) {
	k, ok := st.keys.Load(id)
	if !ok {
		return nil, false
	}
	return &k.Key, true
}

// All returns all keys, in order of their ids.
func (st *Store) All() []*access.Key { return st.Within(wire.All) }

// Within returns the keys that belong to a tenant alone, in order of their ids. For wire.All it returns all keys.
func (st *Store) Within(tenant string) []*access.Key { return slices.Collect(st.After(tenant, "")) }

// After is [Store.Within] for the keys whose ids follow another.
func (st *Store) After(tenant, id string) iter.Seq[*access.Key] {
	return keysOf(st.keys.Within(tenant, id))
}

func keysOf(entries iter.Seq[*keyEntry]) iter.Seq[*access.Key] {
	return func(yield func(*access.Key) bool) {
		for k := range entries {
			if !yield(&k.Key) {
				return
			}
		}
	}
}

// HasKeys reports whether a tenant or, if user is not empty, that user of it has a key.
func (st *Store) HasKeys(tenant, user string) bool {
	return st.keys.Count(index.User(tenant, user)) > 0
}

// KeysNamed returns the keys that have a tenant and a name. No key has the empty name.
func (st *Store) KeysNamed(tenant, name string) iter.Seq[*access.Key] {
	return keysOf(st.keys.In(groupOfName(tenant, name)))
}

// WorkingValues returns a key for each present value, and for each previous one during its overlap, the oldest first.
// It covers the keys of [Store.Within].
func (st *Store) WorkingValues(tenant string) (all []*access.Key) {
	now := time.Now()
	for k := range st.keys.Within(tenant, "") {
		for _, v := range k.values() {
			if !v.ByPrevious || v.works(now) {
				all = append(all, &v.Key)
			}
		}
	}
	slices.SortFunc(all, func(a, b *access.Key) int { return a.Origin.Maker().At.Compare(b.Origin.Maker().At) })
	return all
}
