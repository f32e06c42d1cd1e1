package scenarios

import (
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// Ada's account in acme is disconnected, and something keeps its grant from being revoked. Then an operator insists.
func TestAForcedRevocationOverridesAPendingOne(t *testing.T) {
	t.Parallel()
	obstacles := map[string]struct {
		unnamed     string // the tenant whose person the provider fails to name
		isDeciding  bool   // the request for that person is in flight when the operator insists
		isRefused   bool   // the grant is not shared, and the provider answers its revocation with 503
		isRestarted bool
	}{
		"a shared grant":            {},
		"another unnamed person":    {unnamed: "globex"},
		"its own unnamed person":    {unnamed: "acme"},
		"a wait before a restart":   {unnamed: "globex", isRestarted: true},
		"a try that will spare it":  {unnamed: "acme", isDeciding: true},
		"a try that will fail":      {unnamed: "acme", isDeciding: true, isRefused: true},
		"an outage of the provider": {isRefused: true},
	}
	for name, c := range obstacles {
		for _, how := range []model.Revoke{model.RevokeAuto, model.RevokeAlways, model.RevokeLeaked} {
			t.Run(name+"/"+string(how), func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					var isDown, holdsLookups atomic.Bool
					insisted := make(chan struct{})
					release := sync.OnceFunc(func() { close(insisted) })
					defer release()
					d := &directory{}
					provider := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
						fails := isDown.Load()
						if r.URL.Path == "/userinfo" && holdsLookups.Load() {
							<-insisted
						}
						if fails {
							w.WriteHeader(http.StatusServiceUnavailable)
							return
						}
						d.ServeHTTP(w, r)
					})
					r := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Providers: nodetest.Serve(provider)})
					r.Integrate("crm", directorySpec("client"))
					d.statuses.Store(c.unnamed, http.StatusServiceUnavailable)
					people := map[string]string{"acme": "ada", "globex": "ada"}
					if c.isRefused {
						people["globex"] = "bob"
					}
					for tenant, person := range people {
						link := wire.NewLink{Tenant: tenant, Account: "crm", Integration: "crm"}
						r.Invite(link).Answer("code", person+"."+tenant).Want("n1", connect.OutcomeDone)
					}
					synctest.Wait()
					ref := model.Ref{Tenant: "acme", ID: "crm"}
					disconnect := func(how model.Revoke) {
						_, err := r.Core("n1").Accounts().Disconnect(t.Context(), ref, how)
						r.Must(err)
					}

					isDown.Store(c.isRefused)
					holdsLookups.Store(c.isDeciding)
					disconnect(model.RevokeAuto)
					if c.isDeciding {
						time.Sleep(time.Second)
						d.statuses.Clear()
					} else {
						time.Sleep(10 * time.Minute)
					}
					if c.isRestarted {
						r.Kill("n1")
						r.Start("n1")
						time.Sleep(time.Minute)
					}
					isForced := how != model.RevokeAuto
					isDown.Store(c.isRefused && !isForced)
					disconnect(how)
					release()
					time.Sleep(2 * time.Second)
					if _, isRevoked := d.revoked.Load("ada"); isRevoked != isForced {
						t.Fatalf("the grant is revoked: %v", isRevoked)
					}
					h, err := r.Core("n1").Accounts().History(t.Context(), ref, 0, 1)
					r.Must(err)
					if last := h.Lines[0].What; (last == model.WhatRevoked) != isForced {
						t.Errorf("the history ends with %s", last)
					}
				})
			})
		}
	}
}
