package consensus

import (
	"slices"

	"github.com/hashicorp/raft"

	"github.com/grantd/grantd/storage"
)

// admitNewVoter lets raft vote for a candidate whose promotion this replica has missed; see "Members" in DESIGN.md.
// It changes the request before raft gets it, and does nothing to other calls.
func (h *heartbeats) admitNewVoter(cmd any) {
	switch c := cmd.(type) {
	case *raft.RequestPreVoteRequest:
		c.ID = h.asKnownVoter(c.ID, storage.Position{Term: c.LastLogTerm, Index: c.LastLogIndex})
	case *raft.RequestVoteRequest:
		c.ID = h.asKnownVoter(c.ID, storage.Position{Term: c.LastLogTerm, Index: c.LastLogIndex})
	}
}

// asKnownVoter returns the id of any voter in place of that of a candidate who knows the members better. Raft uses
// the id only to look for the candidate among its voters. It records the vote under the candidate's address.
func (h *heartbeats) asKnownVoter(candidate []byte, candidateEnd storage.Position) []byte {
	r := h.raft.Load()
	if r == nil {
		return candidate
	}
	voters := membersOf(0, r.GetConfiguration().Configuration()).Voters // from memory
	if len(voters) == 0 || slices.Contains(voters, string(candidate)) {
		return candidate
	}
	end, err := h.promises.state.End()
	if err != nil || candidateEnd.Compare(end) < 0 {
		return candidate
	}
	return []byte(voters[0])
}
