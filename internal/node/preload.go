package node

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/cache"
	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/storage"
)

// A load balancer gives a node its full share of the requests as soon as it is ready. Refreshes would need an hour
// to fill its caches, and a follower opens no keysets for them. So the node fills its caches once, in the background.

const (
	// preloadStep is how many accounts or keysets are loaded between two pauses.
	preloadStep = 64
	// preloadPercent is how much of the budget the preload may fill. It must not evict what callers have read.
	preloadPercent = 95
)

func (core *Core) startPreload(ctx context.Context) {
	core.isPreloading.Store(true)
	core.background.Go(func() {
		defer core.isPreloading.Store(false)
		for core.Member.RegistryCatchesUp() { // No keyset can be loaded before.
			if !retry.Sleep(ctx, time.Second) {
				return
			}
		}
		if err := core.preload(ctx); err != nil {
			core.log.Debug("the caches were not preloaded; reads will fill them", "err", err)
		}
	})
}

func (core *Core) preload(ctx context.Context) error {
	if err := core.preloadKeysets(ctx); err != nil {
		return err
	}
	for shard := range uint16(core.host.Shards()) { // Their raft groups may not be open yet.
		if err := core.preloadShard(ctx, core.db.Group(shard)); err != nil {
			return err
		}
	}
	return nil
}

// preloadKeysets opens as many keysets as their share of the budget holds. They come first, because a keyset saves
// as much work as an account, in a small part of the memory.
func (core *Core) preloadKeysets(ctx context.Context) error {
	room := int(core.Caches.Share(cache.Keysets).Limit() / envelope.OpenKeysetBytes)
	var last string
	for ; ctx.Err() == nil && room > 0; room -= preloadStep {
		begun := time.Now()
		tenants, err := core.keysets().Tenants(last, min(room, preloadStep))
		if err != nil || len(tenants) == 0 {
			return err
		}
		for _, last = range tenants {
			if err := core.Sealer.Preload(ctx, last); err != nil && !wasDeleted(err) {
				return err
			}
		}
		retry.Sleep(ctx, time.Since(begun))
	}
	return ctx.Err()
}

// preloadShard loads accounts and their tenants' keysets while the budget has room. It pauses for half of the time.
func (core *Core) preloadShard(ctx context.Context, shard *storage.Group) error {
	var last model.Ref
	for ctx.Err() == nil && core.Caches.Used() < core.Caches.Limit()/100*preloadPercent {
		begun := time.Now()
		refs, err := shard.AccountRefs(last, preloadStep)
		if err != nil || len(refs) == 0 {
			return err
		}
		for _, last = range refs {
			if err := core.preloadAccount(ctx, shard, last); err != nil {
				return err
			}
		}
		retry.Sleep(ctx, time.Since(begun))
	}
	return ctx.Err()
}

func (core *Core) preloadAccount(ctx context.Context, shard *storage.Group, ref model.Ref) error {
	_, _, err := shard.CachedAccount(ref)
	if err == nil {
		err = core.Sealer.Preload(ctx, ref.Tenant)
	}
	if wasDeleted(err) {
		return nil
	}
	return err
}

func wasDeleted(err error) bool {
	return errors.Is(err, model.ErrNotFound) || errors.Is(err, model.ErrSealed)
}
