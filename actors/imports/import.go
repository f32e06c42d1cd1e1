// Package imports decides what imported credentials change in an account. Its only I/O is that it seals and
// opens secrets.
//
//   - import.go: which imports are refused, and what the others do. record.go makes the new record.
//   - newer.go, evidence.go: whether a line of a file is newer than what the account has.
//   - older.go: whether a single import is older.
//   - repeated.go, spent.go: tokens that the account has had before.
//   - missing.go, kept.go: what an import lacks, and the account keeps.
//   - compare.go: whether a consent is of the account's person. person.go: what follows from that.
//   - move.go: a consent to another integration.
//   - description.go: the profile and the further secrets.
package imports

import (
	"bytes"
	"cmp"
	"fmt"
	"log/slog"
	"strings"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/refusal"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/normalize"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Secrets seals and opens the secrets of an account.
type Secrets interface {
	Seal(model.Label, model.Secret) (model.Sealed, error)
	Open(model.Label, model.Sealed) (model.Secret, error)
}

// Past recognises the tokens that the account of a draft has had.
type Past struct {
	*protocol.Draft
	Secrets Secrets
	Log     *slog.Logger
}

// Import is one import into the account of a draft, whose integration is that of the import. Call
// [Import.Prepare] first.
type Import struct {
	Past
	Exists bool
	What   model.Import
	// TokenID names the import's refresh token, see [model.TokenID]; nil: it is not known.
	TokenID []byte
	// Warning is about the provider's cap on tokens, or empty.
	Warning string
	// Exchanged is the access token without an expiry that these credentials replace, if there is one.
	Exchanged model.Secret
	// Others is set for a line of a bulk import, whose first refresh waits for its turn among them.
	Others *schedule.FirstRefreshes
	// Together is how many lines of bulk imports have reached the shard with this one, and may share its write's round.
	Together int
	// SealProfile puts a profile into a record's description; nil: accounts keep none.
	SealProfile func(*model.Account, model.Profile) error
	// Holder is the holder in the account's profile; see [Import.NeedsHolder].
	Holder model.Holder
	// HasTakenFacts is set by [Import.Compare] if a line that is kept has changed the draft.
	HasTakenFacts bool

	// previousKind and change say what the account was before [Import.ChangeConnection].
	previousKind, change string
}

// Prepare completes the variables, and reads entered values as the integration's provider has them.
func (im *Import) Prepare() error {
	var had map[string]string
	if im.Rec.Integration == im.What.Integration {
		had = im.Rec.Variables
	}
	im.mergeVariables()
	return normalize.Import(&im.Integration.Entry, &im.What, had)
}

// ChangesConnection reports whether the account has another integration or kind than the import. The kind of an
// account with raw values does not count, because the import gives it the kind that it should have had. Nor does a move,
// or a grant in place of a subject token, or the reverse.
func (im *Import) ChangesConnection() bool {
	if !im.Exists || im.Moves() || im.replacesSubjectToken() || im.restoresSubjectToken() {
		return false
	}
	return im.Rec.Integration != im.What.Integration || im.Rec.Kind != im.What.Kind() && !HasRawValues(im.Rec, im.Secrets)
}

// replacesSubjectToken reports whether a connected account of the kind token_exchange gets an OAuth grant of its
// integration. That is one write, like a move.
func (im *Import) replacesSubjectToken() bool {
	rec, what := im.Rec, &im.What
	hasSubjectToken := rec.Kind == model.KindTokenExchange && rec.State != model.StateDisconnected
	return hasSubjectToken && what.Reauthorise && what.Kind() == model.KindOAuth2 && what.Integration == rec.Integration
}

// restoresSubjectToken reports whether a session token is imported into a connected account whose OAuth grant came from
// such a token. In 1.1.0, that account would have the kind token_exchange, and would accept the import.
func (im *Import) restoresSubjectToken() bool {
	rec, what := im.Rec, &im.What
	imported, ok := what.Credential.(model.TokenExchange)
	exchangedType := rec.Facts[integration.FactSubjectTokenType]
	hasExchangedGrant := rec.Kind == model.KindOAuth2 && rec.State != model.StateDisconnected && exchangedType != ""
	return ok && hasExchangedGrant && imported.SubjectTokenType == exchangedType && what.Integration == rec.Integration
}

// sparesGrant reports whether a session token leaves the account's working grant in place. The token lasts a minute,
// and may have expired already.
func (im *Import) sparesGrant() bool {
	in := im.Integration
	asksForSameGrant := im.restoresSubjectToken() && in.ExchangesImport(&im.What) && integration.HasVariables(im.Rec, im.What.Variables)
	hasTokens := im.Rec.HasRefreshToken() || im.Rec.CanServe(0, im.Now)
	return asksForSameGrant && hasTokens && in.WorksBySessionToken(im.Rec, im.Now)
}

// UnknownKindReason says why this version leaves an account of an unknown kind alone.
func UnknownKindReason(rec *model.Account) string {
	return fmt.Sprintf("a newer version of grantd has stored the account with type %s; upgrade the leader of its shard", rec.Kind)
}

// HasRawValues reports whether a version without the kind values has stored an import of that kind
// as it arrived, sealed like an access token. No version can use such an account.
// Old form: release 0.2 has stored such accounts.
func HasRawValues(rec *model.Account, secrets Secrets) bool {
	if rec.Kind != model.KindValues || len(rec.Credential.AccessToken) == 0 {
		return false
	}
	label := rec.AccessLabel()
	label.Field = model.FieldAccessToken
	_, err := secrets.Open(label, rec.Credential.AccessToken)
	return err == nil
}

// check says why the import is refused, or returns nil.
func (im *Import) check() error {
	rec, what := im.Rec, &im.What
	variables := what.Variables
	switch changes := im.ChangesConnection(); {
	case what.UnlessDisconnected && rec.State == model.StateDisconnected:
		return model.ErrDisconnected
	case changes && rec.State == model.StateDisconnected && im.Exchanged.IsZero():
	case changes && !rec.Kind.Known():
		return &model.Unavailable{Err: model.ErrExists, Reason: UnknownKindReason(rec)}
	case changes:
		return &model.Unavailable{Err: model.ErrExists, Reason: fmt.Sprintf("it is of type %s and integration %s, which an import changes only after a disconnect", rec.Kind, rec.Integration)}
	case im.keepsRefreshing():
		return &model.Unavailable{Err: model.ErrExists, Reason: "grantd refreshes it; to import it as observed, hand it back first"}
	default:
		if err := im.checkPerson(); err != nil {
			return err
		}
		if err := im.checkAge(); err != nil {
			return err
		}
		if variables == nil && !im.Moves() {
			variables = rec.Variables
		}
	}
	if what.Kind() == model.KindJWTBearer && !im.Integration.HasKey {
		return &model.Unavailable{Err: model.ErrInvalid, Reason: "jwt_bearer: the integration has no key to sign assertions with; give it a client_key first"}
	}
	return cmp.Or(model.CheckFacts(what.Facts), im.Integration.CheckVariables(what.Kind(), variables))
}

// Try returns the refusal that [Import.Apply] would, and changes nothing.
func (im *Import) Try() (model.Imported, error) {
	if !im.Exists {
		return model.Imported{Result: model.ImportCreated}, im.check()
	}
	return model.Imported{Result: model.ImportUpdated}, im.check()
}

// ChangeConnection gives a disconnected account the import's integration and kind, still without a credential. It
// keeps its history, and nothing else that was about the earlier connection. [Import.Apply] follows in a new draft.
func (im *Import) ChangeConnection() error {
	rec := im.Rec
	im.After = model.Account{
		Ref: rec.Ref, DisplayName: rec.DisplayName, User: rec.User, Labels: rec.Labels, Kind: im.What.Kind(), Integration: im.What.Integration, Provider: im.Integration.Provider,
		State: rec.State, Revoke: rec.Revoke, Restored: rec.Restored, CreatedAt: rec.CreatedAt, UpdatedAt: im.Now,
		Credential:  model.SealedCredential{Generation: rec.Credential.Generation},
		OtherGrants: rec.OtherGrants,
		Outcomes:    rec.Outcomes,
		Imports:     model.Imports{SpentTokens: rec.Imports.SpentTokens},
	}
	if rec.Integration == im.What.Integration { // Otherwise another client may be accepted.
		im.After.Imports.RefusedTokens = rec.Imports.RefusedTokens
	}
	im.previousKind, im.change = string(rec.Kind), fmt.Sprintf("before, it was of type %s and integration %s", rec.Kind, rec.Integration)
	return im.check()
}

// Apply creates the account, or brings new credentials to it. taken is false if the account keeps those that it has.
func (im *Import) Apply() (taken bool, err error) {
	if !im.Exchanged.IsZero() && im.Rec.State == model.StateDisconnected {
		return false, im.revokeExchanged()
	}
	if err := im.check(); err != nil {
		return false, err
	}
	im.Arrival = protocol.Arrival{IsConsent: im.What.Reauthorise, IsOwnExchange: !im.Exchanged.IsZero()}
	if im.Moves() {
		return true, im.take()
	}
	if im.sparesGrant() {
		im.copyImportMetadata()
		im.After.UpdatedAt = im.Now
		im.Line(model.WhatImported, "", "the import brought a session token; the account keeps its grant")
		return false, nil
	}
	switch was, err := im.classifyImportedToken(); {
	case err != nil:
		return false, err
	case was != tokenNew:
		im.keepCredentials(was)
	case im.mayBeRotating():
		im.importDuringRefresh()
	default:
		return true, im.take()
	}
	return false, nil
}

// revokeExchanged has the new tokens revoked, because the account was disconnected during their exchange.
func (im *Import) revokeExchanged() error {
	err := im.makeRecord(refusal.Replaced)
	im.After.Revoke = im.Rec.Revoke
	im.Revoke, im.After = protocol.ToRevoke(model.NewID(), model.OriginDisconnect, im.After, im.Now), *im.Rec
	return err
}

func (im *Import) take() (err error) {
	after, observe := &im.After, false
	if im.Others != nil || im.What.RetryDead { // The line is known to be newer, or the import insists on it.
		if observe, err = im.showsOtherRefresher(); err != nil {
			return err
		}
	}
	if len(im.What.Scopes) == 0 {
		after.Scopes.Needed = nil // Whether they are granted now shows at the next request.
	}
	if err := im.fillMissing(); err != nil {
		return err
	}
	repeated := im.repeatsEnteredCredential()
	if repeated && !im.What.Kind().Refreshes() {
		err = im.makeRecordWithOwnKey()
	} else {
		err = im.makeRecord(refusal.Replaced)
	}
	if err != nil {
		return err
	}
	im.Arrival.IsOtherHolder = im.otherIdentity()
	im.recordChange(repeated)
	switch {
	case observe:
		after.Handover.Observed = true
		im.Line(model.WhatHandedBack, "", "an import brought a new access token without its refresh token, so another system refreshes the account")
		im.Event(model.EventHandedBack)
	case im.Others != nil:
		im.PlanFirst(after, im.Others)
	}
	return nil
}

// recordChange writes the history and the events of new credentials.
func (im *Import) recordChange(repeated bool) {
	line := im.Line(model.WhatImported, im.previousKind, im.change)
	switch {
	case !im.Exists:
		line.What = model.WhatCreated
		if !im.What.Exported.Inactive() {
			im.Event(model.EventCreated)
		}
	case im.Rec.State != model.StateActive:
		line.What = model.WhatReactivated
		im.Event(model.EventReactivated)
	case im.What.Reauthorise:
		line.What = model.WhatReauthorised
	case len(im.After.Imports.Hash) > 0 && bytes.Equal(im.After.Imports.Hash, im.Rec.Imports.Hash):
		repeated = true
	}
	if im.Warning != "" {
		line.Reason = cmp.Or(im.previousKind, model.ReasonTokenCap)
		line.Detail = strings.TrimPrefix(im.change+"; "+im.Warning, "; ")
		line.RevealsOthers = true
	} else if repeated {
		line.Reason = model.ReasonSameToken
	}
	unverified := im.IsUnverified()
	if unverified && line.Reason == "" {
		line.Reason, line.Detail = model.ReasonIdentityUnknown, "the provider did not tell whether this is the person who connected the account"
	}
	if im.Moves() {
		im.Line(model.WhatMoved, "", "from integration "+im.Rec.Integration+" to "+im.After.Integration)
		im.Event(model.EventMoved)
	}
	if unverified {
		im.reportUnverified()
	}
	if len(im.Events) == 0 && im.reassigns() { // Clients need an event to drop the earlier person's token.
		im.Event(model.EventReassigned)
	}
	if len(im.Events) == 0 && im.bringsUnidentifiedGrant() {
		im.reportUnverified()
	}
	if im.Rec.Handover.Observed && !im.After.Handover.Observed {
		im.Line(model.WhatAdopted, "", "the person authorised grantd, which refreshes the new grant")
		im.Event(model.EventAdopted)
	}
}

// reportUnverified gives the events of a new grant their reason. An account that was active has no event otherwise.
func (im *Import) reportUnverified() {
	if len(im.Events) == 0 {
		im.Event(model.EventUnverified)
	}
	for i := range im.Events {
		im.Events[i].Reason = model.ReasonIdentityUnknown
	}
}

// staysObserved reports whether another system refreshes the account after an import. A person who
// authorises grantd gives it a grant of its own, unless the refresh token in hand stays.
func (im *Import) staysObserved() bool {
	if !im.Exists || im.Rec.State == model.StateDisconnected {
		return im.What.IsObserved()
	}
	return im.Rec.Handover.Observed && (!im.What.Reauthorise || im.keepsRefreshToken())
}

// sourceMayRefresh reports whether an export brings a refresh token that its source may still spend to an account that
// grantd does not refresh yet.
func (im *Import) sourceMayRefresh() bool {
	what := &im.What
	connects := !im.Exists || im.Rec.State == model.StateDisconnected
	mayRotate := im.Integration.Entry.Rotates() && !model.RefreshTokenOf(what.Credential).IsZero()
	return (connects || im.Rec.Handover.Observed) && mayRotate && what.Exported != nil && !what.Exported.SourceStopped
}

// keepsRefreshing reports whether an import says that another system refreshes the account, although
// grantd does.
func (im *Import) keepsRefreshing() bool {
	return im.What.IsObserved() && im.Exists && !im.Rec.Handover.Observed && im.Rec.State != model.StateDisconnected
}
