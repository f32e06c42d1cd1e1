package dashboard

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// integrationsOnAPage is how many integrations their list shows at once, and a filter offers.
const integrationsOnAPage = 100

// integrations answers GET /ui/integrations.
func (v *visit) integrations() error {
	page, err := v.integrationPage("/ui/integrations", "")
	if err != nil {
		return err
	}
	st, err := v.healthWithWarnings("")
	if err != nil {
		return err
	}
	b := integrationsBody{MayChange: v.operates(), First: page.First, Next: page.Next}
	for _, in := range page.Integrations {
		b.Integrations = append(b.Integrations, listedIntegration{in, accountsOf(st, in.ID), v.integrationStatus(ways["consent"], in, st)})
	}
	return v.show("integrations", "Integrations", b)
}

// integrationsBody is the content of the page of integrations.
type integrationsBody struct {
	Integrations []listedIntegration
	MayChange    bool
	First, Next  string // as in [integrationPage]
}

// integrationPage is one page of a list of integrations.
type integrationPage struct {
	Integrations []wire.Integration
	First, Next  string // the addresses of other pages; empty: there is none
}

// integrationPage reads the page that the cursor in the address names. With a tenant, it leaves out the integrations of
// other tenants.
func (v *visit) integrationPage(path, tenant string) (integrationPage, error) {
	list, err := v.api().TenantIntegrations(v.r.Context(), tenant, v.value("cursor"), integrationsOnAPage)
	page := integrationPage{Integrations: list.Integrations}
	query := url.Values{}
	if tenant != "" {
		query.Set("tenant", tenant)
	}
	if v.value("cursor") != "" {
		page.First = strings.TrimSuffix(path+"?"+query.Encode(), "?")
	}
	if list.NextCursor != "" {
		query.Set("cursor", list.NextCursor)
		page.Next = path + "?" + query.Encode()
	}
	return page, err
}

// listedIntegration is an integration with the numbers of its accounts.
type listedIntegration struct {
	wire.Integration
	Accounts wire.IntegrationStatus
	Status   status
}

// accountsOf returns the numbers of an integration's accounts.
func accountsOf(st wire.Status, id string) wire.IntegrationStatus {
	if i := slices.IndexFunc(st.Integrations, func(in wire.IntegrationStatus) bool { return in.ID == id }); i >= 0 {
		return st.Integrations[i]
	}
	return wire.IntegrationStatus{ID: id}
}

// integrationBody is the content of an integration's page.
type integrationBody struct {
	listedIntegration
	Way   way
	Own   ownNames
	Entry wire.Provider // with the integration's settings applied
	// CallbackURL is what must be registered at the provider, and KeysURL where the provider
	// finds the client's public keys; empty: it has none.
	CallbackURL, KeysURL                          string
	MayChange                                     bool
	InIncident                                    bool // some of its accounts are
	SecretIsDue                                   bool // the client secret expires soon, or has expired
	SecretForm, TextsForm, LogoForm, BrandingForm editForm
}

// callbackURL is where providers send people back, unless an integration has an address of its
// own.
func (v *visit) callbackURL() string { return strings.TrimSuffix(v.d.PublicURL(), "/") + "/callback" }

// integration answers GET /ui/integrations/{id}.
func (v *visit) integration() error {
	in, err := v.api().Integration(v.r.Context(), v.r.PathValue("id"))
	if err != nil {
		return err
	}
	st, err := v.healthWithWarnings(v.r.PathValue("id"))
	if err != nil {
		return err
	}
	entry, err := v.entryOf(in)
	if err != nil {
		return err
	}
	public := strings.TrimSuffix(v.d.PublicURL(), "/")
	b := integrationBody{listedIntegration: listedIntegration{Integration: in, Accounts: accountsOf(st, in.ID)}, CallbackURL: cmp.Or(in.RedirectURI, v.callbackURL()), MayChange: v.operates()}
	b.Entry, b.Way = entry, wayOf(in, entry)
	b.Status, b.Own = v.integrationStatus(b.Way, in, st), ownNamesOf(b.Way, entry)
	b.InIncident = len(about(st, in.ID, "incident")) > 0
	b.SecretIsDue = len(about(st, in.ID, "client_secret")) > 0
	b.SecretForm, b.TextsForm = v.editForm("secret", partOf(in, "secret")), v.editForm("texts", partOf(in, "texts"))
	b.LogoForm, b.BrandingForm = v.editForm("logo", partOf(in, "logo")), v.editForm("branding", partOf(in, "branding"))
	if in.ClientKeySet {
		b.KeysURL = public + "/v1/integrations/" + url.PathEscape(in.ID) + "/jwks.json"
	}
	return v.show("integration", in.ID, b)
}

// partOf returns the stored values of one of the forms on an integration's page.
func partOf(in wire.Integration, form string) url.Values {
	switch form {
	case "texts":
		var name string
		_ = json.Unmarshal(in.Settings["name"], &name) // The setting may be absent.
		return url.Values{"name": {name}, "description": {in.Description}}
	case "logo":
		return url.Values{"logo": {cmp.Or(in.Logo, &wire.Logo{}).Path}}
	case "branding":
		branding := cmp.Or(in.Branding, &wire.Branding{})
		return url.Values{"display_name": {in.DisplayName}, "logo_url": {branding.LogoURL}, "color": {branding.Color}}
	}
	return url.Values{versionField: {in.Version}}
}

// rotateSecret answers POST /ui/integrations/{id}/secret.
func (v *visit) rotateSecret() error {
	secret := v.r.PostForm.Get("secret")
	if clean.Text(secret) == "" {
		v.unsaved = "secret"
		v.fault(fields["client_secret"], "Enter the new secret.")
		return v.integration()
	}
	return v.changeIntegration("secret", "secret", func(n *wire.NewIntegration) {
		n.ClientSecret, n.ClientSecretExpiresOn = wire.Secret(secret), v.r.PostForm.Get("client_secret_expires_on")
		n.SkipSecretCheck = v.r.PostForm.Has("skip_secret_check")
	})
}

// changeBranding answers POST /ui/integrations/{id}/branding: how customers see the product.
func (v *visit) changeBranding() error {
	form := v.r.PostForm.Get
	return v.changeIntegration("branding", "branding", func(n *wire.NewIntegration) {
		n.DisplayName, n.Branding = form("display_name"), &wire.Branding{LogoURL: form("logo_url"), Color: form("color")}
	})
}

// changeDescription answers POST /ui/integrations/{id}/description.
func (v *visit) changeDescription() error {
	return v.changeIntegration("texts", "branding", func(n *wire.NewIntegration) {
		n.Description = v.r.PostForm.Get("description")
		if v.r.PostForm.Has("name") {
			setProviderName(n, clean.Text(v.r.PostForm.Get("name")))
		}
	})
}

// setProviderName sets what customers call the provider. An empty name restores the default.
func setProviderName(n *wire.NewIntegration, name string) {
	if n.Settings == nil {
		n.Settings = map[string]json.RawMessage{}
	}
	delete(n.Settings, "name")
	if name != "" {
		n.Settings["name"] = wire.AppendString(nil, name)
	}
}

// changeIntegration saves one of the forms on an integration's page. All else stays as it is.
func (v *visit) changeIntegration(form, done string, change func(*wire.NewIntegration)) error {
	id := v.r.PathValue("id")
	in, err := v.api().Integration(v.r.Context(), id)
	if err != nil {
		return err
	}
	if !v.acceptEdit(form, partOf(in, form)) {
		return v.integration()
	}
	n := in.Edit()
	change(&n)
	saved, err := v.api().PutIntegration(v.r.Context(), id, n)
	if err != nil {
		v.refuse(err)
		return v.integration()
	}
	if n.ClientSecret != "" && len(saved.Warnings) > 0 {
		v.notice = notices[done]
		v.warnings = saved.Warnings
		v.unsaved = ""
		return v.integration()
	}
	return v.back("/ui/integrations/"+url.PathEscape(id), done)
}
