package actors_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// unclaimedInstall holds its grant until it is gone.
type unclaimedInstall struct {
	unconfirmedGrant
	isGone atomic.Bool
}

func (u *unclaimedInstall) HasUnconfirmedGrant(ctx context.Context, q model.WaitingGrantQuery) (bool, error) {
	if u.isGone.Load() {
		return false, nil
	}
	return u.unconfirmedGrant.HasUnconfirmedGrant(ctx, q)
}

func TestARevocationWaitsQuietlyForAnInstall(t *testing.T) {
	ref := model.Ref{Tenant: "acme", ID: "crm"}
	other := model.Ref{Tenant: "globex", ID: "crm"}
	ada := consenter{"ada", "demo"}
	for name, tc := range map[string]struct {
		isClaimed bool
		leaves    model.Revoke // how the claiming account is disconnected; empty: it stays
		isRevoked bool
	}{
		"it expires":                       {isRevoked: true},
		"it is claimed":                    {isClaimed: true},
		"its account is disconnected":      {isClaimed: true, leaves: model.RevokeAuto, isRevoked: true},
		"its account takes the grant away": {isClaimed: true, leaves: model.RevokeNever},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				b := newConsentBook(r, "", "static")
				b.link(b.consent(ref, ada))
				installed := b.consent(other, ada)
				install := &unclaimedInstall{unconfirmedGrant: unconfirmedGrant{id: installed.GrantID}}
				b.organisations = install
				b.stop()
				b.start()
				r.disconnect(ref, model.RevokeAuto)
				time.Sleep(time.Minute)
				b.stop()
				b.start()
				time.Sleep(time.Minute)
				if line := r.newest(ref); line.Reason != model.ReasonGrantShared || b.revocations() > 0 {
					t.Errorf("after %d revocations, the history ends with %+v", b.revocations(), line)
				}
				if tc.isClaimed {
					b.link(installed)
				}
				install.isGone.Store(true)
				time.Sleep(30 * time.Second)
				if tc.leaves != "" {
					r.disconnect(other, tc.leaves)
				}
				time.Sleep(time.Minute)
				if line := r.newest(ref); (line.What == model.WhatRevoked) != tc.isRevoked {
					t.Errorf("the history ends with %+v", line)
				}
			})
		})
	}
}
