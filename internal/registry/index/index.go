package index

import (
	"errors"

	"github.com/grantd/grantd/internal/model"
)

// Index sorts the records below a prefix into groups. It keeps only their names in memory. Methods may be called
// concurrently, and their errors are those of the source.
type Index struct{ view *View[Groups] }

// New returns an Index. entryOf gets the key of a record without the prefix, and has the duties of an [Apply]. Its
// result must depend on nothing but its arguments, and so not on the time.
func New(source Source, prefix string, entryOf func(name string, value []byte) Entry) *Index {
	return &Index{NewView(source, prefix, func(g *Groups, name string, value []byte, rev uint64) error {
		var e Entry
		if rev != 0 {
			e = entryOf(name, value)
		}
		g.Set(name, e)
		return nil
	})}
}

// Scan calls fn with the records of a group whose names follow after, in order, until fn fails. Its arguments are
// those of a scan of the source. fn may write. It must check each record, which may have left the group just now.
func (x *Index) Scan(group, after string, fn func(key string, value []byte, rev uint64) error) (failed error) {
	page := func(after string) (names []string) {
		failed = x.view.Read(func(g *Groups) { names = g.Page(group, after) })
		return names
	}
	for name := range Names(after, page) {
		key := x.view.prefix + name
		value, rev, err := x.view.source.Get(key)
		if errors.Is(err, model.ErrNotFound) {
			continue
		}
		if err == nil {
			err = fn(key, value, rev)
		}
		if err != nil {
			return err
		}
	}
	return failed
}

// Size returns the size of a group.
func (x *Index) Size(group string) (size Size, err error) {
	err = x.view.Read(func(g *Groups) { size = g.Size(group) })
	return size, err
}

// Weight returns the weight of all records.
func (x *Index) Weight() (weight int, err error) {
	err = x.view.Read(func(g *Groups) { weight = g.Weight() })
	return weight, err
}

// Build builds the index if that is necessary, so that no request has to. After a failure, the next reader tries again.
func (x *Index) Build() { _ = x.view.Read(func(*Groups) {}) }
