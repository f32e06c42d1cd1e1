package apikeys

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// mintedKind is that of keys that another API key has minted. Versions that do not know it find no stored
// key for such a text, and refuse it.
var mintedKind = SealedKind{Prefix: "gt_", Field: model.FieldMintedKey}

// openTimeout bounds the wait for the sealing keys when a minted key is presented. They are in memory,
// except at their first use and just after a rotation.
const openTimeout = 5 * time.Second

// mintedClaims is what a minted key holds. It has only the limits that the request named, because the
// parent's lists can be longer than a header. [access.Key.Derive] adds those of the parent.
//
// A node ignores a field that it does not know. So a key with a further limit needs a [SealedKind] of its own.
type mintedClaims struct {
	ID           string      `json:"id"`
	Parent       string      `json:"parent"` // of Store.Remember
	Tenant       string      `json:"tenant"`
	User         string      `json:"user,omitempty"`
	AllUsers     bool        `json:"all_users,omitempty"`
	ConfirmURL   string      `json:"confirm_url,omitempty"`
	Integrations []string    `json:"integrations,omitempty"`
	Accounts     []model.Ref `json:"accounts,omitempty"`
	Permissions  []string    `json:"permissions"`
	Allow        []string    `json:"allow,omitempty"`
	MCPTools     []string    `json:"mcp_tools,omitempty"`
	APITools     bool        `json:"api_tools,omitempty"`
	Agent        string      `json:"agent,omitempty"`
	MaxRate      int         `json:"max_rate,omitempty"`
	CreatedAt    time.Time   `json:"created_at"`
	ExpiresAt    time.Time   `json:"expires_at"`
	oldClaims
	Narrowing model.Narrowing `json:"narrowing,omitzero"`
}

// ErrCannotMint means that a text is not that of a stored API key that is valid.
var ErrCannotMint = errors.New("only a stored API key can mint keys")

// Mint makes a key that is not stored, and works only as long as the key that was presented as its parent. The key has
// the limits in spec, and the parent's where spec has none. spec must have a tenant, permissions and an
// expiry. Errors: [access.ErrWider], [ErrCannotMint], model.ErrInvalid with a reason, and those of
// [Store.SealKey].
func (st *Store) Mint(ctx context.Context, parent string, spec access.Key) (*access.Key, model.Secret, error) {
	reminder, ok := st.Remember(parent)
	if !ok {
		return nil, model.Secret{}, ErrCannotMint
	}
	if err := checkOwnLimits(spec); err != nil {
		return nil, model.Secret{}, err
	}
	var id [8]byte
	_, _ = rand.Read(id[:]) // never fails
	claims := mintedClaims{
		ID: hex.EncodeToString(id[:]), Parent: reminder, Tenant: spec.Tenant, User: spec.User, AllUsers: spec.AllUsers, ConfirmURL: spec.ConfirmURL,
		Integrations: spec.Integrations, Accounts: spec.Accounts, Permissions: spec.Permissions, Allow: spec.Allow, MCPTools: spec.MCPTools,
		Agent: spec.Agent, MaxRate: spec.MaxRate, CreatedAt: time.Now().UTC(), ExpiresAt: spec.ExpiresAt, Narrowing: spec.Narrowing,
		APITools: spec.APITools,
	}
	k, ok := st.mintedKey(&claims)
	if !ok {
		return nil, model.Secret{}, ErrCannotMint
	}
	if err := k.Parent.CheckMinted(k); err != nil {
		return nil, model.Secret{}, err
	}
	if err := st.jobs.CheckOpenUser(k.Tenant, k.User); err != nil {
		return nil, model.Secret{}, err
	}
	if k.IsNarrowed() {
		claims.hideParent()
	}
	text, err := st.SealKey(ctx, mintedKind, claims)
	return k, text, err
}

// mintedKey returns the key that claims describe, or false if its parent no longer works. The key's id is the
// parent's, a dot and a part of its own, so that every log that names a key names both.
func (st *Store) mintedKey(c *mintedClaims) (*access.Key, bool) {
	reminder := c.parent()
	parent, ok := st.Recall(reminder)
	if !ok {
		return nil, false
	}
	parentID, _, _ := strings.Cut(reminder, ":") // parent.ID changes when the admin key is replaced
	return parent.Derive(access.Key{
		ID: parentID + "." + c.ID, Tenant: c.Tenant, User: c.User, AllUsers: c.AllUsers, ConfirmURL: c.ConfirmURL,
		Integrations: c.Integrations, Accounts: c.Accounts, Permissions: c.Permissions, Allow: c.Allow, MCPTools: c.MCPTools,
		Agent: c.Agent, MaxRate: c.MaxRate, CreatedAt: c.CreatedAt, ExpiresAt: c.ExpiresAt, Narrowing: c.Narrowing,
		APITools: c.APITools,
	}), true
}

// authenticateMinted is [Store.Authenticate] for minted keys.
func (st *Store) authenticateMinted(presented string) (*access.Key, bool) {
	ctx, cancel := context.WithTimeout(context.Background(), openTimeout)
	defer cancel()
	var claims mintedClaims
	if !st.OpenKey(ctx, mintedKind, presented, &claims) {
		return nil, false
	}
	k, ok := st.mintedKey(&claims)
	if !ok || k.Expired(st.now()) || !st.jobs.Admits(k) {
		return nil, false
	}
	k.APITools = k.APITools && k.Parent.APITools // Release 1.4.0 drops that field of a parent, and keeps its epoch.
	// The deletion of a tenant removes its stored keys, but this key's parent may be for all tenants.
	deletion, err := st.jobs.Deletion(k.Tenant)
	return k, errors.Is(err, model.ErrNotFound) || err == nil && deletion.Precedes(k)
}
