package storage

import (
	"strings"
	"sync/atomic"
	"unsafe"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/ownstack"
)

// Bounds of the record cache of a store.
const (
	recordSlots    = 1 << 15
	maxCachedBytes = 32 << 20
)

// recordCache has decoded records of the accounts that were read lately, of all groups. Finding a record in
// Pebble and decoding it takes several times as long as unsealing its token.
//
// Each account has one slot, which it shares with others. Readers take no lock. Instead, a slot's version is
// raised after each write of one of its accounts, and a record counts only while the slot has the version that
// it had before the record was read from Pebble. The zero value is ready, and takes no memory until it is used.
type recordCache struct {
	slots atomic.Pointer[[recordSlots]recordSlot]
	bytes atomic.Int64
	// evicted counts the slots that were emptied to make room. They take turns.
	evicted atomic.Uint64
}

type recordSlot struct {
	version atomic.Uint64
	record  atomic.Pointer[cachedRecord]
}

type cachedRecord struct {
	account model.Account
	group   uint16
	version uint64
	stored  int // the length of the record in Pebble
}

// size returns about how much memory a record takes. It is 0 for nil.
func (r *cachedRecord) size() int64 {
	if r == nil {
		return 0
	}
	return int64(unsafe.Sizeof(*r)) + int64(r.stored)
}

// SharedAccount is like [Group.Account], but answers from memory if the account was read lately and has not
// been written since. The record is at least as new as [Group.Applied] was before the call. Other callers get
// the same record, so it must not be changed.
func (g *Group) SharedAccount(ref model.Ref) (*model.Account, error) {
	cache := &g.db.records
	slot := cache.slot(AccountHash(ref))
	version := slot.version.Load()
	if r := slot.record.Load(); r != nil && r.version == version && r.group == g.id && r.account.Ref == ref {
		return &r.account, nil
	}
	r := &cachedRecord{group: g.id, version: version}
	decode := func(v []byte, _ uint64) (err error) {
		r.stored = len(v)
		// The names that callers pass are often parts of a request, which the cache must not keep alive.
		r.account, err = decodeAccount(model.Ref{Tenant: strings.Clone(ref.Tenant), ID: strings.Clone(ref.ID)}, v)
		return err
	}
	if err := ownstack.Run(func() error { return g.viewAccount(ref, decode) }); err != nil {
		return nil, err
	}
	cache.replace(slot, r)
	cache.evict()
	return &r.account, nil
}

// evict removes records until the cache is within its bound.
func (c *recordCache) evict() {
	for range recordSlots {
		if c.bytes.Load() <= maxCachedBytes {
			return
		}
		c.replace(c.slot(c.evicted.Add(1)), nil)
	}
}

// slot returns the slot of the account with an [AccountHash].
func (c *recordCache) slot(hash uint64) *recordSlot {
	if c.slots.Load() == nil {
		c.slots.CompareAndSwap(nil, new([recordSlots]recordSlot))
	}
	return &c.slots.Load()[hash%recordSlots]
}

func (c *recordCache) replace(slot *recordSlot, r *cachedRecord) {
	c.bytes.Add(r.size() - slot.record.Swap(r).size())
}

// invalidate must be called after accounts were written, and before the applied index shows that.
func (c *recordCache) invalidate(hashes []uint64) {
	if c.slots.Load() == nil {
		return
	}
	for _, hash := range hashes {
		c.clear(c.slot(hash))
	}
}

// invalidateAll is invalidate for writes that may concern any account.
func (c *recordCache) invalidateAll() {
	if slots := c.slots.Load(); slots != nil {
		for i := range slots {
			c.clear(&slots[i])
		}
	}
}

func (c *recordCache) clear(slot *recordSlot) {
	slot.version.Add(1)
	c.replace(slot, nil)
}
