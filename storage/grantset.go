package storage

import (
	"encoding/binary"
	"fmt"
	"sync"
)

// grantSet has the grants of which the group has holders, so that most questions about a grant read
// nothing: each import of a refresh token asks all groups. It is made when it is needed first, and
// takes about 16 bytes of memory for each grant. A grant stays in it when its last holder goes, so
// the set is made again whenever it has doubled.
type grantSet struct {
	mu sync.RWMutex
	// begun is true when changes are added to has; whole, when has also has what was stored
	// before.
	begun, whole bool
	has          map[uint64]struct{}
	stored       int // the size of has when it became whole
	epoch        int // counts how often the set was emptied
}

// spareGrants keeps a small set from being made again every few writes.
const spareGrants = 64

// grantIn returns the beginning of the grant's id in a key of a holder, which is as good as random.
func grantIn(key []byte) (id uint64, ok bool) {
	if len(key) <= grantIDLen || key[0] != tagGrant {
		return 0, false
	}
	return binary.BigEndian.Uint64(key[1:]), true
}

// add adds grants after their holders were committed.
func (s *grantSet) add(ids []uint64) {
	if len(ids) == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.begun {
		return
	}
	for _, id := range ids {
		s.has[id] = struct{}{}
	}
	if s.whole && len(s.has) > 2*s.stored+spareGrants {
		s.empty()
	}
}

// forget empties the set after the state was replaced.
func (s *grantSet) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.empty()
}

// empty needs s.mu.
func (s *grantSet) empty() {
	s.begun, s.whole, s.has = false, false, nil
	s.epoch++
}

// mayHave reports whether the group may have a holder of the grant.
func (s *grantSet) mayHave(g *Group, grantID []byte) (bool, error) {
	id := binary.BigEndian.Uint64(grantID)
	s.mu.RLock()
	_, has := s.has[id]
	whole := s.whole
	s.mu.RUnlock()
	if has || whole {
		return has, nil
	}
	return true, s.fill(g)
}

// fill reads the grants that are stored, unless another call does.
func (s *grantSet) fill(g *Group) error {
	s.mu.Lock()
	if s.begun {
		s.mu.Unlock()
		return nil
	}
	s.begun, s.has = true, make(map[uint64]struct{})
	epoch := s.epoch
	s.mu.Unlock()
	var stored []uint64
	lo := []byte{tagGrant}
	err := g.Scan(lo, prefixEnd(lo), func(key, _ []byte, _ uint64) (bool, error) {
		if id, ok := grantIn(key); ok {
			stored = append(stored, id)
		}
		return true, nil
	})
	if err != nil {
		s.forget()
		return fmt.Errorf("read the grants of a group: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.epoch != epoch {
		return nil
	}
	for _, id := range stored {
		s.has[id] = struct{}{}
	}
	s.whole, s.stored = true, len(s.has)
	return nil
}
