package storage

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// Destroy deletes the group's log and state in one synced write. It keeps the stable
// values and adds to them where log and state ended: these are the group's promises to
// other nodes (see Behind). Nothing else may use the group during the call. A Log of
// the group must not be used again; the Group can be, as a new one.
func (g *Group) Destroy() error {
	far, err := g.reached()
	if err != nil {
		return fmt.Errorf("destroy group %d: %w", g.id, err)
	}
	before, err := g.reachedBefore()
	if err != nil {
		return fmt.Errorf("destroy group %d: %w", g.id, err)
	}
	if before.Compare(far) > 0 { // destroyed twice, the second time too early
		far = before
	}
	g.index.mu.Lock()
	defer g.index.mu.Unlock()
	if err := g.WriteDeferred(); err != nil {
		return err
	}
	b := g.db.pdb.NewBatch()
	err = errors.Join(
		b.DeleteRange(logKey(g.id, 0), logEnd(g.id), nil),
		b.DeleteRange(appliedKey(g.id), stateEnd(g.id), nil),
		b.DeleteRange(countKey(g.id, class{}), countEnd(g.id), nil),
		b.DeleteRange(indexKey(g.id, "", nil), indexEnd(g.id), nil),
		b.Set(stableKey(g.id, []byte(reachedName)), far.encode(), nil),
	)
	if err == nil {
		err = g.records.write(recordWrites{anyAccount: true}, func() error { return b.Commit(pebble.Sync) })
	}
	if err = errors.Join(err, b.Close()); err != nil {
		return fmt.Errorf("destroy group %d: %w", g.id, err)
	}
	g.log.Store(nil)
	g.applied.Store(nil)
	g.counts.replace(tally{})
	g.index.invalidate()
	g.grants.forget()
	return nil
}

// Behind reports whether the node lacks entries that it may have acknowledged. This is
// so after the group was destroyed here, or after an old disk was restored (see
// [DB.MarkStale]), until log and state are as far as they were.
func (g *Group) Behind() (bool, error) {
	owes, err := g.Owes()
	return owes != (Position{}), err
}

// reachedName is the stable value with the highest position at which the group was
// destroyed; see also [DB.MarkStale].
const reachedName = "grantd-reached"

func (p Position) encode() []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, p.Term), p.Index)
}

// reached returns where log and state end.
func (g *Group) reached() (Position, error) {
	a, err := g.Applied()
	if err != nil {
		return Position{}, err
	}
	far := Position{a.Term, a.Index}
	log, err := g.Log()
	if err != nil {
		return Position{}, err
	}
	last := log.LastIndex()
	if last == 0 {
		return far, nil
	}
	e, err := log.Get(last)
	if err != nil {
		return Position{}, fmt.Errorf("log entry %d: %w", last, err)
	}
	if end := (Position{e.Term, e.Index}); end.Compare(far) > 0 {
		far = end
	}
	return far, nil
}

// reachedBefore returns where log and state ended when the group was destroyed, or zero
// if it never was.
func (g *Group) reachedBefore() (Position, error) {
	v, err := g.Stable().Get([]byte(reachedName))
	if err != nil || v == nil {
		return Position{}, err
	}
	if len(v) != 16 {
		return Position{}, damaged(fmt.Sprintf("position of group %d", g.id), fmt.Errorf("%d bytes", len(v)))
	}
	return Position{binary.BigEndian.Uint64(v), binary.BigEndian.Uint64(v[8:])}, nil
}

// Exists reports whether the node holds a log or a state of the group.
func (g *Group) Exists() (bool, error) { return g.has(tagState, tagLog) }

// Known reports whether the node has anything of the group, even if only stable values.
// Then it has run the group before.
func (g *Group) Known() (bool, error) { return g.has(tagState, tagLog, tagStable) }

// has reports whether the group has keys with one of the tags.
func (g *Group) has(tags ...byte) (bool, error) {
	for _, tag := range tags {
		id, ok, err := g.db.nextGroup(tag, g.id)
		if err != nil || ok && id == g.id {
			return ok, err
		}
	}
	return false, nil
}

// Groups returns the groups that have a log or a state on this node, in order.
func (db *DB) Groups() ([]uint16, error) {
	var all []uint16
	for _, tag := range []byte{tagLog, tagState} {
		for from := 0; from <= maxGroup; {
			id, ok, err := db.nextGroup(tag, uint16(from))
			if err != nil {
				return nil, err
			}
			if !ok {
				break
			}
			all = append(all, id)
			from = int(id) + 1
		}
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

const maxGroup = 1<<16 - 1

// nextGroup returns the first group from from on that has keys with the tag.
func (db *DB) nextGroup(tag byte, from uint16) (id uint16, ok bool, err error) {
	if db.Group(from).remembersKeys(tag) {
		return from, true, nil
	}
	it, err := db.pdb.NewIter(&pebble.IterOptions{LowerBound: appendGroup(nil, tag, from), UpperBound: []byte{tag + 1}})
	if err != nil {
		return 0, false, fmt.Errorf("look for groups: %w", err)
	}
	if it.First() {
		id, ok = binary.BigEndian.Uint16(it.Key()[1:]), true
	}
	if err := it.Close(); err != nil {
		return 0, false, fmt.Errorf("look for groups: %w", err)
	}
	return id, ok, nil
}

// remembersKeys reports whether memory alone shows that the group has keys with the tag. An iterator would read a
// block on each level, and pass all entries that were trimmed lately.
func (g *Group) remembersKeys(tag byte) bool {
	log, applied := g.log.Load(), g.applied.Load()
	return tag == tagLog && log != nil && log.FirstIndex() != 0 || tag == tagState && applied != nil && applied.Index != 0
}
