package link

import (
	"testing"

	"github.com/hashicorp/raft"
)

func TestOnlyAnswersThatRaftHasTakenCountAsMatched(t *testing.T) {
	n, ca := loopback(t), authority(t)
	n1, n2 := n.start("n1", nodePEM(t, "n1", ca), nil), n.start("n2", nodePEM(t, "n2", ca), nil)
	defer n1.stop(t)
	defer n2.stop(t)
	a, b := openGroup(t, n1, 0), openGroup(t, n2, 0)
	defer answering(b, func(raft.RPC) (any, error) { return &raft.AppendEntriesResponse{Term: 7, Success: true}, nil })()
	upTo := func(index uint64) *raft.AppendEntriesRequest {
		return &raft.AppendEntriesRequest{RPCHeader: header("n1"), Term: 7, PrevLogEntry: index - 1, PrevLogTerm: 7, Entries: []*raft.Log{{Index: index, Term: 7}}}
	}
	if err := a.AppendEntries("n2", "n2", upTo(5), new(raft.AppendEntriesResponse)); err != nil {
		t.Fatal(err)
	}
	p, err := a.AppendEntriesPipeline("n2", "n2")
	if err != nil {
		t.Fatal(err)
	}
	for index := uint64(6); index < 9; index++ {
		if f, err := p.AppendEntries(upTo(index), new(raft.AppendEntriesResponse)); err != nil || f.Error() != nil {
			t.Fatalf("entry %d was not stored: %v", index, err)
		}
	}
	_ = p.Close() // with three unread answers
	matched := p.(*pipeline).t.Matched
	if now, later := matched("n2", 7), matched("n2", 8); now != 5 || later != 0 {
		t.Errorf("matched are %d, and %d in the next term; want 5 and 0", now, later)
	}
}
