package scenarios

import (
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

func TestOnlyAccountsRestThatNoNodeIsAskedFor(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		// With one shard, two of the three nodes are followers for all accounts.
		c := nodetest.Start(t, nodetest.Options{Shards: 1, Provider: strict.Options{AccessTTL: 10 * time.Second, RefreshTTL: time.Minute}})
		ctx := nodetest.Within(t, 10*time.Minute)
		c.Fill(ctx, "n1", 7)
		c.Integrate(nodetest.Integration, nodetest.Spec(`"rest_after_seconds": 10, "refresh_token_idle_seconds": 60, "api_base_urls": ["https://idp.test"]`))
		apis, unused := make([]*client.Client, 3), nodetest.Ref(6)
		for i, name := range c.Names() {
			apis[i] = c.API(name, nodetest.AdminKey)
		}
		for range 75 {
			time.Sleep(2 * time.Second)
			for i, api := range apis {
				read, proxied := nodetest.Ref(i), nodetest.Ref(3+i)
				for _, ref := range []model.Ref{read, proxied} {
					if a, err := c.Stored("n1", ref); err != nil || a.Schedule.Resting {
						t.Fatalf("%s rests although it is used: %v", ref, err)
					}
				}
				_, tokenErr := api.Token(ctx, read.String(), 0)
				req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://idp.test/api/me", http.NoBody)
				if err := errors.Join(err, tokenErr); err != nil {
					t.Fatal(err)
				}
				resp, err := api.Proxy(proxied.String()).RoundTrip(req)
				if err != nil {
					t.Fatal(err)
				}
				_ = resp.Body.Close()
			}
		}
		for _, api := range apis {
			if a, err := api.Account(ctx, unused.String()); err != nil || !a.Resting || a.State != wire.StateActive {
				t.Errorf("the unused account is %+v: %v", a, err)
			}
			if st, err := api.Status(ctx); err != nil || len(st.Integrations) != 1 || st.Integrations[0].Resting != 1 || st.Integrations[0].Active != 7 {
				t.Errorf("the status is %+v: %v", st, err)
			}
		}
		if resting := c.Metric("grantd_accounts_resting"); resting != 1 {
			t.Errorf("the metrics show %v resting accounts", resting)
		}
		if tok, err := c.Core("n2").Accounts().Token(ctx, unused, 0); err != nil || !c.Provider.TokenLive(tok.Secret) {
			t.Errorf("no live token after a rest that has outlasted a refresh token: %v", err)
		}
		c.Judge()
	})
}
