package connect

import (
	"testing"

	"github.com/grantd/grantd/internal/model"
)

func TestAGrantIsUnconfirmedUntilItsLinkHasEnded(t *testing.T) {
	for name, end := range map[string]func(r *rig, code string){
		"confirmed": func(r *rig, code string) { _, _ = r.confirm(code, "acme", "ann") },
		"refused":   func(r *rig, code string) { _, _ = r.confirm(code, "acme", "eve") },
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				code := r.follow(model.Ref{Tenant: "acme", ID: "books"})
				links, _ := r.holding(groupHolding)
				var link *record
				for _, link = range links {
					break
				}
				want := func(want bool, integration string, grantID []byte) {
					t.Helper()
					if got, err := r.intake.IsAwaited(t.Context(), model.WaitingGrantQuery{IDs: [][]byte{grantID}, UnidentifiedOf: integration}); got != want || err != nil {
						t.Errorf("of %s: %v, %v", integration, got, err)
					}
				}
				want(true, link.Integration, link.Held.GrantID)
				want(false, "other", []byte("another grant"))
				end(r, code)
				want(false, link.Integration, link.Held.GrantID)
			})
		})
	}
}
