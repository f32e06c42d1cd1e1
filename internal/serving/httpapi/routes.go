package httpapi

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// anyMethod is the method of routes that answer all methods.
const anyMethod = "ANY"

// route is one method of one path.
type route struct {
	method string
	path   string // a pattern of http.ServeMux without method and host
	// public routes must be reachable from the internet, for customers' browsers and for providers. The files
	// for load balancers in deploy forward only these on their public side, and tests compare them.
	public bool
	// open routes need no API key.
	open bool
	// session routes are for pages of other origins. They accept the key of a customer's
	// session, and no API key.
	session bool
	// page routes answer a customer's browser.
	page bool
	// audit routes change something. They are logged at info, and in the audit log.
	audit bool
	// outside routes send something to providers or receivers of webhooks. A quiet cluster
	// refuses them.
	outside bool
	// local routes are about the node that is asked, so it answers them even while it is set aside.
	local bool
	// readsToken routes have no other effect, so a node answers them itself if it has forwarded them in vain.
	readsToken bool
	handle     func(*request) error

	metrics *routeMetrics // set when the mux is made
}

// routes lists all routes of the API. The OpenAPI document has the same ones, and a test
// compares the two.
func (a *api) routes() []*route {
	return []*route{
		{method: "PUT", path: "/v1/integrations/{id}", audit: true, handle: a.putIntegration},
		{method: "GET", path: "/v1/integrations/{id}", handle: a.getIntegration},
		{method: "DELETE", path: "/v1/integrations/{id}", audit: true, handle: a.deleteIntegration},
		{method: "POST", path: "/v1/integrations/{id}/pause", audit: true, handle: a.pauseIntegration},
		{method: "POST", path: "/v1/integrations/{id}/resume", audit: true, handle: a.resumeIntegration},
		{method: "POST", path: "/v1/integrations/{id}/release", audit: true, handle: a.releaseIntegration},
		{method: "POST", path: "/v1/integrations/{id}/release-resources", audit: true, handle: a.releaseResources},
		{method: "POST", path: "/v1/integrations/{id}/check", audit: true, outside: true, handle: a.runIntegrationCheck},
		{method: "PUT", path: "/v1/integrations/{id}/logo", audit: true, handle: a.putLogo},
		{method: "DELETE", path: "/v1/integrations/{id}/logo", audit: true, handle: a.deleteLogo},
		{method: "GET", path: "/v1/integrations/{id}/jwks.json", public: true, open: true, handle: a.publicKeys},
		{method: "GET", path: "/oauth/client/{id}", public: true, open: true, handle: a.clientDocument},
		{method: "GET", path: "/v1/integrations", handle: a.listIntegrations},

		{method: "POST", path: "/v1/accounts", audit: true, handle: a.createAccount},
		{method: "GET", path: "/v1/accounts", handle: a.listAccounts},
		{method: "GET", path: "/v1/accounts/{tenant}/{account}", handle: a.getAccount},
		{method: "PATCH", path: "/v1/accounts/{tenant}/{account}", audit: true, handle: a.changeAccount},
		{method: "DELETE", path: "/v1/accounts/{tenant}/{account}", audit: true, handle: a.disconnect},
		{method: "GET", path: "/v1/accounts/{tenant}/{account}/token", readsToken: true, handle: offeringLink(a.token)},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/refresh", handle: offeringLink(a.refresh)},
		{method: "GET", path: "/v1/accounts/{tenant}/{account}/narrow-token", handle: offeringLink(a.narrowToken)},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/narrow-token", handle: offeringLink(a.narrowToken)},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/check", audit: true, outside: true, handle: a.checkCredential},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/describe", audit: true, outside: true, handle: a.describeAccount},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/retry", audit: true, outside: true, handle: a.retryAccount},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/exchange", audit: true, outside: true, handle: a.exchangeGrant},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/adopt", audit: true, handle: a.adopt},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/hand-back", audit: true, handle: a.handBack},
		{method: "POST", path: "/v1/accounts/{tenant}/{account}/handover", audit: true, handle: a.recordHandover},
		{method: "GET", path: "/v1/accounts/{tenant}/{account}/history", handle: a.history},

		{method: "POST", path: "/v1/revocation-notices", audit: true, handle: a.revocationNotice},
		{method: "POST", path: "/v1/integrations/{id}/verify-webhook", handle: a.verifyWebhook},
		{method: "DELETE", path: "/callback", public: true, open: true, handle: a.uninstallCallback},
		{method: "DELETE", path: "/oauth/callback/{id}", public: true, open: true, handle: a.uninstallCallback},
		{method: "GET", path: "/v1/accounts:find", handle: a.findAccount},
		{method: "POST", path: "/v1/accounts:retry", audit: true, outside: true, handle: a.retryAccounts},
		{method: "POST", path: "/v1/accounts:import", audit: true, handle: a.importAccounts},
		{method: "POST", path: "/v1/accounts:export", audit: true, handle: a.exportAccounts},
		{method: "POST", path: "/v1/accounts:device", audit: true, outside: true, handle: a.createDevice},
		{method: "GET", path: "/v1/accounts:device/{id}", handle: a.getDevice},

		{method: anyMethod, path: "/v1/proxy/{tenant}/{account}", outside: true, handle: auditingAgents(offeringLink(a.forward))},
		{method: anyMethod, path: "/v1/proxy/{tenant}/{account}/{path...}", outside: true, handle: auditingAgents(offeringLink(a.forward))},

		{method: "POST", path: mcpPath, outside: true, handle: a.serveMCP},
		{method: "GET", path: mcpPath, outside: true, handle: a.serveMCP},
		{method: "DELETE", path: mcpPath, outside: true, handle: a.serveMCP},

		{method: anyMethod, path: "/v1/authz/{tenant}/{account}", readsToken: true, handle: a.authorization},
		{method: anyMethod, path: "/v1/authz/{tenant}/{account}/{path...}", readsToken: true, handle: a.authorization},

		{method: "GET", path: "/v1/events", handle: a.events},
		{method: "POST", path: "/v1/links", audit: true, outside: true, handle: a.createLink},
		{method: "GET", path: "/v1/links", handle: a.listLinks},
		{method: "GET", path: "/v1/links/{id}", handle: a.getLink},
		{method: "DELETE", path: "/v1/links/{id}", audit: true, handle: a.cancelLink},
		{method: "POST", path: "/v1/links:confirm", audit: true, outside: true, handle: a.confirmLink},
		{method: "GET", path: "/v1/installs", handle: a.listInstalls},
		{method: "GET", path: "/v1/installs/{id}", handle: a.getInstall},
		{method: "DELETE", path: "/v1/installs/{id}", audit: true, handle: a.deleteInstall},
		{method: "POST", path: "/v1/sessions", audit: true, handle: a.createSession},
		{method: "GET", path: "/v1/session/connections", public: true, session: true, handle: a.listConnections},
		{method: "PATCH", path: "/v1/session/connections/{account}", public: true, session: true, audit: true, handle: a.renameConnection},
		{method: "DELETE", path: "/v1/session/connections/{account}", public: true, session: true, audit: true, handle: a.endConnection},
		{method: "GET", path: "/v1/session/integrations", public: true, session: true, handle: a.listConnectable},
		{method: "POST", path: "/v1/session/links", public: true, session: true, audit: true, outside: true, handle: a.createSessionLink},
		{method: "POST", path: "/v1/session/links:confirm", public: true, session: true, audit: true, outside: true, handle: a.confirmSessionLink},
		{method: "GET", path: "/v1/session/links/{id}", public: true, session: true, handle: a.getSessionLink},
		{method: "GET", path: "/connections.js", public: true, open: true, handle: a.component},
		{method: "GET", path: "/connect/{link}", public: true, open: true, page: true, handle: a.openLink},
		{method: "POST", path: "/connect/{link}", public: true, open: true, page: true, handle: a.followLink},
		{method: "GET", path: "/connect/approval/{link}", public: true, open: true, page: true, handle: a.openApproval},
		{method: "POST", path: "/connect/approval/{link}", public: true, open: true, page: true, handle: a.followApproval},
		{method: "GET", path: "/connect/logos/{id}/{name}", public: true, open: true, handle: a.logo},
		{method: "GET", path: "/callback", public: true, open: true, page: true, handle: a.callback},
		{method: "POST", path: "/callback", public: true, open: true, page: true, handle: a.postedCallback},
		{method: "GET", path: "/oauth/callback/{id}", public: true, open: true, page: true, handle: a.callback},
		{method: "POST", path: "/oauth/callback/{id}", public: true, open: true, page: true, handle: a.postedCallback},

		{method: "PUT", path: "/v1/webhooks/{id}", audit: true, handle: a.putWebhook},
		{method: "GET", path: "/v1/webhooks/{id}", handle: a.getWebhook},
		{method: "DELETE", path: "/v1/webhooks/{id}", audit: true, handle: a.deleteWebhook},
		{method: "GET", path: "/v1/webhooks", handle: a.listWebhooks},
		{method: "POST", path: "/v1/webhooks/{id}/rotate", audit: true, handle: a.rotateWebhook},
		{method: "POST", path: "/v1/webhooks/{id}/test", audit: true, outside: true, handle: a.testWebhook},
		{method: "GET", path: "/v1/webhooks/{id}/deliveries", handle: a.deliveries},
		{method: "POST", path: "/v1/webhooks/{id}/replay", audit: true, outside: true, handle: a.replay},

		{method: "POST", path: "/v1/keys", audit: true, handle: a.createKey},
		{method: "POST", path: "/v1/keys:mint", audit: true, handle: a.mintKey},
		{method: "GET", path: "/v1/keys", handle: a.listKeys},
		{method: "GET", path: "/v1/keys:trace", handle: a.traceKey},
		{method: "PUT", path: "/v1/keys/admin", audit: true, handle: a.putAdminKey},
		{method: "DELETE", path: "/v1/keys/{id}", audit: true, handle: a.deleteKey},
		{method: "GET", path: "/v1/keys/{id}", handle: a.getKey},
		{method: "PUT", path: "/v1/keys/{id}", audit: true, handle: a.putKey},
		{method: "POST", path: "/v1/keys/{id}/rotate", audit: true, handle: a.rotateKey},
		{method: "POST", path: "/v1/keys/{id}/retire", audit: true, handle: a.retireKey},
		{method: "POST", path: "/v1/effects", handle: a.listEffects},

		{method: "GET", path: "/v1/installation", handle: a.getInstallation},
		{method: "PUT", path: "/v1/installation", audit: true, handle: a.putInstallation},
		{method: "GET", path: "/v1/setup", handle: a.listSetup},
		{method: "POST", path: "/v1/setup:plan", handle: a.planSetup},
		{method: "POST", path: "/v1/setup:manage", audit: true, handle: a.manage},

		{method: "GET", path: "/v1/providers", handle: a.listProviders},
		{method: "GET", path: "/v1/providers/{id}", handle: a.getProvider},
		{method: "PUT", path: "/v1/providers/{id}", audit: true, handle: a.putProvider},
		{method: "DELETE", path: "/v1/providers/{id}", audit: true, handle: a.deleteProvider},
		{method: "GET", path: "/v1/scopes", handle: a.scopes},
		{method: "GET", path: "/v1/status", handle: a.status},
		{method: "GET", path: "/v1/cluster", handle: a.cluster},
		{method: "DELETE", path: "/v1/cluster/nodes/{id}", audit: true, handle: a.removeNode},
		{method: "POST", path: "/v1/cluster/nodes/{id}/drain", audit: true, handle: a.drainNode},
		{method: "DELETE", path: "/v1/cluster/nodes/{id}/drain", audit: true, handle: a.drainNode},
		{method: "GET", path: "/v1/debug/pprof/{name}", local: true, handle: a.runtimeProfile},
		{method: "POST", path: "/v1/takeover", audit: true, handle: a.takeOver},
		{method: "GET", path: "/v1/seal/keys", handle: a.sealKeys},
		{method: "POST", path: "/v1/seal/rotate", audit: true, handle: a.rotateSealKeys},
		{method: "POST", path: "/v1/seal/rewrap", audit: true, handle: a.rewrap},
		{method: "GET", path: "/v1/backup", audit: true, handle: a.backup},
		{method: "POST", path: "/v1/revocations", audit: true, handle: a.startRevocation},
		{method: "GET", path: "/v1/revocations", handle: a.listRevocations},
		{method: "GET", path: "/v1/revocations/{id}", handle: a.getRevocation},
		{method: "GET", path: "/v1/revocations/{id}/report", handle: a.revocationReport},
		{method: "POST", path: "/v1/revocations/{id}/close", audit: true, handle: a.closeRevocation},
		{method: "GET", path: "/v1/tenants", handle: a.listTenants},
		{method: "GET", path: "/v1/tenants/{tenant}", handle: a.getTenant},
		{method: "PUT", path: "/v1/tenants/{tenant}", audit: true, handle: a.putTenant},
		{method: "DELETE", path: "/v1/tenants/{tenant}", audit: true, handle: a.deleteTenant},
		{method: "GET", path: "/v1/tenants/{tenant}/connect-attempts", handle: a.listConnectAttempts},
		{method: "GET", path: "/v1/tenants/{tenant}/deletion", handle: a.getTenantDeletion},
		{method: "GET", path: "/v1/tenants/{tenant}/receipt", handle: a.tenantReceipt},
		{method: "DELETE", path: "/v1/tenants/{tenant}/users/{user}", audit: true, handle: a.deleteTenant},
		{method: "GET", path: "/v1/tenants/{tenant}/users/{user}/deletion", handle: a.getTenantDeletion},
		{method: "GET", path: "/v1/tenants/{tenant}/users/{user}/receipt", handle: a.tenantReceipt},
		// A restored cluster asks this at the public URL, to find out whether its original still runs.
		{method: "GET", path: "/v1/signing-keys", public: true, open: true, handle: a.signingKeys},

		{method: "GET", path: "/v1/audit", handle: a.exportAudit},
		{method: "GET", path: "/v1/audit/entries", handle: a.searchAudit},
		{method: "POST", path: "/v1/audit/verify", handle: a.verifyAudit},

		{method: "GET", path: "/metrics", open: true, local: true, handle: a.serveMetrics},
		{method: "GET", path: "/livez", open: true, local: true, handle: a.live},
		{method: "GET", path: "/readyz", public: true, open: true, local: true, handle: a.ready},
		{method: "GET", path: "/openapi.json", open: true, handle: a.openAPI},
		{method: "GET", path: "/llms.txt", open: true, handle: a.manualIndex},
		{method: "GET", path: "/docs/{path...}", open: true, handle: a.manualPage},
		{method: "GET", path: "/ui/{$}", open: true, handle: a.toPages},
		{method: "GET", path: "/ui/{file}", open: true, handle: a.toPages},
		{method: "POST", path: "/ui/{file}", open: true, handle: a.toPages},
		{method: "GET", path: "/ui/{file}/{path...}", open: true, handle: a.toPages},
		{method: "POST", path: "/ui/{file}/{path...}", open: true, handle: a.toPages},
		{method: "GET", path: "/ui", open: true, handle: a.toDashboard},
		{method: "GET", path: "/{$}", open: true, handle: a.toDashboard},
	}
}

// Patterns returns all routes as patterns of [http.ServeMux], for tests that must cover each one.
func Patterns() (all []string) {
	for _, rt := range (&api{}).routes() {
		all = append(all, strings.TrimPrefix(rt.method+" "+rt.path, anyMethod+" "))
	}
	return all
}

// Paths returns the paths of all routes, and whether each must be reachable from the internet.
func Paths() (isPublic map[string]bool) {
	isPublic = map[string]bool{}
	for _, rt := range (&api{}).routes() {
		isPublic[rt.path] = rt.public
	}
	return isPublic
}

// newMux groups the routes by path, so that the answer to a wrong method is a problem
// document and not plain text.
func newMux(routes []*route, m *metrics) *http.ServeMux {
	mux := http.NewServeMux()
	paths := map[string]*pathRoutes{}
	for _, rt := range routes {
		rt.metrics = m.route(rt)
		p := paths[rt.path]
		if p == nil {
			p = &pathRoutes{byMethod: map[string]*route{}}
			paths[rt.path] = p
			mux.Handle(rt.path, p)
		}
		p.byMethod[rt.method] = rt
		p.session = p.session || rt.session
	}
	for _, p := range paths {
		p.allow = allowed(p.byMethod)
	}
	mux.HandleFunc("/", noRoute)
	return mux
}

func allowed(byMethod map[string]*route) string {
	var methods []string
	for method := range byMethod {
		methods = append(methods, method)
		if method == http.MethodGet {
			methods = append(methods, http.MethodHead)
		}
	}
	slices.Sort(methods)
	return strings.Join(methods, ", ")
}

// pathRoutes are the routes of one path, by method.
type pathRoutes struct {
	byMethod map[string]*route
	allow    string
	session  bool // see route
}

// ServeHTTP runs the route of the request's method. The mux always passes a *request on, so
// that the path is matched only once.
func (p *pathRoutes) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	req, ok := w.(*request)
	if !ok {
		return
	}
	r.URL = req.r.URL // see routable
	req.r = r
	method := r.Method
	if method == http.MethodHead {
		method = http.MethodGet
	}
	rt := p.byMethod[method]
	if rt == nil {
		rt = p.byMethod[anyMethod]
	}
	if rt == nil && p.session && method == http.MethodOptions {
		p.preflight(req)
		return
	}
	if rt == nil {
		req.fail(&problem{kind: kindMethod, allow: p.allow,
			detail: "This path does not answer this method. Use one of: " + p.allow + "."})
		return
	}
	req.serve(rt)
}

func noRoute(w http.ResponseWriter, r *http.Request) {
	if req, ok := w.(*request); ok && !req.strayLink(r) {
		req.fail(&problem{kind: kindNotFound, detail: detailNoRoute})
	}
}

const detailNoRoute = "Nothing is at this path. GET /openapi.json lists all that there is."

// routable returns the request as http.ServeMux needs it: with a clean path, see [isCleanPath].
// The path at an account's API need not be clean, and is left out then.
func routable(r *http.Request) (*http.Request, bool) {
	path := r.URL.EscapedPath()
	if isCleanPath(path) {
		return r, true
	}
	account, rest := splitAPIPath(path)
	if rest == "" || !isCleanPath(account) {
		return r, false
	}
	r = r.WithContext(r.Context())
	r.URL = &url.URL{RawPath: account}
	r.URL.Path, _ = url.PathUnescape(account) // the server has done so already
	return r, true
}

// isCleanPath reports whether http.ServeMux would not redirect the path: it has no empty,
// "." and ".." segments. A redirect would be the only answer of the API that is not JSON.
func isCleanPath(path string) bool {
	if path == "" || path[0] != '/' {
		return false
	}
	for rest := path[1:]; ; {
		segment, after, more := strings.Cut(rest, "/")
		if segment == "." || segment == ".." || segment == "" && more {
			return false
		}
		if !more {
			return true
		}
		rest = after
	}
}
