// Package withdrawn keeps secrets from coming back after they were deleted or replaced.
//
// A withdrawn secret often remains in a pipeline, which would declare it again. So the registry remembers the
// hashes of the values of API keys and of the secrets of webhooks that were deleted or replaced (I12).
//
// The record is written before the change that revokes the secret, so that no failure leaves a revoked secret without
// one. It is consulted only when an object gets a secret that it does not have, so a record whose change has failed
// locks nobody out.
package withdrawn

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// prefixWithdrawn and the SHA-256 of a secret name its [Record].
const prefixWithdrawn = "withdrawn/"

// MaxRecords is how many records a sweep should leave.
const MaxRecords = 100_000

// ErrWithdrawn refuses a secret that was deleted or replaced before.
var ErrWithdrawn = errors.New("this secret is withdrawn")

// trimTimeout bounds each deletion of [Store.Trim].
const trimTimeout = time.Minute

// maxOverlap is the longest time for which a replaced secret can go on working.
const maxOverlap = 30 * 24 * time.Hour

// CheckOverlap checks the time for which a replaced secret is to go on working.
func CheckOverlap(overlap time.Duration) error {
	if overlap < 0 || overlap > maxOverlap {
		return model.Invalid("the overlap must be from 0s to %v", maxOverlap)
	}
	return nil
}

// Hash identifies a secret.
type Hash = [sha256.Size]byte

// HashOf returns the hash of a secret.
func HashOf(text model.Secret) Hash { return sha256.Sum256([]byte(text.Reveal())) }

// Store keeps the records of withdrawn secrets. Methods may be called concurrently.
type Store struct {
	kv registry.KV
}

// New returns a Store.
func New(kv registry.KV) *Store {
	return &Store{kv: kv}
}

// Record says when a secret expires.
type Record struct {
	// At is when the secret stops working. It is in the future during an overlap.
	At time.Time `json:"at"`
	// Pool groups the records that compete for room; see [PoolOf].
	Pool string `json:"pool"`
}

// PoolOf returns the pool of a tenant's secrets of one kind. The largest pool loses records first, so that neither
// another tenant nor a program with many short-lived keys can make the registry forget a declared key.
func PoolOf(tenant, kind string) string {
	sum := sha256.Sum256([]byte(kind + "/" + tenant))
	return hex.EncodeToString(sum[:6])
}

func withdrawalKey(hash Hash) string { return prefixWithdrawn + hex.EncodeToString(hash[:]) }

// ErrAt returns an [ErrWithdrawn] that names the time.
func ErrAt(at time.Time) error {
	return fmt.Errorf("%w as of %s", ErrWithdrawn, at.UTC().Format(time.RFC3339))
}

// Withdraw records that a secret expires.
func (st *Store) Withdraw(ctx context.Context, hash Hash, w Record) error {
	known, err := registry.GetJSON[Record](st.kv, withdrawalKey(hash))
	if err == nil && known.At.Equal(w.At) {
		return nil
	}
	return registry.PutJSON(ctx, st.kv, withdrawalKey(hash), w)
}

// Check returns an [ErrWithdrawn] if a secret has a record.
func (st *Store) Check(hash Hash) error {
	w, err := registry.GetJSON[Record](st.kv, withdrawalKey(hash))
	switch {
	case errors.Is(err, model.ErrNotFound):
		return nil
	case err != nil:
		return err
	}
	return ErrAt(w.At)
}

// Reinstating calls write, which gives an object a secret, and then removes the record that the secret had before.
// The record of a withdrawal that comes in between stays.
func (st *Store) Reinstating(ctx context.Context, hash Hash, write func() error) error {
	_, rev, err := st.kv.Get(withdrawalKey(hash))
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return err
	}
	if err := write(); err != nil || rev == 0 {
		return err
	}
	_ = st.kv.Delete(ctx, withdrawalKey(hash), rev) // The secret works although the record stays.
	return nil
}

// storedWithdrawal is a withdrawal with its place in the store.
type storedWithdrawal struct {
	Record
	key string
	rev uint64
}

// WithdrawalsIn reads the withdrawals of a store.
func WithdrawalsIn(kv registry.KV) (Withdrawals, error) { return recordsIn(kv, prefixWithdrawn) }

func recordsIn(kv registry.KV, prefix string) (all []storedWithdrawal, err error) {
	err = kv.Scan(prefix, func(key string, value []byte, rev uint64) error {
		w := storedWithdrawal{key: key, rev: rev}
		if err := json.Unmarshal(value, &w.Record); err != nil {
			return fmt.Errorf("record %s: %w", key, err)
		}
		all = append(all, w)
		return nil
	})
	return all, err
}

// Trim removes the oldest records of the largest pools, until only keep withdrawals and keep pruned values are left.
func (st *Store) Trim(ctx context.Context, keep int) error {
	return errors.Join(st.trim(ctx, prefixWithdrawn, keep), st.trim(ctx, prefixPruned, keep))
}

func (st *Store) trim(ctx context.Context, prefix string, keep int) error {
	all, err := recordsIn(st.kv, prefix)
	if err != nil || len(all) <= keep {
		return err
	}
	slices.SortFunc(all, func(a, b storedWithdrawal) int { return b.At.Compare(a.At) })
	poolSize := make(map[string]int)
	newerInPool := make(map[string]int, len(all))
	for _, w := range all {
		newerInPool[w.key] = poolSize[w.Pool]
		poolSize[w.Pool]++
	}
	slices.SortStableFunc(all, func(a, b storedWithdrawal) int { return cmp.Compare(newerInPool[a.key], newerInPool[b.key]) })
	for _, w := range all[keep:] {
		deleting, cancel := context.WithTimeout(ctx, trimTimeout)
		err := st.kv.Delete(deleting, w.key, w.rev)
		cancel()
		if err != nil {
			return err
		}
	}
	return nil
}
