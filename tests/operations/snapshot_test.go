package operations

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestASnapshotWithoutABucketEndsFewGrants puts the data of a single node back after all accounts
// were refreshed again. Nothing but the provider's refusals shows that the data are stale.
func TestASnapshotWithoutABucketEndsFewGrants(t *testing.T) {
	t.Parallel()
	const accounts = 40
	provider, base := stricttest.Serve(t, strict.Options{AccessTTL: time.Hour})
	g := rig.StartGrantd(t)
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: rig.TokenURL(base + "/token")}, nil)
	var grants []string
	for i := range accounts {
		grant, err := provider.NewGrant("demo-basic", "user", nil)
		rig.MustDo(t, err)
		grants = append(grants, grant.Grant)
		g.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: fmt.Sprint("t", i), ID: "a", Integration: "crm", Credentials: wire.Credentials{
			Type: wire.TypeOAuth2, AccessToken: wire.Secret(grant.AccessToken.Reveal()), RefreshToken: wire.Secret(grant.RefreshToken.Reveal()), ExpiresIn: new(int64(3600)),
		}}, nil)
	}
	refreshAll := func() (ended int) {
		var all sync.WaitGroup
		for i := range accounts {
			all.Go(func() {
				_ = g.Call(t.Context(), http.MethodPost, fmt.Sprintf("/v1/accounts/t%d/a/refresh", i), nil, nil)
			})
		}
		all.Wait()
		for _, grant := range grants {
			if !provider.GrantAlive(grant) {
				ended++
			}
		}
		return ended
	}
	says := func(want string, args ...string) error {
		if said, _ := g.Run(args...); !strings.Contains(said, want) {
			return fmt.Errorf("grantd %s does not say %q:\n%s", strings.Join(args, " "), want, said)
		}
		return nil
	}
	data := g.DataDir()
	refreshAll()
	g.Stopped()
	rig.MustDo(t, exec.Command("cp", "-a", data, data+".old").Run())
	g.MustStart()
	if ended := refreshAll(); ended != 0 {
		t.Fatalf("%d grants have ended without a copy", ended)
	}
	g.Stopped()
	rig.MustDo(t, os.RemoveAll(data))
	rig.MustDo(t, os.Rename(data+".old", data))

	g.MustStart()
	refreshAll()
	g.Eventually(func() error { return says("grantd integrations release crm", "status") })
	g.KillAndRestart()
	ended := refreshAll()
	if ended < 3 || ended > 20 {
		t.Fatalf("%d of %d grants have ended", ended, accounts)
	}
	served := 0
	for i := range accounts {
		if g.Call(t.Context(), http.MethodGet, fmt.Sprintf("/v1/accounts/t%d/a/token", i), nil, nil) == nil {
			served++
		}
	}
	if served < accounts-ended {
		t.Errorf("%d valid tokens are served, and %d grants are alive", served, accounts-ended)
	}
	if held := metric(g, `grantd_integrations_held{integration="crm"}`); held != 1 {
		t.Errorf("the metric is %v", held)
	}
	rig.MustDo(t, says("still held", "integrations", "resume", "crm"))
	rig.MustDo(t, says("confirm with --yes", "integrations", "release", "crm"))
	rig.MustDo(t, says("not held any more", "integrations", "release", "crm", "--yes"))
	rig.MustDo(t, says("Nothing was changed", "integrations", "release", "crm", "--yes"))
	if ended := refreshAll(); ended != accounts {
		t.Errorf("after the release, %d of %d tokens were presented", ended, accounts)
	}
	rig.MustDo(t, says("a copy of grantd's data", "accounts", "history", "t0/a"))
}
