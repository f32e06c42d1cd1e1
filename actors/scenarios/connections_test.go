package scenarios

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/storage"
	"github.com/grantd/grantd/wire"
)

func TestAReconnectOutlastsTheHistoryButNotItsUser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const account = nodetest.Tenant + "/crm"
		c := nodetest.Start(t, nodetest.Options{Shards: 1})
		c.PutConnectable()
		time.Sleep(time.Second)
		expect := func(key wire.Secret, want ...string) {
			t.Helper()
			for _, name := range c.Names() {
				a, err := c.API(name, key).Account(t.Context(), account)
				c.Must(err)
				var got []string
				for _, e := range a.ConnectionLog.Entries {
					got = append(got, e.What)
				}
				if !slices.Equal(got, want) || !a.ConnectionLog.Complete {
					t.Errorf("%s shows %+v, want %v", name, a.ConnectionLog, want)
				}
			}
		}

		c.Connect("ada", "crm")
		c.Connect("ada", "crm")
		for range storage.HistoryLines {
			_, err := c.Admin.Refresh(t.Context(), account, nil)
			c.Must(err)
		}
		_, err := c.Admin.Disconnect(t.Context(), account)
		c.Must(err)
		h, err := c.Admin.History(t.Context(), account, "", 1000)
		c.Must(err)
		if slices.ContainsFunc(h.History, func(l wire.HistoryLine) bool { return l.What == "reauthorised" }) {
			t.Error("the history still has the reconnect")
		}
		ofAda := c.NewKey(wire.NewKey{Name: "ada", Tenant: nodetest.Tenant, User: "ada", Permissions: []string{wire.PermAccountsRead}})
		time.Sleep(time.Second)
		expect(ofAda, wire.ConnectionDisconnected, wire.ConnectionReconnected, wire.ConnectionConnected)

		_, err = c.Admin.DeleteUser(t.Context(), nodetest.Tenant, "ada")
		c.Must(err)
		c.Await(time.Hour, "the removal of the account", func() bool {
			_, err := c.Admin.Account(t.Context(), account)
			return client.CodeOf(err) == wire.CodeNotFound
		})
		c.Connect("bob", "crm")
		expect(nodetest.AdminKey, wire.ConnectionConnected)
	})
}
