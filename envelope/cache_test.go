package envelope

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// slow is Keysets whose Load takes a second and counts its calls.
type slow struct {
	*memory
	loads atomic.Int32
	// fail returns the error of a call to Load; it may be nil.
	fail func(call int32) error
}

func (s *slow) Load(ctx context.Context, tenant string) ([]byte, error) {
	call := s.loads.Add(1)
	if s.fail != nil {
		if err := s.fail(call); err != nil {
			return nil, err
		}
	}
	wrapped, err := s.memory.Load(ctx, tenant) // the value at the start of the call
	select {
	case <-time.After(time.Second):
		return wrapped, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// newSlow returns a Sealer with slow Keysets, and something that it sealed.
func newSlow(t *testing.T) (*Sealer, *slow, model.Sealed) {
	t.Helper()
	s, keysets := newSealer(t)
	sealed, err := s.Seal(t.Context(), label, model.NewSecret("x"))
	if err != nil {
		t.Fatal(err)
	}
	k := &slow{memory: keysets}
	return New(s.kek, k), k, sealed
}

func TestConcurrentCallersFetchAKeysetOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, keysets, sealed := newSlow(t)
		for range 100 {
			go func() {
				if _, err := s.Open(t.Context(), label, sealed); err != nil {
					t.Error(err)
				}
			}()
		}
		time.Sleep(1500 * time.Millisecond)
		if n := keysets.loads.Load(); n != 1 {
			t.Errorf("%d fetches", n)
		}
	})
}

func TestAnotherCallerContinuesAnAbandonedFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, keysets, sealed := newSlow(t)
		hasty, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
		defer cancel()
		gone := make(chan error, 2)
		go func() { _, err := s.Open(hasty, label, sealed); gone <- err }()
		synctest.Wait()
		go func() { _, err := s.Open(hasty, label, sealed); gone <- err }()
		done := make(chan error, 1)
		go func() { _, err := s.Open(t.Context(), label, sealed); done <- err }()
		for range 2 {
			if err := <-gone; !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("the hasty caller: %v", err)
			}
		}
		if err := <-done; err != nil {
			t.Errorf("the patient caller: %v", err)
		}
		if n := keysets.loads.Load(); n != 2 {
			t.Errorf("%d fetches", n)
		}
	})
}

func TestFailedFetchIsNotCached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, keysets, sealed := newSlow(t)
		broken := errors.New("broken")
		keysets.fail = func(call int32) error {
			if call == 1 {
				return broken
			}
			return nil
		}
		if _, err := s.Open(t.Context(), label, sealed); !errors.Is(err, broken) || errors.Is(err, model.ErrSealed) {
			t.Errorf("first: %v", err)
		}
		if _, err := s.Open(t.Context(), label, sealed); err != nil {
			t.Errorf("second: %v", err)
		}
	})
}

func TestKeysetFromBeforeARotationIsNotCached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, keysets, sealed := newSlow(t)
		done := make(chan error, 1)
		go func() { _, err := s.Open(t.Context(), label, sealed); done <- err }()
		synctest.Wait() // it has read the old keyset and not returned yet
		if err := New(s.kek, keysets.memory).Rotate(t.Context(), "acme", time.Now().Add(time.Hour)); err != nil {
			t.Fatal(err)
		}
		s.Forget("acme")
		if err := <-done; err != nil {
			t.Error(err)
		}
		if _, isOpen := s.cache.get("acme"); isOpen {
			t.Error("the old keyset is in the cache: new secrets would be sealed with the old key")
		}
	})
}

func TestPanicInAFetchDoesNotBlockOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, keysets, sealed := newSlow(t)
		keysets.fail = func(call int32) error {
			if call == 1 {
				time.Sleep(time.Second)
				panic("broken")
			}
			return nil
		}
		go func() {
			defer func() { _ = recover() }()
			_, _ = s.Open(t.Context(), label, sealed)
		}()
		synctest.Wait()
		if _, err := s.Open(t.Context(), label, sealed); err != nil {
			t.Error(err)
		}
	})
}
