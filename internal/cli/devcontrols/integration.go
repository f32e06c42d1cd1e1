package devcontrols

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/apierrors"
	"github.com/grantd/grantd/internal/util/time/duration"
	"github.com/grantd/grantd/wire"
)

// clientSecret is that of all OAuth clients at the demo provider.
const clientSecret = "demo-client-secret"

// newIntegration is the body of POST /test/integrations.
type newIntegration struct {
	ID         string                     `json:"id" clean:"name"`
	Provider   string                     `json:"provider" clean:"word"`
	TokenTTL   string                     `json:"token_ttl" clean:"text"`
	APIBaseURL string                     `json:"api_base_url" clean:"url"`
	Settings   map[string]json.RawMessage `json:"settings"`
}

// RegisterDefault creates [DefaultIntegration].
func (r *Rig) RegisterDefault(ctx context.Context) error {
	_, err := r.register(ctx, newIntegration{ID: DefaultIntegration})
	return err
}

func (r *Rig) putIntegration(req *http.Request) (any, error) {
	var n newIntegration
	if err := decode(req, &n); err != nil {
		return nil, err
	}
	r.setup.Lock()
	defer r.setup.Unlock()
	return r.register(req.Context(), n)
}

// register creates or replaces an integration, and an OAuth client of the same name at the demo provider.
func (r *Rig) register(ctx context.Context, n newIntegration) (wire.Integration, error) {
	if err := model.CheckName("id", n.ID); err != nil {
		return wire.Integration{}, invalid("Field \"id\" must name the integration: %v.", err)
	}
	ttl, err := duration.Parse(cmp.Or(n.TokenTTL, defaultTokenTTL.String()))
	if err != nil || ttl < time.Second {
		return wire.Integration{}, invalid("Field \"token_ttl\" must be a duration of at least one second, such as 10m.")
	}
	spec, err := r.integrationOf(ctx, n)
	if err != nil {
		return wire.Integration{}, err
	}
	spec.EndangerAccounts = true // The demo provider may have had another port.
	in, err := r.node.PutIntegration(ctx, n.ID, spec)
	if err != nil {
		return in, err
	}
	return in, r.provider.PutClient(strict.Client{ID: n.ID, Secret: model.NewSecret(clientSecret), Rotation: strict.RotationStatic, AccessTTL: ttl})
}

// integrationOf returns the body of PUT /v1/integrations/{id}.
//
// Refresh tokens do not rotate. If they did, grantd would take a test suite that revokes one grant after
// another for a second user of its grants, and would hold the integration's refreshes.
func (r *Rig) integrationOf(ctx context.Context, n newIntegration) (spec wire.NewIntegration, err error) {
	fields := map[string]any{"name": "Demo"}
	if n.Provider = cmp.Or(n.Provider, wire.ProviderCustom); n.Provider != wire.ProviderCustom {
		if fields, err = r.vendorOverrides(ctx, n.Provider); err != nil {
			return spec, err
		}
	}
	maps.Copy(fields, map[string]any{
		"provider": n.Provider, "client_id": n.ID, "client_secret": clientSecret, "scopes": []string{"api"},
		"issuer":                   r.providerURL,
		"authorization_url":        r.providerURL + "/auth",
		"token_url":                r.providerURL + "/token",
		"device_authorization_url": r.providerURL + "/device",
		"revocation_url":           r.providerURL + "/revoke",
		"api_base_url":             cmp.Or(n.APIBaseURL, r.providerURL+APIPath),
		"token_auth_method":        strict.AuthBasic,
		"refresh_rotation":         catalog.Static,
		"narrow_by":                []string{catalog.NarrowByScope},
		"grant_holder":             catalog.HeldByOrganisation, // Any link may reconnect any account of a test.
	})
	for name, value := range n.Settings {
		fields[name] = value
	}
	body, err := json.Marshal(fields)
	if err != nil {
		return spec, err
	}
	if err := json.Unmarshal(body, &spec); err != nil {
		return spec, invalid("Field \"settings\" is not valid: %v.", err)
	}
	return spec, nil
}

// vendorOverrides returns the overrides that leave of a catalogue entry only its name, and how its API
// takes and refuses a token. The other fields describe the vendor's authorization server and addresses.
// With them, grantd would misread the demo provider, or send a test's requests to the vendor.
func (r *Rig) vendorOverrides(ctx context.Context, provider string) (map[string]any, error) {
	entry, err := r.node.Provider(ctx, provider)
	if err != nil {
		return nil, invalid("Field \"provider\" must name an entry of the catalogue: %v", err)
	}
	if catalog.ConnectBy(entry.ConnectBy).EntersValues() {
		return nil, invalid("Customers of %s enter a key or a login, and the demo provider speaks only OAuth. Create this integration with PUT /v1/integrations/{id}.", provider)
	}
	overrides := map[string]any{}
	for _, name := range catalog.Fields() {
		overrides[name] = nil
	}
	for _, kept := range []string{"name", "logo_url", "api_credential", "inputs", "url_variables"} {
		delete(overrides, kept)
	}
	overrides["api_errors"] = apiRule(&entry)
	return overrides, nil
}

// apiRule returns how an entry's API refuses. An entry shares a part of that with its token endpoint.
func apiRule(entry *wire.Provider) *model.APIErrors {
	var p catalog.Provider
	p.TerminalErrors, p.ErrorStatuses, p.APIErrors = entry.TerminalErrors, entry.ErrorStatuses, (*catalog.APIErrors)(entry.APIErrors)
	p.ErrorField, p.ErrorDescriptionField, p.OKField, p.OKValue = entry.ErrorField, entry.ErrorDescriptionField, entry.OKField, entry.OKValue
	return apierrors.Of(&p).APIRule()
}
