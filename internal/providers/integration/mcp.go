package integration

import (
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Kinds of clients that integrations of MCP servers can have.
const (
	// ClientGiven: the operator sent its id, or the server needs none.
	ClientGiven = "given"
	// ClientDocument: its id is the address of a document that this installation publishes.
	ClientDocument = "document"
	// ClientRegistered: grantd registered it (RFC 7591).
	ClientRegistered = "registered"
)

// CallbackPath is the path of a redirect URI that belongs to one integration alone. The
// integration's id follows it.
//
// Integrations of MCP servers have such a redirect URI, because anyone can run an MCP
// server and name an authorization server. If that server shared the redirect URI of
// others, it could send people on to one of them and would get the code that the other
// server issues (RFC 9700 section 4.4). The path is not below /callback: some servers accept
// any address below a registered one.
const CallbackPath = "/oauth/callback/"

// MCP is what was found at the URL of an MCP server.
type MCP struct {
	URL string `json:"url"` // as the operator gave it
	// Resource is the server for which tokens are requested (RFC 8707). Issuer is the
	// authorization server that issues them, or empty for a server without OAuth.
	Resource string `json:"resource"`
	Issuer   string `json:"issuer"`
	// Found are the names of the overrides that were found, not sent by the operator, in
	// order.
	Found []string `json:"found,omitempty"`
	// Client is one of the kinds above. RedirectURI is the redirect URI in its registration
	// or its document.
	Client          string    `json:"client"`
	RedirectURI     string    `json:"redirect_uri,omitempty"`
	RegisteredAt    time.Time `json:"registered_at,omitzero"`
	SecretExpiresAt time.Time `json:"client_secret_expires_at,omitzero"` // zero: never
	// ManageURL is the address that manages the registration (RFC 7592); empty: the server
	// has none.
	ManageURL string `json:"registration_client_uri,omitempty"`
	// ClientScope has the scopes of the registration, separated by spaces. It is empty if the registration names
	// none, and nil if that is not known, because an earlier version has registered the client.
	ClientScope *string `json:"client_scope,omitempty"`
	// LookedAt is when all of it was found. RediscoveredAt is when it was looked up again because
	// the server refused the client or an endpoint.
	LookedAt       time.Time `json:"looked_at"`
	RediscoveredAt time.Time `json:"mended_at,omitzero"`
}

// IsWithoutOAuth reports whether there is a server, and it takes entered values or no credential. m may be nil.
func (m *MCP) IsWithoutOAuth() bool { return m != nil && m.Issuer == "" }

// MCPClient is the part of a write that concerns the integration's client.
type MCPClient struct {
	// New means that the client is another one than before. The stored secrets of the old
	// one are removed.
	New    bool
	Secret model.Secret // empty: unchanged, unless the client is new
	// Manage is the token that manages the registration; empty: unchanged, unless the
	// client is new.
	Manage model.Secret
	// Only is the version that must be replaced, or the write fails with
	// model.ErrConflict; 0: any.
	Only uint64
	// OldExpiresSoon means that the old client soon expires. It is not deleted at the server, so
	// that its tokens work until then.
	OldExpiresSoon bool
}

// sealedManage is the token that manages a registration, with the version of the
// integration under which it was sealed.
type sealedManage struct {
	token   model.Sealed
	version uint64
}

func (in *Integration) manageLabel() model.Label {
	return model.Label{Tenant: model.SystemTenant, Account: in.ID, Field: model.FieldRegistration, Generation: in.manage.version}
}

// HasManagedClient reports whether grantd has registered the integration's client, and can have it deleted
// (RFC 7592).
func (in *Integration) HasManagedClient() bool {
	return in.MCP != nil && in.MCP.ManageURL != "" && len(in.manage.token) > 0
}

// UnregisteredScopes returns those of the scopes that the registration of the integration's client is not known to
// allow (RFC 7591 section 2). Some authorization servers refuse them, and others do not. It returns none unless
// grantd has registered the client.
func (in *Integration) UnregisteredScopes(scopes []string) []string {
	if in.MCP == nil || in.MCP.Client != ClientRegistered {
		return nil
	}
	allowed := slices.Concat(in.Entry.DefaultScopes, in.Entry.ScopesForRefresh) // Every version registers these.
	if in.MCP.ClientScope != nil {
		if allowed = strings.Fields(*in.MCP.ClientScope); len(allowed) == 0 {
			return nil
		}
	}
	return slices.DeleteFunc(slices.Clone(scopes), func(scope string) bool { return slices.Contains(allowed, scope) })
}
