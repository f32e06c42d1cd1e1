package proxy

import (
	"net"
	"sync/atomic"
)

// sendConn is a connection to an API that can answer before it has read the whole request. If
// the API then closes the connection, http.Transport would report that it could not send, and
// not read the answer. So a failed write in the middle of a request is no error: reading shows
// what has happened. If the first write fails, http.Transport can send the request once more.
type sendConn struct {
	net.Conn
	begun   atomic.Bool // a part of the request was written
	onTaken func()      // is called for each request, and when the connection is closed
}

// Write implements io.Writer.
func (c *sendConn) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	if err != nil && c.begun.Load() {
		return len(p), nil
	}
	c.begun.Store(err == nil)
	return n, err
}

// beginRequest notes that the connection has got its next request.
func (c *sendConn) beginRequest() {
	c.onTaken()
	c.begun.Store(false)
}

// Close implements io.Closer.
func (c *sendConn) Close() error {
	c.onTaken()
	return c.Conn.Close()
}
