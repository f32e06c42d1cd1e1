package node_test

import (
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// fleet is a cluster with two accounts in each tenant.
type fleet struct {
	*nodetest.Cluster
	refs []model.Ref
	keys []wire.Secret
}

func startFleet(t *testing.T, alone bool, accounts int) fleet {
	f := fleet{Cluster: nodetest.Start(t, nodetest.Options{Alone: alone, RareHeartbeats: true, Provider: strict.Options{AccessTTL: time.Hour}})}
	f.Integrate(nodetest.Integration, nodetest.Spec(`"api_base_url":"`+nodetest.Issuer+`/api"`))
	for i := range accounts {
		f.refs = append(f.refs, model.Ref{Tenant: fmt.Sprint("t", i/2), ID: fmt.Sprint("a", i)})
		f.Must(f.Import(t.Context(), "n1", f.refs[i]))
	}
	scoped := wire.NewKey{Name: "worker", Tenant: wire.All, Integrations: []string{nodetest.Integration}, Permissions: []string{wire.PermTokensRead, wire.PermProxy}}
	f.keys = []wire.Secret{nodetest.AdminKey, f.NewKey(scoped)}
	return f
}

// readAll uses each account in each way, with each key and at each node.
func (f fleet) readAll() {
	f.T.Helper()
	for _, at := range f.Names() {
		for _, ref := range f.refs {
			for _, key := range f.keys {
				for _, way := range []string{"GET /v1/accounts/%s/token", "GET /v1/accounts/%s/token?details=true", "GET /v1/proxy/%s/me"} {
					if w := f.Call(at, key, fmt.Sprintf(way, ref), ""); w.Code != http.StatusOK {
						f.T.Fatalf("%s at %s: %d %s", way, at, w.Code, w.Body)
					}
				}
			}
		}
	}
	time.Sleep(time.Second) // The audit log is written, and followers get leases.
}

// readWork is what reads cost beyond unsealing their tokens.
type readWork struct{ storeReads, openedKeysets, actors, auditEntries int }

func (f fleet) work() (w readWork) {
	for _, at := range f.Names() {
		w.auditEntries += int(f.Core(at).Audit.Stats().Written)
	}
	w.storeReads = int(f.Metric("grantd_store_record_reads_total"))
	w.openedKeysets = int(f.Metric("grantd_cache_misses_total", `cache="keysets"`))
	w.actors = int(f.Metric("grantd_actors"))
	return w
}

func (f fleet) wantOnlyAuditEntries(what string, ofEachCaller int) {
	f.T.Helper()
	want := f.work()
	want.auditEntries += ofEachCaller * len(f.refs) * len(f.keys) * len(f.Names())
	f.readAll()
	if got := f.work(); got != want {
		f.T.Errorf("after %s, the counts are %+v, want %+v", what, got, want)
	}
}

func onOneAndThreeNodes(t *testing.T, test func(t *testing.T, alone bool)) {
	for name, alone := range map[string]bool{"one node": true, "three nodes": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { test(t, alone) })
		})
	}
}

func TestReadsInAFleetNeedNoStoreKeysetOrActor(t *testing.T) {
	t.Parallel()
	onOneAndThreeNodes(t, func(t *testing.T, alone bool) {
		f := startFleet(t, alone, 30)
		time.Sleep(5 * time.Second)
		for _, at := range f.Names() {
			f.Stop(at)
			f.Start(at)
			f.Settle()
			_, err := f.Core(at).AuditLog().Key(t.Context()) // This opens the cluster's own keyset.
			f.Must(err)
		}
		time.Sleep(2 * time.Minute)
		f.wantOnlyAuditEntries("first reads since the start", 2) // for the token and for the proxy
		f.wantOnlyAuditEntries("repeated reads", 0)

		for _, ref := range f.refs {
			_, err := f.Core("n1").Accounts().Refresh(t.Context(), ref, nil)
			f.Must(err)
		}
		f.Await(5*time.Minute, "idle actors stop", func() bool { return f.Core("n1").Actors.Counters().Actors.Load() == 0 })
		time.Sleep(30 * time.Second)
		f.wantOnlyAuditEntries("first reads of refreshed tokens", 1)
		f.wantOnlyAuditEntries("repeated reads of refreshed tokens", 0)
	})
}

func TestNoCacheKeepsADeletedTenant(t *testing.T) {
	t.Parallel()
	onOneAndThreeNodes(t, func(t *testing.T, alone bool) {
		f := startFleet(t, alone, 4)
		f.readAll()
		f.readAll()
		bytesOf := func(cache string) float64 { return f.Metric("grantd_cache_bytes", `cache="`+cache+`"`) }
		for i, tenant := range []string{"t0", "t1"} {
			_, err := f.Admin.DeleteTenant(t.Context(), tenant)
			f.Must(err)
			f.Await(10*time.Minute, "the deletion", func() bool {
				at, err := f.Core("n1").Registry.Jobs.DeletedAt(tenant)
				return err == nil && !at.IsZero()
			})
			time.Sleep(5 * time.Second)
			for _, cache := range []string{"accounts", "proxy_targets"} {
				if isLast := i == 1; (bytesOf(cache) == 0) != isLast {
					t.Errorf("after the deletion of %s, the cache %s has %v bytes", tenant, cache, bytesOf(cache))
				}
			}
			for _, at := range f.Names() {
				if err := f.Core(at).Sealer.Preload(t.Context(), tenant); err == nil {
					t.Errorf("%s still has the keys of %s", at, tenant)
				}
			}
		}
	})
}

func TestReadsOfARecreatedAccountAreAudited(t *testing.T) {
	t.Parallel()
	onOneAndThreeNodes(t, func(t *testing.T, alone bool) {
		f := startFleet(t, alone, 2)
		f.readAll()
		accounts, before := f.Core("n1").Accounts(), f.work().auditEntries
		_, err := accounts.Disconnect(t.Context(), f.refs[0], model.RevokeNever)
		f.Must(err)
		time.Sleep(5 * time.Second)
		f.Must(accounts.Remove(t.Context(), f.refs[0]))
		f.Must(f.Import(t.Context(), "n1", f.refs[0]))
		f.readAll()
		if got, want := f.work().auditEntries-before, 2*len(f.keys)*len(f.Names()); got != want {
			t.Errorf("the reads have added %d entries, want %d for the new account alone", got, want)
		}
	})
}
