package validate

import (
	"maps"
	"regexp"
	"slices"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/fieldcheck"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/internal/syntax"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
)

func checkInputs(wrong *fieldcheck.Problems, p *catalog.Provider) {
	const field = "inputs"
	if p.InputsHelp != "" && !syntax.IsLine(p.InputsHelp) {
		wrong.Add("inputs_help", "must be one line of at most %d bytes", syntax.MaxText)
	}
	if p.CredentialExpiresField != "" && p.FactsRequest == nil {
		wrong.Clash("credential_expires_field", "needs facts_request, in whose answer it is")
	}
	if p.CredentialExpiresField != "" && p.ConnectBy.Exchanges() {
		wrong.Clash("credential_expires_field", "is not read with connect_by %s; take it out", p.ConnectBy)
	}
	if len(p.Inputs) > inputs.Max {
		wrong.Add(field, "has too many entries, at most %d are allowed", inputs.Max)
	}
	seen := map[string]bool{placeholder.TokenName: true}
	shared := map[bool]int{}
	for _, in := range p.Inputs {
		if text := inputs.Problem(in, seen); text != "" {
			wrong.Add(field, "%q %s", syntax.Shorten(in.Name), text)
		}
		if in.Optional && (in.SetBy != "" || hosts.VariableOf(p, in.Name).InURL() || len(inputs.Groups(in)) > 0) {
			wrong.Clash(field, "%q cannot be optional: an address or the integration needs it", syntax.Shorten(in.Name))
		}
		if in.SetBy != "" {
			shared[in.Secret]++
		} else if !p.ConnectBy.EntersValues() {
			wrong.Clash(field, "%q: people enter values only with connect_by values, client or login", syntax.Shorten(in.Name))
		}
	}
	if shared[true] > 1 || shared[false] > 1 {
		wrong.Add(field, "has several values with set_by integration; it can have two, of which one is secret")
	}
	if !p.ConnectBy.EntersValues() {
		return
	}
	if len(inputs.Of(p).SecretNames()) == 0 && p.APICredential != catalog.NoCredential {
		wrong.Clash(field, "must have a value that is secret and that each account has")
	}
	for _, u := range []catalog.NamedValue{{Field: "authorization_url", Value: p.AuthorizationURL}, {Field: "token_url", Value: p.TokenURL}, {Field: "issuer", Value: p.Issuer}, {Field: "revocation_url", Value: p.RevocationURL}} {
		if u.Value != "" && !p.ConnectBy.ExchangesAt(u.Field) {
			wrong.Clash(u.Field, "makes no sense with connect_by %s; take one out", p.ConnectBy)
		}
	}
}

// foreignPlaceholder matches a placeholder as other template languages write it.
var foreignPlaceholder = regexp.MustCompile(`\$?\{\{ *([a-z][a-z0-9_]*) *\}\}|\$\{([a-z][a-z0-9_]*)\}`)

// checkPlaceholders finds {{name}} and ${name}, whose extra characters would be sent with the value.
func checkPlaceholders(wrong *fieldcheck.Problems, p *catalog.Provider) {
	templates := append(p.URLs(), catalog.NamedValue{Field: "api_credential", Value: p.APICredential})
	if p.ConnectBy.Exchanges() {
		for _, name := range slices.Sorted(maps.Keys(p.TokenParams)) {
			templates = append(templates, catalog.NamedValue{Field: "token_params", Value: p.TokenParams[name]})
		}
		for _, name := range slices.Sorted(maps.Keys(p.TokenHeaders)) {
			templates = append(templates, catalog.NamedValue{Field: "token_headers", Value: p.TokenHeaders[name]})
		}
	}
	for _, t := range templates {
		for _, found := range foreignPlaceholder.FindAllStringSubmatch(t.Value, -1) {
			wrong.Clash(t.Field, "has %s, whose extra characters would be sent; write {%s}", syntax.Shorten(found[0]), syntax.Shorten(found[1]+found[2]))
			(*wrong)[len(*wrong)-1].Tolerated = true
		}
	}
}
