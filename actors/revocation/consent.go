package revocation

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Where a revocation can reach all of a person's tokens, a consent must come after it. Otherwise either the new grant
// is revoked too, or the old one has to stay valid. Links ask all shards before they go on.

const (
	// tryTime is how long a revocation that is due counts as in flight. One that is due for longer waits for a permit.
	tryTime = holdersTimeout + maxAskTime
	// storeTime is how long a consent may need from its question until its account is stored.
	storeTime = 5 * time.Second
	// discardWait replaces [model.ReconnectWait] for an abandoned request about a discarded grant. A link that is not
	// confirmed leaves such a grant, which must not keep its person from trying again.
	discardWait = time.Minute
)

// Conflict returns the strictest conflict of the shard's pending revocations with a consent. Of other tenants' revocations,
// only those of the consent's own grant count, so that a tenant can neither delay nor observe another one (I7). For an
// install, which has no tenant, all count. So they do for an unidentified grant, which is only refused if it is invalid.
func (r *Revoker) Conflict(q model.ConsentQuery) (strictest model.RevocationConflict, err error) {
	scope := model.RevocationQuery{Tenant: q.Ref.Tenant}
	if q.IsUnidentified {
		scope = model.RevocationQuery{Integration: q.Integration}
	}
	pending, err := r.index.pendingOf(scope)
	provider := r.integration(q.Integration).Provider
	now := time.Now()
	for _, e := range append(pending, r.index.pendingFor(q.GrantIDs)...) {
		in := r.integration(e.Integration)
		isRelated := e.Integration == q.Integration || e.due.Ref == q.Ref && in.Provider == provider || e.hasGrantOf(&q)
		if isRelated && canRevoke(in) {
			strictest = max(strictest, e.conflictWith(&q, mayRevokeOthers(in), now))
		}
	}
	for _, f := range r.index.finishedFor(&q, now) {
		if mayRevokeOthers(r.integration(f.Integration)) {
			return model.ConflictPending, err
		}
	}
	return strictest, err
}

// conflictWith is a pure function. reachesPerson says that the revocation may reach further than its own tokens.
func (e *entry) conflictWith(q *model.ConsentQuery, reachesPerson bool, now time.Time) model.RevocationConflict {
	isOwn := e.due.Ref == q.Ref
	isRecent := now.Before(e.At.Add(model.ReconnectWait))
	isDue := !now.Before(e.NextTryAt) && now.Before(e.NextTryAt.Add(tryTime))
	isDueSoon := now.Before(e.NextTryAt) && e.NextTryAt.Before(now.Add(storeTime))
	// Another account's revocation spares the new grant, unless it is forced or may have been sent.
	reachesNewGrant := e.hasGrantOf(q) && (e.isForced || isDue)
	excludesConsent := isOwn && e.Origin != model.OriginDiscarded || reachesNewGrant // A discarded grant may be a stranger's.
	switch {
	case reachesPerson && e.hasGrantOf(q) && e.mayStillTakeEffect(now):
		return model.ConflictPending
	case e.waitsForHolders(): // Nothing has been sent, and the new account will count as a holder.
		return model.NoConflict
	case reachesPerson && excludesConsent && isRecent:
		return model.ConflictPending
	case reachesPerson && (isDue || isOwn && isDueSoon):
		return model.ConflictInFlight
	case isOwn && isDue: // The provider may answer the consent with the very token that is being revoked.
		return model.ConflictInFlight
	}
	return model.NoConflict
}

// hasGrantOf is also true if the consent's person is unknown, and may be that of the revocation.
func (e *entry) hasGrantOf(q *model.ConsentQuery) bool {
	if q.IsUnidentified {
		return e.Integration == q.Integration && len(e.grantIDs) > 0
	}
	return slices.ContainsFunc(e.grantIDs, func(id []byte) bool {
		return slices.ContainsFunc(q.GrantIDs, func(other []byte) bool { return bytes.Equal(id, other) })
	})
}

// mayStillTakeEffect reports whether the provider may still be working on a request that grantd has abandoned.
func (e *entry) mayStillTakeEffect(now time.Time) bool {
	wait := model.ReconnectWait
	if e.Origin == model.OriginDiscarded {
		wait = discardWait
	}
	return e.hasUnknownOutcome && now.Before(e.At.Add(wait))
}

// isOutcomeUnknown reports whether a request may have reached the provider, whose own answer has not come back.
func isOutcomeUnknown(a model.RevocationAnswer) bool {
	switch a.Status {
	case 0:
		return a.Code == "timeout" || a.Code == "connection_lost"
	case statusRequestTimeout, statusBadGateway, statusGatewayTimeout:
		return true
	}
	return a.Status >= firstProxyStatus
}

// The statuses of proxies that may have passed a request on. Cloudflare and others use those from 520.
const statusRequestTimeout, statusBadGateway, statusGatewayTimeout, firstProxyStatus = 408, 502, 504, 520

func (e *entry) waitsForHolders() bool { return !e.isForced && isWaitForHolders(e.Reason) }

func isWaitForHolders(reason string) bool {
	return reason == model.DelayOwnPerson || reason == model.DelayUnidentified || reason == model.DelayHoldersUnknown
}

// endWaitForHolders stores that a revocation will be sent, because consents ignore one that waits. Those that have just
// done so get the time to store their accounts, which the next try finds.
func (r *Revoker) endWaitForHolders(ctx context.Context, v model.Revocation) error {
	next := v
	next.Reason = ""
	next.At = time.Now().UTC().Add(storeTime)
	return r.reschedule(ctx, v, next)
}

// A person who consents after [model.ReconnectWait] is informed that the account is connected. So not even a forced
// revocation may reach that grant.

func (f *facts) endOfWait() time.Time { return f.Since.Add(model.ReconnectWait) }

// ownHasLaterConsent reports whether the revocation could reach such a grant of its own account.
func (f *facts) ownHasLaterConsent() bool {
	if f.own == nil || !f.own.HasConsentSince(f.endOfWait()) {
		return false
	}
	return mayShareGrant(f.own, &f.Account) && !hasOtherPerson(f.own, &f.Account) && !f.cannotReachOwn()
}

// findLaterConsents asks for such grants of other accounts. Without an answer, the forced revocation goes ahead.
func (r *Revoker) findLaterConsents(ctx context.Context, f *facts) {
	if !f.mayReachPerson() || time.Now().Before(f.endOfWait()) {
		return
	}
	q := model.GrantQuery{But: f.Account.Ref, ConsentedSince: f.endOfWait()}
	f.others.haveLaterConsent = f.others.ask(ctx, r.accounts(q, grantIDs(&f.Account)...))
}
