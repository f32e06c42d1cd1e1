package client

import (
	"context"
	"sync"
	"time"

	"github.com/grantd/grantd/cluster/ring"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
	"github.com/grantd/grantd/wire/rpcpb"
)

// leadersAge is how long the nodes' word on their shards is used before they are asked again, and how
// long they may take to answer.
const leadersAge = 2 * time.Second

// shardLeaders knows which of an RPC's nodes leads each shard. What it knows may be outdated, which
// costs a detour, because every node forwards what it cannot answer. It asks the nodes in the
// background, and only while the RPC is in use. It is safe for concurrent use.
type shardLeaders struct {
	nodes     []*exchange.Client
	sign      func(*rpcpb.Request)
	questions sync.WaitGroup

	mu      sync.Mutex
	leaders []int // by shard: an index into nodes, or noNode
	asked   time.Time
	closed  bool

	heard    chan struct{} // closed when quickest is final
	quickest int           // the node that answered first; 0 if none did
	failures int           // questions that got no answer
}

const noNode = -1

func newShardLeaders(nodes []*exchange.Client, sign func(*rpcpb.Request)) *shardLeaders {
	return &shardLeaders{nodes: nodes, sign: sign, heard: make(chan struct{})}
}

// of returns the index of the node that leads an account's shard, if that is known. It does not block.
func (s *shardLeaders) of(ref *rpcpb.Ref) (node int, known bool) {
	if len(s.nodes) == 1 {
		return 0, true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.closed && time.Since(s.asked) >= leadersAge {
		s.asked = time.Now()
		for node := range s.nodes {
			s.questions.Go(func() { s.ask(node) })
		}
	}
	if len(s.leaders) == 0 {
		return 0, false
	}
	node = s.leaders[ring.ShardOf(model.Ref{Tenant: ref.GetTenant(), ID: ref.GetId()}, len(s.leaders))]
	return node, node != noNode
}

// firstToAnswer returns a node for requests whose leader is not known, after a call of [shardLeaders.of]. It
// waits until a node has answered, or all have failed. A request to a node that hangs would wait for seconds.
func (s *shardLeaders) firstToAnswer(ctx context.Context) int {
	select {
	case <-s.heard:
		return s.quickest
	case <-ctx.Done():
		return 0
	}
}

// noteOutcome counts the end of a question to a node, for firstToAnswer.
func (s *shardLeaders) noteOutcome(node int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.settle(node)
	} else if s.failures++; s.failures >= len(s.nodes) {
		s.settle(0)
	}
}

// settle decides what firstToAnswer returns, unless that is decided. The caller holds s.mu.
func (s *shardLeaders) settle(node int) {
	select {
	case <-s.heard:
	default:
		s.quickest = node
		close(s.heard)
	}
}

// ask finds out which shards a node leads. A node that does not answer, or that runs a version without
// this request, counts as leading none.
func (s *shardLeaders) ask(node int) {
	ctx, cancel := context.WithTimeout(context.Background(), leadersAge)
	defer cancel()
	q := &rpcpb.Request{Kind: &rpcpb.Request_LedShards{LedShards: &rpcpb.LedShardsRequest{}}}
	s.sign(q)
	resp, err := s.nodes[node].Do(ctx, q)
	s.set(node, resp.GetLedShards())
	s.noteOutcome(node, err)
}

// forget makes a node count as leading no shard, until it is asked again.
func (s *shardLeaders) forget(node int) { s.set(node, nil) }

// set replaces what is known about the shards of a node.
func (s *shardLeaders) set(node int, told *rpcpb.LedShards) {
	s.mu.Lock()
	defer s.mu.Unlock()
	resized := false
	if n := int(told.GetShards()); n > 0 && n <= ring.MaxShards && n != len(s.leaders) {
		s.leaders, resized = make([]int, n), true
	}
	for shard, leader := range s.leaders {
		if resized || leader == node {
			s.leaders[shard] = noNode
		}
	}
	for _, shard := range told.GetLed() {
		if uint64(shard) < uint64(len(s.leaders)) {
			s.leaders[shard] = node
		}
	}
}

// close waits for the questions under way, which end when the nodes' connections are closed.
func (s *shardLeaders) close() {
	s.mu.Lock()
	s.closed = true
	s.settle(0)
	s.mu.Unlock()
	s.questions.Wait()
}
