package node

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/cluster/member"
	"github.com/grantd/grantd/cluster/route"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/activity/audit/retention"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/httpapi"
	"github.com/grantd/grantd/internal/util/time/pace"
	"github.com/grantd/grantd/storage"
)

const (
	// auditWait is how long another node may take to answer about its audit logs.
	auditWait = 5 * time.Second
	// auditDrain is how long a node that stops tries to write what it has recorded.
	auditDrain = 3 * time.Second
)

// startAudit starts the audit log.
func (core *Core) startAudit(policy retention.Policy) {
	core.auditLog = audit.Log{Key: core.Registry.Signing.SigningKey}
	core.auditKeep, core.auditStarted = policy.Keep, time.Now()
	core.auditPolicy.Store(&policy)
	if policy.Keep == 0 {
		return
	}
	core.Audit = audit.NewRecorder(audit.RecorderConfig{
		Node: core.name, Boot: core.boot, GroupOf: core.groupOf, Append: core.appendAudit, Budget: core.Caches, Logger: core.log,
	})
	if err := core.recordAuditLoss(); err != nil {
		core.log.Warn("the audit log may not mention the entries that the last stop has lost", "err", err)
	}
}

// recordAuditLost has the number of entries that the last stop has lost. The entries themselves must not be stored there,
// because the erasure of a tenant would miss them.
const recordAuditLost = "audit_lost"

// recordAuditLoss passes that number on to the recorder, which returns it at the next stop if it is still not written.
func (core *Core) recordAuditLoss() error {
	text, err := core.db.Local().Load(recordAuditLost)
	if err != nil || len(text) == 0 {
		return err
	}
	lost, err := strconv.Atoi(string(text))
	if err == nil {
		core.Audit.Record(audit.Entry{At: time.Now(), Lost: lost})
	}
	return errors.Join(err, core.db.Local().Save(recordAuditLost, nil))
}

// groupOf returns the group that an account belongs to. What concerns no account belongs to the
// meta group.
func (core *Core) groupOf(ref model.Ref) uint16 {
	if ref == (model.Ref{}) {
		return consensus.MetaGroup
	}
	return uint16(core.shardOf(ref))
}

// auditServiceHandout records what a service has done by the actor RPC.
func (core *Core) auditServiceHandout(t rpc.Taking) {
	core.Audit.Took(audit.Entry{
		At: time.Now(), Request: "rpc " + t.Request, Tenant: t.Ref.Tenant, Account: t.Ref.ID, Generation: t.Generation,
		User: t.Key.User, Key: t.Key.ID, KeyVersion: t.Key.VersionIfRotated(), Agent: t.Key.Agent, From: t.Service,
		Narrowing: audit.DescribeNarrowing(t.Narrowing),
	}, audit.Identity{KeyCreatedAt: t.Key.AsMaker().KeyCreatedAt, Secret: t.Secret})
}

// auditStore adapts a group to audit.Store.
type auditStore struct {
	*storage.Group
	group *consensus.Group
}

// Barrier implements audit.Store.
func (s auditStore) Barrier(ctx context.Context) error { return s.group.Barrier(ctx) }

// Commit implements audit.Store.
func (s auditStore) Commit(ctx context.Context, step audit.Step) error {
	batch, err := storage.EncodeAudit(step)
	if err != nil {
		return err
	}
	_, err = s.group.Propose(ctx, batch)
	return err
}

// stopAudit writes what was recorded, if that is soon possible.
func (core *Core) stopAudit(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, auditDrain)
	defer cancel()
	if lost := core.Audit.Stop(ctx); lost > 0 {
		if err := core.db.Local().Save(recordAuditLost, strconv.AppendInt(nil, lost, 10)); err != nil {
			core.log.Warn("the audit log will not mention the entries that are lost", "err", err)
		}
	}
}

// appendAudit has the leader of a group append a parcel to the group's log.
func (core *Core) appendAudit(ctx context.Context, group uint16, p audit.Parcel) error {
	_, err := core.auditParcels().AtLeader(ctx, group, p)
	return err
}

func (core *Core) auditParcels() member.Question[audit.Parcel, struct{}] {
	return member.Question[audit.Parcel, struct{}]{Member: core.Member, About: rpc.AuditAppend, Own: core.appendOwnAudit}
}

func (core *Core) appendOwnAudit(ctx context.Context, group uint16, p audit.Parcel) (none struct{}, err error) {
	g := core.host.Group(group)
	if g == nil {
		return none, model.ErrNotLeader
	}
	state := g.State()
	p.Entries = slices.Clone(p.Entries) // the sender may send them again
	for i := range p.Entries {
		e := &p.Entries[i]
		if e.Account == "" {
			continue
		}
		if a, err := state.AccountHead(e.Ref()); err == nil { // It may have been deleted meanwhile.
			e.AccountName, e.User = a.DisplayName, cmp.Or(a.User, e.User)
		}
	}
	return none, core.auditBatcher.Append(ctx, group, p, func(parcels []audit.Parcel) error {
		return core.auditLog.Append(ctx, auditStore{state, g}, parcels...)
	})
}

// AuditLog returns the audit log of the whole cluster.
func (core *Core) AuditLog() httpapi.Audit { return auditLogs{core} }

// auditLogs implements httpapi.Audit and audit.Logs.
type auditLogs struct{ core *Core }

// Groups implements audit.Logs.
func (a auditLogs) Groups() []uint16 { return deliveryGroups(a).Of(model.Ref{}) }

// Copies implements audit.Logs.
func (a auditLogs) Copies(group uint16) []string { return a.core.Member.Copies(group) }

// Pace implements audit.Logs.
func (a auditLogs) Pace(deadline context.Context, step func()) {
	a.core.Actors.Pacer().Do(deadline, step)
}

// Took implements httpapi.Audit.
func (a auditLogs) Took(e audit.Entry, id audit.Identity) { a.core.Audit.Took(e, id) }

// Called implements httpapi.Audit.
func (a auditLogs) Called(call audit.Call) { a.core.Audit.Called(call) }

// Record implements httpapi.Audit.
func (a auditLogs) Record(e audit.Entry) { a.core.Audit.Record(e) }

// Entries implements httpapi.Audit.
func (a auditLogs) Entries(ctx context.Context, since, until time.Time, needs audit.Needs, fn func(audit.Entry) error) (time.Time, error) {
	var y pace.Yielder
	return audit.Entries(ctx, a, since, until, needs, func(e audit.Entry) error { y.Yield(); return fn(e) })
}

// Find implements httpapi.Audit.
func (a auditLogs) Find(ctx context.Context, s audit.Search) audit.Found {
	return audit.Find(ctx, a, s)
}

// Keep implements httpapi.Audit and audit.Logs.
func (a auditLogs) Keep() time.Duration { return a.core.auditKeep }

// Verify implements httpapi.Audit.
func (a auditLogs) Verify(ctx context.Context) (records int, faults []audit.Fault, err error) {
	keys, err := a.core.signingKeys(ctx)
	if err != nil {
		return 0, nil, err
	}
	return audit.Verify(ctx, a, keys)
}

// Key implements httpapi.Audit.
func (a auditLogs) Key(ctx context.Context) (signature.Key, error) {
	return a.core.Registry.Signing.SigningKey(ctx)
}

// Page implements audit.Logs.
func (a auditLogs) Page(ctx context.Context, node string, group uint16, q audit.Query) (audit.Page, error) {
	if node != "" {
		return a.core.auditPages().At(ctx, node, group, q)
	}
	// Records never change, and fetching them costs far more than searching them. So the leader is asked only
	// for those that this node lacks, and thereby for where the log ends.
	if p, err := a.core.ownAuditPage(ctx, group, q); err == nil && len(p.Records) > 0 {
		p.Node = a.core.name
		return p, nil
	}
	leader, _ := a.core.Member.Leader(group)
	nodes := route.WithSelf(a.Copies(group), a.core.name, a.core.Member.JustReturned())
	return route.FirstAnswer(ctx, leader, nodes, func(ctx context.Context, node string) (audit.Page, error) {
		p, err := a.core.auditPages().At(ctx, node, group, q)
		p.Node, p.FromReplica = node, node != leader
		return p, err
	})
}

func (core *Core) auditPages() member.Question[audit.Query, audit.Page] {
	return member.Question[audit.Query, audit.Page]{Member: core.Member, About: rpc.AuditRead, Within: auditWait, Own: core.ownAuditPage}
}

// ownAuditPage reads this node's copy of a log.
func (core *Core) ownAuditPage(ctx context.Context, group uint16, q audit.Query) (page audit.Page, err error) {
	g, err := core.replica(group)
	if err != nil {
		return audit.Page{}, err
	}
	deadline, cancel := context.WithTimeout(ctx, auditWait/10)
	defer cancel()
	core.Actors.Pacer().Do(deadline, func() {
		if err = ctx.Err(); err == nil {
			page, err = audit.Read(g, q)
		}
	})
	if q.Verifies && errors.Is(err, storage.ErrCorrupt) {
		return audit.Page{Damage: err.Error()}, nil
	}
	return page, err
}
