package dashboard_test

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// TestNamesComeBeforeIDs on every page that shows a tenant or an account, and stay text.
func TestNamesComeBeforeIDs(t *testing.T) {
	w := apitest.NewWorld(t)
	const name, escaped = `<i>شركة</i> & 株式会社`, "&lt;i&gt;شركة&lt;/i&gt; &amp; 株式会社"
	w.NameTenants(t, "acme", name)
	w.Records[model.Ref{Tenant: "acme", ID: "gh"}].State = model.StateNeedsReauth
	p := w.SignIn(t, apitest.AdminKey)
	for _, path := range []string{"/ui/", "/ui/tenants", "/ui/tenants/acme", "/ui/tenants/acme/offboard", "/ui/search?q=acme", "/ui/cluster/keys"} {
		p.Sees(path, escaped)
		p.SeesNot(path, "<i>")
	}
	p.Sees("/ui/", "<bdi>"+escaped+`</bdi> · <bdi>gh</bdi></a><span class="id">acme/gh</span>`)
	p.Sees("/ui/events/tenants?ids=acme,globex", "株式会社")
	w.SignIn(t, apitest.GlobexKey).SeesNot("/ui/events/tenants?ids=acme,globex", "株式会社")

	if rec := p.Post("/ui/tenants/acme/name", "name", "Acme Corp"); rec.Code != http.StatusSeeOther {
		t.Fatal(apitest.TextOf(rec))
	}
	p.Sees("/ui/tenants/acme", "<h1>Acme Corp</h1>")
	if rec := p.Post("/ui/tenants/acme/name", "name", strings.Repeat("é", 200)); rec.Code != http.StatusBadRequest || !strings.Contains(rec.Body.String(), "aria-invalid") {
		t.Errorf("a name of 400 bytes: %s", apitest.TextOf(rec))
	}
}

func TestSearchFindsEachKindWithinTheKeysScope(t *testing.T) {
	w := apitest.NewWorld(t)
	w.NameTenants(t, "acme", "Müller & Söhne", "globex", "Globex")
	r := w.Records[model.Ref{Tenant: "acme", ID: "sl"}]
	r.User, r.DisplayName = "auth0|42", "Sales workspace"
	w.Key(t, access.Key{Name: "nightly sync", Tenant: "acme", Permissions: []string{wire.PermTokensRead}})
	operator, other := w.SignIn(t, apitest.AdminKey), w.SignIn(t, apitest.GlobexKey)
	for text, links := range map[string][]string{
		"MÜLLER":    {`"/ui/tenants/acme"`, `"/ui/accounts/acme/gh"`},
		"sales":     {`"/ui/accounts/acme/sl"`},
		" acme/gh ": {`"/ui/accounts/acme/gh"`},
		"auth0|42":  {`"/ui/accounts?tenant=acme&amp;user=auth0%7C42"`},
		"nightly":   {`"/ui/keys?id=`},
	} {
		operator.Sees("/ui/search?q="+url.QueryEscape(text), links...)
		other.Sees("/ui/search?q="+url.QueryEscape(text), "Nothing matches")
	}
	operator.Sees("/ui/search?q=slac", `"/ui/integrations/slack"`)
	operator.Sees("/ui/search?q=", "What are you looking for?")
	operator.SeesNot("/ui/search?q="+url.QueryEscape("<i>"), "<i>")
}

func TestTenantsPageShowsOnlyWhatTheKeyMayDo(t *testing.T) {
	w := apitest.NewWorld(t)
	w.NameTenants(t, "acme", "Acme Corp", "globex", "Globex Ltd")
	r := w.Records[model.Ref{Tenant: "acme", ID: "sl"}]
	r.User, r.Lines = "ann", append(r.Lines, model.NumberedLine{Number: 9, Line: model.Line{What: model.WhatNeedsReauth, Reason: "token_revoked"}})
	w.Key(t, access.Key{Name: "nightly sync", Tenant: "acme", Permissions: []string{wire.PermTokensRead}})
	const page = "/ui/tenants/acme"
	const account, user, event, key, rename, offboardUser, offboard = `"/ui/accounts/acme/sl"`, "user=ann", "token_revoked", "nightly sync", "Save the name", "Offboard the user", "Offboard the tenant"
	parts := []string{account, user, event, rename, key, offboardUser, offboard}
	for secret, n := range map[string]int{apitest.AdminKey: 7, apitest.AcmeBoss: 6, apitest.AcmeKey: 4, apitest.GithubKey: 0} {
		p := w.SignIn(t, secret)
		p.Sees(page, append(parts[:n:n], "Acme Corp")...)
		p.SeesNot(page, parts[n:]...)
	}
	other := w.SignIn(t, apitest.GlobexKey)
	other.Sees("/ui/tenants", "Globex Ltd")
	other.SeesNot("/ui/tenants", "Acme")
	there, absent := other.Get(page), other.Get("/ui/tenants/none")
	pageTime := regexp.MustCompile(`<time .*?</time>`)
	isSame := pageTime.ReplaceAllString(apitest.TextOf(there), "") == pageTime.ReplaceAllString(apitest.TextOf(absent), "")
	if there.Code != http.StatusNotFound || !isSame {
		t.Errorf("another tenant: %s\nno tenant: %s", apitest.TextOf(there), apitest.TextOf(absent))
	}
}

var earlierField = regexp.MustCompile(`name="earlier" value="([^"]*)"`)

// TestOffboardingNeedsTheTypedIDAndHappensOnce for a tenant and for a user: a form that is sent again does not delete
// whoever has the id by then.
func TestOffboardingNeedsTheTypedIDAndHappensOnce(t *testing.T) {
	for _, c := range []struct{ user, query, id, accounts string }{
		{"", "", "acme", "<b>2</b> <span>accounts"},
		{"auth0|42", "?user=auth0%7C42", "auth0|42", "<b>1</b> <span>account"},
	} {
		w := apitest.NewWorld(t)
		w.Records[model.Ref{Tenant: "acme", ID: "sl"}].User = "auth0|42"
		p, form, progress := w.SignIn(t, apitest.AdminKey), "/ui/tenants/acme/offboard"+c.query, "/ui/tenants/acme/deletion"+c.query
		stage := func() jobs.Stage {
			j, _ := w.Registry.Jobs.UserDeletion("acme", c.user) // without a deletion, there is no stage
			return j.Stage
		}
		p.Sees(form, c.accounts, "cannot be undone")
		for _, typed := range []string{"", "yes", strings.ToUpper(c.id)} {
			if rec := p.Post(form, "confirm", typed); rec.Code != http.StatusBadRequest || stage() != "" {
				t.Fatalf("with %q typed: %s", typed, apitest.TextOf(rec))
			}
		}
		if rec := p.Post("/ui/tenants/acme/offboard?user=", "confirm", "acme"); rec.Code != http.StatusBadRequest {
			t.Fatalf("without a user's id: %s", apitest.TextOf(rec))
		}
		if rec := w.SignIn(t, apitest.AcmeKey).Post(form, "confirm", c.id); rec.Code != http.StatusForbidden || stage() != "" {
			t.Fatalf("without the permission: %s", apitest.TextOf(rec))
		}
		if to := p.Post(form, "confirm", c.id).Header().Get("Location"); to != progress || stage() != jobs.StageDisconnecting {
			t.Fatalf("the form leads to %q, and the stage is %q", to, stage())
		}
		p.Sees(progress, "under way", "data-live")
		_, err := w.Registry.Jobs.ChangeJob(t.Context(), jobs.Job{Tenant: "acme", User: c.user}, func(j *jobs.Job) {
			j.Stage, j.DoneAt, j.Grants = jobs.StageDone, time.Now(), map[model.GrantOutcome]int{model.GrantRefused: 1}
		})
		if err != nil {
			t.Fatal(err)
		}
		p.Sees(progress, "Download the receipt", "refused to revoke")
		receipt := p.Get("/ui/tenants/acme/receipt" + c.query)
		if deleted, _, err := jobs.OpenReceipt(receipt.Body.Bytes()); err != nil || deleted.Tenant != "acme" || deleted.User != c.user {
			t.Errorf("the receipt is for %v: %v", deleted, err)
		}

		// The accounts of this world are still there, as if they had been connected since.
		if p.Post(form, "confirm", c.id); stage() != jobs.StageDone {
			t.Fatal("the old form has started another deletion")
		}
		p.Sees(form, "was deleted on")
		if p.Post(form, "confirm", c.id, "earlier", earlierField.FindStringSubmatch(p.Get(form).Body.String())[1]); stage() != jobs.StageDisconnecting {
			t.Error("a new form has not started another deletion")
		}
	}
}

// TestOneShareReadsTheSameEverywhere takes 14.5%, which different roundings turn into different numbers.
func TestOneShareReadsTheSameEverywhere(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Facts = func(f *health.Facts) {
		f.Reports[0].Accounts = []model.Count{{Integration: "github", State: model.StateActive, Accounts: 171}, {Integration: "github", State: model.StateNeedsReauth, Accounts: 29}}
	}
	p, want := w.SignIn(t, apitest.AdminKey), health.Percent(29, 200)
	p.Sees("/ui/", "29 of 200 github accounts need reauth ("+want+")", ">"+want+"</td>")
	p.Sees("/ui/integrations/github", want+" of github accounts")
}

func TestClusterPageShowsTheBackups(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	p.Sees("/ui/cluster", "no schedule", "grantd backup FILE")
	w.Facts = func(f *health.Facts) {
		old := health.BackupSchedule{Address: "s3://backups/eu", Every: 6 * time.Hour, Keep: 24, Last: time.Now().Add(-30 * time.Hour)}
		recent := old
		recent.Last = time.Now().Add(-3 * time.Hour)
		f.Reports = append(f.Reports, health.Report{Node: "n2", Backups: &old}, health.Report{Node: "n3", Backups: &recent})
	}
	p.Sees("/ui/cluster", "3 h ago", "every 6 h", "grantd backup verify s3://backups/eu")
	p.Sees("/ui/cluster/keys", "primary", "grantd seal rotate")
	reader := w.Key(t, access.Key{Tenant: wire.All, Permissions: []string{wire.PermAccountsRead}})
	if rec := w.Call("GET", "/v1/status", reader, ""); strings.Contains(rec.Body.String(), "s3://") {
		t.Errorf("a key without the permission admin learns of the bucket: %s", rec.Body)
	}
}
