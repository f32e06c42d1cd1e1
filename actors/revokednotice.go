package actors

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// An application reports that the provider has revoked a grant. The provider is not asked, and nothing is
// revoked there. [model.RevocationNotice.Judge] has the rules.

// NoteRevoked implements model.AccountOperations. The account's actor decides, so that no import can come
// between the decision and its commit.
func (s *System) NoteRevoked(ctx context.Context, ref model.Ref, n model.RevocationNotice) (model.NoticeResult, error) {
	sh := s.of(ref)
	if err := sh.ensureOwned(ctx, time.Now()); err != nil {
		return "", err
	}
	r := s.ask(ctx, sh, func(req request) message { return revokedNotice{req, n} }, ref)
	return r.notice, r.err
}

// revokedNotice brings a notice to the account.
type revokedNotice struct {
	request
	notice model.RevocationNotice
}

func (m revokedNotice) apply(a *account) {
	var got model.NoticeResult
	err := a.retryConflicts(func() (err error) {
		refused := a.rec.Refused()
		if got, err = a.applyRevocationNotice(m.notice); refused { // The notice can only rule out a retry.
			got = model.NoticeInactive
		}
		return err
	})
	if err != nil {
		m.reply <- result{err: err}
		return
	}
	m.reply <- result{notice: got}
	if got == model.NoticeRevoked {
		a.answerWaiters(nil)
	}
}

func (a *account) applyRevocationNotice(n model.RevocationNotice) (model.NoticeResult, error) {
	if !a.exists {
		return "", model.ErrNotFound
	}
	h, err := a.shard.store.History(a.ref, 0, historyPage)
	if err != nil {
		return "", err
	}
	now := time.Now().UTC()
	if got := n.Judge(a.rec, h.Lines, now); got != model.NoticeRevoked {
		return got, nil
	}
	after, wasActive := a.rec.Clone(), a.rec.State == model.StateActive
	after.State, after.Reason = model.StateNeedsReauth, model.ReasonRevokedAtProvider
	// Without its claim, the answer of a refresh that is in flight changes nothing.
	after.Claim, after.NextRefreshAt, after.UpdatedAt = nil, time.Time{}, now
	var events []model.Event
	if wasActive { // otherwise the application has had the event already
		events = a.events(model.EventAuthError, &after)
		events[0].ProviderMessage = n.Message()
	}
	if err := a.commit(after, a.lines(model.WhatNeedsReauth, after.Reason, n.Detail()), events); err != nil {
		return "", err
	}
	if wasActive {
		a.shard.sys.counters.NeedsReauth.Add(1)
	}
	return model.NoticeRevoked, nil
}
