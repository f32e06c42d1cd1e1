package outgoing

import (
	"context"
	"crypto/tls"
	"net/http"
	"sync"
	"time"
)

const (
	// newConnectionsPerSecond is how many requests to one host get a connection of their own. Each costs a handshake, and
	// occupies a port of a NAT gateway for a minute or two.
	newConnectionsPerSecond = 25
	// maxSessions is for how many hosts a transport keeps a TLS session.
	maxSessions = 256
)

type newConnectionKey struct{}

// WithNewConnection returns a context for requests that must not be repeated. A server may close an idle HTTP/1.1
// connection while a request is on its way, and nothing then shows whether it has read the request. So a [Transport]
// gives each of these requests its own connection, up to a fixed rate for each host. Above that rate, and if the
// transport allows HTTP/2, connections are reused.
func WithNewConnection(ctx context.Context) context.Context {
	return context.WithValue(ctx, newConnectionKey{}, true)
}

// transportFor returns the transport whose connections a request uses.
func (t *Transport) transportFor(req *http.Request, isTunnelled bool) *http.Transport {
	wantsNew := req.Context().Value(newConnectionKey{}) != nil && !t.Protocols.HTTP2()
	switch {
	case wantsNew && t.dialer.newConnections.allow(req.URL.Host, time.Now()):
		return t.singleUse.of(t.Transport)
	case isTunnelled:
		return t.tunnels.current(t.Transport)
	}
	return t.Transport
}

// singleUse has the copy of a transport that reuses no connection.
type singleUse struct {
	once      sync.Once
	transport *http.Transport
}

// of returns the copy. A resumed session keeps the identities of its first handshake, so the session cache must not be
// in base, from which the variants for other certificates are cloned.
func (s *singleUse) of(base *http.Transport) *http.Transport {
	s.once.Do(func() {
		s.transport = base.Clone()
		s.transport.DisableKeepAlives = true
		s.transport.TLSClientConfig.ClientSessionCache = tls.NewLRUClientSessionCache(maxSessions)
	})
	return s.transport
}

// hostRates enforces [newConnectionsPerSecond]. It remembers only the hosts of one second.
type hostRates struct {
	mu    sync.Mutex
	since time.Time
	used  map[string]int
}

func (r *hostRates) allow(host string, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Sub(r.since) >= time.Second {
		r.since, r.used = now, map[string]int{}
	}
	r.used[host]++
	return r.used[host] <= newConnectionsPerSecond
}
