package actors_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

// overdueAccounts returns accounts whose tokens have expired while the node was stopped. The node is still stopped.
func (r *rig) overdueAccounts(n int) []model.Ref {
	refs := r.accounts("demo", n, 30*time.Minute)
	r.stop()
	time.Sleep(time.Hour)
	return refs
}

func TestOutcomesOfScheduledRefreshesAreWrittenTogether(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		const accounts = 60
		refs := r.overdueAccounts(accounts)
		var calls atomic.Int64
		var mu sync.Mutex
		moments := map[int64]bool{}
		r.faults.set(func(f *faults) {
			f.call = func(context.Context) *model.Failure { // each answer comes at another time
				time.Sleep(100*time.Millisecond + time.Duration(calls.Add(1))*100*time.Microsecond)
				return nil
			}
			f.commit = func(c model.Change, do func() (uint64, error)) (uint64, error) {
				rev, err := do()
				if !isClaim(c) {
					mu.Lock()
					moments[time.Now().UnixNano()] = true
					mu.Unlock()
				}
				return rev, err
			}
		})
		r.start()
		time.Sleep(time.Minute)
		for _, ref := range refs {
			if r.get(ref).Credential.Generation != 2 {
				t.Errorf("%s was not refreshed", ref)
			}
		}
		mu.Lock()
		defer mu.Unlock()
		if len(moments) > accounts/2 {
			t.Errorf("%d outcomes were written at %d different times", accounts, len(moments))
		}
		r.kept()
	})
}

// The caller joins a scheduled refresh, while the other scheduled refreshes of the shard wait for the provider.
func TestCallerDoesNotWaitForOtherRefreshes(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		refs := r.overdueAccounts(4 * shards)
		var calls atomic.Int64
		r.faults.set(func(f *faults) {
			f.call = func(context.Context) *model.Failure { // answers come on whole tenths of a second, one at a time
				time.Sleep(time.Until(time.Now().Add(time.Duration(calls.Add(1)+1) * time.Second / 10).Truncate(time.Second / 10)))
				return nil
			}
		})
		r.start()
		time.Sleep(50 * time.Millisecond)
		var callers sync.WaitGroup
		for _, ref := range refs {
			callers.Go(func() {
				if _, err := r.system.Token(t.Context(), ref, 0); err != nil {
					t.Error(err)
				}
				if late := time.Since(time.Now().Truncate(time.Second / 10)); late != 0 {
					t.Errorf("the caller of %s got its token %v after the provider's answer", ref, late)
				}
			})
		}
		callers.Wait()
		r.kept()
	})
}

func TestBacklogOfTheScheduleHasNoCallerRefused(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		refs := r.overdueAccounts(300)
		r.slowDisk(10 * time.Millisecond) // so the backlog lasts for six seconds
		r.start()
		var callers sync.WaitGroup
		for _, ref := range refs[:25] {
			time.Sleep(170 * time.Millisecond)
			callers.Go(func() {
				if _, err := r.system.Refresh(t.Context(), ref, nil); err != nil {
					t.Error(err)
				}
			})
		}
		callers.Wait()
		time.Sleep(time.Minute)
		r.kept()
	})
}

func TestShardWithFewRefreshesSchedulesThemFurtherApart(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		refs := r.accounts("demo", 50*shards, 10*time.Minute)
		time.Sleep(80 * time.Minute) // for the second refresh of each
		for _, ref := range refs {
			at := r.get(ref).Schedule.NextRefreshAt
			moments := schedule.Moments{Shard: int(shardOf(ref)), Step: schedule.MaxRefreshStep}
			if !moments.Before(at).Equal(at) {
				t.Errorf("%s is refreshed at %v, between two moments of its shard", ref, at)
			}
		}
		r.kept()
	})
}
