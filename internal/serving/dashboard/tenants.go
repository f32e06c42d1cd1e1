package dashboard

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var tenantRoutes = routes{
	"GET /ui/tenants":                    (*visit).tenants,
	"GET /ui/tenants/{tenant}":           (*visit).tenant,
	"GET /ui/tenants/{tenant}/users":     (*visit).users,
	"POST /ui/tenants/{tenant}/name":     (*visit).renameTenant,
	"GET /ui/tenants/{tenant}/offboard":  (*visit).offboard,
	"POST /ui/tenants/{tenant}/offboard": (*visit).offboard,
	"GET /ui/tenants/{tenant}/deletion":  (*visit).deletion,
	"GET /ui/tenants/{tenant}/receipt":   (*visit).receipt,
}

const (
	// tenantsAtOnce is how many tenants the list shows on a page.
	tenantsAtOnce = 25
	// excerpt is how many accounts, users and events a tenant's page shows.
	excerpt = 10
)

// listsTenants reports whether the API lists any tenants for the visitor's key.
func (v *visit) listsTenants() bool {
	return v.can(wire.PermAccountsRead) && (v.key.Everywhere() || v.key.Tenant != wire.All)
}

// tenantsBody is the content of the list of tenants.
type tenantsBody struct {
	wire.TenantList
	Search      string
	First, Next string // addresses of other pages; empty: there is none
}

// tenants answers GET /ui/tenants.
func (v *visit) tenants() error {
	b := tenantsBody{Search: clean.Search(v.value("search"))}
	var err error
	if b.TenantList, err = v.searchTenants(client.TenantFilter{Search: b.Search, Count: true, Cursor: v.value("cursor"), Limit: tenantsAtOnce}); err != nil {
		return err
	}
	if v.value("cursor") != "" {
		b.First = "/ui/tenants?" + url.Values{"search": {b.Search}}.Encode()
	}
	if b.NextCursor != "" {
		b.Next = "/ui/tenants?" + url.Values{"search": {b.Search}, "cursor": {b.NextCursor}}.Encode()
	}
	return v.show("tenants", "Tenants", b)
}

// findTenants reads a page of tenants, and notes their names for the page.
func (v *visit) findTenants(f client.TenantFilter) (wire.TenantList, error) {
	list, err := v.api().Tenants(v.r.Context(), f)
	for _, t := range list.Tenants {
		v.noteTenant(t.ID, t.Name)
	}
	return list, err
}

// tenantBody is the content of a tenant's page.
type tenantBody struct {
	wire.Tenant
	Path       string
	NameForm   editForm
	Count      wire.TenantAccounts
	Total      int            // accounts in any state
	Accounts   []wire.Account // some of them, those that need reauth first
	Users      []user         // some of them
	AllUsers   int
	Keys       []wire.Key
	Attempts   []connectAttempt
	Events     []tenantEvent
	SomeEvents bool     // Events are from only a part of the histories
	Caveats    []string // about the accounts in an incident

	MayConnect, MayLink, MayRename, MayAdminister, MayAudit, MayOffboard bool
}

// tenant answers GET /ui/tenants/{tenant}.
func (v *visit) tenant() error {
	id := v.r.PathValue("tenant")
	t, err := v.api().Tenant(v.r.Context(), id)
	unknown := client.CodeOf(err) == wire.CodeNotFound // it may still have keys, links, or accounts that the visitor sees
	if err != nil && !unknown {
		return err
	}
	t.ID = id
	v.noteTenant(id, t.Name)
	accounts, next, err := v.collect(client.AccountFilter{Tenant: id, Limit: longList})
	if err != nil {
		return err
	}
	admin, whole := v.can(wire.PermAdmin), v.key.SeesWholeTenants()
	b := tenantBody{
		Tenant: t, Path: tenantPath(id), Total: len(accounts), Count: wire.TenantAccounts{More: next != ""},
		MayLink: v.can(wire.PermLinksCreate), MayConnect: v.can(wire.PermLinksCreate) || v.can(wire.PermAccountsWrite), MayRename: v.can(wire.PermAccountsWrite) && whole,
		MayAdminister: admin, MayAudit: admin && whole, MayOffboard: v.mayOffboard(id, ""),
	}
	if b.Keys, err = v.keysWhere(id, func(wire.Key) bool { return true }); err != nil {
		return err
	}
	b.Attempts = v.attemptsOf(id)
	if unknown && len(accounts)+len(b.Keys)+len(b.Attempts) == 0 {
		return v.missingTenant(id)
	}
	if b.Events, b.SomeEvents, err = v.eventsOf(accounts); err != nil {
		return err
	}
	b.summarise(accounts)
	b.NameForm = v.editForm("name", url.Values{"name": {t.Name}})
	name := v.nameTenant(id)
	v.subtitle = name.ID
	return v.show("tenant", name.Name, b)
}

// summarise counts the tenant's accounts and users, and chooses those that the page shows.
func (b *tenantBody) summarise(accounts []wire.Account) {
	byState := map[string][]wire.Account{}
	for _, a := range accounts {
		byState[a.State] = append(byState[a.State], a)
	}
	b.Count.Active, b.Count.NeedsReauth = len(byState[wire.StateActive]), len(byState[wire.StateNeedsReauth])
	b.Accounts = first(slices.Concat(byState[wire.StateNeedsReauth], byState[wire.StateActive], byState[wire.StateDisconnected]), excerpt)
	b.Caveats = incidentCaveats(accounts)
	users := usersOf(accounts)
	b.Users, b.AllUsers = first(users, excerpt), len(users)
}

// first returns the first n elements, or all if there are fewer.
func first[T any](all []T, n int) []T { return all[:min(len(all), n)] }

// missingTenant leads to the receipt if the tenant was deleted.
func (v *visit) missingTenant(id string) error {
	if v.mayOffboard(id, "") {
		if _, err := v.api().TenantDeletion(v.r.Context(), id); err == nil {
			return v.back(tenantPath(id)+"/deletion", "")
		}
	}
	return &problem{http.StatusNotFound, "There is no such tenant."}
}

// tenantEvent is a line from the history of one of a tenant's accounts.
type tenantEvent struct {
	wire.HistoryLine
	Account wire.Account
}

// Look returns the class of the line.
func (e tenantEvent) Look() string { return lineLook(e.What) }

// eventsOf returns what happened lately, other than refreshes, to those of some accounts that changed last. It reads
// their histories, because the event stream can only be read from its oldest event on, and for all tenants at once.
// isPart is true if it has left out accounts or older lines.
func (v *visit) eventsOf(accounts []wire.Account) (events []tenantEvent, isPart bool, err error) {
	const accountsRead, linesOfEach = 2 * excerpt, 30
	isPart = len(accounts) > accountsRead
	accounts = slices.Clone(accounts)
	latestFirst(accounts)
	slices.SortStableFunc(accounts, func(a, b wire.Account) int { // refreshes keep changing the active ones
		return cmp.Compare(rankOf(a.State == wire.StateActive), rankOf(b.State == wire.StateActive))
	})
	for _, a := range first(accounts, accountsRead) {
		h, err := v.api().History(v.r.Context(), a.Name(), "", linesOfEach)
		if err != nil && client.CodeOf(err) != wire.CodeNotFound {
			return nil, false, err
		}
		if h.Replica {
			v.incomplete(omission{Text: "The newest events may be missing, because the leader of a shard did not answer."})
		}
		isPart = isPart || h.NextCursor != ""
		for _, line := range h.History {
			if line.What != "refreshed" {
				events = append(events, tenantEvent{line, a})
			}
		}
	}
	slices.SortStableFunc(events, func(a, b tenantEvent) int { return b.At.Compare(a.At.Time) })
	return first(events, excerpt), isPart, nil
}

// rankOf sorts false before true.
func rankOf(b bool) int {
	if b {
		return 1
	}
	return 0
}

// renameTenant answers POST /ui/tenants/{tenant}/name.
func (v *visit) renameTenant() error {
	id := v.r.PathValue("tenant")
	t, err := v.api().Tenant(v.r.Context(), id)
	if err != nil && client.CodeOf(err) != wire.CodeNotFound {
		return err
	}
	if !v.acceptEdit("name", url.Values{"name": {t.Name}}) {
		return v.tenant()
	}
	if _, err := v.api().PutTenant(v.r.Context(), id, wire.NewTenant{Name: v.r.PostForm.Get("name")}); err != nil {
		v.refuse(err)
		return v.tenant()
	}
	return v.back(tenantPath(id), "renamed")
}
