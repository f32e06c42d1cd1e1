package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

// consents is a provider at which a revocation invalidates all tokens of its person. A code is PERSON.NAME, and is also
// the grant's access token and refresh token.
type consents struct {
	mu        sync.Mutex
	isAlive   map[string]bool
	refreshes int
	providerQuirks
}

// providerQuirks has answers as a status, a space and a body.
type providerQuirks struct {
	revocationTime  time.Duration
	answerDelay     time.Duration // after a request has taken effect
	duringExchange  func()
	revocation      string // to all revocations
	deadRevocation  string // to those of a dead token
	userinfo        string // to all requests for the person
	hasNoRefreshing bool
}

func (p *consents) set(q providerQuirks) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.providerQuirks = q
}

func (p *consents) lives(token string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.isAlive[token]
}

func (p *consents) removeApp() {
	p.mu.Lock()
	defer p.mu.Unlock()
	clear(p.isAlive)
}

// RoundTrip goes on with a request whose caller has left.
func (p *consents) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	if err := r.ParseForm(); err != nil { // The caller may look at its body as soon as it has left.
		return nil, err
	}
	var response *http.Response
	done := make(chan error, 1)
	go func() {
		var err error
		response, err = nodetest.Serve(p).RoundTrip(r)
		done <- err
	}()
	select {
	case err := <-done:
		return response, err
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

func (p *consents) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	q := p.providerQuirks
	p.mu.Unlock()
	if r.URL.Path == "/revoke" {
		time.Sleep(q.revocationTime)
	}
	if q.duringExchange != nil && r.Form.Has("code") {
		q.duringExchange()
	}
	status, body, _ := strings.Cut(p.answer(r), " ")
	time.Sleep(q.answerDelay)
	code := 0
	_, _ = fmt.Sscan(status, &code)
	if strings.HasPrefix(body, "{") {
		w.Header().Set("Content-Type", "application/json")
	}
	w.WriteHeader(code)
	_, _ = io.WriteString(w, body)
}

func (p *consents) answer(r *http.Request) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	token := cmp.Or(r.FormValue("code"), r.FormValue("refresh_token"), r.FormValue("token"), strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "))
	person, _, _ := strings.Cut(token, ".")
	switch r.URL.Path {
	case "/token":
		if r.Form.Has("code") {
			p.isAlive[token] = true
		} else {
			p.refreshes++
		}
		if !p.isAlive[token] {
			return `400 {"error":"invalid_grant"}`
		}
		if p.hasNoRefreshing {
			return fmt.Sprintf(`200 {"access_token":%q,"token_type":"Bearer"}`, token)
		}
		return fmt.Sprintf(`200 {"access_token":%q,"refresh_token":%[1]q,"token_type":"Bearer","expires_in":86400}`, token)
	case "/userinfo":
		if !p.isAlive[token] {
			return cmp.Or(p.userinfo, `401 {"message":"Bad credentials"}`)
		}
		return cmp.Or(p.userinfo, fmt.Sprintf(`200 {"sub":%q}`, person))
	case "/revoke":
		if p.revocation != "" || !p.isAlive[token] {
			return cmp.Or(p.revocation, p.deadRevocation, "200 ")
		}
		for other := range p.isAlive {
			p.isAlive[other] = p.isAlive[other] && !strings.HasPrefix(other, person+".")
		}
		return "200 "
	}
	return "404 "
}

const unavailableAnswer = `503 {"error":"temporarily_unavailable"}`

var adasAccount = model.Ref{Tenant: "acme", ID: "ada"}

// startConsents connects adasAccount with the token ada.old.
func startConsents(t *testing.T, q providerQuirks, settings ...string) (*nodetest.Cluster, *consents) {
	t.Helper()
	return startConsentsAt(t, nodetest.Options{Alone: true, RareHeartbeats: true}, q, settings...)
}

func startConsentsAt(t *testing.T, o nodetest.Options, q providerQuirks, settings ...string) (*nodetest.Cluster, *consents) {
	t.Helper()
	p := &consents{isAlive: map[string]bool{}, providerQuirks: q}
	o.Shards = 4
	o.Providers = p
	c := nodetest.Start(t, o)
	const endpoints = `"authorization_url": "https://p.test/auth", "token_url": "https://p.test/token",
		"revocation_url": "https://p.test/revoke", "userinfo_url": "https://p.test/userinfo"`
	c.Integrate("crm", integration.Spec{Provider: "custom", ClientID: "c", Overrides: nodetest.Settings(append([]string{endpoints}, settings...)...)})
	if got := followLink(c, "ada", "ada.old"); got != connect.OutcomeDone {
		t.Fatalf("the first consent ends with %s", got)
	}
	return c, p
}

// followLink follows a new link for an account of acme. A link that does not start counts as [connect.OutcomeRevoking].
func followLink(c *nodetest.Cluster, account, code string) connect.Outcome {
	c.T.Helper()
	link, err := c.Admin.CreateLink(c.T.Context(), wire.NewLink{Tenant: "acme", Account: account, Integration: "crm"})
	c.Must(err)
	_, err = c.Core("n1").Connect.Start(c.T.Context(), path.Base(link.URL.Reveal()), "", nil)
	if why, ok := errors.AsType[*model.Unavailable](err); ok {
		return connect.Outcome(why.Reason)
	}
	return c.Follow("n1", link.URL.Reveal()).Answer("code", code).Return("n1").Outcome
}

func disconnectAda(c *nodetest.Cluster, how model.Revoke) {
	c.T.Helper()
	_, err := c.Core("n1").Accounts().Disconnect(c.T.Context(), adasAccount, how)
	c.Must(err)
}

func lastRevocation(c *nodetest.Cluster) model.RevocationSummary {
	c.T.Helper()
	found, err := c.Core("n1").Revocations.OfAccount(c.T.Context(), adasAccount)
	c.Must(err)
	return *found.Last
}

func TestAConsentWaitsForARevocationInFlight(t *testing.T) {
	t.Parallel()
	for _, account := range []string{"ada", "second"} {
		t.Run(account, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, p := startConsents(t, providerQuirks{revocationTime: 4 * time.Second})
				disconnectAda(c, model.RevokeAuto)
				time.Sleep(time.Second)
				got := followLink(c, account, "ada.new")
				time.Sleep(time.Minute)
				if got != connect.OutcomeDone || !p.lives("ada.new") || p.lives("ada.old") {
					t.Errorf("the link ends with %s, and the living grants are %v", got, p.isAlive)
				}
			})
		})
	}
}

func TestARevocationWithAnUnknownOutcomeCountsAsInFlight(t *testing.T) {
	t.Parallel()
	for name, later := range map[string]providerQuirks{
		"each request times out": {revocationTime: 40 * time.Second},
		"later ones are refused": {revocation: unavailableAnswer},
	} {
		for _, after := range []time.Duration{time.Second, 11 * time.Second, 25 * time.Second} {
			t.Run(fmt.Sprint(name, "/", after), func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					c, p := startConsents(t, providerQuirks{revocationTime: 40 * time.Second})
					disconnectAda(c, model.RevokeAuto)
					time.Sleep(time.Second)
					p.set(later)
					time.Sleep(after)
					if got := followLink(c, "second", "ada.new"); got != connect.OutcomeRevoking {
						t.Errorf("the same person's link ends with %s", got)
					}
					if got := followLink(c, "bea", "bea.new"); got != connect.OutcomeDone {
						t.Errorf("a colleague's link ends with %s", got)
					}
					p.set(providerQuirks{})
					time.Sleep(3 * time.Minute)
					got := followLink(c, "second", "ada.later")
					time.Sleep(time.Hour)
					if got != connect.OutcomeDone || !p.lives("ada.later") || p.lives("ada.old") {
						t.Errorf("afterwards, the link ends with %s, and the living grants are %v", got, p.isAlive)
					}
				})
			})
		}
	}
}

func TestAnAbandonedRequestOutlastsItsRevocation(t *testing.T) {
	t.Parallel()
	for _, account := range []string{"ada", "second"} {
		t.Run(account, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c, p := startConsents(t, providerQuirks{revocationTime: time.Minute})
				disconnectAda(c, model.RevokeAuto)
				time.Sleep(time.Second)
				p.set(providerQuirks{})
				time.Sleep(30 * time.Second)
				if p.lives("ada.old") {
					t.Fatal("no later try has finished the revocation")
				}
				if got := followLink(c, account, "ada.new"); got != connect.OutcomeRevoking {
					t.Errorf("the same person's link ends with %s", got)
				}
				if got := followLink(c, "bea", "bea.new"); got != connect.OutcomeDone {
					t.Errorf("a colleague's link ends with %s", got)
				}
				time.Sleep(time.Minute)
				got := followLink(c, account, "ada.later")
				time.Sleep(time.Hour)
				if got != connect.OutcomeDone || !p.lives("ada.later") {
					t.Errorf("afterwards, the link ends with %s, and the living grants are %v", got, p.isAlive)
				}
			})
		})
	}
}

func TestRefusedConsentsDoNotProlongTheWait(t *testing.T) {
	t.Parallel()
	for name, q := range map[string]providerQuirks{
		"a gateway times out":    {revocation: "504 "},
		"each request times out": {revocationTime: 20 * time.Second},
	} {
		for _, pause := range []time.Duration{25 * time.Second, 80 * time.Second} {
			t.Run(fmt.Sprint(name, "/", pause), func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					c, p := startConsents(t, q)
					disconnectAda(c, model.RevokeAuto)
					began := time.Now()
					got, code := connect.OutcomeRevoking, ""
					for got == connect.OutcomeRevoking && time.Since(began) < model.ReconnectWait+pause {
						time.Sleep(pause)
						code = "ada." + model.NewID()
						got = followLink(c, "second", code)
					}
					if waited := time.Since(began); waited < model.ReconnectWait {
						t.Errorf("a link ends with %s after only %v", got, waited)
					}
					time.Sleep(time.Minute)
					p.set(providerQuirks{})
					time.Sleep(time.Hour)
					if got != connect.OutcomeDone || !p.lives(code) {
						t.Errorf("after the wait, the link ends with %s, and its grant lives: %t", got, p.lives(code))
					}
				})
			})
		}
	}
}

func TestADeletionRevokesTheGrantOfAConsentThatItOvertakes(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{})
		p.removeApp() // So the revocation of the old grant does not reach the new one.
		p.set(providerQuirks{revocation: "504 ", duringExchange: func() {
			if _, err := c.Admin.DeleteTenant(t.Context(), "acme"); err != nil {
				t.Error(err)
			}
			time.Sleep(3 * time.Second)
		}})
		got := followLink(c, "second", "ada.new")
		p.set(providerQuirks{})
		time.Sleep(time.Hour)
		if got != connect.OutcomeEnded || p.lives("ada.new") {
			t.Errorf("the link ends with %s, and the living grants are %v", got, p.isAlive)
		}
	})
}

func TestACallbackWaitsForARevocationThatBeganAfterItsLink(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{revocationTime: 4 * time.Second})
		visit := c.Invite(wire.NewLink{Tenant: "acme", Account: "second", Integration: "crm"})
		disconnectAda(c, model.RevokeAuto)
		time.Sleep(time.Second)
		visit.Answer("code", "ada.new").Want("n1", connect.OutcomeDone)
		time.Sleep(time.Minute)
		if !p.lives("ada.new") || p.lives("ada.old") {
			t.Errorf("the living grants are %v", p.isAlive)
		}
	})
}

func TestAFailingRevocationRefusesOnlyTheConsentsThatItConflictsWith(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		how                     model.Revoke
		account, code, settings string
		isRefused               bool
	}{
		"the same account":                 {how: model.RevokeAuto, account: "ada", code: "ada.new", isRefused: true},
		"the same account, forced":         {how: model.RevokeAlways, account: "ada", code: "ada.new", isRefused: true},
		"the same account, leaked":         {how: model.RevokeLeaked, account: "ada", code: "ada.new", isRefused: true},
		"the same person, forced":          {how: model.RevokeAlways, account: "second", code: "ada.new", isRefused: true},
		"the same person, who is spared":   {how: model.RevokeAuto, account: "second", code: "ada.new"},
		"a colleague":                      {how: model.RevokeLeaked, account: "bea", code: "bea.new"},
		"a provider that revokes by token": {how: model.RevokeAlways, account: "ada", code: "ada.new", settings: `"revocation_revokes": "token"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c, p := startConsents(t, providerQuirks{revocation: unavailableAnswer}, tc.settings)
				disconnectAda(c, tc.how)
				time.Sleep(10 * time.Minute)
				began := time.Now()
				got := followLink(c, tc.account, tc.code)
				if !tc.isRefused {
					if got != connect.OutcomeDone || time.Since(began) > time.Second {
						t.Errorf("the link ends with %s after %v", got, time.Since(began))
					}
					return
				}
				if got != connect.OutcomeRevoking {
					t.Fatalf("during the outage, the link ends with %s", got)
				}
				p.set(providerQuirks{})
				time.Sleep(3 * time.Minute)
				got = followLink(c, tc.account, "ada.later")
				time.Sleep(2 * time.Hour)
				if got != connect.OutcomeDone || !p.lives("ada.later") || p.lives("ada.old") {
					t.Errorf("after the outage, the link ends with %s, and the living grants are %v", got, p.isAlive)
				}
			})
		})
	}
}

func TestAConsentAfterTheWaitIsSparedAndTheOldGrantIsListed(t *testing.T) {
	t.Parallel()
	for _, how := range []model.Revoke{model.RevokeAuto, model.RevokeAlways, model.RevokeLeaked} {
		for account, reason := range map[string]string{"ada": model.ReasonReauthorised, "second": model.ReasonGrantShared} {
			t.Run(string(how)+"/"+account, func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					c, p := startConsents(t, providerQuirks{revocation: unavailableAnswer})
					disconnectAda(c, how)
					time.Sleep(model.ReconnectWait)
					got := followLink(c, account, "ada.new")
					p.set(providerQuirks{})
					time.Sleep(2 * time.Hour)
					if got != connect.OutcomeDone || !p.lives("ada.new") {
						t.Errorf("the link ends with %s, and the living grants are %v", got, p.isAlive)
					}
					if last := lastRevocation(c); last.Outcome != model.GrantKept || last.Reason != reason {
						t.Errorf("the old grant is listed as %+v", last.RevocationStatus)
					}
				})
			})
		}
	}
}

func TestALateForcedRevocationSparesNoEarlierConsent(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{revocation: unavailableAnswer})
		disconnectAda(c, model.RevokeAuto)
		time.Sleep(time.Hour)
		got := followLink(c, "second", "ada.second")
		disconnectAda(c, model.RevokeAlways)
		time.Sleep(time.Hour)
		p.set(providerQuirks{})
		time.Sleep(2 * time.Hour)
		if got != connect.OutcomeDone || p.lives("ada.old") {
			t.Errorf("the link ends with %s, and the living grants are %v", got, p.isAlive)
		}
	})
}

func TestEveryNodeKnowsOfAPendingRevocation(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, _ := startConsentsAt(t, nodetest.Options{}, providerQuirks{revocation: unavailableAnswer})
		disconnectAda(c, model.RevokeAlways)
		for _, node := range []string{"n1", "n2", "n3"} {
			got, err := c.Core(node).Revocations.Conflict(t.Context(), model.ConsentQuery{Ref: adasAccount, Integration: "crm"})
			if got != model.ConflictPending || err != nil {
				t.Errorf("%s finds the conflict %d, %v", node, got, err)
			}
		}
	})
}
