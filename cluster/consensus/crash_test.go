package consensus

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/storagetest"
)

// crashConfig truncates its log often, so that cuts fall into that, too.
func crashConfig() Config {
	cfg := config("n1", 1)
	cfg.Timing = Timing{TrimInterval: 100 * time.Millisecond, TrailingTime: 1, TrailingLogs: 5}
	return cfg
}

// acknowledged is the newest value of each key of each group whose proposer
// got an answer.
type acknowledged map[uint16]map[string]string

// check starts a node from what a disk holds after a cut and returns what is
// wrong with it.
func (acked acknowledged) check(t *testing.T, left *storagetest.Disk) error {
	n := startNode(t, left.FS(), crashConfig())
	defer n.stop()
	n.lead()
	var errs []error
	for id, keys := range acked {
		for key, want := range keys {
			// A later value, which was under way at the cut, is right, too.
			if got := read(n.host.Group(id), key); got < want || got[0] == '<' {
				errs = append(errs, fmt.Errorf("group %d: %s was acknowledged as %.4s, now it is %.4s", id, key, want, got))
			}
		}
		// The log must go on, too.
		if _, err := n.host.Group(id).Propose(t.Context(), set(t, "after", "1")); err != nil {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// writeUntilCut writes to two groups from several callers and returns what was
// acknowledged before the cut, which may come before anything was.
func writeUntilCut(t *testing.T, disk *crashFS, fs vfs.FS) acknowledged {
	acked := acknowledged{0: {}, MetaGroup: {}}
	n := startNode(t, fs, crashConfig())
	defer n.stop()
	n.lead()
	var mu sync.Mutex
	var callers sync.WaitGroup
	for id := range acked {
		for c := range 2 {
			callers.Go(func() {
				key := fmt.Sprintf("k%d", c)
				for i := 0; i < 30 && !disk.crashed.Load(); i++ {
					value := fmt.Sprintf("%04d", i) + strings.Repeat("y", 3000)
					if _, err := n.host.Group(id).Propose(t.Context(), set(t, key, value)); err != nil {
						t.Error(err)
					}
					mu.Lock()
					if !disk.crashed.Load() {
						acked[id][key] = value
					}
					mu.Unlock()
					time.Sleep(10 * time.Millisecond)
				}
			})
		}
	}
	callers.Wait()
	return acked
}

// stride is the number of writes from one power cut to the next: 1, unless the tests
// should be short.
func stride() int64 {
	if testing.Short() {
		return 11
	}
	return 1
}

// TestNothingAcknowledgedIsLostAtAnyDiskWrite cuts the power before each write
// that a node makes, from the creation of its store on.
func TestNothingAcknowledgedIsLostAtAnyDiskWrite(t *testing.T) {
	for at := int64(1); ; at += stride() {
		disk := newCrashFS(storagetest.NewDisk(), at)
		synctest.Test(t, func(t *testing.T) {
			acked := writeUntilCut(t, disk, disk)
			if err := acked.check(t, disk.after()); err != nil {
				t.Errorf("power cut before write %d: %v", at, err)
			}
		})
		if disk.writes() < at { // the run ended before the cut
			t.Logf("%d writes", disk.writes())
			return
		}
	}
}

// TestNothingIsLostWhenRecoveryIsCutToo cuts the power a second time, before
// each write that a node makes while it starts again after a cut.
func TestNothingIsLostWhenRecoveryIsCutToo(t *testing.T) {
	for at := int64(1); ; at += stride() {
		var again *crashFS
		synctest.Test(t, func(t *testing.T) {
			disk := newCrashFS(storagetest.NewDisk(), 250)
			acked := writeUntilCut(t, disk, disk)
			again = newCrashFS(disk.after(), at)
			n := startNode(t, again, crashConfig())
			n.lead()
			n.stop()
			if err := acked.check(t, again.after()); err != nil {
				t.Errorf("power cut again before write %d: %v", at, err)
			}
		})
		if again.writes() < at {
			t.Logf("%d writes", again.writes())
			return
		}
	}
}

// TestLossIsSeenWhenTheLogIsNotSynced proves that the tests above can fail.
func TestLossIsSeenWhenTheLogIsNotSynced(t *testing.T) {
	lost := 0
	for at := int64(120); at < 240; at += 20 {
		disk := newCrashFS(storagetest.NewDisk(), at)
		synctest.Test(t, func(t *testing.T) {
			acked := writeUntilCut(t, disk, lyingFS{disk})
			if acked.check(t, disk.after()) != nil {
				lost++
			}
		})
	}
	t.Logf("lost in %d of 6 runs", lost)
	if lost == 0 {
		t.Error("a disk that does not sync lost nothing")
	}
}
