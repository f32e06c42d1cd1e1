package intake

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/revocationrules"
	"github.com/grantd/grantd/internal/util/time/retry"
)

const (
	// revocationWait is how long a person waits for a revocation, which usually takes much less.
	revocationWait = 10 * time.Second
	revocationPoll = 250 * time.Millisecond
	// conflictTimeout keeps a shard without a leader, which revokes nothing, from delaying consents.
	conflictTimeout = time.Second
)

// ErrBeingRevoked refuses a new grant that a pending revocation would invalidate.
var ErrBeingRevoked = errors.New("an earlier grant of the same person is still being revoked")

var errRevocationPending = &model.Unavailable{
	Err: model.ErrProviderUnavailable, Reason: ReasonRevocationPending, RetryAfter: revocationWait,
}

// AwaitRevocations waits briefly for the revocations that could invalidate a new grant for an account. Call it before the
// provider is asked for the grant. It fails only if the person has to come back later.
func (s *Service) AwaitRevocations(ctx context.Context, ref model.Ref, integration string) error {
	deadline := time.Now().Add(revocationWait)
	for {
		conflict := s.conflict(ctx, model.ConsentQuery{Ref: ref, Integration: integration})
		if conflict != model.NoConflict && time.Now().Before(deadline) && retry.Sleep(ctx, revocationPoll) {
			continue
		}
		if conflict == model.ConflictPending {
			return errRevocationPending
		}
		return nil
	}
}

// IsBeingRevoked reports whether a revocation may invalidate a grant that has just arrived. Only now is its
// person known, who may have had another account.
func (s *Service) IsBeingRevoked(ctx context.Context, g *Grant) bool {
	if revocationrules.Of(&s.integration(g.Integration).Entry).RevokesSingleTokens() {
		return false
	}
	if len(g.GrantID) == 0 {
		return g.hasFailedLookup() && s.wasRevokedUnidentified(ctx, g)
	}
	s.disconnectLeakedOfPerson(ctx, g)
	q := model.ConsentQuery{Ref: g.Ref, Integration: g.Integration, GrantIDs: [][]byte{g.GrantID, g.SecondGrantID}}
	q.GrantAge = time.Since(g.SentAt)
	return s.conflict(ctx, q) == model.ConflictPending
}

// wasRevokedUnidentified reports whether a revocation seems to be why the provider has not named a new grant's person.
// Neither sign is enough alone: most revocations are other people's, and some providers refuse tokens that lack a scope.
func (s *Service) wasRevokedUnidentified(ctx context.Context, g *Grant) bool {
	q := model.ConsentQuery{Ref: g.Ref, Integration: g.Integration, GrantAge: time.Since(g.SentAt), IsUnidentified: true}
	if s.cfg.TestGrant == nil || s.conflict(ctx, q) != model.ConflictPending {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	_, isRefused := s.cfg.TestGrant(ctx, g, nil)
	return isRefused
}

// conflict goes by the shards that answer.
func (s *Service) conflict(ctx context.Context, q model.ConsentQuery) model.RevocationConflict {
	if s.cfg.RevocationConflict == nil {
		return model.NoConflict
	}
	ctx, cancel := context.WithTimeout(ctx, conflictTimeout)
	defer cancel()
	conflict, err := s.cfg.RevocationConflict(ctx, q)
	if err != nil {
		s.cfg.Logger.Debug("a consent could not ask all shards for pending revocations", "account", q.Ref.String(), "err", err)
	}
	return conflict
}
