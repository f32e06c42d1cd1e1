package dashboard

import (
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

func TestScopesOfAnAccount(t *testing.T) {
	all := scopesOf(wire.Account{
		Scopes: []string{"drive", "email", "extra"}, RequestedScopes: []string{"calendar", "drive", "email"}, MissingScopes: []string{"calendar"}, NeededScopes: []string{"tasks"},
	})
	markUnused(all, []wire.ReviewedScope{{Name: "drive", Use: wire.Unused}, {Name: "email", Use: wire.UseUnknown}, {Name: "other", Use: wire.Unused}})
	want := []scope{
		{Name: "calendar", Wanted: true},
		{Name: "drive", Wanted: true, Granted: true, Unused: true},
		{Name: "email", Wanted: true, Granted: true},
		{Name: "extra", Granted: true},
		{Name: "tasks", Needed: true},
	}
	if !slices.Equal(all, want) {
		t.Errorf("%+v, want\n%+v", all, want)
	}
}

func TestAnAccountWithAWithheldScopeIsNotGreen(t *testing.T) {
	for _, tc := range []struct {
		missing    []string
		resting    bool
		look, says string
	}{
		{nil, false, "good", "Nothing to do"},
		{[]string{"openid", "offline_access"}, false, "good", "Nothing to do"},
		{[]string{"calendar", "offline_access", "tasks"}, false, "warn", "not granted calendar, tasks."},
		{[]string{"calendar"}, true, "warn", "A new link"},
	} {
		a := wire.Account{State: wire.StateActive, Type: wire.TypeOAuth2, RequestedScopes: append([]string{"mail"}, tc.missing...), MissingScopes: tc.missing, Resting: tc.resting}
		if s := (accountFacts{Account: a}).status(); string(s.Look) != tc.look || !strings.Contains(s.Text, tc.says) {
			t.Errorf("without %q, the status is %+v", tc.missing, s)
		}
	}
}
