package actors

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Accounts that hold the same grant have to know of each other: before a grant is revoked, before a
// refresh token is presented again, and before an import.

// capLimit bounds the asking of all shards before an import, because its caller waits.
const capLimit = time.Second

// holders counts the active accounts of the whole cluster that hold a grant.
func (s *System) holders(ctx context.Context, q model.GrantQuery) (n int, err error) {
	if s.peers != nil {
		n, err = s.peers.Holders(ctx, q)
	} else {
		for i := 0; i < len(s.shards) && n < q.AtMost && err == nil; i++ {
			var more int
			more, err = s.HoldersInShard(ctx, i, q)
			n += more
		}
	}
	if err != nil {
		return 0, err
	}
	return n, nil
}

// HoldersInShard counts the active accounts of one shard that hold a grant. It returns
// model.ErrNotLeader if this node does not own the shard, so an account that was
// disconnected before the call never counts.
func (s *System) HoldersInShard(ctx context.Context, shard int, q model.GrantQuery) (int, error) {
	sh, err := s.ledShard(ctx, shard)
	if err != nil {
		return 0, err
	}
	if q.Candidates.Integration != "" {
		return sh.countCandidates(ctx, q)
	}
	if q.Resume {
		if err := sh.revoker.ResumeGrant(ctx, q.ID); err != nil {
			return 0, err
		}
	}
	q.Allow = s.holderFilter(ctx, q)
	n, err := sh.store.Holders(q)
	if ref, ok := s.importing.by(q.ID); ok && err == nil && n < q.AtMost && ref != q.But && s.shardOf(ref) == shard {
		n++
	}
	if err != nil || q.OrID == nil || n >= q.AtMost {
		return n, err
	}
	q.ID, q.AtMost = q.OrID, q.AtMost-n
	more, err := sh.store.Holders(q)
	return n + more, err
}

// holderFilter returns the function that limits a query to some holders, or nil if all of them count.
func (s *System) holderFilter(ctx context.Context, q model.GrantQuery) func(*model.Account) (bool, error) {
	switch {
	case !q.ConsentedSince.IsZero():
		since := q.ConsentedSince
		return func(a *model.Account) (bool, error) { return a.HasConsentSince(since), nil }
	case len(q.TokenHashes) > 0:
		query := q // Only this copy moves to the heap: an import asks all shards, and has no filter.
		return func(a *model.Account) (bool, error) { return s.hasOneOfTokens(ctx, a, query) }
	}
	return q.Allow
}

// hasOneOfTokens reports whether an account has a token that the query names. A token that never opens is of no use
// to the account, and does not count.
func (s *System) hasOneOfTokens(ctx context.Context, a *model.Account, q model.GrantQuery) (bool, error) {
	renewal, access, err := secrets{s}.OpenBoth(ctx, *a)
	if err != nil && !errors.Is(err, model.ErrSealed) {
		return false, err
	}
	isNamed := func(hash []byte) bool {
		return slices.ContainsFunc(q.TokenHashes, func(named []byte) bool { return bytes.Equal(named, hash) })
	}
	return slices.ContainsFunc(q.HashTokens(renewal, access), isNamed), nil
}

// warnOfCap returns a warning if as many accounts hold tokens of the person and the client,
// including this one, as the provider allows: it revokes the oldest token without notice.
// Empty: there is no warning, or the accounts could not be counted.
func (s *System) warnOfCap(ctx context.Context, what *model.Import) string {
	in := s.integration(what.Integration)
	if in.Entry.TokenCap == 0 || len(what.GrantID) == 0 || !s.of(what.Ref).leads() {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, capLimit)
	defer cancel()
	others, err := s.holders(ctx, model.GrantQuery{ID: what.GrantID, But: what.Ref, AtMost: in.Entry.TokenCap})
	tokens := others
	if err == nil && others > 0 { // The oldest token of an account alone is never its present one.
		q := model.GrantQuery{ID: what.GrantID, AtMost: in.Entry.TokenCap, WithReplaced: true}
		if !what.Reauthorise { // Only a consent adds a token to that of its account.
			q.But = what.Ref
		}
		tokens, err = s.holders(ctx, q)
	}
	if err != nil {
		s.log.Warn("a provider's cap on live tokens could not be looked at", "account", what.Ref.String(), "err", err)
		return ""
	}
	if warning := capWarning(others+1, in.Entry.TokenCap); warning != "" || others == 0 || tokens+1 < in.Entry.TokenCap {
		return warning
	}
	return fmt.Sprintf("together with those that reconnects have replaced, this user may have the %d tokens that the provider allows; it ends the oldest, which may be another account's", in.Entry.TokenCap)
}

// capWarning is the warning for this many accounts that hold tokens of one person. One
// account alone is safe, even if the provider allows no other.
func capWarning(accounts, limit int) string {
	switch {
	case accounts < limit, accounts == 1:
		return ""
	case accounts == limit:
		return fmt.Sprintf("%d accounts hold tokens of this user, as many as the provider allows; it ends the oldest for the next one", accounts)
	default:
		return fmt.Sprintf("more accounts hold tokens of this user than the %d that the provider allows; it ends the oldest", limit)
	}
}
