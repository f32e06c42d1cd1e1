package batch

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/erasure"
)

// These words replace a note, which may quote a provider, and a selection, which may quote a search for a name.
const (
	erasedNote      = "The account has been deleted since."
	erasedSelection = "Accounts, including some that have been deleted since"
)

// Erase removes the notes and links of erased accounts from all batches. Accounts that have not had their turn are
// skipped. After an error, such as a conflict with a running batch, the caller must call it again.
func (r *Runner) Erase(ctx context.Context, erased erasure.Set) error {
	return r.kv.Scan(prefixPart, func(key string, value []byte, rev uint64) error {
		var items []storedItem
		if err := json.Unmarshal(value, &items); err != nil {
			return fmt.Errorf("record %s: %w", key, err)
		}
		if !eraseItems(items, erased) {
			return nil
		}
		if err := r.eraseSelection(ctx, prefixBatch+key[len(prefixPart):strings.LastIndexByte(key, '/')]); err != nil {
			return err
		}
		return r.put(ctx, key, rev, items)
	})
}

func eraseItems(items []storedItem, erased erasure.Set) (changed bool) {
	for i := range items {
		item := &items[i]
		tenant, id, _ := strings.Cut(item.Account, "/")
		if item.Note != erasedNote && erased.Covers(model.Ref{Tenant: tenant, ID: id}, "", item.CreatedAt) {
			item.Result, item.EncryptedLink = Result{Outcome: cmp.Or(item.Outcome, Skipped), Note: erasedNote}, nil
			changed = true
		}
	}
	return changed
}

func (r *Runner) eraseSelection(ctx context.Context, key string) error {
	value, rev, err := r.kv.Get(key)
	if err != nil {
		return err
	}
	var b Batch
	if err := json.Unmarshal(value, &b); err != nil || b.Selection == erasedSelection {
		return err
	}
	b.Selection = erasedSelection
	return r.put(ctx, key, rev, b)
}
