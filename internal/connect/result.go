package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Result is what a person sees after an attempt, and whenever they come back to it.
type Result struct {
	Outcome Outcome
	// Reason is an error code of the provider or of grantd, with letters, digits and . _ -
	// only.
	Reason string
	// Cause is what else is known about a failure. It is for the log, and not for the person.
	Cause error
	// ReturnURL leads the person on, with the outcome or the code of a held grant in its query; empty: there is
	// only the page.
	ReturnURL         string
	Product, Provider string
	Branding          integration.Branding
	Logo              string  // as in [View]
	Missing           []Scope // that were requested and not granted
	KeepsFirstScopes  bool    // another consent adds no scopes, until the person removes the app at the provider
	Entered           bool    // the person has entered values, and was not at the provider
	Installed         bool    // the account is an installation of the app, and not a user
	// IsUnconfirmed is set with [OutcomeDone] if no account is connected until the person has been at ReturnURL.
	IsUnconfirmed bool
	// IsIgnored is set if the link was used before this attempt, which has therefore changed nothing.
	IsIgnored bool
	// KeepsAccount is set if the attempt has failed beside an active account.
	KeepsAccount bool
	// Again, in place of a link, lets the person start again in the same browser; empty: they
	// cannot, or need not. With Entered, it is the link itself. PlainOrigins is as in [View].
	Again        string
	PlainOrigins []string
	// Who is the account that is connected, or the one that the person should have signed in to.
	Who Who
	// SignedInAs is the person who was refused with [OutcomeOtherIdentity]. It is not masked.
	SignedInAs Who
	// HasInvalidated is set if the consent may have cost another account of the person its tokens.
	HasInvalidated bool
	// Choices are set with [OutcomeChoose], and ChoiceState is the state for [Connect.Choose].
	Choices     []Choice
	ChoiceState string
	// AllowsSeveral is set if the person may take more than one of the choices.
	AllowsSeveral bool
	// ChoseNothing is set if the person has sent the form without a choice.
	ChoseNothing bool
	// ReplacesOrganisation is set if the account has organisations, and none of them is among the choices.
	ReplacesOrganisation bool
	// Approval is set if an administrator's approval may help the person.
	Approval *Approval
	// Account is the account that this request has connected; the zero Ref: none.
	Account model.Ref
	// Browser is the mark for the cookie of a browser whose entered values have used the link; zero: there is none.
	Browser model.Secret
}

// Revisit returns the page for a link that has failed with [ErrUsed]. link is the link, its id, or the state of one of
// its flows, and browser is as for [Connect.Start]. Revisit changes nothing.
func (c *Connect) Revisit(ctx context.Context, link, browser string) (Result, error) {
	secret, name, isState := splitState(link)
	if !isState {
		secret, name = "", recordOf(link)
	}
	if named, isID := strings.CutPrefix(link, idPrefix); isID && isSecret(named) {
		name = named
	}
	r, _, err := c.load(name)
	if err != nil {
		return Result{}, err
	}
	return c.result(ctx, name, r, caller{browser: browser, secret: secret}), nil
}

// snapshot reads what a page needs besides the link.
func (c *Connect) snapshot(ctx context.Context, name string, r *record, v caller) *snapshot {
	s := &snapshot{caller: v, name: name, link: r, now: time.Now(), isEnded: errors.Is(c.checkNotEnded(r), ErrEnded)}
	if !isSecret(v.browser) || v.finished.outcome == OutcomeDone && r.Held == nil {
		return s // The page does not depend on a read of the account.
	}
	ctx, cancel := context.WithTimeout(ctx, fitTimeout)
	defer cancel()
	switch a, err := c.accounts.Account(ctx, r.connectedRef()); {
	case errors.Is(err, model.ErrNotFound):
	case err != nil || a.Replica:
		s.isUnread = true
	default:
		s.account = &a
	}
	return s
}

// result returns the page that [snapshot.decide] chooses, with its names and addresses.
func (c *Connect) result(ctx context.Context, name string, r *record, v caller) Result {
	s := c.snapshot(ctx, name, r, v).decide()
	out := Result{Outcome: s.outcome, Reason: s.reason, Cause: v.finished.cause}
	if !s.isOwn {
		return out
	}
	in, _ := c.integration(r.Integration)
	out.Product, out.Provider, out.Branding, out.Logo = in.DisplayName, in.ProviderName, in.Branding, ProviderLogo(in.Integration)
	out.Missing, out.KeepsFirstScopes = in.describeScopes(s.missing), in.Entry.KeepsFirstScopes
	out.Entered, out.Installed = s.flow == nil, in.installs()
	out.IsUnconfirmed, out.IsIgnored, out.KeepsAccount, out.HasInvalidated = s.isUnconfirmed, s.isIgnored, s.keepsAccount, s.hasInvalidated
	out.ReturnURL = s.returnURL(name, r)
	out.Who, out.SignedInAs = c.who(ctx, r, &s), c.openRefused(ctx, name, r, s.signedInAs)
	out.PlainOrigins = plainOrigins(&in.Entry, r)
	if !v.finished.storedAt.IsZero() && r.Held == nil {
		out.Account = r.connectedRef()
	}
	state := v.linkSecret
	if s.flow != nil {
		state = joinState(s.secret, name)
	}
	if s.mayTryAgain {
		out.Again = state
	}
	mayNeedApproval := slices.Contains([]Outcome{OutcomeDenied, OutcomeRefused, OutcomeExchange}, s.outcome)
	if mayNeedApproval && s.flow != nil && r.Approval != nil && r.Approval.Flow == s.flow.Number {
		out.Approval = c.approvalOf(name, r)
	}
	if s.outcome == OutcomeChoose {
		out.ChoiceState = state
		if err := c.offer(ctx, name, r, &out); err != nil {
			return Result{Outcome: OutcomeTryAgain, Cause: fmt.Errorf("the organisations of the held grant could not be read: %w", err)}
		}
	}
	return out
}

// returnURL returns where the person goes on; empty: nowhere, or not while the attempt can still succeed.
func (s *standing) returnURL(name string, r *record) string {
	switch {
	case s.confirmation != "":
		return r.toConfirmation(name, s.confirmation)
	case s.outcome == OutcomeDone:
		return back(r.ReturnURL, r.refOr(s.duplicate), s.outcome.status(), "")
	case s.outcome.IsFailure() && s.outcome != OutcomeTryAgain:
		return back(r.ReturnURL, r.refOr(s.duplicate), s.outcome.status(), cmp.Or(s.reason, string(s.outcome)))
	}
	return ""
}
