package scenarios

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

const settingsPage = nodetest.App + "/app?code=own#/settings"

// pages plays the application's backend and the component.
type pages struct{ *nodetest.Cluster }

func startPages(t *testing.T) pages {
	c := nodetest.Start(t, nodetest.Options{Alone: true, Shards: 2, Provider: strict.Options{AccessTTL: 24 * time.Hour}})
	c.PutConnectable()
	return pages{c}
}

func (p pages) session(n wire.NewSession) wire.Secret {
	p.T.Helper()
	n.TTL = "1h"
	made, err := p.Admin.CreateSession(p.T.Context(), n)
	p.Must(err)
	return made.Key
}

// consent has somebody follow a session's link. It returns the link, where their browser is sent, and the grant.
func (p pages) consent(session wire.Secret, options string) (link wire.Link, to *url.URL, grant string) {
	p.T.Helper()
	made := p.Call("n1", session, "POST /v1/session/links", `{"integration":"`+nodetest.Integration+`","confirms":true`+options+`}`)
	if made.Code != http.StatusCreated {
		p.T.Fatalf("the link: %s", made.Body)
	}
	p.Must(json.Unmarshal(made.Body.Bytes(), &link))
	visit := p.Follow("n1", link.URL.Reveal()).Agree()
	grant, _, _ = p.Provider.GrantOf(model.NewSecret(visit.Callback.Get("code")))
	to, err := url.Parse(visit.Want("n1", connect.OutcomeDone).ReturnURL)
	p.Must(err)
	return link, to, grant
}

func (p pages) confirm(session wire.Secret, code string) (status int, result wire.LinkResult) {
	answer := p.Call("n1", session, "POST /v1/session/links:confirm", `{"code":"`+code+`"}`)
	if answer.Code == http.StatusOK {
		p.Must(json.Unmarshal(answer.Body.Bytes(), &result))
	}
	return answer.Code, result
}

func (p pages) accounts() []wire.Account {
	list, err := p.Admin.Accounts(p.T.Context(), client.AccountFilter{})
	p.Must(err)
	return list.Accounts
}

func connecting(user string) wire.NewSession {
	return wire.NewSession{Tenant: nodetest.Tenant, User: user, PageURL: settingsPage, Allow: []string{wire.AllowConnect}}
}

func TestOnlyASessionOfTheLinksTenantAndUserConfirmsIt(t *testing.T) {
	t.Parallel()
	const tenant = nodetest.Tenant
	for name, c := range map[string]struct {
		maker    string
		receiver wire.NewSession
		want     int
	}{
		"the user, in a later session":      {"eve", wire.NewSession{Tenant: tenant, User: "eve"}, http.StatusOK},
		"no user, in a later session":       {"", wire.NewSession{Tenant: tenant}, http.StatusOK},
		"a colleague":                       {"eve", wire.NewSession{Tenant: tenant, User: "ann"}, http.StatusForbidden},
		"a colleague with a narrow session": {"eve", wire.NewSession{Tenant: tenant, User: "ann", Integrations: []string{"other"}}, http.StatusForbidden},
		"the same id in another tenant":     {"eve", wire.NewSession{Tenant: "globex", User: "eve"}, http.StatusForbidden},
		"another tenant":                    {"eve", wire.NewSession{Tenant: "globex"}, http.StatusForbidden},
		"another tenant, of a shared link":  {"", wire.NewSession{Tenant: "globex"}, http.StatusForbidden},
		"a user, of a shared link":          {"", wire.NewSession{Tenant: tenant, User: "ann"}, http.StatusNotFound},
		"no user, of a user's link":         {"eve", wire.NewSession{Tenant: tenant}, http.StatusNotFound},
		"the user, for another integration": {"eve", wire.NewSession{Tenant: tenant, User: "eve", Integrations: []string{"other"}}, http.StatusNotFound},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := startPages(t)
				maker := p.session(connecting(c.maker))
				_, to, grant := p.consent(maker, "")
				code := to.Query().Get("grantd_code")
				if status, _ := p.confirm(p.session(c.receiver), code); status != c.want {
					t.Errorf("the confirmation gets %d, want %d", status, c.want)
				}
				if got := p.accounts(); (len(got) > 0) != (c.want == http.StatusOK) {
					t.Errorf("the accounts are %+v", got)
				}

				isKept := c.want != http.StatusForbidden
				_, again := p.confirm(maker, code)
				time.Sleep(time.Minute)
				if (again.Status == wire.LinkSuccess) != isKept || p.Provider.GrantAlive(grant) != isKept {
					t.Errorf("the maker then gets %+v, and the grant lives: %v", again, p.Provider.GrantAlive(grant))
				}
				if got := p.accounts(); isKept && (len(got) != 1 || got[0].User != c.maker) || !isKept && len(got) > 0 {
					t.Errorf("in the end, the accounts are %+v", got)
				}
			})
		})
	}
}

func TestSenderOfALinkDoesNotGetItsCode(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := startPages(t)
		eve := p.session(connecting("eve"))
		link, to, grant := p.consent(eve, `,"return_url":"`+nodetest.App+`/eves-page"`)
		code := to.Query().Get("grantd_code")
		if want := nodetest.App + "/app?code=own&grantd_code=" + code + "#/settings"; to.String() != want {
			t.Fatalf("the browser goes to %s, want %s", to, want)
		}
		secret, record, _ := strings.Cut(code, ".")
		for _, request := range []string{"GET /v1/session/links/" + link.ID, "GET /v1/session/connections"} {
			if answer := p.Call("n1", eve, request, ""); answer.Code != http.StatusOK || strings.Contains(answer.Body.String(), secret) {
				t.Errorf("%s: %d %s", request, answer.Code, answer.Body)
			}
		}
		_, ownSecret, _ := strings.Cut(link.URL.Reveal(), "/connect/")
		for _, guess := range []string{link.ID, record, record + "." + record, ownSecret + "." + record} {
			if status, _ := p.confirm(eve, guess); status != http.StatusNotFound {
				t.Errorf("the code %s gets %d", guess, status)
			}
		}

		for _, wait := range []time.Duration{connect.ConfirmTTL, 10 * time.Minute} { // before the sweep, and after it
			time.Sleep(wait)
			if _, late := p.confirm(eve, code); late.Status != wire.LinkError || late.Reason != "not_confirmed" {
				t.Errorf("a late confirmation gets %+v", late)
			}
		}
		if got := p.accounts(); len(got) > 0 || p.Provider.GrantAlive(grant) {
			t.Errorf("the accounts are %+v, and the grant lives: %v", got, p.Provider.GrantAlive(grant))
		}
	})
}

func TestConfirmationOnAPageSaysWhereThePersonGoesOn(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := startPages(t)
		ann := p.session(connecting("ann"))
		for options, want := range map[string]string{
			``:              "",
			`,"popup":true`: nodetest.PublicURL + "/connect/close",
			`,"return_url":"` + nodetest.App + `/banner"`: nodetest.App + "/banner?account=ACCOUNT&status=success",
		} {
			link, to, _ := p.consent(ann, options)
			_, result := p.confirm(ann, to.Query().Get("grantd_code"))
			if want = strings.Replace(want, "ACCOUNT", url.QueryEscape(link.Account), 1); result.ReturnURL != want || result.Account != link.Account {
				t.Errorf("with %q: %+v, want %q", options, result, want)
			}
		}
	})
}

func TestPopupNamesTheScopesThatAConfirmedAccountLacks(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var revocations atomic.Int32
		p := pages{nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1, Providers: nodetest.Serve(tickingGoogle(&revocations))})}
		p.Integrate("app", integration.Spec{Provider: "google", ClientID: "1-app", Scopes: []string{"mail", "calendar"}, ReturnOrigins: []string{nodetest.App}})
		for consent, isPartial := range map[string]bool{"ann mail openid": true, "bea mail calendar openid": false} {
			session := p.session(connecting(consent[:3]))
			var link wire.Link
			made := p.Call("n1", session, "POST /v1/session/links", `{"integration":"app","confirms":true,"popup":true}`)
			p.Must(json.Unmarshal(made.Body.Bytes(), &link))
			visit := p.Follow("n1", link.URL.Reveal())
			to, err := url.Parse(visit.Answer("code", consent).Want("n1", connect.OutcomeDone).ReturnURL)
			p.Must(err)

			_, result := p.confirm(session, to.Query().Get("grantd_code"))
			if other := p.Call("n1", "", "GET "+result.ReturnURL, "").Body.String(); strings.Contains(other, "calendar") {
				t.Errorf("another browser gets the page %s", other)
			}
			closing, answer := httptest.NewRequestWithContext(t.Context(), http.MethodGet, result.ReturnURL, nil), httptest.NewRecorder()
			closing.Header.Set("Cookie", "grantd-connect="+visit.Cookie)
			p.Handler("n1").ServeHTTP(answer, closing)
			page := answer.Body.String()
			namesScope := strings.Contains(page, "You did not allow everything") && strings.Contains(page, "calendar")
			if result.Status != wire.LinkSuccess || namesScope != isPartial {
				t.Errorf("%s: %+v, and the page %s", consent, result, page)
			}
		}
	})
}

// The application's own page may check more than who is signed in.
func TestSessionDoesNotConfirmALinkWithAConfirmURL(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := startPages(t)
		code, _ := p.Consent("ann", "mail")
		for _, user := range []string{"ann", "eve"} {
			if status, _ := p.confirm(p.session(connecting(user)), code.Reveal()); status != http.StatusNotFound {
				t.Errorf("the session of %s gets %d", user, status)
			}
		}
		_, err := p.Confirm("n1", code, "ann")
		p.Must(err)
	})
}

func TestSessionGetsNoLinkThatNobodyWouldConfirm(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := startPages(t)
		for _, c := range []struct{ pageURL, options, advice string }{
			{"", `,"confirms":true`, "page_url"},
			{settingsPage, "", "web component of 1.5.0"},
			{"https://elsewhere.test/", `,"confirms":true`, "return_origins"},
			{settingsPage, `,"confirms":true,"page_url":"` + nodetest.App + `/eves-page"`, "page_url"},
		} {
			n := connecting("")
			n.PageURL = c.pageURL
			answer := p.Call("n1", p.session(n), "POST /v1/session/links", `{"integration":"`+nodetest.Integration+`"`+c.options+`}`)
			if answer.Code < http.StatusBadRequest || !strings.Contains(answer.Body.String(), c.advice) {
				t.Errorf("%+v: %d %s", c, answer.Code, answer.Body)
			}
		}
		for _, n := range []wire.NewSession{{PageURL: "/settings"}, {PageURL: "#/settings"}, {PageURL: settingsPage, ConfirmURL: nodetest.App + "/confirm"}} {
			n.Tenant = nodetest.Tenant
			if _, err := p.Admin.CreateSession(t.Context(), n); client.CodeOf(err) != wire.CodeInvalidRequest {
				t.Errorf("the session %+v: %v", n, err)
			}
		}
	})
}
