package actors

import (
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/grantd/grantd/actors/narrow"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/panics"
	"github.com/grantd/grantd/internal/util/workers"
)

// shardActor is the parent of one shard's account actors. All messages to them pass through
// it. It alone starts and stops them, so that an account has at most one actor, and no
// message is lost between two of them. While another node leads the shard, it refuses all
// messages. It lives as long as the System.
//
// It never blocks: it does no I/O and waits for nothing.
type shardActor struct {
	shard    *shard
	term     uint64 // 0: this node does not own the shard
	children map[model.Ref]*child
	byPID    map[string]model.Ref
	// yielded are closed when the last child of a lost term is gone.
	yielded []chan struct{}
}

// child is an account's actor. While it is stopping, new messages wait for its successor.
type child struct {
	pid      *actor.PID
	account  *account
	stopping bool
	waiting  []*message
}

// Messages of the System to a shardActor.
type (
	leadShard  struct{ term uint64 }
	yieldShard struct{ done chan struct{} }
	// passivateIdle stops actors that had nothing to do since then.
	passivateIdle struct{ since time.Time }
)

func newShardActor(s *shard) *shardActor {
	return &shardActor{shard: s, children: make(map[model.Ref]*child), byPID: make(map[string]model.Ref)}
}

// Receive implements actor.Actor.
func (s *shardActor) Receive(ctx actor.Context) {
	defer panics.Watch()
	switch m := ctx.Message().(type) {
	case *message:
		s.route(ctx, m)
	case leadShard:
		s.term = m.term
	case yieldShard:
		s.term = 0
		s.yielded = append(s.yielded, m.done)
		for _, c := range s.children {
			s.stop(ctx, c)
		}
		s.reportYielded()
	case passivateIdle:
		for _, c := range s.children {
			since := m.since
			if c.account.view.narrow.Load() != nil {
				since = since.Add(-narrow.IdleTime)
			}
			if !c.stopping && c.account.idleSince(since) {
				s.stop(ctx, c)
			}
		}
	case freeMemory:
		s.free(ctx, m.bytes)
	case *actor.Terminated:
		s.terminated(ctx, m.Who)
	}
}

// route sends a message to the account's actor, and starts one if there is none.
func (s *shardActor) route(ctx actor.Context, m *message) {
	c := s.children[m.ref]
	switch {
	case s.term == 0:
		m.refuse(model.ErrNotLeader)
	case c == nil:
		c = s.spawn(ctx, m.ref)
		c.send(ctx, m)
		if m.stopAfter {
			s.stop(ctx, c)
		}
	case c.stopping:
		c.waiting = append(c.waiting, m) // Policy.MaxWaiting bounds them
	default:
		c.send(ctx, m)
	}
}

func (c *child) send(ctx actor.Context, m *message) {
	c.account.view.pending.Add(1)
	ctx.Send(c.pid, m)
}

func (s *shardActor) spawn(ctx actor.Context, ref model.Ref) *child {
	s.makeRoom(ctx)
	a := newAccount(s.shard, ref, s.term)
	stop := actor.NewOneForOneStrategy(0, 0, func(any) actor.Directive { return actor.StopDirective })
	props := actor.PropsFromProducer(func() actor.Actor { return a }, actor.WithSupervisor(stop), actor.WithDispatcher(dispatcher{&s.shard.sys.workers}))
	c := &child{pid: ctx.Spawn(props), account: a}
	s.children[ref], s.byPID[c.pid.Id] = c, ref
	s.shard.sys.counters.Actors.Add(1)
	return c
}

// dispatcher runs the mailboxes of account actors on reused goroutines.
type dispatcher struct{ pool *workers.Pool }

// throughput is how many messages an actor handles before others run: the actor library's default.
const throughput = 300

// Schedule implements actor.Dispatcher.
func (d dispatcher) Schedule(fn func()) { d.pool.Go(fn) }

// Throughput implements actor.Dispatcher.
func (d dispatcher) Throughput() int { return throughput }

// evictionSampleSize is how many children makeRoom looks at.
const evictionSampleSize = 8

// makeRoom stops a few idle actors if there are too many. Without it an import of a million
// accounts would leave a million actors until the next sweep.
func (s *shardActor) makeRoom(ctx actor.Context) {
	sys := s.shard.sys
	if sys.counters.Actors.Load() < int64(sys.policy.MaxActors) {
		return
	}
	looks, now := 0, time.Now()
	for _, c := range s.children { // in random order
		if !c.stopping && c.account.idleSince(now) {
			s.stop(ctx, c)
		}
		looks++
		if looks == evictionSampleSize {
			return
		}
	}
}

// stop lets the child finish its mailbox and then stops it. No more messages go to it: a
// stopped actor drops them silently.
func (s *shardActor) stop(ctx actor.Context, c *child) {
	if !c.stopping {
		c.stopping = true
		ctx.Poison(c.pid)
	}
}

// terminated removes a child that has stopped. Messages that came meanwhile start a new one.
func (s *shardActor) terminated(ctx actor.Context, who *actor.PID) {
	ref, ok := s.byPID[who.Id]
	if !ok {
		return
	}
	c := s.children[ref]
	// The library's list of children keeps removed PIDs beyond its length. A PID refers to its actor, and so to the
	// account's records, until a message finds that the actor has stopped.
	ctx.Unwatch(c.pid)
	delete(s.byPID, who.Id)
	delete(s.children, ref)
	s.shard.sys.counters.Actors.Add(-1)
	for _, m := range c.waiting {
		s.route(ctx, m)
	}
	s.reportYielded()
}

// reportYielded completes the calls of Yield once no child is left.
func (s *shardActor) reportYielded() {
	if s.term != 0 || len(s.children) > 0 {
		return
	}
	for _, done := range s.yielded {
		close(done)
	}
	s.yielded = nil
}
