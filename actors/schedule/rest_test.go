package schedule

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// unusedAccount returns an account that has just been refreshed, and that nobody has used for long.
func unusedAccount() (*Planner, *model.Account) {
	p := &Planner{Policy: new(policy.Policy{RestAfter: time.Hour}.WithDefaults()), Integration: &registry.Integration{}, Now: t0}
	return p, &model.Account{
		Kind: model.KindOAuth2, State: model.StateActive, AccessToken: model.Sealed("a"), RefreshToken: model.Sealed("r"),
		LastRefreshAt: t0, ExpiresAt: t0.Add(time.Hour), UsedUntil: t0.Add(-2 * time.Hour),
	}
}

func TestAYearOfRestLetsNoRefreshTokenExpire(t *testing.T) {
	const day = 24 * time.Hour
	for source, tell := range map[string]func(*Planner, *model.Account, time.Duration){
		"idle time in the entry": func(p *Planner, _ *model.Account, d time.Duration) { p.Integration.Entry.RefreshTokenIdle = d },
		"lifetime in the entry":  func(p *Planner, _ *model.Account, d time.Duration) { p.Integration.Entry.RefreshTokenLifetime = d },
		"answer":                 func(p *Planner, a *model.Account, d time.Duration) { a.RefreshExpiresAt = p.Now.Add(d) },
		"operator":               func(p *Planner, _ *model.Account, d time.Duration) { p.Policy.RestInterval = min(d/2, day) },
	} {
		for _, idle := range []time.Duration{2 * time.Hour, 8 * time.Hour, day, 7 * day, 100 * day} {
			random, longest := rand.New(rand.NewPCG(1, 2)), min(idle/2, day)
			for p, a := unusedAccount(); p.Now.Sub(t0) < 365*day; p.Now = p.Next(a).At {
				p.Draw, a.LastRefreshAt, a.ExpiresAt = random.Float64(), p.Now, p.Now.Add(time.Hour)
				tell(p, a, idle)
				p.PlanAfterSuccess(a, false)
				if pause := p.Next(a).At.Sub(p.Now); pause > longest || pause < longest*3/4-RefreshStep {
					t.Fatalf("%s: a refresh token that lasts %v is unused for %v", source, idle, pause)
				}
			}
		}
	}
}

func TestWhatKeepsAnAccountFromResting(t *testing.T) {
	for name, change := range map[string]func(*Planner, *model.Account){
		"nothing":                    func(*Planner, *model.Account) {},
		"no setting":                 func(p *Planner, _ *model.Account) { p.Policy.RestAfter = 0 },
		"the integration's setting":  func(p *Planner, _ *model.Account) { p.Integration.Entry.RestAfter = 3 * time.Hour },
		"unknown use":                func(_ *Planner, a *model.Account) { a.UsedUntil = time.Time{} },
		"a new leader":               func(p *Planner, _ *model.Account) { p.UseInDoubt = true },
		"recent use":                 func(_ *Planner, a *model.Account) { a.UsedUntil = t0.Add(-59 * time.Minute) },
		"long-lived token":           func(_ *Planner, a *model.Account) { a.ExpiresAt = t0.AddDate(0, 2, 0) },
		"endless token":              func(_ *Planner, a *model.Account) { a.ExpiresAt = time.Time{} },
		"no refresh token":           func(_ *Planner, a *model.Account) { a.RefreshToken = nil },
		"refresh token near its end": func(_ *Planner, a *model.Account) { a.RefreshExpiresAt = t0.Add(90 * time.Minute) },
		"refresh token past its end": func(_ *Planner, a *model.Account) { a.RefreshExpiresAt = t0.Add(-time.Hour) },
	} {
		p, a := unusedAccount()
		change(p, a)
		p.Plan(a)
		awake, want := a.NextRefreshAt, name == "nothing"
		p.PlanAfterSuccess(a, false)
		if a.Resting != want || a.NextRefreshAt.Equal(awake) == want {
			t.Errorf("%s: resting is %v, and the entry has moved by %v", name, a.Resting, a.NextRefreshAt.Sub(awake))
		}
	}
}

func TestUseEndsARestWithoutEndingTheCallersToken(t *testing.T) {
	for _, ends := range []bool{false, true} {
		p, a := unusedAccount()
		p.Integration.Entry.RefreshEndsAccessToken = ends
		p.PlanAfterSuccess(a, false)
		told := p.Integration.ReplacesAt(a)
		p.PlanAfterUse(a)
		if a.UseIsNews(t0) || a.NextRefreshAt.After(a.ExpiresAt) || a.NextRefreshAt.Before(told) {
			t.Errorf("the caller was told %v, and the record is %+v", told, a)
		}
	}
}

func TestUseOfARestingAccountKeepsItsBackoff(t *testing.T) {
	p, a := unusedAccount()
	end := t0.Add(2 * time.Hour)
	a.Resting, a.Failures, a.NextRefreshAt = true, 1, end
	p.PlanAfterUse(a)
	if a.Resting || !a.NextRefreshAt.Equal(end) {
		t.Errorf("the record is %+v", a)
	}
}
