package install

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/accountless"
)

// listed returns how many installs a report would list as possibly valid.
func (n *node) listed(t *testing.T) int {
	t.Helper()
	dropped, err := n.receiver.cfg.Intake.Dropped(t.Context(), model.RevocationQuery{})
	if err != nil {
		t.Fatal(err)
	}
	counts, err := accountless.Store{KV: &n.kv}.Count(model.RevocationQuery{}, dropped)
	if err != nil {
		t.Fatal(err)
	}
	return counts[accountless.Owner{Integration: "market"}]["unclaimed"]
}

func TestAnUnrevokedInstallCountsOnceWheneverANodeIsKilled(t *testing.T) {
	for name, happens := range map[string]func(*testing.T, *node){
		"the entry forbids the revocation": func(_ *testing.T, n *node) { n.in.Entry.MarketplaceRevokesUnclaimed = false },
		"the integration is gone":          func(_ *testing.T, n *node) { n.in.ID = "gone" },
		"it was deleted hours ago":         func(_ *testing.T, n *node) { n.in.DeletedAt = time.Now().Add(-2 * time.Hour) },
		"another install has its grant":    func(t *testing.T, n *node) { n.arrive(t.Context(), "acme/2") },
		"its record expires unsettled": func(t *testing.T, n *node) {
			time.Sleep(2 * model.RevocationRetryPeriod)
			if removed, err := n.receiver.store.records.RemoveExpired(t.Context(), time.Now()); removed != 1 {
				t.Fatalf("%d records were removed: %v", removed, err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			for effects := range 4 {
				synctest.Test(t, func(t *testing.T) {
					w := newWorld(t, shortLived)
					n := w.node(neverKilled, 0)
					n.arrive(t.Context(), "acme/1")
					time.Sleep(15 * time.Minute)
					if n.listed(t) != 0 {
						t.Error("an install is listed while it can be claimed")
					}
					happens(t, n)
					for _, sweeper := range []*node{w.node(effects, 0), n} {
						if sweeper.sweepFor(t.Context(), 6*time.Minute); n.listed(t) != 1 || len(w.discarded) > 0 {
							t.Errorf("after %d effects: %d listed; revoked: %v", effects, n.listed(t), w.discarded)
						}
					}
				})
			}
		})
	}
}
