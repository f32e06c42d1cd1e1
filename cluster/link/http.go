package link

import (
	"context"
	"fmt"
	"io"
	"net"
	"time"
)

// maxHTTPConns bounds the accepted connections of [ProtocolHTTP], so that they leave room for raft and the RPC.
const maxHTTPConns = 4096

// HTTP returns the listener of the connections on which other nodes forward HTTP requests. Closing it does not
// close accepted connections.
func (p *Port) HTTP() net.Listener { return httpListener{p.http, p.cfg.Timing.Handshake} }

// httpListener confirms each connection that it accepts. So the dialling node knows that a connection which was
// refused has carried no request.
type httpListener struct {
	*listener
	timeout time.Duration
}

// Accept implements net.Listener.
func (l httpListener) Accept() (net.Conn, error) {
	for {
		c, err := l.listener.Accept()
		if err != nil {
			return nil, err
		}
		_ = c.SetWriteDeadline(time.Now().Add(l.timeout))
		if _, err := c.Write([]byte{answerOpen}); err != nil {
			_ = c.Close()
			continue
		}
		_ = c.SetWriteDeadline(time.Time{})
		return plainConn{c}, nil
	}
}

// plainConn hides that a connection has TLS, because net/http would take its protocol for one of HTTP.
type plainConn struct{ net.Conn }

// offerHTTP gives a connection to the listener of [Port.HTTP].
func (p *Port) offerHTTP(c *conn) error {
	if !p.httpConns.enter(c) {
		_ = c.Close()
		return ErrClosed
	}
	if n := p.httpConns.len(); n > maxHTTPConns {
		_ = c.Close()
		return fmt.Errorf("%w: %d connections with forwarded requests", ErrTooMany, n)
	}
	return p.http.offer(c, p.cfg.Timing.Handshake)
}

// DialHTTP connects to the listener [Port.HTTP] of a node, and returns when that has accepted the connection.
func (p *Port) DialHTTP(ctx context.Context, node string) (net.Conn, error) {
	c, err := p.dial(ctx, node, ProtocolHTTP)
	if err != nil {
		return nil, err
	}
	_ = c.SetReadDeadline(time.Now().Add(p.cfg.Timing.Handshake))
	if _, err := io.ReadFull(c, make([]byte, 1)); err != nil {
		_ = c.Close()
		return nil, fmt.Errorf("%w: %s takes no forwarded requests: %w", ErrUnreachable, node, err)
	}
	_ = c.SetReadDeadline(time.Time{})
	return plainConn{c}, nil
}
