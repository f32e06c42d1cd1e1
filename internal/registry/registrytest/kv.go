// Package registrytest has a store of keys and values in memory, for tests.
//
// It does what registry.KV requires, and lets a test do something between reading and
// writing. It is neither durable nor replicated.
package registrytest

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/grantd/grantd/internal/model"
)

// KV is a registry.KV in memory, of which any number of registries can be
// opened as if each were on a node of its own. The zero value is empty. It is
// safe for concurrent use.
type KV struct {
	// Before, where set, is called before each write, with no lock held: it may
	// write itself, so that the write comes too late, or refuse it. Set it
	// before the KV is used.
	Before func(key string) error
	// BeforeGet, where set, is called before each Get and may fail it. Set it
	// before the KV is used.
	BeforeGet func(key string) error

	mu      sync.Mutex
	last    uint64
	entries map[string]entry
	events  []model.Event
	changed []func([]string)
}

type entry struct {
	value []byte
	rev   uint64
}

// Get implements registry.KV.
func (kv *KV) Get(key string) ([]byte, uint64, error) {
	if kv.BeforeGet != nil {
		if err := kv.BeforeGet(key); err != nil {
			return nil, 0, err
		}
	}
	kv.mu.Lock()
	defer kv.mu.Unlock()
	e, ok := kv.entries[key]
	if !ok {
		return nil, 0, model.ErrNotFound
	}
	return bytes.Clone(e.value), e.rev, nil
}

// ScanAfter implements registry.KV.
func (kv *KV) ScanAfter(prefix, name string, fn func(key string, value []byte, rev uint64) error) error {
	return kv.Scan(prefix, func(key string, value []byte, rev uint64) error {
		if key <= prefix+name {
			return nil
		}
		return fn(key, value, rev)
	})
}

// Scan implements registry.KV.
func (kv *KV) Scan(prefix string, fn func(string, []byte, uint64) error) error {
	kv.mu.Lock()
	entries := maps.Clone(kv.entries)
	kv.mu.Unlock()
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		if !strings.HasPrefix(key, prefix) {
			continue
		}
		if err := fn(key, bytes.Clone(entries[key].value), entries[key].rev); err != nil {
			return err
		}
	}
	return nil
}

// Put implements registry.KV.
func (kv *KV) Put(_ context.Context, key string, expect uint64, value []byte) (uint64, error) {
	return kv.write(key, expect, func() { kv.entries[key] = entry{bytes.Clone(value), kv.last} })
}

// PutWithEvents implements registry.KV.
func (kv *KV) PutWithEvents(_ context.Context, key string, expect uint64, value []byte, events []model.Event) (uint64, error) {
	return kv.write(key, expect, func() {
		kv.entries[key] = entry{bytes.Clone(value), kv.last}
		kv.events = append(kv.events, events...)
	})
}

// Emit implements registry.KV.
func (kv *KV) Emit(_ context.Context, events ...model.Event) error {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.events = append(kv.events, events...)
	return nil
}

// Events returns what the outbox holds, oldest first.
func (kv *KV) Events() []model.Event {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	return slices.Clone(kv.events)
}

// Delete implements registry.KV.
func (kv *KV) Delete(_ context.Context, key string, expect uint64) error {
	_, err := kv.write(key, expect, func() { delete(kv.entries, key) })
	return err
}

func (kv *KV) write(key string, expect uint64, do func()) (uint64, error) {
	if kv.Before != nil {
		if err := kv.Before(key); err != nil {
			return 0, err
		}
	}
	kv.mu.Lock()
	if kv.entries == nil {
		kv.entries = make(map[string]entry)
	}
	if kv.entries[key].rev != expect {
		kv.mu.Unlock()
		return 0, model.ErrConflict
	}
	kv.last++
	rev := kv.last
	do()
	kv.mu.Unlock()
	kv.Notify([]string{key})
	return rev, nil
}

// OnChange implements registry.KV. Every fn is called.
func (kv *KV) OnChange(fn func([]string)) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.changed = append(kv.changed, fn)
}

// AwaitChanges implements registry.KV. A write reports its change before it returns.
func (kv *KV) AwaitChanges() error { return nil }

// Notify reports that keys were written. nil means that any key may have been.
func (kv *KV) Notify(keys []string) {
	kv.mu.Lock()
	changed := slices.Clone(kv.changed)
	kv.mu.Unlock()
	for _, fn := range changed {
		fn(keys)
	}
}
