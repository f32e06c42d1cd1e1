// Package forwardproxy is a forward proxy for tests that can be made to refuse. It resolves no names,
// and connects only to the servers that a test has given it.
package forwardproxy

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"sync"
	"testing"
)

// Password is what the proxy demands. It has characters that a URL must escape.
const Password = "hush@/#hush"

// Proxy is a running proxy.
type Proxy struct {
	*httptest.Server
	ctx   context.Context
	hosts map[string]string

	mu      sync.Mutex
	refusal int
	asked   []string
}

// Start starts a proxy with httptest.NewServer or httptest.NewTLSServer. hosts has the address of the
// server for each host name.
func Start(t testing.TB, serve func(http.Handler) *httptest.Server, hosts map[string]string) *Proxy {
	p := &Proxy{ctx: t.Context(), hosts: hosts}
	p.Server = serve(http.HandlerFunc(p.serve))
	t.Cleanup(p.Close)
	return p
}

// Setting returns the proxy's URL with the user and password.
func (p *Proxy) Setting() string {
	u, _ := url.Parse(p.URL)
	u.User = url.UserPassword("grantd", Password)
	return u.String()
}

// Refuse makes the proxy answer all requests with a status. 0 ends that.
func (p *Proxy) Refuse(status int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refusal = status
}

// Asked returns the host names of all requests so far.
func (p *Proxy) Asked() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.asked)
}

func (p *Proxy) serve(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	p.asked = append(p.asked, r.URL.Hostname())
	refusal := p.refusal
	p.mu.Unlock()
	login := http.Request{Header: http.Header{"Authorization": r.Header["Proxy-Authorization"]}}
	_, password, _ := login.BasicAuth()
	address, known := p.hosts[r.URL.Hostname()]
	switch {
	case password != Password:
		w.WriteHeader(http.StatusProxyAuthRequired)
	case refusal != 0:
		w.Header().Set("X-Squid-Error", "ERR_ACCESS_DENIED 0")
		http.Error(w, "refused for "+Password, refusal)
	case !known:
		w.WriteHeader(http.StatusBadGateway)
	case r.Method == http.MethodConnect:
		p.tunnel(w, address)
	default:
		forward := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address})
		forward.Transport = &http.Transport{DisableKeepAlives: true}
		forward.ServeHTTP(w, r)
	}
}

func (p *Proxy) tunnel(w http.ResponseWriter, address string) {
	server, err := new(net.Dialer).DialContext(p.ctx, "tcp", address)
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	defer server.Close()
	client, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	stop := context.AfterFunc(p.ctx, func() { _ = client.Close() })
	defer stop()
	_, _ = io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
	var both sync.WaitGroup
	both.Go(func() { pass(server, client) })
	both.Go(func() { pass(client, server) })
	both.Wait()
}

func pass(to, from net.Conn) {
	_, _ = io.Copy(to, from)
	_ = to.Close()
}
