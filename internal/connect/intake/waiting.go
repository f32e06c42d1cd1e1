package intake

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/revocationrules"
)

// Grants wait in links and in installs. This file has what must not overlook either.

// Waiting describes a grant that no account has, and that one may still get.
type Waiting struct {
	// ID is unique among the grants of all places.
	ID, Integration string
	// GrantID is empty if the provider has not named the grant's person.
	GrantID []byte
	// IsIdentifiable is set if the request for the person has just failed, for a reason that may pass.
	IsIdentifiable bool
	// Target and User say for whom a link holds the grant.
	Target model.Ref
	User   string
	// OpenVariables returns the grant's variables, which are sealed with it.
	OpenVariables func(context.Context) (map[string]string, error)
}

// Groups returns the groups under which a place must index the grant. They depend on neither ID nor IsIdentifiable.
func (w *Waiting) Groups() []string {
	identity := groupOfGrant(w.GrantID)
	if len(w.GrantID) == 0 {
		identity = groupOfUnidentified(w.Integration)
	}
	return []string{identity, groupOfIntegration(w.Integration), groupOfTarget(w.Target.Tenant, w.Integration)}
}

func groupOfGrant(id []byte) string { return "waiting grant " + string(id) }

func groupOfUnidentified(integration string) string { return "waiting unidentified " + integration }

func groupOfIntegration(integration string) string { return "waiting at " + integration }

func groupOfTarget(tenant, integration string) string {
	return "waiting for " + tenant + "/" + integration
}

// Place is where grants wait.
type Place interface {
	// HasWaiting reports whether a grant in one of some groups matches. It reads this node's copy of the store.
	HasWaiting(groups []string, matches func(*Waiting) bool) (bool, error)
	// EachDropped calls fn for the place's part of [Service.Dropped]. It may include grants that the query does not select.
	EachDropped(ctx context.Context, q model.RevocationQuery, fn func(Grant)) error
}

// Include adds a place, before the first call of any other method. A place must come before those to which it
// passes its grants on.
func (s *Service) Include(p Place) { s.places = append(s.places, p) }

func (s *Service) anyWaiting(groups []string, matches func(*Waiting) bool) (bool, error) {
	for _, place := range s.places {
		if found, err := place.HasWaiting(groups, matches); found || err != nil {
			return found, err
		}
	}
	return false, nil
}

// IsAwaited reports whether a waiting grant matches a query.
func (s *Service) IsAwaited(ctx context.Context, q model.WaitingGrantQuery) (bool, error) {
	groups := []string{groupOfIntegration(q.AllOf), groupOfUnidentified(q.UnidentifiedOf)}
	for _, id := range q.IDs {
		groups = append(groups, groupOfGrant(id))
	}
	return s.anyWaiting(groups, func(w *Waiting) bool {
		if len(w.GrantID) > 0 && slices.ContainsFunc(q.IDs, func(id []byte) bool { return bytes.Equal(id, w.GrantID) }) {
			return true
		}
		isUnidentified := len(w.GrantID) == 0 && (w.IsIdentifiable || !q.OnlyIdentifiable)
		isSelected := w.Integration == q.AllOf || w.Integration == q.UnidentifiedOf && isUnidentified
		return isSelected && s.mayBeAtServer(ctx, w, q.Variables)
	})
}

// mayBeAtServer is false only if a waiting grant is known to be of another server than some variables name.
func (s *Service) mayBeAtServer(ctx context.Context, w *Waiting, variables map[string]string) bool {
	entry := &s.integration(w.Integration).Entry
	server := hosts.GrantServer(entry, variables)
	if len(variables) == 0 || server == "" {
		return true
	}
	own, err := w.OpenVariables(ctx)
	return err != nil || hosts.MayBeSameServer(server, hosts.GrantServer(entry, own))
}

// mayBeSame reports whether revoking a grant could invalidate a waiting one. If the provider does not name its users,
// that is assumed of two grants for one account or one user.
func (g *Grant) mayBeSame(w *Waiting) bool {
	switch {
	case w.ID == g.WaitsIn:
		return false
	case len(g.GrantID) > 0 && len(w.GrantID) > 0:
		return bytes.Equal(g.GrantID, w.GrantID)
	}
	isOfTenant := g.Ref.Tenant == w.Target.Tenant && g.Integration == w.Integration
	return isOfTenant && (g.Ref == w.Target || g.User != "" && g.User == w.User)
}

// Revoke hands a grant that nobody gets over to be revoked, which spares a grant that an account holds. It abandons
// the grant if a waiting grant may be the same: a person who has consented twice and confirms the second
// consent must not lose it.
func (s *Service) Revoke(ctx context.Context, g Grant) error {
	if isHandedOver, err := s.revokeUnlessAwaited(ctx, g, g.mayBeSame); isHandedOver || err != nil {
		return err
	}
	return s.Abandon(ctx, g, model.ReasonGrantShared)
}

// revokeRefused hands the grant of a request over, unless a waiting grant may be the same. An install can wait for days,
// so it does not delay a revocation that cannot reach its tokens.
func (a *admission) revokeRefused(ctx context.Context, g Grant) (isHandedOver bool, err error) {
	revokesOnlyOwn := revocationrules.Of(&a.integration.Entry).RevokesSingleTokens() && !model.RefreshTokenOf(g.Credential).IsZero()
	return a.revokeUnlessAwaited(ctx, g, func(w *Waiting) bool {
		isInstall := w.Target == model.Ref{}
		isOutOfReach := isInstall && revokesOnlyOwn
		return g.mayBeSame(w) && !isOutOfReach
	})
}

func (s *Service) revokeUnlessAwaited(ctx context.Context, g Grant, mayBeHarmed func(*Waiting) bool) (isHandedOver bool, err error) {
	mayBeSame := []string{groupOfGrant(g.GrantID), groupOfTarget(g.Ref.Tenant, g.Integration)}
	if isAwaited, err := s.anyWaiting(mayBeSame, mayBeHarmed); isAwaited || err != nil {
		return false, err
	}
	err = s.handOver(ctx, g)
	return err == nil, err
}

// discard disposes of a refused grant, and reports whether that is done. An account for whose sake the grant was
// refused counts it, and revokes it only if that is safe.
func (a *admission) discard(ctx context.Context, refusal error) (isDone bool, err error) {
	g := a.grant
	g.Refused = model.RefusedConsentOf(refusal)
	// Without the grant's id, the revocation could not spare the accounts of the same person (I9).
	mayBeShared := len(g.GrantID) == 0 && g.Identity.Person().Incomplete && !revocationrules.Of(&a.integration.Entry).RevokesSingleTokens()
	if mayBeShared && g.Refused == "" && !isRevoked(refusal) {
		g.Refused = model.RefusedUnidentified
	}
	switch {
	case g.isInstall(): // Its revocation could uninstall the app, so package install decides.
		return false, nil
	case errors.Is(refusal, ErrOnlyIdentity): // It opens nothing, and its revocation could reach accounts whose person is unknown.
		err = a.Abandon(ctx, g, ReasonUnidentified)
		isDone = err == nil
	case errors.Is(refusal, ErrBeingRevoked): // Its own revocation would refuse the person's next consent, and so on for ever.
		err = a.Abandon(ctx, g, ReasonRevocationPending)
		isDone = err == nil
	case a.duplicate != nil:
		g.Ref, g.Refused = a.duplicate.Ref, model.RefusedDuplicate
		fallthrough
	case g.Refused != "":
		err = a.handOver(ctx, g)
		isDone = err == nil
	default:
		if a.request.Reconnects && g.User == "" { // The account may hold the same grant, even if it belongs to a user by now.
			g.User, err = a.userOf(ctx, g.Ref)
		}
		if err == nil {
			isDone, err = a.revokeRefused(ctx, g)
		}
	}
	if err != nil && !errors.Is(err, context.Canceled) {
		a.cfg.Logger.Warn("a grant that no account gets could not be discarded", "account", g.Ref.String(), "err", err)
	}
	return isDone, err
}

func (a *admission) userOf(ctx context.Context, ref model.Ref) (string, error) {
	account, err := a.read(ctx, ref)
	if account == nil {
		return "", err
	}
	return account.User, err
}
