package pages

import (
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
)

// pageGoal is the processor time that a node should need at most for a page of the dashboard.
const pageGoal = 50 * time.Millisecond

// dashboardPages has an address for each page of the dashboard, and more for pages whose work depends on their
// filters. The addresses fit a [fleet].
var dashboardPages = map[string]string{
	"overview":            "/ui/",
	"search":              "/ui/search?q=northwind",
	"search-nothing":      "/ui/search?q=nothing-has-this-name",
	"accounts":            "/ui/accounts",
	"accounts-reauth":     "/ui/accounts?state=needs_reauth",
	"accounts-search":     "/ui/accounts?search=" + shownAccount,
	"account":             "/ui/accounts/" + shownAccount,
	"tenants":             "/ui/tenants",
	"tenants-search":      "/ui/tenants?search=logistics",
	"tenant":              "/ui/tenants/" + shownTenant,
	"offboard":            "/ui/tenants/" + shownTenant + "/offboard",
	"integrations":        "/ui/integrations",
	"integration":         "/ui/integrations/legacy-erp",
	"integration-edit":    "/ui/integrations/xero/edit",
	"integration-check":   "/ui/integrations/xero/check",
	"integration-pause":   "/ui/integrations/xero/pause",
	"start":               "/ui/start",
	"start-search":        "/ui/start?search=gmail",
	"start-provider":      "/ui/start?provider=slack",
	"connect":             "/ui/connect",
	"connect-integration": "/ui/connect?integration=xero",
	"bulk-links":          "/ui/bulk/links?integration=xero&state=needs_reauth",
	"webhook-new":         "/ui/webhooks/new",
	"webhook-edit":        "/ui/webhooks/*/billing-sync/edit",
	"webhooks":            "/ui/webhooks",
	"webhook":             "/ui/webhooks/*/billing-sync",
	"events":              "/ui/events?tenant=" + shownTenant,
	"keys":                "/ui/keys",
	"key-new":             "/ui/keys/new?for=agent",
	"audit":               "/ui/audit",
	"audit-tenant":        "/ui/audit?tenant=" + shownTenant,
	"audit-night":         "/ui/audit?action=token&when=night",
	"scopes":              "/ui/scopes",
	"catalogue":           "/ui/providers",
	"provider":            "/ui/providers/slack",
	"cluster":             "/ui/cluster",
	"sealing-keys":        "/ui/cluster/keys",
}

// BenchmarkDashboard requests each page of the dashboard from a node with 10,000 accounts. It reports the node's
// processor time beside the time on the clock, and logs the pages that exceed the goal. It does not fail for them,
// because other work on the machine raises the processor time too.
func BenchmarkDashboard(b *testing.B) {
	node, _, key := rig.StartDev(b)
	newFleet(b, node, key, 10_000).haveABadDay()
	browser := httpbrowser.New(nil)
	browser.StopAt = httpbrowser.AnyRedirect
	fetch := func(b *testing.B, method, path string, form url.Values, want int) string {
		b.Helper()
		page, err := browser.Send(b.Context(), method, node+path, form)
		if err != nil || page.Status != want || strings.Contains(page.Body, `action="/ui/signin"`) {
			b.Fatalf("%s: %v: %s", path, err, page)
		}
		return page.Body
	}
	fetch(b, http.MethodPost, "/ui/signin", url.Values{"key": {key.Reveal()}}, http.StatusSeeOther)
	processorTime := func(b *testing.B) time.Duration {
		b.Helper()
		found := regexp.MustCompile(`\nprocess_cpu_seconds_total (\S+)`).FindStringSubmatch(fetch(b, http.MethodGet, "/metrics", nil, http.StatusOK))
		if found == nil {
			b.Skip("the node does not report its processor time on this system")
		}
		seconds, err := strconv.ParseFloat(found[1], 64)
		if err != nil {
			b.Fatal(err)
		}
		return time.Duration(seconds * float64(time.Second))
	}
	for _, name := range slices.Sorted(maps.Keys(dashboardPages)) {
		b.Run(name, func(b *testing.B) {
			fetch(b, http.MethodGet, dashboardPages[name], nil, http.StatusOK) // the first request parses the templates
			before := processorTime(b)
			for b.Loop() {
				fetch(b, http.MethodGet, dashboardPages[name], nil, http.StatusOK)
			}
			each := (processorTime(b) - before) / time.Duration(b.N)
			b.ReportMetric(each.Seconds()*1000, "cpu-ms/op")
			if each > pageGoal {
				b.Logf("%s takes %v of processor time, which is over the goal of %v", dashboardPages[name], each, pageGoal)
			}
		})
	}
}
