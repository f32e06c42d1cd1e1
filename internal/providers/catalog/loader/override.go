package loader

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/fieldcheck"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/inherit"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
	"github.com/grantd/grantd/internal/providers/catalog/validate"
)

// Override returns a copy of the provider with the settings of an integration, which have
// the names and the form of the catalogue's files. null removes a value. url_variables are
// merged with those of the provider. The result is checked like a file of the catalogue.
//
// Errors are *[FieldError], joined if there are several, in a stable order. They never
// show a value.
func Override(p catalog.Provider, settings map[string]json.RawMessage) (catalog.Provider, error) {
	p, wrong := overridden(p, settings)
	if err := wrong.Err(); err != nil {
		return catalog.Provider{}, err
	}
	return p, nil
}

// Reapply is [Override] for settings that were accepted earlier, when the provider's entry
// may have been different. An update of the catalogue must not disable an integration. So
// settings that no longer fit the entry still apply, and are returned as clashes.
func Reapply(p catalog.Provider, settings map[string]json.RawMessage) (with catalog.Provider, clashes, err error) {
	p, all := overridden(p, settings)
	wrong, apart := all.Split()
	if err := wrong.Err(); err != nil {
		return catalog.Provider{}, nil, err
	}
	return p, apart.Err(), nil
}

// JoinLines returns settings in which a field of lines is one text, as answers of the API have it. It can
// also be given as a list.
func JoinLines(settings map[string]json.RawMessage) map[string]json.RawMessage {
	joined := maps.Clone(settings)
	for name, raw := range settings {
		f, known := catalog.FieldNamed(name)
		if !known {
			continue
		}
		var list []string
		if f.HasLines() && json.Unmarshal(raw, &list) == nil && list != nil {
			joined[name], _ = json.Marshal(strings.Join(list, "\n")) // which cannot fail for a text
		}
	}
	return joined
}

func overridden(p catalog.Provider, settings map[string]json.RawMessage) (catalog.Provider, fieldcheck.Problems) {
	below := p
	p = p.Clone()
	var wrong fieldcheck.Problems
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		f, known := catalog.FieldNamed(name)
		switch {
		case !known:
			wrong.Unknown(name, catalog.Fields)
			continue
		case f.EntryOnly:
			wrong.Add(name, "describes the catalogue's entry and cannot be replaced")
			continue
		}
		if err := put(&p, f, settings[name]); err != nil {
			wrong.Add(name, "%s", err)
		}
	}
	given := func(name string) bool { return settings[name] != nil }
	inherit.Layer{Entry: &p, Below: &below, Given: given, Builtin: builtinEntry}.Fit()
	if wrong == nil {
		wrong = append(wrong, referenceProblems(p, settings)...)
	}
	if wrong == nil {
		wrong = append(wrong, validate.Settings(&p)...)
	}
	return p, wrong
}

// referenceProblems finds values of variables that refer to others. Only an entry of the
// catalogue can have these.
func referenceProblems(p catalog.Provider, settings map[string]json.RawMessage) (wrong fieldcheck.Problems) {
	var own catalog.Provider
	if f, _ := catalog.FieldNamed("url_variables"); f.Set(&own, settings[f.Name]) != nil {
		return nil
	}
	given := own.URLVariables
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if placeholder.HasReferences(given[name]) {
			wrong.Add("url_variables", "%s", hosts.VariableOf(&p, name).ValueProblem(given[name]))
		}
	}
	return wrong
}

// put sets a field. url_variables are merged with the existing ones.
func put(p *catalog.Provider, f catalog.Field, raw json.RawMessage) error {
	before := p.URLVariables
	if err := f.Set(p, raw); err != nil {
		return err
	}
	if f.Name == "url_variables" && len(before) > 0 {
		p.URLVariables = placeholder.Overlay(before, p.URLVariables)
	}
	return nil
}
