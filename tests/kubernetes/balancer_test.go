package kubernetes

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// named returns what follows the name in an object of a kind.
func named(t *testing.T, objects, kind, name string) string {
	t.Helper()
	for o := range strings.SplitSeq(objects, "\n---\n") {
		if _, rest, ok := strings.Cut(o, "\nkind: "+kind+"\nmetadata:\n  name: "+name+"\n"); ok {
			return rest
		}
	}
	t.Fatalf("there is no %s %s", kind, name)
	return ""
}

// TestTheBalancerLeavesTheNodesAlone checks that no pod restarts for it, and that rolling updates and the
// disruption budget still count only nodes with a majority.
func TestTheBalancerLeavesTheNodesAlone(t *testing.T) {
	without, with := render(t, ""), render(t, pageBlocks(t, "yaml values")["Tokens without a majority"][0])
	for _, kind := range []string{"StatefulSet", "PodDisruptionBudget"} {
		if named(t, with, kind, "grantd") != named(t, without, kind, "grantd") {
			t.Errorf("the balancer changes the %s", kind)
		}
	}
	if set := named(t, with, "StatefulSet", "grantd"); !regexp.MustCompile(`readinessProbe:\s+failureThreshold: 1\s+httpGet:\s+path: /readyz\n`).MatchString(set) {
		t.Errorf("pods without a majority count as ready:\n%s", set)
	}
	if _, pods, _ := strings.Cut(named(t, with, "Deployment", "grantd-balancer"), "template:"); strings.Contains(pods, "app.kubernetes.io/name: grantd\n") {
		t.Errorf("the pods of the balancer count as nodes:\n%s", pods)
	}
}

func TestWhatLeadsToTheBalancer(t *testing.T) {
	const values = `{serviceMonitor: {enabled: true}, networkPolicy: {enabled: true, callers: [{podSelector: {matchLabels: {app: crm}}}]}}`
	const toNodes, toBalancer, ready = "app.kubernetes.io/name: grantd\n", "app.kubernetes.io/name: grantd-balancer\n", "grantd.dev/service: ready"
	const off, on, standby = "balancer.enabled=false", "balancer.enabled=true", "balancer.enabled=true,balancer.standby=true"
	for _, tc := range []struct {
		value, kind, name, text string
		inSpec                  bool
	}{
		{off, "Service", "grantd", toNodes, true},
		{standby, "Service", "grantd", toNodes, true},
		{on, "Service", "grantd", toBalancer, true},
		{on, "Service", "grantd-ready", toNodes, true},
		{on, "ServiceMonitor", "grantd", ready, true},
		{off, "ServiceMonitor", "grantd", ready, false},
		{on, "NetworkPolicy", "grantd", toBalancer, true},
		{off, "NetworkPolicy", "grantd", toBalancer, false},
		{on, "NetworkPolicy", "grantd-balancer", "app: crm", true},
	} {
		_, spec, _ := strings.Cut(named(t, render(t, values, tc.value), tc.kind, tc.name), "\nspec:")
		if strings.Contains(spec, tc.text) != tc.inSpec {
			t.Errorf("%+v:%s", tc, spec)
		}
	}
	objects := render(t, values, on)
	if strings.Contains(named(t, objects, "Service", "grantd"), ready) || !strings.Contains(named(t, objects, "Service", "grantd-ready"), ready) {
		t.Error("Prometheus does not read exactly the nodes")
	}
}

// startBalancer runs HAProxy with the chart's file, for nodes at a port such as ":1234". It returns the addresses of the
// API and of the probe.
func startBalancer(t *testing.T, values, port string, dns *balancer.NameServer) (haproxy *exec.Cmd, addr, probe string) {
	t.Helper()
	_, config, _ := strings.Cut(named(t, render(t, values, "balancer.enabled=true"), "ConfigMap", "grantd-balancer"), "haproxy.cfg: |\n")
	addr, probe = process.FreeAddr(t), process.FreeAddr(t)
	config = strings.NewReplacer(":::8420 v4v6", addr, ":::8421 v4v6", probe, ":8420", port, "parse-resolv-conf", "nameserver test "+dns.Addr.String()).Replace(config)
	return balancer.Start(t, probe, "haproxy", "-db", "-f", rig.TempFile(t, config+"\n")), addr, probe
}

// TestTheBalancerFindsThePodsThatAreLeft runs HAProxy with the chart's file. One stand-in is the Service of
// the ready pods, and three are the pods themselves.
func TestTheBalancerFindsThePodsThatAreLeft(t *testing.T) {
	for scheme, start := range map[string]func(*httptest.Server){"http": (*httptest.Server).Start, "https": (*httptest.Server).StartTLS} {
		t.Run(scheme, func(t *testing.T) {
			t.Parallel()
			service := balancer.StartNode(t, "127.0.0.1:0", start, nil)
			port := strings.TrimPrefix(service.Addr, "127.0.0.1")
			var pods []*balancer.Node
			for i := range 3 {
				pods = append(pods, balancer.StartNode(t, fmt.Sprint("127.2.0.", i+1, port), start, nil))
			}
			dns := balancer.StartNameServer(t, "127.0.0.1:0")
			dns.Set("grantd-nodes.default.svc.cluster.local", "127.2.0.1", "127.2.0.2", "127.2.0.3")

			values := map[string]string{"http": "", "https": "tls: {secretName: api}"}[scheme]
			_, addr, probe := startBalancer(t, values, port, dns)
			client := &http.Client{Timeout: 4 * time.Second, Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
			wantProbe := func(status int) {
				t.Helper()
				res, err := client.Get("http://" + probe + "/ready")
				must(t, err)
				defer res.Body.Close()
				if res.StatusCode != status {
					t.Errorf("the balancer's own probe gets %s, want %d", res.Status, status)
				}
			}
			wantProbe(http.StatusServiceUnavailable)

			url := scheme + "://" + addr
			dns.Set("grantd-ready.default.svc.cluster.local", "127.0.0.1")
			balancer.AwaitOnly(t, client, url, service)
			wantProbe(http.StatusOK)

			// Kubernetes has not noticed yet that a machine is lost.
			service.Set(balancer.Frozen)
			pods[0].Set(balancer.Frozen)
			pods[1].Set(balancer.Starting)
			pods[2].Set(balancer.Unready)
			balancer.AwaitOnly(t, client, url, pods[2])
			wantProbe(http.StatusOK)

			service.Set(balancer.Ready)
			balancer.AwaitOnly(t, client, url, service)

			service.Set(balancer.Dead) // A Service without ready pods refuses connections.
			balancer.AwaitOnly(t, client, url, pods[2])
		})
	}
}
