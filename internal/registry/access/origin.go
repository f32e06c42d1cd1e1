package access

import (
	"cmp"
	"slices"
	"time"
)

// Maker says which value of which API key has made something, and when.
type Maker struct {
	// Key is the id of a stored key, or that of a person. Minted keys and sessions count as the key behind them.
	Key string `json:"key"`
	// Version is [Key.Version] at that time.
	Version int `json:"version,omitempty"`
	// Replaced means that the value had been replaced already, and worked only because of an overlap.
	Replaced bool `json:"replaced,omitempty"`
	// KeyCreatedAt distinguishes the key from a later one with the same id. It is zero for a person.
	KeyCreatedAt time.Time `json:"key_created_at,omitzero"`
	At           time.Time `json:"at"`
}

// Origin lists the makers through which an object came to be. The last one made the object, and each of the
// others made the key of the next. An object has the whole list, so that deleting a key in the middle hides nothing.
// The origin is empty if it is not known. It is shared and never changed.
type Origin []Maker

// maxMakers bounds an [Origin]. A longer one loses makers in its middle.
const maxMakers = 32

// Maker returns who made the object itself. It is zero if that is not known.
func (o Origin) Maker() Maker {
	if len(o) == 0 {
		return Maker{}
	}
	return o[len(o)-1]
}

// Version numbers the values of a key, from 1. It is that of the value which the caller has presented, or with
// which the caller's minted key or session was made.
func (k *Key) Version() int {
	root := k.Root()
	if root.ByPrevious {
		return root.Rotations
	}
	return root.Rotations + 1
}

// VersionIfRotated is [Key.Version], or 0 for a key that has had only one value.
func (k *Key) VersionIfRotated() int {
	if k.Root().Rotations == 0 {
		return 0
	}
	return k.Version()
}

// AsMaker identifies the stored key and the value behind k. The result has no time.
func (k *Key) AsMaker() Maker {
	root := cmp.Or(k.SessionOf, k.Root())
	maker := Maker{Key: root.ID, Version: root.Version(), Replaced: root.ByPrevious}
	if root.Person == nil {
		maker.KeyCreatedAt = root.CreatedAt
	}
	return maker
}

// Makes returns the origin of what the key makes now.
func (k *Key) Makes() Origin {
	root, maker := cmp.Or(k.SessionOf, k.Root()), k.AsMaker()
	maker.At = time.Now().UTC()
	origin := append(slices.Clone(root.Origin), maker)
	if len(origin) > maxMakers {
		return slices.Delete(origin, maxMakers/2, maxMakers/2+1)
	}
	return origin
}
