package outgoing

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/forwardproxy"
	"github.com/grantd/grantd/tests/support/selfsigned"
)

// post sends a request, and returns what its connection was: "new", "resumed" or "reused", or else the error.
func post(ctx context.Context, tr http.RoundTripper, address string) string {
	var reused bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) { reused = c.Reused }})
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader("refresh_token=r"))
	if err != nil {
		return err.Error()
	}
	res, err := tr.RoundTrip(req)
	if err != nil {
		return err.Error()
	}
	defer res.Body.Close()
	switch {
	case reused:
		return "reused"
	case res.TLS != nil && res.TLS.DidResume:
		return "resumed"
	}
	return "new"
}

type way struct {
	name, address string
	options       Options
}

// waysToAServer returns the direct way to a TLS server, and that through a forward proxy.
func waysToAServer(t testing.TB, config *tls.Config) (direct, tunnel way) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	server.TLS = config
	server.StartTLS()
	t.Cleanup(server.Close)
	roots := x509.NewCertPool()
	roots.AddCert(server.Certificate())
	p := forwardproxy.Start(t, httptest.NewServer, map[string]string{"example.com": server.Listener.Addr().String()})
	return way{"direct", server.URL, Options{Allow: thisMachine.Allow, RootCAs: roots}},
		way{"tunnel", outside[0], Options{Proxy: newProxy(t, p.Setting(), nil), Resolver: noNames, RootCAs: roots}}
}

func TestRequestsGetNewConnectionsUpToTheRate(t *testing.T) {
	direct, tunnel := waysToAServer(t, nil)
	_, forwarded := company(t, httptest.NewServer)
	for _, w := range []way{direct, tunnel, {"forwarded", outside[1], forwarded}} {
		w.options.IdleTimeout = time.Hour
		tr := open(t, w.options)
		tr.dialer.newConnections.allow("", time.Now().Add(time.Hour)) // This second outlasts the test.
		post(soon(t), tr, w.address)
		for i := range newConnectionsPerSecond + 1 {
			want := "new"
			if i == newConnectionsPerSecond {
				want = "reused"
			} else if i > 0 && strings.HasPrefix(w.address, "https") {
				want = "resumed"
			}
			if got := post(WithNewConnection(soon(t)), tr, w.address); got != want {
				t.Fatalf("%s, request %d: %s, want %s", w.name, i, got, want)
			}
		}
	}
}

func TestTheRateIsForOneHostAndOneSecond(t *testing.T) {
	var r hostRates
	now := time.Now()
	for range newConnectionsPerSecond {
		r.allow("a", now)
	}
	got := [...]bool{r.allow("a", now), r.allow("b", now), r.allow("a", now.Add(time.Second))}
	if got != [...]bool{false, true, true} || len(r.used) != 1 {
		t.Errorf("allowed: %v, remembered: %v", got, r.used)
	}
}

func TestHTTP2KeepsItsConnection(t *testing.T) {
	authority := selfsigned.New(t, "127.0.0.1")
	server := authority.Serve(t, tls.NoClientCert, func(http.ResponseWriter, *http.Request) {})
	tr := open(t, thisMachine)
	tr.Protocols.SetHTTP2(true)
	for _, want := range []string{"new", "reused"} {
		if got := post(WithNewConnection(soon(t)), tr.With(Certificates{Authorities: authority.PEM}), server.URL); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestDifferentCertificatesShareNoSession(t *testing.T) {
	authority := selfsigned.New(t, "127.0.0.1")
	server := authority.Serve(t, tls.RequestClientCert, func(_ http.ResponseWriter, r *http.Request) {
		name := "nobody"
		for _, c := range r.TLS.PeerCertificates {
			name = c.Subject.CommonName
		}
		if r.URL.Path != "/"+name {
			t.Errorf("%s came as %s", r.URL.Path, name)
		}
	})
	o := thisMachine
	o.RootCAs = x509.NewCertPool()
	o.RootCAs.AppendCertsFromPEM([]byte(authority.PEM))
	tr := open(t, o)
	for i, c := range []struct {
		client       string
		certificates Certificates
	}{
		{"nobody", Certificates{}},
		{"anna", Certificates{Client: selfsigned.New(t, "anna").TLS}},
		{"otto", Certificates{Client: selfsigned.New(t, "otto").TLS}},
		{"nobody", Certificates{Authorities: selfsigned.New(t, "other").PEM}},
	} {
		for _, want := range []string{"new", "resumed"} {
			if got := post(WithNewConnection(soon(t)), tr.With(c.certificates), server.URL+"/"+c.client); got != want {
				t.Errorf("variant %d: %s, want %s", i, got, want)
			}
		}
	}
}

// BenchmarkConnection is one request over loopback, including the work of the server and of the proxy.
func BenchmarkConnection(b *testing.B) {
	for _, kind := range []string{"reused", "resumed", "new"} {
		direct, tunnel := waysToAServer(b, &tls.Config{SessionTicketsDisabled: kind == "new"})
		for _, w := range []way{direct, tunnel} {
			b.Run(kind+"/"+w.name, func(b *testing.B) {
				ctx, tr := b.Context(), open(b, w.options)
				if kind != "reused" {
					ctx = WithNewConnection(ctx)
				}
				post(ctx, tr, w.address)
				b.ReportAllocs()
				for b.Loop() {
					clear(tr.dialer.newConnections.used)
					if got := post(ctx, tr, w.address); got != kind {
						b.Fatal(got)
					}
				}
			})
		}
	}
}
