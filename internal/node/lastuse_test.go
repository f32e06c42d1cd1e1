package node_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// TestAUseAtAnyNodeIsShownAtAll uses one account in each way at each node, without the audit log.
func TestAUseAtAnyNodeIsShownAtAll(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		denies := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) })
		c := nodetest.Start(t, nodetest.Options{Providers: nodetest.Serve(denies), Configure: func(c *node.CoreConfig) { c.KeepAudit = 0 }})
		c.Integrate(nodetest.Integration, nodetest.Spec(`"api_base_url": "https://api.test"`))
		today := time.Now().UTC().Format(time.DateOnly)
		shown := func(at string, ref model.Ref) wire.Account {
			a, err := c.API(at, nodetest.AdminKey).Account(t.Context(), ref.String())
			c.Must(err)
			return a
		}
		want := map[model.Ref]string{}
		add := func(day string) model.Ref {
			ref := nodetest.Ref(len(want))
			c.Must(c.Import(t.Context(), "n1", ref))
			want[ref] = day
			return ref
		}
		check := func(when string) {
			for _, at := range c.Names() {
				for ref, day := range want {
					if use := shown(at, ref).Use; use == nil || use.LastDay != day {
						t.Errorf("%s, %s shows %+v for %s, want %q", when, at, use, ref, day)
					}
				}
			}
		}

		c.Call("n1", nodetest.AdminKey, "GET /v1/proxy/"+nodetest.Ref(0).String()+"/x", "") // before the account exists
		add("")
		var proxied model.Ref
		var requestID string
		for _, at := range c.Names() {
			c.Call(at, nodetest.AdminKey, "GET /v1/accounts/"+add(today).String()+"/token", "")
			c.Call(at, nodetest.AdminKey, "GET /v1/authz/"+add(today).String(), "")
			proxied = add(today)
			requestID = c.Call(at, nodetest.AdminKey, "PUT /v1/proxy/"+proxied.String()+"/x", "{}").Header().Get("X-Request-Id")
		}
		time.Sleep(10 * time.Second)
		check("after ten seconds")
		for _, at := range c.Names() {
			if f := shown(at, proxied).CallFailures; len(f) != 1 || f[0].Method != http.MethodPut || f[0].GrantdRequestID != requestID {
				t.Errorf("%s shows %+v, want the call %s", at, f, requestID)
			}
		}

		for _, at := range c.Names() {
			c.Call(at, nodetest.AdminKey, "GET /v1/accounts/"+add(today).String()+"/token", "")
			c.Stop(at)
			c.Start(at)
			c.Balance()
		}
		check("after restarts")
	})
}

func TestANodeWithoutAReplicaRecordsTheSuccessorOfADeletedAccount(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Shards: 1})
		c.Integrate(nodetest.Integration, nodetest.Spec())
		c.Start("n4") // A shard has three replicas.
		c.Settle()
		names := c.Names()
		outsider := names[slices.IndexFunc(names, func(name string) bool { return !c.Core(name).Member.Holds(0) })]
		ref := nodetest.Ref(0)
		for _, path := range []string{"/v1/tenants/" + ref.Tenant + "/users/ann", "/v1/tenants/" + ref.Tenant, ""} {
			grant := c.Grant(ref)
			grant.User = "ann"
			_, _, err := c.Core("n1").Accounts().Import(t.Context(), grant)
			c.Must(err)
			_, err = c.API(outsider, nodetest.AdminKey).Token(t.Context(), ref.String(), 0)
			c.Must(err)
			time.Sleep(10 * time.Second)
			if day, err := c.Core("n1").LastUse.LastDay(t.Context(), ref); err != nil || day == 0 {
				t.Fatalf("before the deletion of %q, no use is stored: %v", path, err)
			}
			if path == "" {
				break
			}
			if w := c.Call("n1", nodetest.AdminKey, "DELETE "+path, ""); w.Code >= http.StatusBadRequest {
				t.Fatal(w.Body)
			}
			c.Await(time.Minute, "the deletion", func() bool {
				var deletion wire.TenantDeletion
				err := json.NewDecoder(c.Call("n1", nodetest.AdminKey, "GET "+path+"/deletion", "").Body).Decode(&deletion)
				return err == nil && deletion.Stage == wire.StageDone
			})
			time.Sleep(time.Second) // until all nodes know that
		}
	})
}
