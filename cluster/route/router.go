package route

import (
	"context"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors/refreshqueue"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
)

// Config configures a Router. Its functions are called for each request and must not
// block.
type Config struct {
	Self    string // this node's name
	Shards  int
	ShardOf func(model.Ref) int
	Local   Local
	Leased  Leased // nil: this node answers only for the shards that it leads
	Peers   Peers
	// ExchangerAt returns the exchanger of this node or of another one.
	ExchangerAt func(node string) rpc.Exchanger
	// Leader returns the node that leads a shard, as far as this node knows, and its
	// term. Without a name, this node has a replica and knows no leader now. With a
	// name and term 0, this node has no replica and names the node that should lead.
	Leader func(shard int) (node string, term uint64)
	// Replicas returns the nodes that hold a replica of a shard, in any order.
	Replicas func(shard int) []string
	// LocalReplica reports whether this node holds a replica of a shard.
	LocalReplica func(shard int) bool

	// IsDead reports whether a node is known to be dead; nil: none is.
	IsDead func(node string) bool
	// IsClosing reports whether a tenant is being deleted; nil: none is. The leader of an account
	// may not know that yet.
	IsClosing func(tenant string) bool

	// Isolated reports whether this node has known no leader of any shard for longer than
	// an election takes, as when it is cut off from the others. Requests then do not
	// wait long for a leader. nil: never.
	Isolated func() bool
	// JustReturned reports whether this node has just started or resumed. If it knows no leader then, there
	// probably is one, and its own replica may be far behind. nil: never.
	JustReturned func() bool
	// Gate holds callers with expired tokens back while the processors are saturated. nil: one for this process.
	Gate *refreshqueue.Gate
	// Overloaded counts the callers that the gate refuses. It may be nil.
	Overloaded *atomic.Int64

	// Reach is how long the leader may take before a replica is asked instead. Default 1
	// s.
	Reach time.Duration
	// Wait bounds requests whose context has no deadline. Default 30 s.
	Wait time.Duration
}

// Router sends requests to the leaders of shards. It implements model.Accounts; its
// methods may be called concurrently.
type Router struct {
	cfg      Config
	counters Counters
	learned  []atomic.Pointer[target] // by shard: the leader that other nodes named
	asking   atomic.Int64             // requests that wait for a leader, or for its answer
	// tokenCallers counts the calls of Token that are under way.
	tokenCallers atomic.Int64
	// holdersBatchers has a *holdersBatcher for the name of each node that was asked.
	holdersBatchers sync.Map
}

// Counters count since the start of the process. They may be read at any time.
type Counters struct {
	Forwarded atomic.Int64 // requests sent to another node
	Retried   atomic.Int64 // tries after the first
	Replica   atomic.Int64 // tokens answered by a replica
	Unreached atomic.Int64 // requests that finished without the leader's answer
	Unknown   atomic.Int64 // those of Unreached that may have been carried out

	// Requests for tokens, by whether this node led the shard, answered under a read lease, or had
	// to ask another node.
	TokensAsLeader, TokensLeased, TokensForwarded atomic.Int64
}

// New returns a router.
func New(c Config) *Router {
	if c.Reach == 0 {
		c.Reach = time.Second
	}
	if c.Wait == 0 {
		c.Wait = 30 * time.Second
	}
	if c.Isolated == nil {
		c.Isolated = func() bool { return false }
	}
	if c.JustReturned == nil {
		c.JustReturned = func() bool { return false }
	}
	if c.Gate == nil {
		c.Gate = refreshqueue.NewGate(runtime.GOMAXPROCS(0), refreshqueue.Yield)
	}
	if c.Overloaded == nil {
		c.Overloaded = new(atomic.Int64)
	}
	if c.IsClosing == nil {
		c.IsClosing = func(string) bool { return false }
	}
	if c.IsDead == nil {
		c.IsDead = func(string) bool { return false }
	}
	return &Router{cfg: c, learned: make([]atomic.Pointer[target], c.Shards)}
}

// Counters returns the live counters.
func (r *Router) Counters() *Counters { return &r.counters }

// at returns this node or another one.
func (r *Router) at(node string) rpc.LeaderAPI {
	if node == r.cfg.Self {
		return r.cfg.Local
	}
	return r.cfg.Peers.At(node)
}

// leads reports whether this node leads the shard, as far as it knows.
func (r *Router) leads(shard int) bool {
	node, _ := r.cfg.Leader(shard)
	return node == r.cfg.Self && node != ""
}

// mayHoldLease reports whether a read lease may let this node answer for a shard.
func (r *Router) mayHoldLease(shard int) bool { return r.cfg.Leased != nil && !r.leads(shard) }

// NarrowToken gets a narrow token from the leader, because no replica has one.
func (r *Router) NarrowToken(ctx context.Context, ref model.Ref, n model.NarrowRequest) (model.Token, error) {
	if r.cfg.IsClosing(ref.Tenant) {
		return model.Token{}, model.ErrClosing
	}
	return change(ctx, r, &request[model.Token]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.Token, error) {
			return r.at(node).NarrowToken(ctx, ref, n)
		},
	})
}

// Refresh gets a new token from the leader. It waits for a leader until ctx is done.
func (r *Router) Refresh(ctx context.Context, ref model.Ref, stale *uint64) (model.AccountView, error) {
	if r.cfg.IsClosing(ref.Tenant) {
		return model.AccountView{}, model.ErrClosing
	}
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref), idempotent: stale != nil,
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Refresh(ctx, ref, stale)
		},
	})
}

// imported is the answer to an import.
type imported struct {
	account model.AccountView
	created bool
}

// Import makes an account at its leader, or brings new credentials to an existing one.
func (r *Router) Import(ctx context.Context, in model.Import) (model.AccountView, bool, error) {
	i, err := change(ctx, r, &request[imported]{
		shard: r.cfg.ShardOf(in.Ref),
		do: func(ctx context.Context, node string) (i imported, err error) {
			i.account, i.created, err = r.at(node).Import(ctx, in)
			return i, err
		},
	})
	return i.account, i.created, err
}

// ImportNewer makes the leader import credentials that are newer than those of the account. It can be
// repeated, because it does not undo a disconnect.
func (r *Router) ImportNewer(ctx context.Context, in model.Import, trial bool) (model.Imported, error) {
	return change(ctx, r, &request[model.Imported]{
		shard: r.cfg.ShardOf(in.Ref), idempotent: !in.RetryDead,
		do: func(ctx context.Context, node string) (model.Imported, error) {
			return r.at(node).ImportNewer(ctx, in, trial)
		},
	})
}

// Edit makes the shard's leader change the display name, the labels or the user of an account.
func (r *Router) Edit(ctx context.Context, ref model.Ref, e model.Edit) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Edit(ctx, ref, e)
		},
	})
}

// Discard makes the shard's leader revoke a grant that will never be imported.
func (r *Router) Discard(ctx context.Context, in model.Import) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(in.Ref), idempotent: true,
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).Discard(ctx, in)
		},
	})
	return err
}

// Disconnect makes the leader destroy the tokens and revoke the grant as revoke says.
func (r *Router) Disconnect(ctx context.Context, ref model.Ref, revoke model.Revoke) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref),
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Disconnect(ctx, ref, revoke)
		},
	})
}

// Adopt makes the leader take an observed account over.
func (r *Router) Adopt(ctx context.Context, ref model.Ref, step model.Adoption) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref),
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Adopt(ctx, ref, step)
		},
	})
}

// HandBack makes the leader leave the refreshes of an account to another system.
func (r *Router) HandBack(ctx context.Context, ref model.Ref) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref),
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).HandBack(ctx, ref)
		},
	})
}

// RecordHandover makes the shard's leader record a step of an adoption or a hand-back.
func (r *Router) RecordHandover(ctx context.Context, ref model.Ref, step model.HandoverStep) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref),
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).RecordHandover(ctx, ref, step)
		},
	})
}

// Remove makes the leader delete a disconnected account with its history.
func (r *Router) Remove(ctx context.Context, ref model.Ref) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).Remove(ctx, ref)
		},
	})
	return err
}

// NoteHandout makes the leader write into the account's history that an agent is about
// to get a token. No replica can do that: without a leader, agents get no tokens.
func (r *Router) NoteHandout(ctx context.Context, ref model.Ref, to model.Handout) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).NoteHandout(ctx, ref, to)
		},
	})
	return err
}

// NoteLinkFailure makes the leader write into the account's history that a person did not
// authorise the account.
func (r *Router) NoteLinkFailure(ctx context.Context, ref model.Ref, end model.LinkFailure) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).NoteLinkFailure(ctx, ref, end)
		},
	})
	return err
}

// NoteScopeRefusal makes the leader add scopes to those that the account lacks.
func (r *Router) NoteScopeRefusal(ctx context.Context, ref model.Ref, refusal model.ScopeRefusal) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).NoteScopeRefusal(ctx, ref, refusal)
		},
	})
	return err
}

// NoteCalls brings the shard's leader the calls that this node has seen. It is not safe to repeat.
func (r *Router) NoteCalls(ctx context.Context, ref model.Ref, seen model.Calls) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(ref),
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).NoteCalls(ctx, ref, seen)
		},
	})
	return err
}

// Retry has the shard's leader schedule a retry. It is safe to repeat, because at worst the provider
// refuses the credential once more.
func (r *Router) Retry(ctx context.Context, ref model.Ref) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Retry(ctx, ref)
		},
	})
}

// Describe has the shard's leader ask the provider about the account. It is safe to repeat, because that changes
// nothing at the provider.
func (r *Router) Describe(ctx context.Context, ref model.Ref, again bool) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Describe(ctx, ref, again)
		},
	})
}

// CheckCredential has the shard's leader test the account's key or password. It is safe to repeat, because
// a check changes nothing at the provider.
func (r *Router) CheckCredential(ctx context.Context, ref model.Ref) (model.AccountView, error) {
	return change(ctx, r, &request[model.AccountView]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).CheckCredential(ctx, ref)
		},
	})
}

// NoteRevoked notifies the shard's leader that the provider has revoked the account's grant.
func (r *Router) NoteRevoked(ctx context.Context, ref model.Ref, n model.RevocationNotice) (model.NoticeResult, error) {
	return change(ctx, r, &request[model.NoticeResult]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.NoticeResult, error) {
			return r.at(node).NoteRevoked(ctx, ref, n)
		},
	})
}

// CheckGrant has the shard's leader ask the provider whether the account's grant still works.
func (r *Router) CheckGrant(ctx context.Context, ref model.Ref) (model.NoticeResult, error) {
	return change(ctx, r, &request[model.NoticeResult]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (model.NoticeResult, error) {
			return r.at(node).CheckGrant(ctx, ref)
		},
	})
}

// NoteReplaced notifies the shard's leader that a later consent has probably invalidated the account's tokens.
func (r *Router) NoteReplaced(ctx context.Context, ref model.Ref, consent model.LaterConsent) error {
	_, err := change(ctx, r, &request[struct{}]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (struct{}, error) {
			return struct{}{}, r.at(node).NoteReplaced(ctx, ref, consent)
		},
	})
	return err
}

// Offer sends an answer from this node's journal to the leader of its account.
func (r *Router) Offer(ctx context.Context, ref model.Ref, entry []byte) (taken bool, err error) {
	return change(ctx, r, &request[bool]{
		shard: r.cfg.ShardOf(ref), idempotent: true,
		do: func(ctx context.Context, node string) (bool, error) { return r.at(node).Offer(ctx, ref, entry) },
	})
}

// change asks the leader. It waits for a leader until ctx is cancelled.
func change[T any](ctx context.Context, r *Router, q *request[T]) (T, error) {
	ctx, cancel := r.bounded(ctx)
	defer cancel()
	v, err := ask(ctx, r, q)
	return v, r.forCallers(err)
}

// Account returns the record as the leader has it, so that callers read their own
// writes. Under a read lease, this node's replica has that record too. If the leader does not
// answer within Config.Reach, it returns the record of
// a replica. Records of other nodes have no sealed values and no claim.
func (r *Router) Account(ctx context.Context, ref model.Ref) (model.AccountView, error) {
	shard := r.cfg.ShardOf(ref)
	if r.mayHoldLease(shard) {
		if a, ok := r.cfg.Leased.Account(shard, ref); ok {
			return a, nil
		}
	}
	return read(ctx, r, &request[model.AccountView]{
		shard: shard, idempotent: true,
		do: func(ctx context.Context, node string) (model.AccountView, error) {
			return r.at(node).Account(ctx, ref)
		},
	}, func(ctx context.Context) (model.AccountView, bool) {
		return fromReplica(ctx, r, shard, func(ctx context.Context, o rpc.LeaderAPI) (model.AccountView, error) {
			return o.ReplicaAccount(ctx, ref)
		})
	})
}

// History returns a page of history as the leader has it, or else as this node's replica has it.
func (r *Router) History(ctx context.Context, ref model.Ref, below uint64, limit int) (model.History, error) {
	shard := r.cfg.ShardOf(ref)
	return read(ctx, r, &request[model.History]{
		shard: shard, idempotent: true,
		do: func(ctx context.Context, node string) (model.History, error) {
			return r.at(node).History(ctx, ref, below, limit)
		},
	}, func(ctx context.Context) (model.History, bool) {
		if !r.cfg.LocalReplica(shard) {
			return model.History{}, false
		}
		h, err := r.cfg.Local.ReplicaHistory(ctx, ref, below, limit)
		return h, err == nil
	})
}

// reach asks the leader and gives up after Config.Reach.
func reach[T any](ctx context.Context, r *Router, q *request[T]) (T, error) {
	ctx, cancel := r.within(ctx)
	defer cancel()
	return ask(ctx, r, q)
}

// read asks the leader, then a replica, then waits for the leader. A replica
// may lag, so it cannot prove that an account does not exist.
func read[T any](ctx context.Context, r *Router, q *request[T], replica func(context.Context) (v T, found bool)) (T, error) {
	ctx, cancel := r.bounded(ctx)
	defer cancel()
	v, err := reach(ctx, r, q)
	if !isUnreached(err) || ctx.Err() != nil {
		return v, r.forCallers(err)
	}
	if v, found := replica(ctx); found {
		return v, nil
	}
	v, err = ask(ctx, r, q)
	return v, r.forCallers(err)
}

// fromReplica asks the replicas of a shard one after the other, this node's own first, until one has an answer.
func fromReplica[T any](ctx context.Context, r *Router, shard int, get func(context.Context, rpc.LeaderAPI) (T, error)) (v T, found bool) {
	nodes := r.cfg.Replicas(shard)
	if leader, _ := r.cfg.Leader(shard); leader != "" {
		nodes = append(without(nodes, leader), leader) // last: it did not answer just now
	}
	nodes = r.livingFirst(without(nodes, r.cfg.Self))
	if r.cfg.LocalReplica(shard) {
		nodes = slices.Insert(nodes, 0, r.cfg.Self)
	}
	for _, node := range nodes {
		if node != r.cfg.Self && ctx.Err() != nil {
			break
		}
		ctx, cancel := r.within(ctx)
		answer, err := get(ctx, r.at(node))
		cancel()
		if err == nil {
			return answer, true
		}
	}
	return v, false
}

// Accounts returns a page of the accounts of all shards, in order of tenant and id.
func (r *Router) Accounts(ctx context.Context, q model.Query) (model.Page, error) {
	ctx, cancel := r.bounded(ctx)
	defer cancel()
	sources := make([]listing.Source, r.cfg.Shards)
	for shard := range sources {
		sources[shard] = func(ctx context.Context, q model.Query) (model.Page, error) {
			return r.shardAccounts(ctx, shard, q)
		}
	}
	page, err := listing.Merge(ctx, q, sources)
	return page, r.forCallers(err)
}

// shardAccounts returns a page of one shard. Without a read lease it asks the leader first, so that callers
// find the accounts that they just made, and then the replicas.
func (r *Router) shardAccounts(ctx context.Context, shard int, q model.Query) (model.Page, error) {
	if r.mayHoldLease(shard) {
		if page, ok := r.cfg.Leased.ShardAccounts(ctx, shard, q); ok {
			return page, nil
		}
	}
	nodes := without(r.cfg.Replicas(shard), r.cfg.Self)
	if r.cfg.LocalReplica(shard) {
		nodes = WithSelf(nodes, r.cfg.Self, r.cfg.JustReturned())
	}
	leader, _ := r.cfg.Leader(shard)
	page, err := FirstAnswer(ctx, leader, nodes, func(ctx context.Context, node string) (model.Page, error) {
		if node == r.cfg.Self {
			return r.cfg.Local.ShardAccounts(ctx, shard, q)
		}
		ctx, cancel := r.within(ctx)
		defer cancel()
		r.counters.Forwarded.Add(1)
		return r.at(node).ShardAccounts(ctx, shard, q)
	})
	if err != nil {
		return model.Page{}, &unreached{err}
	}
	return page, nil
}

// without returns a copy of nodes without one of them.
func without(nodes []string, node string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return n == node })
}
