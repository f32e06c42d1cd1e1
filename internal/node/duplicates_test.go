package node_test

import (
	"encoding/json"
	"net/url"
	"path"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestOnePersonInThreeTabsAtThreeNodesGetsOneAccount(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := start(t, nodetest.Options{Provider: strict.Options{Issuer: idp, AccessTTL: time.Hour}})
		spec := nodetest.Spec()
		spec.Overrides["authorization_url"] = json.RawMessage(`"` + idp + `/auth"`)
		spec.Overrides["userinfo_url"] = json.RawMessage(`"` + idp + `/api/me"`)
		spec.Overrides["userinfo_subject_field"] = json.RawMessage(`"sub"`)
		if _, _, err := c.Core("n1").Registry.Integrations.PutIntegration(within(t, 10*time.Second), nodetest.Integration, spec, model.NewSecret("demo-basic-secret")); err != nil {
			t.Fatal(err)
		}
		nodes := []string{"n1", "n2", "n3"}
		answers, browsers := make([]url.Values, len(nodes)), make([]string, len(nodes))
		for i, at := range nodes {
			made, err := c.Core("n1").Connect.Create(within(t, 10*time.Second), connect.NewLink{
				Ref: model.Ref{Tenant: "acme", ID: at}, Integration: nodetest.Integration, Options: connect.Options{OnDuplicate: intake.ReconnectDuplicate},
			})
			if err != nil {
				t.Fatal(err)
			}
			answers[i], browsers[i] = setOut(t, c, at, path.Base(made.URL.Reveal()))
		}
		connected := make([]model.Ref, len(nodes))
		var tabs sync.WaitGroup
		for i, at := range nodes {
			tabs.Go(func() {
				connected[i] = c.Core(at).Connect.Finish(within(t, time.Minute), "", answers[i], browsers[i]).Account
			})
		}
		tabs.Wait()
		page, err := c.Core("n1").Accounts().Accounts(within(t, 10*time.Second), model.Query{Tenant: "acme", Limit: 10})
		if err != nil || len(page.Accounts) != 1 || !slices.Equal(slices.Compact(connected), []model.Ref{page.Accounts[0].Ref}) {
			t.Errorf("the links name %v, and there are %d accounts: %v", connected, len(page.Accounts), err)
		}
	})
}
