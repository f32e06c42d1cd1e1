package connect

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
)

// ProviderName returns the name that people see: the operator's, or else the product that the integration's id names,
// or else the entry's. An MCP server is always called by its host, because it chooses its own name but not its host.
// A server without a name is called by its host too, or by the integration's id if the customer chooses the host.
func ProviderName(in *integration.Integration) string {
	_, named := in.Overrides["name"]
	switch {
	case in.MCP != nil:
		return hostOf(in.MCP.Resource)
	case named:
		return in.Entry.Name
	case in.Provider == catalog.Custom:
		id, _ := model.SplitIntegration(in.ID)
		return cmp.Or(hostOf(cmp.Or(in.Entry.AuthorizationURL, in.Entry.Issuer, in.Entry.APIBaseURL)), id)
	case !in.Entry.ConnectBy.IsConsentOnly(): // The brackets say how accounts connect, for operators.
		return cmp.Or(productOf(in), withoutBrackets(in.Entry.Name))
	}
	return cmp.Or(productOf(in), in.Entry.Name)
}

// productOf returns the product that is an integration's whole id, as in outlook or microsoft-outlook. A part of the
// id is not enough, because gmail-and-drive opens more than Gmail.
func productOf(in *integration.Integration) string {
	name, _ := model.SplitIntegration(in.ID)
	for _, product := range in.Entry.Products {
		if slices.Contains([]string{lettersOf(product), lettersOf(in.Provider + product)}, lettersOf(name)) {
			return product
		}
	}
	return ""
}

// Qualifiers tells apart the integrations that a customer would see under one name. It counts them by that name.
type Qualifiers map[string]int

// NewQualifiers returns the qualifiers for the integrations that a customer can meet.
func NewQualifiers(all Integrations, offered []*integration.Integration) Qualifiers {
	q := Qualifiers{}
	for _, in := range offered {
		q[withoutBrackets(ProviderName(Inherited(all, in)))]++
	}
	return q
}

// Of returns the id of an [Inherited] integration, without its tenant. It returns "" if no other integration has the
// same name, or if the id only repeats the name.
func (q Qualifiers) Of(in *integration.Integration) string {
	id, _ := model.SplitIntegration(in.ID)
	name := withoutBrackets(ProviderName(in))
	if q[name] < 2 || id == strings.ReplaceAll(strings.ToLower(name), " ", "-") {
		return ""
	}
	return id
}

func withoutBrackets(name string) string {
	name, _, _ = strings.Cut(name, " (")
	return name
}

// lettersOf returns the letters and digits of a text, in lower case.
func lettersOf(text string) string {
	isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.Join(strings.FieldsFunc(strings.ToLower(text), isOther), "")
}

// hostOf returns the host in a URL; empty: the host has variables.
func hostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Hostname()
}
