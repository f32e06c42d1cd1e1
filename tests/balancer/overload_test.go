package balancer_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

const overloadedBody = `{"status": 503, "code": "overloaded"}`

// overload refuses and counts the calls of the nodes that it serves.
type overload struct{ refusals atomic.Int64 }

func (o *overload) serve(w http.ResponseWriter, _ *http.Request) {
	o.refusals.Add(1)
	w.Header().Set("Retry-After", "7")
	w.Header().Set("Grantd-Error", "overloaded")
	w.WriteHeader(http.StatusServiceUnavailable)
	io.WriteString(w, overloadedBody)
}

// refuses sends a request such as "GET /path", and reports whether an overloaded node got it. The test fails
// unless the caller then gets the only refusal, unchanged.
func (o *overload) refuses(t *testing.T, url, request string) bool {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	req, err := http.NewRequestWithContext(t.Context(), method, url+path, nil)
	rig.MustDo(t, err)
	res, err := caller(time.Minute).Do(req)
	rig.MustDo(t, err)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	rig.MustDo(t, err)
	refusals := o.refusals.Swap(0)
	if refusals == 0 && res.StatusCode == http.StatusOK {
		return false
	}
	hasHeaders := res.Header.Get("Retry-After") == "7" && res.Header.Get("Grantd-Error") == "overloaded"
	hasBody := method == http.MethodHead || string(body) == overloadedBody
	if unchanged := res.StatusCode == http.StatusServiceUnavailable && hasHeaders && hasBody; refusals != 1 || !unchanged {
		t.Fatalf("%s: after %d refusals, the answer is %s %v %s", request, refusals, res.Status, res.Header, body)
	}
	return true
}

func TestOverloadIsPassedOnOnce(t *testing.T) {
	eachProgram(t, func(t *testing.T, program string) {
		for _, state := range []balancer.State{balancer.Ready, balancer.Unready, balancer.Busy} {
			t.Run(string(state), func(t *testing.T) {
				t.Parallel()
				var o overload
				nodes, addrs := threeNodes(t, o.serve)
				for _, n := range nodes {
					n.Set(state)
				}
				url := balancer.Front(t, program, addrs, shortProbes(program)...)
				if program == "haproxy" && state != balancer.Ready {
					awaitFailedProbes(t, caller(time.Minute), url, map[balancer.State]string{balancer.Unready: "/none-ready", balancer.Busy: "/all-failed"}[state])
				}
				for _, request := range slices.Concat(tokenReads, otherRequests) {
					o.refuses(t, url, request)
				}
			})
		}
	})
}

// longProbes are changes with which no probe times out on a slow machine, and
// HAProxy does not bring back a node that it has marked.
var longProbes = map[string][]string{
	"haproxy": {"inter 500ms", "inter 1h", "timeout check 2s", "timeout check 1m", "timeout connect 2s", "timeout connect 1m"},
	"nginx":   {"proxy_read_timeout 2s", "proxy_read_timeout 1m", "proxy_connect_timeout 1s", "proxy_connect_timeout 1m"},
}

// TestOverloadMarksNoNodeAsDown has one healthy node, which would get all requests if the others were marked.
func TestOverloadMarksNoNodeAsDown(t *testing.T) {
	eachProgram(t, func(t *testing.T, program string) {
		var o overload
		_, addrs := threeNodes(t, o.serve)
		addrs[2] = balancer.StartNode(t, "127.0.0.1:0", (*httptest.Server).Start, nil).Addr
		url := balancer.Front(t, program, addrs, longProbes[program]...)
		for _, request := range []string{tokenReads[0], otherRequests[0]} {
			const requests = 200
			refused := 0
			for range requests {
				if o.refuses(t, url, request) {
					refused++
				}
			}
			if refused < requests/4 {
				t.Errorf("%s: two overloaded nodes of three got only %d of %d requests", request, refused, requests)
			}
		}
	})
}

// TestTheChartPassesOverloadOnOnce fills in the chart's file without Helm. An overloaded node stands in for
// the Service of the ready pods. A healthy pod would get the requests if the Service were marked as down.
func TestTheChartPassesOverloadOnOnce(t *testing.T) {
	t.Parallel()
	var o overload
	service := balancer.StartNode(t, "127.0.0.1:0", (*httptest.Server).Start, o.serve)
	pod := balancer.StartNode(t, "127.0.0.1:0", (*httptest.Server).Start, nil)
	addr := process.FreeAddr(t)
	config := balancer.Shipped(t, "../helm/files/haproxy.cfg", append([]string{
		":::8420 v4v6", addr, ":::8421 v4v6", process.FreeAddr(t), " resolvers dns init-addr none", "", `{{ include "grantd.slots" . }}`, "1",
		"{{ $name }}-ready.{{ $domain }}:8420", service.Addr, "{{ $name }}-nodes.{{ $domain }}:8420", pod.Addr,
	}, longProbes["haproxy"]...)...)
	balancer.Start(t, addr, "haproxy", "-db", "-f", rig.TempFile(t, regexp.MustCompile(`{{.*}}`).ReplaceAllString(config, "")))
	for _, request := range slices.Concat(tokenReads, otherRequests) {
		if !o.refuses(t, "http://"+addr, request) {
			t.Errorf("%s did not go to the Service", request)
		}
	}
}
