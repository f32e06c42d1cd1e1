package exchange

import (
	"context"
	"io"
	"log/slog"
	"net"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/grantd/grantd/internal/util/panics"
	"github.com/grantd/grantd/internal/util/workers"
	"github.com/grantd/grantd/wire/deadline"
	"github.com/grantd/grantd/wire/rpcpb"
)

// ServerConfig configures a Server. Zero numbers mean the defaults.
type ServerConfig struct {
	// Handle answers a request. It must not return nil; an id that it sets is
	// overwritten. It is called concurrently. ctx is derived from the stream's context,
	// and ends with the request's time-out, its cancellation or its stream.
	Handle func(ctx context.Context, req *rpcpb.Request) *rpcpb.Response
	// Snapshot writes the state of a group to w. The error is sent to the other end. ctx ends
	// when nothing reads any more, or the server closes. nil: there are no snapshots.
	Snapshot func(ctx context.Context, group uint32, w io.Writer) *rpcpb.Error
	Node     string // the name of this server
	Features []string
	// MaxPerStream and MaxTotal bound the requests that are handled at once, of one
	// stream and of all. Further ones are refused as overloaded. Defaults 1024 and
	// 4096.
	MaxPerStream, MaxTotal int
	// MaxTimeout bounds the time of a request. Default 60 s.
	MaxTimeout time.Duration
	// HelloTimeout bounds the time until a stream's hello. Default 10 s.
	HelloTimeout time.Duration
	// Broken is called for each stream that ended because of what its client sent or
	// failed to send; nil: it is not called. The context is the stream's and may have
	// ended.
	Broken func(ctx context.Context, err error)
	Logger *slog.Logger
}

// Server answers the streams of many clients.
type Server struct {
	cfg      ServerConfig
	grpc     *grpc.Server
	handling atomic.Int64 // requests of all streams
	drain    chan struct{}
	cut      chan struct{}

	mu       sync.Mutex // guards the fields below
	closed   bool
	sessions int
	empty    chan struct{} // closed when the server is closed and no session is left

	work     sync.WaitGroup // readers and snapshots
	handlers workers.Pool
}

// prefaceTimeout bounds the time until a connection begins HTTP/2. Close may have to
// wait for it.
const prefaceTimeout = 3 * time.Second

// NewServer returns a server. more are gRPC's options for credentials.
func NewServer(cfg ServerConfig, more ...grpc.ServerOption) *Server {
	if cfg.MaxPerStream == 0 {
		cfg.MaxPerStream = 1024
	}
	if cfg.MaxTotal == 0 {
		cfg.MaxTotal = 4096
	}
	if cfg.MaxTimeout == 0 {
		cfg.MaxTimeout = time.Minute
	}
	if cfg.HelloTimeout == 0 {
		cfg.HelloTimeout = 10 * time.Second
	}
	s := &Server{cfg: cfg, drain: make(chan struct{}), cut: make(chan struct{}), empty: make(chan struct{})}
	s.grpc = grpc.NewServer(append([]grpc.ServerOption{
		grpc.MaxRecvMsgSize(MaxMessage), grpc.MaxSendMsgSize(MaxMessage),
		grpc.StaticStreamWindowSize(streamWindow), grpc.StaticConnWindowSize(connWindow),
		grpc.MaxConcurrentStreams(16), grpc.MaxHeaderListSize(16 << 10),
		grpc.ConnectionTimeout(prefaceTimeout),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: 30 * time.Second, Timeout: 10 * time.Second}),
	}, more...)...)
	rpcpb.RegisterActorsServer(s.grpc, service{server: s})
	return s
}

// Serve accepts connections until Close. It may be called once, before Close. It
// returns an error if it ended for another reason than Close.
func (s *Server) Serve(lis net.Listener) error { return s.grpc.Serve(lis) }

// Close refuses new requests and returns when those under way are answered. When ctx
// ends earlier, it cancels them. It closes the listener and may be called once.
func (s *Server) Close(ctx context.Context) {
	s.mu.Lock()
	s.closed = true
	if s.sessions == 0 {
		close(s.empty)
	}
	s.mu.Unlock()
	close(s.drain)
	select {
	case <-s.empty:
	case <-ctx.Done():
		close(s.cut)
		<-s.empty
	}
	s.hangUp(ctx)
	s.work.Wait()
	s.handlers.Close()
}

// flushTime is how long the last answers may take to be sent.
const flushTime = time.Second

// hangUp closes the connections after their last answers were sent.
func (s *Server) hangUp(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, flushTime)
	defer cancel()
	stop := context.AfterFunc(ctx, s.grpc.Stop)
	s.grpc.GracefulStop()
	if !stop() {
		s.grpc.Stop() // returns after the other call
	}
}

func (s *Server) enter() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return false
	}
	s.sessions++
	return true
}

func (s *Server) leave() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sessions--
	if s.sessions == 0 && s.closed {
		close(s.empty)
	}
}

// session is the server's end of one stream.
type session struct {
	server  *Server
	stream  grpc.BidiStreamingServer[rpcpb.Request, rpcpb.Response]
	ctx     context.Context // ends with the session
	out     chan *rpcpb.Response
	greeted chan struct{} // closed when the hellos are exchanged
	read    chan error    // why reading ended
	idle    chan struct{} // the last request is answered

	mu    sync.Mutex // guards the fields below
	calls map[uint64]context.CancelFunc
	away  bool // no further request is begun
}

// service is the gRPC service.
type service struct {
	rpcpb.UnimplementedActorsServer
	server *Server
}

// Exchange serves one stream.
func (v service) Exchange(stream grpc.BidiStreamingServer[rpcpb.Request, rpcpb.Response]) error {
	s := v.server
	if !s.enter() {
		return status.Error(codes.Unavailable, "the node is stopping")
	}
	defer s.leave()
	ctx, cancel := context.WithCancel(stream.Context())
	defer cancel()
	x := &session{
		server: s, stream: stream, ctx: ctx, out: make(chan *rpcpb.Response, 64), greeted: make(chan struct{}),
		read: make(chan error, 1), idle: make(chan struct{}, 1), calls: make(map[uint64]context.CancelFunc),
	}
	s.work.Go(func() {
		err := x.receive()
		x.reportFault(err)
		x.read <- err
	})
	return x.answer()
}

// reportFault reports the end of a stream that its client caused.
func (x *session) reportFault(err error) {
	if fn := x.server.cfg.Broken; fn != nil && isClientFault(err) {
		fn(x.ctx, err)
	}
}

// isClientFault reports whether an error is the client's fault, and not the end of a
// connection or of this node.
func isClientFault(err error) bool {
	switch status.Code(err) {
	case codes.Internal, codes.ResourceExhausted, codes.FailedPrecondition, codes.DeadlineExceeded:
		return true
	default:
		return false
	}
}

// answer writes messages to the client until the stream ends.
func (x *session) answer() error {
	s := x.server
	hello := time.NewTimer(s.cfg.HelloTimeout)
	defer hello.Stop()
	drain, greeted := s.drain, x.greeted
	for {
		if drain == nil && x.answered() {
			return nil
		}
		var m *rpcpb.Response
		select {
		case m = <-x.out:
		case <-x.idle:
		case <-greeted:
			hello.Stop()
			greeted = nil
		case <-hello.C:
			err := status.Error(codes.DeadlineExceeded, "no hello arrived")
			x.reportFault(err)
			return err
		case <-drain:
			drain = nil
			x.stop()
			m = &rpcpb.Response{Kind: &rpcpb.Response_GoAway{GoAway: &rpcpb.GoAway{}}}
		case err := <-x.read:
			return err // the callers are gone
		case <-s.cut:
			return status.Error(codes.Unavailable, "the node stopped")
		}
		if m != nil {
			if err := x.stream.Send(m); err != nil {
				return err
			}
		}
	}
}

// stop refuses further requests.
func (x *session) stop() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.away = true
}

// answered reports whether all requests are answered.
func (x *session) answered() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return len(x.calls) == 0 && len(x.out) == 0
}

// receive reads requests until the stream ends.
func (x *session) receive() error {
	if err := x.greet(); err != nil {
		return err
	}
	for {
		req, err := x.stream.Recv()
		if isClientFault(err) {
			return err // the client's data cannot be read
		}
		if err != nil {
			return nil // the client is gone
		}
		switch req.GetKind().(type) {
		case *rpcpb.Request_Cancel:
			x.mu.Lock()
			cancel := x.calls[req.GetId()]
			x.mu.Unlock()
			if cancel != nil {
				cancel()
			}
			continue
		case *rpcpb.Request_Ping:
			x.tell(&rpcpb.Response{Kind: &rpcpb.Response_Pong{Pong: &rpcpb.Pong{}}})
			continue
		case *rpcpb.Request_Hello:
			continue
		}
		if req.GetId() != 0 { // otherwise a message about the stream that a newer version knows
			x.begin(req)
		}
	}
}

// greet reads the client's hello and answers it.
func (x *session) greet() error {
	first, err := x.stream.Recv()
	if err != nil {
		return err
	}
	hello := first.GetHello()
	switch {
	case hello == nil:
		return status.Error(codes.FailedPrecondition, "the first message must be a hello")
	case hello.GetOldest() > NewestVersion || hello.GetNewest() < OldestVersion:
		return status.Errorf(codes.FailedPrecondition, "this node supports versions %d to %d of the protocol, the client %d to %d",
			OldestVersion, NewestVersion, hello.GetOldest(), hello.GetNewest())
	}
	cfg := &x.server.cfg
	x.tell(&rpcpb.Response{Kind: &rpcpb.Response_Hello{Hello: &rpcpb.ServerHello{
		Version: min(hello.GetNewest(), NewestVersion), Features: cfg.Features, Node: cfg.Node, MaxInFlight: uint32(cfg.MaxPerStream),
	}}})
	close(x.greeted)
	return nil
}

// tell queues a message for the client. It blocks while the client does not read, which
// bounds the memory that the client can use.
func (x *session) tell(m *rpcpb.Response) {
	select {
	case x.out <- m:
	case <-x.ctx.Done():
	}
}

// begin handles a request, or refuses it.
func (x *session) begin(req *rpcpb.Request) {
	s, id := x.server, req.GetId()
	if code, why := x.admit(id); code != 0 {
		m := ErrorOf(code, why)
		m.Id = id
		x.tell(m)
		return
	}
	timeout := s.cfg.MaxTimeout
	if ms := req.GetTimeoutMs(); ms != 0 {
		timeout = min(timeout, time.Duration(ms)*time.Millisecond)
	}
	ctx := new(deadline.Context)
	ctx.Begin(x.ctx, time.Now().Add(timeout))
	x.mu.Lock()
	x.calls[id] = ctx.End
	x.mu.Unlock()
	s.handlers.Go(func() {
		defer x.finished(id)
		defer ctx.End()
		m := s.handle(ctx, req)
		m.Id = id
		x.tell(m)
	})
}

// admit reports whether one more request can be handled. With code 0 it can, and is
// counted. Only the reader calls admit, so no other request is admitted meanwhile.
func (x *session) admit(id uint64) (code rpcpb.Code, why string) {
	s := x.server
	x.mu.Lock()
	defer x.mu.Unlock()
	switch _, twice := x.calls[id]; {
	case twice:
		return rpcpb.Code_CODE_INVALID, "a request of this id is under way"
	case x.away:
		return rpcpb.Code_CODE_UNAVAILABLE, "the node is stopping"
	case len(x.calls) >= s.cfg.MaxPerStream:
		return rpcpb.Code_CODE_OVERLOADED, "too many requests on this stream"
	case s.handling.Add(1) > int64(s.cfg.MaxTotal):
		s.handling.Add(-1)
		return rpcpb.Code_CODE_OVERLOADED, "too many requests on this node"
	}
	x.calls[id] = nil // reserved
	return 0, ""
}

func (x *session) finished(id uint64) {
	x.server.handling.Add(-1)
	x.mu.Lock()
	delete(x.calls, id)
	last := len(x.calls) == 0
	x.mu.Unlock()
	if last {
		signal(x.idle)
	}
}

// handle answers a request, also if its handler panics.
func (s *Server) handle(ctx context.Context, req *rpcpb.Request) (m *rpcpb.Response) {
	defer func() {
		v := recover()
		if v == nil {
			return
		}
		panics.Recovered(v)
		s.cfg.Logger.Error("handler of the actor RPC panicked", "panic", panics.Describe(v), "stack", string(debug.Stack()))
		m = ErrorOf(rpcpb.Code_CODE_INTERNAL, "the request failed; the node's log has the reason")
	}()
	m = s.cfg.Handle(ctx, req)
	if proto.Size(m) > MaxMessage-maxOwnFields {
		return ErrorOf(rpcpb.Code_CODE_INTERNAL, "the answer is too large")
	}
	return m
}
