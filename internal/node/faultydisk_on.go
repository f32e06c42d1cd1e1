//go:build failpoints

package node

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// faultyDisk returns the disk with syncs that can fail. A file "disk" in the folder that
// GRANTD_TEST_CONTROL names controls them: with "fail" they return an error, with "hang" they
// wait until the file says something else, and with "slow" each takes two seconds. With "full", syncs work, and nearly no space is free. faultyDisk returns nil if
// there is no such folder.
func faultyDisk() vfs.FS {
	folder := os.Getenv("GRANTD_TEST_CONTROL")
	if folder == "" {
		return nil
	}
	file := filepath.Join(folder, "disk")
	f := &faultyFS{inject: syncFault(file), told: file}
	f.FS = errorfs.Wrap(vfs.Default, f.inject)
	return f
}

// syncFault is called before every operation.
func syncFault(file string) errorfs.Injector {
	return errorfs.InjectorFunc(func(op errorfs.Op) error {
		switch op.Kind {
		case errorfs.OpFileSync, errorfs.OpFileSyncData, errorfs.OpFileSyncTo:
		default:
			return nil
		}
		told, err := os.ReadFile(file)
		for string(told) == "hang" {
			time.Sleep(50 * time.Millisecond)
			told, err = os.ReadFile(file)
		}
		switch {
		case err != nil, string(told) == full:
			return nil
		case string(told) == "slow":
			time.Sleep(2 * time.Second)
			return nil
		}
		return errors.Join(errSyncFault, syscall.EIO)
	})
}

var errSyncFault = errors.New("a sync that a test lets fail")

// faultyFS closes a gap in errorfs, which does not see a recycled log file.
type faultyFS struct {
	*errorfs.FS
	inject errorfs.Injector
	told   string // the file that controls it
}

const full = "full"

// GetDiskUsage implements vfs.FS.
func (f *faultyFS) GetDiskUsage(path string) (vfs.DiskUsage, error) {
	usage, err := f.FS.GetDiskUsage(path)
	if told, _ := os.ReadFile(f.told); string(told) == full {
		usage.AvailBytes = 100 << 20
	}
	return usage, err
}

// ReuseForWrite implements vfs.FS.
func (f *faultyFS) ReuseForWrite(oldName, newName string, c vfs.DiskWriteCategory) (vfs.File, error) {
	file, err := vfs.Default.ReuseForWrite(oldName, newName, c)
	if err != nil {
		return nil, err
	}
	return errorfs.WrapFile(file, f.inject), nil
}
