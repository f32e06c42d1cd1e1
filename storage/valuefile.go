package storage

import (
	"bufio"
	"errors"
	"io/fs"
	"strings"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/pebblefile"
)

// valueFiles terminates the process if a file of separated values cannot be written. Pebble
// 2.1 does not report this to BackgroundError: it closes the file twice after a failed
// write or sync, and panics with a nil pointer. Pebble compares file systems, so a
// pointer is used.
type valueFiles struct {
	vfs.FS
	fail func(error) // does not return
	// damaged is called for a file that cannot be opened. It returns only if the store is read-only.
	damaged func(Damage)
}

// Open implements vfs.FS. It checks the footer of a file of values: Pebble 2.1 panics if
// such a file is missing or its footer is damaged.
func (v *valueFiles) Open(name string, opts ...vfs.OpenOption) (vfs.File, error) {
	f, err := v.FS.Open(name, opts...)
	if !strings.HasSuffix(name, ".blob") || err != nil && !errors.Is(err, fs.ErrNotExist) {
		return f, err
	}
	found := Damage{v.PathBase(name), isMissing}
	if err == nil {
		if err = pebblefile.CheckBlobFooter(f); err == nil {
			return f, nil
		}
		_ = f.Close()
		if !pebble.IsCorruptionError(err) {
			return nil, err
		}
		found.What = isDamaged
	}
	v.damaged(found)
	return nil, errors.New(found.String())
}

// Create implements vfs.FS.
func (v *valueFiles) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := v.FS.Create(name, c)
	if err != nil || !strings.HasSuffix(name, ".blob") {
		return f, err
	}
	return &valueFile{File: f, buffer: bufio.NewWriterSize(f, valueBufferBytes), fail: v.fail}, nil
}

// GetDiskUsage implements vfs.FS. Pebble reports a failure as a background error, but
// goes on with the value it had: nothing was written. A full disk fails the next write.
func (v *valueFiles) GetDiskUsage(path string) (vfs.DiskUsage, error) {
	usage, err := v.FS.GetDiskUsage(path)
	if err != nil {
		return vfs.DiskUsage{}, vfs.ErrUnsupported
	}
	return usage, nil
}

// Unwrap implements vfs.FS.
func (v *valueFiles) Unwrap() vfs.FS { return v.FS }

// valueBufferBytes saves a system call for each block of [recordBlockBytes].
const valueBufferBytes = 64 << 10

// valueFile is written by one goroutine. It reports its first error when the flush or
// compaction closes it.
type valueFile struct {
	vfs.File
	buffer *bufio.Writer
	fail   func(error)
	failed error // the first one
}

func (f *valueFile) note(err error) error {
	if f.failed == nil {
		f.failed = err
	}
	return err
}

func (f *valueFile) Write(p []byte) (int, error) {
	n, err := f.buffer.Write(p)
	return n, f.note(err)
}

func (f *valueFile) Sync() error { return f.note(errors.Join(f.buffer.Flush(), f.File.Sync())) }

func (f *valueFile) SyncData() error { return f.note(errors.Join(f.buffer.Flush(), f.File.SyncData())) }

func (f *valueFile) SyncTo(length int64) (fullSync bool, err error) {
	if err := f.buffer.Flush(); err != nil {
		return false, f.note(err)
	}
	fullSync, err = f.File.SyncTo(length)
	return fullSync, f.note(err)
}

func (f *valueFile) Close() error {
	err := f.note(errors.Join(f.buffer.Flush(), f.File.Close()))
	if f.failed != nil {
		f.fail(f.failed)
	}
	return err
}
