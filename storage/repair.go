package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"
	"google.golang.org/protobuf/proto"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage/storagepb"
)

// repair makes the salvaged keys of a group agree with each other, and notes what is missing.
func (s *salvager) repair(g *Group) error {
	counted, _, err := g.readCounts()
	if err != nil {
		return err
	}
	if err := s.repairPosition(g); err != nil {
		return err
	}
	later, err := s.redo(g)
	if err != nil {
		return err
	}
	if err := s.repairAccounts(g, counted); err != nil {
		return err
	}
	if err := errors.Join(g.repairOutbox(), g.repairDeliveries()); err != nil {
		return err
	}
	if err := s.applyLater(g, later); err != nil {
		return err
	}
	if err := errors.Join(g.WriteDeferred(), s.noteLostKeys(g)); err != nil {
		return err
	}
	if err := g.db.pdb.DeleteRange(logKey(g.id, 0), logEnd(g.id), pebble.NoSync); err != nil {
		return err
	}
	return g.Recount(nil)
}

// applyLater applies the entries that follow the state. If one of them expects a newer record than there is, the
// entry that wrote that record is lost, and the account is outdated.
func (s *salvager) applyLater(g *Group, later []Command) error {
	results, err := g.Apply(later)
	for i, r := range results {
		if !r.Conflict {
			continue
		}
		b, _ := DecodeBatch(later[i].Batch) // Apply has decoded it
		for _, c := range b.Checks {
			if _, rev, err := g.Get(c.Key); err != nil || rev >= c.Revision || !isAccount(c.Key) {
				continue
			}
			ref, _ := parseRef(c.Key[1:]) // it has a separator
			if f := s.done.of(g.id); !slices.Contains(f.Outdated, ref) {
				f.Outdated = append(f.Outdated, ref)
			}
		}
	}
	return err
}

// repairPosition raises the applied index to the newest revision, and makes the counts invalid.
func (s *salvager) repairPosition(g *Group) error {
	a, err := g.readApplied()
	if err != nil {
		return err
	}
	err = g.Scan(nil, nil, func(_, _ []byte, rev uint64) (bool, error) {
		a.Index, a.Term = max(a.Index, rev), max(a.Term, 1)
		return true, nil
	})
	if err != nil || a.Index == 0 {
		return err
	}
	return g.Begin(a)
}

// eachEntry calls fn with the entries of a log that can have gaps. The batch is empty if the entry is
// no command.
func (g *Group) eachEntry(fn func(Entry, *Batch) error) error {
	it, err := g.db.pdb.NewIter(&pebble.IterOptions{LowerBound: logKey(g.id, 0), UpperBound: logEnd(g.id)})
	if err != nil {
		return err
	}
	visit := func() error {
		stored, err := it.ValueAndErr()
		if err != nil {
			return err
		}
		e, err := decodeEntry(stored)
		if err != nil {
			return err
		}
		e.Index = binary.BigEndian.Uint64(it.Key()[groupKeyLen:])
		b, err := DecodeBatch(e.Command().Batch)
		if errors.Is(err, ErrBadBatch) {
			b, err = Batch{}, nil // it has changed nothing
		}
		if err != nil {
			return err
		}
		return fn(e, &b)
	}
	for ok := it.First(); ok && err == nil; ok = it.Next() {
		err = visit()
	}
	return errors.Join(err, it.Close())
}

// redo takes lost records from the raft entries that wrote them: each change is on the disk twice, in
// its entry and in the state. It returns the entries that were not applied yet.
func (s *salvager) redo(g *Group) (later []Command, err error) {
	applied, err := g.Applied()
	if err != nil {
		return nil, err
	}
	deleted := deletions{keys: map[string]uint64{}}
	err = g.eachEntry(func(e Entry, b *Batch) error {
		if e.At.After(s.done.At) {
			s.done.At = e.At
		}
		if e.Index > applied.Index {
			later = append(later, e.Command())
		} else {
			deleted.add(e.Index, b)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	deleted.add(applied.Index+1, &Batch{})
	return later, g.eachEntry(func(e Entry, b *Batch) error {
		if e.Index > applied.Index {
			return nil
		}
		return g.redoEntry(e.Index, b, &deleted)
	})
}

// deletions knows which keys the entries of a log can have deleted.
type deletions struct {
	keys   map[string]uint64 // the last entry that deletes each
	ranges []deletedRange
	last   uint64 // the last entry that was added
	gap    uint64 // the last entry that is missing
}

type deletedRange struct {
	KeyRange
	index uint64
}

func (d *deletions) add(index uint64, b *Batch) {
	if index != d.last+1 {
		d.gap = index - 1
	}
	d.last = index
	for _, key := range b.Deletes {
		d.keys[string(key)] = index
	}
	for _, r := range b.DeleteRanges {
		d.ranges = append(d.ranges, deletedRange{r, index})
	}
}

// after reports whether an entry after the one with the index deletes the key.
func (d *deletions) after(index uint64, key []byte) bool {
	return d.keys[string(key)] > index || slices.ContainsFunc(d.ranges, func(r deletedRange) bool {
		return r.index > index && r.contains(key)
	})
}

// redoEntry repeats the writes of an applied entry to the keys that it checks, if the state lacks them.
// The entry may have failed its checks, so that takes evidence: its checks hold now, or another of its
// writes is in the state.
func (g *Group) redoEntry(index uint64, b *Batch, deleted *deletions) error {
	var failed error
	revision := func(key []byte) uint64 {
		_, rev, err := g.Get(key)
		if !errors.Is(err, ErrNotFound) {
			failed = errors.Join(failed, err)
		}
		return rev
	}
	holds := !slices.ContainsFunc(b.Checks, func(c Check) bool { return revision(c.Key) != c.Revision })
	shows := slices.ContainsFunc(b.Puts, func(p Put) bool { return revision(p.Key) == index })
	if !holds && !shows {
		return failed
	}
	for _, c := range b.Checks {
		now := revision(c.Key)
		put := slices.IndexFunc(b.Puts, func(p Put) bool { return bytes.Equal(p.Key, c.Key) })
		switch {
		case now >= index:
		case now == 0 && (deleted.after(index, c.Key) || !shows && index < deleted.gap): // it may be gone for a reason
		case put >= 0 && b.Puts[put].Keep == 0:
			failed = errors.Join(failed, g.set(c.Key, b.Puts[put].Value, index))
		case put >= 0 && now == c.Revision: // a patch fits only the record that it was made for
			failed = errors.Join(failed, g.view(c.Key, func(old []byte, _ uint64) error { return g.set(c.Key, b.Puts[put].over(old), index) }))
		case slices.ContainsFunc(b.Deletes, func(key []byte) bool { return bytes.Equal(key, c.Key) }):
			failed = errors.Join(failed, g.unset(c.Key))
		}
	}
	return failed
}

// set and unset change the state without an entry.
func (g *Group) set(key, value []byte, rev uint64) error {
	return g.db.pdb.Set(appendStateKey(nil, g.id, key), append(binary.BigEndian.AppendUint64(nil, rev), value...), pebble.NoSync)
}

func (g *Group) unset(key []byte) error {
	return g.db.pdb.Delete(appendStateKey(nil, g.id, key), pebble.NoSync)
}

// repairAccounts derives the schedule and the holders of grants from the records again. The old
// schedule, the history and the counts show which records are missing or outdated.
func (s *salvager) repairAccounts(g *Group, counted tally) error {
	missing, outdated := map[model.Ref]bool{}, map[model.Ref]bool{}
	var last struct { // the lines of an account follow each other
		ref  model.Ref
		next uint64
		rev  uint64
		err  error
	}
	lookUp := func(ref model.Ref) (exists bool, err error) {
		if ref != last.ref {
			a, rev, err := g.Account(ref)
			last.ref, last.next, last.rev, last.err = ref, a.HistoryNext, rev, err
		}
		if errors.Is(last.err, ErrNotFound) {
			missing[ref] = true
			return false, nil
		}
		return true, last.err
	}
	err := g.Scan([]byte{tagHistory}, []byte{tagHistory + 1}, func(key, _ []byte, rev uint64) (bool, error) {
		number := len(key) - 8
		if number < 2 || key[number-1] != separator {
			return true, nil // text
		}
		ref, err := parseRef(key[1 : number-1])
		if err != nil {
			return false, err
		}
		exists, err := lookUp(ref)
		if err != nil || exists && binary.BigEndian.Uint64(key[number:]) < last.next {
			return true, err
		}
		if exists && rev > last.rev { // an older line is of a removed account with the same name
			outdated[ref] = true
		}
		return true, g.unset(key)
	})
	if err != nil {
		return err
	}
	schedule := timeSpan(tagSchedule)
	err = g.Scan(schedule.Lo, schedule.Hi, func(key, value []byte, _ uint64) (bool, error) {
		due, err := parseSchedule(key, value)
		if err == nil {
			_, err = lookUp(due.Ref)
		}
		return true, errors.Join(err, g.unset(key))
	})
	if err != nil {
		return err
	}
	accounts, err := g.deriveKeys()
	if err != nil {
		return err
	}
	for key, instead := range s.lost[g.id] {
		if !isAccount([]byte(key)) {
			continue
		}
		delete(s.lost[g.id], key)
		ref, _ := parseRef([]byte(key)[1:]) // it has a separator
		switch _, rev, err := g.Account(ref); {
		case errors.Is(err, ErrNotFound):
			missing[ref] = true
		case err != nil:
			return err
		case rev == instead:
			outdated[ref] = true
		}
	}
	uncounted := -accounts - len(missing)
	for _, n := range counted {
		uncounted += n
	}
	if len(missing)+len(outdated) > 0 || uncounted > 0 {
		byName := func(a, b model.Ref) int { return bytes.Compare(accountKey(a), accountKey(b)) }
		f := s.done.of(g.id)
		f.Missing, f.Outdated, f.Uncounted = slices.SortedFunc(maps.Keys(missing), byName), slices.SortedFunc(maps.Keys(outdated), byName), max(uncounted, 0)
	}
	return nil
}

// deriveKeys enters all accounts in the schedule and among the holders of grants, and counts them.
func (g *Group) deriveKeys() (accounts int, err error) {
	err = g.Scan([]byte{tagAccount}, []byte{tagAccount + 1}, func(key, value []byte, rev uint64) (bool, error) {
		if !isAccount(key) {
			return true, nil
		}
		accounts++
		ref, _ := parseRef(key[1:]) // it has a separator
		a, err := decodeAccount(ref, value)
		if err != nil {
			return false, err
		}
		var m message
		c := model.Change{Ref: ref, After: a}
		addSchedule(&m, &c)
		addGrant(&m, &c)
		b, err := DecodeBatch(m)
		for _, p := range b.Puts {
			err = errors.Join(err, g.set(p.Key, p.Value, rev))
		}
		return true, err
	})
	return accounts, err
}

// noteLostKeys notes the keys whose newest value was not found in an entry either.
func (s *salvager) noteLostKeys(g *Group) error {
	for _, key := range slices.Sorted(maps.Keys(s.lost[g.id])) {
		_, rev, err := g.Get([]byte(key))
		if err != nil && !errors.Is(err, ErrNotFound) {
			return err
		}
		if rev == s.lost[g.id][key] {
			f := s.done.of(g.id)
			f.Keys = append(f.Keys, key)
		}
	}
	return nil
}

// repairOutbox makes the outbox end no earlier than its events and the webhooks that have read it.
func (g *Group) repairOutbox() error {
	first, last, err := g.EventBounds()
	if err != nil {
		return err
	}
	ledger, _, err := g.DeliveryLedger()
	if err != nil {
		return err
	}
	end, span := max(uint64(last), ledger.Cursor), numberSpan([]byte{tagEvent}, 0)
	err = g.Scan(span.Lo, span.Hi, func(key, _ []byte, _ uint64) (bool, error) {
		end = max(end, binary.BigEndian.Uint64(key[1:]))
		return true, nil
	})
	if err != nil || end == uint64(last) {
		return err
	}
	bounds, err := proto.Marshal(&storagepb.ListBounds{First: max(uint64(first), end-min(end, OutboxEvents)+1), Last: end})
	if err != nil {
		return err
	}
	applied, err := g.Applied()
	return errors.Join(err, g.set([]byte{tagEvent}, bounds, applied.Index))
}

// repairDeliveries removes index entries whose delivery is lost. They would block their webhook.
func (g *Group) repairDeliveries() error {
	return g.Scan([]byte{tagWebhook, subQueue}, []byte{tagWebhook, subDue + 1}, func(key, value []byte, _ uint64) (bool, error) {
		webhook, rest, _ := bytes.Cut(key[2:], []byte{separator})
		p, err := parsePointer("index of deliveries", rest, max(len(rest)-8, 0), value)
		if err == nil {
			_, _, err = g.Get(placeKey(subOpen, string(webhook), p))
		}
		if errors.Is(err, ErrNotFound) {
			err = g.unset(key)
		}
		return true, err
	})
}
