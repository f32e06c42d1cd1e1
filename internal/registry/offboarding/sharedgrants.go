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
//
// That request reaches nothing if the person has removed the app since the last account's token worked, and most providers
// answer it with a success all the same (RFC 7009 section 2.2). So it counts only for consents from before that time.

// revokedGrants has the grants that were revoked as a whole through an account of a job.
type revokedGrants struct {
	// turn is a lock that is held across requests to other nodes. A mutex would stop the clock of a simulation.
	turn chan struct{}
	byID map[string][]wholeRevocation
	err  error
}

// wholeRevocation is one account's revocation of a whole grant.
type wholeRevocation struct {
	at       time.Time
	workedAt time.Time // when that account's token was last known to be valid
}

// covers reports whether it has invalidated the tokens of another account of the grant.
func (w wholeRevocation) covers(a *model.AccountView) bool {
	return !w.at.Before(a.UpdatedAt) && !w.workedAt.Before(connectedAt(a))
}

// connectedAt returns when an account last got a credential from a consent or an import.
func connectedAt(a *model.AccountView) time.Time {
	if log := a.ConnectionLog(); log != nil {
		for _, entry := range log.Entries {
			if entry.Kind != model.ConnectionDisconnected {
				return entry.At
			}
		}
	}
	return a.CreatedAt
}

// revokedThroughOthers returns when an account's grant was revoked after its disconnect; zero: it was not. It reads the
// job's accounts when it first needs them.
func (r *outcomeReader) revokedThroughOthers(ctx context.Context, a *model.AccountView) (time.Time, error) {
	ids := r.wholeGrantIDs(&a.Account)
	if len(ids) == 0 {
		return time.Time{}, nil
	}
	revoked := &r.revoked
	revoked.turn <- struct{}{}
	defer func() { <-revoked.turn }()
	if revoked.byID == nil && revoked.err == nil {
		revoked.byID, revoked.err = r.readRevokedGrants(ctx)
	}
	for _, id := range ids {
		for _, w := range revoked.byID[id] {
			if w.covers(a) {
				return w.at, nil
			}
		}
	}
	return time.Time{}, revoked.err
}

func (r *outcomeReader) readRevokedGrants(ctx context.Context) (map[string][]wholeRevocation, error) {
	var mu sync.Mutex
	revoked := make(map[string][]wholeRevocation)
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
			if err != nil || status.Outcome != model.GrantRevoked || status.wasInvalid {
				return err
			}
			w := wholeRevocation{at: status.At, workedAt: a.Credential.LastRefreshAt} // An import or a late confirmation can bring an invalid token.
			if r.refusesInvalidTokens(&a.Account) {
				w.workedAt = w.at
			}
			mu.Lock()
			defer mu.Unlock()
			for _, id := range ids {
				revoked[id] = append(revoked[id], w)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return revoked, nil
}

func (o *Offboarding) refusesInvalidTokens(a *model.Account) bool {
	in, ok := o.Owned.Integrations.Integration(a.Integration)
	return ok && revocationrules.Of(&in.Entry).RevokesLiveTokens()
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
