package httpapi

import (
	"cmp"
	"errors"
	"net/http"
	"slices"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/providers/profile"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/connectpage"
	"github.com/grantd/grantd/wire"
)

// listConnections answers GET /v1/session/connections with the accounts that the customer
// has not disconnected.
func (a *api) listConnections(req *request) error {
	values, err := req.query("limit", "cursor")
	if err != nil {
		return err
	}
	q := model.Query{}
	if q.Limit, err = limitOf(values); err != nil {
		return err
	}
	if q.After, err = req.afterAccount(values); err != nil {
		return err
	}
	if q.After != (model.Ref{}) && q.After.Tenant != req.key.Tenant {
		return badCursor()
	}
	req.key.Limit(&q)
	q.Allow = func(account model.AccountView) bool {
		return req.key.Sees(&account) && account.State != model.StateDisconnected
	}
	found, err := a.Accounts.Accounts(&req.ctx, q)
	if err != nil {
		return err
	}
	list := wire.ConnectionList{
		Connections: make([]wire.Connection, len(found.Accounts)), Tenant: req.key.Tenant, User: req.key.User,
		Allow: listOf(req.allow), PageConfirms: req.pageURL != "",
	}
	qualifiers := req.qualifiers()
	for i := range found.Accounts {
		list.Connections[i] = req.connectionOf(&found.Accounts[i], qualifiers)
	}
	if list.NextCursor, err = req.accountCursor(found.Next); err != nil {
		return err
	}
	return req.json(http.StatusOK, list)
}

// qualifiers tells apart the integrations that the session sees.
func (req *request) qualifiers() connect.Qualifiers {
	all := req.a.Registry.Integrations
	isHidden := func(in *integration.Integration) bool { return !req.key.SeesIntegration(in.ID) }
	return connect.NewQualifiers(all, slices.DeleteFunc(all.IntegrationsFor(req.key.Tenant), isHidden))
}

// connectionOf returns an account as its customer sees it.
func (req *request) connectionOf(account *model.AccountView, qualifiers connect.Qualifiers) wire.Connection {
	c := wire.Connection{
		Account: account.ID, AccountName: account.DisplayName, Provider: account.Provider, Name: account.Provider,
		State: string(account.State), Reason: account.Reason, CanReconnect: account.Kind == model.KindOAuth2, CredentialExpiresAt: wire.At(account.Credential.AnnouncedExpiry),
		Unusable: unusableOf(account.Unusable()),
	}
	if missing := connect.WithheldScopes(account); len(missing) > 0 {
		c.MissingScopes = &missing
	}
	if in, ok := req.a.Registry.Integrations.Integration(account.Integration); ok {
		in = connect.Inherited(req.a.Registry.Integrations, in)
		c.Qualifier = qualifiers.Of(in)
		c.CanReconnect = c.CanReconnect || !in.Entry.ConnectBy.IsConsentOnly()
		c.Name, c.LogoURL = cmp.Or(connect.ProviderName(in), c.Name), req.a.logoURL(in)
		c.Entered = in.Entry.ConnectBy.EntersValues()
		c.Incident = in.IncidentOf(&account.Account)
	}
	if !req.key.MayChange(account) {
		c.Shared, c.CanReconnect = true, false
	}
	holder, organisations := profile.Shown(forCustomer(req.profileOf(&account.Account), c.Shared))
	c.Holder = holder
	if len(organisations) > 0 {
		c.Organisations = &organisations
	}
	return c
}

// forCustomer returns the part of a profile that a customer needs to recognise an account. A user cannot reconnect
// a shared account, and so does not learn which colleague has connected it.
func forCustomer(p model.Profile, shared bool) (shown model.Profile) {
	if !shared {
		shown.Holder = model.Holder{Name: p.Holder.Name, Email: p.Holder.Email}
	}
	for _, o := range p.Organisations {
		shown.Organisations = append(shown.Organisations, model.Organisation{ID: o.ID, Name: o.Name, Removed: o.Removed})
	}
	return shown
}

// listConnectable answers GET /v1/session/integrations with those of which the customer can
// connect an account.
func (a *api) listConnectable(req *request) error {
	if err := req.needAllowed(wire.AllowConnect); err != nil {
		return err
	}
	q, err := req.query("limit", "cursor")
	if err != nil {
		return err
	}
	all := []wire.Connectable{}
	for _, in := range a.Registry.Integrations.IntegrationsFor(req.key.Tenant) {
		if name, _ := model.SplitIntegration(in.ID); req.key.SeesIntegration(in.ID) && connect.CanConnect(in) {
			in = connect.Inherited(a.Registry.Integrations, in)
			c := wire.Connectable{Integration: name, Name: cmp.Or(connect.ProviderName(in), in.Provider), LogoURL: a.logoURL(in)}
			c.EndsEarlierTokens = in.ConsentEndsEarlierTokens()
			if c.Description, err = connectpage.Description(in, req.r.Header.Get("Accept-Language")); err != nil {
				return err
			}
			all = append(all, c)
		}
	}
	list := wire.ConnectableList{}
	if list.Integrations, list.NextCursor, err = page(q, all, func(c wire.Connectable) string { return c.Integration }); err != nil {
		return err
	}
	return req.json(http.StatusOK, list)
}

// createSessionLink answers POST /v1/session/links. An account that exists keeps the scopes that it
// has. A new one gets those of the integration.
func (a *api) createSessionLink(req *request) error {
	var in wire.NewSessionLink
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	n, err := req.sessionLink(in)
	if err != nil {
		return err
	}
	if err := req.checkSessionConfirms(in); err != nil {
		return err
	}
	n.OfSession, n.PageURL = true, req.pageURL
	n.InPopup = in.Popup
	n.Options = connect.Options{ChooseAccount: in.ChooseAccount, ChooseOrganisation: in.ChooseOrganisation, OmitHint: in.OmitHint}
	if err := setOnDuplicate(&n, in.OnDuplicate); err != nil {
		return err
	}
	// The component names its language in this header. One that cannot be read leaves the choice to the browser.
	n.Language, _ = connectpage.Language(req.r.Header.Get("Accept-Language"))
	link, err := req.makeLink(&req.ctx, n)
	if err != nil {
		return err
	}
	return req.json(http.StatusCreated, link)
}

// getSessionLink answers GET /v1/session/links/{id}.
func (a *api) getSessionLink(req *request) error {
	s, err := a.Connect.Status(&req.ctx, req.r.PathValue("id"))
	switch {
	case errors.Is(err, connect.ErrNoLink):
		return notFound()
	case err != nil:
		return err
	case !req.key.MayChange(s.Link.Account()) || !req.key.SeesName(s.Account):
		return notFound()
	}
	result := linkResultOf(s)
	if result.SignedInAs != "" && !req.mayStillChange(s.Account) {
		result.SignedInAs = ""
	}
	return req.json(http.StatusOK, result)
}

// mayStillChange reports whether the caller may change the account of a link, which may have got a user since.
func (req *request) mayStillChange(ref model.Ref) bool {
	account, err := req.a.Accounts.Account(&req.ctx, ref)
	return errors.Is(err, model.ErrNotFound) || err == nil && req.key.MayChange(&account)
}

// linkResultOf returns what has become of a link, as its customer sees it.
func linkResultOf(s connect.Status) wire.LinkResult {
	return wire.LinkResult{
		Status: s.Status, Reason: s.Reason, Account: s.Account.String(), Approval: approvalOf(s.Approval), SignedInAs: s.SignedInAs.Line(),
	}
}

// sessionLink converts and checks a session's request for a link.
func (req *request) sessionLink(in wire.NewSessionLink) (connect.NewLink, error) {
	if in.Integration == "" {
		account, err := req.connection(in.Account, "")
		return connect.NewLink{Ref: account.Ref, Integration: account.Integration, ReturnURL: in.ReturnURL}, err
	}
	if in.Account != "" {
		return connect.NewLink{}, invalid("Send either \"account\", to authorise it again, or \"integration\", to connect a new account.")
	}
	n := connect.NewLink{Ref: model.Ref{Tenant: req.key.Tenant}, Labels: req.labels, Integration: in.Integration, ReturnURL: in.ReturnURL}
	return n, cmp.Or(model.CheckIntegration("integration", in.Integration), req.needAllowed(wire.AllowConnect))
}

// renameConnection answers PATCH /v1/session/connections/{account}.
func (a *api) renameConnection(req *request) error {
	account, err := req.connection(req.r.PathValue("account"), wire.AllowRename)
	if err != nil {
		return err
	}
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	edit, err := accountEdit(body, false)
	if err != nil {
		return err
	}
	if !edit.OnlyRenames() {
		return invalid("A session can change only the name of an account. Leave out \"labels\" and \"user\".")
	}
	if account, err = a.Accounts.Edit(&req.ctx, account.Ref, edit); err != nil {
		return err
	}
	return req.json(http.StatusOK, req.connectionOf(&account, req.qualifiers()))
}

// endConnection answers DELETE /v1/session/connections/{account}.
func (a *api) endConnection(req *request) error {
	account, err := req.connection(req.r.PathValue("account"), wire.AllowDisconnect)
	if err != nil {
		return err
	}
	if _, err := a.Accounts.Disconnect(&req.ctx, account.Ref, model.RevokeAuto); err != nil {
		return err
	}
	req.WriteHeader(http.StatusNoContent)
	return nil
}

// connection returns an account that the session shows, if the customer may do something with it;
// empty: authorise it again, which each session allows.
func (req *request) connection(id, what string) (model.AccountView, error) {
	ref := model.Ref{Tenant: req.key.Tenant, ID: id}
	if err := ref.Validate(); err != nil {
		return model.AccountView{}, err
	}
	req.account = ref
	if !req.key.SeesName(ref) {
		return model.AccountView{}, notFound()
	}
	if what != "" {
		if err := req.needAllowed(what); err != nil {
			return model.AccountView{}, err
		}
	}
	account, err := req.a.Accounts.Account(&req.ctx, ref)
	switch {
	case err != nil:
	case !req.key.Sees(&account) || account.State == model.StateDisconnected:
		err = notFound()
	case !req.key.MayChange(&account):
		err = access.ErrShared
	}
	return account, err
}

// needAllowed refuses what the session does not allow its customer.
func (req *request) needAllowed(what string) error {
	if slices.Contains(req.allow, what) {
		return nil
	}
	return &problem{kind: kindForbidden, detail: "This session does not allow its customer to " + what + " accounts. Name \"" + what + "\" in \"allow\" of POST /v1/sessions."}
}
