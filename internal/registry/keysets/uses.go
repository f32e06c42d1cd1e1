package keysets

import (
	"github.com/grantd/grantd/envelope/rotation"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/index"
)

// Uses counts the values in the registry that each key has sealed. It reads all records at its first use, and then
// follows the writes. It does not follow new events and entries of the audit log, which hold no secrets. Methods may
// be called concurrently.
type Uses struct{ view *index.View[useCounts] }

// NewUses returns a Uses. It does not use the source yet.
func NewUses(source index.Source) *Uses {
	return &Uses{index.NewView(source, "", (*useCounts).apply)}
}

// Each calls fn once for each value that one of the keys has sealed, until fn fails. All counts are of the same moment,
// so a value that moves to another record is not missed. Other errors are those of the source.
func (u *Uses) Each(keys []uint32, fn func(key uint32) error) error {
	values := make(map[uint32]int)
	err := u.view.Read(func(c *useCounts) {
		for _, key := range keys {
			values[key] = c.values[key]
		}
	})
	if err != nil {
		return err
	}
	for key, n := range values {
		for range n {
			if err := fn(key); err != nil {
				return err
			}
		}
	}
	return nil
}

// useCounts is the state behind [Uses]. A record without sealed values takes no memory.
type useCounts struct {
	keysOf map[string][]uint32 // by record, with one id for each value
	values map[uint32]int      // by the id of a key
}

func (c *useCounts) apply(name string, record []byte, _ uint64) error {
	if c.keysOf == nil {
		c.keysOf = make(map[string][]uint32)
		c.values = make(map[uint32]int)
	}
	for _, key := range c.keysOf[name] {
		c.values[key]--
		if c.values[key] == 0 {
			delete(c.values, key)
		}
	}
	delete(c.keysOf, name)
	return rotation.SealedIn(record, func(v model.Sealed) error {
		key, _ := v.Key()
		c.keysOf[name] = append(c.keysOf[name], key)
		c.values[key]++
		return nil
	})
}
