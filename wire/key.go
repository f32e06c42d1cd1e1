package wire

import "log/slog"

// Permissions of an API key.
const (
	PermTokensRead    = "tokens:read"
	PermAccountsRead  = "accounts:read"
	PermAccountsWrite = "accounts:write"
	PermLinksCreate   = "links:create"
	PermProxy         = "proxy"
	PermKeysMint      = "keys:mint"
	PermAdmin         = "admin" // everything within the key's tenant and integrations
)

// Permissions returns all permissions.
func Permissions() []string {
	return []string{PermTokensRead, PermAccountsRead, PermAccountsWrite, PermLinksCreate, PermProxy, PermKeysMint, PermAdmin}
}

// All means every tenant, or every integration, in the scope of a key.
const All = "*"

// NewKey is a request for a grantd API key.
//
// It is the body of POST /v1/keys and of POST /v1/keys:mint. For a minted key, a limit that is absent is
// that of the key that mints, and the TTL is 15 minutes.
type NewKey struct {
	// A label that says what the key is for.
	Name string `json:"name,omitempty" clean:"text" maxLength:"256"`
	// The tenant that the key is limited to, or `*` for all tenants.
	Tenant string `json:"tenant" clean:"name" minLength:"1" maxLength:"128"`
	// Limits the key to the accounts of this user of the tenant. The key can also use the tenant's shared
	// accounts, but cannot change them. Such a key cannot have the permission `admin`.
	User string `json:"user,omitempty" clean:"-" form:"user"`
	// If true, the key of an `agent` reaches the accounts of all users. Without this field, `user` and
	// `accounts`, such a key reaches only shared accounts. A minted key does not inherit it.
	AllUsers bool `json:"all_users,omitempty"`
	// If true, every key, session, link and import that this key makes must be for a user. Other requests get
	// 400.
	RequireUser bool `json:"require_user,omitempty"`
	// The `confirm_url` of every link that the key or its sessions make. A request cannot name another one.
	// The key of a user or an agent gets no links without it.
	ConfirmURL string `json:"confirm_url,omitempty" clean:"url" minLength:"1" maxLength:"2048"`
	// The integrations that the key is limited to. `*` stands for all of them, and is the default. A name
	// includes tenants' own integrations with that name.
	Integrations []string `json:"integrations,omitempty" clean:"name" minLength:"1" maxLength:"128" minItems:"1"`
	// What the key may do within its scope. `admin` includes all other permissions.
	Permissions []string `json:"permissions" clean:"word" minItems:"1" values:"PermTokensRead.." schema:"unique"`
	// The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit.
	Accounts []string `json:"accounts,omitempty" clean:"account" minLength:"3" maxLength:"257" minItems:"1" maxItems:"100"`
	// The name of the AI agent that uses the key. The account's history records each token that the agent
	// gets.
	Agent string `json:"agent,omitempty" clean:"name" minLength:"1" maxLength:"128"`
	// How long the key works, such as `15m` or `30d`. By default, it works until you delete it.
	TTL string `json:"ttl,omitempty" clean:"text" minLength:"2" maxLength:"32"`
	// The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither
	// this field nor `mcp_tools`, it may send all requests.
	Allow []string `json:"allow,omitzero" clean:"text" form:"rules"`
	// The tools of MCP servers that the key may call through the proxy, such as `get_*`.
	MCPTools []string `json:"mcp_tools,omitzero" clean:"text" form:"rules"`
	// If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow` to the APIs of the key's
	// accounts. A minted key has them only if it asks for them, and its parent has them.
	APITools bool `json:"api_tools,omitempty"`
	// The narrow token to which the key is limited. The key gets it in place of an account's default token,
	// and cannot have `admin` or `accounts:write`.
	Narrowing *Narrowing `json:"narrowing,omitempty"`
	// How many requests a second the key may send to each node. The default is the setting
	// `limits.key_requests`.
	MaxRate int `json:"max_rate,omitempty" minimum:"1" maximum:"1000000"`
}

// Key is a grantd API key, without the secret key itself.
type Key struct {
	// The key's id, which appears in logs and lists.
	ID string `json:"id"`
	// A label that says what the key is for.
	Name string `json:"name"`
	// The tenant that the key is limited to, or `*` for all tenants.
	Tenant string `json:"tenant"`
	// The user for whom the key acts, if it is limited to one.
	User string `json:"user,omitempty"`
	// If true, the key is for an agent and reaches the accounts of all users.
	AllUsers bool `json:"all_users,omitempty"`
	// If true, every key, session, link and import that this key makes must be for a user. Other requests get
	// 400.
	RequireUser bool `json:"require_user,omitempty"`
	// The `confirm_url` of the key's links, if it has one.
	ConfirmURL string `json:"confirm_url,omitempty"`
	// The integrations that the key is limited to. `*` stands for all of them, and is the default.
	Integrations []string `json:"integrations"`
	// What the key may do within its scope. `admin` includes all other permissions.
	Permissions []string `json:"permissions" values:"PermTokensRead.."`
	// The accounts that the key is limited to, written as `tenant/id`. By default, it has no such limit.
	Accounts []string `json:"accounts,omitempty"`
	// The name of the AI agent that uses the key. The account's history records each token that the agent
	// gets.
	Agent string `json:"agent,omitempty"`
	// The requests that the key may send through the proxy, such as `GET /contacts/**`. If the key has neither
	// this field nor `mcp_tools`, it may send all requests.
	Allow []string `json:"allow,omitempty"`
	// The tools of MCP servers that the key may call through the proxy, such as `get_*`.
	MCPTools []string `json:"mcp_tools,omitempty"`
	// If true, `/v1/mcp` offers two tools with which a model sends the requests in `allow`.
	APITools bool `json:"api_tools,omitempty"`
	// How many requests a second the key may send to each node. The default is the setting
	// `limits.key_requests`.
	MaxRate int `json:"max_rate,omitempty"`
	// When the key was created.
	CreatedAt Time `json:"created_at"`
	// When the key expires. It is null if the key never expires.
	ExpiresAt Time `json:"expires_at"`
	// The narrow token to which the key is limited. The key gets it in place of an account's default token,
	// and cannot have `admin` or `accounts:write`.
	Narrowing *Narrowing `json:"narrowing,omitempty"`
	// The id of the API key that created this one, or `person:` and the name of a person who did so in the
	// dashboard. It is absent for the admin key and for keys whose creator was not recorded.
	CreatedBy string `json:"created_by,omitempty"`
	// When a node last accepted the key, a key that it has minted, or a session that it has made. A use on
	// another node appears within a minute. It is absent if no use is recorded.
	LastUsedAt Time `json:"last_used_at,omitzero"`
	// The number of the present value, counted from 1. It is absent until the first rotation.
	Version  int          `json:"version,omitempty"`
	Previous *PreviousKey `json:"previous,omitempty"` // absent before the first rotation
}

// SharedOnly reports whether the key reaches only shared accounts, because it is for an agent and names neither a user,
// nor accounts, nor all users.
func (k Key) SharedOnly() bool {
	return k.Agent != "" && k.User == "" && !k.AllUsers && len(k.Accounts) == 0
}

// PreviousKey is the value that the last rotation of an API key replaced.
type PreviousKey struct {
	// The end of the overlap, which may have passed.
	ExpiresAt Time `json:"expires_at" schema:"notnull"`
	// The last recorded use of that value since the rotation.
	LastUsedAt Time `json:"last_used_at,omitzero"`
}

// KeyDeclaration is an API key to store.
//
// It is the body of PUT /v1/keys/{id}. A limit that it leaves out is removed, but a key that has a
// Narrowing must keep one.
type KeyDeclaration struct {
	NewKey
	// When the key stops working, in place of `ttl`.
	ExpiresAt Time `json:"expires_at,omitzero"`
	// The key's value, which must be random. Without it, grantd generates one for a new key and for a
	// rotation.
	Secret Secret `json:"key,omitempty" clean:"key" minLength:"32" maxLength:"4096"`
	// How long a replaced value still works, up to `30d`. The default is `24h`. `0s` also ends an overlap that
	// is under way.
	Overlap string `json:"overlap,omitempty" clean:"text"`
	// Accept a secret that is withdrawn, because it was deleted or replaced before.
	Reinstate bool `json:"reinstate,omitempty"`
}

// LogValue omits the key's value.
func (d KeyDeclaration) LogValue() slog.Value {
	return slog.GroupValue(slog.String("tenant", d.Tenant))
}

// Edit returns a body for PUT that changes nothing.
func (k Key) Edit() KeyDeclaration {
	return KeyDeclaration{ExpiresAt: k.ExpiresAt, NewKey: NewKey{
		Name: k.Name, Tenant: k.Tenant, User: k.User, RequireUser: k.RequireUser, ConfirmURL: k.ConfirmURL, Integrations: k.Integrations,
		Permissions: k.Permissions, Accounts: k.Accounts, Agent: k.Agent, Allow: k.Allow, MCPTools: k.MCPTools, MaxRate: k.MaxRate,
		Narrowing: k.Narrowing, AllUsers: k.AllUsers, APITools: k.APITools,
	}}
}

// KeyRotation is a new value for an API key.
//
// It is the body of POST /v1/keys/{id}/rotate.
type KeyRotation struct {
	// The key's value, which must be random. Without it, grantd generates one for a new key and for a
	// rotation.
	Secret Secret `json:"key,omitempty" clean:"key" minLength:"32" maxLength:"4096"`
	// How long a replaced value still works, up to `30d`. The default is `24h`. `0s` also ends an overlap that
	// is under way.
	Overlap string `json:"overlap,omitempty" clean:"text"`
	// Accept a secret that is withdrawn, because it was deleted or replaced before.
	Reinstate bool `json:"reinstate,omitempty"`
}

// LogValue omits the key's value.
func (r KeyRotation) LogValue() slog.Value { return slog.GroupValue(slog.String("overlap", r.Overlap)) }

// CreatedKey is a grantd API key that was created, changed or rotated.
//
// Secret is empty unless the call has generated it.
type CreatedKey struct {
	Key
	// The secret key. grantd stores only a hash of it, and cannot show it again. It is empty unless this call
	// has generated it.
	Secret Secret `json:"key"`
	// Hints about possible mistakes in the request, such as an integration that does not exist.
	Warnings []string `json:"warnings,omitempty"`
}

// LogValue returns the key's id and scope.
func (k CreatedKey) LogValue() slog.Value {
	return slog.GroupValue(slog.String("id", k.ID), slog.String("tenant", k.Tenant))
}

// KeyList is a page of API keys.
//
// They are in order of id.
type KeyList struct {
	// The keys.
	Keys []Key `json:"keys"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}
