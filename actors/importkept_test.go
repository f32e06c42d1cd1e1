package actors_test

import (
	"errors"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// agreed is an account of Ada's grant as her first consent makes it.
func (r *rig) agreed() (model.Ref, model.Import) {
	r.t.Helper()
	tok, err := r.provider.NewGrant("demo-basic", "ada", nil)
	if err != nil {
		r.t.Fatal(err)
	}
	ref := model.Ref{Tenant: "acme", ID: "crm"}
	first := consent(ref, "ada")
	first.Credential, first.GrantID = model.OAuthGrant{AccessToken: tok.AccessToken, RefreshToken: tok.RefreshToken}, ada
	if _, _, err := r.system.Import(r.t.Context(), first); err != nil {
		r.t.Fatal(err)
	}
	return ref, first
}

// TestASecondConsentWithoutARefreshTokenKeepsTheFirstOnes: as at Google.
func TestASecondConsentWithoutARefreshTokenKeepsTheFirstOnes(t *testing.T) {
	long(t)
	for name, tc := range map[string]struct {
		before func(r *rig, ref model.Ref)
		change func(first, second *model.Import)
		kept   bool
	}{
		"the same person":                   {kept: true},
		"after a refresh":                   {kept: true, before: func(r *rig, ref model.Ref) { _, _ = r.system.Refresh(r.t.Context(), ref, nil) }},
		"another person or client":          {change: func(_, in *model.Import) { in.GrantID = make([]byte, 32) }},
		"nobody knows whose grant it is":    {change: func(_, in *model.Import) { in.GrantID = nil }},
		"credentials that an API key sends": {kept: true, change: func(_, in *model.Import) { in.Reauthorise = false }},
		"asked for less": {change: func(first, _ *model.Import) {
			first.RequestedScopes = []string{"read", "offline_access"}
		}},
		"asked for lasting access again": {kept: true, change: func(first, second *model.Import) {
			first.RequestedScopes, second.RequestedScopes = []string{"read", "offline_access"}, []string{"read", "offline_access"}
		}},
		"the provider has refused it": {before: func(r *rig, ref model.Ref) {
			r.endWith(ref, "invalid_grant", model.Terminal, 1)
		}},
		"disconnected": {before: func(r *rig, ref model.Ref) { r.disconnect(ref, model.RevokeNever) }},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				ref, first := r.agreed()
				second := consent(ref, "ada")
				second.GrantID = ada
				if tc.change != nil {
					tc.change(&first, &second)
					if _, _, err := r.system.Import(t.Context(), first); err != nil {
						t.Fatal(err)
					}
				}
				if tc.before != nil {
					tc.before(r, ref)
				}
				if _, _, err := r.system.Import(t.Context(), second); err != nil {
					t.Fatal(err)
				}
				if tok := r.token(ref); !tok.Secret.Equal(model.TokenOf(second.Credential).Secret) {
					t.Errorf("callers get %q", tok.Secret.Reveal())
				}
				time.Sleep(upTo(3 * time.Hour))
				a := r.get(ref)
				if alive := a.State == model.StateActive; alive != tc.kept {
					t.Errorf("later it is %s %s: %v", a.State, a.Reason, r.whats(ref))
				}
				r.kept()
			})
		})
	}
}

// endWith has the provider refuse the account's refreshes until it gives up.
func (r *rig) endWith(ref model.Ref, code string, class model.Class, refusals int) {
	r.t.Helper()
	begun, release := r.holdCalls()
	for range refusals {
		stale := r.get(ref).Credential.Generation
		r.async(ref, &stale)
		<-begun
		release <- &model.Failure{Class: class, Code: code, Sent: true}
		time.Sleep(time.Minute)
	}
	r.freeCalls()
	if a := r.get(ref); a.State != model.StateNeedsReauth {
		r.t.Fatalf("it is %s", a.State)
	}
}

// TestASecondConsentLetsTheRefreshUnderWayEnd: its answer brings the only refresh
// token that works from then on.
func TestASecondConsentLetsTheRefreshUnderWayEnd(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.agreed()
		begun, release := r.holdCalls()
		done := r.async(ref, nil)
		<-begun
		second := consent(ref, "ada")
		second.GrantID, second.Facts = ada, map[string]string{"realm": "7"}
		if a, _, err := r.system.Import(t.Context(), second); err != nil || a.Facts["realm"] != "7" {
			t.Errorf("facts %v, %v", a.Facts, err)
		}
		r.freeCalls()
		release <- nil
		if err := <-done; err != nil {
			t.Error(err)
		}
		time.Sleep(upTo(3 * time.Hour))
		if a := r.get(ref); a.State != model.StateActive {
			t.Errorf("later it is %s %s: %v", a.State, a.Reason, r.whats(ref))
		}
		r.kept()
	})
}

// TestAConsentBringsAGivenUpAccountBack, though its refresh token is in doubt and no
// other came.
func TestAConsentBringsAGivenUpAccountBack(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.agreed()
		asked, free := r.refuse(func(model.TokenRequest) *model.Failure {
			return &model.Failure{Class: model.Ambiguous, Code: "http_504", Status: 504, Sent: true}
		})
		r.giveUp(ref)
		time.Sleep(time.Minute)
		if a := r.get(ref); asked() == 0 || a.Refusal.State != model.RefusalRecovering || a.Claim == nil {
			t.Fatalf("after %d requests it is %s (%s), claim %+v", asked(), a.State, a.Reason, a.Claim)
		}
		free()
		second := consent(ref, "ada")
		second.GrantID = ada
		if a, _, err := r.system.Import(t.Context(), second); err != nil || a.State != model.StateActive {
			t.Errorf("a person has authorised, and the account is %s (%s), %v", a.State, a.Reason, err)
		}
		time.Sleep(time.Minute)
		r.wantAllWork([]model.Ref{ref})
	})
}

// TestRefreshTokenBesideATokenThatIsRefusedIsNotLost: the provider has rotated, and its
// access token is not bound to a key as it must be.
func TestRefreshTokenBesideATokenThatIsRefusedIsNotLost(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.account("crm")
		r.faults.set(func(f *faults) {
			f.refuse = &model.Failure{Class: model.Misconfigured, Code: "token_not_bound", Sent: true}
		})
		if _, err := r.system.Refresh(t.Context(), ref, nil); !errors.Is(err, model.ErrMisconfigured) {
			t.Errorf("refused: %v", err)
		}
		if a := r.get(ref); a.State != model.StateActive || a.Credential.Generation != 1 || a.Credential.RefreshGeneration != 2 || a.Claim != nil {
			t.Errorf("%s, generation %d with the refresh token of %d, claim %+v", a.State, a.Credential.Generation, a.Credential.RefreshGeneration, a.Claim)
		}
		r.faults.set(func(f *faults) { f.refuse = nil })
		r.ints.editAsOperator()
		time.Sleep(2 * time.Hour)
		if a := r.get(ref); a.State != model.StateActive || a.Credential.Generation < 2 {
			t.Errorf("%s %s, generation %d: %v", a.State, a.Reason, a.Credential.Generation, r.whats(ref))
		}
		r.kept()
	})
}
