package integrations

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/jsonrecord"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Preview checks a series of changes to providers and integrations without making them. Each call sees what the
// earlier ones would have done, and returns the error of the method of [Store] with the same name.
type Preview struct {
	store     *Store
	providers map[string]catalog.Provider
	specs     map[string]integration.Spec // of all integrations
}

// Preview begins a preview at the present state.
func (st *Store) Preview() *Preview {
	p := &Preview{store: st, providers: map[string]catalog.Provider{}, specs: map[string]integration.Spec{}}
	for _, in := range st.All() {
		p.specs[in.ID] = in.Spec
	}
	return p
}

// Provider looks up a provider.
func (p *Preview) Provider(id string) (catalog.Provider, bool) {
	if facts, ok := p.providers[id]; ok {
		return facts, true
	}
	return p.store.Provider(id)
}

// PutProvider returns the integrations whose accounts the entry endangers.
func (p *Preview) PutProvider(id string, fields map[string]json.RawMessage) (endangered []string, err error) {
	facts, err := p.store.catalog.Define(id, fields)
	if err != nil {
		return nil, model.Invalid("%w", err)
	}
	p.providers[id] = facts
	return p.movedBy(id, facts), p.store.checkIntegrationsOf(id, facts)
}

// DeleteProvider returns the integrations whose accounts the entry below the deleted one endangers.
func (p *Preview) DeleteProvider(id string) (endangered []string, err error) {
	below, ok := p.store.catalog.Get(id)
	for _, user := range p.usersOf(id) {
		if !ok {
			return nil, model.Invalid("integration %s uses it, and the catalogue has no other provider of this name", user)
		}
		if _, err := fit(below, p.specs[user]); err != nil {
			return nil, fmt.Errorf("%w (integration %s uses this provider)", err, user)
		}
	}
	return p.movedBy(id, below), nil
}

func (p *Preview) usersOf(provider string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(p.specs)), func(id string) bool { return p.specs[id].Provider != provider })
}

// movedBy returns the stored integrations that another entry of their provider would lead to other servers.
func (p *Preview) movedBy(provider string, facts catalog.Provider) []string {
	return slices.DeleteFunc(p.usersOf(provider), func(id string) bool {
		in, stored := p.store.Integration(id)
		next, _, err := loader.Reapply(facts, p.specs[id].Overrides)
		return !stored || err == nil && sameServers(in.Entry, next)
	})
}

// sameServers reports whether credentials that work with one entry go to the same servers with the other.
func sameServers(a, b catalog.Provider) bool {
	sameURLs := a.TokenURL == b.TokenURL && a.RefreshURL == b.RefreshURL && a.MTLSTokenURL == b.MTLSTokenURL
	sameFlow := a.Issuer == b.Issuer && a.ConnectBy == b.ConnectBy
	return sameURLs && sameFlow && maps.Equal(a.URLVariables, b.URLVariables)
}

// EntryAfter returns the entry that an integration would have after an edit. ok is false if the edit is invalid, or leads
// to other servers.
func (st *Store) EntryAfter(old *integration.Integration, spec integration.Spec) (_ catalog.Provider, ok bool) {
	entry, err := st.resolve(old.ID, spec)
	return entry, err == nil && sameServers(old.Entry, entry)
}

func fit(base catalog.Provider, spec integration.Spec) (catalog.Provider, error) {
	facts, err := loader.Override(base, spec.Overrides)
	if err != nil {
		return facts, model.Invalid("%w", err)
	}
	return facts, integration.CheckSpec(spec, facts)
}

// PutIntegration reports whether the change endangers the integration's accounts.
func (p *Preview) PutIntegration(id string, spec integration.Spec) (endangers bool, err error) {
	p.specs[id] = spec
	var facts catalog.Provider
	if base, ok := p.providers[spec.Provider]; ok {
		facts, err = fit(base, spec)
	} else {
		facts, err = p.store.checked(id, spec)
	}
	old, ok := p.store.Integration(id)
	return ok && (old.ClientID != spec.ClientID || !sameServers(old.Entry, facts)), cmp.Or(p.store.checkIntegrationID(id), err)
}

// PutMCP is [Preview.PutIntegration] for an MCP server. It checks what it can without asking that server.
func (p *Preview) PutMCP(id, address string, spec integration.Spec) (endangers bool, err error) {
	delete(p.specs, id)
	if u, err := url.Parse(address); err != nil || u.Host == "" || !integration.IsSafe(u) {
		return false, model.Invalid("mcp_url must be an absolute https URL; http:// is allowed only for this machine itself")
	}
	base, _ := p.Provider(catalog.Custom)
	if _, _, err := loader.Reapply(base, spec.Overrides); err != nil {
		return false, model.Invalid("%w", err)
	}
	if old, ok := p.store.Integration(id); ok {
		given := old.Given().Overrides
		sameServer := old.MCP != nil && old.MCP.URL == address
		namesClient := spec.ClientID != "" || sameServer && old.MCP.Client == integration.ClientGiven
		otherClient := namesClient && old.ClientID != spec.ClientID
		sameEndpoints := jsonrecord.Equal(given["token_url"], spec.Overrides["token_url"]) && jsonrecord.Equal(given["issuer"], spec.Overrides["issuer"])
		endangers = !sameServer || otherClient || !sameEndpoints
	}
	return endangers, cmp.Or(p.store.checkIntegrationID(id), integration.CheckPages(spec))
}

// Endangers previews one change, and reads no other integration. mcpURL is empty unless the integration is to be that
// of an MCP server. An invalid change endangers nothing, because it is not stored.
func (st *Store) Endangers(id, mcpURL string, spec integration.Spec) bool {
	p := Preview{store: st, specs: map[string]integration.Spec{}}
	endangers, err := p.Put(id, mcpURL, spec)
	return endangers && err == nil
}

// Put is [Preview.PutMCP] if mcpURL is set, and otherwise [Preview.PutIntegration].
func (p *Preview) Put(id, mcpURL string, spec integration.Spec) (endangers bool, err error) {
	if mcpURL != "" {
		return p.PutMCP(id, mcpURL, spec)
	}
	return p.PutIntegration(id, spec)
}

// DeleteIntegration leaves an integration out of the later checks.
func (p *Preview) DeleteIntegration(id string) { delete(p.specs, id) }

// ChangedSecrets is [integration.ChangedSecrets] for the stored secrets of an integration.
func (p *Preview) ChangedSecrets(ctx context.Context, id string, spec integration.Spec, secret model.Secret) (fields []string, err error) {
	var stored integration.Secrets
	if old, ok := p.store.Integration(id); ok {
		if stored, err = p.store.Secrets(ctx, old); err != nil {
			return nil, err
		}
	}
	return integration.ChangedSecrets(stored, spec, secret)
}
