package scenarios

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestOnePersonInThreeTabsAtThreeNodesGetsOneAccount(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		c.PutConnectable(`"userinfo_url": "` + nodetest.Issuer + `/api/me", "userinfo_subject_field": "sub"`)
		nodes := []string{"n1", "n2", "n3"}
		visits := make([]*nodetest.Visit, len(nodes))
		for i, at := range nodes {
			link := c.NewLink("n1", connect.NewLink{
				Ref: model.Ref{Tenant: "acme", ID: at}, Integration: nodetest.Integration, Options: connect.Options{OnDuplicate: intake.ReconnectDuplicate},
			})
			visits[i] = c.Follow(at, link).Agree()
		}
		connected := make([]model.Ref, len(nodes))
		var tabs sync.WaitGroup
		for i, at := range nodes {
			tabs.Go(func() {
				connected[i] = visits[i].Return(at).Account
			})
		}
		tabs.Wait()
		page, err := c.Core("n1").Accounts().Accounts(nodetest.Within(t, 10*time.Second), model.Query{Tenant: "acme", Limit: 10})
		if err != nil || len(page.Accounts) != 1 || !slices.Equal(slices.Compact(connected), []model.Ref{page.Accounts[0].Ref}) {
			t.Errorf("the links name %v, and there are %d accounts: %v", connected, len(page.Accounts), err)
		}
	})
}
