package connectpage

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
)

func TestARefusalMarksWhatPeopleCanCorrect(t *testing.T) {
	key, site := connect.Input{Variable: connect.Variable{Name: "key"}, Secret: true}, connect.Input{Variable: connect.Variable{Name: "site"}}
	made := connect.Input{Variable: connect.Variable{Name: "made"}, Secret: true, Generated: true}
	for _, c := range []struct {
		inputs  []connect.Input
		refusal connect.Refusal
		want    []string
	}{
		{[]connect.Input{key, site}, connect.Refusal{Code: model.CodeValuesRefused}, []string{"key"}},
		{[]connect.Input{key, site}, connect.Refusal{Code: model.CodeNoSuchAccount, Names: []string{"site"}}, []string{"site"}},
		{[]connect.Input{key, site}, connect.Refusal{Code: connect.RefusalAway}, nil},
		{[]connect.Input{made, site}, connect.Refusal{Code: model.CodeValuesRefused}, []string{"site"}},
	} {
		p, err := Enter(connect.View{Inputs: c.inputs}, nil, &c.refusal, "en")
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range p.Form.Variables {
			if f.Wrong {
				got = append(got, f.Name)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%+v marks %q, want %q", c.refusal, got, c.want)
		}
	}
}

func TestARefusalQuotesTheProviderInEveryLanguage(t *testing.T) {
	l, err := load()
	if err != nil {
		t.Fatal(err)
	}
	const message = "shop_not_permitted: ask {product}"
	for _, texts := range l.all {
		p, err := Enter(connect.View{}, nil, &connect.Refusal{Code: model.CodeValuesLimited, ProviderMessage: message}, texts.language)
		if err != nil || !strings.Contains(p.Problem, message) {
			t.Errorf("%s: %q, %v", texts.language, p.Problem, err)
		}
	}
}

// The same form asks for passwords, which people neither copy nor create anew, and which are not keys.
func TestTheFormFitsAPassword(t *testing.T) {
	l, err := load()
	if err != nil {
		t.Fatal(err)
	}
	onlyForKeys := map[string]string{
		"en": "key|cop[yi]", "de": "schlüssel|kopier", "es": "clave|c[oó]pi", "fr": "clé|copi", "it": "chiave|copia", "ja": "キー|コピー",
		"nl": "sleutel|kopi", "pl": "klucz|kopi", "pt": "chave|copi", "sv": "nyckel|kopi",
	}
	v := connect.View{Provider: "Payroll", Again: true, Untested: true, Scopes: []connect.Scope{{Name: "read"}}, Inputs: []connect.Input{{Variable: connect.Variable{Name: "password"}, Secret: true}}}
	all := []connect.Refusal{{Code: model.CodeValuesLimited, Missing: v.Scopes}}
	for code := range refusals {
		all = append(all, connect.Refusal{Code: code})
	}
	for _, texts := range l.all {
		unfit := regexp.MustCompile("(?i)" + onlyForKeys[texts.language])
		for _, refusal := range all {
			p, err := Enter(v, nil, &refusal, texts.language)
			if text := strings.Join(append(p.Text, p.Problem, p.Small), " "); err != nil || unfit.MatchString(text) {
				t.Errorf("%s, %s: %q, %v", texts.language, refusal.Code, text, err)
			}
		}
	}
}

func TestTheFormCanBeCancelledIfThereIsAWayBack(t *testing.T) {
	for _, to := range []string{"", "https://app.example.com/back"} {
		p, err := Enter(connect.View{CancelURL: to}, nil, nil, "de")
		if err != nil {
			t.Fatal(err)
		}
		if (p.Next != nil) != (to != "") || p.Next != nil && *p.Next != (Link{URL: to, Text: "Abbrechen"}) {
			t.Errorf("with the URL %q, the link is %+v", to, p.Next)
		}
	}
}
