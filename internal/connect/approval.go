package connect

import (
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/approvalrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
)

// At some providers, a person cannot consent until an administrator has approved the client. A failed flow then
// gets an approval link, which the person forwards. It is a part of the link's record, and so ends with the link's
// key, user and tenant.
//
// The provider does not sign its answer to the administrator, and reports nothing to the client about it, so whoever has
// the approval link can forge that answer. It therefore only causes an event. It connects nothing, and does not
// decide whether or for how long the person's link works. That is also why an approval link is no credential: it
// is stored, and sent in events, as it is.

const (
	// ApprovalTTL is how long an approval link works.
	ApprovalTTL = 14 * 24 * time.Hour
	// afterApproval is how much longer a link with [Options.WaitForApproval] works than its approval link.
	afterApproval = 7 * 24 * time.Hour

	// ApprovalPath begins the paths of approval links.
	ApprovalPath = "/connect/approval/"
)

// The outcomes of an administrator's return from the provider.
const (
	OutcomeApprovalReported Outcome = "approval_reported"
	OutcomeNotApproved      Outcome = "not_approved"
	OutcomeApprovalEnded    Outcome = "approval_ended" // see [ErrApprovalEnded]
)

// ErrApprovalEnded means that an approval link has expired, or that the person's link was used or invalidated. Its
// holder does not learn which.
var ErrApprovalEnded = errors.New("the approval link has ended")

// approval is the stored form of an approval link.
type approval struct {
	Secret    string    `json:"secret"`
	ExpiresAt time.Time `json:"expires_at"`
	// IntegrationCreatedAt distinguishes the link's integration from a later one with the same id.
	IntegrationCreatedAt time.Time `json:"integration_created_at"`
	// Flow is the number of the newest flow that was offered the link. The other fields describe that flow.
	Flow       uint64            `json:"flow"`
	Variables  map[string]string `json:"variables,omitempty"`
	Required   bool              `json:"required,omitempty"`
	ReportedAt time.Time         `json:"reported_at,omitzero"`
}

// Approval is an approval link, as the person and the application see it.
type Approval struct {
	URL       string
	ExpiresAt time.Time
	// Required reports whether the provider has said that the person needs an approval.
	Required bool
	// ReportedAt is when an approval was reported since the person's last failed attempt; zero: none was.
	ReportedAt time.Time
}

// hasOpenApproval reports whether a link has an approval link that works, unless the link was invalidated.
func (r *record) hasOpenApproval(now time.Time) bool {
	return r.Approval != nil && r.UsedAt.IsZero() && now.Before(r.Approval.ExpiresAt)
}

// isApproval reports whether a secret is that of the link's approval link.
func (r *record) isApproval(secret string) bool {
	return r.Approval != nil && subtle.ConstantTimeCompare([]byte(r.Approval.Secret), []byte(secret)) == 1
}

// approvalOf returns the approval link of a link, or nil if it has none that works.
func (c *Connect) approvalOf(name string, r *record) *Approval {
	if c.checkApproval(r) != nil {
		return nil
	}
	a := r.Approval
	return &Approval{URL: c.public + ApprovalPath + joinState(a.Secret, name), ExpiresAt: a.ExpiresAt, Required: a.Required, ReportedAt: a.ReportedAt}
}

// providerError returns the code and the description of the provider's error that has terminated a flow.
func (v *verdict) providerError() (code, description string, ok bool) {
	if v.outcome == OutcomeExchange {
		return v.reason, v.providerMessage, true
	}
	return v.params.Get("error"), v.params.Get("error_description"), v.outcome.saidByProvider()
}

// offerApproval gives an approval link to a flow that has just failed, if an approval may help. It changes the
// record, and the event about the failure.
func (c *Connect) offerApproval(name string, r *record, v *verdict, failure *model.Event) {
	code, description, ok := v.providerError()
	if !ok {
		return
	}
	entry, err := hosts.WithVariables(&v.integration.Entry, v.flow.Variables)
	if err != nil || !approvalrules.HasPage(entry) {
		return
	}
	if v.outcome != OutcomeDenied && !approvalrules.Of(entry).MayNeedApproval(code, description) {
		return
	}
	if r.Approval == nil && r.UsedAt.IsZero() {
		c.addApproval(r, v.integration, v.now)
	}
	if !r.hasOpenApproval(v.now) {
		return
	}
	r.Approval.Flow = v.flow.Number
	r.Approval.Variables = v.flow.Variables
	r.Approval.Required = approvalrules.Of(entry).RequiresApproval(code, description)
	r.Approval.ReportedAt = time.Time{} // An earlier report has not helped, so the next one is news.
	if offered := c.approvalOf(name, r); offered != nil {
		failure.ApprovalURL, failure.ApprovalRequired = offered.URL, offered.Required
		message := cmp.Or(v.errorDescription(), failure.ProviderMessage)
		r.noteFailure(Failure{At: failure.At, Reason: failure.Reason, Message: message, ApprovalOffered: true, ApprovalRequired: offered.Required})
	}
}

// addApproval adds an approval link to a record, if the cluster can store another.
func (c *Connect) addApproval(r *record, in linkIntegration, now time.Time) {
	if err := c.checkApprovalRoom(r.Tenant); err != nil {
		c.log.Warn("a person gets no approval link", "account", r.ref().String(), "err", err)
		return
	}
	r.Approval = &approval{Secret: newSecret(), ExpiresAt: now.Add(ApprovalTTL), IntegrationCreatedAt: in.CreatedAt}
	r.KeepUntil = r.Approval.ExpiresAt.Add(keepAfter)
	if r.WaitForApproval {
		r.ExpiresAt = r.Approval.ExpiresAt.Add(afterApproval)
		r.KeepUntil = r.ExpiresAt.Add(keepAfter)
	}
}

// checkApproval returns [ErrApprovalEnded] unless the approval link of a record works.
func (c *Connect) checkApproval(r *record) error {
	if !r.hasOpenApproval(time.Now()) {
		return ErrApprovalEnded
	}
	in, exists := c.integration(r.Integration)
	isSameIntegration := exists && in.CreatedAt.Equal(r.Approval.IntegrationCreatedAt)
	if !isSameIntegration || in.Entry.ApprovalURL == "" {
		return ErrApprovalEnded
	}
	err := c.checkNotEnded(r)
	if errors.Is(err, ErrEnded) {
		return ErrApprovalEnded
	}
	return err
}

// openApproval reads the record of an approval link that works, and its integration.
func (c *Connect) openApproval(link string) (*record, linkIntegration, error) {
	secret, name, ok := splitState(link)
	if !ok {
		return nil, linkIntegration{}, ErrNoLink
	}
	r, _, err := c.load(name)
	if err != nil {
		return nil, linkIntegration{}, err
	}
	if !r.isApproval(secret) {
		return nil, linkIntegration{}, ErrNoLink
	}
	in, _ := c.integration(r.Integration)
	return r, in, c.checkApproval(r)
}

// LookApproval returns what an administrator is asked to approve. The view names no person, account or tenant.
// Errors: [ErrNoLink] and [ErrApprovalEnded].
func (c *Connect) LookApproval(link string) (View, error) {
	r, in, err := c.openApproval(link)
	if err != nil {
		return View{}, err
	}
	v := View{Product: in.DisplayName, Provider: in.ProviderName, Branding: in.Branding, Logo: ProviderLogo(in.Integration), Scopes: in.describeScopes(r.consentScopes(&in.Entry))}
	if page, err := url.Parse(in.Entry.ApprovalURL); err == nil && page.Scheme == "http" {
		v.PlainOrigins = []string{originOf(page)}
	}
	return v, nil
}

// StartApproval returns the provider's page for an approval link. It stores nothing: the link is the state, so
// any number of people can follow it, in any browser. Errors are those of [Connect.LookApproval] and of the provider.
func (c *Connect) StartApproval(ctx context.Context, link string) (string, error) {
	r, in, err := c.openApproval(link)
	if err != nil {
		return "", err
	}
	if err := in.Pause.Err(); err != nil {
		return "", err
	}
	asks := authorization(r, &flow{Variables: r.Approval.Variables, RedirectURI: c.redirectURI(in)}, link, "", model.Secret{})
	asks.Approves = true
	address, _, err := c.provider.Authorize(ctx, asks)
	return address, err
}

// finishApproval handles an administrator's return from the provider. It returns false if the state is not an
// approval link.
func (c *Connect) finishApproval(ctx context.Context, params url.Values) (Result, bool) {
	link := params.Get("state")
	r, in, err := c.openApproval(link)
	if r == nil {
		return Result{}, false
	}
	out := Result{Product: in.DisplayName, Provider: in.ProviderName, Branding: in.Branding, Logo: ProviderLogo(in.Integration)}
	isClaimed := approvalrules.Of(&in.Entry).ClaimsApproval(params)
	if err == nil && isClaimed {
		_, name, _ := splitState(link)
		_, err = c.change(ctx, name, c.reportApproval)
	}
	switch {
	case errors.Is(err, ErrApprovalEnded), errors.Is(err, ErrNoLink):
		out.Outcome = OutcomeApprovalEnded
	case err != nil:
		out.Cause = fmt.Errorf("the reported approval could not be stored: %w", err)
		out.Outcome = OutcomeTryAgain
	case isClaimed:
		out.Outcome = OutcomeApprovalReported
	default:
		out.Outcome = OutcomeNotApproved
		if params.Has("error") {
			out.Reason = clean(params.Get("error"))
		}
	}
	return out, true
}

// reportApproval records a report, with at most one event for each failed attempt of the person.
func (c *Connect) reportApproval(r *record) (write bool, events []model.Event, err error) {
	if err := c.checkApproval(r); err != nil || !r.Approval.ReportedAt.IsZero() {
		return false, nil, err
	}
	r.Approval.ReportedAt = time.Now().UTC()
	return true, []model.Event{r.event(model.EventLinkApprovalReported, "")}, nil
}
