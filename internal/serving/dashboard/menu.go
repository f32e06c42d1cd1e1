package dashboard

import (
	"context"
	"strings"
	"time"

	"github.com/grantd/grantd/wire"
)

// menuItem is an entry of the navigation.
type menuItem struct {
	Path, Name string
	Here       bool // the page is this entry's, or one below it
	Findings   int  // how many findings concern the entry's pages
	Uncounted  bool // there may be findings that the menu does not show
}

// menu lists the pages that the key may see.
func (v *visit) menu() []menuItem {
	var items []menuItem
	findings, isCounted := v.findingsByPage()
	add := func(allowed bool, path, name string) {
		if allowed {
			here := v.r.URL.Path == path || path != "/ui/" && strings.HasPrefix(v.r.URL.Path, path+"/")
			items = append(items, menuItem{Path: path, Name: name, Here: here, Findings: findings[path], Uncounted: !isCounted && path == "/ui/cluster"})
		}
	}
	reads, admin := v.can(wire.PermAccountsRead), v.can(wire.PermAdmin)
	add(reads, "/ui/", "Overview")
	add(reads, "/ui/accounts", "Accounts")
	add(v.listsTenants(), "/ui/tenants", "Tenants")
	add(reads, "/ui/integrations", "Integrations")
	add(admin, "/ui/webhooks", "Webhooks")
	add(reads, "/ui/events", "Events")
	add(v.readsAudit(), "/ui/audit", "Audit log")
	add(v.reviewsScopes(), "/ui/scopes", "Scopes")
	add(admin, "/ui/keys", "Keys")
	add(true, "/ui/providers", "Catalogue")
	add(v.operates(), "/ui/cluster", "Cluster & backups")
	return items
}

// above returns the entry of the menu that the page is below, or nil if the page has an entry of its own or none.
func (v *visit) above(menu []menuItem) *menuItem {
	for i, item := range menu {
		if item.Here && item.Path != v.r.URL.Path {
			return &menu[i]
		}
	}
	return nil
}

// badgeTimeout is how long a page waits for the numbers in its menu. A node that does not answer must not
// slow down every page.
const badgeTimeout = 250 * time.Millisecond

// findingsByPage counts the findings about integrations, webhooks and the cluster, by the path of their entry
// in the menu. Only operators get the numbers, because the status of other keys is counted from their accounts.
func (v *visit) findingsByPage() (counts map[string]int, isCounted bool) {
	if !v.operates() {
		return nil, false
	}
	st := v.knownStatus
	if st == nil {
		if counts, found := v.d.badges.get(v.session.Token); found {
			return counts, true
		}
		ctx, cancel := context.WithTimeout(v.r.Context(), badgeTimeout)
		defer cancel()
		read, err := v.api().Status(ctx)
		if err != nil || ctx.Err() != nil { // nodes that had no time to answer would count as findings
			return nil, false
		}
		st = &read
	}
	counts = map[string]int{}
	found := withExpiring(*st) // as on the overview
	for i, f := range v.findings(*st, found) {
		switch {
		case found[i].Integration != "":
			counts["/ui/integrations"]++
		case strings.HasPrefix(f.Path, "/ui/webhooks"):
			counts["/ui/webhooks"]++
		case strings.HasPrefix(f.Path, "/ui/cluster"):
			counts["/ui/cluster"]++
		}
	}
	v.d.badges.put(v.session.Token, counts)
	return counts, true
}
