package ageing

import (
	"net/http"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// boundedOtherwise are the functions whose memory outlasts a deletion, but has a bound.
var boundedOtherwise = []string{
	"internal/activity/audit.(*recentReads)", "internal/oauth/scopereview.(*Recorder)", // until the next day
	"internal/operations/monitoring/apioutage.(*Tracker)", // for 90 minutes
	"runtime.", // goroutines, which are reused
	// The entries of the log, until it is trimmed. Each encoder allocates the room, and a message may enlarge it.
	"storage.encode", "storage.Batch.Encode", "storage.(*message)",
}

// TestDeletedTenantsLeaveNoMemory counts every allocation, and so finds leaks that are too small for the samples of
// [TestStoreAndHeapLevelOff], such as one entry in a map for each tenant or its own integration.
func TestDeletedTenantsLeaveNoMemory(t *testing.T) {
	nodetest.Long(t)
	defer func(rate int) { runtime.MemProfileRate = rate }(runtime.MemProfileRate)
	synctest.Test(t, func(t *testing.T) {
		const atOnce, rounds = 6, 3
		in := &installation{Cluster: nodetest.Start(t, nodetest.Options{Alone: true, Shards: 1, Webhooks: nodetest.Serve(http.HandlerFunc(receive))}), hasDays: true}
		in.putIntegration(nodetest.Integration)
		runtime.MemProfileRate = 1
		atStart := heapOfNode()
		var heaps []map[string]int
		for round := range 2 * rounds {
			for i := range atOnce {
				in.welcome(visitor(round, i))
			}
			for i := range atOnce {
				in.ok(in.Admin.DeleteTenant(t.Context(), visitor(round, i)))
			}
			time.Sleep(30 * time.Second)
			if (round+1)%rounds == 0 {
				time.Sleep(2 * time.Minute) // Idle actors stop.
				heaps = append(heaps, heapOfNode())
			}
		}
		if kept := heaps[1]["actors.newAccount"] - atStart["actors.newAccount"]; kept > 0 {
			t.Errorf("stopped actors keep %d bytes, and with them the records of deleted accounts", kept)
		}
		for function, bytes := range heaps[1] {
			isIn := func(prefix string) bool { return strings.HasPrefix(function, prefix) }
			if each := (bytes - heaps[0][function]) / (atOnce * rounds); each > 100 && !slices.ContainsFunc(boundedOtherwise, isIn) {
				t.Errorf("%s keeps %d bytes for each deleted tenant (%d -> %d)", function, each, heaps[0][function], bytes)
			}
		}
	})
}

// The runtime keeps the room that many timers and waiting goroutines have needed. Whichever function waits at the
// busiest moment allocates it, and must not be blamed for a leak.
func TestFunctionsAreBlamedOnlyWhileTheyWait(t *testing.T) {
	defer func(rate int) { runtime.MemProfileRate = rate }(runtime.MemProfileRate)
	synctest.Test(t, func(t *testing.T) {
		const function, sleepers = "internal/util/time/retry.Sleep", 500
		runtime.MemProfileRate = 1
		before := heapOfNode()[function]
		for range sleepers {
			go retry.Sleep(t.Context(), time.Minute)
		}
		synctest.Wait()
		if kept := heapOfNode()[function] - before; kept < 100*sleepers {
			t.Errorf("%d timers count as only %d bytes", sleepers, kept)
		}
		time.Sleep(time.Hour)
		if kept := heapOfNode()[function] - before; kept > 1000 {
			t.Errorf("%d bytes are counted after all timers have fired", kept)
		}
	})
}
