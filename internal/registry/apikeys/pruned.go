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

// WithdrawPruned withdraws the value of the last pruned key with an id. It fails with model.ErrNotFound if no such
// value is known, if it is withdrawn already, or if the caller may not know of it. It fails with model.ErrInvalid
// if a key has the value now, because a withdrawal would not stop that key.
func (st *Store) WithdrawPruned(ctx context.Context, caller *access.Key, id string) error {
	value, pool, err := st.prunedValue(caller, id)
	if err != nil {
		return err
	}
	return st.withdrawn.Withdraw(ctx, value, withdrawn.Record{At: time.Now().UTC(), Pool: pool})
}

// CheckWithdrawPruned returns the error with which [Store.WithdrawPruned] would refuse.
func (st *Store) CheckWithdrawPruned(caller *access.Key, id string) error {
	_, _, err := st.prunedValue(caller, id)
	return err
}

func (st *Store) prunedValue(caller *access.Key, id string) (value withdrawn.Hash, pool string, err error) {
	value, pool, err = st.withdrawn.Pruned(id)
	if err != nil {
		return value, pool, err
	}
	// The limits of the pruned key are not stored, so the caller must cover every key of its tenant (I7).
	seesTenant := caller.Tenant == wire.All || pool == declaredPool(caller.Tenant)
	if !seesTenant || !caller.Covers(&access.Key{Tenant: caller.Tenant}) {
		return value, pool, model.ErrNotFound
	}
	if err := st.checkValueUnused(caller, value); err != nil {
		return value, pool, err
	}
	err = st.withdrawn.Check(value)
	if errors.Is(err, withdrawn.ErrWithdrawn) {
		err = model.ErrNotFound
	}
	return value, pool, err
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
