package route_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/grantd/grantd/cluster/route"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var crm = model.Ref{Tenant: "acme", ID: "crm"}

// node is a fake node. It is the Local of its own router, and the other routers reach
// it through their Peers.
type node struct {
	// act answers the requests that only the leader may answer.
	act func(ctx context.Context, what string) error
	// copy: its replica has the shard and a valid token.
	copy bool
	// isLocal: it is the router's own node, whose replica has the account unless missing is set.
	isLocal bool
	// silent: its replica never answers a request for a token.
	silent bool
	// missing: its replica does not know the account.
	missing bool
	list    []model.AccountView
	holders []int // of the grant with the id "grant", by shard
	users   []int // of an integration, by shard
	down    error // set: it cannot be reached

	mu    sync.Mutex
	asked []string
}

func (n *node) do(ctx context.Context, what string) error {
	if n.down != nil {
		return n.down
	}
	n.mu.Lock()
	n.asked = append(n.asked, what)
	act := n.act
	n.mu.Unlock()
	if act == nil {
		return model.ErrNotLeader
	}
	return act(ctx, what)
}

// become changes act while other goroutines may call it.
func (n *node) become(act func(ctx context.Context, what string) error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.act = act
}

func (n *node) count(what string) (c int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, a := range n.asked {
		if a == what {
			c++
		}
	}
	return c
}

func account() model.AccountView {
	return model.AccountView{Account: model.Account{Ref: crm, Credential: model.SealedCredential{Generation: 7}}}
}

func (n *node) Token(ctx context.Context, _ model.Ref, _ time.Duration) (model.Token, error) {
	return model.Token{Generation: 7}, n.do(ctx, "token")
}
func (n *node) NarrowToken(ctx context.Context, _ model.Ref, _ model.NarrowRequest) (model.Token, error) {
	return model.Token{Generation: 7}, n.do(ctx, "narrow_token")
}
func (n *node) Refresh(ctx context.Context, _ model.Ref, _ *uint64) (model.AccountView, error) {
	return account(), n.do(ctx, "refresh")
}
func (n *node) Import(ctx context.Context, _ model.Import) (model.AccountView, bool, error) {
	return account(), true, n.do(ctx, "import")
}
func (n *node) ImportNewer(ctx context.Context, _ model.Import, _ bool) (model.Imported, error) {
	return model.Imported{Result: model.ImportCreated}, n.do(ctx, "newer")
}
func (n *node) DisconnectForTransfer(ctx context.Context, ref model.Ref, _ uint64) (model.AccountView, error) {
	return n.Disconnect(ctx, ref, model.RevokeNever)
}

func (n *node) DisconnectLeaked(ctx context.Context, ref model.Ref, _ time.Time) (model.AccountView, error) {
	return n.Disconnect(ctx, ref, model.RevokeLeaked)
}

func (n *node) Disconnect(ctx context.Context, _ model.Ref, _ model.Revoke) (model.AccountView, error) {
	return account(), n.do(ctx, "disconnect")
}
func (n *node) Account(ctx context.Context, _ model.Ref) (model.AccountView, error) {
	return account(), n.do(ctx, "account")
}
func (n *node) History(ctx context.Context, _ model.Ref, _ uint64, _ int) (model.History, error) {
	return model.History{Next: 7}, n.do(ctx, "history")
}
func (n *node) NoteLinkFailure(ctx context.Context, _ model.Ref, _ model.LinkFailure) error {
	return n.do(ctx, "link")
}
func (n *node) Adopt(ctx context.Context, _ model.Ref, _ model.Adoption) (model.AccountView, error) {
	return account(), n.do(ctx, "adopt")
}
func (n *node) Discard(ctx context.Context, _ model.Import) error { return n.do(ctx, "discard") }
func (n *node) Edit(ctx context.Context, _ model.Ref, _ model.Edit) (model.AccountView, error) {
	return account(), n.do(ctx, "rename")
}
func (n *node) RecordHandover(ctx context.Context, _ model.Ref, _ model.HandoverStep) (model.AccountView, error) {
	return account(), n.do(ctx, "handover")
}
func (n *node) HandBack(ctx context.Context, _ model.Ref) (model.AccountView, error) {
	return account(), n.do(ctx, "hand-back")
}
func (n *node) Remove(ctx context.Context, _ model.Ref) error { return n.do(ctx, "remove") }
func (n *node) NoteCalls(ctx context.Context, _ model.Ref, _ model.Calls) error {
	return n.do(ctx, "calls")
}
func (n *node) NoteScopeRefusal(ctx context.Context, _ model.Ref, _ model.ScopeRefusal) error {
	return n.do(ctx, "scopes")
}
func (n *node) Describe(ctx context.Context, _ model.Ref, _ bool) (model.AccountView, error) {
	return account(), n.do(ctx, "describe")
}

func (n *node) CheckCredential(ctx context.Context, _ model.Ref) (model.AccountView, error) {
	return account(), n.do(ctx, "check")
}

func (n *node) Retry(ctx context.Context, _ model.Ref) (model.AccountView, error) {
	return account(), n.do(ctx, "retry")
}
func (n *node) NoteRevoked(ctx context.Context, _ model.Ref, _ model.RevocationNotice) (model.NoticeResult, error) {
	return model.NoticeRevoked, n.do(ctx, "notice")
}
func (n *node) CheckGrant(ctx context.Context, _ model.Ref) (model.NoticeResult, error) {
	return model.NoticeChecking, n.do(ctx, "grant-check")
}
func (n *node) NoteReplaced(ctx context.Context, _ model.Ref, _ model.LaterConsent) error {
	return n.do(ctx, "replaced")
}
func (n *node) NoteHandout(ctx context.Context, _ model.Ref, _ model.Handout) error {
	return n.do(ctx, "handout")
}
func (n *node) Offer(ctx context.Context, _ model.Ref, _ []byte) (bool, error) {
	return true, n.do(ctx, "offer")
}
func (n *node) HoldersInShard(ctx context.Context, shard int, q model.GrantQuery) (int, error) {
	if err := n.do(ctx, "holders"); err != nil || shard >= len(n.holders) || string(q.ID) != "grant" {
		return 0, err
	}
	return n.holders[shard], nil
}
func (n *node) Users(ctx context.Context, shard int, _ string) (int, error) {
	if err := n.do(ctx, "users"); err != nil || shard >= len(n.users) {
		return 0, err
	}
	return n.users[shard], nil
}
func (n *node) ReplicaToken(ctx context.Context, _ model.Ref, _ time.Duration) (model.Token, error) {
	n.mu.Lock()
	n.asked = append(n.asked, "replica token")
	n.mu.Unlock()
	if n.silent {
		return model.Token{}, hangs(ctx, "")
	}
	if n.down != nil || !n.copy {
		return model.Token{}, cmp.Or(n.down, model.ErrNotLeader)
	}
	return model.Token{Generation: 6, Replica: true}, nil
}
func (n *node) ReplicaAccount(context.Context, model.Ref) (model.AccountView, error) {
	if n.down != nil || !n.copy && !n.isLocal {
		return model.AccountView{}, cmp.Or(n.down, model.ErrNotLeader)
	}
	if n.missing {
		return model.AccountView{}, model.ErrNotFound
	}
	return model.AccountView{Account: model.Account{Ref: crm, Credential: model.SealedCredential{Generation: 6}}, Replica: true}, nil
}
func (n *node) ReplicaHistory(context.Context, model.Ref, uint64, int) (model.History, error) {
	if n.missing {
		return model.History{}, model.ErrNotFound
	}
	return model.History{Next: 6, Replica: true}, nil
}
func (n *node) ShardAccounts(_ context.Context, shard int, q model.Query) (model.Page, error) {
	var page model.Page
	if n.down != nil {
		return page, n.down
	}
	for _, a := range n.list {
		if int(a.Credential.Generation) == shard && a.ID > q.After.ID {
			if len(page.Accounts) == q.Limit {
				page.Next = page.Accounts[len(page.Accounts)-1].Ref
				break
			}
			page.Accounts = append(page.Accounts, a)
		}
	}
	return page, nil
}

// peers reach nodes by name, except those in down.
type peers struct {
	nodes map[string]*node
	mu    sync.Mutex
	down  map[string]error

	afterRefresh atomic.Bool // TokenAfterRefresh was called
}

func (p *peers) TokenAfterRefresh(ctx context.Context, name, _ string, ref model.Ref, minTTL time.Duration) (model.Token, error) {
	p.afterRefresh.Store(true)
	return p.At(name).Token(ctx, ref, minTTL)
}

func (p *peers) At(name string) rpc.LeaderAPI {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := p.nodes[name]
	if err := p.down[name]; err != nil || n == nil {
		return &node{down: fmt.Errorf("%w: %w", exchange.ErrNotSent, errors.Join(errors.New("connection refused"), err))}
	}
	return n
}

// rig is the router of n1 in a cluster of three nodes with four shards.
type rig struct {
	*route.Router
	n1, n2, n3 *node
	peers      *peers

	mu       sync.Mutex
	leader   string
	term     uint64
	local    bool // n1 has a replica
	isolated atomic.Bool
	closing  atomic.Bool // n1 knows that the tenant is being deleted
}

func newRig() *rig {
	r := &rig{n1: &node{isLocal: true}, n2: &node{}, n3: &node{}, leader: "n2", term: 5}
	r.peers = &peers{nodes: map[string]*node{"n1": r.n1, "n2": r.n2, "n3": r.n3}, down: map[string]error{}}
	r.Router = route.New(route.Config{
		Self: "n1", Shards: 4, ShardOf: func(model.Ref) int { return 1 }, Local: r.n1, Peers: r.peers,
		Leader: func(int) (string, uint64) {
			r.mu.Lock()
			defer r.mu.Unlock()
			return r.leader, r.term
		},
		Replicas:     func(int) []string { return []string{"n2", "n3"} },
		LocalReplica: func(int) bool { return r.local },
		Isolated:     r.isolated.Load,
		IsClosing:    func(string) bool { return r.closing.Load() },
	})
	return r
}

// inRig runs a test in virtual time with a rig of its own.
func inRig(t *testing.T, test func(t *testing.T, r *rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { test(t, newRig()) })
}

// leads changes the leader that n1 knows.
func (r *rig) leads(node string, term uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leader, r.term = node, term
}

func (r *rig) down(node string, is bool) {
	r.peers.mu.Lock()
	defer r.peers.mu.Unlock()
	if r.peers.down[node] = nil; is {
		r.peers.down[node] = errors.New("down")
	}
}

func owns(context.Context, string) error { return nil }

// hangs never answers; the request ends with its context.
func hangs(ctx context.Context, _ string) error {
	<-ctx.Done()
	return fmt.Errorf("%w: %w", exchange.ErrLost, context.Cause(ctx))
}

// every has the operations that an account's leader answers.
var every = map[string]func(ctx context.Context, r *rig) error{
	"token": func(ctx context.Context, r *rig) error {
		t, err := r.Token(ctx, crm, 0)
		if err == nil && (t.Replica || t.Generation != 7) {
			return errors.New("not the owner's token")
		}
		return err
	},
	"narrow_token": func(ctx context.Context, r *rig) error {
		_, err := r.NarrowToken(ctx, crm, model.NarrowRequest{})
		return err
	},
	"refresh": func(ctx context.Context, r *rig) error {
		seven := uint64(7)
		_, err := r.Refresh(ctx, crm, &seven)
		return err
	},
	"refresh anyhow": func(ctx context.Context, r *rig) error { _, err := r.Refresh(ctx, crm, nil); return err },
	"import": func(ctx context.Context, r *rig) error {
		_, created, err := r.Import(ctx, model.Import{Ref: crm})
		if err == nil && !created {
			return errors.New("not created")
		}
		return err
	},
	"newer": func(ctx context.Context, r *rig) error {
		i, err := r.ImportNewer(ctx, model.Import{Ref: crm}, false)
		if err == nil && i.Result != model.ImportCreated {
			return errors.New("not created")
		}
		return err
	},
	"disconnect": func(ctx context.Context, r *rig) error {
		_, err := r.Disconnect(ctx, crm, model.RevokeAuto)
		return err
	},
	"adopt": func(ctx context.Context, r *rig) error {
		_, err := r.Adopt(ctx, crm, model.Adoption{Refresh: true})
		return err
	},
	"rename": func(ctx context.Context, r *rig) error {
		_, err := r.Edit(ctx, crm, model.Edit{DisplayName: new("Acme Corp")})
		return err
	},
	"notice": func(ctx context.Context, r *rig) error {
		_, err := r.NoteRevoked(ctx, crm, model.RevocationNotice{})
		return err
	},
	"grant-check": func(ctx context.Context, r *rig) error {
		_, err := r.CheckGrant(ctx, crm)
		return err
	},
	"replaced": func(ctx context.Context, r *rig) error { return r.NoteReplaced(ctx, crm, model.LaterConsent{}) },
	"hand-back": func(ctx context.Context, r *rig) error {
		_, err := r.HandBack(ctx, crm)
		return err
	},
	"account": func(ctx context.Context, r *rig) error {
		a, err := r.Account(ctx, crm)
		if err == nil && a.Credential.Generation != 7 {
			return errors.New("not the owner's account")
		}
		return err
	},
	"history": func(ctx context.Context, r *rig) error {
		h, err := r.History(ctx, crm, 0, 10)
		if err == nil && h.Next != 7 {
			return errors.New("not the owner's history")
		}
		return err
	},
	"handout": func(ctx context.Context, r *rig) error { return r.NoteHandout(ctx, crm, model.Handout{}) },
	"remove":  func(ctx context.Context, r *rig) error { return r.Remove(ctx, crm) },
	"scopes": func(ctx context.Context, r *rig) error {
		return r.NoteScopeRefusal(ctx, crm, model.ScopeRefusal{})
	},
	"link end": func(ctx context.Context, r *rig) error { return r.NoteLinkFailure(ctx, crm, model.LinkFailure{}) },
	"offer": func(ctx context.Context, r *rig) error {
		taken, err := r.Offer(ctx, crm, nil)
		if err == nil && !taken {
			return errors.New("not taken")
		}
		return err
	},
}

// forEvery runs fn for each method, with a rig of its own, in virtual time.
func forEvery(t *testing.T, fn func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error)) {
	t.Helper()
	for name, call := range every {
		t.Run(name, func(t *testing.T) {
			inRig(t, func(t *testing.T, r *rig) { fn(t, r, name, call) })
		})
	}
}

func (n *node) total() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.asked)
}

func TestRequestGoesToTheOwner(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, _ string, call func(context.Context, *rig) error) {
		r.n2.act = owns
		if err := call(t.Context(), r); err != nil || r.n1.total() != 0 || r.n3.total() != 0 || r.n2.total() != 1 {
			t.Errorf("%v; %v, %v and %v were asked", err, r.n1.asked, r.n2.asked, r.n3.asked)
		}
		if c := r.Counters(); c.Forwarded.Load() != 1 || c.Retried.Load() != 0 {
			t.Errorf("%d forwarded, %d retried", c.Forwarded.Load(), c.Retried.Load())
		}
		r.leads("n1", 6)
		r.n1.act = owns
		if err := call(t.Context(), r); err != nil || r.n1.total() != 1 || r.n2.total() != 1 {
			t.Errorf("as the owner: %v; %v and %v were asked", err, r.n1.asked, r.n2.asked)
		}
	})
}

// TestDeletedTenantGetsNoTokens, also if the leader of its accounts does not know of the deletion yet.
func TestDeletedTenantGetsNoTokens(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.n2.act = owns
		r.closing.Store(true)
		for name, ask := range every {
			closed := strings.HasSuffix(name, "token") || strings.HasPrefix(name, "refresh")
			if err := ask(t.Context(), r); errors.Is(err, model.ErrDisconnected) != closed {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
}

func TestErrorsOfTheOwnerAreReturned(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, _ string, call func(context.Context, *rig) error) {
		for _, want := range []error{
			model.ErrNotFound, model.ErrNeedsReauth, model.ErrDisconnected, model.ErrProviderUnavailable, model.ErrOverloaded,
			&model.Unavailable{Err: model.ErrInvalid, Reason: "x"}, fmt.Errorf("%w: %w", exchange.ErrNotSent, exchange.ErrTooLarge), rpc.ErrInternal,
		} {
			r.n2.act = func(context.Context, string) error { return want }
			before := r.n2.total()
			if err := call(t.Context(), r); err != want || r.n2.total() != before+1 {
				t.Errorf("%v became %v after %d tries", want, err, r.n2.total()-before)
			}
		}
	})
}

func TestRedirectionToTheOwnerIsFollowed(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, _ string, call func(context.Context, *rig) error) {
		start := time.Now()
		r.n2.act = func(context.Context, string) error { return &rpc.NotLeader{Node: "n2", Leader: "n3", Term: 6} }
		r.n3.act = owns
		if err := call(t.Context(), r); err != nil || time.Since(start) != 0 || r.n2.total() != 1 || r.n3.total() != 1 {
			t.Errorf("%v after %v; %v and %v were asked", err, time.Since(start), r.n2.asked, r.n3.asked)
		}
	})
}

func TestOutdatedRedirectionIsIgnored(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		what, _, _ := strings.Cut(name, " ")
		r.leads("n3", 9)
		r.n2.act = owns
		r.n3.act = func(context.Context, string) error {
			r.n3.act = owns // the next time
			return &rpc.NotLeader{Node: "n3", Leader: "n2", Term: 6}
		}
		if err := call(t.Context(), r); err != nil || r.n2.count(what) != 0 || r.n3.count(what) != 2 {
			t.Errorf("%v; %v and %v were asked", err, r.n2.asked, r.n3.asked)
		}
	})
}

// TestRequestsDoNotCircle has three nodes, each of which names the next one as the
// leader.
func TestRequestsDoNotCircle(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		term := uint64(5)
		points := func(to string) func(context.Context, string) error {
			return func(context.Context, string) error {
				term++
				return &rpc.NotLeader{Leader: to, Term: term}
			}
		}
		r.n1.act, r.n2.act, r.n3.act = points("n2"), points("n3"), points("n1")
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		if err := call(ctx, r); !errors.Is(err, model.ErrNoQuorum) {
			t.Errorf("answered %v", err)
		}
		if n := r.n1.total() + r.n2.total() + r.n3.total(); n > 60 {
			t.Errorf("%d requests in 3 s", n)
		}
	})
}

func TestANodeWithoutAReplicaReadsAnAccountFromAnothers(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.down("n2", true)
		r.n3.copy = true
		if a, err := r.Account(t.Context(), crm); err != nil || !a.Replica {
			t.Errorf("%+v, %v", a, err)
		}
		r.n3.missing = true // A replica may lag, so it does not prove that.
		if _, err := r.Account(t.Context(), crm); !errors.Is(err, model.ErrNoQuorum) {
			t.Errorf("an account that the replica lacks: %v", err)
		}
	})
}

func TestRequestsThatWereNotBegunWaitForTheNewOwner(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		r.down("n2", true)
		r.n3.act = owns
		go func() {
			time.Sleep(2 * time.Second)
			r.leads("", 6)
			time.Sleep(time.Second)
			r.leads("n3", 7)
		}()
		start := time.Now()
		if err := call(t.Context(), r); err != nil || time.Since(start) < 3*time.Second || time.Since(start) > 4*time.Second {
			t.Errorf("%v after %v", err, time.Since(start))
		}
	})
}

func TestWaitForAnOwnerEndsWithTheCallersDeadline(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		r.leads("", 0)
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		start := time.Now()
		err := call(ctx, r)
		u, ok := errors.AsType[*model.Unavailable](err)
		if !ok || !errors.Is(err, model.ErrNoQuorum) || u.RetryAfter <= 0 || time.Since(start) != 5*time.Second {
			t.Errorf("%v after %v", err, time.Since(start))
		}
		start = time.Now()
		if err := call(context.Background(), r); !errors.Is(err, model.ErrNoQuorum) || time.Since(start) != 30*time.Second {
			t.Errorf("of a caller without a limit: %v after %v", err, time.Since(start))
		}
		if n := r.Counters().Unreached.Load(); n != 2 {
			t.Errorf("%d counted", n)
		}
	})
}

// TestIsolatedNodeAnswersSoon, because another node could have answered long ago.
func TestIsolatedNodeAnswersSoon(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		r.leads("", 0)
		go func() {
			time.Sleep(5 * time.Second)
			r.isolated.Store(true)
		}()
		start := time.Now()
		if err := call(t.Context(), r); !errors.Is(err, model.ErrNoQuorum) || time.Since(start) > 6*time.Second {
			t.Errorf("%v after %v", err, time.Since(start))
		}
		start = time.Now()
		if err := call(t.Context(), r); !errors.Is(err, model.ErrNoQuorum) || time.Since(start) > 6*time.Second {
			t.Errorf("whoever comes later: %v after %v", err, time.Since(start))
		}
	})
}

// sentOnce are the requests that are not idempotent.
var sentOnce = []string{"import", "disconnect", "adopt", "hand-back", "refresh anyhow"}

func TestOnlyIdempotentRequestsAreRepeatedAfterALostAnswer(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		losses := 1
		r.n2.act = func(context.Context, string) error {
			if losses--; losses >= 0 {
				return fmt.Errorf("%w: stream broke", exchange.ErrLost)
			}
			return nil
		}
		err := call(t.Context(), r)
		switch {
		case slices.Contains(sentOnce, name):
			if !errors.Is(err, model.ErrUnknownOutcome) || r.n2.total() != 1 || r.Counters().Unknown.Load() != 1 {
				t.Errorf("%v after %v", err, r.n2.asked)
			}
		default:
			if err != nil || r.n2.total() > 3 {
				t.Errorf("%v after %v", err, r.n2.asked)
			}
		}
	})
}

func TestOwnerThatCannotCommitIsAskedAFewTimes(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		r.n2.act = func(context.Context, string) error {
			return &model.Unavailable{Err: model.ErrNoQuorum, RetryAfter: time.Second}
		}
		want := 3
		if slices.Contains(sentOnce, name) {
			want = 1
		}
		if err := call(t.Context(), r); !errors.Is(err, model.ErrNoQuorum) || r.n2.total() != want {
			t.Errorf("%v after %v", err, r.n2.asked)
		}
	})
}

func TestLateAnswerMeansUnknownOutcome(t *testing.T) {
	forEvery(t, func(t *testing.T, r *rig, name string, call func(context.Context, *rig) error) {
		r.n2.act = hangs
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		start := time.Now()
		err := call(ctx, r)
		want := model.ErrNoQuorum
		if slices.Contains(sentOnce, name) {
			want = model.ErrUnknownOutcome
		}
		if !errors.Is(err, want) || time.Since(start) != 5*time.Second {
			t.Errorf("%v after %v", err, time.Since(start))
		}
	})
}

func TestReplicaAnswersTokensIfTheOwnerDoesNot(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*rig)
		after   time.Duration
	}{
		"nobody leads, own replica":          {func(r *rig) { r.leads("", 0); r.local, r.n1.copy = true, true }, 0},
		"the owner is down, own replica":     {func(r *rig) { r.down("n2", true); r.local, r.n1.copy = true, true }, 0},
		"the owner hangs, own replica":       {func(r *rig) { r.n2.act = hangs; r.local, r.n1.copy = true, true }, time.Second},
		"the owner is down, another replica": {func(r *rig) { r.down("n2", true); r.n3.copy = true }, 0},
		"own replica is stale, another's":    {func(r *rig) { r.down("n2", true); r.local, r.n3.copy = true, true }, 0},
		"it lost the shard, and is fresh":    {func(r *rig) { r.n2.copy = true }, 0},
		"own word, and not the owner yet":    {func(r *rig) { r.leads("n1", 9); r.local, r.n1.copy = true, true }, 0},
		"the owner gives up as it is given up": {func(r *rig) {
			r.local, r.n1.copy = true, true
			r.n2.act = func(ctx context.Context, _ string) error {
				<-ctx.Done()
				return &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: "no answer within the time of the request"}
			}
		}, time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			inRig(t, func(t *testing.T, r *rig) {
				c.prepare(r)
				start := time.Now()
				tok, err := r.Token(t.Context(), crm, 0)
				if err != nil || !tok.Replica || tok.Generation != 6 || time.Since(start) != c.after {
					t.Errorf("%+v %v after %v", tok, err, time.Since(start))
				}
				if n := r.Counters().Replica.Load(); n != 1 {
					t.Errorf("%d counted", n)
				}
			})
		})
	}
}

func TestSlowOwnerIsAwaitedIfNoReplicaHasAToken(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.local = true
		began := time.Now()
		r.n2.act = func(ctx context.Context, what string) error { // a refresh is under way, and all callers join it
			select {
			case <-time.After(time.Until(began.Add(4 * time.Second))):
				return nil
			case <-ctx.Done():
				return fmt.Errorf("%w: %w", exchange.ErrLost, context.Cause(ctx))
			}
		}
		tok, err := r.Token(t.Context(), crm, 0)
		if err != nil || tok.Replica || time.Since(began) != 4*time.Second {
			t.Errorf("%+v %v after %v", tok, err, time.Since(began))
		}
		if asked := r.n2.count("token"); asked != 1 {
			t.Errorf("the owner was asked %d times, so the request lost its place in the owner's queue", asked)
		}
	})
}

func TestReadsFallBackToThisNodesReplica(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.local = true
		r.down("n2", true)
		start := time.Now()
		if a, err := r.Account(t.Context(), crm); err != nil || a.Credential.Generation != 6 || !a.Replica || time.Since(start) != time.Second {
			t.Errorf("account: %v after %v", err, time.Since(start))
		}
		r.n2.act = hangs
		r.down("n2", false)
		start = time.Now()
		if h, err := r.History(t.Context(), crm, 0, 1); err != nil || h.Next != 6 || !h.Replica || time.Since(start) != time.Second {
			t.Errorf("history: %v after %v", err, time.Since(start))
		}
	})
}

func TestListsMergeTheShardsOfAllNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var all []model.AccountView
		for i := range 100 {
			// The fakes keep the shard's number in the generation.
			all = append(all, model.AccountView{Account: model.Account{Ref: model.Ref{Tenant: "acme", ID: fmt.Sprintf("%03d", i)}, Credential: model.SealedCredential{Generation: uint64(i % 4)}}})
		}
		held := func(shards ...uint64) (list []model.AccountView) {
			for _, a := range all {
				if slices.Contains(shards, a.Credential.Generation) {
					list = append(list, a)
				}
			}
			return list
		}
		n1, n2, n3 := &node{list: held(0)}, &node{list: held(1, 2)}, &node{list: held(2, 3)}
		p := &peers{nodes: map[string]*node{"n2": n2, "n3": n3}, down: map[string]error{}}
		r := route.New(route.Config{
			Self: "n1", Shards: 4, Local: n1, Peers: p,
			Leader: func(shard int) (string, uint64) { return []string{"n1", "n2", "n2", ""}[shard], 1 },
			Replicas: func(shard int) []string {
				return [][]string{{"n1"}, {"n2"}, {"n2", "n3"}, {"n3"}}[shard]
			},
			LocalReplica: func(shard int) bool { return shard == 0 },
		})
		var got []model.AccountView
		q := model.Query{Limit: 7}
		for {
			page, err := r.Accounts(t.Context(), q)
			if err != nil {
				t.Fatal(err)
			}
			got = append(got, page.Accounts...)
			if q.After = page.Next; q.After == (model.Ref{}) {
				break
			}
		}
		if !slices.EqualFunc(got, all, func(a, b model.AccountView) bool { return a.Ref == b.Ref }) {
			t.Errorf("%d accounts of %d", len(got), len(all))
		}
		p.down["n3"] = errors.New("down") // the only one that has shard 3
		if _, err := r.Accounts(t.Context(), q); !errors.Is(err, model.ErrNoQuorum) {
			t.Errorf("a list with a hole: %v", err)
		}
	})
}

func TestNodeThatHasJustReturnedListsItsOwnReplicaLast(t *testing.T) {
	all := []model.AccountView{{Account: model.Account{Ref: model.Ref{Tenant: "acme", ID: "a"}}}, {Account: model.Account{Ref: model.Ref{Tenant: "acme", ID: "b"}}}}
	for _, c := range []struct {
		returned bool
		down     map[string]error
		want     int
	}{{want: 1}, {returned: true, want: 2}, {returned: true, down: map[string]error{"n2": errors.New("down")}, want: 1}} {
		synctest.Test(t, func(t *testing.T) {
			r := route.New(route.Config{
				Self: "n1", Shards: 1, Local: &node{list: all[:1]}, Peers: &peers{nodes: map[string]*node{"n2": {list: all}}, down: c.down},
				Leader: func(int) (string, uint64) { return "", 0 }, Replicas: func(int) []string { return []string{"n1", "n2"} },
				LocalReplica: func(int) bool { return true }, JustReturned: func() bool { return c.returned },
			})
			if page, err := r.Accounts(t.Context(), model.Query{Limit: 9}); err != nil || len(page.Accounts) != c.want {
				t.Errorf("%+v: %d accounts, %v", c, len(page.Accounts), err)
			}
		})
	}
}
