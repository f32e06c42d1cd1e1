package httpapi

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/wire"
)

// status answers GET /v1/status. Keys of all tenants get what the nodes count anyway. For
// others, their own accounts are read.
func (a *api) status(req *request) error {
	if err := req.need(wire.PermAccountsRead); err != nil {
		return err
	}
	if !req.key.EveryTenant() {
		return a.ownStatus(req)
	}
	facts, silent, err := a.Health(&req.ctx, wire.All)
	if err != nil {
		return err
	}
	st := wire.Status{Shards: facts.Shards, Silent: silent, RefreshesByMinute: facts.RefreshesByMinute(), RefreshErrors: facts.RefreshErrors()}
	st.ShardsCounted, _ = health.Counted(facts.Reports)
	if b := facts.Backups(); b != nil && req.key.Can(wire.PermAdmin) {
		st.Backups = &wire.BackupSchedule{Address: b.Address, EverySeconds: int64(b.Every.Seconds()), Keep: b.Keep, LastAt: wire.At(b.Last)}
	}
	st.LastBackupAt = wire.At(facts.LastBackup())
	st.AuditLog = auditLogSize(facts.LargestAuditLog())
	if req.key.Can(wire.PermAdmin) {
		st.Suggestions = facts.Suggestions(func(id string) (couldGain, knowsIdleLimit bool) {
			in, ok := a.Registry.Integrations.Integration(id)
			return ok && in.CouldGainFromRest(), ok && in.KnowsIdleLimit()
		})
	}
	st.Incomplete = lacksReports(&facts, silent)
	if !req.key.EveryIntegration() {
		facts, st = facts.Scoped(req.key.SeesIntegration, req.manages), wire.Status{Incomplete: st.Incomplete}
	}
	for _, advice := range health.Advise(facts) {
		st.Advice = append(st.Advice, wire.Advice{Check: advice.Name, Text: advice.Text, Do: advice.Do})
	}
	st.Warnings = wireFindings(health.Warnings(facts))
	st.NeedsReauthByHour, st.Webhooks = facts.NeedsReauthByHour(), req.webhookStatus(&facts)
	st.AcceptedAt = req.acceptedAt(req.key.SeesIntegration)
	st.Suggestions = append(st.Suggestions, req.scopeSuggestions()...)
	return req.json(http.StatusOK, statusOf(st, health.Tallies(facts.Reports), health.Check(facts)))
}

// lacksReports reports whether a running node or a shard is missing from the facts.
func lacksReports(facts *health.Facts, silent []string) bool {
	counted, _ := health.Counted(facts.Reports)
	return len(silent) > 0 || counted < facts.Shards
}

func auditLogSize(r *health.Report) *wire.AuditLogSize {
	if r == nil {
		return nil
	}
	size := &wire.AuditLogSize{Node: r.Node, Bytes: int64(r.AuditLog.Bytes)}
	if r.AuditLog.RateKnown {
		size.BytesPerDay, size.ProjectedBytes = new(int64(r.AuditLog.BytesPerDay)), new(int64(r.AuditLog.ProjectedBytes))
	}
	return size
}

// manages reports whether the key may see a webhook.
func (req *request) manages(name string) bool {
	w, ok := req.a.Registry.Webhooks.Webhook(delivery.SplitEndpointID(name))
	return ok && req.key.Can(wire.PermAdmin) && req.seesWebhook(w)
}

func (req *request) webhookStatus(facts *health.Facts) (all []wire.WebhookStatus) {
	receivers := facts.Receivers()
	for _, name := range slices.Sorted(maps.Keys(receivers)) {
		r := receivers[name]
		if !req.manages(name) {
			continue
		}
		tenant, id := delivery.SplitEndpointID(name)
		all = append(all, wire.WebhookStatus{
			ID: id, Tenant: cmp.Or(tenant, wire.All), Pending: r.Pending, Parked: r.Parked, FailingSince: wire.At(r.Contact.FailingSince), Reason: r.Contact.Reason,
			DeliveredAt: wire.At(r.Contact.Worked), TestedAt: wire.At(r.Test.Last()), TestFailure: r.Test.Reason,
		})
	}
	return all
}

const (
	// ownPages is how many pages of accounts are counted at most for a key that does not see
	// all tenants, and ownPage how many accounts a page has.
	ownPages = 20
	ownPage  = 1000
)

// ownStatus answers a key that sees one tenant, or some accounts.
func (a *api) ownStatus(req *request) error {
	own, more, err := a.own(req)
	if err != nil {
		return err
	}
	facts, silent, err := a.Health(&req.ctx, req.key.Tenant)
	if err != nil {
		return err
	}
	isIncomplete := more || lacksReports(&facts, silent)
	facts = facts.Scoped(own.Uses, req.manages)
	st := wire.Status{More: more, Incomplete: isIncomplete, Webhooks: req.webhookStatus(&facts), AcceptedAt: req.acceptedAt(own.Uses)}
	st.Suggestions = req.scopeSuggestions()
	return req.json(http.StatusOK, statusOf(st, own.Tallies, own.Check(facts)))
}

func (req *request) acceptedAt(sees func(integration string) bool) map[string]wire.Time {
	all := make(map[string]wire.Time)
	for _, in := range req.a.Registry.Integrations.Serving(req.key.Tenant) {
		isNeverAsked := in.Entry.ConnectBy == catalog.ByValues && in.Entry.FactsRequest == nil // A connect then proves nothing.
		if !in.AcceptedAt.IsZero() && !isNeverAsked && sees(in.ID) {
			all[in.ID] = wire.At(in.AcceptedAt)
		}
	}
	return all
}

// own counts the accounts that the key sees.
func (a *api) own(req *request) (own health.Own, more bool, err error) {
	for _, ref := range req.key.Accounts {
		account, err := a.Accounts.Account(&req.ctx, ref)
		if errors.Is(err, model.ErrNotFound) {
			continue
		}
		if err != nil {
			return own, false, err
		}
		if req.key.Sees(&account) {
			own.Add(&account.Account, a.incidentOf(&account.Account))
		}
	}
	if !req.key.EveryAccount() {
		return own, false, nil
	}
	q := model.Query{Limit: ownPage}
	req.key.Limit(&q)
	for range ownPages {
		page, err := a.Accounts.Accounts(&req.ctx, q)
		if err != nil {
			return own, false, err
		}
		for i := range page.Accounts {
			own.Add(&page.Accounts[i].Account, a.incidentOf(&page.Accounts[i].Account))
		}
		if q.After = page.Next; q.After == (model.Ref{}) {
			return own, false, nil
		}
	}
	return own, true, nil
}

func wireFindings(found []health.Finding) []wire.Finding {
	all := make([]wire.Finding, len(found))
	for i, f := range found {
		all[i] = wire.Finding{Check: f.Check, Text: f.Text, Do: f.Do, Integration: f.Integration, Tenant: f.Tenant, Since: wire.At(f.Since), Reason: f.Reason, Condition: f.Condition, Incident: f.Incident}
		if tenant, id := delivery.SplitEndpointID(f.Webhook); id != "" {
			all[i].Webhook, all[i].Tenant = id, cmp.Or(tenant, wire.All)
		}
	}
	return all
}

// statusOf completes a status.
func statusOf(st wire.Status, tallies map[string]health.Tally, found []health.Finding) wire.Status {
	var all health.Tally
	st.Integrations, st.Findings = []wire.IntegrationStatus{}, wireFindings(found)
	for _, id := range slices.Sorted(maps.Keys(tallies)) {
		if t := tallies[id]; id != "" {
			st.Integrations = append(st.Integrations, wire.IntegrationStatus{ID: id, Active: t.Active, NeedsReauth: t.NeedsReauth, Expiring: t.Expiring, Unusable: t.Unusable, Resting: t.Resting})
			all.Active, all.NeedsReauth = all.Active+t.Active, all.NeedsReauth+t.NeedsReauth
		}
	}
	st.Healthy, st.Verdict = len(found) == 0, fmt.Sprintf("%d of %d accounts need reauth", all.NeedsReauth, all.Total())
	switch {
	case len(found) > 0:
		st.Verdict = found[0].Text
	case all.ManyNeedReauth(): // the finding comes only once a rise has been noticed
		st.Verdict += "; see grantd accounts list --state needs_reauth"
	case st.Incomplete:
		st.Verdict = "nothing was found, but not all is known; " + st.Verdict
	default:
		st.Verdict = "healthy; " + st.Verdict
	}
	return st
}
