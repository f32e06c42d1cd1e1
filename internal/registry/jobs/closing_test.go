package jobs_test

import (
	"fmt"
	"math"
	"runtime"
	"testing"

	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/stores/storestest"
)

func TestADeletionDoesNotPayForThoseUnderWay(t *testing.T) {
	r, _, _ := storestest.World(t)
	started := 0
	// start returns the fewest bytes that one of the deletions has allocated, because some of them make a map grow.
	start := func(deletions int) uint64 {
		least := uint64(math.MaxUint64)
		for range deletions {
			started++
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			if _, _, err := r.Jobs.StartDeletion(t.Context(), jobs.Job{Tenant: fmt.Sprint("tenant-", started)}, false); err != nil {
				t.Fatal(err)
			}
			runtime.ReadMemStats(&after)
			least = min(least, after.TotalAlloc-before.TotalAlloc)
		}
		return least
	}
	few := start(10)
	start(500)
	if many := start(10); many > 2*few {
		t.Errorf("a deletion allocates %d bytes, and %d beside 500 others", few, many)
	}
}
