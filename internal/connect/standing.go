package connect

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// People repeat requests, reload, go back and open second tabs. So a request first changes the link, if it can, and
// then gets the page for the state that the link and its account are in. This file decides that page, without I/O.

// Outcomes that only a later look at a link has.
const (
	OutcomeDisconnected Outcome = "account_disconnected" // the link's account was disconnected, deleted or has lost its grant
	OutcomeWrongUser    Outcome = "wrong_user"           // the application has said that somebody else is signed in
	OutcomeNotConfirmed Outcome = "not_confirmed"        // the application has not confirmed the link in time
)

// secondTapWindow is how long after a success another answer to its flow counts as the same consent. A provider issues a
// code for each tap on its button.
const secondTapWindow = 3 * time.Second

// caller is what a request says about its browser.
type caller struct {
	browser string // the mark in its cookie; empty: it has none
	secret  string // of the flow that the request names; empty: it names none
	// linkSecret is the link itself, if the request brings entered values.
	linkSecret string
	// answer is the fingerprint of the provider's answer or of the entered values that the request brings; nil: it
	// brings none.
	answer []byte
	// finished is how the request's own attempt has just finished, which the record may lack; zero: it has made none.
	finished ending
}

// snapshot is all that a customer's page depends on.
type snapshot struct {
	caller
	name    string
	link    *record
	now     time.Time
	isEnded bool // see [ErrEnded]
	// account is the link's account; nil: it does not exist, or isUnread is set.
	account  *model.AccountView
	isUnread bool
}

// standing is what a browser may learn about a link, and what it may do next.
type standing struct {
	ending
	attempt
	// isOwn is set if the page is about an attempt of this browser. Other browsers get nothing but the outcome.
	isOwn bool
	// confirmation is the secret in the code for the application; empty: the browser gets none.
	confirmation string
	// isUnconfirmed is set with [OutcomeDone] until the application has confirmed the link.
	isUnconfirmed bool
	mayTryAgain   bool
	// isIgnored is set if the link was used before this attempt, which has therefore changed nothing.
	isIgnored bool
	// keepsAccount is set if the attempt has failed beside an active account.
	keepsAccount bool
}

// attempt is a flow or a form of a browser.
type attempt struct {
	flow   *flow  // nil: the person has entered values
	secret string // of the flow's state
}

// decide chooses the page.
func (s *snapshot) decide() standing {
	named, isNamed := s.namedAttempt()
	if s.link.UsedAt.IsZero() {
		return s.decideUnused(named, isNamed)
	}
	winner, hasWon := s.winningAttempt()
	if !hasWon {
		return standing{outcome: OutcomeUsed, attempt: named, isOwn: isNamed}
	}
	if s.isExchanging(named.flow) {
		return standing{outcome: OutcomePending, attempt: named, isOwn: true}
	}
	out := s.decideUsed(winner)
	asksForRest := isNamed && named.flow.Completes && named.flow.Step == stepFailed && named.flow.Ended != outcomeNextRound
	if asksForRest && named.flow.Ended == OutcomeOtherIdentity && out.outcome == OutcomeDone && out.mayTryAgain {
		out.ending, out.keepsAccount = named.flow.failure(), true // The person must learn with whom to sign in.
		return out
	}
	isSecondTap := isNamed && named.flow == winner.flow && out.outcome == OutcomeDone && s.now.Sub(s.link.UsedAt) < secondTapWindow
	out.isIgnored = asksForRest || s.bringsNewAnswer(named.flow) && !isSecondTap
	return out
}

// decideUnused chooses the page of a link that has neither connected an account nor holds a grant.
func (s *snapshot) decideUnused(named attempt, isNamed bool) standing {
	out := standing{attempt: named, isOwn: true}
	f := named.flow
	switch {
	case s.finished.outcome != "":
		out.ending = s.finished
	case !isNamed && s.isEnded:
		return standing{outcome: OutcomeEnded}
	case !isNamed:
		return standing{outcome: OutcomeBrowser}
	case s.isExchanging(f):
		out.outcome = OutcomePending
	case f.Ended == "" || f.Ended == outcomeNextRound || s.bringsNewAnswer(f):
		out.outcome = OutcomeRepeated
	default:
		out.ending = f.failure()
	}
	if !out.outcome.IsFailure() || out.outcome == OutcomeTryAgain {
		return out
	}
	isOpen := s.now.Before(s.link.againUntil())
	if f == nil {
		isOpen = s.now.Before(s.link.ExpiresAt) && !s.link.isExhausted()
	}
	isInvalid := s.isEnded || out.outcome == OutcomeEnded || out.outcome == OutcomeChanged || s.link.isRefusedBy(s.account)
	out.mayTryAgain = isOpen && !isInvalid
	out.keepsAccount = s.accountStays(out.outcome) && !out.hasInvalidated
	return out
}

// decideUsed chooses the page for the browser whose attempt has used the link.
func (s *snapshot) decideUsed(winner attempt) standing {
	r, h := s.link, s.link.Held
	out := standing{attempt: winner, isOwn: true}
	switch {
	case h == nil || h.Step == stepDone:
		out.ending = s.endingOfAccount()
		lacksScopes := out.outcome == OutcomeDone && len(out.missing) > 0
		out.mayTryAgain = lacksScopes && !s.isEnded && winner.flow != nil && r.mayStartAgain(winner.flow, s.now)
	case h.Step == stepTaken && r.ConfirmURL == "":
		out.outcome = OutcomePending
	case h.Step == stepFailed || h.waits() && (s.isEnded || !s.now.Before(h.Until)):
		out.ending = s.endingOfDropped()
		out.keepsAccount = s.accountStays(out.outcome) && out.outcome != OutcomeWrongUser
	case h.Step == stepChoosing:
		out.outcome, out.mayTryAgain = OutcomeChoose, s.now.Before(r.againUntil())
	default:
		out.outcome, out.isUnconfirmed = OutcomeDone, true
	}
	if out.outcome == OutcomeDone && r.ConfirmURL != "" {
		out.confirmation = s.confirmationOf(winner)
	}
	return out
}

// endingOfAccount says what has become of the account that the link has connected.
func (s *snapshot) endingOfAccount() ending {
	r, a := s.link, s.account
	switch {
	case s.finished.outcome == OutcomeDone && r.Held == nil:
		return s.finished
	case s.isUnread:
		return ending{outcome: OutcomeTryAgain}
	case a == nil || a.State != model.StateActive:
		return ending{outcome: OutcomeDisconnected, duplicate: r.Duplicate}
	case r.isRefusedBy(a) || r.wasTakenOver(a):
		return ending{outcome: OutcomeUsed}
	}
	return ending{outcome: OutcomeDone, duplicate: r.Duplicate, missing: WithheldScopes(a)}
}

// endingOfDropped says why no account gets the held grant. The sweep may have yet to record that.
func (s *snapshot) endingOfDropped() ending {
	switch h := s.link.Held; {
	case h.Step != stepFailed && s.isEnded:
		return ending{outcome: OutcomeEnded}
	case h.Step == stepChoosing || h.Reason == reasonNotChosen:
		return ending{outcome: OutcomeLate}
	case h.Step == stepStarted:
		return ending{outcome: OutcomeNotConfirmed}
	case h.Reason == model.ReasonGrantReplaced:
		return ending{outcome: OutcomeNotStored, reason: h.Reason}
	default:
		return ending{outcome: Outcome(h.Reason), duplicate: s.link.Duplicate, signedInAs: h.SignedInAs}
	}
}

// wasTakenOver reports whether another person has connected the account since the link did.
func (r *record) wasTakenOver(a *model.AccountView) bool {
	log := a.ConnectionLog()
	if r.StoredAt.IsZero() || !log.ConnectedAt().After(r.StoredAt) {
		return false
	}
	return slices.ContainsFunc(log.Entries, func(e model.ConnectionEntry) bool {
		return e.Kind == model.ConnectionHolderChanged && e.At.After(r.StoredAt)
	})
}

// accountStays reports whether the person is known to keep an active account after a failure. That is not known for a
// cancelled link, because a disconnect or a revocation may have yet to reach the account, or another person has taken it over.
func (s *snapshot) accountStays(failure Outcome) bool {
	isCancelled := s.isEnded || failure == OutcomeEnded
	isActive := s.account != nil && s.account.State == model.StateActive
	return isActive && !isCancelled && !s.link.isRefusedBy(s.account)
}

// namedAttempt returns the flow that the request names, if it belongs to the request's browser.
func (s *snapshot) namedAttempt() (attempt, bool) {
	f := s.link.find(s.secret)
	if f == nil || !f.belongsTo(s.browser) {
		return attempt{}, false
	}
	return attempt{flow: f, secret: s.secret}, true
}

// winningAttempt returns the newest attempt of this browser that has connected the account, or has brought the held grant.
func (s *snapshot) winningAttempt() (attempt, bool) {
	r := s.link
	if !isSecret(s.browser) {
		return attempt{}, false
	}
	hasWon := func(a attempt) bool {
		if r.Held != nil {
			return matches(r.Held.Code, "code", s.confirmationOf(a))
		}
		if a.flow == nil {
			return matches(r.Entered, "browser", s.browser)
		}
		return a.flow.Step == stepDone
	}
	own := append(s.ownFlows(), attempt{})
	if i := slices.IndexFunc(own, hasWon); i >= 0 {
		return own[i], true
	}
	return attempt{}, false
}

// ownFlows returns the flows of this browser whose states are known, the newest first.
func (s *snapshot) ownFlows() (all []attempt) {
	for i := range slices.Backward(s.link.Flows) {
		f := &s.link.Flows[i]
		for _, secret := range []string{s.secret, stateOf(s.browser, f.Seed)} {
			if f.belongsTo(s.browser) && matches(f.State, "state", secret) {
				all = append(all, attempt{flow: f, secret: secret})
				break
			}
		}
	}
	return all
}

func (s *snapshot) confirmationOf(a attempt) string {
	if a.flow == nil {
		return confirmationOf(s.name, s.browser)
	}
	return confirmationOf(a.secret, s.browser)
}

// isExchanging reports whether the result of a flow depends on a code that another request is exchanging.
func (s *snapshot) isExchanging(f *flow) bool {
	if f == nil || s.finished.outcome != "" {
		return false
	}
	mayFollow := f.Step == stepStarted && (s.link.UsedAt.IsZero() || f.Completes)
	return f.isExchanging(s.now) || mayFollow && s.link.isExchanging(s.now)
}

// bringsNewAnswer reports whether the link has not used what the request brings. f is the flow that it names, if any.
func (s *snapshot) bringsNewAnswer(f *flow) bool {
	used := s.link.EnteredValues
	if f != nil {
		used = f.Answer
	}
	isUnanswered := f != nil && f.Step == stepStarted
	return s.answer != nil && (isUnanswered || used != nil && !slices.Equal(used, s.answer))
}
