package connect

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// prefix begins the keys of links in the store. Each link is one record that contains its
// flows, so that one write judges a callback and uses up its state.
const prefix = "link/"

// maxFlows is how many flows of a link are kept.
const maxFlows = 8

// record is a link in the store.
type record struct {
	Tenant             string            `json:"tenant"`
	Account            string            `json:"account"`
	DisplayName        string            `json:"name,omitempty"`
	Integration        string            `json:"integration"`
	Scopes             []string          `json:"scopes,omitempty"`
	Variables          map[string]string `json:"variables,omitempty"`
	ReturnURL          string            `json:"return_url,omitempty"`
	AllowOtherIdentity bool              `json:"allow_other_identity,omitempty"`
	User               string            `json:"user,omitempty"`
	Labels             map[string]string `json:"labels,omitempty"`
	ConfirmURL         string            `json:"confirm_url,omitempty"`
	Language           string            `json:"language,omitempty"`
	Options
	// PageConfirms is set if ConfirmURL is the page of a session, on which any session of the link's user confirms it.
	PageConfirms bool `json:"page_confirms,omitempty"`
	// DefaultOnDuplicate is as in [intake.Request]. Releases up to 1.4.0 ignore it, and keep to their own default.
	DefaultOnDuplicate intake.OnDuplicate `json:"default_on_duplicate,omitempty"`
	// Params are the sealed authorization parameters.
	Params model.Sealed `json:"params,omitempty"`
	// Install is the id of the install that the link claims. ProviderPage replaces ReturnURL if the provider demands
	// that the installer comes back.
	Install      string `json:"install,omitempty"`
	ProviderPage string `json:"provider_page,omitempty"`
	// OfSession is set if a customer's session has made a link that refuses duplicates.
	OfSession bool `json:"of_session,omitempty"`
	InPopup   bool `json:"in_popup,omitempty"` // see [NewLink.InPopup]
	// Visible has the ids of the only accounts that can be duplicates; empty: any can.
	Visible []string `json:"visible,omitempty"`
	// Duplicate is the id of the duplicate that the newest attempt has found, if it has found one.
	Duplicate string `json:"duplicate,omitempty"`
	// Refused is why the account has not taken the values that were entered last.
	Refused Outcome `json:"refused,omitempty"`
	// MoveFrom is the integration that the account leaves with the consent, if the link moves it.
	MoveFrom string `json:"move_from,omitempty"`
	// Reconnects, HadScopes and NamedScopes are as in [model.AuthorizationRequest].
	Reconnects  bool     `json:"reconnects,omitempty"`
	HadScopes   []string `json:"had_scopes,omitzero"`
	NamedScopes []string `json:"named_scopes,omitempty"`
	// Origin says who has made the link. LastRevocation is the time of the last mass revocation before that
	// which covered the account. Later ones are compared with it and not with CreatedAt, because nodes' clocks differ.
	Origin         access.Origin `json:"origin,omitempty"`
	LastRevocation time.Time     `json:"last_revocation,omitzero"`
	// Cancelled is the reason for which the link was cancelled, if it was.
	Cancelled string `json:"cancelled,omitempty"`
	// Held is set once a link has brought a grant that waits for a choice or a confirmation.
	Held *held `json:"held,omitempty"`
	// Approval is set once a failed flow has been offered an approval link.
	Approval *approval `json:"approval,omitempty"`
	// Active reports whether the account was active when the record was made.
	Active    bool      `json:"active,omitempty"`
	CreatedAt time.Time `json:"created_at"`
	ExpiresAt time.Time `json:"expires_at"`
	// KeepUntil is when the record can be removed: some time after the link and its last
	// flow have expired, so that people can still see what happened.
	KeepUntil time.Time `json:"keep_until"`
	// UsedAt is when the account was stored, or its grant held; zero: the link is still usable.
	UsedAt time.Time `json:"used_at,omitzero"`
	// StoredAt is when the account has got the grant, by the account's own clock.
	StoredAt time.Time `json:"stored_at,omitzero"`
	// Entered is the hash of the browser whose values have used the link; empty: none have. EnteredValues is the
	// fingerprint of those values.
	Entered       []byte `json:"entered,omitempty"`
	EnteredValues []byte `json:"entered_values,omitempty"`
	// Wrong counts the values that were not accepted, and Unjudged those that met an outage.
	Wrong    int `json:"wrong,omitempty"`
	Unjudged int `json:"unjudged,omitempty"`
	// Logins are the times of the newest logins with entered values, if the provider limits them.
	// LoginUser is the [userOf] the newest one.
	Logins    []time.Time `json:"logins,omitempty"`
	LoginUser string      `json:"login_user,omitempty"`
	// ReportedExpired reports whether link:expired was sent already.
	ReportedExpired bool `json:"told_expired,omitempty"`
	// ReportedNotBegun reports whether link:failed was sent because the provider could not be
	// reached.
	ReportedNotBegun bool   `json:"told_not_begun,omitempty"`
	Flows            []flow `json:"flows,omitempty"`
	// Device is set for device authorizations, which have no flows.
	Device *device `json:"device,omitempty"`
	// Failures are the newest ones, the oldest first.
	Failures []Failure `json:"failures,omitempty"`
	// Summary is set once the link itself is gone; see summary.go.
	Summary *Progress `json:"summary,omitempty"`
}

func (r *record) ref() model.Ref { return model.Ref{Tenant: r.Tenant, ID: r.Account} }

// step is the progress of a flow.
type step string

const (
	stepStarted step = ""       // the person is at the provider
	stepTaken   step = "taken"  // the answer has come, and its state is used up
	stepDone    step = "done"   // the account is stored, or its grant held
	stepDenied  step = "denied" // the person refused, or the provider did it for them
	stepFailed  step = "failed" // another reason terminated it
	// stepExpired means that the person did not decide in time. Only device authorizations
	// have it.
	stepExpired step = "expired"
	// stepChoosing means that the person has to choose an organisation. Only held grants have it.
	stepChoosing step = "choosing"
)

// flow is one authorization that started from the link.
type flow struct {
	State   []byte `json:"state"`   // hash
	Browser []byte `json:"browser"` // hash of the cookie
	// Seed and the cookie together give the state, see [stateOf]. Answer is the fingerprint of the answer that the flow
	// has taken. Release 1.4.0 stores neither.
	Seed   string `json:"seed,omitempty"`
	Answer []byte `json:"answer,omitempty"`
	// Verifier belongs to the challenge that was sent. It is empty (and sealed) if none was
	// sent: the integration's setting may have changed when the person returns.
	Verifier    model.Sealed      `json:"verifier"`
	Number      uint64            `json:"number"` // in the verifier's label
	RedirectURI string            `json:"redirect_uri"`
	Issuer      string            `json:"issuer,omitempty"`
	IssuerSent  bool              `json:"issuer_sent,omitempty"` // according to the server's metadata
	Variables   map[string]string `json:"variables,omitempty"`
	StartedAt   time.Time         `json:"started_at"`
	ExpiresAt   time.Time         `json:"expires_at"`
	Step        step              `json:"step,omitempty"`
	// Installed reports whether the person has installed the client's app in an earlier flow.
	Installed bool `json:"installed,omitempty"`
	// Completes reports whether the link had connected the account already, without all scopes.
	Completes bool `json:"completes,omitempty"`
	// Round says whether the flow asks for the consent page, and what follows it.
	Round round `json:"round,omitempty"`
	// Withheld reports whether a first round has brought no refresh token, so that a second one follows.
	Withheld bool `json:"withheld,omitempty"`
	// KeepsFirst reports whether the account has the grant of the first round, in case this second one fails.
	KeepsFirst bool `json:"keeps_first,omitempty"`
	// PromptRefused reports whether the server has answered this second round with an error of its own.
	PromptRefused bool `json:"prompt_refused,omitempty"`
	// Judge identifies the verdict that finished the flow. A verdict recognises its own write
	// by it if the outcome of the write was not known.
	Judge   string    `json:"judge,omitempty"`
	TakenAt time.Time `json:"taken_at,omitzero"`
	Missing []string  `json:"missing,omitempty"` // scopes, of stepDone
	// Ended and Reason are the result for stepDenied and stepFailed. Older nodes do not
	// know these fields, and say that the answer was used already.
	Ended  Outcome `json:"ended,omitempty"`
	Reason string  `json:"reason,omitempty"`
	// Duplicate is the id of the duplicate that the flow has reconnected, or was refused for.
	Duplicate string `json:"duplicate,omitempty"`
	// SignedInAs is the sealed [Who] that was refused as another identity.
	SignedInAs model.Sealed `json:"signed_in_as,omitempty"`
	// HasInvalidated is as in [intake.Result], for stepFailed.
	HasInvalidated bool `json:"has_invalidated,omitempty"`
	// ReportedBrowser reports whether link:failed was sent because another browser returned.
	ReportedBrowser bool `json:"told_browser,omitempty"`
}

// ending is how an attempt to connect an account has finished.
type ending struct {
	outcome Outcome
	reason  string // see [Result]
	// duplicate is the id of the duplicate that has taken the credential, or for which it was refused.
	duplicate  string
	missing    []string     // scopes
	withheld   bool         // see [flow.Withheld]
	signedInAs model.Sealed // see [flow.SignedInAs]
	cause      error        // see [Result]
	storedAt   time.Time    // see [record.StoredAt]
	// hasInvalidated is as in [intake.Result].
	hasInvalidated bool
}

// end records how a flow has finished after its code was taken.
func (f *flow) end(e ending) {
	f.Verifier, f.Duplicate, f.Withheld = nil, e.duplicate, e.withheld
	if e.outcome == OutcomeDone {
		f.Step, f.Missing = stepDone, e.missing
	} else {
		f.Step, f.Ended, f.Reason = stepFailed, e.outcome, e.reason
		f.SignedInAs, f.HasInvalidated = e.signedInAs, e.hasInvalidated
	}
}

// failure returns how a flow has failed.
func (f *flow) failure() ending {
	return ending{outcome: f.Ended, reason: f.Reason, duplicate: f.Duplicate, signedInAs: f.SignedInAs, hasInvalidated: f.HasInvalidated}
}

// belongsTo reports whether the flow has started in the browser with a mark.
func (f *flow) belongsTo(browser string) bool {
	return isSecret(browser) && matches(f.Browser, "browser", browser)
}

// label returns the label of the sealed PKCE verifier.
func (f *flow) label(tenant, record string) model.Label {
	return model.Label{Tenant: tenant, Account: record, Field: model.FieldVerifier, Generation: f.Number}
}

// addFlow adds a flow. Beyond maxFlows it drops the oldest, but not the one by which the link knows who has used it.
func (r *record) addFlow(f flow) {
	r.Flows = append(r.Flows, f)
	if len(r.Flows) <= maxFlows {
		return
	}
	oldest := 0
	if !slices.ContainsFunc(r.Flows[1:], func(f flow) bool { return f.Step == stepDone }) && r.Flows[0].Step == stepDone {
		oldest = 1
	}
	r.Flows = slices.Delete(r.Flows, oldest, oldest+1)
}

// find returns the flow of a state.
func (r *record) find(secret string) *flow {
	var found *flow
	for i := range r.Flows {
		if matches(r.Flows[i].State, "state", secret) {
			found = &r.Flows[i]
		}
	}
	return found
}

// load reads a record. It returns ErrNoLink if there is none.
func (c *Connect) load(name string) (*record, uint64, error) {
	r, rev, err := c.links.Load(name)
	if err == nil && r.Summary != nil {
		return nil, 0, ErrNoLink
	}
	return r, rev, err
}

// change is [records.Table.Change] that also adds the events to the link's failures, and to the history of its account.
func (c *Connect) change(ctx context.Context, name string, fn func(*record) (write bool, events []model.Event, err error)) (*record, error) {
	r, written, err := c.links.Change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if r.Summary != nil {
			return false, nil, ErrNoLink
		}
		write, events, err := fn(r)
		for _, e := range events {
			if e.Type != model.EventLinkApprovalReported {
				r.noteFailure(Failure{At: e.At, Reason: e.Reason, Message: e.ProviderMessage})
			}
		}
		return write, events, err
	})
	if err == nil {
		c.addHistory(ctx, written)
	}
	return r, err
}

// noteTime is the most time for writing a line of history, because a person may wait for
// it.
const noteTime = 2 * time.Second

// addHistory adds the events of a link to the history of its account, if the account
// exists. The events are reliable. The history is not: its shard may have no leader at the
// moment.
func (c *Connect) addHistory(ctx context.Context, events []model.Event) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), noteTime)
	defer cancel()
	for _, e := range events {
		end := model.LinkFailure{Event: e.ID, Reason: e.Reason, What: model.WhatLinkFailed}
		switch e.Type {
		case model.EventLinkDenied:
			end.What = model.WhatLinkDenied
		case model.EventLinkExpired:
			end.What = model.WhatLinkExpired
		case model.EventLinkApprovalReported:
			continue
		}
		if err := c.accounts.NoteLinkFailure(ctx, e.Ref, end); err != nil && !errors.Is(err, model.ErrNotFound) {
			c.log.Warn("the end of a link could not be added to the account's history", "account", e.Ref.String(), "what", string(end.What), "reason", e.Reason, "err", err)
		}
	}
}

// event returns an event of the link's account.
func (r *record) event(t model.EventType, reason string) model.Event {
	return model.Event{
		ID: newSecret(), Type: t, Ref: r.ref(), DisplayName: r.DisplayName, User: r.User, Labels: model.LabelSetOf(r.Labels),
		At: time.Now().UTC(), Reason: reason, Integration: r.Integration,
	}
}
