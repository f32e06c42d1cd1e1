package actors

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Credentials are imported: a new account is created, or an account gets new credentials. The other
// files whose names begin with import have the questions that come up on the way.

// Import makes an account from credentials obtained elsewhere, or brings new ones to one that
// exists. created tells which. Only a disconnected account can get another integration or kind.
func (s *System) Import(ctx context.Context, what model.Import) (a model.Account, created bool, err error) {
	if err := what.Ref.Validate(); err != nil {
		return a, false, &model.Unavailable{Err: model.ErrInvalid, Reason: err.Error()}
	}
	tokenID, end, err := s.reserve(ctx, &what)
	if err != nil {
		return a, false, err
	}
	defer end()
	s.lookUpExpiry(ctx, &what)
	warning := s.warnOfCap(ctx, &what)
	r := s.ask(ctx, s.of(what.Ref), func(req request) message {
		return importCredentials{request: req, what: what, tokenID: tokenID, warning: warning}
	}, what.Ref)
	if r.err != nil {
		return r.record(), r.created, r.err
	}
	a, _ = s.exchangeNonExpiring(ctx, r.record())
	return a, r.created, nil
}

// importCredentials brings new credentials.
type importCredentials struct {
	request
	what model.Import
	// tokenID names its refresh token, see model.TokenID; nil: unknown.
	tokenID []byte
	// warning, if not empty, is about the provider's cap on tokens.
	warning string
	// exchanged is the access token without an end that these credentials replace.
	exchanged model.Secret
	// previousKind is the kind that the account had before, if the import changes its kind or its
	// integration; change says so in words.
	previousKind, change string
	// spread has the first refresh wait for its turn, see [firstRefreshes].
	spread bool
	// observe ends grantd's refreshes, see [account.showsOtherRefresher].
	observe bool
}

// apply creates the account, or brings new credentials to it: from
// needs_reauth and disconnected back to active, or in place of those it has.
func (m importCredentials) apply(a *account) {
	var created bool
	err := a.retryConflicts(func() error {
		created = !a.exists
		return a.tryImport(&m)
	})
	if err != nil {
		m.reply <- result{err: err}
		return
	}
	m.reply <- result{account: a.rec, created: created}
	a.answerServed()
}

func (a *account) tryImport(m *importCredentials) error {
	in, err := a.target(&m.what)
	if err != nil {
		return err
	}
	if m.what.RetryDead { // The import insists on its credentials, so their age does not matter.
		if m.observe, err = a.showsOtherRefresher(&m.what, in); err != nil {
			return err
		}
	}
	return a.importTo(in, m)
}

// importTo is tryImport for the integration of the import.
func (a *account) importTo(in *registry.Integration, m *importCredentials) error {
	what, warning := m.what, m.warning
	sys := a.shard.sys
	if a.differsInKindOrIntegration(&what) {
		if err := a.change(m, in); err != nil {
			return err
		}
	}
	if !m.exchanged.IsZero() && a.rec.State == model.StateDisconnected {
		return a.revokeExchanged(what, in)
	}
	if err := a.mayImport(what, in); err != nil {
		return err
	}
	switch was, err := a.classifyImportedToken(&what); {
	case err != nil:
		return err
	case was != tokenNew:
		return a.keepCredentials(what, was, m.tokenID)
	case a.mayBeRotating(&what, in):
		return a.importDuringRefresh(what)
	}
	if err := a.fillMissing(&what); err != nil {
		return err
	}
	after, err := a.imported(what, in)
	if err != nil {
		return err
	}
	if a.exists && len(m.what.Scopes) == 0 {
		after.NeededScopes = nil // whether they are granted now shows at the next request
	}
	repeated := a.repeatsEnteredCredential(&what)
	if repeated && !what.Kind().Refreshes() {
		a.keepRefusal(&after, in)
	}
	if len(m.tokenID) > 0 {
		after.ImportedTokenID = m.tokenID
	}
	if !m.exchanged.IsZero() {
		after.ImportedHash = a.ref.HashOf(m.exchanged)
	}
	word, events := model.WhatImported, []model.Event(nil)
	switch {
	case !a.exists && what.Exported.Inactive():
		word = model.WhatCreated
	case !a.exists:
		word, events = model.WhatCreated, a.events(model.EventCreated, &after)
	case a.rec.State != model.StateActive:
		word, events = model.WhatReactivated, a.events(model.EventReactivated, &after)
	case what.Reauthorise:
		word = model.WhatReauthorised
	}
	line := a.lines(word, m.previousKind, m.change)
	line[0].Generation = after.Generation
	if repeated || word == model.WhatImported && len(after.ImportedHash) > 0 && bytes.Equal(after.ImportedHash, a.rec.ImportedHash) {
		line[0].Reason = model.ReasonSameToken
	}
	if a.rec.Observed && !after.Observed {
		line = append(line, a.lines(model.WhatAdopted, "", "the person authorised grantd, which refreshes the new grant")...)
		events = append(events, a.events(model.EventAdopted, &after)...)
	}
	if m.observe {
		after.Observed = true
		line = append(line, a.lines(model.WhatHandedBack, "", "an import brought a new access token without its refresh token, so another system refreshes the account")...)
		events = append(events, a.events(model.EventHandedBack, &after)...)
	}
	if m.spread && !after.Observed && after.MayRefresh() && after.Renews() {
		after.NextRefreshAt = sys.firstRefreshes.place(&after, a.shard.id, after.NextRefreshAt, after.UpdatedAt)
	}
	if warning != "" {
		line[0].Reason, line[0].Detail, line[0].RevealsOthers = cmp.Or(m.previousKind, model.ReasonTokenCap), strings.TrimPrefix(m.change+"; "+warning, "; "), true
	}
	if err := a.commit(after, line, events); err != nil {
		return err
	}
	if warning != "" {
		sys.counters.TokenCaps.Add(1)
	}
	if what.Reauthorise { // the person's consent has just been exchanged for a token
		sys.marker.Accepted(in)
	}
	return nil
}

// target returns the integration of an import, unless it does not exist, the tenant or the user is being
// deleted, or the account is not of the import's user. It reads entered values as the integration's provider has them.
func (a *account) target(what *model.Import) (*registry.Integration, error) {
	sys := a.shard.sys
	if err := a.checkOpen(cmp.Or(what.User, a.rec.User)); err != nil {
		return nil, err
	}
	if a.exists && what.User != a.rec.User && (what.User != "" || what.Reauthorise) {
		return nil, model.ErrOtherUser
	}
	in, ok := sys.integrations.Integration(what.Integration)
	if !ok || !model.IntegrationServes(in.ID, a.ref.Tenant) {
		return nil, &model.Unavailable{Err: model.ErrInvalid, Reason: fmt.Sprintf("integration %q does not exist; create it first", what.Integration)}
	}
	var had map[string]string
	if a.exists && a.rec.Integration == what.Integration {
		had = a.rec.Variables
	}
	a.mergeVariables(what)
	return in, in.Entry.NormalizeImport(what, had)
}

// checkOpen refuses a change if the account's tenant, or the given user of it, is being deleted.
func (a *account) checkOpen(user string) error {
	if check := a.shard.sys.checkOpen; check != nil {
		return check(a.ref.Tenant, user)
	}
	return nil
}

// differsInKindOrIntegration reports whether the account has another integration or kind than an import. The kind of an
// account with raw values does not count: the import gives it the kind that it should have had.
func (a *account) differsInKindOrIntegration(what *model.Import) bool {
	sys := a.shard.sys
	return a.exists && (a.rec.Integration != what.Integration || a.rec.Kind != what.Kind() && !sys.hasRawValues(sys.commitContext(), a.rec))
}

// mayChange refuses another integration or kind for an account that is connected.
func (a *account) mayChange(m *importCredentials, in *registry.Integration) error {
	if rec := a.rec; rec.State != model.StateDisconnected || !m.exchanged.IsZero() {
		if !rec.Kind.Known() {
			return &model.Unavailable{Err: model.ErrExists, Reason: unknownKindReason(rec)}
		}
		return &model.Unavailable{Err: model.ErrExists, Reason: fmt.Sprintf("it is of type %s and integration %s, which an import changes only after a disconnect", rec.Kind, rec.Integration)}
	}
	return checkImport(m.what, in, m.what.Variables)
}

// change gives a disconnected account another integration or kind, still without a credential. It
// keeps its history, and nothing else that was about the earlier connection.
func (a *account) change(m *importCredentials, in *registry.Integration) error {
	what, rec := m.what, a.rec
	if err := a.mayChange(m, in); err != nil {
		return err
	}
	after := model.Account{
		Ref: a.ref, DisplayName: rec.DisplayName, User: rec.User, Labels: rec.Labels, Kind: what.Kind(), Integration: what.Integration, Provider: in.Provider, State: rec.State, Revoke: rec.Revoke,
		Generation: rec.Generation, SpentTokens: rec.SpentTokens, Restored: rec.Restored, CreatedAt: rec.CreatedAt, UpdatedAt: time.Now().UTC(),
	}
	if rec.Integration == what.Integration { // another client may be accepted
		after.RefusedTokens = rec.RefusedTokens
	}
	m.previousKind, m.change = string(rec.Kind), fmt.Sprintf("before, it was of type %s and integration %s", rec.Kind, rec.Integration)
	if a.job != nil {
		a.disconnectedRec = rec
	}
	return a.commit(after, nil, nil)
}

// mayImport refuses variables that the provider does not have, a person other than the one
// whose grant the account held, and assertions that cannot be signed.
func (a *account) mayImport(what model.Import, in *registry.Integration) error {
	if a.keepsRefreshing(&what) {
		return &model.Unavailable{Err: model.ErrExists, Reason: "grantd refreshes it; to import it as observed, hand it back first"}
	}
	if a.otherIdentity(what) && !what.AllowOtherIdentity {
		return &model.Unavailable{Err: model.ErrOtherIdentity, Reason: "the provider names another user than the one who connected the account"}
	}
	variables := what.Variables
	if variables == nil {
		variables = a.rec.Variables
	}
	return checkImport(what, in, variables)
}

func checkImport(what model.Import, in *registry.Integration, variables map[string]string) error {
	if err := model.CheckFacts(what.Facts); err != nil {
		return err
	}
	if what.Kind() == model.KindJWTBearer && !in.HasKey {
		return &model.Unavailable{Err: model.ErrInvalid, Reason: "jwt_bearer: the integration has no key to sign assertions with; give it a client_key first"}
	}
	return in.CheckVariables(what.Kind(), variables)
}

// otherIdentity reports whether the provider names another user than before.
func (a *account) otherIdentity(what model.Import) bool {
	return len(a.rec.Subject) > 0 && len(what.Subject) > 0 && !bytes.Equal(a.rec.Subject, what.Subject) && !a.matchesSubjectAlias(what)
}

// matchesSubjectAlias reports whether the account knows the person of the import by another name.
func (a *account) matchesSubjectAlias(what model.Import) bool {
	return len(a.rec.Subject) > 0 && slices.ContainsFunc(what.Aliases, func(alias []byte) bool { return bytes.Equal(a.rec.Subject, alias) })
}

// imported returns the account's record with the new credentials, sealed. A claim of the
// old credential stays: its request may still be under way.
func (a *account) imported(what model.Import, in *registry.Integration) (model.Account, error) {
	sys, now, slots := a.shard.sys, time.Now().UTC(), model.Pack(what.Credential)
	after := a.rec.Clone()
	if !a.exists {
		after = model.Account{Ref: a.ref, User: what.User, Integration: what.Integration, CreatedAt: now}
	}
	after.Kind, after.Provider = what.Kind(), in.Provider
	after.State, after.Reason, after.Revoke = model.StateActive, "", ""
	after.Generation, after.Restored = a.rec.NextGeneration(), ""
	if !a.omitsRefreshToken(&what) || !a.rec.Handover.Undelivered() { // otherwise only grantd has the refresh token
		after.HandedBackAt = time.Time{}
	}
	if after.Observed = a.staysObserved(&what); !after.Observed {
		after.AdoptedAt = time.Time{}
	}
	after.Username, after.TokenType = slots.Username, what.TokenType
	if what.Kind().Refreshes() {
		after.TokenType = cmp.Or(what.TokenType, "Bearer")
	}
	after.Grant(slices.Clone(what.Scopes))
	a.copyImportMetadata(&after, what)
	// UTC leaves the time of day: a monotonic clock stands still while a machine
	// sleeps, and the token does not live longer for it.
	after.ExpiresAt, after.ExpiryAssumed = what.ExpiresAt.UTC(), false
	after.LastRefreshAt, after.RefreshExpiresAt, after.LearnedLifetime = time.Time{}, what.RefreshExpiresAt.UTC(), 0
	if fresh := what.Reauthorise && !slots.Renewal.IsZero(); fresh && what.RefreshExpiresAt.IsZero() && in.Entry.RefreshTokenLifetime > 0 {
		after.RefreshExpiresAt = now.Add(in.Entry.RefreshTokenLifetime) // the age of imported tokens is not known
	}
	after.ImportedExpiresAt = after.ExpiresAt
	after.Failures, after.Refusals, after.RefusedSince = 0, 0, time.Time{}
	after.LastCheck = checkOfImport(&what, in, now)
	after.UpdatedAt = now
	a.recordLastImportedToken(&after)

	if what.Kind().HasReusableCredential() && !slots.Access.IsZero() { // a login has just brought the token
		after.LastRefreshAt, after.Logins = now, model.AddLogin(after.Logins, in.Entry.LoginsPerHour, now)
	}

	ctx, cancel := context.WithTimeout(sys.ctx, sys.policy.CommitTimeout)
	defer cancel()
	var err error
	after.AccessToken, after.RefreshToken, after.RefreshGeneration, after.ImportedHash, after.ImportedTokenID = nil, nil, 0, nil, nil
	if !slots.Access.IsZero() {
		if after.AccessToken, err = sys.sealer.Seal(ctx, after.AccessLabel(), slots.Access); err != nil {
			return after, err
		}
	}
	if !slots.Renewal.IsZero() {
		after.RefreshGeneration = after.Generation
		if after.RefreshToken, err = sys.sealer.Seal(ctx, after.RefreshLabel(), slots.Renewal); err != nil {
			return after, err
		}
	}
	if token := model.RootTokenOf(what.Credential); !token.IsZero() {
		after.ImportedHash = a.ref.HashOf(token)
		after.RefusedTokens = withoutToken(after.RefusedTokens, after.ImportedHash)
	}
	if a.keepsRefreshToken(&what) {
		after.RefreshToken, after.RefreshGeneration = a.rec.RefreshToken, a.rec.RefreshGeneration
		after.ImportedHash, after.ImportedTokenID = a.rec.ImportedHash, a.rec.ImportedTokenID
		if after.RefreshExpiresAt.IsZero() {
			after.RefreshExpiresAt = a.rec.RefreshExpiresAt
		}
	}
	switch last := a.rec.ImportedHash; {
	case len(last) == 0, bytes.Equal(last, after.ImportedHash):
	case a.rec.Observed:
		if !hasToken(after.SpentTokens, last) { // otherwise grantd has spent it
			after.SpentTokens = addToken(after.SpentTokens, supersededMark(last))
		}
	case a.rec.HasRefreshToken() && a.rec.State == model.StateActive && a.rec.LastRefreshAt.IsZero():
		after.SpentTokens = addToken(after.SpentTokens, replacedMark(last))
	}
	if what.Exported != nil && !a.exists {
		what.Exported.Restore(&after)
	}
	if after.Renews() && len(after.AccessToken) > 0 && after.ExpiresAt.IsZero() && !in.Entry.AccessTokensNeverExpire() {
		after.ExpiresAt, after.ExpiryAssumed = sys.policy.expiry(0, 0, in.Entry.AccessTokenLifetime, now)
	}
	after.NextRefreshAt = nextRefresh(&after, &settleContext{policy: sys.policy, integration: in, now: now, jitter: rand.Float64(), shard: a.shard.id, authorised: what.Reauthorise})
	if what.Reauthorise && expiryNeedsCheck(&after, in) {
		after.NextRefreshAt = now
	}
	return after, nil
}

// copyImportMetadata copies everything but credentials from the import to the record. What the import
// does not tell stays, except the facts of another person.
func (a *account) copyImportMetadata(after *model.Account, what model.Import) {
	after.DisplayName = cmp.Or(what.DisplayName, after.DisplayName)
	if len(what.Labels) > 0 {
		after.Labels = maps.Clone(what.Labels)
	}
	if a.otherIdentity(what) {
		after.Facts = nil
	}
	after.Facts = model.MergeFacts(after.Facts, what.Facts)
	switch {
	case what.RequestedScopes != nil:
		after.RequestedScopes = slices.Clone(what.RequestedScopes)
	case what.Kind().HasReusableCredential() && (len(what.Scopes) > 0 || !a.continuesConnection(&what)): // each token is asked for by them, whatever the last one was granted
		after.RequestedScopes = slices.Clone(what.Scopes)
	}
	if what.Variables != nil {
		after.Variables = maps.Clone(what.Variables)
	}
	if !what.Kind().Refreshes() {
		recordExpiry(after, what.ExpiresAt)
	}
	if len(what.Subject) > 0 && (what.Renames || !a.matchesSubjectAlias(what)) {
		after.Subject = slices.Clone(what.Subject)
	}
	if len(what.GrantID) > 0 || a.otherIdentity(what) {
		after.GrantID, after.WiderGrantID = slices.Clone(what.GrantID), slices.Clone(what.WiderGrantID)
	}
}
