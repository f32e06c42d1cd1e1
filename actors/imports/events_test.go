package imports

import (
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestAnImportOfAnotherGrantHasAnEvent(t *testing.T) {
	tokens := func(access, refresh string) model.OAuthGrant {
		return model.OAuthGrant{AccessToken: model.NewSecret(access), RefreshToken: model.NewSecret(refresh)}
	}
	unverified := []model.EventType{model.EventUnverified}
	for name, c := range map[string]struct {
		had, brought                          model.OAuthGrant
		neverExpires, isObserved, needsReauth bool
		want                                  []model.EventType
	}{
		"another refresh token":       {had: tokens("a1", "r1"), brought: tokens("a2", "r2"), want: unverified},
		"only another refresh token":  {had: tokens("a1", "r1"), brought: tokens("", "r2"), want: unverified},
		"the first refresh token":     {had: tokens("a1", ""), brought: tokens("a2", "r2"), want: unverified},
		"another permanent token":     {had: tokens("a1", ""), brought: tokens("a2", ""), neverExpires: true, want: unverified},
		"the same tokens":             {had: tokens("a1", "r1"), brought: tokens("a1", "r1")},
		"the same refresh token":      {had: tokens("a1", "r1"), brought: tokens("a2", "r1")},
		"the refresh token stays":     {had: tokens("a1", "r1"), brought: tokens("a2", "")},
		"the next access token":       {had: tokens("a1", ""), brought: tokens("a2", "")},
		"another system has rotated":  {had: tokens("a1", "r1"), brought: tokens("a2", "r2"), isObserved: true},
		"the account is active again": {had: tokens("a1", "r1"), brought: tokens("a2", "r2"), needsReauth: true, want: []model.EventType{model.EventReactivated}},
	} {
		t.Run(name, func(t *testing.T) {
			s := sources{model.SourceIDToken}
			first := s.grant("ada")
			first.AccessToken, first.RefreshToken = c.had.AccessToken, c.had.RefreshToken
			rec := s.connect(t, s.entry(), first)
			rec.Handover.Observed = c.isObserved
			if c.needsReauth {
				rec.State = model.StateNeedsReauth
			}
			what := model.Import{Ref: rec.Ref, Integration: rec.Integration, Credential: c.brought}
			if !c.neverExpires {
				what.ExpiresAt = time.Now().Add(time.Hour)
			}
			im := importInto(rec, s.entry(), what)
			if _, err := im.Apply(); err != nil {
				t.Fatal(err)
			}
			var got []model.EventType
			for _, e := range im.Events {
				got = append(got, e.Type)
				if (e.Reason == model.ReasonIdentityUnknown) != (e.Type == model.EventUnverified) {
					t.Errorf("the event %s has the reason %q", e.Type, e.Reason)
				}
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("the events are %v, want %v", got, c.want)
			}
		})
	}
}
