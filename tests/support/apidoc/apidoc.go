// Package apidoc lets tests hold grantd to more than openapi.json says to generated clients.
package apidoc

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"
)

type object = map[string]any

// Strict returns an OpenAPI document whose extensions x-extensible-enum, x-const and x-variants have
// become enum, const and oneOf, which validators enforce. Its objects do not say that they can have
// further fields.
func Strict(t testing.TB, document []byte) []byte {
	t.Helper()
	var root any
	if err := json.Unmarshal(document, &root); err != nil {
		t.Fatal(err)
	}
	tighten(root)
	strict, err := json.Marshal(root)
	if err != nil {
		t.Fatal(err)
	}
	return strict
}

func tighten(part any) {
	switch part := part.(type) {
	case []any:
		for _, item := range part {
			tighten(item)
		}
	case object:
		for _, member := range part {
			tighten(member)
		}
		for extension, keyword := range map[string]string{"x-extensible-enum": "enum", "x-const": "const"} {
			if value, ok := part[extension]; ok {
				part[keyword] = value
				delete(part, extension)
			}
		}
		hasFields := part["properties"] != nil || part["allOf"] != nil
		if hasFields && part["additionalProperties"] == true {
			delete(part, "additionalProperties")
		}
		if part["x-variants"] != nil {
			splitVariants(part)
		}
	}
}

// splitVariants gives a schema one alternative for each value of its field "type".
func splitVariants(schema object) {
	all, variants := schema["properties"].(object), schema["x-variants"].(object)
	shared := maps.Clone(all)
	var oneOf []any
	for _, typ := range all["type"].(object)["enum"].([]any) {
		variant := variants[typ.(string)].(object)
		own := object{}
		for _, name := range slices.Concat(variant["required"].([]any), variant["optional"].([]any)) {
			own[name.(string)] = all[name.(string)]
			delete(shared, name.(string))
		}
		own["type"] = object{"type": "string", "const": typ}
		oneOf = append(oneOf, object{"type": "object", "required": variant["required"], "properties": own})
	}
	clear(schema)
	schema["properties"], schema["oneOf"] = shared, oneOf
}
