package dashboard_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

// TestPagesSayOnlyThatWorksWhatDid: what nobody has tried is not green.
func TestPagesSayOnlyThatWorksWhatDid(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Facts = func(f *health.Facts) { f.Memory, f.Away = health.Memory{}, nil }
	p := w.SignIn(t, apitest.AdminKey)
	const page, working, untried = "/ui/integrations/slack", "The provider accepts this client since", "Not confirmed yet"
	accept := func() {
		t.Helper()
		in, _ := w.Registry.Integrations.Integration("slack")
		if err := w.Registry.Integrations.MarkRecovered(t.Context(), "slack", in.Version); err != nil {
			t.Fatal(err)
		}
	}
	check := func(when, has, lacks string) {
		t.Helper()
		t.Log(when)
		p.Sees(page, has)
		p.SeesNot(page, lacks)
	}
	check("new", untried, working)
	p.Sees("/ui/integrations", "not confirmed yet")
	p.Sees("/ui/", "not confirmed yet")
	p.Post("/ui/start", "tenant", "acme", "id", "crm", "provider", "salesforce", "client_id", "c1", "secret", "s")
	p.Sees("/ui/integrations/crm", "Not tried yet") // it has no accounts
	accept()
	check("after a token", working, untried)
	p.Post(page+"/branding", "display_name", "Acme")
	check("with another name", working, untried)
	p.Post(page+"/secret", "secret", "another")
	check("with another secret", untried, working)
	accept()
	in, _ := w.Registry.Integrations.Integration("slack")
	if err := w.Registry.Integrations.MarkBroken(t.Context(), "slack", in.Version, "invalid_client"); err != nil {
		t.Fatal(err)
	}
	check("refused", "The provider refuses this client", working)
	p.Post(page+"/secret", "secret", "a third one")
	check("corrected", untried, working)
}

// TestFindingIsOnEachPageThatItIsAbout, and leads there.
func TestFindingIsOnEachPageThatItIsAbout(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Seed("acme", "dead", "github")
	w.Records[model.Ref{Tenant: "acme", ID: "dead"}].State = model.StateNeedsReauth
	p := w.SignIn(t, apitest.AdminKey)
	const finding, list = "50% of github accounts need reauth since", "/ui/accounts?integration=github&amp;state=needs_reauth"
	p.Sees("/ui/", "5 of 10 github accounts need reauth (50%)", `href="`+list+`"`)
	p.SeesNot("/ui/", "grantd accounts list") // the page that it leads to can do it
	for _, path := range []string{strings.ReplaceAll(list, "&amp;", "&"), "/ui/integrations/github", "/ui/accounts/acme/dead"} {
		p.Sees(path, finding)
	}
	for _, path := range []string{"/ui/integrations/slack", "/ui/accounts/acme/sl", "/ui/accounts?integration=slack&state=needs_reauth", "/ui/cluster"} {
		p.SeesNot(path, finding)
	}

	now := time.Now()
	w.Facts = func(f *health.Facts) {
		f.Now, f.Memory = now, health.Memory{}
		f.Reports[0].Providers = map[string]model.ProviderHealth{"github": {Contact: model.Contact{FailingSince: now.Add(-time.Hour), Failed: now, Reason: "HTTP 502"}}}
	}
	for _, path := range []string{"/ui/", "/ui/integrations/github", "/ui/accounts/acme/gh"} {
		p.Sees(path, "HTTP 502")
	}
	p.SeesNot("/ui/accounts/acme/sl", "HTTP 502")
	w.Facts = nil
	p.Sees("/ui/cluster", "Node n2 is away")
	p.Sees("/ui/", "Node n2 is away.", `href="/ui/cluster#nodes"`)
}

// TestFirstStartShowsTheWayToAToken, and what to register before an integration is made.
func TestFirstStartShowsTheWayToAToken(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Facts = func(f *health.Facts) {
		*f = health.Facts{Now: f.Now, Shards: 1, Reports: []health.Report{{Node: "n1", Shards: []uint16{0}}}}
	}
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/", `href="/ui/start">Connect the first account`)
	p.SeesNot("/ui/", "All is well")
	p.Sees("/ui/start?provider=salesforce", `id="callback" readonly value="https://grants.example.com/callback"`)
}

// TestOneStateHasOneName.
func TestOneStateHasOneName(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Seed("acme", "dead", "github")
	r := w.Records[model.Ref{Tenant: "acme", ID: "dead"}]
	r.State, r.Reason = model.StateNeedsReauth, "invalid_grant"
	r.Lines = append(r.Lines, model.NumberedLine{Number: 9, Line: model.Line{What: model.WhatNeedsReauth}})
	p := w.SignIn(t, apitest.AdminKey)
	for _, path := range []string{"/ui/", "/ui/accounts", "/ui/accounts/acme/dead", "/ui/integrations", "/ui/integrations/github", "/ui/events"} {
		page := p.Get(path).Body.String()
		if !regexp.MustCompile(`(?i)needs? reauth`).MatchString(page) {
			t.Errorf("%s does not name the state: %s", path, page)
		}
		if other := regexp.MustCompile(`(?i)>dead<|grant died|need their|need its`).FindString(page); other != "" {
			t.Errorf("%s calls it %q", path, other)
		}
	}
	p.Sees("/ui/integrations", `class="number">Need reauth`, `class="number more">Active`) // on phones, the more important one stays
}

// TestSilentNodesLeaveDoubt: a node that does not answer may know of trouble.
func TestSilentNodesLeaveDoubt(t *testing.T) {
	w := goodWorld(t)
	silentNode(w)
	p := w.SignIn(t, apitest.AdminKey)
	for _, path := range []string{"/ui/", "/ui/cluster"} {
		p.Sees(path, "Nothing is found, but not all is known", "n3")
		p.SeesNot(path, "All is well", `class="card status good"`)
	}
}

func TestRestingAccountIsNotShownAsLate(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Facts = func(f *health.Facts) { f.Memory, f.Away = health.Memory{}, nil }
	p, a := w.SignIn(t, apitest.AdminKey), w.Records[model.Ref{Tenant: "acme", ID: "sl"}]
	a.Credential.LastRefreshAt, a.Credential.ExpiresAt = time.Now().Add(-2*time.Hour), time.Now().Add(-time.Hour)
	for page, text := range map[string]string{"/ui/accounts": "resting", "/ui/accounts/acme/sl": "Nobody has used it lately"} {
		a.Schedule.Resting = false
		p.SeesNot(page, text)
		a.Schedule.Resting = true
		p.Sees(page, text)
	}
}

func TestTotalsSayHowManyAccountsRest(t *testing.T) {
	w := apitest.NewWorld(t)
	id := w.Records[model.Ref{Tenant: "acme", ID: "sl"}].Integration
	w.Facts = func(f *health.Facts) {
		f.Reports = f.Reports[:1]
		f.Reports[0].Accounts = []model.Count{{Integration: id, State: model.StateActive, Accounts: 200}, {Integration: id, State: model.StateActive, Accounts: 1800, Resting: true}}
	}
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/", "accounts are active (1,800 resting)")
	p.Sees("/ui/integrations/"+id, "2,000 active (1,800 resting)")
}

func TestIntegrationWhoseTokensExpireIsShownAsLate(t *testing.T) {
	w := apitest.NewWorld(t)
	id := w.Records[model.Ref{Tenant: "acme", ID: "sl"}].Integration
	w.Facts = func(f *health.Facts) { f.Memory, f.Reports[0].Expired = health.Memory{}, []string{id} }
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/integrations", ">late<")
	p.Sees("/ui/integrations/"+id, "The refreshes of "+id+" are late")
}
