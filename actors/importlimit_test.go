package actors_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
)

func TestAnImportUnderARateLimitLetsNoWorkingTokenExpire(t *testing.T) {
	bubbleWith(t, strict.Options{AccessTTL: time.Hour}, func(t *testing.T, r *rig) {
		r.ints.edit(func(in *integration.Integration) {
			in.Entry.RateLimit = catalog.RateLimit{RequestsPerSecond: 0.5, Burst: 1}
		})
		bring := func(id string, left time.Duration) model.Ref {
			line := exported(r.newGrant())
			line.Ref.ID, line.ExpiresAt = id, time.Now().Add(left)
			r.importNewer(line, false)
			return line.Ref
		}
		const expired, left = 200, time.Minute
		working := []model.Ref{bring("before", left)}
		var last model.Ref
		for i := range expired {
			last = bring(fmt.Sprint("expired", i), -time.Hour)
		}
		working = append(working, bring("after", left))

		time.Sleep(left)
		for _, ref := range working {
			if a := r.get(ref); !a.CanServe(time.Second, time.Now()) {
				t.Errorf("the token of %s has expired", ref)
			}
		}
		if !r.provider.TokenLive(r.token(last).Secret) {
			t.Error("a caller got an expired token")
		}
		time.Sleep(expired * 8 * time.Second)
		if n := r.provider.Report().Refreshes; int(n) != expired+len(working) {
			t.Errorf("there were %d refreshes, want one for each account", n)
		}
	})
}
