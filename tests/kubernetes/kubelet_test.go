package kubernetes

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/process"
)

// kubelet runs the pods of an API server on this machine, and is their scheduler and their DNS.
type kubelet struct {
	t      *testing.T
	api    *apiServer
	dir    string
	grantd string       // the program of every image
	probes *http.Client // like those of Kubernetes, it checks no certificate

	mu   sync.Mutex
	last int                // the number of the last address
	pods map[string]*worker // by namespace/name
}

// controllers are those that the chart's objects need.
const controllers = "statefulset,job,garbagecollector,pvc-protection,resourcequota"

// startKubernetes starts an API server, its controllers and a kubelet.
func startKubernetes(t *testing.T) *kubelet {
	t.Helper()
	if os.Getenv(ownNetwork) == "" {
		t.Skip("only root can run pods, with ip and a network namespace")
	}
	process.Need(t, "kube-controller-manager")
	k := &kubelet{t: t, dir: t.TempDir(), pods: map[string]*worker{}, probes: &http.Client{
		Timeout: 30 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}},
	}}
	k.grantd = process.PublicCopy(t, process.GrantdBinary(t))
	must(t, process.DependsOn("../../deploy"))
	k.api = startServer(t)
	k.api.start(exec.Command("kube-controller-manager", "--kubeconfig", k.api.config, "--controllers", controllers, "--leader-elect=false", "--secure-port=0"), "Caches are synced")

	logs := httptest.NewTLSServer(http.StripPrefix("/containerLogs", http.FileServer(http.Dir(filepath.Join(k.dir, "logs")))))
	t.Cleanup(logs.Close)
	must(t, k.api.call(t.Context(), http.MethodPost, "/api/v1/nodes", object{"metadata": object{"name": "here"}, "status": object{
		"addresses":       []object{{"type": "InternalIP", "address": "127.0.0.1"}},
		"daemonEndpoints": object{"kubeletEndpoint": object{"Port": logs.Listener.Addr().(*net.TCPAddr).Port}},
	}}, nil))
	must(t, k.api.call(t.Context(), http.MethodPost, "/apis/storage.k8s.io/v1/storageclasses", object{
		"metadata":    object{"name": "here", "annotations": object{"storageclass.kubernetes.io/is-default-class": "true"}},
		"provisioner": "example.com/here", "allowVolumeExpansion": true,
	}, nil))

	var all sync.WaitGroup
	all.Go(func() { k.watch(t.Context(), &all) })
	t.Cleanup(all.Wait)
	return k
}

// watch starts a worker for each new pod, and tells it when the pod is deleted.
func (k *kubelet) watch(ctx context.Context, all *sync.WaitGroup) {
	body, err := k.api.open(ctx, http.MethodGet, "/api/v1/pods?watch=1&resourceVersion=0&timeoutSeconds=86400", nil)
	if err != nil {
		k.t.Error(err)
		return
	}
	defer body.Close()
	stops := map[string]context.CancelFunc{} // by the pod's UID
	for events := json.NewDecoder(body); ; {
		var e struct {
			Type   string
			Object pod
		}
		if err := events.Decode(&e); err != nil {
			if ctx.Err() == nil {
				k.t.Errorf("watch pods: %v", err)
			}
			return
		}
		m := e.Object.Metadata
		if stops[m.UID] == nil {
			var wanted context.Context
			wanted, stops[m.UID] = context.WithCancel(ctx)
			w := &worker{k: k, pod: e.Object, dir: filepath.Join(k.dir, "pods", m.UID)}
			all.Go(func() { w.run(wanted) })
		}
		if e.Type == "DELETED" || m.DeletionTimestamp != "" {
			stops[m.UID]()
		}
	}
}

// admit gives a pod a new address: of IPv6 if the name of its namespace begins with ipv6.
func (k *kubelet) admit(w *worker) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.last++
	k.pods[w.Metadata.Namespace+"/"+w.Metadata.Name] = w
	w.ip = fmt.Sprintf("127.1.%d.%d", k.last/250, 1+k.last%250)
	if strings.HasPrefix(w.Metadata.Namespace, "ipv6") {
		w.ip = fmt.Sprintf("fd00::%x", k.last)
		return exec.Command("ip", "address", "add", w.ip, "dev", "lo", "nodad").Run()
	}
	return nil
}

// hosts returns /etc/hosts with the Services of the chart. The headless one has all pods, and the other
// has those that are ready.
func (k *kubelet) hosts() string {
	var text strings.Builder
	for _, w := range k.nodes("") {
		headless, namespace := w.Spec.Subdomain, w.Metadata.Namespace
		fmt.Fprintf(&text, "%s %s.%s.svc\n", w.ip, headless, namespace)
		if w.ready.Load() {
			fmt.Fprintf(&text, "%s %s.%s.svc\n", w.ip, strings.TrimSuffix(headless, "-nodes"), namespace)
		}
	}
	return text.String()
}

// nodes returns the pods of StatefulSets in a namespace, or in all.
func (k *kubelet) nodes(namespace string) (list []*worker) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(k.pods)) {
		if w := k.pods[name]; w.Spec.Subdomain != "" && !w.gone.Load() && (namespace == "" || namespace == w.Metadata.Namespace) {
			list = append(list, w)
		}
	}
	return list
}

// commands returns the folder in which each running container of a pod has a script that runs grantd in it.
func (k *kubelet) commands(namespace, pod string) string {
	return filepath.Join(k.dir, "exec", namespace, pod)
}
