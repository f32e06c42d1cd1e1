package fieldgen

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/types"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/scripts/generate/gosource"
)

// field is a field of the catalogue, or a member of one.
type field struct {
	name        string // in files and in the HTTP API
	goName      string
	typ         *fieldType
	description string
	byDefault   string   // what applies if the field is absent; may be empty
	options     []string // what follows the name in its tag
	values      []string // the allowed values; empty if there is no such list
	tag         reflect.StructTag
}

func (f *field) has(option string) bool { return slices.Contains(f.options, option) }

// overridable reports whether an integration can set the field.
func (f *field) overridable() bool { return !f.has("entry") && !f.has("reported") }

// form returns the form of the field's texts.
func (f *field) form() form { return forms[cmp.Or(f.tag.Get("form"), "text")] }

// kind is what a Go type is in JSON. The kinds that JSON Schema has bear its names.
type kind string

const (
	kindString  kind = "string"
	kindBool    kind = "boolean"
	kindInteger kind = "integer"
	kindNumber  kind = "number"
	kindList    kind = "array"
	kindSeconds kind = "seconds"
	kindMap     kind = "map"
	kindStruct  kind = "struct"
)

// fieldType is the Go type of a field.
type fieldType struct {
	kind    kind
	pointer bool
	name    string     // of a type that package catalog declares
	doc     string     // of a struct
	elem    *fieldType // of a list or a map
	members []*field   // of a struct
}

// innermost returns the type of the values that a list or a map finally holds, or else t itself.
func (t *fieldType) innermost() *fieldType {
	for t.elem != nil {
		t = t.elem
	}
	return t
}

// declarations are those of package catalog.
type declarations struct{ *gosource.Package }

// parseFields returns the fields of the type Provider in the folder, in the order of their topics.
func parseFields(dir string) ([]*field, error) {
	pkg, err := gosource.Parse(dir)
	if err != nil {
		return nil, err
	}
	d := declarations{pkg}
	fields, err := d.fieldsOf("Provider", "field")
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, f := range fields {
		if topicIndex(f) < 0 {
			return nil, fmt.Errorf("%s: topics.go has no topic %q", f.goName, f.tag.Get("topic"))
		}
		if seen[f.name] {
			return nil, fmt.Errorf("%s: another field has the name %s", f.goName, f.name)
		}
		seen[f.name] = true
	}
	slices.SortStableFunc(fields, func(a, b *field) int { return topicIndex(a) - topicIndex(b) })
	return fields, nil
}

// fieldsOf returns the exported fields of a struct and of the structs that it embeds. nameTag is the tag
// that has their names.
func (d declarations) fieldsOf(structName, nameTag string) ([]*field, error) {
	all, err := d.Fields(structName)
	if err != nil {
		return nil, err
	}
	var fields []*field
	for _, declared := range all {
		f, err := d.field(declared, nameTag)
		if err != nil {
			return nil, fmt.Errorf("%s.%s: %w", structName, declared.Name, err)
		}
		fields = append(fields, f)
	}
	return fields, nil
}

func (d declarations) field(declared gosource.Field, nameTag string) (*field, error) {
	f := &field{goName: declared.Name, tag: declared.Tag}
	if f.name, f.options = declared.NameIn(nameTag); f.name == "" {
		return nil, fmt.Errorf("the tag %s is missing; see go doc ./scripts/generate/fieldgen", nameTag)
	}
	description, byDefault, _ := strings.Cut(declared.Doc, "\n\nDefault:")
	f.description, f.byDefault = gosource.OneLine(description), gosource.OneLine(byDefault)
	if !strings.HasSuffix(f.description, ".") {
		return nil, errors.New("the comment above the field must describe it for operators, in whole sentences")
	}
	if nameTag != "field" && f.tag.Get("since") != "" {
		return nil, errors.New("only a field can have the tag since; a new member needs a feature in internal/model/feature/levels.go")
	}
	if err := checkTags(f); err != nil {
		return nil, err
	}
	var err error
	if f.typ, err = d.typeOf(declared.Type); err != nil {
		return nil, err
	}
	if f.values = strings.Fields(f.tag.Get("values")); len(f.values) == 0 {
		f.values = d.ValuesOf(f.typ.innermost().name)
	}
	return f, nil
}

func checkTags(f *field) error {
	for _, option := range f.options {
		if !slices.Contains([]string{"entry", "always", "reported", "omitempty"}, option) {
			return fmt.Errorf("the option %q is not known", option)
		}
	}
	for _, key := range []string{"form", "keys"} {
		if name, given := f.tag.Lookup(key); given && forms[name].label == "" {
			return fmt.Errorf("forms.go has no form %q", name)
		}
	}
	for _, key := range []string{"min", "max", "minlen", "maxlen"} {
		if text, given := f.tag.Lookup(key); given {
			if _, err := strconv.ParseUint(text, 10, 64); err != nil {
				return fmt.Errorf("the tag %s must be a whole number", key)
			}
		}
	}
	return nil
}

var basicKinds = map[string]kind{
	"string": kindString, "bool": kindBool, "int": kindInteger, "float64": kindNumber, "time.Duration": kindSeconds,
}

func (d declarations) typeOf(expr ast.Expr) (*fieldType, error) {
	name := types.ExprString(expr)
	if k, ok := basicKinds[name]; ok {
		return &fieldType{kind: k}, nil
	}
	switch expr := expr.(type) {
	case *ast.StarExpr:
		t, err := d.typeOf(expr.X)
		if err == nil {
			t.pointer = true
		}
		return t, err
	case *ast.ArrayType:
		elem, err := d.typeOf(expr.Elt)
		return &fieldType{kind: kindList, elem: elem}, err
	case *ast.MapType:
		if types.ExprString(expr.Key) == "string" {
			elem, err := d.typeOf(expr.Value)
			return &fieldType{kind: kindMap, elem: elem}, err
		}
	case *ast.Ident:
		switch underlying := d.Types[name].Expr.(type) {
		case *ast.StructType:
			members, err := d.fieldsOf(name, "json")
			return &fieldType{kind: kindStruct, name: name, doc: d.Types[name].Doc, members: members}, err
		case *ast.Ident:
			if underlying.Name == "string" {
				return &fieldType{kind: kindString, name: name}, nil
			}
		}
	}
	return nil, fmt.Errorf("the type %s is not supported", name)
}
