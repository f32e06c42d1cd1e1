package intake

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/providers/integration"
)

const (
	// admitTimeout bounds the work under a lock.
	admitTimeout = 50 * time.Second
	// notifyTimeout bounds the requests to the accounts that have lost their tokens.
	notifyTimeout = 5 * time.Second
)

// admission is one call of [Service.Admit].
type admission struct {
	*Service
	grant       Grant
	request     Request
	integration *integration.Integration

	order     order
	situation Situation
	// The accounts of the situation are nil if they do not exist.
	target, duplicate, previous *model.AccountView
	// matches are all accounts whose tokens the consent may have invalidated.
	matches []Match
	// uninstalledAt is the time in the notice of [Situation.IsUninstalled].
	uninstalledAt time.Time
	// holder is the account that has got the tokens.
	holder *model.AccountView
}

// Admit decides what happens to a grant, and does it. If the request neither waits nor connects an account, the error
// says why; see [IsRefusal]. Admit tries again while a shard has no leader, because the provider has no second copy
// of the grant. The call can be repeated.
func (s *Service) Admit(ctx context.Context, g Grant, r Request) (result Result, err error) {
	ctx, cancel := context.WithTimeout(ctx, admitTimeout)
	defer cancel()
	a := &admission{Service: s, grant: g, request: r, integration: s.integration(g.Integration)}
	if r.Refusal == nil || errors.Is(r.Refusal, ErrBeingRevoked) { // The grant of an ended request must be revoked.
		if err := records.Persist(ctx, a.checkOpen); isEnded(err) {
			a.request.Refusal = err
		}
	}
	unlock, err := a.lock(ctx)
	if err != nil {
		return result, err
	}
	defer func() {
		if mayStillBeStored := model.IsTemporary(err) || err != nil && ctx.Err() != nil; !mayStillBeStored {
			unlock()
		}
	}()
	if err := a.gather(ctx); err != nil {
		return result, err
	}
	for { // Each refusal removes a possibility from the situation, so this terminates.
		d := Decide(a.situation)
		result, err = a.carryOut(ctx, d)
		if errors.Is(err, errDecideAgain) {
			continue
		}
		result.HasInvalidated = a.notify(ctx, err)
		return result, cmp.Or(err, a.named(d.Refusal))
	}
}

// PlanClaim says what a link has to do to claim the grant of an install. It changes nothing. It returns
// [ErrConnectedElsewhere] if a consent would only invalidate the tokens of an account that may not lose its grant.
func (s *Service) PlanClaim(ctx context.Context, g Grant, r Request) (ClaimPlan, error) {
	ctx, cancel := context.WithTimeout(ctx, admitTimeout)
	defer cancel()
	a := &admission{Service: s, grant: g, request: r, integration: s.integration(g.Integration)}
	isOutdated, err := a.isOutdated(ctx)
	if hasTokens := !model.RootTokenOf(g.Credential).IsZero() || g.Kind() != model.KindOAuth2; err != nil || hasTokens && !isOutdated {
		return ClaimPlan{}, err
	}
	a.order.isOutdated = true
	if err := a.gather(ctx); err != nil {
		return ClaimPlan{}, err
	}
	switch {
	case a.situation.previousIsRecipient():
		return ClaimPlan{Account: a.previous.Ref}, nil
	case a.situation.isForbiddenTransfer():
		return ClaimPlan{}, ErrConnectedElsewhere
	}
	return ClaimPlan{NeedsConsent: true}, nil
}

// errDecideAgain means that a step was refused, and that the situation now says so.
var errDecideAgain = errors.New("the situation has changed")

func (a *admission) checkOpen() error {
	if a.request.CheckOpen == nil {
		return nil
	}
	return a.request.CheckOpen()
}

// named adds the existing account to the refusal of a duplicate.
func (a *admission) named(refusal error) error {
	if a.duplicate != nil && errors.Is(refusal, ErrDuplicate) {
		return &DuplicateError{Account: a.duplicate.Ref}
	}
	return refusal
}

func (a *admission) carryOut(ctx context.Context, d Decision) (result Result, err error) {
	connects := d.Refusal == nil && !d.Waits
	if d.Transfers {
		err = a.transfer(ctx)
	}
	if err == nil && connects {
		err = a.take(ctx)
	}
	if err != nil {
		return result, err
	}
	switch d.Action {
	case StoreInTarget:
		err = a.storeInTarget(ctx)
	case StoreInDuplicate:
		err = a.storeInDuplicate(ctx)
	case Repair:
		err = a.repair(ctx)
	case Identify:
		if isKept := a.identify(ctx, a.grant); !isKept {
			result.DiscardErr = a.Abandon(ctx, a.grant, ReasonUnidentified)
			result.IsUnsettled = result.DiscardErr != nil
		}
	case Discard:
		var isDone bool
		isDone, result.DiscardErr = a.discard(ctx, d.Refusal)
		result.IsUnsettled = !isDone
	case Leave:
		err = a.abandonSuperseded(ctx, d)
	}
	switch {
	case err != nil:
	case connects && a.holder != nil:
		result.Account = *a.holder
	case connects:
		result.Account, err = a.keepPrevious(ctx)
	default:
		result.Loan = a.loan()
	}
	return result, err
}

// loan returns the account that has the tokens of a grant, or newer ones.
func (a *admission) loan() *Loan {
	switch p := a.situation.Previous; {
	case a.holder != nil:
		return &Loan{Tenant: a.holder.Tenant, Account: a.holder.ID, Generation: a.holder.Credential.Generation}
	case a.grant.isInstall() && p != nil && (p.HasNewerTokens || a.situation.IsOutdated):
		return &Loan{Tenant: a.previous.Tenant, Account: a.previous.ID}
	}
	return nil
}

// transfer disconnects the account that has the tokens, because two accounts must not share a refresh token (I3).
func (a *admission) transfer(ctx context.Context) error {
	loan := a.grant.Loan
	err := records.Persist(ctx, func() error {
		_, err := a.cfg.Accounts.DisconnectForTransfer(ctx, loan.Ref(), loan.Generation)
		return err
	})
	switch {
	case errors.Is(err, model.ErrExists), errors.Is(err, model.ErrNotFound):
		a.situation.IsOutdated = true
		return errDecideAgain
	case err == nil:
		a.situation.IsLent, a.situation.Previous = false, nil
	}
	return err
}

func (a *admission) take(ctx context.Context) error {
	if a.request.Take == nil {
		return nil
	}
	err := a.request.Take(ctx)
	if isEnded(err) {
		return a.end(err)
	}
	a.situation.IsCopy = a.situation.IsCopy && err != nil
	return err
}

// end notes that the request has lost its authority.
func (a *admission) end(why error) error {
	a.situation.Refusal, a.duplicate = why, nil
	if p := a.situation.Previous; p != nil && isRevoked(why) {
		p.MayBeRepaired = false
	}
	return errDecideAgain
}

func (a *admission) storeInTarget(ctx context.Context) error {
	err := a.store(ctx, a.grant.Import)
	if isAccountsRefusal(err) {
		a.situation.TargetRefusal = err
		return errDecideAgain
	}
	return err
}

func (a *admission) storeInDuplicate(ctx context.Context) error {
	into := a.importFor(a.duplicate)
	if into.Profile != nil && len(into.Profile.Organisations) == 0 {
		kept, err := a.ExternalOf(ctx, &a.duplicate.Account)
		if err != nil {
			return err
		}
		kept.Profile.Holder = into.Profile.Holder
		into.Profile = &kept.Profile
	}
	err := a.store(ctx, into)
	if !isAccountsRefusal(err) {
		return err
	}
	// For example, the profiles name no holder, but the account can tell people apart.
	if p := a.situation.Previous; p != nil && p.Role == Duplicate {
		p.Role, p.MayBeRepaired = Unrelated, false
	}
	a.situation.HasDuplicate, a.duplicate = false, nil
	return errDecideAgain
}

// store imports the grant for its request, unless that has lost its authority.
func (a *admission) store(ctx context.Context, in model.Import) error {
	var stored model.AccountView
	mayBeStored := false
	err := records.Persist(ctx, func() (err error) {
		if err := a.checkOpen(); err != nil {
			return err
		}
		stored, _, err = a.cfg.Accounts.Import(ctx, in)
		mayBeStored = mayBeStored || err == nil || errors.Is(err, model.ErrUnknownOutcome)
		return err
	})
	if ended := a.checkOpen(); mayBeStored && isRevoked(ended) {
		return a.undo(ctx, in.Ref, ended)
	}
	if isEnded(err) {
		return a.end(err)
	}
	if err == nil {
		a.holder = &stored
	}
	return err
}

// undo disconnects an account that was stored while a mass revocation began. The revocation would spare its grant as
// one that was given afterwards.
func (a *admission) undo(ctx context.Context, ref model.Ref, ended error) error {
	err := records.Persist(ctx, func() error {
		_, err := a.cfg.Accounts.Disconnect(ctx, ref, model.RevokeAuto)
		return err
	})
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		a.cfg.Logger.Error("an account was connected while it was revoked; disconnect the account", "account", ref.String(), "err", err)
		return err
	}
	return ended
}

func (a *admission) repair(ctx context.Context) error {
	var repaired model.AccountView
	err := records.Persist(ctx, func() (err error) {
		repaired, _, err = a.cfg.Accounts.Import(ctx, a.importFor(a.previous))
		return err
	})
	if isAccountsRefusal(err) {
		a.situation.Previous.MayBeRepaired = false
		return errDecideAgain
	}
	if err == nil {
		a.holder = &repaired
	}
	return err
}

// importFor returns the import that gives the tokens to an existing account.
func (a *admission) importFor(account *model.AccountView) model.Import {
	g := &a.grant
	in := g.Import
	switch {
	case account.Tenant == g.Ref.Tenant:
	case g.Answer != nil:
		in = g.Answer.Import(model.Import{Ref: account.Ref, Integration: g.Integration, Variables: g.Variables}, g.ReceivedAt)
		in.Scopes, in.Facts = g.Scopes, g.Facts
	default: // These hashes are salted with the tenant. The account asks for its person again.
		in.Subject, in.Aliases, in.Identity = nil, nil, nil
	}
	in = Redirect(in, account.Ref)
	in.Integration = account.Integration
	in.User, in.UnlessDisconnected = account.User, true
	switch role := a.roleOf(account); {
	case role == Unrelated: // The account's scopes stay, so that one which the consent lacks shows as missing.
		in.RequestedScopes = nil
	case role == Duplicate && in.Kind() == model.KindOAuth2:
		elsewhere := consentrules.ScopesElsewhere(&a.integration.Entry, nil)
		kept := slices.DeleteFunc(slices.Clone(account.Scopes.Requested), func(scope string) bool { return slices.Contains(elsewhere, scope) })
		in.RequestedScopes = Union(kept, in.RequestedScopes)
	}
	return in
}

// Redirect returns an import that gives its credential to another account, which keeps its name, labels and holder.
func Redirect(in model.Import, to model.Ref) model.Import {
	in.Ref = to
	in.DisplayName, in.Labels = "", nil
	in.AllowOtherIdentity, in.MoveFrom = false, ""
	return in
}

// Union returns the scopes of two lists, each once.
func Union(first, second []string) []string {
	all := append([]string{}, first...)
	for _, scope := range second {
		if !slices.Contains(all, scope) {
			all = append(all, scope)
		}
	}
	return all
}

// keepPrevious connects the previous account without giving it tokens. As a target, it takes the request's name and labels.
func (a *admission) keepPrevious(ctx context.Context) (kept model.AccountView, err error) {
	var edit model.Edit
	if a.grant.DisplayName != "" {
		edit.DisplayName = &a.grant.DisplayName
	}
	if len(a.grant.Labels) > 0 {
		edit.Labels = a.grant.Labels
	}
	if a.situation.Previous.Role != Target || edit.DisplayName == nil && edit.Labels == nil {
		return *a.previous, nil
	}
	err = records.Persist(ctx, func() (err error) {
		kept, err = a.cfg.Accounts.Edit(ctx, a.previous.Ref, edit)
		return err
	})
	return kept, err
}
