package schedule

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/policy"
)

// batchesOfShard refreshes the tokens of a shard for some hours, as its leader would plan them. It returns the sizes
// of the batches of the last hour.
func batchesOfShard(t *testing.T, accounts int, expireWithin time.Duration) []int {
	p := new(policy.Policy{}.WithDefaults())
	random := rand.New(rand.NewPCG(1, 2))
	var rate TokenRate
	due := make([]time.Time, accounts)
	for i := range due {
		due[i] = t0.Add(time.Duration(random.Int64N(int64(expireWithin))))
	}
	batches := map[time.Time]int{}
	for range 4 {
		slices.SortFunc(due, time.Time.Compare)
		clear(batches)
		for i, now := range due {
			batches[now]++
			expires := now.Add(time.Hour)
			due[i] = refreshAt(p, now, expires, random.Float64(), Moments{Shard: 5, Step: rate.Step(now)})
			rate.Add(now)
			if margin := expires.Sub(due[i]); margin < p.MarginMin || margin > p.MarginMax {
				t.Fatalf("a token is refreshed %v before it expires", margin)
			}
		}
	}
	var sizes []int
	for _, size := range batches {
		sizes = append(sizes, size)
	}
	return sizes
}

func TestBatchesAreNeitherTinyNorHuge(t *testing.T) {
	for _, c := range []struct {
		what         string
		accounts     int
		expireWithin time.Duration
		least, most  int // of the mean size
	}{
		{"a small shard", 1000, time.Hour, 3, 5},
		{"a shard of 100,000 accounts in all", 3125, time.Hour, minBatch - 1, 2 * minBatch},
		{"a shard of a million", 31_250, time.Hour, minBatch, 2 * minBatch},
		{"a wave gets no longer step than it needs", 3125, time.Second, minBatch, 3 * minBatch},
	} {
		sizes := batchesOfShard(t, c.accounts, c.expireWithin)
		if mean := c.accounts / len(sizes); mean < c.least || mean > c.most || slices.Max(sizes) > 10*minBatch {
			t.Errorf("%s: the mean batch has %d refreshes, and the largest %d", c.what, mean, slices.Max(sizes))
		}
	}
}

func TestLongerStepsKeepSomeMomentsOfShorterOnes(t *testing.T) {
	for step := RefreshStep; step <= MaxRefreshStep; step *= 2 {
		perQuarter := map[time.Duration]int{}
		for shard := range refreshTurns {
			at := Moments{Shard: shard, Step: step}.Before(t0)
			if shorter := (Moments{Shard: shard, Step: max(step/2, RefreshStep)}).Before(at); !shorter.Equal(at) {
				t.Errorf("shard %d has %v with the step %v, but not with half of it", shard, at, step)
			}
			perQuarter[at.Sub(at.Truncate(step))/(step/4)]++
		}
		for quarter, shards := range perQuarter {
			if shards != refreshTurns/4 {
				t.Errorf("%d shards have their moment in quarter %d of the step %v", shards, quarter, step)
			}
		}
	}
}
