package profile

import (
	"cmp"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/catalogtest"
)

func personListEntry() *catalog.Provider {
	entry := companyEntry()
	entry.FactsRequest.Match = nil // Only its base URL says that a request selects the organisation.
	return entry
}

func TestWhichEntriesListAllOrganisationsOfAPerson(t *testing.T) {
	for want, ids := range map[bool][]string{
		true:  {"atlassian", "atlassian-gov", "basecamp", "clickup", "docusign", "docusign-demo", "freshbooks", "harvest", "webflow"},
		false: {"xero", "atlassian-client", "docusign-client", "close", "slack"},
	} {
		for _, id := range ids {
			if entry := catalogtest.Entry(t, id); ListsAllOfPerson(&entry) != want {
				t.Errorf("%s: %t", id, !want)
			}
		}
	}
}

func TestWhatAConsentGivesFromThePersonsList(t *testing.T) {
	// An empty expectation repeats the one before it.
	for name, c := range map[string]struct{ known, lists, never, ifUnclear, always string }{
		"the only site":                  {"", "a", "a", "", "a chosen"},
		"one site with two products":     {"", "a a", "a", "", "a chosen"},
		"several for a new account":      {"", "a b", "chosen", "a b undecided freely", "a b undecided"},
		"the account has all of them":    {"a b", "a b", "a b", "a b undecided freely", "a b undecided"},
		"the person has another one":     {"a", "a b", "a", "a b undecided freely", "a b undecided"},
		"one of two has left":            {"a -b", "a", "a", "", "a chosen"},
		"a ticked one can get company":   {"a chosen freely", "a b", "a", "a b undecided freely", "a b undecided"},
		"an imported one can too":        {"a chosen by facts", "a b", "a", "a b undecided freely", "a b undecided"},
		"the choice of one stays":        {"a chosen", "a b", "a chosen", "", "a b undecided"},
		"the chosen one has left":        {"a chosen", "b", "-a chosen", "b undecided", ""},
		"another one is selected":        {"a", "b", "b", "b undecided freely", "b undecided"},
		"several replace a removed one":  {"-a", "b c", "-a", "b c undecided freely", "b c undecided"},
		"one replaces a removed one":     {"-a", "b", "b", "", "b chosen"},
		"another tenant's one does not":  {"-a", "b'", "-a", "b undecided freely", "b undecided"},
		"an account without any chooses": {" chosen", "a b", "chosen", "a b undecided freely", "a b undecided"},
	} {
		want := ""
		for mode, expected := range []string{model.ChooseNever: c.never, model.ChooseIfUnclear: c.ifUnclear, model.ChooseAlways: c.always} {
			want = cmp.Or(expected, want)
			e := Evidence{Elements: list(c.lists), IsList: true, IsNew: true, Known: known(c.known), Choice: model.ChoiceMode(mode)}
			e.Known.Chosen = e.Known.Chosen && e.Choice != model.ChooseAlways // as a link does
			p, facts := Build(personListEntry(), e)
			if summary(p) != want || p.Undecided && len(facts) > 0 {
				t.Errorf("%s, mode %d: %q with %v, want %q", name, mode, summary(p), facts, want)
			}
		}
	}
}

func TestWhatADescriptionGivesFromThePersonsList(t *testing.T) {
	for name, c := range map[string]struct{ known, had, lists, want, wantFact string }{
		"an import with one site":      {lists: "a", want: "a", wantFact: "a"},
		"an import among several":      {lists: "a b", want: "chosen"},
		"only another tenant's site":   {lists: "a'", want: "chosen"},
		"only one of them remains":     {known: " chosen", lists: "b", want: "chosen"},
		"an import that names two":     {known: " chosen", had: "a,c", lists: "a b c", want: "a c", wantFact: "a,c"},
		"an account keeps what it has": {known: "a b", had: "a,b", lists: "a b c", want: "a b", wantFact: "a,b"},
		"a choice stays as it is":      {known: "a chosen freely", had: "a", lists: "a b", want: "a chosen freely", wantFact: "a"},
	} {
		e := Evidence{Elements: list(c.lists), IsList: true, Known: known(c.known), Facts: map[string]string{"company": c.had}}
		if p, facts := Build(personListEntry(), e); summary(p) != c.want || facts["company"] != c.wantFact {
			t.Errorf("%s: %q with %v", name, summary(p), facts)
		}
	}
}

func TestWhatAConsentForAWholeLoginGives(t *testing.T) {
	const link, never, always = model.ChooseIfUnclear, model.ChooseNever, model.ChooseAlways
	entry := personListEntry()
	entry.ConsentCoversLogin = true
	unassigned := model.Profile{Chosen: true, Unassigned: known("a b").Organisations}
	for name, c := range map[string]struct {
		Evidence
		lists, want, wantUnassigned, wantFact string
	}{
		"the only one":             {Evidence{IsNew: true, Choice: link}, "a", "a", "", "a"},
		"a first link":             {Evidence{IsNew: true, Choice: link}, "a b", "chosen", "a b", ""},
		"a link that chooses":      {Evidence{IsNew: true, Choice: always}, "a b", "a b undecided", "", ""},
		"a further link":           {Evidence{IsNew: true, Choice: link, Reconnects: true, Known: unassigned}, "a b", "a b undecided freely", "", ""},
		"a further exchange":       {Evidence{IsNew: true, Choice: never, Reconnects: true, Known: unassigned}, "a b", "chosen", "a b", ""},
		"an exchange adds none":    {Evidence{IsNew: true, Choice: never, Reconnects: true, Known: known("a")}, "a b", "a", "", "a"},
		"an import":                {Evidence{}, "a b", "chosen", "a b", ""},
		"an import that names one": {Evidence{Known: unassigned, Facts: map[string]string{"company": "b"}}, "a b", "b chosen by facts", "", "b"},
		"only one remains":         {Evidence{Known: unassigned}, "b", "chosen", "b", ""},
		"the list fails":           {Evidence{Known: unassigned}, "", "chosen", "a b", ""},
		"an account that has both": {Evidence{Known: known("a b")}, "a b c", "a b", "", "a,b"},
	} {
		c.Elements, c.IsList = list(c.lists), c.lists != ""
		p, facts := Build(entry, c.Evidence)
		others := summary(model.Profile{Organisations: p.Unassigned})
		if summary(p) != c.want || others != c.wantUnassigned || facts["company"] != c.wantFact {
			t.Errorf("%s: %q and the unassigned %q, with %v", name, summary(p), others, facts)
		}
	}
}

func TestSeveralOrganisationsCanBeChosen(t *testing.T) {
	p, facts := Build(personListEntry(), Evidence{Elements: list("a b c"), IsList: true, IsNew: true, Choice: model.ChooseIfUnclear})
	in := model.Import{Profile: &p, Facts: facts}
	Choose(&in, []int{1, 3})
	if summary(*in.Profile) != "a c chosen freely" || in.Facts["company"] != "a,c" {
		t.Errorf("%q with %v", summary(*in.Profile), in.Facts)
	}
}

func TestAnImportThatNamesNoOrganisationGetsAWarning(t *testing.T) {
	for _, c := range []struct{ provider, cloudID, want string }{
		{"atlassian", "", "--map facts.cloud_id=COLUMN"},
		{"atlassian", "a", ""},
		{"basecamp", "", "--map facts.account_id=COLUMN"},
		{"clickup", "", "send a link"},
		{"docusign", "", "--map facts.account_id=COLUMN"},
		{"xero", "", ""},
	} {
		entry := catalogtest.Entry(t, c.provider)
		got := ImportWarning(&entry, map[string]string{"cloud_id": c.cloudID})
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%+v: %q", c, got)
		}
	}
}
