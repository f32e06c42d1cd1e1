package storage

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage/pebblefile"
)

// Salvaged says what [Salvage] could not read.
type Salvaged struct {
	Damage []Damage
	// At is the time of the newest raft entry that was read; zero: there was none.
	At time.Time
	// Gone is how many bytes of acknowledged writes are missing at the ends of write-ahead logs.
	// GoneAfter is the time of the last change before them; zero: it is not known.
	Gone      int64
	GoneAfter time.Time
	// Groups has an element for each group that is known to lack something.
	Groups map[uint16]*Shortfall
	// Unnamed is true if changes can be missing that left no trace in what was read.
	Unnamed bool
}

// Shortfall says what a salvaged group is known to lack.
type Shortfall struct {
	// Missing are the accounts without a record. Outdated are those with an older one than they had.
	Missing, Outdated []model.Ref
	// Keys are the keys of the state that are missing or outdated, and are not those of accounts.
	Keys []string
	// Uncounted is how many more accounts the group had, whose names are not known.
	Uncounted int
}

func (s *Salvaged) of(group uint16) *Shortfall {
	if s.Groups[group] == nil {
		s.Groups[group] = &Shortfall{}
	}
	return s.Groups[group]
}

// Salvage copies all that can be read of the store in dir to the new, empty store to. It changes
// nothing in dir, which no process may use. Each key gets the newest value that can be read, so the
// states of the groups need not be those of one moment: they are fit to be restored, and not to be
// run. They include all raft entries, and the logs are empty.
func Salvage(ctx context.Context, dir string, o Options, to *DB) (*Salvaged, error) {
	o = o.withDefaults()
	lock, err := lockToRead(o.FS, dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = lock.Close() }()
	if err := checkPebbleFormat(o.FS, dir); errors.Is(err, ErrNewerFormat) {
		return nil, err
	}
	in, err := inspect(o.FS, dir)
	if err != nil {
		return nil, err
	}
	s := &salvager{in: in, to: to, lost: map[uint16]map[string]uint64{}, done: &Salvaged{Groups: map[uint16]*Shortfall{}, Unnamed: len(in.damage) > 0}}
	if err := s.readFiles(ctx); err != nil {
		return nil, err
	}
	if err := s.resolve(ctx); err != nil {
		return nil, err
	}
	if err := checkFormat(to.pdb, to.fs, dir); err != nil {
		return nil, err
	}
	groups, err := to.Groups()
	if err != nil {
		return nil, err
	}
	for _, id := range groups {
		if err := errors.Join(s.repair(to.Group(id)), ctx.Err()); err != nil {
			return nil, fmt.Errorf("salvage group %d: %w", id, err)
		}
	}
	s.done.Damage, s.done.Gone = in.damage, in.gone
	if in.gone > 0 && !slices.ContainsFunc(in.logs, func(num uint64) bool { return num > in.goneLog }) {
		s.done.GoneAfter = s.done.At
	}
	return s.done, nil
}

// salvager collects the newest write of each key under tagStaged, and then moves the keys that exist
// to their places.
type salvager struct {
	in        *inspection
	to        *DB
	deletions []pebblefile.Write // of ranges
	// lost has, by group, the keys of the state whose newest value cannot be read, with the revision of
	// the value that they have instead, or 0.
	lost map[uint16]map[string]uint64
	done *Salvaged
}

// version is what is known of a key: its newest write that can be read, and the newest one that cannot.
type version struct {
	op             pebblefile.Op // 0: none can be read
	seq, unreadSeq uint64        // the second plus one; 0: all can be read
	value          []byte
}

const versionHeader = 1 + 8 + 8

func (v version) encode() []byte {
	b := append(make([]byte, 0, versionHeader+len(v.value)), byte(v.op))
	return append(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, v.seq), v.unreadSeq), v.value...)
}

func decodeVersion(b []byte) version {
	return version{pebblefile.Op(b[0]), binary.BigEndian.Uint64(b[1:]), binary.BigEndian.Uint64(b[9:]), b[versionHeader:]}
}

func (s *salvager) readFiles(ctx context.Context) error {
	d, m := s.in.dir, s.in.manifest
	tables := maps.Clone(m.Tables)
	read := func(name string, num uint64) error {
		data, _ := d.ReadFile(name) // inspect has reported the error
		r := pebblefile.ReadLog(data, num)
		for _, record := range slices.Concat(r.Before, r.After) {
			err := pebblefile.EachWrite(record, func(w pebblefile.Write) error {
				if w.Op != pebblefile.Ingest {
					return s.stage(w)
				}
				if !m.Named[w.File] {
					tables[w.File] = pebblefile.Table{File: w.File, Seq: w.Seq}
				}
				return nil
			})
			if err := errors.Join(err, ctx.Err()); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		return nil
	}
	for _, num := range s.in.logs {
		if err := read(pebblefile.KindLog.Name(num), num); err != nil {
			return err
		}
	}
	for _, num := range unsettledLogs(d) {
		name := d.FS.PathBase(s.to.keptLog(unsettledPrefix, num))
		s.in.found(name, isDamaged)
		s.done.Unnamed = true
		if err := read(name, num); err != nil {
			return err
		}
	}
	for _, num := range d.Numbers[pebblefile.KindTable] {
		if _, ingested := tables[num]; s.in.partial && !m.Named[num] && !ingested {
			tables[num] = pebblefile.Table{File: num}
		}
	}
	return s.readTables(ctx, tables)
}

func (s *salvager) readTables(ctx context.Context, tables map[uint64]pebblefile.Table) error {
	d := s.in.dir
	values := d.Blobs(s.in.manifest)
	defer values.Close()
	damaged := func(kind pebblefile.Kind, num uint64) {
		if found := (Damage{kind.Name(num), isDamaged}); d.Has(kind, num) && !slices.Contains(s.in.damage, found) {
			s.in.damage = append(s.in.damage, found)
		}
	}
	for _, num := range slices.Sorted(maps.Keys(tables)) {
		whole, err := d.ReadTable(ctx, tables[num], values, s.stage)
		if err != nil {
			return err
		}
		if !whole {
			damaged(pebblefile.KindTable, tables[num].File)
			s.done.Unnamed = true
		}
	}
	for _, num := range values.Damaged() {
		damaged(pebblefile.KindBlob, num)
	}
	return nil
}

// stage adds a write to what is known of its key.
func (s *salvager) stage(w pebblefile.Write) error {
	if w.Op == pebblefile.DeleteRange {
		w.Key, w.Value = bytes.Clone(w.Key), bytes.Clone(w.Value)
		s.deletions = append(s.deletions, w)
		return nil
	}
	key := append([]byte{tagStaged}, w.Key...)
	var v version
	stored, closer, err := s.to.pdb.Get(key)
	if err == nil {
		defer func() { _ = closer.Close() }()
		v = decodeVersion(stored)
	} else if !errors.Is(err, pebble.ErrNotFound) {
		return err
	}
	switch {
	case w.Op == pebblefile.Unreadable:
		v.unreadSeq = max(v.unreadSeq, w.Seq+1)
	case v.op == 0 || s.newer(w, v):
		v.op, v.seq, v.value = w.Op, max(w.Seq, v.seq), w.Value
	default:
		return nil
	}
	return s.to.pdb.Set(key, v.encode(), pebble.NoSync)
}

// newer reports whether a write came after a version of its key. Only the manifest has the sequence
// number of an installed snapshot. If that may be lost, the revisions of two values decide.
func (s *salvager) newer(w pebblefile.Write, v version) bool {
	if s.in.partial && w.Op == pebblefile.Set && v.op == pebblefile.Set && w.Key[0] == tagState && len(w.Key) > groupKeyLen+1 {
		_, one, failed := splitValue(w.Value)
		if _, other, err := splitValue(v.value); err == nil && failed == nil && one != other {
			return one > other
		}
	}
	return w.Seq > v.seq
}

// resolve moves the staged keys that were not deleted to their places.
func (s *salvager) resolve(ctx context.Context) error {
	it, err := s.to.pdb.NewIter(&pebble.IterOptions{LowerBound: []byte{tagStaged}})
	if err != nil {
		return err
	}
	slices.SortFunc(s.deletions, func(a, b pebblefile.Write) int { return bytes.Compare(a.Key, b.Key) })
	waiting, covering := s.deletions, []pebblefile.Write(nil)
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		key := it.Key()[1:]
		for len(waiting) > 0 && bytes.Compare(waiting[0].Key, key) <= 0 {
			waiting, covering = waiting[1:], append(covering, waiting[0])
		}
		covering = slices.DeleteFunc(covering, func(w pebblefile.Write) bool { return bytes.Compare(w.Value, key) <= 0 })
		var deleted uint64 // writes with lower numbers
		for _, w := range covering {
			deleted = max(deleted, w.Seq)
		}
		var stored []byte
		if stored, err = it.ValueAndErr(); err == nil {
			err = errors.Join(s.place(key, decodeVersion(stored), deleted), ctx.Err())
		}
	}
	if err := errors.Join(err, it.Close()); err != nil {
		return err
	}
	return s.to.pdb.DeleteRange([]byte{tagStaged}, []byte{tagStaged + 1}, pebble.NoSync)
}

func (s *salvager) place(key []byte, v version, deleted uint64) error {
	exists := v.op == pebblefile.Set && v.seq >= deleted
	if key[0] == tagLog && v.op == pebblefile.Set && !exists {
		// An entry that was trimmed from the log can still replace what it wrote. States come before logs
		// in the order of keys.
		applied, err := s.to.Group(binary.BigEndian.Uint16(key[1:])).readApplied()
		if err != nil {
			return err
		}
		exists = binary.BigEndian.Uint64(key[groupKeyLen:]) <= applied.Index
	}
	unread := v.unreadSeq > deleted && (v.op == 0 || v.unreadSeq > v.seq+1)
	switch {
	case !unread:
	case key[0] == tagState && len(key) > groupKeyLen+1:
		group, rev := binary.BigEndian.Uint16(key[1:]), uint64(0)
		if exists {
			_, rev, _ = splitValue(v.value) // repair meets the error
		}
		if s.lost[group] == nil {
			s.lost[group] = map[string]uint64{}
		}
		s.lost[group][string(key[groupKeyLen+1:])] = rev
	default:
		s.done.Unnamed = true
	}
	if !exists {
		return nil
	}
	return s.to.pdb.Set(key, v.value, pebble.NoSync)
}
