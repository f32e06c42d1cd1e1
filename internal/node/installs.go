package node

import (
	"context"

	"github.com/grantd/grantd/internal/connect/install"
	"github.com/grantd/grantd/internal/web/httpapi"
)

func (core *Core) newInstallStore() *install.Store {
	return install.NewStore(install.StoreConfig{
		KV: linkKV{core.Member.WriteThrough(), core.host.KV()}, Sealer: core.Sealer,
		Integrations: core.Registry.Integrations, Revocations: core.Registry.Jobs.Revocations,
	})
}

// startInstalls lets installs start at providers. While this node leads the meta group, it sweeps them, until ctx ends.
func (core *Core) startInstalls(ctx context.Context, c CoreConfig) {
	core.installReceiver = install.NewReceiver(install.Config{
		Store: core.installStore, Provider: core.grants, Links: core.Connect, Profiles: core.Registry.Profiles,
		ClientSecrets: core.Registry.Integrations.AcceptedClientSecrets, Discard: connectAccounts{core}.Discard,
		Require: core.Member.Gate().Require, Quiet: core.Quiet, PublicURL: c.PublicURL, Logger: c.Logger,
	})
	core.background.Go(func() { core.installReceiver.Sweep(ctx, core.Member.LeadsMeta) })
}

// installs returns what the HTTP API needs for installs.
func (core *Core) installs() httpapi.Installs {
	return httpapi.Installs{Receiver: core.installReceiver, Store: core.installStore, Claims: core.Connect}
}
