package actors_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func (r *rig) notice(ref model.Ref, at time.Time) model.NoticeResult {
	r.t.Helper()
	got, err := r.system.NoteRevoked(r.t.Context(), ref, model.RevocationNotice{OccurredAt: at, Reason: "app_uninstalled"})
	if err != nil {
		r.t.Fatal(err)
	}
	return got
}

// reconnect brings a new grant to the account, by a link or by an import.
func (r *rig) reconnect(ref model.Ref, link bool) {
	r.t.Helper()
	in := importOf(r.newGrant().RefreshToken)
	in.Ref, in.Reauthorise = ref, link
	r.mustImport(in)
}

// TestNoticeEndsNoNewerConsent delivers a notice two hours after its event, with something in between.
func TestNoticeEndsNoNewerConsent(t *testing.T) {
	long(t)
	for name, c := range map[string]struct {
		between func(r *rig, ref model.Ref, first model.Secret)
		want    model.NoticeResult
	}{
		"only refreshes": {func(*rig, model.Ref, model.Secret) {}, model.NoticeRevoked},
		"the same import again": {func(r *rig, _ model.Ref, first model.Secret) {
			time.Sleep(time.Minute)
			r.mustImport(importOf(first))
		}, model.NoticeRevoked},
		"a consent": {func(r *rig, ref model.Ref, _ model.Secret) {
			time.Sleep(time.Minute)
			r.reconnect(ref, true)
		}, model.NoticeNewer},
		"an import of another grant": {func(r *rig, ref model.Ref, _ model.Secret) {
			time.Sleep(time.Minute)
			r.reconnect(ref, false)
		}, model.NoticeNewer},
		"a consent at the same moment": {func(r *rig, ref model.Ref, _ model.Secret) { r.reconnect(ref, true) }, model.NoticeAgeUnknown},
		"more lines than the history keeps": {func(r *rig, ref model.Ref, _ model.Secret) {
			for i := range 256 {
				if err := r.system.NoteHandout(r.t.Context(), ref, model.Handout{Agent: "a", Key: fmt.Sprint(i)}); err != nil {
					r.t.Fatal(err)
				}
			}
		}, model.NoticeRevoked},
		"a disconnect": {func(r *rig, ref model.Ref, _ model.Secret) {
			if _, err := r.system.Disconnect(r.t.Context(), ref, model.RevokeNever); err != nil {
				r.t.Fatal(err)
			}
		}, model.NoticeInactive},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				ref, tok := r.account("crm")
				time.Sleep(time.Minute)
				occurred := time.Now()
				c.between(r, ref, tok.RefreshToken)
				time.Sleep(2 * time.Hour)
				before := r.get(ref)
				got := r.notice(ref, occurred)
				if changed := r.get(ref).HistoryNext != before.HistoryNext; got != c.want || changed != (got == model.NoticeRevoked) {
					t.Errorf("the result is %s, want %s; the account was changed: %v", got, c.want, changed)
				}
			})
		})
	}
}

func TestNoticeIsToldOnceAndStopsAllRequests(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, tok := r.account("crm")
		time.Sleep(time.Minute)
		var reported []model.Event
		r.faults.set(func(f *faults) {
			f.commit = func(c model.Change, do func() (uint64, error)) (uint64, error) {
				reported = append(reported, c.Events...)
				return do()
			}
		})
		occurred := time.Now()
		if first, second := r.notice(ref, occurred), r.notice(ref, occurred); first != model.NoticeRevoked || second != model.NoticeInactive {
			t.Errorf("the results are %s and %s", first, second)
		}
		h, err := r.system.History(t.Context(), ref, 0, 1)
		if l := h.Lines[0]; err != nil || l.What != model.WhatNeedsReauth || l.Reason != model.ReasonRevokedAtProvider || !strings.Contains(l.Detail, "2000-01-01T00:01:00.000Z (app_uninstalled)") {
			t.Errorf("the history says %+v, %v", l, err)
		}
		r.mustImport(importOf(tok.RefreshToken)) // a migration that runs again
		time.Sleep(upTo(25 * time.Hour))         // longer than any pause
		if _, err := r.system.Token(t.Context(), ref, 0); !errors.Is(err, model.ErrNeedsReauth) || r.provider.Report().Refreshes != 0 {
			t.Errorf("a caller gets %v, after %d refreshes", err, r.provider.Report().Refreshes)
		}
		if len(reported) != 1 || reported[0].Type != model.EventAuthError || reported[0].Reason != model.ReasonRevokedAtProvider || reported[0].ProviderMessage != "app_uninstalled" {
			t.Errorf("the events are %+v", reported)
		}
		if _, err := r.system.NoteRevoked(t.Context(), model.Ref{Tenant: "acme", ID: "none"}, model.RevocationNotice{OccurredAt: occurred}); !errors.Is(err, model.ErrNotFound) {
			t.Errorf("a notice for no account: %v", err)
		}
	})
}

// TestRepeatedNoticeFromAFastClockSparesTheNextConsent: by its time alone, the event follows that consent.
func TestRepeatedNoticeFromAFastClockSparesTheNextConsent(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.account("crm")
		time.Sleep(time.Minute)
		occurred := time.Now().Add(2 * time.Minute)
		first := r.notice(ref, occurred)
		time.Sleep(20 * time.Second)
		r.reconnect(ref, true)
		time.Sleep(10 * time.Minute)
		repeated, next := r.notice(ref, occurred), r.notice(ref, time.Now())
		if first != model.NoticeRevoked || repeated != model.NoticeNewer || next != model.NoticeRevoked {
			t.Errorf("the notice: %s; its repeat: %s; another notice: %s", first, repeated, next)
		}
	})
}

func TestRefreshInFlightDoesNotUndoANotice(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.account("crm")
		time.Sleep(time.Minute)
		begun, release := r.holdCalls()
		refreshed := r.async(ref, nil)
		<-begun
		if got := r.notice(ref, time.Now()); got != model.NoticeRevoked {
			t.Errorf("the result is %s", got)
		}
		if err := <-refreshed; !errors.Is(err, model.ErrNeedsReauth) {
			t.Errorf("the waiting caller gets %v", err)
		}
		r.freeCalls()
		release <- nil
		time.Sleep(upTo(24 * time.Hour))
		if a := r.get(ref); a.Reason != model.ReasonRevokedAtProvider || a.Credential.Generation != 1 || r.provider.Report().Refreshes != 1 {
			t.Errorf("the account is %s (%s) at generation %d", a.State, a.Reason, a.Credential.Generation)
		}
		r.reconnect(ref, true)
		r.token(ref)
	})
}

func TestNoticeEndsObservedAccountsAndKeys(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		tok := r.newGrant()
		observed := model.Import{
			Ref: model.Ref{Tenant: "acme", ID: "observed"}, Integration: "demo", Observed: true, ExpiresAt: time.Now().Add(time.Hour),
			Credential: model.OAuthGrant{AccessToken: tok.AccessToken, RefreshToken: tok.RefreshToken},
		}
		key := model.Import{Ref: model.Ref{Tenant: "acme", ID: "key"}, Integration: "demo", Credential: model.APIKey{Key: model.NewSecret("key")}}
		for _, in := range []model.Import{observed, key} {
			r.mustImport(in)
			time.Sleep(time.Minute)
			got := r.notice(in.Ref, time.Now())
			again, err := r.system.ImportNewer(t.Context(), in, false) // the next run of a bulk import
			if got != model.NoticeRevoked || err != nil || again.Kept != model.KeptDead || again.Account.Handover.Observed != in.Observed {
				t.Errorf("%s: the result is %s, and the import's %+v, %v", in.Ref, got, again, err)
			}
		}
	})
}

func TestAnImportOfTheSameKeyIsNoNewConnection(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		key := keyOf("ada")
		r.mustImport(key)
		time.Sleep(time.Minute)
		occurred := time.Now()
		for _, state := range []string{"active", "revoked"} {
			time.Sleep(time.Minute)
			r.mustImport(key)
			if got := r.notice(key.Ref, occurred); got != model.NoticeRevoked {
				t.Errorf("after an import into the %s account, the result is %s", state, got)
			}
		}
		key.Credential = model.APIKey{Key: model.NewSecret("another")}
		r.mustImport(key)
		if got := r.notice(key.Ref, occurred); got != model.NoticeNewer {
			t.Errorf("after an import of another key, the result is %s", got)
		}
	})
}

func TestTheReasonOfANoticeLosesItsMarkup(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		ref, _ := r.account("crm")
		time.Sleep(time.Minute)
		var reported []model.Event
		r.faults.set(func(f *faults) {
			f.commit = func(c model.Change, do func() (uint64, error)) (uint64, error) {
				reported = append(reported, c.Events...)
				return do()
			}
		})
		_, err := r.system.NoteRevoked(t.Context(), ref, model.RevocationNotice{OccurredAt: time.Now(), Reason: "<b>app</b> removed <i"})
		if err != nil || len(reported) != 1 || reported[0].ProviderMessage != "app removed i" {
			t.Errorf("the events are %+v, %v", reported, err)
		}
	})
}

// An account is connected at its confirmation, so an uninstall can come between that and the consent.
func TestANoticeFromBeforeAConfirmationIsChecked(t *testing.T) {
	for name, c := range map[string]struct {
		before                 time.Duration
		isRemoved, isRefreshed bool
		want                   model.NoticeResult
		state                  model.State
		requests               int64
	}{
		"the uninstall followed the consent": {before: time.Minute, isRemoved: true, want: model.NoticeNewer, state: model.StateNeedsReauth, requests: 1},
		"it came just before the claim":      {before: time.Second, isRemoved: true, want: model.NoticeAgeUnknown, state: model.StateNeedsReauth, requests: 1},
		"the consent followed the uninstall": {before: time.Minute, want: model.NoticeNewer, state: model.StateActive, requests: 1},
		"a refresh has worked since":         {before: time.Minute, isRefreshed: true, want: model.NoticeNewer, state: model.StateActive},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				a := installApp(r, true)
				time.Sleep(2 * time.Minute)
				occurred, tok := time.Now().Add(-c.before), r.newGrant()
				r.mustImport(model.Import{
					Ref: a.ref, Integration: "demo", Reauthorise: true, ExpiresAt: time.Now().Add(time.Hour),
					Credential: model.OAuthGrant{AccessToken: tok.AccessToken, RefreshToken: tok.RefreshToken},
				})
				if c.isRefreshed {
					if _, err := r.system.Refresh(t.Context(), a.ref, nil); err != nil {
						t.Fatal(err)
					}
				}
				a.isRemoved.Store(c.isRemoved)
				a.requests.Store(0)
				got := r.notice(a.ref, occurred)
				time.Sleep(10 * time.Second)
				if state := r.get(a.ref).State; got != c.want || state != c.state || a.requests.Load() != c.requests {
					t.Errorf("the result is %s, and the account is %s after %d requests", got, state, a.requests.Load())
				}
			})
		})
	}
}
