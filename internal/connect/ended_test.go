package connect

import (
	"context"
	"errors"
	"net/url"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// IsRevoked implements Authority.
func (r *rig) IsRevoked(m access.Maker) bool { return m.Key != "" && m.Key == r.endedKey }

// Revocations implements Authority.
func (r *rig) Revocations() (jobs.Revocations, error) { return r.revocations, nil }

// Disconnect implements Accounts.
func (a *accounts) Disconnect(_ context.Context, ref model.Ref, _ model.Revoke) (model.AccountView, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	account := a.all[ref]
	account.State = model.StateDisconnected
	a.all[ref] = account
	return account, nil
}

var byBackend = access.Origin{{Key: "backend", Version: 1}}

func anyLink(*Link) bool { return true }

// revoking returns an ending that begins a revocation at a node whose clock is behind.
func revoking(tenant, integration string) func(*rig, string) error {
	return func(r *rig, _ string) error {
		r.revocations = jobs.Revocations{{tenant, integration}: time.Now().Add(-time.Minute)}
		return nil
	}
}

func endingKey(id string) func(*rig, string) error {
	return func(r *rig, _ string) error {
		r.endedKey = id
		return nil
	}
}

func disconnecting(ref model.Ref) func(*rig, string) error {
	return func(r *rig, _ string) error { return r.CancelFor(r.t.Context(), ref) }
}

var endings = map[string]struct {
	do   func(r *rig, id string) error
	ends bool
}{
	"it is cancelled":                 {func(r *rig, id string) error { return r.Cancel(r.t.Context(), id, anyLink) }, true},
	"its key ends":                    {endingKey("backend"), true},
	"its account is disconnected":     {disconnecting(crm), true},
	"everything is revoked":           {revoking("", ""), true},
	"its tenant is revoked":           {revoking("acme", ""), true},
	"its integration is revoked":      {revoking("", "demo"), true},
	"both are revoked":                {revoking("acme", "demo"), true},
	"another key ends":                {endingKey("worker"), false},
	"another account is disconnected": {disconnecting(model.Ref{Tenant: "acme", ID: "cr"}), false},
	"another tenant is revoked":       {revoking("globex", "demo"), false},
	"another integration is revoked":  {revoking("acme", "mail"), false},
}

// walk takes a link through all its steps, and calls reach at each moment on the way.
func (r *rig) walk(link string, reach func(moment string)) {
	reach("before it is opened")
	s, err := r.Start(r.t.Context(), link, "", nil)
	if errors.Is(err, ErrEnded) {
		return
	}
	answer := r.consent(s)
	reach("at the provider")
	r.protocol.during = func() { reach("during the exchange") }
	to, _ := url.Parse(r.Finish(r.t.Context(), "", answer, s.Browser.Reveal()).ReturnURL)
	if code := to.Query().Get("code"); code != "" {
		reach("before the confirmation")
		_, err = r.Confirm(r.t.Context(), Confirmation{Code: model.NewSecret(code), Tenant: "acme", Sees: func(*model.AccountView) bool { return true }})
		if err != nil && !errors.Is(err, ErrNotHeld) {
			r.t.Error(err)
		}
	}
	r.settleOverdue(r.t.Context())
}

func TestLinkEndsAtEveryMoment(t *testing.T) {
	const confirm = "https://app.example.com/confirm"
	for name, e := range endings {
		for _, c := range []struct{ moment, confirmURL string }{
			{"before it is opened", ""}, {"at the provider", ""}, {"during the exchange", ""}, {"during the exchange", confirm}, {"before the confirmation", confirm},
		} {
			bubble(t, func(t *testing.T, r *rig) {
				link := r.link(NewLink{Ref: crm, Origin: byBackend, ConfirmURL: c.confirmURL})
				r.walk(link, func(moment string) {
					if moment != c.moment {
						return
					}
					if err := e.do(r, IDOf(link)); err != nil {
						t.Error(err)
					}
					if open, err := r.Links("", 10, anyLink); err != nil || (len(open) == 0) != e.ends {
						t.Errorf("%s %v: the open links are %v, %v", name, c, open, err)
					}
				})
				stored, discarded := len(r.accounts.got), len(r.accounts.discarded)
				if (stored == 0) != e.ends || stored+discarded != r.protocol.exchanged {
					t.Errorf("%s %v: of %d grants, %d are stored and %d discarded", name, c, r.protocol.exchanged, stored, discarded)
				}
			})
		}
	}
}

func TestRevocationDuringTheImportDisconnects(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.accounts.importing = func() { r.revocations = jobs.Revocations{{}: time.Now()} }
		r.walk(r.link(NewLink{Ref: crm, Origin: byBackend}), func(string) {})
		if state := r.accounts.all[crm].State; state != model.StateDisconnected {
			t.Errorf("the account is %s", state)
		}
	})
}

func TestLinkAfterARevocationWorksWhateverTheClocks(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.revocations = jobs.Revocations{{}: time.Now().Add(time.Minute)}
		link := r.link(NewLink{Ref: crm, Origin: byBackend})
		r.walk(link, func(string) {})
		if err := r.Cancel(t.Context(), IDOf(link), anyLink); len(r.accounts.got) != 1 || !errors.Is(err, ErrUsed) {
			t.Errorf("%d accounts are stored, and cancelling gives %v", len(r.accounts.got), err)
		}
	})
}

func TestLinkOfAnEarlierReleaseEndsByALaterRevocation(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{Ref: crm})
		for after, want := range map[time.Duration]error{-time.Second: nil, time.Second: ErrEnded} {
			r.revocations = jobs.Revocations{{}: time.Now().Add(after)}
			if _, err := r.Look(t.Context(), link); !errors.Is(err, want) {
				t.Errorf("revoked after %v: %v", after, err)
			}
		}
	})
}

// A link is cancelled before its disconnect or revocation reaches the account, which is therefore still active here.
func TestACancelledLinkDoesNotSayThatTheAccountStays(t *testing.T) {
	for name, e := range endings {
		bubble(t, func(t *testing.T, r *rig) {
			r.signIn(NewLink{Ref: crm}, profileOf("ada"))
			link := r.link(NewLink{Ref: crm, Origin: byBackend})
			failed := r.comeBack(link, r.start(link), profileOf("eve"))
			if err := e.do(r, IDOf(link)); err != nil {
				t.Fatal(err)
			}
			if got := r.reload(failed); got.KeepsAccount == e.ends {
				t.Errorf("%s, after a failure: %+v", name, got.Result)
			}
		})
		for _, confirmURL := range []string{"", "https://app.example.com/confirm"} {
			bubble(t, func(t *testing.T, r *rig) {
				r.signIn(NewLink{Ref: crm}, profileOf("ada"))
				link := r.link(NewLink{Ref: crm, Origin: byBackend, ConfirmURL: confirmURL})
				end := func() {
					if err := e.do(r, IDOf(link)); err != nil {
						t.Error(err)
					}
				}
				if confirmURL == "" {
					r.protocol.during = end
				}
				v := r.comeBack(link, r.start(link), profileOf("ada"))
				if confirmURL != "" {
					end()
					v = r.reload(v)
				}
				if v.KeepsAccount || (v.Outcome == OutcomeEnded) != e.ends {
					t.Errorf("%s, with the confirm URL %q: %+v", name, confirmURL, v.Result)
				}
			})
		}
	}
}
