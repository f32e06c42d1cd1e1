package storage

import (
	"path"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/storage/storagetest"
)

// onLogSync calls fn before each sync of a write-ahead log.
func onLogSync(disk *storagetest.Disk, fn func() error) {
	disk.BeforeWrite(func(w storagetest.Write) error {
		if w.Kind == storagetest.Sync && path.Ext(w.Path) == ".log" {
			return fn()
		}
		return nil
	})
}

func TestDiskLatencyIncludesASyncThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := storagetest.NewDisk()
		var observed atomic.Int64
		db, err := Open("store", Options{FS: disk.FS(), OnSync: func(d time.Duration) { observed.Store(int64(d)) }})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		check := func(when string, want DiskLatency) {
			t.Helper()
			if got := db.DiskLatency(); got != want {
				t.Errorf("%s: %+v, want %+v", when, got, want)
			}
		}
		db.DiskLatency()
		check("idle", DiskLatency{})
		onLogSync(disk, func() error { time.Sleep(3 * time.Second); return nil })
		probed := make(chan error)
		go func() { probed <- db.ProbeDisk() }()
		time.Sleep(2 * time.Second)
		check("during the sync", DiskLatency{Longest: 2 * time.Second, Pending: 2 * time.Second})
		if err := <-probed; err != nil || time.Duration(observed.Load()) != 3*time.Second {
			t.Errorf("%v, after %v", err, time.Duration(observed.Load()))
		}
		check("after it", DiskLatency{Longest: 3 * time.Second, Synced: true})
		check("idle again", DiskLatency{})
		disk.BeforeWrite(nil)
	})
}
