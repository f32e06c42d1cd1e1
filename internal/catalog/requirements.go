package catalog

import (
	"cmp"
	"slices"
	"strings"
)

// Requirement is something that an operator must supply or do before an entry works.
type Requirement struct {
	// The name of the field that must be set before an account can be connected: `scopes`,
	// `authorization_params.NAME` or `url_variables.NAME`. grantd refuses to make a connect link while that field
	// has no value. Accounts that exist already keep working.
	//
	// Default: grantd cannot check the requirement, and only shows it.
	Setting string `json:"setting,omitempty" form:"line"`

	// What the operator must do, in whole sentences.
	Text string `json:"text" form:"line"`
}

// The settings that a [Requirement] can name. The last two are followed by a name.
const (
	requiredScopes    = "scopes"
	requiredParameter = "authorization_params."
	requiredVariable  = "url_variables."
)

// UnmetRequirement returns the first requirement whose setting is missing, or nil. hasScopes says
// whether the authorization request would name any scope.
func (p *Provider) UnmetRequirement(hasScopes bool) *Requirement {
	for i, r := range p.Requirements {
		met := r.Setting == ""
		if r.Setting == requiredScopes {
			met = hasScopes || p.authorizationURLHas(cmp.Or(p.ScopeParameter, "scope"))
		} else if name, ok := strings.CutPrefix(r.Setting, requiredParameter); ok {
			met = p.AuthorizationParams[name] != "" || p.authorizationURLHas(name)
		} else if name, ok := strings.CutPrefix(r.Setting, requiredVariable); ok {
			// An integration that has replaced the URLs may no longer use the variable.
			met = !slices.Contains(p.MissingVariables(), name)
		}
		if !met {
			return &p.Requirements[i]
		}
	}
	return nil
}

// authorizationURLHas reports whether a parameter is in the query of authorization_url, where an integration can
// also write it.
func (p *Provider) authorizationURLHas(parameter string) bool {
	_, query, _ := strings.Cut(p.AuthorizationURL, "?")
	return strings.Contains("&"+query, "&"+parameter+"=")
}

// dropRequiredScopes removes the inherited requirement of scopes if people consent at another server than the
// entry's. That server, such as a mock in an application's tests, is not known to need any.
func (p *Provider) dropRequiredScopes(below *Provider, given func(name string) bool) {
	if given("requirements") || authorityOf(p.AuthorizationURL) == authorityOf(below.AuthorizationURL) {
		return
	}
	p.Requirements = slices.DeleteFunc(slices.Clone(p.Requirements), func(r Requirement) bool { return r.Setting == requiredScopes })
}

func checkRequirements(wrong *problems, p Provider) {
	const field = "requirements"
	if len(p.Requirements) > maxEntries {
		wrong.add(field, "has too many entries, at most %d are allowed", maxEntries)
	}
	for _, r := range p.Requirements {
		if !isLine(r.Text) {
			wrong.add(field, "each needs a text, which is one line of at most %d bytes", maxText)
		}
		parameter, isParameter := strings.CutPrefix(r.Setting, requiredParameter)
		variable, isVariable := strings.CutPrefix(r.Setting, requiredVariable)
		_, declared := p.URLVariables[variable]
		switch {
		case r.Setting == "", r.Setting == requiredScopes, isParameter && wordPattern.MatchString(parameter), isVariable && declared:
		case isVariable:
			wrong.add(field, "%q is not in url_variables", shorten(variable))
		default:
			wrong.add(field, "the setting %q must be scopes, authorization_params.NAME or url_variables.NAME", shorten(r.Setting))
		}
	}
}
