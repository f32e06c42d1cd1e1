package apikeys

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/registry/access"
)

// Remember returns a text by which [Store.Recall] finds the key that a person presents.
// The key cannot be computed from it. ok is false if there is no such stored key.
func (st *Store) Remember(presented string) (reminder string, ok bool) {
	k, ok := st.authenticateStored(presented)
	if !ok {
		return "", false
	}
	return k.ID + ":" + fingerprint(sha256.Sum256([]byte(presented)), k.Epoch), true
}

// Recall returns the key of a reminder. ok is false if the key was deleted, has expired, is in
// another epoch or was replaced. A value that was replaced counts as long as it still works.
func (st *Store) Recall(reminder string) (k *access.Key, ok bool) {
	id, print, _ := strings.Cut(reminder, ":")
	entries := st.keyToCompare(id).values()
	if id == AdminKeyID {
		entries = append(entries, st.keyToCompare(PreviousAdminKeyID))
	}
	for _, entry := range entries {
		if subtle.ConstantTimeCompare([]byte(fingerprint(entry.hash, entry.Epoch)), []byte(print)) == 1 && entry.works(st.now()) {
			return &entry.Key, true
		}
	}
	return nil, false
}

// fingerprint distinguishes a key's hash from others without revealing it: with the hash, the keys
// that people chose could be guessed.
func fingerprint(hash [sha256.Size]byte, epoch int) string {
	text := append([]byte("grantd session\x00"), hash[:]...)
	if epoch > 0 { // Released versions know no epochs.
		text = strconv.AppendInt(text, int64(epoch), 10)
	}
	sum := sha256.Sum256(text)
	return base64.RawURLEncoding.EncodeToString(sum[:])
}
