package storage

import (
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"
)

// Export writes a snapshot of the group's state while writes go on, and returns the
// last entry in it. The group must have applied an entry before. Every later version
// can read the snapshot.
func (g *Group) Export(w io.Writer) (Applied, error) {
	// An iterator, not a Pebble snapshot: it stays consistent even if an Import
	// replaces the state meanwhile.
	it, err := g.stateIter(appliedKey(g.id), stateEnd(g.id))
	if err != nil {
		return Applied{}, fmt.Errorf("export group %d: %w", g.id, err)
	}
	a, err := exportAll(it, w)
	if err := errors.Join(g.db.failer.read(err), it.Close()); err != nil {
		return Applied{}, fmt.Errorf("export group %d: %w", g.id, err)
	}
	return a, nil
}

// Size returns about how many bytes the state takes on disk. Recent writes are not
// counted.
func (g *Group) Size() (uint64, error) {
	n, err := g.db.pdb.EstimateDiskUsage(appliedKey(g.id), stateEnd(g.id))
	if err != nil {
		return 0, fmt.Errorf("size of group %d: %w", g.id, err)
	}
	return n, nil
}

func exportAll(it *pebble.Iterator, w io.Writer) (a Applied, err error) {
	if !it.First() || len(it.Key()) != groupKeyLen+1 {
		return a, errors.Join(it.Error(), fmt.Errorf("%w: the group has no state yet", ErrNotFound))
	}
	if a, err = decodeApplied(it.Value()); err != nil {
		return a, err
	}
	out, err := NewSnapshotWriter(w, a)
	if err != nil {
		return a, err
	}
	for ok := it.Next(); ok; ok = it.Next() {
		value, err := it.ValueAndErr()
		if err != nil {
			return a, err
		}
		if err := out.write(it.Key()[groupKeyLen:], value); err != nil {
			return a, err
		}
	}
	if err := it.Error(); err != nil {
		return a, err
	}
	return a, out.Close()
}
