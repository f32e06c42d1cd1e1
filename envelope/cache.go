package envelope

import (
	"crypto/sha256"
	"sync"
	"unsafe"

	"github.com/grantd/grantd/internal/util/cache"
)

// OpenKeysetBytes is how much of the budget a keyset with one key takes.
const OpenKeysetBytes = 136

// tenantHash stands for a tenant in the cache, where a string would be a pointer for the garbage collector to follow.
type tenantHash [sha256.Size]byte

func hashOf(tenant string) tenantHash { return sha256.Sum256([]byte(tenant)) }

// flight is a keyset that is being fetched. The caller for which [keysetCache.join] returns first
// fetches it, sets the result and calls [keysetCache.land]. Then done is closed, and others can
// read the result.
type flight struct {
	flightKey
	done   chan struct{}
	opened opened
	err    error
	// abandoned reports that the caller gave up. The result then says nothing about the
	// keyset.
	abandoned bool
}

type flightKey struct {
	tenant string
	create bool
}

// keysetCache keeps keysets open, and merges concurrent fetches of the same one. All methods return at once.
type keysetCache struct {
	open *cache.Cache[tenantHash, opened]

	mu sync.Mutex // held for each change of open and flights
	// flights are those whose keysets will be kept: forget removes them.
	flights map[flightKey]*flight
}

func newKeysetCache(budget *cache.Budget) *keysetCache {
	return &keysetCache{open: cache.New[tenantHash, opened](budget, cache.Keysets), flights: make(map[flightKey]*flight)}
}

func (c *keysetCache) get(tenant string) (o opened, isOpen bool) { return c.open.Get(hashOf(tenant)) }

// join returns the open keyset. If it is not open, join returns the flight that fetches it,
// and whether the caller has to do that.
func (c *keysetCache) join(tenant string, create bool) (o opened, f *flight, first bool) {
	key := flightKey{tenant, create}
	c.mu.Lock()
	defer c.mu.Unlock()
	if o, found := c.open.Peek(hashOf(tenant)); found {
		return o, nil, false
	}
	if f := c.flights[key]; f != nil {
		return o, f, false
	}
	f = &flight{flightKey: key, done: make(chan struct{})}
	c.flights[key] = f
	return o, f, true
}

// land completes a flight. It keeps the keyset, unless the tenant was forgotten meanwhile.
func (c *keysetCache) land(f *flight) {
	c.mu.Lock()
	if c.flights[f.flightKey] == f {
		delete(c.flights, f.flightKey)
		if f.err == nil && !f.abandoned {
			c.open.Put(hashOf(f.tenant), f.opened, cap(f.opened.others)*int(unsafe.Sizeof(secretKey{})))
		}
	}
	c.mu.Unlock()
	close(f.done)
}

// forget drops a tenant's keyset. One that is being fetched now is not kept either.
func (c *keysetCache) forget(tenant string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.flights, flightKey{tenant, false})
	delete(c.flights, flightKey{tenant, true})
	c.open.Delete(hashOf(tenant))
}

// forgetAll is forget for all tenants.
func (c *keysetCache) forgetAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.flights)
	c.open.Clear()
}
