package scenarios

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// An operator disconnects the accounts of an integration, deletes it, and makes it again with
// another client. During all this the provider accepts no revocation. There was an earlier
// integration of that name, too.
func TestGrantsAreRevokedThoughTheirIntegrationWasDeleted(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Shards: 1, RareHeartbeats: true})
		at := c.Core("n2").Registry
		putAnother := func() {
			spec := nodetest.Spec()
			spec.ClientID = "demo-post"
			if _, _, err := at.Integrations.PutIntegration(nodetest.Within(t, 10*time.Second), nodetest.Integration, spec, model.NewSecret("demo-post-secret")); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Minute)
		}
		remove := func() {
			if err := at.Integrations.DeleteIntegration(nodetest.Within(t, 10*time.Second), nodetest.Integration); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Minute)
		}
		putAnother()
		remove()
		c.Fill(t.Context(), "n1", 1)
		ref := nodetest.Ref(0)
		tok, err := c.Core("n1").Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0)
		if err != nil {
			t.Fatal(err)
		}
		grant, _, _ := c.Provider.GrantOf(tok.Secret)
		c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503, Endpoint: strict.EndpointRevoke}))
		if _, err := c.Core("n1").Accounts().Disconnect(nodetest.Within(t, 10*time.Second), ref, model.RevokeAuto); err != nil {
			t.Fatal(err)
		}
		remove()
		putAnother()
		if !c.Provider.GrantAlive(grant) {
			t.Fatal("the provider took a revocation")
		}
		c.Must(c.Provider.SetFaults())
		time.Sleep(10 * time.Minute)
		h, err := c.Core("n3").Accounts().History(nodetest.Within(t, 10*time.Second), ref, 0, 1)
		if err != nil || len(h.Lines) != 1 || h.Lines[0].What != model.WhatRevoked || c.Provider.GrantAlive(grant) {
			t.Errorf("history %+v, %v; the grant lives: %v", h.Lines, err, c.Provider.GrantAlive(grant))
		}
	})
}
