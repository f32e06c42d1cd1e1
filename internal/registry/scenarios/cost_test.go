package scenarios

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/serving/dashboard"
	"github.com/grantd/grantd/internal/serving/httpapi"
	"github.com/grantd/grantd/internal/util/scancount"
	"github.com/grantd/grantd/wire"
)

// TestATenantDoesNotPayForOthers sends all of tenantRequests, adds many objects of each kind for other tenants, and
// sends the requests again. Neither they nor the background work that they start may cost more than before.
//
// To find the kind that a request pays for, remove the others from kindsOfObjects.
func TestATenantDoesNotPayForOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := startNeighbourhood(t)
		n.round() // The first requests fill caches and indexes.
		sizeBefore, few := n.size(), n.measure()
		compare := func(what string, counts func(request) bool) {
			time.Sleep(time.Minute)
			sizeNow, many := n.size(), n.measure()
			for i, r := range tenantRequests {
				if counts(r) && !r.allows(few[i], many[i], sizeNow.minus(sizeBefore)) {
					t.Errorf("%s, as %s: %+v, and %+v beside %d more %s", r.line, r.as, few[i], many[i], manyObjects, what)
				}
			}
		}
		for _, kind := range kindsOfObjects {
			n.addMany(kind.add)
		}
		compare("objects of each kind", func(request) bool { return true })

		// The leader looks at all device authorizations every two seconds, and so during every job.
		n.addMany(asOperator(newDevice))
		compare("device authorizations", func(r request) bool { return !r.finishes })
	})
}

// TestAUserDoesNotPayForTheTenant sends all of tenantRequests for a tenant that has many other users. Only those that
// concern the whole tenant may cost more than without them, and not by the square of their number.
func TestAUserDoesNotPayForTheTenant(t *testing.T) {
	const readsPerUser = 60 // The deletion of the tenant needs the most.
	synctest.Test(t, func(t *testing.T) {
		n := startNeighbourhood(t)
		n.round()
		sizeBefore, few := n.size(), n.measure()
		n.otherUsers = manyObjects
		many := n.measure()
		added := n.size().minus(sizeBefore)
		for i, r := range tenantRequests {
			isLinear := many[i].Scanned <= few[i].Scanned+readsPerUser*manyObjects
			if !r.allows(few[i], many[i], added) && !(isLinear && tenantWide.MatchString(r.line)) {
				t.Errorf("%s, as %s: %+v, and %+v beside %d more users", r.line, r.as, few[i], many[i], manyObjects)
			}
		}
	})
}

func (n *neighbourhood) addMany(add func(n *neighbourhood, tenant string)) {
	for i := range manyObjects {
		add(n, fmt.Sprintf("other-%03d", i))
	}
	n.awaitJobs()
}

func TestEveryRouteHasItsCostMeasured(t *testing.T) {
	routes := append(httpapi.Patterns(), dashboard.New(dashboard.Config{}).Patterns()...)
	routes = slices.DeleteFunc(routes, func(route string) bool { return strings.Contains(route, " /ui/{file}") })
	routes = slices.Compact(slices.Sorted(slices.Values(routes)))
	mux := http.NewServeMux()
	for _, route := range routes {
		mux.Handle(route, http.NotFoundHandler())
	}
	measured := make(map[string]bool)
	for _, r := range tenantRequests {
		method, target, _ := strings.Cut(variable.ReplaceAllString(r.line, "x"), " ")
		_, route := mux.Handler(httptest.NewRequestWithContext(t.Context(), method, target, nil))
		measured[route] = true
	}
	exempt := slices.Concat(slices.Collect(maps.Values(exemptRoutes))...)
	for _, route := range routes {
		if measured[route] == slices.Contains(exempt, route) {
			t.Errorf("%s must be either in tenantRequests or in exemptRoutes", route)
		}
	}
	for _, route := range exempt {
		if !slices.Contains(routes, route) {
			t.Errorf("%s is exempt, but does not exist", route)
		}
	}
}

// manyObjects is how many objects of each kind are added. One look at each must exceed the tolerance by far.
const manyObjects = 200

// work is what a request has cost. Allocations reveal most of the loops that package scancount does not know.
type work struct{ Scanned, Allocations int64 }

func workSoFar() work {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return work{Scanned: scancount.Total(), Allocations: int64(stats.Mallocs)}
}

// size counts what all tenants share, and some requests may read.
type size struct{ events, registry, webhooks int64 }

func (s size) minus(o size) size {
	return size{s.events - o.events, s.registry - o.registry, s.webhooks - o.webhooks}
}

// allows reports whether the work beside many objects is about the same as beside few.
func (r request) allows(few, many work, added size) bool {
	const (
		scanTolerance       = manyObjects / 4
		allocationTolerance = manyObjects
	)
	if r.reads != nil { // What an entry allocates is not known.
		return many.Scanned <= few.Scanned+scanTolerance+r.reads(added)
	}
	return many.Scanned <= few.Scanned+scanTolerance && many.Allocations <= few.Allocations*5/4+allocationTolerance
}

// neighbourhood is a node on which one tenant after the other sends the same requests.
type neighbourhood struct {
	*nodetest.Cluster
	handler http.Handler
	started time.Time
	tenants int
	// otherUsers is how many users with objectsOfAUser each of those tenants has before its first request.
	otherUsers int
}

const costShards = 2

func startNeighbourhood(t *testing.T) *neighbourhood {
	t.Helper()
	n := &neighbourhood{started: time.Now()}
	outside := nodetest.RoundTripFunc(func(r *http.Request) (*http.Response, error) {
		if r.URL.Host == "idp.test" {
			return n.Provider.RoundTripper().RoundTrip(r)
		}
		return nodetest.Serve(http.HandlerFunc(answerAnything)).RoundTrip(r)
	})
	n.Cluster = nodetest.Start(t, nodetest.Options{Alone: true, Shards: costShards, Providers: outside})
	n.PutConnectable(costSettings)
	n.Integrate("shop", nodetest.Spec(`"token_url": "https://api.test/token", "narrow_by": ["scope"]`))
	n.handler = n.Core("n1").Handler(t.Context(), outside)
	return n
}

const costSettings = `"api_base_url": "https://api.test", "device_authorization_url": "https://api.test/device", "subject_field": "access_token"`

// answerAnything is the provider's API, its endpoint for devices, a token endpoint that takes any code, and the receiver of all webhooks.
func answerAnything(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write([]byte(`{"access_token": "` + model.NewID() + `", "refresh_token": "again", "scope": "read", "token_type": "Bearer", "expires_in": 1800,
		"device_code": "code", "user_code": "ABCD", "verification_uri": "https://api.test/enter", "interval": 600}`))
}

func (n *neighbourhood) size() (s size) {
	core := n.Core("n1")
	for _, g := range core.Member.Host().Groups() {
		_, last, err := g.State().EventBounds()
		n.Must(err)
		s.events += int64(last)
	}
	n.Must(core.Member.Host().Group(consensus.MetaGroup).State().Scan(nil, nil, func(_, _ []byte, _ uint64) (bool, error) {
		s.registry++
		return true, nil
	}))
	s.webhooks = int64(len(core.Registry.Webhooks.All()))
	return s
}

// measure returns the work for each of tenantRequests. It takes the lesser of two rounds, because periodic work, such
// as a sweep, can fall into the time of any request.
func (n *neighbourhood) measure() []work {
	start := time.Now()
	least := n.round()
	// Periodic work starts on whole seconds. So if the rounds are a quarter of a second out of step, no short request
	// meets such work in both. Jobs take longer, and need avoidHealthCheck.
	time.Sleep(time.Second - time.Since(start)%time.Second + time.Second/4)
	for i, w := range n.round() {
		least[i] = work{min(least[i].Scanned, w.Scanned), min(least[i].Allocations, w.Allocations)}
	}
	return least
}

func (n *neighbourhood) round() []work {
	n.tenants++
	v := n.newVisitor(fmt.Sprintf("tenant-%03d", n.tenants))
	for i := range n.otherUsers {
		v.values["$user"] = fmt.Sprintf("user-%03d", i)
		for _, r := range objectsOfAUser {
			r.as = operator
			v.send(r)
		}
	}
	n.awaitJobs()
	all := make([]work, len(tenantRequests))
	for i, r := range tenantRequests {
		if r.finishes {
			n.avoidHealthCheck()
		}
		before := workSoFar()
		v.send(r)
		if r.finishes {
			n.awaitJobs()
		}
		time.Sleep(20 * time.Millisecond)
		synctest.Wait()
		after := workSoFar()
		all[i] = work{after.Scanned - before.Scanned, after.Allocations - before.Allocations}
	}
	if n.T.Failed() && n.tenants == 1 {
		n.T.FailNow()
	}
	return all
}

// avoidHealthCheck lets the next periodic check of the health pass, if a job that starts now could still be running
// then. That check reads the reports of all webhooks, and the sweeps of each minute coincide with it.
func (n *neighbourhood) avoidHealthCheck() {
	const period, longestJob = 10 * time.Second, 4 * time.Second
	if untilCheck := period - time.Since(n.started)%period; untilCheck < longestJob {
		time.Sleep(untilCheck.Truncate(time.Second) + time.Second) // Whole seconds keep the rounds out of step.
	}
}

func (n *neighbourhood) awaitJobs() {
	n.Await(time.Minute, "the jobs to finish", func() bool {
		running, err := n.Core("n1").Registry.Jobs.Running()
		if len(running) > 0 {
			time.Sleep(500 * time.Millisecond) // Each look counts as work.
		}
		return err == nil && len(running) == 0
	})
}

// caller says who sends a request. All but the browsers are also the names of the variables with their keys.
type caller string

const (
	tenantAdmin     caller = "admin" // a key with all permissions for the one tenant
	operator        caller = "operator"
	customer        caller = "session"
	browser         caller = "browser"            // It has cookies, and is signed in to the dashboard as tenantAdmin.
	operatorBrowser caller = "operator's browser" // It is signed in as operator.
)

func (c caller) isBrowser() bool { return c == browser || c == operatorBrowser }

// alsoAsOperator adds a copy of each read whose address names the tenant, for the operator. A tenant's key limits
// every list by itself, and so hides a handler that does not pass the tenant on.
func alsoAsOperator(requests []request) (all []request) {
	operators := map[caller]caller{tenantAdmin: operator, browser: operatorBrowser}
	for _, r := range requests {
		all = append(all, r)
		if strings.HasPrefix(r.line, "GET ") && strings.Contains(r.line, "$tenant") && operators[r.as] != "" {
			r.as, r.saves = operators[r.as], ""
			if r.reads != nil {
				r.reads = readsWholeStatus
			}
			all = append(all, r)
		}
	}
	return all
}

// request is a row of tenantRequests. In line and body, a variable such as $tenant stands for its value. $access and
// $refresh are the tokens of a new grant.
type request struct {
	as   caller
	line string // such as "GET /v1/status"
	body string // JSON, or a form for the browser
	// status is set if the request is refused.
	status int
	// saves is a pattern for the answer's Location and body. Its named groups become variables.
	saves string
	// finishes is set if the request starts a job, whose work counts too.
	finishes bool
	// reads returns how many more entries the request may scan. It is nil unless contributing/extending.md lists the cost.
	reads func(added size) int64
}

var variable = regexp.MustCompile(`\$[a-z]+`)

// visitor sends the requests of one tenant.
type visitor struct {
	*neighbourhood
	values  map[string]string
	cookies map[caller]map[string]*http.Cookie
}

func (n *neighbourhood) newVisitor(tenant string) *visitor {
	cookies := map[caller]map[string]*http.Cookie{browser: {}, operatorBrowser: {}}
	return &visitor{n, map[string]string{"$tenant": tenant, "$operator": nodetest.AdminKey}, cookies}
}

func (v *visitor) expand(text string) string {
	if strings.Contains(text, "$access") {
		grant := v.Grant(model.Ref{ID: v.values["$tenant"]}).Credential
		v.values["$access"] = model.AccessTokenOf(grant).Reveal()
		v.values["$refresh"] = model.RefreshTokenOf(grant).Reveal()
	}
	return variable.ReplaceAllStringFunc(text, func(name string) string { return v.values[name] })
}

func (v *visitor) send(r request) {
	v.T.Helper()
	w := httptest.NewRecorder()
	v.handler.ServeHTTP(w, v.newRequest(r))
	answer := w.Header().Get("Location") + "\n" + w.Body.String()
	if isRefused := w.Code >= http.StatusBadRequest; w.Code != r.status && (isRefused || r.status != 0) {
		v.T.Errorf("%s, as %s: %d %.400s", r.line, r.as, w.Code, mainPart(answer))
	}
	if r.as.isBrowser() {
		for _, cookie := range w.Result().Cookies() {
			v.cookies[r.as][cookie.Name] = cookie
		}
	}
	if page := w.Header().Get("Location"); strings.HasPrefix(page, nodetest.Issuer) {
		v.agree(page)
	}
	if r.saves == "" {
		return
	}
	pattern := regexp.MustCompile(r.saves)
	found := pattern.FindStringSubmatch(answer)
	if found == nil {
		v.T.Errorf("%s, as %s: the answer lacks %s: %d %.400s", r.line, r.as, r.saves, w.Code, mainPart(answer))
	}
	for i, value := range found {
		v.values["$"+pattern.SubexpNames()[i]] = value
	}
}

var markup = regexp.MustCompile(`(<[^>]*>|\s)+`)

// mainPart returns the text of a page without its menu, or the detail of a problem.
func mainPart(answer string) string {
	from := max(strings.Index(answer, "<main"), strings.Index(answer, `"detail"`), 0)
	return markup.ReplaceAllString(answer[from:], " ")
}

func (v *visitor) newRequest(r request) *http.Request {
	method, target, _ := strings.Cut(v.expand(r.line), " ")
	body, contentType := v.expand(r.body), "application/json"
	switch {
	case r.as.isBrowser():
		body, contentType = body+"&token="+v.values["$form"], "application/x-www-form-urlencoded"
	case strings.HasSuffix(target, ":import"):
		contentType = wire.ImportType
	}
	req := httptest.NewRequestWithContext(v.T.Context(), method, nodetest.PublicURL+target, strings.NewReader(body))
	req.Header.Set("Content-Type", contentType)
	switch r.as {
	case browser, operatorBrowser:
		for _, cookie := range v.cookies[r.as] {
			req.AddCookie(cookie)
		}
	case customer:
		req.Header.Set("Origin", nodetest.App)
		fallthrough
	default:
		req.Header.Set("Authorization", "Bearer "+v.values["$"+string(r.as)])
		req.Header.Set("Accept", "application/json")
	}
	return req
}

// agree consents at the provider's page, and sets $callback to the query with which the customer returns.
func (v *visitor) agree(page string) {
	res, err := v.Provider.RoundTripper().RoundTrip(httptest.NewRequestWithContext(v.T.Context(), http.MethodGet, page, nil))
	v.Must(err)
	defer res.Body.Close()
	to, err := res.Location()
	v.Must(err)
	v.values["$callback"] = to.RawQuery
}
