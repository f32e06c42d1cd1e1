package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/cluster/consensus"
	"github.com/grantd/grantd/internal/operations/backup/bucket"
	"github.com/grantd/grantd/internal/operations/config"
	"github.com/grantd/grantd/internal/operations/fencing"
	"github.com/grantd/grantd/internal/operations/monitoring/agreement"
	"github.com/grantd/grantd/internal/operations/monitoring/metrics"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/forwarding"
	"github.com/grantd/grantd/internal/serving/graceful"
	"github.com/grantd/grantd/internal/serving/httpapi"
	"github.com/grantd/grantd/internal/serving/linger"
	"github.com/grantd/grantd/internal/serving/mcpgateway"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/serving/signin"
	"github.com/grantd/grantd/internal/util/cache"
	"github.com/grantd/grantd/internal/util/outgoing"
	"github.com/grantd/grantd/internal/util/telemetry/loglimit"
	"github.com/grantd/grantd/internal/util/telemetry/tracing/collector"
)

// Options are what Start needs besides the configuration.
type Options struct {
	// Config is validated and complete.
	Config config.Config
	// Version of the build, for the metrics.
	Version string
	// Manual has the pages that the node serves below /docs/. If it is nil, the node serves none.
	Manual fs.FS
	Logger *slog.Logger
	// Timing is raft's timing between nodes; zero: the default of a cluster. Machines that are
	// often too busy to answer in time need longer times.
	Timing consensus.Timing
}

// Node is a running node. It must be closed, also after Failed has reported a fatal error.
type Node struct {
	running        lifecycle
	core           *Core
	outgoing       outgoing.Options
	proxy          *proxy.Proxy
	gateway        *mcpgateway.Gateway
	forwarder      *forwarding.Forwarder // nil: the node has no cluster
	forwarded      *forwardedServer
	signIn         signin.Client
	traces         *collector.Collector // nil: there are no traces
	name           string
	version        string
	cert           *httpCert // nil: the API has no TLS
	server         *graceful.Server
	handler        atomic.Pointer[http.Handler]
	listener       net.Listener
	drain          time.Duration // see config.HTTP
	conns          *connTracker
	closing        atomic.Bool // readiness is withdrawn before the listener closes
	listenerClosed atomic.Bool // the listener has closed, and connections must close too
	failed         chan error
	served         chan struct{}
}

// Start starts a node and returns when it serves. While it waits for other nodes of its
// cluster, until ctx is done, it answers probes. The admin key's file must exist.
func Start(ctx context.Context, o Options) (*Node, error) {
	var err error
	if o.Config.Node.Name, err = nameOf(o.Config); err != nil {
		return nil, err
	}
	c := o.Config
	o.Logger = slog.New(httpapi.LogHandler(o.Logger.Handler())) // log lines about a request name the request
	ln, cert, err := listen(c.HTTP, o.Logger)
	if err != nil {
		return nil, err
	}
	n := newStartingNode(&fdLimitListener{Listener: ln, log: loglimit.New(o.Logger, time.Minute, 1)}, c.HTTP, o.Logger)
	n.name, n.version, n.cert = c.Node.Name, o.Version, cert
	if err := n.start(ctx, o); err != nil {
		return nil, errors.Join(err, n.running.stop(context.WithoutCancel(ctx)))
	}
	return n, nil
}

// waitsForNodes is why a node may take long to start.
const waitsForNodes = "may be waiting for other nodes"

// newStartingNode returns a node that answers requests as a starting node does.
func newStartingNode(ln net.Listener, c config.HTTP, log *slog.Logger) *Node {
	n := &Node{listener: ln, drain: c.Drain, conns: newConnTracker(), failed: make(chan error, 1), served: make(chan struct{})}
	n.setHandler(httpapi.Starting(log, waitsForNodes))
	n.server = graceful.Wrap(httpapi.Server(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if n.listenerClosed.Load() {
			w.Header().Set("Connection", "close") // the next request goes elsewhere
		}
		(*n.handler.Load()).ServeHTTP(w, r)
	})))
	n.server.ReadHeaderTimeout, n.server.IdleTimeout = c.ReadHeaderTimeout, c.IdleTimeout
	n.server.ConnState = func(c net.Conn, s http.ConnState) {
		linger.NoteState(c, s)
		n.conns.onConnState(c, s)
	}
	n.server.ErrorLog = slog.NewLogLogger(log.Handler(), slog.LevelDebug)
	go n.serve()
	n.running.add(stageServer, n.closeServer)
	return n
}

// start starts the parts behind the API.
func (n *Node) start(ctx context.Context, o Options) error {
	var err error
	if n.outgoing, err = o.Config.Outgoing.Options(); err != nil {
		return err
	}
	if n.traces, err = openTraces(ctx, o); err != nil {
		return fmt.Errorf("traces: %w", err)
	}
	n.running.add(stageTraces, closing(n.traces.Close))
	store, err := openBucket(ctx, o.Config.Backup)
	if err != nil {
		return err
	}
	core, err := n.openCore(ctx, o, store)
	if err != nil {
		return err
	}
	n.core = core
	n.running.add(stageCore, core.Close)
	if err := n.ensureAdmin(ctx, o.Config.Auth.AdminKeyFile, o.Logger); err != nil {
		return err
	}
	n.configureSignIn(o.Config)
	core.settings.Store(new(agreement.Of(o.Config, core.Catalog.OverlayContents())))
	n.proxy = core.newProxy(o.Config.Proxy, n.outgoing, nil)
	n.gateway = core.newGateway(n.proxy, o.Version)
	n.scheduleBackups(store, o.Config)
	o.Logger.Info("outgoing connections", "route", n.outgoing.Proxy.String())
	n.forwarder = core.newForwarder()
	api := n.api(o)
	n.setHandler(api)
	n.forwarded = core.serveForwarded(api)
	n.running.add(stageServing, n.stopServing)
	return nil
}

// openTraces returns nil if the configuration names no collector.
func openTraces(ctx context.Context, o Options) (*collector.Collector, error) {
	c := o.Config
	if c.Traces.Endpoint == "" {
		return nil, nil
	}
	return collector.Open(ctx, collector.Config{
		Endpoint: c.Traces.Endpoint, Ratio: c.Traces.Ratio, Node: c.Node.Name, Version: o.Version, Logger: o.Logger,
	})
}

// setHandler makes h answer requests from now on.
func (n *Node) setHandler(h http.Handler) { n.handler.Store(&h) }

// listen also returns the certificate of the API; nil: it has none.
func listen(c config.HTTP, log *slog.Logger) (net.Listener, *httpCert, error) {
	tcp, err := listenTCP("http.listen", c.Listen)
	if err != nil {
		return nil, nil, err
	}
	ln := linger.NewListener(tcp.(*net.TCPListener))
	if !c.TLS.Enabled() {
		return ln, nil, nil
	}
	cert, err := openHTTPCert(c.TLS, log)
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("http.tls: %w", err), ln.Close())
	}
	return tls.NewListener(ln, &tls.Config{
		GetCertificate: cert.get, MinVersion: tls.VersionTLS12, NextProtos: []string{"h2", "http/1.1"},
	}), cert, nil
}

// openCore opens a core on the real disk and the real network.
func (n *Node) openCore(ctx context.Context, o Options, store *bucket.Store) (*Core, error) {
	c := o.Config
	if err := os.MkdirAll(c.Node.DataDir, 0o700); err != nil {
		return nil, fmt.Errorf("node.data_dir: %w", err)
	}
	kek, err := openKEK(c)
	if err != nil {
		return nil, err
	}
	hook, err := failpoint()
	if err != nil {
		return nil, err
	}
	cluster, err := clusterConfig(c, o.Version, o.Logger)
	if err != nil {
		return nil, err
	}
	if cluster != nil {
		cluster.Timing, cluster.WallClock = o.Timing, faultyClock()
	}
	return Open(ctx, CoreConfig{
		Cluster: cluster, Failed: n.fail, PublicURL: c.HTTP.Public(n.Addr()),
		OnWait: func(why string) { n.setHandler(httpapi.Starting(o.Logger, cmp.Or(why, waitsForNodes))) },
		Name:   c.Node.Name, Dir: storeDir(c), Shards: c.Cluster.Shards, KEK: kek, Policy: policy(c.Refresh), CatalogDir: c.Catalog.Dir,
		FS: faultyDisk(), Caches: cache.ProcessBudget(), Rotation: rotationPolicy(),
		Transport: transport(n.outgoing, c.Refresh.Concurrency), WebhookTransport: transport(n.outgoing, webhookConns), CheckWebhookURL: n.outgoing.Reach, outgoingProxy: n.outgoing.Proxy,
		EmitRefreshEvents: c.Events.Refreshed, Logger: o.Logger, Tracer: n.traces.Tracer(), Failpoint: hook,
		httpCert: n.cert, Bucket: forMarks(store), isDev: c.IsDev, keysInData: c.KeysInDataDir, DirID: fencing.DirID(c.Node.DataDir),
		Rates: access.NewRates(c.Limits.KeyRequests, c.Limits.TenantRequests), KeepAudit: c.Audit.Keep,
		MaxAuditBytes: uint64(max(c.Audit.MaxSize, 0)), LimitAuditByDisks: c.Audit.MaxSize == config.AutoSize, UnpackAudit: !c.Audit.Pack,
	})
}

// webhookConns is far more than the number of attempts that endpoints of one host may have
// under way, so that no attempt waits for another.
const webhookConns = 1024

// transport returns a transport with a connection for each request that may be in flight to one host.
func transport(o outgoing.Options, concurrency int) *outgoing.Transport {
	o.ConnsPerHost = concurrency
	return outgoing.NewTransport(o)
}

// policy translates the refresh section of the configuration for the actors.
func policy(r config.Refresh) actors.Policy {
	return actors.Policy{
		MarginMin: r.MarginMin, MarginMax: r.MarginMax, ShortLifetime: r.ShortLifetime, AssumedLifetime: r.AssumedLifetime,
		CallTimeout: r.CallTimeout, CommitTimeout: r.CommitTimeout, BackoffMin: r.BackoffMin, BackoffMax: r.BackoffMax,
		MaxRetryAfter: r.MaxRetryAfter, Refusals: r.Refusals, PromptReports: r.PromptReports, UncertainHold: r.UncertainHold,
		Concurrency: r.Concurrency, ShardConcurrency: r.ShardConcurrency, MaxWaiting: r.MaxWaiting,
		PassivateAfter: r.PassivateAfter, RefreshTokenWarning: r.RefreshTokenWarning, RestAfter: r.RestAfter, RestInterval: r.RestInterval,
	}
}

// Handler returns the HTTP API of a core that runs without a listener, as in a simulation. Its proxy sends requests
// through apis, and its MCP gateway closes when ctx is cancelled. It forwards no HTTP requests to other nodes.
func (core *Core) Handler(ctx context.Context, apis http.RoundTripper) http.Handler {
	n := &Node{core: core, proxy: core.newProxy(config.Proxy{}, outgoing.Options{}, apis)}
	n.gateway = core.newGateway(n.proxy, "")
	context.AfterFunc(ctx, func() { n.gateway.Close(ctx) })
	return n.api(Options{Logger: core.log})
}

func (n *Node) api(o Options) http.Handler {
	proxies, _ := o.Config.HTTP.Proxies() // the configuration is valid
	reg := metrics.New(o.Version)
	reg.MustRegister(n.collectors()...)
	return httpapi.New(httpapi.Deps{
		Proxy: n.proxy, Gateway: n.gateway, Accounts: n.core.callersAccounts(), Cursors: n.core.cursors(), Registry: n.core.Registry, KeysCurrent: n.core.Member.Current, CatchUp: n.core.Member.CatchUp, Rates: n.core.rates, Grants: n.core.grants, MCP: n.core.mcp,
		Events: n.core.Feed, Connect: n.core.Connect, Deliveries: n.core.Deliveries, DeliveryIDs: n.core.deliveryIDs(), Health: healthCluster{n.core}.facts, Cluster: n.cluster, RemoveNode: n.removeNode, SetDrained: n.setDrained, Forwarder: n.forwarder, Quiet: n.core.Quiet, TakeOver: n.core.Fencing.TakeOver, LastTakeover: n.core.Fencing.LastTakeover, SealKeys: n.sealKeys, RotateSealKeys: n.rotateSealKeys, Rewrap: n.rewrap,
		Installs: n.core.installs(), Offboarding: n.core.Offboarding, Batches: n.core.Batches, Exchange: n.core.Exchange,
		Revocations: n.core.Revocations, LastUse: n.core.LastUse,
		Audit: n.core.AuditLog(), Proxies: proxies, SignIn: &n.signIn, ExchangeFor: n.core.ledger.ExchangeFor, CheckTransfer: n.core.checkImportTransfer,
		Backup: n.backup, Export: n.core.Export, CheckIntegration: n.core.CheckIntegration,
		Metrics: promhttp.HandlerFor(reg, promhttp.HandlerOpts{}), Ready: n.ready,
	}, httpapi.Options{Logger: o.Logger, Tracer: n.traces.Tracer(), Registerer: prometheus.Registerer(reg), Manual: o.Manual})
}

func (n *Node) ready(context.Context) error {
	if n.closing.Load() {
		return errors.New("the node is stopping")
	}
	return n.core.Member.Ready()
}

func (n *Node) serve() {
	defer close(n.served)
	if err := n.server.Serve(n.listener); !errors.Is(err, http.ErrServerClosed) && !n.closing.Load() {
		n.fail(fmt.Errorf("the API's listener stopped: %w", err))
	}
}

// fail makes Failed report a fatal error. If there are several, Failed reports the first.
func (n *Node) fail(err error) {
	select {
	case n.failed <- err:
	default:
	}
}

// Name is the name of the node.
func (n *Node) Name() string { return n.name }

// Addr is the address that the API listens on.
func (n *Node) Addr() string { return n.listener.Addr().String() }

// Failed reports when the node cannot go on. The node must then be closed.
func (n *Node) Failed() <-chan error { return n.failed }

// lingerFor is how long a node of a cluster that has drained waits for idle connections. Each
// of them can be used once more, and ends with that answer.
const lingerFor = time.Second

// Close shuts down the node in order. The node is no longer ready. It hands over what it leads while
// it goes on answering. Then it finishes requests in flight, then refreshes under way, and
// then it closes raft and the store. Each of these steps has half of the time that is left
// until ctx is done, and the last one has all of it. What is not finished by then is cut off.
func (n *Node) Close(ctx context.Context) error { return n.running.stop(ctx) }

// stopServing hands over what the node leads, closes the listener, and finishes the requests in flight.
func (n *Node) stopServing(ctx context.Context) error {
	n.closing.Store(true)
	if end, ok := ctx.Deadline(); ok {
		n.core.Actors.WillStopAt(end)
	}
	drained, idleWait := time.After(n.drain), time.Duration(0)
	step(ctx, n.core.Leave)
	if !n.core.Member.Alone() {
		idleWait = lingerFor
		step(ctx, func(ctx context.Context) {
			select {
			case <-drained:
			case <-ctx.Done():
			}
		})
	}
	err := n.listener.Close() // new callers are refused, and ask another node
	if errors.Is(err, net.ErrClosed) {
		err = nil // the listener has failed
	}
	<-n.served
	n.listenerClosed.Store(true) // not earlier: callers would connect again while the listener closes
	step(ctx, func(ctx context.Context) {
		var parts sync.WaitGroup
		parts.Go(func() { n.closeStreams(ctx) }) // It waits for handlers, which the servers free from slow callers.
		err = errors.Join(err, n.server.Stop(ctx, func(ctx context.Context) { n.conns.wait(ctx, idleWait) }))
		err = errors.Join(err, n.forwarded.close(ctx))
		parts.Wait()
	})
	return err
}

// closeStreams closes the parts whose answers would not finish by themselves.
func (n *Node) closeStreams(ctx context.Context) {
	n.core.Feed.Close() // readers of events go on at another node
	n.core.backups.stop()
	if n.forwarder != nil {
		n.forwarder.Close()
	}
	step(ctx, n.gateway.Close)
	n.proxy.Close(ctx)
}

// closeServer stops the server that answers probes during a start. After stopServing, nothing is left to stop.
func (n *Node) closeServer(context.Context) error {
	err := n.server.Close()
	<-n.served
	return err
}

// step calls fn with half of the time that is left, because other steps come after it.
func step(ctx context.Context, fn func(context.Context)) {
	if end, ok := ctx.Deadline(); ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, time.Until(end)/2)
		defer cancel()
	}
	fn(ctx)
}
