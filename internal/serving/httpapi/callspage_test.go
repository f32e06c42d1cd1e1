package httpapi_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

var update = flag.Bool("update", false, "write docs/generated/http-calls.md from openapi.json")

const callsPageFile = "../../../docs/generated/http-calls.md"

const callsPageHead = `# HTTP calls

<!-- Generated from internal/serving/httpapi/openapi.json by: go test ./internal/serving/httpapi -run TestCallsPage -update -->

This page lists every call of grantd's HTTP API, and then the [objects](#objects) in their requests and answers. It leaves out the objects that occur only in answers to the calls for operators. [HTTP API](../reference/http-api.md) explains API keys, errors and paging. An *operator key* is a key with the permission ` + "`admin`" + ` for all tenants, integrations and accounts.

Each node serves the source of this page at ` + "`/openapi.json`" + `. That document also describes the answers to the calls for operators.
`

// applicationTags are the groups of calls that applications make. These calls must have
// examples, and the page describes the objects in their answers.
var applicationTags = []string{"Accounts", "Imports", "Links", "Sessions", "Proxy", "Events and webhooks", "Integrations", "API keys"}

// operation is a call of the API, or a message that grantd sends to a webhook.
type operation struct {
	*openapi3.Operation
	methods []string // several, if they do the same
	path    string   // empty for a webhook
}

// isForApplications reports whether applications make the call, as opposed to operators,
// browsers and providers.
func (o operation) isForApplications() bool {
	isOpen := o.path != "" && o.Security != nil && len(*o.Security) == 0
	return slices.Contains(applicationTags, o.Tags[0]) && !isOpen && !strings.HasSuffix(o.Description, "an operator key.")
}

// operations returns the document's operations in the order in which its text has them.
func operations(t *testing.T, doc *openapi3.T, text []byte) (all []operation) {
	t.Helper()
	add := func(path string, item *openapi3.PathItem) {
		for method, op := range item.Operations() {
			if len(op.Tags) != 1 || doc.Tags.Get(op.Tags[0]) == nil {
				t.Fatalf("%s %s needs exactly one of the document's tags", method, path)
			}
			all = append(all, operation{op, []string{method}, path})
		}
	}
	for path, item := range doc.Paths.Map() {
		add(path, item)
	}
	for _, item := range doc.Webhooks {
		add("", item)
	}
	place := func(o operation) int { return bytes.Index(text, fmt.Appendf(nil, `"operationId": %q`, o.OperationID)) }
	slices.SortFunc(all, func(a, b operation) int { return place(a) - place(b) })
	return all
}

// callsPage writes docs/generated/http-calls.md.
type callsPage struct {
	strings.Builder
	doc     *openapi3.T
	text    []byte   // of the document
	objects []string // the schemas that the page has linked to, in that order
}

func (p *callsPage) printf(format string, args ...any) { _, _ = fmt.Fprintf(p, format, args...) }

func (p *callsPage) writeCalls(all []operation) {
	for _, tag := range p.doc.Tags {
		var group []operation
		for _, o := range all {
			if last := len(group) - 1; last >= 0 && group[last].path == o.path && group[last].Summary == o.Summary {
				group[last].methods = append(group[last].methods, o.methods...)
			} else if o.Tags[0] == tag.Name {
				group = append(group, o)
			}
		}
		p.printf("\n## %s\n\n%s\n", tag.Name, tag.Description)
		for _, o := range group {
			p.writeCall(o)
		}
	}
}

func (p *callsPage) writeCall(o operation) {
	description, permission, _ := strings.Cut(o.Description, " Permission: ")
	p.printf("\n### %s\n\n`%s %s`\n\n%s\n\n", o.Summary, strings.Join(o.methods, ", "), cmp.Or(o.path, "(your URL)"), description)
	if o.path != "" {
		p.printf("- Permission: %s\n", cmp.Or(permission, "none."))
	}
	object := func(content openapi3.Content) string {
		if m := content.Get("application/json"); m != nil && m.Schema != nil && m.Schema.Ref != "" {
			return p.typeOf(m.Schema)
		}
		return ""
	}
	answer := func(content openapi3.Content) string {
		if !o.isForApplications() {
			return ""
		}
		return object(content)
	}
	if o.RequestBody != nil {
		if name := object(o.RequestBody.Value.Content); name != "" {
			p.printf("- Body: %s.\n", name)
		}
	}
	answers := o.Responses.Map()
	for _, status := range slices.Sorted(maps.Keys(answers)) {
		if r := answers[status]; r.Ref == "" { // the shared ones are the errors, which docs/reference/http-api.md explains
			label := "Answer " + status
			if status == "default" && o.path == "" {
				label = "Any other answer"
			} else if status == "default" {
				label = "Answer"
			}
			p.printf("- %s: %s", label, *r.Value.Description)
			if name := answer(r.Value.Content); name != "" {
				p.printf(" See %s.", name)
			}
			p.printf("\n")
		}
	}
	head := "\n| parameter | in | meaning |\n|---|---|---|\n"
	for _, ref := range o.Parameters {
		if v := ref.Value; v.In != openapi3.ParameterInPath && v.Description != "" {
			p.printf("%s| `%s` | %s | %s |\n", head, v.Name, v.In, v.Description)
			head = ""
		}
	}
}

// typeOf describes the type of a value. It links to named objects, and notes them for writeObjects.
func (p *callsPage) typeOf(ref *openapi3.SchemaRef) string {
	s := ref.Value
	switch {
	case ref.Ref != "" && !s.Type.Includes("string"):
		name := path.Base(ref.Ref)
		if !slices.Contains(p.objects, name) {
			p.objects = append(p.objects, name)
		}
		return fmt.Sprintf("[%s](#%s)", name, strings.ToLower(name))
	case s.Type.Includes("array"):
		return "list of " + p.typeOf(s.Items)
	case s.Const != nil:
		return fmt.Sprintf("`%v`", s.Const)
	case len(s.Enum) > 0 && len(s.Enum) <= 8: // the manual has tables for the longer ones
		var values []string
		for _, v := range s.Enum {
			values = append(values, fmt.Sprintf("`%v`", v))
		}
		return strings.Join(values, ", ")
	case s.Format == "date-time":
		return "time"
	case s.Type.Includes("string") && s.Type.Includes("number"):
		return "string or number"
	case s.Type == nil:
		return "any"
	}
	return s.Type.Slice()[0]
}

func (p *callsPage) writeObjects() error {
	p.printf("\n## Objects\n\nA field that is marked *required* must be in a request, and is always in an answer.\n")
	for i := 0; i < len(p.objects); i++ { // the list grows while it is written
		name := p.objects[i]
		s := p.doc.Components.Schemas[name].Value
		source := after(after(p.text, `"schemas": {`), fmt.Sprintf("\n      %q: {", name))
		p.printf("\n### %s\n\n%s\n", name, s.Description)
		p.writeFields(s, source)
		for _, part := range s.AllOf {
			if part.Ref == "" {
				p.writeFields(part.Value, source)
			}
		}
		for _, variant := range s.OneOf {
			p.printf("\n**%s**\n", variant.Value.Description)
			p.writeFields(variant.Value, after(source, variant.Value.Description))
		}
		if p.doc.Components.Examples[name] == nil || strings.HasSuffix(name, "List") {
			continue
		}
		var example json.RawMessage // decoded from the text, to keep the order of its fields
		if err := json.NewDecoder(bytes.NewReader(after(p.text, fmt.Sprintf(`%q: {"value":`, name)))).Decode(&example); err != nil {
			return fmt.Errorf("the example %s: %w", name, err)
		}
		var indented bytes.Buffer
		if err := json.Indent(&indented, example, "", "  "); err != nil {
			return err
		}
		p.printf("\n```json\n%s\n```\n", &indented)
	}
	return nil
}

// ignoredField is the description of each field that a request may have, and that grantd ignores.
const ignoredField = "Read-only. It is accepted so that you can send back the answer of a GET."

// writeFields writes an object's fields in the order in which its source text has them.
func (p *callsPage) writeFields(s *openapi3.Schema, source []byte) {
	if len(s.Properties) == 0 {
		return
	}
	place := func(name string) int { return bytes.Index(source, fmt.Appendf(nil, "%q: {", name)) }
	p.printf("\n| field | type | meaning |\n|---|---|---|\n")
	var ignored []string
	for _, name := range slices.SortedFunc(maps.Keys(s.Properties), func(a, b string) int { return place(a) - place(b) }) {
		field, required := s.Properties[name], ""
		if slices.Contains(s.Required, name) {
			required = ", *required*"
		}
		meaning := field.Value.Description
		if meaning == ignoredField {
			ignored = append(ignored, "`"+name+"`")
			continue
		}
		if name == "what" && strings.Contains(meaning, "refreshed") { // the history's long list of values
			meaning = "What happened; see [History](../reference/http-api.md#history)."
		} else if field.Ref != "" && !field.Value.Type.Includes("string") {
			meaning, _, _ = strings.Cut(meaning, ". ") // the object's own section has the rest
			meaning = strings.TrimSuffix(meaning, ".") + "."
		}
		p.printf("| `%s`%s | %s | %s |\n", name, required, p.typeOf(field), meaning)
	}
	if len(ignored) > 0 {
		p.printf("\ngrantd ignores these read-only fields, so that you can send back the answer of a GET: %s.\n", strings.Join(ignored, ", "))
	}
}

// after returns the text after the first occurrence of mark.
func after(text []byte, mark string) []byte {
	_, rest, _ := bytes.Cut(text, []byte(mark))
	return rest
}

func TestCallsPageIsUpToDate(t *testing.T) {
	text := served(t)
	p := &callsPage{doc: load(t, text), text: text}
	p.printf("%s", callsPageHead)
	p.writeCalls(operations(t, p.doc, text))
	p.objects = append(p.objects, "ImportResult") // a line of an answer, so no call links to it
	if err := p.writeObjects(); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(callsPageFile, []byte(p.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if page, err := os.ReadFile(callsPageFile); err != nil || string(page) != p.String() {
		t.Errorf("docs/generated/http-calls.md differs from openapi.json; run this test with -update: %v", err)
	}
}
