package member

import (
	"context"
	"errors"
	"slices"
	"strconv"

	"github.com/grantd/grantd/cluster/gossip"
	"github.com/grantd/grantd/cluster/route"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/feature"
)

// Gate returns the check for writes that a node of an earlier version could not read. The member's
// shards and its KV ask it themselves. Others need it only to refuse a request before they begin.
func (m *Member) Gate() feature.Gate { return m.gate }

// levels is feature.Gate.Nodes.
func (m *Member) levels() []feature.Node {
	if m.Alone() {
		return nil
	}
	if p := m.placement.Load(); p != nil {
		if _, arrived := p.View().Record(m.name); arrived {
			return p.Levels()
		}
	}
	return []feature.Node{{Name: m.name, Away: true}} // it does not know the cluster's members yet
}

// IsOlder reports whether a node runs a version that lacks features of this one.
func (m *Member) IsOlder(node string) bool {
	return slices.ContainsFunc(m.levels(), func(n feature.Node) bool { return n.Name == node && !n.Away && n.Level < feature.Current() })
}

// mayPatch implements consensus.Config.MayPatch.
func (m *Member) mayPatch() bool {
	return !m.cluster.AllowDowngrade && m.Gate().AllHave(feature.Patches)
}

// Downgraded returns the nodes that have gone back to a version with fewer features.
func (m *Member) Downgraded() []string {
	if p := m.placement.Load(); p != nil {
		return p.Downgraded()
	}
	return nil
}

// withLevel adds this version's level to a node's metadata, also in the form that release 0.3
// looks for.
func withLevel(meta gossip.Meta) gossip.Meta {
	meta.Level = strconv.Itoa(int(feature.Current()))
	meta.Wide, meta.Values, meta.Exchanges = "1", "1", "1"
	return meta
}

// levelOf returns the level of a node from its metadata. The first three releases gossip no level, and
// are recognised by the fields that they introduced. A node of release 0.2 counts as one of
// 0.1 until it has raised its mark, a few seconds after its start.
func levelOf(meta gossip.Meta) feature.Level {
	switch level, err := strconv.Atoi(meta.Level); {
	case err == nil:
		return feature.Level(level)
	case meta.Exchanges != "":
		return feature.Release0_3
	case meta.Mark != "":
		return feature.Release0_2
	}
	return feature.Release0_1
}

// gatedKV is the meta group behind the gate. The node that makes a write checks it, because the
// group's leader may run an earlier version.
type gatedKV struct {
	route.MetaStore
	gate feature.Gate
}

// Put implements registry.KV.
func (kv gatedKV) Put(ctx context.Context, key string, expect uint64, value []byte) (uint64, error) {
	if err := kv.check(key, value); err != nil {
		return 0, err
	}
	return kv.MetaStore.Put(ctx, key, expect, value)
}

// PutAndTell implements registry.KV.
func (kv gatedKV) PutAndTell(ctx context.Context, key string, expect uint64, value []byte, events []model.Event) (uint64, error) {
	if err := kv.check(key, value); err != nil {
		return 0, err
	}
	return kv.MetaStore.PutAndTell(ctx, key, expect, value, events)
}

func (kv gatedKV) check(key string, value []byte) error {
	before, _, err := kv.Get(key)
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return err
	}
	return kv.gate.Record(key, before, value)
}
