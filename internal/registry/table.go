package registry

import (
	"errors"
	"iter"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/util/scancount"
	"github.com/grantd/grantd/wire"
)

// ErrFull is wrapped by model.ErrInvalid errors about the limit of a [Table].
var ErrFull = errors.New("registry is full")

// groupAll is the group that has all entries of a [Table].
const groupAll = "all"

// Table holds the decoded records of one kind. Entries are replaced, never changed, and by one goroutine at a time.
// [Table.Load] takes no lock. The zero value is empty.
type Table[T any] struct {
	// GroupsOf names the groups of an entry, for [Table.In]. A table without it has no groups. It must be set before the first entry.
	GroupsOf func(*T) []string

	entries sync.Map // name -> *T
	count   atomic.Int64

	mu     sync.RWMutex
	groups index.Groups
}

// Load looks up an entry.
func (t *Table[T]) Load(name string) (*T, bool) {
	v, ok := t.entries.Load(name)
	if !ok {
		return nil, false
	}
	return v.(*T), true
}

// Set replaces an entry, or deletes it if entry is nil.
func (t *Table[T]) Set(name string, entry *T) {
	var indexed index.Entry
	if entry != nil && t.GroupsOf != nil {
		indexed.Groups = append(t.GroupsOf(entry), groupAll)
	}
	t.mu.Lock() // Whoever has seen the entry also finds it in its groups.
	defer t.mu.Unlock()
	t.groups.Set(name, indexed)
	if entry == nil {
		if _, had := t.entries.LoadAndDelete(name); had {
			t.count.Add(-1)
		}
		return
	}
	if _, had := t.entries.Swap(name, entry); !had {
		t.count.Add(1)
	}
}

// Len returns the number of entries.
func (t *Table[T]) Len() int64 { return t.count.Load() }

// All returns the entries with their names, in no order.
func (t *Table[T]) All() iter.Seq2[string, *T] {
	return func(yield func(string, *T) bool) {
		scancount.Add(int(t.Len()))
		t.entries.Range(func(name, v any) bool { return yield(name.(string), v.(*T)) })
	}
}

// Values returns the entries, in no order.
func (t *Table[T]) Values() iter.Seq[*T] {
	return func(yield func(*T) bool) {
		scancount.Add(int(t.Len()))
		t.entries.Range(func(_, v any) bool { return yield(v.(*T)) })
	}
}

// In returns the entries of a group, in order of their names. The table may change during the loop.
func (t *Table[T]) In(group string) iter.Seq[*T] { return t.After(group, "") }

// After is [Table.In] for the entries whose names follow another.
func (t *Table[T]) After(group, name string) iter.Seq[*T] {
	page := func(after string) []string {
		t.mu.RLock()
		defer t.mu.RUnlock()
		return t.groups.Page(group, after)
	}
	return func(yield func(*T) bool) {
		for name := range index.Names(name, page) {
			entry, ok := t.Load(name)
			isMember := ok && (group == groupAll || slices.Contains(t.GroupsOf(entry), group))
			if isMember && !yield(entry) {
				return
			}
		}
	}
}

// Within is [Table.After] for the entries of a tenant or, for wire.All, for all entries.
func (t *Table[T]) Within(tenant, after string) iter.Seq[*T] {
	if tenant == wire.All {
		return t.After(groupAll, after)
	}
	return t.After(index.Tenant(tenant), after)
}

// Count returns the number of entries in a group.
func (t *Table[T]) Count(group string) int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.groups.Size(group).Records
}

// IsFull reports whether another entry of a tenant must be refused. A tenant may have as many
// entries as there are free places, so a single tenant fills at most half. Entries of
// no tenant may fill all. Each entry must be in the group [index.Tenant].
func (t *Table[T]) IsFull(limit int64, tenant string) bool {
	free := limit - t.Len()
	if tenant == "" || tenant == wire.All {
		return free <= 0
	}
	return free <= int64(t.Count(index.Tenant(tenant)))
}
