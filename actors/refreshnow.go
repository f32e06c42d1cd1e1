package actors

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A caller asks for a refresh, for example because the provider's API has refused the token. The
// caller waits in waiters.go.

// Refresh returns an account whose generation is newer than stale; nil: than
// the one at hand. Callers with the same stale generation share one refresh. A call with a stale
// generation reports a refusal, which the actor may decline to follow up; see report.go.
func (s *System) Refresh(ctx context.Context, ref model.Ref, stale *uint64) (model.Account, error) {
	sh := s.of(ref)
	if err := sh.ensureOwned(ctx, time.Now()); err != nil {
		return model.Account{}, err
	}
	if s.isClosing(ref.Tenant) {
		return model.Account{}, model.ErrClosing
	}
	if rec := sh.peek(ref, time.Now()); rec != nil && (stale == nil || *stale == rec.Generation) {
		if a, ok := s.exchangeNonExpiring(ctx, *rec); ok {
			return a, nil
		}
	}
	r := s.askForRefresh(ctx, sh, func(req request) message { return refreshNow{req, stale} }, ref)
	s.countRefused(sh, ref, r.err)
	return r.record(), r.err
}

// refreshNow asks for a newer generation than stale; nil: than the present one.
type refreshNow struct {
	request
	stale *uint64
}

func (m refreshNow) apply(a *account) {
	if m.stale != nil && a.exists && *m.stale > a.rec.Generation && a.rec.Restored.Untried() {
		m.stale = &a.rec.Generation // of after the backup: the caller wants what comes next
	}
	if m.stale != nil && a.exists && *m.stale > a.rec.Generation {
		if err := a.confirm(); err != nil {
			m.reply <- result{err: err}
			return
		}
	}
	switch {
	case !a.exists:
		m.reply <- result{err: model.ErrNotFound}
		return
	case m.stale != nil && *m.stale > a.rec.Generation:
		m.reply <- result{err: &model.Unavailable{Err: model.ErrInvalid, Reason: "stale_generation is newer than the account's generation"}}
		return
	case m.stale != nil && *m.stale < a.rec.Generation && a.rec.State == model.StateActive:
		m.reply <- result{account: a.rec}
		return
	}
	if m.stale != nil {
		if err := a.admitReport(); err != nil {
			m.reply <- result{err: err}
			return
		}
	}
	a.wait(waiter{reply: m.reply, span: m.span, wantsAccount: true, refused: m.stale != nil})
}

// confirm reads the record anew after it is certain that this node still owns the shard. A
// caller that knows a newer generation may be right: after a pause, a node does not know at
// once that it was replaced.
func (a *account) confirm() error {
	ctx, cancel := context.WithTimeout(a.shard.sys.ctx, a.policy().CommitTimeout)
	defer cancel()
	if err := a.shard.store.Barrier(ctx); err != nil {
		return err
	}
	return a.load()
}
