package envelope

import (
	"context"
	"fmt"
	"time"
	"unsafe"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/cache"
)

// Sealer seals and opens secrets. Methods may be called concurrently.
type Sealer struct {
	kek     *KEK
	keysets Keysets
	cache   *keysetCache
}

// fetchTimeout bounds how long loading or creating a keyset may take, for
// callers whose context does not.
const fetchTimeout = 10 * time.Second

// New makes a Sealer with a cache budget of its own.
func New(kek *KEK, keysets Keysets) *Sealer {
	return NewWithBudget(kek, keysets, cache.NewBudget(cache.DefaultBytes))
}

// NewWithBudget makes a Sealer that keeps keysets open within a shared budget.
func NewWithBudget(kek *KEK, keysets Keysets, budget *cache.Budget) *Sealer {
	return &Sealer{kek: kek, keysets: keysets, cache: newKeysetCache(budget)}
}

// Seal encrypts a secret under its label. A tenant's first Seal makes the tenant's keyset,
// which needs a commit. All others work in memory.
func (s *Sealer) Seal(ctx context.Context, label model.Label, secret model.Secret) (model.Sealed, error) {
	o, err := s.tenant(ctx, label.Tenant, true)
	if err != nil {
		return nil, err
	}
	plain := secret.Reveal() // Encrypt only reads it, so it needs no copy.
	sealed, err := o.primary.encrypt(unsafe.Slice(unsafe.StringData(plain), len(plain)), fieldData(label))
	if err != nil {
		return nil, fmt.Errorf("seal %s of %s/%s: %w", label.Field, label.Tenant, label.Account, err)
	}
	return sealed, nil
}

// Open decrypts a secret. model.ErrSealed means that it never opens here: it was
// sealed under another label, it is damaged, or its tenant's keyset is gone. If the reason
// is the key-encryption key, the error is an ErrWrongKEK. With a KMS that is not a
// model.ErrSealed, because the KMS may be out of reach.
func (s *Sealer) Open(ctx context.Context, label model.Label, sealed model.Sealed) (model.Secret, error) {
	o, err := s.tenant(ctx, label.Tenant, false)
	if err != nil {
		return model.Secret{}, err
	}
	if _, hasID := sealed.Key(); hasID && o.keyOf(sealed) == nil {
		// Another node may have made the key a moment ago.
		if o, err = s.renew(ctx, label.Tenant); err != nil {
			return model.Secret{}, err
		}
	}
	key := o.keyOf(sealed)
	if key == nil {
		return model.Secret{}, errSealed(label)
	}
	plain, err := key.decrypt(sealed, fieldData(label))
	if err != nil {
		return model.Secret{}, errSealed(label)
	}
	// Nothing else refers to plain, and a copy would be a quarter of what a request allocates.
	return model.NewSecret(unsafe.String(unsafe.SliceData(plain), len(plain))), nil
}

func errSealed(label model.Label) error {
	return fmt.Errorf("%w: %s of %s/%s, generation %d", model.ErrSealed, label.Field, label.Tenant, label.Account, label.Generation)
}

// Reseal returns a secret as the tenant's primary key seals it: the value itself, if that key
// has sealed it. Errors are those of Seal and Open.
func (s *Sealer) Reseal(ctx context.Context, label model.Label, sealed model.Sealed) (model.Sealed, error) {
	o, err := s.tenant(ctx, label.Tenant, false)
	if err != nil {
		return nil, err
	}
	if id, ok := sealed.Key(); ok && id == o.primary.id {
		return sealed, nil
	}
	secret, err := s.Open(ctx, label, sealed)
	if err != nil {
		return nil, err
	}
	return s.Seal(ctx, label, secret)
}

// Keys describes the keys of a tenant, the oldest first. Its errors are those of Open.
func (s *Sealer) Keys(ctx context.Context, tenant string) ([]Key, error) {
	wrapped, err := s.load(ctx, tenant, false)
	if err != nil {
		return nil, err
	}
	handle, err := s.unwrap(tenant, wrapped)
	if err != nil {
		return nil, err
	}
	return keysOf(handle, Keys(wrapped)), nil
}

// Preload puts a tenant's keyset into the cache. Its errors are those of Open.
func (s *Sealer) Preload(ctx context.Context, tenant string) error {
	_, err := s.tenant(ctx, tenant, false)
	return err
}

// renew returns a tenant's keyset with all keys that exist now.
func (s *Sealer) renew(ctx context.Context, tenant string) (opened, error) {
	if err := s.keysets.Current(ctx); err != nil {
		return opened{}, fmt.Errorf("keyset of tenant %q: %w", tenant, err)
	}
	s.cache.forget(tenant)
	return s.tenant(ctx, tenant, false)
}

// Forget drops a tenant's keyset from the cache. Call it after any node has changed or
// destroyed the keyset: until then, this Sealer seals with the old primary key.
func (s *Sealer) Forget(tenant string) { s.cache.forget(tenant) }

// ForgetAll is Forget for all tenants.
func (s *Sealer) ForgetAll() { s.cache.forgetAll() }

// tenant returns the tenant's keyset from the cache, or fetches it. Callers that need the
// same keyset share one fetch, which the first of them does. If that one gives up, the next
// one takes over.
func (s *Sealer) tenant(ctx context.Context, tenant string, create bool) (opened, error) {
	if o, isOpen := s.cache.get(tenant); isOpen {
		return o, nil
	}
	for {
		o, f, first := s.cache.join(tenant, create)
		switch {
		case f == nil:
			return o, nil
		case first:
			return s.lead(ctx, f)
		}
		select {
		case <-f.done:
			if !f.abandoned {
				return f.opened, f.err
			}
		case <-ctx.Done():
			return opened{}, fmt.Errorf("keyset of tenant %q: %w", tenant, context.Cause(ctx))
		}
	}
}

// lead fetches a keyset for all callers that wait for it.
func (s *Sealer) lead(ctx context.Context, f *flight) (opened, error) {
	f.abandoned = true // in case that Keysets panics: the others then try themselves
	defer s.cache.land(f)
	f.opened, f.err = s.fetch(ctx, f.tenant, f.create)
	f.abandoned = f.err != nil && ctx.Err() != nil
	return f.opened, f.err
}
