package registry

import (
	"time"

	"github.com/grantd/grantd/internal/registry/access"
)

// storedDeclaration is the part of a [storedKey] that only declared keys have.
type storedDeclaration struct {
	Hash           string        `json:"sha256"`
	RequireUser    bool          `json:"require_user,omitempty"`
	Epoch          int           `json:"epoch,omitempty"`
	Rotations      int           `json:"rotations,omitempty"`
	PreviousHash   string        `json:"previous_sha256,omitempty"`
	PreviousUntil  time.Time     `json:"previous_until,omitzero"`
	PreviousOrigin access.Origin `json:"previous_origin,omitempty"`
	EndedVersions  int           `json:"ended_versions,omitempty"`
}

func (k *keyEntry) declaration() *storedDeclaration {
	d := &storedDeclaration{Hash: k.hashText(), RequireUser: k.RequireUser, Epoch: k.Epoch, Rotations: k.Rotations, PreviousUntil: k.PreviousUntil, EndedVersions: k.EndedVersions}
	if k.previous != nil {
		d.PreviousHash, d.PreviousOrigin = k.previous.hashText(), k.previous.Origin
	}
	return d
}

func (k *keyEntry) readDeclaration(d *storedDeclaration) error {
	k.declared, k.RequireUser, k.Epoch, k.Rotations, k.PreviousUntil = true, d.RequireUser, d.Epoch, d.Rotations, d.PreviousUntil
	k.EndedVersions = d.EndedVersions
	if err := k.readHash(d.Hash); err != nil || d.PreviousHash == "" {
		return err
	}
	k.previous = &keyEntry{Key: k.Key}
	k.previous.ByPrevious = true
	if d.PreviousOrigin != nil {
		k.previous.Origin = d.PreviousOrigin
	}
	return k.previous.readHash(d.PreviousHash)
}

// values returns an entry for each value of the key.
func (k *keyEntry) values() []*keyEntry {
	if k.previous == nil {
		return []*keyEntry{k}
	}
	return []*keyEntry{k, k.previous}
}

// indexKey replaces old by next, which may be nil, among the declared keys. It adds before it removes, so that a
// value that both have is never missing.
func (r *Registry) indexKey(old, next *keyEntry) {
	if next != nil && next.declared {
		for _, k := range next.values() {
			r.declaredKeys.Store(k.hash, k)
		}
	}
	for _, k := range old.values() {
		r.declaredKeys.CompareAndDelete(k.hash, k)
	}
}
