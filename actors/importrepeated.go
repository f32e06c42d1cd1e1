package actors

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Imports are repeated: a request whose answer was lost, or a whole migration. A repeated import
// must not replace the only token that works by a spent one, and must not bring back an account
// whose token the provider has refused. So an account remembers the tokens that imports brought.
// importspent.go recognises the tokens that refreshes brought.

// tokenStatus is what the account knows about the token of an import.
type tokenStatus uint8

const (
	tokenNew      tokenStatus = iota // nothing, or that it may be used
	tokenSpent                       // it was traded for another one, or is being traded
	tokenRefused                     // the provider has refused it
	tokenRetrying                    // it was refused without a word about the grant, and is tried again
)

// classifyImportedToken looks for the token of an import in the account's past. The error means that the
// present token cannot be opened now, and may be later.
func (a *account) classifyImportedToken(what *model.Import) (tokenStatus, error) {
	token := model.RootTokenOf(what.Credential)
	if !a.exists || token.IsZero() {
		return tokenNew, nil
	}
	was, hash := tokenNew, a.ref.HashOf(token)
	switch isHash := func(h []byte) bool { return bytes.Equal(h, hash) }; {
	case isHash(a.rec.ImportedHash):
		var err error
		if was, err = a.lastImported(); err != nil {
			return was, err
		}
		if was == tokenNew && isBeingSpent(a.rec) {
			was = tokenSpent
		}
	case slices.ContainsFunc(a.rec.SpentTokens, isHash):
		was = tokenSpent
	case a.isSuperseded(what) && !(what.RetryDead && a.rec.Observed):
		was = tokenSpent
	case slices.ContainsFunc(a.rec.RefusedTokens, isHash):
		was = tokenRefused
	default:
		if spent, err := a.isOwnSpentToken(what); spent || err != nil {
			return tokenSpent, err
		}
	}
	if was >= tokenRefused && a.shouldRetryRefusedToken(what) {
		return tokenNew, nil
	}
	return was, nil
}

// lastImported returns what became of the token that the last import brought.
func (a *account) lastImported() (tokenStatus, error) {
	rec := a.rec
	if lostNextRefreshToken(rec) {
		return tokenSpent, nil
	}
	if rec.HasRefreshToken() {
		now, err := a.shard.sys.sealer.Open(a.shard.sys.commitContext(), rec.RefreshLabel(), rec.RefreshToken)
		switch {
		case errors.Is(err, model.ErrSealed): // a token that never opens can be replaced
			return tokenNew, nil
		case err != nil:
			return tokenNew, err
		case !bytes.Equal(a.ref.HashOf(now), rec.ImportedHash):
			return tokenSpent, nil
		}
	}
	switch {
	case rec.MayRecover():
		return tokenRetrying, nil
	case rec.State != model.StateNeedsReauth:
		return tokenNew, nil
	case wasSpentWithoutAnswer(rec):
		return tokenSpent, nil
	}
	return tokenRefused, nil
}

// shouldRetryRefusedToken reports whether an import gives a reason to try a refused token again: a person's
// consent, the request to do so, other variables, which may lead to another server, or a later
// end of an access token that counted as over.
func (a *account) shouldRetryRefusedToken(what *model.Import) bool {
	rec := a.rec
	longer := model.RefreshTokenOf(what.Credential).IsZero() && !rec.ExpiresAt.IsZero() && what.ExpiresAt.After(rec.ExpiresAt)
	moved := what.Variables != nil && !maps.Equal(what.Variables, rec.Variables)
	return what.Reauthorise || longer || moved || what.RetryDead && rec.State != model.StateActive
}

// keepCredentials keeps the account's credentials and state, and takes everything else from an
// import of a token that is known. An account that may recover is tried at once, because the
// import was probably meant to bring it back. A disconnected account needs its owner.
func (a *account) keepCredentials(what model.Import, was tokenStatus, tokenID []byte) error {
	after := a.rec.Clone()
	if len(tokenID) > 0 && bytes.Equal(after.ImportedHash, a.ref.HashOf(model.RootTokenOf(what.Credential))) {
		after.ImportedTokenID = tokenID // one that an older version stored has none
	}
	a.copyImportMetadata(&after, what)
	after.UpdatedAt = time.Now().UTC()
	if after.MayRecover() {
		after.NextRefreshAt = after.UpdatedAt
	}
	reason, detail := model.ReasonReplaced, "the refresh token of the import has already been used; the account keeps what it has"
	switch was {
	case tokenRefused:
		reason, detail = model.ReasonRefused, "the same token was imported before and refused; it is not sent again, unless an import sets retry_dead"
	case tokenRetrying:
		reason, detail = "", "the same refresh token was imported before; it is tried again now"
	case tokenNew, tokenSpent:
	}
	lines, events := a.lines(model.WhatImported, reason, detail), []model.Event(nil)
	if after.State == model.StateDisconnected {
		after.State, after.Reason, after.Revoke = model.StateNeedsReauth, model.ReasonNoRefreshToken, ""
		lines = append(lines, a.lines(model.WhatNeedsReauth, after.Reason, "the import brought no token that can be used")...)
		events = a.events(model.EventAuthError, &after)
	}
	return a.commit(after, lines, events)
}

// repeatsEnteredCredential reports whether an import brings the key or the password that the account holds,
// for the same server. What a person enters in the form is never a repetition, because the form has tested
// it. A credential that cannot be compared counts as new.
func (a *account) repeatsEnteredCredential(what *model.Import) bool {
	rec, kind := a.rec, what.Kind()
	entered := !kind.Refreshes() || kind == model.KindValuesExchange
	moved := what.Variables != nil && !maps.Equal(what.Variables, rec.Variables)
	if !a.exists || !entered || moved || what.Reauthorise || rec.Kind != kind || rec.State == model.StateDisconnected {
		return false
	}
	same, err := a.hasCredential(what)
	return same && err == nil
}

// keepRefusal amends the record that an import of the account's own key has made. Such an import does not
// show that the key works, so it neither clears a refusal nor postpones a check. It does make an account
// active again, because the key may work again. The check then decides.
func (a *account) keepRefusal(after *model.Account, in *registry.Integration) {
	rec := a.rec
	if rec.State != model.StateActive {
		if supportsVerification(in) {
			after.RefusedSince, after.NextRefreshAt = after.UpdatedAt, after.UpdatedAt
		}
		return
	}
	after.NextRefreshAt = sooner(after.NextRefreshAt, rec.NextRefreshAt)
	after.Refusals, after.RefusedSince = rec.Refusals, rec.RefusedSince
	if rec.Refusals > 0 || !rec.RefusedSince.IsZero() { // Running checks and the proxy's evidence are tied to the generation.
		after.Generation, after.AccessToken = rec.Generation, rec.AccessToken
	}
	if rec.Refusals > 0 {
		after.UpdatedAt = rec.UpdatedAt // It is the time of the first report, see [account.secondRefusal].
	}
}

// recordLastImportedToken adds the token of the last import to the list of the next record to which it belongs,
// before another import or a disconnect replaces it. If that cannot be found out now, it is
// forgotten: new credentials are worth more.
func (a *account) recordLastImportedToken(after *model.Account) {
	if len(a.rec.ImportedHash) == 0 {
		return
	}
	switch was, err := a.lastImported(); {
	case err != nil:
		a.shard.sys.log.Warn("a repeated import may bring back a spent token: what became of it cannot be found out", "account", a.ref.String(), "err", err)
	case was == tokenSpent:
		after.SpentTokens = addToken(after.SpentTokens, a.rec.ImportedHash)
	case was == tokenRefused:
		after.RefusedTokens = addToken(after.RefusedTokens, a.rec.ImportedHash)
	}
}

// addToken adds a hash to the newest ones. The list keeps its fingerprints.
func addToken(list [][]byte, hash []byte) [][]byte {
	_, hashes := splitFingerprints(list)
	head := list[:len(list)-len(hashes)]
	hashes = append(withoutToken(hashes, hash), hash)
	return slices.Concat(head, hashes[max(len(hashes)-model.MaxPastTokens, 0):])
}

func hasToken(hashes [][]byte, hash []byte) bool {
	return slices.ContainsFunc(hashes, func(h []byte) bool { return bytes.Equal(h, hash) })
}

func withoutToken(hashes [][]byte, hash []byte) [][]byte {
	return slices.DeleteFunc(slices.Clone(hashes), func(h []byte) bool { return bytes.Equal(h, hash) })
}
