package connect

import (
	"cmp"
	"net/url"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/scopeaccess"
	"github.com/grantd/grantd/internal/providers/integration"
)

// linkIntegration is an integration with what links derive from it.
type linkIntegration struct {
	*integration.Integration
	// ProviderName is the provider's name for people; empty: not known.
	ProviderName string
	// RedirectURI is where the provider sends the person; empty: to the public URL's
	// /callback.
	RedirectURI string
	// OwnCallback reports whether only this integration has the redirect URI. Answers that
	// arrive elsewhere do not belong to it then.
	OwnCallback bool
}

// integration looks an integration up. If there is none, the result is empty but usable.
func (c *Connect) integration(id string) (linkIntegration, bool) {
	in, ok := c.integrations.Integration(id)
	if !ok {
		return linkIntegration{Integration: &integration.Integration{}}, false
	}
	in = Inherited(c.integrations, in)
	out := linkIntegration{Integration: in, ProviderName: ProviderName(in), RedirectURI: in.RedirectURI}
	if in.MCP != nil {
		out.RedirectURI = cmp.Or(in.RedirectURI, in.MCP.RedirectURI)
	}
	// An operator's redirect URI with the same path on another host leads to /callback.
	out.OwnCallback = out.RedirectURI == c.public+integration.CallbackPath+url.PathEscape(in.ID)
	return out, true
}

// redirectURI returns where the provider sends people after a request of the integration.
func (c *Connect) redirectURI(in linkIntegration) string {
	return cmp.Or(in.RedirectURI, c.public+"/callback")
}

// takesCallbackAt reports whether an answer may arrive at the own callback address of the integration with an id, or
// at the shared one if the id is empty. A provider that starts installs may send all answers to the former.
func (in linkIntegration) takesCallbackAt(id string) bool {
	if id == "" {
		return !in.OwnCallback
	}
	return id == in.ID && (in.OwnCallback || in.InstallReturnURL != "")
}

// Inherited returns an integration as customers see it: a tenant's own integration has the fields that it
// leaves to the common one.
func Inherited(all Integrations, in *integration.Integration) *integration.Integration {
	if name, tenant := model.SplitIntegration(in.ID); tenant != "" {
		if common, ok := all.Integration(name); ok {
			return in.Inheriting(common)
		}
	}
	return in
}

// ProviderLogo returns the path of the uploaded logo, or else the URL in the setting logo_url. It returns ""
// if the operator has given neither.
func ProviderLogo(in *integration.Integration) string {
	if in == nil {
		return ""
	}
	hosted, _ := hosts.Fill(&in.Entry, in.Entry.LogoURL)
	return cmp.Or(in.Logo.Path(), hosted)
}

// CanConnect reports whether people can connect accounts of the integration through links.
func CanConnect(in *integration.Integration) bool {
	i := linkIntegration{Integration: in}
	return !in.Broken && in.Pause.Err() == nil && i.hasPage() && i.checkAddress(nil) == nil && i.checkInstallation(nil) == nil
}

// hasPage reports whether there is a page on which people connect accounts: the provider's, or
// that of the link.
func (in linkIntegration) hasPage() bool {
	return in.Entry.AuthorizationURL != "" || in.Entry.Issuer != "" || in.entersValues() && !in.takesNoCredential() || in.installs()
}

func (in linkIntegration) takesNoCredential() bool {
	return in.Entry.APICredential == catalog.NoCredential
}

// describeScopes returns scopes with what they allow.
func (in linkIntegration) describeScopes(scopes []string) (all []Scope) {
	for _, s := range scopes {
		all = append(all, Scope{Name: s, Description: strings.TrimSpace(in.ScopeDescriptions[s]), Access: scopeaccess.Of(&in.Entry, s)})
	}
	return all
}
