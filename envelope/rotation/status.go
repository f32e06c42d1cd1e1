package rotation

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
)

// State says what a key does.
type State string

// The states, in their order.
const (
	// Next will be the primary key in a moment, when all nodes have it.
	Next    State = "next"
	Primary State = "primary" // it seals
	// Due is the primary key, and about to be replaced.
	Due State = "due"
	Old State = "old" // it only opens
)

// KeyStatus is a key of a tenant, and how many values it has sealed.
type KeyStatus struct {
	Tenant string
	ID     uint32
	State  State
	MadeAt time.Time // zero: not known
	Values int
	// HeldUntil is until when an old key is kept even if it has no values; zero: no longer.
	HeldUntil time.Time
}

// openAtOnce is how many keysets are opened at the same time: a key service may be far away.
const openAtOnce = 16

// Status returns the keys of up to limit tenants that follow after, in order, the oldest key of
// each first. If tenant is not empty, it returns the keys of only that one. next is the last of
// the tenants; empty: there are no more. away are nodes that did not answer: old keys stay
// until they do. Errors: model.ErrNotFound if the tenant has no keys,
// model.ErrNoQuorum if what some raft group holds cannot be counted now, and those of
// [envelope.Sealer.Keys].
func (r *Rotation) Status(ctx context.Context, tenant, after string, limit int) (keys []KeyStatus, next string, away []string, err error) {
	tenants := []string{tenant}
	if tenant == "" {
		if tenants, next, err = r.page(after, limit); err != nil {
			return nil, "", nil, err
		}
	} else if _, err := r.cfg.Keysets.Load(ctx, tenant); err != nil {
		return nil, "", nil, err
	}
	all := make([][]envelope.Key, len(tenants))
	var opening errgroup.Group
	opening.SetLimit(openAtOnce)
	for i, t := range tenants {
		opening.Go(func() (err error) {
			all[i], err = r.cfg.Sealer.Keys(ctx, t)
			return err
		})
	}
	if err := opening.Wait(); err != nil {
		return nil, "", nil, err
	}
	asked, err := r.cfg.Keysets.Asked()
	if err != nil {
		return nil, "", nil, err
	}
	q := Query{Tenant: tenant}
	for i, t := range tenants {
		old := len(envelope.Old(all[i]))
		for n, k := range all[i] {
			s := KeyStatus{Tenant: t, ID: k.ID, MadeAt: k.MadeAt, State: Next}
			switch {
			case n < old:
				s.State, s.HeldUntil = Old, r.heldUntil(t, all[i])
			case n == old && envelope.Due(all[i], asked):
				s.State = Due
			case n == old:
				s.State = Primary
			}
			keys, q.Keys = append(keys, s), append(q.Keys, k.ID)
		}
	}
	total, err := r.ask(ctx, q)
	if err == nil {
		err = total.counted(r.cfg.Cluster.Groups())
	}
	if err != nil {
		return nil, "", nil, err
	}
	for i := range keys {
		keys[i].Values = total.led[i]
	}
	return keys, next, total.away, nil
}

// page returns up to limit tenants that follow after, and the last of them if there are more.
func (r *Rotation) page(after string, limit int) (tenants []string, next string, err error) {
	tenants, err = r.cfg.Keysets.Tenants(after, limit+1)
	if len(tenants) > limit {
		return tenants[:limit], tenants[limit-1], err
	}
	return tenants, "", err
}

// totals are the answers of all nodes.
type totals struct {
	led, copies []int
	groups      map[uint16]bool // whose leaders have answered
	away        []string
	err         error // of a node that is away
}

// ask has all nodes count their values.
func (r *Rotation) ask(ctx context.Context, q Query) (t totals, err error) {
	t = totals{led: make([]int, len(q.Keys)), copies: make([]int, len(q.Keys)), groups: make(map[uint16]bool)}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, node := range r.cfg.Cluster.Nodes() {
		all.Go(func() {
			c, err := r.cfg.Cluster.Count(ctx, node, q)
			if err == nil && (len(c.Led) != len(q.Keys) || len(c.Copies) != len(q.Keys)) {
				err = fmt.Errorf("node %s has counted %d of %d keys", node, len(c.Led), len(q.Keys))
			}
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				t.away, t.err = append(t.away, node), err
				return
			}
			for i := range q.Keys {
				t.led[i] += c.Led[i]
				t.copies[i] += c.Copies[i]
			}
			for _, group := range c.Groups {
				t.groups[group] = true
			}
		})
	}
	all.Wait()
	slices.Sort(t.away)
	return t, ctx.Err()
}

// counted returns an error if the leader of a raft group did not answer.
func (t *totals) counted(groups int) error {
	if len(t.groups) == groups {
		return nil
	}
	reason := "some shards have no leader now"
	if len(t.away) > 0 {
		reason = "nodes that own shards do not say what they hold; they may be away: " + strings.Join(t.away, ", ")
	}
	return &model.Unavailable{Err: model.ErrNoQuorum, Reason: reason, RetryAfter: time.Second}
}

// complete also returns an error if any other node did not answer.
func (t *totals) complete(groups int) error {
	if len(t.away) > 0 {
		return fmt.Errorf("no answer of %s: %w", strings.Join(t.away, ", "), t.err)
	}
	return t.counted(groups)
}
