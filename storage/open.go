package storage

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/atomicfs"
)

// formatVersion is the version of the format of this package. A change that older
// versions would misread must raise it.
const formatVersion = 1

// quietVersion is the highest version that this program opens, so the next format gets version 3.
// Old form: releases up to 1.4.0 give it to the store of a quiet cluster, whose format is the same.
const quietVersion = 2

// formatMagic begins the value of the format key.
const formatMagic = "grantd"

// Open opens the store in the directory, creates it if necessary, and locks it until
// Close. Its errors tell the operator what to do. They are ErrInUse, ErrNotWritable,
// ErrForeign, ErrNewerFormat or ErrCorrupt. If only the last synced writes cannot be
// read, the store opens, and [DB.Loss] says so.
func Open(dir string, o Options) (*DB, error) {
	o = o.withDefaults()
	f := failer{logger: o.Logger, fatal: o.Fatal, fs: o.FS, dir: dir, exit: newPendingExit()}
	fsys, watch := o.fileSystem(f)
	db := &DB{fs: fsys, dir: dir, reserve: NewDiskReserve(fsys, dir), watch: watch, failer: f, budget: o.Budget, groups: map[uint16]*Group{}}
	db.latency.onSync = o.OnSync
	db.minBallast = memTables * o.MemTableBytes // Opening may have to flush them all.
	if err := db.open(o); err != nil {
		_ = watch.Close()
		return nil, err
	}
	return db, nil
}

func (db *DB) open(o Options) error {
	if err := db.makeRoom(o); err != nil {
		return notWritable(db.dir, err)
	}
	if err := prepareDir(db.fs, db.dir); err != nil {
		return err
	}
	lock, err := lockDir(db.fs, db.dir)
	if err != nil {
		return err
	}
	db.lock = lock
	if err := db.openLocked(o, lock); err != nil {
		return errors.Join(err, lock.Close())
	}
	return nil
}

func (db *DB) openLocked(o Options, lock *pebble.Lock) error {
	if err := checkPebbleFormat(db.fs, db.dir); err != nil {
		return err
	}
	in, err := inspect(db.fs, db.dir)
	if err != nil {
		return notWritable(db.dir, err)
	}
	if err := db.admit(in); err != nil {
		return err
	}
	marked, err := openWatermark(db, in.marks)
	if err != nil {
		return notWritable(db.dir, err)
	}
	if db.pdb, err = pebble.Open(db.dir, o.pebble(logRecycler{marked, &db.purging}, lock, db)); err != nil {
		return errors.Join(openError(db.fs, db.dir, err), marked.Close())
	}
	db.marks, db.notes = marked, newJournal(db)
	if err = checkFormat(db.pdb, db.fs, db.dir); err == nil {
		err = errors.Join(removeLeftovers(db.fs, db.importDir()), db.readLoss())
	}
	if err != nil {
		return errors.Join(err, db.pdb.Close(), marked.Close())
	}
	return nil
}

// prepareDir creates the directory and checks that it is writable, so that the error
// for a read-only one is clear.
func prepareDir(fsys vfs.FS, dir string) error {
	if err := fsys.MkdirAll(dir, 0o700); err != nil {
		return notWritable(dir, err)
	}
	probe := fsys.PathJoin(dir, "write-test")
	file, err := fsys.Create(probe, vfs.WriteCategoryUnspecified)
	if err != nil {
		return notWritable(dir, err)
	}
	if err := errors.Join(file.Close(), fsys.Remove(probe)); err != nil {
		return notWritable(dir, err)
	}
	return nil
}

func notWritable(dir string, err error) error {
	if diskFull(err) {
		return fmt.Errorf("data directory %s: %s: %w", dir, diskFullReason, err)
	}
	return fmt.Errorf("%w: %s: %w; give the user that runs grantd write access to it, or choose another directory", ErrNotWritable, dir, err)
}

// lockDir locks the directory. If the lock file cannot be opened, access rights are
// missing. If it can be opened but not locked, another process has it.
func lockDir(fsys vfs.FS, dir string) (*pebble.Lock, error) {
	lock, err := pebble.LockDirectory(dir, fsys)
	if err == nil {
		return lock, nil
	}
	if pathErr := (*fs.PathError)(nil); errors.As(err, &pathErr) {
		return nil, notWritable(dir, err)
	}
	return nil, fmt.Errorf("%w: %s is open in another process (%w); stop that one, or choose another directory", ErrInUse, dir, err)
}

// openError returns the error for a store that Pebble cannot open or read.
func openError(fsys vfs.FS, dir string, err error) error {
	if diskFull(err) || errors.Is(err, fs.ErrPermission) {
		return notWritable(dir, err)
	}
	return damageError(fsys, dir, damageOf(fsys, err))
}

// damageOf describes an error of Pebble in one line.
func damageOf(fsys vfs.FS, err error) Damage {
	if info := pebble.ExtractDataCorruptionInfo(err); info != nil {
		return corruptFile(fsys, *info)
	}
	if errors.Is(err, pebble.ErrDBNotPristine) { // Pebble takes a store without this marker for a new one
		return Damage{"marker.format-version.*", isMissing}
	}
	why, _, _ := strings.Cut(err.Error(), "\n")
	return Damage{"a file", fmt.Sprintf("cannot be read (%s)", why)}
}

// corruptFile describes a file that Pebble could not read. Its details include a stack trace.
func corruptFile(fsys vfs.FS, info pebble.DataCorruptionInfo) Damage {
	if errors.Is(info.Details, fs.ErrNotExist) {
		return Damage{fsys.PathBase(info.Path), isMissing}
	}
	return Damage{fsys.PathBase(info.Path), isDamaged}
}

// checkPebbleFormat refuses a store in a Pebble format that is newer than this program.
// Pebble would report it as damaged.
func checkPebbleFormat(fsys vfs.FS, dir string) error {
	marker, err := atomicfs.ReadMarker(fsys, dir, "format-version")
	if err != nil {
		return openError(fsys, dir, err)
	}
	version, err := strconv.ParseUint(marker, 10, 64)
	if err != nil || version <= uint64(pebbleFormat) {
		return nil // new, or Pebble reports the damage
	}
	return fmt.Errorf("%w: %s has files of Pebble format %d, this program knows up to %d; run the newer version of grantd", ErrNewerFormat, dir, version, pebbleFormat)
}

// checkFormat marks a new store with the format version. It refuses stores of other
// programs and of newer versions.
func checkFormat(pdb *pebble.DB, fsys vfs.FS, dir string) error {
	key := []byte{tagFormat}
	v, closer, err := pdb.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		empty, err := isEmpty(pdb)
		if err != nil {
			return err
		}
		if !empty {
			return fmt.Errorf("%w: %s holds a Pebble store without grantd's mark; choose another directory", ErrForeign, dir)
		}
		return pdb.Set(key, encodeFormat(formatVersion), pebble.Sync)
	}
	if err != nil {
		return openError(fsys, dir, err)
	}
	version, err := decodeFormat(v)
	if err := errors.Join(err, closer.Close()); err != nil {
		return fmt.Errorf("%w: %s: %w; choose another directory", ErrForeign, dir, err)
	}
	if version > quietVersion {
		return fmt.Errorf("%w: %s has store format %d, this program knows up to %d; run the newer version of grantd", ErrNewerFormat, dir, version, quietVersion)
	}
	return nil
}

func encodeFormat(version uint32) []byte {
	return binary.BigEndian.AppendUint32([]byte(formatMagic), version)
}

func decodeFormat(v []byte) (uint32, error) {
	if len(v) != len(formatMagic)+4 || string(v[:len(formatMagic)]) != formatMagic {
		return 0, fmt.Errorf("format mark %q is not grantd's", v)
	}
	return binary.BigEndian.Uint32(v[len(formatMagic):]), nil
}

func isEmpty(pdb *pebble.DB) (bool, error) {
	it, err := pdb.NewIter(nil)
	if err != nil {
		return false, err
	}
	some := it.First()
	return !some, errors.Join(it.Error(), it.Close())
}
