package connectpage

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/install"
)

// constantsOf returns the values of a package's exported constants whose names match.
func constantsOf(t *testing.T, folder, pattern string) (values []string) {
	t.Helper()
	files, _ := filepath.Glob(folder + "/*.go")
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok || !regexp.MustCompile(pattern).MatchString(spec.Names[0].Name) {
				continue
			}
			literal, ok := spec.Values[0].(*ast.BasicLit)
			if !ok {
				t.Fatalf("%s is no literal", spec.Names[0])
			}
			value, _ := strconv.Unquote(literal.Value)
			values = append(values, value)
		}
	}
	if len(values) == 0 {
		t.Fatalf("%s has no constant %s", folder, pattern)
	}
	return values
}

func TestEveryCodeHasASentence(t *testing.T) {
	english, err := textsFor("en")
	if err != nil {
		t.Fatal(err)
	}
	want := func(code, name string) {
		if len(english.messages[name]) == 0 {
			t.Errorf("%s has no text", code)
		}
	}
	for _, code := range constantsOf(t, "../../connect", "^Outcome") {
		want(code, outcomes[connect.Outcome(code)])
	}
	for _, code := range constantsOf(t, "../../connect", "^Refusal") {
		want(code, refusals[code])
	}
	for _, code := range constantsOf(t, "../../connect/install", "^Outcome") {
		if outcome := install.Outcome(code); outcome != install.OutcomeRedirect {
			want(code, installPages[outcome].message)
		}
	}
	for code, name := range providerErrors {
		want(code, name)
	}
	for name := range messages {
		want(name, name)
	}
}

func TestEveryPageButASuccessHasAWayOn(t *testing.T) {
	saysHow := regexp.MustCompile(`(?i)ask (the person|an owner)|tell the|open the (approval )?link|load this page again`)
	for outcome := range outcomes {
		for _, r := range []connect.Result{
			{}, {Again: "state"}, {Entered: true}, {Entered: true, Again: "link"}, {Installed: true}, {SignedInAs: connect.Who{IsHolder: true}},
			{Missing: []connect.Scope{{Name: "write"}}}, {Missing: []connect.Scope{{Name: "write"}}, KeepsFirstScopes: true},
			{Reason: "not_administrator"}, {Reason: "app_lacks_permission"},
		} {
			r.Outcome = outcome
			p, err := Result(r, "en")
			if _, isKnown := messages[messageOf(&r)]; err != nil || !isKnown {
				t.Fatalf("%+v has no message: %v", r, err)
			}
			text := p.Small
			for _, line := range p.Text {
				text += " " + line
			}
			if !p.Connected && p.Form == nil && p.Next == nil && p.Reload == 0 && !saysHow.MatchString(text) {
				t.Errorf("%+v: %q", r, text)
			}
		}
	}
}
