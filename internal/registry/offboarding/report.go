package offboarding

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/accountless"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/wire"
)

// Report writes a signed wire.RevocationReport. It is written page by page, so that its size does
// not matter. If it fails after the first byte, the file has no valid signature.
func (o *Offboarding) Report(ctx context.Context, j jobs.Job, to io.Writer) error {
	key, err := o.Signing.SigningKey(ctx)
	if err != nil {
		return err
	}
	return signature.StreamJSON(key, signature.Revocation, to, func(w io.Writer) error { return o.report(ctx, j, w) })
}

func (o *Offboarding) report(ctx context.Context, j jobs.Job, w io.Writer) error {
	head, err := json.Marshal(wire.RevocationReport{
		Revocation: j.ID, Tenant: j.Tenant, Integration: j.Integration, AskedAt: wire.At(j.AskedAt), MadeAt: wire.At(time.Now()), Grants: []wire.RevokedGrant{},
	})
	if err != nil {
		return err
	}
	const empty = `"grants":[],"totals":null}`
	if _, err := w.Write(append(head[:len(head)-len(empty)], `"grants":[`...)); err != nil {
		return err
	}
	totals, comma := make(map[string]int), ""
	withoutAccount, err := o.countAccountless(ctx, j)
	others := withoutAccount.Sum()
	if err != nil { // The operator needs a report even while a shard has no leader.
		o.Logger.Warn("a report may lack grants without an account; get it again later", "revocation", j.ID, "err", err)
		others[string(model.OtherNotCounted)]++
	}
	found := listed{totals: totals, withoutAccount: model.CountLiving(others)}
	reader := o.outcomesOf(j)
	reader.acceptsReplicas = true
	for page, err := range o.pages(ctx, j) {
		if err != nil {
			return err
		}
		lines, err := reader.grants(ctx, page.Accounts, others, withoutAccount)
		if err != nil {
			return err
		}
		for _, line := range lines {
			b, err := json.Marshal(line)
			if err == nil {
				_, err = fmt.Fprintf(w, "%s%s", comma, b)
			}
			if err != nil {
				return err
			}
			comma = ","
			totals[line.Outcome]++
		}
	}
	found.others = model.CountLiving(others) - found.withoutAccount
	deletions, err := o.Jobs.RemovalsSince(j.Tenant, j.AskedAt) // after the accounts, so that a removed one is not missed
	if err != nil {
		return err
	}
	if deleted := countDeleted(j, found, deletions); deleted > 0 {
		others[outcomeDeleted] = deleted
		withoutAccount.Add(accountless.Owner{Tenant: j.Tenant, Integration: j.Integration}, outcomeDeleted, deleted)
	}
	moved, err := o.listMoved(ctx, j)
	if err != nil {
		return err
	}
	for _, a := range moved {
		addCounts(others, a.OtherGrants)
	}
	tail, err := json.Marshal(struct {
		Totals         map[string]int              `json:"totals"`
		OtherGrants    map[string]int              `json:"other_grants"` // Even if it is empty, it shows that they were counted.
		WithoutAccount []wire.GrantsWithoutAccount `json:"grants_without_account,omitempty"`
		Moved          []wire.MovedAccount         `json:"moved_accounts,omitempty"`
	}{totals, others, o.listAccountless(withoutAccount), moved})
	if err == nil {
		_, err = fmt.Fprintf(w, `],%s`, tail[1:])
	}
	return err
}

// grants describes what became of the grants of some accounts, in their order. It adds their other grants to others.
// An account that is newer than the job gets no line, so the grants that it counts are listed in withoutAccount.
func (r *outcomeReader) grants(ctx context.Context, accounts []model.AccountView, others map[string]int, withoutAccount accountless.Counts) (lines []wire.RevokedGrant, err error) {
	all := make(map[model.Ref]*accountOutcome, len(accounts))
	for _, a := range accounts {
		all[a.Ref] = new(accountOutcome)
	}
	err = each(accounts, func(a model.AccountView) (err error) {
		*all[a.Ref], err = r.outcome(ctx, a)
		return err
	})
	for _, a := range accounts {
		out := all[a.Ref]
		addCounts(others, out.others)
		if out.Outcome != "" {
			lines = append(lines, r.grant(a, out.RevocationStatus, out.others))
			continue
		}
		for name, n := range out.others {
			withoutAccount.Add(accountless.Owner{Tenant: a.Tenant, Integration: a.Integration}, model.OtherOutcome(name), n)
		}
	}
	return lines, err
}

func (o *Offboarding) grant(a model.AccountView, status model.RevocationStatus, others map[string]int) wire.RevokedGrant {
	g := wire.RevokedGrant{
		Account: a.Ref.String(), Integration: a.Integration, Provider: a.Provider, Outcome: string(status.Outcome), Reason: status.Reason, At: wire.At(status.At),
	}
	if len(others) > 0 {
		g.OtherGrants = &others
	}
	if mayLeaveGrant(status.Outcome, others) {
		g.HelpURL = o.helpURL(a.Integration, a.Provider)
	}
	return g
}
