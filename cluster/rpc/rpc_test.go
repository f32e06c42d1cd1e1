package rpc_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
	"github.com/grantd/grantd/wire/rpcpb"
)

var laterConsent = model.LaterConsent{Generation: 7, AccessHash: []byte("access"), RefreshHash: []byte("refresh"), IsForOtherAccount: true}

// call is a request to another node.
type call struct {
	name string
	do   func(ctx context.Context, p *rpc.Peers) (any, error)
	got  []any // the arguments that the other node gets
	want any
}

func calls() []call {
	seven := uint64(7)
	in := model.Import{
		Ref: crm, Integration: "github", Credential: model.Slots{Kind: model.KindOAuth2, Access: model.NewSecret(canary), Renewal: model.NewSecret(canary + "2"), Username: "u"}.Unpack(), Scopes: []string{"a"}, ExpiresAt: noon,
		RefreshExpiresAt: noon.Add(time.Hour), TokenType: "Bearer", RequestedScopes: []string{"a", "b"}, Variables: map[string]string{"shop": "acme"},
		DisplayName: "Acme Corp", Facts: map[string]string{"realm_id": "7"}, Subject: []byte("hash"), GrantID: []byte("grant"), SecondGrantID: []byte("grants"), Aliases: [][]byte{[]byte("other")}, AllowOtherIdentity: true, Reauthorise: true, RetryDead: true,
	}
	in.ExpiryStated, in.Replace = true, true
	step := model.HandoverStep{State: model.HandoverWriting, Generation: 7, Delivery: "second", Previous: "first"}
	observed := in
	observed.Observed = true
	bare := model.Import{ // empty lists, which nil is not: nil means unchanged
		Ref: crm, Integration: "github", Credential: model.APIKey{Key: model.NewSecret(canary)}, Variables: map[string]string{}, RequestedScopes: []string{},
	}
	q := model.Query{Tenant: "acme", State: model.StateActive, Integration: "slack", After: crm, Limit: 10}
	matching := q
	matching.Match = model.Match{Facts: map[string]string{"team_id": "T1"}, Variables: map[string]string{"shop": "acme"}, GrantID: []byte("grant")}
	notice := model.RevocationNotice{OccurredAt: noon, Reason: "app_uninstalled", Generation: 7}
	slack := sample()
	slack.Ref, slack.Integration = model.Ref{Tenant: "acme", ID: "sl"}, "slack"
	tok := model.Token{Kind: model.KindOAuth2, Secret: model.NewSecret(canary), Username: "u", TokenType: "Bearer", ExpiresAt: noon, Scopes: []string{"a"}, Generation: 7}
	copied := tok
	copied.Replica = true
	another := model.GrantQuery{ID: []byte("another"), But: crm, AtMost: 1}
	holding := model.GrantQuery{ID: []byte("grant"), OrID: []byte("token"), But: crm, AtMost: 5, TokenHashes: [][]byte{[]byte("hash")}}
	status := model.RequestQuery{Ref: crm, Attempt: "at", Boot: "boot", Generation: 6}
	told := []model.Event{
		{ID: "e1", Type: model.EventMisconfigured, At: noon, Reason: "invalid_client", Integration: "github"},
		{ID: "e2", Type: model.EventAuthError, Ref: crm, At: noon, Reason: "r", Generation: 7, Incident: "i1", Integration: "github", DisplayName: "Acme Corp"},
	}
	all := []call{
		{"token", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Token(ctx, crm, time.Minute) }, []any{crm, time.Minute}, tok},
		{"replica token", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").ReplicaToken(ctx, crm, 0) }, []any{crm, time.Duration(0)}, copied},
		{"refresh", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Refresh(ctx, crm, &seven) }, []any{crm, &seven}, sample()},
		{"refresh, anyhow", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Refresh(ctx, crm, nil) }, []any{crm, (*uint64)(nil)}, sample()},
		{"import", func(ctx context.Context, p *rpc.Peers) (any, error) {
			a, created, err := p.At("n2").Import(ctx, in)
			if err == nil && !created {
				err = errors.New("not created")
			}
			return a, err
		}, []any{in}, sample()},
		{"import, variables taken away", func(ctx context.Context, p *rpc.Peers) (any, error) {
			a, _, err := p.At("n2").Import(ctx, bare)
			return a, err
		}, []any{bare}, sample()},
		{"import of what may be older", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").ImportNewer(ctx, in, true)
		}, []any{in, true}, model.Imported{Account: sample(), Result: model.ImportKept, Kept: model.KeptNewer}},
		{"import of an observed account", func(ctx context.Context, p *rpc.Peers) (any, error) {
			a, _, err := p.At("n2").Import(ctx, observed)
			return a, err
		}, []any{observed}, sample()},
		{"import of an observed account that may be older", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").ImportNewer(ctx, observed, true)
		}, []any{observed, true}, model.Imported{Account: sample(), Result: model.ImportKept, Kept: model.KeptNewer}},
		{"adopt", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").Adopt(ctx, crm, model.Adoption{Refresh: true, SourceStopped: true})
		}, []any{crm, model.Adoption{Refresh: true, SourceStopped: true}}, sample()},
		{"rename", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").Edit(ctx, crm, model.Edit{DisplayName: new("Acme")})
		}, []any{crm, model.Edit{DisplayName: new("Acme")}}, sample()},
		{"edit", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").Edit(ctx, crm, model.Edit{User: "ann", Labels: map[string]string{}})
		}, []any{crm, model.Edit{User: "ann", Labels: map[string]string{}}}, sample()},
		{"discard", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.At("n2").Discard(ctx, model.Import{Ref: crm, User: "ann"})
		}, []any{crm, "ann"}, nil},
		{"hand back", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").HandBack(ctx, crm) }, []any{crm}, sample()},
		{"handover", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").RecordHandover(ctx, crm, step) }, []any{crm, step}, sample()},
		{"check of a credential", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").CheckCredential(ctx, crm) }, []any{crm}, sample()},
		{"describe", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Describe(ctx, crm, false) }, []any{crm}, sample()},
		{"retry", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Retry(ctx, crm) }, []any{crm}, sample()},
		{"replaced grant", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.At("n2").NoteReplaced(ctx, crm, laterConsent)
		}, []any{crm, laterConsent}, nil},
		{"check of a grant", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").CheckGrant(ctx, crm) }, []any{crm}, model.NoticeChecking},
		{"notice", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").NoteRevoked(ctx, crm, notice) }, []any{crm, notice}, model.NoticeNewer},
		{"disconnect for a transfer", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").DisconnectForTransfer(ctx, crm, 7)
		}, []any{crm, uint64(7)}, sample()},
		{"disconnect after a leak", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").DisconnectLeaked(ctx, crm, time.Unix(1000, 0))
		}, []any{crm, int64(1000)}, sample()},
		{"disconnect", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Disconnect(ctx, crm, "") }, []any{crm, model.RevokeAuto}, sample()},
		{"disconnect, leave the grant", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").Disconnect(ctx, crm, model.RevokeNever)
		}, []any{crm, model.RevokeNever}, sample()},
		{"holders", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").HoldersInShard(ctx, 3, holding)
		}, []any{3, holding}, 2},
		{"holders in several shards", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return rpc.CountHolders(ctx, p.At("n2"), rpc.HoldersQuery{Shards: []int{3, 5, 6}, Grant: holding})
		}, []any{3, holding, 5, holding, 6, holding}, []rpc.Held{{Count: 6, Shards: []int{3, 5, 6}}}},
		{"holders of several grants", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return rpc.CountHolders(ctx, p.At("n2"), rpc.HoldersQuery{Shards: []int{3}, Grant: holding}, rpc.HoldersQuery{Shards: []int{5, 6}, Grant: another})
		}, []any{3, holding, 5, another, 6, another}, []rpc.Held{{Count: 2, Shards: []int{3}}, {Count: 4, Shards: []int{5, 6}}}},
		{"users", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Users(ctx, 3, "github") }, []any{3, "github"}, 3},
		{"account", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").Account(ctx, crm) }, []any{crm}, sample()},
		{"history", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").History(ctx, crm, 8, 20) }, []any{crm, uint64(8), 20},
			model.History{Next: 4, Lines: []model.NumberedLine{{Number: 5, Line: model.Line{At: noon, What: model.WhatRefreshed, Reason: "r", Detail: "d", Generation: 7, Attempt: "at", Node: "n1"}}}}},
		{"a shard's accounts", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.At("n2").ShardAccounts(ctx, 3, q) }, []any{3, q},
			model.Page{Accounts: []model.AccountView{slack}, Next: model.Ref{Tenant: "z", ID: "z"}}},
		{"a shard's accounts that match", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").ShardAccounts(ctx, 3, matching)
		}, []any{3, matching},
			model.Page{Accounts: []model.AccountView{slack}, Next: model.Ref{Tenant: "z", ID: "z"}}},
		{"fate", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.RequestStatus(ctx, "n2", status) }, []any{status},
			model.RequestStatus{State: model.RequestAnswered, Entry: []byte(canary), Remaining: 1500 * time.Millisecond, Ended: true}},
		{"offer", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.At("n2").Offer(ctx, crm, []byte(canary))
		}, []any{canary}, true},
		{"handout", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.At("n2").NoteHandout(ctx, crm, model.Handout{Agent: "bot", Key: "k1", Generation: 7})
		}, []any{crm, model.Handout{Agent: "bot", Key: "k1", Generation: 7}}, nil},
		{"end of a link", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.At("n2").NoteLinkFailure(ctx, crm, model.LinkFailure{Event: "e1", What: model.WhatLinkDenied, Reason: "r"})
		}, []any{crm, model.LinkFailure{Event: "e1", What: model.WhatLinkDenied, Reason: "r"}}, nil},
		{"remove", func(ctx context.Context, p *rpc.Peers) (any, error) { return nil, p.At("n2").Remove(ctx, crm) }, []any{crm}, nil},
		{"failed calls", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.At("n2").NoteCalls(ctx, crm, *sample().Calls)
		}, []any{crm, *sample().Calls}, nil},
		{"refused for lack of scopes", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.At("n2").NoteScopeRefusal(ctx, crm, model.ScopeRefusal{Generation: 7, Scopes: []string{"admin"}})
		}, []any{crm, model.ScopeRefusal{Generation: 7, Scopes: []string{"admin"}}}, nil},
		{"put", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.MetaAt("n2").Put(ctx, "setting/x", 3, []byte(canary))
		}, []any{"setting/x", uint64(3), canary}, uint64(9)},
		{"put and tell", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.MetaAt("n2").PutWithEvents(ctx, "setting/x", 3, []byte(canary), told)
		}, []any{"setting/x", uint64(3), canary, told}, uint64(9)},
		{"emit", func(ctx context.Context, p *rpc.Peers) (any, error) { return nil, p.MetaAt("n2").Emit(ctx, told...) }, []any{told}, nil},
		{"delete", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return nil, p.MetaAt("n2").Delete(ctx, "setting/x", 3)
		}, []any{"setting/x", uint64(3)}, nil},
		{"outbox", func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.Outbox(ctx, "n2", 65535, 8, 20, 1500*time.Millisecond)
		}, []any{uint16(65535), model.EventPos(8), 20, 1500 * time.Millisecond},
			rpc.OutboxPage{First: 2, Last: 9, Events: []model.StoredEvent{{Pos: 9, Revision: 77, Event: told[1]}}}},
		{"status", func(ctx context.Context, p *rpc.Peers) (any, error) { return p.Status(ctx, "n2", 3, 65535) }, []any{[]uint16{3, 65535}},
			[]rpc.GroupStatus{{Group: 3, Applied: 10, Last: 12, Voters: []string{"n1", "n2"}, Learners: []string{"n3"}, MembersIndex: 8, Leader: "n1", Term: 5}}},
	}
	for about, got := range topics {
		all = append(all, call{string(about), func(ctx context.Context, p *rpc.Peers) (any, error) {
			return p.Ask(ctx, "n2", about, 65535, []byte(`"which"`))
		}, got, []byte("about " + about)})
	}
	return all
}

// topics has what another node gets of the question "which" about group 65535. The messages of
// some topics have no group, and that of one has no question.
var topics = map[rpc.Topic][]any{
	rpc.Join:        {uint16(0), `"which"`},
	rpc.Promise:     {uint16(0), `"which"`},
	rpc.Release:     {uint16(0), `"which"`},
	rpc.Deliveries:  {uint16(65535), `"which"`},
	rpc.Replay:      {uint16(65535), `"which"`},
	rpc.Sealed:      {uint16(0), `"which"`},
	rpc.AuditAppend: {uint16(65535), `"which"`},
	rpc.AuditRead:   {uint16(65535), `"which"`},
	rpc.Health:      {uint16(0), "null"},
	rpc.Fitness:     {uint16(0), `"which"`},
}

// equal compares values that may hold secrets.
func equal(a, b any) bool {
	reveal := func(v any) any {
		switch v := v.(type) {
		case model.Token:
			return []any{v.Kind, v.Secret.Reveal(), v.Username, v.TokenType, v.ExpiresAt, v.Scopes, v.Generation, v.Replica}
		case model.Import:
			return []any{v.Ref, v.Integration, v.Kind(), v.Credential.Pack().Access.Reveal(), v.Credential.Pack().Renewal.Reveal(), v.Credential.Pack().Username, v.Scopes, v.ExpiresAt, v.RefreshExpiresAt, v.TokenType,
				v.DisplayName, v.RequestedScopes, v.Variables, v.Facts, v.Subject, v.Aliases, v.AllowOtherIdentity, v.Reauthorise, v.RetryDead}
		}
		return v
	}
	return reflect.DeepEqual(reveal(a), reveal(b))
}

func TestRequestsAndAnswersArriveUnchanged(t *testing.T) {
	inRig(t, rpc.RoleNode, func(t *testing.T, w *world, r *rig) {
		for _, c := range calls() {
			w.got = nil
			got, err := c.do(t.Context(), r.peers)
			if err != nil || !equal(got, c.want) {
				t.Errorf("%s answered %+v, %v; want %+v", c.name, got, err, c.want)
			}
			if len(w.got) != len(c.got) {
				t.Errorf("%s asked %+v", c.name, w.got)
				continue
			}
			for i := range c.got {
				if !equal(w.got[i], c.got[i]) {
					t.Errorf("%s asked for %+v, want %+v", c.name, w.got[i], c.got[i])
				}
			}
		}
		if s := r.log.String(); s != "" {
			t.Errorf("logged: %s", s)
		}
	})
}

// Release 0.1 sends DisconnectAs only if the caller chose what happens to the grant.
func TestPlainDisconnectIsAnswered(t *testing.T) {
	inRig(t, rpc.RoleNode, func(t *testing.T, w *world, r *rig) {
		m, err := r.raw.Do(t.Context(), &rpcpb.Request{Kind: &rpcpb.Request_Disconnect{Disconnect: &rpcpb.Ref{Tenant: "acme", Id: "crm"}}})
		if err != nil || m.GetAccount().GetRef().GetId() != "crm" || !reflect.DeepEqual(w.got, []any{crm, model.RevokeAuto}) {
			t.Errorf("code %v, %v; asked %v", m.GetError().GetCode(), err, w.got)
		}
	})
}

func TestErrorsArriveUnchanged(t *testing.T) {
	inRig(t, rpc.RoleNode, func(t *testing.T, w *world, r *rig) {
		ask := func(err error) error {
			w.err = err
			_, got := r.peers.At("n2").Account(t.Context(), crm)
			return got
		}
		for _, s := range []error{
			model.ErrNotFound, model.ErrNeedsReauth, model.ErrDisconnected, model.ErrExists, model.ErrProviderUnavailable,
			model.ErrMisconfigured, model.ErrNoQuorum, model.ErrOverloaded, model.ErrConflict, model.ErrUnknownOutcome,
			model.ErrSealed, model.ErrInvalid, model.ErrBadName, context.DeadlineExceeded, context.Canceled,
		} {
			if got := ask(s); got != s {
				t.Errorf("%v came out as %v", s, got)
			}
			wrapped := fmt.Errorf("field x: %w", s)
			if got := ask(wrapped); !errors.Is(got, s) || !strings.Contains(got.Error(), wrapped.Error()) {
				t.Errorf("%v came out as %v", wrapped, got)
			}
			u := &model.Unavailable{Err: s, Reason: "why", RetryAfter: 1500 * time.Millisecond, Cause: "of_a_later_version", Scope: model.ScopeHost, Incident: "i1"}
			if got := ask(u); !reflect.DeepEqual(got, u) {
				t.Errorf("%v came out as %#v", u, got)
			}
		}
		if got := ask(fmt.Errorf("propose: %w", model.ErrNotLeader)); !reflect.DeepEqual(got, &rpc.NotLeader{Node: "n2", Leader: "n3", Term: 42}) || !errors.Is(got, model.ErrNotLeader) {
			t.Errorf("not the owner came out as %#v", got)
		}
		if got := ask(&rpc.NotLeader{Node: "n9", Leader: "n8", Term: 1}); !reflect.DeepEqual(got, &rpc.NotLeader{Node: "n2", Leader: "n8", Term: 1}) {
			t.Errorf("another's word came out as %#v", got)
		}
		w.err = model.ErrNotLeader
		if _, got := r.peers.MetaAt("n2").Put(t.Context(), "k", 0, nil); !reflect.DeepEqual(got, &rpc.NotLeader{Node: "n2", Leader: "n4", Term: 43}) {
			t.Errorf("not the leader of meta came out as %#v", got)
		}
		if _, got := r.peers.At("n2").HoldersInShard(t.Context(), 7, model.GrantQuery{}); !reflect.DeepEqual(got, &rpc.NotLeader{Node: "n2", Leader: "n7", Term: 44}) {
			t.Errorf("not the owner of a shard came out as %#v", got)
		}
		if s := r.log.String(); s != "" {
			t.Errorf("errors of the domain are no faults of the node: %s", s)
		}
		if got := ask(errors.New("disk on fire")); !errors.Is(got, rpc.ErrInternal) || strings.Contains(got.Error(), "fire") || !strings.Contains(r.log.String(), "disk on fire") {
			t.Errorf("a fault came out as %v", got)
		}
	})
}

func TestRequestsToAStartingNodeAreNotBegun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, rpc.RoleNode, rpc.Services{})
		for _, c := range calls() {
			if _, err := c.do(t.Context(), r.peers); !errors.Is(err, exchange.ErrNotSent) {
				t.Errorf("%s: %v", c.name, err)
			}
		}
		w := newWorld()
		r.server.Provide(rpc.Services{Answerers: []rpc.Answerer{topic{w, rpc.Promise}}})
		if b, err := r.peers.Ask(t.Context(), "n2", rpc.Promise, 0, []byte("x")); err != nil || string(b) != "about promise" {
			t.Errorf("a node that is being founded: %q %v", b, err)
		}
		r.server.Provide(w.services())
		if _, err := r.peers.At("n2").Account(t.Context(), crm); err != nil {
			t.Error(err)
		}
	})
}

func TestUnknownRequestsAreRefusedAndTheStreamContinues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld()
		for _, role := range []string{rpc.RoleNode, rpc.RoleClient} {
			r := newRig(t, role, w.services())
			req := request("admin", &rpcpb.Request{})
			req.ProtoReflect().SetUnknown(protowire.AppendBytes(protowire.AppendTag(nil, 99, protowire.BytesType), []byte("new")))
			m, err := r.raw.Do(t.Context(), req)
			if err != nil || m.GetError().GetCode() != rpcpb.Code_CODE_UNIMPLEMENTED || m.GetError().GetText() == "" {
				t.Errorf("%s: %v %v", role, m.GetError().GetCode(), err)
			}
			if m, err := r.raw.Do(t.Context(), request("admin", &rpcpb.Request{Kind: &rpcpb.Request_Account{Account: &rpcpb.Ref{Tenant: "acme", Id: "crm"}}})); err != nil || m.GetAccount() == nil {
				t.Errorf("%s, afterwards: %v", role, err)
			}
		}
	})
}

func TestInvalidNamesAreRefused(t *testing.T) {
	inRig(t, rpc.RoleNode, func(t *testing.T, w *world, r *rig) {
		for _, ref := range []model.Ref{{}, {Tenant: "acme"}, {ID: "crm"}, {Tenant: "a/b", ID: "c"}, {Tenant: "acme", ID: strings.Repeat("x", 200)}} {
			if _, err := r.peers.At("n2").Token(t.Context(), ref, 0); !errors.Is(err, model.ErrBadName) {
				t.Errorf("%q: %v", ref, err)
			}
		}
		if w.got != nil {
			t.Errorf("asked %v", w.got)
		}
	})
}

func TestCallersWithoutARoleAreRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, role := range []string{"", "admin"} {
			w := newWorld()
			r := newRig(t, role, w.services())
			for _, c := range calls() {
				if _, err := c.do(t.Context(), r.peers); !errors.Is(err, rpc.ErrRefused) {
					t.Errorf("%s, as %q: %v", c.name, role, err)
				}
			}
			if w.got != nil {
				t.Errorf("asked %v", w.got)
			}
		}
	})
}

func TestCancellationReachesTheOtherNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld()
		v := w.services()
		slow := &slowly{world: w, began: make(chan struct{}, 1), ended: make(chan error, 1)}
		v.LeaderAPI = slow
		r := newRig(t, rpc.RoleNode, v)
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		go func() {
			<-slow.began
			cancel()
		}()
		if _, err := r.peers.At("n2").Refresh(ctx, crm, nil); !errors.Is(err, exchange.ErrLost) || !errors.Is(err, context.Canceled) {
			t.Errorf("cancelled: %v", err)
		}
		if err := <-slow.ended; !errors.Is(err, context.Canceled) {
			t.Errorf("the other node's context ended with %v", err)
		}
	})
}

// slowly is a world whose refreshes never end.
type slowly struct {
	*world
	began chan struct{}
	ended chan error
}

func (s *slowly) Refresh(ctx context.Context, _ model.Ref, _ *uint64) (model.AccountView, error) {
	s.began <- struct{}{}
	<-ctx.Done()
	s.ended <- ctx.Err()
	return model.AccountView{}, ctx.Err()
}

// TestNodesCoordinateWhileManyCallersWait: a provider is down, and as many callers as
// possible wait for tokens at the other node. Changes of integrations, placement and
// the answers of refreshes must still get through.
func TestNodesCoordinateWhileManyCallersWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const many = 1500
		w := newWorld()
		v := w.services()
		slow := &slowly{world: w, began: make(chan struct{}, many), ended: make(chan error, many)}
		v.LeaderAPI = slow
		r := newRig(t, rpc.RoleNode, v)
		waiting, cancel := context.WithCancel(t.Context())
		var callers sync.WaitGroup
		for range many {
			callers.Go(func() { _, _ = r.peers.At("n2").Refresh(waiting, crm, nil) })
		}
		synctest.Wait()
		ctx, enough := context.WithTimeout(t.Context(), time.Second)
		defer enough()
		if _, err := r.peers.Status(ctx, "n2"); err != nil {
			t.Errorf("status: %v", err)
		}
		if _, err := r.peers.MetaAt("n2").Put(ctx, "integration/x", 0, nil); err != nil {
			t.Errorf("a write of the registry: %v", err)
		}
		cancel()
		callers.Wait()
	})
}

// TestServicesCannotBlockNodes, however many of their requests wait for a provider.
func TestServicesCannotBlockNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const streams, each = 5, 1000
		w := newWorld()
		v := w.services()
		slow := &slowly{world: w, began: make(chan struct{}, streams*each), ended: make(chan error, streams*each)}
		v.Routed = slow
		r := newRig(t, rpc.RoleClient, v)
		waiting, cancel := context.WithCancel(t.Context())
		var callers sync.WaitGroup
		for range streams {
			service := exchange.NewClient(exchange.ClientConfig{Dial: r.dial})
			defer service.Close()
			for range each {
				callers.Go(func() {
					_, _ = service.Do(waiting, &rpcpb.Request{ApiKey: []byte("admin"), Kind: &rpcpb.Request_Refresh{Refresh: &rpcpb.RefreshRequest{Ref: &rpcpb.Ref{Tenant: crm.Tenant, Id: crm.ID}}}})
				})
			}
		}
		synctest.Wait()
		r.role = rpc.RoleNode
		if _, err := r.peers.Status(t.Context(), "n2"); err != nil {
			t.Errorf("status: %v", err)
		}
		cancel()
		callers.Wait()
	})
}

func TestRetainClosesConnectionsToOtherNodes(t *testing.T) {
	inRig(t, rpc.RoleNode, func(t *testing.T, w *world, r *rig) {
		for _, node := range []string{"n2", "n3"} {
			if _, err := r.peers.At(node).Account(t.Context(), crm); err != nil {
				t.Fatal(err)
			}
		}
		r.peers.Retain([]string{"n2"})
		synctest.Wait()
		if _, err := r.peers.At("n3").Account(t.Context(), crm); err != nil {
			t.Errorf("one that came back: %v", err)
		}
		r.peers.Close()
		if _, err := r.peers.At("n2").Account(t.Context(), crm); !errors.Is(err, exchange.ErrNotSent) || !errors.Is(err, exchange.ErrClosed) {
			t.Errorf("after closing: %v", err)
		}
	})
}

// TestNodesOfOtherClustersMayOnlyAskToJoin: a restored cluster has the certificates of the old one.
func TestNodesOfOtherClustersMayOnlyAskToJoin(t *testing.T) {
	founding := []string{"join", "promise", "release"}
	inRig(t, rpc.RoleNode, func(t *testing.T, w *world, r *rig) {
		r.foreign = true
		for _, c := range calls() {
			_, err := c.do(t.Context(), r.peers)
			if refused := errors.Is(err, exchange.ErrNotSent); refused == slices.Contains(founding, c.name) {
				t.Errorf("%s: %v", c.name, err)
			}
		}
		if err := r.peers.Snapshot(t.Context(), "n2", 3, io.Discard); err == nil || !strings.Contains(err.Error(), "not known to belong") {
			t.Errorf("copy of a group: %v", err)
		}
	})
}
