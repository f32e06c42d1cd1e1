package sim

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"
	"testing/synctest"
	"time"
)

var dyingSeed = flag.Uint64("sim.dying", 0, "run TestDyingGrantsRandomLives with this seed only")

// dyingStories are what happens to a crowd. A seed chooses the story, and whether one node or
// three run, so four seeds in a row have each story on both.
var dyingStories = []struct {
	name string
	live func(*crowd, context.Context)
}{
	{"a copy runs beside production", func(c *crowd, ctx context.Context) { c.staleCopy(ctx, true, func(*World) {}) }},
	{"an import has 30 % dead rows", (*crowd).deadImport},
}

// TestDyingGrantsRandomLives checks both goals of the breaker for dying grants: a stale copy ends
// few grants, and ordinary losses delay no living account. With GRANTS=5000, each life has that
// many accounts and is watched for an hour. Without it, the lives are smaller and shorter.
// It runs a tenth of SEEDS lives, and at least three. TestBadDays has the revocations and the copy
// that runs alone.
func TestDyingGrantsRandomLives(t *testing.T) {
	from, to := *dyingSeed, *dyingSeed
	if from == 0 {
		skipWithRace(t)
		from, to = seeds(t)
		to = from + max((to-from+1)/10, 3) - 1 // a life of three nodes with 5,000 accounts takes minutes
	}
	spread(t, int64(to-from+1), func(t *testing.T, i int64) {
		seed := from + uint64(i)
		story, r := dyingStories[(seed-1)%2], rand.New(rand.NewPCG(seed, 14))
		p := crowdPlan{
			nodes: 1 + 2*int((seed-1)/2%2), shards: 6, size: 200, tenants: oneOf(r, 1, 2, 100), rotates: true,
			ttl: 4 * time.Minute, first: 3 * time.Minute, watch: 5 * time.Minute, latency: between(r, 10*time.Millisecond, 400*time.Millisecond),
		}
		p.enlarge(r)
		p.large, p.over = p.size/10, oneOf(r, 0, p.ttl-p.first)
		synctest.Test(t, func(t *testing.T) {
			withCrowd(t, r, p, func(c *crowd, ctx context.Context) {
				c.about = fmt.Sprintf("seed %d, %s, %s", seed, story.name, c.about)
				story.live(c, ctx)
			})
		})
	})
}

// deadImport imports as many accounts again. The dead ones come first, and their tokens have expired.
func (c *crowd) deadImport(ctx context.Context) {
	for i := range c.size {
		if tenant := "new" + strconv.Itoa(i%100); i < c.size*3/10 {
			c.add(ctx, tenant, -time.Hour, true)
		} else {
			c.add(ctx, tenant, between(c.r, 2*time.Minute, c.ttl), false)
		}
	}
	c.liveOn(ctx)
}

// liveOn lets time pass, in half of the lives after a restart, and checks the living accounts.
func (c *crowd) liveOn(ctx context.Context) {
	if c.r.IntN(2) == 0 {
		c.Machines[c.r.IntN(len(c.Machines))].Restart(ctx)
	}
	c.ask(ctx, c.World)
	pause(ctx, c.watch+time.Minute)
	for _, m := range c.members {
		if c.Provider.GrantAlive(m.grant) == m.revoked {
			c.t.Errorf("%s: the grant of %s has ended although nobody revoked it", c.about, m.ref)
		}
	}
	c.t.Logf("%s: the longest-waiting living account had %v left", c.about, c.checkLiving().Round(time.Second))
}
