package scenarios

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

var leakSeeds = flag.Uint64("leak.seeds", 8, "the number of seeds of TestNoConsentIsLostToAnEarlierMassRevocation")

// accountConsent is a person's grant for an account. Its code is also its token.
type accountConsent struct {
	ref        model.Ref
	code       string
	isExchange bool
}

// connects reports whether grantd has said that the account is connected.
func (k accountConsent) connects(c *nodetest.Cluster) bool {
	ctx := c.T.Context()
	if k.isExchange {
		_, err := c.Admin.Exchange(ctx, k.ref.String(), wire.Exchange{Integration: "crm", Code: wire.Secret(k.code), Reconnect: true})
		return err == nil
	}
	link, err := c.Admin.CreateLink(ctx, wire.NewLink{Tenant: k.ref.Tenant, Account: k.ref.ID, Integration: "crm"})
	c.Must(err)
	if _, err = c.Core("n1").Connect.Start(ctx, path.Base(link.URL.Reveal()), "", nil); err != nil {
		return false
	}
	return c.Follow("n1", link.URL.Reveal()).Answer("code", k.code).Return("n1").Outcome == connect.OutcomeDone
}

// leakScript has the grants from before a mass revocation, and the consents during it.
type leakScript struct {
	before, during []accountConsent
	revocation     wire.NewRevocation
	quirks         providerQuirks
}

func drawLeakScript(r *rand.Rand) (s leakScript) {
	draw := func(name string) accountConsent {
		person := fmt.Sprintf("p%d", r.IntN(10))
		ref := model.Ref{Tenant: []string{"acme", "globex"}[r.IntN(2)], ID: fmt.Sprintf("%s-%d", person, r.IntN(3))}
		return accountConsent{ref: ref, code: person + "." + name, isExchange: r.IntN(3) == 0}
	}
	for i := range 20 {
		if k := draw(fmt.Sprint("old", i)); !slices.ContainsFunc(s.before, func(other accountConsent) bool { return other.ref == k.ref }) {
			s.before = append(s.before, k)
		}
	}
	for i := range 8 {
		s.during = append(s.during, draw(fmt.Sprint("new", i)))
	}
	s.revocation = wire.NewRevocation{Tenant: []string{"", "acme", "globex"}[r.IntN(3)], Integration: "crm", Rate: 1}
	s.quirks.revocationTime = []time.Duration{0, 100 * time.Millisecond, 2 * time.Second}[r.IntN(3)]
	s.quirks.answerDelay = []time.Duration{time.Millisecond, 700 * time.Millisecond}[r.IntN(2)]
	return s
}

// Whoever consents during a mass revocation is connected within a few tries and stays so, and no leaked grant survives.
func TestNoConsentIsLostToAnEarlierMassRevocation(t *testing.T) {
	t.Parallel()
	for seed := range *leakSeeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				r := rand.New(rand.NewPCG(seed, 0))
				c, p := startConsentsAt(t, nodetest.Options{Alone: seed%8 != 7, RareHeartbeats: true}, providerQuirks{})
				playLeakScript(c, p, drawLeakScript(r), r)
			})
		})
	}
}

func playLeakScript(c *nodetest.Cluster, p *consents, s leakScript, r *rand.Rand) {
	for _, k := range s.before {
		if !k.connects(c) {
			c.T.Fatalf("%s is not connected", k.ref)
		}
	}
	for _, k := range s.before[:3] { // grantd keeps the tokens if the person has another account.
		_, err := c.Core("n1").Accounts().Disconnect(c.T.Context(), k.ref, model.RevokeAuto)
		c.Must(err)
	}
	time.Sleep(10 * time.Second)
	p.set(s.quirks)
	_, err := c.Admin.StartRevocation(c.T.Context(), s.revocation)
	c.Must(err)

	connected := map[model.Ref]string{}
	waiting := s.during
	for range 3 {
		var refused []accountConsent
		for _, k := range waiting {
			time.Sleep(time.Duration(1+r.IntN(1000)) * time.Millisecond)
			if k.code += "+"; k.connects(c) {
				connected[k.ref] = k.code
			} else {
				refused = append(refused, k)
			}
		}
		waiting = refused
		time.Sleep(10 * time.Second) // as Retry-After says
	}
	if len(waiting) > 0 {
		c.T.Errorf("these were refused three times: %v", waiting)
	}
	time.Sleep(time.Minute)

	for ref, code := range connected {
		if _, err := c.Admin.Token(c.T.Context(), ref.String(), 0); err != nil || !p.lives(code) {
			c.T.Errorf("%s has lost the grant %s; the token request ends with %v", ref, code, err)
		}
	}
	for _, k := range s.before {
		isSelected := s.revocation.Tenant == "" || s.revocation.Tenant == k.ref.Tenant
		if isSelected && p.lives(k.code) {
			c.T.Errorf("the leaked grant %s of %s is valid", k.code, k.ref)
		}
	}
}

func TestAMassRevocationRefusesNobodyWhoseGrantItCannotReach(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		code       string
		settings   []string
		revocation wire.NewRevocation
	}{
		"another person":          {code: "bob.new"},
		"an unselected person":    {code: "ada.new", revocation: wire.NewRevocation{Tenant: "globex"}},
		"only tokens are revoked": {code: "ada.new", settings: []string{`"revocation_revokes": "token"`}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c, _ := startConsents(t, providerQuirks{}, test.settings...)
				startSlowRevocation(c, test.revocation)
				if got := followLink(c, "second", test.code); got != connect.OutcomeDone {
					t.Errorf("the link ends with %s", got)
				}
				if _, err := c.Admin.Token(t.Context(), adasAccount.String(), 0); err != nil {
					t.Errorf("the old account was disconnected early: %v", err)
				}
			})
		})
	}
}

// On its own, a deletion spares a grant that another tenant shares, and destroys its tokens.
func TestADeletionDoesNotOvertakeAMassRevocation(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		deletion, revokedTenant string
		isSpared                bool
	}{
		"a user":             {deletion: "/v1/tenants/acme/users/u", revokedTenant: "acme"},
		"a tenant":           {deletion: "/v1/tenants/acme", revokedTenant: "acme"},
		"an unselected user": {deletion: "/v1/tenants/acme/users/u", revokedTenant: "abc", isSpared: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c, p := startConsents(t, providerQuirks{})
				connectAs := func(link wire.NewLink, code string) {
					link.Integration = "crm"
					c.Invite(link).Answer("code", code).Want("n1", connect.OutcomeDone)
				}
				for i := range 10 {
					connectAs(wire.NewLink{Tenant: "abc", Account: fmt.Sprint("a", i)}, fmt.Sprintf("abc%d.old", i))
				}
				connectAs(wire.NewLink{Tenant: "acme", Account: "zoe", User: "u"}, "zoe.old")
				connectAs(wire.NewLink{Tenant: "globex", Account: "zoe"}, "zoe.shared")
				startSlowRevocation(c, wire.NewRevocation{Tenant: test.revokedTenant})
				if w := c.Call("n1", nodetest.AdminKey, "DELETE "+test.deletion, ""); w.Code != http.StatusAccepted {
					t.Fatalf("the deletion gets %d %s", w.Code, w.Body)
				}
				time.Sleep(2 * time.Minute)
				if p.lives("zoe.old") != test.isSpared {
					t.Errorf("the living grants are %v", p.isAlive)
				}
			})
		})
	}
}

func TestAGrantThatIsRevokedBeforeItsPersonIsNamedIsRefused(t *testing.T) {
	t.Parallel()
	const refusal = `401 {"message":"Bad credentials"}`
	for name, test := range map[string]struct {
		code, userinfo string
		revokes        bool
		want           connect.Outcome
	}{
		"a revocation has reached it":       {code: "ada.new", revokes: true, want: connect.OutcomeRevoking},
		"the provider fails to name people": {code: "bob.new", revokes: true, userinfo: unavailableAnswer, want: connect.OutcomeDone},
		"nothing is being revoked":          {code: "bob.new", userinfo: refusal, want: connect.OutcomeDone},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				c, p := startConsents(t, providerQuirks{})
				q := providerQuirks{answerDelay: time.Second, userinfo: test.userinfo}
				if test.revokes {
					q.duringExchange = func() { time.AfterFunc(q.answerDelay/2, func() { disconnectAda(c, model.RevokeAlways) }) }
				}
				p.set(q)
				if got := followLink(c, "second", test.code); got != test.want {
					t.Errorf("the link ends with %s, want %s", got, test.want)
				}
				p.set(providerQuirks{})
				time.Sleep(time.Minute)
			})
		})
	}
}
