package scenarios

import (
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// TestDeletionRevokesAGrantThatIsHeldForReconnecting, although the account is still active when its link is deleted.
func TestDeletionRevokesAGrantThatIsHeldForReconnecting(t *testing.T) {
	t.Parallel()
	for _, wholeTenant := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
			c.PutConnectable()
			api, first := c.Admin, c.Connect("ann", "mail")
			_, held := c.Consent("ann", "mail")
			var err error
			if wholeTenant {
				_, err = api.DeleteTenant(t.Context(), nodetest.Tenant)
			} else {
				_, err = api.DeleteUser(t.Context(), nodetest.Tenant, "ann")
			}
			c.Must(err)
			c.AwaitRevoked(first)
			c.AwaitRevoked(held)
		})
	}
}

// TestDeletedUserLeavesNothing, and the tenant's other users keep everything.
func TestDeletedUserLeavesNothing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const ann = "https://id.test/ann|1+2"
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		c.PutConnectable()
		ctx, api := t.Context(), c.Admin
		grants, bobs := []string{c.Connect(ann, "mail"), c.Connect(ann, "calendar")}, c.Connect("bob", "bobs")
		code, held := c.Consent(ann, "drive")
		c.Must(c.Import(ctx, "n1", model.Ref{Tenant: nodetest.Tenant, ID: "shared"}))
		works := func(user string) func() (key, session bool) {
			k, err := api.CreateKey(ctx, wire.NewKey{Tenant: nodetest.Tenant, User: user, Permissions: []string{wire.PermTokensRead}})
			c.Must(err)
			s, err := api.CreateSession(ctx, wire.NewSession{Tenant: nodetest.Tenant, User: user, TTL: "24h"})
			c.Must(err)
			return func() (key, session bool) {
				_, err := c.API("n1", k.Secret).Token(ctx, "acme/shared", 0)
				return err == nil, c.Call("n1", s.Key, "GET /v1/session/connections", "").Code == http.StatusOK
			}
		}
		check := func(when string, access func() (key, session bool), want bool) {
			if key, session := access(); key != want || session != want {
				t.Errorf("%s, the key works: %v; the session: %v", when, key, session)
			}
		}
		anns, others := works(ann), works("bob")
		check("before the deletion", anns, true)

		c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503, Endpoint: strict.EndpointRevoke}))
		d, err := api.DeleteUserOnce(ctx, nodetest.Tenant, ann)
		c.Must(err)
		check("during the deletion", anns, false)
		if _, err := api.CreateLink(ctx, wire.NewLink{Tenant: nodetest.Tenant, User: ann, Integration: nodetest.Integration}); client.CodeOf(err) != wire.CodeInvalidRequest {
			t.Errorf("a link during the deletion: %v", err)
		}
		c.Must(c.Provider.SetFaults())
		for begin := time.Now(); d.Stage != wire.StageDone && time.Since(begin) < time.Hour; time.Sleep(10 * time.Second) {
			d, err = api.UserDeletion(ctx, nodetest.Tenant, ann)
			c.Must(err)
		}
		if d.Stage != wire.StageDone || d.User != ann || d.Accounts != 2 || d.Grants[wire.GrantRevoked] != 2 {
			t.Fatalf("the deletion is %+v", d)
		}
		c.AwaitRevoked(held)
		if slices.ContainsFunc(grants, c.Provider.GrantAlive) || !c.Provider.GrantAlive(bobs) {
			t.Error("a grant of Ann's lives, or Bob's does not")
		}
		if _, err := c.Confirm("n1", code, ann); client.CodeOf(err) != wire.CodeNotFound {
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

// TestADeletedUsersTokensAreRefusedAtOnce, although the deletion reaches the accounts one by one.
func TestADeletedUsersTokensAreRefusedAtOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		c.PutConnectable(`"narrow_by": ["scope"]`)
		ctx, api := t.Context(), c.Admin
		accounts := []string{"a", "b", "c", "d", "e", "f", "g", "h"}
		for _, id := range accounts {
			link := wire.NewLink{Tenant: nodetest.Tenant, Account: id, User: "ann", Integration: nodetest.Integration, Scopes: []string{"api", "profile"}}
			c.Invite(link).Agree().Want("n1", connect.OutcomeDone)
		}
		c.Connect("bob", "bobs")
		narrowing := wire.Narrowing{Scopes: []string{"api"}}
		_, err := api.NarrowToken(ctx, "acme/h", narrowing, 0)
		c.Must(err)

		d, err := api.DeleteUser(ctx, nodetest.Tenant, "ann")
		c.Must(err)
		if _, err := api.NarrowToken(ctx, "acme/h", narrowing, 0); client.CodeOf(err) != wire.CodeDisconnected {
			t.Errorf("a narrow token: %v", err)
		}
		for _, id := range slices.Backward(accounts) {
			if _, err := api.Token(ctx, "acme/"+id, 0); client.CodeOf(err) != wire.CodeDisconnected {
				t.Errorf("the token of %s: %v", id, err)
			}
		}
		_, err = api.Token(ctx, "acme/bobs", 0)
		c.Must(err)

		for begin := time.Now(); d.Stage != wire.StageDone && time.Since(begin) < time.Hour; time.Sleep(10 * time.Second) {
			d, err = api.UserDeletion(ctx, nodetest.Tenant, "ann")
			c.Must(err)
		}
		c.Connect("ann", "new")
		_, err = api.Token(ctx, "acme/new", 0)
		c.Must(err)
	})
}
