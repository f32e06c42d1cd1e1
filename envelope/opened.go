package envelope

import (
	"fmt"
	"slices"
	"sync"

	"github.com/tink-crypto/tink-go/v2/aead/aesgcm"
	"github.com/tink-crypto/tink-go/v2/insecuresecretdataaccess"
	"github.com/tink-crypto/tink-go/v2/keyset"
	"github.com/tink-crypto/tink-go/v2/secretdata"
	"github.com/tink-crypto/tink-go/v2/tink"

	"github.com/grantd/grantd/internal/model"
)

// opened has the keys of a tenant's keyset. It is never changed. "Open keysets" in DESIGN.md says why it has the
// keys' bytes, and not Tink's primitives.
type opened struct {
	primary secretKey
	others  []secretKey // nil, except while a key is being replaced
}

// secretKey is a key of AES-256-GCM. Pass it by pointer, because a stack trace shows the first bytes of arguments.
type secretKey struct {
	id    uint32
	bytes [32]byte
}

// keyParameters are those of Tink's template AES256GCM, from which all keys are made.
var keyParameters = sync.OnceValues(func() (*aesgcm.Parameters, error) {
	return aesgcm.NewParameters(aesgcm.ParametersOpts{KeySizeInBytes: 32, IVSizeInBytes: 12, TagSizeInBytes: 16, Variant: aesgcm.VariantTink})
})

// openedFrom copies the keys of a keyset.
func openedFrom(h *keyset.Handle) (o opened, err error) {
	parameters, err := keyParameters()
	if err != nil {
		return o, err
	}
	for i := range h.Len() {
		entry, err := h.Entry(i)
		if err != nil {
			return o, err
		}
		key, isAESGCM := entry.Key().(*aesgcm.Key)
		if !isAESGCM || !key.Parameters().Equal(parameters) {
			return o, fmt.Errorf("key %d is of a kind that this version cannot use", entry.KeyID())
		}
		k := secretKey{id: entry.KeyID(), bytes: [32]byte(key.KeyBytes().Data(insecuresecretdataaccess.Token{}))}
		if entry.IsPrimary() {
			o.primary = k
		} else {
			o.others = append(o.others, k)
		}
	}
	return o, nil
}

// keyOf returns the key that has sealed a value, or nil.
func (o *opened) keyOf(sealed model.Sealed) *secretKey {
	id, hasID := sealed.Key()
	if !hasID {
		return nil
	}
	if id == o.primary.id {
		return &o.primary
	}
	if at := slices.IndexFunc(o.others, func(k secretKey) bool { return k.id == id }); at >= 0 {
		return &o.others[at]
	}
	return nil
}

func (k *secretKey) aead() (tink.AEAD, error) {
	parameters, err := keyParameters()
	if err != nil {
		return nil, err
	}
	key, err := aesgcm.NewKey(secretdata.NewBytesFromData(k.bytes[:], insecuresecretdataaccess.Token{}), k.id, parameters)
	if err != nil {
		return nil, err
	}
	return aesgcm.NewAEAD(key)
}

func (k *secretKey) encrypt(plain, data []byte) ([]byte, error) {
	a, err := k.aead()
	if err != nil {
		return nil, err
	}
	return a.Encrypt(plain, data)
}

func (k *secretKey) decrypt(sealed, data []byte) ([]byte, error) {
	a, err := k.aead()
	if err != nil {
		return nil, err
	}
	return a.Decrypt(sealed, data)
}
