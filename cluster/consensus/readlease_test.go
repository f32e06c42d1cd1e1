package consensus

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage"
)

var leasedRef = model.Ref{Tenant: "acme", ID: "crm"}

// leaseRig is a shard of three nodes with one account, which all of them have applied.
type leaseRig struct {
	*cluster
	lead, holder, third *Group
}

func withLeaseRig(t *testing.T, fn func(t *testing.T, r *leaseRig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, fast, "n1", "n2", "n3")
		c.net.setDelay(time.Millisecond)
		c.startAll()
		defer c.stopAll()
		r := &leaseRig{cluster: c, lead: c.leader(0, "")}
		others := c.others(r.lead)
		r.holder, r.third = c.group(others[0], 0), c.group(others[1], 0)
		r.write(r.lead)
		time.Sleep(2 * time.Second)
		fn(t, r)
	})
}

// write gives the account its next generation, and returns how long that took.
func (r *leaseRig) write(leader *Group) time.Duration {
	r.t.Helper()
	change := model.Change{Ref: leasedRef, After: model.Account{Ref: leasedRef, Kind: model.KindOAuth2, State: model.StateActive, Credential: model.SealedCredential{Generation: 1}}}
	if before, rev, err := leader.state.Account(leasedRef); err == nil {
		change.Before, change.Expect, change.After.Credential.Generation = &before, rev, before.Credential.Generation+1
	}
	batch, err := storage.Encode(change)
	began := time.Now()
	if err == nil {
		_, err = leader.Propose(r.t.Context(), batch)
	}
	if err != nil {
		r.t.Fatal(err)
	}
	return time.Since(began)
}

func (r *leaseRig) renew(holder *Group) bool {
	request := holder.RequestReadLease()
	l, ok := r.lead.GrantReadLease(holder.node, func() bool { return true })
	if ok {
		request.Accept(l)
	}
	return ok
}

func (r *leaseRig) lease() {
	r.t.Helper()
	if !r.renew(r.holder) || !readsLocally(r.holder, leasedRef) {
		r.t.Fatal("a follower that has all entries cannot read under a lease")
	}
}

func readsLocally(g *Group, ref model.Ref) bool { return g.ReadLeased(ref, func() {}) }

// loseEntries keeps entries from reaching the holder, which still gets heartbeats.
func (r *leaseRig) loseEntries() {
	r.net.lose(func(_, to string, command any) bool { return to == r.holder.node && !isBeat(command) })
}

func TestWriteEndsLeasedReadsOfItsAccountOnly(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		other := model.Ref{Tenant: "acme", ID: "mail"}
		for r.holder.writes.slot(storage.AccountHash(other)) == r.holder.writes.slot(storage.AccountHash(leasedRef)) {
			other.ID += "x"
		}
		r.lease()
		if took := r.write(r.lead); took > 20*time.Millisecond {
			t.Errorf("a write beside a healthy holder took %v", took)
		}
		if readsLocally(r.holder, leasedRef) || readsLocally(r.holder, model.Ref{}) || !readsLocally(r.holder, other) {
			t.Error("after a write, the holder must forward reads of that account and lists, and nothing else")
		}
		time.Sleep(2 * time.Second)
		if readsLocally(r.holder, other) {
			t.Error("the lease has not expired")
		}
		r.lease()
	})
}

func TestWriteWaitsOnceForAHolderThatIsCutOff(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		r.lease()
		r.cut(r.holder.node, true)
		if took := r.write(r.lead); readsLocally(r.holder, leasedRef) || took > fast.Heartbeat {
			t.Errorf("the write took %v; the holder still reads: %v", took, readsLocally(r.holder, leasedRef))
		}
		if took := r.write(r.lead); took > 20*time.Millisecond {
			t.Errorf("the next write took %v", took)
		}
		if n := r.nodes[r.lead.node].host.ReadLeaseTimeouts(); n != 1 {
			t.Errorf("%d time-outs were counted", n)
		}
	})
}

func TestHolderThatRenewsWithoutStoringLosesItsLease(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		r.lease()
		r.loseEntries()
		renewed := make(chan struct{})
		go func() {
			defer close(renewed)
			for range 100 {
				time.Sleep(10 * time.Millisecond)
				r.renew(r.holder)
			}
		}()
		if took := r.write(r.lead); readsLocally(r.holder, leasedRef) || took > slowHolder+fast.Heartbeat+10*time.Millisecond {
			t.Errorf("the write took %v; the holder still reads: %v", took, readsLocally(r.holder, leasedRef))
		}
		<-renewed
		if r.renew(r.holder) {
			t.Error("a follower that lacks an applied entry got a lease")
		}
	})
}

// TestPauseOfASlowHolderGrowsWhileItStaysSlow keeps a write waiting at several times after the last pause.
func TestPauseOfASlowHolderGrowsWhileItStaysSlow(t *testing.T) {
	f := follower{slowUntil: time.Now().Add(-time.Hour)}
	for i, c := range []struct{ after, want time.Duration }{
		{time.Hour, minSlowPause},
		{-100 * time.Millisecond, minSlowPause}, // the same write
		{0, time.Second},
		{time.Second, 2 * time.Second},
		{time.Second, 4 * time.Second},
		{time.Second, maxSlowPause},
		{time.Second, maxSlowPause},
		{maxSlowPause, minSlowPause},
	} {
		now := f.slowUntil.Add(c.after)
		if f.pause(now); f.slowUntil.Sub(now) != c.want {
			t.Errorf("pause %d lasts %v, want %v", i, f.slowUntil.Sub(now), c.want)
		}
	}
}

// TestAnswersOfACloneDoNotCountForTheHolder: another process has taken the holder's name.
func TestAnswersOfACloneDoNotCountForTheHolder(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		granted := time.Now()
		l, ok := r.lead.GrantReadLease(r.holder.node, func() bool { return time.Now().Equal(granted) })
		time.Sleep(time.Millisecond)
		if !ok || r.renew(r.holder) {
			t.Fatalf("the first process got a lease: %v; the second must get none while that lasts", ok)
		}
		if r.write(r.lead); time.Since(granted) < l.Duration {
			t.Errorf("the write was acknowledged %v into a lease of %v", time.Since(granted), l.Duration)
		}
	})
}

func TestLeaseForEntriesThatTheReplicaLacksIsIgnored(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		request := r.holder.RequestReadLease()
		l, ok := r.lead.GrantReadLease(r.holder.node, func() bool { return true })
		l.Stored++
		if request.Accept(l); !ok || readsLocally(r.holder, leasedRef) {
			t.Errorf("granted: %v; the replica must not read", ok)
		}
	})
}

func TestNewLeaderWaitsForTheLeasesOfItsPredecessor(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		r.lease()
		r.cut(r.holder.node, true)
		// Transfer would itself wait for the holder, because it commits an entry first.
		r.lead.raft.LeadershipTransferToServer(raft.ServerID(r.third.node), raft.ServerAddress(r.third.node))
		for began := time.Now(); r.third.pending.leading() == 0; time.Sleep(time.Millisecond) {
			if time.Since(began) > fast.Heartbeat+50*time.Millisecond {
				t.Fatal("the new leader is still waiting")
			}
		}
		if readsLocally(r.holder, leasedRef) {
			t.Error("the new leader acts while a lease of its predecessor lasts")
		}
	})
}

func TestVoterIsRemovedOnlyWhenItsLeaseHasExpired(t *testing.T) {
	withLeaseRig(t, func(t *testing.T, r *leaseRig) {
		r.lease()
		members, err := r.lead.Members()
		if err != nil {
			t.Fatal(err)
		}
		removed := make(chan error, 1)
		go func() { removed <- r.lead.Remove(t.Context(), r.holder.node, members.Index) }()
		for slices.Contains(r.lead.Voters(), r.holder.node) && len(removed) == 0 {
			time.Sleep(time.Millisecond)
			r.renew(r.holder)
		}
		if readsLocally(r.holder, leasedRef) {
			t.Error("the removal is in the log while the lease lasts")
		}
		if err := <-removed; err != nil {
			t.Error(err)
		}
	})
}

func TestWhichLeaderNeedNotBeWaitedFor(t *testing.T) {
	call := func(leader string, term uint64) any {
		return &raft.AppendEntriesRequest{RPCHeader: header(leader), Term: term}
	}
	for name, tc := range map[string]struct {
		calls []any
		want  string
	}{
		"the leader has fallen silent":            {[]any{call("n2", 4)}, "n2"},
		"the leader asked this node to take over": {[]any{call("n2", 4), &raft.TimeoutNowRequest{}, call("n2", 4)}, ""},
		"another node has led since":              {[]any{call("n2", 3)}, ""},
		"no leader has called":                    {nil, ""},
	} {
		s := &succession{term: 4}
		for _, c := range tc.calls {
			if err := s.take(c); err != nil {
				t.Fatal(err)
			}
		}
		s.applied(6)
		if got := s.expiredLeader(); got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

func TestReopenedReplicaDoesNotVoteAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &succession{span: fast.Heartbeat, reopened: time.Now()}
		if s.take(&raft.RequestVoteRequest{}) == nil || s.take(&raft.RequestVoteRequest{LeadershipTransfer: true}) != nil {
			t.Error("at first, it may vote only in a transfer")
		}
		time.Sleep(fast.Heartbeat)
		if err := s.take(&raft.RequestVoteRequest{}); err != nil {
			t.Error(err)
		}
	})
}
