package dashboard

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
)

// codesIn returns the strings in some packages that are constants with a matching name or type, or that are given
// to a field with a matching name.
func codesIn(t *testing.T, pattern string, packages ...string) (codes []string) {
	t.Helper()
	matches := regexp.MustCompile("^(" + pattern + ")$").MatchString
	add := func(name, value ast.Expr) {
		if field, ok := name.(*ast.SelectorExpr); ok {
			name = field.Sel
		}
		id, isName := name.(*ast.Ident)
		literal, isLiteral := value.(*ast.BasicLit)
		if !isName || !isLiteral || !matches(id.Name) {
			return
		}
		if code, err := strconv.Unquote(literal.Value); err == nil && code != "" && !strings.Contains(code, " ") {
			codes = append(codes, code)
		}
	}
	for _, file := range sourcesOf(t, packages) {
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.ValueSpec:
				for i, value := range n.Values {
					add(n.Names[i], value)
					add(n.Type, value)
				}
			case *ast.AssignStmt:
				for i, value := range n.Rhs {
					add(n.Lhs[i], value)
				}
			case *ast.KeyValueExpr:
				add(n.Key, n.Value)
			}
		}
	}
	if len(codes) == 0 {
		t.Fatalf("%v declare no %s", packages, pattern)
	}
	return codes
}

func sourcesOf(t *testing.T, packages []string) (files []*ast.File) {
	t.Helper()
	for _, folder := range packages {
		names, err := filepath.Glob(filepath.Join("../../..", folder, "*.go"))
		if err != nil || len(names) == 0 {
			t.Fatalf("%s has no sources: %v", folder, err)
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
		}
	}
	return files
}

// TestEveryCodeHasASentence reads the codes from the sources, so that it fails when somebody adds one.
func TestEveryCodeHasASentence(t *testing.T) {
	const types = "internal/model"
	for _, c := range []struct {
		table string
		codes []string
		text  func(code string) string
	}{
		{"lines", codesIn(t, "What", types), func(code string) string { return lines[code] }},
		{"eventLabels", codesIn(t, "EventType", types), func(code string) string { return strings.TrimPrefix(eventLabel(code), code) }},
		{"otherGrants", codesIn(t, "OtherOutcome", types), func(code string) string { return otherGrants[model.OtherOutcome(code)] }},
		{"grantMarks", codesIn(t, "GrantOutcome", types), func(code string) string { return grantMarks[code] }},
		{"grantOrigins", codesIn(t, "GrantOrigin", types), func(code string) string { return grantOrigins[code] }},
		{"unusableMarks", codesIn(t, "UnusableCause", types), func(code string) string { return unusableMarks[code] }},
		{"reasons", codesIn(t, `[Cc]ode([A-Z]\w*)?|[Rr]eason([A-Z]\w*)?|UnusableCause|RefusedConsent|Delay[A-Z]\w*`,
			types, "internal/model/erasure", "internal/oauth", "internal/oauth/grants", "internal/connect", "internal/connect/intake",
			"actors", "actors/protocol", "actors/revocation"), knownReason},
	} {
		for _, code := range c.codes {
			if c.text(code) == "" {
				t.Errorf("the table %s lacks %q", c.table, code)
			}
		}
	}
}

func TestReasonIsExplained(t *testing.T) {
	for _, c := range []struct{ what, reason, want string }{
		{"refresh_failed", "transient:server_error", "trouble of its own"},
		{"refresh_failed", "narrow_token:invalid_scope", "scopes"},
		{"refresh_failed", "terminal:invalid_grant", "the grant has ended"},
		{"link_failed", "invalid_grant", "authorization code"},
		{"link_failed", "Whatever_123", "no explanation"},
		{"calls_failing", "http_418", "HTTP status 418"},
		{"imported", "api_key", "API key"},
		{"refresh_discarded", "superseded", "replaced"},
		{"refresh_failed", "unrecognised:AADSTS1", "no explanation"},
	} {
		if got := explainLine(c.what, c.reason); !strings.Contains(got, c.want) {
			t.Errorf("%s with %s means %q, want %q in it", c.what, c.reason, got, c.want)
		}
	}
}
