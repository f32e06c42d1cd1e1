package scenarios

import (
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/node/nodetest"
)

// tenantRequests are the life of one tenant, in order. A new route needs a row here, or an entry in exemptRoutes.
var tenantRequests = alsoAsOperator(slices.Concat(
	setUpRequests, consent(tenantAdmin), linkRequests, accountRequests, sessionRequests, keyRequests, webhookRequests,
	integrationRequests, pageRequests, listRequests, leavingRequests,
))

// The costs that contributing/extending.md lists.

// An erasure reads the kept events once.
func readsEvents(added size) int64 { return added.events }

// A tenant's deletion takes one or two seconds, and the looks at the job in a second scan about 50 entries.
func deletesTenant(added size) int64 { return readsEvents(added) + 100 }

// Each group compares its webhooks with the registry's.
// It compares again if the registry changes meanwhile, which depends on the order of goroutines.
func changesWebhook(added size) int64 { return added.webhooks * (3*(costShards+1) + 4) }

// A secret that another webhook has too is neither withdrawn nor left unmentioned.
func comparesSecrets(added size) int64 { return added.webhooks }

// The nodes' reports have a line for each webhook that has had deliveries in a group.
func readsReports(added size) int64 { return added.webhooks * costShards }

// An operator's status also judges every integration, API key and webhook.
func readsWholeStatus(added size) int64 { return readsReports(added) + added.registry }

// While an integration has never worked, its page looks among the events for the last attempt.
func readsReportsAndEvents(added size) int64 { return readsReports(added) + added.events }

// The first page of tenants counts them all.
func countsTenants(added size) int64 { return added.registry }

// A filter offers the first page of integrations.
func offersIntegrations(size) int64 { return 100 }

const newWebhook = `{"tenant": "$tenant", "url": "https://hooks.test/", "events": ["*"]}`

var (
	newSession = request{
		as: tenantAdmin, line: "POST /v1/sessions", saves: `"key":"(?P<session>[^"]+)"`,
		body: `{"tenant": "$tenant", "allow": ["connect", "rename", "disconnect"], "origins": ["` + nodetest.App + `"], "page_url": "` + nodetest.App + `"}`,
	}
	newDevice = request{
		as: tenantAdmin, line: "POST /v1/accounts:device", saves: `"id":"(?P<device>[^"]+)"`,
		body: `{"tenant": "$tenant", "integration": "demo", "account": "tv"}`,
	}
)

func newAccount(id, user string) request {
	credentials := `{"type": "oauth2", "access_token": "$access", "refresh_token": "$refresh", "expires_in": 86400}`
	if user != "" {
		id += `", "user": "` + user
	}
	return request{
		as: tenantAdmin, line: "POST /v1/accounts",
		body: `{"tenant": "$tenant", "id": "` + id + `", "integration": "demo", "credentials": ` + credentials + `}`,
	}
}

func ownIntegration(name, clientID string) request {
	return request{
		as: operator, line: "PUT /v1/integrations/" + name + "~$tenant",
		body: `{"provider": "custom", "client_id": "` + clientID + `", "client_secret": "secret", "token_url": "https://own.test/token"}`,
	}
}

// consent leaves a grant in a link, and the code that confirms it in $code.
func consent(linkMaker caller) []request {
	return []request{
		{
			as: linkMaker, line: "POST /v1/links", saves: `/connect/(?P<link>[^"]+)"`,
			body: `{"tenant": "$tenant", "account": "linked", "user": "eve", "integration": "demo", "confirm_url": "` + nodetest.App + `/confirm"}`,
		},
		{as: browser, line: "GET /connect/$link"},
		{as: browser, line: "POST /connect/$link"},
		{as: browser, line: "GET /callback?$callback", saves: `code=(?P<code>[\w.-]+)`},
	}
}

var setUpRequests = []request{
	{as: operator, line: "POST /v1/keys", body: `{"tenant": "$tenant", "permissions": ["admin"]}`, saves: `"key":"(?P<admin>[^"]+)"`},
	{as: tenantAdmin, line: "PUT /v1/tenants/$tenant", body: `{"name": "Tenant"}`},
	{as: tenantAdmin, line: "PUT /v1/webhooks/hook?tenant=$tenant", body: newWebhook, reads: changesWebhook},
	newAccount("crm", ""), newAccount("mail", "ann"), newAccount("chat", ""), newAccount("files", ""), newAccount("wiki", ""),
}

var linkRequests = []request{
	{as: browser, line: "POST /callback", body: "$callback"},
	{as: browser, line: "GET /oauth/callback/demo?$callback"},
	{as: browser, line: "POST /oauth/callback/demo", body: "$callback"},
	{as: tenantAdmin, line: "POST /v1/links:confirm", body: `{"code": "$code", "tenant": "$tenant", "user": "eve"}`},
	{as: tenantAdmin, line: "POST /v1/links", body: `{"tenant": "$tenant", "integration": "demo"}`, saves: `"(?P<id>ln_[^"]+)"`},
	{as: tenantAdmin, line: "GET /v1/links"},
	{as: operator, line: "GET /v1/links?tenant=$tenant"},
	{as: operator, line: "GET /v1/links?account=$tenant/crm"},
	{as: tenantAdmin, line: "GET /v1/links/$id"},
	{as: operator, line: "GET /v1/tenants/$tenant/connect-attempts"},
	{as: tenantAdmin, line: "DELETE /v1/links/$id"},
	{as: browser, line: "GET /connect/approval/$link", status: http.StatusNotFound},
	{as: browser, line: "POST /connect/approval/$link", status: http.StatusNotFound},
	newDevice,
	{as: tenantAdmin, line: "GET /v1/accounts:device/$device"},
}

var accountRequests = []request{
	{as: tenantAdmin, line: "GET /v1/accounts"},
	{as: operator, line: "GET /v1/accounts?tenant=$tenant&integration=demo&state=active"},
	{as: operator, line: "GET /v1/accounts?tenant=$tenant&user=ann"},
	{as: tenantAdmin, line: "GET /v1/accounts?search=crm"},
	{as: tenantAdmin, line: "GET /v1/accounts:find?tenant=$tenant&integration=demo&user=ann"},
	{as: tenantAdmin, line: "GET /v1/accounts/$tenant/crm"},
	{as: tenantAdmin, line: "PATCH /v1/accounts/$tenant/crm", body: `{"name": "Sales"}`},
	{as: tenantAdmin, line: "GET /v1/accounts/$tenant/crm/token"},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/crm/refresh"},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/crm/check", status: http.StatusBadRequest},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/crm/describe"},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/crm/retry"},
	{as: tenantAdmin, line: "POST /v1/accounts:retry?tenant=$tenant&integration=demo"},
	{as: tenantAdmin, line: "GET /v1/accounts/$tenant/crm/history"},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/new/exchange", body: `{"integration": "shop", "code": "$tenant"}`},
	{as: tenantAdmin, line: "GET /v1/accounts/$tenant/new/narrow-token?scope=read"},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/new/narrow-token?scope=read", body: `{"stale_generation": 1}`},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/wiki/hand-back"},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/wiki/handover", body: `{"state": "stopped"}`},
	{as: tenantAdmin, line: "POST /v1/accounts/$tenant/wiki/adopt", body: `{}`},
	{as: tenantAdmin, line: "POST /v1/accounts:import", body: newAccount("imported", "ann").body},
	{as: operator, line: "POST /v1/accounts:export", body: `{"tenant": "$tenant", "recipients": ["age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"]}`},
	{as: tenantAdmin, line: "GET /v1/proxy/$tenant/crm"},
	{as: tenantAdmin, line: "GET /v1/proxy/$tenant/crm/me"},
	{as: tenantAdmin, line: "GET /v1/authz/$tenant/crm"},
	{as: tenantAdmin, line: "GET /v1/authz/$tenant/crm/me"},
	{as: tenantAdmin, line: "POST /v1/mcp", body: `{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}`},
	{as: tenantAdmin, line: "GET /v1/mcp", status: http.StatusMethodNotAllowed},
	{as: tenantAdmin, line: "DELETE /v1/mcp"},
	{as: tenantAdmin, line: "POST /v1/revocation-notices", body: `{"account": "$tenant/crm", "occurred_at": "2000-01-01T00:00:00Z"}`},
	{as: tenantAdmin, line: "GET /v1/events?wait=0s"},
	{as: tenantAdmin, line: "GET /v1/status", reads: readsReports},
	{as: tenantAdmin, line: "GET /v1/tenants?count=true"},
	{as: tenantAdmin, line: "GET /v1/tenants/$tenant"},
	{as: tenantAdmin, line: "DELETE /v1/accounts/$tenant/linked"},
}

var sessionRequests = []request{
	newSession,
	{as: customer, line: "GET /v1/session/connections"},
	{as: customer, line: "GET /v1/session/integrations"},
	{as: customer, line: "PATCH /v1/session/connections/chat", body: `{"name": "Chat"}`},
	{as: customer, line: "POST /v1/session/links", body: `{"integration": "demo", "confirms": true}`, saves: `/connect/(?P<link>[^"]+)".*"(?P<id>ln_[^"]+)"`},
	{as: customer, line: "GET /v1/session/links/$id"},
	{as: browser, line: "POST /connect/$link"},
	{as: browser, line: "GET /callback?$callback", saves: `grantd_code=(?P<code>[\w.-]+)`},
	{as: customer, line: "POST /v1/session/links:confirm", body: `{"code": "$code"}`},
	{as: customer, line: "DELETE /v1/session/connections/chat"},
}

var keyRequests = []request{
	{as: tenantAdmin, line: "POST /v1/keys", body: `{"name": "worker", "tenant": "$tenant", "permissions": ["proxy"]}`, saves: `"id":"(?P<key>[^"]+)"`},
	{as: tenantAdmin, line: "POST /v1/keys:mint", body: `{"tenant": "$tenant", "permissions": ["proxy"], "ttl": "15m"}`},
	{as: operator, line: "PUT /v1/keys/$tenant", body: `{"tenant": "$tenant", "permissions": ["links:create"], "integrations": ["demo"]}`},
	{as: tenantAdmin, line: "GET /v1/keys"},
	{as: operator, line: "GET /v1/keys?tenant=$tenant"},
	{as: tenantAdmin, line: "GET /v1/keys/$tenant"},
	{as: operator, line: "POST /v1/effects", body: `{"kind": "keys", "id": "$tenant", "action": "delete"}`},
	{as: tenantAdmin, line: "POST /v1/keys/$tenant/rotate", body: `{"overlap": "0s"}`},
	{as: tenantAdmin, line: "POST /v1/keys/$tenant/retire"},
	{as: tenantAdmin, line: "DELETE /v1/keys/$tenant"},
}

var webhookRequests = []request{
	{as: tenantAdmin, line: "GET /v1/webhooks"},
	{as: tenantAdmin, line: "GET /v1/webhooks/hook"},
	{as: tenantAdmin, line: "POST /v1/webhooks/hook/test"},
	{as: tenantAdmin, line: "GET /v1/webhooks/hook/deliveries", saves: `"id":"(?P<delivery>[^"]+)"`},
	{as: tenantAdmin, line: "POST /v1/webhooks/hook/replay", body: `{"delivery": "$delivery"}`},
	{as: tenantAdmin, line: "POST /v1/webhooks/hook/rotate", body: `{"overlap": "1h"}`, reads: changesWebhook},
	{as: tenantAdmin, line: "PUT /v1/webhooks/second", body: newWebhook, reads: changesWebhook},
	{as: tenantAdmin, line: "DELETE /v1/webhooks/second", reads: changesWebhook},
}

var integrationRequests = []request{
	ownIntegration("own", "$tenant"),
	{as: tenantAdmin, line: "GET /v1/integrations"},
	{as: operator, line: "GET /v1/integrations?tenant=$tenant"},
	{as: tenantAdmin, line: "GET /v1/integrations/own~$tenant"},
	{as: operator, line: "POST /v1/integrations/own~$tenant/pause", body: `{"reason": "moving"}`},
	{as: operator, line: "POST /v1/integrations/own~$tenant/resume"},
	{as: operator, line: "POST /v1/integrations/own~$tenant/release"},
	{as: operator, line: "POST /v1/integrations/own~$tenant/release-resources"},
	{as: operator, line: "DELETE /v1/integrations/own~$tenant/logo"},
	ownIntegration("second", "$tenant"),
	{as: operator, line: "DELETE /v1/integrations/second~$tenant"},
}

const webhookForm = "tenant=$tenant&url=https://hooks.test/page&event=*"

var pageRequests = []request{
	{as: browser, line: "POST /ui/signin", body: "key=$admin"},
	{as: operatorBrowser, line: "POST /ui/signin", body: "key=$operator"},
	{as: operatorBrowser, line: "GET /ui/keys/new", reads: readsWholeStatus}, // The next pages reuse the numbers in its menu.
	{as: browser, line: "GET /ui/keys/new", saves: `name="token" value="(?P<form>[^"]+)"`},
	{as: browser, line: "GET /ui/", reads: readsReports},
	{as: browser, line: "GET /ui/search?q=crm"},
	{as: browser, line: "GET /ui/providers"},
	{as: browser, line: "GET /ui/providers/github"},
	{as: browser, line: "GET /ui/integrations", reads: readsReportsAndEvents},
	{as: browser, line: "GET /ui/integrations/demo", reads: readsReports},
	{as: browser, line: "GET /ui/events"},
	{as: browser, line: "GET /ui/events?tenant=$tenant"},
	{as: browser, line: "GET /ui/events/tenants?ids=$tenant"},
	{as: browser, line: "GET /ui/tenants"},
	{as: browser, line: "GET /ui/tenants/$tenant"},
	{as: browser, line: "GET /ui/tenants/$tenant/users"},
	{as: browser, line: "POST /ui/tenants/$tenant/name", body: "name=Renamed"},
	{as: browser, line: "GET /ui/accounts"},
	{as: browser, line: "GET /ui/accounts?tenant=$tenant"},
	{as: browser, line: "GET /ui/accounts?tenant=$tenant&state=needs_reauth"},
	{as: browser, line: "GET /ui/accounts.csv"},
	{as: browser, line: "GET /ui/accounts.csv?tenant=$tenant"},
	{as: browser, line: "GET /ui/accounts/$tenant/files", reads: readsReports},
	{as: browser, line: "POST /ui/accounts/$tenant/files/link", reads: readsReports},
	{as: browser, line: "POST /ui/accounts/$tenant/files/describe", reads: readsReports},
	{as: browser, line: "POST /ui/accounts/$tenant/files/check", status: http.StatusBadRequest, reads: readsReports},
	{as: browser, line: "POST /ui/accounts/$tenant/files/refresh", reads: readsReports},
	{as: browser, line: "POST /ui/accounts/$tenant/files/disconnect", body: "sure=yes"},
	{as: browser, line: "GET /ui/connect?tenant=$tenant"},
	{as: browser, line: "GET /ui/connect?integration=demo"},
	{as: browser, line: "POST /ui/connect", body: "integration=demo&tenant=$tenant&id=page"},
	{as: browser, line: "GET /ui/connected?account=$tenant/crm"},
	{as: browser, line: "POST /ui/connected?account=$tenant/crm"},
	{as: browser, line: "GET /ui/bulk/refresh?tenant=$tenant"},
	{as: browser, line: "POST /ui/bulk/refresh", body: "account=$tenant/crm&sure=yes", saves: `/ui/batches/(?P<batch>[\w-]+)`},
	{as: browser, line: "GET /ui/batches/$batch"},
	{as: browser, line: "GET /ui/batches/$batch/results.csv"},
	{as: browser, line: "POST /ui/batches/$batch/stop"},
	{as: browser, line: "POST /ui/batches/$batch/resume"},
	{as: browser, line: "GET /ui/keys"},
	{as: browser, line: "GET /ui/keys?tenant=$tenant"},
	{as: browser, line: "GET /ui/keys/new?tenant=$tenant"},
	{as: browser, line: "POST /ui/keys", body: "tenant=$tenant&permission=proxy"},
	{as: browser, line: "POST /ui/keys/$key/delete"},
	{as: browser, line: "POST /ui/keys/$key/delete", body: "sure=yes"},
	{as: browser, line: "GET /ui/webhooks", reads: readsReports},
	{as: browser, line: "GET /ui/webhooks/new"},
	{as: browser, line: "POST /ui/webhooks/new", body: "id=page&" + webhookForm, reads: changesWebhook},
	{as: browser, line: "GET /ui/webhooks/$tenant/hook", reads: readsReports},
	{as: browser, line: "POST /ui/webhooks/$tenant/hook/test", reads: readsReports},
	{as: browser, line: "POST /ui/webhooks/$tenant/hook/replay", body: "delivery=$delivery", reads: readsReports},
	{as: browser, line: "POST /ui/webhooks/$tenant/hook/send", reads: readsReports},
	{as: browser, line: "GET /ui/webhooks/$tenant/page/edit"},
	{as: browser, line: "POST /ui/webhooks/$tenant/page/edit", body: webhookForm, reads: changesWebhook},
	{as: browser, line: "POST /ui/webhooks/$tenant/page/rotate", body: "sure=yes&overlap=1h", reads: changesWebhook},
	{as: browser, line: "POST /ui/webhooks/$tenant/page/disable", body: "sure=yes", reads: changesWebhook},
	{as: browser, line: "POST /ui/webhooks/$tenant/page/enable", reads: changesWebhook},
	{as: browser, line: "POST /ui/webhooks/$tenant/page/delete", reads: comparesSecrets},
	{as: browser, line: "POST /ui/webhooks/$tenant/page/delete", body: "sure=yes", reads: changesWebhook},
}

// listRequests ask for one page of an operator's lists, which must not cost as much as all pages.
var listRequests = []request{
	{as: operator, line: "GET /v1/accounts?limit=1"},
	{as: operator, line: "GET /v1/integrations?limit=1"},
	{as: operator, line: "GET /v1/keys?limit=1"},
	{as: operator, line: "GET /v1/webhooks?limit=1"},
	{as: operator, line: "GET /v1/links?limit=1"},
	{as: operator, line: "GET /v1/setup?limit=1"},
	{as: operator, line: "GET /v1/tenants?limit=1", saves: `"next_cursor":"(?P<cursor>[^"]*)"`, reads: countsTenants},
	{as: operator, line: "GET /v1/tenants?limit=1&cursor=$cursor"},
	{as: operatorBrowser, line: "GET /ui/accounts?user=nobody", reads: offersIntegrations},
}

// tenantWide matches the requests that may read all objects of their tenant.
var tenantWide = regexp.MustCompile(`^(` + strings.Join([]string{
	`GET /v1/(accounts|links|keys|tenants|status)(\?(tenant=\$tenant(&integration.*)?|search=.*|account=.*|count=true))?`,
	`GET /v1/tenants/\$tenant/connect-attempts`, `POST /v1/(accounts:export|effects)`, `DELETE /v1/tenants/\$tenant`,
	`GET /ui/(search|accounts|accounts.csv|bulk/refresh|keys|tenants|tenants/\$tenant(/users|/offboard)?)(\?.*)?`,
	`POST /ui/keys(/\$key/delete)?`,
	`GET /ui/(integrations/demo)?`, `(GET|POST) /ui/webhooks.*`, // They show the tenant's status.
}, "|") + `)$`)

var leavingRequests = []request{
	{as: browser, line: "GET /ui/tenants/$tenant/offboard?user=eve"},
	{as: browser, line: "POST /ui/tenants/$tenant/offboard?user=eve", body: "confirm=eve", finishes: true, reads: readsEvents},
	{as: browser, line: "GET /ui/tenants/$tenant/deletion?user=eve"},
	{as: browser, line: "GET /ui/tenants/$tenant/receipt?user=eve"},
	{as: tenantAdmin, line: "DELETE /v1/tenants/$tenant/users/ann", finishes: true, reads: readsEvents},
	{as: tenantAdmin, line: "GET /v1/tenants/$tenant/users/ann/deletion"},
	{as: tenantAdmin, line: "GET /v1/tenants/$tenant/users/ann/receipt"},
	{as: tenantAdmin, line: "DELETE /v1/webhooks/hook", reads: changesWebhook},
	{as: operator, line: "DELETE /v1/tenants/$tenant", finishes: true, reads: deletesTenant},
	{as: operator, line: "GET /v1/tenants/$tenant/deletion"},
	{as: operator, line: "GET /v1/tenants/$tenant/receipt"},
}

// exemptRoutes are the routes that tenantRequests leaves out, by the reason.
var exemptRoutes = map[string][]string{
	"they concern the whole installation": {
		"PUT /v1/keys/admin", "GET /v1/installation", "PUT /v1/installation", "POST /v1/setup:plan", "POST /v1/setup:manage",
		"GET /v1/providers", "GET /v1/providers/{id}", "PUT /v1/providers/{id}", "DELETE /v1/providers/{id}", "GET /v1/scopes",
		"GET /v1/cluster", "DELETE /v1/cluster/nodes/{id}", "POST /v1/cluster/nodes/{id}/drain", "DELETE /v1/cluster/nodes/{id}/drain",
		"GET /v1/debug/pprof/{name}", "POST /v1/takeover", "GET /v1/seal/keys", "POST /v1/seal/rotate", "POST /v1/seal/rewrap", "GET /v1/backup",
		"POST /v1/revocations", "GET /v1/revocations", "GET /v1/revocations/{id}", "GET /v1/revocations/{id}/report", "POST /v1/revocations/{id}/close",
		"POST /v1/audit/verify", "GET /v1/signing-keys", "GET /metrics", "GET /livez", "GET /readyz",
		"GET /ui/cluster", "GET /ui/cluster/keys", "GET /ui/scopes", "GET /ui/start", "POST /ui/start",
	},
	"they are an operator's work on an integration, or its provider's": {
		"POST /v1/integrations/{id}/check", "PUT /v1/integrations/{id}/logo", "GET /v1/integrations/{id}/jwks.json", "GET /oauth/client/{id}",
		"GET /connect/logos/{id}/{name}", "POST /v1/integrations/{id}/verify-webhook", "DELETE /callback", "DELETE /oauth/callback/{id}",
		"POST /ui/integrations/{id}/branding", "POST /ui/integrations/{id}/description", "POST /ui/integrations/{id}/secret",
		"GET /ui/integrations/{id}/edit", "POST /ui/integrations/{id}/edit", "POST /ui/integrations/{id}/issuer",
		"GET /ui/integrations/{id}/pause", "POST /ui/integrations/{id}/pause", "POST /ui/integrations/{id}/resume",
		"GET /ui/integrations/{id}/release", "POST /ui/integrations/{id}/release", "GET /ui/integrations/{id}/check", "POST /ui/integrations/{id}/check",
		"POST /ui/integrations/{id}/correct", "POST /ui/integrations/{id}/logo", "POST /ui/integrations/{id}/logo/remove",
		"GET /ui/integrations/{id}/delete", "POST /ui/integrations/{id}/delete",
	},
	"an install has no tenant": {"GET /v1/installs", "GET /v1/installs/{id}", "DELETE /v1/installs/{id}"},
	"they read a log that all tenants share, in order of time": {
		"GET /v1/audit", "GET /v1/audit/entries", "GET /v1/keys:trace", "GET /ui/audit", "GET /ui/events/stream",
	},
	"they read no records": {"GET /connections.js", "GET /openapi.json", "GET /llms.txt", "GET /docs/{path...}", "GET /ui", "GET /{$}"},
}
