package install

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/internal/model"
)

// UnclaimedTenant is the tenant under which the revocations of unclaimed installs wait. A revocation needs a tenant,
// whose key seals its tokens. No valid name is reserved, so a random suffix keeps it apart from an application's tenants.
const UnclaimedTenant = "grantd-unclaimed-7c41e9b05d2a"

const (
	sweepEvery = time.Minute
	// sweepBatch is how many records one write removes.
	sweepBatch = 500
	// settleAtOnce is how many installs the sweep settles at the same time, and settleTime bounds each.
	settleAtOnce = 8
	settleTime   = 10 * time.Second
)

// Sweep expires installs, finishes what a failed node has left, and removes old records, as long as leads reports
// that this node has to. It returns when ctx ends.
func (rc *Receiver) Sweep(ctx context.Context, leads func() bool) {
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		if !leads() {
			continue
		}
		if err := errors.Join(rc.settleAll(ctx), rc.removeOld(ctx)); err != nil && ctx.Err() == nil {
			rc.cfg.Logger.Warn("unclaimed installs could not be swept; they are tried again", "err", err)
		}
	}
}

// settleAll does what is due for each install. It returns the first error.
func (rc *Receiver) settleAll(ctx context.Context) error {
	revocations, err := rc.store.cfg.Revocations()
	if err != nil {
		return err
	}
	ended, interrupted := map[string]*record{}, map[string]*record{}
	unanswered := map[string]*record{}
	claimable := map[string]bool{} // by the ids of grants
	err = rc.store.each(func(id string, r *record) error {
		isClockInDoubt := !time.Now().Before(r.ExpiresAt) && rc.clock.Wait(r.ExpiresAt) > 0
		switch {
		case r.Step == stepExpired && len(r.Details) > 0, r.isUnclaimed() && rc.store.hasEnded(r, revocations) && !isClockInDoubt:
			ended[id] = r
		case r.hasLostAnswer() && !rc.cfg.Quiet():
			unanswered[id] = r
		case r.isUnclaimed():
			claimable[string(r.GrantID)] = true
			if r.Step == stepPlacing && time.Since(r.CreatedAt) >= lease && !rc.cfg.Quiet() {
				interrupted[id] = r
			}
		}
		return ctx.Err()
	})
	if err != nil {
		return err
	}
	var work errgroup.Group
	work.SetLimit(settleAtOnce)
	settle := func(fn func(context.Context) error) {
		work.Go(func() error {
			ctx, cancel := context.WithTimeout(ctx, settleTime)
			defer cancel()
			return fn(ctx)
		})
	}
	for id, r := range interrupted {
		settle(func(ctx context.Context) error {
			_, err := rc.place(ctx, id, r)
			return err
		})
	}
	for id, r := range unanswered {
		settle(func(ctx context.Context) error { return rc.checkUnanswered(ctx, id, r) })
	}
	for id, r := range ended {
		settle(func(ctx context.Context) error { return rc.dispose(ctx, id, claimable[string(r.GrantID)]) })
	}
	return work.Wait()
}

// checkUnanswered has the accounts checked whose tokens an exchange without an answer may have ended.
func (rc *Receiver) checkUnanswered(ctx context.Context, id string, r *record) error {
	var d details
	if err := rc.store.openJSON(ctx, labelOf(id, model.FieldInstall), r.Details, &d); err != nil {
		return err
	}
	if err := rc.cfg.Links.CheckInstalled(ctx, r.Integration, d.Variables); err != nil {
		return err
	}
	_, err := rc.store.change(ctx, id, func(r *record) (bool, error) {
		if !r.hasLostAnswer() {
			return false, nil
		}
		r.erase()
		return true, nil
	})
	return err
}

// dispose expires an install and erases its grant. isShared says that another install may have the same grant.
func (rc *Receiver) dispose(ctx context.Context, id string, isShared bool) error {
	r, err := rc.store.expire(ctx, id)
	if err != nil || r.Step != stepExpired {
		return err
	}
	if !isShared {
		if err := rc.revoke(ctx, id, r); err != nil {
			return err
		}
	}
	_, err = rc.store.change(ctx, id, func(r *record) (bool, error) {
		r.erase()
		r.KeepUntil = r.CreatedAt.Add(codeMemory)
		return true, nil
	})
	return err
}

// revoke hands the grant of an expired install over to be revoked, if that is known to do no harm (I9). The revocation
// itself spares a grant that an account holds, which it can tell only by the grant's id.
func (rc *Receiver) revoke(ctx context.Context, id string, r *record) error {
	in, exists := rc.store.cfg.Integrations.Integration(r.Integration)
	isHarmless := exists && !in.CreatedAt.After(r.CreatedAt) && in.Entry.MarketplaceRevokesUnclaimed
	if !isHarmless || len(r.Tokens) == 0 || len(r.GrantID) == 0 {
		return nil
	}
	if isHeld, err := rc.cfg.Links.HasUnconfirmedGrant(r.Integration, [][]byte{r.GrantID}); isHeld || err != nil {
		return err
	}
	install, err := rc.store.unseal(ctx, id, r)
	if err != nil {
		return err
	}
	return rc.cfg.Discard(ctx, install.ImportFor(model.Ref{Tenant: UnclaimedTenant, ID: id}))
}

// removeOld removes the records that are no longer needed, and those that cannot be decoded.
func (rc *Receiver) removeOld(ctx context.Context) error {
	var batches []map[string]uint64
	err := rc.store.cfg.KV.Scan(prefix, func(key string, value []byte, rev uint64) error {
		var r record
		if json.Unmarshal(value, &r) == nil && (time.Now().Before(r.KeepUntil) || rc.clock.Wait(r.KeepUntil) > 0) {
			return nil
		}
		if len(batches) == 0 || len(batches[len(batches)-1]) == sweepBatch {
			batches = append(batches, map[string]uint64{})
		}
		batches[len(batches)-1][key] = rev
		return nil
	})
	for _, batch := range batches {
		removing, cancel := context.WithTimeout(ctx, settleTime)
		failed := rc.store.cfg.KV.DeleteAll(removing, batch)
		cancel()
		if failed != nil && !errors.Is(failed, model.ErrConflict) { // After a conflict, the next sweep removes them.
			return failed
		}
	}
	return err
}
