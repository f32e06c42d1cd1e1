package actors

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/revocationrules"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// A refresh token that rotates works for one account only. If two accounts present it, the
// provider treats that as theft and revokes the grant for both. So an import asks all shards
// whether the same token was imported for another account, or is among its [model.RecentTokens].

// lineCheckTimeout lets the line of a bulk import wait through an election for the leaders of all shards.
const lineCheckTimeout = 8 * time.Second

var errUnchecked = &model.Unavailable{
	Err: model.ErrNoQuorum, RetryAfter: time.Second,
	Reason: "a part of the cluster does not answer, so grantd cannot check that no other account has this refresh token; import it again",
}

// reserve checks the name of the account, and makes sure
// that no other account was given the refresh token of an import. id
// names the token; it is nil if that does not matter or is not known. Call end when the
// import is over.
func (s *System) reserve(ctx context.Context, what *model.Import, isLine bool) (id []byte, end func(), err error) {
	end = func() {}
	if err := what.Ref.Validate(); err != nil {
		return nil, end, &model.Unavailable{Err: model.ErrInvalid, Reason: err.Error()}
	}
	in, token := s.integration(what.Integration), model.RefreshTokenOf(what.Credential)
	singleUse := in.Entry.Rotates() && !token.IsZero()
	if s.tokenID == nil {
		return nil, end, nil
	}
	if !s.of(what.Ref).leads() { // It could lead by the time that the actor gets the import.
		return nil, end, model.ErrNotLeader
	}
	recentID := model.RecentTokenID(in.Provider, token)
	_, hasIntegration := s.integrations.Integration(what.Integration)
	isCheckable := singleUse && !what.Reauthorise && hasIntegration && recentID != nil
	// A source still has the tokens of a refused line, but the caller of a single import may have no other copy.
	needsProof := isLine && isCheckable
	timeout := capLimit
	if needsProof {
		timeout = lineCheckTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if !singleUse || what.Reauthorise {
		return s.sharedTokenID(ctx, what, in), end, nil
	}
	id = s.tokenID(ctx, what.Integration, token)
	if id == nil && needsProof {
		return nil, end, errUnchecked
	}
	if id == nil {
		return nil, end, nil
	}
	for try := range 2 {
		if try > 0 { // two at once may have heard of each other: one of them comes first now
			retry.Sleep(ctx, 50*time.Millisecond+rand.N(200*time.Millisecond))
		}
		if !s.importing.begin(id, what.Ref) {
			continue
		}
		isTaken, isKnown := s.hasOtherHolder(ctx, model.GrantQuery{ID: id, OrID: recentID, But: what.Ref})
		if !isTaken && (isKnown || !needsProof) {
			return id, func() { s.importing.end(id) }, nil
		}
		s.importing.end(id)
		if !isKnown {
			return nil, end, errUnchecked
		}
	}
	return nil, end, &model.FieldError{
		Field: "credentials.refresh_token", Text: "belongs to another account, which is connected: the provider would end the grant for both. That account may have the only token that still works, so keep it, or have the person authorise this account. To move the grant, hand that account back to a file, disconnect it with revoke=never, and import the tokens from that file. If the provider does not rotate refresh tokens, set refresh_rotation of the integration to static",
	}
}

// IsRefreshTokenTaken reports whether another active account is known to have the refresh token of a consent. A token
// that may rotate is known only if it was imported.
func (s *System) IsRefreshTokenTaken(ctx context.Context, what *model.Import) bool {
	token := model.RefreshTokenOf(what.Credential)
	if s.tokenID == nil || token.IsZero() {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, capLimit)
	defer cancel()
	id := s.tokenID(ctx, what.Integration, token)
	if id == nil {
		return false
	}
	isTaken, _ := s.hasOtherHolder(ctx, model.GrantQuery{ID: id, But: what.Ref})
	return isTaken
}

// hasOtherHolder asks all shards. isKnown is false if one does not answer.
func (s *System) hasOtherHolder(ctx context.Context, q model.GrantQuery) (isTaken, isKnown bool) {
	q.AtMost = 1
	n, err := s.holders(ctx, q)
	if err != nil {
		s.log.Warn("could not check whether another account has the imported refresh token", "account", q.But.String(), "err", err)
	}
	return n > 0, err == nil
}

// sharedTokenID returns the id of a token that several accounts may have, if only that id can show it before a
// revocation: the provider has not named the person, or may return the token of an account whose person is unknown.
func (s *System) sharedTokenID(ctx context.Context, what *model.Import, in *integration.Integration) []byte {
	token := model.RootTokenOf(what.Credential)
	isOnlyEvidence := len(what.GrantID) == 0 && revocationrules.Of(&in.Entry).RevokesSingleTokens()
	switch {
	case token.IsZero(), !isOnlyEvidence && !in.ConsentEndsEarlierTokens():
		return nil
	case !isOnlyEvidence && in.Entry.Rotates(): // Accounts can share only the access token for long.
		token = model.AccessTokenOf(what.Credential)
	}
	return s.tokenID(ctx, what.Integration, token)
}

// importing are the refresh tokens that this node is storing for accounts. They count when
// another node asks for the holders of a token. So of two imports at the same time, at
// least one learns of the other.
type importing struct {
	mu sync.Mutex
	of map[string][]model.Ref // by the token's id; its account is there once for each request
}

// begin notes an import, unless the same token is being imported for another account.
func (p *importing) begin(id []byte, ref model.Ref) (ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	refs := p.of[string(id)]
	if ok = len(refs) == 0 || refs[0] == ref; ok {
		p.of[string(id)] = append(refs, ref)
	}
	return ok
}

func (p *importing) end(id []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.of[string(id)] = p.of[string(id)][1:]; len(p.of[string(id)]) == 0 {
		delete(p.of, string(id))
	}
}

// by returns the account for which a token is being imported; ok is false if there is none.
func (p *importing) by(id []byte) (ref model.Ref, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if refs := p.of[string(id)]; len(refs) > 0 {
		return refs[0], true
	}
	return ref, false
}
