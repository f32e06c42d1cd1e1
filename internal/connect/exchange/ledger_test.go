package exchange

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// lossyKV is a store that can lose the answer to a write. Every value has the revision 1.
type lossyKV struct {
	KV // It reports no changes.

	values     map[string][]byte
	losesWrite bool
}

func (kv *lossyKV) Get(key string) ([]byte, uint64, error) {
	if value, ok := kv.values[key]; ok {
		return value, 1, nil
	}
	return nil, 0, model.ErrNotFound
}

func (kv *lossyKV) Scan(_ string, fn func(string, []byte, uint64) error) (err error) {
	for key, value := range kv.values {
		err = errors.Join(err, fn(key, value, 1))
	}
	return err
}

func (kv *lossyKV) Put(_ context.Context, key string, _ uint64, value []byte) (uint64, error) {
	kv.values[key] = value
	if kv.losesWrite {
		return 0, model.ErrUnknownOutcome
	}
	return 1, nil
}

func (kv *lossyKV) Delete(ctx context.Context, key string, rev uint64) error {
	return kv.DeleteAll(ctx, map[string]uint64{key: rev})
}

func (kv *lossyKV) DeleteAll(_ context.Context, revisions map[string]uint64) error {
	maps.DeleteFunc(kv.values, func(key string, _ []byte) bool { return revisions[key] == 1 })
	return nil
}

func TestTheLedgerRemembersCodesWithinItsLimits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &Ledger{KV: &lossyKV{values: map[string][]byte{}, losesWrite: true}, Logger: slog.New(slog.DiscardHandler)}
		claim := func(when string, want error) {
			t.Helper()
			if _, err := l.claimCode(t.Context(), keyOf("code")); !errors.Is(err, want) {
				t.Fatalf("%s: got %v, want %v", when, err, want)
			}
		}
		sweepAfter := func(wait time.Duration) {
			t.Helper()
			time.Sleep(wait)
			if err := l.sweep(t.Context(), true, time.Now()); err != nil {
				t.Fatal(err)
			}
		}
		claim("the answer to the write is lost", nil)
		sweepAfter(23 * time.Hour)
		claim("on the same day", errCodeUsed)
		sweepAfter(2 * time.Hour)
		claim("on the next day", nil)

		time.Sleep(2 * time.Hour)
		l.count.Store(maxRecords)
		claim("the ledger is full", errFull)
		sweepAfter(0)
		claim("a full ledger was swept", nil)
	})
}
