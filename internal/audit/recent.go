package audit

import (
	"hash/maphash"
	"slices"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/cache"
	"github.com/grantd/grantd/internal/model"
)

// recentReads remembers which tokens each caller has got today. It has one entry for each pair of a caller and an
// account, so refreshes do not make it grow. When its memory is full, it forgets random pairs, whose next reads are
// then recorded again. It holds hashes, and no names.
type recentReads struct {
	memory cache.Share

	mu    sync.Mutex
	day   int64
	pairs map[uint64]lastGenerations
	// deletions counts how often an account or a tenant was deleted today, by the hash of its name. A new account of
	// the same name counts its generations from 1 again.
	deletions map[uint64]int
}

// lastGenerations has the low bits of the last two generations that a caller has got. Requests that overlap a refresh
// can report the old generation after the new one.
type lastGenerations [2]uint32

const (
	// pairBytes is the average memory of a pair in the map.
	pairBytes = 32
	// minPairs are remembered however small the budget is, because a needless entry stays on the disk for long.
	minPairs = 1 << 18
)

var seed = maphash.MakeSeed()

func dayOf(t time.Time) int64 { return t.Unix() / (24 * 60 * 60) }

// pairOf returns a hash of the caller, the account and the day.
func (r *recentReads) pairOf(e *Entry) uint64 {
	deletions := r.deletions[maphash.Comparable(seed, e.Ref())] + r.deletions[maphash.Comparable(seed, model.Ref{Tenant: e.Tenant})]
	var generation uint64
	if e.Narrowing != "" { // Many narrow tokens with the same description can be valid at once.
		generation = e.Generation
	}
	return maphash.Comparable(seed, struct {
		request, tenant, account, user, key, subject, from, narrowing string
		generation                                                    uint64
		day                                                           int64
		keyVersion, deletions                                         int
	}{e.Request, e.Tenant, e.Account, e.User, e.Key, e.Subject, e.From, e.Narrowing, generation, dayOf(e.At), e.KeyVersion, deletions})
}

// add remembers a read, and reports whether it is new.
func (r *recentReads) add(e *Entry) (isNew bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.beginDay(dayOf(e.At))
	pair, generation := r.pairOf(e), uint32(e.Generation)
	last, isKnown := r.pairs[pair]
	switch {
	case !isKnown:
		r.makeRoom()
		r.pairs[pair] = lastGenerations{generation, generation}
		r.memory.SetBytes(int64(len(r.pairs)) * pairBytes)
	case slices.Contains(last[:], generation):
		r.memory.CountHit()
		return false
	default:
		r.pairs[pair] = lastGenerations{generation, last[0]}
	}
	r.memory.CountMiss()
	return true
}

// beginDay forgets the reads of other days. A read of yesterday can arrive after one of today, and begins no day.
func (r *recentReads) beginDay(day int64) {
	isCurrent := day == r.day || day == r.day-1
	if r.pairs == nil || !isCurrent {
		r.day = day
		r.pairs = make(map[uint64]lastGenerations)
		r.deletions = make(map[uint64]int)
	}
}

func (r *recentReads) makeRoom() {
	if len(r.pairs) < minPairs || int64(len(r.pairs))*pairBytes < r.memory.Limit() {
		return
	}
	for pair := range r.pairs { // in random order
		delete(r.pairs, pair)
		r.memory.CountEviction()
		return
	}
}

// remove forgets a read.
func (r *recentReads) remove(e *Entry) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.pairs, r.pairOf(e))
}

func (r *recentReads) noteDeletion(ref model.Ref) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.beginDay(dayOf(time.Now()))
	r.deletions[maphash.Comparable(seed, ref)]++
}
