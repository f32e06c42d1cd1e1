package actors_test

import (
	"errors"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// jumped is the clock of a machine whose wall clock ran ahead: times up to then may not
// have come.
type jumped struct{ right time.Time }

func (j jumped) Wait(time.Time) time.Duration { return max(0, time.Until(j.right)) }

func TestAccountWithoutARefreshTokenIsNotEndedByAClockThatJumped(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.stop()
		r.clock = jumped{time.Now().Add(time.Hour)}
		r.start()
		ref := model.Ref{Tenant: "acme", ID: "crm"}
		if _, _, err := r.system.Import(t.Context(), model.Import{
			Ref: ref, Integration: "demo", Credential: model.OAuthGrant{AccessToken: model.NewSecret("token")}, ExpiresAt: time.Now().Add(20 * time.Minute),
		}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(50 * time.Minute)
		if _, err := r.system.Token(t.Context(), ref, 0); !errors.Is(err, model.ErrProviderUnavailable) {
			t.Errorf("a caller was told %v", err)
		}
		if a := r.get(ref); a.State != model.StateActive {
			t.Errorf("it is %s before the second look", a.State)
		}
		time.Sleep(11 * time.Minute)
		if a := r.get(ref); a.State != model.StateNeedsReauth || a.Reason != model.ReasonNoRefreshToken {
			t.Errorf("it is %s (%s) after the second look", a.State, a.Reason)
		}
	})
}

func TestRevocationIsNotGivenUpByAClockThatJumped(t *testing.T) {
	long(t)
	bubble(t, func(t *testing.T, r *rig) {
		r.stop()
		r.clock = jumped{time.Now().Add(26 * time.Hour)}
		r.start()
		ref, tok := r.account("crm")
		r.refuseRevocations(down)
		r.disconnect(ref, model.RevokeAuto)
		time.Sleep(25 * time.Hour)
		if len(r.pending(ref)) != 1 {
			t.Error("the revocation was given up before the second look")
		}
		r.faults.set(func(f *faults) { f.revoke = nil })
		time.Sleep(2 * time.Hour)
		if r.provider.GrantAlive(tok.Grant) {
			t.Error("the grant lives")
		}
	})
}
