package storage

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// importTableBytes is about how large the tables are that a snapshot is cut into.
const importTableBytes = 32 << 20

// Import replaces the group's state, with its applied index, by a snapshot that Export
// wrote. The change is atomic, and synced when Import returns. If Import fails, for
// example with ErrNoRoom, or the process dies, the old state stays. The caller has to
// empty the log.
func (g *Group) Import(r io.Reader) error {
	im := &importer{group: g, in: newPairReader(r), totals: tally{}}
	if err := im.run(); err != nil {
		return fmt.Errorf("import a snapshot into group %d: %w", g.id, errors.Join(err, im.discard()))
	}
	if err := g.install(im); err != nil {
		return fmt.Errorf("import a snapshot into group %d: %w", g.id, errors.Join(err, im.discard()))
	}
	_ = g.Reindex(nil) // the state is installed; without an index, searches are slower and still right
	return nil
}

// install replaces the state by the tables of a snapshot.
func (g *Group) install(im *importer) error {
	g.index.mu.Lock()
	defer g.index.mu.Unlock()
	if err := g.WriteDeferred(); err != nil {
		return err
	}
	span := pebble.KeyRange{Start: appliedKey(g.id), End: stateEnd(g.id)}
	err := g.records.write(recordWrites{anyAccount: true}, func() error {
		_, err := g.db.pdb.IngestAndExcise(context.Background(), im.paths, nil, nil, span)
		return err
	})
	if err != nil {
		return err
	}
	g.index.invalidate()
	g.applied.Store(&im.applied)
	g.counts.replace(im.totals)
	g.grants.forget()
	return nil
}

// importDir holds the tables of snapshots until they are installed.
func (db *DB) importDir() string { return db.fs.PathJoin(db.dir, "import") }

// removeLeftovers deletes what a crash during an Import left.
func removeLeftovers(fsys vfs.FS, dir string) error {
	if err := fsys.RemoveAll(dir); err != nil {
		return fmt.Errorf("remove leftovers of an interrupted snapshot in %s: %w", dir, err)
	}
	return nil
}

// importer turns a stream into tables that Pebble can ingest.
type importer struct {
	group   *Group
	in      *pairReader
	applied Applied
	totals  tally // the accounts among the keys
	class   class // of the last one

	table      *sstable.Writer
	size       int  // of the present table
	hasRecords bool // the present table is one of accounts, which get tables of their own
	paths      []string
	key        []byte // scratch: the full key
	last       []byte // the key before it, to see that they are in order
}

func (im *importer) run() error {
	if err := im.in.begin(); err != nil {
		return err
	}
	fsys := im.group.db.fs
	if err := fsys.MkdirAll(im.group.db.importDir(), 0o700); err != nil {
		return err
	}
	for {
		key, value, err := im.in.next()
		if err != nil {
			return err
		}
		if key == nil {
			break
		}
		if err := im.add(key, value); err != nil {
			return err
		}
	}
	if len(im.paths) == 0 {
		return fmt.Errorf("%w: it is empty", ErrCorrupt)
	}
	return im.closeTable()
}

func (im *importer) add(key, value []byte) error {
	if err := im.check(key, value); err != nil {
		return err
	}
	if err := im.group.db.reserve.Take(len(im.key) + len(value)); err != nil {
		return err
	}
	if isRecord := len(im.key) > groupKeyLen+1 && isAccount(im.key[groupKeyLen+1:]); isRecord != im.hasRecords {
		if err := im.closeTable(); err != nil {
			return err
		}
		im.hasRecords = isRecord
	}
	if im.table == nil {
		if err := im.openTable(); err != nil {
			return err
		}
	}
	switch {
	case len(im.key) == groupKeyLen+1: // the sender's counts and index are not this node's
		var err error
		if value, err = encodeApplied(im.applied, derived{}); err != nil {
			return err
		}
	case im.hasRecords:
		im.class = classOf(value[revLen:], im.class)
		im.totals.add(im.class, 1)
	}
	if err := im.table.Set(im.key, value); err != nil {
		return err
	}
	if im.size += len(im.key) + len(value); im.size >= importTableBytes {
		return im.closeTable()
	}
	return nil
}

// check accepts only what Export can have written. Other keys could be outside the
// group's span.
func (im *importer) check(key, value []byte) error {
	first := len(im.paths) == 0
	im.key = append(appendGroup(im.key[:0], tagState, im.group.id), key...)
	switch {
	case first && !bytes.Equal(im.key, appliedKey(im.group.id)):
		return fmt.Errorf("%w: it does not begin with the applied index", ErrCorrupt)
	case first:
		a, err := decodeApplied(value)
		if err != nil {
			return err
		}
		im.applied = a
	case key[0] != subState:
		return fmt.Errorf("%w: a key of kind %d", ErrCorrupt, key[0])
	case bytes.Compare(im.key, im.last) <= 0:
		return fmt.Errorf("%w: its keys are out of order", ErrCorrupt)
	case len(value) < revLen:
		return fmt.Errorf("%w: a value without its revision", ErrCorrupt)
	}
	im.last = append(im.last[:0], im.key...)
	return nil
}

func (im *importer) openTable() error {
	db := im.group.db
	path := db.fs.PathJoin(db.importDir(), fmt.Sprintf("group-%d-%d.sst", im.group.id, len(im.paths)))
	file, err := db.fs.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	im.paths = append(im.paths, path)
	file = vfs.NewSyncingFile(file, vfs.SyncingFileOptions{BytesPerSync: BytesPerSync})
	options := db.tableOptions()
	if im.hasRecords {
		options.BlockSize = recordBlockBytes
	}
	im.table, im.size = sstable.NewWriter(objstorageprovider.NewFileWritable(file), options), 0
	return nil
}

// closeTable finishes the present table and syncs it.
func (im *importer) closeTable() error {
	if im.table == nil {
		return nil
	}
	err := im.table.Close()
	im.table = nil
	return err
}

// discard removes the tables of an Import that failed.
func (im *importer) discard() error {
	err := im.closeTable()
	for _, p := range im.paths {
		if e := im.group.db.fs.Remove(p); e != nil && !errors.Is(e, fs.ErrNotExist) {
			err = errors.Join(err, e)
		}
	}
	return err
}
