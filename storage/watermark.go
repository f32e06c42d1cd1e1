package storage

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/pebblefile"
)

// The watermark file says how far the newest write-ahead logs and manifests were synced. Without it,
// a log whose end is damaged or cut off looks like one whose last write was interrupted.
//
// It is written after each sync and before that is acknowledged, but it is not synced itself. So it is
// exact after the process was killed. After a power loss it can be old or unreadable, but it never
// says too much. The file is a list of marks and their CRC-32C, and fits into one sector.
const (
	watermarkName = "SYNCED"
	maxMarks      = 24 // several times the number of files that are in use
	markLen       = 1 + 8 + 8
	watermarkLen  = maxMarks*markLen + crc32.Size
)

// mark says that a file was synced up to a length.
type mark struct {
	kind   pebblefile.Kind
	num    uint64
	length int64
}

// marks are ordered by the time of their sync, the newest first.
type marks []mark

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// readMarks returns no marks if the file is missing or cannot be read.
func readMarks(d *pebblefile.Dir) (all marks) {
	b, _ := d.ReadFile(watermarkName)
	const sum = watermarkLen - crc32.Size
	if len(b) != watermarkLen || binary.BigEndian.Uint32(b[sum:]) != crc32.Checksum(b[:sum], castagnoli) {
		return nil
	}
	for m := range slices.Chunk(b[:sum], markLen) {
		if m[0] != 0 {
			all = append(all, mark{pebblefile.Kind(m[0]), binary.BigEndian.Uint64(m[1:]), int64(binary.BigEndian.Uint64(m[9:]))})
		}
	}
	return all
}

// of returns how far a file is known to have been synced.
func (all marks) of(kind pebblefile.Kind, num uint64) int64 {
	for _, m := range all {
		if m.kind == kind && m.num == num {
			return m.length
		}
	}
	return 0
}

// watermark is a file system that keeps the watermark file up to date. It also shows the store how the writes
// of its logs and manifests go.
type watermark struct {
	vfs.FS
	db *DB

	mu    sync.Mutex
	file  vfs.File
	marks marks
	buf   [watermarkLen]byte
}

// openWatermark replaces the marks of a directory, and syncs them.
func openWatermark(db *DB, all marks) (*watermark, error) {
	file, err := db.fs.OpenReadWrite(db.fs.PathJoin(db.dir, watermarkName), vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, err
	}
	w := &watermark{FS: db.fs, db: db, file: file, marks: all}
	if err = w.write(); err == nil {
		err = file.Sync()
	}
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return w, nil
}

func (w *watermark) write() error {
	clear(w.buf[:])
	b := w.buf[:0]
	for _, m := range w.marks {
		b = binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(append(b, byte(m.kind)), m.num), uint64(m.length))
	}
	const sum = watermarkLen - crc32.Size
	binary.BigEndian.PutUint32(w.buf[sum:], crc32.Checksum(w.buf[:sum], castagnoli))
	_, err := w.file.WriteAt(w.buf[:], 0)
	return err
}

// raise records a sync.
func (w *watermark) raise(m mark) {
	w.db.synced.Add(1)
	w.mu.Lock()
	defer w.mu.Unlock()
	others := slices.DeleteFunc(w.marks, func(o mark) bool { return o.num == m.num })
	w.marks = slices.Insert(others[:min(len(others), maxMarks-1)], 0, m)
	_ = w.write() // the data is safe, and an old mark is still true
}

// Close closes the watermark file.
func (w *watermark) Close() error { return w.file.Close() }

// Create implements vfs.FS.
func (w *watermark) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := w.FS.Create(name, c)
	return w.follow(name, f), err
}

// ReuseForWrite implements vfs.FS.
func (w *watermark) ReuseForWrite(oldName, newName string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := w.FS.ReuseForWrite(oldName, newName, c)
	return w.follow(newName, f), err
}

// Unwrap implements vfs.FS.
func (w *watermark) Unwrap() vfs.FS { return w.FS }

func (w *watermark) follow(name string, f vfs.File) vfs.File {
	kind, num := pebblefile.ParseName(w.PathBase(name))
	if f == nil || kind != pebblefile.KindLog && kind != pebblefile.KindManifest {
		return f
	}
	return &markedFile{File: f, watermark: w, kind: kind, num: num}
}

// markedFile is a log or a manifest. Pebble writes both from the beginning, in order.
type markedFile struct {
	vfs.File
	watermark *watermark
	kind      pebblefile.Kind
	num       uint64
	written   atomic.Int64
}

func (f *markedFile) Write(p []byte) (int, error) {
	f.begin()
	n, err := f.File.Write(p)
	f.end(false, err)
	f.written.Add(int64(n))
	return n, err
}

// Preallocate does nothing while space is short, because a few empty logs would take all of it.
func (f *markedFile) Preallocate(offset, length int64) error {
	if f.watermark.db.isShort.Load() {
		return nil
	}
	return f.File.Preallocate(offset, length)
}

func (f *markedFile) Sync() error { return f.marked(f.File.Sync) }

func (f *markedFile) SyncData() error { return f.marked(f.File.SyncData) }

func (f *markedFile) marked(sync func() error) error {
	length := f.written.Load()
	f.begin()
	err := sync()
	f.end(true, err)
	if err != nil {
		return err
	}
	f.watermark.raise(mark{f.kind, f.num, length})
	return nil
}

// begin and end surround each write and sync.
func (f *markedFile) begin() {
	if f.kind == pebblefile.KindLog {
		f.watermark.db.latency.begin()
	}
}

func (f *markedFile) end(isSync bool, err error) {
	db := f.watermark.db
	db.failer.checkWrite(err)
	if f.kind == pebblefile.KindLog {
		db.latency.end(isSync)
	}
}
