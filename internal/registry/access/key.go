// Package access says what an API key may do and see. The HTTP API and the actor RPC both
// use it, so that a key has the same scope in both.
//
// It promises that what is outside a key's scope looks as if it did not exist (I7): the
// error is the one for an account that does not exist. Package registry recognises keys and
// keeps them. user.go has the rules about users, and admin.go decides which key is the admin key.
package access

import (
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// Key is an API key and its scope. It is shared and never changed.
type Key struct {
	ID     string
	Name   string // for people
	Tenant string // a tenant, or wire.All
	// User is the one user of the tenant for whom the key acts; empty: none. See user.go.
	User string
	// AllUsers lets the key of an agent reach the accounts of all users, see [Key.SharedOnly].
	AllUsers bool
	// RequireUser means that all that the key makes must be for a user, see [Key.CheckNamesUser].
	RequireUser bool
	// ConfirmURL is where the application confirms every link that the key makes; empty: each link says.
	ConfirmURL string
	// Integrations that the key is limited to; empty: every one.
	Integrations []string
	// Accounts that the key is limited to; empty: every one.
	Accounts    []model.Ref
	Permissions []string // of wire.Permissions
	// Allow and MCPTools are the key's policy: what it may send through the proxy. Allow has
	// rules for requests to APIs, MCPTools the tools of MCP servers. If both are empty, all
	// requests are allowed.
	Allow, MCPTools []string
	// APITools lets a model choose requests within Allow. See apitools.go.
	APITools bool
	// Narrowing is the token that the key gets in place of an account's default token. See narrow.go.
	Narrowing model.Narrowing
	// Agent is the name of the AI agent that the key is for; empty: none. Each token
	// that an agent gets is noted in the account's history.
	Agent     string
	CreatedAt time.Time
	CreatedBy string    // the id of the key or person that made it; empty: not known
	ExpiresAt time.Time // zero: never
	// Rotations counts how often the key got another value. PreviousUntil is when the value before the
	// last rotation stops working, and ByPrevious means that the caller has presented that value.
	Rotations     int
	PreviousUntil time.Time
	ByPrevious    bool
	// RevokedVersions is the last [Key.Version] that an overlap of zero has revoked, together with all before it.
	RevokedVersions int
	// Retired means that an operator has made the key expire, so that its value gets no overlap any more.
	Retired bool
	// Origin says who has chosen the key's value, or got it from grantd.
	Origin Origin
	// Epoch grows with each change that fails [Key.Keeps]. What the key has begun in an earlier epoch is revoked.
	Epoch int
	// Session is the id of the customer's session that acts with a part of the key's scope;
	// empty: the key itself acts.
	Session string
	// SessionOf is the stored key that has made the session.
	SessionOf *Key
	// Parent is the stored key that has minted this one; nil: this key is stored itself. See mint.go.
	Parent *Key
	// MaxRate is how many requests a second the key may make to a node; 0: see [Rates].
	MaxRate int
	// Person is set if this is not an API key, but the rights of a person who has signed in to the dashboard.
	// ID then begins with wire.PersonPrefix.
	Person *Person
}

// Person is somebody who has signed in at an identity provider.
type Person struct {
	Subject string // their id at the identity provider
	Role    string
}

// Expired reports whether the key has passed its expiry.
func (k *Key) Expired(now time.Time) bool { return !k.ExpiresAt.IsZero() && !now.Before(k.ExpiresAt) }

// Can reports whether the key has the permission, or wire.PermAdmin, which
// includes all.
func (k *Key) Can(permission string) bool {
	return slices.Contains(k.Permissions, permission) || slices.Contains(k.Permissions, wire.PermAdmin)
}

// Everywhere reports whether the key has no limit: neither a tenant, nor integrations, nor
// accounts.
func (k *Key) Everywhere() bool { return k.EveryTenant() && k.EveryIntegration() }

// EveryTenant reports whether the key sees accounts of all tenants. It may still be limited
// to some integrations.
func (k *Key) EveryTenant() bool { return k.Tenant == wire.All && k.EveryAccount() && k.EveryUser() }

// EveryAccount reports whether the key is not limited to single accounts.
func (k *Key) EveryAccount() bool { return len(k.Accounts) == 0 }

// EveryIntegration reports whether the key is not limited to some integrations.
func (k *Key) EveryIntegration() bool { return len(k.Integrations) == 0 }

// SeesWholeTenants reports whether the key sees either all accounts of a tenant or none.
// The cursor of a list may then name the last account of a page, because it never names a
// hidden one.
func (k *Key) SeesWholeTenants() bool {
	return k.EveryIntegration() && k.EveryAccount() && k.EveryUser()
}

// SeesTenant reports whether the tenant is in the key's scope.
func (k *Key) SeesTenant(tenant string) bool { return k.Tenant == wire.All || k.Tenant == tenant }

// SeesIntegration reports whether the integration is in the key's scope. A tenant's own integration is in
// the scope only if that tenant is. The answer does not depend on whether the integration exists.
func (k *Key) SeesIntegration(id string) bool {
	if _, owner := model.SplitIntegration(id); owner != "" && !k.reaches(owner) {
		return false
	}
	return k.EveryIntegration() || model.AnySelectsIntegration(k.Integrations, id)
}

// reaches reports whether any account of a tenant can be in the key's scope.
func (k *Key) reaches(tenant string) bool {
	return k.SeesTenant(tenant) && (k.EveryAccount() || slices.ContainsFunc(k.Accounts, func(ref model.Ref) bool { return ref.Tenant == tenant }))
}

// seesAnySelected reports whether a filter includes an integration that is in the key's scope.
func (k *Key) seesAnySelected(filter string) bool {
	return k.SeesIntegration(filter) || slices.ContainsFunc(k.Integrations, func(id string) bool { return model.SelectsIntegration(filter, id) })
}

// SeesName reports whether an account of this name can be in the key's scope. The account's
// integration and user must be in the scope as well: see [Key.Sees] and [Key.CheckAccount].
func (k *Key) SeesName(ref model.Ref) bool {
	return k.SeesTenant(ref.Tenant) && (k.EveryAccount() || slices.Contains(k.Accounts, ref))
}

// Sees reports whether an account is in the key's scope.
func (k *Key) Sees(a *model.AccountView) bool {
	return k.SeesName(a.Ref) && k.SeesIntegration(a.Integration) && k.seesUser(a.User, false)
}

// SeesEvent reports whether an event is in the key's scope. Events of accounts are in the
// scope of keys that see the account. Events of integrations need a key for all tenants
// that is not limited to accounts.
func (k *Key) SeesEvent(e *model.Event) bool {
	if e.Ref.Tenant == "" {
		return k.Tenant == wire.All && k.EveryAccount() && k.SeesIntegration(e.Integration)
	}
	if e.UserUnknown && k.SharedOnly() { // It may be the event of an erased user.
		return false
	}
	return k.SeesName(e.Ref) && k.SeesIntegration(e.Integration) && k.seesUser(e.User, e.UserUnknown)
}

// Covers reports whether the scope of o lies within the scope of k. It does not compare
// when the keys expire.
func (k *Key) Covers(o *Key) bool {
	return k.CoversAccounts(o) && within(k.ConfirmURL, o.ConfirmURL) && k.coversPolicy(o) && k.coversNarrowing(o.Narrowing)
}

// CoversAccounts reports whether k sees all accounts that o sees, whatever the two keys may do with them.
func (k *Key) CoversAccounts(o *Key) bool {
	hidden := func(ref model.Ref) bool { return !k.SeesName(ref) }
	switch {
	case !k.SeesTenant(o.Tenant), !k.coversUsers(o),
		!k.EveryAccount() && (o.EveryAccount() || slices.ContainsFunc(o.Accounts, hidden)),
		!k.EveryIntegration() && o.EveryIntegration():
		return false
	}
	return !slices.ContainsFunc(o.Integrations, func(id string) bool { return !k.SeesIntegration(id) })
}

// Keeps reports whether k has the same limits as old, and all of its permissions. The name and the expiry
// may differ. A wider limit is a difference too, because minted keys would inherit it. They do not inherit
// AllUsers and APITools, so k may gain those.
func (k *Key) Keeps(old *Key) bool {
	if k.AllUsers {
		old = old.withAllUsers()
	}
	sameScope := k.Covers(old) && old.Covers(k)
	sameLimits := k.Agent == old.Agent && k.AllUsers == old.AllUsers && k.MaxRate == old.MaxRate && k.RequireUser == old.RequireUser
	keepsAPITools := k.APITools || !old.APITools
	isLost := func(permission string) bool { return !k.Can(permission) }
	return sameScope && sameLimits && keepsAPITools && !slices.ContainsFunc(old.Permissions, isLost)
}

// OutlivedBy reports whether o expires later than k.
func (k *Key) OutlivedBy(o *Key) bool {
	return !k.ExpiresAt.IsZero() && (o.ExpiresAt.IsZero() || o.ExpiresAt.After(k.ExpiresAt))
}

// SlowerThan reports whether o may make requests at a higher rate than k.
func (k *Key) SlowerThan(o *Key) bool {
	return k.MaxRate > 0 && (o.MaxRate == 0 || o.MaxRate > k.MaxRate)
}

// Limit narrows a query to the key's scope. It returns false if nothing is left. The query's integration
// gets the meaning that it has for callers, which includes tenants' own integrations.
func (k *Key) Limit(q *model.Query) bool {
	q.WithOwn = q.Integration != ""
	if k.Tenant != wire.All {
		if q.Tenant != "" && q.Tenant != k.Tenant {
			return false
		}
		q.Tenant = k.Tenant
	}
	if q.Integration != "" && !k.seesAnySelected(q.Integration) || !k.limitUser(&q.Match) {
		return false
	}
	if !k.SeesWholeTenants() {
		q.Allow = func(a model.AccountView) bool { return k.Sees(&a) }
	}
	return true
}
