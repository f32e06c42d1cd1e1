package apikeys_test

import (
	"errors"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/registry/registrytest"
	"github.com/grantd/grantd/internal/registry/stores/storestest"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/wire"
)

func TestPrunedValueIsWithdrawnWithoutGettingItsRightsBack(t *testing.T) {
	const leaked = "q7Zk2mXw9RtB4vLp8NcY3hJd6FsG1aUe"
	keys := storestest.Open(t, &registrytest.KV{}, nil).Keys
	put := func(id, tenant, permission string) error {
		spec := access.Key{Tenant: tenant, Permissions: []string{permission}}
		change := apikeys.Change{Text: model.NewSecret(leaked), Spec: func(*access.Key) (access.Key, error) { return spec, nil }}
		_, _, err := keys.PutKey(t.Context(), id, change)
		return err
	}
	if err := errors.Join(put("worker", "acme", wire.PermAdmin), keys.PruneKey(t.Context(), "worker"), put("leaked", "unused", wire.PermProxy)); err != nil {
		t.Fatal(err)
	}
	if k, ok := keys.Authenticate(leaked); !ok || k.SeesTenant("acme") || k.Can(wire.PermAdmin) {
		t.Errorf("before the deletion, the value is the key %+v", k)
	}
	if err := keys.DeleteKey(t.Context(), "leaked"); err != nil {
		t.Fatal(err)
	}
	if err := put("worker", "acme", wire.PermAdmin); !errors.Is(err, withdrawn.ErrWithdrawn) {
		t.Errorf("the first declaration again: got %v, want %v", err, withdrawn.ErrWithdrawn)
	}
}
