package access

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// ErrWider refuses a minted key that could do something that its parent cannot.
var ErrWider = errors.New("a minted key cannot be wider than the API key that mints it")

// Mintable reports whether a minted key can have a permission. With the others, its holder could make a
// key that outlives it.
func Mintable(permission string) bool {
	return permission != wire.PermAdmin && permission != wire.PermKeysMint
}

// Derive returns the key that k mints. It has the limits of spec, and those of k where spec has none, and
// it expires no later than k. It does not inherit AllUsers and APITools, which are no limits. A new key must then pass
// [Key.CheckMinted].
func (k *Key) Derive(spec Key) *Key {
	o := &spec
	o.Parent = k
	o.Agent = cmp.Or(o.Agent, k.Agent)
	o.MaxRate = cmp.Or(o.MaxRate, k.MaxRate)
	k.Inherit(o)
	if o.EveryIntegration() {
		o.Integrations = k.Integrations
	}
	if o.EveryAccount() {
		o.Accounts = slices.DeleteFunc(slices.Clone(k.Accounts), func(ref model.Ref) bool { return ref.Tenant != o.Tenant })
	}
	if !o.HasPolicy() {
		o.Allow, o.MCPTools = k.Allow, k.MCPTools
	}
	if k.OutlivedBy(o) {
		o.ExpiresAt = k.ExpiresAt
	}
	return o
}

// CheckMinted returns an error that wraps [ErrWider] if o, which is derived from k, could do anything
// that k cannot, apart from what [Key.asParent] allows. It also returns [ErrNoUser], and the error of [Key.CheckAPITools].
func (k *Key) CheckMinted(o *Key) error {
	for _, p := range o.Permissions {
		if !k.Can(p) || !Mintable(p) {
			return fmt.Errorf("%w, and cannot get the permission %s from it", ErrWider, p)
		}
	}
	switch {
	case !within(k.Agent, o.Agent):
		return fmt.Errorf("%w, which is for the agent %s", ErrWider, k.Agent)
	case k.SlowerThan(o):
		return fmt.Errorf("%w, whose max_rate is %d", ErrWider, k.MaxRate)
	case k.SharedOnly() && o.AllUsers:
		return fmt.Errorf("%w, which is for an agent and lacks all_users", ErrWider)
	case o.APITools && !k.APITools:
		return fmt.Errorf("%w, which lacks api_tools", ErrWider)
	case !k.asParent().Covers(o):
		return fmt.Errorf("%w; stay within its tenant, user, integrations, accounts, policy and narrowing, and keep its confirm_url", ErrWider)
	}
	return cmp.Or(o.CheckAPITools(), k.CheckNamesUser(o.User))
}

// asParent returns the scope within which k mints. A backend's key may name the agent for all the keys that it mints.
// It then reaches only shared accounts itself, but its purpose is to mint for users.
func (k *Key) asParent() *Key { return k.withAllUsers() }

// Root returns the stored key behind k: its parent if k is minted, and otherwise k itself.
func (k *Key) Root() *Key { return cmp.Or(k.Parent, k) }
