package offboarding

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"sync"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/outcomes"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/stores/storestest"
	"github.com/grantd/grantd/wire"
)

// histories are accounts with their histories, newest line first.
type histories struct {
	all   []model.AccountView
	lines map[string][]model.NumberedLine

	mu    sync.Mutex
	ended []string // accounts that were disconnected
}

// add adds an account. Its newest line comes first, and each is a minute older than the one before.
func (h *histories) add(id string, state model.State, created, newest time.Time, whats ...model.What) {
	a := model.Account{OtherGrants: model.OtherGrants{Complete: true}, Ref: model.Ref{Tenant: "acme", ID: id}, Kind: model.KindOAuth2, Provider: "linkedin", Integration: "gone", State: state, CreatedAt: created}
	h.all = append(h.all, model.AccountView{Account: a})
	for i, what := range whats {
		l := model.Line{At: newest.Add(-time.Duration(i) * time.Minute), What: what}
		switch what {
		case model.WhatRevocationSkipped:
			l.Reason = model.ReasonNoRevocation
		case model.WhatNeedsReauth:
			l.Reason = "invalid_grant"
		}
		h.lines[id] = append(h.lines[id], model.NumberedLine{Number: uint64(len(whats) - i), Line: l})
	}
}

// outcomesFromHistory answers like a leader whose accounts have only a history.
func outcomesFromHistory(ctx context.Context, accounts Accounts, ref model.Ref) (model.AccountRevocations, error) {
	for q := (model.Query{Tenant: ref.Tenant}); ; {
		page, err := accounts.Accounts(ctx, q)
		if i := slices.IndexFunc(page.Accounts, func(a model.AccountView) bool { return a.Ref == ref }); i >= 0 {
			h, err := accounts.History(ctx, ref, 0, math.MaxInt32)
			return outcomes.Of(&outcomes.Evidence{Account: &page.Accounts[i], LacksRevocations: true, History: h.Lines}, time.Now()), err
		}
		if q.After = page.Next; q.After == (model.Ref{}) {
			return model.AccountRevocations{}, cmp.Or(err, model.ErrNotFound)
		}
	}
}

// newOffboarding returns an Offboarding over a registry with real keysets.
func newOffboarding(t *testing.T, accounts Accounts) *Offboarding {
	t.Helper()
	r, _, _ := storestest.World(t)
	return New(Config{
		Accounts: func() Accounts { return accounts },
		RevocationsOf: func(ctx context.Context, ref model.Ref) (model.AccountRevocations, error) {
			return outcomesFromHistory(ctx, accounts, ref)
		},
		Jobs:    r.Jobs,
		Signing: r.Signing,
		Owned: Owned{
			Accountless:  r.Accountless,
			Integrations: r.Integrations,
			APIKeys:      r.Keys,
			Webhooks:     r.Webhooks,
			Tenants:      r.Tenants,
			ToolNames:    r.ToolNames,
			Keysets:      r.Keysets,
		},
	})
}

func signedReport(t *testing.T, o *Offboarding, j jobs.Job) wire.RevocationReport {
	t.Helper()
	var file bytes.Buffer
	if err := o.Report(t.Context(), j, &file); err != nil {
		t.Fatal(err)
	}
	var report wire.RevocationReport
	if _, err := signature.OpenJSON(file.Bytes(), signature.Revocation, &report); err != nil {
		t.Fatal(err)
	}
	return report
}

// reported returns the outcomes in the signed report of a job, by account.
func reported(t *testing.T, o *Offboarding, j jobs.Job) map[string]string {
	t.Helper()
	got := map[string]string{}
	for _, g := range signedReport(t, o, j).Grants {
		got[g.Account] = g.Outcome
		if hasPage := g.HelpURL != ""; hasPage != (g.Outcome != wire.GrantRevoked && g.Outcome != wire.GrantEnded) {
			t.Errorf("%s is %s, with the page %q", g.Account, g.Outcome, g.HelpURL)
		}
	}
	return got
}

// TestReportFollowsTheHistory, also that of accounts that are in use again.
func TestReportFollowsTheHistory(t *testing.T) {
	asked := time.Now().Add(-time.Hour).UTC()
	world := &histories{lines: map[string][]model.NumberedLine{}}
	add := func(id string, state model.State, created time.Time, whats ...model.What) {
		world.add(id, state, created, asked.Add(time.Duration(len(whats))*time.Minute), whats...)
	}
	refreshes := make([]model.What, 3*historyPage)
	for i := range refreshes {
		refreshes[i] = model.WhatRefreshed
	}
	earlier := asked.Add(-time.Hour)
	add("back", model.StateActive, earlier, append(refreshes[:2*historyPage:2*historyPage], model.WhatRevoked, model.WhatDisconnected)...)
	add("long-back", model.StateActive, earlier, refreshes...)
	add("newer", model.StateActive, asked.Add(time.Minute), model.WhatCreated)
	add("stays", model.StateDisconnected, earlier, model.WhatRevocationSkipped, model.WhatDisconnected)
	add("waits", model.StateDisconnected, earlier, model.WhatDisconnected)
	// Later lines have displaced that of the disconnect.
	add("trimmed", model.StateDisconnected, earlier, model.WhatRevoked, model.WhatRevocationSkipped)
	add("trimmed-earlier", model.StateDisconnected, earlier, model.WhatRevoked)
	world.all[len(world.all)-1].Credential.Generation = 1
	// The history, or the account, comes from a node that is behind.
	was := []model.What{model.WhatRefreshed, model.WhatReactivated, model.WhatRevoked, model.WhatDisconnected, model.WhatCreated}
	world.add("ended-again", model.StateDisconnected, earlier, earlier, was...)
	world.add("ended-first", model.StateDisconnected, earlier, earlier, model.WhatRefreshed, model.WhatCreated)
	world.add("no-history", model.StateActive, earlier, earlier)
	world.add("no-history-yet", model.StateActive, asked.Add(time.Minute), earlier)
	world.add("active-still", model.StateActive, earlier, asked.Add(time.Minute), append([]model.What{model.WhatRevoked, model.WhatDisconnected}, was...)...)

	o := newOffboarding(t, world)
	got := reported(t, o, jobs.Job{ID: "r1", AskedAt: asked})
	want := map[string]string{"acme/back": wire.GrantRevoked, "acme/long-back": wire.GrantUnknown, "acme/stays": wire.GrantNoWay, "acme/waits": wire.GrantPending,
		"acme/trimmed": wire.GrantRevoked, "acme/trimmed-earlier": wire.GrantPending,
		"acme/ended-again": wire.GrantPending, "acme/ended-first": wire.GrantPending, "acme/no-history": wire.GrantPending, "acme/active-still": wire.GrantRevoked}
	if len(got) != len(want) {
		t.Errorf("the report has %v", got)
	}
	for account, outcome := range want {
		if got[account] != outcome {
			t.Errorf("%s is %q, want %s", account, got[account], outcome)
		}
	}
}

// TestRevocationEndsWhatItFound and nothing newer. Until it has reached an account, its report says
// that the grant is pending, whatever became of earlier ones.
func TestRevocationEndsWhatItFound(t *testing.T) {
	const (
		created, reactivated, refreshed = model.WhatCreated, model.WhatReactivated, model.WhatRefreshed
		disconnected, revoked, dead     = model.WhatDisconnected, model.WhatRevoked, model.WhatNeedsReauth
	)
	now := time.Now().UTC()
	asked, earlier := now.Add(-90*time.Second), now.Add(-time.Hour)
	world := &histories{lines: map[string][]model.NumberedLine{}}
	var ends []string
	reports := map[string]string{}
	for _, a := range []struct {
		id              string
		created, newest time.Time
		lines           []model.What
		report          string // before the account is reached; empty: it is not there
	}{
		{"old", earlier, earlier, []model.What{refreshed, created}, wire.GrantPending},
		{"busy", earlier, now, []model.What{refreshed, refreshed, refreshed, created}, wire.GrantPending},
		{"revoked-before", earlier, earlier, []model.What{reactivated, revoked, disconnected, created}, wire.GrantPending},
		{"reauthorised", earlier, now, []model.What{model.WhatReauthorised, refreshed, created}, wire.GrantKept}, // the old grant may live on
		{"reauthorised-again", earlier, now, []model.What{model.WhatReauthorised, refreshed, reactivated, revoked, disconnected, created}, wire.GrantKept},
		{"recovered", earlier, now, []model.What{reactivated, refreshed, created}, wire.GrantPending},
		{"back", earlier, now, []model.What{refreshed, reactivated, revoked, disconnected, created}, wire.GrantRevoked},
		{"was-dead", earlier, now, []model.What{reactivated, dead, created}, wire.GrantEnded},
		{"new", now, now, []model.What{refreshed, created}, ""},
	} {
		world.add(a.id, model.StateActive, a.created, a.newest, a.lines...)
		if a.report != "" {
			reports["acme/"+a.id] = a.report
		}
		if a.report == wire.GrantPending {
			ends = append(ends, a.id)
		}
	}
	o := newOffboarding(t, world)
	j, _, err := o.Jobs.StartJob(t.Context(), jobs.Job{ID: "r1", AskedAt: asked, Rate: 1000})
	if err != nil {
		t.Fatal(err)
	}
	if got := reported(t, o, j); !maps.Equal(got, reports) {
		t.Errorf("the report says %v, want %v", got, reports)
	}
	w := &work{pace: rate.NewLimiter(rate.Inf, 1)}
	for j.Stage == jobs.StageDisconnecting {
		if err = o.step(t.Context(), j, w); err == nil {
			j, err = o.Jobs.MassRevocation("r1")
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	slices.Sort(ends)
	if slices.Sort(world.ended); !slices.Equal(world.ended, ends) || j.Accounts != len(reports) {
		t.Errorf("%v were ended, want %v; the job counts %d of %d", world.ended, ends, j.Accounts, len(reports))
	}
}

// Accounts returns the accounts in two pages.
func (h *histories) Accounts(_ context.Context, q model.Query) (model.Page, error) {
	half := len(h.all) / 2
	if q.After == (model.Ref{}) {
		return model.Page{Accounts: h.all[:half], Next: h.all[half-1].Ref}, nil
	}
	return model.Page{Accounts: h.all[half:]}, nil
}

// Disconnect implements Accounts.
func (h *histories) Disconnect(_ context.Context, ref model.Ref, _ model.Revoke) (a model.AccountView, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ended = append(h.ended, ref.ID)
	return a, nil
}

// DisconnectLeaked implements Accounts.
func (h *histories) DisconnectLeaked(ctx context.Context, ref model.Ref, since time.Time) (model.AccountView, error) {
	var a model.AccountView
	last, err := a.FindLastConnection(func() ([]model.NumberedLine, error) {
		page, err := h.History(ctx, ref, 0, 1000)
		return page.Lines, err
	})
	if err != nil || last.IsSince(since) {
		return a, err
	}
	return h.Disconnect(ctx, ref, model.RevokeLeaked)
}

// Remove implements Accounts.
func (h *histories) Remove(context.Context, model.Ref) error { panic("a report changes nothing") }

// History implements Accounts.
func (h *histories) History(_ context.Context, ref model.Ref, below uint64, limit int) (page model.History, _ error) {
	for _, l := range h.lines[ref.ID] {
		switch {
		case below != 0 && l.Number >= below:
		case len(page.Lines) == limit:
			page.Next = page.Lines[limit-1].Number
			return page, nil
		default:
			page.Lines = append(page.Lines, l)
		}
	}
	return page, nil
}

func TestAReportCountsDeletedAccountsWhoseGrantsMayBeValid(t *testing.T) {
	asked := time.Now().Add(-time.Hour).UTC()
	world := &histories{lines: map[string][]model.NumberedLine{}}
	for _, id := range []string{"a", "b"} {
		world.add(id, model.StateDisconnected, asked.Add(-time.Hour), time.Now(), model.WhatRevoked, model.WhatDisconnected)
	}
	o := newOffboarding(t, world)
	for third, want := range map[model.GrantOutcome]int{model.GrantRevoked: 0, model.GrantAlreadyInvalid: 0, model.GrantRefused: 1, model.GrantPending: 1} {
		j := jobs.Job{ID: "r1", AskedAt: asked, Accounts: 3, Grants: map[model.GrantOutcome]int{model.GrantRevoked: 2}}
		j.Grants[third]++
		if third != model.GrantPending {
			j.Stage = jobs.StageDone
		}
		if report := signedReport(t, o, j); report.OtherGrants["deleted"] != want || len(report.GrantsWithoutAccount) != want {
			t.Errorf("the deleted account was %s, and the report is %+v", third, report)
		}
	}
}

func TestWhichDeletionsAReportCounts(t *testing.T) {
	done := time.Now()
	during, later := done.Add(-time.Second), done.Add(time.Second)
	refused, revoked := map[model.GrantOutcome]int{model.GrantRefused: 1}, map[model.GrantOutcome]int{model.GrantRevoked: 1}
	for name, c := range map[string]struct {
		counted  map[model.GrantOutcome]int // by the revocation
		deletion jobs.Job
		want     int
	}{
		"no record has the outcome":  {want: 1},
		"of the integration":         {deletion: jobs.Job{AskedAt: during, Accounts: 1, Grants: refused, Unrevoked: map[string]string{"crm": ""}}, want: 1},
		"of another integration":     {deletion: jobs.Job{AskedAt: during, Accounts: 1, Grants: refused, Unrevoked: map[string]string{"chat": ""}}},
		"of an unknown integration":  {deletion: jobs.Job{AskedAt: during, Accounts: 1, Grants: refused}, want: 1},
		"a newer grant is refused":   {counted: revoked, deletion: jobs.Job{AskedAt: later, Accounts: 1, Grants: refused}},
		"the record has been reused": {counted: refused, deletion: jobs.Job{AskedAt: later, Accounts: 1, Grants: revoked}, want: 1},
	} {
		j := jobs.Job{ID: "r1", Integration: "crm", Stage: jobs.StageDone, DoneAt: done, Accounts: 1, Grants: c.counted}
		if got := countDeleted(j, listed{}, []jobs.Job{c.deletion}); got != c.want {
			t.Errorf("%s: %d, want %d", name, got, c.want)
		}
	}
}

func TestAReportCountsErasedGrantsWithoutAnAccount(t *testing.T) {
	asked := time.Now().Add(-time.Hour).UTC()
	world := &histories{lines: map[string][]model.NumberedLine{}}
	for _, id := range []string{"a", "b"} {
		world.add(id, model.StateDisconnected, asked.Add(-time.Hour), time.Now(), model.WhatRevoked, model.WhatDisconnected)
	}
	o := newOffboarding(t, world)
	grant := model.AccountlessGrant{Ref: model.Ref{Tenant: "globex", ID: "a"}}
	grant.Outcome = model.GrantKept
	if err := o.Owned.Accountless.Record(t.Context(), grant); err != nil {
		t.Fatal(err)
	}
	j := jobs.Job{ID: "r1", AskedAt: asked, Stage: jobs.StageDone, Accountless: map[string]int{"unconfirmed": 1}}
	if got := signedReport(t, o, j).OtherGrants; !maps.Equal(got, j.Accountless) {
		t.Errorf("before the deletion, the report has %v", got)
	}
	if err := o.Owned.Accountless.Erase(t.Context(), "globex", ""); err != nil {
		t.Fatal(err)
	}
	if got := signedReport(t, o, j).OtherGrants; !maps.Equal(got, map[string]int{"deleted": 1}) {
		t.Errorf("after the deletion, the report has %v", got)
	}
}
