package consensus

import (
	"encoding/binary"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/grantd/grantd/storage"
)

// Old entries are only of use to a replica that lacks them. So those that all members have stored are removed
// while Pebble still has them in memory, and are never written to a table. [Host.trim] bounds the others.

// trimPace says how many of the entries that all members have stay in a log, and how many are removed at least,
// because each removal leaves a tombstone.
type trimPace struct{ keep, step uint64 }

var (
	// The entries of a single member are the only second copy of its records, from which a salvage takes them.
	alonePace = trimPace{keep: 64, step: 256}
	// The few entries that stay serve a replica which has lost its last writes.
	replicatedPace = trimPace{keep: 16, step: 64}
)

// earlyTrimmer removes the entries that all members of a group have stored. Only the leader knows which
// those are, and tells the others in the extensions of its entries, after the tag.
type earlyTrimmer struct {
	log     *logStore
	state   *storage.Group
	members atomic.Pointer[decodedMembers]
}

type decodedMembers struct {
	index   uint64
	servers []raft.Server
}

// servers returns the voters and learners, as far as the log is applied.
func (t *earlyTrimmer) servers() []raft.Server {
	a, err := t.state.Applied() // from memory
	if err != nil || len(a.Conf) == 0 {
		return nil
	}
	m := t.members.Load()
	if m == nil || m.index != a.ConfIndex {
		m = &decodedMembers{a.ConfIndex, raft.DecodeConfiguration(a.Conf).Servers}
		t.members.Store(m)
	}
	return m.servers
}

// matching is a transport that knows up to which entry raft has finished replicating to a node. Without it, only a
// single member trims early.
type matching interface {
	Matched(node string, term uint64) uint64
}

// extensions returns what the entry of a proposal carries besides its batch. The meta group writes too little to
// gain from a short log.
func (g *Group) extensions(p *proposal) []byte {
	stored, _ := g.Progress()
	servers := g.trimmer.servers()
	wires, ok := g.wires.(matching)
	if !ok || len(servers) < 2 || g.id == MetaGroup {
		return p.tag[:]
	}
	for _, s := range servers {
		if node := string(s.ID); node != g.node {
			stored = min(stored, wires.Matched(node, g.pending.leading()))
		}
	}
	return binary.AppendUvarint(p.tag[:], stored)
}

// applied trims the log after entries were applied, up to last.
func (t *earlyTrimmer) applied(last *raft.Log) {
	stored, pace := last.Index, alonePace
	if len(t.servers()) != 1 {
		stored, _ = binary.Uvarint(last.Extensions[min(tagLen, len(last.Extensions)):])
		pace = replicatedPace
	}
	stored = t.log.snaps.retained.removable(stored)
	if first := t.log.log.FirstIndex(); first != 0 && stored >= first+pace.keep+pace.step {
		_ = t.log.DeleteRange(first, stored-pace.keep) // it fails only while the group is being closed
	}
}
