package feature

import (
	"regexp"

	"github.com/grantd/grantd/internal/model"
)

// appendAccountNeeds appends the features of an account's record. It is here because package model imports
// nothing. It runs for every refresh, so it must be cheap.
func appendAccountNeeds(needs []Feature, a *model.Account) []Feature {
	if a.UsesExtendedChars() {
		needs = append(needs, ExtendedNames)
	}
	if a.Kind == model.KindValues {
		needs = append(needs, ValueAccounts)
	}
	if a.Kind == model.KindValuesExchange {
		needs = append(needs, LoginAccounts)
	}
	if a.Handover.Observed {
		needs = append(needs, ObservedAccounts)
	}
	needs = AppendVariableNeeds(needs, a.Variables)
	if a.Handover.Progress.State != "" {
		needs = append(needs, Handovers)
	}
	if a.User != "" || len(a.Labels) > 0 {
		needs = append(needs, Users)
	}
	return needs
}

var hostWithPath = regexp.MustCompile(`^[A-Za-z0-9-]+(\.[A-Za-z0-9.-]+(:[0-9]+)?|:[0-9]+)/`)

// AppendVariableNeeds appends the features of the variables of an account, a link, an integration or a provider.
func AppendVariableNeeds(needs []Feature, variables map[string]string) []Feature {
	if _, ok := variables["sts_host"]; ok {
		needs = append(needs, STSHost)
	}
	if _, ok := variables["rest_api_version"]; ok {
		needs = append(needs, RESTAPIVersion)
	}
	if _, ok := variables["regional_domain"]; ok {
		needs = append(needs, RegionalDomains)
	}
	if dc := variables["dc"]; dc == "zoho.ae" || dc == "zoho.sg" {
		needs = append(needs, ZohoDataCentres)
	}
	for _, value := range variables {
		if hostWithPath.MatchString(value) {
			return append(needs, ServerPaths)
		}
	}
	return needs
}
