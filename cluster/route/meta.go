package route

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// MetaStore is this node's copy of the meta group. With rpc.KV it has the methods of
// registry.KV. Writes answer model.ErrNotLeader if another node leads the group.
type MetaStore interface {
	rpc.KV
	Get(key string) (value []byte, rev uint64, err error)
	Scan(prefix string, fn func(key string, value []byte, rev uint64) error) error
	ScanAfter(prefix, name string, fn func(key string, value []byte, rev uint64) error) error
	OnChange(fn func(keys []string))
	AwaitChanges() error
}

// MetaPeers writes to the meta group at other nodes: see rpc.Peers.
type MetaPeers interface {
	MetaAt(node string) rpc.KV
}

// MetaConfig configures a Meta.
type MetaConfig struct {
	Self  string // this node's name
	Store MetaStore
	Peers MetaPeers
	// Leader returns the node that leads the meta group, as far as this node knows, and
	// its term. The name is empty if it knows none. Leader must not block.
	Leader   func() (node string, term uint64)
	Isolated func() bool // see Config
	// Wait bounds writes whose context has no deadline. Default 30 s.
	Wait time.Duration
}

// Meta is the meta group as keys and values that any node can write. It has the methods
// of registry.KV. Reads use this node's copy. A write goes to the leader once. It
// returns when this node's copy shows it, or after lagMost if the copy lags.
type Meta struct {
	MetaStore
	peers  MetaPeers
	router *Router // its one shard is the group
}

// NewMeta returns a Meta.
func NewMeta(c MetaConfig) *Meta {
	r := New(Config{Self: c.Self, Shards: 1, Leader: func(int) (string, uint64) { return c.Leader() }, Isolated: c.Isolated, Wait: c.Wait})
	return &Meta{MetaStore: c.Store, peers: c.Peers, router: r}
}

// Counters returns the live counters.
func (m *Meta) Counters() *Counters { return m.router.Counters() }

// at returns the group as this node or another one writes it.
func (m *Meta) at(node string) rpc.KV {
	if node == m.router.cfg.Self {
		return m.MetaStore
	}
	return m.peers.MetaAt(node)
}

// Put writes a value if the key is at the expected revision and returns the new
// one; see registry.KV.
func (m *Meta) Put(ctx context.Context, key string, expect uint64, value []byte) (uint64, error) {
	return m.put(ctx, key, &request[uint64]{
		do: func(ctx context.Context, node string) (uint64, error) { return m.at(node).Put(ctx, key, expect, value) },
	})
}

// PutWithEvents writes a value and adds events, in one write; see registry.KV.
func (m *Meta) PutWithEvents(ctx context.Context, key string, expect uint64, value []byte, events []model.Event) (uint64, error) {
	return m.put(ctx, key, &request[uint64]{
		do: func(ctx context.Context, node string) (uint64, error) {
			return m.at(node).PutWithEvents(ctx, key, expect, value, events)
		},
	})
}

func (m *Meta) put(ctx context.Context, key string, q *request[uint64]) (uint64, error) {
	ctx, cancel := m.router.bounded(ctx)
	defer cancel()
	rev, err := change(ctx, m.router, q)
	if err == nil {
		m.await(ctx, key, func(have uint64) bool { return have >= rev })
	}
	return rev, err
}

// Emit adds events; see registry.KV.
func (m *Meta) Emit(ctx context.Context, events ...model.Event) error {
	ctx, cancel := m.router.bounded(ctx)
	defer cancel()
	_, err := change(ctx, m.router, &request[struct{}]{
		idempotent: true, // readers drop doubles
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, m.at(node).Emit(ctx, events...)
		},
	})
	return err
}

// Delete removes a key if it is at the expected revision; see registry.KV.
func (m *Meta) Delete(ctx context.Context, key string, expect uint64) error {
	ctx, cancel := m.router.bounded(ctx)
	defer cancel()
	_, err := change(ctx, m.router, &request[struct{}]{
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, m.at(node).Delete(ctx, key, expect)
		},
	})
	if err == nil {
		m.await(ctx, key, func(have uint64) bool { return have != expect })
	}
	return err
}

const (
	// lagMost bounds how long a write waits for this node's copy.
	lagMost = 2 * time.Second
	lagLook = time.Millisecond // between the first two looks; the pause doubles
)

// await waits until a key is at a wanted revision; 0 means that the key does not exist.
// If another node deleted the key meanwhile, await runs until lagMost.
func (m *Meta) await(ctx context.Context, key string, will func(have uint64) bool) {
	ctx, cancel := context.WithTimeout(ctx, lagMost)
	defer cancel()
	for pauses := retry.Doubling(lagLook, 32*lagLook); ; {
		_, have, err := m.Get(key)
		if err != nil && !errors.Is(err, model.ErrNotFound) {
			return
		}
		if will(have) || !retry.Sleep(ctx, pauses.NextBackOff()) {
			return
		}
	}
}
