package connect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/providers/catalog/scoperules"
)

// Some OpenID Connect servers issue a refresh token only after prompt=consent. Others trust the client, and have no
// consent page at all. No metadata tell them apart, so a link first goes without the prompt, and sends the person
// back with it if the refresh token is withheld. Each round is a flow of its own.

// round is the place of a flow in that sequence. Only roundFirst leads to roundSecond, and only that to roundLast.
type round string

const (
	roundOnly   round = ""       // has the prompt if the server may need it
	roundFirst  round = "first"  // has no prompt
	roundSecond round = "second" // has the prompt
	roundLast   round = "last"   // has no prompt, and accepts a grant without a refresh token
)

// outcomeNextRound means that a flow has stored nothing, and that the person is sent to the provider again.
const outcomeNextRound Outcome = "next_round"

// maxUnanswered is the number of second rounds from which nobody has returned, after which the server is assumed
// to have no consent page.
const maxUnanswered = 2

// mayOmitConsentPrompt reports whether a request would get prompt=consent from grantd, and can try without it.
func (c *Connect) mayOmitConsentPrompt(r *record, in linkIntegration, asks *model.AuthorizationRequest) bool {
	scopes := scoperules.RequestsOf(&in.Entry).ScopesFor(scoperules.Query{Use: scoperules.ForConsent, Requested: asks.Scopes, Named: asks.NamedScopes})
	prompts := strings.Fields(asks.Params["prompt"] + " " + consentrules.OwnAuthorizationParams(&in.Entry)["prompt"])
	if !consentrules.NeedsConsentPrompt(&in.Entry, scopes) || slices.Contains(prompts, "consent") {
		return false
	}
	// A first round would invalidate tokens that it cannot replace, or would be part of an installation.
	return !in.ConsentEndsEarlierTokens() && !in.installs() && r.Install == ""
}

// openingRound returns the round with which a person starts, given what the link's second rounds have shown.
func (r *record) openingRound() round {
	unanswered := 0
	for _, f := range slices.Backward(r.Flows) {
		switch {
		case f.Round != roundSecond:
		case f.PromptRefused:
			return roundLast
		case f.Step != stepStarted: // The server needs its consent page, and has one.
			return roundOnly
		default:
			unanswered++
		}
	}
	if unanswered >= maxUnanswered {
		return roundLast
	}
	return roundFirst
}

// endRound calls store for the grant of a flow, unless a second round must bring a better one first. A grant without
// a refresh token is stored if that harms nothing, so that the account is connected even if the person never returns.
func (c *Connect) endRound(ctx context.Context, r *record, v *verdict, in *model.Import, store func() ending) ending {
	if v.flow.Round != roundFirst || !model.RefreshTokenOf(in.Credential).IsZero() {
		return store()
	}
	a, err := c.accounts.Account(ctx, r.connectedRef())
	isHeld := r.ConfirmURL != "" || r.ChooseOrganisation // A link holds only one grant.
	isUnconnected := errors.Is(err, model.ErrNotFound) || err == nil && a.State != model.StateActive
	if isHeld || !isUnconnected || r.OnDuplicate == intake.ReconnectDuplicate {
		// The access token is left to expire. Its revocation could also revoke the person's other tokens.
		return ending{outcome: outcomeNextRound, withheld: true}
	}
	end := store()
	end.withheld = end.outcome == OutcomeDone
	return end
}

// nextRound sends the person to the provider again.
func (c *Connect) nextRound(ctx context.Context, name string, r *record, v *verdict) Result {
	next := flow{Round: roundSecond, Variables: v.flow.Variables, Completes: v.flow.Completes}
	switch {
	case v.flow.Round == roundSecond:
		next.Round = roundLast
	case v.outcome == OutcomeDone:
		next.Completes, next.KeepsFirst, next.Missing = true, true, v.missing
	}
	started, err := c.begin(ctx, name, r, v.integration, v.browser, next)
	if err == nil {
		return Result{Outcome: OutcomePending, ReturnURL: started.URL}
	}
	v.cause = fmt.Errorf("the person could not be sent to the provider again for a refresh token: %w", err)
	if v.outcome != OutcomeDone {
		v.outcome = OutcomeNotStored
	}
	return c.result(ctx, name, r, v.caller())
}

// forgivesSecondRound finishes a second round that has brought an error, if the link can succeed without it. It reports
// whether it has done so.
func (v *verdict) forgivesSecondRound(r *record, f *flow) bool {
	if f.Round != roundSecond || !v.outcome.saidByProvider() {
		return false
	}
	f.PromptRefused = v.outcome == OutcomeRefused && v.reason != "temporarily_unavailable"
	switch {
	case f.KeepsFirst:
		v.ending = ending{outcome: OutcomeDone, duplicate: r.Duplicate, missing: f.Missing}
	case f.PromptRefused:
		v.ending = ending{outcome: outcomeNextRound}
	default:
		return false
	}
	f.end(v.ending)
	return true
}

// awaitsNextRound reports whether a second round is about to begin, or is under way. An application that took the
// link for finished might close the person's window.
func (f *flow) awaitsNextRound(now time.Time) bool {
	if f.Withheld {
		return now.Sub(f.TakenAt) < lease
	}
	isOpen := f.Step == stepStarted || f.Step == stepTaken
	return f.KeepsFirst && isOpen && now.Before(f.ExpiresAt)
}
