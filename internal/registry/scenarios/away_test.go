package scenarios

import (
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/storage/storagetest"
	"github.com/grantd/grantd/wire"
)

// awayRig is a cluster in which n3 goes away, and two API keys that n3 has accepted before.
type awayRig struct {
	*nodetest.Cluster
	kept, leaked wire.CreatedKey
	ahead        atomic.Int64 // of n3's wall clock
}

func withAwayNode(t *testing.T, test func(*awayRig)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r := &awayRig{Cluster: nodetest.Start(t, nodetest.Options{})}
		for _, k := range []*wire.CreatedKey{&r.kept, &r.leaked} {
			var err error
			*k, err = r.Admin.CreateKey(t.Context(), wire.NewKey{Tenant: wire.All, Permissions: []string{wire.PermAccountsRead}})
			r.Must(err)
			r.want(*k, http.StatusOK, "before n3 goes away")
		}
		test(r)
	})
}

func (r *awayRig) status(k wire.CreatedKey) int {
	return r.Call("n3", k.Secret, "GET /v1/integrations", "").Code
}

func (r *awayRig) want(k wire.CreatedKey, status int, when string) {
	r.T.Helper()
	if got := r.status(k); got != status {
		r.T.Errorf("%s: status %d, want %d", when, got, status)
	}
}

// start starts n3 with its wall clock ahead of the others.
func (r *awayRig) start(ahead time.Duration) {
	r.ahead.Store(int64(ahead))
	config := r.Config("n3", false)
	config.Cluster.WallClock = func() time.Time { return time.Now().Add(time.Duration(r.ahead.Load())) }
	r.Must(r.Open(nodetest.Within(r.T, time.Minute), config))
}

func (r *awayRig) deleteLeaked() {
	r.Await(time.Minute, "the key to be deleted", func() bool { return r.Admin.DeleteKey(r.T.Context(), r.leaked.ID) == nil })
}

// wantLeakedRefused asks until n3 has caught up.
func (r *awayRig) wantLeakedRefused() {
	r.Await(10*time.Second, "n3 to catch up", func() bool {
		status := r.status(r.leaked)
		if status == http.StatusOK {
			r.T.Fatal("the deleted key is accepted")
		}
		return status == http.StatusUnauthorized
	})
	r.want(r.kept, http.StatusOK, "after catching up")
}

func TestRestartedNodeNeverAcceptsADeletedKey(t *testing.T) {
	withAwayNode(t, func(r *awayRig) {
		r.Stop("n3")
		r.deleteLeaked()
		time.Sleep(30 * time.Second)
		r.start(0)
		r.wantLeakedRefused()
	})
}

// Raft pauses for up to ten seconds between attempts to reach a node, and a snapshot or a slow disk takes longer.
func TestNodeThatCatchesUpSlowlyNeverAcceptsADeletedKey(t *testing.T) {
	withAwayNode(t, func(r *awayRig) {
		r.Stop("n3")
		r.deleteLeaked()
		time.Sleep(25 * time.Second)
		disk := r.CopyDisk("n3")
		r.PutBack("n3", disk)
		r.start(0)
		stalledUntil := time.Now().Add(15 * time.Second)
		disk.BeforeWrite(func(storagetest.Write) error {
			time.Sleep(time.Until(stalledUntil))
			return nil
		})
		for time.Until(stalledUntil) > time.Second {
			if r.status(r.leaked) == http.StatusOK {
				r.T.Fatal("the deleted key is accepted")
			}
			time.Sleep(500 * time.Millisecond)
		}
		r.wantLeakedRefused()
	})
}

func TestResumedNodeNeverAcceptsADeletedKey(t *testing.T) {
	withAwayNode(t, func(r *awayRig) {
		r.Stop("n3")
		r.start(0)
		r.Settle()
		r.ahead.Add(int64(time.Minute))
		r.want(r.kept, http.StatusOK, "after a step of the clock in a healthy cluster")

		r.Cut("n3", "")
		r.deleteLeaked()
		r.ahead.Add(int64(time.Minute)) // This is all that a suspended machine notices.
		r.want(r.leaked, http.StatusServiceUnavailable, "after the suspension")
		r.Heal("n3", "")
		r.wantLeakedRefused()
	})
}

func TestRestartWithoutAMajorityDoesNotRenewTheHour(t *testing.T) {
	withAwayNode(t, func(r *awayRig) {
		for _, name := range r.Names() {
			r.Kill(name)
		}
		r.Start() // This waits until the killed processes are gone.
		for _, c := range []struct {
			clock  string
			ahead  time.Duration
			status int
		}{
			{"right", 0, http.StatusOK},
			{"50 minutes ahead", 50 * time.Minute, http.StatusOK},
			{"an hour ahead", time.Hour, http.StatusServiceUnavailable},
			{"before the stored time", -time.Hour, http.StatusServiceUnavailable},
			{"right again", 0, http.StatusServiceUnavailable},
		} {
			r.start(c.ahead)
			r.want(r.kept, http.StatusServiceUnavailable, "at the start, with the clock "+c.clock)
			if code := r.Call("n3", "", "GET /livez", "").Code; code != http.StatusOK {
				r.T.Errorf("/livez answers %d", code)
			}
			time.Sleep(10 * time.Second)
			r.want(r.kept, c.status, "after ten seconds, with the clock "+c.clock)
			r.Stop("n3")
		}
		r.Start("n1", "n2", "n3")
		r.Settle()
		r.want(r.kept, http.StatusOK, "with a majority")
	})
}
