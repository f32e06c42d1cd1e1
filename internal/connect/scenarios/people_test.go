package scenarios

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// identitySources each have another id for the same person, except where OpenID Connect forbids that.
var identitySources = map[string]struct {
	habits   serverHabits
	settings string
}{
	"access token":  {habits: namesInJWT},
	"id_token":      {habits: namesInIDToken},
	"userinfo":      {settings: withUserinfo},
	"discovery":     {settings: withIssuer},
	"introspection": {settings: withIntrospection},
	"own API":       {settings: withUserinfo + `,"userinfo_subject_field":"id"`},
	"token answer":  {settings: `,"subject_field":"user"`},
}

func TestEachSourceOfIdentityRefusesAnotherPerson(t *testing.T) {
	t.Parallel()
	for name, source := range identitySources {
		withPeople(t, name, source.habits, source.settings, func(t *testing.T, r *people) {
			r.follow(linkFor("linked"), "ada", connect.OutcomeDone)
			r.importFor("imported", "ada")
			r.refresh("imported")
			for _, tenant := range []string{"linked", "imported"} {
				if got := r.account(tenant).Identity; got != model.IdentityKnown {
					t.Errorf("%s: the identity is %s", tenant, got)
				}
				link := linkFor(tenant)
				r.follow(link, "bob", connect.OutcomeOtherIdentity)
				r.follow(link, "ada", connect.OutcomeDone)
				link.AllowOtherIdentity = true
				r.follow(link, "bob", connect.OutcomeDone)
				r.follow(linkFor(tenant), "ada", connect.OutcomeOtherIdentity)
			}
		})
	}
}

func TestAnotherSourceOfIdentityLocksNobodyOut(t *testing.T) {
	t.Parallel()
	for name, after := range identitySources {
		withPeople(t, name, serverHabits{}, "", func(_ *testing.T, r *people) {
			n := 0
			for _, before := range identitySources {
				n++
				r.at(func(s *signInServer) { s.habits = before.habits })
				r.put("crm", "crm", before.settings)
				r.follow(linkFor(fmt.Sprint("t", n)), "ada", connect.OutcomeDone)
			}
			r.at(func(s *signInServer) { s.habits = after.habits })
			r.put("crm", "crm", after.settings)
			for ; n > 0; n-- {
				r.follow(linkFor(fmt.Sprint("t", n)), "ada", connect.OutcomeDone)
				r.follow(linkFor(fmt.Sprint("t", n)), "bob", connect.OutcomeOtherIdentity)
			}
		})
	}
}

func TestAFurtherSourceOfIdentityKeepsTheGuards(t *testing.T) {
	t.Parallel()
	withPeople(t, "another person", serverHabits{}, withIntrospection, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		r.at(func(s *signInServer) { s.habits = namesInIDToken })
		r.follow(linkFor("acme"), "bob", connect.OutcomeOtherIdentity)
	})
	for _, leaves := range []string{"earlier", "later"} {
		withPeople(t, "the "+leaves+" account leaves", namesInJWT, "", func(_ *testing.T, r *people) {
			r.follow(linkFor("earlier"), "ada", connect.OutcomeDone)
			r.put("crm", "crm", `,"subject_field":"user"`)
			r.follow(linkFor("later"), "ada", connect.OutcomeDone)
			r.refresh("later")
			r.disconnect(leaves)
			r.wantRevoked()
		})
	}
}

func TestSubjectThatIsNoPersonIsIgnored(t *testing.T) {
	t.Parallel()
	for name, sub := range map[string]func(signIn, int) string{
		"opaque token":       nil,
		"the client":         func(s signIn, _ int) string { return s.client },
		"new for each token": func(_ signIn, serial int) string { return fmt.Sprint("s", serial) },
	} {
		withPeople(t, name, serverHabits{jwtSub: sub}, "", func(t *testing.T, r *people) {
			for range 3 {
				r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
			}
			if got := r.account("acme").Identity; got != model.IdentityUnknown {
				t.Errorf("the identity is %s", got)
			}
		})
	}
	withPeople(t, "a colleague", namesInJWT, `,"grant_holder":"organisation"`, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		r.follow(linkFor("acme"), "bob", connect.OutcomeDone)
	})
}

func TestFailingIdentityRequest(t *testing.T) {
	t.Parallel()
	withPeople(t, "outage", serverHabits{}, withUserinfo, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		r.at(func(s *signInServer) { s.habits.lookupFails = http.StatusServiceUnavailable })
		r.follow(linkFor("new"), "cy", connect.OutcomeDone)
		r.follow(linkFor("acme"), "bob", connect.OutcomeUnidentified)
		r.disconnect("acme")
		r.follow(linkFor("acme"), "bob", connect.OutcomeDone)
		r.wantLine("acme", model.WhatReactivated, model.ReasonIdentityUnknown)
		r.refresh("acme")
		r.at(func(s *signInServer) { s.habits.lookupFails = 0 })
		r.refresh("acme")
		r.wantLine("acme", model.WhatIdentityChanged, "")
		r.follow(linkFor("acme"), "bob", connect.OutcomeDone)
		r.follow(linkFor("new"), "bob", connect.OutcomeOtherIdentity)
	})
	for name, settings := range map[string]string{
		"userinfo": withUserinfo, "discovery": withIssuer, "introspection": withIntrospection, "the holder's id": withHolderRequest,
	} {
		withPeople(t, name, serverHabits{}, settings, func(_ *testing.T, r *people) {
			r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
			r.refresh("acme")
			for _, status := range []int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound, http.StatusBadGateway} {
				r.at(func(s *signInServer) { s.habits = serverHabits{lookupFails: status} })
				r.follow(linkFor("acme"), "bob", connect.OutcomeUnidentified)
				for who, want := range map[string]connect.Outcome{"ada": connect.OutcomeDone, "bob": connect.OutcomeOtherIdentity} {
					r.at(func(s *signInServer) { s.habits = serverHabits{lookupFails: status, failsOnce: true} })
					r.follow(linkFor("acme"), who, want)
				}
			}
		})
	}
	withPeople(t, "that never names anybody", serverHabits{lookupFails: http.StatusForbidden}, withUserinfo, func(t *testing.T, r *people) {
		for range 2 {
			visit, start := r.Invite(linkFor("acme")), time.Now()
			visit.Answer("code", "ada").Want("n1", connect.OutcomeDone)
			if took := time.Since(start); took >= 250*time.Millisecond {
				t.Errorf("the consent took %v", took)
			}
		}
	})
}

func TestUnverifiedConsentIsReportedAndCanBeUndone(t *testing.T) {
	t.Parallel()
	const revokes = `,"revocation_revokes":"token","revoke_replaced_grants":true,"refresh_rotation":"rotating"`
	for event, link := range map[model.EventType]wire.NewLink{model.EventUnverified: linkFor("acme"), model.EventMoved: moveOf("acme")} {
		withPeople(t, string(event), serverHabits{}, withUserinfo+revokes, func(t *testing.T, r *people) {
			r.put("new", "new", withUserinfo+revokes)
			r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
			r.at(func(s *signInServer) { s.habits.lookupFails = http.StatusForbidden })
			link.Scopes, link.ReplaceScopes = []string{"write"}, true // Userinfo may need the scope that this drops.
			r.follow(link, "bob", connect.OutcomeDone)
			events := r.Events("n1", client.EventFilter{})
			isReport := func(e wire.Event) bool {
				return e.Type == string(event) && e.Data.Reason == model.ReasonIdentityUnknown
			}
			if !slices.ContainsFunc(events, isReport) {
				t.Errorf("events: %+v", events)
			}
			r.at(func(s *signInServer) { s.habits.lookupFails = 0 })
			r.refresh("acme")
			time.Sleep(2 * time.Minute)
			r.wantRevoked()
			r.wantLine("acme", model.WhatIdentityChanged, "")
			link.Move = false
			r.follow(link, "cy", connect.OutcomeOtherIdentity)
			r.follow(link, "bob", connect.OutcomeDone)
			r.follow(link, "ada", connect.OutcomeDone)
			r.follow(link, "bob", connect.OutcomeOtherIdentity)
		})
	}
}

func TestTrialOfAConsentIsRefusedLikeItsImport(t *testing.T) {
	t.Parallel()
	withPeople(t, "", serverHabits{}, withUserinfo, func(t *testing.T, r *people) {
		ref, accounts := model.Ref{Tenant: "acme", ID: "crm"}, r.Core("n1").Accounts()
		try := func(person, integration string, want error) {
			t.Helper()
			g := model.Grant{AccessToken: model.NewSecret("a new token"), PersonUnanswered: person == ""}
			if person != "" {
				g.PersonIDs = []model.PersonID{{Source: model.SourceOpenID, Value: person}}
			}
			before, err := accounts.Account(t.Context(), ref)
			r.Must(err)
			got, err := accounts.ImportNewer(t.Context(), g.Import(model.Import{Ref: ref, Integration: integration}, time.Now()), true)
			if !errors.Is(err, want) || err == nil && got.Account.Credential.Generation != before.Credential.Generation {
				t.Errorf("%q at %s, into an account that is %s: %+v, %v", person, integration, before.State, got, err)
			}
		}
		r.put("new", "new", withUserinfo)
		r.importFor("acme", "ada")
		try("bob", "crm", model.ErrOtherIdentity)
		try("", "crm", model.ErrProviderUnavailable)
		try("ada", "new", model.ErrExists)
		try("ada", "crm", nil)
		r.disconnect("acme")
		try("bob", "crm", model.ErrOtherIdentity)
		try("", "crm", nil)
		try("bob", "new", nil)
	})
}

func TestImportedAccountsShareAGrantThatTheirTokensName(t *testing.T) {
	t.Parallel()
	withPeople(t, "before any refresh", namesInJWT, `,"subject_field":"access_token.sub","grant_holder":"organisation","revocation_revokes":"grant"`, func(_ *testing.T, r *people) {
		r.importFor("acme", "ada")
		r.importFor("globex", "ada")
		time.Sleep(time.Second)
		r.disconnect("acme")
		r.wantRevoked()
		r.disconnect("globex")
		r.wantRevoked(signIn{person: "ada", client: "crm"})
	})
}

func TestAccountsLearnTheirPerson(t *testing.T) {
	t.Parallel()
	// An outage costs three lookups of the person, and in these seconds one more for the profile.
	for status, want := range map[int]int{0: 1, http.StatusForbidden: 1, http.StatusServiceUnavailable: 4} {
		withPeople(t, fmt.Sprint("at no lasting cost ", status), serverHabits{lookupFails: status}, withUserinfo, func(t *testing.T, r *people) {
			r.importFor("acme", "ada")
			time.Sleep(time.Second) // A refresh during the first lookup would cause another.
			for range 6 {
				r.refresh("acme")
			}
			r.at(func(s *signInServer) {
				if s.lookups != want {
					t.Errorf("%d lookups, want %d", s.lookups, want)
				}
			})
		})
	}
	withPeople(t, "without a refresh", serverHabits{}, withUserinfo, func(_ *testing.T, r *people) {
		r.importFor("found", "ada")
		r.restart()
		r.importFor("leaves", "ada")
		r.disconnect("leaves")
		r.wantRevoked()
		r.importFor("reconnected", "cy")
		r.follow(linkFor("reconnected"), "bob", connect.OutcomeOtherIdentity)
	})
	for resource, want := range map[string]string{nodetest.Issuer: model.IdentityKnown, "https://files.test": model.IdentityUnknown} {
		settings := withUserinfo + `,"narrow_by":["scope_prefix"],"api_base_url":"` + nodetest.Issuer + `","unprefixed_resource":"` + nodetest.Issuer + `"`
		withPeople(t, "only with a token for userinfo: "+want, serverHabits{}, settings, func(t *testing.T, r *people) {
			r.importFor("acme", "ada", resource+"/read")
			r.refresh("acme")
			if got := r.account("acme").Identity; got != want {
				t.Errorf("the identity is %s", got)
			}
		})
	}
	withPeople(t, "not with a sandbox's token", serverHabits{}, withUserinfo+`,"token_url":"https://sandbox.test/token"`, func(t *testing.T, r *people) {
		r.importFor("acme", "ada")
		r.refresh("acme")
		if got := r.account("acme").Identity; got != model.IdentityUnknown {
			t.Errorf("the identity is %s", got)
		}
	})
	withPeople(t, "anew after an import", serverHabits{}, withUserinfo, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		r.importFor("acme", "bob")
		r.follow(linkFor("acme"), "bob", connect.OutcomeDone)
		r.wantLine("acme", model.WhatIdentityChanged, "")
	})
}

func TestOnlyAnImportOfAnotherPersonReassigns(t *testing.T) {
	t.Parallel()
	for person, want := range map[string]int{"ada": 0, "bob": 1} {
		withPeople(t, person, serverHabits{}, withUserinfo, func(t *testing.T, r *people) {
			r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
			r.importFor("acme", person)
			time.Sleep(time.Second) // of virtual time, for the lookup
			events := r.EventsOfType(model.EventReassigned)
			if len(events) != want {
				t.Errorf("events: %+v, want %d", events, want)
			}
		})
	}
}

func TestSkippedRevocationIsMadeUpFor(t *testing.T) {
	t.Parallel()
	home, work := signIn{"ada", "home", "crm"}, signIn{"ada", "work", "crm"}
	run := func(name string, test func(*testing.T, *people)) {
		withPeople(t, name, namesInJWT, "", func(t *testing.T, r *people) {
			r.follow(linkFor("acme"), "ada home", connect.OutcomeDone)
			r.follow(linkFor("globex"), "ada work", connect.OutcomeDone)
			r.disconnect("acme")
			r.wantRevoked()
			test(t, r)
		})
	}
	run("after a restart", func(t *testing.T, r *people) {
		seen := len(r.history("acme").Scoped().Lines)
		r.restart()
		r.disconnect("globex")
		r.wantRevoked(home, work)
		r.wantLine("acme", model.WhatRevoked, model.ReasonDeferred)
		if lines := r.history("acme").Scoped().Lines; len(lines) != seen {
			t.Errorf("the tenant learns of its neighbour: %+v", lines)
		}
	})
	run("not while the account is back", func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada phone", connect.OutcomeDone)
		r.disconnect("globex")
		r.wantRevoked()
		r.disconnect("acme")
		r.wantRevoked(home, work, signIn{"ada", "phone", "crm"})
	})
	run("by a mass revocation", func(t *testing.T, r *people) {
		_, err := r.Admin.StartRevocation(t.Context(), wire.NewRevocation{Tenant: "acme"})
		r.Must(err)
		r.wantRevoked(home)
	})
	run("or reported by a deletion", func(t *testing.T, r *people) {
		_, err := r.Admin.DeleteTenant(t.Context(), "acme")
		r.Must(err)
		time.Sleep(time.Minute)
		d, err := r.Admin.TenantDeletion(t.Context(), "acme")
		if err != nil || d.Stage != wire.StageDone || d.Grants[wire.GrantKept] != 1 {
			t.Errorf("%+v, %v", d, err)
		}
		r.disconnect("globex")
		r.wantRevoked(work)
	})
}

func TestFurtherScopeNeedsConfirmationWhereTheGrantMayBeKept(t *testing.T) {
	t.Parallel()
	const keeps = `,"keeps_first_scopes":true`
	for name, tc := range map[string]struct {
		settings, introspected string
		granted                bool
	}{
		"the standard's silence": {"", "", true},
		"not introspected":       {withIntrospection, "read", false},
		"introspected":           {withIntrospection, "read write", true},
		"other names":            {withIntrospection, "r w", true},
		"kept":                   {keeps, "", false},
		"kept, but introspected": {keeps + withIntrospection, "read write", true},
	} {
		withPeople(t, name, serverHabits{scope: tc.introspected}, tc.settings, func(t *testing.T, r *people) {
			link := linkFor("acme")
			r.follow(link, "ada", connect.OutcomeDone)
			link.Scopes = []string{"write"}
			r.follow(link, "ada", connect.OutcomeDone)
			r.refresh("acme")
			if got := r.account("acme").Scopes; !slices.Contains(got, "read") || slices.Contains(got, "write") != tc.granted {
				t.Errorf("granted: %v", got)
			}
		})
	}
}

func TestHistorySaysWhatAReconnectLeavesOpen(t *testing.T) {
	t.Parallel()
	withPeople(t, "grants that stay", namesInJWT, "", func(t *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada home", connect.OutcomeDone)
		r.follow(linkFor("acme"), "bob", connect.OutcomeOtherIdentity)
		r.follow(linkFor("acme"), "ada work", connect.OutcomeDone)
		r.disconnect("acme")
		for _, l := range r.history("acme").Lines {
			want := l.What == model.WhatLinkFailed
			if strings.Contains(l.Detail, "may live on") != want {
				t.Errorf("%+v", l)
			}
		}
	})
	withPeople(t, "a person who was not compared", serverHabits{lookupFails: http.StatusForbidden}, withUserinfo, func(_ *testing.T, r *people) {
		r.importFor("acme", "ada")
		r.disconnect("acme")
		r.at(func(s *signInServer) { s.habits.lookupFails = 0 })
		r.follow(linkFor("acme"), "bob", connect.OutcomeDone)
		r.wantLine("acme", model.WhatReactivated, model.ReasonIdentityUnknown)
	})
}
