package withdrawn

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/grantd/grantd/internal/registry"
)

// prefixPruned and the SHA-256 of an API key's id name the record of the last pruned key with that id. The record has
// no names, so the deletion of a tenant can leave it. Release 1.4.0 ignores it.
const prefixPruned = "pruned-key/"

// prunedRecord lets an operator withdraw the value of a key that no longer exists. At is when the key was pruned.
type prunedRecord struct {
	Record
	Value []byte `json:"sha256"`
}

func prunedKey(id string) string {
	sum := sha256.Sum256([]byte(id))
	return prefixPruned + hex.EncodeToString(sum[:])
}

// RememberPruned records the value of an API key that is being pruned. It does not withdraw the value.
func (st *Store) RememberPruned(ctx context.Context, id string, value Hash, w Record) error {
	return registry.PutJSON(ctx, st.kv, prunedKey(id), prunedRecord{Record: w, Value: value[:]})
}

// Pruned returns the value and the pool of the last pruned key with an id, or fails with model.ErrNotFound.
func (st *Store) Pruned(id string) (value Hash, pool string, err error) {
	r, err := registry.GetJSON[prunedRecord](st.kv, prunedKey(id))
	if err != nil {
		return Hash{}, "", err
	}
	if len(r.Value) != len(value) {
		return Hash{}, "", fmt.Errorf("record %s has an invalid hash", prunedKey(id))
	}
	return Hash(r.Value), r.Pool, nil
}
