package kms

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/tests/support/kms"
)

// rotating is a key whose service can replace it behind its address.
type rotating struct {
	open           func() (*envelope.KEK, error)
	rotate, retire func() // a new version or key; nothing older any more
	// before is called before each answer; nil: the service cannot be disturbed.
	before func(func() error)
}

// rotatingKeys has a key of each service.
func rotatingKeys() map[string]func(t *testing.T) rotating {
	return map[string]func(t *testing.T) rotating{
		"AWS KMS": func(t *testing.T) rotating {
			s := kms.StartAWS(t)
			kms.Setenv(t, s.Environ())
			old, next := s.Create(t), s.Create(t)
			alias := s.Alias(t, "CreateAlias", "a", old)
			return rotating{byURI(alias), func() { s.Alias(t, "UpdateAlias", "a", next) }, func() { s.Disable(t, old) }, nil}
		},
		"Google Cloud KMS": func(t *testing.T) rotating {
			s := kms.StartGoogle(t)
			kms.Setenv(t, kms.Offline())
			s.Create("a")
			return rotating{google(s, "a"), func() { s.Rotate("a") }, func() { s.Retire("a") }, s.Before}
		},
		"Vault": func(t *testing.T) rotating {
			s := kms.StartVault(t)
			kms.Setenv(t, s.Environ())
			s.Create("a")
			return rotating{byURI(s.URI("a")), func() { s.Rotate("a") }, func() { s.Retire("a") }, s.Before}
		},
	}
}

// created returns a new key of the data as it is stored, and the KEK that has opened it.
func created(t *testing.T, r rotating) (stored []byte, kek *envelope.KEK) {
	t.Helper()
	kek, err := r.open()
	if err == nil {
		stored, err = kek.Create(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return stored, opens(t, stored, r.open)
}

// TestARotatedKeyWrapsTheDataAnew: the service has a new version of the key, or an alias names
// another key. After a rewrap to the same address, the old one can be retired.
func TestARotatedKeyWrapsTheDataAnew(t *testing.T) {
	for name, start := range rotatingKeys() {
		t.Run(name, func(t *testing.T) {
			r := start(t)
			before, kek := created(t, r)
			other := opens(t, before, r.open) // another node
			r.rotate()
			opens(t, before, r.open)
			again, err := r.open()
			if err != nil {
				t.Fatal(err)
			}
			after, err := kek.Rewrap(t.Context(), before, again)
			if err != nil {
				t.Fatal(err)
			}
			if uris, err := envelope.URIs(after); err != nil || len(uris) != 1 {
				t.Errorf("the data opens with %v, %v", uris, err)
			}
			r.retire()
			opens(t, after, r.open)
			if kek, err := r.open(); err != nil || kek.Open(t.Context(), before) == nil {
				t.Errorf("the old version is still needed: %v", err)
			}
			for _, node := range []*envelope.KEK{kek, other} {
				if !node.Renewed(after) {
					t.Error("a running node does not notice")
				}
				if err := node.Reopen(t.Context(), after, nil); err != nil || node.Renewed(after) {
					t.Errorf("a running node does not go on with it: %v", err)
				}
			}
			last, err := kek.Finish(t.Context(), after)
			if err == nil {
				err = other.Follow(last)
			}
			if err != nil || !envelope.Finished(last) {
				t.Fatal(err)
			}
			opens(t, last, r.open)
		})
	}
}

// TestAnOutageIsNoOtherKey: only a KMS that works, and says that it did not encrypt the data, ends
// a start.
func TestAnOutageIsNoOtherKey(t *testing.T) {
	for name, start := range rotatingKeys() {
		t.Run(name, func(t *testing.T) {
			r := start(t)
			if r.before == nil {
				t.Skip("this server has no outages")
			}
			stored, _ := created(t, r)
			for _, fault := range []kms.Fault{http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusServiceUnavailable} {
				for every := range 3 { // all requests, the first of two, the first of three
					requests := 0
					r.before(func() error {
						if requests++; every == 0 || requests%(every+1) == 1 {
							return fault
						}
						return nil
					})
					kek, err := r.open()
					if err != nil {
						t.Fatal(err)
					}
					if err := kek.Open(t.Context(), stored); err != nil && errors.Is(err, envelope.ErrWrongKEK) {
						t.Errorf("%d: %v", fault, err)
					}
					r.before(nil)
					if err := kek.Open(t.Context(), stored); err != nil {
						t.Errorf("after %d: %v", fault, err)
					}
				}
			}
			r.rotate()
			r.retire()
			kek, err := r.open()
			if err == nil {
				err = kek.Open(t.Context(), stored)
			}
			if !errors.Is(err, envelope.ErrWrongKEK) || !strings.Contains(err.Error(), "does not decrypt what it encrypted before") {
				t.Errorf("without the version that encrypted the data: %v", err)
			}
		})
	}
}
