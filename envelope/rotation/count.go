package rotation

import (
	"context"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// Query asks a node how many values on its disk are sealed with some keys. The names in JSON
// are sent between nodes.
type Query struct {
	// Tenant limits the accounts that are looked at; empty: those of all tenants.
	Tenant string   `json:"tenant,omitempty"`
	Keys   []uint32 `json:"keys"` // at most maxQuery
	// Old says that they are old keys. What the node leads of them is then sealed again.
	Old bool `json:"old,omitempty"`
}

// maxQuery bounds the keys of one query.
const maxQuery = 10_000

// Counts is the answer to a Query.
type Counts struct {
	// Led has for each key the values that the node leads, its journal included, and Copies
	// those that it only holds for another node.
	Led    []int `json:"owned"`
	Copies []int `json:"copies"`
	// Groups are the raft groups that the node leads.
	Groups []uint16 `json:"groups"`
}

// Count counts the values on this node's disk. Its copy of the keysets is current before it
// begins: from then on it seals nothing with an old key. Errors are model.ErrNoQuorum if
// the copy is behind, model.ErrOverloaded if the count takes longer than ctx allows, in
// which case a later call gets its result, and those of the store.
//
// Keys are told apart by their ids alone. If a key of another tenant has the same id by chance,
// its values count, too: then an old key stays longer than it would have to.
func (r *Rotation) Count(ctx context.Context, q Query) (c Counts, err error) {
	if err := r.cfg.Keysets.Current(ctx); err != nil {
		return c, err
	}
	var t *tally
	if q.Tenant == "" {
		t, err = r.census.get(ctx)
	} else {
		t = r.tally(ctx, q)
		err = t.err
	}
	if err != nil {
		return c, err
	}
	c.Groups = t.groups
	for _, id := range q.Keys {
		c.Led, c.Copies = append(c.Led, t.led[id]), append(c.Copies, t.copies[id])
		if q.Old && t.led[id] > 0 {
			r.LeadsMore()
		}
	}
	return c, nil
}

// tally has the number of values by key.
type tally struct {
	led, copies map[uint32]int
	groups      []uint16
	began       time.Time
	took        time.Duration
	err         error
}

const (
	// countShare is how much longer than the work the pauses of a count are: a node may have
	// very many accounts. countWork is the work between two pauses.
	countShare, countWork = 3, time.Millisecond
	// countFresh is for how many times as long as it took a count of all tenants is good.
	countFresh = 3
)

// census has the counts of all tenants. One goroutine makes them, for all callers that wait.
type census struct {
	wanted chan struct{}

	mu   sync.Mutex
	last *tally
	next chan struct{} // closed when the next one is there; nil: no caller waits
}

// get returns a count that has just been made, or waits for the next one.
func (c *census) get(ctx context.Context) (*tally, error) {
	c.mu.Lock()
	last, next := c.last, c.next
	if last != nil && time.Since(last.began) < countFresh*last.took {
		c.mu.Unlock()
		return last, last.err
	}
	if next == nil {
		next = make(chan struct{})
		c.next = next
		wake(c.wanted)
	}
	c.mu.Unlock()
	select {
	case <-next:
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.last, c.last.err
	case <-ctx.Done():
		return nil, &model.Unavailable{Err: model.ErrOverloaded, Reason: "the sealed values are being counted", RetryAfter: time.Second}
	}
}

// runCount makes the counts that callers wait for, until ctx is cancelled.
func (r *Rotation) runCount(ctx context.Context) {
	c := &r.census
	for {
		select {
		case <-ctx.Done():
			return
		case <-c.wanted:
		}
		t := r.tally(ctx, Query{})
		c.mu.Lock()
		c.last = t
		close(c.next)
		c.next = nil
		c.mu.Unlock()
	}
}

// tally counts the values of a tenant's keys or, if q names no tenant, of all keys.
func (r *Rotation) tally(ctx context.Context, q Query) *tally {
	t := &tally{led: make(map[uint32]int), copies: make(map[uint32]int), began: time.Now()}
	working, seen := t.began, 0
	t.groups, t.err = r.cfg.Store.Sealed(q, func(key uint32, led bool) error {
		if led {
			t.led[key]++
		} else {
			t.copies[key]++
		}
		seen++
		if seen%64 > 0 {
			return nil
		}
		if worked := time.Since(working); worked > countWork {
			if !retry.Sleep(ctx, countShare*worked) {
				return ctx.Err()
			}
			working = time.Now()
		}
		return nil
	})
	t.took = time.Since(t.began)
	return t
}
