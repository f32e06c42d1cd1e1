// Package cache has the in-memory caches of a node, and the one memory budget that they share.
//
// Each [Kind] of cache may use all memory that the others leave. When the budget is full, the kind that is furthest
// above its share evicts an entry which has not been read lately. So a flood of one kind cannot empty the others.
// The size of the budget follows the memory limit of the process (limit.go). Libraries such as otter give each
// cache a limit of its own, so that one cache cannot use the memory that the others leave.
//
// The package does not know when a value is outdated. The owner of a [Cache] replaces or deletes it.
package cache

import (
	"sync"
	"sync/atomic"
)

// Kind says what a cache holds.
type Kind uint8

// The kinds of caches.
const (
	Accounts     Kind = iota // records, with sealed access tokens
	Keysets                  // tenants' opened keys
	ProxyTargets             // the APIs of accounts
	AuditedReads             // reads that the audit log already has
	Actors                   // the tokens that account actors hold
)

// kinds has the label of each kind in metrics, and its share of a full budget. The shares of the caches leave out the
// actors, for which they make room.
var kinds = [...]struct {
	name    string
	percent int64
}{
	Accounts:     {"accounts", 50},
	Keysets:      {"keysets", 25},
	ProxyTargets: {"proxy_targets", 15},
	AuditedReads: {"audited_reads", 10},
	Actors:       {"actors", 10},
}

// Budget bounds the memory of all caches that were made with it. It is safe for concurrent use.
type Budget struct {
	maxBytes int64
	// ballast is never touched, so it takes no memory. But the garbage collector, which runs when the heap has
	// doubled, counts it. Without it, a small node would collect twenty times a second.
	ballast []byte

	mu    sync.Mutex // held for each change of any of the caches, and never for a read
	limit int64      // at most maxBytes
	pools [len(kinds)]pool
}

// pool has the entries of all caches of one kind.
type pool struct {
	caches                  []evicter
	bytes                   int64
	hits, misses, evictions atomic.Int64
}

// evicter is a [Cache] of any type. Its methods need the budget's mutex.
type evicter interface {
	len() int
	evictOne()
}

// largestCache returns the cache with the most entries.
func (p *pool) largestCache() (largest evicter) {
	most := 0
	for _, c := range p.caches {
		if n := c.len(); n > most {
			largest, most = c, n
		}
	}
	return largest
}

// NewBudget returns a budget of some bytes.
func NewBudget(bytes int64) *Budget {
	return &Budget{maxBytes: bytes, limit: bytes}
}

// OrDefault returns b, or a new budget of [DefaultBytes] if b is nil.
func (b *Budget) OrDefault() *Budget {
	if b == nil {
		return NewBudget(DefaultBytes)
	}
	return b
}

// Limit returns how many bytes the caches may take at the moment.
func (b *Budget) Limit() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.limit
}

// Used returns how many bytes the caches take.
func (b *Budget) Used() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.used()
}

func (b *Budget) used() (bytes int64) {
	for i := range b.pools {
		bytes += b.pools[i].bytes
	}
	return bytes
}

// shrinkStep is how many bytes are evicted while writers wait.
const shrinkStep = 1 << 20

// resize sets the limit, and evicts what no longer fits.
func (b *Budget) resize(limit int64) {
	for done := false; !done; {
		b.mu.Lock()
		b.limit = max(limit, b.limit-shrinkStep)
		b.evict()
		done = b.limit == limit
		b.mu.Unlock()
	}
}

// evict removes entries until the rest fits.
func (b *Budget) evict() {
	for b.used() > b.limit {
		p := b.fullestPool()
		if p == nil {
			return
		}
		p.largestCache().evictOne()
		p.evictions.Add(1)
	}
}

// fullestPool returns the pool with entries that takes the most in proportion to its share, or nil.
func (b *Budget) fullestPool() (fullest *pool) {
	var most int64
	for kind := range b.pools {
		p := &b.pools[kind]
		hasEntries := len(p.caches) > 0 && p.bytes > 0
		if load := p.bytes / kinds[kind].percent; hasEntries && load >= most {
			fullest, most = p, load
		}
	}
	return fullest
}

// Stats describes the caches of one kind. The counts begin when the budget is made.
type Stats struct {
	Name         string
	Bytes        int64
	Hits, Misses int64
	// Evictions counts the entries that were dropped for lack of memory.
	Evictions int64
}

// Stats returns the statistics of each kind, indexed by [Kind].
func (b *Budget) Stats() (all [len(kinds)]Stats) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for kind := range b.pools {
		p := &b.pools[kind]
		all[kind] = Stats{Name: kinds[kind].name, Bytes: p.bytes, Hits: p.hits.Load(), Misses: p.misses.Load(), Evictions: p.evictions.Load()}
	}
	return all
}
