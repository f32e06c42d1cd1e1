package node_test

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/envelope/rotation"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

const backendKey = "the-admin-key-of-the-application"

// application is the backend of a product with users, which calls the HTTP API of a cluster.
type application struct {
	t *testing.T
	c *nodetest.Cluster
}

// newApplication makes an integration whose links can be confirmed. If samePerson is set, the provider names the same
// person for every grant, and else it names nobody.
func newApplication(t *testing.T, c *nodetest.Cluster, samePerson bool) application {
	t.Helper()
	a, spec, r := application{t, c}, nodetest.Spec(), c.Core("n1").Registry
	spec.ReturnOrigins, spec.Overrides["authorization_url"] = []string{"https://app.test"}, json.RawMessage(`"`+idp+`/auth"`)
	if samePerson {
		spec.Overrides["subject_field"] = json.RawMessage(`"token_type"`)
	}
	_, _, err := r.Integrations.PutIntegration(within(t, time.Minute), nodetest.Integration, spec, model.NewSecret("demo-basic-secret"))
	a.must(err)
	a.must(r.Keys.EnsureAdmin(within(t, time.Minute), model.NewSecret(backendKey), wire.Permissions()))
	return a
}

func aloneApplication(t *testing.T, samePerson bool) application {
	t.Helper()
	c := nodetest.New(t, nodetest.Options{Expect: 1, Shards: 2, Provider: strict.Options{Issuer: idp, AccessTTL: 24 * time.Hour}})
	if err := c.Open(within(t, time.Minute), c.Config("n1", true)); err != nil {
		t.Fatal(err)
	}
	return newApplication(t, c, samePerson)
}

func (a application) must(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

// wholeAPIs has the HTTP API of each core that a running test has called. Making one takes milliseconds.
var wholeAPIs sync.Map

func (a application) http(at string) *http.Client {
	core := a.c.Core(at)
	api, known := wholeAPIs.Load(core)
	if !known {
		api = node.WholeAPI(core, nil)
		wholeAPIs.Store(core, api)
		a.t.Cleanup(func() { wholeAPIs.Delete(core) })
	}
	return &http.Client{Transport: handlerTransport{api.(http.Handler)}}
}

func (a application) api(at string, key wire.Secret) *client.Client {
	a.t.Helper()
	api, err := client.New("http://127.0.0.1:8420", key, client.Options{HTTP: a.http(at)})
	a.must(err)
	return api
}

// consent makes a link for a user's account at n1, and lets a person follow it. It returns the code for the
// application, and the provider's name for the grant.
func (a application) consent(user, account string) (code wire.Secret, grant string) {
	a.t.Helper()
	link, err := a.api("n1", backendKey).CreateLink(a.t.Context(), wire.NewLink{
		Tenant: nodetest.Tenant, Account: account, User: user, Labels: map[string]string{"plan": "pro"}, Integration: nodetest.Integration, ConfirmURL: "https://app.test/confirm",
	})
	a.must(err)
	back, browser := setOut(a.t, a.c, "n1", path.Base(link.URL.Reveal()))
	grant, _, _ = a.c.Provider.GrantOf(model.NewSecret(back.Get("code")))
	got := a.c.Core("n1").Connect.Finish(within(a.t, time.Minute), "", back, browser)
	to, err := url.Parse(got.ReturnURL)
	if err != nil || got.Outcome != connect.OutcomeDone || !a.c.Provider.GrantAlive(grant) {
		a.t.Fatalf("the person gets %+v, %v", got, err)
	}
	return wire.Secret(to.Query().Get("code")), grant
}

func (a application) confirm(at string, code wire.Secret, user string) (wire.Account, error) {
	got, err := a.api(at, backendKey).ConfirmLink(a.t.Context(), wire.LinkConfirmation{Code: code, Tenant: nodetest.Tenant, User: user})
	return got.Account, err
}

// connect connects an account of a user, and returns the provider's name for the grant.
func (a application) connect(user, account string) string {
	a.t.Helper()
	code, grant := a.consent(user, account)
	_, err := a.confirm("n1", code, user)
	a.must(err)
	return grant
}

func (a application) awaitRevoked(grant string) {
	a.t.Helper()
	for begin := time.Now(); a.c.Provider.GrantAlive(grant); time.Sleep(10 * time.Second) {
		if time.Since(begin) > time.Hour {
			a.t.Fatalf("grant %s is not revoked", grant)
		}
	}
}

// TestHeldGrantsSurviveARotationAndTheirLeader: one is confirmed afterwards, and one is revoked because it never is.
func TestHeldGrantsSurviveARotationAndTheirLeader(t *testing.T) {
	t.Parallel()
	long(t)
	synctest.Test(t, func(t *testing.T) {
		c := start(t, nodetest.Options{
			Provider: strict.Options{Issuer: idp, AccessTTL: 24 * time.Hour}, Rotation: rotation.Policy{Settle: time.Minute, HeldFor: time.Minute},
		})
		time.Sleep(10 * time.Second) // all nodes vote
		a := newApplication(t, c, false)
		code, kept := a.consent("ann", "mail")
		_, forgotten := a.consent("bob", "calendar")
		if _, err := a.api("n1", backendKey).Account(t.Context(), "acme/mail"); client.CodeOf(err) != wire.CodeNotFound {
			t.Errorf("the account before its confirmation: %v", err)
		}
		if values := counted(t, c, "n2", nodetest.Tenant); values[rotation.Primary] != 2 {
			t.Errorf("the rotation counts %v values, and two grants are held", values)
		}
		a.must(c.Core("n2").Rotation.Rotate(within(t, time.Minute), nodetest.Tenant))
		awaitDestroyed(t, c, connect.ConfirmTTL/2, "n3", nodetest.Tenant)

		leader, _ := c.MetaLeader("n1")
		c.Kill(leader)
		time.Sleep(5 * time.Second)
		c.Start(leader)
		c.Settle()
		for _, at := range c.Names() {
			c.Await(time.Minute, "the confirmation at "+at, func() bool {
				got, err := a.confirm(at, code, "ann")
				return err == nil && got.User == "ann" && got.Labels["plan"] == "pro" && got.State == wire.StateActive
			})
		}
		a.awaitRevoked(forgotten)
		token, err := a.api("n2", backendKey).Token(t.Context(), "acme/mail", 0)
		if grant, _, _ := c.Provider.GrantOf(model.NewSecret(token.AccessToken.Reveal())); err != nil || grant != kept || !c.Provider.GrantAlive(kept) {
			t.Errorf("the account has the grant %q, want %q alive; %v", grant, kept, err)
		}
		if _, err := a.api("n3", backendKey).Account(t.Context(), "acme/calendar"); client.CodeOf(err) != wire.CodeNotFound {
			t.Errorf("the account that was never confirmed: %v", err)
		}
		c.Judge()
	})
}

// TestDroppedGrantIsRevokedUnlessAnAccountMayHoldIt, and the account that it was meant for stays as it is.
func TestDroppedGrantIsRevokedUnlessAnAccountMayHoldIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		samePerson, revoked bool
		account             string
	}{
		"a new account":                             {account: "new", revoked: true},
		"a new account of the same person":          {account: "new", samePerson: true},
		"the same account, and nobody is named":     {account: "mail"},
		"the same account, and the person is named": {account: "mail", samePerson: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := aloneApplication(t, c.samePerson)
				api, first := a.api("n1", backendKey), a.connect("ann", "mail")
				code, dropped := a.consent("ann", c.account)
				if _, err := a.confirm("n1", code, "eve"); client.CodeOf(err) != wire.CodeWrongUser {
					t.Errorf("another user: %v", err)
				}
				if _, err := a.confirm("n1", code, "ann"); client.CodeOf(err) != wire.CodeLinkExpired {
					t.Errorf("the right user afterwards: %v", err)
				}
				time.Sleep(time.Minute)
				if p := a.c.Provider; p.GrantAlive(dropped) == c.revoked || !p.GrantAlive(first) {
					t.Errorf("the dropped grant lives: %v; the account's: %v", p.GrantAlive(dropped), p.GrantAlive(first))
				}
				list, err := api.Accounts(t.Context(), client.AccountFilter{})
				if err != nil || len(list.Accounts) != 1 || list.Accounts[0].Generation != 1 {
					t.Errorf("the accounts are %+v, %v", list.Accounts, err)
				}
				own := 2 // its tokens
				if list.Accounts[0].Holder != nil {
					own++
				}
				if values := counted(t, a.c, "n1", nodetest.Tenant); values[rotation.Primary] != own {
					t.Errorf("%v sealed values are left; the account has %d", values, own)
				}
			})
		})
	}
}

// TestGrantForATakenIdIsRevokedUnlessTheAccountMayHoldIt: the id has gone to Ann while the link held its grant.
func TestGrantForATakenIdIsRevokedUnlessTheAccountMayHoldIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		user                            string
		samePerson, reconnects, revoked bool
	}{
		"another user's link":                   {user: "bob", revoked: true},
		"a link for a new shared account":       {revoked: true},
		"the provider names the same person":    {user: "bob", samePerson: true},
		"a link to reconnect what is Ann's now": {reconnects: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := aloneApplication(t, c.samePerson)
				var anns string
				if c.reconnects {
					anns = a.connect("", "mail")
				}
				code, dropped := a.consent(c.user, "mail")
				if c.reconnects {
					_, err := a.api("n1", backendKey).ChangeAccount(t.Context(), "acme/mail", wire.AccountChange{User: new("ann")})
					a.must(err)
				} else {
					anns = a.connect("ann", "mail")
				}
				if _, err := a.confirm("n1", code, c.user); client.CodeOf(err) != wire.CodeAccountExists {
					t.Errorf("the confirmation: %v", err)
				}
				time.Sleep(time.Minute)
				if p := a.c.Provider; p.GrantAlive(dropped) == c.revoked || !p.GrantAlive(anns) {
					t.Errorf("the dropped grant lives: %v; the account's: %v", p.GrantAlive(dropped), p.GrantAlive(anns))
				}
			})
		})
	}
}

// TestDeletionRevokesAGrantThatIsHeldForReconnecting, although the account is still active when its link is deleted.
func TestDeletionRevokesAGrantThatIsHeldForReconnecting(t *testing.T) {
	t.Parallel()
	for _, wholeTenant := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			a := aloneApplication(t, false)
			api, first := a.api("n1", backendKey), a.connect("ann", "mail")
			_, held := a.consent("ann", "mail")
			var err error
			if wholeTenant {
				_, err = api.DeleteTenant(t.Context(), nodetest.Tenant)
			} else {
				_, err = api.DeleteUser(t.Context(), nodetest.Tenant, "ann")
			}
			a.must(err)
			a.awaitRevoked(first)
			a.awaitRevoked(held)
		})
	}
}

// TestAccountKeepsItsUserForLife, through imports, disconnects and another type of credential.
func TestAccountKeepsItsUserForLife(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a := aloneApplication(t, false)
		ctx, api := t.Context(), a.api("n1", backendKey)
		a.connect("ann", "mail")
		put := func(id, user string) (wire.Account, error) {
			return api.CreateAccount(ctx, wire.NewAccount{Tenant: nodetest.Tenant, ID: id, User: user, Integration: nodetest.Integration, Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: "k"}})
		}
		_, err := api.Disconnect(ctx, "acme/mail")
		a.must(err)
		_, err = put("shared", "")
		a.must(err)
		for _, id := range []string{"mail", "shared"} {
			if _, err := put(id, "bob"); client.CodeOf(err) != wire.CodeAccountExists {
				t.Errorf("an import gives %s to Bob: %v", id, err)
			}
		}
		if got, err := put("mail", ""); err != nil || got.User != "ann" || got.Labels["plan"] != "pro" {
			t.Errorf("after an import without a user: %+v, %v", got, err)
		}
		_, err = api.ChangeAccount(ctx, "acme/shared", wire.AccountChange{User: new("bob"), Labels: &map[string]string{"plan": "free"}})
		a.must(err)
		for user, plan := range map[string]string{"ann": "pro", "bob": "free"} {
			for _, f := range []client.AccountFilter{{User: user, Shared: true}, {Labels: wire.LabelSetOf(map[string]string{"plan": plan})}} {
				if list, err := api.Accounts(ctx, f); err != nil || len(list.Accounts) != 1 || list.Accounts[0].User != user {
					t.Errorf("%+v lists %+v, %v", f, list.Accounts, err)
				}
			}
		}

		var types []string
		for next := client.EventsFromStart; len(types) < 3; {
			list, err := api.Events(ctx, client.EventFilter{After: next, User: "ann"}, time.Minute, 0)
			if a.must(err); len(list.Events) == 0 {
				t.Fatalf("Ann's events are %v", types)
			}
			for _, e := range list.Events {
				if types = append(types, e.Type); e.Data.Account != "acme/mail" || !maps.Equal(e.Data.Labels.Map(), map[string]string{"plan": "pro"}) {
					t.Errorf("Ann's event %+v", e)
				}
			}
			next = list.Next
		}
		a.c.Await(time.Minute, "the audit log to name Ann at her disconnect", func() bool {
			var log bytes.Buffer
			return api.ExportAudit(ctx, client.AuditFilter{User: "ann"}, &log) == nil && strings.Contains(log.String(), "DELETE /v1/accounts/")
		})
	})
}

// TestDeletedUserLeavesNothing, and the tenant's other users keep everything.
func TestDeletedUserLeavesNothing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const ann = "https://id.test/ann|1+2"
		a := aloneApplication(t, false)
		ctx, api := t.Context(), a.api("n1", backendKey)
		grants, bobs := []string{a.connect(ann, "mail"), a.connect(ann, "calendar")}, a.connect("bob", "bobs")
		code, held := a.consent(ann, "drive")
		a.must(a.c.Import(ctx, "n1", model.Ref{Tenant: nodetest.Tenant, ID: "shared"}))
		works := func(user string) func() (key, session bool) {
			k, err := api.CreateKey(ctx, wire.NewKey{Tenant: nodetest.Tenant, User: user, Permissions: []string{wire.PermTokensRead}})
			a.must(err)
			s, err := api.CreateSession(ctx, wire.NewSession{Tenant: nodetest.Tenant, User: user, TTL: "24h"})
			a.must(err)
			return func() (key, session bool) {
				_, err := a.api("n1", k.Secret).Token(ctx, "acme/shared", 0)
				res, failed := a.http("n1").Do(&http.Request{
					Method: http.MethodGet, URL: &url.URL{Scheme: "http", Host: "grantd", Path: "/v1/session/connections"}, Header: http.Header{"Authorization": {"Bearer " + s.Key.Reveal()}},
				})
				a.must(failed)
				return err == nil, res.StatusCode == http.StatusOK
			}
		}
		check := func(when string, access func() (key, session bool), want bool) {
			if key, session := access(); key != want || session != want {
				t.Errorf("%s, the key works: %v; the session: %v", when, key, session)
			}
		}
		anns, others := works(ann), works("bob")
		check("before the deletion", anns, true)

		a.must(a.c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503, Endpoint: strict.EndpointRevoke}))
		d, err := api.DeleteUserOnce(ctx, nodetest.Tenant, ann)
		a.must(err)
		check("during the deletion", anns, false)
		if _, err := api.CreateLink(ctx, wire.NewLink{Tenant: nodetest.Tenant, User: ann, Integration: nodetest.Integration}); client.CodeOf(err) != wire.CodeInvalidRequest {
			t.Errorf("a link during the deletion: %v", err)
		}
		a.must(a.c.Provider.SetFaults())
		for begin := time.Now(); d.Stage != wire.StageDone && time.Since(begin) < time.Hour; time.Sleep(10 * time.Second) {
			d, err = api.UserDeletion(ctx, nodetest.Tenant, ann)
			a.must(err)
		}
		if d.Stage != wire.StageDone || d.User != ann || d.Accounts != 2 || d.Grants[wire.GrantRevoked] != 2 {
			t.Fatalf("the deletion is %+v", d)
		}
		a.awaitRevoked(held)
		if slices.ContainsFunc(grants, a.c.Provider.GrantAlive) || !a.c.Provider.GrantAlive(bobs) {
			t.Error("a grant of Ann's lives, or Bob's does not")
		}
		if _, err := a.confirm("n1", code, ann); client.CodeOf(err) != wire.CodeNotFound {
			t.Errorf("her link: %v", err)
		}
		if list, err := api.Accounts(ctx, client.AccountFilter{}); err != nil || len(list.Accounts) != 2 {
			t.Errorf("the accounts are %+v, %v", list.Accounts, err)
		}
		check("after the deletion", anns, false)
		check("for another user", others, true)
		if again, err := api.DeleteUserOnce(ctx, nodetest.Tenant, ann); err != nil || again.Stage != wire.StageDone {
			t.Errorf("the same request again: %+v, %v", again, err)
		}

		check("when the id is used anew", works(ann), true)
		if _, err := api.DeleteUserOnce(ctx, nodetest.Tenant, ann); client.CodeOf(err) != wire.CodeConflict {
			t.Errorf("the same request after that: %v", err)
		}
	})
}
