package inherit_test

import (
	"slices"
	"testing"

	"github.com/grantd/grantd/internal/providers/catalog/catalogtest"
	"github.com/grantd/grantd/internal/providers/catalog/factrules"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
	"github.com/grantd/grantd/internal/providers/catalog/urltext"
)

func TestNoEntryAsksItsOwnServerAboutAnotherServersToken(t *testing.T) {
	for _, entry := range catalogtest.Builtin(t) {
		if entry.AuthorizationURL == "" {
			continue
		}
		p, _, err := loader.Reapply(entry, catalogtest.Settings("token_url", `"https://own.example/token"`, "authorization_url", `"https://own.example/auth"`))
		if left := p.UserinfoURL + p.IntrospectionURL + p.PushedAuthorizationRequestURL; err != nil || left != "" || factrules.Of(&p).RequestServesOnlyProfile() {
			t.Errorf("%s keeps %q or %v: %v", entry.ID, left, p.FactsRequest, err)
		}
	}
}

func TestAnExtendingEntryForAnotherServerInheritsNoEndpointThatGetsTokens(t *testing.T) {
	c, err := loader.Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range catalogtest.Builtin(t) {
		if entry.AuthorizationURL == "" {
			continue
		}
		p, _, err := c.Redefine("own", catalogtest.Settings("extends", `"`+entry.ID+`"`, "token_url", `"https://own.example/token"`, "authorization_url", `"https://own.example/auth"`))
		if _, missing := placeholder.Fill(urltext.Authority(p.RevocationURL), p.URLVariables, ""); missing != "" {
			p.RevocationURL = "" // The operator has yet to name its host.
		}
		if left := p.UserinfoURL + p.IntrospectionURL + p.RevocationURL; err != nil || left != "" {
			t.Errorf("%s keeps %q (%s): %v", entry.ID, left, entry.TokenURL, err)
		}
	}
}

func TestARevocationEndpointStaysWhereItMayBeRight(t *testing.T) {
	c, err := loader.Load()
	if err != nil {
		t.Fatal(err)
	}
	entry, _ := c.Get("gitlab")
	for name, settings := range map[string][]string{
		"a relay for tokens":       {"token_url", `"https://relay.example/token"`},
		"another host of the site": {"token_url", `"https://test.gitlab.com/token"`, "authorization_url", `"https://test.gitlab.com/auth"`},
		"a host by its variable":   {"url_variables", `{"host": "own.example"}`, "token_url", `"https://own.internal/token"`, "authorization_url", `"https://own.example/auth"`},
	} {
		if p, err := loader.Override(entry, catalogtest.Settings(settings...)); err != nil || p.RevocationURL != entry.RevocationURL {
			t.Errorf("%s: %q: %v", name, p.RevocationURL, err)
		}
	}
}

func TestUserinfoFollowsTheSettings(t *testing.T) {
	c, err := loader.Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name, id string
		settings []string
		field    string // empty if the endpoint is dropped
	}{
		{"another path", "reddit", []string{"token_url", `"https://www.reddit.com/v2/token"`}, "id"},
		{"another host by its variable", "mastodon", []string{"url_variables", `{"host": "own.example"}`}, "id"},
		{"an internal name for that host", "mastodon", []string{"url_variables", `{"host": "own.example"}`, "token_url", `"https://own.internal/token"`}, "id"},
		{"URLs in place of a variable", "servicenow", []string{"token_url", `"https://a.service-now.com/t"`, "authorization_url", `"https://a.service-now.com/a"`}, ""},
		{"a relay for tokens", "reddit", []string{"token_url", `"https://relay.example/token"`}, "id"},
		{"the consent page of an earlier release", "amazon", []string{"token_url", `"https://api.amazon.co.uk/auth/o2/token"`, "authorization_url", `"https://www.amazon.com/ap/oa"`}, "user_id"},
		{"below a path", "mastodon", []string{"url_variables", `{"host": "own.example"}`, "authorization_url", `"https://own.example/social/oauth/authorize"`}, ""},
		{"an own endpoint", "reddit", []string{"token_url", `"https://own.example/token"`, "userinfo_url", `"https://own.example/me"`}, "id|sub"},
		{"an own endpoint and path", "reddit", []string{"userinfo_url", `"https://own.example/me"`, "userinfo_subject_field", `"uid"`}, "uid"},
	} {
		entry, _ := c.Get(tc.id)
		p, err := loader.Override(entry, catalogtest.Settings(tc.settings...))
		if err != nil || p.UserinfoSubjectField != tc.field || (p.UserinfoURL == "") != (tc.field == "") {
			t.Errorf("%s: %q at %q, want %q: %v", tc.name, p.UserinfoSubjectField, p.UserinfoURL, tc.field, err)
		}
		if slices.Contains(p.FormerSubjectFields, "sub") != (tc.field == "id|sub") {
			t.Errorf("%s: the former fields are %q", tc.name, p.FormerSubjectFields)
		}
	}
}
