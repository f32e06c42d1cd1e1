package storagetest

import (
	"io"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// memory is Pebble's crashable file system, made safe for a crash at any moment.
//
// In Pebble 2.1, Link, ReuseForWrite and Lock take a read lock twice. They deadlock with a
// CrashClone that asks for the write lock in between, so memory keeps them apart.
type memory struct {
	*vfs.MemFS
	mu sync.Mutex
}

func (m *memory) crashClone(cfg vfs.CrashCloneCfg) *memory {
	m.mu.Lock()
	defer m.mu.Unlock()
	return &memory{MemFS: m.CrashClone(cfg)}
}

// Link implements vfs.FS.
func (m *memory) Link(oldName, newName string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.MemFS.Link(oldName, newName)
}

// ReuseForWrite implements vfs.FS.
func (m *memory) ReuseForWrite(oldName, newName string, c vfs.DiskWriteCategory) (vfs.File, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.MemFS.ReuseForWrite(oldName, newName, c)
}

// Lock implements vfs.FS.
func (m *memory) Lock(name string) (io.Closer, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.MemFS.Lock(name)
}

// Unwrap implements vfs.FS.
func (m *memory) Unwrap() vfs.FS { return m.MemFS }
