package scenarios

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// One person connects an account for each of two tenants. Disconnecting one account must not
// revoke the grant at the provider while the other account holds it, whichever nodes own them.
func TestGrantThatTwoTenantsHoldIsRevokedWithTheLast(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.PutConnectable(nodetest.OnePerson)
		one, two := model.Ref{Tenant: "acme", ID: "crm"}, model.Ref{Tenant: "globex", ID: "crm"}
		grants := map[model.Ref]string{}
		for ref, at := range map[model.Ref]string{one: "n1", two: "n2"} {
			visit := c.Follow(at, c.Link(at, ref)).Agree()
			visit.Want(at, connect.OutcomeDone)
			tok, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0)
			if err != nil {
				t.Fatal(err)
			}
			grants[ref], _, _ = c.Provider.GrantOf(tok.Secret)
		}
		disconnect := func(ref model.Ref) model.Line {
			if _, err := c.Core("n3").Accounts().Disconnect(nodetest.Within(t, 10*time.Second), ref, model.RevokeAuto); err != nil {
				t.Fatal(err)
			}
			time.Sleep(10 * time.Second)
			h, err := c.Core("n3").Accounts().History(nodetest.Within(t, 10*time.Second), ref, 0, 1)
			if err != nil || len(h.Lines) != 1 {
				t.Fatalf("history %+v, %v", h, err)
			}
			return h.Lines[0].Line
		}
		if l := disconnect(one); l.Reason != model.ReasonGrantShared || !c.Provider.GrantAlive(grants[one]) {
			t.Errorf("the first: %+v; its grant lives: %v", l, c.Provider.GrantAlive(grants[one]))
		}
		if l := disconnect(two); l.What != model.WhatRevoked || !l.RevealsOthers || c.Provider.GrantAlive(grants[two]) {
			t.Errorf("the last: %+v; its grant lives: %v", l, c.Provider.GrantAlive(grants[two]))
		}
		if c.Provider.GrantAlive(grants[one]) {
			t.Error("the tokens of the first outlive the last")
		}
	})
}

// A list names one refresh token for several accounts, and is imported at all nodes at once.
// If two accounts presented it, the provider would end the grant for both.
func TestARefreshTokenIsImportedForOneAccountOfTheCluster(t *testing.T) {
	nodetest.Slow(t)
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const lifetime = time.Minute
		c := nodetest.Start(t, nodetest.Options{Provider: strict.Options{AccessTTL: lifetime}})
		c.Integrate(nodetest.Integration, nodetest.Spec())
		tok, err := c.Provider.NewGrant("demo-basic", "ada", nil)
		if err != nil {
			t.Fatal(err)
		}
		bring := func(at, tenant string) error {
			_, _, err := c.Core(at).Accounts().Import(nodetest.Within(t, 30*time.Second), model.Import{
				Ref: model.Ref{Tenant: tenant, ID: "crm"}, Integration: nodetest.Integration, Credential: model.OAuthGrant{RefreshToken: tok.RefreshToken},
			})
			return err
		}
		var all sync.WaitGroup
		var mu sync.Mutex
		var holders []string
		for i := range 12 {
			all.Go(func() {
				tenant := fmt.Sprint("tenant-", i)
				err := bring(fmt.Sprint("n", 1+i%3), tenant)
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					holders = append(holders, tenant)
				} else if !errors.Is(err, model.ErrInvalid) {
					t.Errorf("%s: %v", tenant, err)
				}
			})
		}
		all.Wait()
		if len(holders) == 0 { // each import was refused because of another one
			holders = append(holders, "tenant-0")
			if err := bring("n1", "tenant-0"); err != nil {
				t.Fatal(err)
			}
		}
		if len(holders) > 1 {
			t.Errorf("held by %v", holders)
		}
		time.Sleep(3 * lifetime) // so that each account that has the token presents it
		for _, tenant := range holders {
			if a, err := c.Core("n1").Accounts().Account(nodetest.Within(t, 10*time.Second), model.Ref{Tenant: tenant, ID: "crm"}); err != nil || a.State != model.StateActive || a.Credential.Generation < 3 {
				t.Errorf("%s: %s %s in generation %d, %v", tenant, a.State, a.Reason, a.Credential.Generation, err)
			}
		}
		for _, v := range c.Provider.Judge() {
			t.Errorf("the provider saw %+v", v)
		}
	})
}
