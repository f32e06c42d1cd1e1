package node

import (
	"context"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/internal/model"
)

// leasedReads implements route.Leased with this node's replicas and their read leases.
type leasedReads struct{ core *Core }

func (l leasedReads) record(shard int, ref model.Ref) (rec *model.Account, ok bool) {
	var err error
	current := l.core.Member.ReadLeased(uint16(shard), ref, func() { rec, _, err = l.core.host.Store(uint16(shard)).LoadCached(ref) })
	return rec, current && err == nil
}

// Token implements route.Leased.
func (l leasedReads) Token(ctx context.Context, shard int, ref model.Ref, minTTL time.Duration) (model.Token, bool) {
	rec, ok := l.record(shard, ref)
	if !ok {
		return model.Token{}, false
	}
	return l.core.Actors.TokenFrom(ctx, rec, minTTL)
}

// SeemsExpired implements route.Leased.
func (l leasedReads) SeemsExpired(shard int, ref model.Ref, minTTL time.Duration) (integration string, expired bool) {
	rec, _, err := l.core.host.Store(uint16(shard)).LoadCached(ref)
	if err != nil {
		return "", false
	}
	return rec.Integration, rec.State == model.StateActive && !l.core.Actors.CanServe(rec, minTTL, l.core.Member.Now())
}

// Account implements route.Leased.
func (l leasedReads) Account(shard int, ref model.Ref) (model.AccountView, bool) {
	rec, ok := l.record(shard, ref)
	if !ok || actors.NeedsLeader(rec) {
		return model.AccountView{}, false
	}
	return model.AccountView{Account: rec.Clone()}, true
}

// ShardAccounts implements route.Leased.
func (l leasedReads) ShardAccounts(ctx context.Context, shard int, q model.Query) (page model.Page, ok bool) {
	var err error
	if !l.core.Member.ReadLeased(uint16(shard), model.Ref{}, func() { page, err = l.core.Actors.ShardAccounts(ctx, shard, q) }) || err != nil {
		return page, false
	}
	for i := range page.Accounts {
		if actors.NeedsLeader(&page.Accounts[i].Account) {
			return page, false
		}
	}
	return page, true
}
