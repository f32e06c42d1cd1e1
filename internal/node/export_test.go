package node

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/grantd/grantd/internal/audit"
	"github.com/grantd/grantd/internal/config"
	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/monitoring/health"
	"github.com/grantd/grantd/internal/monitoring/metrics"
	"github.com/grantd/grantd/internal/proxy"
	"github.com/grantd/grantd/internal/web/dashboard/batch"
	"github.com/grantd/grantd/internal/web/httpapi"
	"github.com/grantd/grantd/storage"
)

// ClusterConfigOf is clusterConfig.
var ClusterConfigOf = clusterConfig

// Serve answers for a core as Start does, but with another handler.
func Serve(core *Core, c config.HTTP, ln net.Listener, h http.Handler) *Node {
	n := newStartingNode(ln, c, slog.New(slog.DiscardHandler))
	n.core, n.proxy = core, proxy.New(proxy.Config{Accounts: core.Accounts(), Integrations: core.Registry.Integrations})
	n.gateway = core.newGateway(n.proxy, "test")
	n.setHandler(h)
	n.running.add(stageCore, core.Close)
	n.running.add(stageServing, n.stopServing)
	return n
}

// FactsOf returns what the core says about the health of the whole fleet.
func FactsOf(ctx context.Context, core *Core) (health.Facts, []string, error) {
	return healthCluster{core}.facts(ctx)
}

// AccountsShown returns the sum of the metric grantd_accounts of a core, by state. "resting" is that of
// grantd_accounts_resting, if any account rests.
func AccountsShown(core *Core) (map[string]int, error) {
	reg := prometheus.NewRegistry()
	reg.MustRegister(core.integrationMetrics()...)
	families, err := reg.Gather()
	total := make(map[string]int)
	for _, f := range families {
		for _, m := range f.GetMetric() {
			switch n := int(m.GetGauge().GetValue()); {
			case f.GetName() == "grantd_accounts":
				total[m.GetLabel()[1].GetValue()] += n
			case f.GetName() == "grantd_accounts_resting" && n > 0:
				total["resting"] += n
			}
		}
	}
	return total, err
}

// API returns the HTTP API of a core, as far as accounts, integrations and exports need it.
func API(core *Core) http.Handler {
	return httpapi.New(httpapi.Deps{
		Accounts: core.Accounts(), Registry: core.Registry, KeysCurrent: core.Member.Current, Cursors: core.cursors(), Audit: core.AuditLog(),
		Connect: core.Connect, Installs: core.installs(), Grants: core.grants, Quiet: core.Quiet, Export: core.Export,
	}, httpapi.Options{Logger: slog.New(slog.DiscardHandler)})
}

// Metrics returns the metrics of a node, including those of its HTTP API.
func Metrics(n *Node) prometheus.Collector {
	reg := metrics.New(n.version)
	reg.MustRegister(n.collectors()...)
	httpapi.New(httpapi.Deps{Connect: n.core.Connect, Registry: n.core.Registry}, httpapi.Options{Registerer: reg})
	return reg
}

// WholeAPI returns the HTTP API of a core as Start makes it, with a proxy whose requests go to a transport.
func WholeAPI(core *Core, apis http.RoundTripper) http.Handler {
	n := &Node{core: core, proxy: proxy.New(proxy.Config{
		Accounts: core.Accounts(), Integrations: core.Registry.Integrations, Grants: core.grants, Profiles: core.Registry.Profiles, Transport: apis, OnCredentialAccepted: core.Actors.NoteUse,
	})}
	return n.api(Options{Logger: slog.New(slog.DiscardHandler)})
}

// AdjustWaysIn lets a test change the parts of package intake, and the limit of unclaimed installs.
func (c *CoreConfig) AdjustWaysIn(adjust func(*intake.Config), maxUnclaimed int) {
	c.adjustIntake, c.maxUnclaimed = adjust, maxUnclaimed
}

// SaveLocal writes a record of one node alone.
func SaveLocal(core *Core, name, value string) error {
	return core.db.Local().Save(name, []byte(value))
}

// Store writes the record of a new account, and reports whether this node owns its shard.
func Store(ctx context.Context, core *Core, a model.Account) (owned bool, err error) {
	entry, err := storage.Encode(model.Change{Ref: a.Ref, After: a})
	if err != nil {
		return false, err
	}
	_, err = core.host.Group(uint16(core.shardOf(a.Ref))).Propose(ctx, entry)
	if errors.Is(err, model.ErrNotOwner) {
		return false, nil
	}
	return true, err
}

// Stored returns the record of an account as this node's replica has it.
func Stored(core *Core, ref model.Ref) (model.Account, error) {
	a, _, err := core.host.Group(uint16(core.shardOf(ref))).State().Account(ref)
	return a, err
}

// DamageAuditHead makes the head of a group's audit log invalid in all copies. The core must lead the group.
func DamageAuditHead(ctx context.Context, core *Core, group uint16) error {
	batch, err := storage.EncodeAudit(audit.Step{})
	if err == nil {
		_, err = core.host.Group(group).Propose(ctx, bytes.Replace(batch, []byte(`{"`), []byte(`["`), 1))
	}
	return err
}

// Batches returns the dashboard's batches of a core.
func Batches(core *Core) *batch.Runner { return core.Batches }
