package products

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// A step is a part of the life cycle.
type step struct {
	Name string
	Run  func(*run)
	// Otherwise checks what must hold at a product that lacks the step. It is optional.
	Otherwise func(*run)
}

const (
	stepConnect       = "connect"
	stepIdentity      = "identity"
	stepToken         = "token"
	stepProxy         = "proxy"
	stepNextPage      = "next page"
	stepHerd          = "herd"
	stepPermission    = "missing permission"
	stepEndedToken    = "ended token"
	stepRevocation    = "revocation"
	stepAnotherPerson = "another person"
	stepTwoAccounts   = "two accounts"
	stepDisconnect    = "disconnect"
	stepExpiry        = "expiry"
)

func stepsOf(p product) []step {
	common := []step{
		{Name: stepConnect, Run: func(r *run) { r.first = r.newAccount() }},
		{Name: stepIdentity, Run: knowsThePerson, Otherwise: showsNoHolder},
		{Name: stepToken, Run: func(r *run) { r.expectAccepted(r.token(r.first)) }},
		{Name: stepProxy, Run: callsWithoutLeaks},
		{Name: stepNextPage, Run: reachesTheNextPage},
		{Name: stepHerd, Run: refreshesOnceForAHerd},
		{Name: stepPermission, Run: survivesAMissingPermission},
		{Name: stepEndedToken, Run: replacesAnEndedToken},
		{Name: stepRevocation, Run: noticesARevocation},
		{Name: stepAnotherPerson, Run: refusesAnotherPerson},
		{Name: stepTwoAccounts, Run: keepsTwoAccountsApart},
		{Name: stepDisconnect, Run: revokesOnDisconnect, Otherwise: claimsNoRevocation},
	}
	return slices.Concat(common, p.More, []step{{Name: stepExpiry, Run: noticesAnExpiry}})
}

func knowsThePerson(r *run) {
	showsTheHolder(r)
	if r.product.Consent != nil {
		if identity := r.show(r.first).Identity; identity != wire.IdentityKnown {
			r.T.Errorf("the account's identity is %q, want %s", identity, wire.IdentityKnown)
		}
		return
	}
	// Other accounts do not show it. The product's id must at least be the same for a second credential.
	if page := r.follow(r.Visitor(), r.newAccount()); !isConnected(page) {
		r.T.Errorf("the same person cannot reconnect: %v", page)
	}
}

func showsTheHolder(r *run) {
	holder, person := r.show(r.first).Holder, r.first.Person
	if holder == nil || holder.ID == "" {
		r.T.Fatalf("the holder is %+v, want one with an id", holder)
	}
	shown := holderParts{NoName: !strings.HasPrefix(holder.Name, person), Email: holder.Email == person+"@acme.example"}
	if shown != r.product.Shows {
		r.T.Errorf("the holder of %s is %+v, want %+v", person, holder, r.product.Shows)
	}
}

func showsNoHolder(r *run) {
	if holder := r.show(r.first).Holder; holder != nil {
		r.T.Errorf("the holder is %+v, although the product names nobody", holder)
	}
}

func callsWithoutLeaks(r *run) {
	answer := r.mustCall(r.first, r.product.Read)
	if cookie := answer.Header.Get("Set-Cookie"); cookie != "" {
		r.T.Errorf("the caller gets the cookie %s", cookie)
	}
	r.node.WroteNowhere(password, secretOf(r.first.Token))
}

var nextLink = regexp.MustCompile(`<([^>]+)>; *rel="?next`)

func reachesTheNextPage(r *run) {
	r.need("List", r.product.List != "")
	first := r.mustCall(r.first, r.product.List)
	var next string
	if r.product.Next != nil {
		next = r.product.Next(first.Body)
	} else {
		links := strings.Join(first.Header.Values("Link"), ", ")
		m := nextLink.FindStringSubmatch(links)
		if m == nil || !strings.HasPrefix(m[1], r.proxyURL(r.first)) {
			r.T.Fatalf("no link leads to the next page through the proxy: %q", links)
		}
		next = strings.TrimPrefix(m[1], r.proxyURL(r.first))
	}
	if strings.HasPrefix(next, "https://") {
		next = "/" + next
	}
	if second := r.mustCall(r.first, next); second.Body == first.Body {
		r.T.Errorf("the second page is the first: %v", second)
	}
}

func refreshesOnceForAHerd(r *run) {
	const callers = 50
	old, before := r.token(r.first), r.writes.Load()
	tokens, errs := make([]wire.Token, callers), make([]error, callers)
	var herd sync.WaitGroup
	for i := range callers {
		herd.Go(func() { tokens[i], errs[i] = r.api.ReplaceToken(r.T.Context(), r.first.Name, old.Generation) })
	}
	herd.Wait()
	rig.MustDo(r.T, errors.Join(errs...))
	if n := r.writes.Load() - before; n != 1 {
		r.T.Errorf("%d callers have caused %d token requests, want 1", callers, n)
	}
	for _, token := range tokens {
		if token.Generation != old.Generation+1 || token.AccessToken != tokens[0].AccessToken {
			r.T.Fatalf("the callers do not all have the token after generation %d", old.Generation)
		}
	}
	r.expectAlive(r.first)
}

func survivesAMissingPermission(r *run) {
	r.need("Forbidden", r.product.Forbidden != "")
	ask := func() {
		answer := r.call(r.first, r.product.Forbidden)
		if answer.Status < 400 || answer.Header.Get("Grantd-Error") != "" {
			r.T.Fatalf("want the product's own refusal: %v", answer)
		}
	}
	for range 2 { // A second refusal would confirm the first.
		if r.product.ForbiddenLooksRevoked {
			r.expectCheck(r.first, wire.CheckAccepted, ask)
		} else {
			ask()
		}
	}
	r.mustCall(r.first, r.product.Read)
}

func replacesAnEndedToken(r *run) {
	r.need("EndToken", r.product.EndToken != nil)
	a := r.newAccount()
	r.do("end the token of "+a.Person, func() { r.product.EndToken(r.site, a) })
	r.mustCall(a, r.product.Read)
	if r.token(a).Generation == a.Token.Generation {
		r.T.Error("the token was not replaced")
	}
}

func noticesARevocation(r *run) {
	r.need("Revoke", r.product.Revoke != nil)
	a := r.newAccount()
	r.do("revoke the credential of "+a.Person, func() { r.product.Revoke(r.site, a) })
	r.expectDead(a)
}

func noticesAnExpiry(r *run) {
	r.need("Expire", r.product.Expire != nil)
	if r.product.Shorten != nil {
		r.do("shorten the life of credentials", func() { r.product.Shorten(r.site) })
	}
	a := r.newAccount()
	r.do("let the credential of "+a.Person+" expire", func() { r.product.Expire(r.site, a) })
	r.expectDead(a)
}

func refusesAnotherPerson(r *run) {
	a := r.newAccount()
	other := a
	other.Person = r.addPerson("bob")
	if isConnected(r.follow(r.Visitor(), other)) {
		r.T.Fatal("another person has taken over the account")
	}
	if page := r.follow(r.Visitor(), a); !isConnected(page) {
		r.T.Fatalf("the same person cannot reconnect: %v", page)
	}
	r.expectAlive(a)
}

// keepsTwoAccountsApart connects two tenants in one browser, and then in two, because a product may
// keep one grant for each session.
func keepsTwoAccountsApart(r *run) {
	shared := r.Visitor()
	disconnectInTurn(r, shared, shared)
	if r.product.Consent != nil {
		disconnectInTurn(r, r.Visitor(), r.Visitor())
	}
}

func disconnectInTurn(r *run, first, second *visitor, scopes ...string) {
	a := r.connect(first, r.integrate(scopes...), r.addPerson("ada"))
	b := r.connect(second, a.Integration, a.Person)
	r.disconnect(a)
	newest := r.expectAlive(b)
	r.disconnect(b)
	if r.product.Lacks[stepDisconnect] == "" {
		r.expectRevoked(a, a.Token, newest)
	}
}

func revokesOnDisconnect(r *run) {
	a := r.newAccount()
	if outcome := r.disconnect(a); outcome != model.WhatRevoked {
		r.T.Fatalf("the history says %q, want %s", outcome, model.WhatRevoked)
	}
	r.expectRevoked(a, a.Token)
}

func claimsNoRevocation(r *run) {
	a := r.newAccount()
	if r.disconnect(a) == model.WhatRevoked {
		r.T.Error("the history claims a revocation that the product does not confirm")
	}
	if _, err := r.api.Token(r.T.Context(), a.Name, 0); err == nil {
		r.T.Error("grantd still hands out the credential")
	}
}
