package jobs

import (
	"errors"
	"maps"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// IsClosing reports whether a tenant is being deleted, as far as this node knows. Its API keys and
// tokens are refused from then on, although the deletion reaches them one by one.
func (st *Store) IsClosing(tenant string) bool {
	_, ok := st.closingTenants()[tenant]
	return ok
}

func (st *Store) closingTenants() map[string]struct{} {
	if all := st.closing.Load(); all != nil {
		return *all
	}
	return nil
}

func (st *Store) rememberDeletion(tenant string, value []byte, rev uint64) error {
	closing := false
	if rev != 0 {
		j, err := decodeJob(prefixDeletion+tenant, value)
		if err != nil {
			return err
		}
		closing = j.Stage != StageDone
	}
	if closing == st.IsClosing(tenant) {
		return nil
	}
	all := make(map[string]struct{})
	maps.Copy(all, st.closingTenants())
	delete(all, tenant)
	if closing {
		all[tenant] = struct{}{}
	}
	st.closing.Store(&all)
	return nil
}

// IsUserClosing is [Store.IsClosing] for the deletion of a user.
func (st *Store) IsUserClosing(tenant, user string) bool {
	if user == "" || st.closingUserCount.Load() == 0 {
		return false
	}
	_, ok := st.closingUsers.Load(tenant + "/" + user)
	return ok
}

// rememberUserDeletion need not read the record, because a deletion that is done has another key.
func (st *Store) rememberUserDeletion(name string, _ []byte, rev uint64) error {
	if rev == 0 {
		if _, wasKnown := st.closingUsers.LoadAndDelete(name); wasKnown {
			st.closingUserCount.Add(-1)
		}
	} else if _, wasKnown := st.closingUsers.LoadOrStore(name, nil); !wasKnown {
		st.closingUserCount.Add(1)
	}
	return nil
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
