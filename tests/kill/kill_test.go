package kill

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

const (
	rotatingAccounts  = 20
	forgivingAccounts = 6
	callersEach       = 2 // for each account

	// settleTimeout bounds how long accounts may take to recover in the end.
	settleTimeout = time.Minute
)

func TestKilledNodeKeepsItsPromises(t *testing.T) { runTrial(t, killsOf(t)) }

// TestAFewKillsAtEachStep is the sample of TestKilledNodeKeepsItsPromises that make test runs.
func TestAFewKillsAtEachStep(t *testing.T) { runTrial(t, 3) }

// runTrial kills a node killsEach times for each cause, and checks I1 to I6.
func runTrial(t *testing.T, killsEach int) {
	if testing.Short() {
		t.Skip("a node is killed dozens of times")
	}
	tr := newTrial(t, process.Seed(t, "KILL_SEED"), accessTTL)
	tr.killsEach = killsEach
	tr.setUp()
	for _, why := range schedule(tr.rng, tr.killsEach) {
		if tr.dieOf(why); t.Failed() {
			t.FailNow()
		}
	}
	must(t, tr.provider.SetFaults())
	must(t, tr.node.start(t.Context()))
	tr.settle()
	scraped, err := tr.node.Page(t.Context(), "/metrics", tr.node.admin)
	must(t, err)
	must(t, tr.node.Stop())
	tr.checkAll()
	tr.checkTeeth()
	tr.checkPlaintext(scraped)
}

// killsOf returns how often the node is killed for each cause.
func killsOf(t *testing.T) int {
	t.Helper()
	given := os.Getenv("KILLS")
	if given == "" {
		return 12
	}
	n, err := strconv.Atoi(given)
	must(t, err)
	return n
}

// setUp makes integrations, a key for the callers and accounts, and kills the
// node: what was acknowledged stays.
func (tr *trial) setUp() {
	t, n := tr.t, tr.node
	t.Helper()
	must(t, n.start(t.Context()))
	n.admin = process.AdminKey(t, n.Dir)
	admin := n.Client(n.admin)
	for id, extra := range map[string]map[string]any{
		rotating:  {"refresh_rotation": "rotating"},
		forgiving: {"refresh_rotation": "rotating", "refresh_reuse_grace_seconds": int(reuseGrace / time.Second)},
	} {
		settings := map[string]json.RawMessage{}
		extra["token_url"] = tr.provider.server.URL + "/token"
		for name, v := range extra {
			b, err := json.Marshal(v)
			must(t, err)
			settings[name] = b
		}
		_, err := admin.PutIntegration(t.Context(), id, wire.NewIntegration{
			Provider: wire.ProviderCustom, ClientID: id, ClientSecret: wire.Secret(tr.provider.secrets[id].Reveal()), Settings: settings,
		})
		must(t, err)
	}
	key, err := admin.CreateKey(t.Context(), wire.NewKey{Tenant: tenant, Permissions: []string{wire.PermTokensRead, wire.PermAccountsRead, wire.PermAccountsWrite}})
	must(t, err)
	n.callers = key.Secret
	for i := range rotatingAccounts + forgivingAccounts {
		// The random end of an id survives compression like that of a token, so the search for tokens must find it.
		id := fmt.Sprintf("account-%04d-%016x", i, tr.rng.Uint64())
		a := &account{id: id, integration: rotating, provider: tr.provider}
		if i >= rotatingAccounts {
			a.integration = forgiving
		}
		tr.accounts = append(tr.accounts, a)
		must(t, a.authorise(t.Context(), n.Client(n.callers)))
	}
	must(t, n.Kill())
	tr.recordDeath(anyTime)
}

// settle waits until every account of the node, which is left alone now, has
// recovered or was given up.
func (tr *trial) settle() {
	t := tr.t
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), settleTimeout)
	defer cancel()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	api := tr.node.Client(tr.node.callers)
	for _, a := range tr.accounts {
		for {
			err := a.settled(ctx, api)
			if err == nil {
				break
			}
			select {
			case <-tick.C:
			case <-ctx.Done():
				t.Fatalf("account %s does not recover: %v", a.id, err)
			}
		}
	}
}

// settled returns nil for an account that can be refreshed, by which the refresh
// token in the store is proved to be the good one, and has a token that is live
// at the provider; or that waits for a person.
func (a *account) settled(ctx context.Context, api *client.Client) error {
	if err := a.catchUp(ctx, api); err != nil {
		return err
	}
	err := a.refresh(ctx, api, a.told.Floor())
	if client.CodeOf(err) == wire.CodeNeedsReauth {
		return nil
	}
	if err != nil {
		return err
	}
	tok, err := a.token(ctx, api, 0)
	if err != nil {
		return err
	}
	if !a.provider.TokenLive(model.NewSecret(tok.AccessToken.Reveal())) {
		return errors.New("its token is dead at the provider")
	}
	return nil
}

// checkAll judges the stopped node by its store and by the provider's record.
func (tr *trial) checkAll() {
	tr.t.Helper()
	all, record := tr.openStore(), tr.provider.refreshes()
	if report := tr.provider.Report(); report.Forgotten > 0 {
		tr.t.Errorf("the provider forgot %d requests; raise its capacity", report.Forgotten)
	}
	if len(all) != len(tr.accounts) {
		tr.t.Errorf("the store holds %d accounts, there are %d", len(all), len(tr.accounts))
	}
	tr.checkJudge()
	for _, a := range tr.accounts {
		if err := errors.Join(a.checkReasons(), tr.checkAccount(a, all[a.id], record)); err != nil {
			tr.t.Errorf("account %s: %v", a.id, err)
		}
	}
}

// checkTeeth sees that the kills hit what they were meant to hit.
func (tr *trial) checkTeeth() {
	t := tr.t
	t.Helper()
	total, by := tr.tallies()
	t.Logf("%d kills, %d refresh requests reached the provider\n%s", total.kills, tr.provider.Report().Refreshes, table(total, by))
	for c, n := range by {
		if n.kills < tr.killsEach {
			t.Errorf("the node died of %q %d times, not %d", c, n.kills, tr.killsEach)
		}
	}
	if total.interrupted == 0 || total.salvaged == 0 || total.retried == 0 || total.survived == 0 || total.lost == 0 {
		t.Errorf("some way out of an interrupted refresh was never taken")
	}
	if n := by[journalled].salvaged; n < tr.killsEach/2 {
		t.Errorf("the node died %d times with an answer in its journal, and %d answers were salvaged", by[journalled].kills, n)
	}
}

// checkPlaintext looks for every secret in all that the node wrote and showed (I6).
func (tr *trial) checkPlaintext(scraped []byte) {
	t, n := tr.t, tr.node
	t.Helper()
	secrets := map[string][]string{"token": tr.provider.tokens.Texts(), "API key": {n.admin.Reveal(), n.callers.Reveal()}}
	for id, s := range tr.provider.secrets {
		secrets["client secret of "+id] = []string{s.Reveal()}
	}
	search := newNeedles(secrets)
	search.checkTree(t, n.dataDir(), tr.accounts[0].id, tr.accounts[len(tr.accounts)-1].id)
	logged := []byte(n.Log.String())
	for where, b := range map[string][]byte{"the log": logged, "/metrics": scraped} {
		for _, name := range search.in(b) {
			t.Errorf("I6: %s stands in plaintext in %s", name, where)
		}
		if len(b) == 0 {
			t.Errorf("%s is empty", where)
		}
	}
	t.Logf("searched for %d tokens in %d bytes of log", len(secrets["token"]), len(logged))
}
