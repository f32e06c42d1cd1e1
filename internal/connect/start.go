package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"time"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/pasted"
	"github.com/grantd/grantd/internal/providers/catalog/scopeaccess"
	"github.com/grantd/grantd/internal/providers/catalog/urltext"
	"github.com/grantd/grantd/internal/providers/integration"
)

// View is what a person sees before they go to the provider.
type View struct {
	Product  string // the product that asks for access; empty: not known
	Provider string // the provider's name; empty: not known
	Branding integration.Branding
	Logo     string // the provider's, see [ProviderLogo]
	Scopes   []Scope
	// Missing are the variables that the person must enter.
	Missing []Variable
	// Inputs are the values that the person must enter to connect the account; nil: the provider
	// asks for consent. InputsURL and InputsHelp say where they are, and Attempt belongs into the
	// [Form].
	Inputs                []Input
	InputsURL, InputsHelp string
	Attempt               string
	Again                 bool // the account exists and is authorised again
	TakesOver             bool // the link accepts another person than the account's holder
	Who                   Who  // the account that is authorised again
	Untested              bool // the entry has no way to test the entered values
	// CancelURL leads from the form for Inputs back to the application; empty: the link has no return URL.
	CancelURL string
	// PlainOrigins are the origins over plain HTTP that the person passes on the way. They
	// are on this machine; all others are https.
	PlainOrigins []string
}

// Scope is one scope that is requested.
type Scope struct {
	Name string
	// Description is the operator's text, which takes the place of Access. Both can be empty.
	Description string
	Access      scopeaccess.Access
}

// Variable is a part of the provider's address that only the person knows.
type Variable struct {
	Name  string
	Title string // what it is, in words; empty: not known
	// Before and After are the text around it in the address.
	Before, After string
	provider      *catalog.Provider
}

// Look returns what a link asks for. It does not use the link up. Errors: ErrNoLink,
// ErrExpired, ErrUsed, ErrEnded, ErrAccountChanged, ErrTooMany, and model.ErrMisconfigured if the integration was deleted.
func (c *Connect) Look(ctx context.Context, link string) (View, error) {
	r, in, err := c.open(ctx, link)
	if err != nil {
		return View{}, err
	}
	v := View{Product: in.DisplayName, Provider: in.ProviderName, Branding: in.Branding, Logo: ProviderLogo(in.Integration)}
	v.Scopes = in.describeScopes(r.Scopes)
	with, err := hosts.WithVariables(&in.Entry, r.Variables)
	if err != nil {
		return View{}, fmt.Errorf("%w: %w", model.ErrMisconfigured, err)
	}
	v.PlainOrigins = plainOrigins(with, r)
	account, err := c.accounts.Account(ctx, r.ref())
	v.Again = err == nil
	v.TakesOver = v.Again && r.AllowOtherIdentity
	if r.Reconnects {
		v.Who = whoOf(c.shownProfile(ctx, r, r.ref()))
	}
	if in.entersValues() {
		if v.Inputs, err = c.inputs(ctx, r, in, account); err != nil {
			return View{}, err
		}
		v.InputsHelp, v.Attempt = in.Entry.InputsHelp, newSecret()
		v.CancelURL = back(r.ReturnURL, r.ref(), OutcomeDenied.status(), "access_denied")
		v.Untested = in.Entry.ConnectBy == catalog.ByValues && in.Entry.FactsRequest == nil
		v.InputsURL, _ = hosts.Fill(with, in.Entry.InputsURL) // empty: it needs what the person enters
		return v, nil
	}
	if !in.installs() {
		params, err := c.openParams(ctx, recordOf(link), r)
		if err != nil {
			return View{}, err
		}
		v.Scopes = in.describeScopes(consentrules.AllScopes(with, r.consentScopes(with), params))
	}
	for _, name := range hosts.VariablesToEnter(with) {
		v.Missing = append(v.Missing, VariableOf(name, with))
	}
	return v, nil
}

// plainOrigins returns the origins over plain HTTP that a person passes on the way.
func plainOrigins(p *catalog.Provider, r *record) (all []string) {
	// If only the issuer is known, its metadata name an endpoint on the same host.
	for _, address := range []string{p.InstallationURL, cmp.Or(p.AuthorizationURL, p.Issuer), r.ReturnURL, r.ConfirmURL} {
		if u, err := url.Parse(address); err == nil && u.Scheme == "http" {
			all = append(all, originOf(u))
		}
	}
	return all
}

// open reads a usable link and its integration, and returns both with [ErrUsed] too. The first attempt to use an expired
// link causes an event.
func (c *Connect) open(ctx context.Context, link string) (*record, linkIntegration, error) {
	if !isSecret(link) {
		return nil, linkIntegration{}, ErrNoLink
	}
	name, now := recordOf(link), time.Now()
	r, _, err := c.load(name)
	if err != nil {
		return nil, linkIntegration{}, err
	}
	in, exists := c.integration(r.Integration)
	ended := c.checkNotEnded(r)
	switch {
	case !r.UsedAt.IsZero():
		return r, in, ErrUsed
	case ended != nil:
		c.reportNotStarted(ctx, name, ended)
		return nil, linkIntegration{}, ended
	case !now.Before(r.ExpiresAt):
		if c.links.HasPassed(r.ExpiresAt, now) {
			c.reportExpired(ctx, name)
		}
		return nil, linkIntegration{}, ErrExpired
	case c.accountChanged(ctx, r):
		c.reportNotStarted(ctx, name, ErrAccountChanged)
		return nil, linkIntegration{}, ErrAccountChanged
	case r.isExhausted():
		return nil, linkIntegration{}, ErrTooMany
	case !exists:
		c.noteWithoutEvent(ctx, name, "no_integration")
		return nil, linkIntegration{}, &model.Unavailable{Err: model.ErrMisconfigured, Reason: "integration " + r.Integration + " does not exist"}
	}
	if err = in.Pause.Err(); err != nil {
		c.noteWithoutEvent(ctx, name, "integration_paused")
	}
	return r, in, err
}

const reasonExpired = "link_expired"

// reportExpired sends the event of an expired link, once for each link.
func (c *Connect) reportExpired(ctx context.Context, name string) {
	_, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if r.ReportedExpired {
			return false, nil, nil
		}
		r.ReportedExpired = true
		return true, []model.Event{r.event(model.EventLinkExpired, reasonExpired)}, nil
	})
	if err != nil {
		c.log.Warn("event of an expired link could not be stored", "err", err)
	}
}

// reportNotStarted sends the event that people cannot get to the provider, once for each link,
// however often they try.
func (c *Connect) reportNotStarted(ctx context.Context, name string, why error) {
	reason := "not_begun"
	if f, ok := errors.AsType[*model.Failure](why); ok {
		reason = clean(f.Code)
	} else if errors.Is(why, ErrAccountChanged) {
		reason = string(OutcomeChanged)
	} else if errors.Is(why, ErrEnded) {
		reason = string(OutcomeEnded)
	}
	_, err := c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if r.ReportedNotBegun {
			return false, nil, nil
		}
		r.ReportedNotBegun = true
		return true, []model.Event{r.event(model.EventLinkFailed, reason)}, nil
	})
	if err != nil {
		c.log.Warn("the event of a flow that could not start could not be stored", "err", err)
	}
}

// Started is a flow that has begun.
type Started struct {
	URL     string       // the provider's, for the person
	Browser model.Secret // for the browser's cookie
}

// Start begins a flow. The flow has its own state, which is bound to the browser with the
// returned mark. browser is the mark that the browser has already, so that two windows can
// use the same one. If it is empty or not valid, the browser gets a new mark. Errors are
// those of [Connect.Look] and of the provider, *[MissingVariables], [ErrEnter], and
// model.ErrInvalid for impossible variables.
//
// In place of a link, link can be [Result.Again].
func (c *Connect) Start(ctx context.Context, link, browser string, variables map[string]string) (Started, error) {
	if secret, name, ok := splitState(link); ok {
		return c.startAgain(ctx, name, secret, browser)
	}
	r, in, err := c.open(ctx, link)
	if (err == nil || errors.Is(err, ErrUsed)) && in.entersValues() {
		return Started{}, ErrEnter
	}
	if err != nil {
		return Started{}, err
	}
	if r.Install != "" { // See [Connect.ClaimInstall].
		return Started{}, ErrNoLink
	}
	all, err := c.fill(r, in, variables)
	if err != nil {
		return Started{}, err
	}
	if !isSecret(browser) {
		browser = newSecret()
	}
	c.intake.DisconnectLeaked(ctx, r.ref())
	return c.begin(ctx, recordOf(link), r, in, browser, flow{Variables: all})
}

// begin begins a flow of the record name. f has its variables, and its round if it continues an earlier flow.
func (c *Connect) begin(ctx context.Context, name string, r *record, in linkIntegration, browser string, f flow) (Started, error) {
	if err := c.intake.AwaitRevocations(ctx, r.connectedRef(), r.Integration); err != nil {
		c.noteWithoutEvent(ctx, name, string(OutcomeRevoking))
		return Started{}, err
	}
	f.Seed = newSecret()
	secret, verifier := stateOf(browser, f.Seed), model.NewSecret(newSecret())
	if !in.UsesPKCE() {
		verifier = model.Secret{}
	}
	now := time.Now().UTC()
	f.State, f.Browser, f.Number = hashOf("state", secret), hashOf("browser", browser), uint64(now.UnixNano())
	f.RedirectURI, f.StartedAt, f.ExpiresAt = c.redirectURI(in), now, now.Add(FlowTTL)
	var err error
	if f.Issuer, err = issuer(in, f.Variables); err != nil {
		return Started{}, err
	}
	err = records.Retry(ctx, func() error {
		f.Verifier, err = c.sealer.Seal(ctx, f.label(r.Tenant, name), verifier)
		return err
	})
	if err != nil {
		return Started{}, err
	}
	asks := authorization(r, &f, joinState(secret, name), nonceOf(secret, browser), verifier)
	asks.Installs = in.installs() && !f.Installed
	asks.Hint, asks.ChooseAccount = c.hint(ctx, r), r.opensChooser() && !f.Completes && f.Round == roundOnly
	if asks.Params, err = c.openParams(ctx, name, r); err != nil {
		return Started{}, err
	}
	if f.Round == roundOnly && c.mayOmitConsentPrompt(r, in, &asks) {
		f.Round = r.openingRound()
	}
	asks.OmitsConsentPrompt = f.Round == roundFirst || f.Round == roundLast
	address, issuerSent, err := c.provider.Authorize(ctx, asks)
	if err != nil {
		c.reportNotStarted(ctx, name, err)
		return Started{}, err
	}
	f.IssuerSent = issuerSent
	if urltext.IsMicrosoftServer(address) { // Only the server's metadata may have reported that.
		f.Round = roundOnly
	}
	_, err = c.change(ctx, name, func(r *record) (bool, []model.Event, error) {
		if !r.UsedAt.IsZero() && !f.Completes {
			return false, nil, ErrUsed
		}
		if r.find(secret) != nil {
			return false, nil, nil // an earlier write succeeded after all
		}
		r.addFlow(f)
		if keep := f.ExpiresAt.Add(keepAfter); keep.After(r.KeepUntil) {
			r.KeepUntil = keep
		}
		return true, nil, nil
	})
	return Started{URL: address, Browser: model.NewSecret(browser)}, err
}

func authorization(r *record, f *flow, state, nonce string, verifier model.Secret) model.AuthorizationRequest {
	return model.AuthorizationRequest{
		Tenant: r.Tenant, Integration: r.Integration, Variables: f.Variables, Scopes: r.Scopes, NamedScopes: r.NamedScopes, Reconnects: r.Reconnects, HadScopes: r.HadScopes,
		RedirectURI: f.RedirectURI, State: state, Nonce: nonce, Verifier: verifier, Choice: r.choiceMode(), Duplicates: r.duplicatesBeforeChoice(),
	}
}

// fill adds what the person entered to the link's variables. It ignores everything that is
// not missing.
func (c *Connect) fill(r *record, in linkIntegration, reported map[string]string) (map[string]string, error) {
	with, err := hosts.WithVariables(&in.Entry, r.Variables)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", model.ErrMisconfigured, err)
	}
	missing := hosts.VariablesToEnter(with)
	if len(missing) == 0 {
		return r.Variables, nil
	}
	all := maps.Clone(r.Variables)
	if all == nil {
		all = make(map[string]string)
	}
	lacks := &MissingVariables{}
	for _, name := range missing {
		value, ok := pasted.FieldOf(with, name).ValueIn(reported[name])
		switch {
		case !ok:
			return nil, invalid("what was entered for " + name + " names no host of the provider")
		case value != "":
			all[name] = value
		default:
			lacks.Names = append(lacks.Names, name)
		}
	}
	if len(lacks.Names) > 0 {
		return nil, lacks
	}
	return all, hosts.CheckVariables(&in.Entry, all)
}

// issuer returns the integration's issuer with its variables filled in; empty: not known.
func issuer(in linkIntegration, variables map[string]string) (string, error) {
	if in.Entry.Issuer == "" {
		return "", nil
	}
	with, err := hosts.WithVariables(&in.Entry, variables)
	if err != nil {
		return "", err
	}
	return hosts.Fill(with, in.Entry.Issuer)
}
