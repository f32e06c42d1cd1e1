package ageing

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/storage"
	"github.com/grantd/grantd/tests/support/storeddata"
)

var hours = flag.Int("ageing.hours", 8, "how long the node lives in virtual time, at least 8; the numbers of accounts and tenants grow with it, and from 108 on it passes the bounds that are no settings")

// age is the state of a node over a quarter of its life.
type age struct {
	// store has the highest amount of each kind, because records that are removed together rise and fall.
	store census
	// heap and goroutines are those of the hour with the least.
	heap       map[string]int
	goroutines int
}

// TestStoreAndHeapLevelOff warms a node up for half of its life, in which each bound is passed twice. Then it
// compares the third quarter with the fourth. What is never removed would grow by a third.
func TestStoreAndHeapLevelOff(t *testing.T) {
	nodetest.Long(t)
	defer func(rate int) { runtime.MemProfileRate = rate }(runtime.MemProfileRate)
	runtime.MemProfileRate = profileRate
	synctest.Test(t, func(t *testing.T) {
		quarter := *hours / 4
		in := startInstallation(t, time.Duration(2*quarter)*time.Hour)
		if in.hasDays {
			in.floodOutboxes()
		}
		for hour := range 2 * quarter {
			in.live(hour)
		}
		for i := range in.residents {
			if a, err := in.Stored("n1", nodetest.Ref(i)); err != nil || a.HistoryNext < 2*storage.HistoryLines {
				t.Fatalf("account %d has had only %d lines of history in the warm-up: %v", i, a.HistoryNext, err)
			}
		}
		before := in.observe(2*quarter, quarter)
		after := in.observe(3*quarter, quarter)
		compareStores(t, before.store, after.store, in.residents)
		compareHeaps(t, before.heap, after.heap, quarter*in.visitors)
		if after.goroutines > before.goroutines+in.residents { // An account has an actor for a minute after its work.
			t.Errorf("the goroutines have grown from %d to %d", before.goroutines, after.goroutines)
		}
		in.Judge()
	})
}

// observe lets some hours pass, and looks at the node after each.
func (in *installation) observe(first, hours int) age {
	a := age{store: census{}}
	for hour := first; hour < first+hours; hour++ {
		in.live(hour)
		synctest.Wait()
		heap, goroutines := heapOfNode(), runtime.NumGoroutine()
		if hour == first || total(heap) < total(a.heap) {
			a.heap, a.goroutines = heap, goroutines
		}
		for kind, now := range takeCensus(in.Cluster) {
			a.store[kind] = amount{max(a.store[kind].keys, now.keys), max(a.store[kind].bytes, now.bytes)}
		}
	}
	return a
}

func total(heap map[string]int) (bytes int) {
	for _, n := range heap {
		bytes += n
	}
	return bytes
}

const (
	// maxLogEntries is the length at which a single node trims the log of a group.
	maxLogEntries = 320
	// keyUseRecords is the number of records that share the last uses of API keys.
	keyUseRecords = 64
)

func compareStores(t *testing.T, before, after census, accounts int) {
	rows := storeddata.Rows(t)
	for _, kind := range slices.Sorted(maps.Keys(after)) {
		was, is := before[kind], after[kind]
		row, hasRow := rows[kind]
		change := fmt.Sprintf("%-16s %6d -> %6d keys, %8d -> %8d bytes", kind, was.keys, is.keys, was.bytes, is.bytes)
		t.Log(change)
		hasGrown := is.keys > was.keys+was.keys/20+2 || is.bytes > was.bytes+was.bytes/10+2048
		switch kind {
		case "l": // The looks find a log at any point between two trims.
			hasGrown = is.keys > (shards+1)*maxLogEntries
		case "j": // Answers are deleted with the next one, so those of refreshes that came together are left.
			hasGrown = is.keys > accounts
		case "key-use/": // A record drops its deleted keys when it is written next, so each has about one.
			hasGrown = is.keys > keyUseRecords || is.bytes > keyUseRecords*100
		case "e": // Only a long run fills the outboxes. Each has one key for its bounds.
			hasGrown = is.keys > (shards+1)*(storage.OutboxEvents+1)
		}
		switch {
		case !hasRow:
			t.Errorf("the store has %q, which is missing in docs/%s", kind, storeddata.Page)
		case hasGrown && !row.Stays:
			t.Errorf("%s have not levelled off: %s", row.Name, change)
		}
	}
}

const (
	// heapNoise allows for the sampling of the heap, and for buffers.
	heapNoise = 128 << 10
	// bytesOfDeletion allows for the id of a deleted tenant in the registry's cache, whose map grows by doubling.
	bytesOfDeletion = 200
)

func compareHeaps(t *testing.T, before, after map[string]int, deletedTenants int) {
	functions := slices.SortedFunc(maps.Keys(after), func(a, b string) int { return cmp.Compare(after[b]-before[b], after[a]-before[a]) })
	var change strings.Builder
	fmt.Fprintf(&change, "%d -> %d bytes, while %d tenants came and went; these functions have added most:", total(before), total(after), deletedTenants)
	for _, function := range functions[:15] {
		fmt.Fprintf(&change, "\n%8d -> %8d %s", before[function], after[function], function)
	}
	if total(after) > total(before)+heapNoise+deletedTenants*bytesOfDeletion {
		t.Errorf("the heap has not levelled off: %s", &change)
	} else {
		t.Logf("heap: %s", &change)
	}
}
