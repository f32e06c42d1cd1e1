package consensus

import (
	"path"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/storagetest"
)

// crashFS is a disk in memory that takes a picture of itself, as a power cut
// would leave it, right before a given write.
type crashFS struct {
	vfs.FS
	writes  func() int64
	crashed atomic.Bool
	// after cuts the power, unless it is cut already, and returns the disk as the next start finds it.
	after func() *storagetest.Disk
}

// newCrashFS returns a file system on disk that is cut before write number at, from 1.
func newCrashFS(disk *storagetest.Disk, at int64) *crashFS {
	f := &crashFS{FS: disk.FS(), writes: disk.Writes}
	f.after = sync.OnceValue(func() *storagetest.Disk {
		f.crashed.Store(true) // set first: what is acknowledged from now on does not count
		return disk.Crash(0, 1)
	})
	disk.BeforeWrite(func(w storagetest.Write) error {
		if w.N == at {
			f.after()
		}
		return nil
	})
	return f
}

// lyingFS is a disk that acknowledges syncs of the write-ahead log without
// doing them.
type lyingFS struct{ vfs.FS }

func lie(name string, f vfs.File, err error) (vfs.File, error) {
	if err == nil && path.Ext(name) == ".log" {
		f = lyingFile{f}
	}
	return f, err
}

func (l lyingFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := l.FS.Create(name, c)
	return lie(name, f, err)
}

func (l lyingFS) ReuseForWrite(oldName, newName string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := l.FS.ReuseForWrite(oldName, newName, c)
	return lie(newName, f, err)
}

type lyingFile struct{ vfs.File }

func (lyingFile) Sync() error     { return nil }
func (lyingFile) SyncData() error { return nil }
func (lyingFile) SyncTo(int64) (fullSync bool, err error) {
	return false, nil
}
