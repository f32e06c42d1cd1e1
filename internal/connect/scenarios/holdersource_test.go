package scenarios

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
)

func withHolderID(sources string) string {
	return strings.Replace(withHolderRequest, `"request.id"`, sources, 1)
}

func TestAChangeOfHolderIDLocksNobodyOut(t *testing.T) {
	t.Parallel()
	all := []string{`"request.id"`, `"request.sub"`, `"request.sub","request.id"`, `"request.id","request.sub"`}
	for _, before := range all {
		for _, after := range all {
			withPeople(t, before+" to "+after, serverHabits{}, withHolderID(before), func(_ *testing.T, r *people) {
				for _, tenant := range []string{"acme", "globex"} {
					r.follow(linkFor(tenant), "ada "+tenant, connect.OutcomeDone)
					r.disconnect(tenant) // The provider can no longer be asked about the earlier person.
				}
				r.put("crm", "crm", withHolderID(after))
				r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
				r.follow(linkFor("acme"), "bob", connect.OutcomeOtherIdentity)
				if first, _, _ := strings.Cut(before, ","); strings.HasPrefix(after, first) {
					r.follow(linkFor("globex"), "bob", connect.OutcomeOtherIdentity)
					return
				}
				r.follow(linkFor("globex"), "bob", connect.OutcomeDone)
				r.wantLine("globex", model.WhatReactivated, model.ReasonIdentityUnknown)
			})
		}
	}
}

func TestAnAccountLearnsTheNewHolderIDAtItsNextRefresh(t *testing.T) {
	t.Parallel()
	withPeople(t, "", serverHabits{}, withHolderRequest, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada home", connect.OutcomeDone)
		r.put("crm", "crm", withHolderID(`"request.sub"`))
		r.refresh("acme")
		r.disconnect("acme")
		r.follow(linkFor("acme"), "bob", connect.OutcomeOtherIdentity)
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
	})
}
