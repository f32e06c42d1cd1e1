package dashboard

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/operations/display/providersearch"
	"github.com/grantd/grantd/wire"
)

type providersBody struct {
	Search    string
	Providers []providersearch.Match
	Known     int    // how many were searched
	Next      string // the cursor of the next page; empty: there is none
}

// providersAtOnce is how many providers a page of the catalogue shows.
const providersAtOnce = 100

// providers answers GET /ui/providers.
func (v *visit) providers() error {
	if v.value("search") == "" {
		list, err := v.api().Providers(v.r.Context(), v.value("cursor"), providersAtOnce)
		if err != nil {
			return err
		}
		b := providersBody{Next: list.NextCursor}
		for _, p := range list.Providers {
			b.Providers = append(b.Providers, providersearch.Match{Provider: p})
		}
		return v.show("providers", "Catalogue", b)
	}
	all, err := v.providerList()
	if err != nil {
		return err
	}
	search := v.value("search")
	return v.show("providers", "Catalogue", providersBody{Search: search, Known: len(all), Providers: providersearch.Find(all, search)})
}

// providerList returns the whole catalogue.
func (v *visit) providerList() (all []wire.Provider, err error) {
	api := v.api()
	for cursor := ""; ; {
		list, err := api.Providers(v.r.Context(), cursor, 1000)
		if err != nil {
			return nil, err
		}
		all = append(all, list.Providers...)
		if cursor = list.NextCursor; cursor == "" {
			return all, nil
		}
	}
}

type providerBody struct {
	wire.Provider
	Facts    []fact
	MaySetUp bool
}

// fact is a field of a provider's entry.
type fact struct {
	Name   string
	Values []string
}

// provider answers GET /ui/providers/{id}.
func (v *visit) provider() error {
	p, err := v.api().Provider(v.r.Context(), v.r.PathValue("id"))
	if err != nil {
		return err
	}
	facts, err := factsOf(p)
	if err != nil {
		return err
	}
	return v.show("provider", p.Name, providerBody{p, facts, v.operates()})
}

// factsOf lists the fields of an entry in their order, except those with a place of their own.
func factsOf(p wire.Provider) ([]fact, error) {
	b, err := json.Marshal(p)
	if err != nil {
		return nil, err
	}
	var facts []fact
	d := json.NewDecoder(bytes.NewReader(b))
	_, err = d.Token()
	for err == nil && d.More() {
		var name json.Token
		if name, err = d.Token(); err != nil {
			break
		}
		var value any
		err = d.Decode(&value)
		switch name {
		case "id", "name", "sources", "fact_sources", "unverified", "proof", "proof_summary", "docs_url", "setup_guide", "notes":
		default:
			facts = append(facts, fact{name.(string), textsOf(value)})
		}
	}
	return facts, err
}

// textsOf returns a value of JSON as lines of text.
func textsOf(value any) []string {
	switch value := value.(type) {
	case string:
		return []string{value}
	case []any:
		var all []string
		for _, v := range value {
			all = append(all, textsOf(v)...)
		}
		return all
	case map[string]any:
		var all []string
		for _, name := range slices.Sorted(maps.Keys(value)) {
			all = append(all, name+": "+strings.Join(textsOf(value[name]), ", "))
		}
		return all
	}
	b, _ := json.Marshal(value) // it was JSON
	return []string{string(b)}
}
