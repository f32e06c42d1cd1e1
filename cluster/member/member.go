package member

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	"google.golang.org/grpc"

	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/cluster/fitness"
	"github.com/grantd/grantd/cluster/gossip"
	"github.com/grantd/grantd/cluster/link"
	"github.com/grantd/grantd/cluster/link/grpclink"
	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/cluster/route"
	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/feature"
	"github.com/grantd/grantd/internal/util/coalesce"
	"github.com/grantd/grantd/storage"
)

// Member is a node's part in its cluster. If the node has no cluster, it is only the node's
// raft groups. After Start has returned, methods may be called concurrently.
type Member struct {
	cfg  Config
	name string
	db   *storage.DB
	log  *slog.Logger
	host *consensus.Host
	kv   *sharedKV // the meta group, for several followers
	gate feature.Gate

	led           *ledGroups
	early         []consensus.LeaderChange // seen by Start, for Follow
	stopFollowing chan struct{}            // closed by StopFollowing
	following     chan struct{}            // closed when Follow has finished; nil: it was not called

	// The fields below are empty for a node without a cluster.

	cluster ClusterConfig
	port    *link.Port
	greeter *greeter
	// commitIndex calls [Member.committed].
	commitIndex *coalesce.Batcher[struct{}, uint64]
	// copiedFrom is the address that the data had before this start, if it was another one.
	copiedFrom string
	homeSaved  bool // see saveHome
	// succeeded is set when another cluster has taken over from this one.
	succeeded atomic.Bool
	peers     *rpc.Peers
	server    *rpc.Server
	served    chan struct{} // closed when the server has stopped
	gossip    *gossip.Gossip
	self      placement.Node // this node's record as it should be
	meta      gossip.Meta    // of this node
	seen      seen           // as it was last saved

	gossips       atomic.Bool   // is set after gossip, for the port, which opens earlier
	gossipChanged chan struct{} // capacity 1; see refuseOldNodes

	inCluster    atomic.Pointer[string] // see clusterID
	records      *route.Meta            // the meta group, which any node can write
	bootstrapper *placement.Bootstrapper
	joinServer   placement.JoinServer
	placement    atomic.Pointer[placement.Placement] // nil until the node belongs to a cluster

	demand leaseDemand

	fitness    *fitness.Monitor
	clock      *fitness.Clock
	diskFailed atomic.Bool
	traffic    rpcTraffic

	trust    *copyTrust
	sound    atomic.Pointer[time.Time] // when the node last lacked nothing; nil: not yet
	isolated atomic.Bool               // see Isolated
	presence presence

	closing    atomic.Bool
	done       chan struct{}      // closed to stop what runs in the background
	asks       context.Context    // of background requests to other nodes
	stopAsks   context.CancelFunc // cancels background requests to other nodes; nil: there are none
	background sync.WaitGroup
}

// New returns a member that has not started. It must be closed.
func New(c Config) *Member {
	if c.Failed == nil {
		c.Failed = func(error) {}
	}
	m := &Member{
		cfg: c, name: c.Name, db: c.DB, log: c.Logger, led: newLedGroups(c.Shards + 1), demand: newLeaseDemand(c.Shards),
		served: make(chan struct{}), done: make(chan struct{}), gossipChanged: make(chan struct{}, 1),
	}
	m.gate = feature.Gate{Nodes: m.levels, Rules: c.Rules}
	if c.Cluster != nil {
		m.cluster = *c.Cluster
		m.commitIndex = coalesce.New(m.committed)
		m.clock = fitness.NewClock(m.cluster.WallClock)
		m.fitness = m.newMonitor()
		m.trust = newCopyTrust(cmp.Or(m.cluster.TrustCopy, defaultTrustCopy), m.cluster.WallClock)
		if m.cluster.Timing == (consensus.Timing{}) {
			m.cluster.Timing = defaultTiming
		}
	}
	return m
}

// Start joins the cluster, or founds it. It returns when this node's copy of the meta group
// holds what the cluster was founded with. A node without a cluster then leads the meta group.
func (m *Member) Start(ctx context.Context) error {
	if m.Alone() {
		return m.startAlone(ctx)
	}
	if len(m.gate.Rules) == 0 {
		return errors.Join(errors.New("a member of a cluster needs the rules of the feature gate"), m.cluster.Listener.Close())
	}
	if err := m.open(); err != nil {
		return errors.Join(err, m.cluster.Listener.Close())
	}
	m.startServer()
	membership, err := m.join(ctx)
	if err != nil {
		return err
	}
	m.enter(membership.Cluster)
	if err := m.openMeta(ctx, membership); err != nil {
		return err
	}
	m.records = route.NewMeta(route.MetaConfig{Self: m.name, Store: m.host.KV(), Peers: m.peers, Leader: m.MetaLeader, Isolated: m.isolated.Load})
	m.kv = shareKV(gatedKV{m.records, m.Gate()})
	m.Provide(rpc.Services{})
	if err := m.bootstrapper.Establish(ctx, m.kv); err != nil {
		return err
	}
	return m.place(ctx, membership)
}

// open opens the host of the raft groups, and the port that they need. It counts this start of
// the process before any other node can learn of it.
func (m *Member) open() (err error) {
	cluster, err := placement.ClusterOf(m.db.Local())
	if err != nil {
		return err
	}
	m.inCluster.Store(&cluster)
	if err := errors.Join(m.checkSuccessor(), m.checkRefused(), m.loadLastCurrent()); err != nil {
		return err
	}
	if err := m.checkElsewhere(cluster); err != nil {
		return err
	}
	if m.host, err = consensus.Open(consensus.Config{
		Node: m.name, Shards: m.cfg.Shards, DB: m.db, FS: m.cfg.FS, SpoolDir: m.spoolDir(), Logger: m.log,
		Transport: func(group uint16) (raft.Transport, error) { return m.port.Transport(group) }, Timing: m.cluster.Timing,
		CheckAccount: m.checkAccount, LeaseClock: m.cluster.LeaseClock,
	}); err != nil {
		return err
	}
	if m.greeter, err = newGreeter(m); err != nil {
		return err
	}
	if m.port, err = link.Open(link.Config{
		Identity: m.cluster.Identity, Listener: m.cluster.Listener, Dial: m.cluster.Dial, Resolve: m.resolve, Cluster: m.clusterID, CheckNode: m.checkVersion, Greeter: m.greeter, Logger: m.log,
		Timing: link.Timing{Raft: raftTimeout},
	}); err != nil {
		return err
	}
	m.greeter.port <- m.port
	return nil
}

// startServer begins to answer other nodes and services.
func (m *Member) startServer() {
	m.peers = rpc.NewPeers(rpc.PeersConfig{Dial: m.dialRPC})
	m.server = rpc.NewServer(rpc.ServerConfig{
		Node: m.name, Identify: identify, Belongs: m.callerBelongs, ForwardTo: m.fitness.ForwardTo, Peers: m.peers, Logger: m.log, Tracer: m.cfg.Tracer, Options: []grpc.ServerOption{grpclink.Server()},
	})
	go func() {
		defer close(m.served)
		err := m.server.Serve(m.port.RPC())
		if !m.closing.Load() {
			m.cfg.Failed(fmt.Errorf("the actor RPC ended: %w", cmp.Or(err, net.ErrClosed)))
		}
	}()
}

// identify returns the role and name in the caller's certificate.
func identify(ctx context.Context) (role, name string, ok bool) {
	p, ok := grpclink.PeerFrom(ctx)
	return string(p.Role), p.Name, ok
}

// Provide makes the server answer other nodes and services with s, and with what the member
// itself has so far.
func (m *Member) Provide(s rpc.Services) {
	if m.Alone() {
		return
	}
	s.Outboxes = outboxes{m}
	s.Answerers = append(s.Answerers, ofPeer(m, rpc.Join, m.joinServer.Join), ofPeer(m, rpc.Promise, m.joinServer.Promise), ofPeer(m, rpc.Release, m.joinServer.Release), m.readLeases(), m.fitnessReports())
	if m.records != nil {
		s.KV, s.MetaLeader = m.host.KV(), m.MetaLeader
	}
	if p := m.placement.Load(); p != nil {
		s.Status = status{p, m.host}
	}
	m.server.Provide(s)
}

// Watch starts to check readiness, fitness and the copy of the registry, and to renew read leases, until Close. The services that
// answer requests about accounts must have been provided before. awaitCache returns when the API keys in memory are those of
// this node's copy of the meta group.
func (m *Member) Watch(awaitCache func(context.Context) error) {
	if m.Alone() {
		return
	}
	m.fitness.Start(m.asks)
	m.background.Go(func() { m.fitness.Run(m.asks) })
	m.background.Go(m.maintain)
	m.background.Go(m.keepPulse)
	m.background.Go(func() { m.followLag(m.asks, awaitCache) })
	m.background.Go(m.renewReadLeases)
}

// Host returns the raft groups of this node.
func (m *Member) Host() *consensus.Host { return m.host }

// Peers returns the client for requests to other nodes.
func (m *Member) Peers() *rpc.Peers { return m.peers }

// Placement returns what decides which nodes hold what; nil: the node has no cluster.
func (m *Member) Placement() *placement.Placement { return m.placement.Load() }

// RegistryCounters returns the counters of the writes of the meta group that this node has
// sent.
func (m *Member) RegistryCounters() *route.Counters { return m.records.Counters() }

// CertificateExpires returns when this node's certificate for others expires.
func (m *Member) CertificateExpires() time.Time { return m.cluster.Identity.Expires() }

// ReloadCertificate reads the files of that certificate now, and fails if they cannot be used.
func (m *Member) ReloadCertificate() error { return m.cluster.Identity.Reload() }

// ReloadGossipKeys reads the keys of gossip now, and fails if they cannot be used.
func (m *Member) ReloadGossipKeys() error { return m.gossip.Reload() }

func (m *Member) checkAccount(before *model.Account, after model.Account) error {
	return m.Gate().Account(before, &after)
}
