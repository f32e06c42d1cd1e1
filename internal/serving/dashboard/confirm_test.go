package dashboard_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestConfirmationActsOnlyOnWhatItShowed(t *testing.T) {
	const account, tenant, hook = "/ui/accounts/acme/gh/disconnect", "/ui/tenants/acme/offboard", "/ui/webhooks/acme/app"
	type change func(*testing.T, *apitest.World)
	gh := model.Ref{Tenant: "acme", ID: "gh"}
	connect := func(kind model.ConnectionKind) change {
		return func(_ *testing.T, w *apitest.World) { w.Records[gh].Connections.Add(kind, time.Now()) }
	}
	addAccount := func(_ *testing.T, w *apitest.World) {
		w.Seed("acme", "second", "github")
		w.Records[model.Ref{Tenant: "acme", ID: "second"}].User = "ann"
	}
	call := func(method, path, body string) change {
		return func(t *testing.T, w *apitest.World) {
			if rec := w.Call(method, path, apitest.AdminKey, body); rec.Code >= 300 {
				t.Fatalf("%d %s", rec.Code, rec.Body)
			}
		}
	}
	moveHook := call("PUT", "/v1/webhooks/app", `{"tenant":"acme","url":"https://other.example/"}`)
	for name, c := range map[string]struct {
		action, id string // id is typed to confirm
		change     change
	}{
		"a takeover":            {account, "", connect(model.ConnectionHolderChanged)},
		"a reconnect":           {account, "", connect(model.ConnectionReconnected)},
		"a namesake":            {account, "", func(_ *testing.T, w *apitest.World) { w.Records[gh].CreatedAt = time.Now() }},
		"a user's account":      {tenant + "?user=ann", "ann", addAccount},
		"a user's reconnect":    {tenant + "?user=ann", "ann", connect(model.ConnectionReconnected)},
		"a tenant's account":    {tenant, "acme", addAccount},
		"a tenant's key":        {tenant, "acme", call("POST", "/v1/keys", `{"tenant":"acme","permissions":["tokens:read"]}`)},
		"a tenant's namesake":   {tenant, "acme", func(t *testing.T, w *apitest.World) { finishDeletion(t, w, "", func(*jobs.Job) {}) }},
		"a webhook to delete":   {hook + "/delete", "", moveHook},
		"a webhook to disable":  {hook + "/disable", "", moveHook},
		"a webhook's secret":    {hook + "/rotate", "", call("POST", "/v1/webhooks/app/rotate?tenant=acme", `{}`)},
		"an edited integration": {"/ui/integrations/unused/delete", "", call("PUT", "/v1/integrations/unused", `{"provider":"notion-key","return_origins":["https://app.example"]}`)},
	} {
		for _, isChanged := range []bool{false, true} {
			t.Run(name, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					w, p := worldWithWebhook(t)
					addUnusedIntegration(t, w)
					r := w.Records[gh]
					r.User, r.Connections.NextLine = "ann", 3
					page := p.Get(c.action)
					if page.Code != http.StatusOK {
						page = p.Post(c.action)
					}
					synctest.Sleep(time.Minute)
					call("POST", "/v1/accounts/acme/gh/refresh", "")(t, w)
					r.UpdatedAt = time.Now()
					if isChanged {
						c.change(t, w)
						entries := len(w.Audit.Recorded)
						page = formIn(p, page, c.action).send("confirm", c.id)
						wantsPage(t, page, http.StatusConflict, "since you opened")
						if len(w.Audit.Recorded) > entries {
							t.Fatalf("it has done %+v", w.Audit.Recorded[entries:])
						}
					}
					entries := len(w.Audit.Recorded)
					page = formIn(p, page, c.action).send("confirm", c.id)
					if page.Code >= 400 || len(w.Audit.Recorded) == entries {
						t.Errorf("nothing was done: %s", apitest.TextOf(page))
					}
				})
			})
		}
	}
}

func TestBusyTenantCanBeOffboarded(t *testing.T) {
	const action, box = "/ui/tenants/acme/offboard", `name="including_new"`
	w, p := worldWithWebhook(t)
	p.SeesNot(action, box)
	form := formIn(p, p.Get(action), action)
	w.Seed("acme", "second", "github")
	again := form.send("confirm", "acme")
	wantsPage(t, again, http.StatusConflict, "<b>3</b> <span>accounts", box)
	w.Seed("acme", "third", "github")
	wantsPage(t, formIn(p, again, action).send("confirm", "acme", "including_new", "yes"), http.StatusSeeOther)
}

func TestFinishedDeletionMentionsNewAccounts(t *testing.T) {
	const page, mention = "/ui/tenants/acme/deletion", "has accounts again"
	w, p := worldWithWebhook(t)
	finishDeletion(t, w, "", func(*jobs.Job) {})
	p.Sees(page, mention) // The accounts of this world stay, as if they had been connected since.
	clear(w.Records)
	p.SeesNot(page, mention)
}
