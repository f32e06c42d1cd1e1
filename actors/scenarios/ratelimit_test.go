package scenarios

import (
	"encoding/json"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestNodesTogetherKeepToAProvidersRateLimit(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var requests atomic.Int64
		c := nodetest.Start(t, nodetest.Options{Shards: 3, Provider: strict.Options{AccessTTL: 3 * time.Second, Received: func(strict.Request) { requests.Add(1) }}})
		ctx, spec := nodetest.Within(t, time.Minute), nodetest.Spec()
		spec.Overrides["rate_limit"] = json.RawMessage(`{"requests_per_second": 3}`)
		c.Fill(ctx, "n1", 30)
		c.Integrate(nodetest.Integration, spec)
		time.Sleep(5 * time.Second)
		requests.Store(0)
		time.Sleep(10 * time.Second)
		if n := requests.Load(); n < 27 || n > 33 {
			t.Errorf("the provider has got %d requests in ten seconds, want 30", n)
		}
	})
}
