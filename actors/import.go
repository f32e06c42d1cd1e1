package actors

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/grantd/grantd/actors/imports"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
)

// Credentials are imported: a new account is created, or an account gets new credentials. Package imports has the rules.

// Import makes an account from credentials obtained elsewhere, or brings new ones to one that
// exists. created reports which. Only a disconnected account can get another kind, or another integration without a move.
func (s *System) Import(ctx context.Context, what model.Import) (a model.AccountView, created bool, err error) {
	tokenID, end, err := s.reserve(ctx, &what, false)
	if err != nil {
		return a, false, err
	}
	defer end()
	s.lookUpExpiry(ctx, &what)
	s.prepareComparison(ctx, &what)
	got, err := s.runImport(ctx, imports.Import{What: what, TokenID: tokenID, Warning: s.warnOfCap(ctx, &what)}, false)
	return got.Account, got.Result == model.ImportCreated, err
}

// ImportNewer implements model.AccountOperations. It asks the provider nothing, except for
// a token without an expiry that must be exchanged. The trial of a consent is different: it makes the lookups of
// [System.Import], and returns the refusal that this would.
func (s *System) ImportNewer(ctx context.Context, what model.Import, trial bool) (model.Imported, error) {
	var tokenID []byte
	var end func()
	lines, err := s.of(what.Ref).lineGate.passAfter(func() (err error) {
		tokenID, end, err = s.reserve(ctx, &what, true)
		return err
	})
	if err != nil {
		return model.Imported{}, err
	}
	defer end()
	if trial && what.Reauthorise {
		s.prepareComparison(ctx, &what)
		return s.runImport(ctx, imports.Import{What: what, TokenID: tokenID}, true)
	}
	return s.runImport(ctx, imports.Import{What: what, TokenID: tokenID, Others: &s.firstRefreshes, Together: lines}, trial)
}

func (s *System) runImport(ctx context.Context, im imports.Import, trial bool) (model.Imported, error) {
	var got model.Imported
	rec, err := s.ask(ctx, change(im.What.Ref, func(a *account) (err error) {
		got, err = a.runImport(im, trial)
		return err
	})).record()
	if errors.Is(err, imports.ErrUnidentified) {
		s.noteUnidentified(&im.What)
	}
	if err != nil {
		return model.Imported{}, err
	}
	got.Account = rec
	if !trial && got.Result != model.ImportKept && im.Exchanged.IsZero() {
		got.Account.Account, _ = s.exchangeNonExpiring(ctx, rec.Account)
	}
	return got, nil
}

func (a *account) runImport(im imports.Import, trial bool) (got model.Imported, err error) {
	if err := a.prepareImport(&im); err != nil {
		return got, err
	}
	newer := true
	switch {
	case im.Others != nil:
		got, newer, err = im.Compare()
	case trial:
		got, err = im.Try()
	case !a.exists:
		got.Result = model.ImportCreated
	}
	switch {
	case err != nil || trial:
	case newer:
		err = a.commitImport(&im)
	case got.Result == model.ImportUpdated, im.HasTakenFacts:
		err = a.commitMetadata(&im)
	}
	return got, err
}

// commitMetadata stores what a line of a bulk import changes besides the credentials.
func (a *account) commitMetadata(im *imports.Import) error {
	namesOrganisations := im.NamesFirstOrganisations()
	err := a.commit(im.Draft)
	if err == nil && namesOrganisations {
		a.sys.lookUpAfterImport(a.rec, im.Integration, &im.What)
	}
	return err
}

// prepareImport gives an import its draft, unless its integration does not exist, the tenant or the user is being
// deleted, or the account is not of the import's user.
func (a *account) prepareImport(im *imports.Import) error {
	what, in := &im.What, a.sys.integration(im.What.Integration)
	switch err := a.checkOpen(cmp.Or(what.User, a.rec.User)); {
	case err != nil:
		return err
	case a.exists && what.User != a.rec.User && (what.User != "" || what.Reauthorise):
		return model.ErrOtherUser
	case in == deleted || !model.IntegrationServes(in.ID, a.ref.Tenant):
		return &model.Unavailable{Err: model.ErrInvalid, Reason: fmt.Sprintf("integration %q does not exist; create it first", what.Integration)}
	}
	im.Past, im.Exists = a.past(a.draft()), a.exists
	im.Integration, im.RoundSize = in, im.Together
	if profiles := a.sys.profiles; profiles != nil {
		im.SealProfile = func(rec *model.Account, p model.Profile) error { return profiles.Seal(a.sys.commitContext(), rec, p) }
	}
	if err := a.openHolder(im); err != nil {
		return err
	}
	return im.Prepare()
}

func (a *account) commitImport(im *imports.Import) error {
	before, namesOrganisations := a.rec, im.NamesFirstOrganisations()
	if im.ChangesConnection() {
		if err := im.ChangeConnection(); err != nil {
			return err
		}
		if a.job != nil {
			a.disconnectedRec = a.rec
		}
		if err := a.commit(im.Draft); err != nil {
			return err
		}
		im.Draft = protocol.NewDraft(a.rec, im.Planner, im.Node)
	}
	taken, err := im.Apply()
	if err == nil && taken && im.Exists && im.Exchanged.IsZero() {
		a.shard.revoker.NoteReplaced(im.Draft, before, &im.What, im.IsUnverified())
	}
	if err == nil && taken && !im.Exists {
		a.shard.revoker.NoteCreated(im.Draft, &im.What)
	}
	if err == nil {
		err = a.commit(im.Draft)
	}
	if im.Moves() && taken {
		a.noteMove(im)
	}
	if err == nil && (taken || namesOrganisations) {
		a.sys.lookUpAfterImport(a.rec, im.Integration, &im.What)
	}
	if err == nil && taken && im.Warning != "" {
		a.sys.counters.TokenCaps.Add(1)
	}
	if err == nil && taken && im.What.Reauthorise { // The person's consent has just been exchanged for a token.
		a.sys.admission.Accepted(im.Integration)
	}
	return err
}

// noteMove follows a write that may have moved the account.
func (a *account) noteMove(im *imports.Import) {
	if a.job != nil && a.rec.Integration == im.What.Integration { // What the refresh still brings is of the old grant.
		old := *im.Rec
		if im.IsUnverified() {
			old.Revoke = model.RevokeNever
		}
		a.disconnectedRec = &old
	}
}

// checkOpen refuses a change if the account's tenant, or the given user of it, is being deleted.
func (a *account) checkOpen(user string) error {
	if check := a.sys.checkOpen; check != nil {
		return check(a.ref.Tenant, user)
	}
	return nil
}

// expiryLookupTimeout bounds the request to the provider before an import, because the caller of the
// import waits.
const expiryLookupTimeout = 2 * time.Second

// lookUpExpiry finds out when the access token of an import expires if the import does not say. If
// it has expired and there is a refresh token, the account is refreshed at once.
func (s *System) lookUpExpiry(ctx context.Context, what *model.Import) {
	sh, in := s.of(what.Ref), s.integration(what.Integration)
	grant, _ := what.Credential.(model.OAuthGrant)
	undated := !grant.AccessToken.IsZero() && what.ExpiresAt.IsZero()
	if !undated || !sh.leads() || in == deleted || in.Entry.AccessTokensNeverExpire() {
		return
	}
	request := model.TokenRequest{
		Integration: what.Integration, Credential: model.OAuthGrant{AccessToken: grant.AccessToken}, Variables: what.Variables, Facts: what.Facts,
	}
	if rec, _, err := sh.store.Load(what.Ref); err == nil && request.Variables == nil {
		request.Variables = rec.Variables
	}
	ctx, cancel := context.WithTimeout(ctx, expiryLookupTimeout)
	defer cancel()
	var left time.Duration
	_ = s.introspect(ctx, &model.Account{Ref: what.Ref}, in, func() { left = s.provider.Lifetime(ctx, request) })
	// A provider that says so of a token that it has just given is mistaken, and
	// without a refresh token there is nothing to gain by it.
	if left == model.Expired && (what.Reauthorise || grant.RefreshToken.IsZero()) {
		return
	}
	if left != 0 {
		what.ExpiresAt, what.ExpiryStated = time.Now().Add(left), true
	}
}
