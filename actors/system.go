package actors

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/eventstream"
	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/actors/admission"
	"github.com/grantd/grantd/actors/incident"
	"github.com/grantd/grantd/actors/lookup"
	"github.com/grantd/grantd/actors/narrow"
	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/revocation"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/cache"
	"github.com/grantd/grantd/internal/util/time/clock"
	"github.com/grantd/grantd/internal/util/time/instant"
	"github.com/grantd/grantd/internal/util/time/pace"
	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/internal/util/workers"
)

// Config is what a System needs. All fields are required except WantsRefreshEvents, TokenID, Describe,
// Profiles, Organisations, NoteExchange, RecordAccountless, Peers, CopyLastRanAt, Quiet, Now, Clock, Budget, Tracer and Failpoint.
type Config struct {
	Node   string // this node's name
	Boot   string // unique to this start of the process
	Stores []Store
	// ShardOf says which of the Stores holds an account.
	ShardOf      func(model.Ref) int
	Sealer       Sealer
	Provider     Provider
	Integrations Integrations
	Journal      Journal
	// CheckOpen refuses a tenant, or a user of it, that is being deleted. It does not block. nil: none is.
	CheckOpen func(tenant, user string) error
	// IsClosing and IsUserClosing report the same, for each read of a token; nil: none is.
	IsClosing     func(tenant string) bool
	IsUserClosing func(tenant, user string) bool
	// IsDisconnecting reports whether such a deletion has yet to disconnect some accounts. It does not block. nil: none has.
	IsDisconnecting func(tenant, user string) bool
	// WantsRefreshEvents reports whether a webhook wants an event for each refresh of an
	// account. It does not block. nil: none does.
	WantsRefreshEvents func(ref model.Ref, integration string) bool
	// TokenID names a refresh token that is imported, see model.TokenID; nil: it
	// cannot be determined. A nil function never can.
	TokenID func(ctx context.Context, integration string, token model.Secret) []byte
	// Describe asks a provider about a credential, and returns what it has found even if a request has failed. If the
	// provider is the cause of an error, that is a *model.Failure. nil: accounts know only what their imports and
	// token answers report.
	Describe func(ctx context.Context, q model.Inquiry) (model.Grant, error)
	// Profiles seals and opens profiles; nil: accounts keep none.
	Profiles Profiles
	// Organisations needs Describe and Profiles; nil: a disconnect removes no organisation from a grant.
	Organisations Organisations
	// NoteExchange is called after an account has exchanged its subject token for a grant that invalidates earlier ones,
	// which other accounts may hold (I13). It may block, and may be nil.
	NoteExchange func(ctx context.Context, rec *model.Account)
	// RecordAccountless stores the outcome of a discarded grant that no account counts. It can be repeated.
	RecordAccountless func(context.Context, model.AccountlessGrant) error
	// Peers are the other nodes; nil: this one is alone.
	Peers Peers
	// CopyLastRanAt returns when another process over a copy of this node's data was last
	// known to run, or may have run; zero: there was none. It does not block. nil: there
	// never is one.
	CopyLastRanAt func() time.Time
	// Quiet reports whether the cluster must ask providers nothing; see model.ErrQuiet. It
	// does not block. nil: it always may ask.
	Quiet func() bool
	// Now returns the time by which tokens expire. It differs from the machine's if that is known to be wrong.
	// nil: time.Now.
	Now func() time.Time
	// Clock is asked before anything expires for good; nil: this machine's.
	Clock  Clock
	Policy Policy
	Logger *slog.Logger
	// Budget is the node's memory budget, in which the actors' tokens count; nil: one of the default size.
	Budget *cache.Budget
	// Tracer makes the spans of refreshes; nil: there are none.
	Tracer trace.Tracer
	// Failpoint, where set, is called at the points of a refresh that fault
	// tests interrupt.
	Failpoint func(Point)
}

// Policy holds the times and bounds of refreshing.
type Policy = policy.Policy

// Point is a moment in a refresh.
type Point string

// The points, in the order in which a refresh passes them.
const (
	PointBeforeClaim Point = "before_claim"
	PointClaimed     Point = "claimed"
	PointSending     Point = "sending"
	PointAnswered    Point = "answered"
	PointSettling    Point = "settling"
	PointSettled     Point = "settled"
)

// Points are all points, in order.
func Points() []Point {
	return []Point{PointBeforeClaim, PointClaimed, PointSending, PointAnswered, PointSettling, PointSettled}
}

// System is the account actors of one node: a parent and a scheduler
// for each shard, and what they share. Its methods may be called concurrently.
type System struct {
	node, boot         string
	started            time.Time
	copyLastRanAt      func() time.Time
	quiet              func() bool
	isClosing          func(tenant string) bool
	isUserClosing      func(tenant, user string) bool
	clock              Clock
	shards             []*shard
	pacer              pace.Pacer
	shardOf            func(model.Ref) int
	sealer             Sealer
	provider           Provider
	integrations       Integrations
	checkOpen          func(tenant, user string) error // may be nil
	isDisconnecting    func(tenant, user string) bool  // may be nil
	wantsRefreshEvents func(ref model.Ref, integration string) bool
	tokenID            func(ctx context.Context, integration string, token model.Secret) []byte
	describe           func(ctx context.Context, q model.Inquiry) (model.Grant, error)
	profiles           Profiles
	organisations      Organisations
	noteExchange       func(ctx context.Context, rec *model.Account)
	recordAccountless  func(context.Context, model.AccountlessGrant) error // may be nil
	importing          importing
	firstRefreshes     schedule.FirstRefreshes
	uses               uses
	streaks            streaks
	grantChecks        streaks  // see checkgrant.go
	inspections        sync.Map // from a model.Ref to the channel on which InspectRefresh waits for the answer
	journal            *heldAnswers
	now                func() time.Time
	// lastRefresh is set while the node stops: no refresh begins after that time.
	lastRefresh atomic.Pointer[time.Time]
	policy      Policy
	log         *slog.Logger
	tracer      trace.Tracer
	hook        func(Point)

	actors            *actor.ActorSystem
	admission         *admission.Controller
	incidents         *incident.Tracker
	narrowGuard       *narrow.Guard
	load              admission.Load
	views             views
	memory            actorMemory
	counters          Counters
	jobs              tracker
	attempts          protocol.Attempts
	peers             Peers
	requestQuerySlots chan struct{} // has a value for each answer of a peer that is waited for
	offers            *offerSender
	replanner         *replanner
	lookups           chan accountLookup
	lookupSearches    chan *shard
	descriptions      lookup.Attempts
	omittingNames     sync.Map // from the id of an integration to its omit_names at its last change

	ctx     context.Context // is cancelled when the system is stopped for good
	cancel  context.CancelFunc
	commits atomic.Pointer[sharedContext]
	calls   sync.WaitGroup // calls to providers and to integrations
	workers workers.Pool   // run the account actors and the calls
}

// shard is one shard's part of the system.
type shard struct {
	id    int
	sys   *System
	store Store
	actor *actor.PID // its shardActor
	sched *schedule.Scheduler
	// newTokens decides how far apart the moments are for which refreshes are scheduled.
	newTokens schedule.TokenRate
	// revoker revokes grants of disconnected accounts at their providers.
	revoker *revocation.Revoker
	// candidates is nil until this node leads the shard.
	candidates atomic.Pointer[candidateIndex]
	// awaitsLookupSearch is set while the shard is in the system's lookupSearches.
	awaitsLookupSearch atomic.Bool
	// lookupSearchDone is set once such a search is complete. Leading the shard again then causes no other.
	lookupSearchDone atomic.Bool
	// reviews has the model.Ref of each account for which a review of its usability is planned.
	reviews sync.Map

	// term is the one in which this node leads the shard, for those that do not ask the
	// shardActor; 0: it does not.
	term     atomic.Uint64
	ledSince atomic.Pointer[time.Time] // when this node last began to lead; nil: never
	proof    leadershipProver

	lineGate lineGate
}

// leads reports whether the shard is led here, as far as this node knows.
func (sh *shard) leads() bool { return sh.term.Load() != 0 }

// New makes the actors of a node. It leads no shard until Lead is called.
func New(c Config) (*System, error) {
	if err := c.Policy.Validate(); err != nil {
		return nil, err
	}
	s := &System{
		node: c.Node, boot: c.Boot, started: time.Now(), copyLastRanAt: c.CopyLastRanAt, quiet: c.Quiet, isClosing: c.IsClosing, shardOf: c.ShardOf, sealer: c.Sealer, provider: c.Provider,
		integrations: c.Integrations, checkOpen: c.CheckOpen, isUserClosing: c.IsUserClosing, wantsRefreshEvents: c.WantsRefreshEvents, tokenID: c.TokenID, journal: newHeldAnswers(c.Journal), now: c.Now, policy: c.Policy.WithDefaults(), log: c.Logger, tracer: c.Tracer, hook: c.Failpoint,
		describe: c.Describe, profiles: c.Profiles, organisations: c.Organisations, noteExchange: c.NoteExchange,
		recordAccountless: c.RecordAccountless, isDisconnecting: c.IsDisconnecting,
	}
	if s.clock = c.Clock; s.clock == nil {
		s.clock = clock.New()
	}
	if s.now == nil {
		s.now = time.Now
	}
	if s.quiet == nil {
		s.quiet = func() bool { return false }
	}
	if s.isUserClosing == nil {
		s.isUserClosing = func(_, _ string) bool { return false }
	}
	if s.isClosing == nil {
		s.isClosing = func(string) bool { return false }
	}
	s.peers, s.importing.of, s.requestQuerySlots = c.Peers, make(map[string][]model.Ref), make(chan struct{}, maxRequestQueries)
	s.admission = &admission.Controller{
		Policy: &s.policy, Store: c.Integrations, Load: &s.load, Started: s.started,
		Shares: s.shares, Go: s.markIntegration, Sample: s.findCustomers, Compare: s.compareWith, Accounts: s.countAccounts,
	}
	s.firstRefreshes.OwnRate = func(perSecond float64) float64 { return s.shares().OfRate(perSecond) }
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.incidents = incident.New(c.Integrations, refusedAccounts{s}, s.log)
	s.narrowGuard = narrow.NewGuard(c.Integrations, s.markIntegration)
	s.memory.share = c.Budget.OrDefault().Share(cache.Actors)
	s.actors = newActorSystem()
	for i, store := range c.Stores {
		sh := &shard{id: i, sys: s, store: store}
		sh.sched = schedule.NewScheduler(s.log.With("shard", i), sh.refreshTasks())
		sh.revoker = newRevoker(sh)
		var err error
		sh.actor, err = s.actors.Root.SpawnNamed(actor.PropsFromProducer(func() actor.Actor { return newShardActor(sh) }), fmt.Sprintf("shard-%d", i))
		if err != nil {
			return nil, fmt.Errorf("actor of shard %d: %w", i, err)
		}
		s.shards = append(s.shards, sh)
	}
	s.offers, s.replanner = newOfferSender(s), newReplanner()
	if s.describe != nil {
		s.startLookups()
	}
	s.calls.Go(s.offers.run)
	s.calls.Go(s.sweepIdle)
	s.calls.Go(func() { s.replanner.run(s) })
	return s, nil
}

// newActorSystem returns a system of the library that reports nothing. The library's own
// subscribers log undeliverable messages whole, secrets and all, and throttle that log with
// a goroutine that outlives the system.
func newActorSystem() *actor.ActorSystem {
	system := actor.NewActorSystem(actor.WithLoggerFactory(func(*actor.ActorSystem) *slog.Logger {
		return slog.New(slog.DiscardHandler)
	}))
	system.EventStream = eventstream.NewEventStream()
	shrinkRegistry(system.ProcessRegistry.LocalPIDs)
	return system
}

// shrinkRegistry leaves one of the library's 1,024 buckets of actors, each of which has 32 maps with their locks.
// Every garbage collection would visit them all, and callers wait while it does.
func shrinkRegistry(registry *actor.SliceMap) {
	buckets := registry.LocalPIDs
	registry.LocalPIDs = slices.Clone(buckets[:1])
	for _, bucket := range buckets[1:] {
		bucket.IterCb(buckets[0].Set)
	}
}

// sweepsPerIdle is how often the System looks for idle actors in the time after which they
// are stopped.
const sweepsPerIdle = 4

// sweepIdle has idle actors stopped, until the system itself is stopped.
func (s *System) sweepIdle() {
	idle := s.policy.PassivateAfter
	for retry.Sleep(s.ctx, idle/sweepsPerIdle) {
		for _, sh := range s.shards {
			if sh.leads() {
				sh.send(passivateIdle{since: time.Now().Add(-idle)})
			}
		}
	}
}

// Lead takes a shard over: this node leads it in this term, and the store is complete. Only
// one goroutine at a time may call Lead and Yield for a shard. Call Stop when none of these
// calls is running.
func (s *System) Lead(shard int, term uint64) {
	s.Yield(shard)
	sh := s.shards[shard]
	sh.ledSince.Store(new(time.Now()))
	sh.revoker.ResetIndex()
	sh.candidates.Store(newCandidateIndex(sh))
	sh.send(leadShard{term})
	sh.term.Store(term)
	sh.sched.Start()
	sh.revoker.Start()
	s.offers.leaderChanged(shard)
	s.replanner.shardAcquired(shard)
	s.incidents.ShardAcquired()
	s.call(func() { sh.releaseUnusedClaims(s.ctx) })
}

// Yield gives a shard up if this node leads it. It returns when all actors of the shard have
// stopped.
func (s *System) Yield(shard int) {
	sh := s.shards[shard]
	if sh.term.Swap(0) == 0 {
		return
	}
	sh.sched.Close()
	sh.revoker.Close()
	done := make(chan struct{})
	sh.send(yieldShard{done})
	<-done
	s.offers.leaderChanged(shard)
}

// Resume says that an integration was written. If the write may have fixed it, its failures are
// forgotten, and refreshes that waited for it begin at once.
func (s *System) Resume(integration string) {
	s.admission.Changed(integration)
	in, ok := s.integrations.Integration(integration)
	if !ok {
		s.forgetIntegration(integration)
		return
	}
	s.incidents.Changed(in)
	s.followOmitNames(in)
	if in.Broken {
		return
	}
	s.replanner.written(in)
	for _, sh := range s.shards {
		sh.sched.Resume()
	}
}

// forgetIntegration frees what the system keeps for an integration that was deleted. Tenants' own integrations come
// and go with their tenants.
func (s *System) forgetIntegration(id string) {
	s.incidents.Deleted(id)
	s.replanner.deleted(id)
	s.omittingNames.Delete(id)
	s.firstRefreshes.Forget(id)
	for _, sh := range s.shards {
		if x := sh.candidates.Load(); x != nil {
			x.forget(id)
		}
	}
}

// handOverTime is how long a node that stops usually needs to hand its shards over.
const handOverTime = time.Second

// WillStopAt says that the process exits at the given time. From then on, no refresh begins unless its answer can
// arrive and be committed before that. If the time is too short for any, refreshes still begin while the shards are
// handed over: they risk no more than those that are under way.
func (s *System) WillStopAt(end time.Time) {
	last := end.Add(-s.policy.CallTimeout - s.policy.CommitTimeout)
	s.lastRefresh.Store(new(instant.Max(last, time.Now().Add(handOverTime))))
}

// isTooLateToRefresh reports whether the process may exit before a refresh that begins now.
func (s *System) isTooLateToRefresh() bool {
	last := s.lastRefresh.Load()
	return last != nil && time.Now().After(*last)
}

// Stop shuts down the system. No new refresh begins, and those under way may finish until ctx
// is done. Then all shards are yielded and the rest is cut off.
func (s *System) Stop(ctx context.Context) {
	for _, sh := range s.shards {
		sh.sched.Close()
		sh.revoker.Close()
	}
	s.admission.Close()
	s.incidents.Close()
	if left := s.jobs.drain(ctx); left > 0 {
		s.log.Warn("stopping with refreshes under way; their outcome is decided after the next start", "count", left)
	}
	s.releaseUnusedClaims(ctx)
	s.offers.flushOnStop(ctx)
	s.cancel()
	for i := range s.shards {
		s.Yield(i)
	}
	s.calls.Wait()
	for _, sh := range s.shards {
		_ = s.actors.Root.StopFuture(sh.actor).Wait()
	}
	s.actors.Shutdown()
	s.workers.Close()
}

// Counters returns the live counters.
func (s *System) Counters() *Counters { return &s.counters }

func (s *System) of(ref model.Ref) *shard { return s.shards[s.shardOf(ref)] }

func (sh *shard) send(m any) { sh.sys.actors.Root.Send(sh.actor, m) }

// failpoint lets fault tests interrupt a refresh.
func (s *System) failpoint(p Point) {
	if s.hook != nil {
		s.hook(p)
	}
}

// sharedContext is a context that is shared until a time.
type sharedContext struct {
	context.Context
	until time.Time
}

// commitContext bounds the wait for a write, or for a key, by the policy's CommitTimeout or
// up to a twentieth less: calls within that time share one context. A refresh needs three,
// and a timer for each would be a visible part of its cost.
func (s *System) commitContext() context.Context {
	now, c := time.Now(), s.commits.Load()
	if c != nil && now.Before(c.until) {
		return c
	}
	ctx, cancel := context.WithTimeout(s.ctx, s.policy.CommitTimeout)
	context.AfterFunc(ctx, cancel) // it ends with its time or with the system
	c = &sharedContext{ctx, now.Add(s.policy.CommitTimeout / 20)}
	s.commits.Store(c)
	return c
}

// call runs fn outside the actors; Stop waits for it.
func (s *System) call(fn func()) {
	s.calls.Add(1)
	s.workers.Go(func() {
		defer s.calls.Done()
		fn()
	})
}

// markIntegration runs a write to the integrations outside the actors.
func (s *System) markIntegration(fn func(context.Context) error) {
	s.call(func() {
		ctx, cancel := context.WithTimeout(s.ctx, s.policy.CommitTimeout)
		defer cancel()
		if err := fn(ctx); err != nil {
			s.log.Warn("integration could not be marked", "err", err)
		}
	})
}

// after runs fn later, if the system still runs then; fn must not block.
func (s *System) after(d time.Duration, fn func()) {
	time.AfterFunc(d, func() {
		if s.ctx.Err() == nil {
			fn()
		}
	})
}
