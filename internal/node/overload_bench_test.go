package node

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi"
	"github.com/grantd/grantd/internal/util/cache"
	"github.com/grantd/grantd/wire"
)

// overloadEnv names a directory. If it is set, the test binary runs as a node over that
// directory, for BenchmarkOverload: the callers must not share its scheduler and its memory.
const overloadEnv = "GRANTD_BENCH_OVERLOAD_NODE"

const (
	// overloadAccounts is how many accounts the requests are spread over.
	overloadAccounts = 8192
	// overloadConns is how many connections the callers have.
	overloadConns = 4096
	// overloadTime is how long each load lasts.
	overloadTime = 5 * time.Second
	// nearProvider is how long the provider takes.
	nearProvider = 50 * time.Millisecond
)

// BenchmarkOverload measures what a node does with three times the requests that it can
// carry. Requests come at their time, whether or not earlier ones are answered. Everything is
// relative to the same node in the same run: capacity is what 256 callers get who wait for
// their answers, and a tenth of it is the load of an unloaded node.
//
// Requests for "refreshed" tokens need a new one from the provider. Those for "fresh" tokens
// need none, so the node cannot refuse them for less than it costs to answer them.
func BenchmarkOverload(b *testing.B) {
	node := startOverloadNode(b)
	b.Run("refreshed", func(b *testing.B) {
		node.overload(b, "POST /v1/accounts/%s/refresh HTTP/1.1\r\nHost: n\r\nAuthorization: Bearer %s\r\nContent-Length: 0\r\n\r\n")
	})
	b.Run("fresh", func(b *testing.B) {
		node.overload(b, "GET /v1/accounts/%s/token HTTP/1.1\r\nHost: n\r\nAuthorization: Bearer %s\r\n\r\n")
	})
}

// overload measures with requests of that format, which gets an account and the API key.
func (n *overloadNode) overload(b *testing.B, format string) {
	requests := make([][]byte, overloadAccounts)
	for i := range requests {
		requests[i] = fmt.Appendf(nil, format, idleRef(i), n.key)
	}
	l := newLoad(b, n.addr, requests, overloadConns)
	for b.Loop() {
		l.offer(3*l.capacity(256), roundTime) // warms all connections up
		capacity := l.capacity(256)
		unloaded := l.offer(capacity/10, overloadTime)
		before := n.residentMiB(b)
		loaded := l.offer(3*capacity, overloadTime)
		after := n.residentMiB(b)
		for status, n := range loaded.wrong {
			b.Errorf("%d answers with status %d and no Retry-After", n, status)
		}
		b.ReportMetric(capacity, "capacity/s")
		b.ReportMetric(p99(unloaded.accepted), "unloaded-p99-ms")
		b.ReportMetric(percentile(loaded.accepted, 50), "accepted-p50-ms")
		b.ReportMetric(p99(loaded.accepted), "accepted-p99-ms")
		b.ReportMetric(p99(loaded.accepted)/p99(unloaded.accepted), "ratio")
		b.ReportMetric(float64(len(loaded.accepted))/overloadTime.Seconds(), "accepted/s")
		b.ReportMetric(100*loaded.refusedShare(), "refused-%")
		b.ReportMetric(p99(loaded.refused), "refused-p99-ms")
		b.ReportMetric(before, "before-MiB")
		b.ReportMetric(after, "after-MiB")
		b.ReportMetric(0, "ns/op")
	}
}

// overloadNode is that process, seen from the benchmark.
type overloadNode struct {
	addr, key string
	pid       int
}

// startOverloadNode starts the node's process, which ends with the benchmark. It runs on one
// processor, so that the other one can offer three times its load.
func startOverloadNode(b *testing.B) *overloadNode {
	b.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env, cmd.Stderr = append(os.Environ(), "GOMAXPROCS=1", overloadEnv+"="+benchDir(b)), os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		b.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		b.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		_ = in.Close()
		if err := cmd.Wait(); err != nil {
			b.Errorf("the node failed: %v", err)
		}
	})
	n := &overloadNode{pid: cmd.Process.Pid}
	if _, err := fmt.Fscan(out, &n.addr, &n.key); err != nil {
		b.Fatal(err)
	}
	return n
}

// runOverloadNode is the main function of that process. It prints the node's address and an
// API key, and serves until its standard input is closed.
func runOverloadNode(dir string) error {
	ctx := context.Background()
	RaiseGOMAXPROCS()
	spare := make([]byte, cache.BallastBytes) // see cache.ProcessBudget
	kek, err := envelope.OpenKEK("file://"+filepath.Join(dir, "kek.json"), true)
	if err != nil {
		return err
	}
	core, err := Open(ctx, CoreConfig{
		Name: "n1", Dir: filepath.Join(dir, "store"), KEK: kek, Transport: distant{}, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	if _, _, err := core.Registry.Integrations.PutIntegration(ctx, "demo", demoSpec("http://127.0.0.1/token"), model.NewSecret("demo-basic-secret")); err != nil {
		return err
	}
	x := &bench{core: core}
	each(256, overloadAccounts, func(i int) { x.importIdle(discardTB{}, i, time.Hour) })
	_, key, err := core.Registry.Keys.CreateKey(ctx, access.Key{Tenant: "*", Permissions: []string{wire.PermTokensRead}})
	if err != nil {
		return err
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	server := httpapi.Server(x.api(core.AuditLog()))
	served := make(chan struct{})
	go func() { defer close(served); _ = server.Serve(ln) }()
	fmt.Println(ln.Addr(), key.Reveal())
	_, _ = io.Copy(io.Discard, os.Stdin)
	_ = server.Close()
	<-served
	spare[0] = 0
	return core.Close(ctx)
}

// distant is a provider in the process that takes a while.
type distant struct{ obliging }

// RoundTrip implements http.RoundTripper.
func (d distant) RoundTrip(req *http.Request) (*http.Response, error) {
	<-time.After(nearProvider)
	return d.obliging.RoundTrip(req)
}

// residentMiB returns how much memory of the process is resident.
func (n *overloadNode) residentMiB(b *testing.B) float64 {
	b.Helper()
	resident, _, err := memoryOf(fmt.Sprint(n.pid))
	if err != nil {
		b.Fatal(err)
	}
	return resident
}
