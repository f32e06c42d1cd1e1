package scenarios

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// earlierConsentRules describe a provider that ascribes all companies to earlier consents.
const earlierConsentRules = `"facts": {"consent": "expires_in"}, "holder_id": "request.sub", "organisation_id": "element.id",
	"facts_request": {"url": "https://api.example/me", "list_path": "companies", "fields": {"company": "id"}, "match": {"consent": "consent"}}`

// consentAndChoose lets ada follow a link. It expects some number of choices, and takes the last.
func (r *profiles) consentAndChoose(n wire.NewLink, choices int) {
	r.T.Helper()
	n.Integration = "crm"
	visit := r.Invite(n).Answer("code", "ada")
	got := visit.Return("n1")
	if len(got.Choices) != choices {
		r.T.Fatalf("%s/%s gets %s with the choices %v, want %d", n.Tenant, n.Account, got.Outcome, got.Choices, choices)
	}
	if choices > 0 {
		_, err := r.Core("n1").Connect.Choose(r.T.Context(), got.Again, visit.Cookie, choices)
		r.Must(err)
		got = visit.Return("n1")
	}
	if got.Outcome != connect.OutcomeDone {
		r.T.Fatalf("%s/%s gets %s %s", n.Tenant, n.Account, got.Outcome, got.Reason)
	}
}

func TestALinkAsksWhereItWouldHaveToGuessTheOrganisation(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		list := func(companies ...string) { r.change(func(p *companyProvider) { p.companies = companies }) }
		books := wire.NewLink{Tenant: "acme", Account: "books"}
		r.integrate("crm", consentEndpoints, earlierConsentRules)
		r.consentAndChoose(wire.NewLink{Tenant: "trial", Account: "trial"}, 0)
		r.consentAndChoose(books, 1)
		r.wantFound("fact=company:c1", "books", "trial")

		list("c1", "c2", "c3")
		r.consentAndChoose(books, 0)
		r.consentAndChoose(wire.NewLink{Tenant: "acme", Account: "twin", OnDuplicate: "reconnect"}, 0)
		r.wantFound("tenant=acme", "books")
		r.wantFound("fact=company:c1", "books", "trial")
		r.consentAndChoose(wire.NewLink{Tenant: "globex", Account: "other", OnDuplicate: "reconnect"}, 3)
		r.wantFound("fact=company:c3", "other")

		list("c2")
		time.Sleep(time.Second)
		_, err := r.Core("n1").Accounts().Describe(t.Context(), model.Ref{Tenant: "acme", ID: "books"}, true)
		r.Must(err)
		r.wantFound("unusable=true", "books")
		r.consentAndChoose(books, 1)
		r.wantFound("unusable=true")
		r.wantFound("fact=company:c2", "books")
	})
}

// personListRules describe a provider that lists all companies of a person, one of which a request names in its path.
const personListRules = `"holder_id": "request.sub", "organisation_id": "{company}", "organisation_patterns": ["/companies/{id}"],
	"facts_request": {"url": "https://api.example/me", "list_path": "companies", "fields": {"company": "id"}}`

// consentAndTick lets ada follow a link that offers some companies, and tick those with some numbers.
func (r *profiles) consentAndTick(n wire.NewLink, current []bool, numbers ...int) {
	r.T.Helper()
	n.Integration = "crm"
	visit := r.Invite(n).Answer("code", "ada")
	for try, answer := range [][]int{nil, {1, len(current) + 1}, numbers} { // Only the last one is valid.
		got := visit.Return("n1")
		if got.ChoseNothing != (try > 0) {
			r.T.Errorf("at try %d, the page says that nothing was ticked: %t", try, got.ChoseNothing)
		}
		if !got.AllowsSeveral || !slices.EqualFunc(got.Choices, current, func(c connect.Choice, is bool) bool { return c.IsCurrent == is }) {
			r.T.Fatalf("%s/%s gets %s with the choices %v, want %v", n.Tenant, n.Account, got.Outcome, got.Choices, current)
		}
		_, err := r.Core("n1").Connect.Choose(r.T.Context(), got.Again, visit.Cookie, answer...)
		r.Must(err)
	}
	visit.Want("n1", connect.OutcomeDone)
}

func TestAnAccountGetsOnlyThoseOfAPersonsOrganisationsThatAreMeantForIt(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		list := func(companies ...string) { r.change(func(p *companyProvider) { p.companies = companies }) }
		first, second := wire.NewLink{Tenant: "acme", Account: "first"}, wire.NewLink{Tenant: "globex", Account: "second"}
		r.integrate("crm", consentEndpoints, personListRules)
		r.consentAndChoose(first, 0)
		r.consentAndChoose(wire.NewLink{Tenant: "initech", Account: "limited", ChooseOrganisation: true}, 0)

		list("c1", "c2", "c3")
		r.consentAndTick(second, []bool{false, false, false}, 2)
		r.consentAndTick(first, []bool{true, false, false}, 1, 3)
		r.consentAndTick(second, []bool{false, true, false}, 2)
		r.consentAndChoose(wire.NewLink{Tenant: "initech", Account: "limited"}, 0)
		r.wantFound("organisation_id=c1", "first", "limited")
		r.wantFound("organisation_id=c2", "second")
		r.wantFound("organisation_id=c3", "first")

		r.consentAndTick(first, []bool{true, false, true}, 1, 2, 3)
		r.consentAndTick(first, []bool{true, true, true}, 1, 3)
		r.wantFound("organisation_id=c2", "second")

		r.consentAndTick(wire.NewLink{Tenant: "globex", Account: "twin", OnDuplicate: "reconnect"}, []bool{false, false, false}, 2)
		r.wantFound("tenant=globex", "second")

		list("c2") // The company of the account has left, and only that of another tenant remains.
		time.Sleep(time.Second)
		_, err := r.Core("n1").Accounts().Describe(t.Context(), model.Ref{Tenant: "acme", ID: "first"}, true)
		r.Must(err)
		r.consentAndTick(first, []bool{false}, 1)
		r.wantFound("organisation_id=c2", "first", "second")
	})
}

func TestAPersonChoosesWhereverARequestSelectsTheOrganisation(t *testing.T) {
	const list = `"holder_id": "request.sub", "facts_request": {"url": "https://api.example/me", "list_path": "companies", "fields": {"company": "id"}}`
	for _, id := range []string{"{company}", "element.id"} {
		for _, place := range []string{
			`"api_base_url": "https://api.example/o/{company}"`,
			`"api_base_url": "https://{company}.api.example"`,
			`"api_base_url": "https://api.example", "api_base_urls": ["https://files.example/{company}/v1"]`,
			`"api_base_url": "https://api.example", "organisation_patterns": ["?company={id}"]`,
		} {
			t.Run(id+place, func(t *testing.T) {
				withProfiles(t, 1, func(_ *testing.T, r *profiles) {
					r.integrate("crm", consentEndpoints, list, place, `"organisation_id": "`+id+`"`)
					r.change(func(p *companyProvider) { p.companies = []string{"c1", "c2"} })
					r.consentAndTick(wire.NewLink{Tenant: "globex", Account: "second"}, []bool{false, false}, 2)
					r.wantFound("organisation_id=c1")
					r.wantFound("fact=company:c1")
				})
			})
		}
	}
}

func TestALinkFailsWhileThePersonsOrganisationsCannotBeListed(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, personListRules)
		r.change(func(p *companyProvider) { p.status = http.StatusServiceUnavailable })
		r.Invite(wire.NewLink{Tenant: "acme", Account: "new", Integration: "crm"}).Answer("code", "ada").Want("n1", connect.OutcomeUnidentified)
		r.wantFound("tenant=acme")
	})
}

func TestAnImportWithASpentTokenStillNamesTheOrganisation(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		line := wire.NewAccount{Tenant: "globex", ID: "moved", Integration: "crm"}
		line.Credentials = wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "ada-imported"}
		importLine := func(want string, warns, isDryRun bool) {
			t.Helper()
			for got, err := range r.Admin.ImportAccounts(t.Context(), slices.All([]wire.NewAccount{line}), client.ImportOptions{DryRun: isDryRun}) {
				r.Must(err)
				if got.Result != want || !isDryRun && (got.Warning != "") != warns {
					t.Errorf("the import with %v is %s, with the warning %q", line.Facts, got.Result, got.Warning)
				}
			}
			time.Sleep(time.Minute)
		}
		r.integrate("crm", consentEndpoints, personListRules)
		r.consentAndChoose(wire.NewLink{Tenant: "acme", Account: "first"}, 0)
		importLine(wire.ImportCreated, true, false)
		r.wantFound("organisation_id=c1", "first")

		r.change(func(p *companyProvider) { p.companies = []string{"c1", "c2"} })
		line.Facts = map[string]string{"company": "c2"}
		importLine(wire.ImportKept, false, true)
		r.wantFound("fact=company:c2")
		importLine(wire.ImportKept, false, false)
		r.wantFound("organisation_id=c2", "moved")

		line.Facts = map[string]string{"company": "c1"} // An outdated line moves no account.
		importLine(wire.ImportKept, false, false)
		r.wantFound("fact=company:c2", "moved")
	})
}

// listOnlyRules name the person in the token answer, and the companies only by a fact of the list.
const listOnlyRules = `"subject_field": "hook", "organisation_id": "{company}",
	"facts_request": {"url": "https://api.example/me", "list_path": "companies", "fields": {"company": "id"}}`

func TestAConsentWhoseOrganisationsCannotBeRead(t *testing.T) {
	const refused, done = connect.OutcomeUnidentified, connect.OutcomeDone
	for name, tc := range map[string]struct {
		link   wire.NewLink
		status int
		want   connect.Outcome
	}{
		"a reconnect in an outage":          {wire.NewLink{Account: "books"}, http.StatusServiceUnavailable, refused},
		"a takeover in an outage":           {wire.NewLink{Account: "books", AllowOtherIdentity: true}, http.StatusServiceUnavailable, refused},
		"a choice in an outage":             {wire.NewLink{Account: "new", ChooseOrganisation: true}, http.StatusServiceUnavailable, refused},
		"a new account in an outage":        {wire.NewLink{Account: "new"}, http.StatusServiceUnavailable, done},
		"a reconnect that is forbidden":     {wire.NewLink{Account: "books"}, http.StatusForbidden, refused},
		"a possible duplicate":              {wire.NewLink{Account: "new", OnDuplicate: "reconnect"}, http.StatusForbidden, done},
		"a takeover that is forbidden":      {wire.NewLink{Account: "books", AllowOtherIdentity: true}, http.StatusForbidden, done},
		"a reconnect that has lost a scope": {wire.NewLink{Account: "books", Scopes: []string{"email"}, ReplaceScopes: true}, http.StatusForbidden, done},
	} {
		t.Run(name, func(t *testing.T) {
			withProfiles(t, 1, func(t *testing.T, r *profiles) {
				generation := func() uint64 {
					a, err := r.Stored("n1", model.Ref{Tenant: "acme", ID: "books"})
					r.Must(err)
					return a.Credential.Generation
				}
				r.integrate("crm", consentEndpoints, listOnlyRules)
				r.consent("books", "ada", false)
				before := generation()
				r.change(func(p *companyProvider) { p.companies, p.status = []string{"c2"}, tc.status })
				tc.link.Tenant, tc.link.Integration = "acme", "crm"
				r.Invite(tc.link).Answer("code", "ada").Want("n1", tc.want)
				wantsNewTokens := tc.want == done && tc.link.Account == "books"
				if hasNewTokens := generation() != before; hasNewTokens != wantsNewTokens {
					t.Errorf("the account has new tokens: %t", hasNewTokens)
				}
				r.change(func(p *companyProvider) { p.companies, p.status = []string{"c1"}, 0 })
				r.consent("books", "ada", false)
			})
		})
	}
}
