package consensus

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage"
)

// KV shows the meta group as keys and values with revisions. Each write gives the key a
// higher revision; 0 means that the key does not exist. Reads are from this node's
// replica. They show all writes of this node that have returned; on a follower they can
// be behind the leader. While the group is not open on this node, everything fails with
// model.ErrNotLeader. It is safe for concurrent use.
type KV struct{ h *Host }

// KV returns the meta group as keys and values. It remains valid when the group is
// closed and opened again.
func (h *Host) KV() *KV { return &KV{h} }

// Get returns a copy of a value and its revision, or model.ErrNotFound.
func (kv *KV) Get(key string) (value []byte, rev uint64, err error) {
	g, err := kv.h.open(MetaGroup)
	if err != nil {
		return nil, 0, err
	}
	value, rev, err = g.state.Get([]byte(key))
	if errors.Is(err, storage.ErrNotFound) {
		return nil, 0, fmt.Errorf("%w: key %q", model.ErrNotFound, key)
	}
	return value, rev, err
}

// Scan calls fn with every key that begins with prefix, in order, as they were when
// Scan was called, until fn returns an error. Scan returns that error. fn may keep key
// and value.
func (kv *KV) Scan(prefix string, fn func(key string, value []byte, rev uint64) error) error {
	return kv.scan(prefix, prefix, fn)
}

// ScanAfter is [KV.Scan] for the keys that follow prefix+name.
func (kv *KV) ScanAfter(prefix, name string, fn func(key string, value []byte, rev uint64) error) error {
	return kv.scan(prefix, prefix+name+"\x00", fn)
}

func (kv *KV) scan(prefix, first string, fn func(key string, value []byte, rev uint64) error) error {
	g, err := kv.h.open(MetaGroup)
	if err != nil {
		return err
	}
	return g.state.Scan([]byte(first), prefixEnd([]byte(prefix)), func(key, value []byte, rev uint64) (bool, error) {
		return true, fn(string(key), bytes.Clone(value), rev)
	})
}

// prefixEnd returns the lowest key above all keys with the prefix, or nil if there is
// none.
func prefixEnd(prefix []byte) []byte {
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] != 0xff {
			end := bytes.Clone(prefix[:i+1])
			end[i]++
			return end
		}
	}
	return nil
}

// Put writes a value if the key has the expected revision, and returns the new one. 0
// means that the key must not exist. Errors are those of [Group.Propose];
// model.ErrConflict means that the key has another revision.
func (kv *KV) Put(ctx context.Context, key string, expect uint64, value []byte) (rev uint64, err error) {
	return kv.write(ctx, key, expect, storage.Batch{Puts: []storage.Put{{Key: []byte(key), Value: value}}})
}

// PutWithEvents writes a value as Put does and adds events to the group's outbox, in one
// entry. Errors are those of Put.
func (kv *KV) PutWithEvents(ctx context.Context, key string, expect uint64, value []byte, events []model.Event) (rev uint64, err error) {
	return kv.write(ctx, key, expect, storage.Batch{Puts: []storage.Put{{Key: []byte(key), Value: value}}, Appends: appends(events)})
}

// Emit adds events to the group's outbox. Errors are those of [Group.Propose].
func (kv *KV) Emit(ctx context.Context, events ...model.Event) error {
	if len(events) == 0 {
		return nil
	}
	if _, err := kv.propose(ctx, storage.Batch{Appends: appends(events)}); err != nil {
		return fmt.Errorf("add %d events: %w", len(events), err)
	}
	return nil
}

func appends(events []model.Event) []storage.Append {
	all := make([]storage.Append, len(events))
	for i := range events {
		all[i] = storage.AppendEvent(&events[i])
	}
	return all
}

// Delete deletes a key if it has the expected revision. Errors are those of [KV.Put].
func (kv *KV) Delete(ctx context.Context, key string, expect uint64) error {
	_, err := kv.write(ctx, key, expect, storage.Batch{Deletes: [][]byte{[]byte(key)}})
	return err
}

// DeleteAll deletes keys in one entry. If one does not have its revision, it deletes
// none and returns model.ErrConflict. It is meant for a bounded number of keys, on
// the node that leads the group. Errors are those of [KV.Put].
func (kv *KV) DeleteAll(ctx context.Context, revisions map[string]uint64) error {
	if len(revisions) == 0 {
		return nil
	}
	var b storage.Batch
	for _, key := range slices.Sorted(maps.Keys(revisions)) {
		b.Checks = append(b.Checks, storage.Check{Key: []byte(key), Revision: revisions[key]})
		b.Deletes = append(b.Deletes, []byte(key))
	}
	if _, err := kv.propose(ctx, b); err != nil {
		return fmt.Errorf("delete %d keys: %w", len(revisions), err)
	}
	return nil
}

func (kv *KV) write(ctx context.Context, key string, expect uint64, b storage.Batch) (uint64, error) {
	b.Checks = []storage.Check{{Key: []byte(key), Revision: expect}}
	rev, err := kv.propose(ctx, b)
	if err != nil {
		return 0, fmt.Errorf("write key %q: %w", key, err)
	}
	return rev, nil
}

func (kv *KV) propose(ctx context.Context, b storage.Batch) (rev uint64, err error) {
	g, err := kv.h.open(MetaGroup)
	if err != nil {
		return 0, err
	}
	data, err := b.Encode()
	if err != nil {
		return 0, err
	}
	r, err := g.Propose(ctx, data)
	if err != nil {
		return 0, err
	}
	return r.Index, nil
}

// OnChange sets the function that is called with the keys that any node has written. On
// this node, it is called before the writer gets its answer. nil means that any key may
// have changed. fn must not block or write. To fill a cache, call OnChange before
// reading, so that no write is missed. The group need not be open yet.
func (kv *KV) OnChange(fn func(keys []string)) {
	onApply := func(keys [][]byte) {
		if keys == nil {
			fn(nil)
			return
		}
		names := make([]string, len(keys))
		for i, k := range keys {
			names[i] = string(k)
		}
		fn(names)
	}
	kv.h.metaChanged.Store(&onApply)
}

// reportWait bounds [KV.AwaitChanges]. Only a snapshot or a stalled disk takes so long.
const reportWait = 2 * time.Second

// AwaitChanges returns when the function of [KV.OnChange] has been called for every write that a read could show
// before. That function must not call it. The error is model.ErrNotLeader if the group is not open, or takes too long.
func (kv *KV) AwaitChanges() error {
	g, err := kv.h.open(MetaGroup)
	if err != nil {
		return err
	}
	reported := g.fsm.unreported.Load()
	if reported == nil {
		return nil
	}
	select {
	case <-*reported:
		return nil
	case <-time.After(reportWait):
		return fmt.Errorf("%w: this node is still updating its copy of group %d", model.ErrNotLeader, MetaGroup)
	}
}
