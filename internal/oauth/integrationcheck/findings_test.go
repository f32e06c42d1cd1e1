package integrationcheck

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/providers/verdict"
	"github.com/grantd/grantd/wire"
)

var now = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// integrationWith returns a custom integration with the fields in a JSON object, which has no braces.
func integrationWith(t *testing.T, members string) *integration.Integration {
	t.Helper()
	all := map[string]json.RawMessage{"token_url": []byte(`"https://p.example/token"`), "api_base_url": []byte(`"https://p.example/api"`)}
	if err := json.Unmarshal([]byte("{"+members+"}"), &all); err != nil {
		t.Fatal(err)
	}
	entry, err := loader.Override(catalog.Provider{ID: catalog.Custom}, all)
	if err != nil {
		t.Fatal(err)
	}
	return &integration.Integration{ID: "p", Entry: entry, HasSecret: true}
}

func consented() model.AccountView {
	return model.AccountView{Account: model.Account{
		Ref: model.Ref{Tenant: "acme", ID: "ada"}, Integration: "p", Kind: model.KindOAuth2, State: model.StateActive,
		Credential: model.SealedCredential{
			AccessToken:      model.Sealed("a"),
			RefreshToken:     model.Sealed("r"),
			LastRefreshAt:    now.Add(-time.Hour),
			ExpiresAt:        now.Add(time.Hour),
			RefreshExpiresAt: now.Add(100 * time.Hour),
		},
		Scopes: model.Scopes{Requested: []string{"email", "offline_access"}},
		Grant:  model.GrantIdentity{Subject: model.Subject{Issuer: catalog.Custom, User: "ada"}.Hash("acme", "p")},
	}}
}

func refreshed(g model.Grant) observations {
	return observations{refresh: &refreshOutcome{report: &model.RefreshReport{Grant: g, HasRefreshToken: true, Rotated: true}, after: model.AccountView{Account: model.Account{Credential: model.SealedCredential{LastRefreshAt: now}}}}}
}

func changed(seen observations, change func(*refreshOutcome)) observations {
	change(seen.refresh)
	return seen
}

// TestFindings also applies each override, after which the finding must no longer differ or propose it.
func TestFindings(t *testing.T) {
	hour := refreshed(model.Grant{ExpiresIn: time.Hour})
	kept := changed(refreshed(model.Grant{}), func(r *refreshOutcome) { r.report.Rotated = false })
	scopes := func(s string) observations { return refreshed(model.Grant{Scopes: strings.Fields(s)}) }
	refreshLives := func(hours time.Duration) observations {
		return refreshed(model.Grant{RefreshExpiresIn: hours * time.Hour})
	}
	api := func(p oauth.APIProbe) observations { return observations{apiCall: &outcome[oauth.APIProbe]{answer: p}} }
	holder := func(user string) observations {
		return refreshed(model.Grant{Subject: model.Subject{Issuer: "https://p.example", User: user}})
	}
	for _, tc := range []struct {
		name, entry             string
		seen                    observations
		topic, result, override string
	}{
		{"a lifetime that the entry leaves to the answer", ``, hour, "access_token_lifetime", wire.CheckNoted, ``},
		{"a rounded lifetime", `"access_token_lifetime_seconds":3599`, hour, "access_token_lifetime", wire.CheckAgrees, ``},
		{"another lifetime", `"access_token_lifetime_seconds":7200`, hour, "access_token_lifetime", wire.CheckDiffers, `{"access_token_lifetime_seconds":3600}`},
		{"tokens that do expire", `"access_token_expires":false,"expires_in_returned":false`, hour, "access_token_lifetime", wire.CheckDiffers, `{"access_token_expires":true,"expires_in_returned":true}`},
		{"no lifetime", `"access_token_lifetime_seconds":7200`, kept, "access_token_lifetime", wire.CheckNotKnown, ``},
		{"no lifetime, against the entry", `"expires_in_returned":true`, kept, "access_token_lifetime", wire.CheckDiffers, `{"expires_in_returned":false}`},
		{
			"the rest of the same token", `"access_token_lifetime_seconds":7200`,
			changed(refreshed(model.Grant{ExpiresIn: time.Hour}), func(r *refreshOutcome) { r.sameToken = true }), "access_token_lifetime", wire.CheckNotKnown, ``,
		},
		{"a lifetime that is too short for milliseconds", `"expires_in_unit":"milliseconds"`, refreshed(model.Grant{ExpiresIn: 3 * time.Second}), "access_token_lifetime", wire.CheckNotKnown, `{"expires_in_unit":"seconds"}`},
		{"rotation as assumed", ``, hour, "refresh_rotation", wire.CheckAgrees, ``},
		{"rotation of a static token", `"refresh_rotation":"static"`, hour, "refresh_rotation", wire.CheckDiffers, `{"refresh_rotation":"rotating"}`},
		{"a static token", `"refresh_rotation":"static"`, kept, "refresh_rotation", wire.CheckAgrees, ``},
		{"a token that was kept once", `"refresh_rotation":"rotating"`, kept, "refresh_rotation", wire.CheckNotKnown, `{"refresh_rotation":"static"}`},
		{"a refresh token that should not exist", `"refresh_rotation":"none"`, kept, "refresh_rotation", wire.CheckDiffers, `{"refresh_rotation":null}`},
		{"a longer life of refresh tokens", `"refresh_token_lifetime_seconds":3600`, refreshLives(2), "refresh_token_lifetime", wire.CheckDiffers, `{"refresh_token_lifetime_seconds":7200}`},
		{"a shorter one", `"refresh_token_lifetime_seconds":36000`, refreshLives(2), "refresh_token_lifetime", wire.CheckNotKnown, `{"refresh_token_lifetime_seconds":7200}`},
		{"an expiry that does not move", ``, refreshLives(100), "refresh_token_lifetime", wire.CheckDiffers, `{"refresh_token_lifetime_fixed":true}`},
		{"an expiry that moves", ``, refreshLives(101), "refresh_token_lifetime", wire.CheckNoted, ``},
		{"all scopes", ``, scopes("email offline_access more"), "scopes", wire.CheckAgrees, ``},
		{"no scopes", ``, hour, "scopes", wire.CheckNotKnown, ``},
		{"a scope that the refresh proves", `"scopes_not_returned":["x"]`, scopes("email"), "scopes", wire.CheckDiffers, `{"scopes_not_returned":["x","offline_access"]}`},
		{"a scope with a prefix", ``, scopes("https://p.example/email offline_access"), "scopes", wire.CheckNotKnown, `{"scopes_returned_as":{"email":"https://p.example/email"}}`},
		{"a scope that may have been declined", ``, scopes("offline_access"), "scopes", wire.CheckNotKnown, `{"scopes_not_returned":["email"]}`},
		{"the same holder", ``, holder("ada"), "identity", wire.CheckAgrees, ``},
		{"another id", ``, holder("bob"), "identity", wire.CheckNotKnown, ``},
		{"a fact without a value", `"facts":{"team":"team.id"}`, hour, "facts", wire.CheckNotKnown, ``},
		{"a refused credential", ``, api(oauth.APIProbe{Verdict: verdict.Refused}), wire.StepAPICall, wire.CheckFailed, ``},
		{"a forbidden call", ``, api(oauth.APIProbe{Verdict: verdict.Forbidden}), wire.StepAPICall, wire.CheckNotKnown, ``},
		{"an error with status 200", ``, api(oauth.APIProbe{Verdict: verdict.Accepted, LooksLikeError: true}), wire.StepAPICall, wire.CheckNotKnown, ``},
	} {
		t.Run(tc.name, func(t *testing.T) {
			in := integrationWith(t, tc.entry)
			find := func() (wire.CheckFinding, map[string]json.RawMessage) {
				p, err := newPlan(in, consented(), wire.NewIntegrationCheck{Path: "/me"}, now)
				if err != nil {
					t.Fatal(err)
				}
				findings, overrides := compare(p, tc.seen)
				for _, f := range findings {
					if f.Topic == tc.topic {
						return f, overrides
					}
				}
				t.Fatalf("no finding on %s: %+v", tc.topic, findings)
				return wire.CheckFinding{}, nil
			}
			f, overrides := find()
			if got, _ := json.Marshal(f.Override); f.Result != tc.result || strings.TrimPrefix(string(got), "null") != tc.override {
				t.Fatalf("got %s with %s, want %s with %s: %+v", f.Result, got, tc.result, tc.override, f)
			}
			for name := range f.Override {
				if _, included := overrides[name]; included != (f.Result == wire.CheckDiffers) {
					t.Errorf("%s is among the corrections: %v", name, included)
				}
			}
			var err error
			if in.Entry, err = loader.Override(in.Entry, f.Override); err != nil {
				t.Fatal(err)
			}
			if again, _ := find(); again.Result == wire.CheckDiffers {
				t.Errorf("with the override: %+v", again)
			}
		})
	}
}

func TestPathStaysBelowTheBaseURL(t *testing.T) {
	in := integrationWith(t, `"api_base_url":"https://p.example/api/?v=2"`)
	for path, want := range map[string]string{
		"/me": "https://p.example/api/me?v=2", "me?a=b%20c": "https://p.example/api/me?v=2&a=b%20c", "/a%2Fb": "https://p.example/api/a%2Fb?v=2",
		"https://other.example/me": "", "//other.example/me": "", "/../token": "", "/a/%2e%2e/b": "", "/..": "", `/a\b`: "", "/{x}": "", "/a#b": "", "/a b": "", "/%zz": "",
	} {
		got, err := apiURL(&in.Entry, nil, path)
		if got != want || errors.Is(err, model.ErrInvalid) != (want == "") {
			t.Errorf("%s: got %q, %v; want %q", path, got, err, want)
		}
	}
}

func TestStepsThatRun(t *testing.T) {
	const all = "api_call refresh api_call_after_refresh userinfo"
	for name, tc := range map[string]struct {
		change func(*model.Account, *integration.Integration, *wire.NewIntegrationCheck)
		want   string
	}{
		"an active account": {func(*model.Account, *integration.Integration, *wire.NewIntegrationCheck) {}, all},
		"an expired token": {func(a *model.Account, _ *integration.Integration, _ *wire.NewIntegrationCheck) {
			a.Credential.ExpiresAt = now
		}, "refresh api_call_after_refresh userinfo"},
		"no refresh token": {func(a *model.Account, _ *integration.Integration, _ *wire.NewIntegrationCheck) {
			a.Credential.RefreshToken = nil
		}, "api_call userinfo"},
		"disconnected": {func(a *model.Account, _ *integration.Integration, _ *wire.NewIntegrationCheck) {
			a.State = model.StateDisconnected
		}, ""},
		"restored": {func(a *model.Account, _ *integration.Integration, _ *wire.NewIntegrationCheck) {
			a.Restored = model.RestoredWaiting
		}, "api_call userinfo"},
		"without openid": {func(a *model.Account, _ *integration.Integration, _ *wire.NewIntegrationCheck) {
			a.Scopes.Granted = []string{"x"}
		}, "api_call refresh api_call_after_refresh"},
		"held": {func(_ *model.Account, in *integration.Integration, _ *wire.NewIntegrationCheck) { in.Hold.Since = now }, "api_call userinfo"},
		"only what was announced": {func(_ *model.Account, _ *integration.Integration, r *wire.NewIntegrationCheck) {
			r.Steps = []string{wire.StepAPICall}
		}, "api_call"},
	} {
		a, in, r := consented(), integrationWith(t, `"userinfo_url":"https://p.example/me"`), wire.NewIntegrationCheck{Path: "/me"}
		tc.change(&a.Account, in, &r)
		p, err := newPlan(in, a, r, now)
		if err != nil {
			t.Fatal(err)
		}
		var runs []string
		for _, step := range p.steps {
			if step.Runs {
				runs = append(runs, step.Name)
			}
		}
		if got := strings.Join(runs, " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func findingOn(t *testing.T, topic, entry string, a model.AccountView, seen observations) wire.CheckFinding {
	t.Helper()
	p, err := newPlan(integrationWith(t, entry), a, wire.NewIntegrationCheck{}, now)
	if err != nil {
		t.Fatal(err)
	}
	findings, _ := compare(p, seen)
	return findings[slices.IndexFunc(findings, func(f wire.CheckFinding) bool { return f.Topic == topic })]
}

func TestAWrongUnitDiffers(t *testing.T) {
	seen := refreshed(model.Grant{OtherUnit: &model.LifetimeReading{Unit: "seconds", Lifetime: time.Minute}})
	f := findingOn(t, "access_token_lifetime", `"expires_in_unit":"milliseconds"`, consented(), seen)
	if f.Result != wire.CheckDiffers || string(f.Override["expires_in_unit"]) != `"seconds"` {
		t.Errorf("%+v", f)
	}
}

func TestAHolderIsRecognisedWithoutAnIssuerInTheEntry(t *testing.T) {
	seen := observations{userinfo: &outcome[oauth.UserinfoProbe]{answer: oauth.UserinfoProbe{Offered: true, Names: []model.Subject{{Issuer: catalog.Custom, User: "ada"}}}}}
	for issuer, want := range map[string]string{
		"https://p.example": "the same holder", "https://p.example/": "the same holder", "https://p.example/realms/one": "the same holder", "https://other.example": "Set issuer",
	} {
		a := consented()
		a.Scopes.Granted, a.Grant.Subject = []string{"openid"}, model.Subject{Issuer: issuer, User: "ada"}.Hash("acme", "p")
		if f := findingOn(t, "identity", `"userinfo_url":"https://p.example/realms/one/oidc/me"`, a, seen); !strings.Contains(f.Note, want) {
			t.Errorf("%s: %+v", issuer, f)
		}
	}
}

func TestFindingsSayNoMoreThanWasSeen(t *testing.T) {
	const entry = `"facts_request":{"url":"https://p.example/me","fields":{"name":"name"}}`
	seen := refreshed(model.Grant{TokenType: "N_A"})
	seen.apiCall = &outcome[oauth.APIProbe]{answer: oauth.APIProbe{Verdict: verdict.Accepted}}
	if f := findingOn(t, wire.StepAPICall, entry, consented(), seen); !strings.Contains(f.Note, "api_base_url was not tried") || !strings.Contains(f.Note, "give the check a path") {
		t.Errorf("%+v", f)
	}
	if f := findingOn(t, wire.StepRefresh, entry, consented(), seen); strings.Contains(f.Observed, "N_A") {
		t.Errorf("%+v", f)
	}
}
