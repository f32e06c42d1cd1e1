package httpapi

import (
	"fmt"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/util/input/nearest"
	"github.com/grantd/grantd/internal/util/input/untrusted"
)

// unknownIntegrations returns a warning for each integration in the scope of a new key, session or
// webhook that does not exist. It may be made later, so this is no error. Names that the calling
// key does not see are not suggested. Each warning searches the integrations, so their number is bounded.
func (req *request) unknownIntegrations(scope []string) (warnings []string) {
	for i, id := range scope {
		if len(warnings) == untrusted.MaxProblems {
			return append(warnings, fmt.Sprintf("The other integrations were not checked (%d of %d).", len(scope)-i, len(scope)))
		}
		if req.selectsAny(id) {
			continue
		}
		text := fmt.Sprintf("There is no integration %s.", id)
		near := req.integrationCalled(id)
		if near == id {
			near = nearest.Name(id, req.integrationIDs())
		}
		if near != "" {
			text += fmt.Sprintf(" Did you mean %s?", near)
		}
		warnings = append(warnings, text)
	}
	return warnings
}

// integrationIDs returns the ids of the integrations that the key sees.
func (req *request) integrationIDs() (ids []string) {
	for _, in := range req.a.Registry.Integrations.Serving(req.key.Tenant) {
		if req.key.SeesIntegration(in.ID) {
			ids = append(ids, in.ID)
		}
	}
	return ids
}

// selectsAny reports whether a filter includes an integration that exists and that the key sees.
func (req *request) selectsAny(filter string) bool {
	if _, exists := req.a.Registry.Integrations.Integration(filter); exists && req.key.SeesIntegration(filter) {
		return true
	}
	return slices.ContainsFunc(req.a.Registry.Integrations.Serving(req.key.Tenant), func(in *integration.Integration) bool {
		return model.SelectsIntegration(filter, in.ID) && req.key.SeesIntegration(in.ID)
	})
}

// integrationCalled returns the id of the integration that a person means: the id itself, or the
// one that differs from it only in upper and lower case.
func (req *request) integrationCalled(id string) string {
	if _, ok := req.a.Registry.Integrations.Integration(id); ok || id == "" {
		return id
	}
	for _, in := range req.a.Registry.Integrations.Serving(req.key.Tenant) {
		if strings.EqualFold(in.ID, id) && req.key.SeesIntegration(in.ID) {
			return in.ID
		}
	}
	return id
}
