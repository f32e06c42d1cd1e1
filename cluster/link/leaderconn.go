package link

import "github.com/hashicorp/raft"

// noteSender remembers the mux on which the group's leader has last called. A node that asks for a pre-vote does
// not lead.
func (t *transport) noteSender(c *conn, cmd raft.WithRPCHeader) {
	switch cmd.(type) {
	case *raft.AppendEntriesRequest:
		t.leaderConn.Store(c)
	case *raft.RequestPreVoteRequest:
		if last := t.leaderConn.Load(); last != nil && last.peer == c.peer {
			t.leaderConn.CompareAndSwap(last, nil)
		}
	}
}

// IsLeaderConnected reports whether node was the last to call as the group's leader, has not asked for a pre-vote
// since, and the connection of that call is still open. A later connection does not count, because it may be from a
// restarted process. False does not prove that the node has stopped leading.
func (t *transport) IsLeaderConnected(node string) bool {
	c := t.leaderConn.Load()
	return c != nil && c.peer.Name == node && !c.closed.Load()
}
