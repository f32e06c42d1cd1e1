package actors

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Another system refreshes the grants of observed accounts. grantd takes an account over from it, and
// hands it back. Two systems that refresh one grant would end it: a refresh token works only once.

// checkPaused says why grantd must not ask the provider about the account now; nil: it may. Callers get
// the access token in hand all the same.
func (a *account) checkPaused() error {
	switch {
	case a.shard.sys.quiet():
		return model.ErrQuiet
	case a.rec.Observed || len(a.handBacks) > 0:
		return a.observed()
	}
	return a.shard.sys.integration(a.rec.Integration).Pause.Err()
}

// observed is the answer to callers who need a new token of an observed account.
func (a *account) observed() error {
	reason := "another system refreshes the account, and has brought no newer token"
	if !a.rec.AdoptedAt.IsZero() {
		reason = "the account is being adopted, and nothing refreshes it until that ends: run grantd accounts adopt again"
	} else if a.rec.Handover.Undelivered() {
		reason = "the account is being handed back, and nothing refreshes it until that ends: run grantd accounts hand-back again"
	}
	return &model.Unavailable{Err: model.ErrObserved, Reason: reason}
}

// Adopt takes an observed account over; see [model.AccountOperations].
func (s *System) Adopt(ctx context.Context, ref model.Ref, refresh bool) (model.Account, error) {
	sh := s.of(ref)
	if err := sh.ensureOwned(ctx, time.Now()); err != nil {
		return model.Account{}, err
	}
	r := s.ask(ctx, sh, func(req request) message { return adopt{req, refresh} }, ref)
	return r.record(), r.err
}

// adopt tells the other system to stop or, with refresh, has this one begin.
type adopt struct {
	request
	refresh bool
}

func (m adopt) apply(a *account) {
	err := a.retryConflicts(func() error {
		switch {
		case !a.exists:
			return model.ErrNotFound
		case a.rec.State == model.StateDisconnected:
			return model.ErrDisconnected
		case !a.rec.Observed, !m.refresh && !a.rec.AdoptedAt.IsZero():
			return nil // done before
		case a.rec.Handover.State == model.HandoverWriting:
			return &model.Unavailable{Err: model.ErrExists, Reason: "a hand-back may be writing its tokens to the other system; finish that first"}
		}
		return a.adopt(m.refresh)
	})
	m.reply <- result{account: a.rec, err: err}
}

func (a *account) adopt(refresh bool) error {
	after, now := a.rec.Clone(), time.Now().UTC()
	after.UpdatedAt = now
	var lines []model.Line
	var events []model.Event
	if after.AdoptedAt.IsZero() {
		after.AdoptedAt = now
		lines = a.lines(model.WhatAdopting, "", "the system that refreshes the account was told to stop")
		events = a.events(model.EventAdopted, &after)
	}
	if refresh {
		after.Observed, after.AdoptedAt, after.HandedBackAt = false, time.Time{}, time.Time{}
		if at := a.nextRefresh(&after, now); !at.IsZero() {
			after.NextRefreshAt = a.shard.sys.firstRefreshes.place(&after, a.shard.id, at, now)
		}
		lines = append(lines, a.lines(model.WhatAdopted, "", "grantd refreshes the account from now on")...)
	}
	return a.commit(after, lines, events)
}

// HandBack leaves the refreshes of an account to another system; see [model.AccountOperations].
func (s *System) HandBack(ctx context.Context, ref model.Ref) (model.Account, error) {
	sh := s.of(ref)
	if err := sh.ensureOwned(ctx, time.Now()); err != nil {
		return model.Account{}, err
	}
	r := s.ask(ctx, sh, func(req request) message { return handBack{request: req} }, ref)
	return r.record(), r.err
}

// handBack makes the account observed when no refresh of it is under way.
type handBack struct {
	request
	// recorded means that the caller will also record the delivery of the tokens.
	recorded bool
}

// apply only notes the request: from now on, no refresh begins, and [account.handBackNow] answers.
func (m handBack) apply(a *account) { a.handBacks = append(a.handBacks, m) }

// handBackNow makes the account observed if that was asked for, unless a refresh is under way.
func (a *account) handBackNow() {
	if len(a.handBacks) == 0 || a.job != nil || a.expectsFate() {
		return
	}
	asked := a.handBacks
	recorded := !slices.ContainsFunc(asked, func(m handBack) bool { return !m.recorded })
	err := a.retryConflicts(func() error { return a.becomeObserved(recorded) })
	a.handBacks = nil
	for _, m := range asked {
		m.reply <- result{account: a.rec, err: err}
	}
	if err := a.ensure(); err != nil {
		a.failWaiters(err)
		return
	}
	a.answerWaiters(nil) // a refresh that they waited for may not have begun
}

func (a *account) becomeObserved(recorded bool) error {
	rec := a.rec
	switch {
	case !a.exists:
		return model.ErrNotFound
	case rec.State == model.StateDisconnected:
		return model.ErrDisconnected
	case !rec.Kind.Refreshes():
		return &model.Unavailable{Err: model.ErrInvalid, Reason: fmt.Sprintf("an account of type %s is never refreshed", rec.Kind)}
	case rec.Observed && rec.AdoptedAt.IsZero() && rec.Handover.State != model.HandoverAdopting:
		return nil // done before
	case a.tokenInDoubt() && !rec.Claim.FromBackup():
		wait := max(time.Until(a.claimRetry(a.shard.sys.integration(rec.Integration))), time.Second)
		return &model.Unavailable{Err: model.ErrProviderUnavailable, RetryAfter: wait, Reason: "the answer of the last refresh is lost, so that the refresh token may be spent; grantd finds that out first"}
	}
	after := rec.Clone()
	after.Observed, after.AdoptedAt, after.Claim, after.UpdatedAt = true, time.Time{}, nil, time.Now().UTC()
	if !rec.Observed { // otherwise the other system never stopped
		after.HandedBackAt = after.UpdatedAt
	}
	if recorded && !rec.Observed {
		after.Handover = model.Handover{State: model.HandoverStopped, Since: after.HandedBackAt}
	} else if rec.Handover.State == model.HandoverAdopting {
		after.Handover = model.Handover{}
	}
	return a.commit(after, a.lines(model.WhatHandedBack, "", "another system refreshes the account from now on"), a.events(model.EventHandedBack, &after))
}

// staysObserved reports whether another system refreshes the account after an import. A person who
// authorises grantd gives it a grant of its own, unless the refresh token in hand stays.
func (a *account) staysObserved(what *model.Import) bool {
	if !a.exists || a.rec.State == model.StateDisconnected {
		return what.IsObserved()
	}
	return a.rec.Observed && (!what.Reauthorise || a.keepsRefreshToken(what))
}

// keepsRefreshing reports whether an import says that another system refreshes the account, although
// grantd does.
func (a *account) keepsRefreshing(what *model.Import) bool {
	return what.IsObserved() && a.exists && !a.rec.Observed && a.rec.State != model.StateDisconnected
}
