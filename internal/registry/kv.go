package registry

import (
	"context"

	"github.com/grantd/grantd/internal/model"
)

// KV is the replicated store of keys and values. Every value has a revision
// that grows with each write; 0 means that the key does not exist. Methods may
// be called concurrently.
type KV interface {
	// Get returns a value and its revision from this node's own copy, or
	// model.ErrNotFound. It shows every write of this node that has returned.
	Get(key string) (value []byte, rev uint64, err error)
	// Scan calls fn for every key that begins with prefix, until fn fails.
	Scan(prefix string, fn func(key string, value []byte, rev uint64) error) error
	// ScanAfter is Scan for the keys that follow prefix+name.
	ScanAfter(prefix, name string, fn func(key string, value []byte, rev uint64) error) error
	// Put writes a value if the key has the expected revision, and returns the new
	// revision. Otherwise it fails with model.ErrConflict. It ends with ctx; after
	// model.ErrUnknownOutcome, the value may have been written.
	Put(ctx context.Context, key string, expect uint64, value []byte) (rev uint64, err error)
	// PutWithEvents is Put with events, which it adds to the outbox in the same write.
	PutWithEvents(ctx context.Context, key string, expect uint64, value []byte, events []model.Event) (rev uint64, err error)
	// Emit adds events that come without a change of state. After
	// model.ErrUnknownOutcome they may have been added; receivers drop repeated events
	// by their ids.
	Emit(ctx context.Context, events ...model.Event) error
	// Delete removes a key if it has the expected revision. Its errors are those of Put.
	Delete(ctx context.Context, key string, expect uint64) error
	// OnChange registers fn. After a write on any node, fn is called with the written keys,
	// once Get shows them; nil: any key may have changed. fn does not block.
	OnChange(fn func(keys []string))
	// AwaitChanges returns when the functions of OnChange have been called for every write that Get or Scan
	// could show before. Those functions must not call it.
	AwaitChanges() error
}
