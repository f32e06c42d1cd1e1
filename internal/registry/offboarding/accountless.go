package offboarding

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/accountless"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/wire"
)

// A grant that no account gets moves from a link or an install to the revocations of a shard. Its outcome is then stored
// in package accountless or with an account. Readers follow the same order, so a grant that moves is never missed.

// Discards has the grants that no account gets, while their tokens are stored.
type Discards interface {
	// HasLinks reports whether a tenant or, if user is not empty, that user of it has a link, which may hold a grant or bring one.
	HasLinks(tenant, user string) (bool, error)
	// Discard disposes of the links and installs that a mass revocation has cancelled. It reports whether another call
	// may find more.
	Discard(ctx context.Context, q model.RevocationQuery) (more bool, err error)
	// Unfinished returns the grants in links and installs, and then those that are being revoked. When it returns, this
	// node's copy of the registry has all outcomes that were recorded before. With an error, it returns what it has found.
	Unfinished(ctx context.Context, q model.RevocationQuery) ([]model.AccountlessGrant, error)
}

// discardsTimeout bounds a call of [Discards].
const discardsTimeout = 20 * time.Second

func grantsOf(j jobs.Job) model.RevocationQuery {
	return model.RevocationQuery{Tenant: j.Tenant, User: j.User, Integration: j.Integration}
}

// discardCancelled reports whether it has to be called again. What it fails to discard counts as possibly valid, and is
// left to the sweeps.
func (o *Offboarding) discardCancelled(ctx context.Context, j jobs.Job) (more bool) {
	if o.Discards == nil || j.Deletes() { // A deletion has erased its links already.
		return false
	}
	discarding, cancel := context.WithTimeout(ctx, discardsTimeout)
	defer cancel()
	more, err := o.Discards.Discard(discarding, grantsOf(j))
	if err != nil && ctx.Err() == nil {
		o.Logger.Warn("the grants of cancelled links or installs could not be discarded; they are tried again", "revocation", j.ID, "err", err)
	}
	return more
}

// countAccountless counts a job's grants without an account that may be valid. Call it before the accounts are read.
// With an error, the counts may be incomplete.
func (o *Offboarding) countAccountless(ctx context.Context, j jobs.Job) (_ accountless.Counts, err error) {
	ctx, cancel := context.WithTimeout(ctx, discardsTimeout)
	defer cancel()
	var unfinished []model.AccountlessGrant
	if o.Discards != nil {
		unfinished, err = o.Discards.Unfinished(ctx, grantsOf(j))
	}
	counts, notRead := o.Owned.Accountless.Count(grantsOf(j), unfinished)
	return counts, errors.Join(err, notRead)
}

// hasAccountless reports whether the user of a deletion has a link, or a grant without an account that may be valid.
func (o *Offboarding) hasAccountless(ctx context.Context, j jobs.Job) (bool, error) {
	if o.Discards != nil {
		if has, err := o.Discards.HasLinks(j.Tenant, j.User); has || err != nil {
			return has, err
		}
	}
	counts, err := o.countAccountless(ctx, j)
	return len(counts) > 0, err
}

// closeAccountless puts the last counts into a deletion's record, and then erases the outcomes. It can be repeated.
func (o *Offboarding) closeAccountless(ctx context.Context, j jobs.Job) error {
	counts, err := o.countAccountless(ctx, j)
	if err != nil {
		return err
	}
	if len(counts) > 0 || len(j.Accountless) > 0 {
		providers := o.providersOf(counts)
		err := o.advance(ctx, j, func(now *jobs.Job) {
			now.CloseAccountless(counts.Sum())
			noteUnrevoked(now, providers)
		})
		if err != nil {
			return err
		}
	}
	if j.User != "" && o.Jobs.IsClosing(j.Tenant) { // The tenant's deletion counts them too, and then erases them.
		return nil
	}
	return o.Owned.Accountless.Erase(ctx, j.Tenant, j.User)
}

// listAccountless returns the lines of a report, by tenant and integration.
func (o *Offboarding) listAccountless(counts accountless.Counts) (lines []wire.GrantsWithoutAccount) {
	byName := func(a, b accountless.Owner) int {
		return cmp.Or(cmp.Compare(a.Tenant, b.Tenant), cmp.Compare(a.Integration, b.Integration))
	}
	for _, owner := range slices.SortedFunc(maps.Keys(counts), byName) {
		lines = append(lines, wire.GrantsWithoutAccount{
			Tenant: owner.Tenant, Integration: owner.Integration, OtherGrants: counts[owner], HelpURL: o.helpURL(owner.Integration, ""),
		})
	}
	return lines
}
