package actors

import (
	"bytes"
	"context"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// An entry only predicts that a consent invalidates earlier tokens. A token that the consent has returned again is valid.

// NoteReplaced implements [model.AccountOperations].
func (s *System) NoteReplaced(ctx context.Context, ref model.Ref, c model.LaterConsent) error {
	_, err := s.update(ctx, ref, func(a *account) error { return a.noteReplaced(c) })
	return err
}

func (a *account) noteReplaced(c model.LaterConsent) error {
	if a.rec.State != model.StateActive || len(a.handBacks) > 0 || a.sys.isClosing(a.ref.Tenant) {
		return nil
	}
	// If the tokens cannot be opened, the entry's prediction stands.
	refresh, access, _ := secrets{a.sys}.OpenBoth(a.sys.commitContext(), *a.rec)
	hasSameRefreshToken := bytes.Equal(c.RefreshHash, a.ref.HashOf(refresh))
	hasReturnedToken := hasSameRefreshToken || bytes.Equal(c.AccessHash, a.ref.HashOf(access))
	sharesRotatingToken := hasSameRefreshToken && c.IsForOtherAccount && a.integration().Entry.Rotates()
	switch {
	// A check would spend the other account's token (I3). If a refresh is under way, its answer has the only valid one.
	case sharesRotatingToken && a.job == nil:
		return a.apply((*protocol.Draft).YieldRefreshToken)
	case a.canCheckGrant():
		if err := a.apply((*protocol.Draft).SuspectReplacement); err != nil {
			return err
		}
		a.beginDueGrantCheck(time.Now())
	case !hasReturnedToken && a.rec.Credential.Generation == c.Generation:
		return a.apply(func(d *protocol.Draft) { d.EndReplaced("") })
	}
	return nil
}
