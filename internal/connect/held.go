package connect

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/profile"
)

// Whoever has a link can consent, so a link that was passed on would attach the receiver's data to the sender's
// account. A link with a ConfirmURL therefore stores no account. It holds the grant in its own record, and sends
// the browser that has consented to the application with a code. Only the application knows who is signed in there.

// ConfirmTTL is how long a link holds a grant. It leaves the person time to sign in to the application.
const ConfirmTTL = 10 * time.Minute

// held is the grant that a link has brought, and what became of it.
type held struct {
	Code []byte `json:"code"` // hash
	// Grant is a sealed [heldImport]. It is removed once the account or a revocation has the tokens.
	Grant   model.Sealed `json:"grant,omitempty"`
	GrantID []byte       `json:"grant_id,omitempty"`
	Until   time.Time    `json:"until"`
	// PersonIncomplete is [model.Person.Incomplete], for readers who do not open Grant.
	PersonIncomplete bool `json:"person_incomplete,omitempty"`
	// Step is stepStarted until the application answers, and stepTaken from a confirmation until the account is
	// stored. It finishes as stepDone, or as stepFailed with a Reason. Each change is one conditional write, so a
	// grant is never both confirmed and dropped for being late.
	Step    step      `json:"step,omitempty"`
	Reason  string    `json:"reason,omitempty"`
	TakenAt time.Time `json:"taken_at,omitzero"`
	// Choices is the number of organisations among which the person of the flow with the state Flow chooses; 0: there
	// is no choice. Step is stepChoosing until Choice is set, which counts from 1.
	Choices int    `json:"choices,omitempty"`
	Choice  int    `json:"choice,omitempty"`
	Flow    []byte `json:"flow,omitempty"`
	// FurtherChoices are the other numbers that the person has chosen, if AllowsSeveral is set. Release 1.4.0 ignores them.
	FurtherChoices []int `json:"further_choices,omitempty"`
	AllowsSeveral  bool  `json:"allows_several,omitempty"`
	// ChoseNothing is set once the person has sent the form without a choice.
	ChoseNothing bool `json:"chose_nothing,omitempty"`
	// Copy is set if the grant is that of the link's install.
	Copy *installCopy `json:"copy,omitempty"`
	// The provider has issued the grant between SentAt and ReceivedAt. Releases before 1.3.0 store neither.
	SentAt     time.Time `json:"sent_at,omitzero"`
	ReceivedAt time.Time `json:"received_at,omitzero"`
	// Loan is set if a repair has given the tokens to an existing account.
	Loan *intake.Loan `json:"loan,omitempty"`
	// Missing are the scopes that the stored account lacks.
	Missing []string `json:"missing,omitempty"`
	// SignedInAs is as in [flow].
	SignedInAs model.Sealed `json:"signed_in_as,omitempty"`
}

// heldImport is the part of a model.Import that the link's record does not have. It exists only to be sealed.
type heldImport struct {
	DisplayName      string            `json:"name"`
	Kind             model.Kind        `json:"kind"`
	Username         string            `json:"username"`
	Access           []byte            `json:"access"`
	Renewal          []byte            `json:"renewal"`
	TokenType        string            `json:"token_type"`
	ExpiresAt        time.Time         `json:"expires_at"`
	RefreshExpiresAt time.Time         `json:"refresh_expires_at"`
	Scopes           []string          `json:"scopes"`
	RequestedScopes  []string          `json:"requested_scopes"`
	Variables        map[string]string `json:"variables"`
	Facts            map[string]string `json:"facts"`
	Subject          []byte            `json:"subject"`
	Aliases          [][]byte          `json:"aliases"`
	Identity         model.Identity    `json:"identity,omitempty"`
	Renames          bool              `json:"renames"`
	SecondGrantID    []byte            `json:"wider_grant_id"`
	Profile          *model.Profile    `json:"profile,omitempty"`
	Secrets          map[string]string `json:"secrets,omitempty"`
}

func (r *record) holdsGrant() bool { return r.Held != nil && len(r.Held.Grant) > 0 }

// holdsGrantOf reports whether the link still holds the grant that an earlier reading of it has. A link that is
// reopened holds one grant after another.
func (r *record) holdsGrantOf(earlier *record) bool {
	return r.holdsGrant() && bytes.Equal(r.Held.Code, earlier.Held.Code)
}

// heldLabel returns the label of the sealed grant.
func (r *record) heldLabel(name string) model.Label {
	return model.Label{Tenant: r.Tenant, Account: name, Field: model.FieldHeldGrant}
}

// confirmationOf derives the secret of a code from what only the consenting browser knows. So a page that is
// loaded twice gets the same code, although only its hash is stored. attempt is the secret of a flow, or the name of
// the link for entered values.
func confirmationOf(attempt, browser string) string {
	return encoding.EncodeToString(hashOf("confirmation", attempt+"\x00"+browser))
}

// toConfirmation returns the link's ConfirmURL with the code in its query. Like a state, the code also names the
// record.
func (r *record) toConfirmation(name, secret string) string {
	u, err := url.Parse(r.ConfirmURL) // it was checked when the link was made
	if err != nil {
		return ""
	}
	parameter := "code"
	if r.PageConfirms {
		parameter = pageCodeParameter
	}
	q := u.Query()
	q.Set(parameter, joinState(secret, name))
	u.RawQuery = q.Encode()
	return u.String()
}

// hold stores a grant in its link. The same write stores what also changes in the record.
func (c *Connect) hold(ctx context.Context, name string, r *record, grant intake.Grant, secret string, state []byte, also func(*record)) error {
	in := grant.Import
	s := model.Pack(in.Credential)
	plain, err := json.Marshal(heldImport{
		DisplayName: in.DisplayName, Kind: s.Kind, Username: s.Username, Access: []byte(s.Access.Reveal()), Renewal: []byte(s.Renewal.Reveal()),
		TokenType: in.TokenType, ExpiresAt: in.ExpiresAt, RefreshExpiresAt: in.RefreshExpiresAt, Scopes: in.Scopes, RequestedScopes: in.RequestedScopes,
		Variables: in.Variables, Facts: in.Facts, Subject: in.Subject, Aliases: in.Aliases, Identity: in.Identity, Renames: in.Renames, SecondGrantID: in.SecondGrantID,
		Profile: in.Profile, Secrets: in.Secrets.Reveal(),
	})
	if err != nil {
		return err
	}
	_, err = c.change(ctx, name, func(now *record) (bool, []model.Event, error) {
		if now.Held != nil && matches(now.Held.Code, "code", secret) {
			return false, nil, nil // an earlier write succeeded after all
		} else if now.Held != nil {
			return false, nil, ErrUsed
		}
		if err := c.checkNotEnded(now); err != nil {
			return false, nil, err
		}
		sealed, err := c.sealer.Seal(ctx, r.heldLabel(name), model.NewSecret(string(plain)))
		now.UsedAt = time.Now().UTC()
		now.Held = &held{Code: hashOf("code", secret), Grant: sealed, GrantID: in.GrantID, SentAt: grant.SentAt, ReceivedAt: grant.ReceivedAt, Loan: grant.Loan}
		now.Held.PersonIncomplete = in.Identity.Person().Incomplete
		now.holdUntil(now.UsedAt.Add(ConfirmTTL))
		if r.asksForChoice(&in) {
			now.Held.Step, now.Held.Choices, now.Held.Flow = stepChoosing, len(in.Profile.Organisations), state
			now.Held.AllowsSeveral = in.Profile.AllowsSeveral
		}
		also(now)
		return true, nil, err
	})
	return err
}

// holdUntil sets the time after which the held grant is dropped.
func (r *record) holdUntil(until time.Time) {
	r.Held.Until = until
	r.KeepUntil = until.Add(model.RevocationRetryPeriod) // the sweep must not take a grant that is still to be revoked
}

// waits reports whether the grant waits for the person's choice or the application's answer.
func (h *held) waits() bool { return h.Step == stepChoosing || h.Step == stepStarted }

// openHeld returns the import that a link holds, limited to the organisations that the person has chosen.
func (c *Connect) openHeld(ctx context.Context, name string, r *record) (model.Import, error) {
	plain, err := c.sealer.Open(ctx, r.heldLabel(name), r.Held.Grant)
	if err != nil {
		return model.Import{}, err
	}
	var h heldImport
	if json.Unmarshal([]byte(plain.Reveal()), &h) != nil { // the error could quote a secret
		return model.Import{}, fmt.Errorf("%w: the grant of a link cannot be decoded", model.ErrSealed)
	}
	slots := model.Slots{Kind: h.Kind, Username: h.Username, Access: model.NewSecret(string(h.Access)), Renewal: model.NewSecret(string(h.Renewal))}
	in := model.Import{
		Ref: r.ref(), DisplayName: h.DisplayName, User: r.User, Labels: r.Labels, Integration: r.Integration, Credential: slots.Unpack(),
		TokenType: h.TokenType, ExpiresAt: h.ExpiresAt, RefreshExpiresAt: h.RefreshExpiresAt, Scopes: h.Scopes, RequestedScopes: h.RequestedScopes,
		Variables: h.Variables, Facts: h.Facts, Subject: h.Subject, Aliases: h.Aliases, Renames: h.Renames, GrantID: r.Held.GrantID, SecondGrantID: h.SecondGrantID,
		AllowOtherIdentity: r.AllowOtherIdentity, Reauthorise: true, Identity: h.Identity, MoveFrom: r.MoveFrom,
		Profile: h.Profile, Secrets: model.FurtherSecretsOf(h.Secrets),
	}
	if choice := r.Held.Choice; choice > 0 {
		profile.Choose(&in, append([]int{choice}, r.Held.FurtherChoices...))
	}
	return in, nil
}

// heldGrant returns the grant that a link holds.
func (c *Connect) heldGrant(ctx context.Context, name string, r *record) (intake.Grant, error) {
	in, err := c.openHeld(ctx, name, r)
	if err != nil {
		return intake.Grant{}, err
	}
	h := r.Held
	g := intake.Grant{Import: r.redirected(in), WaitsIn: name, OutcomeID: h.outcomeID(name), ReceivedAt: cmp.Or(h.ReceivedAt, r.UsedAt), Loan: h.Loan}
	if copied := h.Copy; copied != nil && copied.Account != "" {
		g.Loan = &intake.Loan{Tenant: r.Tenant, Account: copied.Account}
	} else if copied != nil {
		var isTaken bool
		isTaken, err = c.installs.IsTakenBy(r.Install, name)
		g.ReceivedAt, g.IsCopy = copied.ReceivedAt, !isTaken
	}
	g.SentAt = cmp.Or(h.SentAt, g.ReceivedAt)
	return g, err
}

// holding returns the links of a group that hold a grant, by the names of their records.
func (c *Connect) holding(group string) (map[string]*record, error) {
	all := make(map[string]*record)
	return all, c.links.EachIn(group, "", func(name string, r *record) error {
		if r.holdsGrant() {
			all[name] = r
		}
		return nil
	})
}

// waiting describes the grant that a link holds.
func (r *record) waiting(name string) *intake.Waiting {
	return &intake.Waiting{
		ID: name, Integration: r.Integration, Target: r.ref(), User: r.User,
		GrantID: r.Held.GrantID, IsIdentifiable: r.Held.PersonIncomplete,
	}
}

// HasWaiting implements intake.Place.
func (c *Connect) HasWaiting(groups []string, matches func(*intake.Waiting) bool) (bool, error) {
	return c.links.Any(groups, func(name string, r *record) bool {
		if !r.holdsGrant() {
			return false
		}
		isInAccount := r.Held.Loan != nil || r.Held.Copy != nil && r.Held.Copy.Account != ""
		w := r.waiting(name)
		w.OpenVariables = func(ctx context.Context) (map[string]string, error) {
			in, err := c.openHeld(ctx, name, r)
			return in.Variables, err
		}
		return r.Held.Step != stepFailed && !isInAccount && matches(w)
	})
}
