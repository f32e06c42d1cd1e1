package apikeys

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/wire"
)

// WithdrawPruned withdraws the values of all pruned keys with an id that the caller may know of. It skips a value
// that a key has now, because a withdrawal would not stop that key. If nothing is left to withdraw, it fails with
// model.ErrInvalid if it has skipped a value, and otherwise with model.ErrNotFound.
func (st *Store) WithdrawPruned(ctx context.Context, caller *access.Key, id string) error {
	values, err := st.prunedValues(caller, id)
	if err != nil {
		return err
	}
	for _, v := range values {
		if err := st.withdrawn.Withdraw(ctx, v.Hash, withdrawn.Record{At: time.Now().UTC(), Pool: v.Pool}); err != nil {
			return err
		}
	}
	return nil
}

// CheckWithdrawPruned returns the error with which [Store.WithdrawPruned] would refuse.
func (st *Store) CheckWithdrawPruned(caller *access.Key, id string) error {
	_, err := st.prunedValues(caller, id)
	return err
}

// DeleteKeyAndPruned is [Store.DeleteKey] followed by [Store.WithdrawPruned]. The key goes first, because it still
// gives access. After a failure in between, WithdrawPruned does the rest.
func (st *Store) DeleteKeyAndPruned(ctx context.Context, caller *access.Key, id string) error {
	if err := st.DeleteKey(ctx, id); err != nil {
		return err
	}
	err := st.WithdrawPruned(ctx, caller, id)
	if errors.Is(err, model.ErrNotFound) || errors.Is(err, model.ErrInvalid) {
		return nil
	}
	return err
}

// prunedValues returns the values that [Store.WithdrawPruned] withdraws, or its refusal.
func (st *Store) prunedValues(caller *access.Key, id string) ([]withdrawn.PrunedValue, error) {
	// The limits of a pruned key are not stored, so the caller must cover every key of its tenant (I7).
	if !caller.Covers(&access.Key{Tenant: caller.Tenant}) {
		return nil, model.ErrNotFound
	}
	all, err := st.withdrawn.Pruned(id)
	if err != nil {
		return nil, err
	}
	var values []withdrawn.PrunedValue
	refusal := model.ErrNotFound
	for _, v := range all {
		if caller.Tenant != wire.All && v.Pool != declaredPool(caller.Tenant) {
			continue
		}
		if err := st.checkValueUnused(caller, v.Hash); err != nil {
			refusal = err
			continue
		}
		switch err := st.withdrawn.Check(v.Hash); {
		case err == nil:
			values = append(values, v)
		case !errors.Is(err, withdrawn.ErrWithdrawn):
			return nil, err
		}
	}
	if len(values) == 0 {
		return nil, refusal
	}
	return values, nil
}

// checkValueUnused refuses the value of a pruned key if it is the present value of a key, or a previous one during its overlap.
func (st *Store) checkValueUnused(caller *access.Key, value withdrawn.Hash) error {
	now := time.Now()
	for k := range st.keys.Values() {
		for _, v := range k.values() {
			isInUse := v.hash == value && (!v.ByPrevious || v.works(now))
			switch {
			case isInUse && caller.Covers(&k.Key):
				return model.Invalid("this key was pruned, and the key %s has its value now; delete that key", k.ID)
			case isInUse:
				return model.Invalid("this key was pruned, and another key has its value now; ask an operator to delete that key")
			}
		}
	}
	return nil
}
