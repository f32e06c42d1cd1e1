package scenarios

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/connect"
)

func withHolderID(sources string) string {
	return strings.Replace(withHolderRequest, `"request.id"`, sources, 1) + `,"holder_name":["request.sub"]`
}

func TestAChangeOfHolderIDLocksNobodyOutAndLetsNobodyIn(t *testing.T) {
	t.Parallel()
	all := []string{`"answer.user"`, `"request.id"`, `"request.sub"`, `"request.sub","request.id"`, `"request.id","request.sub"`}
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
				r.follow(linkFor("globex"), "bob", connect.OutcomeOtherIdentity)
				r.follow(linkFor("globex"), "ada", connect.OutcomeDone)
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
