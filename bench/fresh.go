package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"
)

const (
	freshAccounts = 1000
	freshCallers  = 64
	// warmUp is how long callers ask before they are measured, and freshTime how long after that.
	warmUp    = time.Second
	freshTime = 5 * time.Second
)

// fresh is the scenario that finds how many tokens a second a strategy returns at most.
func fresh() Scenario {
	return Scenario{
		Name: "fresh", Title: "valid tokens of 1,000 accounts, 64 callers who ask without a pause",
		accounts: freshAccounts, left: accessTTL, noHalfway: true, shares: []float64{0.25, 0.5, 0.75},
		run: func(ctx context.Context, t *trial) (*waits, error) {
			t.saturate(ctx, warmUp)
			w := t.saturate(ctx, freshTime)
			if w.perSecond == 0 && ctx.Err() == nil {
				return w, errors.New("bench: no caller got a token that the provider accepts")
			}
			return w, nil
		},
	}
}

// freshAt is the scenario in which valid tokens are asked for at a share of what the best rival of grantd
// returned at most. Without a rival, it is a share of what the best strategy returned.
func freshAt(share float64, most Table) Scenario {
	var best, bestRival float64
	for _, r := range most.Results {
		best = max(best, r.PerSecond)
		if r.rival {
			bestRival = max(bestRival, r.PerSecond)
		}
	}
	perSecond := share * cmp.Or(bestRival, best)
	s := fresh()
	s.Name, s.Title = fmt.Sprintf("fresh-%.0f", 100*share), fmt.Sprintf("valid tokens of 1,000 accounts, %.0f callers a second", perSecond)
	s.run = func(ctx context.Context, t *trial) (*waits, error) {
		t.saturate(ctx, warmUp)
		return t.measure(ctx, steady(perSecond, freshTime, freshAccounts), freshCallers)
	}
	return s
}

// saturate lets callers ask again as soon as they have an answer. Only here a wait counts from when the
// request was sent.
func (t *trial) saturate(ctx context.Context, during time.Duration) *waits {
	t.provider.release()
	t.env.meter.reset()
	var next atomic.Int64
	begin := time.Now()
	all := t.startCallers(freshCallers, func(c caller, into *waits) {
		for now := time.Now(); now.Sub(begin) < during && ctx.Err() == nil; now = time.Now() {
			t.ask(ctx, c, request{account: int(next.Add(1)) % len(t.accounts)}, now, into)
		}
	}).wait()
	all.perSecond = float64(all.times.TotalCount()) / time.Since(begin).Seconds()
	return all
}
