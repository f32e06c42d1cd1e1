package index

import (
	"errors"
	"strings"
	"sync"

	"github.com/grantd/grantd/internal/model"
)

// Source is a node's copy of the records. registry.KV describes the methods.
type Source interface {
	Get(key string) (value []byte, rev uint64, err error)
	Scan(prefix string, fn func(key string, value []byte, rev uint64) error) error
	OnChange(fn func(keys []string))
	AwaitChanges() error
}

// Apply changes a state for one record. name is its key without the prefix, and rev is 0 if it was deleted. A revision
// can come twice. Apply runs while the node applies a write, so it must be quick, and must not use the source.
type Apply[S any] func(state *S, name string, value []byte, rev uint64) error

// View is a state that is derived from the records below a prefix. The zero S stands for no records.
//
// The first reader builds the state with a scan, and each write then updates it. A snapshot or an error discards the
// state, and the next reader builds it again. A View has no goroutine, and its methods may be called concurrently.
type View[S any] struct {
	source Source
	prefix string
	apply  Apply[S]

	follow sync.Once
	// turn is held while the state is built. A mutex would stop the clock of a simulation.
	turn chan struct{}

	mu    sync.Mutex
	state *S // nil: it must be built
	// written has the keys that were written during the scan. It is nil if no scan runs, or if its result is outdated.
	written map[string]struct{}
}

// NewView returns a View. It does not use the source yet.
func NewView[S any](source Source, prefix string, apply Apply[S]) *View[S] {
	return &View[S]{source: source, prefix: prefix, apply: apply, turn: make(chan struct{}, 1)}
}

// Read calls fn with the state. Writes wait for fn, so it must be quick. The errors are those of the source and of
// [Apply].
func (v *View[S]) Read(fn func(state *S)) error {
	v.follow.Do(func() { v.source.OnChange(v.note) })
	if err := v.source.AwaitChanges(); err != nil {
		return err
	}
	for !v.readIfBuilt(fn) {
		if err := v.build(); err != nil {
			return err
		}
	}
	return nil
}

func (v *View[S]) readIfBuilt(fn func(state *S)) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.state != nil {
		fn(v.state)
	}
	return v.state != nil
}

// build scans the records without keeping writes waiting, and then reads those again that were written meanwhile. It
// leaves the state unbuilt if a snapshot has come in between.
func (v *View[S]) build() error {
	v.turn <- struct{}{}
	defer func() { <-v.turn }()
	if !v.beginScan() {
		return nil
	}
	state := new(S)
	err := v.source.Scan(v.prefix, func(key string, value []byte, rev uint64) error {
		return v.apply(state, key[len(v.prefix):], value, rev)
	})

	v.mu.Lock()
	defer v.mu.Unlock()
	written := v.written
	v.written = nil
	if err != nil || written == nil {
		return err
	}
	for key := range written {
		if err := v.update(state, key); err != nil {
			return err
		}
	}
	v.state = state
	return nil
}

// beginScan returns false if another reader has built the state.
func (v *View[S]) beginScan() bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.state == nil {
		v.written = make(map[string]struct{})
	}
	return v.state == nil
}

// note follows the writes of some keys; nil: any key may have changed.
func (v *View[S]) note(keys []string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if keys == nil {
		v.state = nil
		v.written = nil
	}
	for _, key := range keys {
		switch {
		case !strings.HasPrefix(key, v.prefix):
		case v.written != nil:
			v.written[key] = struct{}{}
		case v.state != nil && v.update(v.state, key) != nil:
			v.state = nil
		}
	}
}

func (v *View[S]) update(state *S, key string) error {
	value, rev, err := v.source.Get(key)
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return err
	}
	return v.apply(state, key[len(v.prefix):], value, rev)
}
