package consensus

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/cluster/raftlog"
	"github.com/grantd/grantd/internal/model"
)

// Host runs the groups of one node. All methods are safe for concurrent use.
type Host struct {
	cfg           Config
	lines         *raftlog.Lines
	spool         *spool
	leaderChanges *leaderChanges
	stop          chan struct{}
	done          sync.WaitGroup                      // the goroutines that stop terminates
	metaChanged   atomic.Pointer[func(keys [][]byte)] // see KV.OnChange
	ops           gate                                // openings and closings of single groups
	grown         []notifier                          // see Outbox.Grown
	opened        chan struct{}                       // capacity 1: a group was opened
	exports       chan struct{}                       // capacity exportsAtOnce: see snapshots.turn
	voting        voting
	purgeFailure  atomic.Pointer[purgeFailure] // nil: the last purge has succeeded
	leaseTimeouts atomic.Uint64                // see ReadLeaseTimeouts
	counts        chan struct{}                // capacity 1: see Group.recount

	// shards has the groups of accounts by number. It can be read without locking mu,
	// but is written under it.
	shards []atomic.Pointer[Group]

	mu     sync.RWMutex
	groups map[uint16]*Group // open
	ending map[uint16]*Group // being closed, or not closed in time
	busy   map[uint16]bool   // being opened or closed

	closing  sync.Once
	closeErr error
}

// openParallel bounds how many groups start at once. Each waits for a few syncs, which
// the store merges.
const openParallel = 16

// Open returns a Host. On a single node it starts the meta group and all shards before
// it returns. The node then becomes the leader of all of them within a few syncs, which
// [Host.Leadership] reports. In a cluster, Open starts no group: the caller decides
// which ones to open with [Host.OpenGroup].
func Open(cfg Config) (*Host, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	cfg = cfg.withDefaults()
	spool, err := openSpool(cfg.FS, cfg.SpoolDir)
	if err != nil {
		return nil, fmt.Errorf("consensus: %w", err)
	}
	h := &Host{
		cfg: cfg, lines: raftlog.NewLines(cfg.Logger), spool: spool, leaderChanges: newLeaderChanges(), stop: make(chan struct{}), grown: make([]notifier, cfg.Shards+1),
		opened: make(chan struct{}, 1), exports: make(chan struct{}, exportsAtOnce), counts: make(chan struct{}, 1),
		groups: make(map[uint16]*Group), ending: make(map[uint16]*Group), busy: make(map[uint16]bool),
		shards: make([]atomic.Pointer[Group], cfg.Shards),
	}
	h.done.Go(func() { h.leaderChanges.run(h.stop) })
	h.done.Go(h.trimLogs)
	if cfg.Transport != nil {
		h.done.Go(h.checkReplicas)
		return h, nil
	}
	if err := h.openAll(Start{Voters: []string{cfg.Node}}); err != nil {
		ctx, cancel := context.WithTimeout(context.Background(), openCleanup)
		defer cancel()
		return nil, errors.Join(err, h.Close(ctx))
	}
	return h, nil
}

// openCleanup bounds how long a failed Open waits for the groups that it had started.
const openCleanup = 10 * time.Second

// newBoot returns a random number that marks the entries of one opening of a group.
func newBoot() uint64 {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails
	return binary.BigEndian.Uint64(b[:])
}

// openAll opens the meta group, then all shards.
func (h *Host) openAll(s Start) error {
	if _, err := h.OpenGroup(MetaGroup, s); err != nil {
		return err
	}
	var all errgroup.Group
	all.SetLimit(openParallel)
	for shard := range h.cfg.Shards {
		all.Go(func() error {
			_, err := h.OpenGroup(uint16(shard), s)
			return err
		})
	}
	return all.Wait()
}

// Group returns a group, or nil if it is not open on this node.
func (h *Host) Group(id uint16) *Group {
	if int(id) < len(h.shards) {
		return h.shards[id].Load()
	}
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.groups[id]
}

// open returns a group, or model.ErrNotLeader if it is not open.
func (h *Host) open(id uint16) (*Group, error) {
	g := h.Group(id)
	if g == nil {
		return nil, fmt.Errorf("%w: group %d is not open on this node", model.ErrNotLeader, id)
	}
	return g, nil
}

// Groups returns the open groups in order of their numbers.
func (h *Host) Groups() []*Group {
	h.mu.RLock()
	defer h.mu.RUnlock()
	all := slices.Collect(maps.Values(h.groups))
	slices.SortFunc(all, func(a, b *Group) int { return int(a.id) - int(b.id) })
	return all
}

// Resident returns the groups of which the store has a log or a state, open or not, in
// order. A replica that waits to be added has neither.
func (h *Host) Resident() ([]uint16, error) {
	ids, err := h.cfg.DB.Groups()
	if err != nil {
		return nil, fmt.Errorf("consensus: %w", err)
	}
	return ids, nil
}

// Known reports whether this node has run a group before. Then it has a state of the
// group, or the promises of a destroyed replica.
func (h *Host) Known(id uint16) (bool, error) { return h.cfg.DB.Group(id).Known() }

// Shards returns the number of groups that hold accounts: 0 to Shards()-1.
func (h *Host) Shards() int { return h.cfg.Shards }

// Leadership returns the channel on which this node's gains and losses of leadership
// are reported, for one reader. At a gain, the state on this node is complete. If the
// reader is slow, only the newest change of each group is kept, so Leading can follow
// Leading with a higher term: the lower one is over. [Group.IsLeader] shows a loss
// before it is reported here. Close closes the channel.
func (h *Host) Leadership() <-chan LeaderChange { return h.leaderChanges.out }

// LeadershipGains returns how often this node has become the leader of a group.
func (h *Host) LeadershipGains() uint64 { return h.leaderChanges.gains.Load() }
