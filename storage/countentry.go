package storage

import "bytes"

// summary is what a replica derives from the record of an account: how it is counted, and under which
// terms the index lists it. The zero summary means that there is no account.
type summary struct {
	class class
	terms terms
}

// summarise returns the summary of a record. If it equals like, nothing is allocated.
func summarise(record []byte, like summary) summary {
	return summary{classOf(record, like.class), termsOf(record, like.terms)}
}

// move is how an entry changes the summary of an account.
type move struct {
	key      []byte
	was, now summary
}

// see records the summary of a record that was read for another purpose.
func (ap *applier) see(key, record []byte) {
	if isAccount(key) {
		ap.seen = append(ap.seen, move{key: key, was: summarise(record, summary{})})
	}
}

// derive updates the index for an entry, and adds up how it changes the number of accounts of each class.
func (ap *applier) derive(b *Batch) error {
	ap.moves = ap.moves[:0]
	for _, r := range b.DeleteRanges { // changes of an account have none
		ap.uncounted = ap.uncounted || bytes.Compare(r.Lo, []byte{tagAccount + 1}) < 0 && bytes.Compare(r.Hi, []byte{tagAccount}) > 0
	}
	for _, key := range b.Deletes {
		if mv, err := ap.move(key); err != nil {
			return err
		} else if mv != nil {
			mv.now = summary{}
		}
	}
	for _, p := range b.Puts {
		if mv, err := ap.move(p.Key); err != nil {
			return err
		} else if mv != nil {
			mv.now = summarise(p.Value, mv.was)
		}
	}
	for _, mv := range ap.moves {
		if err := updateIndex(ap.batch, ap.group.id, mv.key, mv.was.terms, mv.now.terms); err != nil {
			return err
		}
		if mv.was.class == mv.now.class {
			continue
		}
		if ap.changes == nil {
			ap.changes = tally{}
		}
		ap.changes.add(mv.was.class, -1)
		ap.changes.add(mv.now.class, 1)
	}
	return nil
}

// move returns the move of an account, or nil if the key is not that of an account.
func (ap *applier) move(key []byte) (*move, error) {
	if !isAccount(key) {
		return nil, nil
	}
	for i := range ap.moves {
		if bytes.Equal(ap.moves[i].key, key) {
			return &ap.moves[i], nil
		}
	}
	was, err := ap.summaryBefore(key)
	ap.moves = append(ap.moves, move{key: key, was: was})
	return &ap.moves[len(ap.moves)-1], err
}

// summaryBefore returns the summary that an account has before the entry.
func (ap *applier) summaryBefore(key []byte) (was summary, err error) {
	for _, s := range ap.seen {
		if bytes.Equal(s.key, key) {
			return s.was, nil
		}
	}
	err = ap.read(key, func(old []byte, _ uint64) error {
		was = summarise(old, summary{})
		return nil
	})
	return was, err
}

// writeCounts adds the counts to the batch; see [counts.write].
func (ap *applier) writeCounts() (number uint64, err error) {
	if ap.uncounted {
		return 0, nil
	}
	return ap.group.counts.write(ap.batch, ap.group.id, ap.changes)
}

// wroteCounts is called when the batch is in the store.
func (ap *applier) wroteCounts(index, number uint64) {
	if ap.uncounted {
		ap.group.counts.replace(nil)
		return
	}
	ap.group.counts.wrote(index, ap.changes, number)
}
