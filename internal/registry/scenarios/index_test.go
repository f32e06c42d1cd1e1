package scenarios

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/envelope/rotation"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/wire"
)

// TestIndexesMissNothingOnAnyNode compares what each node finds for a tenant with a plain scan. An object that an index
// missed would outlive its tenant (I12).
func TestIndexesMissNothingOnAnyNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{Shards: 1, Configure: func(cfg *node.CoreConfig) {
			cfg.Cluster.Timing.TrailingTime = time.Second
			cfg.Cluster.Timing.TrailingLogs = 1
		}})
		c.PutConnectable()
		leader := c.AwaitMetaLeader()
		followers := slices.DeleteFunc(c.Names(), func(name string) bool { return name == leader })
		follower := followers[0]
		tenants := []string{"stays", "stays2", "leaves"}
		add := func(at, name string) {
			for _, tenant := range tenants {
				addOneOfEach(c, at, tenant, name)
			}
			sealed, err := c.Core(at).Sealer.Seal(t.Context(), model.Label{Tenant: "stays", Field: model.FieldAPIKey}, model.NewSecret(name))
			c.Must(err)
			_, err = c.Core(at).Member.KV().Put(t.Context(), "of-a-newer-version/"+name, 0, sealed)
			c.Must(err)
		}
		compare := func(when string) {
			c.Settle()
			for _, at := range c.Names() {
				c.Must(c.Core(at).Member.CatchUp(nodetest.Within(t, time.Minute)))
				synctest.Wait()
				for _, tenant := range tenants {
					compareWithScans(c, at, tenant, when)
				}
				compareSealedCounts(c, at, "stays", when)
				compareSealedCounts(c, at, model.SystemTenant, when)
			}
		}
		add(leader, "first")
		compare("at first")
		add(follower, "second")
		compare("after writes at a follower")

		var gotSnapshot atomic.Bool
		c.Core(follower).Member.KV().OnChange(func(keys []string) { gotSnapshot.CompareAndSwap(false, keys == nil) })
		setCuts := func(set func(from, to string)) {
			for _, other := range []string{leader, followers[1]} {
				set(follower, other)
				set(other, follower)
			}
		}
		setCuts(c.Cut)
		time.Sleep(10 * time.Second)
		add(leader, "missed")
		time.Sleep(2 * time.Minute)
		setCuts(c.Heal)
		c.Await(2*time.Minute, "a snapshot", gotSnapshot.Load)
		compare("after a snapshot")

		c.Stop(follower)
		add(c.AwaitMetaLeader(), "away")
		c.Start(follower)
		compare("after a restart")

		_, err := c.API(follower, nodetest.AdminKey).DeleteTenant(t.Context(), "leaves")
		c.Must(err)
		c.Await(time.Minute, "the deletion", func() bool {
			at, err := c.Core(follower).Registry.Jobs.DeletedAt("leaves")
			return err == nil && !at.IsZero()
		})
		compare("after a deletion")
		for _, prefix := range []string{"link/", "key/", "webhook/", "own-integration/", "retired/"} {
			c.Must(c.Core(follower).Member.KV().Scan(prefix, func(key string, value []byte, _ uint64) error {
				if bytes.Contains(append(value, key...), []byte("leaves")) {
					t.Errorf("%s has outlived its tenant", key)
				}
				return nil
			}))
		}
	})
}

func addOneOfEach(c *nodetest.Cluster, at, tenant, name string) {
	c.T.Helper()
	c.Link(at, model.Ref{Tenant: tenant, ID: name})
	api, ctx := c.API(at, nodetest.AdminKey), c.T.Context()
	_, errKey := api.CreateKey(ctx, wire.NewKey{Tenant: tenant, Permissions: []string{wire.PermProxy}})
	r := c.Core(at).Registry
	hook := webhooks.Spec{Tenant: tenant, URL: "https://hooks.test/", Events: []string{wire.All}}
	_, _, errWebhook := r.Webhooks.PutWebhook(ctx, name, hook, model.Secret{}, model.NewSecret(fmt.Sprint("whsec_", tenant, name)))
	_, _, errIntegration := r.Integrations.PutIntegration(ctx, model.OwnIntegration(name, tenant), nodetest.Spec(), model.NewSecret("secret"))
	c.Must(errors.Join(errKey, errWebhook, errIntegration))
}

func compareWithScans(c *nodetest.Cluster, at, tenant, when string) {
	c.T.Helper()
	core := c.Core(at)
	indexed, errIndex := core.Connect.LinksWithin(tenant, "", 100, func(*connect.Link) bool { return true })
	scanned, errScan := core.Connect.Links("", 100, func(l *connect.Link) bool { return l.Ref.Tenant == tenant })
	c.Must(errors.Join(errIndex, errScan))
	r := core.Registry
	for kind, found := range map[string][2]any{
		"links":    {indexed, scanned},
		"keys":     {r.Keys.Within(tenant), only(r.Keys.All(), func(k *access.Key) bool { return k.Tenant == tenant })},
		"webhooks": {r.Webhooks.Within(tenant), only(r.Webhooks.All(), func(w *webhooks.Webhook) bool { return w.Tenant == tenant })},
		"integrations": {
			r.Integrations.Serving(tenant),
			only(r.Integrations.All(), func(in *integration.Integration) bool { return model.IntegrationServes(in.ID, tenant) }),
		},
	} {
		if !reflect.DeepEqual(found[0], found[1]) {
			c.T.Errorf("%s, %s finds the %s %v for %s, and a scan finds %v", when, at, kind, found[0], tenant, found[1])
		}
	}
}

// compareSealedCounts compares the count for one tenant with that for all tenants, which reads every record. A deletion
// would destroy a key that a missed value needs (I9).
func compareSealedCounts(c *nodetest.Cluster, at, tenant, when string) {
	c.T.Helper()
	core, ctx := c.Core(at), nodetest.Within(c.T, time.Minute)
	keys, err := core.Sealer.Keys(ctx, tenant)
	c.Must(err)
	ids := []uint32{keys[0].ID}
	indexed, errIndex := core.Rotation.Count(ctx, rotation.Query{Tenant: tenant, Keys: ids})
	scanned, errScan := core.Rotation.Count(ctx, rotation.Query{Keys: ids})
	c.Must(errors.Join(errIndex, errScan))
	if !reflect.DeepEqual(indexed, scanned) || scanned.Led[0]+scanned.Copies[0] == 0 {
		c.T.Errorf("%s, %s counts %+v for %s, and a scan counts %+v", when, at, indexed, tenant, scanned)
	}
}

func only[T any](all []T, matches func(T) bool) (found []T) {
	for _, one := range all {
		if matches(one) {
			found = append(found, one)
		}
	}
	return found
}
