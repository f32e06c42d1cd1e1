package grants

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	crowd "github.com/grantd/grantd/bench/herd"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// The size of the benchmark. It needs a few more open files than callers; see ulimit -n.
const (
	herdCallers = 10_000
	herdRounds  = 5
	// providerTime is long enough for all callers to arrive before the provider answers.
	providerTime = time.Second
)

// BenchmarkHerd compares a node with a bare handler, alternately. Ten thousand concurrent
// callers request the token of one expired account from the node, and as many call the bare
// handler. The excess is the wait of the last caller, without the provider's time, compared
// with that of the bare handler's last caller.
func BenchmarkHerd(b *testing.B) {
	node, provider, key := rig.StartDev(b)
	bare := startBare(b)
	for b.Loop() {
		var last, bareLast, excess []float64
		for range herdRounds {
			base, err := crowd.Baseline(b.Context(), bare, herdCallers, herdCallers)
			if err != nil {
				b.Fatal(err)
			}
			r, err := crowd.Run(b.Context(), crowd.Config{
				Addr: node, Key: key, Provider: provider, Callers: herdCallers, ProviderDelay: providerTime,
			})
			if err != nil {
				b.Fatal(err)
			}
			if r.ProviderRequests != 1 || r.Replays != 0 || r.Failures != 0 {
				b.Errorf("%d requests to the provider, %d replays, %d failures %v; want one request", r.ProviderRequests, r.Replays, r.Failures, r.Reasons)
			}
			last, bareLast = append(last, r.Wait.Max), append(bareLast, base.Max)
			excess = append(excess, (r.Wait.Max-float64(providerTime.Milliseconds()))/base.Max)
		}
		b.ReportMetric(median(last), "last-ms")
		b.ReportMetric(median(bareLast), "bare-last-ms")
		b.ReportMetric(median(excess), "excess")
		b.ReportMetric(0, "ns/op")
	}
}

func median(v []float64) float64 {
	slices.Sort(v)
	return v[len(v)/2]
}

// startBare runs a bare handler that answers as a node does, and returns its address.
func startBare(b *testing.B) string {
	b.Helper()
	bin := filepath.Join(b.TempDir(), "bare")
	if err := process.Build("..", "./support/bare", bin); err != nil {
		b.Fatal(err)
	}
	const answer = `{"type":"oauth2","access_token":"sat_` + "0123456789012345678901234567890123456789012" + `","token_type":"Bearer","expires_at":"2026-01-01T00:00:00Z","scopes":[],"generation":2}`
	p := rig.StartProgram(b, exec.Command(bin, answer), func(line string) (string, bool) {
		return strings.CutPrefix(line, "listening on ")
	})
	return "http://" + p.Ready + "/"
}
