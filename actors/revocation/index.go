package revocation

import (
	"errors"
	"math"
	"sync"

	"github.com/grantd/grantd/internal/model"
)

// isLate reports whether a revocation can be in the store although the account's history shows none as pending.
func isLate(v *model.Revocation) bool {
	r := v.Account.Revoke
	return v.Account.Replaced || r == model.RevokeDeferred || r == model.RevokeResumed || r == model.RevokeMoved
}

// index finds the late revocations of a shard by a grant's id or an account's name, and the forcible ones by
// [forcibleKey]. The store orders them by time. An outdated entry makes the index read the store anew.
type index struct {
	mu      sync.Mutex
	entries map[string]map[string]*model.Due // by key and the revocation's id; nil: the store has to be read
}

func forcibleKey(ref model.Ref) string { return "forcible " + ref.String() }

func lateKeys(v *model.Revocation) []string {
	keys := []string{v.Account.Ref.String()}
	for _, id := range grantIDs(&v.Account) {
		keys = append(keys, string(id))
	}
	return keys
}

// ResetIndex must be called before this node leads the shard again, because other leaders have changed the store.
func (r *Revoker) ResetIndex() { r.index.reset() }

// Index follows a write that may have stored or rescheduled revocations, even if it has failed.
func (r *Revoker) Index(written ...model.Revocation) {
	if len(written) > 0 { // Most writes have none, and take no lock.
		r.index.put(written)
	}
}

func (x *index) reset() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.entries = nil
}

func (x *index) put(written []model.Revocation) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.entries != nil {
		x.putLocked(written)
	}
}

func (x *index) putLocked(all []model.Revocation) {
	for _, v := range all {
		var keys []string
		if isLate(&v) {
			keys = lateKeys(&v)
		}
		if isForcible(&v) {
			keys = append(keys, forcibleKey(v.Account.Ref))
		}
		for _, key := range keys {
			if x.entries[key] == nil {
				x.entries[key] = make(map[string]*model.Due)
			}
			x.entries[key][v.ID] = new(v.Due())
		}
	}
}

// remove forgets revocations that have left the store.
func (x *index) remove(done ...model.Revocation) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, v := range done {
		for _, key := range append(lateKeys(&v), forcibleKey(v.Account.Ref)) {
			delete(x.entries[key], v.ID)
			if len(x.entries[key]) == 0 {
				delete(x.entries, key)
			}
		}
	}
}

// find returns the revocations of a key.
func (x *index) find(store Store, key string) (found []model.Revocation, err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.entries != nil {
		if found, err = x.read(store, key); !errors.Is(err, model.ErrNotFound) {
			return found, err
		}
	}
	all, err := store.Revocations(model.Due{}, math.MaxInt) // Pages would miss one that is rescheduled meanwhile.
	if err != nil {
		return nil, err
	}
	x.entries = make(map[string]map[string]*model.Due)
	found = nil
	x.putLocked(all)
	for _, v := range all {
		if _, ok := x.entries[key][v.ID]; ok {
			found = append(found, v)
		}
	}
	return found, nil
}

func (x *index) read(store Store, key string) (found []model.Revocation, err error) {
	for _, due := range x.entries[key] {
		v, err := store.Revocation(*due)
		if err != nil {
			return nil, err
		}
		found = append(found, v)
	}
	return found, nil
}
