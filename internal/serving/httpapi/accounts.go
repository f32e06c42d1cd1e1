package httpapi

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/profile"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// createAccount answers POST /v1/accounts with 201 for a new account, and with 200 if an
// existing account got new credentials.
func (a *api) createAccount(req *request) error {
	if err := req.need(wire.PermAccountsWrite); err != nil {
		return err
	}
	var in wire.NewAccount
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	if in.Exported != nil {
		return fieldError("exported", "is only for POST /v1/accounts:import")
	}
	imported, err := req.importOf(in)
	if err != nil {
		return err
	}
	req.account = imported.Ref
	if err := req.checkImport(&req.ctx, &imported); err != nil {
		return err
	}
	account, created, err := req.importOrExchange(imported)
	if err != nil {
		return req.scoped(&req.ctx, err, imported.Ref)
	}
	status := http.StatusOK
	if created {
		status = http.StatusCreated
		req.setLocation("/v1/accounts/" + url.PathEscape(account.Tenant) + "/" + url.PathEscape(account.ID))
	}
	shown := req.accountOf(account)
	shown.Warning = a.importWarning(&account.Account)
	return req.json(status, shown)
}

// checkImport refuses imports that the key may not make, or that the integration forbids.
func (req *request) checkImport(ctx context.Context, in *model.Import) error {
	if err := req.checkUsable(ctx, in.Ref, in.Integration); err != nil {
		return err
	}
	of, ok := req.a.Registry.Integrations.Integration(in.Integration)
	if !ok {
		return notUsable()
	}
	err := req.key.CheckImport(ctx, req.a.Accounts, in, inputs.Of(&of.Entry).GeneratesInput())
	if err != nil || req.a.CheckTransfer == nil {
		return err
	}
	return req.a.CheckTransfer(ctx, *in)
}

// findAccount returns the first account of a list that matches. It disregards the key's scope.
func (req *request) findAccount(q model.Query, matches func(model.AccountView) bool) (_ model.Ref, found bool, err error) {
	q.Limit = 100
	for page, err := range listing.Pages(&req.ctx, q, req.a.Accounts.Accounts) {
		if err != nil {
			return model.Ref{}, false, err
		}
		if i := slices.IndexFunc(page.Accounts, matches); i >= 0 {
			return page.Accounts[i].Ref, true, nil
		}
	}
	return model.Ref{}, false, nil
}

// scoped returns the error of an import without the reason that describes the existing account, if
// the key does not see that.
func (req *request) scoped(ctx context.Context, err error, ref model.Ref) error {
	if errors.Is(err, model.ErrExists) && req.key.CheckAccount(ctx, req.a.Accounts, ref) != nil {
		return model.ErrExists
	}
	return err
}

// importNewer imports an account of a longer list.
func (req *request) importNewer(ctx context.Context, in model.Import, trial bool) (model.Imported, error) {
	if err := req.checkImport(ctx, &in); err != nil {
		return model.Imported{}, err
	}
	got, err := req.a.Accounts.ImportNewer(ctx, in, trial)
	if err != nil {
		return got, req.scoped(ctx, err, in.Ref)
	}
	if !trial && (got.Result == model.ImportCreated || got.Result == model.ImportUpdated) {
		e := req.auditEntry()
		e.Tenant, e.Account = in.Ref.Tenant, in.Ref.ID
		req.a.Audit.Record(e)
	}
	return got, nil
}

// checkUsable refuses tenants and integrations that the key does not see, with the answer
// for an integration that does not exist. It cannot hide that an id is taken by an account
// of an integration or a user that the key does not see, because ids are unique within a tenant.
func (req *request) checkUsable(ctx context.Context, ref model.Ref, integration string) error {
	if !req.key.SeesName(ref) || !req.key.SeesIntegration(integration) || !model.IntegrationServes(integration, ref.Tenant) {
		return notUsable()
	}
	if _, ok := req.a.Registry.Integrations.Integration(integration); !ok {
		return notUsable()
	}
	if req.a.Registry.Jobs.IsClosing(ref.Tenant) { // nobody should follow a link that ends in a refusal
		if err := req.a.Registry.Jobs.CheckOpen(ref.Tenant); err != nil {
			return err
		}
	}
	return req.key.CheckTaken(ctx, req.a.Accounts, ref)
}

// getAccount answers GET /v1/accounts/{tenant}/{account}. Keys that may call the account's
// API learn here where it is.
func (a *api) getAccount(req *request) error {
	ref, err := req.accountRef(wire.PermAccountsRead, wire.PermProxy)
	if err != nil {
		return err
	}
	account, err := a.Accounts.Account(&req.ctx, ref)
	if err != nil {
		return err
	}
	if !req.key.Sees(&account) {
		return notFound()
	}
	var shown wire.Account
	if req.key.OnlyCalls() {
		shown = req.accountForCalls(&account)
	} else {
		shown = req.accountWithRetry(account)
	}
	if in, ok := a.Registry.Integrations.Integration(account.Integration); ok {
		shown.APIBaseURLs, shown.GitURL = proxy.Bases(in, &account.Account), proxy.GitBase(in, &account.Account)
	}
	shown.Revocations, shown.Warning = req.revocationsOf(&account)
	shown.Use = req.useOf(ref)
	return req.json(http.StatusOK, shown)
}

// changeAccount answers PATCH /v1/accounts/{tenant}/{account}.
func (a *api) changeAccount(req *request) error {
	ref, err := req.accountRef(wire.PermAccountsWrite)
	if err != nil {
		return err
	}
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	body, sentBack, err := writableOfAccount(body, ref)
	if err != nil {
		return err
	}
	edit, err := accountEdit(body, sentBack)
	if err != nil {
		return err
	}
	if err := cmp.Or(req.checkChange(ref), req.key.CheckMayName(edit.User)); err != nil {
		return err
	}
	var account model.AccountView
	if changesNothing(edit) {
		account, err = a.Accounts.Account(&req.ctx, ref)
	} else {
		account, err = a.Accounts.Edit(&req.ctx, ref, edit)
	}
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, req.accountOf(account))
}

func changesNothing(e model.Edit) bool {
	return e.DisplayName == nil && e.Labels == nil && e.User == ""
}

// accountEdit reads and checks the body of a PATCH. An account that is sent back may have none of the fields.
func accountEdit(body []byte, sentBack bool) (model.Edit, error) {
	var in wire.AccountChange
	if err := decode(body, &in); err != nil {
		return model.Edit{}, err
	}
	e := model.Edit{DisplayName: in.DisplayName}
	if in.Labels != nil {
		e.Labels = *in.Labels
	}
	if in.User != nil {
		e.User = *in.User
	}
	if e.DisplayName != nil {
		if err := model.CheckDisplayName(*e.DisplayName); err != nil {
			return e, err
		}
	} else if changesNothing(e) && !sentBack {
		return e, fieldError("name", "is missing, and so are labels and user; send at least one of them")
	}
	return e, model.CheckUserAndLabels(e.User, e.Labels)
}

func (a *api) disconnect(req *request) error {
	ref, err := req.accountRef(wire.PermAccountsWrite)
	if err != nil {
		return err
	}
	values, err := req.query("revoke")
	if err != nil {
		return err
	}
	// A body that is ignored could have said that the grant must not be revoked.
	if body, err := readBody(req.ResponseWriter, req.r); err != nil {
		return err
	} else if len(body) > 0 && string(bytes.TrimSpace(body)) != "{}" {
		return invalid("This call takes no body. Say in the query whether to revoke the grant: ?revoke=auto, always or never.")
	}
	revoke, err := model.ParseRevoke(clean.Word(values.Get("revoke")))
	switch {
	case err != nil:
		return invalid("Query parameter revoke must be one of auto, always, never.")
	case revoke == model.RevokeAlways && !req.key.Everywhere():
		return &problem{kind: kindForbidden, detail: "revoke=always may end grants of accounts that this API key does not see. Use a key of all tenants, integrations and accounts."}
	}
	if err := req.key.CheckDisconnect(&req.ctx, a.Accounts, a.ExchangeFor, ref); err != nil {
		return err
	}
	account, err := a.Accounts.Disconnect(&req.ctx, ref, revoke)
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, req.accountOf(account))
}

func (a *api) listAccounts(req *request) error {
	if err := req.need(wire.PermAccountsRead); err != nil {
		return err
	}
	values, err := req.query("tenant", "user", "shared", "label", "state", "integration", "reason", "search", "find", "fact", "variable", "holder_id", "email", "organisation_id", "observed", "expiring", "unusable", "refused_since", "incident", "limit", "cursor")
	if err != nil {
		return err
	}
	q, err := accountQuery(values)
	if err != nil {
		return err
	}
	if err := req.filterByProfile(values, &q); err != nil {
		return err
	}
	refused, err := req.refusalFilter(values, &q)
	if err != nil {
		return err
	}
	if q.After, err = req.afterAccount(values); err != nil {
		return err
	}
	list := wire.AccountList{Accounts: []wire.Account{}}
	if !req.key.Limit(&q) {
		return req.json(http.StatusOK, list) // as if the tenant had no accounts
	}
	if q.After != (model.Ref{}) && q.Tenant != "" && q.After.Tenant != q.Tenant {
		return badCursor()
	}
	found, err := a.Accounts.Accounts(&req.ctx, q)
	if err != nil {
		return err
	}
	for _, account := range found.Accounts {
		if refused.matches(&account.Account) {
			list.Accounts = append(list.Accounts, req.accountWithRetry(account))
		}
	}
	if list.NextCursor, err = req.accountCursor(found.Next); err != nil {
		return err
	}
	return req.json(http.StatusOK, list)
}

// accountCursor returns the cursor that continues a list of accounts. It is sealed if it
// may name an account that the key does not see. All others are plain, because the
// previous release writes and reads plain ones.
func (req *request) accountCursor(last model.Ref) (string, error) {
	if !req.key.SeesWholeTenants() {
		return req.a.Cursors.Seal(&req.ctx, last)
	}
	if last == (model.Ref{}) {
		return "", nil
	}
	return encodeCursor(last.String()), nil
}

// afterAccount reads a cursor of accountCursor.
func (req *request) afterAccount(values url.Values) (after model.Ref, err error) {
	if !req.key.SeesWholeTenants() {
		after, err = req.a.Cursors.Open(&req.ctx, values.Get("cursor"))
		if errors.Is(err, listing.ErrCursor) {
			err = badCursor()
		}
		return after, err
	}
	name, err := decodeCursor(values)
	if err != nil || name == "" {
		return after, err
	}
	if after, err = model.ParseRef(name); err != nil {
		err = badCursor()
	}
	return after, err
}

// maxFilter bounds a text that accounts are compared with: the longest name is not longer.
const maxFilter = 2*model.MaxNameLen + 1

// accountQuery reads the filters of a list of accounts.
func accountQuery(values url.Values) (model.Query, error) {
	var q model.Query
	var err error
	if q.Limit, err = limitOf(values); err != nil {
		return q, err
	}
	q.Tenant, q.Integration = values.Get("tenant"), values.Get("integration")
	if err := model.CheckFilter(q.Tenant, q.Integration); err != nil {
		return q, err
	}
	q.Reason, q.Search, q.Find = values.Get("reason"), clean.Search(values.Get("search")), clean.Search(values.Get("find"))
	if max(len(q.Reason), len(q.Search), len(q.Find)) > maxFilter {
		return q, invalid("Query parameters reason, search and find have at most %d bytes.", maxFilter)
	}
	if q.Match, err = matchOf(values); err != nil {
		return q, err
	}
	if q.Match.Labels, err = labelsOf(values["label"]); err != nil {
		return q, err
	}
	q.Match.User = values.Get("user")
	if q.Match.Shared, err = clean.Bool(cmp.Or(values.Get("shared"), "false")); err != nil {
		return q, invalid("Query parameter shared must be true or false.")
	}
	if q.Observed, err = clean.Bool(cmp.Or(values.Get("observed"), "false")); err != nil {
		return q, invalid("Query parameter observed must be true or false.")
	}
	if q.Expiring, err = clean.Bool(cmp.Or(values.Get("expiring"), "false")); err != nil {
		return q, invalid("Query parameter expiring must be true or false.")
	}
	if q.Unusable, err = clean.Bool(cmp.Or(values.Get("unusable"), "false")); err != nil {
		return q, invalid("Query parameter unusable must be true or false.")
	}
	switch q.State = model.State(clean.Word(values.Get("state"))); q.State {
	case "", model.StatePending, model.StateActive, model.StateNeedsReauth, model.StateDisconnected:
	default:
		return q, invalid("Query parameter state must be one of pending, active, needs_reauth, disconnected.")
	}
	return q, nil
}

// matchOf reads the filters fact and variable, each of which is name:value.
func matchOf(values url.Values) (model.Match, error) {
	pair := func(parameter string) (map[string]string, error) {
		text := values.Get(parameter)
		if text == "" {
			return nil, nil
		}
		name, value, ok := strings.Cut(text, ":")
		if m := (model.Match{Facts: map[string]string{name: value}}); ok && m.Check() == nil {
			return m.Facts, nil
		}
		return nil, invalid("Query parameter %s must be a name, a colon and a value, such as team_id:T024BE7LD.", parameter)
	}
	facts, err := pair("fact")
	variables, also := pair("variable")
	return model.Match{Facts: facts, Variables: variables}, cmp.Or(err, also)
}

// labelsOf reads the values of the filter label, each of which is name:value.
func labelsOf(pairs []string) (labels map[string]string, _ error) {
	for _, pair := range pairs {
		name, value, _ := strings.Cut(clean.Text(pair), ":")
		if labels == nil {
			labels = make(map[string]string)
		}
		_, repeated := labels[name]
		if labels[name] = value; repeated || model.CheckLabels(labels) != nil {
			return nil, invalid("Query parameter label must be a name, a colon and a value, such as plan:pro. Send it at most %d times, and each name once.", model.MaxLabels)
		}
	}
	return labels, nil
}

func (a *api) history(req *request) error {
	ref, err := req.accountRef(wire.PermAccountsRead)
	if err != nil {
		return err
	}
	values, err := req.query("limit", "cursor")
	if err != nil {
		return err
	}
	limit, below, err := historyPage(values)
	if err != nil {
		return err
	}
	if err := req.checkScope(ref); err != nil {
		return err
	}
	h, err := a.Accounts.History(&req.ctx, ref, below, limit)
	if err != nil {
		return err
	}
	if !req.key.Everywhere() {
		h = h.Scoped()
	}
	out := wire.History{History: make([]wire.HistoryLine, 0, len(h.Lines)), Replica: h.Replica}
	for _, line := range h.Lines {
		out.History = append(out.History, lineOf(line))
	}
	if h.Next != 0 {
		out.NextCursor = encodeCursor(strconv.FormatUint(h.Next, 10))
	}
	return req.json(http.StatusOK, out)
}

func historyPage(values url.Values) (limit int, below uint64, err error) {
	if limit, err = limitOf(values); err != nil {
		return 0, 0, err
	}
	after, err := decodeCursor(values)
	if err != nil || after == "" {
		return limit, 0, err
	}
	if below, err = strconv.ParseUint(after, 10, 64); err != nil || below == 0 {
		return 0, 0, badCursor()
	}
	return limit, below, nil
}

// accountOf returns an account as the API shows it.
func (req *request) accountOf(account model.AccountView) wire.Account {
	shown := recordOf(account)
	shown.Incident = req.a.incidentOf(&account.Account)
	shown.ConnectionLog = connectionLogOf(account.ConnectionLog())
	p := req.profileOf(&account.Account)
	if len(p.Unassigned) > 0 && req.key.Can(wire.PermTokensRead) {
		p.Organisations = p.Unassigned
	}
	shown.Holder, shown.Organisations = profile.Shown(p)
	return shown
}

// recordOf returns those fields of an account that do not depend on its integration.
func recordOf(a model.AccountView) wire.Account {
	return wire.Account{
		ID: a.ID, Tenant: a.Tenant, DisplayName: a.DisplayName, User: a.User, Labels: a.Labels, Type: string(a.Kind),
		Integration: a.Integration, Provider: a.Provider,
		State: string(a.State), Reason: a.Reason, Scopes: listOf(a.Scopes.Granted),
		RequestedScopes: listOf(a.Scopes.Requested), MissingScopes: listOf(connect.WithheldScopes(&a)), NeededScopes: a.Scopes.Needed, Restored: string(a.RestoredStatus()),
		Variables: textsOf(a.Variables), Facts: textsOf(a.Facts),
		Generation: a.Credential.Generation, Failures: a.Schedule.Failures,
		ExpiresAt: wire.At(a.Credential.ExpiresAt), NextRefreshAt: wire.At(a.RefreshesAt()), LastRefreshAt: wire.At(a.Credential.LastRefreshAt),
		CreatedAt: wire.At(a.CreatedAt), UpdatedAt: wire.At(a.UpdatedAt), Replica: a.Replica,
		Observed: a.Handover.Observed, SourceMayRefresh: a.Handover.NeedsStoppedSource(), AdoptedAt: wire.At(a.Handover.AdoptedAt), CredentialExpiresAt: wire.At(a.Credential.AnnouncedExpiry),
		HandedBackAt: wire.At(a.Handover.HandedBackAt), Handover: handoverOf(a.Handover.Progress), LastCheck: lastCheckOf(a.LastCheck), Wait: waitOf(a.Wait), Resting: a.Schedule.Resting,
		CallsFailingSince: wire.At(a.Calls.FailingSince()), CallFailures: callFailuresOf(a.Calls), Identity: a.IdentityStatus(), Unusable: unusableOf(a.Unusable()),
	}
}

func callFailuresOf(c *model.Calls) (all []wire.CallFailure) {
	if c == nil {
		return nil
	}
	for _, f := range c.Failures {
		all = append(all, wire.CallFailure{
			Status: f.Status, Code: f.Code, RequestID: f.RequestID, Count: f.Count,
			FirstAt: wire.At(f.FirstAt), LastAt: wire.At(f.LastAt), EndedAt: wire.At(f.EndedAt),
			Method: f.LastCall.Method, Tool: f.LastCall.Tool, GrantdRequestID: f.LastCall.RequestID,
		})
	}
	return all
}

func connectionLogOf(log *model.ConnectionLog) *wire.ConnectionLog {
	if log == nil {
		return nil
	}
	out := &wire.ConnectionLog{Entries: []wire.ConnectionEntry{}, Complete: log.Complete, CompleteSince: wire.At(log.CompleteSince)}
	for _, e := range log.Entries {
		out.Entries = append(out.Entries, wire.ConnectionEntry{At: wire.At(e.At), What: string(e.Kind)})
	}
	return out
}

func unusableOf(u model.Unusable) *wire.Unusable {
	if !u.IsSet() {
		return nil
	}
	return &wire.Unusable{Cause: string(u.Cause), Since: wire.At(u.Since), Remedy: string(u.Remedy), Resource: u.Resource}
}

func waitOf(w model.Wait) *wire.Wait {
	if w.Cause == "" {
		return nil
	}
	return &wire.Wait{Work: wire.Work(w.Work), Cause: wire.Cause(w.Cause), Scope: wire.WaitScope(w.Scope), Until: wire.At(w.Until)}
}

func lastCheckOf(c model.Check) *wire.Check {
	if c.Result == "" {
		return nil
	}
	return &wire.Check{At: wire.At(c.At), Result: string(c.Result)}
}

func lineOf(l model.NumberedLine) wire.HistoryLine {
	return wire.HistoryLine{
		Number: l.Number, At: wire.At(l.At), What: string(l.What), Reason: l.Reason, Detail: l.Detail,
		Generation: l.Generation, Attempt: l.Attempt, Node: l.Node,
	}
}

// textsOf returns a map that is never null in JSON.
func textsOf(m map[string]string) map[string]string {
	if m == nil {
		return map[string]string{}
	}
	return m
}

// listOf returns a list that is never null in JSON.
func listOf(s []string) []string {
	if s == nil {
		return []string{}
	}
	return s
}
