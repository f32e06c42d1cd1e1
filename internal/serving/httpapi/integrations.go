package httpapi

import (
	"encoding/json"
	"errors"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/wire"
)

// putIntegration answers PUT /v1/integrations/{id} with 201 for a new integration and
// 200 for a replaced one. It needs a key for all tenants, also for a tenant's own integration:
// its settings choose the hosts that grantd calls, and to which it sends the secrets of accounts.
func (a *api) putIntegration(req *request) error {
	id, err := req.integrationToChange()
	if err != nil {
		return err
	}
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	n, err := a.decodeIntegration(id, body, a.Registry.Integrations.Provider)
	if err != nil {
		return err
	}
	n.Version = req.r.Header.Get("If-Match")
	if err := req.checkEndangered(id, n); err != nil {
		return err
	}
	warnings, err := a.trySecret(req, id, n)
	if err != nil {
		return err
	}
	in, created, err := a.storeIntegration(req, id, n)
	if errors.Is(err, model.ErrProviderUnavailable) {
		return notAsked(err)
	}
	if err != nil {
		return err
	}
	status := http.StatusOK
	if created {
		status = http.StatusCreated
		req.setLocation("/v1/integrations/" + url.PathEscape(id))
	}
	return req.integration(status, in, append(warnings, in.Warnings()...)...)
}

// checkEndangered refuses a change after which the integration's grants may stop working, or cannot be revoked. Other
// credentials do not belong to one OAuth client, and work again as soon as the settings are right.
func (req *request) checkEndangered(id string, n wire.NewIntegration) error {
	if n.EndangerAccounts || !req.a.Registry.Integrations.Endangers(id, n.MCPURL, specOf(n)) {
		return nil
	}
	refusal := &problem{kind: kind{wire.CodeConflict, http.StatusConflict, "The change endangers accounts", 0}, reason: wire.ReasonEndangersAccounts}
	const anyway = ` To store the change anyway, or to undo a wrong one, add "endanger_accounts": true.`
	switch found, err := req.hasOAuthAccount(id, model.StateActive); {
	case found:
		refusal.detail = "The integration has active OAuth accounts, whose grants work only with the client and the server that issued them, so nothing was changed. " +
			"To change clients, move the accounts with grantd link --move." + anyway
		return refusal
	case err != nil:
		return err
	}
	if isRevoking, err := req.isRevokingAt(id); !isRevoking {
		return err
	}
	refusal.detail = "A revocation is under way, and only the client and the server that issued a grant can revoke it, so nothing was changed. " +
		"Wait until the revocation has finished." + anyway
	return refusal
}

func (req *request) hasOAuthAccount(id string, state model.State) (bool, error) {
	_, tenant := ownerOf(id)
	_, found, err := req.findAccount(model.Query{Tenant: tenant, Integration: id, State: state}, func(a model.AccountView) bool {
		return a.Kind == model.KindOAuth2
	})
	return found, err
}

// isRevokingAt reports whether grants of an integration may be waiting for their revocation. The delays lack those that
// have yet to be tried, of which a mass revocation can have many.
func (req *request) isRevokingAt(id string) (bool, error) {
	delays, err := req.a.Revocations.Delays(&req.ctx, model.RevocationQuery{Integration: id})
	if len(delays) > 0 || err != nil {
		return len(delays) > 0, err
	}
	running, err := req.a.Registry.Jobs.Running()
	selects := func(j jobs.Job) bool { return !j.Deletes() && (j.Integration == "" || j.Integration == id) }
	if err != nil || !slices.ContainsFunc(running, selects) {
		return false, err
	}
	return req.hasOAuthAccount(id, model.StateDisconnected)
}

// providerLookup finds an entry of the catalogue.
type providerLookup func(id string) (catalog.Provider, bool)

func (a *api) decodeIntegration(id string, body []byte, provider providerLookup) (n wire.NewIntegration, err error) {
	type fields wire.NewIntegration // without its methods for JSON
	if n.Settings, err = decodeOpen(body, (*fields)(&n)); err != nil {
		return n, err
	}
	if err := a.dropDiscovered(&n, id); err != nil {
		return n, err
	}
	if err := dropShown(n.Settings, id); err != nil {
		return n, err
	}
	return n, a.checkIntegration(n, provider)
}

// storeIntegration makes or replaces an integration as the request says.
func (a *api) storeIntegration(req *request, id string, n wire.NewIntegration) (in *integration.Integration, created bool, err error) {
	spec := specOf(n)
	if spec.Replaces, err = versionOf(n.Version); err != nil {
		return nil, false, err
	}
	secret := model.NewSecret(n.ClientSecret.Reveal())
	if n.MCPURL != "" {
		in, created, err = a.MCP.Put(&req.ctx, id, n.MCPURL, spec, secret)
	} else {
		in, created, err = a.Registry.Integrations.PutIntegration(&req.ctx, id, spec, secret)
	}
	if err == nil {
		in, err = a.Grants.CheckIssuer(&req.ctx, in)
	}
	return in, created, err
}

// specOf returns an integration as the registry knows it.
func specOf(n wire.NewIntegration) integration.Spec {
	spec := storedFieldsOf(n)
	spec.ClientKey = model.NewSecret(n.ClientKey.Reveal())
	spec.DPoPKey = model.NewSecret(n.DPoPKey.Reveal())
	spec.SigningSecret = model.NewSecret(n.SigningSecret.Reveal())
	spec.Overrides = loader.JoinLines(n.Settings)
	return spec
}

// copyAlike copies the fields that have the same names in JSON. It cannot fail for the types that
// it is used for: tests fill all their fields.
func copyAlike(from, to any) {
	if b, err := json.Marshal(from); err == nil {
		_ = json.Unmarshal(b, to)
	}
}

// versionOf reads the version in an entity tag (RFC 9110 section 8.8.3), which a proxy
// may have turned into a weak one; 0: any version.
func versionOf(tag string) (uint64, error) {
	if tag == "" || tag == "*" {
		return 0, nil
	}
	version, err := strconv.ParseUint(strings.Trim(strings.TrimPrefix(tag, "W/"), `"`), 10, 64)
	if err != nil || version == 0 {
		return 0, model.ErrConflict // no integration ever had that version
	}
	return version, nil
}

// dropShown removes the fields from the settings that only grantd sets. A client can
// then change the answer of a GET and send it back.
func dropShown(settings map[string]json.RawMessage, id string) error {
	replaces, tenant := ownerOf(id)
	for field, want := range map[string]string{"tenant": tenant, "replaces": replaces} {
		if sent, ok := settings[field]; ok && string(sent) != string(wire.AppendString(nil, want)) {
			return invalid("Fields \"tenant\" and \"replaces\" follow from the id in the path. The id of a tenant's own integration is NAME~TENANT, such as salesforce~acme.")
		}
	}
	return dropReadOnly[wire.IntegrationInfo, wire.NewIntegration](settings, id)
}

// notAsked is the answer if the MCP server, or its authorization server, did not answer.
func notAsked(err error) error {
	p := problemOf(err)
	p.detail = "The MCP server or its authorization server could not be asked; reason says why. Nothing was changed. Try again after Retry-After."
	return p
}

// ownerOf returns the name of the common integration whose place an integration takes, and in which
// tenant. Both are empty for a common integration.
func ownerOf(id string) (replaces, tenant string) {
	if replaces, tenant = model.SplitIntegration(id); tenant == "" {
		return "", ""
	}
	return replaces, tenant
}

// integrationID reads the id of an integration from the path.
func (req *request) integrationID() (string, error) {
	id := req.r.PathValue("id")
	return id, model.CheckIntegration("integration", id)
}

// integrationToChange reads the id in the path, of an integration that the key may change.
func (req *request) integrationToChange() (string, error) {
	id, err := req.integrationID()
	if err != nil {
		return id, err
	}
	if !req.key.SeesIntegration(id) {
		return id, notFound()
	}
	_, req.account.Tenant = ownerOf(id) // so that the tenant's audit log has the change
	return id, req.operator()
}

// checkIntegration checks which fields are there. The registry checks their values.
func (a *api) checkIntegration(in wire.NewIntegration, provider providerLookup) error {
	switch {
	case in.MCPURL != "":
		if in.Provider != "" && in.Provider != wire.ProviderCustom {
			return invalid("Field \"provider\" cannot be combined with \"mcp_url\": grantd gets the facts about the provider from the MCP server. Leave one of them out.")
		}
		return nil
	case in.Provider == "":
		return invalid("Field \"provider\" is missing. Name a provider of GET /v1/providers, or custom.")
	}
	p, known := provider(in.Provider)
	if !known {
		return invalid("Field \"provider\" names %+.64q, which is not in the catalogue.%s GET /v1/providers lists it; use custom for a provider that is not there.", in.Provider, a.nearProvider(in.Provider))
	}
	if in.ClientID == "" && inputs.Of(&p).NeedsClient() && in.Settings["connect_by"] == nil {
		return invalid("Field \"client_id\" is missing.")
	}
	return nil
}

// publicKeys answers GET /v1/integrations/{id}/jwks.json, which needs no API key:
// authorization servers read it as the client's jwks_uri.
func (a *api) publicKeys(req *request) error {
	id, err := req.integrationID()
	if err != nil {
		return err
	}
	set, err := a.Registry.Integrations.PublicKeys(&req.ctx, id)
	if err != nil {
		return err
	}
	req.Header()["Cache-Control"] = valueShared
	req.raw(http.StatusOK, set)
	return nil
}

// clientDocument answers GET /oauth/client/{id}, which needs no API key: authorization
// servers read it if the integration's client id is its address
// (draft-ietf-oauth-client-id-metadata-document).
func (a *api) clientDocument(req *request) error {
	id, err := req.integrationID()
	if err != nil {
		return err
	}
	document, err := a.MCP.Document(id)
	if err != nil {
		return err
	}
	req.Header()["Cache-Control"] = valueShared
	req.raw(http.StatusOK, document)
	return nil
}

func (a *api) getIntegration(req *request) error {
	id, err := req.integrationID()
	if err != nil {
		return err
	}
	if !req.key.SeesIntegration(id) {
		return notFound()
	}
	if err := req.need(wire.PermAccountsRead); err != nil {
		return err
	}
	in, ok := a.Registry.Integrations.Integration(id)
	if !ok {
		return notFound()
	}
	return req.integration(http.StatusOK, in)
}

// integration answers with an integration and its version.
func (req *request) integration(status int, in *integration.Integration, warnings ...string) error {
	req.Header().Set("ETag", `"`+strconv.FormatUint(in.Version, 10)+`"`)
	out := req.integrationWithIncident(in)
	out.Warnings = warnings
	return req.json(status, out)
}

// deleteIntegration answers DELETE /v1/integrations/{id}. It refuses an integration that
// connected accounts use. It can miss an account that is made at the same moment; the
// next refresh of that account then reports the missing integration.
func (a *api) deleteIntegration(req *request) error {
	id, err := req.integrationToChange()
	if err != nil {
		return err
	}
	if _, ok := a.Registry.Integrations.Integration(id); !ok {
		return notFound()
	}
	used, err := a.Accounts.InUse(&req.ctx, id)
	if err != nil {
		return err
	}
	if used {
		return &problem{kind: kindInUse, detail: "Accounts of this integration are still connected. Disconnect them first, or move them with grantd link --move; GET /v1/accounts?integration=" + id + " lists them."}
	}
	if err := a.Registry.Integrations.DeleteIntegration(&req.ctx, id); err != nil {
		return err
	}
	req.WriteHeader(http.StatusNoContent)
	return nil
}

func (a *api) listIntegrations(req *request) error {
	if err := req.need(wire.PermAccountsRead); err != nil {
		return err
	}
	q, err := req.query("tenant", "limit", "cursor")
	if err != nil {
		return err
	}
	tenant := q.Get("tenant")
	if err := model.CheckFilter(tenant, ""); err != nil {
		return err
	}
	items, next, err := sortedList[*integration.Integration]{
		after: func(id string) iter.Seq[*integration.Integration] {
			return a.Registry.Integrations.After(req.tenantToRead(tenant), id)
		},
		name:   func(in *integration.Integration) string { return in.ID },
		isName: isID,
		shows: func(in *integration.Integration) bool {
			return req.key.SeesIntegration(in.ID) && (tenant == "" || model.IntegrationServes(in.ID, tenant))
		},
	}.page(q)
	if err != nil {
		return err
	}
	list := wire.IntegrationList{Integrations: make([]wire.Integration, len(items)), NextCursor: next}
	for i, in := range items {
		list.Integrations[i] = req.integrationWithIncident(in)
	}
	return req.json(http.StatusOK, list)
}

// integrationOf returns an integration as the API shows it.
func integrationOf(in *integration.Integration) wire.Integration {
	info := shownFieldsOf(in.Spec)
	info.ID, info.ClientSecretSet, info.ClientKeySet, info.MCP = in.ID, in.HasSecret, in.HasKey, mcpServerOf(in.MCP)
	info.State, info.Reason, info.CreatedAt, info.UpdatedAt = wire.IntegrationOK, in.Reason, wire.At(in.CreatedAt), wire.At(in.UpdatedAt)
	if in.Broken {
		info.State, info.Condition = wire.IntegrationMisconfigured, in.Condition()
	}
	info.PausedAt, info.PauseReason = wire.At(in.Pause.At), in.Pause.Reason
	info.HeldAt, info.Logo = wire.At(in.Hold.Since), uploadedLogoOf(in.Logo)
	info.SigningSecretSet = in.HasSigningSecret()
	info.ResourcesHeldAt = wire.At(in.ResourceHolds.Since())
	info.Replaces, info.Tenant = ownerOf(in.ID)
	if !in.MCP.IsWithoutOAuth() {
		return wire.Integration{IntegrationInfo: info, Settings: in.Overrides}
	}
	// The member mcp promises an authorization server. Given has copied the settings.
	info.MCP = nil
	settings := in.Given().Overrides
	settings["mcp_url"] = wire.AppendString(nil, in.MCP.URL)
	return wire.Integration{IntegrationInfo: info, Settings: settings}
}

func mcpServerOf(m *integration.MCP) *wire.MCPServer {
	if m == nil {
		return nil
	}
	return &wire.MCPServer{
		URL: m.URL, Resource: m.Resource, AuthorizationServer: m.Issuer, Client: m.Client,
		ClientSecretExpiresAt: wire.At(m.SecretExpiresAt), LookedAt: wire.At(m.LookedAt), Found: listOf(m.Found),
	}
}
