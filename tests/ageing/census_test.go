package ageing

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"runtime"
	"strings"

	"github.com/cockroachdb/pebble/v2"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// amount is how much of one kind of record a store has. Deleted records do not count.
type amount struct{ keys, bytes int }

// census has the amounts by the names of the manual's table.
type census map[string]amount

// takeCensus reads a copy of the node's disk with Pebble alone, so it also sees keys that no code of grantd would read.
func takeCensus(c *nodetest.Cluster) census {
	db, err := pebble.Open("store", &pebble.Options{FS: c.CopyDisk("n1").FS(), ReadOnly: true, Logger: quietLogger{pebble.DefaultLogger}})
	c.Must(err)
	it, err := db.NewIter(nil)
	c.Must(err)
	all := census{}
	for it.First(); it.Valid(); it.Next() {
		kind, value := kindOf(it.Key()), it.LazyValue()
		all[kind] = amount{all[kind].keys + 1, all[kind].bytes + len(it.Key()) + value.Len()}
	}
	c.Must(errors.Join(it.Close(), db.Close()))
	return all
}

type quietLogger struct{ pebble.Logger }

func (quietLogger) Infof(string, ...any) {}

// kindOf names a key of the store; see storage/keys.go.
func kindOf(key []byte) string {
	const stateBegins = 4
	switch {
	case key[0] == 'n':
		return string(key[1:])
	case key[0] != 'd' || len(key) == stateBegins:
		return string(key[:1])
	}
	name := key[stateBegins:]
	isText := binary.BigEndian.Uint16(key[1:]) == consensus.MetaGroup && len(name) > 1 && name[1] >= ' ' && name[1] <= '~'
	if !isText && string(name) != "purge" {
		return string(name[:1])
	}
	if slash := bytes.IndexByte(name, '/'); slash >= 0 {
		name = name[:slash+1]
	}
	return string(name)
}

// profileRate is the mean number of allocated bytes between two samples of the heap.
const profileRate = 2048

// heapOfNode returns the live bytes of the heap by the function that has allocated them. runtime.MemProfileRate must
// not have changed since those allocations.
func heapOfNode() map[string]int {
	for range 3 { // Pools are emptied by the second collection, and the profile lags by one.
		runtime.GC()
	}
	n, _ := runtime.MemProfile(nil, false)
	records := make([]runtime.MemProfileRecord, 2*n)
	n, _ = runtime.MemProfile(records, false)
	heap := map[string]int{}
	for _, r := range records[:n] {
		if function := allocator(r.Stack()); function != "" {
			size := float64(r.InUseBytes()) / float64(r.InUseObjects())
			heap[function] += int(float64(r.InUseBytes()) / -math.Expm1(-size/float64(runtime.MemProfileRate)))
		}
	}
	return heap
}

// notCounted are the packages whose memory says nothing about leaks of a node.
var notCounted = []string{
	"tests/", "bench/", "internal/node/nodetest", // the test and its provider
	"storage/storagetest", "github.com/cockroachdb/pebble", // the simulated disk, and caches of fixed sizes
	"github.com/orcaman/concurrent-map",         // the fixed table of actors, whose parts are allocated at their first use
	"runtime.(*timers)", "runtime.acquireSudog", // room for timers and waiting goroutines, which the runtime reuses
	// The codecs describe each type once, whenever they first meet it.
	"google.golang.org/protobuf/internal/impl.(*MessageInfo).initOnce", "encoding/json.typeEncoder", "encoding/json.cachedTypeFields",
}

// allocator returns the innermost function of grantd on a stack, or else the outermost one. It returns "" for
// [notCounted].
func allocator(stack []uintptr) string {
	const module = "github.com/grantd/grantd/"
	for frames := runtime.CallersFrames(stack); ; {
		frame, more := frames.Next()
		name, isOurs := strings.CutPrefix(frame.Function, module)
		for _, other := range notCounted {
			if strings.HasPrefix(name, other) {
				return ""
			}
		}
		if isOurs || !more {
			return name
		}
	}
}
