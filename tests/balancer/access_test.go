package balancer_test

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/rig"
)

// accessRules are what operators add to nginx, with the visitors who may pass. A visitor's name lists what they
// have: the right address (a), a password (p), and a session at the sign-in service (s).
var accessRules = []struct{ rules, admitted string }{
	{"", "- a p s ap as ps aps"},
	{"satisfy any;", "- a p s ap as ps aps"},
	{"ADDRESS", "a ap as aps"},
	{"PASSWORD", "p ap ps aps"},
	{"SESSION", "s as ps aps"},
	{"ADDRESS PASSWORD SESSION", "aps"},
	{"satisfy any; ADDRESS", "a ap as aps"},
	{"satisfy any; ADDRESS PASSWORD", "a p ap as ps aps"},
	{"satisfy any; ADDRESS SESSION", "a s ap as ps aps"},
	{"satisfy any; ADDRESS PASSWORD SESSION", "a p s ap as ps aps"},
}

// sections have a text of the shipped file, before which rules are in that section.
var sections = map[string]string{"http": "upstream grantd_ready", "server": "underscores_in_headers", "location": `try_files "" `}

const (
	tokenRead   = "GET /v1/accounts/acme/crm/token"
	proxiedPost = "POST /v1/proxy/acme/crm/a%2Fb?c=d"
	signInPage  = "GET /ui/signin"
)

// restricted starts nginx with rules in a section. The nodes answer with the path and the header User that they got.
func restricted(t *testing.T, section, rules string) (url string, nodes []*balancer.Node) {
	signIn := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Session") == "" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		w.Header().Set("User", "ada")
	}))
	t.Cleanup(signIn.Close)
	nodes, addrs := threeNodes(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Request", r.Method+" "+r.RequestURI)
		w.Header().Set("User", r.Header.Get("User"))
	})
	rules = strings.NewReplacer(
		"ADDRESS", "allow 192.0.2.1; deny all;",
		"PASSWORD", "auth_basic staff; auth_basic_user_file "+rig.TempFile(t, "ada:{PLAIN}secret\n")+";",
		"SESSION", "auth_request /session;",
	).Replace(rules)
	setup := `set_real_ip_from 127.0.0.0/8;
		location = /session { internal; proxy_pass ` + signIn.URL + `; proxy_pass_request_body off; proxy_set_header Content-Length ""; }`
	const metrics = "location = /metrics"
	return balancer.Front(t, "nginx", addrs, sections[section], rules+" "+sections[section], metrics, setup+metrics), nodes
}

// visit makes a request such as "GET /path" as one of the visitors of [accessRules].
func visit(t *testing.T, url, request, visitor string) (status int, header http.Header) {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	req, err := http.NewRequestWithContext(t.Context(), method, url+path, strings.NewReader("{}"))
	rig.MustDo(t, err)
	if strings.Contains(visitor, "a") {
		req.Header.Set("X-Real-IP", "192.0.2.1")
	}
	if strings.Contains(visitor, "p") {
		req.SetBasicAuth("ada", "secret")
	}
	if strings.Contains(visitor, "s") {
		req.Header.Set("Session", "1")
	}
	res, err := caller(time.Minute).Do(req)
	rig.MustDo(t, err)
	defer res.Body.Close()
	return res.StatusCode, res.Header
}

func checkAccess(t *testing.T, url, request, visitor string, isAdmitted bool) {
	t.Helper()
	status, header := visit(t, url, request, visitor)
	hasArrived := status == http.StatusOK && header.Get("Request") == request
	isRefused := status == http.StatusUnauthorized || status == http.StatusForbidden
	if hasArrived != isAdmitted || isRefused == isAdmitted {
		t.Errorf("%s as %q: status %d, and the node got %q; want admitted: %v", request, visitor, status, header.Get("Request"), isAdmitted)
	}
}

func TestAccessRulesAndProbesBothApply(t *testing.T) {
	t.Parallel()
	for section := range sections {
		for _, tc := range accessRules {
			t.Run(section+"/"+tc.rules, func(t *testing.T) {
				url, nodes := restricted(t, section, tc.rules)
				// Most requests without a probe now get 503.
				nodes[0].Set(balancer.Starting)
				nodes[1].Set(balancer.Starting)
				for visitor := range strings.FieldsSeq(accessRules[0].admitted) {
					for _, request := range []string{tokenRead, proxiedPost, signInPage} {
						checkAccess(t, url, request, visitor, slices.Contains(strings.Fields(tc.admitted), visitor))
					}
				}
			})
		}
	}
}

func TestAccessRulesForSomeRequests(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ section, rules, closed, open string }{
		{"server", `location /ui/ { PASSWORD try_files "" $grantd_location; proxy_pass http://grantd_all; }`, signInPage, tokenRead},
		{"location", "limit_except GET { PASSWORD }", proxiedPost, tokenRead},
		{"location", "limit_except POST { PASSWORD }", tokenRead, proxiedPost},
	} {
		t.Run(tc.closed, func(t *testing.T) {
			url, _ := restricted(t, tc.section, tc.rules)
			checkAccess(t, url, tc.closed, "-", false)
			checkAccess(t, url, tc.closed, "p", true)
			checkAccess(t, url, tc.open, "-", true)
		})
	}
}

func TestSignInKeepsItsVariablesAndErrorPage(t *testing.T) {
	t.Parallel()
	url, _ := restricted(t, "server", `SESSION auth_request_set $user $upstream_http_user; proxy_set_header User $user;
		error_page 401 = @sign_in; location @sign_in { return 418; }`)
	for _, request := range []string{tokenRead, proxiedPost} {
		if _, header := visit(t, url, request, "s"); header.Get("User") != "ada" {
			t.Errorf("%s: the node got the user %q", request, header.Get("User"))
		}
		if status, _ := visit(t, url, request, "-"); status != http.StatusTeapot {
			t.Errorf("%s: a stranger gets %d instead of the error page", request, status)
		}
	}
}
