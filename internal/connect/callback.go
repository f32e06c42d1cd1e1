package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/urltext"
)

// Outcome is the result of a callback.
type Outcome string

// The outcomes. Those up to OutcomeInterrupted finish the flow.
const (
	OutcomeDone          Outcome = "success"
	OutcomeDenied        Outcome = "denied"               // the person refused
	OutcomeNotGranted    Outcome = "scopes_not_granted"   // see [intake.ErrOnlyIdentity]
	OutcomeRefused       Outcome = "refused"              // the provider answered with an error
	OutcomeOtherIdentity Outcome = "other_identity"       // the user is not the one of the account
	OutcomeUnidentified  Outcome = "identity_unavailable" // the provider failed to say who the user is
	OutcomeDuplicate     Outcome = "already_connected"    // see [intake.IsAlreadyConnected]
	OutcomeIssuer        Outcome = "issuer_mismatch"
	OutcomeNoCode        Outcome = "no_code"
	OutcomeExchange      Outcome = "exchange_failed"    // the provider did not give a token for the code
	OutcomeNotAccepted   Outcome = "not_accepted"       // the provider gave a token, and grantd does not accept its answer
	OutcomeVariables     Outcome = "bad_variables"      // the callback names an impossible data centre
	OutcomeNotInstalled  Outcome = "not_installed"      // the person asked an administrator to install the app
	OutcomeNotStored     Outcome = "not_stored"         // the grant could not be stored
	OutcomeChanged       Outcome = "account_changed"    // see [ErrAccountChanged]
	OutcomeEnded         Outcome = "link_ended"         // see [ErrEnded]
	OutcomeRevoking      Outcome = "revocation_pending" // the person's earlier grant has to be revoked first
	OutcomeLate          Outcome = "flow_expired"       // the person was at the provider for too long
	OutcomeInterrupted   Outcome = "interrupted"        // the node that had the answer is gone

	OutcomeRepeated Outcome = "repeated"      // the flow has finished already, without an account
	OutcomeUsed     Outcome = "link_used"     // another flow of the link was finished
	OutcomePending  Outcome = "pending"       // another request is handling the same answer
	OutcomeBrowser  Outcome = "wrong_browser" // the state belongs to another browser
	OutcomeUnknown  Outcome = "unknown"       // the state is not known
	OutcomeTwice    Outcome = "twice"         // a parameter is given more than once
	OutcomeTryAgain Outcome = "unavailable"   // the store did not answer
)

// status returns the status that a return URL gets for an outcome.
func (o Outcome) status() string {
	switch o {
	case OutcomeDone:
		return "success"
	case OutcomeDenied:
		return "denied"
	default:
		return "error"
	}
}

// IsFailure reports whether the person has not got what they came for, and nothing is under way.
func (o Outcome) IsFailure() bool {
	return !slices.Contains([]Outcome{OutcomeDone, OutcomePending, OutcomeChoose, OutcomeApprovalReported}, o)
}

// saidByProvider reports whether the provider itself answered with an error.
func (o Outcome) saidByProvider() bool { return o == OutcomeDenied || o == OutcomeRefused }

const (
	// finishTime is the most time for an answer whose code is being exchanged. The work
	// continues if the browser disconnects. It must take much less time than lease.
	finishTime = 50 * time.Second
	// exchangeTime is the most time for the provider. It may issue tokens and then not
	// answer further requests: some time must be left to store the tokens.
	exchangeTime = 35 * time.Second
)

// Finish handles a provider's answer: the parameters of the callback, and the mark in the
// browser's cookie. It uses the state up before it presents the code. A repeated callback
// changes nothing, and gets the link's present state.
//
// integration names the integration whose own redirect URI got the answer; empty: the
// shared redirect URI got it.
func (c *Connect) Finish(ctx context.Context, integration string, params url.Values, browser string) Result {
	for name, values := range params {
		if len(values) > 1 {
			return Result{Outcome: OutcomeTwice, Cause: fmt.Errorf("the parameter %.32q is repeated", name)} // RFC 6749 section 3.1
		}
	}
	secret, name, ok := splitState(params.Get("state"))
	if !ok {
		return Result{Outcome: OutcomeUnknown, Cause: errors.New("the callback has no state, or none that a link has made")}
	}
	if out, isApproval := c.finishApproval(ctx, params); isApproval {
		return out
	}
	v := verdict{at: integration, params: params, secret: secret, browser: browser, now: time.Now().UTC(), id: newSecret()}
	r, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		v.integration, _ = c.integration(r.Integration)
		v.misdirected = !v.integration.takesCallbackAt(v.at)
		v.closed = c.checkNotEnded(r)
		write, events, err := v.judge(r)
		if len(events) > 0 {
			c.offerApproval(name, r, &v, &events[0])
			r.noteFailure(Failure{At: events[0].At, Reason: events[0].Reason, Message: v.errorDescription()})
		}
		return write, events, err
	})
	if errors.Is(err, ErrNoLink) {
		return Result{Outcome: OutcomeUnknown}
	}
	if err != nil {
		return Result{Outcome: OutcomeTryAgain, Cause: fmt.Errorf("the callback could not be recorded: %w", err)}
	}
	v.cause = v.causeOfRefusal()
	switch v.outcome {
	case OutcomeUnknown:
		if r.UsedAt.IsZero() {
			return Result{Outcome: OutcomeUnknown, Cause: v.cause}
		}
	case outcomeConsent:
		return c.askConsent(ctx, name, r, &v)
	case outcomeNextRound:
		return c.nextRound(ctx, name, r, &v)
	case outcomeTake:
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), finishTime)
		defer cancel()
		if r = c.complete(ctx, name, r, &v); v.withheld {
			return c.nextRound(ctx, name, r, &v)
		}
	}
	out := c.result(ctx, name, r, v.caller())
	if out.Outcome == OutcomeRepeated && out.Again != "" && v.allowsAfterAll() {
		if started, err := c.startAgain(ctx, name, secret, browser); err == nil { // Otherwise the page has a button for that.
			return Result{Outcome: OutcomePending, ReturnURL: started.URL}
		}
	}
	return out
}

// allowsAfterAll reports whether the person has gone back to the provider's page after an error, and has consented.
// The state is used up, so a new flow must fetch that consent, which most providers then give without a question.
func (v *verdict) allowsAfterAll() bool {
	return v.flow.Ended.saidByProvider() && v.code() != "" && !v.params.Has("error")
}

// outcomeTake means that the answer is good so far, and that its state is used up.
const outcomeTake Outcome = "take"

// verdict judges an answer. It starts again if the record was changed meanwhile.
type verdict struct {
	at              string // the integration whose own redirect URI got the answer; empty: the shared one got it
	params          url.Values
	secret, browser string
	now             time.Time
	id              string // identifies this verdict in the flow that it finishes
	integration     linkIntegration
	// misdirected reports whether the answer came to a redirect URI that the integration's
	// server does not have. Another server made it then (RFC 9700 section 4.4.2.2).
	misdirected bool
	closed      error // the result of [Connect.checkNotEnded]

	ending                 // zero: the answer changes nothing
	providerMessage string // why the provider refused the code, in its own words
	flow            flow
}

// judge decides on an answer, and records the result in its flow.
func (v *verdict) judge(r *record) (write bool, events []model.Event, err error) {
	f := r.find(v.secret)
	if f != nil && f.Judge == v.id {
		return false, nil, nil // an earlier write succeeded after all
	}
	v.ending = ending{}
	if f == nil {
		v.outcome = OutcomeUnknown
		return false, nil, nil
	}
	if !f.belongsTo(v.browser) {
		if f.ReportedBrowser || !r.UsedAt.IsZero() {
			return false, nil, nil
		}
		f.ReportedBrowser = true
		return true, []model.Event{r.event(model.EventLinkFailed, string(OutcomeBrowser))}, nil
	}
	defer func() { v.flow = *f }()
	if !r.takesAnswer(f, v.now) {
		return false, nil, nil
	}
	v.outcome, v.reason = v.outcomeOf(f)
	if v.outcome == outcomeConsent {
		return false, nil, nil // another flow goes on
	}
	f.Judge, f.Answer = v.id, v.fingerprint()
	if v.outcome == outcomeTake {
		f.Step, f.TakenAt = stepTaken, v.now
		return true, nil, nil
	}
	if v.forgivesSecondRound(r, f) {
		return true, nil, nil
	}
	f.Ended, f.Reason = v.outcome, v.reason
	if v.outcome == OutcomeDenied {
		f.Step = stepDenied
		return true, []model.Event{r.event(model.EventLinkDenied, v.reason)}, nil
	}
	f.Step = stepFailed
	return true, []model.Event{r.event(model.EventLinkFailed, v.eventReason())}, nil
}

// eventReason returns the reason in the event of a failed flow.
func (v *verdict) eventReason() string {
	if v.reason != "" {
		return v.reason
	}
	return string(v.outcome)
}

// takesAnswer reports whether an answer can still finish a flow.
func (r *record) takesAnswer(f *flow, now time.Time) bool {
	isOpen := f.Step == stepStarted || f.Step == stepTaken
	return isOpen && (r.UsedAt.IsZero() || f.Completes) && !r.isExchanging(now)
}

// isExchanging reports whether a node is exchanging the code of one of the link's flows.
func (r *record) isExchanging(now time.Time) bool {
	return slices.ContainsFunc(r.Flows, func(f flow) bool { return f.isExchanging(now) })
}

func (f *flow) isExchanging(now time.Time) bool {
	return f.Step == stepTaken && now.Sub(f.TakenAt) < lease
}

// outcomeOf returns the outcome that the provider's answer leads to.
func (v *verdict) outcomeOf(f *flow) (Outcome, string) {
	p := v.params
	switch {
	case f.Step == stepTaken:
		return OutcomeInterrupted, "" // the code may be used already
	case errors.Is(v.closed, ErrEnded):
		return OutcomeEnded, ""
	case !v.now.Before(f.ExpiresAt):
		return OutcomeLate, ""
	case v.misdirected || !v.issuerMatches(f):
		return OutcomeIssuer, ""
	case slices.Contains(refusalCodes, p.Get("error")):
		return OutcomeDenied, "access_denied"
	case p.Has("error"):
		return OutcomeRefused, clean(p.Get("error"))
	}
	if v.integration.installs() && !f.Installed {
		if outcome := v.installed(); outcome != outcomeTake {
			return outcome, ""
		}
	}
	if code := v.code(); code == "" || len(code) > maxCode {
		return OutcomeNoCode, ""
	}
	return outcomeTake, ""
}

// code returns the code, which some providers send under another name than RFC 6749 section
// 4.1.2.
func (v *verdict) code() string {
	return v.params.Get(cmp.Or(v.integration.Entry.CallbackCodeParameter, "code"))
}

// maxCode is the longest code that is accepted, in bytes.
const maxCode = 8 << 10

// issuerMatches compares the issuer that the answer names with the issuer of the request
// (RFC 9207 section 2.4), so that the answer of one server is not taken for another's. If
// the issuer of the request is not known, the answer must name the host to which the person
// was sent, or the host that gets the code. The code then returns to the server that issued
// it.
func (v *verdict) issuerMatches(f *flow) bool {
	iss, sent := v.params.Get("iss"), v.params.Has("iss")
	switch {
	case !sent:
		return !v.integration.Entry.AuthorizationResponseIss && !f.IssuerSent
	case f.Issuer != "":
		return urltext.SameIssuer(iss, f.Issuer)
	}
	named, err := url.Parse(iss)
	if err != nil || named.Host == "" {
		return false
	}
	with, err := hosts.WithVariables(&v.integration.Entry, f.Variables)
	if err != nil {
		return false
	}
	return slices.ContainsFunc([]string{with.AuthorizationURL, with.TokenURL}, func(endpoint string) bool {
		address, err := hosts.Fill(with, endpoint)
		if err != nil {
			return false // a variable that the provider itself returns proves nothing
		}
		asked, err := url.Parse(address)
		return err == nil && originOf(named) == originOf(asked)
	})
}

// refusalCodes are the error codes for a person's refusal: that of RFC 6749 section
// 4.1.2.1, and those of LinkedIn, Apple and Microsoft's administrators, which no other provider uses for
// anything else.
var refusalCodes = []string{"access_denied", "user_cancelled_login", "user_cancelled_authorize", "permission_denied"}

// CleanErrorCode returns a provider's error code as a page may show it.
func CleanErrorCode(code string) string { return clean(code) }

// clean removes everything from an error code except letters, digits and . _ -.
func clean(code string) string {
	if len(code) > 64 {
		code = code[:64]
	}
	code = strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '_' || r == '-' {
			return r
		}
		return '_'
	}, code)
	if code == "" {
		return "unknown_error"
	}
	return code
}

// fingerprint tells a reload from a second answer, which comes if the person goes back to the provider's page. It is
// nil if the callback has nothing but the state.
func (v *verdict) fingerprint() []byte {
	if len(v.params) == 1 {
		return nil
	}
	return hashOf("answer", v.params.Encode())
}

func (v *verdict) caller() caller {
	return caller{browser: v.browser, secret: v.secret, answer: v.fingerprint(), finished: v.ending}
}
