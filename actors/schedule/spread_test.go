package schedule

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
)

// TestCrowdsOfFirstRefreshesAreBroughtForward places the refreshes of an import on one node.
func TestCrowdsOfFirstRefreshesAreBroughtForward(t *testing.T) {
	now := time.Date(2026, 5, 1, 12, 0, 0, 0, time.UTC)
	renews := &model.Account{Kind: model.KindOAuth2, Integration: "crm", Credential: model.SealedCredential{RefreshToken: model.Sealed("sealed")}}
	for name, c := range map[string]struct {
		account      *model.Account
		accounts     int
		from, during time.Duration // when they would be refreshed alone
		mostMoved    int
		mostInSecond int
	}{
		"a few at the same time":       {renews, firstRefreshBurst, time.Hour, time.Second, 0, firstRefreshBurst},
		"many, evenly within an hour":  {renews, 50_000, time.Second, time.Hour, 0, firstRefreshBurst},
		"a crowd that expires soon":    {renews, 3300, 14 * time.Second, 4 * time.Second, 3300, 330},
		"a crowd that expires tonight": {renews, 60_000, 8 * time.Hour, 2 * time.Minute, 60_000, 200},
		"a crowd that cannot be refreshed": {
			&model.Account{Kind: model.KindOAuth2, Integration: "crm"}, 1000, time.Hour, time.Second, 0, 1000,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var f FirstRefreshes
			moved, inSecond := 0, map[int64]int{}
			for i := range c.accounts {
				due := now.Add(c.from + rand.N(c.during))
				c.account.Schedule.NextRefreshAt = due
				(&Planner{Integration: &integration.Integration{}, Now: now, Moments: Moments{Shard: i % 32}}).PlanFirst(c.account, &f)
				at := c.account.Schedule.NextRefreshAt
				if at.After(due) || at.Before(now) || due.Sub(at) > maxBroughtForward {
					t.Fatalf("a refresh that is due in %v was moved to %v", due.Sub(now), at.Sub(now))
				}
				if !at.Equal(due) {
					moved++
				}
				inSecond[at.Unix()]++
			}
			if most := slices.Max(slices.Collect(maps.Values(inSecond))); moved > c.mostMoved || most > c.mostInSecond {
				t.Errorf("%d refreshes were moved, and a second has %d; want at most %d and %d", moved, most, c.mostMoved, c.mostInSecond)
			}
		})
	}
}

func TestExpiredImportsUseAPartOfTheLimit(t *testing.T) {
	now := time.Date(2026, 5, 1, 12, 0, 0, 0, time.UTC)
	slow := catalog.RateLimit{RequestsPerSecond: 2}
	for name, c := range map[string]struct {
		limit      catalog.RateLimit
		credential model.SealedCredential
		ownRate    func(float64) float64
		want       time.Duration // until the turn that follows 100 others
	}{
		"no limit":           {want: 2 * time.Second},
		"a generous limit":   {limit: catalog.RateLimit{RequestsPerSecond: 1000}, want: 2 * time.Second},
		"a low rate":         {limit: slow, want: 200 * time.Second},
		"one of two nodes":   {limit: slow, ownRate: func(r float64) float64 { return r / 2 }, want: 400 * time.Second},
		"a low concurrency":  {limit: catalog.RateLimit{RequestsPerSecond: 1000, Concurrency: 4}, want: 100 * time.Second},
		"valid tokens":       {limit: slow, credential: model.SealedCredential{AccessToken: model.Sealed("sealed"), ExpiresAt: now.Add(time.Minute)}, want: 2 * time.Second},
		"grants expire soon": {limit: slow, credential: model.SealedCredential{RefreshExpiresAt: now.Add(100 * time.Second)}, want: 80 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			f := FirstRefreshes{OwnRate: c.ownRate}
			p := Planner{Integration: &integration.Integration{Entry: catalog.Provider{RateLimit: c.limit}}, Now: now}
			a := &model.Account{Kind: model.KindOAuth2, Integration: "crm", State: model.StateActive, Credential: c.credential}
			a.Credential.RefreshToken = model.Sealed("sealed")
			for range 101 {
				a.Schedule.NextRefreshAt = now
				p.PlanFirst(a, &f)
			}
			if got := a.Schedule.NextRefreshAt.Sub(now); got != c.want {
				t.Errorf("the last turn is in %v, want %v", got, c.want)
			}
		})
	}
}
