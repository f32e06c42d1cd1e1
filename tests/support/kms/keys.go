package kms

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"errors"
	"net/http"
	"slices"
	"sync"
)

// keys are the keys of a service in memory, by name, with their versions. They are safe for
// concurrent use.
type keys struct {
	mu    sync.Mutex
	aeads map[string][]cipher.AEAD
	// before, if set, is called before each request is answered. An error refuses it.
	before func() error
	asked  int
}

// Fault is an HTTP status with which a service can answer, other than that it refuses the request.
type Fault int

// Error implements error.
func (f Fault) Error() string { return http.StatusText(int(f)) }

var (
	errNoKey = errors.New("encryption key not found")
	errOpen  = errors.New("cipher: message authentication failed")
)

// Create makes a new key. It replaces one of the same name.
func (k *keys) Create(name string) {
	k.change(name, func([]cipher.AEAD) []cipher.AEAD { return []cipher.AEAD{newAEAD()} })
}

// Rotate gives a key a new version. Older ones still decrypt.
func (k *keys) Rotate(name string) {
	k.change(name, func(versions []cipher.AEAD) []cipher.AEAD { return append(slices.Clip(versions), newAEAD()) })
}

// Retire leaves only the newest version of a key.
func (k *keys) Retire(name string) {
	k.change(name, func(versions []cipher.AEAD) []cipher.AEAD { return versions[len(versions)-1:] })
}

func (k *keys) change(name string, to func(versions []cipher.AEAD) []cipher.AEAD) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.aeads == nil {
		k.aeads = map[string][]cipher.AEAD{}
	}
	k.aeads[name] = to(k.aeads[name])
}

func newAEAD() cipher.AEAD {
	key := make([]byte, 32)
	_, _ = rand.Read(key)      // never fails
	b, _ := aes.NewCipher(key) // 32 bytes are right
	a, _ := cipher.NewGCMWithRandomNonce(b)
	return a
}

// Before has the service call fn before each answer from now on. An error refuses the request.
func (k *keys) Before(fn func() error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.before = fn
}

// Asked returns the number of requests so far.
func (k *keys) Asked() int {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.asked
}

// use returns the versions of a key for one request.
func (k *keys) use(name string) ([]cipher.AEAD, error) {
	k.mu.Lock()
	k.asked++
	a, before := k.aeads[name], k.before
	k.mu.Unlock()
	if before != nil {
		if err := before(); err != nil {
			return nil, err
		}
	}
	if a == nil {
		return nil, errNoKey
	}
	return a, nil
}

func (k *keys) encrypt(name string, plaintext, data []byte) ([]byte, error) {
	a, err := k.use(name)
	if err != nil {
		return nil, err
	}
	return a[len(a)-1].Seal(nil, nil, plaintext, data), nil
}

func (k *keys) decrypt(name string, ciphertext, data []byte) ([]byte, error) {
	a, err := k.use(name)
	if err != nil {
		return nil, err
	}
	for _, version := range a {
		if plaintext, err := version.Open(nil, nil, ciphertext, data); err == nil {
			return plaintext, nil
		}
	}
	return nil, errOpen
}
