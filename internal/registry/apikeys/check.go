package apikeys

import (
	"cmp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

// Bounds of a key's scope.
const (
	maxKeyName         = 256
	maxKeyIntegrations = 1000
	maxKeyAccounts     = 100
)

// checkKey returns a model.ErrInvalid that says what is wrong with a key's name or
// scope.
func checkKey(k access.Key) error { return cmp.Or(checkOwnLimits(k), k.CheckAPITools()) }

// checkOwnLimits is the part of checkKey that does not depend on what a minted key inherits.
func checkOwnLimits(k access.Key) error {
	if len(k.Name) > maxKeyName || model.HasControl(k.Name) {
		return model.Invalid("name must have at most %d bytes and no control characters", maxKeyName)
	}
	if k.Tenant != wire.All {
		if err := model.CheckID("tenant", k.Tenant); err != nil {
			return model.Invalid("%w; to reach all tenants write %q", err, wire.All)
		}
	}
	if len(k.Integrations) > maxKeyIntegrations {
		return model.Invalid("a key can be limited to at most %d integrations", maxKeyIntegrations)
	}
	for _, id := range k.Integrations {
		if err := model.CheckIntegration("integration", id); err != nil {
			return model.Invalid("%w", err)
		}
	}
	if k.Agent != "" {
		if err := model.CheckName("agent", k.Agent); err != nil {
			return model.Invalid("%w", err)
		}
	}
	if k.MaxRate < 0 || k.MaxRate > access.MaxRate {
		return model.Invalid("a key's limit is at most %d requests a second", access.MaxRate)
	}
	if err := cmp.Or(checkKeyAccounts(k), k.CheckPolicy(), k.CheckNarrowing(), k.CheckUser()); err != nil {
		return err
	}
	return checkPermissions(k.Permissions)
}

func checkKeyAccounts(k access.Key) error {
	if len(k.Accounts) > maxKeyAccounts {
		return model.Invalid("a key can be limited to at most %d accounts", maxKeyAccounts)
	}
	for _, ref := range k.Accounts {
		if err := ref.Validate(); err != nil {
			return model.Invalid("%w", err)
		}
		if !k.SeesTenant(ref.Tenant) {
			return model.Invalid("account %s is not of the key's tenant %s", ref, k.Tenant)
		}
	}
	return nil
}

func checkPermissions(permissions []string) error {
	if len(permissions) == 0 {
		return model.Invalid("permissions are missing; choose from %s", strings.Join(wire.Permissions(), ", "))
	}
	for i, p := range permissions {
		if !slices.Contains(wire.Permissions(), p) || slices.Contains(permissions[:i], p) {
			return model.Invalid("permission %d is unknown or repeated; choose from %s", i+1, strings.Join(wire.Permissions(), ", "))
		}
	}
	return nil
}
