package consensus

import (
	"errors"

	"github.com/hashicorp/raft"
)

// A transfer of the leadership needs a write, and raft's heartbeats continue while its main loop waits for the disk.
// So a leader with a bad disk falls silent instead. To raft that is a loss of messages, which is always safe.

var errResigned = errors.New("consensus: this replica has resigned")

// SetResigned makes the replica give up its leadership without a write, and keeps it from being a candidate. It still
// votes and takes entries. The other voters must be a majority without it, or the group has no leader until the
// call is undone. SetResigned does not block.
func (g *Group) SetResigned(resigned bool) { g.promises.resigned.Store(resigned) }

// AppendEntries sends entries or a heartbeat, unless the replica has resigned.
func (h *heartbeats) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if h.promises.resigned.Load() {
		h.waiveGrace(id, target, args)
		return errResigned
	}
	return h.asking.AppendEntries(id, target, args, resp)
}

// waiveGrace tells a follower not to take this leader's silence for overload. It asks for a pre-vote in a past term,
// which raft refuses without any change of state. If the request is lost, the next heartbeat repeats it.
func (h *heartbeats) waiveGrace(id raft.ServerID, target raft.ServerAddress, unsent *raft.AppendEntriesRequest) {
	request := &raft.RequestPreVoteRequest{RPCHeader: unsent.RPCHeader, Term: unsent.Term - 1}
	_ = h.asking.RequestPreVote(id, target, request, new(raft.RequestPreVoteResponse))
}

// AppendEntriesPipeline returns a pipeline that fails once the replica has resigned.
func (h *heartbeats) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := h.asking.AppendEntriesPipeline(id, target)
	if err != nil {
		return nil, err
	}
	return resigningPipeline{p, h.promises}, nil
}

type resigningPipeline struct {
	raft.AppendPipeline
	promises *promises
}

// AppendEntries implements raft.AppendPipeline.
func (p resigningPipeline) AppendEntries(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if p.promises.resigned.Load() {
		return nil, errResigned
	}
	return p.AppendPipeline.AppendEntries(args, resp)
}

// successor returns the leader of a later term than the given one, if this replica has resigned and such a leader has
// called. Raft itself may not learn of that leader until the disk works again.
func (g *Group) successor(term uint64) (node string, laterTerm uint64, ok bool) {
	if !g.promises.resigned.Load() {
		return "", 0, false
	}
	node, laterTerm = g.succession.newestLeader()
	return node, laterTerm, laterTerm > term
}

// isReplaced reports whether this node still acts as the leader although it has a successor.
func (g *Group) isReplaced() bool {
	term, leads := g.IsLeader()
	if !leads {
		return false
	}
	_, _, replaced := g.successor(term)
	return replaced
}

// noteCall is called for each call of another node.
func (g *Group) noteCall() {
	if !g.isReplaced() {
		return
	}
	select {
	case g.replaced <- struct{}{}:
	default:
	}
}
