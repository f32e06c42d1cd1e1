package offboarding

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// selectable is a world whose list of accounts follows the query.
type selectable struct {
	*histories
	err error // of each list
}

func (s selectable) Accounts(_ context.Context, q model.Query) (page model.Page, _ error) {
	for _, a := range s.all {
		if (q.Tenant == "" || q.Tenant == a.Tenant) && (q.Integration == "" || q.Integration == a.Integration) {
			page.Accounts = append(page.Accounts, a)
		}
	}
	return page, s.err
}

// TestNoSelectionEndsALaterGrant tries each pair of selections, a year apart, with one account that
// was connected in between.
func TestNoSelectionEndsALaterGrant(t *testing.T) {
	var selections []Revocation
	for _, tenant := range []string{"", "acme", "globex"} {
		for _, integration := range []string{"", "gone", "other"} {
			selections = append(selections, Revocation{Tenant: tenant, Integration: integration, Repeat: KeepLaterGrants})
		}
	}
	selects := func(r Revocation) bool { return r.Tenant != "globex" && r.Integration != "other" }
	now, lastYear := time.Now(), time.Now().AddDate(-1, 0, 0)
	world := selectable{histories: &histories{lines: map[string][]model.NumberedLine{}}}
	world.add("back", model.StateActive, lastYear.Add(-time.Hour), now, model.WhatRefreshed) // its history is cut off
	o := newOffboarding(t, world)
	before := addDone(t, o, Revocation{Tenant: "nobody"}, lastYear)
	for _, first := range selections {
		for _, second := range selections {
			lastYear = lastYear.Add(time.Minute)
			earlier := addDone(t, o, first, lastYear)
			second.After, before = before, earlier
			j, created, err := o.Revoke(t.Context(), second)
			switch same := first.Tenant == second.Tenant && first.Integration == second.Integration; {
			case same && (created || j.ID != earlier || err != nil):
				t.Errorf("%+v is not taken for a repetition: %v", second, err)
			case !same && selects(first) && selects(second) && !errors.Is(err, ErrConnectedSince):
				t.Errorf("%+v after %+v: %v", second, first, err)
			case !same && (!selects(first) || !selects(second)) && !created:
				t.Errorf("%+v after %+v does not begin: %v", second, first, err)
			}
			if created { // it must not count for the next pair
				if _, err := o.Jobs.ChangeJob(t.Context(), j, func(j *jobs.Job) { j.AskedAt = time.Time{} }); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
}

// addDone stores a revocation that is done, and returns its id.
func addDone(t *testing.T, o *Offboarding, r Revocation, at time.Time) string {
	t.Helper()
	j, err := o.Jobs.AddRevocation(t.Context(), jobs.Job{ID: model.NewID(), Tenant: r.Tenant, Integration: r.Integration, AskedAt: at})
	if err == nil {
		_, err = o.Jobs.ChangeJob(t.Context(), j, func(j *jobs.Job) { j.Stage, j.DoneAt = jobs.StageDone, at })
	}
	if err != nil {
		t.Fatal(err)
	}
	return j.ID
}

// TestRevocationIsRememberedAfterManyOthers, as when a script goes through all tenants twice.
func TestRevocationIsRememberedAfterManyOthers(t *testing.T) {
	o, at := newOffboarding(t, nil), time.Now().Add(-time.Hour)
	first := addDone(t, o, Revocation{Tenant: "acme"}, at)
	const tenants, repeats = 110, 120
	for i := range tenants + repeats {
		addDone(t, o, Revocation{Tenant: fmt.Sprint("t", min(i, tenants-1))}, at.Add(time.Duration(i+1)*time.Second))
	}
	if j, created, err := o.Revoke(t.Context(), Revocation{Tenant: "acme", Repeat: KeepLaterGrants}); created || j.ID != first || err != nil {
		t.Errorf("the first revocation is forgotten: %+v, %v", j, err)
	}
	if all, err := o.Jobs.MassRevocations(); len(all) >= 1+tenants+repeats || err != nil {
		t.Errorf("%d jobs are kept, so none that is superseded was forgotten: %v", len(all), err)
	}
}

// TestOverlapWithARunningRevocation: accounts that it has yet to reach do not stop a wider one, but
// one that is back does, and so does a list that cannot be read.
func TestOverlapWithARunningRevocation(t *testing.T) {
	now := time.Now()
	for name, c := range map[string]struct {
		lines      []model.What
		list, want error
	}{
		"not reached": {lines: []model.What{model.WhatRefreshed, model.WhatRefreshed, model.WhatRefreshed, model.WhatCreated}},
		"back":        {lines: []model.What{model.WhatReactivated, model.WhatDisconnected, model.WhatCreated}, want: ErrConnectedSince},
		"unknown":     {list: model.ErrNoQuorum, want: model.ErrNoQuorum},
	} {
		world := selectable{&histories{lines: map[string][]model.NumberedLine{}}, c.list}
		world.add("ada", model.StateActive, now.Add(-time.Hour), now, c.lines...)
		world.all[0].UpdatedAt = now
		o := newOffboarding(t, world)
		if _, err := o.Jobs.AddRevocation(t.Context(), jobs.Job{ID: "r1", Tenant: "acme", AskedAt: now.Add(-90 * time.Second)}); err != nil {
			t.Fatal(err)
		}
		if _, created, err := o.Revoke(t.Context(), Revocation{Repeat: KeepLaterGrants}); !errors.Is(err, c.want) || created != (c.want == nil) {
			t.Errorf("%s: begun: %v, %v; want %v", name, created, err, c.want)
		}
	}
}
