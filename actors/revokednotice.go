package actors

import (
	"context"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/refusal"
	"github.com/grantd/grantd/internal/model"
)

// An application reports that the provider has revoked a grant. Nothing is revoked there.
// [model.RevocationNotice.Judge] has the rules. The provider is asked only if they may have spared a revoked grant.

// NoteRevoked implements model.AccountOperations. The account's actor decides, so that no import can come
// between the decision and its commit.
func (s *System) NoteRevoked(ctx context.Context, ref model.Ref, n model.RevocationNotice) (model.NoticeResult, error) {
	var got model.NoticeResult
	_, err := s.update(ctx, ref, func(a *account) error {
		h, err := a.shard.store.History(a.ref, 0, protocol.HistoryPage)
		d := a.draft()
		got = n.Judge(a.rec, h.Lines, d.Now)
		revoked := got == model.NoticeRevoked
		if a.rec.HoldsRefusedCredential() && a.rec.Reason != model.ReasonOutcomeLost { // The notice can only rule out a retry.
			got = model.NoticeInactive
		}
		isSpared := got == model.NoticeNewer || got == model.NoticeAgeUnknown
		if err == nil && isSpared && hasUntestedConsent(a.rec) {
			_, err = a.checkGrant()
		}
		if err != nil || !revoked {
			return err
		}
		d.After.Claim = nil // So the answer of a refresh that is in flight changes nothing.
		d.Step(refusal.Event{Kind: refusal.Revoked})
		d.NeedsReauth(model.ReasonRevokedAtProvider, n.Detail(), n.Message())
		return a.commit(d)
	})
	if err != nil {
		return "", err
	}
	return got, nil
}

// hasUntestedConsent reports whether an account still has the tokens of a consent. It was connected when that was
// confirmed or claimed, which can be days after the consent, and so after an uninstall.
func hasUntestedConsent(a *model.Account) bool {
	return a.Kind == model.KindOAuth2 && a.Credential.Authorised && a.Credential.LastRefreshAt.IsZero()
}
