package catalog

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// Override returns a copy of the provider with the settings of an integration, which have
// the names and the form of the catalogue's files. null removes a value. url_variables are
// merged with those of the provider. The result is checked like a file of the catalogue.
//
// Errors are *[FieldError], joined if there are several, in a stable order. They never
// show a value.
func Override(p Provider, settings map[string]json.RawMessage) (Provider, error) {
	p, wrong := overridden(p, settings)
	if err := wrong.err(); err != nil {
		return Provider{}, err
	}
	return p, nil
}

// Reapply is [Override] for settings that were accepted earlier, when the provider's entry
// may have been different. An update of the catalogue must not disable an integration. So
// settings that no longer fit the entry still apply, and are returned as clashes.
func Reapply(p Provider, settings map[string]json.RawMessage) (with Provider, clashes, err error) {
	p, all := overridden(p, settings)
	wrong, apart := all.split()
	if err := wrong.err(); err != nil {
		return Provider{}, nil, err
	}
	return p, apart.err(), nil
}

// JoinLines returns settings in which a field of lines is one text, as answers of the API have it. It can
// also be given as a list.
func JoinLines(settings map[string]json.RawMessage) map[string]json.RawMessage {
	joined := maps.Clone(settings)
	for name, raw := range settings {
		f, known := fieldNamed(name)
		if !known {
			continue
		}
		var list []string
		if _, ok := f.at(&Provider{}).(*lines); ok && json.Unmarshal(raw, &list) == nil && list != nil {
			joined[name], _ = json.Marshal(strings.Join(list, "\n")) // which cannot fail for a text
		}
	}
	return joined
}

func overridden(p Provider, settings map[string]json.RawMessage) (Provider, problems) {
	below := p
	p = p.Clone()
	var wrong problems
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		f, known := fieldNamed(name)
		switch {
		case !known:
			wrong.unknown(name, Fields())
			continue
		case f.entryOnly:
			wrong.add(name, "describes the catalogue's entry and cannot be replaced")
			continue
		}
		if err := put(&p, f, settings[name]); err != nil {
			wrong.add(name, "%s", err)
		}
	}
	given := func(name string) bool { return settings[name] != nil }
	p.applyInputs(given)
	p.dropInapplicable(&below, given)
	if wrong == nil {
		wrong = append(wrong, referenceProblems(p, settings)...)
	}
	if wrong == nil {
		wrong = append(wrong, check(p)...)
	}
	return p, wrong
}

// referenceProblems finds values of variables that refer to others. Only an entry of the
// catalogue can have these.
func referenceProblems(p Provider, settings map[string]json.RawMessage) (wrong problems) {
	var given map[string]string
	if decode(settings["url_variables"], &given) != nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if hasReferences(given[name]) {
			wrong.add("url_variables", "%s", p.valueProblem(name, given[name]))
		}
	}
	return wrong
}

// put sets a field. url_variables are merged with the existing ones.
func put(p *Provider, f field, raw json.RawMessage) error {
	before := p.URLVariables
	if err := decode(raw, f.at(p)); err != nil {
		return err
	}
	if f.name == "url_variables" && len(before) > 0 {
		p.URLVariables = overlay(before, p.URLVariables)
	}
	return nil
}

// dropInapplicable removes the inherited values that do not fit the overridden fields.
func (p *Provider) dropInapplicable(below *Provider, given func(name string) bool) {
	p.preferOverriddenErrors(given)
	p.dropScopeChecks(given)
	namesIdleLimit := given("refresh_token_idle_seconds") && p.RefreshTokenIdle > 0
	if namesIdleLimit && !given("refresh_token_idle_varies") {
		p.RefreshTokenIdleVaries = false
	}
	if p.APICredential != "" && given("api_credential") && !given(signatureField) {
		p.RequestSignature = RequestSignature{}
	}
	p.keepOwnAPI(below, given)
	p.dropForeignEndpoints(below, given)
	p.dropRequiredScopes(below, given)
	p.fitUserinfoSubject(below, given)
	p.fitProfileRequest(below, given)
	if p.RevocationURL != "" || below.RevocationURL == "" {
		return
	}
	for _, f := range fields { // Without a revocation endpoint, nothing needs these fields.
		if strings.HasPrefix(f.name, "revocation_") && !given(f.name) {
			_ = decode(json.RawMessage("null"), f.at(p)) // empties any field
		}
	}
}

// preferOverriddenErrors removes the error codes in the operator's lists from the inherited lists.
// So the operator's class of an error still counts if a later version of the catalogue has
// the error in another list.
func (p *Provider) preferOverriddenErrors(given func(name string) bool) {
	lists := map[string]*[]string{"terminal_errors": &p.TerminalErrors, "transient_errors": &p.TransientErrors, "misconfigured_errors": &p.MisconfiguredErrors}
	own := map[string]bool{}
	for name, list := range lists {
		if given(name) {
			for _, word := range *list {
				own[strings.ToLower(word)] = true
			}
		}
	}
	for name, list := range lists {
		if !given(name) {
			*list = slices.DeleteFunc(*list, func(word string) bool { return own[strings.ToLower(word)] })
		}
	}
}

func overlay(under, over map[string]string) map[string]string {
	merged := maps.Clone(under)
	if merged == nil {
		merged = map[string]string{}
	}
	maps.Copy(merged, over)
	return merged
}
