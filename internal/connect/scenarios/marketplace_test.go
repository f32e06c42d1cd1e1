package scenarios

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

func wantProblem(t *testing.T, err error, code wire.Code) {
	t.Helper()
	if client.CodeOf(err) != code {
		t.Errorf("got %v, want %s", err, code)
	}
}

func TestAnInstallBecomesAnAccountAfterASignUp(t *testing.T) {
	t.Parallel()
	for name, query := range map[string]string{"a bare code": "code=acme.1&state=", "a redirect": ""} {
		t.Run(name, func(t *testing.T) {
			withMarket(t, 1, "", func(t *testing.T, r *listing) {
				b := r.browser()
				id := b.install(query)
				list, err := r.backend().Installs(t.Context(), client.InstallFilter{Integration: "market"})
				if err != nil || len(list.Installs) != 1 || list.Installs[0].ID != id {
					t.Fatalf("%+v, %v", list, err)
				}
				time.Sleep(30 * time.Minute)
				if got, err := r.backend().Install(t.Context(), id); err != nil || got.Organisations[0].Name != "ACME" || got.ExpiresAt.Sub(got.CreatedAt.Time) != 24*time.Hour {
					t.Fatalf("%+v, %v", got, err)
				}
				link := r.claimLink(id, "acme")
				b.open(http.MethodGet, link).want(t, http.StatusOK, "ACME (acme)")
				code := b.agree(link)
				if b.agree(link) != code {
					t.Error("a double click brings another code")
				}
				r.wantAccounts(0)
				done, err := r.confirmFor(code, "acme")
				if err != nil || done.Account.User != "ann" || done.Account.Organisations[0].ID != "acme" || !strings.HasPrefix(done.ReturnURL, "https://app.test/done?") {
					t.Fatalf("%+v, %v", done, err)
				}
				r.wantWorking(done.Account)
				_, err = r.backend().CreateLink(t.Context(), wire.NewLink{Install: id, Integration: "market", Tenant: "other", ConfirmURL: "https://app.test/confirm"})
				wantProblem(t, err, wire.CodeConflict)
				if grants, _ := r.storedGrants(); grants != 0 {
					t.Errorf("%d copies of the grant remain", grants)
				}
			})
		})
	}
}

func TestAFailedClaimTakesNothingAndCostsNothing(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, revokesExpired, func(t *testing.T, r *listing) {
		b, stranger := r.browser(), r.browser()
		id := b.install("code=acme.1")
		stranger.install("code=evil.1")
		stranger.arrive("code=acme.1").want(t, http.StatusForbidden, "in which you installed")
		theirs := r.claimLink(id, "evil")
		for _, other := range []*installer{stranger, r.browser()} {
			for _, method := range []string{http.MethodGet, http.MethodPost} {
				page := other.open(method, theirs)
				if page.want(t, http.StatusForbidden, "in which you installed"); strings.Contains(page.text, "ACME") {
					t.Error("another browser reads the workspace's name")
				}
			}
		}
		b.Header.Set("Sec-Fetch-Site", "cross-site")
		b.open(http.MethodPost, theirs).want(t, http.StatusForbidden, "Another site")
		b.Header.Del("Sec-Fetch-Site")

		_, err := r.confirmFor(b.agree(theirs), "acme") // The installer has followed the stranger's link.
		wantProblem(t, err, wire.CodeWrongUser)
		b.agree(r.claimLink(id, "acme")) // Nobody confirms this one.
		b.agree(r.claimLink(id, "deleted"))
		r.Must(r.Core("n1").Connect.DeleteLinks(t.Context(), "deleted", ""))
		time.Sleep(15 * time.Minute)
		r.wantAccounts(0)

		r.wantWorking(b.claim(id, "acme"))
		if _, revoked := r.market.seen(t); len(revoked) > 0 {
			t.Errorf("revoked: %v", revoked)
		}
	})
}

func TestOfTwoConfirmedClaimsOneGetsTheInstall(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, revokesExpired, func(t *testing.T, r *listing) {
		b := r.browser()
		id := b.install("code=acme.1")
		codes := map[string]wire.Secret{"one": b.agree(r.claimLink(id, "one")), "two": b.agree(r.claimLink(id, "two"))}
		var confirmations sync.WaitGroup
		for tenant, code := range codes {
			confirmations.Go(func() {
				if _, err := r.confirmFor(code, tenant); err != nil {
					wantProblem(t, err, wire.CodeLinkExpired)
				}
			})
		}
		confirmations.Wait()
		time.Sleep(5 * time.Minute)
		r.wantAccounts(1)
		grants, _ := r.storedGrants()
		if _, revoked := r.market.seen(t); len(revoked) > 0 || grants > 0 {
			t.Errorf("revoked: %v; %d copies remain", revoked, grants)
		}
	})
}

func TestBadRequestsForInstallsSpendNothing(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, "", func(t *testing.T, r *listing) {
		state := r.browser().arrive("returnUrl=https://market.test/back").URL.Query().Get("state")
		for query, want := range map[string]struct {
			status int
			text   string
		}{
			"code=acme.1&code=acme.2":                              {400, "repeated_parameter"},
			"code=acme." + strings.Repeat("1", 9000):               {400, "no_code"},
			"code=acme.1&returnUrl=https://market.test.evil.test/": {400, "bad_return_url"},
			"returnUrl=https://market.test@evil.test/":             {400, "bad_return_url"},
			"returnUrl=javascript:alert(1)":                        {400, "bad_return_url"},
			"code=acme.1&state=" + state:                           {403, "in which you installed"},
			"code=acme.1&state=install.":                           {403, "in which you installed"},
			"code=acme.1&state=other":                              {400, "No connection is in progress"},
			"code=acme.1&grantd-cookie=1":                          {403, "keeps no cookies"},
			"error=access_denied":                                  {200, "did not allow"},
			"error=%3Cb%3E":                                        {424, "_b_"},
		} {
			r.browser().arrive(query).want(t, want.status, want.text)
		}
		framed := r.browser()
		framed.Header.Set("Sec-Fetch-Dest", "iframe")
		page := framed.arrive("code=acme.1")
		if page.want(t, 200, `href="`+marketCallback+`?code=acme.1" target="_blank"`); !strings.Contains(page.Header.Get("Content-Security-Policy"), "frame-ancestors *") {
			t.Errorf("the frame cannot show the page: %v", page.Header)
		}
		slow := r.browser()
		state = slow.arrive("returnUrl=https://market.test/back").URL.Query().Get("state")
		time.Sleep(16 * time.Minute)
		slow.arrive("code=acme.1&state="+state).want(t, 400, "state_expired")
		_, records := r.storedGrants()
		if exchanges, _ := r.market.seen(t); exchanges+records > 0 {
			t.Errorf("%d exchanges, %d records", exchanges, records)
		}

		id := r.browser().install("code=acme.1")
		for code, link := range map[wire.Code]wire.NewLink{
			wire.CodeInvalidRequest: {Install: id},
			wire.CodeNotFound:       {Install: "in_unknown", ConfirmURL: "https://app.test/confirm"},
		} {
			link.Tenant, link.Integration = "acme", "market"
			_, err := r.backend().CreateLink(t.Context(), link)
			wantProblem(t, err, code)
		}
	})
}

func TestASignedInstallNeedsAFreshSignatureAndAState(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, signsQueries, func(t *testing.T, r *listing) {
		b, now := r.browser(), time.Now()
		changed := nodetest.SignedQuery(url.Values{"shop": {"acme"}}, nodetest.ClientSecret, now)
		changed.Set("shop", "evil")
		b.arrive("").want(t, 400, "bad_signature")
		b.arrive(changed.Encode()).want(t, 400, "bad_signature")
		b.arrive(nodetest.SignedQuery(url.Values{}, "another secret", now).Encode()).want(t, 400, "bad_signature")
		b.arrive(nodetest.SignedQuery(url.Values{}, nodetest.ClientSecret, now.Add(-2*time.Minute)).Encode()).want(t, 400, "signature_expired")
		b.arrive(nodetest.SignedQuery(url.Values{}, nodetest.ClientSecret, now.Add(2*time.Minute)).Encode()).want(t, 400, "signature_expired")
		b.arrive(nodetest.SignedQuery(url.Values{"code": {"acme.1"}}, nodetest.ClientSecret, now).Encode()).want(t, 400, "no_state")
		r.wantWorking(b.claim(b.install(nodetest.SignedQuery(url.Values{}, nodetest.ClientSecret, now.Add(-time.Minute)).Encode()), "acme"))
	})
}

func TestAnInstallerGoesBackToTheProvidersPage(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, "", func(t *testing.T, r *listing) {
		b := r.browser()
		back := b.arrive("step=authorize&returnUrl=" + url.QueryEscape("https://market.test/back?app=7")).URL
		if back.Host != "market.test" || back.Query().Get("app") != "7" {
			t.Fatalf("the browser goes to %s", back)
		}
		id := b.install("step=finalize&code=acme.1&returnUrl=https://market.test/finished&state=" + back.Query().Get("state"))
		if done, err := r.confirmFor(b.agree(r.claimLink(id, "acme")), "acme"); err != nil || done.ReturnURL != "https://market.test/finished" {
			t.Errorf("%+v, %v", done, err)
		}
	})
}

func TestAReinstallKeepsTheExistingAccountWorking(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, endsEarlier+revokesExpired+`,"marketplace_claim_seconds":600`, func(t *testing.T, r *listing) {
		b := r.browser()
		account, bystander := b.claim(b.install("code=acme.1"), "acme"), b.claim(b.install("code=globex.1"), "globex")
		b.install("code=acme.2") // Nobody claims this one.
		r.wantWorking(account)
		time.Sleep(15 * time.Minute)
		r.wantWorking(account)

		id := b.install("code=acme.3")
		r.wantWorking(account) // The install's refresh token is spent now.
		if again := b.claim(id, "acme"); again.ID != account.ID {
			t.Errorf("the claim has made the account %s", again.ID)
		}
		time.Sleep(time.Minute)
		r.wantWorking(account)
		r.wantWorking(bystander)
		if exchanges, revoked := r.market.seen(t); exchanges != 4 || len(revoked) > 0 {
			t.Errorf("%d exchanges, revoked: %v", exchanges, revoked)
		}

		id = b.install("code=acme.4")
		if page := b.open(http.MethodPost, r.claimLink(id, "successor")); page.URL.Query().Get("reason") != "already_connected" {
			t.Errorf("by default, another tenant's claim ends at %s", page.URL)
		}
		r.wantWorking(account)

		r.SetOnTransfer("market", wire.TransferAllow)
		link := r.claimLink(id, "successor")
		if page := b.open(http.MethodGet, link); strings.Contains(page.text, account.ID) {
			t.Errorf("the page reveals the account: %s", page.text)
		}
		done, err := r.confirmFor(b.agree(link), "successor")
		if exchanges, _ := r.market.seen(t); err != nil || exchanges != 6 || done.Account.Tenant != "successor" {
			t.Fatalf("another tenant needs its own consent: %+v, %v, %d exchanges", done, err, exchanges)
		}
		r.wantWorking(done.Account)
	})
}

func TestAReinstallBringsBackNoDisconnectedAccountAndNoEndedTokens(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, endsEarlier, func(t *testing.T, r *listing) {
		b, accounts := r.browser(), r.Core("n1").Accounts()
		ref := model.Ref{Tenant: "acme", ID: b.claim(b.install("code=acme.1"), "acme").ID}
		_, err := accounts.Disconnect(t.Context(), ref, model.RevokeNever)
		r.Must(err)
		older := b.install("code=acme.2")
		code := b.agree(r.claimLink(older, "acme"))
		time.Sleep(time.Second)
		b.install("code=acme.3")
		if a, err := accounts.Account(t.Context(), ref); err != nil || a.State != model.StateDisconnected {
			t.Errorf("the account is %s: %v", a.State, err)
		}
		_, err = r.confirmFor(code, "acme")
		wantProblem(t, err, wire.CodeLinkExpired)
		r.wantWorking(b.claim(older, "acme"))
	})
}

func TestUnclaimedInstallsExpire(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string][]string{"": nil, revokesExpired: {"alone", "deleted"}} {
		t.Run(fmt.Sprint("revoking ", want), func(t *testing.T) {
			withMarket(t, 1, settings+`,"marketplace_claim_seconds":600`, func(t *testing.T, r *listing) {
				b := r.browser()
				account := b.claim(b.install("code=connected.1"), "acme")
				id := b.install("code=alone.1")
				b.install("code=connected.2")
				b.install("code=waiting.1")
				deleted := b.install("code=deleted.1")
				r.Must(r.backend().DeleteInstall(t.Context(), deleted))
				time.Sleep(5 * time.Minute)
				later := b.install("code=waiting.2")
				link := r.claimLink(id, "acme")
				time.Sleep(8 * time.Minute)
				b.open(http.MethodPost, link).want(t, http.StatusGone, "has expired")
				for _, gone := range []string{id, deleted} {
					_, err := r.backend().Install(t.Context(), gone)
					wantProblem(t, err, wire.CodeNotFound)
				}
				r.wantWorking(account)
				r.wantWorking(b.claim(later, "acme"))
				grants, _ := r.storedGrants()
				if _, revoked := r.market.seen(t); !slices.Equal(slices.Sorted(slices.Values(revoked)), want) || grants > 0 {
					t.Errorf("revoked: %v; %d grants remain", revoked, grants)
				}
			})
		})
	}
}

func TestBadCodesAreLimitedAndHarmNoAccount(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, "", func(t *testing.T, r *listing) {
		b := r.browser()
		account := b.claim(b.install("code=acme.1"), "acme")
		for i := range 10 {
			for range 2 {
				b.arrive(fmt.Sprint("code=bad", i)).want(t, http.StatusFailedDependency, "invalid_grant")
			}
		}
		b.arrive("code=good.1").want(t, http.StatusTooManyRequests, "again in a minute")
		counters := r.Core("n1").Actors.Counters()
		if failed := counters.FailedTerminal.Load() + counters.FailedTransient.Load(); failed > 0 || r.Core("n1").Actors.OpenCircuits() > 0 {
			t.Errorf("%d refreshes count as failed", failed)
		}
		r.wantWorking(account)
		time.Sleep(time.Minute)
		for i := range 7 { // The refusal has not spent the code.
			b.install(fmt.Sprint("code=good.", i+1))
			time.Sleep(time.Second)
		}
		if list, err := r.backend().Installs(t.Context(), client.InstallFilter{}); err != nil || len(list.Installs) != 5 {
			t.Errorf("one workspace has %d installs: %v", len(list.Installs), err)
		}
	})
}

// TestAKilledNodeSendsNoCodeTwiceAndLosesNoStoredInstall kills the node that the browser uses after each step.
func TestAKilledNodeSendsNoCodeTwiceAndLosesNoStoredInstall(t *testing.T) {
	t.Parallel()
	nodetest.Long(t)
	withMarket(t, 3, endsEarlier, func(t *testing.T, r *listing) {
		kill := func() {
			killed := r.at
			r.Kill(killed)
			r.at = map[string]string{"n1": "n2", "n2": "n3", "n3": "n1"}[killed]
			time.Sleep(10 * time.Second)
			r.Start(killed)
			r.Settle()
		}
		b := r.browser()
		state := b.arrive("returnUrl=https://market.test/back").URL.Query().Get("state")
		kill()
		id := b.install("code=acme.1&state=" + state)
		kill()
		if again := b.install("code=acme.1&state=" + state); again != id {
			t.Errorf("the same code brings the install %s", again)
		}
		link := r.claimLink(id, "acme")
		kill()
		code := b.agree(link)
		kill()
		done, err := r.confirmFor(code, "acme")
		r.Must(err)
		kill()
		r.wantWorking(done.Account)

		answer := make(chan struct{})
		r.market.onExchange = func() { <-answer }
		var first sync.WaitGroup
		first.Go(func() { b.arrive("code=globex.1") })
		time.Sleep(time.Second)
		synctest.Wait()
		b.arrive("code=globex.1").want(t, http.StatusAccepted, "One moment")
		kill()
		close(answer)
		first.Wait()
		time.Sleep(2 * time.Minute)
		b.arrive("code=globex.1").want(t, http.StatusFailedDependency, "interrupted")
		r.wantAccounts(1)
	})
}

func TestAnInstallOutlastsARotationOfKeys(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, "", func(t *testing.T, r *listing) {
		b := r.browser()
		id := b.install("code=acme.1")
		r.Must(r.Core("n1").Rotation.Rotate(t.Context(), model.SystemTenant))
		r.AwaitOldKeysDestroyed(time.Hour, "n1", model.SystemTenant)
		r.wantWorking(b.claim(id, "acme"))
	})
}

func TestTheDeletionOfAnIntegrationAnnouncesItsInstalls(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, revokesExpired, func(t *testing.T, r *listing) {
		id := r.browser().install("code=acme.1")
		install, err := r.backend().Install(t.Context(), id)
		r.Must(err)
		list, err := r.backend().Effects(t.Context(), wire.PlannedChange{Kind: wire.SetupIntegrations, ID: install.Integration, Action: wire.ChangeDelete})
		r.Must(err)
		if !slices.ContainsFunc(list.Effects, func(e wire.Effect) bool { return e.Kind == wire.EffectInstalls && e.Ends && e.Count == 1 }) {
			t.Errorf("the effects are %+v", list.Effects)
		}
	})
}

func TestARestoredCopyHasTheInstallsAndAsksTheProviderNothing(t *testing.T) {
	t.Parallel()
	withMarket(t, 1, revokesExpired+`,"marketplace_claim_seconds":600`, func(t *testing.T, r *listing) {
		b := r.browser()
		id := b.install("code=acme.1")
		r.Restore("copy", r.BackUp("n1"))
		r.Stop("n1")
		r.Start("copy")
		r.at = "copy"
		if got, err := r.backend().Install(t.Context(), id); err != nil || got.Organisations[0].ID != "acme" {
			t.Errorf("%+v, %v", got, err)
		}
		b.arrive("code=globex.1").want(t, http.StatusServiceUnavailable, "restored")
		time.Sleep(15 * time.Minute)
		if exchanges, revoked := r.market.seen(t); exchanges != 1 || len(revoked) > 0 {
			t.Errorf("%d exchanges, revoked: %v", exchanges, revoked)
		}
	})
}

func TestTheInstallsOfADeletedIntegrationAreRevoked(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		settings string
		// after runs right after the deletion, with what the integration was.
		after func(*listing, integration.Spec)
		want  []string
	}{
		"the entry allows it":  {settings: revokesExpired, want: []string{"acme"}},
		"the entry forbids it": {},
		"another client has taken the id": {settings: revokesExpired, after: func(r *listing, spec integration.Spec) {
			spec.ClientID = "another"
			r.Integrate("market", spec)
		}},
		"an account of the same client may have the grant": {settings: revokesExpired, after: func(r *listing, spec integration.Spec) {
			r.Integrate("twin", spec)
			_, _, err := r.Core(r.at).Accounts().Import(r.T.Context(), model.Import{
				Ref: model.Ref{Tenant: "acme", ID: "twin"}, Integration: "twin", ExpiresAt: time.Now().Add(24 * time.Hour),
				Credential: model.OAuthGrant{AccessToken: model.NewSecret("imported-access"), RefreshToken: model.NewSecret("imported-refresh")},
			})
			r.Must(err)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			withMarket(t, 1, c.settings, func(t *testing.T, r *listing) {
				r.browser().install("code=acme.1")
				time.Sleep(time.Second)
				integrations := r.Core(r.at).Registry.Integrations
				in, _ := integrations.Integration("market")
				r.Must(integrations.DeleteIntegration(t.Context(), "market"))
				if c.after != nil {
					c.after(r, in.Spec)
				}
				time.Sleep(5 * time.Minute)
				grants, _ := r.storedGrants()
				if _, revoked := r.market.seen(t); !slices.Equal(revoked, c.want) || grants > 0 {
					t.Errorf("revoked: %v; %d grants remain", revoked, grants)
				}
			})
		})
	}
}
