package offboarding

import (
	"context"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/catalog/revocationrules"
	"github.com/grantd/grantd/internal/model"
)

// Where a revocation reaches all that a person has authorised, only the last of the person's accounts asks the provider.
// The history of the others says that their revocation was skipped.

// revokedGrants has the grants that were revoked as a whole through an account of a job.
type revokedGrants struct {
	// turn is a lock that is held across requests to other nodes. A mutex would stop the clock of a simulation.
	turn chan struct{}
	at   map[string]time.Time // of the last revocation, by the grant's id
	err  error
}

// revokedThroughOthers returns when an account's grant was revoked after its disconnect; zero: it was not. It reads the
// job's accounts when it first needs them.
func (r *outcomeReader) revokedThroughOthers(ctx context.Context, a *model.Account) (time.Time, error) {
	ids := r.wholeGrantIDs(a)
	if len(ids) == 0 {
		return time.Time{}, nil
	}
	revoked := &r.revoked
	revoked.turn <- struct{}{}
	defer func() { <-revoked.turn }()
	if revoked.at == nil && revoked.err == nil {
		revoked.at, revoked.err = r.readRevokedGrants(ctx)
	}
	for _, id := range ids {
		if at, found := revoked.at[id]; found && !at.Before(a.UpdatedAt) {
			return at, nil
		}
	}
	return time.Time{}, revoked.err
}

func (r *outcomeReader) readRevokedGrants(ctx context.Context) (map[string]time.Time, error) {
	var mu sync.Mutex
	revoked := make(map[string]time.Time)
	for page, err := range r.pages(ctx, r.job) {
		if err != nil {
			return nil, err
		}
		err = each(page.Accounts, func(a model.AccountView) error {
			ids := r.wholeGrantIDs(&a.Account)
			if len(ids) == 0 {
				return nil
			}
			status, err := r.ownOutcome(ctx, a)
			mu.Lock()
			defer mu.Unlock()
			for _, id := range ids {
				if status.Outcome == model.GrantRevoked && !status.wasInvalid && status.At.After(revoked[id]) {
					revoked[id] = status.At
				}
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return revoked, nil
}

// wholeGrantIDs returns the ids of all that a revocation of a disconnected account's grant is known to reach.
func (o *Offboarding) wholeGrantIDs(a *model.Account) []string {
	in, ok := o.Owned.Integrations.Integration(a.Integration)
	revokesGrant := ok && revocationrules.Of(&in.Entry).RevokesWholeGrant()
	switch {
	case !revokesGrant || a.State != model.StateDisconnected || len(a.Grant.ID) == 0:
		return nil
	case in.Entry.RevocationClients != "" && len(a.Grant.SecondID) > 0:
		return []string{string(a.Grant.ID), string(a.Grant.SecondID)}
	}
	return []string{string(a.Grant.ID)}
}

func addCounts(sum, more map[string]int) {
	for name, n := range more {
		sum[name] += n
	}
}
