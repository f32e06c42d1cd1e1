package route

import (
	"context"
	"slices"
	"sync"

	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/coalesce"
)

// countAtOnce bounds how many shards are asked at the same time.
const countAtOnce = 8

// Holders counts the active accounts of all shards that hold a grant. The leader of each
// shard counts, because it has all commits. If one leader does not answer, Holders
// fails.
func (r *Router) Holders(ctx context.Context, q model.GrantQuery) (int, error) {
	held := r.holdersByNode(ctx, q)
	if held.Count >= q.AtMost {
		return q.AtMost, nil
	}
	more, err := r.count(ctx, r.shardsBut(held.Shards), q.AtMost-held.Count, func(shard int) *request[int] {
		return &request[int]{
			shard: shard, idempotent: true,
			do: func(ctx context.Context, node string) (int, error) { return r.at(node).HoldersInShard(ctx, shard, q) },
		}
	})
	return held.Count + more, err
}

// holdersByNode asks each node once for all shards that it seems to own. Shards that it does not count
// are missing in the result, whatever the reason.
func (r *Router) holdersByNode(ctx context.Context, q model.GrantQuery) (held rpc.Held) {
	led := make(map[string][]int)
	for shard := range r.cfg.Shards {
		if node, _ := r.cfg.Leader(shard); node != "" {
			led[node] = append(led[node], shard)
		}
	}
	ctx, cancel := r.within(ctx)
	defer cancel()
	var mu sync.Mutex
	var wg sync.WaitGroup
	for node, shards := range led {
		wg.Go(func() {
			one, err := r.holdersAt(ctx, node, rpc.HoldersQuery{Shards: shards, Grant: q})
			if err != nil {
				return
			}
			mu.Lock()
			defer mu.Unlock()
			held.Shards = append(held.Shards, one.Shards...)
			if held.Count += one.Count; held.Count >= q.AtMost {
				cancel()
			}
		})
	}
	wg.Wait()
	return held
}

// holdersAt asks the node that seems to lead a query's shards. Queries that only read the index of grants share their
// requests, because a bulk import has hundreds of them under way. The others may wait for a write, a key or a provider.
func (r *Router) holdersAt(ctx context.Context, node string, q rpc.HoldersQuery) (rpc.Held, error) {
	readsOnlyIndex := !q.Grant.Resume && len(q.Grant.TokenHashes) == 0 && q.Grant.Candidates.Integration == ""
	if readsOnlyIndex {
		answers, index, err := r.holdersBatcherOf(node).Do(ctx, q)
		if err != nil {
			return rpc.Held{}, err
		}
		if index < len(answers) {
			return answers[index], nil
		}
	}
	answers, err := r.askHolders(ctx, []rpc.HoldersQuery{q})
	if err != nil {
		return rpc.Held{}, err
	}
	return answers[0], nil
}

type holdersBatcher = coalesce.Batcher[rpc.HoldersQuery, []rpc.Held]

func (r *Router) holdersBatcherOf(node string) *holdersBatcher {
	b, ok := r.holdersBatchers.Load(node)
	if !ok {
		b, _ = r.holdersBatchers.LoadOrStore(node, coalesce.New(r.askHolders))
	}
	return b.(*holdersBatcher)
}

// askHolders asks the leader of the first query's first shard once; see [rpc.CountHolders].
func (r *Router) askHolders(ctx context.Context, queries []rpc.HoldersQuery) ([]rpc.Held, error) {
	s := search{r: r, shard: queries[0].Shards[0]}
	return try(ctx, &s, &request[[]rpc.Held]{
		idempotent: true,
		do: func(ctx context.Context, node string) ([]rpc.Held, error) {
			return rpc.CountHolders(ctx, r.at(node), queries...)
		},
	}, s.next())
}

// shardsBut returns all shards except some.
func (r *Router) shardsBut(some []int) (others []int) {
	slices.Sort(some)
	for shard := range r.cfg.Shards {
		if _, is := slices.BinarySearch(some, shard); !is {
			others = append(others, shard)
		}
	}
	return others
}

// count adds up the answers of the leaders of shards, up to atMost. If one leader
// does not answer, it fails.
func (r *Router) count(ctx context.Context, shards []int, atMost int, of func(shard int) *request[int]) (int, error) {
	ctx, cancel := r.bounded(ctx)
	defer cancel()
	ctx, enough := context.WithCancel(ctx)
	defer enough()

	var mu sync.Mutex
	var failed error
	total := 0
	count := func(n int, err error) {
		mu.Lock()
		defer mu.Unlock()
		if err != nil && failed == nil {
			failed = err
		}
		if total += n; total >= atMost || failed != nil {
			enough()
		}
	}
	places := make(chan struct{}, countAtOnce)
	var wg sync.WaitGroup
	for _, shard := range shards {
		places <- struct{}{}
		wg.Go(func() {
			defer func() { <-places }()
			count(ask(ctx, r, of(shard)))
		})
	}
	wg.Wait()
	if total >= atMost {
		return atMost, nil
	}
	return total, r.forCallers(failed)
}
