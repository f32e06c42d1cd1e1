package cache

import (
	"context"
	"math"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"github.com/grantd/grantd/internal/util/time/retry"
)

const (
	// DefaultBytes is the budget of a process without a memory limit.
	DefaultBytes = 128 << 20
	// minBytes is left to the caches however short memory is.
	minBytes = 16 << 20
	// maxLivePercent is how much of the memory limit may survive a garbage collection before the caches shrink. The
	// runtime and gaps in the heap take about 14 more, and the rest is room for garbage. At 80, a node whose accounts
	// do not fit spends half of its time collecting.
	maxLivePercent = 66
	// BallastBytes is the size of [Budget.ballast].
	BallastBytes = 96 << 20
	// checkEvery is how often the budget looks for a new garbage collection.
	checkEvery = 200 * time.Millisecond
)

// memoryLimit returns the limit of the Go runtime, which comes from GOMEMLIMIT or from the cgroup.
func memoryLimit() (bytes int64, isSet bool) {
	bytes = debug.SetMemoryLimit(-1)
	return bytes, bytes != math.MaxInt64
}

// ProcessBudget returns a budget of half of the memory limit, or of up to [DefaultBytes] if there is no limit.
func ProcessBudget() *Budget {
	b := NewBudget(processBytes())
	b.ballast = make([]byte, BallastBytes)
	return b
}

func processBytes() int64 {
	if limit, isSet := memoryLimit(); isSet {
		return max(limit/2, minBytes)
	}
	machine, err := memlimit.FromSystem()
	if err != nil {
		return DefaultBytes
	}
	return withoutLimit(int64(machine))
}

// withoutLimit returns the budget on a machine with some memory, of which other programs may need most.
func withoutLimit(machineBytes int64) int64 { return min(max(machineBytes/16, minBytes), DefaultBytes) }

// FollowMemoryLimit shrinks the budget while the rest of the process needs the memory, for example for thousands of
// waiting callers, and restores it afterwards. It returns when ctx is cancelled, or at once if there is no memory limit.
func (b *Budget) FollowMemoryLimit(ctx context.Context) {
	limit, isSet := memoryLimit()
	var handled uint64 // the number of the last collection that says nothing new
	for isSet && retry.Sleep(ctx, checkEvery) {
		use := readMemoryUse()
		if use.collections <= handled {
			continue
		}
		handled = use.collections
		inUse := use.live - int64(len(b.ballast))
		// From half of the limit on, the limit times the collections, and the ballast only takes room.
		dropsBallast := b.ballast != nil && use.live > limit/2
		if dropsBallast {
			b.ballast = nil
		}
		usedBefore := b.Used()
		b.fit(limit, inUse)
		if dropsBallast || b.Limit() < usedBefore { // A collection that is under way counts what was freed as live.
			handled = readMemoryUse().collections + 1
		}
	}
}

// fit gives the caches what the rest of the process leaves. live includes the caches.
func (b *Budget) fit(limit, live int64) {
	others := live - b.Used()
	left := limit/100*maxLivePercent - others
	b.resize(min(max(left, minBytes), b.maxBytes))
}

// memoryUse is the state of the process after its last garbage collection.
type memoryUse struct {
	collections uint64
	live        int64 // bytes of the heap and of the stacks
}

func readMemoryUse() memoryUse {
	samples := []metrics.Sample{
		{Name: "/gc/cycles/total:gc-cycles"},
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/stacks:bytes"},
	}
	metrics.Read(samples)
	return memoryUse{collections: samples[0].Value.Uint64(), live: int64(samples[1].Value.Uint64() + samples[2].Value.Uint64())}
}
