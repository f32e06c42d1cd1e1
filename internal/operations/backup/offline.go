package backup

import (
	"context"
	"errors"
	"fmt"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage"
)

// Offline is a group of a store that no node runs: each entry is applied at once. It implements
// registry.KV. Several goroutines may read it, and one at a time may write.
type Offline struct {
	*storage.Group
	index, term uint64 // of the last entry
}

// OpenOffline returns a group of a store.
func OpenOffline(db *storage.DB, id uint16) (*Offline, error) {
	g := db.Group(id)
	a, err := g.Applied()
	return &Offline{g, a.Index, a.Term}, err
}

// Commit applies entries. An entry whose checks fail is model.ErrConflict.
func (s *Offline) Commit(entries ...[]byte) error {
	commands := make([]storage.Command, len(entries))
	for i, e := range entries {
		s.index++
		commands[i] = storage.Command{Index: s.index, Term: s.term, Batch: e}
	}
	results, err := s.Group.Apply(commands)
	for _, r := range results {
		if r.Conflict {
			err = errors.Join(err, model.ErrConflict)
		}
		err = errors.Join(err, r.Err)
	}
	if err != nil {
		return fmt.Errorf("change group %d: %w", s.ID(), err)
	}
	return nil
}

// Get implements registry.KV.
func (s *Offline) Get(key string) (value []byte, rev uint64, err error) {
	value, rev, err = s.Group.Get([]byte(key))
	if errors.Is(err, storage.ErrNotFound) {
		err = model.ErrNotFound
	}
	return value, rev, err
}

// ScanAfter implements registry.KV.
func (s *Offline) ScanAfter(prefix, name string, fn func(key string, value []byte, rev uint64) error) error {
	return s.Scan(prefix, func(key string, value []byte, rev uint64) error {
		if key <= prefix+name {
			return nil
		}
		return fn(key, value, rev)
	})
}

// Scan implements registry.KV.
func (s *Offline) Scan(prefix string, fn func(key string, value []byte, rev uint64) error) error {
	lo := []byte(prefix)
	var failed error
	err := s.Group.Scan(lo, append(lo, 0xff), func(key, value []byte, rev uint64) (bool, error) {
		failed = fn(string(key), append([]byte(nil), value...), rev)
		return failed == nil, nil
	})
	return errors.Join(failed, err)
}

func (s *Offline) write(b storage.Batch, key string, expect uint64) error {
	b.Checks = []storage.Check{{Key: []byte(key), Revision: expect}}
	entry, err := b.Encode()
	if err != nil {
		return err
	}
	return s.Commit(entry)
}

// Put implements registry.KV.
func (s *Offline) Put(ctx context.Context, key string, expect uint64, value []byte) (rev uint64, err error) {
	return s.PutWithEvents(ctx, key, expect, value, nil)
}

// PutWithEvents implements registry.KV.
func (s *Offline) PutWithEvents(_ context.Context, key string, expect uint64, value []byte, events []model.Event) (rev uint64, err error) {
	b := storage.Batch{Puts: []storage.Put{{Key: []byte(key), Value: value}}}
	for i := range events {
		b.Appends = append(b.Appends, storage.AppendEvent(&events[i]))
	}
	err = s.write(b, key, expect)
	return s.index, err
}

// Emit implements registry.KV.
func (s *Offline) Emit(_ context.Context, events ...model.Event) error {
	var b storage.Batch
	for i := range events {
		b.Appends = append(b.Appends, storage.AppendEvent(&events[i]))
	}
	entry, err := b.Encode()
	if err != nil {
		return err
	}
	return s.Commit(entry)
}

// Delete implements registry.KV.
func (s *Offline) Delete(_ context.Context, key string, expect uint64) error {
	return s.write(storage.Batch{Deletes: [][]byte{[]byte(key)}}, key, expect)
}

// OnChange implements registry.KV. Nothing else changes the group.
func (s *Offline) OnChange(func([]string)) {}

// AwaitChanges implements registry.KV. It fails, because an index would not learn of writes.
func (s *Offline) AwaitChanges() error {
	return errors.New("a store that no node runs reports no changes")
}
