package route_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/cluster/route"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
)

// withoutLease is a replica that has no read lease, and in which the token of crm has expired.
type withoutLease struct{ route.Leased }

func (withoutLease) Token(context.Context, int, model.Ref, time.Duration) (model.Token, bool) {
	return model.Token{}, false
}

func (withoutLease) SeemsExpired(_ int, ref model.Ref, _ time.Duration) (string, bool) {
	return "crm", ref == crm
}

// followerOf returns a router of n1 whose replica is withoutLease.
func followerOf(r *rig, leader func(int) (string, uint64)) *route.Router {
	return route.New(route.Config{
		Self: "n1", Shards: 4, ShardOf: func(model.Ref) int { return 1 }, Local: r.n1, Peers: r.peers, Leader: leader,
		Leased:       withoutLease{},
		Replicas:     func(int) []string { return []string{"n2", "n3"} },
		LocalReplica: func(int) bool { return true },
	})
}

func ledByN2(int) (string, uint64) { return "n2", 5 }

func TestOnlyRequestsForExpiredTokensAreSentAsSuch(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.n2.become(owns)
		for _, ref := range []model.Ref{{Tenant: "acme", ID: "valid"}, crm} {
			_, err := followerOf(r, ledByN2).Token(t.Context(), ref, 0)
			if sentAsExpired := r.peers.afterRefresh.Swap(false); err != nil || sentAsExpired != (ref == crm) {
				t.Errorf("%v: sent as expired: %t, %v", ref, sentAsExpired, err)
			}
		}
	})
}

func TestAReplicaThatIsBehindStillAsksTheOthers(t *testing.T) {
	for name, c := range map[string]struct {
		fail  func(*rig)
		after time.Duration
	}{
		"the leader is down":   {func(r *rig) { r.down("n2", true) }, 0},
		"the leader is silent": {func(r *rig) { r.n2.act = hangs }, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			inRig(t, func(t *testing.T, r *rig) {
				c.fail(r)
				r.n3.copy = true
				begun := time.Now()
				token, err := followerOf(r, ledByN2).Token(t.Context(), crm, 0)
				if err != nil || !token.Replica || time.Since(begun) != c.after {
					t.Errorf("after %v: %+v, %v", time.Since(begun), token, err)
				}
			})
		})
	}
}

func TestTheLeaderCanAnswerWhileAReplicaIsSilent(t *testing.T) {
	for name, first := range map[string]error{"with a token": nil, "after it has lost a request": exchange.ErrLost} {
		t.Run(name, func(t *testing.T) {
			inRig(t, func(t *testing.T, r *rig) {
				r.n3.silent = true
				r.n2.act = func(context.Context, string) error {
					r.n2.become(owns)
					time.Sleep(1500 * time.Millisecond)
					return first
				}
				begun := time.Now()
				token, err := r.Token(t.Context(), crm, 0)
				if err != nil || token.Replica || time.Since(begun) > 2*time.Second {
					t.Errorf("after %v: %+v, %v", time.Since(begun), token, err)
				}
			})
		})
	}
}

func TestManyRequestsLookForALeaderLessOften(t *testing.T) {
	for callers, noticedWithin := range map[int]time.Duration{10: 20 * time.Millisecond, 5000: 500 * time.Millisecond} {
		inRig(t, func(t *testing.T, r *rig) {
			const election = 2 * time.Second
			var looks atomic.Int64
			elected := time.Now().Add(election)
			router := followerOf(r, func(int) (string, uint64) {
				looks.Add(1)
				if time.Now().Before(elected) {
					return "", 0
				}
				return "n2", 5
			})
			r.n2.become(owns)
			var all sync.WaitGroup
			for range callers {
				all.Go(func() {
					if _, err := router.Refresh(t.Context(), crm, nil); err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
			if late := time.Since(elected); late > noticedWithin || looks.Load() > 50_000 {
				t.Errorf("%d callers looked %d times, and the last noticed the leader after %v", callers, looks.Load(), late)
			}
		})
	}
}
