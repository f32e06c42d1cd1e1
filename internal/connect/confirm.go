package connect

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
)

// Errors of confirmations.
var (
	// ErrWrongUser means that the link was made for another user or tenant than the confirmation names.
	ErrWrongUser = errors.New("the link was made for somebody else")
	// ErrNotHeld means that the link was not confirmed in time, or that its grant was dropped or replaced.
	ErrNotHeld = errors.New("the link no longer holds a grant")
)

// Reasons why a held grant is dropped, besides [OutcomeOtherIdentity], [OutcomeEnded] and [OutcomeNotStored]. They
// are those of the event link:failed.
const (
	reasonWrongUser    = string(OutcomeWrongUser)
	reasonNotConfirmed = string(OutcomeNotConfirmed)
)

// Confirmation says who is signed in to the application in the browser that has brought a code.
type Confirmation struct {
	Code         model.Secret
	Tenant, User string
	// Sees reports whether the caller may see the account of the link.
	Sees func(*model.AccountView) bool

	onPage bool // see [Connect.ConfirmOnPage]
}

// Confirmed is the account of a link that was confirmed.
type Confirmed struct {
	Account   model.AccountView
	ReturnURL string // with the outcome in its query; empty: the link has none
}

// Confirm stores the account whose grant a link holds, if the link was made for the user and the tenant that are
// signed in. Otherwise it drops the grant and returns [ErrWrongUser]. It can be repeated while the account works.
//
// If a session's link has refused a duplicate, Confirm returns the existing account. The web component has chosen
// that policy and asks the person what to do, so the application must send them back as after a success.
//
// Other errors: model.ErrNotFound for an unknown code; [ErrNotHeld]; [intake.ErrDuplicate]; [intake.ErrConnectedElsewhere];
// and those with which the account refuses an import, such as model.ErrOtherIdentity, which also drop the grant. After a
// temporary error, the confirmation may have been recorded, and then [Connect.Sweep] stores the account.
func (c *Connect) Confirm(ctx context.Context, by Confirmation) (Confirmed, error) {
	name, r, leave, err := c.takeConfirmation(ctx, by)
	if err != nil {
		return Confirmed{}, err
	}
	defer leave()
	var a model.AccountView
	switch h := r.Held; {
	case h.Step == stepTaken:
		a, err = c.storeHeld(ctx, name, r)
	case h.Step == stepDone:
		if a, err = c.accounts.Account(ctx, r.connectedRef()); err == nil && r.wasTakenOver(&a) {
			err = ErrNotHeld
		}
	case h.Reason == string(OutcomeDuplicate) && r.Duplicate == "":
		err = intake.ErrConnectedElsewhere
	case h.Reason == string(OutcomeDuplicate):
		err = &intake.DuplicateError{Account: r.refOr(r.Duplicate)}
	case h.Reason == string(OutcomeOtherIdentity):
		err = model.ErrOtherIdentity
	default:
		err = ErrNotHeld
	}
	outcome, reason := OutcomeDone, ""
	refusal, isDuplicate := errors.AsType[*intake.DuplicateError](err)
	if isDuplicate && r.OfSession {
		outcome, reason = OutcomeDuplicate, string(OutcomeDuplicate)
		a, err = c.accounts.Account(ctx, refusal.Account)
	}
	switch {
	case isDuplicate && !by.Sees(r.accountAt(refusal.Account)):
		return Confirmed{}, model.ErrNotFound
	case err != nil:
		return Confirmed{}, err
	case !by.Sees(&a): // it has got another integration since
		return Confirmed{}, model.ErrNotFound
	case a.State == model.StateDisconnected:
		return Confirmed{}, model.ErrDisconnected
	case a.State == model.StateNeedsReauth:
		return Confirmed{}, &model.Unavailable{Err: model.ErrNeedsReauth, Reason: a.Reason}
	}
	return Confirmed{Account: a, ReturnURL: c.afterConfirmation(name, r, a.Ref, outcome.status(), reason)}, nil
}

// takeConfirmation records a confirmation, and returns its link if that was made for the person who is signed in.
// The caller then has the link's turn, until it calls leave.
func (c *Connect) takeConfirmation(ctx context.Context, by Confirmation) (name string, r *record, leave func(), err error) {
	secret, name, ok := splitState(by.Code.Reveal())
	if !ok {
		return "", nil, nil, model.ErrNotFound
	}
	if leave, err = c.entering.enter(ctx, name); err != nil {
		return "", nil, nil, err
	}
	r, err = c.change(ctx, name, func(r *record) (bool, []model.Event, error) { return by.judge(r, secret, time.Now().UTC()) })
	switch {
	case errors.Is(err, ErrNoLink):
		err = model.ErrNotFound
	case err != nil:
	case by.isFor(r):
		return name, r, leave, nil
	default:
		if r.Held.Step == stepFailed {
			c.logUnsettled(r, c.discard(ctx, name, r))
		}
		err = ErrWrongUser
	}
	leave()
	return "", nil, nil, err
}

// afterConfirmation returns where the person goes on, with the result in its query; empty: nowhere.
func (c *Connect) afterConfirmation(name string, r *record, account model.Ref, status, reason string) string {
	to := cmp.Or(r.ProviderPage, back(r.ReturnURL, account, status, reason))
	if to == "" && r.InPopup {
		return c.closingURL(name)
	}
	return to
}

// accountAt returns what decides whether an account of the link's user and integration is in the scope of a key.
func (r *record) accountAt(ref model.Ref) *model.AccountView {
	return &model.AccountView{Account: model.Account{Ref: ref, User: r.User, Integration: r.Integration}}
}

// isFor reports whether the link was made for the person who is signed in. Any person of the tenant may connect a
// shared account.
func (by *Confirmation) isFor(r *record) bool {
	return by.Tenant == r.Tenant && (r.User == "" || by.User == r.User)
}

// mayAnswer reports whether the confirmation counts for a link. Otherwise the link looks as if it did not exist.
func (by *Confirmation) mayAnswer(r *record) bool {
	account := r.accountAt(r.ref())
	if by.onPage {
		return by.sessionMayAnswer(r, account)
	}
	return by.Sees(account)
}

// judge records the application's answer, if it is the first one and comes in time.
func (by *Confirmation) judge(r *record, secret string, now time.Time) (write bool, events []model.Event, err error) {
	h := r.Held
	switch {
	case h == nil || r.ConfirmURL == "" || !matches(h.Code, "code", secret) || !by.mayAnswer(r):
		return false, nil, ErrNoLink
	case r.User != "" && by.User == "" && !by.onPage: // a mistake of the application, which costs the person nothing
		return false, nil, &model.FieldError{Field: "user", Text: "is missing, and the link was made for a user; send the id of the user who is signed in"}
	case h.Step != stepStarted:
		return false, nil, nil
	case !by.isFor(r):
		return true, r.drop(reasonWrongUser), nil
	case !now.Before(h.Until): // the sweep drops it
		return false, nil, nil
	}
	h.Step, h.TakenAt = stepTaken, now
	return true, nil, nil
}

// drop marks the held grant as one that no account will get, and returns the event about that.
func (r *record) drop(reason string) []model.Event {
	r.Held.Step, r.Held.Reason = stepFailed, reason
	return []model.Event{r.event(model.EventLinkFailed, reason)}
}

// release removes the held grant, which the account or a revocation has now.
func (r *record) release() {
	r.Held.Grant, r.KeepUntil = nil, time.Now().UTC().Add(keepAfter)
}

// storeHeld admits the grant of a link that waits no longer, and records the result.
func (c *Connect) storeHeld(ctx context.Context, name string, r *record) (model.AccountView, error) {
	admitted, err := c.admitConfirmed(ctx, name, r)
	if err != nil && !intake.IsRefusal(err) {
		return model.AccountView{}, err
	}
	end := r.endingOf(&admitted.Account, err)
	if errors.Is(err, intake.ErrOutdated) {
		end.outcome = OutcomeEnded
	}
	if end.outcome == OutcomeOtherIdentity {
		if grant, err := c.heldGrant(ctx, name, r); err == nil {
			end.signedInAs = c.sealRefused(ctx, name, r, grant.Profile)
		}
	}
	if r.reopensAfter(end) {
		if err := c.intake.AbandonUnsettled(ctx, c.describeHeld(ctx, name, r), admitted); err != nil {
			return model.AccountView{}, err
		}
	}
	_, failed := c.change(ctx, name, func(now *record) (bool, []model.Event, error) {
		if !now.holdsGrantOf(r) || err != nil && now.Held.Step != stepTaken {
			return false, nil, nil
		}
		return true, now.endHeld(end, admitted.IsUnsettled), nil
	})
	c.logUnsettled(r, failed)
	if end.outcome == OutcomeUnidentified || end.outcome == OutcomeEnded {
		err = ErrNotHeld
	}
	return admitted.Account, err
}

// reopensAfter reports whether the link erases its grant, so that the person can try again.
func (r *record) reopensAfter(end ending) bool {
	return r.ConfirmURL == "" && slices.Contains([]Outcome{OutcomeOtherIdentity, OutcomeUnidentified, OutcomeDuplicate}, end.outcome)
}

// endHeld records what has become of a held grant. With keepsGrant, the sweep has yet to discard it.
func (r *record) endHeld(end ending, keepsGrant bool) (events []model.Event) {
	switch {
	case r.reopensAfter(end):
		return r.reopen(end)
	case end.outcome == OutcomeDone: // The account's own event reports it.
		r.Held.Step, r.Held.Reason = stepDone, ""
		r.Held.Missing, r.StoredAt = end.missing, end.storedAt
	default:
		r.Held.SignedInAs = end.signedInAs
		events = r.drop(cmp.Or(end.reason, string(end.outcome)))
	}
	if end.outcome == OutcomeDone || end.outcome == OutcomeDuplicate {
		r.Duplicate = end.duplicate
	}
	if !keepsGrant {
		r.release()
	}
	return events
}

// admitConfirmed admits the held grant. An earlier try may have succeeded without a record of that, so it does not
// bring back an account that was disconnected since the confirmation.
func (c *Connect) admitConfirmed(ctx context.Context, name string, r *record) (intake.Result, error) {
	request := c.request(name, r)
	switch had, err := c.accounts.Account(ctx, r.ref()); {
	case err != nil && !errors.Is(err, model.ErrNotFound):
		return intake.Result{}, err
	case had.State == model.StateDisconnected && had.UpdatedAt.After(r.Held.TakenAt):
		request.Refusal = model.ErrDisconnected
	}
	if r.Install != "" {
		request.Take = func(ctx context.Context) error {
			if err := c.cancelOtherTakeovers(ctx, name, r); err != nil {
				return err
			}
			return c.takeInstall(ctx, name, r)
		}
	}
	return c.admitHeld(ctx, name, r, request)
}

func (c *Connect) admitHeld(ctx context.Context, name string, r *record, request intake.Request) (intake.Result, error) {
	grant, err := c.heldGrant(ctx, name, r)
	if err != nil {
		return intake.Result{}, err
	}
	return c.intake.Admit(ctx, grant, request)
}

// dropAt drops and discards the grant of a link, unless the link has left a step by now.
func (c *Connect) dropAt(ctx context.Context, name string, at step, reason string) error {
	r, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if r.Held == nil || r.Held.Step != at {
			return false, nil, nil
		}
		return true, r.drop(reason), nil
	})
	if err != nil || r.Held == nil || r.Held.Step != stepFailed {
		return err
	}
	return c.discard(ctx, name, r)
}

// discard hands a dropped grant over, and removes it from the link. If that has to wait, a later sweep does it.
func (c *Connect) discard(ctx context.Context, name string, r *record) error {
	if !r.holdsGrant() {
		return nil
	}
	if admitted, err := c.admitDropped(ctx, name, r); err != nil || admitted.IsUnsettled {
		return err
	}
	_, err := c.change(ctx, name, func(now *record) (bool, []model.Event, error) {
		if !now.holdsGrantOf(r) {
			return false, nil, nil
		}
		now.release()
		return true, nil, nil
	})
	return err
}

// admitDropped admits a grant that its link will not store. It may still repair an account.
func (c *Connect) admitDropped(ctx context.Context, name string, r *record) (intake.Result, error) {
	request := c.request(name, r)
	switch ended := request.CheckOpen(); {
	case errors.Is(ended, ErrEnded):
		request.Refusal = ended
	case r.Held.Reason == string(OutcomeEnded):
		request.Refusal = &intake.Ended{Err: ErrEnded}
	case r.Held.Reason == string(OutcomeOtherIdentity):
		request.Refusal = model.ErrOtherIdentity
	default:
		request.Refusal = ErrNotHeld
	}
	admitted, err := c.admitHeld(ctx, name, r, request)
	if !errors.Is(err, request.Refusal) {
		return intake.Result{IsUnsettled: true}, err
	}
	return admitted, nil
}
