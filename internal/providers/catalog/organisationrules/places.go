// Package organisationrules finds the organisations that a request to a provider's API names: in the entry's
// organisation_headers, and in its URL. Servers differ in how they read a request, so it finds a name wherever some
// server would.
package organisationrules

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
)

// A source says with what a name is compared. It is one of these, the name of a fact, or a path that begins with
// [catalog.InElement].
const (
	ID         = "id"
	Connection = "organisation_connection"
)

// Name is a text by which a request names an organisation.
type Name struct {
	Value   string
	Sources []string // One of them must have the value.
	Place   string   // for messages, such as "the header Xero-Tenant-Id"
}

// Places are where the requests to one API name an organisation. They never change.
type Places struct {
	headers    []field
	parameters []field
	paths      []pathPattern
	list       *pathPattern // of facts_request; nil: it has no fixed URL
}

// field is a header or a parameter of the query.
type field struct {
	name    string
	sources []string
	place   string
}

// PlacesOf returns nil if the entry does not say how a request names an organisation. The provider must have the
// account's variables.
func PlacesOf(p *catalog.Provider) *Places {
	if len(p.OrganisationHeaders)+len(p.OrganisationID) == 0 {
		return nil
	}
	places := &Places{}
	for header, fact := range p.OrganisationHeaders {
		places.headers = append(places.headers, field{header, []string{fact}, "the header " + header})
	}
	if len(p.OrganisationID) > 0 {
		places.addURLPatterns(p)
	}
	if len(places.headers)+len(places.parameters)+len(places.paths) == 0 {
		return nil
	}
	if list, ok := fixedURL(p, p.FactsRequest.Address()); ok {
		places.list = &list
	}
	return places
}

func (places *Places) addURLPatterns(p *catalog.Provider) {
	for _, text := range p.OrganisationPatterns {
		if parameter, ok := parseParameter(text); ok {
			places.parameters = append(places.parameters, parameter)
		} else if path, ok := parsePath(text); ok {
			places.paths = append(places.paths, path)
		}
	}
	if len(p.OrganisationPatterns) == 0 {
		places.paths = patternsOfBases(p)
	}
	if connections, ok := fixedURL(p, p.OrganisationDisconnectURL); ok {
		connections.sources = []string{Connection}
		places.paths = append(places.paths, connections)
	}
}

// patternsOfBases returns a pattern for each base URL that has the organisation's id in its path, if a wider base URL
// leads to the same paths of other organisations.
func patternsOfBases(p *catalog.Provider) (all []pathPattern) {
	bases := append([]string{p.APIBaseURL}, p.APIBaseURLs...)
	for _, base := range bases {
		for _, source := range p.OrganisationID {
			fact := FactOf(p, source)
			above, _, found := strings.Cut(base+"/", "/{"+fact+"}/")
			isWider := func(other string) bool {
				return other != "" && strings.HasPrefix(above+"/", strings.TrimSuffix(other, "/")+"/")
			}
			if fact != "" && found && slices.ContainsFunc(bases, isWider) {
				pattern := patternOfURL(above)
				pattern.sources = []string{fact}
				all = append(all, pattern)
			}
		}
	}
	return all
}

// FactOf returns the fact that a source of organisation_id names, or that has the same values in the list. It returns
// "" if there is none.
func FactOf(p *catalog.Provider, source string) string {
	if fact, isFact := placeholder.Name(source); isFact {
		return fact
	}
	if p.FactsRequest == nil {
		return ""
	}
	for _, fact := range slices.Sorted(maps.Keys(p.FactsRequest.Fields)) {
		if source == catalog.InElement+p.FactsRequest.Fields[fact] {
			return fact
		}
	}
	return ""
}

func fixedURL(p *catalog.Provider, template string) (pathPattern, bool) {
	address, err := hosts.Fill(p, template)
	if err != nil || address == "" {
		return pathPattern{}, false
	}
	address, _, _ = strings.Cut(address, "?")
	return patternOfURL(address), true
}

// ElementPaths returns the sources of organisation_patterns that begin with [catalog.InElement].
func ElementPaths(patterns []string) (paths []string) {
	for _, text := range patterns {
		_, sources, _ := cutSources(text)
		for _, source := range sources {
			if strings.HasPrefix(source, catalog.InElement) {
				paths = append(paths, source)
			}
		}
	}
	return paths
}

// AppendNames appends the names in a request. An empty value names nothing.
func (places *Places) AppendNames(names []Name, header map[string][]string, u *url.URL) []Name {
	for _, h := range places.headers {
		for name, values := range header {
			if isSameField(name, h.name) {
				names = h.appendNames(names, values...)
			}
		}
	}
	for _, parameter := range places.parameters {
		for part := range strings.FieldsFuncSeq(u.RawQuery, func(r rune) bool { return r == '&' || r == ';' }) {
			name, value, _ := strings.Cut(part, "=")
			if name, _, _ = strings.Cut(unescapeQuery(name), "["); isSameField(strings.TrimSpace(name), parameter.name) {
				names = parameter.appendNames(names, unescapeQuery(value))
			}
		}
	}
	for i := range places.paths {
		names = places.paths[i].appendNames(names, u)
	}
	return names
}

// HasPaths reports whether a path can name an organisation.
func (places *Places) HasPaths() bool { return len(places.paths) > 0 }

// IsList reports whether a URL is that of facts_request, whose answer names all organisations that the token opens.
func (places *Places) IsList(u *url.URL) bool { return places.list != nil && places.list.isAll(u) }

func (f field) appendNames(names []Name, values ...string) []Name {
	for _, value := range values {
		if value != "" {
			names = append(names, Name{value, f.sources, f.place})
		}
	}
	return names
}

// isSameField ignores case, and takes "-", "_" and "." for the same, as CGI and PHP do.
func isSameField(a, b string) bool {
	if len(a) != len(b) {
		return false
	}
	isSeparator := func(c byte) bool { return c == '-' || c == '_' || c == '.' || c == ' ' }
	for i := range len(a) {
		if !strings.EqualFold(a[i:i+1], b[i:i+1]) && (!isSeparator(a[i]) || !isSeparator(b[i])) {
			return false
		}
	}
	return true
}

func unescapeQuery(text string) string {
	if plain, err := url.QueryUnescape(text); err == nil {
		return plain
	}
	return text
}
