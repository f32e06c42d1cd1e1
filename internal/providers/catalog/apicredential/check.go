package apicredential

import (
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/fieldcheck"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/internal/syntax"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
)

// Check checks that requests to the API can carry the credential.
func Check(wrong *fieldcheck.Problems, p *catalog.Provider) {
	const field = "api_credential"
	secrets := inputs.Of(p).SecretNames()
	if p.APICredential == "" {
		if p.ConnectBy == catalog.ByValues && len(secrets) > 1 && p.RequestSignature.Scheme == "" && p.RequestJWT == nil {
			wrong.Clash(field, "is missing; say where requests have %s", strings.Join(secrets, " and "))
		}
		return
	}
	if p.APICredential == catalog.NoCredential {
		if p.ConnectBy != catalog.ByValues || len(p.Inputs) > 0 || p.RequestJWT != nil {
			wrong.Clash(field, "can be none only with connect_by values, and without inputs and request_jwt")
		}
		return
	}
	places, err := Parse(p.APICredential)
	if err != nil {
		wrong.Add(field, "%s", err)
		return
	}
	if InBody(places) {
		checkBodyCredential(wrong, p)
	}
	// Otherwise the entered values only get or sign a token, and requests carry that.
	carriesValues := p.ConnectBy == catalog.ByValues && p.RequestJWT == nil
	known := inputs.Of(p).NonSecretNames()
	for _, in := range p.Inputs {
		if carriesValues || in.SetBy != "" {
			known = append(known, in.Name)
		}
	}
	if !carriesValues || len(secrets) == 1 {
		known = append(known, placeholder.TokenName)
	}
	var used []string
	for _, found := range placeholder.Pattern.FindAllStringSubmatch(p.APICredential, -1) {
		used = append(used, found[1])
		if !slices.Contains(known, found[1]) {
			wrong.Clash(field, "names %q, which is not in inputs", found[1])
		}
	}
	if !carriesValues {
		secrets = []string{placeholder.TokenName}
	}
	for _, name := range secrets {
		if !slices.Contains(used, name) && !(len(secrets) == 1 && slices.Contains(used, placeholder.TokenName)) {
			wrong.Clash(field, "has no {%s}", name)
		}
	}
}

// checkBodyCredential checks that all requests have a body, for a credential that is in it.
func checkBodyCredential(wrong *fieldcheck.Problems, p *catalog.Provider) {
	if p.ConnectBy != catalog.ByValues {
		wrong.Clash("api_credential", "can be in the body only with connect_by values")
	}
	if r := p.FactsRequest; r != nil && !strings.HasPrefix(strings.TrimSpace(r.Body), "{") {
		wrong.Clash("facts_request", "needs a JSON object as body, such as {}, because api_credential is in the body")
	}
	if len(p.ScopeRequests) > 0 {
		wrong.Clash("scope_requests", "have no body, and api_credential is in the body; take one out")
	}
}

// CheckClient checks a field that [ParseClient] reads.
func CheckClient(wrong *fieldcheck.Problems, field, value string) {
	if _, err := ParseClient(value); err != nil && value != "" {
		wrong.Add(field, "%s", err)
	}
}

// CheckTokenProof checks that token_proof has a parameter of its own.
func CheckTokenProof(wrong *fieldcheck.Problems, p *catalog.Provider) {
	const field = "token_proof"
	proof := p.TokenProof
	if proof == nil {
		return
	}
	if !syntax.Word.MatchString(proof.Parameter) {
		wrong.Add(field, "needs in parameter a name of letters, digits and . _ -")
	}
	if proof.TokenParameter != "" && !syntax.Word.MatchString(proof.TokenParameter) {
		wrong.Add(field, "needs in token_parameter a name of letters, digits and . _ -")
	}
	lines, _ := Parse(p.APICredential) // checkAPICredential reports the error
	carriesCredential := func(line Place) bool { return line.Parameter != "" && line.Parameter == proof.Parameter }
	if proof.Parameter != "" && proof.Parameter == proof.TokenParameter || slices.ContainsFunc(lines, carriesCredential) {
		wrong.Clash(field, "needs a parameter of its own; %s has another use", syntax.Shorten(proof.Parameter))
	}
}
