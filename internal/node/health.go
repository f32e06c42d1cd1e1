package node

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/cluster/member"
	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/apioutage"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

// healthCluster implements health.Cluster.
type healthCluster struct{ core *Core }

// Shards implements health.Cluster.
func (f healthCluster) Shards() int { return f.core.host.Shards() }

// Leads implements health.Cluster.
func (f healthCluster) Leads() bool { return f.core.Member.LeadsMeta() }

// reportTimeout bounds how long a node may take for its report.
const reportTimeout = 2 * time.Second

// Reports implements health.Cluster.
func (f healthCluster) Reports(ctx context.Context) (all []health.Report, silent []string) {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	var mu sync.Mutex
	var asking sync.WaitGroup
	for _, node := range f.core.Member.Registered() {
		asking.Go(func() {
			r, err := f.core.reports().At(ctx, node, 0, struct{}{})
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				silent = append(silent, node)
				return
			}
			all = append(all, r)
		})
	}
	asking.Wait()
	slices.Sort(silent)
	slices.SortFunc(all, func(a, b health.Report) int { return strings.Compare(a.Node, b.Node) })
	return all, silent
}

// delaysTimeout bounds how long a shard without a leader delays the status.
const delaysTimeout = time.Second

// revocationDelays returns what the shards' leaders report in time. Other findings are about those that do not answer.
func (f healthCluster) revocationDelays(ctx context.Context) []model.RevocationDelay {
	ctx, cancel := context.WithTimeout(ctx, delaysTimeout)
	defer cancel()
	delays, _ := f.core.Revocations.Delays(ctx, model.RevocationQuery{})
	return delays
}

func (f healthCluster) outages(ctx context.Context) map[string]apioutage.Outage {
	reports, _ := f.Reports(ctx)
	return health.APIOutages(reports, time.Now())
}

func (core *Core) reports() member.Question[struct{}, health.Report] {
	return member.Question[struct{}, health.Report]{Member: core.Member, About: rpc.Health, Own: core.ownReport}
}

// ownCounts are the accounts of the shards that this node leads.
type ownCounts struct {
	Shards   []uint16 // those that were counted
	Accounts []model.Count
}

// ownAccounts adds up the counts of the shards that this node leads. It leaves out shards whose
// accounts are being counted for the first time.
func (core *Core) ownAccounts() (own ownCounts, err error) {
	totals := make(map[model.Count]int)
	for _, g := range core.host.Groups() {
		if _, leads := g.IsLeader(); !leads || g.State().ID() == consensus.MetaGroup {
			continue
		}
		counts, known, err := g.State().Counts()
		if err != nil {
			return ownCounts{}, err
		}
		if !known {
			continue
		}
		own.Shards = append(own.Shards, g.State().ID())
		for _, c := range counts {
			n := c.Accounts
			c.Accounts = 0
			totals[c] += n
		}
	}
	for c, n := range totals {
		c.Accounts = n
		own.Accounts = append(own.Accounts, c)
	}
	return own, nil
}

// startHealth begins to watch the accounts of the whole cluster, until ctx is cancelled.
func (core *Core) startHealth(ctx context.Context) {
	w := &health.Watch{Store: core.Member.KV(), Cluster: healthCluster{core}, Logger: core.log}
	core.background.Go(func() { w.Run(ctx) })
	core.background.Go(func() { core.announceExpiringSecrets(ctx) })
	core.findings = core.metrics.Findings(core.Member.LeadsMeta, func(ctx context.Context) ([]health.Finding, error) {
		facts, _, err := healthCluster{core}.facts(ctx, wire.All)
		return health.Check(facts), err
	})
	core.background.Go(func() { core.findings.Run(ctx) })
	core.background.Go(func() { core.outages.Follow(ctx, healthCluster{core}.outages) })
}

// ownReport returns this node's report.
func (core *Core) ownReport(context.Context, uint16, struct{}) (health.Report, error) {
	own, err := core.ownAccounts()
	if err != nil {
		return health.Report{}, err
	}
	now, lag := time.Now(), &core.Actors.Counters().ScheduledLag
	r := health.Report{Node: core.name, Shards: own.Shards, Accounts: own.Accounts, RestAfter: core.restAfter, Late: lag.Recent(now), Expired: lag.Expired(now)}
	if settings := core.settings.Load(); settings != nil {
		r.Settings = *settings
	}
	r.HeldBack = core.Actors.HeldBack()
	if r.Refreshes, r.RefreshesFrom, err = core.upcoming.get(core); err != nil {
		return health.Report{}, err
	}
	r.RefreshErrors = core.metrics.RecentErrors(now)
	r.RevocationsFailed = core.Actors.Counters().Revocations.RecentFailures.ByIntegration(now)
	r.Calls = core.outages.Observations(now)
	r.Providers, r.Receivers = core.providerHealth(), core.Webhooks.Receivers()
	_, r.Parked, _ = core.Webhooks.Open()
	r.DiskFree, r.DiskSize, _ = core.db.Disk()
	r.StoreBytes, r.AuditLog = core.db.Metrics().DiskBytes, core.auditForecast()
	r.AuditOff, r.AuditBlocks = core.auditKeep == 0, core.unwantedAuditBlocks()
	r.DamagedLogs = core.db.DamagedLogs()
	r.Rotation, r.RotationSince = core.Rotation.LastingFailure()
	r.Purge, r.PurgeSince = core.host.PurgeFailure()
	r.Proxy, r.ProxySince = core.outgoingProxy.LastingFailure()
	if core.keysInData != nil {
		r.KeysInData, r.UnusedKeysInData = core.keysInData()
	}
	r.KEK, r.KEKSince = core.kekCheck.LastFailure()
	if s := core.backups.scheduled.Load(); s != nil {
		stats := s.Stats()
		r.Backup, r.BackupSince, r.BackupProbe = stats.LastError, stats.Since, stats.Probe
		r.Backups = &health.BackupSchedule{Address: s.Store.Address().String(), Every: s.Every, Keep: s.Keep, Last: stats.Last}
		r.Backups.KeepsDeleted = stats.Traits.HasVersions && !stats.Traits.VersionsExpire
		r.Backups.BesideData = stats.Traits.BesideData
	}
	r.Certificates = make(map[string]time.Time)
	if !core.Member.Alone() {
		r.Certificates["cluster.tls"] = core.Member.CertificateExpires()
	}
	if core.httpCert != nil {
		r.Certificates["http.tls"] = core.httpCert.expires()
	}
	return r, nil
}

// reasonSample is how many accounts Reason looks at.
const reasonSample = 100

// Reason implements health.Cluster.
func (f healthCluster) Reason(ctx context.Context, integration string) (most string) {
	p, err := f.core.Accounts().Accounts(ctx, model.Query{Integration: integration, State: model.StateNeedsReauth, Limit: reasonSample})
	if err != nil {
		return ""
	}
	count := make(map[string]int)
	for i := range p.Accounts {
		reason := p.Accounts[i].Reason
		count[reason]++
		if count[reason] > count[most] {
			most = reason
		}
	}
	return most
}

// facts returns what the checks look at, as this node sees it, and the living nodes that did
// not report. It leaves out the integrations and webhooks of other tenants, unless tenant is wire.All.
func (f healthCluster) facts(ctx context.Context, tenant string) (facts health.Facts, silent []string, err error) {
	facts = health.Facts{Now: time.Now(), Shards: f.Shards(), Downgraded: f.core.Member.Downgraded()}
	facts.RecordedBackup, facts.IsDev = f.core.lastBackup(), f.core.isDev
	for _, old := range f.core.Member.TooOld() {
		facts.TooOld = append(facts.TooOld, health.TooOld{Problem: old.Problem(), Remedy: old.Remedy()})
	}
	if facts.Memory, _, err = health.Load(f.core.Member.KV()); err != nil {
		return facts, nil, err
	}
	var asking sync.WaitGroup
	asking.Go(func() { facts.Reports, silent = f.Reports(ctx) })
	if tenant == wire.All {
		asking.Go(func() { facts.RevocationDelays = f.revocationDelays(ctx) })
	}
	st := f.core.Member.Status(ctx)
	asking.Wait()
	for _, n := range st.Nodes {
		if n.State == placement.Dead.String() {
			facts.Away = append(facts.Away, n.Name)
		}
	}
	facts.Unfit, facts.CriticalZones = f.core.unfitNodes(st), criticalZones(st)
	silent = slices.DeleteFunc(silent, func(node string) bool { return slices.Contains(facts.Away, node) })
	if turn, err := placement.TurnOf(f.core.Member.KV()); err == nil && turn.Quiet {
		facts.Quiet = turn.At
	}
	for _, s := range st.Shards {
		if s.Leader == "" {
			facts.Leaderless++
		}
	}
	leader, _ := f.core.Member.MetaLeader()
	facts.MetaLeaderless = leader == ""
	facts.ProviderNames, facts.UsesKeys = make(map[string]string), make(map[string]bool)
	for _, in := range f.core.Registry.Integrations.Serving(tenant) {
		facts.ProviderNames[in.ID] = providerName(in)
		facts.UsesKeys[in.ID] = in.Entry.ConnectBy == catalog.ByValues
		if in.Pause.On() {
			facts.Paused = append(facts.Paused, health.Paused{Integration: in.ID, Reason: in.Pause.Reason, Since: in.Pause.At})
		}
		if in.Hold.On() {
			facts.Held = append(facts.Held, health.Held{Integration: in.ID, Since: in.Hold.Since})
		}
		for _, h := range in.ResourceHolds.Held {
			facts.HeldResources = append(facts.HeldResources, health.HeldResource{Integration: in.ID, Narrowing: h.Summary, OneTenant: h.Tenant != "", Since: h.Since})
		}
		if i := in.Incident; i.Announced() {
			facts.Incidents = append(facts.Incidents, health.Incident{
				Integration: in.ID, ID: i.ID, Since: i.Since, Recovered: i.RecoveredAt.After(i.RefusedAt),
				Code: i.Code, Message: i.Message, Edited: i.Edit.Fields, EditedAt: i.Edit.At,
				Includes: func(a *model.Account) bool { return in.IncidentOf(a) != "" },
			})
		}
		if end, closing := in.Entry.Ends, in.Entry.Closing; end.Date != "" || closing != (catalog.Closing{}) {
			facts.Ending = append(facts.Ending, health.Ending{
				Integration: in.ID, Date: end.Date, ReplacedBy: cmp.Or(end.ReplacedBy, closing.ReplacedBy), ClosedFrom: closing.From, Note: closing.Note,
			})
		}
		if in.SecretExpiresSoon(facts.Now) {
			facts.ExpiringSecrets = append(facts.ExpiringSecrets, health.ExpiringSecret{Integration: in.ID, Expiry: in.SecretExpiry()})
		}
		if in.OverruledRotation != "" {
			facts.Rotating = append(facts.Rotating, health.Rotating{Integration: in.ID, Stated: string(in.OverruledRotation), Since: in.RotationSeenAt})
		}
		if in.Broken {
			facts.Misconfigured = append(facts.Misconfigured, health.Misconfigured{Integration: in.ID, Reason: in.Reason, Since: in.Since, Condition: in.Condition()})
		}
	}
	facts.DropEmptyIncidents(ctx, f.core.Accounts().Accounts)
	for _, w := range f.core.Registry.Webhooks.Within(tenant) {
		switch {
		case w.Enabled:
			facts.Webhooks = append(facts.Webhooks, health.Webhook{Name: w.Name()})
		case w.Reason != "":
			facts.Webhooks = append(facts.Webhooks, health.Webhook{Name: w.Name(), Disabled: w.Reason, Since: w.UpdatedAt})
		}
	}
	return facts, silent, nil
}

// providerName returns what people call an integration's provider; its host if it has no name.
func providerName(in *integration.Integration) string {
	if in.Provider != catalog.Custom || in.Overrides["name"] != nil {
		return in.Entry.Name
	}
	u, err := url.Parse(cmp.Or(in.Entry.TokenURL, in.Entry.Issuer))
	if err != nil {
		return ""
	}
	return u.Host
}
