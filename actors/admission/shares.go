package admission

import "slices"

// Shares divides a provider's limits among the nodes, in proportion to the shards that they lead.
type Shares struct {
	// shards has the number of shards of each leader, in an order on which all nodes agree. None is 0.
	shards []int
	// own is this node's index in shards.
	own int
}

// SharesOf returns a node's shares, given the leader of each shard. A node that leads none counts as leading one.
func SharesOf(node string, leaders []string) (s Shares) {
	if leaders = slices.Clone(leaders); !slices.Contains(leaders, node) {
		leaders[0] = node
	}
	slices.Sort(leaders)
	for i, leader := range leaders {
		if i == 0 || leader != leaders[i-1] {
			s.shards = append(s.shards, 0)
		}
		last := len(s.shards) - 1
		s.shards[last]++
		if leader == node {
			s.own = last
		}
	}
	return s
}

func (s Shares) total() (shards int) {
	for _, n := range s.shards {
		shards += n
	}
	return shards
}

// OfRate returns this node's part of a rate.
func (s Shares) OfRate(rate float64) float64 {
	return rate * float64(s.shards[s.own]) / float64(s.total())
}

// OfCount returns this node's part of a number of requests, which is at least one unless the number is 0. The parts
// are rounded down, and each request that is left goes to the node that has the fewest for its shards.
func (s Shares) OfCount(requests int) int {
	parts, left, total := make([]int, len(s.shards)), requests, s.total()
	for i, shards := range s.shards {
		parts[i] = max(1, requests/total*shards+requests%total*shards/total)
		left -= parts[i]
	}
	for ; left > 0; left-- {
		fewest := 0
		for i, shards := range s.shards {
			if parts[i]*s.shards[fewest] < parts[fewest]*shards {
				fewest = i
			}
		}
		parts[fewest]++
	}
	return min(requests, parts[s.own])
}
