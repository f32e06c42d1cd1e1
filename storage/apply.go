package storage

// This file applies committed raft entries to a group's state in Pebble.
//
// An entry is a Batch: checks, then writes. A check names a key and the revision that
// the key must have. The revision of a value is the index of the entry that wrote it.
// If all checks hold, all writes are made; otherwise none is. Nothing else is decided
// here, so every replica reaches the same state. One call of Apply takes several
// entries and writes them with the applied index in one Pebble batch, without a sync:
// after a crash, raft hands over the entries from its log again.

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/maphash"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/grantd/grantd/storage/storagepb"
)

// Command is a committed entry to apply.
type Command struct {
	Index, Term uint64
	Batch       []byte // an encoded Batch, or nil
	Conf        []byte // raft's configuration, if the entry has one
}

// Result is the result of a command.
type Result struct {
	Index    uint64 // the revision of all keys that the command wrote
	Conflict bool   // a check failed: nothing was changed
	Appended bool   // an event was added: the outbox is the only list
	// Err is ErrBadBatch if the entry could not be decoded. Nothing was changed, here
	// and on every other node.
	Err error
}

// Apply applies committed entries in order, in one write that also advances the
// applied index. Later entries of the call see the writes of earlier ones. Entries up
// to the applied index are skipped, and their results have only the index, so that the
// log can be replayed after a restart. Nothing is synced, because the log was.
//
// An error means that the state could not be read or written, or that an entry needs a
// newer version (ErrNewerFormat). Then no entry of the call was applied, and the node
// must stop using this group: see [DB.Fatal].
func (g *Group) Apply(entries []Command) ([]Result, error) {
	g.index.mu.Lock()
	defer g.index.mu.Unlock()
	applied, err := g.Applied()
	if err == nil {
		err = errors.Join(g.counts.load(g), g.loadIndex())
	}
	if err != nil {
		return nil, err
	}
	results, next, err := g.apply(applied, entries, false)
	if errors.Is(err, errReadsOwnWrite) {
		results, next, err = g.apply(applied, entries, true)
	}
	if err != nil {
		return nil, fmt.Errorf("apply entries to group %d: %w", g.id, err)
	}
	g.applied.Store(&next)
	return results, nil
}

// apply does the work of Apply. Without an index the batch costs less, but its writes
// cannot be read. If an entry has to read a write of an earlier one, the error is
// errReadsOwnWrite, and nothing was written.
func (g *Group) apply(applied Applied, entries []Command, indexed bool) ([]Result, Applied, error) {
	ap := newApplier(g, len(entries), indexed)
	results, err := ap.run(&applied, entries)
	if err == nil {
		err = ap.commit(applied)
	}
	if err == nil {
		g.grants.add(ap.granted)
		g.db.records.invalidate(ap.accounts)
		if ap.anyAccount {
			g.db.records.invalidateAll()
		}
	}
	if err != nil { // nothing was written
		clear(g.revisions)
	}
	return results, applied, errors.Join(err, ap.batch.Close())
}

// applier is one call of Apply.
type applier struct {
	group  *Group
	batch  *pebble.Batch
	reader pebble.Reader // the state; with an indexed batch, also the writes of this call
	key    []byte        // scratch
	parts  Batch         // the current entry
	lists  []list        // the lists that the current entry appends to
	// wrote has a hash of each key that this call wrote and the reader does not see. It
	// is nil if the reader sees all writes. ranged is true after a range was deleted.
	wrote  map[uint64]struct{}
	ranged bool

	seen    []move // accounts that the current entry has read
	moves   []move // accounts that it writes
	changes tally  // of all entries
	// granted are the grants of which a holder was written.
	granted []uint64
	// accounts are the hashes of the accounts that were written. If anyAccount is true, there may be others.
	accounts   []uint64
	anyAccount bool
	// uncounted is true if a range with accounts was deleted: they were not counted.
	uncounted bool
}

var (
	errReadsOwnWrite = errors.New("storage: an entry reads what an earlier one wrote")
	hashSeed         = maphash.MakeSeed()
)

// maxWrote bounds the map that is kept between two calls.
const maxWrote = 4096

func newApplier(g *Group, entries int, indexed bool) *applier {
	if indexed {
		b := g.db.pdb.NewIndexedBatch()
		return &applier{group: g, batch: b, reader: b}
	}
	ap := &applier{group: g, batch: g.db.pdb.NewBatch(), reader: g.db.pdb}
	if entries > 1 { // a single entry reads before it writes
		if len(g.wrote) > maxWrote { // clearing a large map is slow
			g.wrote = make(map[uint64]struct{})
		}
		clear(g.wrote)
		ap.wrote = g.wrote
	}
	return ap
}

// note records that a key was written.
func (ap *applier) note(full []byte) {
	if ap.wrote != nil {
		ap.wrote[maphash.Bytes(hashSeed, full)] = struct{}{}
	}
}

// unseen reports whether this call may have written the key without the reader
// seeing it.
func (ap *applier) unseen(full []byte) bool {
	if ap.wrote == nil {
		return false
	}
	_, wrote := ap.wrote[maphash.Bytes(hashSeed, full)]
	return wrote || ap.ranged
}

func (ap *applier) run(applied *Applied, entries []Command) ([]Result, error) {
	results := make([]Result, len(entries))
	for i := range entries {
		e := &entries[i]
		results[i].Index = e.Index
		if e.Index <= applied.Index {
			continue
		}
		if e.Batch != nil {
			conflict, err := ap.entry(e.Index, e.Batch)
			switch {
			case errors.Is(err, ErrBadBatch):
				results[i].Err = err
			case err != nil:
				return nil, fmt.Errorf("entry %d: %w", e.Index, err)
			}
			results[i].Conflict = conflict
			results[i].Appended = err == nil && !conflict && len(ap.parts.Appends) > 0
		}
		if e.Conf != nil {
			applied.ConfIndex, applied.Conf = e.Index, bytes.Clone(e.Conf)
		}
		applied.Index, applied.Term = e.Index, e.Term
	}
	return results, nil
}

func (ap *applier) commit(a Applied) error {
	number, err := ap.writeCounts()
	if err != nil {
		return err
	}
	v, err := encodeApplied(a, derived{counts: number, index: ap.group.index.number})
	if err != nil {
		return err
	}
	if err := ap.batch.Set(appliedKey(ap.group.id), v, nil); err != nil {
		return err
	}
	if err := ap.batch.Commit(pebble.NoSync); err != nil {
		return err
	}
	ap.wroteCounts(a.Index, number)
	return nil
}

// entry applies one batch: first all reads, then all writes.
func (ap *applier) entry(index uint64, data []byte) (conflict bool, err error) {
	b := &ap.parts
	if err := b.decode(data); err != nil {
		return false, err
	}
	ap.seen = ap.seen[:0]
	for _, c := range b.Checks {
		if holds, err := ap.check(c, b.Puts); err != nil || !holds {
			return !holds && err == nil, err
		}
	}
	if err := ap.keep(b); err != nil {
		return false, err
	}
	if err := ap.openLists(b.Appends); err != nil {
		return false, err
	}
	if err := ap.derive(b); err != nil {
		return false, err
	}
	return false, ap.write(index, b)
}

// check reports whether a check holds. A record is usually checked and written by the
// same entry, so the value read here is also used for the puts of its key.
func (ap *applier) check(c Check, puts []Put) (holds bool, err error) {
	rev, known := ap.group.revisions.revision(c.Key, puts)
	if known {
		return rev == c.Revision, nil
	}
	err = ap.read(c.Key, func(old []byte, r uint64) error {
		rev = r
		ap.see(c.Key, old)
		keepFields(puts, c.Key, old)
		return nil
	})
	return rev == c.Revision, err
}

// keep copies unknown fields of old values into the new ones, for keys without a check.
func (ap *applier) keep(b *Batch) error {
	for _, p := range b.Puts {
		checked := func(c Check) bool { return bytes.Equal(c.Key, p.Key) }
		if p.KeepAbove == 0 || slices.ContainsFunc(b.Checks, checked) {
			continue
		}
		err := ap.read(p.Key, func(old []byte, _ uint64) error {
			ap.see(p.Key, old)
			keepFields(b.Puts, p.Key, old)
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// keepFields copies unknown fields of the old value into the puts of its key.
func keepFields(puts []Put, key, old []byte) {
	for i := range puts {
		if p := &puts[i]; p.KeepAbove != 0 && bytes.Equal(p.Key, key) {
			p.Value = appendFieldsAbove(p.Value, old, p.KeepAbove)
		}
	}
}

// read calls fn with the value of a key, if there is one.
func (ap *applier) read(key []byte, fn func(value []byte, rev uint64) error) error {
	ap.key = appendStateKey(ap.key[:0], ap.group.id, key)
	if ap.unseen(ap.key) {
		return errReadsOwnWrite
	}
	stored, closer, err := ap.group.db.failer.get(ap.reader, ap.key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { _ = closer.Close() }()
	value, rev, err := splitValue(stored)
	if err != nil {
		return err
	}
	return fn(value, rev)
}

// appendFieldsAbove appends to a protobuf message those top-level fields of old whose
// numbers are higher than above. It stops at the first field that it cannot read.
func appendFieldsAbove(msg, old []byte, above uint32) []byte {
	for len(old) > 0 {
		number, _, n := protowire.ConsumeField(old)
		if n < 0 {
			break
		}
		if uint32(number) > above {
			msg = append(msg, old[:n]...)
		}
		old = old[n:]
	}
	return msg
}

// list is a numbered list that the current entry appends to.
type list struct {
	prefix []byte
	bounds *storagepb.ListBounds
}

func (ap *applier) openLists(appends []Append) error {
	ap.lists = ap.lists[:0]
	for _, a := range appends {
		if ap.list(a.Prefix) != nil {
			continue
		}
		l := list{a.Prefix, &storagepb.ListBounds{First: 1}}
		err := ap.read(a.Prefix, func(v []byte, _ uint64) error {
			return decodeBounds(v, l.bounds)
		})
		if err != nil {
			return err
		}
		ap.lists = append(ap.lists, l)
	}
	return nil
}

func (ap *applier) list(prefix []byte) *list {
	i := slices.IndexFunc(ap.lists, func(l list) bool { return bytes.Equal(l.prefix, prefix) })
	if i < 0 {
		return nil
	}
	return &ap.lists[i]
}

func decodeBounds(v []byte, b *storagepb.ListBounds) error {
	if err := proto.Unmarshal(v, b); err != nil {
		return damaged("bounds of a list", err)
	}
	return nil
}

func (ap *applier) write(index uint64, b *Batch) error {
	if !b.writtenAccounts(func(hash uint64) { ap.accounts = append(ap.accounts, hash) }) {
		ap.anyAccount = true
	}
	for _, r := range b.DeleteRanges {
		if bytes.Compare(r.Lo, r.Hi) >= 0 {
			continue
		}
		lo, hi := appendStateKey(nil, ap.group.id, r.Lo), appendStateKey(nil, ap.group.id, r.Hi)
		if err := ap.batch.DeleteRange(lo, hi, nil); err != nil {
			return err
		}
		ap.ranged = true
		clear(ap.group.revisions)
	}
	for _, k := range b.Deletes {
		if err := ap.delete(k); err != nil {
			return err
		}
	}
	for _, p := range b.Puts {
		if err := ap.put(index, p.Key, p.Value); err != nil {
			return err
		}
		ap.group.revisions.add(p, index, ap.summaryNow(p.Key))
		if id, ok := grantIn(p.Key); ok {
			ap.granted = append(ap.granted, id)
		}
	}
	return ap.writeLists(index, b.Appends)
}

func (ap *applier) writeLists(index uint64, appends []Append) error {
	for _, a := range appends {
		b := ap.list(a.Prefix).bounds
		b.Last++
		if err := ap.put(index, appendNumber(a.Prefix, b.Last), a.Value); err != nil {
			return err
		}
		if a.Keep == 0 {
			continue
		}
		// After the limit was lowered, a list shrinks by one with each entry, so that
		// no entry is expensive.
		for range 2 {
			if b.Last-b.First < a.Keep {
				break
			}
			if err := ap.delete(appendNumber(a.Prefix, b.First)); err != nil {
				return err
			}
			b.First++
		}
	}
	for _, l := range ap.lists {
		v, err := proto.Marshal(l.bounds)
		if err != nil {
			return err
		}
		if err := ap.put(index, l.prefix, v); err != nil {
			return err
		}
	}
	return nil
}

func (ap *applier) put(index uint64, key, value []byte) error {
	ap.group.revisions.remove(key)
	op := ap.batch.SetDeferred(groupKeyLen+1+len(key), revLen+len(value))
	appendStateKey(op.Key[:0], ap.group.id, key)
	ap.note(op.Key)
	binary.BigEndian.PutUint64(op.Value, index)
	copy(op.Value[revLen:], value)
	return op.Finish()
}

func (ap *applier) delete(key []byte) error {
	ap.group.revisions.remove(key)
	ap.key = appendStateKey(ap.key[:0], ap.group.id, key)
	ap.note(ap.key)
	return ap.batch.Delete(ap.key, nil)
}
