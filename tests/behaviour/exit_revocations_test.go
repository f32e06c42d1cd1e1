package behaviour

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/grantd/grantd/bench/strict/stricttest"
)

// This file judges which grants are revoked. Without it, a grantd that listed all grants as possibly valid would pass,
// and so would one that revoked them all.

const (
	// promptTime is enough for a revocation that has no cause to wait.
	promptTime = 30 * time.Second
	// reconnectWait is for how long a reconnect waits for a revocation.
	reconnectWait = 15 * time.Minute
	// retriedOutage is the day for which grantd retries, less its longest pause.
	retriedOutage = 22 * time.Hour
)

// duty is the grant of an account that a step has disconnected, and that nobody else had a right to.
type duty struct {
	grant, account string
	step           int
}

// forcedGrant may be revoked whoever shares it, except for the account in spares.
type forcedGrant struct{ grant, spares string }

func (s scriptStep) sparesNobody() bool {
	return s.kind == "revoke-all" || s.trait("revoke") == "always"
}

func (s script) revokesSingleTokens() bool {
	return s.mode == stricttest.Independent && !s.is("unknown-reach")
}

// mayReach reports whether, by the catalogue entry, the revocation of one grant may invalidate another.
func (s script) mayReach(g, other stricttest.Grant) bool {
	return g.Name == other.Name || !s.revokesSingleTokens() && g.Owner == other.Owner
}

func (e *exitJudge) noteDuties(i int) {
	s := e.p.steps[i]
	if e.p.mode == stricttest.Shops || s.trait("revoke") == "never" {
		return
	}
	for _, c := range e.custodies {
		switch {
		case !s.sparesNobody() || !s.selects(c.account, c.user):
		case s.kind == "disconnect":
			e.forced = append(e.forced, forcedGrant{c.grant, c.account})
		default:
			e.forced = append(e.forced, forcedGrant{grant: c.grant})
		}
	}
	for name, had := range e.accounts {
		isGivenUp := had.works() && s.selects(name, had.User)
		if isGivenUp && (s.sparesNobody() || !e.mayBeShared(had.grant, s)) {
			e.duties = append(e.duties, duty{had.grant.Name, name, i})
		}
	}
}

// mayBeShared reports whether a link, an install, or an account that outlasts a step may need a grant.
func (e *exitJudge) mayBeShared(g stricttest.Grant, s scriptStep) bool {
	for _, other := range e.p.market.Grants() {
		mayWait := slices.ContainsFunc(consentsOf(other), func(i int) bool { return e.isStored[i] })
		if mayWait && e.p.mayReach(g, other) {
			return true
		}
	}
	return slices.ContainsFunc(e.custodies, func(c custody) bool {
		a := e.accounts[c.account]
		mayHold := !a.isGone() && (a.grant.Name == c.grant || a.grant.Name == "")
		staysUnknown := e.p.is("no-userinfo") && !a.knowsPerson() && !e.p.revokesSingleTokens()
		return mayHold && !s.selects(c.account, a.User) && (staysUnknown || e.p.mayReach(g, e.grant(c.grant)))
	})
}

// checkSpared finds an account that has lost its grant to a revocation that had to spare it.
func (e *exitJudge) checkSpared(step int, now map[string]seenAccount) string {
	if !e.p.is(wayOut) { // See [judge.checkLoss].
		return ""
	}
	for name, a := range now {
		g := a.grant
		if g.Name == "" && e.p.steps[step].account != name {
			g = e.grant(e.accounts[name].grant.Name)
		}
		if a.isGone() || g.Invalidated != stricttest.ByRevocation {
			continue
		}
		isForced := slices.ContainsFunc(e.forced, func(f forcedGrant) bool { return f.grant == g.RevokedThrough && f.spares != name })
		wasArriving := !g.RevokedAt.After(e.endedAt[slices.Max(consentsOf(g))]) // No revocation waits for a running callback.
		if !isForced && !wasArriving {
			return fmt.Sprintf("%s was not spared: it has lost %s to the revocation of %s", name, describeGrant(g), describeGrant(e.grant(g.RevokedThrough)))
		}
	}
	return ""
}

// checkPromptness finds a revocation of a step that waits without a cause.
func (e *exitJudge) checkPromptness(step int) string {
	for _, d := range e.duties {
		if d.step != step || !e.p.steps[step].sparesNobody() && e.mayAwaitPerson(d) {
			continue
		}
		isUntried := func() bool {
			g := e.grant(d.grant)
			return g.Invalidated == "" && e.p.market.RevocationsFailUntil().Before(e.p.judge.beganAt[step])
		}
		if isUntried() {
			time.Sleep(promptTime)
		}
		if isUntried() {
			return fmt.Sprintf("the revocation of %s waits, although nobody could share its grant", d.account)
		}
	}
	return ""
}

// mayAwaitPerson reports whether grantd may not know the person of some grant from the same server.
func (e *exitJudge) mayAwaitPerson(d duty) bool {
	for i, s := range e.p.steps[:d.step] {
		_, hasConsent := e.p.judge.consentOf[i]
		isSameServer := !e.p.is("own-servers") || s.tenant() == tenantOf(d.account)
		if hasConsent && isSameServer && (e.p.judge.isUnclear[i] || s.kind == "import") {
			return true
		}
	}
	return false
}

// checkExplained finds an account that does not show that the provider refuses the client secret.
func (e *exitJudge) checkExplained() string {
	for _, d := range e.duties {
		g := e.grant(d.grant)
		isFailing := g.LastFailure == stricttest.InvalidClient && e.isOwed(g) && time.Since(g.FirstFailedAt) > 2*time.Second
		if !isFailing || len(g.RepeatedFor) > 0 || e.mayBeNeededSince(g, e.p.judge.beganAt[d.step]) {
			continue
		}
		status, body := e.p.send(e.p.transport(0), "GET /v1/accounts/"+d.account)
		if status == http.StatusOK && !bytes.Contains(body, []byte(g.LastFailure)) && e.grant(d.grant).Revocations == g.Revocations {
			return fmt.Sprintf("%s does not show why its revocation fails: %s", d.account, body)
		}
	}
	return ""
}

// isOwed reports whether a grant is valid, and the provider has given grantd no cause to give its revocation up.
func (e *exitJudge) isOwed(g stricttest.Grant) bool {
	return g.Invalidated == "" && !slices.ContainsFunc(e.p.market.Grants(), func(other stricttest.Grant) bool {
		hasTimedOut := other.LastFailure != "" && e.p.market.RevocationsFailUntil().Sub(other.FirstFailedAt) > retriedOutage
		return e.p.mayReach(g, other) && (other.WasRefused || hasTimedOut)
	})
}

// mayBeNeededSince reports whether a step since some time may have given grantd a cause to spare a grant: its person
// has consented again, or its account has got a grant whose person grantd cannot compare.
func (e *exitJudge) mayBeNeededSince(g stricttest.Grant, since time.Time) bool {
	j := e.p.judge
	for i, s := range e.p.steps {
		owner, hasConsent := j.consentOf[i]
		isRecent := !e.endedAt[i].Before(since)
		mayArriveLater := e.isStored[i] && i != stepOf(g.Code)
		if !hasConsent || !isRecent && !mayArriveLater {
			continue
		}
		isIncomparable := j.isUnclear[i] || j.isUnclear[stepOf(g.Code)] || s.kind == "import" || e.p.steps[stepOf(g.Code)].kind == "import"
		if owner == g.Owner || isIncomparable {
			return true
		}
	}
	return false
}

// unmetDuty describes a grant that grantd has yet to revoke, or returns "".
func (e *exitJudge) unmetDuty() string {
	for _, d := range e.duties {
		g, s := e.grant(d.grant), e.p.steps[d.step]
		harmsNoReconnect := e.p.revokesSingleTokens() && len(g.RepeatedFor) == 0
		survivesReconnect := s.kind == "revoke-all" || s.sparesNobody() && (harmsNoReconnect || e.couldDelayConsents(d))
		if e.isOwed(g) && (survivesReconnect || !e.mayBeNeededSince(g, e.p.judge.beganAt[d.step])) {
			return fmt.Sprintf("step %d (%s) never revokes %s; the last failure was %q", d.step, s, describeGrant(g), g.LastFailure)
		}
	}
	return ""
}

// couldDelayConsents reports whether every grant since a disconnect has come in a way that can wait for the revocation,
// and so soon that it had to.
func (e *exitJudge) couldDelayConsents(d duty) bool {
	if e.p.revokesSingleTokens() { // No consent waits there.
		return false
	}
	j := e.p.judge
	hasFailedLong := e.p.market.RevocationsFailUntil().Sub(j.beganAt[d.step]) > reconnectWait-2*time.Minute // Its last pause counts too.
	cannotWait := isKind("import", "install", "claim", "confirm", "identity-fails")
	return !hasFailedLong && !j.isUnclear[d.step] && !slices.ContainsFunc(e.p.steps[d.step:], cannotWait)
}

// abandonedRevocation describes any grant that grantd has tried to revoke and must try again, or returns "".
func (e *exitJudge) abandonedRevocation() string {
	for _, g := range e.p.market.Grants() {
		if g.LastFailure != "" && e.isOwed(g) && !e.mayBeNeededSince(g, g.FirstFailedAt) {
			return fmt.Sprintf("the revocation of %s is not repeated after the failure %q", describeGrant(g), g.LastFailure)
		}
	}
	return ""
}
