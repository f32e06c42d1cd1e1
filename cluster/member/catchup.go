package member

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
)

const (
	// catchUpWait bounds how long a caller waits for this node's copy of the registry.
	catchUpWait = time.Second
	catchUpTick = 20 * time.Millisecond
	// lagEvery is how often a node checks whether its copy is current.
	lagEvery = 30 * time.Second
	// recordLastCurrent is the local record with the time of the last successful check.
	recordLastCurrent = "registry_current"
)

// CatchUp returns when this node's copy of the meta group holds all that was committed before
// the call. Until then, a record may exist although the copy lacks it: the node may have just
// joined, or may have started while it is cut off.
func (m *Member) CatchUp(ctx context.Context) error {
	if m.Alone() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, catchUpWait)
	defer cancel()
	t := time.NewTicker(catchUpTick)
	defer t.Stop()
	index, known := uint64(0), false
	for {
		if !known {
			var err error
			index, _, err = m.commitIndex.Do(ctx, struct{}{})
			known = err == nil
		}
		if g := m.host.Group(consensus.MetaGroup); known && g != nil {
			if applied, _ := g.Progress(); applied >= index {
				return nil
			}
		}
		select {
		case <-t.C:
		case <-ctx.Done():
			return &model.Unavailable{Err: model.ErrNoQuorum, Reason: "this node's copy of the registry is behind", RetryAfter: time.Second}
		}
	}
}

// RegistryCatchesUp reports whether this node's disk was found to be old, and its copy of the
// meta group does not have everything yet that it had before.
func (m *Member) RegistryCatchesUp() bool {
	return slices.Contains(m.host.CatchingUp(), consensus.MetaGroup)
}

// committed returns the index up to which the meta group has committed. Its leader
// answers, after it has proved that it leads. That takes a round of raft, which concurrent callers share.
func (m *Member) committed(ctx context.Context, _ []struct{}) (index uint64, err error) {
	var groups []rpc.GroupStatus
	leader, _ := m.MetaLeader()
	switch leader {
	case "":
	case m.name:
		groups, err = status{m.placement.Load(), m.host}.Status(ctx, []uint16{consensus.MetaGroup})
	default:
		groups, err = m.peers.Status(ctx, leader, consensus.MetaGroup)
	}
	for _, g := range groups {
		if g.Group == consensus.MetaGroup && g.Leader == leader && g.Applied > 0 {
			m.trust.noteMajority()
			return g.Applied, nil
		}
	}
	return 0, cmp.Or(err, model.ErrNotLeader)
}

// followLag checks until the member closes whether its copy of the registry is current, and notes when it last was.
// awaitCache is that of [Member.Watch].
func (m *Member) followLag(ctx context.Context, awaitCache func(context.Context) error) {
	tick := time.NewTicker(lagEvery)
	defer tick.Stop()
	for warned := false; ; {
		began := m.trust.pulse()
		err := m.CatchUp(ctx)
		if err == nil {
			err = awaitCache(ctx)
		}
		switch {
		case ctx.Err() != nil:
			return
		case err == nil:
			m.trust.confirm(began)
			m.saveLastCurrent(began.at.wall.UTC().AppendFormat(nil, time.RFC3339Nano))
			warned = false
		case !warned && m.trust.hasExpired():
			warned = true
			m.log.Warn("this node accepts no API keys: it has not reached a majority of the cluster for too long, and cannot know which keys were deleted")
		}
		var retry <-chan time.Time
		if !m.trust.isConfirmed() {
			retry = time.After(catchUpTick)
		}
		select {
		case <-retry:
		case <-tick.C:
		case <-m.trust.resumed:
		case <-ctx.Done():
			return
		}
	}
}

// keepPulse lets a node without requests distinguish idleness from a freeze. It has its own goroutine, because the others wait
// for the disk or the network.
func (m *Member) keepPulse() {
	tick := time.NewTicker(pulseEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			m.trust.pulse()
		case <-m.done:
			return
		}
	}
}

// loadLastCurrent reads when an earlier process last found the registry current. It clears a time in the future, which
// would become valid when the clock reaches it.
func (m *Member) loadLastCurrent() error {
	value, err := m.db.Local().Load(recordLastCurrent)
	if err != nil {
		return err
	}
	if at, err := time.Parse(time.RFC3339Nano, string(value)); err == nil && !m.trust.restore(at) {
		m.saveLastCurrent(nil)
	}
	return nil
}

// saveLastCurrent also syncs the entries that were applied before, because the store has one write-ahead log.
func (m *Member) saveLastCurrent(value []byte) {
	if err := m.db.Local().Save(recordLastCurrent, value); err != nil {
		m.log.Warn("the time at which the registry was last current could not be saved", "err", err)
	}
}

// Current reports whether this node may check API keys against its copy of the registry. After a start or a freeze,
// the copy must first be found current, and the call waits a moment for that. If no leader answers for distrustFor,
// it is enough that the copy was current within ClusterConfig.TrustCopy.
func (m *Member) Current() bool { return m.Alone() || m.trust.trusts() }
