package consensus

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/grantd/grantd/storage"
)

// Reasons why a replica does not vote or answer.
var (
	errBehind = errors.New("consensus: the replica lacks entries that it had before; until it has them again, it is no candidate, and does not vote for one that lacks them")
	errStale  = errors.New("consensus: the replica's disk is old; it is silent until it knows what it may have promised")
	errEarly  = errors.New("consensus: the node has just started and does not vote yet")
)

// promises keeps a replica from breaking promises that it has forgotten: in which terms
// it was, for which nodes it has voted, and which entries it has acknowledged. Raft
// assumes that no node forgets these. All methods are safe for concurrent use.
type promises struct {
	group  uint16
	state  *storage.Group
	voting *voting

	stale  atomic.Bool   // it is not known yet what was forgotten
	behind atomic.Bool   // the disk was old, and some entries were still missing when last checked
	least  atomic.Uint64 // leaders of earlier terms are refused
	// reached is the term of the newest candidate that has all that this replica owes.
	reached atomic.Uint64
	// resigned is set by [Group.SetResigned].
	resigned atomic.Bool
}

// voting restricts the votes of a node in all of its groups.
type voting struct {
	held atomic.Bool // no votes at all

	mu    sync.Mutex
	since map[uint16]uint64 // by group: votes only in later terms
}

// after returns the newest term in which the node must not vote in a group.
func (v *voting) after(group uint16) uint64 {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.since[group]
}

// load reads from the store what was forgotten. After an error, everything may have
// been.
func (p *promises) load() error {
	stale, err := p.state.Stale()
	p.stale.Store(stale || err != nil)
	p.behind.Store(stale || err != nil)
	return err
}

// catchesUp reports whether the disk was found to be old, and the replica does not have
// all of the forgotten entries yet.
func (p *promises) catchesUp() bool {
	if p.behind.Load() {
		if behind, err := p.state.Behind(); err == nil && !behind {
			p.behind.Store(false)
		}
	}
	return p.behind.Load()
}

// take reports whether raft may answer a call of another node.
func (p *promises) take(cmd any) error {
	if p.stale.Load() {
		return errStale
	}
	switch c := cmd.(type) {
	case *raft.AppendEntriesRequest:
		return p.follow(c.Term)
	case *raft.InstallSnapshotRequest:
		return p.follow(c.Term)
	case *raft.TimeoutNowRequest:
		return p.stand()
	case *raft.RequestPreVoteRequest:
		return p.owedBy(storage.Position{Term: c.LastLogTerm, Index: c.LastLogIndex})
	case *raft.RequestVoteRequest:
		if err := p.owedBy(storage.Position{Term: c.LastLogTerm, Index: c.LastLogIndex}); err != nil {
			return err
		}
		p.reached.Store(c.Term)
	}
	return nil
}

// follow refuses a leader of a term that this replica may have left.
func (p *promises) follow(term uint64) error {
	if least := p.least.Load(); term < least {
		return fmt.Errorf("consensus: a leader of term %d is outdated: there was one of term %d", term, least)
	}
	return nil
}

// owedBy refuses a candidate whose log ends before the log that this replica had.
// Entries that the replica acknowledged would be lost. Raft compares only with the log
// that exists now.
func (p *promises) owedBy(candidate storage.Position) error {
	if p.early() { // vote alone would be too late: raft would enter the term first
		return errEarly
	}
	owes, err := p.state.Owes()
	if err != nil {
		return err
	}
	if candidate.Compare(owes) < 0 {
		return errBehind
	}
	return nil
}

// stand reports whether this replica may be a candidate.
func (p *promises) stand() error {
	if p.stale.Load() {
		return errStale
	}
	if p.resigned.Load() {
		return errResigned
	}
	behind, err := p.state.Behind()
	if err == nil && behind {
		err = errBehind
	}
	return err
}

// vote reports whether raft may save that it votes in a term, for itself or another
// node. It is called after take for the same term.
func (p *promises) vote(term uint64) error {
	switch {
	case p.early():
		return errEarly
	case term <= p.voting.after(p.group):
		return fmt.Errorf("consensus: an earlier start of this node may have voted in term %d", term)
	case p.reached.Load() == term && !p.stale.Load():
		return nil
	}
	return p.stand()
}

// early reports whether votes are held. A group with one voter does not wait, because
// no other node can know anything about its votes.
func (p *promises) early() bool {
	if !p.voting.held.Load() {
		return false
	}
	a, err := p.state.Applied() // from memory
	return err != nil || len(a.Conf) == 0 || len(membersOf(0, raft.DecodeConfiguration(a.Conf)).Voters) > 1
}

// RequestPreVote asks for a vote on trial, if this replica may be a candidate.
// Otherwise it would raise the term again and again for nothing.
func (h *heartbeats) RequestPreVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	if err := h.promises.stand(); err != nil {
		return err
	}
	return h.asking.RequestPreVote(id, target, args, resp)
}

// RequestVote asks for a vote, if this replica may be a candidate.
func (h *heartbeats) RequestVote(id raft.ServerID, target raft.ServerAddress, args *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	if err := h.promises.stand(); err != nil {
		return err
	}
	return h.asking.RequestVote(id, target, args, resp)
}

// HoldVotes keeps this node from voting, for itself and for others, until
// [Host.ReleaseVotes]. Groups with a leader are not affected.
func (h *Host) HoldVotes() { h.voting.held.Store(true) }

// ReleaseVotes ends what HoldVotes began.
func (h *Host) ReleaseVotes() { h.voting.held.Store(false) }

// VoteAfter keeps this node from voting in a group in the given term and earlier ones,
// because an earlier start of the node may have voted.
func (h *Host) VoteAfter(group uint16, term uint64) {
	h.voting.mu.Lock()
	defer h.voting.mu.Unlock()
	if h.voting.since == nil {
		h.voting.since = make(map[uint16]uint64)
	}
	h.voting.since[group] = max(h.voting.since[group], term)
}

// guarded is a transport that asks whether a call of another node may be answered. fn may change the call.
type guarded interface {
	asking
	OnCall(fn func(cmd any) error)
}
