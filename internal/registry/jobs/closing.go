package jobs

import (
	"errors"
	"sync"
	"sync/atomic"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// IsClosing reports whether a tenant is being deleted, as far as this node knows. Its API keys and
// tokens are refused from then on, although the deletion reaches them one by one.
func (st *Store) IsClosing(tenant string) bool { return st.closing.has(tenant) }

func (st *Store) rememberDeletion(tenant string, value []byte, rev uint64) error {
	closing := false
	if rev != 0 {
		j, err := decodeJob(prefixDeletion+tenant, value)
		if err != nil {
			return err
		}
		closing = j.Stage != StageDone
	}
	st.closing.set(tenant, closing)
	return nil
}

// IsUserClosing is [Store.IsClosing] for the deletion of a user.
func (st *Store) IsUserClosing(tenant, user string) bool {
	return user != "" && !st.closingUsers.isEmpty() && st.closingUsers.has(tenant+"/"+user)
}

// rememberUserDeletion need not read the record, because a deletion that is done has another key.
func (st *Store) rememberUserDeletion(name string, _ []byte, rev uint64) error {
	st.closingUsers.set(name, rev != 0)
	return nil
}

// nameSet is a set that one goroutine at a time changes, and that is read without a lock. The zero value is empty.
type nameSet struct {
	names sync.Map
	count atomic.Int64 // It spares most token reads a search.
}

func (s *nameSet) isEmpty() bool { return s.count.Load() == 0 }

func (s *nameSet) has(name string) bool {
	if s.isEmpty() {
		return false
	}
	_, ok := s.names.Load(name)
	return ok
}

func (s *nameSet) set(name string, isMember bool) {
	if !isMember {
		if _, wasMember := s.names.LoadAndDelete(name); wasMember {
			s.count.Add(-1)
		}
	} else if _, wasMember := s.names.LoadOrStore(name, nil); !wasMember {
		s.count.Add(1)
	}
}

// Admits reports whether the tenant and the user of a key or a session still exist. Sessions are not stored, so
// no deletion can remove them: they are revoked here, because they are older than the deletion of their tenant or user.
func (st *Store) Admits(k *access.Key) bool {
	if st.IsClosing(k.Tenant) {
		return false
	}
	if k.Session != "" {
		j, err := st.Deletion(k.Tenant)
		isOlder := k.CreatedAt.Before(j.DoneAt) || k.CreatedAt.Before(j.RepeatedAt)
		if isOlder || err != nil && !errors.Is(err, model.ErrNotFound) {
			return false
		}
	}
	if k.User == "" {
		return true
	}
	j, err := st.UserDeletion(k.Tenant, k.User)
	if err != nil {
		return errors.Is(err, model.ErrNotFound)
	}
	return j.Stage == StageDone && j.Precedes(k)
}

// Precedes reports whether a key was made after the last request for a deletion.
func (j *Job) Precedes(k *access.Key) bool {
	return k.CreatedAt.After(j.AskedAt) && !k.CreatedAt.Before(j.RepeatedAt)
}
