package storage

// This file applies committed raft entries to a group's state in Pebble.
//
// An entry is a Batch: checks, then writes. A check names a key and the revision that
// the key must have. The revision of a value is the index of the entry that wrote it.
// If all checks hold, all writes are made; otherwise none is. Nothing else is decided
// here, so every replica reaches the same state. One call of Apply takes several
// entries and writes them with the applied index in one Pebble batch, without a sync:
// after a crash, raft hands over the entries from its log again. For the same reason
// that write can be deferred; see deferred.go.

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"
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
// newer version (ErrNewerFormat). Then no entry of the call was stored, and the node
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
	ap := &applier{group: g, batch: g.db.pdb.NewBatch(), writes: writeSet{keys: make(map[string]write, 4*len(entries))}}
	next := applied
	results, err := ap.run(&next, entries)
	if err == nil {
		err = g.records.write(recordWritesOf(&ap.writes), func() error { return ap.commit(applied.Index+1, next) })
	}
	if err := errors.Join(err, ap.batch.Close()); err != nil {
		return nil, fmt.Errorf("apply entries to group %d: %w", g.id, err)
	}
	g.grants.add(ap.granted)
	g.db.reportRemovals(ap.removed)
	g.applied.Store(&next)
	return results, nil
}

// applier is one call of Apply.
type applier struct {
	group  *Group
	writes writeSet      // to the state
	batch  *pebble.Batch // the writes to the counts and to the index
	parts  Batch         // the current entry
	lists  []list        // the lists that the current entry appends to

	seen    []move // accounts that the current entry has read
	moves   []move // accounts that it writes
	changes tally  // of all entries
	// granted are the grants of which a holder was written.
	granted []uint64
	// removed are the keys of the accounts that were deleted.
	removed [][]byte
	// uncounted is true if a range with accounts was deleted: they were not counted.
	uncounted bool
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

func (ap *applier) commit(first uint64, a Applied) error {
	number, err := ap.writeCounts()
	if err != nil {
		return err
	}
	v, err := encodeApplied(a, derived{counts: number, index: ap.group.index.number})
	if err != nil {
		return err
	}
	if err := ap.group.writeOrDefer(&ap.writes, first, v, ap.batch); err != nil {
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
	var rev uint64
	err = ap.read(c.Key, func(old []byte, r uint64) error {
		rev = r
		ap.see(c.Key, old)
		keepFields(puts, c.Key, old)
		return nil
	})
	if rev == 0 && isAccount(c.Key) {
		ap.seen = append(ap.seen, move{key: c.Key}) // A new account has no summary, and need not be looked up again.
	}
	return rev == c.Revision, err
}

// keep copies the kept fields of old values into the new ones, for keys without a check.
func (ap *applier) keep(b *Batch) error {
	for _, p := range b.Puts {
		checked := func(c Check) bool { return bytes.Equal(c.Key, p.Key) }
		if !p.keepsFields() || slices.ContainsFunc(b.Checks, checked) {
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

// keepFields copies the kept fields of the old value into the puts of its key.
func keepFields(puts []Put, key, old []byte) {
	for i := range puts {
		if p := &puts[i]; p.keepsFields() && bytes.Equal(p.Key, key) {
			p.Value = p.over(old)
		}
	}
}

// read calls fn with the value of a key, if there is one.
func (ap *applier) read(key []byte, fn func(value []byte, rev uint64) error) error {
	var err error
	if stored, written := ap.writes.get(key); written {
		err = viewStored(stored, fn)
	} else {
		err = ap.group.view(key, fn)
	}
	if errors.Is(err, ErrNotFound) {
		return nil
	}
	return err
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
	for _, r := range b.DeleteRanges {
		if bytes.Compare(r.Lo, r.Hi) < 0 {
			ap.writes.deleteRange(r)
		}
	}
	for _, k := range b.Deletes {
		ap.delete(k)
		if isAccount(k) {
			ap.removed = append(ap.removed, k)
		}
	}
	for _, p := range b.Puts {
		ap.put(index, p)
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
		ap.put(index, Put{Key: appendNumber(a.Prefix, b.Last), Value: a.Value})
		if a.Keep == 0 {
			continue
		}
		// After the limit was lowered, a list shrinks by one with each entry, so that
		// no entry is expensive.
		for range 2 {
			if b.Last-b.First < a.Keep {
				break
			}
			ap.delete(appendNumber(a.Prefix, b.First))
			b.First++
		}
	}
	for _, l := range ap.lists {
		v, err := proto.Marshal(l.bounds)
		if err != nil {
			return err
		}
		ap.put(index, Put{Key: l.prefix, Value: v})
	}
	return nil
}

func (ap *applier) put(index uint64, p Put) {
	stored := append(binary.BigEndian.AppendUint64(make([]byte, 0, revLen+len(p.Value)), index), p.Value...)
	ap.writes.set(string(p.Key), write{stored: stored, claimed: p.Keep != 0 && isAccount(p.Key) && hasClaim(p.Value)})
}

func (ap *applier) delete(key []byte) { ap.writes.set(string(key), write{}) }
