package mcp

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
)

// Many servers give a client only the scopes for which it is registered (RFC 7591 section 2).

// storeTries is how often the keeper tries to store a changed registration while others edit the integration.
const storeTries = 5

// registrationScopes returns the values of scope with which to try a registration, the widest first. The widest has
// all that links may ever ask for, including openid, which grantd advises operators to add. Some servers accept only
// their own scopes here, and give those of a resource to every client.
func (f *findings) registrationScopes() []string {
	// A registration with nothing but this scope would exclude all others.
	with := func(scopes []string, scope string) []string {
		if len(scopes) == 0 || !slices.Contains(f.server.Scopes, scope) {
			return scopes
		}
		return slices.Concat(scopes, []string{scope})
	}
	usual := with(slices.Concat(f.scopes, f.listed), catalog.OfflineAccess)
	return slices.Compact([]string{
		scopeText(with(usual, "openid")), scopeText(usual), scopeText(with(f.scopes, catalog.OfflineAccess)), scopeText(f.scopes), "",
	})
}

// scopeText joins scopes without repeating one.
func scopeText(scopes []string) string {
	var kept []string
	for _, scope := range scopes {
		if !slices.Contains(kept, scope) {
			kept = append(kept, scope)
		}
	}
	return strings.Join(kept, " ")
}

// extendRegistration adds the scopes that links ask for to the registration of a client that was kept, and returns the
// integration as it is then. A failure does not undo the edit, because many servers allow scopes that a registration
// lacks. [integration.Integration.Warnings] then names them.
func (k *Keeper) extendRegistration(ctx context.Context, in *integration.Integration) *integration.Integration {
	scopes := in.ConsentScopes()
	if !in.HasManagedClient() || in.MCP.ClientScope != nil && len(in.UnregisteredScopes(scopes)) == 0 {
		return in
	}
	// The answer can have the only copy of a new secret, so it is stored even if the caller has left.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lookTimeout)
	defer cancel()
	old, err := k.registeredClient(ctx, in)
	var now *oauth.Registered
	if err == nil {
		now, err = k.protocol.ExtendRegistration(ctx, old, scopes)
	}
	if err != nil {
		k.log.WarnContext(ctx, "the scopes of a registered client could not be read or extended", "integration", in.ID, "err", err)
	}
	if now == nil {
		return in
	}
	stored, err := k.storeRegistration(ctx, in, old, *now)
	if err != nil {
		k.log.ErrorContext(ctx, "the changed registration of a client could not be stored", "integration", in.ID, "err", err)
		return in
	}
	return stored
}

// registeredClient returns an integration's client with its secrets.
func (k *Keeper) registeredClient(ctx context.Context, in *integration.Integration) (client oauth.Registered, err error) {
	client = oauth.Registered{ClientID: in.ClientID, ManageURL: in.MCP.ManageURL, SecretExpiresAt: in.MCP.SecretExpiresAt}
	if client.ManageToken, err = k.registry.RegistrationToken(ctx, in); err != nil {
		return client, err
	}
	client.Secret, err = k.registry.ClientSecret(ctx, in)
	return client, err
}

// storeRegistration stores what has changed between two descriptions of an integration's client.
func (k *Keeper) storeRegistration(ctx context.Context, in *integration.Integration, old, now oauth.Registered) (*integration.Integration, error) {
	var client integration.MCPClient
	if !now.Secret.Equal(old.Secret) {
		client.Secret = now.Secret
	}
	if !now.ManageToken.Equal(old.ManageToken) {
		client.Manage = now.ManageToken
	}
	sameScope := in.MCP.ClientScope != nil && *in.MCP.ClientScope == now.Scope
	if sameScope && client.Secret.IsZero() && client.Manage.IsZero() {
		return in, nil
	}
	for try := 1; ; try++ {
		spec, m := in.Spec, *in.MCP
		m.ClientScope = &now.Scope
		if !client.Secret.IsZero() {
			m.RegisteredAt = time.Now().UTC()
			m.SecretExpiresAt = now.SecretExpiresAt
		}
		spec.MCP = &m
		client.Only = in.Version
		stored, _, err := k.registry.PutMCP(ctx, in.ID, spec, client)
		if !errors.Is(err, model.ErrConflict) || try == storeTries {
			return stored, err
		}
		latest, ok := k.registry.Integration(in.ID)
		if !ok || latest.MCP == nil || latest.ClientID != now.ClientID {
			return nil, err
		}
		in = latest
	}
}
