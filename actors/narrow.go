package actors

import (
	"context"
	"errors"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/actors/narrow"
	"github.com/grantd/grantd/actors/refreshqueue"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Package narrow keeps narrow tokens. This file connects it to the accounts, and to callers, who wait among the
// account's other callers in waiters.go.

// NarrowToken implements [model.NarrowTokens]. A fresh token does not go through the mailbox.
func (s *System) NarrowToken(ctx context.Context, ref model.Ref, r model.NarrowRequest) (model.Token, error) {
	if err := r.Validate(); err != nil {
		return model.Token{}, err
	}
	now := time.Now()
	if err := s.mayServe(ctx, ref, now); err != nil {
		return model.Token{}, err
	}
	if t := s.peekNarrow(ref, r.Narrowing, now); t.Serves(r.MinTTL, r.Stale, now) {
		if need := t.TakeRenewal(r.Narrowing, now); need != nil {
			s.renewNarrow(ref, need)
		}
		return t.Settled(ctx, r)
	}
	got := s.awaitNarrow(ctx, ref, r)
	switch {
	case got.err != nil:
		s.countRefused(ref, got.err)
		return model.Token{}, got.err
	case s.isClosing(ref.Tenant):
		return model.Token{}, model.ErrClosing
	}
	return got.narrow.Settled(ctx, r)
}

// awaitNarrow asks the account's actor. A caller that gets no room waits here, so that the account's other tokens
// need not.
func (s *System) awaitNarrow(ctx context.Context, ref model.Ref, r model.NarrowRequest) result {
	ctx, _ = refreshqueue.WithDeadline(ctx)
	waiting, cancel := refreshqueue.UntilDeadline(ctx)
	defer cancel()
	for {
		got := s.askForRefresh(ctx, ref, refuseCaller, func(a *account, w waiter) { a.askNarrow(w, r) })
		if full, ok := errors.AsType[*narrow.NoRoom](got.err); !ok || !full.Wait(waiting) {
			return got
		}
	}
}

// peekNarrow returns the token that the account's actor has published for its present record, or nil.
func (s *System) peekNarrow(ref model.Ref, asked model.Narrowing, now time.Time) *narrow.Token {
	published := s.views.narrow(ref, now)
	if published == nil {
		return nil
	}
	rec := s.of(ref).peek(ref)
	if rec == nil || s.isUserClosing(rec.Tenant, rec.User) {
		return nil
	}
	return published.Token(asked, rec, s.integration(rec.Integration))
}

// renewNarrow has a token replaced for which nobody waits, unless the node is busy.
func (s *System) renewNarrow(ref model.Ref, need *narrow.Need) {
	if s.load.Refuses(s.policy.MaxDelay/2, time.Now()) != nil {
		return
	}
	s.of(ref).signal(ref, func(a *account) {
		ctx, deadline := refreshqueue.WithDeadline(s.ctx)
		w := waiter{reply: make(chan result, 1), narrow: need, span: trace.SpanFromContext(ctx), until: deadline}
		if !a.answer(w) {
			a.wait(w)
		}
	}, nil)
}

// askNarrow answers a caller, or has it wait.
func (a *account) askNarrow(w waiter, r model.NarrowRequest) {
	var err error
	w.minTTL = r.MinTTL
	w.narrow, err = a.narrow.Admit(r)
	switch {
	case err != nil:
		w.fail(err)
		if a.rec.State == model.StateNeedsReauth {
			a.hurryRetry()
		}
	case !a.answer(w):
		a.wait(w)
	}
}

// answerNarrow is [account.answer] for a waiter that wants a narrow token.
func (a *account) answerNarrow(w waiter) bool {
	token, err := a.narrow.Find(w.narrow, w.minTTL)
	switch {
	case a.sys.isUserClosing(a.ref.Tenant, a.rec.User):
		w.fail(errUserClosing)
	case err != nil:
		w.fail(err)
	case token != nil:
		w.reply <- result{narrow: token}
	default:
		return false
	}
	return true
}

// narrowAccount implements [narrow.Account].
type narrowAccount struct{ actor *account }

func (n narrowAccount) Record() *model.Account { return n.actor.rec }

func (n narrowAccount) Integration() *integration.Integration { return n.actor.integration() }

func (n narrowAccount) CheckUsable() error {
	a := n.actor
	if err := a.inactive(); err != nil {
		return err
	}
	if a.integration() == deleted {
		return a.sys.admission.Missing(a.rec.Integration)
	}
	return nil
}
