package node_test

import (
	"html"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// These tests use the steps of TestEveryWayIn, and expect exact results where its judge allows several.

// run plays further steps, and gives the work in the background time.
func (p *player) run(steps string) {
	for _, step := range parseScript(p.t, ";"+steps).steps {
		p.steps = append(p.steps, step)
		p.do(len(p.steps)-1, step)
		time.Sleep(5 * time.Second)
	}
}

// summary describes the accounts, such as "acme/a ada, acme/b needs_reauth grant_replaced".
func (p *player) summary() string {
	var all []string
	accounts := p.judge.look()
	for _, name := range wayAccounts {
		switch a, exists := accounts[name]; {
		case a.works():
			all = append(all, name+" "+a.grant.Owner)
		case exists:
			all = append(all, name+" "+a.State+" "+p.judge.lastReason(name))
		}
	}
	return strings.Join(all, ", ")
}

func TestWhoGetsTheTokensOfALaterConsent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		script, want string
		// isEntryWrong makes the provider keep earlier tokens.
		isEntryWrong bool
	}{
		"a second account": {script: "latest-only; link ada acme/a; link ada acme/b", want: "acme/a needs_reauth grant_replaced, acme/b ada"},
		"a second account where the entry is wrong": {
			script: "latest-only; link ada acme/a; link ada acme/b", isEntryWrong: true, want: "acme/a ada, acme/b ada",
		},
		"another tenant's link that waits": {script: "latest-only; link ada acme/a; link ada globex/a confirm_url", want: "acme/a needs_reauth grant_replaced"},
		"that link fails":                  {script: "latest-only; link ada acme/a; link ada globex/a confirm_url; wrong-user", want: "acme/a ada"},
		"that link has a further scope": {
			script: "latest-only; link ada acme/a; link ada globex/a confirm_url further-scope; wrong-user", want: "acme/a needs_reauth grant_replaced",
		},
		"another tenant's claim":   {script: "shops; link ada acme/a; install ada; claim globex/a", want: "acme/a disconnected grant_replaced, globex/a ada"},
		"the tenant's own claim":   {script: "shops; link ada acme/a; install ada; claim acme/b", want: "acme/a ada"},
		"a disconnected account":   {script: "latest-only; link ada acme/a; disconnect acme/a; install ada", want: "acme/a disconnected "},
		"an outdated confirmation": {script: "latest-only; link ada acme/a confirm_url; link ada acme/b; confirm", want: "acme/b ada"},
		"a person who is identified late": {
			script: "latest-only; link ada acme/a; link bob acme/b; identity-fails; link bob acme/a; wait", want: "acme/a ada, acme/b bob",
		},
		"refused transfers": {
			script: "shops refuse-transfers; link ada acme/a; install ada; claim globex/a; link ada globex/a; exchange ada globex/a; device ada acme/b",
			want:   "acme/a ada",
		},
		"a refused transfer of a shop with a further scope": {
			script: "shops refuse-transfers; link ada acme/a; link ada globex/a further-scope; link ada globex/a", want: "acme/a ada",
		},
		"a refused transfer of a person with a further scope": {
			script: "latest-only refuse-transfers; link ada acme/a; link ada globex/a further-scope; wait; link ada globex/a", want: "acme/a ada",
		},
		"a refused transfer of a person who is identified late": {
			script: "latest-only refuse-transfers; link ada acme/a; identity-fails; exchange ada globex/a; wait", want: "acme/a ada",
		},
		"a failed link of a person who is identified late": {
			script: "latest-only; link ada acme/a; identity-fails; link ada globex/a confirm_url; wrong-user; wait", want: "acme/a ada",
		},
		"an expired link of a person who is identified late": {
			script: "latest-only; link ada acme/a; identity-fails; link ada globex/a confirm_url; wait; wait", want: "acme/a ada",
		},
		"a reconnect where transfers are refused": {
			script: "shops refuse-transfers; link ada acme/a; link ada acme/a further-scope; link ada acme/b reconnect", want: "acme/a ada",
		},
		"a refused transfer by the import of a session token": {
			script: "shops refuse-transfers; import-token ada acme/a; import-token ada globex/a; import-token ada acme/a", want: "acme/a ada",
		},
		"the reconnect of an imported account where transfers are refused": {
			script: "latest-only refuse-transfers; link ada acme/a; import ada globex/a; link ada globex/a", want: "acme/a needs_reauth grant_replaced, globex/a ada",
		},
		"a link for another shop":         {script: "shops; link ada acme/a confirm_url; link bob acme/a; confirm", want: "acme/a bob"},
		"a link that allows another shop": {script: "shops; link ada acme/a confirm_url allow_other_identity; link bob acme/a; confirm", want: "acme/a ada"},
		"a shop that moves where transfers are refused": {
			script: "shops refuse-transfers; link ada acme/a; disconnect acme/a; link ada globex/a", want: "acme/a disconnected , globex/a ada",
		},
		"refused transfers where grants are independent": {
			script: "independent refuse-transfers; link ada acme/a; link ada globex/a", want: "acme/a ada, globex/a ada",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				head, steps, _ := strings.Cut(c.script, ";")
				s := parseScript(t, head+"; wait")
				s.steps = nil
				marketMode := s.mode
				if c.isEntryWrong {
					marketMode = stricttest.Independent
				}
				p := newPlayer(t, s, 1, marketMode)
				if p.run(steps); p.summary() != c.want {
					t.Errorf("%q, want %q%s", p.summary(), c.want, p.histories())
				}
			})
		})
	}
}

func TestOpeningTheAppOfAConnectedShop(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		before       func(*player)
		wantsConsent bool
	}{
		"its token works":           {before: func(*player) {}},
		"the provider fails":        {before: func(p *player) { p.run("identity-fails") }},
		"the integration is paused": {before: func(p *player) { p.run("pause") }},
		"the app was reinstalled":   {before: func(p *player) { p.market.Uninstall("ada") }, wantsConsent: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				p := newPlayer(t, script{mode: stricttest.Shops}, 1, stricttest.Shops)
				p.run("link ada acme/a further-scope")
				c.before(p)
				p.run("install ada; install ada")
				listed, err := p.backend(0).Installs(t.Context(), client.InstallFilter{})
				p.must(err)
				consents, account := len(p.market.Grants())-1, p.judge.look()["acme/a"]
				if (consents == 1) != c.wantsConsent || consents != len(listed.Installs) || len(p.installs) != 2 {
					t.Errorf("%d consents, %d listed installs, %d arrivals at the application", consents, len(listed.Installs), len(p.installs))
				}
				if !account.works() || account.grant.Scope != "read write" {
					t.Errorf("the account has the grant %+v", account.grant)
				}
			})
		})
	}
}

func TestOpeningTheAppSparesAnObservedAccount(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := newPlayer(t, script{mode: stricttest.Shops}, 1, stricttest.Shops)
		_, err := p.backend(0).CreateAccount(t.Context(), wire.NewAccount{
			Tenant: "acme", ID: "a", Integration: "market", Variables: map[string]string{"shop": "ada"}, Observed: true,
			Credentials: wire.Credentials{Type: wire.TypeOAuth2, AccessToken: "replaced-by-the-other-system"},
		})
		p.must(err)
		if p.run("install ada"); len(p.market.Grants()) > 0 || len(p.installs) != 1 {
			t.Errorf("%d consents, %d arrivals at the application", len(p.market.Grants()), len(p.installs))
		}
	})
}

func TestTheLinkOutOfAFrameOutlastsTheProvidersSignature(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		after    time.Duration
		old, new string
		works    bool
	}{
		"after five minutes": {after: 5 * time.Minute, works: true},
		"after an hour":      {after: time.Hour},
		"with a later end":   {after: time.Hour, old: "grantd-until=", new: "grantd-until=1"},
		"for another shop":   {after: 5 * time.Minute, old: "shop=ada", new: "shop=bob"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				p := newPlayer(t, script{mode: stricttest.Shops, steps: []wayStep{{}}}, 1, stricttest.Shops)
				address := marketCallback + "?" + signedQuery(url.Values{"shop": {"ada"}}, waySecret, time.Now()).Encode()
				req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
				p.must(err)
				req.Header.Set("Sec-Fetch-Dest", "iframe")
				res, err := p.transport(0).RoundTrip(req)
				p.must(err)
				page, _ := io.ReadAll(res.Body)
				p.must(res.Body.Close())
				link := html.UnescapeString(string(regexp.MustCompile(`http://[^"]*hmac=[^"]*`).Find(page)))
				time.Sleep(c.after)
				arrived := p.browse(0, "ada", http.MethodGet, strings.Replace(link, c.old, c.new, 1), nil)
				if arrived.Has("install") != c.works {
					t.Errorf("the browser has arrived with %v", arrived)
				}
			})
		})
	}
}
