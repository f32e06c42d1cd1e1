package apikeys

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// storedKey is a keyEntry in the store. The key itself is not stored, only its SHA-256.
// A fast hash is enough: a key is long and random, and cannot be guessed. Slow hashes
// are for passwords that people choose.
type storedKey struct {
	Name         string    `json:"name,omitempty"`
	Tenant       string    `json:"tenant"`
	User         string    `json:"user,omitempty"`
	ConfirmURL   string    `json:"confirm_url,omitempty"`
	Integrations []string  `json:"integrations,omitempty"`
	Accounts     []string  `json:"accounts,omitempty"`
	Agent        string    `json:"agent,omitempty"`
	AllUsers     bool      `json:"all_users,omitempty"` // Release 1.4.0 treats every key as if it had this.
	ExpiresAt    time.Time `json:"expires_at,omitzero"`
	Permissions  []string  `json:"permissions"`
	Allow        []string  `json:"allow,omitempty"`
	MCPTools     []string  `json:"mcp_tools,omitempty"`
	APITools     bool      `json:"api_tools,omitempty"` // Release 1.4.0 ignores it, and offers no such tools.
	MaxRate      int       `json:"max_rate,omitempty"`
	storedHash
	CreatedAt time.Time     `json:"created_at"`
	CreatedBy string        `json:"created_by,omitempty"`
	Origin    access.Origin `json:"origin,omitempty"`
	// Declared takes the place of storedHash. An older node would not revoke the minted keys of a changed key.
	Declared *storedDeclaration `json:"declared,omitempty"`
	// Narrowed takes the place of all other fields, see [storedKey.narrowedTo].
	Narrowed *storedNarrowed `json:"narrowed,omitempty"`
}

func (k *keyEntry) encode() ([]byte, error) {
	var accounts []string
	for _, ref := range k.Accounts {
		accounts = append(accounts, ref.String())
	}
	s := storedKey{
		Name: k.Name, Tenant: k.Tenant, Integrations: k.Integrations, Permissions: k.Permissions,
		Accounts: accounts, Agent: k.Agent, ExpiresAt: k.ExpiresAt, Allow: k.Allow, MCPTools: k.MCPTools, MaxRate: k.MaxRate,
		User: k.User, AllUsers: k.AllUsers, APITools: k.APITools, ConfirmURL: k.ConfirmURL, CreatedAt: k.CreatedAt, CreatedBy: k.CreatedBy,
	}
	if k.Origin.Maker().Version > 0 { // Otherwise it is derived from CreatedBy.
		s.Origin = k.Origin
	}
	if k.declared {
		s.Declared = k.declaration()
	} else {
		s.storedHash = hashFor(k)
	}
	if k.IsNarrowed() {
		s = s.narrowedTo(k.Narrowing)
	}
	return json.Marshal(s)
}

func (k *keyEntry) hashText() string { return hex.EncodeToString(k.hash[:]) }

func decodeKey(id string, b []byte) (*keyEntry, error) {
	var s storedKey
	if err := json.Unmarshal(b, &s); err != nil {
		return nil, fmt.Errorf("key %s: %w", id, err)
	}
	s, narrowing := s.unwrapped()
	k := &keyEntry{Key: access.Key{
		ID: id, Name: s.Name, Tenant: s.Tenant, User: s.User, ConfirmURL: s.ConfirmURL, Integrations: s.Integrations, Permissions: s.Permissions,
		Agent: s.Agent, CreatedAt: s.CreatedAt, CreatedBy: s.CreatedBy, ExpiresAt: s.ExpiresAt, Allow: s.Allow, MCPTools: s.MCPTools, MaxRate: s.MaxRate,
		AllUsers: s.AllUsers, APITools: s.APITools, RequireUser: s.requiresUser(), Origin: s.Origin, Narrowing: narrowing,
	}}
	if k.Origin == nil && k.CreatedBy != "" {
		k.Origin = access.Origin{{Key: k.CreatedBy, At: k.CreatedAt}}
	}
	for _, name := range s.Accounts {
		ref, err := model.ParseRef(name)
		if err != nil {
			return nil, fmt.Errorf("key %s: %w", id, err)
		}
		k.Accounts = append(k.Accounts, ref)
	}
	if s.Declared != nil {
		return k, k.readDeclaration(s.Declared)
	}
	return k, k.readHash(s.hashText())
}

func (k *keyEntry) readHash(text string) error {
	hash, err := hex.DecodeString(text)
	if err != nil || len(hash) != len(k.hash) {
		return fmt.Errorf("key %s: its hash is damaged", k.ID)
	}
	copy(k.hash[:], hash)
	return nil
}

// storedDeclaration is the part of a [storedKey] that only declared keys have.
type storedDeclaration struct {
	Hash            string        `json:"sha256"`
	RequireUser     bool          `json:"require_user,omitempty"`
	Epoch           int           `json:"epoch,omitempty"`
	Rotations       int           `json:"rotations,omitempty"`
	PreviousHash    string        `json:"previous_sha256,omitempty"`
	PreviousUntil   time.Time     `json:"previous_until,omitzero"`
	PreviousOrigin  access.Origin `json:"previous_origin,omitempty"`
	RevokedVersions int           `json:"ended_versions,omitempty"`
	Retired         bool          `json:"retired,omitempty"`
}

func (k *keyEntry) declaration() *storedDeclaration {
	d := &storedDeclaration{Hash: k.hashText(), RequireUser: k.RequireUser, Epoch: k.Epoch, Rotations: k.Rotations, PreviousUntil: k.PreviousUntil, RevokedVersions: k.RevokedVersions}
	d.Retired = k.Retired
	if k.previous != nil {
		d.PreviousHash = k.previous.hashText()
		d.PreviousOrigin = k.previous.Origin
	}
	return d
}

func (k *keyEntry) readDeclaration(d *storedDeclaration) error {
	k.declared = true
	k.RequireUser = d.RequireUser
	k.Epoch = d.Epoch
	k.Rotations = d.Rotations
	k.PreviousUntil = d.PreviousUntil
	k.RevokedVersions = d.RevokedVersions
	k.Retired = d.Retired
	if err := k.readHash(d.Hash); err != nil || d.PreviousHash == "" {
		return err
	}
	k.previous = &keyEntry{Key: k.Key}
	k.previous.ByPrevious = true
	if d.PreviousOrigin != nil {
		k.previous.Origin = d.PreviousOrigin
	}
	return k.previous.readHash(d.PreviousHash)
}
