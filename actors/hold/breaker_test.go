package hold_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/actors/hold"
	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/registrytest"
)

var shipped = sync.OnceValues(catalog.Load)

// node is a breaker over a registry with the integration "crm".
type node struct {
	*registry.Registry
	t        *testing.T
	kv       *registrytest.KV
	breaker  *hold.Breaker
	noQuorum atomic.Bool
}

func (n *node) ChangeHold(ctx context.Context, id string, change func(registry.Hold) registry.Hold) (bool, error) {
	if n.noQuorum.Load() {
		return false, model.ErrNoQuorum
	}
	return n.Registry.ChangeHold(ctx, id, change)
}

func onNode(t *testing.T, fn func(*testing.T, *node)) {
	t.Helper()
	facts, err := shipped()
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		n := &node{t: t, kv: &registrytest.KV{}}
		n.Registry, err = registry.Open(registry.Config{KV: n.kv, Catalog: facts, Sealer: noSealer{}, Logger: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		defer n.Close()
		n.put()
		n.restart()
		fn(t, n)
		n.breaker.Close()
	})
}

// noSealer stands for the keys, which an integration without a secret does not need.
type noSealer struct{ registry.Sealer }

func (noSealer) Seal(context.Context, model.Label, model.Secret) (model.Sealed, error) {
	return nil, errors.ErrUnsupported
}

func (n *node) put() {
	spec := registry.IntegrationSpec{Provider: catalog.Custom, ClientID: "client", Overrides: map[string]json.RawMessage{"token_url": json.RawMessage(`"https://idp.test/token"`)}}
	if _, _, err := n.PutIntegration(n.t.Context(), "crm", spec, model.Secret{}); err != nil {
		n.t.Fatal(err)
	}
}

func (n *node) restart() {
	if n.breaker != nil {
		n.breaker.Close()
	}
	n.breaker = hold.New(n, func(write func(context.Context) error) { go func() { _ = write(n.t.Context()) }() })
}

func (n *node) crm() *registry.Integration {
	synctest.Wait()
	in, _ := n.Integration("crm")
	return in
}

func (n *node) held() bool { return n.crm().Hold.On() }

// due returns an account that grantd refreshed a day ago, and that has been due for ten seconds.
func due(tenant string) *model.Account {
	now := time.Now()
	return &model.Account{
		Ref: model.Ref{Tenant: tenant, ID: "a"}, Kind: model.KindOAuth2, State: model.StateActive, Generation: 2, RefreshGeneration: 2,
		CreatedAt: now.Add(-48 * time.Hour), UpdatedAt: now.Add(-24 * time.Hour), LastRefreshAt: now.Add(-24 * time.Hour),
		NextRefreshAt: now.Add(-10 * time.Second), ExpiresAt: now.Add(time.Minute),
	}
}

// refresh is one on its way through the breaker.
type refresh struct {
	hold.Ticket
	decided chan error
}

func (n *node) enter(rec *model.Account, cause hold.Cause) *refresh {
	r := &refresh{decided: make(chan error, 1)}
	if queued, err := n.breaker.Enter(&r.Ticket, n.crm(), rec, cause, func(err error) { r.decided <- err }); !queued {
		r.decided <- err
	}
	return r
}

// try takes a refresh through the breaker, and reports whether it was let through.
func (n *node) try(rec *model.Account, cause hold.Cause, result hold.Result) bool {
	r := n.enter(rec, cause)
	if err := <-r.decided; err != nil {
		r.Done(hold.Inconclusive, false)
		return false
	}
	r.Done(result, rec.Tenant == "only")
	return true
}

func (n *node) warm() {
	for range 40 {
		n.try(due("warm"), hold.Scheduled, hold.Succeeded)
	}
}

func (n *node) trip() {
	for i := 0; !n.held(); i++ {
		if n.try(due(fmt.Sprint(i)), hold.Scheduled, hold.Refused); i == 100 {
			n.t.Fatal("no hold begins")
		}
	}
}

// wait lets virtual time pass.
func wait(d time.Duration) { <-time.After(d) }

func TestWhichRefusalsBeginAHold(t *testing.T) {
	for _, c := range []struct {
		name   string
		warm   bool
		cause  hold.Cause
		change func(i int, a *model.Account)
		want   int // refusals until the hold; 0: there is none
	}{
		{name: "after a start", want: 3},
		{name: "later", warm: true, want: 24},
		{name: "refreshes for callers", warm: true, cause: hold.Requested, want: 24},
		{name: "two tenants", change: func(i int, a *model.Account) { a.Tenant = fmt.Sprint(i % 2) }, want: 3},
		{name: "one tenant of several", warm: true, change: func(_ int, a *model.Account) { a.Tenant = "large" }},
		{name: "one tenant after a start", change: func(_ int, a *model.Account) { a.Tenant = "large" }, want: 3},
		{name: "the only tenant", warm: true, change: func(_ int, a *model.Account) { a.Tenant = "only" }, want: 24},
		{name: "imported tokens", change: func(_ int, a *model.Account) { a.LastRefreshAt = time.Time{} }},
		{name: "imported tokens that a snapshot has missed", change: func(_ int, a *model.Account) {
			a.LastRefreshAt, a.NextRefreshAt = time.Time{}, time.Now().Add(-time.Hour)
		}, want: 3},
		{name: "one tenant whose accounts a snapshot has missed", warm: true, change: func(_ int, a *model.Account) {
			a.Tenant, a.NextRefreshAt = "large", time.Now().Add(-time.Hour)
		}, want: 24},
		{name: "tokens that do not rotate", change: func(_ int, a *model.Account) { a.RefreshGeneration = 1 }},
		{name: "client credentials", change: func(_ int, a *model.Account) { a.Kind = model.KindClientCredentials }},
		{name: "restored tokens", change: func(_ int, a *model.Account) {
			a.RefreshToken = model.Sealed("sealed")
			*a = a.Restore(time.Now(), time.Now())
		}},
		{name: "reported early", warm: true, cause: hold.Reported, change: func(_ int, a *model.Account) { a.NextRefreshAt = time.Now().Add(time.Hour) }},
		{name: "reported early after a start", cause: hold.Reported, change: func(_ int, a *model.Account) { a.NextRefreshAt = time.Now().Add(time.Hour) }},
		{name: "tokens obtained since the start", change: func(_ int, a *model.Account) { wait(time.Second); a.LastRefreshAt = time.Now() }},
		{name: "reported when due", warm: true, cause: hold.Reported, want: 24},
	} {
		t.Run(c.name, func(t *testing.T) {
			onNode(t, func(t *testing.T, n *node) {
				if c.warm {
					n.warm()
				}
				got := 0
				for i := 0; i < 100 && got == 0; i++ {
					a := due(fmt.Sprint(i))
					if c.change != nil {
						c.change(i, a)
					}
					if n.try(a, c.cause, hold.Refused); n.held() {
						got = i + 1
					}
				}
				if got != c.want {
					t.Errorf("held after %d refusals, want %d", got, c.want)
				}
			})
		})
	}
}

// rounds returns how many of many refreshes the breaker lets through at a time, as they succeed.
func (n *node) rounds(late time.Duration) (sizes []int) {
	var waiting []*refresh
	for i := range 200 {
		a := due(fmt.Sprint(i))
		a.NextRefreshAt = time.Now().Add(-late)
		waiting = append(waiting, n.enter(a, hold.Scheduled))
	}
	for len(waiting) > 0 {
		var passed []*refresh
		waiting = slices.DeleteFunc(waiting, func(r *refresh) bool {
			if len(r.decided) > 0 {
				passed = append(passed, r)
			}
			return len(r.decided) > 0
		})
		if len(passed) == 0 {
			n.t.Fatalf("%d refreshes wait for ever after rounds of %v", len(waiting), sizes)
		}
		for _, r := range passed {
			r.Done(hold.Succeeded, false)
		}
		sizes = append(sizes, len(passed))
	}
	return sizes
}

func TestTheSlowStartSpeedsUpAndIsRepeatedAfterAnInterruption(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		slow := []int{3, 9, 18, 36, 134}
		if got := n.rounds(time.Minute); !slices.Equal(got, slow) {
			t.Errorf("after the start: %v", got)
		}
		wait(time.Hour)
		if got := n.rounds(0); !slices.Equal(got, []int{200}) {
			t.Errorf("on time after an idle hour: %v", got)
		}
		wait(time.Hour)
		if got := n.rounds(time.Minute); !slices.Equal(got, slow) {
			t.Errorf("late after an idle hour: %v", got)
		}
	})
}

func TestATenantThatHangsNeverFillsTheSlowStart(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.try(due("other"), hold.Scheduled, hold.Succeeded)
		for range 50 {
			n.enter(due("hangs"), hold.Scheduled)
		}
		for _, idle := range []time.Duration{0, time.Minute} { // The second begins another slow start.
			a := due("other")
			wait(idle)
			r := n.enter(a, hold.Requested)
			if len(r.decided) == 0 {
				t.Errorf("after %v, another tenant waits", idle)
			}
			r.Done(hold.Succeeded, false)
		}
	})
}

func TestOnlyTheScheduleLetsACopyGoFirst(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		a, began := due("acme"), time.Now()
		a.NextRefreshAt = began
		r := n.enter(a, hold.Scheduled)
		if r.Hurry(); len(r.decided) == 0 {
			t.Error("a caller waits")
		}
		r.Done(hold.Inconclusive, false)
		n.try(a, hold.Scheduled, hold.Inconclusive)
		if d := time.Since(began); d < time.Second || d > 4*time.Second {
			t.Errorf("the schedule has waited for %v", d)
		}
	})
}

func TestOnlySuccessesOfDueAccountsSpeakAgainstACopy(t *testing.T) {
	for name, c := range map[string]struct {
		dueIn    time.Duration // of the accounts that succeed
		refusals int           // for each success
		held     bool
	}{
		"half are refused":           {refusals: 1},
		"three quarters are refused": {refusals: 3},
		"nine in ten are refused":    {refusals: 9, held: true},
		"only early ones succeed":    {refusals: 1, dueIn: time.Hour, held: true},
	} {
		onNode(t, func(t *testing.T, n *node) {
			for i := 0; i < 300 && !n.held(); i++ {
				a, result := due(fmt.Sprint(i)), hold.Refused
				if i%(c.refusals+1) == 0 {
					a.NextRefreshAt, result = time.Now().Add(c.dueIn), hold.Succeeded
				}
				n.try(a, hold.Requested, result)
			}
			if n.held() != c.held {
				t.Errorf("%s: held is %v", name, n.held())
			}
		})
	}
}

func TestWhenTokensObtainedSinceTheStartAreGuarded(t *testing.T) {
	t.Run("after an interruption", func(t *testing.T) {
		onNode(t, func(t *testing.T, n *node) {
			wait(48 * time.Hour)
			late := due("late")
			late.NextRefreshAt = time.Now().Add(-time.Minute)
			n.try(late, hold.Scheduled, hold.Refused)
			n.trip()
		})
	})
	t.Run("where no incident can bring them back", func(t *testing.T) {
		onNode(t, func(t *testing.T, n *node) {
			spec := n.crm().IntegrationSpec
			spec.Overrides["refresh_reuse_ends"] = json.RawMessage(`"person"`)
			if _, _, err := n.PutIntegration(t.Context(), "crm", spec, model.Secret{}); err != nil {
				t.Fatal(err)
			}
			wait(48 * time.Hour)
			n.trip()
		})
	})
}

func TestTenantsThatRevokeTogetherDoNotHoldTheOthers(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.warm()
		for i := range 200 {
			n.try(due("first"), hold.Scheduled, hold.Refused)
			n.try(due("second"), hold.Scheduled, hold.Refused)
			if !n.try(due(fmt.Sprint(i)), hold.Scheduled, hold.Succeeded) || n.held() {
				t.Fatalf("held after %d rounds", i)
			}
		}
	})
}

func TestProbesPreferTenantsWithoutRefusals(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.warm()
		for i := 0; !n.held(); i++ {
			n.try(due(fmt.Sprint(i%2)), hold.Scheduled, hold.Refused)
		}
		wait(time.Minute)
		older, other := due("0"), due("other")
		older.NextRefreshAt = older.NextRefreshAt.Add(-time.Second)
		first, second := n.enter(older, hold.Scheduled), n.enter(other, hold.Scheduled)
		if probe := <-second.decided; probe != nil || len(first.decided) > 0 {
			t.Errorf("the refused tenant goes first, or the other one gets %v", probe)
		}
	})
}

func TestATenantThatRevokesDuringAStartWaitsForAnother(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		var large []*refresh
		for range 50 {
			large = append(large, n.enter(due("large"), hold.Scheduled))
		}
		large[0].Done(hold.Refused, false)
		if wait(4 * time.Second); len(large[1].decided) > 0 {
			t.Error("a second grant of the tenant is tried at once")
		}
		n.try(due("other"), hold.Scheduled, hold.Succeeded)
		for _, r := range large[1:] {
			if err := <-r.decided; err != nil {
				t.Fatal(err)
			}
			r.Done(hold.Refused, false)
		}
		if n.held() {
			t.Error("one tenant has caused a hold")
		}
	})
}

// probes offers due accounts as a schedule does, and returns when they were let through.
func (n *node) probes(during time.Duration, result func(int) hold.Result) (at []time.Duration) {
	for began := time.Now(); n.held(); {
		if wait(n.breaker.Wait("crm", time.Now())); time.Since(began) > during {
			break
		}
		if n.try(due("acme"), hold.Scheduled, result(len(at))) {
			at = append(at, time.Since(began).Round(time.Second))
			n.crm() // the result is stored
			n.restart()
		}
	}
	return at
}

func TestProbesAreFewAlsoIfTheNodeKeepsRestarting(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.trip()
		at := n.probes(time.Hour, func(int) hold.Result { return hold.Refused })
		if len(at) != 10 || at[5] > 45*time.Second || !n.held() {
			t.Errorf("probes after %v; held: %v", at, n.held())
		}
	})
}

func TestTwoProbesThatSucceedEndAHold(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.trip()
		results := []hold.Result{hold.Succeeded, hold.Refused, hold.Inconclusive, hold.Unanswered, hold.Refused, hold.Refused, hold.Refused, hold.Refused, hold.Refused, hold.Succeeded}
		if at := n.probes(time.Hour, func(i int) hold.Result { return results[i] }); len(at) != len(results) || n.held() {
			t.Errorf("probes after %v; held: %v", at, n.held())
		}
		n.trip()
		if pause := n.breaker.Wait("crm", time.Now()); pause != 4*time.Second {
			t.Errorf("the next hold begins with a pause of %v", pause)
		}
		n.told("integration:held grants_refused", "integration:released probes_succeeded", "integration:held grants_refused")
	})
}

func (n *node) told(want ...string) {
	n.t.Helper()
	var got []string
	for _, e := range n.kv.Events() {
		got = append(got, string(e.Type)+" "+e.Reason)
	}
	if !slices.Equal(got, want) {
		n.t.Errorf("events %q, want %q", got, want)
	}
}

func TestWhatAHoldLetsThrough(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.warm()
		waited := n.enter(due("acme"), hold.Scheduled) // in the limiter, when the hold begins
		n.trip()
		if err := waited.Check(); !errors.Is(err, model.ErrProviderUnavailable) {
			t.Errorf("a refresh from before the hold gets %v", err)
		}
		n.put()
		wait(time.Minute)
		imported, connected := due("acme"), due("acme")
		imported.LastRefreshAt = time.Time{}
		connected.LastRefreshAt, connected.UpdatedAt = time.Time{}, time.Now()
		if n.try(due("acme"), hold.Requested, hold.Succeeded) || n.try(imported, hold.Requested, hold.Succeeded) {
			t.Error("a caller gets an old token presented")
		}
		if !n.try(connected, hold.Requested, hold.Succeeded) || !n.held() {
			t.Errorf("an account that was connected since is refused, or ends the hold (held: %v)", n.held())
		}
	})
}

func TestAReleaseAcceptsOnlyTheLossOfOlderTokens(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		release := func() {
			if _, err := n.ReleaseHold(t.Context(), "crm"); err != nil {
				t.Fatal(err)
			}
		}
		release() // there is no hold
		n.trip()
		release()
		for i := range 100 {
			if !n.try(due(fmt.Sprint(i)), hold.Scheduled, hold.Refused) || n.held() {
				t.Fatalf("held again after %d refusals", i)
			}
		}
		wait(25 * time.Hour)
		n.restart()
		release()
		n.trip()
		n.told("integration:held grants_refused", "integration:released operator", "integration:held grants_refused")
	})
}

func TestANodeThatCannotStoreItsHoldKeepsIt(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.noQuorum.Store(true)
		passed := 0
		for i := range 100 {
			if n.try(due(fmt.Sprint(i)), hold.Scheduled, hold.Refused) {
				passed++
			}
			wait(time.Second)
		}
		n.noQuorum.Store(false)
		if wait(2 * time.Second); passed != 3 || !n.held() {
			t.Errorf("%d refreshes have passed; stored: %v", passed, n.held())
		}
	})
}
