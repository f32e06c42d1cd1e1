package envelope

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/tink-crypto/tink-go/v2/aead"
	"github.com/tink-crypto/tink-go/v2/keyset"

	"github.com/grantd/grantd/internal/model"
)

// Keysets keeps the wrapped keysets of the tenants. Methods may be called
// concurrently and end with their context.
type Keysets interface {
	// Load returns a tenant's wrapped keyset, or model.ErrNotFound.
	Load(ctx context.Context, tenant string) (wrapped []byte, err error)
	// Current returns when Load shows everything that was stored before the call. It is
	// called for a value whose key is not in the loaded keyset.
	Current(ctx context.Context) error
	// Create stores a tenant's first keyset durably. If the tenant has one already, Create
	// keeps and returns that one.
	Create(ctx context.Context, tenant string, wrapped []byte) (winner []byte, err error)
	// Replace stores a changed keyset in place of old, and returns when Load shows it on all
	// nodes that are alive. It fails with model.ErrConflict if old is no longer the
	// stored one.
	Replace(ctx context.Context, tenant string, old, wrapped []byte) error
}

// fetch loads a tenant's keyset and opens it. If create is set, it makes a missing one.
func (s *Sealer) fetch(ctx context.Context, tenant string, create bool) (o opened, err error) {
	wrapped, err := s.load(ctx, tenant, create)
	if err != nil {
		return o, err
	}
	handle, err := s.unwrap(tenant, wrapped)
	if err != nil {
		return o, err
	}
	if o, err = openedFrom(handle); err != nil {
		return o, fmt.Errorf("keyset of tenant %q: %w", tenant, err)
	}
	return o, nil
}

func (s *Sealer) load(ctx context.Context, tenant string, create bool) (wrapped []byte, err error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	wrapped, err = s.keysets.Load(ctx, tenant)
	if errors.Is(err, model.ErrNotFound) && create {
		wrapped, err = s.create(ctx, tenant)
	}
	if errors.Is(err, model.ErrNotFound) {
		// err is not wrapped: to callers, ErrNotFound says that the account does not exist.
		return nil, fmt.Errorf("%w: tenant %q has no keyset", model.ErrSealed, tenant)
	}
	if err != nil {
		return nil, fmt.Errorf("keyset of tenant %q: %w", tenant, err)
	}
	return wrapped, nil
}

func (s *Sealer) create(ctx context.Context, tenant string) ([]byte, error) {
	if tenant != model.SystemTenant {
		if err := model.CheckID("tenant", tenant); err != nil {
			return nil, err
		}
	}
	handle, err := keyset.NewHandle(aead.AES256GCMKeyTemplate())
	if err != nil {
		return nil, err
	}
	keys := keysOf(handle, nil)
	keys[0].MadeAt = time.Now().UTC()
	wrapped, err := s.wrap(tenant, handle, keys)
	if err != nil {
		return nil, err
	}
	return s.keysets.Create(ctx, tenant, wrapped)
}

// wrap encrypts a keyset with the intermediate key, bound to its tenant. keys describe its
// keys.
func (s *Sealer) wrap(tenant string, h *keyset.Handle, keys []Key) ([]byte, error) {
	var buf bytes.Buffer
	key, err := s.kek.aead()
	if err == nil {
		err = h.WriteWithAssociatedData(keyset.NewBinaryWriter(&buf), key, keysetData(tenant))
	}
	if err != nil {
		return nil, fmt.Errorf("wrap keyset of tenant %q: %w", tenant, err)
	}
	return withKeys(buf.Bytes(), keys)
}

// unwrap is the reverse of wrap. Its error is an ErrWrongKEK. With a key file it is a
// model.ErrSealed as well; with a KMS it is not, because the KMS may open the keyset
// later.
func (s *Sealer) unwrap(tenant string, wrapped []byte) (*keyset.Handle, error) {
	key, err := s.kek.aead()
	if err != nil {
		return nil, err
	}
	h, err := keyset.ReadWithAssociatedData(keyset.NewBinaryReader(bytes.NewReader(wrapped)), key, keysetData(tenant))
	if err != nil {
		err = s.kek.refused(fmt.Sprintf("the keyset of tenant %q", tenant), err)
		if !s.kek.remote {
			err = fmt.Errorf("%w: %w", model.ErrSealed, err)
		}
		return nil, err
	}
	return h, nil
}
