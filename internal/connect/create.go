package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/pasted"
	"github.com/grantd/grantd/internal/providers/catalog/resourcerules"
	"github.com/grantd/grantd/internal/providers/catalog/scoperules"
	"github.com/grantd/grantd/internal/registry/access"
)

// NewLink is a request for a link.
type NewLink struct {
	Ref         model.Ref // the account to create, or to authorise again
	DisplayName string    // of the account; empty: unchanged
	// User is the user of a new account; empty: it is shared. An account that exists keeps its user.
	User        string
	Labels      map[string]string // replace those of the account; empty: unchanged
	Integration string
	// Scopes are requested together with those that the account has requested before; nil:
	// the scopes of the integration. An entered key must have these and the integration's.
	Scopes []string
	// ReplaceScopes leaves out the scopes that the account has requested before.
	ReplaceScopes bool
	Variables     map[string]string
	ReturnURL     string
	// ConfirmURL makes the link hold the grant until the application confirms it, see [Connect.Confirm];
	// empty: the account is stored at once.
	ConfirmURL string
	// PageURL takes the place of ConfirmURL if a session confirms the link, see [Connect.ConfirmOnPage].
	PageURL string
	TTL     time.Duration // 0: [DefaultTTL]
	// AllowOtherIdentity allows that another user of the provider replaces the present one.
	AllowOtherIdentity bool
	// Move lets an account that is connected through another integration change to this one.
	Move bool
	// Language is that of the link's pages; empty: the browser's.
	Language string
	Options
	// AddsDuplicate is set if the application has asked for [intake.AddDuplicate], which is also the zero value.
	AddsDuplicate bool
	// IsUnnamed is set if grantd has generated the id in Ref.
	IsUnnamed bool
	// AuthorizationParams are added to the authorization request.
	AuthorizationParams map[string]string
	// Install is the id of the install that the link claims; empty: the link asks for a consent.
	Install string
	// Visible are the accounts to which the caller's key is limited; empty: it is not. No other counts as a duplicate.
	Visible []model.Ref
	// OfSession is set if a customer's session asks for the link.
	OfSession bool
	// InPopup is set if the link opens in a popup, whose opener follows its [Status].
	InPopup bool
	// Origin is that of the caller. The link ends with the key that makes it.
	Origin access.Origin
}

// Created is a new link.
type Created struct {
	ID        string
	URL       model.Secret
	ExpiresAt time.Time
}

// Create makes a link and returns its URL, which is not stored. Errors:
// model.ErrInvalid with a reason; model.ErrNotFound if there is no such
// integration; model.ErrExists if the account belongs to another user, to another integration without Move, or has
// something other than an OAuth grant; model.ErrOverloaded if there are too many
// links; model.ErrProviderUnavailable if the integration is paused.
func (c *Connect) Create(ctx context.Context, n NewLink) (Created, error) {
	if c.insecure != "" {
		return Created{}, invalid(c.insecure)
	}
	in, ok := c.integration(n.Integration)
	if !ok {
		return Created{}, model.ErrNotFound
	}
	if err := in.Pause.Err(); err != nil {
		return Created{}, err
	}
	if in.takesNoCredential() {
		return Created{}, invalid("integration " + in.ID + " takes no credential, so nobody has anything to connect; import an account without credentials")
	}
	if !in.hasPage() {
		return Created{}, missingEndpoint("authorization_url", in)
	}
	providerPage, err := c.prepareClaim(ctx, &n)
	if err != nil {
		return Created{}, err
	}
	r, err := c.newRecord(ctx, n, in, consentrules.ScopesElsewhere(&in.Entry, n.AuthorizationParams))
	if err != nil {
		return Created{}, err
	}
	r.Install, r.ProviderPage = n.Install, providerPage
	if err := c.checkRoom(r); err != nil {
		return Created{}, err
	}
	var secret string
	err = records.Retry(ctx, func() error {
		secret = newSecret() // a new one each time, because the outcome of the last write may be unknown
		if err := c.sealParams(ctx, recordOf(secret), r, n.AuthorizationParams); err != nil {
			return err
		}
		return c.links.Store(ctx, recordOf(secret), 0, r)
	})
	if err != nil {
		return Created{}, err
	}
	return Created{ID: IDOf(secret), URL: model.NewSecret(c.public + "/connect/" + secret), ExpiresAt: r.ExpiresAt}, nil
}

func missingEndpoint(name string, in linkIntegration) error {
	return invalid(name + " is missing: the catalogue knows none for the provider of integration " + in.ID + ", so the integration must give it")
}

// newRecord makes the record of a link or a device authorization. elsewhere is as in [scoperules.Query].
func (c *Connect) newRecord(ctx context.Context, n NewLink, in linkIntegration, elsewhere []string) (*record, error) {
	now := time.Now().UTC()
	if n.TTL == 0 {
		n.TTL = DefaultTTL
	}
	if n.TTL < MinTTL || n.TTL > MaxTTL {
		return nil, invalid(fmt.Sprintf("ttl must be from %v to %v", MinTTL, MaxTTL))
	}
	if err := checkOptions(&n, in); err != nil {
		return nil, err
	}
	n.Variables = pasted.CleanVariables(&in.Entry, n.Variables)
	if err := hosts.CheckVariables(&in.Entry, n.Variables); err != nil {
		return nil, err
	}
	if err := cmp.Or(in.checkAddress(n.Variables), in.checkInstallation(n.Variables)); err != nil {
		return nil, err
	}
	back, err := returnURL("return_url", n.ReturnURL, c.returnOrigins(in, n.ReturnURL))
	if err != nil {
		return nil, err
	}
	confirm, err := n.confirmationURL(in.ReturnOrigins)
	if err != nil {
		return nil, err
	}
	query := scoperules.Query{Use: scoperules.ForLink, Integration: in.Scopes, Named: n.Scopes, Elsewhere: elsewhere}
	if len(scoperules.RequestsOf(&in.Entry).ScopesFor(query)) > model.MaxScopes {
		return nil, invalid(fmt.Sprintf("scopes: at most %d are allowed, also if one text names several", model.MaxScopes))
	}
	kind := in.accountKind()
	var moveFrom string
	var hadScopes []string
	old, err := c.accounts.Account(ctx, n.Ref)
	switch {
	case errors.Is(err, model.ErrNotFound) && n.Move:
		return nil, invalid("account " + n.Ref.String() + " does not exist, so the link cannot move it")
	case errors.Is(err, model.ErrNotFound):
	case err != nil:
		return nil, err
	case n.User != "" && n.User != old.User:
		return nil, model.ErrOtherUser
	case old.Integration == n.Integration && in.entersValues() && old.Kind == kind:
	case old.Integration == n.Integration && old.Kind == kind:
		query = n.withScopesOf(&old.Account, query)
		n.Variables = hosts.ReconnectVariables(&in.Entry, old.Variables, n.Variables)
		hadScopes = append([]string{}, old.Scopes.Granted...)
	case old.State != model.StateDisconnected: // a disconnected account can become any other
		if err := checkMove(n, &old.Account, in); err != nil {
			return nil, err
		}
		query = n.withScopesOf(&old.Account, query)
		moveFrom, n.Variables = old.Integration, hosts.ReconnectVariables(&in.Entry, old.Variables, n.Variables)
	}
	scopes := scoperules.RequestsOf(&in.Entry).ScopesFor(query)
	hasScopes := len(scopes) > 0
	if in.Entry.ConnectBy.Exchanges() { // The scopes are in the token request, and not in the link.
		query.Use = scoperules.ForToken
		query.Kind = kind
		hasScopes = len(scoperules.RequestsOf(&in.Entry).ScopesFor(query)) > 0
	}
	if err := in.checkRequirements(n.Variables, hasScopes); err != nil {
		return nil, err
	}
	revocations, err := c.authority.Revocations()
	if err != nil {
		return nil, err
	}
	r := &record{
		Tenant: n.Ref.Tenant, Account: n.Ref.ID, DisplayName: n.DisplayName, Integration: n.Integration, Scopes: scopes, Variables: n.Variables,
		User: cmp.Or(n.User, old.User), Labels: n.Labels, ConfirmURL: confirm, Language: n.Language,
		ReturnURL: back, AllowOtherIdentity: n.AllowOtherIdentity, Active: old.State == model.StateActive,
		CreatedAt: now, ExpiresAt: now.Add(n.TTL), KeepUntil: now.Add(n.TTL + keepAfter),
		Origin: n.Origin, MoveFrom: moveFrom, Reconnects: old.State != "", HadScopes: hadScopes, Options: n.Options,
	}
	r.InPopup = n.InPopup
	r.PageConfirms = n.PageURL != ""
	r.OfSession = n.OfSession && r.OnDuplicate == intake.RefuseDuplicate
	r.DefaultOnDuplicate = n.defaultOnDuplicate(in)
	for _, ref := range n.Visible {
		if cmp.Or(r.OnDuplicate, r.DefaultOnDuplicate) != intake.AddDuplicate && ref.Tenant == r.Tenant {
			r.Visible = append(r.Visible, ref.ID)
		}
	}
	if r.Reconnects && resourcerules.Of(&in.Entry).HasTokenPerResource() {
		r.NamedScopes = n.Scopes
		if refused := old.Unusable().Resource; len(n.Scopes) == 0 { // The person has to meet that resource's conditions.
			r.NamedScopes = resourcerules.Of(&in.Entry).NarrowScopes(model.Narrowing{Resource: refused}, scopes)
		}
	}
	r.LastRevocation = r.lastRevocation(revocations)
	return r, nil
}

// withScopesOf adds the scopes of the account that a link reconnects to a query.
func (n NewLink) withScopesOf(old *model.Account, q scoperules.Query) scoperules.Query {
	if n.Scopes != nil && old.Integration != n.Integration {
		return q // The new client may not be allowed any of the old scopes.
	}
	q.Requested = old.Scopes.Requested
	q.Granted = old.Scopes.Granted
	q.Replace = n.ReplaceScopes || len(n.Scopes) > 0 && old.State == model.StateDisconnected // which has none to lose
	return q
}

// checkRequirements refuses a link that lacks a setting which the provider's entry requires. The person
// would otherwise land on an error page of the provider, or be asked for what only the operator knows.
func (in linkIntegration) checkRequirements(variables map[string]string, hasScopes bool) error {
	with, err := hosts.WithVariables(&in.Entry, variables)
	if err != nil {
		return err
	}
	if r := consentrules.UnmetRequirement(with, hasScopes); r != nil {
		return invalid("integration " + in.ID + " needs " + r.Setting + ". " + r.Text)
	}
	return nil
}
