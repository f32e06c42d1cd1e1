package node

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/launch"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

// idleTime is how long an idle cluster is watched. Before that it gets quietTime to become
// quiet.
const (
	idleTime  = time.Minute
	quietTime = 10 * time.Second
)

// BenchmarkIdleCluster watches a cluster of three processes that get no requests. It reports
// how much of a core each takes (the mean and the most), and how many goroutines, descriptors,
// sockets and MiB of memory.
func BenchmarkIdleCluster(b *testing.B) {
	for b.Loop() {
		nodes, key := idleCluster(b)
		<-time.After(quietTime)
		var before []float64
		for _, n := range nodes {
			n.HTTP.CloseIdleConnections()
			before = append(before, processorSeconds(b, n))
		}
		begin := time.Now()
		<-time.After(idleTime)
		var sum, most float64
		for i, n := range nodes {
			share := 100 * (processorSeconds(b, n) - before[i]) / time.Since(begin).Seconds()
			sum, most = sum+share, max(most, share)
		}
		b.ReportMetric(sum/benchNodes, "core-%")
		b.ReportMetric(most, "most-core-%")
		var goroutines, files, sockets, resident float64
		for _, n := range nodes {
			open, connected := descriptors(b, n)
			m, err := n.Metrics(b.Context(), key)
			if err != nil {
				b.Fatal(err)
			}
			goroutines += m["go_goroutines"]
			resident += m["process_resident_memory_bytes"] / (1 << 20)
			files, sockets = files+open, sockets+connected
		}
		b.ReportMetric(goroutines/benchNodes, "goroutines")
		b.ReportMetric(files/benchNodes, "descriptors")
		b.ReportMetric(sockets/benchNodes, "sockets")
		b.ReportMetric(resident/benchNodes, "resident-MiB")
		b.ReportMetric(0, "ns/op")
		for _, n := range nodes {
			if err := n.Stop(); err != nil {
				b.Error(err)
			}
		}
	}
}

// idleCluster starts a cluster of processes and returns when all are ready.
func idleCluster(b *testing.B) (nodes []*process.Grantd, key wire.Secret) {
	b.Helper()
	dir, names := benchDir(b), launch.Names(benchNodes)
	addrs, err := launch.AtFreePorts(benchNodes)
	if err != nil {
		b.Fatal(err)
	}
	key = "grantd_the-admin-key-of-a-benchmark"
	if err := launch.WriteAdminKey(dir, key); err != nil {
		b.Fatal(err)
	}
	if err := launch.Certs(b.Context(), process.GrantdBinary(b), filepath.Join(dir, "certs"), "node", names...); err != nil {
		b.Fatal(err)
	}
	var all launch.Cluster
	for _, config := range launch.NewConfigs(dir, names, addrs) {
		n := process.NewGrantd(b, config.Name)
		if err := n.Apply(config); err != nil {
			b.Fatal(err)
		}
		nodes = append(nodes, n)
		all = append(all, n.Node)
	}
	if err := all.Start(b.Context()); err != nil {
		b.Fatal(err)
	}
	return nodes, key
}

// processorSeconds returns the processor time that a node has used.
func processorSeconds(b *testing.B, n *process.Grantd) float64 {
	b.Helper()
	usage, err := n.Process().Usage()
	if err != nil {
		b.Fatal(err)
	}
	return usage.CPU.Seconds()
}

// descriptors returns how many descriptors the process has open, and how many of them are
// sockets.
func descriptors(b *testing.B, n *process.Grantd) (open, sockets float64) {
	b.Helper()
	dir := fmt.Sprintf("/proc/%d/fd", n.Process().PID())
	list, err := os.ReadDir(dir)
	if err != nil {
		b.Fatal(err)
	}
	for _, e := range list {
		if to, err := os.Readlink(filepath.Join(dir, e.Name())); err == nil && strings.HasPrefix(to, "socket:") {
			sockets++
		}
	}
	return float64(len(list)), sockets
}
