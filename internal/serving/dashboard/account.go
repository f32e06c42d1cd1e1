package dashboard

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/connectiontext"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/internal/operations/display/usetext"
	"github.com/grantd/grantd/internal/operations/reactivation"
	"github.com/grantd/grantd/wire"
)

// accountBody is the content of an account's page.
type accountBody struct {
	wire.Account
	Status  status
	Mark    status
	Kind    credentialType
	Link    *madeLink
	LastUse string
	Scopes  []scope
	History []historyLine
	Older   string // the cursor of the older part of the history; empty: none

	// Unrevoked is set for a disconnected account with a grant that may still be valid.
	Unrevoked *unrevoked
	// IsOrphan is set if the account's integration has been deleted.
	IsOrphan bool
	// IsLive is set if the page waits for a revocation.
	IsLive bool

	Connections []connectionEntry
	// ConnectionCoverage says whether Connections may lack entries.
	ConnectionCoverage string

	// Checkable is set if grantd can check the credential at the provider.
	Checkable bool
	// Describable is set if the provider can be asked whose the account is. OmitsNames is the integration's omit_names.
	Describable, OmitsNames bool

	MayLink, MayRefresh, MayWrite, MayAudit bool
}

// madeLink is a link that was just made for an account.
type madeLink struct {
	wire.Link
	IsTakeover bool
}

// scope is a scope that was wanted or granted.
type scope struct {
	Name            string
	Wanted, Granted bool
	// Needed scopes are those for lack of which the provider's API refused requests.
	Needed bool
	// Unused scopes open parts of the API that no account of the integration has used lately.
	Unused bool
}

type historyLine struct {
	wire.HistoryLine
	Look string
}

type connectionEntry struct {
	At    wire.Time
	Label string
	Look  rating.Rating
}

// connectionsOf returns the entries of a log, which may be nil.
func connectionsOf(log *wire.ConnectionLog) (all []connectionEntry) {
	if log == nil {
		return nil
	}
	for _, e := range log.Entries {
		entry := connectionEntry{At: e.At, Label: connectiontext.Label(e.What)}
		if e.What == wire.ConnectionHolderChanged {
			entry.Look = rating.Warning
		}
		all = append(all, entry)
	}
	return all
}

const historyAtOnce = 50

func (v *visit) accountName() string { return v.r.PathValue("tenant") + "/" + v.r.PathValue("account") }

// account answers GET /ui/accounts/{tenant}/{account}.
func (v *visit) account() error { return v.showAccount(http.StatusOK, nil) }

// showAccount shows an account, with a link that was made for it.
func (v *visit) showAccount(code int, link *madeLink) error {
	ctx, api, name := v.r.Context(), v.api(), v.accountName()
	a, err := api.Account(ctx, name)
	if err != nil {
		return err
	}
	history, err := api.History(ctx, name, v.value("cursor"), historyAtOnce)
	if err != nil {
		return err
	}
	in, err := api.Integration(ctx, a.Integration)
	if client.CodeOf(err) == wire.CodeNotFound { // it was deleted
		in = wire.Integration{}
	} else if err != nil {
		return err
	}
	var st wire.Status
	if v.key.EveryTenant() || a.Failures > 0 { // for other keys, all accounts of the tenant are read
		if st, err = v.health(); err != nil {
			return err
		}
	}
	facts := accountFacts{Account: a, integration: in, health: st, history: history.History}
	if in.ID != "" {
		if facts.entry, err = v.entryOf(in); err != nil {
			return err
		}
	}
	b := accountBody{
		Account: a, Status: facts.status(), Mark: accountMark(a), Kind: credentialTypeOf(a), Checkable: facts.checkable(),
		Describable: facts.describable(), OmitsNames: facts.entry.OmitNames,
		Link: link, LastUse: usetext.LastDay(a.Use), Scopes: scopesOf(a), Older: history.NextCursor,
		Connections: connectionsOf(a.ConnectionLog), ConnectionCoverage: connectiontext.Coverage(a.ConnectionLog, dayAndTime),
		MayLink: v.can(wire.PermLinksCreate), MayRefresh: v.can(wire.PermTokensRead) || v.can(wire.PermAccountsWrite), MayWrite: v.can(wire.PermAccountsWrite),
		MayAudit: v.readsAudit(),
	}
	if v.key.User != "" && a.User == "" { // a user cannot change a shared account
		b.MayLink, b.MayWrite = false, false
	}
	if in.ID == "" {
		b.MayLink, b.IsOrphan = false, true
	}
	if a.State == wire.StateDisconnected && revocationtext.RateAccount(a.Revocations) != rating.Good {
		b.Unrevoked = v.unrevokedAt(map[string]string{a.Integration: a.Provider})
		b.IsLive = isBeingRevoked(a) && v.r.Method == http.MethodGet
	}
	if a.State == wire.StateActive && b.Status.Look != rating.Unknown {
		b.Mark.Look = rating.Worst(b.Mark.Look, b.Status.Look)
	}
	markUnused(b.Scopes, v.reviewed(a.Integration))
	for _, line := range history.History {
		b.History = append(b.History, historyLine{line, lineLook(line.What)})
	}
	shown := v.nameAccount(a)
	v.subtitle = shown.ID
	v.render(code, "account", shown.Name, b)
	return nil
}

// scopesOf combines the scopes that were wanted, granted and needed.
func scopesOf(a wire.Account) []scope {
	var all []scope
	for _, name := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(a.Scopes, a.RequestedScopes, a.NeededScopes)))) {
		all = append(all, scope{
			Name: name, Wanted: len(a.RequestedScopes) == 0 || slices.Contains(a.RequestedScopes, name),
			Granted: !slices.Contains(a.MissingScopes, name) && (slices.Contains(a.Scopes, name) || slices.Contains(a.RequestedScopes, name)),
			Needed:  slices.Contains(a.NeededScopes, name),
		})
	}
	return all
}

// reviewed returns what is known of the scopes of an integration. Only keys for everything see
// that.
func (v *visit) reviewed(integration string) []wire.ReviewedScope {
	page, err := v.api().ScopeReview(v.r.Context(), integration, "", 1) // the use is on each page
	if code, _ := explain(err); err != nil && code >= http.StatusInternalServerError {
		v.incomplete(omission{Text: "Unused scopes are not marked, because the review of scopes has failed."})
	}
	if err != nil || len(page.Integrations) != 1 {
		return nil
	}
	return page.Integrations[0].Scopes
}

// markUnused marks the scopes that no account of the integration has used lately.
func markUnused(scopes []scope, reviewed []wire.ReviewedScope) {
	for i := range scopes {
		scopes[i].Unused = slices.ContainsFunc(reviewed, func(r wire.ReviewedScope) bool { return r.Name == scopes[i].Name && r.Use == wire.Unused })
	}
}

// reconnectLink makes a link with which the customer authorises an account again. A takeover accepts another
// person than the account's holder.
func reconnectLink(ctx context.Context, api *client.Client, name string, isTakeover bool) (wire.Link, error) {
	a, err := api.Account(ctx, name)
	if err != nil {
		return wire.Link{}, err
	}
	link := reactivation.LinkFor(a)
	link.AllowOtherIdentity = isTakeover
	return api.CreateLink(ctx, link)
}

// linkAccount answers POST …/link. The link is only on the page that answers.
func (v *visit) linkAccount() error {
	isTakeover := v.r.PostForm.Get("takeover") == "yes"
	link, err := reconnectLink(v.r.Context(), v.api(), v.accountName(), isTakeover)
	if err != nil {
		return v.stay(err)
	}
	return v.showAccount(http.StatusOK, &madeLink{link, isTakeover})
}

// refreshAccount answers POST …/refresh.
func (v *visit) refreshAccount() error {
	if _, err := v.api().Refresh(v.r.Context(), v.accountName(), nil); err != nil {
		return v.stay(err)
	}
	return v.back(accountPath(v.accountName()), "refreshed")
}

// checkAccount answers POST …/check. The account's page then shows the result.
func (v *visit) checkAccount() error {
	if _, err := v.api().CheckAccount(v.r.Context(), v.accountName()); err != nil {
		code, text := explain(err)
		if e, ok := errors.AsType[*client.Error](err); ok && e.Code == wire.CodeProviderUnavailable {
			text = "There is no new result: " + e.Reason + "."
		}
		v.wrong = text
		return v.showAccount(code, nil)
	}
	return v.back(accountPath(v.accountName()), "")
}

// disconnectAccount answers POST …/disconnect: it asks once before it does so.
func (v *visit) disconnectAccount() error {
	name := v.accountName()
	a, err := v.api().Account(v.r.Context(), name)
	if err != nil {
		return err
	}
	if !v.isConfirmed(grantsOf(a)) {
		return v.askToDisconnect(a)
	}
	if _, err := v.api().Disconnect(v.r.Context(), name); err != nil {
		return v.stay(err)
	}
	return v.back(accountPath(name), "")
}

func (v *visit) askToDisconnect(a wire.Account) error {
	shown := shownName{Name: a.Name()}
	if generatedID.MatchString(a.ID) {
		shown = v.nameAccount(a)
		shown.Name += " from " + a.Integration // A holder can have accounts of several integrations.
	}
	text := "The tokens are destroyed, and grantd asks the provider to revoke the grant. The customer must authorise again to connect anew."
	if holder := whoseAccount(a).Holder; holder != "" {
		text += " The account's holder is " + holder + "."
	}
	if log := connectionsOf(a.ConnectionLog); len(log) > 0 {
		last := slices.MaxFunc(log, func(a, b connectionEntry) int { return a.At.Compare(b.At.Time) })
		text += " Its last change was on " + dayAndTime(last.At) + ": " + last.Label + "."
	}
	v.subtitle = shown.ID
	return v.ask("Disconnect "+shown.Name+"?", text, "Disconnect", accountPath(a.Name()))
}

// stay shows the account, and what did not work.
func (v *visit) stay(err error) error {
	code, text := explain(err)
	v.wrong = text
	return v.showAccount(code, nil)
}
