package node

import (
	"context"

	"github.com/grantd/grantd/cluster/feature"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/connect/exchange"
	"github.com/grantd/grantd/internal/model"
)

// startExchanges lets applications hand over codes and tokens, and sweeps their records until ctx ends.
func (core *Core) startExchanges(ctx context.Context) {
	core.ledger = &exchange.Ledger{KV: linkKV{core.Member.KV(), core.host.KV()}, Node: core.name, Boot: core.boot, Logger: core.log}
	core.exchanger = exchange.NewLeader(exchange.Config{
		Ledger: core.ledger, Integrations: core.Registry.Integrations, Actors: core.Actors, Accounts: connectAccounts{core}, Provider: core.grants,
		Profiles: core.Registry.Profiles, Endings: core.Registry.Jobs, CheckImport: core.checkImport, Quiet: core.Quiet, Logger: core.log,
		Reinstall: core.Connect.Reinstall, AwaitTurn: core.Connect.AwaitTurn,
	})
	core.background.Go(func() { core.ledger.Sweep(ctx, core.Member.LeadsMeta) })
}

// CheckGrant implements exchange.Accounts.
func (c connectAccounts) CheckGrant(ctx context.Context, ref model.Ref) (model.NoticeResult, error) {
	return c.core.Accounts().CheckGrant(ctx, ref)
}

// DisconnectForTransfer implements connect.Accounts.
func (c connectAccounts) DisconnectForTransfer(ctx context.Context, ref model.Ref, generation uint64) (model.AccountView, error) {
	return c.core.Accounts().DisconnectForTransfer(ctx, ref, generation)
}

// Exchange has the leader of the account's shard carry out an exchange that is checked.
func (core *Core) Exchange(ctx context.Context, e model.Exchange) (model.Exchanged, error) {
	if r := core.router.Load(); r != nil {
		return r.Exchange(ctx, e)
	}
	return core.exchanger.Exchange(ctx, e)
}

func (core *Core) hasNodeBefore13() bool { return !core.Member.Gate().AllHave(feature.Release1_3) }

func (core *Core) exchangerAt(node string) rpc.Exchanger {
	if node == core.name {
		return core.exchanger
	}
	return core.Member.Peers().ExchangerAt(node)
}
