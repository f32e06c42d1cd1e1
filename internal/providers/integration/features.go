package integration

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"github.com/grantd/grantd/internal/model/feature"
	"github.com/grantd/grantd/internal/providers/catalog"
)

// Needs returns the features that a node needs to use the record of an integration.
func Needs(_ string, value []byte) []feature.Feature {
	var s storedIntegration
	_ = json.Unmarshal(value, &s) // A record that cannot be decoded has no settings.
	return FieldNeeds(s.Overrides)
}

// FieldNeeds returns the features that a node needs to use the given fields of the catalogue.
func FieldNeeds(given map[string]json.RawMessage) (needs []feature.Feature) {
	if extendsAdministratorChecks(given) {
		needs = append(needs, feature.Setting(feature.Release1_5, "marketplace_administrator or installation_check in the form of 1.5"))
	}
	if string(given["api_credential"]) == strconv.Quote(catalog.NoCredential) {
		needs = append(needs, feature.Setting(feature.Release1_5, "api_credential with the value none"))
	}
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if level, isLater := fieldLevels[name]; isLater {
			needs = append(needs, feature.Setting(level, name))
		}
	}
	return needs
}

// extendsAdministratorChecks reports whether the checks of an installation have more than a path and plain values.
func extendsAdministratorChecks(fields map[string]json.RawMessage) bool {
	var listing catalog.InstallationCheck
	var checks []catalog.AdministratorCheck
	_ = json.Unmarshal(fields["installation_check"], &listing) // Either may be absent.
	_ = json.Unmarshal(fields["marketplace_administrator"], &checks)
	return listing.Permission != "" || slices.ContainsFunc(checks, func(check catalog.AdministratorCheck) bool {
		return check.Path == "" || check.ListPath != "" || check.Permission != ""
	})
}
