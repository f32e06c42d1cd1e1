package withdrawn

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/grantd/grantd/internal/registry"
)

// prefixPruned, the SHA-256 of an API key's id, a pool and the hash of a value name the record of a pruned value. The
// record has no names, so the deletion of a tenant can leave it. Release 1.4.0 ignores it.
const prefixPruned = "pruned-key/"

// PrunedValue lets an operator withdraw the value of a key that no longer exists. At is when the key was pruned.
type PrunedValue struct {
	Record
	Hash Hash
}

// prunedRecord is the stored form of a [PrunedValue].
type prunedRecord struct {
	Record
	Value []byte `json:"sha256"`
}

func prunedPrefix(id string) string {
	sum := sha256.Sum256([]byte(id))
	return prefixPruned + hex.EncodeToString(sum[:])
}

// RememberPruned records the value of an API key that is being pruned. It does not withdraw the value.
func (st *Store) RememberPruned(ctx context.Context, id string, value Hash, w Record) error {
	key := prunedPrefix(id) + w.Pool + hex.EncodeToString(value[:])
	return registry.PutJSON(ctx, st.kv, key, prunedRecord{Record: w, Value: value[:]})
}

// Pruned returns the remembered values of all pruned keys with an id.
func (st *Store) Pruned(id string) (values []PrunedValue, err error) {
	err = st.kv.Scan(prunedPrefix(id), func(key string, value []byte, _ uint64) error {
		var r prunedRecord
		if err := json.Unmarshal(value, &r); err != nil {
			return fmt.Errorf("record %s: %w", key, err)
		}
		if len(r.Value) != sha256.Size {
			return fmt.Errorf("record %s has an invalid hash", key)
		}
		values = append(values, PrunedValue{Record: r.Record, Hash: Hash(r.Value)})
		return nil
	})
	return values, err
}
