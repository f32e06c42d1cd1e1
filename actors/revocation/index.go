package revocation

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// index finds the revocations of a shard, which the store orders by time. It has no tokens. It reads the store when it is
// first asked, and again when it meets an outdated entry.
type index struct {
	store Store

	mu       sync.Mutex
	accounts groups[model.Ref] // nil: the store has to be read
	deferred groups[string]    // by the grant's id
	pending  groups[string]    // by tenant
	revoking groups[string]    // the same, by the grant's id
	nPending int
	// finished begins with the oldest. The store has none of them, so a reset keeps them.
	finished []finished
}

// entry describes a stored revocation. It is never changed.
type entry struct {
	model.RevocationSummary
	due      model.Due
	user     string
	grantIDs [][]byte
	isForced bool // it spares no other holder
	// hasUnknownOutcome is about any request that this leader knows of, because a later answer does not settle an earlier one.
	hasUnknownOutcome bool
}

func entryOf(v *model.Revocation) *entry {
	return &entry{RevocationSummary: v.Summary(), due: v.Due(), user: v.Account.User, grantIDs: grantIDs(&v.Account), isForced: !v.SparesOthers()}
}

type groups[K comparable] map[K]map[*entry]struct{}

func (g groups[K]) add(key K, e *entry) {
	if g[key] == nil {
		g[key] = make(map[*entry]struct{})
	}
	g[key][e] = struct{}{}
}

func (g groups[K]) remove(key K, e *entry) {
	delete(g[key], e)
	if len(g[key]) == 0 {
		delete(g, key)
	}
}

// ResetIndex must be called before this node leads the shard again, because other leaders have changed the store.
func (r *Revoker) ResetIndex() { r.index.reset() }

func (x *index) reset() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.accounts = nil
}

// written follows a write. It takes the added revocations from the store, because writers can report out of order.
func (x *index) written(added, removed []model.Revocation) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.accounts == nil {
		return
	}
	for i := range removed {
		if !slices.ContainsFunc(added, hasID(removed[i].ID)) {
			x.noteRemoved(x.remove(&removed[i]), time.Now())
		}
	}
	for i := range added {
		stored, err := x.store.Revocation(added[i].Due())
		if err != nil {
			x.accounts = nil
			return
		}
		x.put(&stored)
	}
}

func (x *index) put(v *model.Revocation) {
	earlier := x.remove(v)
	e := entryOf(v)
	e.hasUnknownOutcome = isOutcomeUnknown(v.Answer) || earlier != nil && earlier.hasUnknownOutcome
	x.accounts.add(e.due.Ref, e)
	if e.Outcome == model.GrantPending {
		x.pending.add(e.due.Ref.Tenant, e)
		for _, id := range e.grantIDs {
			x.revoking.add(string(id), e)
		}
		x.nPending++
		return
	}
	for _, id := range e.grantIDs {
		x.deferred.add(string(id), e)
	}
}

// remove returns the revocation's entry, or nil if it had none.
func (x *index) remove(v *model.Revocation) (removed *entry) {
	ref := v.Account.Ref
	for e := range x.accounts[ref] {
		if e.ID != v.ID {
			continue
		}
		removed = e
		x.accounts.remove(ref, e)
		if e.Outcome == model.GrantPending {
			x.pending.remove(ref.Tenant, e)
			x.nPending--
		}
		for _, id := range e.grantIDs {
			x.deferred.remove(string(id), e)
			x.revoking.remove(string(id), e)
		}
	}
	return removed
}

// load reads the store anew, and returns its revocations.
func (x *index) load() ([]model.Revocation, error) {
	all, err := x.store.Revocations(model.Due{}, math.MaxInt) // Pages would miss one that is rescheduled meanwhile.
	if err != nil {
		return nil, err
	}
	x.accounts = groups[model.Ref]{}
	x.deferred = groups[string]{}
	x.pending = groups[string]{}
	x.revoking = groups[string]{}
	x.nPending = 0
	for i := range all {
		x.put(&all[i])
	}
	return all, nil
}

// ofAccount returns all revocations under an account's name.
func (x *index) ofAccount(ref model.Ref) ([]model.Revocation, error) {
	return x.read(func() map[*entry]struct{} { return x.accounts[ref] })
}

// deferredFor returns the deferred revocations of a grant.
func (x *index) deferredFor(grantID []byte) ([]model.Revocation, error) {
	return x.read(func() map[*entry]struct{} { return x.deferred[string(grantID)] })
}

// read returns the stored revocations of a group.
func (x *index) read(group func() map[*entry]struct{}) (found []model.Revocation, err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.accounts != nil {
		if found, err = x.readEach(group()); !errors.Is(err, model.ErrNotFound) {
			return found, err
		}
	}
	all, err := x.load()
	isWanted := make(map[model.Due]bool)
	for e := range group() {
		isWanted[e.due] = true
	}
	return slices.DeleteFunc(all, func(v model.Revocation) bool { return !isWanted[v.Due()] }), err
}

func (x *index) readEach(entries map[*entry]struct{}) (found []model.Revocation, err error) {
	for e := range entries {
		v, err := x.store.Revocation(e.due)
		if err != nil {
			return nil, err
		}
		found = append(found, v)
	}
	return found, nil
}

// pendingOf returns the entries of the pending revocations that a query selects.
func (x *index) pendingOf(q model.RevocationQuery) (found []*entry, err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.accounts == nil {
		if _, err := x.load(); err != nil {
			return nil, err
		}
	}
	tenants := x.pending
	if q.Tenant != "" {
		tenants = groups[string]{q.Tenant: x.pending[q.Tenant]}
	}
	for _, entries := range tenants {
		for e := range entries {
			if e.user == cmp.Or(q.User, e.user) && e.Integration == cmp.Or(q.Integration, e.Integration) {
				found = append(found, e)
			}
		}
	}
	return found, nil
}

// pendingFor returns the entries of the pending revocations of some grants, in all tenants. Call it after [index.pendingOf],
// which reads the store.
func (x *index) pendingFor(grantIDs [][]byte) (found []*entry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, id := range grantIDs {
		found = slices.AppendSeq(found, maps.Keys(x.revoking[string(id)]))
	}
	return found
}

// countPending returns how many revocations were pending when the index was last up to date.
func (x *index) countPending() int {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.nPending
}
