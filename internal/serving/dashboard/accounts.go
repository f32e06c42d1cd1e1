package dashboard

import (
	"html/template"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

const (
	// accountsAtOnce is how many accounts a page shows, and longList how many of those that
	// need a person: they are shown at once if they are not more, the newest first. The API
	// returns no longer lists.
	accountsAtOnce = 100
	longList       = 1000
	// searchTime bounds how long a page looks for accounts without showing its progress. A search for a
	// text, which no index helps, gets only [progressEvery].
	searchTime = time.Second
)

// accountsBody is the content of the page of accounts.
type accountsBody struct {
	Search, State, Integration, Reason, Tenant, User string // the filters
	Incident, RefusedSince                           string // the filters for refused accounts

	Findings     []wire.Finding // about these accounts
	Accounts     []wire.Account
	Total        accountTotal
	Batches      []batchBody
	Integrations wire.IntegrationList // to choose from in the filter
	First, Next  string               // addresses of other pages; empty: there is none
	Query        template.URL         // the filters, for the addresses of actions
	NewestFirst  bool
	ByAddress    bool // the accounts were found by indexes, and the search goes on with the next page
	MaySelect    bool
	MayLink      bool
	MayWrite     bool
}

// Filtered reports whether the list shows only some accounts.
func (b accountsBody) Filtered() bool { return b.Query != "" }

// filterOf reads the filters from the address.
func (v *visit) filterOf() client.AccountFilter {
	state := v.value("state")
	observed, expiring, unusable := state == stateObserved, state == stateExpiring, state == stateUnusable
	if observed || expiring || unusable {
		state = ""
	}
	return client.AccountFilter{
		Find: clean.Search(v.value("search")), State: state, Observed: observed, Expiring: expiring, Unusable: unusable, Integration: v.value("integration"), Reason: v.value("reason"),
		Tenant: v.value("tenant"), User: v.value("user"), Cursor: v.value("cursor"), Limit: accountsAtOnce,
		Incident: v.value("incident"), RefusedSince: v.value("refused_since"),
	}
}

// accounts answers GET /ui/accounts.
func (v *visit) accounts() error {
	v.mayTakeLong("Accounts")
	f := v.filterOf()
	b := accountsBody{
		Search: f.Find, State: v.value("state"), Integration: f.Integration, Reason: f.Reason, Tenant: f.Tenant, User: f.User,
		Incident: f.Incident, RefusedSince: f.RefusedSince,
		Query:   template.URL(v.filters("").Encode()),
		MayLink: v.can(wire.PermLinksCreate), MayWrite: v.can(wire.PermAccountsWrite),
	}
	b.MaySelect = b.MayLink || b.MayWrite
	var err error
	if b.Accounts, b.Next, b.NewestFirst, err = v.find(f); err != nil {
		return err
	}
	if err := v.completeSearch(f, &b); err != nil {
		return err
	}
	if b.Integrations, err = v.api().TenantIntegrations(v.r.Context(), f.Tenant, "", integrationsOnAPage); err != nil {
		return err
	}
	if b.Total, err = v.countAccounts(f, len(b.Accounts), b.Next); err != nil {
		return err
	}
	if f.State == wire.StateNeedsReauth && f.Tenant+f.User+f.Incident+f.RefusedSince == "" {
		st, err := v.health()
		if err != nil {
			return err
		}
		b.Findings = about(st, f.Integration, "needs_reauth")
	}
	if b.Batches, err = v.recentBatches(); err != nil {
		return err
	}
	v.loadTenantsOf(b.Accounts)
	b.Next = v.accountsPage(b.Next)
	if f.Cursor != "" {
		b.First = "/ui/accounts?" + v.filters("").Encode()
	}
	return v.show("accounts", "Accounts", b)
}

// accountFilters are the parameters of an address that select accounts.
var accountFilters = []string{"search", "state", "integration", "reason", "tenant", "user", "incident", "refused_since"}

// filters returns the query of the page with another cursor.
func (v *visit) filters(cursor string) url.Values {
	q := url.Values{}
	for _, name := range accountFilters {
		if value := v.value(name); value != "" {
			q.Set(name, value)
		}
	}
	if cursor != "" {
		q.Set("cursor", cursor)
	}
	return q
}

func (v *visit) accountsPage(cursor string) string {
	if cursor == "" {
		return ""
	}
	return "/ui/accounts?" + v.filters(cursor).Encode()
}

// find returns a page of accounts and the cursor of the next one. If all accounts that need a
// person fit on it, those that died last come first.
func (v *visit) find(f client.AccountFilter) (found []wire.Account, next string, newestFirst bool, err error) {
	dead := f.State == wire.StateNeedsReauth && f.Cursor == ""
	if dead {
		f.Limit = longList
	}
	if found, next, err = v.collect(f); err != nil || !dead {
		if err == nil && next != "" && f.Cursor == "" && len(found) < f.Limit { // there was no time for all tenants
			found, err = v.ofTenant(f, found)
		}
		return found, next, false, err
	}
	if next == "" {
		latestFirst(found)
		return found, "", true, nil
	}
	if len(found) > accountsAtOnce { // too many to sort
		f.Limit = accountsAtOnce
		found, next, err = v.collect(f)
	}
	return found, next, false, err
}

// completeSearch goes on with a search that has not reached the end of the accounts. If indexes find the accounts with
// an address, the first page shows those without waiting, and the later pages show the other matches.
func (v *visit) completeSearch(f client.AccountFilter, b *accountsBody) error {
	isFirst := f.Cursor == ""
	if isFirst && b.Next == "" {
		return nil
	}
	indexed, err := v.withAddress(f)
	if err != nil {
		return err
	}
	if isFirst && len(indexed) > 0 {
		b.Accounts = append(indexed, without(b.Accounts, indexed)...)
		b.ByAddress = true
		return nil
	}
	b.Accounts, b.Next, err = v.searchOn(f, b.Accounts, b.Next)
	b.Accounts = without(b.Accounts, indexed)
	return err
}

// searchOn continues a search until the page is full or the list ends. A search such as acme/crm that has found
// something is not continued, because [visit.ofTenant] has looked where the person expects the accounts.
func (v *visit) searchOn(f client.AccountFilter, found []wire.Account, next string) ([]wire.Account, string, error) {
	if len(found) > 0 && strings.Contains(f.Find, "/") {
		return found, next, nil
	}
	for step := 1; next != "" && len(found) < accountsAtOnce; step++ {
		v.report(progress{Text: "Searching, step " + number(step) + ": " + plural(len(found), "account") + " so far"})
		f.Cursor, f.Limit = next, accountsAtOnce-len(found)
		list, err := v.api().Accounts(v.r.Context(), f)
		if err != nil {
			return nil, "", err
		}
		found, next = append(found, list.Accounts...), list.NextCursor
	}
	return found, next, nil
}

// ofTenant adds the accounts of the tenant that a search such as acme/crm names.
func (v *visit) ofTenant(f client.AccountFilter, found []wire.Account) ([]wire.Account, error) {
	tenant, _, ok := strings.Cut(f.Find, "/")
	if !ok || f.Tenant != "" || model.CheckID("tenant", tenant) != nil {
		return found, nil
	}
	f.Tenant = tenant
	own, _, err := v.collect(f)
	others := slices.DeleteFunc(found, func(a wire.Account) bool { return a.Tenant == tenant })
	return append(own, others...), err
}

func latestFirst(all []wire.Account) {
	slices.SortStableFunc(all, func(a, b wire.Account) int { return b.UpdatedAt.Compare(a.UpdatedAt.Time) })
}

// collect reads pages of the API until there are enough accounts, because a page of the API can
// be short or empty if few accounts match.
func (v *visit) collect(f client.AccountFilter) (found []wire.Account, next string, err error) {
	api, limit, timeout := v.api(), f.Limit, searchTime
	if f.Find != "" {
		timeout = progressEvery
	}
	for start := time.Now(); ; {
		f.Limit = min(limit-len(found), longList)
		list, err := api.Accounts(v.r.Context(), f)
		if err != nil {
			return nil, "", err
		}
		found, f.Cursor = append(found, list.Accounts...), list.NextCursor
		if f.Cursor == "" || len(found) == limit || time.Since(start) > timeout {
			return found, f.Cursor, nil
		}
	}
}

// integrationList returns all integrations that the key sees.
func (v *visit) integrationList() (all []wire.Integration, err error) {
	for cursor := ""; ; {
		list, err := v.api().Integrations(v.r.Context(), cursor, longList)
		if err != nil {
			return nil, err
		}
		all = append(all, list.Integrations...)
		if cursor = list.NextCursor; cursor == "" {
			return all, nil
		}
	}
}

// stateObserved filters by accounts that another system refreshes, in whatever state they are.
const stateObserved = "observed"

// stateExpiring filters by accounts whose credential expires soon, and can only be replaced by a person.
const stateExpiring = "expiring"

// stateUnusable filters by active accounts that callers cannot use.
const stateUnusable = "unusable"

// States are the values of the filter.
func (accountsBody) States() []string {
	return []string{wire.StateActive, wire.StateNeedsReauth, wire.StateDisconnected, stateUnusable, stateExpiring, stateObserved}
}

// Reasons are suggestions for the filter. Providers have others.
func (accountsBody) Reasons() []string { return slices.Sorted(maps.Keys(causes)) }

// Caveats informs a template about the listed accounts that are in an incident.
func (b accountsBody) Caveats() []string { return incidentCaveats(b.Accounts) }
