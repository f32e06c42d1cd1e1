package scenarios

import (
	"testing"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
)

// The catalogue learns that a company, and not a person, holds a provider's grants. An account
// that was stored with the person still belongs to the same customer when they authorise
// again.
func TestAccountIsRecognisedWhenTheCatalogueNamesItsHolderOtherwise(t *testing.T) {
	t.Parallel()
	const before, after = `,"subject_field":"user"`, `,"subject_field":"token_type user"`
	withPeople(t, "by the former field", serverHabits{}, before, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		for _, settings := range []string{after + `,"former_subject_fields":["user"]`, after} {
			r.put("crm", "crm", settings)
			r.follow(linkFor("acme"), "bob", connect.OutcomeOtherIdentity)
			r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		}
	})
	withPeople(t, "not without it", serverHabits{}, before, func(_ *testing.T, r *people) {
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		r.put("crm", "crm", after)
		r.follow(linkFor("acme"), "ada", connect.OutcomeDone)
		r.wantLine("acme", model.WhatReauthorised, model.ReasonIdentityUnknown)
	})
}
