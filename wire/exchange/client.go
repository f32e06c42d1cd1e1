package exchange

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/grantd/grantd/wire/rpcpb"
)

// ClientConfig configures a Client. Zero values mean the defaults.
type ClientConfig struct {
	// Dial opens a connection for gRPC. It ends with ctx.
	Dial     func(ctx context.Context) (net.Conn, error)
	Features []string
	// MaxInFlight bounds the requests that wait for an answer. Further callers block.
	// Default 1024; the server may ask for fewer.
	MaxInFlight int
	// ConnectTimeout bounds one attempt to connect, including the hello. Default 3 s.
	ConnectTimeout time.Duration
	// After a failed attempt, requests fail at once for a pause that doubles from
	// BackoffMin to BackoffMax, with a random upper half. Defaults 50 ms and 2 s.
	BackoffMin, BackoffMax time.Duration
	// While requests wait and no message arrives, a ping is sent every PingEvery. After
	// DeadAfter without a message the stream is closed. Defaults 300 ms and 1.5 s.
	PingEvery, DeadAfter time.Duration
}

func (c ClientConfig) withDefaults() ClientConfig {
	set := func(d *time.Duration, to time.Duration) {
		if *d == 0 {
			*d = to
		}
	}
	if c.MaxInFlight == 0 {
		c.MaxInFlight = 1024
	}
	set(&c.ConnectTimeout, 3*time.Second)
	set(&c.BackoffMin, 50*time.Millisecond)
	set(&c.BackoffMax, 2*time.Second)
	set(&c.PingEvery, 300*time.Millisecond)
	set(&c.DeadAfter, 1500*time.Millisecond)
	return c
}

// Client sends requests to one server. It connects for the first request, and again for
// the next request after the stream broke. Its methods may be called concurrently.
type Client struct {
	cfg ClientConfig
	// slots holds a value for each request that is queued or in flight.
	slots chan struct{}
	queue chan *call // has room for every slot

	ctx     context.Context // ends with Close
	cancel  context.CancelFunc
	done    chan struct{}  // closed when run has ended
	streams sync.WaitGroup // streams that have not ended

	again   chan struct{}                      // ends a pause
	probe   chan struct{}                      // asks for a ping on the open stream
	attempt atomic.Pointer[context.CancelFunc] // ends an attempt to connect; nil: there is none
}

// States of a call. It leaves callQueued once.
const (
	callQueued = iota
	callSent   // a stream has it and will answer it or fail it
	callGone   // its caller left before it was sent
)

// call is one request.
type call struct {
	req      *rpcpb.Request
	deadline time.Time   // the caller's; zero: none
	reply    chan result // has room for the one result
	state    atomic.Int32
	stream   *stream // set before state is callSent
	id       uint64  // in that stream
}

type result struct {
	resp *rpcpb.Response
	err  error
}

// NewClient returns a client. Callers must close it.
func NewClient(cfg ClientConfig) *Client {
	c := &Client{cfg: cfg.withDefaults(), done: make(chan struct{}), again: make(chan struct{}, 1), probe: make(chan struct{}, 1)}
	c.slots = make(chan struct{}, c.cfg.MaxInFlight)
	c.queue = make(chan *call, c.cfg.MaxInFlight)
	c.ctx, c.cancel = context.WithCancel(context.Background())
	go c.run()
	return c
}

// Do sends a request and returns the answer, which may be an error of the server. Do
// sets id and time-out and owns the request from then on. Its own errors wrap
// ErrNotSent or ErrLost and the cause.
func (c *Client) Do(ctx context.Context, req *rpcpb.Request) (*rpcpb.Response, error) {
	return c.DoUntil(ctx, req, time.Time{})
}

// DoUntil is like Do, but the server gives the request up at a time, unless that is zero or ctx ends earlier. The
// client waits for the server's answer until ctx ends.
func (c *Client) DoUntil(ctx context.Context, req *rpcpb.Request, giveUpAt time.Time) (*rpcpb.Response, error) {
	if proto.Size(req) > MaxMessage-maxOwnFields {
		return nil, fmt.Errorf("%w: %w", ErrNotSent, ErrTooLarge)
	}
	select {
	case c.slots <- struct{}{}:
	case <-ctx.Done():
		return nil, notSent(context.Cause(ctx))
	case <-c.ctx.Done():
		return nil, notSent(ErrClosed)
	}
	cl := &call{req: req, deadline: giveUpAt, reply: make(chan result, 1)}
	if end, ok := ctx.Deadline(); ok && (giveUpAt.IsZero() || end.Before(giveUpAt)) {
		cl.deadline = end
	}
	c.queue <- cl
	select {
	case r := <-cl.reply:
		return r.resp, r.err
	case <-ctx.Done():
		if cl.state.CompareAndSwap(callQueued, callGone) {
			return nil, notSent(context.Cause(ctx))
		}
		if cl.state.Load() == callGone { // it was refused at the same moment
			r := <-cl.reply
			return r.resp, r.err
		}
		cl.stream.giveUp(cl.id)
		return nil, lost(context.Cause(ctx))
	case <-c.done:
		if cl.state.CompareAndSwap(callQueued, callGone) {
			return nil, notSent(ErrClosed)
		}
		r := <-cl.reply // all streams have ended, and with them their calls
		return r.resp, r.err
	}
}

// maxOwnFields is the size of the id and the time-out, which are not set yet when Do
// checks the size.
const maxOwnFields = 32

func notSent(cause error) error { return fmt.Errorf("%w: %w", ErrNotSent, cause) }
func lost(cause error) error    { return fmt.Errorf("%w: %w", ErrLost, cause) }

// Close ends all requests and waits for all goroutines of the client.
func (c *Client) Close() {
	c.cancel()
	<-c.done
}

// Retry makes a client that does not reach the server try again at once. Call it when the server
// has just started. It does not block.
//
// A client with an open stream sends a ping. If the server's machine had crashed, that ends the
// stream, on which the next request would have been lost.
func (c *Client) Retry() {
	signal(c.again)
	signal(c.probe)
	if cancel := c.attempt.Load(); cancel != nil {
		(*cancel)()
	}
}

// run connects when there is a request and sends it, until Close.
func (c *Client) run() {
	defer close(c.done)
	defer c.streams.Wait()
	defer c.cancel()
	failures := 0
	var next *call
	for {
		if next == nil {
			select {
			case next = <-c.queue:
			case <-c.ctx.Done():
				return
			}
		}
		st, retry, err := c.try()
		if retry {
			failures = 0
			continue
		}
		if err == nil {
			next = c.send(st, next)
			if st.useful() {
				failures = 0
				continue
			}
			if err = st.err(); err == nil {
				err = errUnavailable
			}
		}
		failures++
		c.refuse(next, err)
		next = nil
		if retry, ok := c.pause(failures, err); !ok {
			return
		} else if retry {
			failures = 0
		}
	}
}

// try connects once. retry is true if Retry has ended the attempt.
func (c *Client) try() (st *stream, retry bool, err error) {
	select {
	case <-c.again: // it was for an earlier attempt
	default:
	}
	ctx, cancel := context.WithCancel(c.ctx)
	defer cancel()
	c.attempt.Store(&cancel)
	st, err = c.connect(ctx)
	c.attempt.Store(nil)
	return st, err != nil && ctx.Err() != nil && c.ctx.Err() == nil, err
}

// pause lets all requests fail at once for some time. retry is true if Retry has ended it, and
// ok is false if the client is closed.
func (c *Client) pause(failures int, err error) (retry, ok bool) {
	t := time.NewTimer(c.cfg.backoff(failures, rand.Float64()))
	defer t.Stop()
	for {
		select {
		case cl := <-c.queue:
			c.refuse(cl, err)
		case <-t.C:
			return false, true
		case <-c.again:
			return true, true
		case <-c.ctx.Done():
			return false, false
		}
	}
}

// backoff returns the pause after the nth failure in a row, for a random r in [0,1). It
// doubles, and the upper half of each step is random.
func (c *ClientConfig) backoff(n int, r float64) time.Duration {
	d := c.BackoffMin
	for i := 1; i < n && d < c.BackoffMax; i++ {
		d *= 2
	}
	d = min(d, c.BackoffMax)
	return d/2 + time.Duration(r*float64(d/2))
}

// refuse ends a call that was not sent. nil means that there is none.
func (c *Client) refuse(cl *call, err error) {
	if cl == nil {
		return
	}
	if cl.state.CompareAndSwap(callQueued, callGone) {
		cl.reply <- result{err: notSent(err)}
	}
	<-c.slots
}

// send writes the queued calls to the stream, next first, until the stream takes no
// more. It returns a call that it could not send.
func (c *Client) send(st *stream, next *call) (unsent *call) {
	for {
		if next != nil && !st.send(next) {
			return next
		}
		next = nil
		queue := c.queue
		if st.full() {
			queue = nil
		}
		select {
		case next = <-queue:
		case id := <-st.cancels:
			st.write(&rpcpb.Request{Id: id, Kind: &rpcpb.Request_Cancel{Cancel: &rpcpb.Cancel{}}})
		case <-st.pings:
			st.write(&rpcpb.Request{Kind: &rpcpb.Request_Ping{Ping: &rpcpb.Ping{}}})
		case <-c.probe:
			signal(st.pings)
		case <-st.room:
		case <-st.away:
			c.streams.Go(st.finish)
			return nil
		case <-st.over:
			return nil
		}
	}
}
