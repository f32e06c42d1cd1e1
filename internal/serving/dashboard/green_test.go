package dashboard_test

import (
	"context"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

var summaryCard = regexp.MustCompile(`class="card status ?(\w*)"`)

// wantSummary checks the colour of a page's summary, and returns the page.
func wantSummary(p *apitest.Person, path string, want rating.Rating) string {
	p.T.Helper()
	page := p.Get(path).Body.String()
	found := summaryCard.FindStringSubmatch(page)
	if found == nil || rating.Rating(found[1]) != want {
		p.T.Errorf("%s has the summary %q, want %q", path, found, want)
	}
	return page
}

// goodWorld returns a world in which everything was seen to work, with some further accounts of slack.
func goodWorld(t *testing.T, slack ...model.Count) *apitest.World {
	w := apitest.NewWorld(t)
	w.Silent = nil
	w.Facts = func(f *health.Facts) {
		counts := append([]model.Count{{Integration: "github", State: model.StateActive, Accounts: 100}}, slack...)
		*f = health.Facts{Now: f.Now, Shards: 1, Reports: []health.Report{{Node: "n1", Shards: []uint16{0}, Accounts: counts}}}
	}
	for _, id := range []string{"github", "slack"} {
		in, _ := w.Registry.Integrations.Integration(id)
		if err := w.Registry.Integrations.MarkRecovered(t.Context(), id, in.Version); err != nil {
			t.Fatal(err)
		}
	}
	return w
}

func TestOverviewIsNoBetterThanAnIntegration(t *testing.T) {
	active := model.Count{Integration: "slack", State: model.StateActive, Accounts: 100}
	dead := model.Count{Integration: "slack", State: model.StateNeedsReauth, Accounts: 1}
	for name, c := range map[string]struct {
		accounts []model.Count
		// isNew adds an integration that has never got a token. failure is the last attempt to connect with it.
		isNew   bool
		failure model.Event
		want    rating.Rating
		says    string
	}{
		"all work":          {accounts: []model.Count{active}, want: rating.Good, says: "All is well"},
		"one does not work": {accounts: []model.Count{active, dead}, want: rating.Warning, says: "1 of 101"},
		"none works":        {accounts: []model.Count{dead}, want: rating.Bad, says: "No account works"},
		"never tried":       {isNew: true, want: rating.Unknown, says: "not all is known"},
		"refused secret":    {isNew: true, failure: model.Event{Reason: "invalid_client"}, want: rating.Bad, says: "Correct the client secret"},
		"declined":          {isNew: true, failure: model.Event{Reason: "access_denied"}, want: rating.Warning, says: "declined"},
		"needs an approval": {
			isNew: true, failure: model.Event{Reason: "invalid_client", ApprovalURL: "https://grants.example.com/a", ApprovalRequired: true},
			want: rating.Warning, says: "must approve",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, id := goodWorld(t, c.accounts...), "slack"
			if c.isNew {
				id = "crm"
				w.Call("PUT", "/v1/integrations/crm", apitest.AdminKey, `{"provider":"github","client_id":"c"}`)
			}
			if e := c.failure; e.Reason != "" {
				e.ID, e.Type, e.At = "e1", model.EventLinkFailed, time.Now().Add(time.Minute)
				e.Ref, e.Integration = model.Ref{Tenant: "acme", ID: "new"}, id
				w.Events.Add(1, e)
			}
			p := w.SignIn(t, apitest.AdminKey)
			page := wantSummary(p, "/ui/integrations/"+id, c.want)
			if blames := strings.Contains(page, "Correct the client secret"); blames != (name == "refused secret") {
				t.Errorf("the integration's page blames the secret: %v", blames)
			}
			p.Sees("/ui/", c.says)
			if c.want == rating.Good || c.want == rating.Unknown {
				wantSummary(p, "/ui/", c.want)
				return
			}
			p.Sees("/ui/", `<li class="`+string(c.want)+`"><div class="grow"><h3><a href="/ui/integrations/`+id)
			p.SeesNot("/ui/", "All is well")
		})
	}
}

func TestOverviewReadsEventsOnlyForANewIntegration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const omission = "no time to read all events"
		w := goodWorld(t)
		w.Call("PUT", "/v1/integrations/crm", apitest.AdminKey, `{"provider":"github","client_id":"c"}`)
		w.Events.Add(1, model.Event{ID: "e1", Type: model.EventLinkFailed, At: time.Now(), Integration: "github"})
		slowEvents(w)
		w.SignIn(t, apitest.AdminKey).Sees("/ui/", omission)
		synctest.Sleep(8 * 24 * time.Hour)
		p := w.SignIn(t, apitest.AdminKey)
		p.SeesNot("/ui/", omission)
		wantSummary(p, "/ui/", rating.Unknown)
	})
}

// TestOnlyARevokedGrantIsGreen on the pages of a disconnect, a batch and an offboarding.
func TestOnlyARevokedGrantIsGreen(t *testing.T) {
	const helpURL = "reviewing-your-authorized-oauth-apps"
	for name, c := range map[string]struct {
		outcome model.GrantOutcome
		others  map[string]int
		want    rating.Rating
	}{
		"revoked":                  {model.GrantRevoked, map[string]int{"revoked": 1}, rating.Good},
		"ended":                    {model.GrantAlreadyInvalid, nil, rating.Good},
		"pending":                  {model.GrantPending, nil, rating.Warning},
		"refused":                  {model.GrantRefused, nil, rating.Bad},
		"no way":                   {model.GrantNotRevocable, nil, rating.Warning},
		"kept":                     {model.GrantKept, nil, rating.Warning},
		"unknown":                  {model.GrantUnknown, nil, rating.Unknown},
		"of a later version":       {"postponed", nil, rating.Unknown},
		"an earlier holder's":      {model.GrantRevoked, map[string]int{"other_person": 1}, rating.Warning},
		"an earlier one refused":   {model.GrantRevoked, map[string]int{"refused": 1}, rating.Bad},
		"earlier ones not counted": {model.GrantRevoked, map[string]int{"not_counted": 1}, rating.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := apitest.NewWorld(t)
				w.Revocations.Account = model.AccountRevocations{
					Last: &model.RevocationSummary{RevocationStatus: model.RevocationStatus{Outcome: c.outcome}}, Others: c.others,
				}
				p := w.SignIn(t, apitest.AdminKey)
				wantHelp := func(what, page string) {
					t.Helper()
					if has := strings.Contains(page, helpURL); has != (c.want != rating.Good) {
						t.Errorf("%s says where to remove the app: %v", what, has)
					}
				}

				to := p.Post("/ui/accounts/acme/gh/disconnect", "sure", "yes").Header().Get("Location")
				wantHelp("the account", wantSummary(p, to, rating.Worst(c.want, rating.Unknown))) // A disconnected account is grey.
				p.SeesNot(to, "notice good")

				result := batch.Result{Outcome: batch.Pending, Integration: "github"}
				to = finishBatch(t, w, p, "disconnect", result)
				wantHelp("the batch", wantSummary(p, to, c.want))
				if isSuccess := strings.Contains(p.Get(to+"/results.csv").Body.String(), "succeeded"); isSuccess != (c.want == rating.Good) {
					t.Errorf("the export reports a success: %v", isSuccess)
				}
				p.Sees("/ui/accounts", `<li class="`+string(c.want)+`"><div class="grow"><a href="`+to)

				finishDeletion(t, w, "", func(j *jobs.Job) {
					j.Grants, j.OtherGrants = map[model.GrantOutcome]int{model.GrantRevoked: 1}, c.others
					j.Grants[c.outcome]++
					j.Unrevoked = map[string]string{"github~acme": "github"} // This integration has left with the tenant.
				})
				page := wantSummary(p, "/ui/tenants/acme/deletion", c.want)
				wantHelp("the deletion", page)
				if hasTick := strings.Contains(page, `class="done">Revoke`); hasTick != (c.want == rating.Good) {
					t.Errorf("the revocation has a tick: %v", hasTick)
				}
			})
		})
	}
}

// finishBatch runs a batch in which the account acme/gh has some results, and returns the address of its page.
func finishBatch(t *testing.T, w *apitest.World, p *apitest.Person, action string, results ...batch.Result) string {
	t.Helper()
	runner := batch.New(&w.Forms, &w.Forms, slog.New(slog.DiscardHandler))
	go runner.Run(t.Context(), func() bool { return false })
	items := make([]batch.Item, len(results))
	for i := range items {
		items[i] = batch.Item{Account: "acme/gh", Generation: uint64(i), CreatedAt: wire.At(w.Records[model.Ref{Tenant: "acme", ID: "gh"}].CreatedAt).Time}
	}
	work := func(_ context.Context, item batch.Item) (batch.Result, error) { return results[item.Generation], nil }
	if err := runner.Start(t.Context(), batch.Owner(p.Token), batch.Batch{ID: "b1", Action: action}, items, work); err != nil {
		t.Fatal(err)
	}
	synctest.Wait()
	return "/ui/batches/b1"
}

func TestBatchIsNoBetterThanItsWorstResult(t *testing.T) {
	for outcome, want := range map[batch.Outcome]rating.Rating{
		batch.Succeeded: rating.Good, batch.Skipped: rating.Unknown, batch.Pending: rating.Warning, batch.Failed: rating.Bad,
	} {
		synctest.Test(t, func(t *testing.T) {
			w := apitest.NewWorld(t)
			p := w.SignIn(t, apitest.AdminKey)
			wantSummary(p, finishBatch(t, w, p, "retry", batch.Result{Outcome: batch.Succeeded}, batch.Result{Outcome: outcome}), want)
		})
	}
}

// finishDeletion deletes the tenant acme, or one of its users.
func finishDeletion(t *testing.T, w *apitest.World, user string, result func(*jobs.Job)) {
	t.Helper()
	path := "/v1/tenants/acme"
	if user != "" {
		path += "/users/" + user
	}
	w.Call("DELETE", path, apitest.AdminKey, "")
	_, err := w.Registry.Jobs.ChangeJob(t.Context(), jobs.Job{Tenant: "acme", User: user}, func(j *jobs.Job) {
		j.Stage, j.DoneAt = jobs.StageDone, time.Now()
		result(j)
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestOffboardingAsksAboutEachAccountThatWasTakenOver(t *testing.T) {
	const form = "/ui/tenants/acme/offboard?user=ann"
	w := apitest.NewWorld(t)
	takeOver := func(id string) {
		r := w.Records[model.Ref{Tenant: "acme", ID: id}]
		r.User, r.Connections.NextLine = "ann", 3
		r.Connections.Add(model.ConnectionHolderChanged, time.Now())
	}
	p := w.SignIn(t, apitest.AdminKey)
	w.Records[model.Ref{Tenant: "acme", ID: "gh"}].User = "ann"
	p.SeesNot(form, "taken over")
	takeOver("gh")
	p.Sees(form, "taken over", `name="taken_over" value="gh"`)
	p.SeesNot("/ui/tenants/acme/offboard", "taken over") // The successor leaves with the tenant.

	takeOver("sl") // after the form was shown
	for _, ticked := range [][]string{nil, {"taken_over", "gh"}} {
		rec := p.Post(form, append(ticked, "confirm", "ann")...)
		if _, err := w.Registry.Jobs.UserDeletion("acme", "ann"); err == nil || rec.Code != http.StatusConflict {
			t.Fatalf("with %q: %s", ticked, apitest.TextOf(rec))
		}
	}
	rec := p.Post(form, "confirm", "ann", "taken_over", "gh", "taken_over", "sl")
	if _, err := w.Registry.Jobs.UserDeletion("acme", "ann"); err != nil {
		t.Errorf("with both ticked: %s", apitest.TextOf(rec))
	}
}

func TestPagesLeadToTheReceipt(t *testing.T) {
	w := apitest.NewWorld(t)
	const ofUser, ofTenant = `href="/ui/tenants/acme/deletion?user=ann"`, `href="/ui/tenants/acme/deletion"`
	operator, boss, support := w.SignIn(t, apitest.AdminKey), w.SignIn(t, apitest.AcmeBoss), w.SignIn(t, apitest.AcmeKey)
	const accountsOfUser = "/ui/accounts?tenant=acme&user=ann"
	operator.SeesNot(accountsOfUser, ofUser)

	finishDeletion(t, w, "ann", func(*jobs.Job) {})
	for _, path := range []string{accountsOfUser, "/ui/tenants/acme/offboard?user=ann", "/ui/search?q=acme/ann"} {
		operator.Sees(path, ofUser)
		support.SeesNot(path, ofUser)
	}
	boss.Sees("/ui/search?q=ann", ofUser)
	boss.Sees("/ui/tenants/acme", `action="/ui/tenants/acme/deletion"`)
	support.SeesNot("/ui/tenants/acme", `/deletion"`)

	finishDeletion(t, w, "", func(*jobs.Job) {})
	for _, path := range []string{"/ui/search?q=acme", "/ui/tenants?search=acme", "/ui/accounts?tenant=acme", "/ui/tenants/acme/offboard"} {
		operator.Sees(path, ofTenant)
	}
}

func TestConnectedPageIsNoBetterThanItsAccount(t *testing.T) {
	const page = "/ui/connected?account=acme/gh"
	w := goodWorld(t)
	r := w.Records[model.Ref{Tenant: "acme", ID: "gh"}]
	r.Credential.LastRefreshAt = time.Now()
	p := w.SignIn(t, apitest.AdminKey)
	wantSummary(p, page, rating.Good)
	r.Scopes.Requested = []string{"read", "write"}
	wantSummary(p, page, rating.Warning)
	p.Sees(page, "has not granted write")
	p.Sees("/ui/accounts?tenant=acme&integration=github", `<span class="mark warn">active`)
}
