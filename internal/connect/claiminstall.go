package connect

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
)

// A link can claim an install that has started at the provider; package install keeps those. The installer confirms
// on the link's page, and the link then holds a copy of the grant. It takes the install only when the application has
// confirmed the user. Until then the grant belongs to the install, so a link that fails costs the installer nothing.

// Errors of installs.
var (
	// ErrNoInstall means that there is no such install, or that it has expired.
	ErrNoInstall = errors.New("no such install")
	// ErrInstallClaimed means that another link has claimed the install.
	ErrInstallClaimed = errors.New("the install was claimed already")
	// ErrOtherBrowser means that the install has started in another browser.
	ErrOtherBrowser = errors.New("the install belongs to another browser")
)

// Installs has the unclaimed installs. An install.Store is one.
type Installs interface {
	// Open returns an install that can be claimed. Errors: [ErrNoInstall], [ErrInstallClaimed].
	Open(ctx context.Context, id string) (Install, error)
	// CheckBrowser returns [ErrOtherBrowser] unless the cookie is that of the installing browser.
	CheckBrowser(id, cookie string) error
	// Take gives an install to one link, which can repeat the call. With withTokens, it returns [ErrNoInstall] if
	// the install's tokens have stopped working. Other errors are those of Open.
	Take(ctx context.Context, id, link string, withTokens bool) error
	// IsTakenBy reports whether Take has succeeded for a link.
	IsTakenBy(id, link string) (bool, error)
}

// Install is what an install has brought.
type Install struct {
	ID          string
	Integration string
	Variables   map[string]string
	Grant       model.Grant // It has a Profile.
	// The provider has issued the grant between SentAt and ReceivedAt.
	SentAt, ReceivedAt time.Time
	// ReturnURL is the provider's page to which the person must go back; empty: there is none.
	ReturnURL string
	// Spent is set if Grant has no tokens, because an existing account has them, or a node of release 1.2.0 has erased
	// outdated ones. TakenBy is that account.
	Spent   bool
	TakenBy model.Ref
}

// GrantFor returns the install's grant. into describes its account, and is empty while there is none.
func (i *Install) GrantFor(into model.Import) intake.Grant {
	into.Integration, into.Variables = i.Integration, i.Variables
	g := intake.Grant{Import: i.Grant.Import(into, i.ReceivedAt), OutcomeID: i.ID, Answer: &i.Grant, SentAt: i.SentAt, ReceivedAt: i.ReceivedAt}
	if i.TakenBy != (model.Ref{}) {
		g.Loan = &intake.Loan{Tenant: i.TakenBy.Tenant, Account: i.TakenBy.ID}
	}
	return g
}

// installCopy marks a held grant as the copy of an install's grant.
type installCopy struct {
	// Account is the id of the account that has the tokens already. The copy has none then.
	Account string `json:"account,omitempty"`
	// ReceivedAt is that of the install.
	ReceivedAt time.Time `json:"received_at,omitzero"`
}

// prepareClaim checks a request for a link that claims an install, and adds what the install says. It returns the
// provider's page to which the person must go back.
func (c *Connect) prepareClaim(ctx context.Context, n *NewLink) (returnURL string, err error) {
	if n.Install == "" {
		return "", nil
	}
	if n.ConfirmURL == "" {
		return "", &model.FieldError{Field: "confirm_url", Text: "is missing; a link that claims an install needs one, because only your application knows who is signed in"}
	}
	install, err := c.installs.Open(ctx, n.Install)
	if err != nil {
		return "", err
	}
	if install.Integration != n.Integration {
		return "", &model.FieldError{Field: "integration", Text: "is not that of the install"}
	}
	n.Variables = merge(n.Variables, install.Variables)
	return install.ReturnURL, nil
}

// ClaimsInstall reports whether a link claims an install. Such a link has [Connect.LookAtClaim] and
// [Connect.ClaimInstall] in place of Look and Start.
func (c *Connect) ClaimsInstall(link string) bool {
	r, _, err := c.load(recordOf(link))
	return err == nil && r.Install != ""
}

// LookAtClaim returns the page on which the installer confirms a claim. cookie is the browser's cookie for installs.
// Errors are those of [Connect.Look] and [Installs].
func (c *Connect) LookAtClaim(ctx context.Context, link, cookie string) (View, error) {
	r, in, install, err := c.openClaim(ctx, link, cookie)
	if err != nil {
		return View{}, err
	}
	return View{
		Product: in.DisplayName, Provider: in.ProviderName, Branding: in.Branding, Logo: ProviderLogo(in.Integration),
		Who: whoInFull(install.Grant.Profile), PlainOrigins: plainOrigins(&in.Entry, r),
	}, nil
}

func (c *Connect) openClaim(ctx context.Context, link, cookie string) (r *record, in linkIntegration, install Install, err error) {
	if r, in, err = c.open(ctx, link); err != nil {
		return nil, in, install, err
	}
	if err = c.installs.CheckBrowser(r.Install, cookie); err != nil {
		return nil, in, install, err
	}
	install, err = c.installs.Open(ctx, r.Install)
	return r, in, install, err
}

// whoInFull names an external account without a mask, because its installer has to recognise it. Anybody can choose
// a name, so an organisation also shows its id.
func whoInFull(p *model.Profile) Who {
	who := Who{Person: cmp.Or(p.Holder.Email, p.Holder.Name), More: len(p.Organisations) > maxNamed}
	for _, o := range p.Organisations[:min(len(p.Organisations), maxNamed)] {
		name := o.ID
		if o.Name != "" && o.Name != o.ID {
			name = o.Name + " (" + o.ID + ")"
		}
		who.Organisations = append(who.Organisations, name)
	}
	if len(who.Organisations) == 0 {
		who.Person = cmp.Or(who.Person, p.Holder.ID)
	}
	return who
}

// ClaimInstall takes the installer's confirmation. The result leads to the callback, which goes on as after a consent.
// If the install's tokens cannot serve the link, it leads to the provider for a new consent. browser is as for
// [Connect.Start]. A form that is sent twice has the same result.
func (c *Connect) ClaimInstall(ctx context.Context, link, cookie, browser string) (Started, error) {
	name := recordOf(link)
	seed := encoding.EncodeToString(hashOf("claim seed", link+"\x00"+cookie))
	if !isSecret(browser) {
		browser = encoding.EncodeToString(hashOf("claim browser", cookie))
	}
	secret := stateOf(browser, seed)
	toCallback := Started{URL: c.public + "/callback?" + url.Values{"state": {joinState(secret, name)}}.Encode(), Browser: model.NewSecret(browser)}
	if r, _, err := c.load(name); err == nil && r.find(secret) != nil {
		return toCallback, nil
	}
	r, in, install, err := c.openClaim(ctx, link, cookie)
	if err != nil {
		return Started{}, err
	}
	grant := install.GrantFor(r.into(nil))
	grant.WaitsIn = r.Install
	if in.fetches() {
		installation(&grant.Import)
		c.nameAsProvider(ctx, &grant.Import)
	}
	now := time.Now().UTC()
	done := flow{State: hashOf("state", secret), Browser: hashOf("browser", browser), Seed: seed, StartedAt: now, ExpiresAt: now, Step: stepDone}
	plan, err := c.intake.PlanClaim(ctx, grant, c.request(name, r))
	switch {
	case errors.Is(err, intake.ErrConnectedElsewhere):
		return toCallback, c.refuseClaim(ctx, name, done)
	case err != nil:
		return Started{}, err
	case plan.NeedsConsent:
		return c.begin(ctx, name, r, in, browser, flow{Variables: r.Variables})
	case plan.Account.ID != "": // The account keeps its tokens, and its choice of an organisation.
		grant.Credential, grant.Profile = model.OAuthGrant{}, &model.Profile{Holder: install.Grant.Profile.Holder}
	}
	grant.Loan = nil // installCopy has it.
	err = c.hold(ctx, name, r, grant, confirmationOf(secret, browser), done.State, func(r *record) {
		r.Flows = append(r.Flows, done)
		r.Held.Copy = &installCopy{Account: plan.Account.ID, ReceivedAt: install.ReceivedAt}
	})
	return toCallback, err
}

// refuseClaim records a flow that has failed because another account may not lose the grant.
func (c *Connect) refuseClaim(ctx context.Context, name string, f flow) error {
	f.end(ending{outcome: OutcomeDuplicate})
	_, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if slices.ContainsFunc(r.Flows, func(other flow) bool { return bytes.Equal(other.State, f.State) }) {
			return false, nil, nil
		}
		r.Flows = append(r.Flows, f)
		return true, []model.Event{r.event(model.EventLinkFailed, string(OutcomeDuplicate))}, nil
	})
	return err
}

// takeInstall makes the install the link's own, before its confirmed grant is stored.
func (c *Connect) takeInstall(ctx context.Context, name string, r *record) error {
	copied := r.Held.Copy
	withTokens := copied != nil && copied.Account == ""
	var err error
	if !withTokens {
		err = c.abandonInstall(ctx, r.Install)
	}
	if err == nil {
		err = c.installs.Take(ctx, r.Install, name, withTokens)
	}
	switch {
	case !errors.Is(err, ErrNoInstall) && !errors.Is(err, ErrInstallClaimed):
		return err
	case copied == nil: // The grant comes from a new consent, and does not depend on the install.
		return nil
	}
	return &intake.Ended{Err: endedError("install_ended")}
}

// abandonInstall records the tokens of an install that is taken without them, which happens only if they are outdated.
func (c *Connect) abandonInstall(ctx context.Context, id string) error {
	install, err := c.installs.Open(ctx, id)
	switch {
	case errors.Is(err, ErrInstallClaimed): // This link may have taken it in an earlier try.
		return nil
	case err != nil:
		return err
	}
	return c.intake.AbandonOutdated(ctx, install.GrantFor(model.Import{}))
}
