package actors

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// Remove deletes a disconnected account with its history; see [model.AccountOperations]. It refuses while anything
// may still bring a token that has to be revoked. No other message comes between that decision and the write.
func (s *System) Remove(ctx context.Context, ref model.Ref) error {
	_, err := s.update(ctx, ref, func(a *account) error {
		if busy, err := a.removalBlocker(); err != nil {
			return err
		} else if busy != "" {
			return &model.Unavailable{Err: model.ErrExists, Reason: busy, RetryAfter: time.Second}
		}
		if err := a.shard.revoker.DropDeferred(s.commitContext(), ref); err != nil {
			return err
		}
		return a.apply(func(d *protocol.Draft) { d.Change = model.Change{Remove: true} })
	})
	if errors.Is(err, model.ErrNotFound) {
		return nil
	}
	return err
}

// removalBlocker says why the account cannot be removed yet; empty: it can.
func (a *account) removalBlocker() (why string, err error) {
	if a.rec.State != model.StateDisconnected {
		return "the account is not disconnected", nil
	}
	if a.job != nil {
		return "a refresh of the account is under way", nil
	}
	if a.exclusive.current != nil {
		return "a code or a token is being exchanged for the account", nil
	}
	revocations, err := a.shard.revoker.Outcomes(a.rec)
	if revocations.IsUnderWay {
		return "a grant of the account is still being revoked", nil
	}
	return "", err
}

// removed forgets the record after its removal.
func (a *account) removed() {
	a.exists, a.rec, a.rev, a.loaded = false, &model.Account{Ref: a.ref}, 0, true
	a.refusedGeneration = 0
}
