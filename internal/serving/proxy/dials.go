package proxy

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http/httptrace"
	"sync"
	"sync/atomic"
	"time"
)

// spareDialWait is how long a request waits for the dial of another request before it dials itself.
const spareDialWait = 100 * time.Millisecond

// errDialNotNeeded ends the dial of a request that has got another connection, or has ended. Nobody receives it.
var errDialNotNeeded = errors.New("the request no longer needs a connection")

// dialer connects to APIs, and skips the dials that are not needed.
//
// http.Transport dials for each request that finds no idle connection, and goes on with that dial when the request
// gets a connection that has become idle meanwhile. So a few busy callers start hundreds of TLS handshakes before the
// first is finished. MaxConnsPerHost would prevent that, but a stream can hold its connection for hours.
type dialer struct {
	connect func(ctx context.Context, network, address string) (net.Conn, error)

	mu sync.Mutex
	// spare has, for each address, the dials and connections that no request has used yet, minus the requests that
	// wait for a connection.
	spare map[string]int
}

// dial returns a [sendConn].
func (d *dialer) dial(ctx context.Context, network, address string) (net.Conn, error) {
	request, ok := ctx.Value(connRequestKey{}).(*connRequest)
	isFirstAttempt := ok && request.attempts.Load() <= 1 // A request whose connection broke always dials.
	if isFirstAttempt && !d.needsDial(request.waiting, address) {
		return nil, errDialNotNeeded
	}
	d.addSpare(address, 1)
	onTaken := sync.OnceFunc(func() { d.addSpare(address, -1) })
	conn, err := d.connect(ctx, network, address)
	if err != nil {
		onTaken()
		return nil, err
	}
	return &sendConn{Conn: conn, onTaken: onTaken}, nil
}

// needsDial counts a request until waiting is done, and reports whether the request has to dial.
func (d *dialer) needsDial(waiting context.Context, address string) bool {
	hasSpare := d.addSpare(address, -1) >= 0
	context.AfterFunc(waiting, func() { d.addSpare(address, 1) })
	if !hasSpare {
		return true
	}
	select {
	case <-waiting.Done():
		return false
	case <-time.After(spareDialWait):
		return true
	}
}

// addSpare changes an entry of [dialer.spare], and returns its new value.
func (d *dialer) addSpare(address string, change int) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	spare := d.spare[address] + change
	if spare == 0 {
		delete(d.spare, address)
	} else {
		d.spare[address] = spare
	}
	return spare
}

// connRequest follows how one request gets its connection.
type connRequest struct {
	trace       httptrace.ClientTrace
	attempts    atomic.Int32
	isConnected atomic.Bool
	waiting     context.Context // is done when the request has a connection or has ended
	stopWaiting context.CancelFunc
}

type connRequestKey struct{}

// start returns the context for the request. Call stopWaiting after its round trip.
func (r *connRequest) start(ctx context.Context) context.Context {
	r.waiting, r.stopWaiting = context.WithCancel(context.Background())
	r.trace.GetConn = func(string) { r.attempts.Add(1) }
	r.trace.GotConn = r.gotConn
	return httptrace.WithClientTrace(context.WithValue(ctx, connRequestKey{}, r), &r.trace)
}

func (r *connRequest) gotConn(got httptrace.GotConnInfo) {
	r.isConnected.Store(true)
	conn := got.Conn
	if secure, ok := conn.(*tls.Conn); ok {
		conn = secure.NetConn()
	}
	if own, ok := conn.(*sendConn); ok {
		own.beginRequest()
	}
	r.stopWaiting()
}
