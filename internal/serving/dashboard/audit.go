package dashboard

import (
	"html/template"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

var auditRoutes = routes{"GET /ui/audit": (*visit).audit}

// auditFilters are the parameters of the audit log's page, which its links keep.
var auditFilters = []string{"action", "when", "from", "until", "key", "tenant", "account", "user", "zone"}

// auditBody is the content of the audit log's page.
type auditBody struct {
	wire.AuditPage
	Filter       url.Values
	Zone         *time.Location
	Since, Until wire.Time   // zero: the filter is wrong, and nothing was searched
	Away         []string    // nodes that do not run, or cannot be reached
	Older        bool        // this is not the first page
	Namesakes    []shownName // to choose from, if a filter has a name that several have
	callers      callerNames
}

type auditTab struct{ Action, Text string }

// Tabs are the actions to choose from.
func (auditBody) Tabs() []auditTab {
	return []auditTab{{"", "Everything"}, {wire.ActionToken, "Tokens"}, {wire.ActionProxy, "Proxy"}, {wire.ActionChange, "Changes"}, {wire.ActionSignIn, "Sign-ins"}}
}

// Periods are the periods to choose from.
func (auditBody) Periods() []period { return periods }

// With returns the address of the page with one parameter changed.
func (b auditBody) With(name, value string) string {
	q := url.Values{}
	for _, filter := range auditFilters {
		if filter != name && b.Filter.Get(filter) != "" {
			q.Set(filter, b.Filter.Get(filter))
		}
	}
	if value != "" {
		q.Set(name, value)
	}
	return "/ui/audit?" + q.Encode()
}

// Caller names a key or a person, and leads to their entries.
func (b auditBody) Caller(id string) shownName {
	n := b.callers.Name(id)
	n.Path = b.With("key", id)
	return n
}

// Deed says what an entry's request did.
func (auditBody) Deed(e wire.AuditEntry) string {
	if e.Outcome != "" {
		return describeCall(e)
	}
	return deedOf(e.Request)
}

// Keyless names the caller of an entry that has no key, and is empty for other entries.
func (auditBody) Keyless(e wire.AuditEntry) string { return keylessCaller(e) }

// Object names what an entry concerns besides an account.
func (b auditBody) Object(e wire.AuditEntry) string {
	if k, ok := b.callers[e.ID]; ok && strings.Contains(e.Request, " /v1/keys") {
		return keyName(k)
	}
	return e.ID
}

// Account returns the account of an entry, with the name that it had then.
func (auditBody) Account(e wire.AuditEntry) wire.Account {
	return wire.Account{Tenant: e.Tenant, ID: e.Account, DisplayName: e.AccountName}
}

// Local shows a time in the page's zone.
func (b auditBody) Local(t time.Time) template.HTML {
	zone := ` <span class="id">` + template.HTMLEscapeString(b.Zone.String()) + `</span>` // A long name must be able to wrap.
	return timeTag(wire.At(t), t.In(b.Zone).Format("2 Jan, 15:04:05")) + template.HTML(zone)
}

// Bound shows an end of the period in the page's zone.
func (b auditBody) Bound(t wire.Time) string { return t.In(b.Zone).Format("2 Jan 2006, 15:04") }

// readsAudit reports whether the visitor may read the audit log.
func (v *visit) readsAudit() bool { return v.can(wire.PermAdmin) && v.key.SeesWholeTenants() }

// audit answers GET /ui/audit.
func (v *visit) audit() error {
	b := auditBody{Filter: url.Values{"when": {usualPeriod}}, Zone: zoneOf(v.value("zone")), Older: v.value("cursor") != ""}
	for _, name := range auditFilters {
		if value := v.value(name); value != "" {
			b.Filter.Set(name, value)
		}
	}
	keys, err := v.allKeys()
	if err != nil {
		return err
	}
	b.callers = callersOf(keys)
	isValid := true
	if v.readsAudit() { // Otherwise the API says why not.
		if isValid, err = v.resolveNames(&b); err != nil {
			return err
		}
	}
	search, ok := v.auditSearch(b.Filter, time.Now().In(b.Zone))
	if !isValid || !ok && v.readsAudit() {
		return v.show("audit", "Audit log", b)
	}
	v.mayTakeLong("Audit log")
	if b.AuditPage, err = v.searchAudit(search); err != nil {
		return err
	}
	b.Since, b.Until, b.Away = wire.At(search.Since), wire.At(search.Until), v.nodesAway()
	var tenants []string
	for _, e := range b.Entries {
		tenants = append(tenants, e.Tenant)
	}
	v.loadTenants(tenants)
	return v.show("audit", "Audit log", b)
}

// auditSearch turns the filter into a search. If a field is wrong, it notes that and returns false.
func (v *visit) auditSearch(filter url.Values, now time.Time) (s client.AuditSearch, ok bool) {
	s.Tenant, s.Account, s.User, s.Key, s.Action = filter.Get("tenant"), filter.Get("account"), filter.Get("user"), filter.Get("key"), filter.Get("action")
	// Counting callers reads the whole period, so the page does it only for the question who did something.
	s.Cursor = v.value("cursor")
	s.Callers = s.Action != "" && s.Key == "" && s.Cursor == ""

	i := slices.IndexFunc(periods, func(p period) bool { return p.Value == filter.Get("when") })
	if i < 0 {
		v.fault(field{Name: "when", Label: "Period"}, "Choose a period from the list.")
		return s, false
	}
	s.Since, s.Until = periods[i].bounds(now)
	from, until := field{Name: "from", Label: "From"}, field{Name: "until", Label: "Until"}
	length := s.Until.Sub(s.Since)
	if filter.Has(from.Name) {
		s.Until = now
	}
	if !v.readTime(filter, until, now.Location(), &s.Until) {
		return s, false
	}
	s.Since = s.Until.Add(-length)
	if !v.readTime(filter, from, now.Location(), &s.Since) {
		return s, false
	}
	if s.Until.Before(s.Since) {
		v.fault(from, "Enter a time before the end of the period.")
		return s, false
	}
	return s, true
}

// readTime sets a time from a field, unless the field is empty. It returns false if the field is wrong.
func (v *visit) readTime(filter url.Values, f field, zone *time.Location, into *time.Time) bool {
	if !filter.Has(f.Name) {
		return true
	}
	at, err := parseShownTime(filter.Get(f.Name), time.Now().In(zone))
	if err != nil {
		v.fault(f, "Write a time such as 2026-01-31 22:00.")
		return false
	}
	*into = at
	return true
}

// nodesAway returns the nodes that may hold entries which they could not store. Only operators learn of them.
func (v *visit) nodesAway() (names []string) {
	if !v.operates() {
		return nil
	}
	cluster, err := v.api().Cluster(v.r.Context())
	if err != nil {
		return nil // the page still says which nodes have answered
	}
	for _, n := range cluster.Nodes {
		if n.State == wire.NodeSuspect || n.State == wire.NodeDead {
			names = append(names, n.ID)
		}
	}
	return names
}
