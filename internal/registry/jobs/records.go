package jobs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Prefixes of the keys of jobs.
const (
	prefixRevocation = "revocation/" // of many accounts
	prefixDeletion   = "deletion/"   // of tenants

	// The deletion of a user moves from the first of these prefixes to the second when it is done.
	prefixUserDeletion = "user-deletion/"
	prefixDeletedUser  = "deleted-user/"
)

// Records answers questions about deletions from the KV alone, so it also serves a store that no node runs.
type Records struct{ KV registry.KV }

func (j *Job) key() string {
	switch {
	case !j.Deletes():
		return prefixRevocation + j.ID
	case j.User == "":
		return prefixDeletion + j.Tenant
	case j.Stage == StageDone:
		return prefixDeletedUser + j.Tenant + "/" + j.User
	}
	return prefixUserDeletion + j.Tenant + "/" + j.User
}

// Changed reports whether one of the keys of the KV belongs to a job.
func Changed(keys []string) bool {
	return slices.ContainsFunc(keys, func(key string) bool {
		return strings.HasPrefix(key, prefixRevocation) || strings.HasPrefix(key, prefixDeletion) || strings.HasPrefix(key, prefixUserDeletion)
	})
}

// TenantOfDeletion returns the tenant whose deletion is stored under a key of the KV. ok is false for other keys.
func TenantOfDeletion(key string) (tenant string, ok bool) {
	return strings.CutPrefix(key, prefixDeletion)
}

// TenantOfUserDeletion is like [TenantOfDeletion] for the deletion of a user, whether it is under way or done.
func TenantOfUserDeletion(key string) (tenant string, ok bool) {
	for _, prefix := range []string{prefixUserDeletion, prefixDeletedUser} {
		if name, ok := strings.CutPrefix(key, prefix); ok {
			tenant, _, _ = strings.Cut(name, "/")
			return tenant, true
		}
	}
	return "", false
}

func (rs Records) job(key string) (Job, uint64, error) {
	value, rev, err := rs.KV.Get(key)
	if err != nil {
		return Job{}, 0, err
	}
	j, err := decodeJob(key, value)
	return j, rev, err
}

func (rs Records) putJob(ctx context.Context, j Job, rev uint64) error {
	value, err := json.Marshal(j)
	if err == nil {
		_, err = rs.KV.Put(ctx, j.key(), rev, value)
	}
	return err
}

func decodeJob(key string, value []byte) (j Job, err error) {
	if err := json.Unmarshal(value, &j); err != nil {
		return j, fmt.Errorf("record %s: %w", key, err)
	}
	if id, ok := strings.CutPrefix(key, prefixRevocation); ok {
		j.ID = id
	} else if tenant, ok := strings.CutPrefix(key, prefixDeletion); ok {
		j.Tenant = tenant
	}
	return j, nil
}

// Deletion returns the last deletion of a tenant, or model.ErrNotFound.
func (rs Records) Deletion(tenant string) (Job, error) {
	j, _, err := rs.job(prefixDeletion + tenant)
	return j, err
}

// UserDeletion returns the last deletion of a user of a tenant, or model.ErrNotFound. For an empty user, it
// is [Records.Deletion].
func (rs Records) UserDeletion(tenant, user string) (Job, error) {
	j, _, err := rs.lastDeletion(tenant, user)
	return j, err
}

// lastDeletion also returns the revision that the record of a new deletion replaces.
func (rs Records) lastDeletion(tenant, user string) (Job, uint64, error) {
	running := Job{Tenant: tenant, User: user}
	done := Job{Tenant: tenant, User: user, Stage: StageDone}
	j, rev, err := rs.job(running.key())
	if user != "" && errors.Is(err, model.ErrNotFound) {
		j, _, err = rs.job(done.key())
	}
	return j, rev, err
}

// RemovalsSince returns the deletions of a tenant and its users that are removing accounts, or were done after a time.
// An empty tenant selects all.
func (rs Records) RemovalsSince(tenant string, since time.Time) (found []Job, err error) {
	ofUsers := ""
	if tenant != "" {
		ofUsers = tenant + "/"
	}
	for _, prefix := range []string{prefixDeletion + tenant, prefixUserDeletion + ofUsers, prefixDeletedUser + ofUsers} {
		err = errors.Join(err, rs.KV.Scan(prefix, func(key string, value []byte, _ uint64) error {
			j, err := decodeJob(key, value)
			isSelected := tenant == "" || j.Tenant == tenant
			hasRemoved := j.Stage == StageRemoving || j.DoneAt.After(since)
			if isSelected && hasRemoved {
				found = append(found, j)
			}
			return err
		}))
	}
	return found, err
}

// DeletedAt returns when the last deletion of a tenant was done, or the zero time. What is older belongs to a former
// tenant of that id.
func (rs Records) DeletedAt(tenant string) (time.Time, error) {
	j, err := rs.Deletion(tenant)
	if errors.Is(err, model.ErrNotFound) {
		return time.Time{}, nil
	}
	return j.DoneAt, err
}

// CheckOpen refuses a tenant that is being deleted: what it gets now would be lost, or would stay.
func (rs Records) CheckOpen(tenant string) error {
	j, err := rs.Deletion(tenant)
	switch {
	case errors.Is(err, model.ErrNotFound):
		return nil
	case err == nil && j.Stage != StageDone:
		return model.Invalid("tenant %q is being deleted; it can be used anew when that is done", tenant)
	}
	return err
}

// CheckOpenUser is [Records.CheckOpen] that also refuses a user who is being deleted. The user may be empty.
func (rs Records) CheckOpenUser(tenant, user string) error {
	if err := rs.CheckOpen(tenant); err != nil || user == "" {
		return err
	}
	switch j, err := rs.UserDeletion(tenant, user); {
	case errors.Is(err, model.ErrNotFound):
		return nil
	case err == nil && j.Stage != StageDone:
		return model.Invalid("the user is being deleted; the id can be used anew when that is done")
	default:
		return err
	}
}

// IsDisconnecting reports whether the deletion of a tenant, or of a user of it, has yet to disconnect some accounts.
// The user may be empty.
func (rs Records) IsDisconnecting(tenant, user string) bool {
	isDisconnecting := func(j Job, err error) bool { return err == nil && j.Stage == StageDisconnecting }
	return isDisconnecting(rs.Deletion(tenant)) || user != "" && isDisconnecting(rs.UserDeletion(tenant, user))
}
