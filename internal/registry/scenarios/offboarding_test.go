package scenarios

import (
	"bytes"
	"errors"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/offboarding"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/wire"
)

// connected makes accounts 0 to n-1, and an API key of another tenant. It returns the grants.
func connected(t *testing.T, c *nodetest.Cluster, n int) (grants map[model.Ref]string) {
	t.Helper()
	c.Fill(t.Context(), "n1", n)
	grants = make(map[model.Ref]string)
	for i := range n {
		tok, err := c.Core("n1").Accounts().Token(nodetest.Within(t, 10*time.Second), nodetest.Ref(i), 0)
		if err != nil {
			t.Fatal(err)
		}
		grants[nodetest.Ref(i)], _, _ = c.Provider.GrantOf(tok.Secret)
	}
	key := model.Import{Ref: model.Ref{Tenant: "globex", ID: "key"}, Integration: nodetest.Integration, Credential: model.APIKey{Key: model.NewSecret("x")}}
	if _, _, err := c.Core("n1").Accounts().Import(nodetest.Within(t, 10*time.Second), key); err != nil {
		t.Fatal(err)
	}
	return grants
}

// connectAgain gives an account a new grant. A shard may have lost its owner a moment ago.
func connectAgain(t *testing.T, c *nodetest.Cluster, at string, ref model.Ref) {
	t.Helper()
	c.Await(time.Minute, "the account to be connected again", func() bool {
		a, err := c.Core(at).Accounts().Account(nodetest.Within(t, 10*time.Second), ref)
		return err == nil && a.State == model.StateActive || c.Import(t.Context(), at, ref) == nil
	})
}

// killWhen kills the leader of the meta group, which does the work, at a moment of a job.
func killWhen(t *testing.T, c *nodetest.Cluster, job func(at string) (jobs.Job, error), moment func(jobs.Job) bool) {
	t.Helper()
	at := c.Names()[0]
	c.Await(time.Minute, "the moment to kill a node", func() bool { j, err := job(at); return err == nil && moment(j) })
	leader := c.AwaitMetaLeader()
	c.Kill(leader)
	time.Sleep(5 * time.Second)
	c.Start(leader)
	c.Settle()
}

// TestMassRevocationLeavesNoGrantAlive: two operators start it at once, the node that does the work
// is killed at each stage, and the provider asks for a pause.
func TestMassRevocationLeavesNoGrantAlive(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		const accounts = 300
		c := nodetest.Start(t, nodetest.Options{Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		grants := connected(t, c, accounts)
		dead := nodetest.Ref(0) // the provider has ended this one before
		c.Must(c.Provider.Revoke(grants[dead]))
		_, _ = c.Core("n1").Accounts().Refresh(nodetest.Within(t, 10*time.Second), dead, nil)
		if _, err := c.Core("n1").Accounts().Disconnect(nodetest.Within(t, 10*time.Second), nodetest.Ref(1), model.RevokeNever); err != nil {
			t.Fatal(err)
		}
		c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus429, Endpoint: strict.EndpointRevoke, RetryAfter: 20 * time.Second, Count: 40}))
		ids := make(chan string, 3)
		for _, at := range c.Names() {
			go func() {
				j, _, err := c.Core(at).Offboarding.Revoke(nodetest.Within(t, 10*time.Second), offboarding.Revocation{Rate: 50, By: "k1"})
				if err != nil {
					t.Errorf("at %s: %v", at, err)
				}
				ids <- j.ID
			}()
		}
		id := <-ids
		<-ids
		<-ids
		job := func(at string) (jobs.Job, error) {
			all, err := c.Core(at).Registry.Jobs.MassRevocations()
			if len(all) == 0 || err != nil {
				return jobs.Job{}, errors.Join(err, model.ErrNotFound)
			}
			return all[0], nil
		}
		killWhen(t, c, job, func(j jobs.Job) bool { return j.Accounts >= 100 })
		killWhen(t, c, job, func(j jobs.Job) bool { return j.Stage == jobs.StageRevoking })
		for _, at := range c.Names() { // one of them has just come back
			c.Await(20*time.Minute, "the end of the revocation", func() bool { j, err := job(at); return err == nil && j.Stage == jobs.StageDone })
		}

		for ref, grant := range grants {
			if c.Provider.GrantAlive(grant) != (ref == nodetest.Ref(1)) {
				t.Errorf("the grant of %s is alive: %v", ref, c.Provider.GrantAlive(grant))
			}
		}
		connectAgain(t, c, "n3", nodetest.Ref(5))
		all, err := c.Core("n3").Registry.Jobs.MassRevocations()
		if err != nil || len(all) > 3 {
			t.Fatalf("%d jobs, %v", len(all), err)
		}
		j := all[0]
		var file bytes.Buffer
		c.Must(c.Core("n3").Offboarding.Report(nodetest.Within(t, time.Minute), j, &file))
		var report wire.RevocationReport
		by, err := signature.OpenJSON(file.Bytes(), signature.Revocation, &report)
		key, keyErr := c.Core("n1").Registry.Signing.SigningKey(t.Context())
		if err != nil || keyErr != nil || by != key.Public() {
			t.Fatalf("the report: %v, %v", err, keyErr)
		}
		want := map[string]int{wire.GrantRevoked: accounts - 1, wire.GrantKept: 1, wire.GrantNoWay: 1}
		if !maps.Equal(report.Totals, want) || !maps.Equal(jobs.GrantCounts(j.Grants), want) || len(report.Grants) != accounts+1 || j.Accounts != accounts+1 {
			t.Errorf("job %s (%s) counts %v of %d, the report %v of %d; want %v", j.ID, id, j.Grants, j.Accounts, report.Totals, len(report.Grants), want)
		}
		if a, err := c.Core("n1").Accounts().Account(nodetest.Within(t, 10*time.Second), nodetest.Ref(5)); err != nil || a.State != model.StateActive {
			t.Errorf("the account that was connected again is %s, %v", a.State, err)
		}
	})
}

func TestSlowRevocationDelaysNoOther(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		connected(t, c, 40)
		core := c.Core("n1")
		revoke := func(rate int) string {
			j, _, err := core.Offboarding.Revoke(nodetest.Within(t, 10*time.Second), offboarding.Revocation{Rate: rate, Repeat: offboarding.Again})
			c.Must(err)
			return j.ID
		}
		hasDisconnected := func(id string) bool {
			j, err := core.Registry.Jobs.MassRevocation(id)
			return err == nil && j.Stage != jobs.StageDisconnecting
		}
		slow := revoke(1)
		synctest.Sleep(time.Second)
		urgent := revoke(100)
		c.Await(5*time.Second, "the urgent revocation", func() bool { return hasDisconnected(urgent) })
		c.Await(time.Minute, "the slow revocation", func() bool { return hasDisconnected(slow) })
	})
}

// TestNodeThatMissedARevocationDoesNotRepeatIt: that its own copy lacks the record proves nothing.
func TestNodeThatMissedARevocationDoesNotRepeatIt(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		connected(t, c, 2)
		for _, other := range []string{"n1", "n2"} {
			c.Cut("n3", other)
			c.Cut(other, "n3")
		}
		request := offboarding.Revocation{Tenant: nodetest.Tenant, Rate: 100, Repeat: offboarding.KeepLaterGrants}
		var first jobs.Job
		c.Await(5*time.Minute, "the end of the revocation", func() bool {
			var err error
			first, _, err = c.Core("n1").Offboarding.Revoke(nodetest.Within(t, 10*time.Second), request)
			return err == nil && first.Stage == jobs.StageDone
		})
		connectAgain(t, c, "n1", nodetest.Ref(0))
		if j, _, err := c.Core("n3").Offboarding.Revoke(nodetest.Within(t, 10*time.Second), request); err == nil {
			t.Errorf("a node that is cut off answers %+v", j)
		}
		if all, err := c.Core("n3").Registry.Jobs.MassRevocations(); len(all) > 0 || err != nil {
			t.Fatalf("the node has not missed the revocation: %v", err)
		}
		for _, other := range []string{"n1", "n2"} {
			c.Heal("n3", other)
			c.Heal(other, "n3")
		}
		c.Await(5*time.Minute, "an answer of the node that was cut off", func() bool {
			j, created, err := c.Core("n3").Offboarding.Revoke(nodetest.Within(t, 10*time.Second), request)
			if err == nil && (created || j.ID != first.ID) {
				t.Errorf("it begins revocation %s after %s", j.ID, first.ID)
			}
			return err == nil
		})
	})
}

// closed checks that a tenant whose deletion is stored gets nothing more from a node.
func closed(t *testing.T, c *nodetest.Cluster, at string, ref model.Ref, key string) {
	t.Helper()
	if _, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), ref, 0); !errors.Is(err, model.ErrDisconnected) {
		t.Errorf("%s returns a token of a deleted tenant: %v", at, err)
	}
	if _, err := c.Core(at).Accounts().Refresh(nodetest.Within(t, 10*time.Second), ref, nil); !errors.Is(err, model.ErrDisconnected) {
		t.Errorf("%s refreshes an account of a deleted tenant: %v", at, err)
	}
	if _, ok := c.Core(at).Registry.Keys.Authenticate(key); ok {
		t.Errorf("%s accepts an API key of a deleted tenant", at)
	}
}

// TestDeletedTenantLeavesNothing: the node that does the work is killed at each stage, and the
// provider is down for a while. Another tenant keeps everything, and the name can be used anew.
func TestDeletedTenantLeavesNothing(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	synctest.Test(t, func(t *testing.T) {
		const accounts = 150
		c := nodetest.Start(t, nodetest.Options{Provider: strict.Options{AccessTTL: 24 * time.Hour}})
		grants := connected(t, c, accounts)
		c.PutConnectable(nodetest.ChecksIssuer)
		link := c.Link("n2", model.Ref{Tenant: nodetest.Tenant, ID: "new"})
		if _, err := c.Core("n1").Connect.Start(nodetest.Within(t, 10*time.Second), link, "", nil); err != nil {
			t.Fatal(err)
		}
		r := c.Core("n1").Registry
		if err := r.Tenants.NameTenant(t.Context(), nodetest.Tenant, "Acme Corp"); err != nil {
			t.Fatal(err)
		}
		_, text, err := r.Keys.CreateKey(t.Context(), access.Key{Tenant: nodetest.Tenant, Permissions: []string{wire.PermTokensRead}})
		if err != nil {
			t.Fatal(err)
		}
		hook := webhooks.Spec{URL: "http://app.test/hooks", Events: []string{"*"}, Tenant: nodetest.Tenant}
		if _, _, err := r.Webhooks.PutWebhook(t.Context(), "app", hook, model.NewSecret("s"), model.Secret{}); err != nil {
			t.Fatal(err)
		}
		if _, err := c.Core("n1").Offboarding.DeleteTenant(t.Context(), "nobody", "k1", false); !errors.Is(err, model.ErrNotFound) {
			t.Errorf("a tenant that never was: %v", err)
		}
		c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503, Endpoint: strict.EndpointRevoke}))
		for _, at := range c.Names() { // several operators
			if _, err := c.Core(at).Offboarding.DeleteTenant(nodetest.Within(t, 10*time.Second), nodetest.Tenant, "k1", false); err != nil {
				t.Fatal(err)
			}
			if at != "n1" { // the deletion is stored already
				synctest.Wait()
			}
			closed(t, c, at, nodetest.Ref(accounts-1), text.Reveal()) // the last one that the job disconnects
		}
		job := func(at string) (jobs.Job, error) { return c.Core(at).Registry.Jobs.Deletion(nodetest.Tenant) }
		killWhen(t, c, job, func(j jobs.Job) bool { return j.Accounts > 0 })
		killWhen(t, c, job, func(j jobs.Job) bool { return j.Grants[model.GrantPending] == accounts })
		if _, ok := c.Core("n3").Registry.Keys.Authenticate(text.Reveal()); ok {
			t.Error("the tenant's API key works while the provider is down")
		}
		if err := c.Import(t.Context(), "n2", nodetest.Ref(accounts+1)); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("an account for a tenant that is being deleted: %v", err)
		}
		c.Must(c.Provider.SetFaults())
		c.Await(2*time.Hour, "the accounts to be removed", func() bool {
			j, err := job("n1")
			return err == nil && (j.Stage == jobs.StageRemoving || j.Stage == jobs.StageDone)
		})
		killWhen(t, c, job, func(jobs.Job) bool { return true })
		for _, at := range c.Names() { // one of them has just come back
			c.Await(10*time.Minute, "the end of the deletion", func() bool { j, err := job(at); return err == nil && j.Stage == jobs.StageDone })
		}

		j, err := job("n3")
		if err != nil || j.Accounts != accounts || !maps.Equal(j.Grants, map[model.GrantOutcome]int{model.GrantRevoked: accounts}) {
			t.Errorf("the record says %+v, %v", j, err)
		}
		for ref, grant := range grants {
			if c.Provider.GrantAlive(grant) {
				t.Errorf("the grant of %s is alive", ref)
			}
		}
		for _, at := range c.Names() {
			core := c.Core(at)
			if has, err := core.Registry.Keysets.HasKeyset(nodetest.Tenant); has || err != nil {
				t.Errorf("%s has the tenant's keys: %v", at, err)
			}
			if name, err := core.Registry.Tenants.TenantName(nodetest.Tenant); !errors.Is(err, model.ErrNotFound) {
				t.Errorf("%s has the tenant's name %q: %v", at, name, err)
			}
			if _, ok := core.Registry.Webhooks.Webhook(nodetest.Tenant, "app"); ok {
				t.Errorf("%s has the webhook", at)
			}
			if _, err := core.Connect.Look(t.Context(), link); err == nil {
				t.Errorf("%s has the link", at)
			}
			page, err := core.Accounts().Accounts(nodetest.Within(t, 10*time.Second), model.Query{Limit: 10})
			if err != nil || len(page.Accounts) != 1 || page.Accounts[0].Tenant != "globex" {
				t.Errorf("%s lists %+v, %v", at, page.Accounts, err)
			}
			if tok, err := core.Accounts().Token(nodetest.Within(t, 10*time.Second), model.Ref{Tenant: "globex", ID: "key"}, 0); err != nil || tok.Secret.Reveal() != "x" {
				t.Errorf("another tenant's API key at %s: %v", at, err)
			}
		}
		again, err := c.Core("n2").Offboarding.DeleteTenant(nodetest.Within(t, 10*time.Second), nodetest.Tenant, "k1", false)
		if err != nil || !again.DoneAt.Equal(j.DoneAt) {
			t.Errorf("deleting it once more: %+v, %v", again, err)
		}
		connectAgain(t, c, "n2", nodetest.Ref(3))
		for _, at := range c.Names() {
			if a, err := c.Core(at).Accounts().Account(nodetest.Within(t, 10*time.Second), nodetest.Ref(3)); err != nil || a.Credential.Generation != 1 {
				t.Errorf("the new account at %s: generation %d, %v", at, a.Credential.Generation, err)
			}
			if _, err := c.Core(at).Accounts().Token(nodetest.Within(t, 10*time.Second), nodetest.Ref(3), 0); err != nil {
				t.Errorf("its token at %s: %v", at, err)
			}
		}
	})
}
