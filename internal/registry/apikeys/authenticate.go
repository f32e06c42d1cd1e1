package apikeys

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"strings"

	"github.com/grantd/grantd/internal/registry/access"
)

// keyID returns the id in a key's text, or "".
func keyID(text string) string {
	rest, ok := strings.CutPrefix(text, keyPrefix)
	if !ok {
		return ""
	}
	id, _, ok := strings.Cut(rest, "_")
	if !ok {
		return ""
	}
	return id
}

// Authenticate finds the stored or minted key that a caller presents. The result is shared and must not
// be changed. Authenticate does not block, unless a minted key needs a sealing key that is not in memory.
func (st *Store) Authenticate(presented string) (*access.Key, bool) {
	k, ok := st.authenticateStored(presented)
	if !ok && strings.HasPrefix(presented, mintedKind.Prefix) { // an operator may have given the admin key this prefix
		return st.authenticateMinted(presented)
	}
	return k, ok
}

// authenticateStored is [Store.Authenticate] for stored keys.
//
// Its time does not reveal which ids exist, nor how much of a key was right: it always
// hashes the text and compares the hash three times: with the key of the text's id, and
// with the admin key and the one before it, whose texts may look like any other key's. If a
// key does not exist, it compares with a random hash.
func (st *Store) authenticateStored(presented string) (*access.Key, bool) {
	if len(presented) > maxKeyText {
		return nil, false
	}
	hash := sha256.Sum256([]byte(presented))
	k := st.keyToCompare(keyID(presented))
	admin := st.keyToCompare(AdminKeyID)
	previous := st.keyToCompare(PreviousAdminKeyID)
	if declared, ok := st.declaredKeys.Load(hash); ok {
		k = declared.(*keyEntry)
	}
	isKey := subtle.ConstantTimeCompare(hash[:], k.hash[:]) == 1
	isAdmin := subtle.ConstantTimeCompare(hash[:], admin.hash[:]) == 1
	isPrevious := subtle.ConstantTimeCompare(hash[:], previous.hash[:]) == 1
	switch {
	case isKey && (!isAdmin || k.works(st.now())): // A value that no longer works must not hide the admin key.
		return &k.Key, k.works(st.now()) && st.jobs.Admits(&k.Key)
	case isAdmin:
		return &admin.Key, true
	case isPrevious:
		return &previous.Key, !previous.Expired(st.now())
	}
	return nil, false
}

// keyToCompare returns the key of an id, or one with a random hash.
func (st *Store) keyToCompare(id string) *keyEntry {
	if k, ok := st.keys.Load(id); ok {
		return k
	}
	return st.noKey
}

// randomKey returns a key with a random hash, which no text has.
func randomKey() *keyEntry {
	k := &keyEntry{}
	_, _ = rand.Read(k.hash[:]) // never fails
	return k
}
