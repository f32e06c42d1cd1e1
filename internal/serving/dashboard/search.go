package dashboard

import (
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var searchRoutes = routes{"GET /ui/search": (*visit).search}

const (
	// resultsOfAKind is how many tenants, accounts and so on the search shows.
	resultsOfAKind = 8
	// fewTenants is the largest number of matching tenants whose accounts the search shows too.
	fewTenants = 3
)

// searchBody has what matches the text of the search field, as far as the visitor may see it.
type searchBody struct {
	Text         string
	Tenants      wire.TenantList
	Accounts     []wire.Account
	Users        []user
	Integrations []wire.Integration
	Keys         []wire.Key
	// MoreAccounts is the address of the list with all matching accounts; empty: Accounts has all.
	MoreAccounts string
	// Whole is the address of this page with all users, integrations and keys that were found, and Found counts
	// those. Whole is empty on that page.
	Whole string
	Found struct{ Users, Integrations, Keys int }
	// Cut is set if more may match than the page shows, besides what Whole, MoreAccounts and the tenants' cursor lead to.
	Cut bool
}

// Empty reports whether nothing was found.
func (b searchBody) Empty() bool {
	return len(b.Tenants.Tenants)+len(b.Accounts)+len(b.Integrations)+len(b.Keys) == 0 && b.MoreAccounts == ""
}

// matches reports whether one of some texts contains the search text, in any case.
func (b searchBody) matches(texts ...string) bool {
	return slices.ContainsFunc(texts, func(s string) bool { return listing.Contains(s, b.Text) })
}

// search answers GET /ui/search.
func (v *visit) search() error {
	b := searchBody{Text: clean.Search(v.value("q"))}
	if b.Text == "" || !v.can(wire.PermAccountsRead) {
		return v.show("search", "Search", b)
	}
	v.mayTakeLong("Search")
	var err error
	if b.Tenants, err = v.searchTenants(client.TenantFilter{Search: b.Text, Limit: resultsOfAKind}); err != nil {
		return err
	}
	if b.Integrations, err = v.integrationList(); err != nil {
		return err
	}
	b.Integrations = slices.DeleteFunc(b.Integrations, func(in wire.Integration) bool { return !b.matches(in.ID, in.Provider, in.ClientID) })
	if b.Keys, err = v.keysWhere("", func(k wire.Key) bool { return b.matches(k.ID, k.Name, k.Agent, k.User) }); err != nil {
		return err
	}
	if err := v.searchAccounts(&b); err != nil {
		return err
	}
	b.Found.Users, b.Found.Integrations, b.Found.Keys = len(b.Users), len(b.Integrations), len(b.Keys)
	if v.value("all") == "" {
		b.Whole = "/ui/search?" + url.Values{"q": {b.Text}, "all": {"yes"}}.Encode()
		b.Users, b.Integrations, b.Keys = first(b.Users, resultsOfAKind), first(b.Integrations, resultsOfAKind), first(b.Keys, resultsOfAKind)
	}
	return v.show("search", "Search", b)
}

// searchAccounts finds accounts and their users. An account's record does not have its tenant's name, so the
// accounts of matching tenants are added.
func (v *visit) searchAccounts(b *searchBody) error {
	f := client.AccountFilter{Find: b.Text, Limit: accountsAtOnce}
	found, next, _, err := v.find(f)
	if err == nil && next != "" {
		var indexed []wire.Account
		indexed, err = v.withAddress(f)
		found = append(indexed, without(found, indexed)...)
	}
	if err == nil && len(found) == 0 && b.Empty() { // there is nothing to show yet
		found, next, err = v.searchOn(f, found, next)
	}
	if err != nil {
		return err
	}
	b.Users = slices.DeleteFunc(usersOf(found), func(u user) bool { return !b.matches(u.ID) })
	b.Cut = next != "" // Users are known only through their accounts.
	if next != "" || len(found) > resultsOfAKind {
		b.MoreAccounts = "/ui/accounts?" + url.Values{"search": {b.Text}}.Encode()
	}
	if b.Tenants.Total <= fewTenants {
		for _, t := range b.Tenants.Tenants {
			own, more, err := v.collect(client.AccountFilter{Tenant: t.ID, Limit: resultsOfAKind})
			if err != nil {
				return err
			}
			found = append(found, without(own, found)...)
			b.Cut = b.Cut || more != "" || len(found) > resultsOfAKind
		}
	}
	if i := slices.IndexFunc(found, func(a wire.Account) bool { return strings.EqualFold(a.Name(), b.Text) }); i > 0 {
		found[0], found[i] = found[i], found[0]
	}
	b.Accounts = first(found, resultsOfAKind)
	v.loadTenantsOf(b.Accounts)
	return nil
}
