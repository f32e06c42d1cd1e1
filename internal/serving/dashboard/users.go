package dashboard

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// usersAtOnce is how many users the list shows on a page.
const usersAtOnce = 100

// user is a user of a tenant, who is known only through their accounts.
type user struct {
	Tenant, ID            string
	Accounts, NeedsReauth int
}

// Path returns the address of the user's accounts.
func (u user) Path() string {
	return "/ui/accounts?" + url.Values{"tenant": {u.Tenant}, "user": {u.ID}}.Encode()
}

// userCounts has users by their tenants and ids.
type userCounts map[[2]string]user

func (c userCounts) add(accounts []wire.Account) {
	for i := range accounts {
		if a := &accounts[i]; a.User != "" {
			u := c[[2]string{a.Tenant, a.User}]
			u.Tenant, u.ID, u.Accounts = a.Tenant, a.User, u.Accounts+1
			if a.State == wire.StateNeedsReauth {
				u.NeedsReauth++
			}
			c[[2]string{a.Tenant, a.User}] = u
		}
	}
}

// sorted returns the users, those who have to reconnect first.
func (c userCounts) sorted() []user {
	return slices.SortedFunc(maps.Values(c), func(a, b user) int {
		return cmp.Or(cmp.Compare(b.NeedsReauth, a.NeedsReauth), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Tenant, b.Tenant))
	})
}

func usersOf(accounts []wire.Account) []user {
	counts := userCounts{}
	counts.add(accounts)
	return counts.sorted()
}

// OffboardingOf returns the address of the page that offboards a user, or "" if the person may not do that.
func (f frame) OffboardingOf(tenant, user string) string {
	if tenant == "" || user == "" || !f.visit.mayOffboard(tenant, user) {
		return ""
	}
	return leaver{Tenant: tenant, User: user}.Path("offboard")
}

// usersBody is the content of the list of a tenant's users.
type usersBody struct {
	Tenant, Path, Search string
	Users                []user
	pager
}

// users answers GET /ui/tenants/{tenant}/users. The API has no list of users, so it reads all accounts of the tenant.
func (v *visit) users() error {
	v.mayTakeLong("Users")
	b := usersBody{Tenant: v.r.PathValue("tenant"), Search: clean.Search(v.value("search"))}
	b.Path = tenantPath(b.Tenant) + "/users"
	counts := userCounts{}
	for f := (client.AccountFilter{Tenant: b.Tenant, Limit: longList}); ; {
		list, err := v.api().Accounts(v.r.Context(), f)
		if err != nil {
			return err
		}
		counts.add(list.Accounts)
		if f.Cursor = list.NextCursor; f.Cursor == "" {
			break
		}
		v.report(progress{Text: "Reading the accounts: " + plural(len(counts), "user") + " so far"})
	}
	matches := slices.DeleteFunc(counts.sorted(), func(u user) bool { return !listing.Contains(u.ID, b.Search) })
	b.Users, b.pager = turnTo(matches, v.pageNumber(), usersAtOnce, b.Path, url.Values{"search": {b.Search}})
	return v.show("users", "Users of "+v.nameTenant(b.Tenant).Name, b)
}
