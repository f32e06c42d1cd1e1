package placement

import (
	"context"
	"fmt"

	"github.com/grantd/grantd/internal/model"
)

// FitnessChanged says that [Config.Unfit] has another answer for some node.
func (p *Placement) FitnessChanged() { poke(p.follow.signal) }

// isUnfit reports whether a node should not lead. A drained node decides for itself whether the cluster can spare it,
// but other nodes give it nothing in any case.
func (p *Placement) isUnfit(name string) bool {
	if n, _ := p.View().Record(name); n.Drained && name != p.cfg.Self.Name {
		return true
	}
	return p.cfg.Unfit != nil && p.cfg.Unfit(name)
}

// SetDrained records whether a node is drained. Errors wrap model.ErrNotFound (no such node) or model.ErrNoQuorum.
func (p *Placement) SetDrained(ctx context.Context, node string, drained bool) error {
	if p.metaLeader() == "" {
		return fmt.Errorf("%w: the meta group has no leader that this node knows", model.ErrNoQuorum)
	}
	return again(ctx, func() error {
		v, err := read(p.cfg.KV, p.log)
		if err != nil {
			return err
		}
		n, known := v.Record(node)
		if !known || n.Standing == Removed {
			return fmt.Errorf("%w: the cluster has no node %s", model.ErrNotFound, node)
		}
		n.Drained = drained // It is written even if nothing changes, because this node's copy may be behind.
		return put(ctx, p.cfg.KV, Change{Key: nodeKey(node), Rev: n.rev, Node: &n})
	})
}

// IsDead reports whether a node is dead, as far as gossip knows. It does not block.
func (p *Placement) IsDead(node string) bool { return p.liveness()[node].State == Dead }

// IsLeaving reports whether [Placement.Leave] was called.
func (p *Placement) IsLeaving() bool { return p.leaving.Load() }
