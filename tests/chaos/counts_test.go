package chaos

import (
	"context"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

// counts are the nodes' counters of refreshes. For each process of a node, it keeps the
// values that were read last.
type counts struct {
	mu   sync.Mutex
	last map[*process.Process]map[string]float64
}

// scrapeTime is how often the counters are read.
const scrapeTime = 500 * time.Millisecond

// run reads the counters until ctx ends.
func (c *counts) run(ctx context.Context, nodes []*node, admin wire.Secret) {
	tick := time.NewTicker(scrapeTime)
	defer tick.Stop()
	for {
		c.scrape(ctx, nodes, admin)
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// scrape reads the counters of the nodes that answer.
func (c *counts) scrape(ctx context.Context, nodes []*node, admin wire.Secret) {
	var all sync.WaitGroup
	for _, n := range nodes {
		all.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
			defer cancel()
			life := n.Process()
			found, err := n.Metrics(ctx, admin)
			if err != nil || n.Process() != life {
				return
			}
			c.mu.Lock()
			defer c.mu.Unlock()
			if c.last == nil {
				c.last = map[*process.Process]map[string]float64{}
			}
			c.last[life] = found
		})
	}
	all.Wait()
}

// sum adds up the counters whose names start with prefix.
func (c *counts) sum(prefix string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	total := 0.0
	for found := range maps.Values(c.last) {
		for name, v := range found {
			if strings.HasPrefix(name, prefix) {
				total += v
			}
		}
	}
	return int(total)
}
