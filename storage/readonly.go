package storage

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// OpenReadOnly opens a store that no process uses, and reads all of it. It changes nothing in the
// directory, which can be on a read-only file system. If anything cannot be read, the error is
// ErrCorrupt, and [Salvage] reads the rest.
func OpenReadOnly(ctx context.Context, dir string, o Options) (*DB, error) {
	o = o.withDefaults()
	db := newReadOnly(dir, o)
	var err error
	if db.lock, err = lockToRead(o.FS, dir); err != nil {
		return nil, err
	}
	if err := db.openReadOnly(o); err != nil {
		return nil, errors.Join(err, db.lock.Close())
	}
	db.notes = newJournal(db)
	if err = readAll(ctx, db.pdb); err != nil && ctx.Err() == nil {
		err = openError(db.fs, dir, err)
	}
	if err == nil {
		err = checkFormat(db.pdb, db.fs, dir)
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

func newReadOnly(dir string, o Options) *DB {
	f := failer{logger: o.Logger, fatal: o.Fatal, fs: o.FS, dir: dir, readOnly: true}
	return &DB{fs: o.FS, dir: dir, watch: nopCloser{}, marks: nopCloser{}, failer: f, budget: o.Budget, groups: map[uint16]*Group{}}
}

func (db *DB) openReadOnly(o Options) error {
	if err := checkPebbleFormat(db.fs, db.dir); err != nil {
		return err
	}
	in, err := inspect(db.fs, db.dir)
	if err != nil {
		return err
	}
	for _, num := range unsettledLogs(in.dir) {
		in.found(db.fs.PathBase(db.keptLog(unsettledPrefix, num)), isDamaged)
	}
	if len(in.damage) > 0 {
		return damageError(db.fs, db.dir, in.damage...)
	}
	p := o.pebble(unlocked{db.fs}, nil, db)
	p.ReadOnly = true
	if db.pdb, err = pebble.Open(db.dir, p); err != nil {
		return openError(db.fs, db.dir, err)
	}
	return nil
}

// lockToRead locks a directory if its lock file can be opened. Otherwise this process cannot find out
// whether a node uses it, and does not create the file.
func lockToRead(fsys vfs.FS, dir string) (io.Closer, error) {
	if _, err := fsys.Stat(fsys.PathJoin(dir, "LOCK")); errors.Is(err, fs.ErrNotExist) {
		return nopCloser{}, nil
	}
	lock, err := lockDir(fsys, dir)
	switch {
	case errors.Is(err, ErrInUse):
		return nil, fmt.Errorf("%w: %s is open in another process; stop that one first", ErrInUse, dir)
	case err != nil:
		return nopCloser{}, nil // a read-only file system
	}
	return lock, nil
}

// unlocked is a file system on which Pebble takes no lock.
type unlocked struct{ vfs.FS }

// Lock implements vfs.FS.
func (unlocked) Lock(string) (io.Closer, error) { return nopCloser{}, nil }

// readAll reads all keys and values, which verifies their checksums.
func readAll(ctx context.Context, pdb *pebble.DB) error {
	it, err := pdb.NewIter(nil)
	if err != nil {
		return err
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		if _, err = it.ValueAndErr(); err == nil {
			err = ctx.Err()
		}
	}
	return errors.Join(err, it.Close())
}
