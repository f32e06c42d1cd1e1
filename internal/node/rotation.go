package node

import (
	"context"
	"errors"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/cluster/member"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/envelope/rotation"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/keysets"
	"github.com/grantd/grantd/wire"
)

// startRotation starts this node's part in replacing the keys of tenants. It works until ctx
// is cancelled.
func (core *Core) startRotation(ctx context.Context, c CoreConfig) {
	store := sealedStore{core, keysets.NewUses(core.Member.KV())}
	core.Rotation = rotation.New(rotation.Config{
		Sealer: core.Sealer, Keysets: core.keysets(), Store: store, Cluster: sealedCluster{core}, Policy: c.Rotation, Logger: c.Logger,
	})
	core.Member.KV().OnChange(func(keys []string) {
		if keys == nil {
			core.Rotation.KeysetChanged("")
			core.Rotation.Wake()
		}
		for _, key := range keys {
			if tenant, asked, ok := keysets.ParseChange(key); asked {
				core.Rotation.Wake()
			} else if ok {
				core.Rotation.KeysetChanged(tenant)
			}
		}
	})
	core.Sealer.ForgetAll() // a keyset may have changed before
	core.background.Go(func() { core.Rotation.Run(ctx) })
}

// sealedStore implements rotation.Store.
type sealedStore struct {
	core *Core
	uses *keysets.Uses
}

// Sealed implements rotation.Store.
func (s sealedStore) Sealed(q rotation.Query, fn func(key uint32, leads bool) error) (led []uint16, err error) {
	for _, g := range s.core.host.Groups() {
		_, leads := g.IsLeader()
		if leads {
			led = append(led, g.State().ID())
		}
		found := func(key uint32) error { return fn(key, leads) }
		switch {
		case g.State().ID() != consensus.MetaGroup:
			err = g.State().Sealed(q.Tenant, withKeyID(found))
		case q.Tenant != "":
			err = s.uses.Each(q.Keys, found)
		default:
			err = g.State().Scan(nil, nil, func(_, record []byte, _ uint64) (bool, error) {
				return true, rotation.SealedIn(record, withKeyID(found))
			})
		}
		if err != nil {
			return nil, err
		}
	}
	// Answers of providers that are not committed yet.
	return led, s.core.db.Journal().Each(func(_ string, entry []byte) (bool, error) {
		return true, rotation.SealedIn(entry, withKeyID(func(key uint32) error { return fn(key, true) }))
	})
}

// withKeyID returns a function that calls fn with the id of a sealed value's key.
func withKeyID(fn func(key uint32) error) func(model.Sealed) error {
	return func(v model.Sealed) error {
		key, _ := v.Key()
		return fn(key)
	}
}

// Reseal implements rotation.Store. The answers in the journal are left: their accounts take
// them soon.
func (s sealedStore) Reseal(ctx context.Context, present map[string]uint32, pace rotation.Pace) (left int, err error) {
	left, err = s.core.Actors.Reseal(ctx, present, pace)
	if !s.core.Member.LeadsMeta() {
		return left, err
	}
	links, failed := s.core.Connect.Reseal(ctx, present, pace)
	left, err = left+links, errors.Join(err, failed)
	if _, wanted := present[model.SystemTenant]; wanted {
		installs, failed := s.core.installStore.Reseal(ctx, present, pace)
		left, err = left+installs, errors.Join(err, failed)
		entries, failed := s.core.Registry.Reseal(ctx, pace)
		left, err = left+entries, errors.Join(err, failed)
	}
	return left, err
}

// sealedCluster implements rotation.Cluster.
type sealedCluster struct{ core *Core }

// Nodes implements rotation.Cluster.
func (s sealedCluster) Nodes() []string { return s.core.Member.Registered() }

// Groups implements rotation.Cluster.
func (s sealedCluster) Groups() int { return s.core.host.Shards() + 1 }

// Leads implements rotation.Cluster.
func (s sealedCluster) Leads() bool { return s.core.Member.LeadsMeta() }

// Count implements rotation.Cluster.
func (s sealedCluster) Count(ctx context.Context, node string, q rotation.Query) (rotation.Counts, error) {
	return s.core.sealedCounts().At(ctx, node, 0, q)
}

func (core *Core) sealedCounts() member.Question[rotation.Query, rotation.Counts] {
	return member.Question[rotation.Query, rotation.Counts]{Member: core.Member, About: rpc.Sealed, Own: func(ctx context.Context, _ uint16, q rotation.Query) (rotation.Counts, error) {
		return core.Rotation.Count(ctx, q)
	}}
}

// sealKeys returns a page of the keys of tenants.
func (n *Node) sealKeys(ctx context.Context, tenant, after string, limit int) (l wire.SealKeyList, err error) {
	keys, next, away, err := n.core.Rotation.Status(ctx, tenant, after, limit)
	l.NextCursor, l.Away = next, away
	for _, k := range keys {
		l.Keys = append(l.Keys, wire.SealKey{
			Tenant: k.Tenant, ID: k.ID, State: string(k.State), MadeAt: wire.At(k.MadeAt), Values: k.Values, KeptUntil: wire.At(k.HeldUntil),
		})
	}
	return l, err
}

// rotateSealKeys gives a tenant, or all, new keys.
func (n *Node) rotateSealKeys(ctx context.Context, tenant string) error {
	if tenant == wire.All {
		tenant = ""
	}
	err := n.core.Rotation.Rotate(ctx, tenant)
	if err == nil && (tenant == "" || tenant == model.SystemTenant) {
		err = n.core.Registry.Signing.ReplaceSigningKey(ctx)
	}
	if errors.Is(err, envelope.ErrTooManyKeys) {
		return &model.Unavailable{Err: model.ErrInvalid, Reason: "the tenant has too many old keys that are still in use; see grantd seal status"}
	}
	return err
}
