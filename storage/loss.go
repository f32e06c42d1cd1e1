package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/pebblefile"
)

// maxLostTail is how far from its end the newest log can be damaged for the store to open. Pebble
// drops all that follows the damage, and only some of it can be applied again. With more, the operator
// decides between a salvage, a backup and other nodes.
const maxLostTail = 64 << 10

// A log with a damaged end is kept under a name with one of these prefixes and its number: the first
// until [DB.SettleLoss], and then the second.
const (
	unsettledPrefix = "unsettled-log-"
	settledPrefix   = "damaged-log-"
)

// Loss says that the store lacks writes that were synced, and so may have been acknowledged. The store
// has all raft entries and states up to some moment. Of later writes, it has the notes of the journal
// and the local records that could be read.
type Loss struct {
	// Entries are the later raft entries that could be read, by group and in order. Some can be missing
	// between them. They are not in the logs.
	Entries map[uint16][]Entry

	logs []uint64
}

// Loss returns the loss that Open has found, now or at an earlier start, or nil if there is none. No
// raft group may run until the caller has dealt with it, and has called [DB.SettleLoss].
func (db *DB) Loss() *Loss { return db.loss }

// SettleLoss syncs all writes, and then records that the loss was dealt with.
func (db *DB) SettleLoss() error {
	if err := errors.Join(db.writeDeferred(), db.pdb.LogData(nil, pebble.Sync)); err != nil {
		return err
	}
	for _, num := range db.loss.logs {
		if err := db.fs.Rename(db.keptLog(unsettledPrefix, num), db.keptLog(settledPrefix, num)); err != nil {
			return err
		}
	}
	db.loss = nil
	return syncDir(db.fs, db.dir)
}

// DamagedLogs returns the paths of the logs that were kept after a loss, until an operator deletes them.
func (db *DB) DamagedLogs() (paths []string) {
	names, _ := db.fs.List(db.dir) // the node exits by itself if its disk cannot be read
	slices.Sort(names)
	for _, name := range names {
		if strings.HasPrefix(name, settledPrefix) {
			paths = append(paths, db.fs.PathJoin(db.dir, name))
		}
	}
	return paths
}

func (db *DB) keptLog(prefix string, num uint64) string {
	return db.fs.PathJoin(db.dir, fmt.Sprintf("%s%06d", prefix, num))
}

// admit decides whether a store may be opened, and prepares it for Pebble.
func (db *DB) admit(in *inspection) error {
	t := in.tail
	switch {
	case t != nil && t.synced && t.size <= maxLostTail && len(in.damage) == 1:
		db.failer.logger.Error("acknowledged writes were discarded: the end of the write-ahead log is damaged or cut off, which a crash does not explain. Check the disk",
			"file", db.fs.PathJoin(db.dir, pebblefile.KindLog.Name(t.num)), "offset", t.from, "bytes", t.size, "kept_as", db.keptLog(settledPrefix, t.num))
		return db.cutLog(in.dir, t)
	case len(in.damage) > 0:
		return damageError(db.fs, db.dir, in.damage...)
	case t != nil:
		db.failer.logger.Info("the last writes before the stop are incomplete and were discarded; nothing shows that they were acknowledged", "bytes", t.size)
	}
	return nil
}

// cutLog keeps a copy of a log, and then cuts off its tail. It can be repeated after a crash.
func (db *DB) cutLog(d *pebblefile.Dir, t *tail) error {
	name := pebblefile.KindLog.Name(t.num)
	data, err := d.ReadFile(name)
	kept := db.keptLog(unsettledPrefix, t.num)
	if _, missing := db.fs.Stat(kept); err == nil && missing != nil {
		err = db.replaceFile(kept, data)
	}
	if err == nil {
		err = db.replaceFile(db.fs.PathJoin(db.dir, name), data[:t.from])
	}
	if err != nil {
		return notWritable(db.dir, err)
	}
	return nil
}

// replaceFile writes a file atomically.
func (db *DB) replaceFile(path string, data []byte) error {
	temporary := db.fs.PathJoin(db.dir, "incomplete")
	f, err := db.fs.Create(temporary, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	_, err = f.Write(bytes.Clone(data)) // a vfs.File may change what it is given
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := db.fs.Rename(temporary, path); err != nil {
		return err
	}
	return syncDir(db.fs, db.dir)
}

func syncDir(fsys vfs.FS, path string) error {
	dir, err := fsys.OpenDir(path)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// unsettledLogs returns the numbers of the kept logs whose loss was not dealt with.
func unsettledLogs(d *pebblefile.Dir) (logs []uint64) {
	for _, name := range d.Names {
		digits, ok := strings.CutPrefix(name, unsettledPrefix)
		if num, err := strconv.ParseUint(digits, 10, 64); ok && err == nil {
			logs = append(logs, num)
		}
	}
	return logs
}

// readLoss reads what follows the damage in the logs that were cut.
func (db *DB) readLoss() error {
	d, err := pebblefile.List(db.fs, db.dir)
	if err != nil {
		return err
	}
	loss := &Loss{Entries: map[uint16][]Entry{}, logs: unsettledLogs(d)}
	for _, num := range loss.logs {
		data, err := d.ReadFile(db.fs.PathBase(db.keptLog(unsettledPrefix, num)))
		if err != nil {
			return err
		}
		for _, record := range pebblefile.ReadLog(data, num).After {
			if err := pebblefile.EachWrite(record, func(w pebblefile.Write) error { return db.rescue(loss, w) }); err != nil {
				return err
			}
		}
		db.loss = loss
	}
	return nil
}

// rescue keeps a write that came after the damage, if it does not depend on those that are lost.
func (db *DB) rescue(loss *Loss, w pebblefile.Write) error {
	if w.Op != pebblefile.Set {
		return nil
	}
	switch w.Key[0] {
	case tagJournal, tagLocal:
		return db.pdb.Set(w.Key, w.Value, pebble.NoSync)
	case tagLog:
		e, err := decodeEntry(w.Value)
		e.Index = binary.BigEndian.Uint64(w.Key[groupKeyLen:])
		group := binary.BigEndian.Uint16(w.Key[1:])
		loss.Entries[group] = append(loss.Entries[group], e)
		return err
	}
	return nil
}
