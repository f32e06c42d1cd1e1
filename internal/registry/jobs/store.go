package jobs

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/signing"
)

// Store keeps the jobs. Methods may be called concurrently.
type Store struct {
	Records
	cache   *registry.Cache
	signing *signing.Store

	closing      nameSet // tenants that are being deleted
	closingUsers nameSet // "tenant/user" for each user who is being deleted

	// indexes find the few jobs that need work among the many that are done, by the prefix of their keys.
	indexes         map[string]*index.Index
	lastRevocations *index.View[lastRevocations]
}

// New returns a Store that signs receipts with keys. It knows no closing tenant until the cache starts with its
// [Store.Kinds].
func New(cache *registry.Cache, keys *signing.Store) *Store {
	kv := cache.KV()
	return &Store{
		Records: Records{KV: kv}, cache: cache, signing: keys,
		indexes: newIndexes(kv), lastRevocations: index.NewView(kv, prefixRevocation, (*lastRevocations).apply),
	}
}

// Kinds returns the records that the store keeps in memory.
func (st *Store) Kinds() []registry.Kind {
	return []registry.Kind{{Prefix: prefixDeletion, Apply: st.rememberDeletion}, {Prefix: prefixUserDeletion, Apply: st.rememberUserDeletion}}
}

// maxSuperseded is how many mass revocations are remembered although a later one has the same
// selection. The last one of each selection is remembered for ever, because it protects what was
// connected since. So are deletions: backup copies may be older than they are.
const maxSuperseded = 100

// keyJobsAsked is written before the jobs are read for a decision; see [Store.CurrentRevocations].
const keyJobsAsked = registry.PrefixSetting + "jobs_asked"

// ErrDeletedBefore means that a deletion was refused, because the tenant or the user was deleted before
// and the name is in use again.
var ErrDeletedBefore = errors.New("deleted before, and its name is in use again")

// StartJob stores a new job, or returns the one under way that selects the same accounts. If j is
// open, StartJob also returns one that is done and still open.
func (st *Store) StartJob(ctx context.Context, j Job) (_ Job, created bool, err error) {
	if j.Deletes() {
		return st.StartDeletion(ctx, j, true)
	}
	all, err := st.MassRevocations()
	if err == nil {
		all, err = st.WithoutFormerTenants(all)
	}
	if err != nil {
		return Job{}, false, err
	}
	for _, o := range slices.Backward(all) {
		if o.isJoinedBy(&j) {
			o, err = st.JoinJob(ctx, o, j.Open)
			return o, false, err
		}
	}
	j, err = st.AddRevocation(ctx, j)
	return j, err == nil, err
}

// WithoutFormerTenants returns mass revocations except for those of tenants that have been deleted since.
// Those say nothing about a later tenant of the same id.
func (st *Store) WithoutFormerTenants(revocations []Job) (kept []Job, err error) {
	for _, j := range revocations {
		deletedAt, err := st.DeletedAt(j.Tenant)
		if err != nil {
			return nil, err
		}
		if !j.AskedAt.Before(deletedAt) {
			kept = append(kept, j)
		}
	}
	return kept, nil
}

// AddRevocation stores a new mass revocation, whichever others there are.
func (st *Store) AddRevocation(ctx context.Context, j Job) (Job, error) {
	all, err := st.MassRevocations()
	if err != nil {
		return Job{}, err
	}
	st.forgetJobs(ctx, all)
	j.Stage = StageDisconnecting
	err = st.putJob(ctx, j, 0)
	if errors.Is(err, model.ErrConflict) { // the id is new, so an earlier try of this write has succeeded
		err = nil
	}
	return j, err
}

// StartDeletion stores the deletion of a tenant or a user, or returns the one under way. Unless again is set,
// it fails with [ErrDeletedBefore] if an earlier deletion of the same is done.
func (st *Store) StartDeletion(ctx context.Context, j Job, again bool) (_ Job, created bool, err error) {
	j.Stage = StageDisconnecting
	err = registry.RetryConflicts(ctx, func() error {
		old, rev, err := st.lastDeletion(j.Tenant, j.User)
		switch {
		case err == nil && old.Stage != StageDone:
			j = old
			created = false
			return nil
		case err == nil && !again:
			what := "tenant"
			if j.User != "" {
				what = "user"
			}
			return fmt.Errorf("the %s was %w: the deletion was done at %s. Nothing was deleted now", what, ErrDeletedBefore, old.DoneAt.UTC().Format(time.RFC3339))
		case err != nil && !errors.Is(err, model.ErrNotFound):
			return err
		}
		created = true
		return st.putJob(ctx, j, rev)
	})
	if err == nil {
		st.cache.CatchUp(ctx, j.key())
	}
	return j, created, err
}

// JoinJob returns a job for another program, and keeps it open if that program wants it.
func (st *Store) JoinJob(ctx context.Context, j Job, open bool) (Job, error) {
	if !open || j.Open {
		return j, nil
	}
	return st.ChangeJob(ctx, j, func(now *Job) { now.Open = true })
}

// CloseJob says that the results of a mass revocation are no longer used. [Store.StartJob] then
// begins another one for the same accounts.
func (st *Store) CloseJob(ctx context.Context, id string) (Job, error) {
	return st.ChangeJob(ctx, Job{ID: id}, func(now *Job) { now.Open = false })
}

// forgetJobs removes the oldest mass revocations that are done and that a later one with the same
// selection supersedes. all is in order of AskedAt.
func (st *Store) forgetJobs(ctx context.Context, all []Job) {
	later := make(map[[2]string]bool)
	superseded := 0
	for _, j := range slices.Backward(all) {
		selection := [2]string{j.Tenant, j.Integration}
		if later[selection] && j.Stage == StageDone && !j.IsOpen() {
			superseded++
			if superseded >= maxSuperseded {
				_ = registry.Delete(ctx, st.KV, j.key()) // tried again with the next job
			}
		}
		later[selection] = true
	}
}

// CurrentRevocations is like [Store.MassRevocations], but returns every one that any node had stored before the
// call. This node's copy may be behind, and then a missing record proves nothing. So CurrentRevocations
// first makes a write, after which the copy shows all earlier ones.
func (st *Store) CurrentRevocations(ctx context.Context) ([]Job, error) {
	err := registry.RetryConflicts(ctx, func() error {
		_, rev, err := st.KV.Get(keyJobsAsked)
		if err == nil || errors.Is(err, model.ErrNotFound) {
			_, err = st.KV.Put(ctx, keyJobsAsked, rev, []byte("{}"))
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return st.MassRevocations()
}

// MassRevocations returns the mass revocations, also those that are done, in the order in which they were asked for.
func (st *Store) MassRevocations() (all []Job, err error) {
	err = st.KV.Scan(prefixRevocation, func(key string, value []byte, _ uint64) error {
		j, err := decodeJob(key, value)
		all = append(all, j)
		return err
	})
	sortByAge(all)
	return all, err
}

func sortByAge(all []Job) {
	slices.SortStableFunc(all, func(a, b Job) int { return a.AskedAt.Compare(b.AskedAt) })
}

// MassRevocation returns a job by its id, or model.ErrNotFound.
func (st *Store) MassRevocation(id string) (Job, error) {
	j, _, err := st.job(prefixRevocation + id)
	return j, err
}

// ChangeJob changes the record of a job. fn may be called several times.
func (st *Store) ChangeJob(ctx context.Context, j Job, fn func(*Job)) (now Job, err error) {
	err = registry.RetryConflicts(ctx, func() error {
		var rev uint64
		if now, rev, err = st.job(j.key()); err != nil {
			return err
		}
		fn(&now)
		if now.key() != j.key() {
			return st.moveJob(ctx, now, j.key(), rev)
		}
		return st.putJob(ctx, now, rev)
	})
	if err == nil && j.Deletes() {
		st.cache.CatchUp(ctx, j.key())
	}
	return now, err
}

// moveJob stores a job under its new key, and then deletes the old record. If that fails, the job's last
// step is repeated.
func (st *Store) moveJob(ctx context.Context, j Job, from string, rev uint64) error {
	_, replaced, err := st.KV.Get(j.key())
	if err == nil || errors.Is(err, model.ErrNotFound) {
		err = st.putJob(ctx, j, replaced)
	}
	if err != nil {
		return err
	}
	return st.KV.Delete(ctx, from, rev)
}
