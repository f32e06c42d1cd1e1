package rpc

import (
	"context"
	"math"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/rpcpb"
)

// Each import of a refresh token asks the leaders of all shards for the holders of its grant. So one
// request can ask a node for all shards that it leads, and for the grants of many imports.

// HoldersQuery asks for the holders of a grant in one or more shards.
type HoldersQuery struct {
	Shards []int
	Grant  model.GrantQuery
}

// Held is how many accounts of some shards hold a grant.
type Held struct {
	Count  int
	Shards []int // that were counted
}

// holdersAtOnce is a LeaderAPI that answers several queries in one call: another node.
type holdersAtOnce interface {
	holders(ctx context.Context, queries []HoldersQuery) ([]Held, error)
}

// CountHolders answers one or more queries in their order, each for those of its shards that o can count. A query
// fails if o cannot count its first shard. The answers end before that query, and CountHolders returns the error if
// there is none. A node of version 1.4.0 answers only the first query.
func CountHolders(ctx context.Context, o LeaderAPI, queries ...HoldersQuery) ([]Held, error) {
	if n, ok := o.(holdersAtOnce); ok {
		return n.holders(ctx, queries)
	}
	answers := make([]Held, 0, len(queries))
	for _, q := range queries {
		held, err := countInShards(ctx, o, q)
		if err != nil && len(answers) == 0 {
			return nil, err
		}
		if err != nil {
			break
		}
		answers = append(answers, held)
	}
	return answers, nil
}

func countInShards(ctx context.Context, o LeaderAPI, q HoldersQuery) (Held, error) {
	held := Held{Shards: make([]int, 0, len(q.Shards))}
	for i, shard := range q.Shards {
		switch n, err := o.HoldersInShard(ctx, shard, q.Grant); {
		case err == nil:
			held.Count += n
			held.Shards = append(held.Shards, shard)
		case i == 0:
			return Held{}, err
		}
	}
	return held, nil
}

// HoldersInShard implements LeaderAPI.
func (n otherNode) HoldersInShard(ctx context.Context, shard int, q model.GrantQuery) (int, error) {
	answers, err := n.holders(ctx, []HoldersQuery{{Shards: []int{shard}, Grant: q}})
	if err != nil {
		return 0, err
	}
	return answers[0].Count, nil
}

func (n otherNode) holders(ctx context.Context, queries []HoldersQuery) ([]Held, error) {
	m := toHoldersRequest(queries[0])
	for _, q := range queries[1:] {
		m.FurtherRequests = append(m.FurtherRequests, toHoldersRequest(q))
	}
	return ask(ctx, n, &rpcpb.Request{Kind: &rpcpb.Request_Holders{Holders: m}}, (*rpcpb.Response).GetHolders, func(first *rpcpb.Holders) []Held {
		all := append([]*rpcpb.Holders{first}, first.GetFurtherAnswers()...)
		answers := make([]Held, min(len(all), len(queries)))
		for i := range answers {
			shards := append(queries[i].Shards[:1:1], convertAll[int](all[i].GetFurtherShards())...)
			answers[i] = Held{Count: int(all[i].GetCount()), Shards: shards}
		}
		return answers
	})
}

func answerHolders(ctx context.Context, o LeaderAPI, m *rpcpb.HoldersRequest) (*rpcpb.Response, error) {
	queries := append(make([]HoldersQuery, 0, 1+len(m.GetFurtherRequests())), fromHoldersRequest(m))
	for _, further := range m.GetFurtherRequests() {
		queries = append(queries, fromHoldersRequest(further))
	}
	answers, err := CountHolders(ctx, o, queries...)
	if err != nil {
		return nil, err
	}
	all := make([]*rpcpb.Holders, len(answers))
	for i, held := range answers {
		all[i] = &rpcpb.Holders{Count: toCount(held.Count), FurtherShards: convertAll[uint32](held.Shards[1:])}
	}
	all[0].FurtherAnswers = all[1:]
	return &rpcpb.Response{Kind: &rpcpb.Response_Holders{Holders: all[0]}}, nil
}

func toHoldersRequest(query HoldersQuery) *rpcpb.HoldersRequest {
	shards, q := query.Shards, query.Grant
	m := &rpcpb.HoldersRequest{
		Shard: uint32(shards[0]), FurtherShards: convertAll[uint32](shards[1:]), GrantId: q.ID, But: toRef(q.But), AtMost: toCount(q.AtMost),
		Resume: q.Resume, WithReplaced: q.WithReplaced, TokenHashes: q.TokenHashes, ConsentedSince: toTime(q.ConsentedSince),
		OrGrantId: q.OrID,
	}
	putCandidates(m, q.Candidates)
	return m
}

func fromHoldersRequest(m *rpcpb.HoldersRequest) HoldersQuery {
	q := model.GrantQuery{
		ID: m.GetGrantId(), OrID: m.GetOrGrantId(), But: fromRef(m.GetBut()), AtMost: int(min(m.GetAtMost(), math.MaxInt32)),
		Resume: m.GetResume(), WithReplaced: m.GetWithReplaced(), TokenHashes: m.GetTokenHashes(), ConsentedSince: fromTime(m.GetConsentedSince()),
	}
	if c, ok := candidatesOf(m); ok {
		q.ID = nil
		q.Candidates = c
	}
	return HoldersQuery{Shards: append([]int{int(m.GetShard())}, convertAll[int](m.GetFurtherShards())...), Grant: q}
}

// [model.Candidates] travel as a grant id that consists of one of these prefixes and the integration's id. That is longer
// than the id of a real grant, so a version that does not know a prefix finds no holder.
var candidatePrefixes = map[model.CandidateKind]string{
	model.AllActive:      "the grants of all active accounts of the integration ",
	model.AwaitingPerson: "the unidentified grants of the integration ",
	model.LackingPerson:  "the grants without a person of the integration ",
}

func putCandidates(m *rpcpb.HoldersRequest, c model.Candidates) {
	if c.Integration == "" {
		return
	}
	m.GrantId = []byte(candidatePrefixes[c.Kind] + c.Integration)
	m.Server = c.Server
	m.WithoutLookups = !c.LookUp
}

func candidatesOf(m *rpcpb.HoldersRequest) (c model.Candidates, ok bool) {
	grantID := string(m.GetGrantId())
	for kind, prefix := range candidatePrefixes {
		if id, ok := strings.CutPrefix(grantID, prefix); ok {
			looksUp := kind == model.AwaitingPerson && !m.GetWithoutLookups()
			return model.Candidates{Integration: id, Server: m.GetServer(), Kind: kind, LookUp: looksUp}, true
		}
	}
	return c, false
}

func convertAll[To, From int | uint32](from []From) []To {
	to := make([]To, len(from))
	for i, n := range from {
		to[i] = To(n)
	}
	return to
}
