package profile

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
)

func companyEntry() *catalog.Provider {
	p := &catalog.Provider{APIBaseURL: "https://api.example/{company}"}
	p.FactsRequest = &catalog.FactsRequest{Fields: map[string]string{"company": "id"}, Match: map[string]string{"consent": "consent"}}
	p.OrganisationID, p.OrganisationName = []string{"{company}"}, []string{"element.name"}
	return p
}

// list makes an element of each id. An id that ends with ' is of another consent, and one with ? is assumed.
func list(ids string) (all []Element) {
	for id := range strings.FieldsSeq(ids) {
		id, isOfOther := strings.CutSuffix(id, "'")
		id, isAssumed := strings.CutSuffix(id, "?")
		all = append(all, Element{
			Facts: map[string]string{"company": id}, Statements: model.Statements{"element.name": "Name " + id}, OfGrant: !isOfOther, IsAssumed: isAssumed,
		})
	}
	return all
}

// known reverses summary.
func known(text string) (p model.Profile) {
	text, p.Inferred = strings.CutSuffix(text, " by facts")
	text, p.AllowsSeveral = strings.CutSuffix(text, " freely")
	text, p.Chosen = strings.CutSuffix(text, " chosen")
	for id := range strings.FieldsSeq(text) {
		id, removed := strings.CutPrefix(id, "-")
		p.Organisations = append(p.Organisations, model.Organisation{ID: id, Removed: removed})
	}
	return p
}

// summary lists the ids, with - before those that are removed.
func summary(p model.Profile) string {
	var words []string
	for _, o := range p.Organisations {
		words = append(words, map[bool]string{true: "-"}[o.Removed]+o.ID)
	}
	if p.Chosen {
		words = append(words, "chosen")
	}
	if p.Inferred {
		words = append(words, "by facts")
	}
	if p.Undecided {
		words = append(words, "undecided")
	}
	if p.AllowsSeveral {
		words = append(words, "freely")
	}
	return strings.Join(words, " ")
}

func TestWhichOrganisationsAnAccountHas(t *testing.T) {
	for name, c := range map[string]struct {
		consent, failed   bool
		known, had, lists string
		want, wantFact    string
	}{
		"a consent takes only its own":                 {consent: true, lists: "a' b c", want: "b c", wantFact: "b,c"},
		"a consent guesses nothing":                    {consent: true, lists: "a' b'"},
		"a site that is listed for each product":       {consent: true, lists: "a a", want: "a", wantFact: "a"},
		"a reconnect keeps the choice":                 {consent: true, known: "b chosen", lists: "a b", want: "b chosen", wantFact: "b"},
		"a reconnect without the chosen one":           {consent: true, known: "b chosen", lists: "a", want: "-b chosen"},
		"a reconnect that adds nothing":                {consent: true, known: "b", lists: "a?", want: "-b"},
		"a consent that adds nothing":                  {consent: true, lists: "a?", want: "a", wantFact: "a"},
		"a reconnect of a company that was connected":  {consent: true, known: "b", lists: "a' b'", want: "b", wantFact: "b"},
		"a reconnect brings a removed one back":        {consent: true, known: "-b", lists: "a' b", want: "b", wantFact: "b"},
		"a reconnect whose request fails":              {consent: true, failed: true, known: "b chosen", want: "b chosen"},
		"a later list adds none":                       {known: "a", lists: "a b", want: "a", wantFact: "a"},
		"another tenant has connected it, too":         {known: "a", lists: "a' b'", want: "a", wantFact: "a"},
		"only another tenant's company is left":        {known: "a", lists: "b", want: "-a"},
		"an empty list":                                {known: "a b", want: "-a -b"},
		"one of two is gone":                           {known: "a b", lists: "b", want: "-a b", wantFact: "b"},
		"it is listed again":                           {known: "-a", lists: "a", want: "a", wantFact: "a"},
		"another spelling":                             {known: "A", lists: "a", want: "a", wantFact: "a"},
		"a failed request removes nothing":             {failed: true, known: "a b", had: "a,b", want: "a b"},
		"an import without facts":                      {lists: "a' b", want: "b", wantFact: "b"},
		"an import has named one":                      {had: "b", lists: "a b", want: "b chosen by facts", wantFact: "b"},
		"an earlier version has joined two":            {had: "a,b", lists: "a' b' c'", want: "a b", wantFact: "a,b"},
		"the company of an earlier version has left":   {had: "a", lists: "b'", want: "-a"},
		"joined facts are not taken for one company's": {failed: true, had: "a,b"},
	} {
		p, facts := Build(companyEntry(), Evidence{
			Facts: map[string]string{"company": c.had}, Elements: list(c.lists), IsList: !c.failed, IsUnanswered: c.failed, Known: known(c.known), IsNew: c.consent,
		})
		if got := summary(p); got != c.want || facts["company"] != c.wantFact {
			t.Errorf("%s: %q with the fact %q, want %q with %q", name, got, facts["company"], c.want, c.wantFact)
		}
	}
}

func TestEachOrganisationHasItsOwnAddressAndCanBeChosen(t *testing.T) {
	p, facts := Build(companyEntry(), Evidence{Elements: list("a b"), IsList: true, IsNew: true})
	in := model.Import{Profile: &p, Facts: facts}
	Choose(&in, []int{2})
	if o := in.Profile.Organisations[0]; summary(*in.Profile) != "b chosen" || o.Name != "Name b" || o.APIURL != "https://api.example/b" || in.Facts["company"] != "b" {
		t.Errorf("after the choice: %+v with the facts %v", in.Profile, in.Facts)
	}
}

func TestAnotherPersonDoesNotInheritAChoice(t *testing.T) {
	earlier := known("b chosen")
	earlier.Holder.ID = "ada"
	for holder, want := range map[string]string{"ada": "-b chosen", "": "-b chosen", "bob": "c"} {
		if p, _ := Build(companyEntry(), Evidence{HolderID: holder, Elements: list("c"), IsList: true, IsNew: true, Known: earlier}); summary(p) != want {
			t.Errorf("%q gets %q, want %q", holder, summary(p), want)
		}
	}
}

func TestALongListIsCut(t *testing.T) {
	var ids []string
	for i := range model.MaxOrganisations + 1 {
		ids = append(ids, fmt.Sprint(i))
	}
	p, _ := Build(companyEntry(), Evidence{Elements: list(strings.Join(ids, " ")), IsList: true, IsNew: true})
	if len(p.Organisations) != model.MaxOrganisations || !p.Truncated {
		t.Errorf("%d organisations, truncated: %v", len(p.Organisations), p.Truncated)
	}
}

func TestWhatAHolderKeepsOfTheEarlierOne(t *testing.T) {
	ada := model.Holder{ID: "1", Name: "Ada", Email: "ada@acme.example"}
	for name, c := range map[string]struct {
		consent bool
		id      string
		want    model.Holder
	}{
		"the same credential":    {false, "", model.Holder{ID: "1", Name: "New", Email: ada.Email}},
		"an id of another kind":  {false, "x", model.Holder{ID: "1", Name: "New", Email: ada.Email}},
		"the same person":        {true, "1", model.Holder{ID: "1", Name: "New", Email: ada.Email}},
		"another person":         {true, "2", model.Holder{ID: "2", Name: "New"}},
		"a consent without a id": {true, "", model.Holder{Name: "New"}},
	} {
		e := Evidence{Statements: model.Statements{"userinfo.name": "New"}, HolderID: c.id, Known: model.Profile{Holder: ada}, IsNew: c.consent}
		if p, _ := Build(&catalog.Provider{}, e); p.Holder != c.want {
			t.Errorf("%s: %+v, want %+v", name, p.Holder, c.want)
		}
	}
}

func holderOf(id, name, email string) model.Holder {
	p, _ := Build(&catalog.Provider{}, Evidence{HolderID: id, Statements: model.Statements{"userinfo.name": name, "userinfo.email": email}})
	return p.Holder
}

func TestOrdinaryTextsStayAndOthersAreCleaned(t *testing.T) {
	for name, want := range map[string]string{
		"Zoë O'Neil <b>":         "Zoë O'Neil <b>",
		"می\u200cخواهم":          "می\u200cخواهم",
		" Ada\r\n\tLovelace ":    "Ada Lovelace",
		"Ada\x1b[2J\u202eevil":   "Ada[2Jevil",
		"Ada\U000e0041\xff":      "Ada",
		strings.Repeat("é", 500): strings.Repeat("é", 98) + "…",
	} {
		if got := holderOf("", name, "").Name; got != want {
			t.Errorf("the name %q became %q", name, got)
		}
	}
	for email, want := range map[string]string{
		" Ada+x@Acme.example ": "Ada+x@Acme.example", "用户@例子.example": "用户@例子.example",
		"ada": "", "@acme": "", "ada@": "", "ada@acme\nBcc: x": "", "a d@acme": "", strings.Repeat("a", 300) + "@acme": "",
	} {
		if got := holderOf("", "", email).Email; got != want {
			t.Errorf("the address %q became %q", email, got)
		}
	}
}

func FuzzTextsAreSafeAndBounded(f *testing.F) {
	f.Add("\x00\u2028\xf0" + strings.Repeat("a@b", 100))
	f.Fuzz(func(t *testing.T, text string) {
		h := holderOf(text, text, text)
		for _, got := range []string{h.ID, h.Name, h.Email} {
			if len(got) > maxID || !utf8.ValidString(got) || strings.ContainsFunc(got, isUnsafe) {
				t.Errorf("%q became %q", text, got)
			}
		}
		if h.ID != "" && h.ID != text {
			t.Errorf("the id %q was changed to %q", text, h.ID)
		}
	})
}
