package envelope

import (
	"errors"
	"fmt"
	"testing"

	"github.com/tink-crypto/tink-go/v2/aead"
	"github.com/tink-crypto/tink-go/v2/keyset"
	tinkpb "github.com/tink-crypto/tink-go/v2/proto/tink_go_proto"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/cache"
)

func TestOpenKeysetsTakeTheStatedMemory(t *testing.T) {
	const tenants = 100
	budget := cache.NewBudget(tenants * OpenKeysetBytes)
	s, keysets := newSealer(t)
	s = NewWithBudget(s.kek, keysets, budget)
	for i := range tenants {
		if _, err := s.Seal(t.Context(), model.Label{Tenant: fmt.Sprint("t", i)}, model.NewSecret("x")); err != nil {
			t.Fatal(err)
		}
	}
	if stats := budget.Stats()[cache.Keysets]; stats.Evictions != 0 || stats.Bytes != tenants*OpenKeysetBytes {
		t.Errorf("%d keysets: %+v", tenants, stats)
	}
}

func TestCopiedKeysAgreeWithTinksKeyset(t *testing.T) {
	manager := keyset.NewManager()
	var sealed []model.Sealed
	for keys := 1; keys <= 4; keys++ {
		id, err := manager.Add(aead.AES256GCMKeyTemplate())
		if err = errors.Join(err, manager.SetPrimary(id)); err != nil {
			t.Fatal(err)
		}
		handle, _ := manager.Handle()
		tinks, _ := aead.New(handle)
		o, err := openedFrom(handle)
		if err != nil {
			t.Fatal(err)
		}
		ours, _ := o.primary.encrypt([]byte("x"), nil)
		if _, err := tinks.Decrypt(ours, nil); err != nil || o.primary.id != id {
			t.Errorf("with %d keys, key %d has sealed instead of %d: %v", keys, o.primary.id, id, err)
		}
		theirs, _ := tinks.Encrypt([]byte("x"), nil)
		sealed = append(sealed, theirs)
		for i, value := range sealed {
			if plain, err := o.keyOf(value).decrypt(value, nil); string(plain) != "x" {
				t.Errorf("with %d keys, the value of key %d does not open: %v", keys, i, err)
			}
		}
	}
}

func TestKeysOfAnotherKindAreRefused(t *testing.T) {
	for _, template := range []*tinkpb.KeyTemplate{aead.AES128GCMKeyTemplate(), aead.AES256GCMNoPrefixKeyTemplate(), aead.XChaCha20Poly1305KeyTemplate()} {
		handle, err := keyset.NewHandle(template)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := openedFrom(handle); err == nil {
			t.Errorf("a key of %s was accepted", template.GetTypeUrl())
		}
	}
}
