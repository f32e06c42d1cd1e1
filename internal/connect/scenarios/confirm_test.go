package scenarios

import (
	"bytes"
	"maps"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/envelope/rotation"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// TestHeldGrantsSurviveARotationAndTheirLeader: one is confirmed afterwards, and one is revoked because it never is.
func TestHeldGrantsSurviveARotationAndTheirLeader(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{
			RareHeartbeats: true,
			Provider:       strict.Options{AccessTTL: 24 * time.Hour}, Rotation: rotation.Policy{Settle: time.Minute, HeldFor: time.Minute},
		})
		c.PutConnectable()
		code, kept := c.Consent("ann", "mail")
		_, forgotten := c.Consent("bob", "calendar")
		if _, err := c.Admin.Account(t.Context(), "acme/mail"); client.CodeOf(err) != wire.CodeNotFound {
			t.Errorf("the account before its confirmation: %v", err)
		}
		if values := c.SealedValues("n2", nodetest.Tenant); values[rotation.Primary] != 2 {
			t.Errorf("the rotation counts %v values, and two grants are held", values)
		}
		c.Must(c.Core("n2").Rotation.Rotate(nodetest.Within(t, time.Minute), nodetest.Tenant))
		c.AwaitOldKeysDestroyed(connect.ConfirmTTL/2, "n3", nodetest.Tenant)

		leader, _ := c.MetaLeader("n1")
		c.Kill(leader)
		time.Sleep(5 * time.Second)
		c.Start(leader)
		c.Settle()
		for _, at := range c.Names() {
			c.Await(time.Minute, "the confirmation at "+at, func() bool {
				got, err := c.Confirm(at, code, "ann")
				return err == nil && got.User == "ann" && got.Labels["plan"] == "pro" && got.State == wire.StateActive
			})
		}
		c.AwaitRevoked(forgotten)
		token, err := c.API("n2", nodetest.AdminKey).Token(t.Context(), "acme/mail", 0)
		if grant, _, _ := c.Provider.GrantOf(model.NewSecret(token.AccessToken.Reveal())); err != nil || grant != kept || !c.Provider.GrantAlive(kept) {
			t.Errorf("the account has the grant %q, want %q alive; %v", grant, kept, err)
		}
		if _, err := c.API("n3", nodetest.AdminKey).Account(t.Context(), "acme/calendar"); client.CodeOf(err) != wire.CodeNotFound {
			t.Errorf("the account that was never confirmed: %v", err)
		}
		c.Judge()
	})
}

// TestDroppedGrantIsRevokedUnlessAnAccountMayHoldIt, and the account that it was meant for stays as it is.
func TestDroppedGrantIsRevokedUnlessAnAccountMayHoldIt(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		settings string
		revoked  bool
		account  string
	}{
		"a new account":                             {account: "new", revoked: true},
		"a new account of the same person":          {account: "new", settings: nodetest.OnePerson},
		"the same account, and nobody is named":     {account: "mail"},
		"the same account, and the person is named": {account: "mail", settings: nodetest.OnePerson},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
				c.PutConnectable(tc.settings)
				api, first := c.Admin, c.Connect("ann", "mail")
				code, dropped := c.Consent("ann", tc.account)
				if _, err := c.Confirm("n1", code, "eve"); client.CodeOf(err) != wire.CodeWrongUser {
					t.Errorf("another user: %v", err)
				}
				if _, err := c.Confirm("n1", code, "ann"); client.CodeOf(err) != wire.CodeLinkExpired {
					t.Errorf("the right user afterwards: %v", err)
				}
				time.Sleep(time.Minute)
				if p := c.Provider; p.GrantAlive(dropped) == tc.revoked || !p.GrantAlive(first) {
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
				if values := c.SealedValues("n1", nodetest.Tenant); values[rotation.Primary] != own {
					t.Errorf("%v sealed values are left; the account has %d", values, own)
				}
			})
		})
	}
}

// TestGrantForATakenIdIsRevokedUnlessTheAccountMayHoldIt: the id has gone to Ann while the link held its grant.
func TestGrantForATakenIdIsRevokedUnlessTheAccountMayHoldIt(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		user                string
		settings            string
		reconnects, revoked bool
	}{
		"another user's link":                   {user: "bob", revoked: true},
		"a link for a new shared account":       {revoked: true},
		"the provider names the same person":    {user: "bob", settings: nodetest.OnePerson},
		"a link to reconnect what is Ann's now": {reconnects: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
				c.PutConnectable(tc.settings)
				var anns string
				if tc.reconnects {
					anns = c.Connect("", "mail")
				}
				code, dropped := c.Consent(tc.user, "mail")
				if tc.reconnects {
					_, err := c.Admin.ChangeAccount(t.Context(), "acme/mail", wire.AccountChange{User: new("ann")})
					c.Must(err)
				} else {
					anns = c.Connect("ann", "mail")
				}
				if _, err := c.Confirm("n1", code, tc.user); client.CodeOf(err) != wire.CodeAccountExists {
					t.Errorf("the confirmation: %v", err)
				}
				time.Sleep(time.Minute)
				if p := c.Provider; p.GrantAlive(dropped) == tc.revoked || !p.GrantAlive(anns) {
					t.Errorf("the dropped grant lives: %v; the account's: %v", p.GrantAlive(dropped), p.GrantAlive(anns))
				}
			})
		})
	}
}

// TestAccountKeepsItsUserForLife, through imports, disconnects and another type of credential.
func TestAccountKeepsItsUserForLife(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		c.PutConnectable()
		ctx, api := t.Context(), c.Admin
		c.Connect("ann", "mail")
		put := func(id, user string) (wire.Account, error) {
			return api.CreateAccount(ctx, wire.NewAccount{Tenant: nodetest.Tenant, ID: id, User: user, Integration: nodetest.Integration, Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: "k"}})
		}
		_, err := api.Disconnect(ctx, "acme/mail")
		c.Must(err)
		_, err = put("shared", "")
		c.Must(err)
		for _, id := range []string{"mail", "shared"} {
			if _, err := put(id, "bob"); client.CodeOf(err) != wire.CodeAccountExists {
				t.Errorf("an import gives %s to Bob: %v", id, err)
			}
		}
		if got, err := put("mail", ""); err != nil || got.User != "ann" || got.Labels["plan"] != "pro" {
			t.Errorf("after an import without a user: %+v, %v", got, err)
		}
		_, err = api.ChangeAccount(ctx, "acme/shared", wire.AccountChange{User: new("bob"), Labels: &map[string]string{"plan": "free"}})
		c.Must(err)
		for user, plan := range map[string]string{"ann": "pro", "bob": "free"} {
			for _, f := range []client.AccountFilter{{User: user, Shared: true}, {Labels: wire.LabelSetOf(map[string]string{"plan": plan})}} {
				if list, err := api.Accounts(ctx, f); err != nil || len(list.Accounts) != 1 || list.Accounts[0].User != user {
					t.Errorf("%+v lists %+v, %v", f, list.Accounts, err)
				}
			}
		}

		events := c.Events("n1", client.EventFilter{User: "ann"})
		if len(events) < 3 {
			t.Fatalf("Ann's events are %+v", events)
		}
		for _, e := range events {
			if e.Data.Account != "acme/mail" || !maps.Equal(e.Data.Labels.Map(), map[string]string{"plan": "pro"}) {
				t.Errorf("Ann's event %+v", e)
			}
		}
		c.Await(time.Minute, "the audit log to name Ann at her disconnect", func() bool {
			var log bytes.Buffer
			return api.ExportAudit(ctx, client.AuditFilter{User: "ann"}, &log) == nil && strings.Contains(log.String(), "DELETE /v1/accounts/")
		})
	})
}
