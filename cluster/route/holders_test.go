package route_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func holding(most int) model.GrantQuery {
	return model.GrantQuery{ID: []byte("grant"), But: crm, AtMost: most}
}

func TestHoldersAreCountedByTheOwnersOfAllShards(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.n2.act, r.n2.holders = owns, []int{1, 0, 2, 4}
		for most, want := range map[int]int{1: 1, 5: 5, 100: 7} {
			if n, err := r.Holders(t.Context(), holding(most)); n != want || err != nil {
				t.Errorf("of at most %d: %d, %v", most, n, err)
			}
		}
	})
}

func TestOwnerIsAskedOnceForAllOfItsShards(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.n2.act = owns
		if _, err := r.Holders(t.Context(), holding(1)); err != nil || r.Counters().Forwarded.Load() != 1 {
			t.Errorf("%d requests: %v", r.Counters().Forwarded.Load(), err)
		}
	})
}

// askDuringARequest asks for a grant with holders and for one without, five times each, while a first request is
// under way. The read of a shard with the number failing fails.
func askDuringARequest(t *testing.T, r *rig, failing int64) {
	release := make(chan struct{})
	var reads atomic.Int64
	r.n2.holders = []int{1, 2, 4, 8}
	r.n2.act = func(context.Context, string) error {
		<-release
		if reads.Add(1) == failing {
			return model.ErrNotLeader
		}
		return nil
	}
	var callers sync.WaitGroup
	for i := range 11 {
		q, want := holding(100), 15
		if i%2 == 0 {
			q.ID, want = []byte("another"), 0
		}
		callers.Go(func() {
			if n, err := r.Holders(t.Context(), q); n != want || err != nil {
				t.Errorf("with a failure of read %d, query %d counts %d, want %d: %v", failing, i, n, want, err)
			}
		})
		synctest.Wait()
	}
	close(release)
	callers.Wait()
}

func TestConcurrentQueriesShareARequest(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		askDuringARequest(t, r, 0)
		if n := r.Counters().Forwarded.Load(); n != 2 {
			t.Errorf("%d requests, want 2", n)
		}
	})
}

// A failure cuts the answers short, as a node of version 1.4.0 does after the first.
func TestQueriesThatARequestLeftUnansweredAreAskedAgain(t *testing.T) {
	for failing := range int64(11 * 4) {
		inRig(t, func(t *testing.T, r *rig) { askDuringARequest(t, r, failing+1) })
	}
}

// The shard is moving, or the leader has a version that counts one shard at a time.
func TestShardThatWasLeftOutIsAskedByItself(t *testing.T) {
	for left := range int64(4) {
		inRig(t, func(t *testing.T, r *rig) {
			var asked atomic.Int64
			r.n2.holders = []int{1, 2, 4, 8}
			r.n2.act = func(context.Context, string) error {
				if asked.Add(1)-1 == left {
					return model.ErrNotLeader
				}
				return nil
			}
			if n, err := r.Holders(t.Context(), holding(100)); n != 15 || err != nil {
				t.Errorf("without shard %d at first: %d, %v", left, n, err)
			}
		})
	}
}

// TestCountFailsIfOneShardDoesNotAnswer, because that one may have a holder.
func TestCountFailsIfOneShardDoesNotAnswer(t *testing.T) {
	for name, fault := range map[string]error{
		"its owner fails": errors.New("disk"), "nobody owns it": model.ErrNotLeader, "there is no majority": model.ErrNoQuorum,
	} {
		t.Run(name, func(t *testing.T) {
			inRig(t, func(t *testing.T, r *rig) {
				var well atomic.Int64
				r.n2.act = func(context.Context, string) error {
					if well.Add(1) < 4 {
						return nil
					}
					return fault
				}
				ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
				defer cancel()
				if n, err := r.Holders(ctx, holding(1)); err == nil {
					t.Errorf("%d are counted", n)
				}
			})
		})
	}
}
