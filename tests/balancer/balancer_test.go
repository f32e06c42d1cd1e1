package balancer_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/rig"
)

// caller has a connection for each request, so that it repeats none itself.
func caller(timeout time.Duration) *http.Client {
	return &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: timeout}
}

func threeNodes(t *testing.T, calls http.HandlerFunc) (nodes []*balancer.Node, addrs []string) {
	for range 3 {
		n := balancer.StartNode(t, "127.0.0.1:0", (*httptest.Server).Start, calls)
		nodes, addrs = append(nodes, n), append(addrs, n.Addr)
	}
	return nodes, addrs
}

func eachProgram(t *testing.T, test func(t *testing.T, program string)) {
	t.Parallel()
	for _, program := range balancer.Programs {
		t.Run(program, func(t *testing.T) {
			t.Parallel()
			test(t, program)
		})
	}
}

func TestRequestsGoToTheBestNodes(t *testing.T) {
	eachProgram(t, func(t *testing.T, program string) {
		for _, tc := range []struct {
			states [3]balancer.State
			best   balancer.State
		}{
			{[3]balancer.State{balancer.Ready, balancer.Ready, balancer.Frozen}, balancer.Ready},
			{[3]balancer.State{balancer.Dead, balancer.Ready, balancer.Ready}, balancer.Ready},
			{[3]balancer.State{balancer.Unready, balancer.Ready, balancer.Starting}, balancer.Ready},
			{[3]balancer.State{balancer.Dead, balancer.Dead, balancer.Unready}, balancer.Unready},
			{[3]balancer.State{balancer.Frozen, balancer.Unready, balancer.Frozen}, balancer.Unready},
			{[3]balancer.State{balancer.Unready, balancer.Starting, balancer.Unready}, balancer.Unready},
			{[3]balancer.State{balancer.Busy, balancer.Busy, balancer.Busy}, balancer.Busy},
		} {
			t.Run(fmt.Sprint(tc.states), func(t *testing.T) {
				t.Parallel()
				nodes, addrs := threeNodes(t, nil)
				url, client := balancer.Front(t, program, addrs, shortProbes(program)...), caller(4*time.Second)
				balancer.AwaitOnly(t, client, url, nodes...)
				var best []*balancer.Node
				for i, n := range nodes {
					n.Set(tc.states[i])
					if tc.states[i] == tc.best {
						best = append(best, n)
					}
				}
				if tc.best == balancer.Busy && program == "haproxy" {
					awaitFailedProbes(t, client, url, "/all-failed")
				}
				balancer.AwaitOnly(t, client, url, best...)
			})
		}
	})
}

// shortProbes are changes with which a balancer notices sooner that a node does not answer.
func shortProbes(program string) []string {
	if program == "nginx" {
		return []string{"proxy_read_timeout 2s", "proxy_read_timeout 500ms"}
	}
	const report = `
    acl answers nbsrv(nodes) gt 0
    acl answers srv_is_up(unready/n1)
    acl answers srv_is_up(unready/n2)
    acl answers srv_is_up(unready/n3)
    http-request return status 404 if { path /all-failed } answers
    http-request return status 200 if { path /all-failed }
    http-request return status 404 if { path /none-ready } { nbsrv(nodes) gt 0 }
    http-request return status 200 if { path /none-ready }
`
	return []string{"timeout check 2s", "timeout check 500ms", "frontend api", "frontend api" + report}
}

// awaitFailedProbes waits until HAProxy reports failed probes at one of the paths that [shortProbes] adds.
func awaitFailedProbes(t *testing.T, client *http.Client, url, path string) {
	for ticks, end := time.Tick(50*time.Millisecond), time.Now().Add(rig.StartTimeout); time.Now().Before(end); <-ticks {
		if send(t, client, url, "GET "+path, "") == http.StatusOK {
			return
		}
	}
	t.Fatal("some probe still succeeds")
}

func TestANodeReturnsByItself(t *testing.T) {
	eachProgram(t, func(t *testing.T, program string) {
		nodes, addrs := threeNodes(t, nil)
		url, client := balancer.Front(t, program, addrs), caller(time.Minute)
		nodes[0].Set(balancer.Unready)
		balancer.AwaitOnly(t, client, url, nodes[1:]...)
		nodes[0].Set(balancer.Ready)
		balancer.AwaitOnly(t, client, url, nodes...)
	})
}

// tokenReads may be repeated, and no other request.
var (
	tokenReads = []string{
		"GET /v1/accounts/acme/crm/token", "GET /v1/accounts/acme/crm/token?min_ttl=1m", "GET /grants/v1/accounts/acme/crm/token", "GET /v1/authz/acme/crm",
	}
	otherRequests = []string{
		"GET /v1/proxy/acme/crm/send", "HEAD /v1/proxy/acme/crm/send", "DELETE /v1/proxy/acme/crm/items/1", "PUT /v1/proxy/acme/crm/items/1",
		"POST /v1/proxy/acme/crm/items", "PATCH /v1/proxy/acme/crm/items/1",
		"GET /v1/proxy/acme/crm/v1/accounts/a/b/token", "GET /grants/v1/proxy/acme/crm/v1/authz/a/b", "GET /v1/proxy/acme/crm?next=/v1/authz/a/b",
		"POST /v1/accounts/acme/crm/refresh", "DELETE /v1/accounts/acme/crm", "PUT /v1/keys/admin", "POST /v1/mcp", "POST /v1/accounts:import",
		"GET /callback?code=once&state=s", "GET /oauth/callback/crm?code=once&state=s", "GET /connect/link", "GET /v1/events", "GET /v1/backup",
	}
)

// send makes a request such as "GET /path", and returns the status of its answer, or 0.
func send(t *testing.T, client *http.Client, url, request, fault string) int {
	method, path, _ := strings.Cut(request, " ")
	var body io.Reader
	if strings.HasPrefix(method, "P") {
		body = strings.NewReader("{}")
	}
	req, err := http.NewRequestWithContext(t.Context(), method, url+path, body)
	if err != nil {
		t.Error(err)
		return 0
	}
	req.Header.Set("Fault", fault)
	res, err := client.Do(req)
	if err != nil {
		return 0
	}
	defer res.Body.Close()
	return res.StatusCode
}

// faults handles the calls of all nodes. The first time that a request arrives, it gets the fault in its header.
type faults struct {
	release  chan struct{} // ends the fault "slow"
	mu       sync.Mutex
	arrivals map[string]int
}

func (f *faults) count(request, fault string, add int) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.arrivals[fault+request] += add
	return f.arrivals[fault+request]
}

func (f *faults) serve(w http.ResponseWriter, r *http.Request) {
	fault := r.Header.Get("Fault")
	if f.count(r.Method+" "+r.RequestURI, fault, 1) > 1 {
		return
	}
	switch fault {
	case "refusal":
		w.WriteHeader(http.StatusServiceUnavailable)
	case "crash":
		panic(http.ErrAbortHandler)
	case "hang":
		balancer.Hang(r)
	case "slow":
		select {
		case <-f.release:
		case <-r.Context().Done():
		}
	}
}

func withFaults(t *testing.T, program string, changes ...string) (f *faults, url string) {
	f = &faults{release: make(chan struct{}), arrivals: map[string]int{}}
	_, addrs := threeNodes(t, f.serve)
	return f, balancer.Front(t, program, addrs, changes...)
}

func TestOnlyAnUnansweredTokenReadIsRepeated(t *testing.T) {
	eachProgram(t, func(t *testing.T, program string) {
		want := func(request, fault string, status, arrivals int) {
			f, url := withFaults(t, program) // nginx would remember an earlier crash.
			got := send(t, caller(time.Minute), url, request, fault)
			if n := f.count(request, fault, 0); got != status || n != arrivals {
				t.Errorf("%s, %s: status %d after %d arrivals, want %d after %d", request, fault, got, n, status, arrivals)
			}
		}
		for _, request := range tokenReads {
			want(request, "refusal", http.StatusServiceUnavailable, 1)
			want(request, "crash", http.StatusOK, 2)
		}
		for _, request := range otherRequests {
			want(request, "refusal", http.StatusServiceUnavailable, 1)
			want(request, "crash", http.StatusBadGateway, 1)
		}
	})
}

func TestOnlyATokenReadHasTheShortTimeout(t *testing.T) {
	eachProgram(t, func(t *testing.T, program string) {
		f, url := withFaults(t, program, " 35s", " 500ms")
		var slow sync.WaitGroup
		want := func(request, fault string, arrivals int) {
			status := send(t, caller(time.Minute), url, request, fault)
			if n := f.count(request, fault, 0); status != http.StatusOK || n < arrivals || fault == "slow" && n > 1 {
				t.Errorf("%s, %s: status %d after %d arrivals", request, fault, status, n)
			}
		}
		for _, request := range otherRequests {
			slow.Go(func() { want(request, "slow", 1) })
		}
		for _, request := range tokenReads[:2] { // Meanwhile, the others wait for two timeouts.
			want(request, "hang", 2)
		}
		close(f.release)
		slow.Wait()
	})
}
