package node

import (
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"runtime"
	"strconv"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/util/outgoing"
	"github.com/grantd/grantd/wire"
)

// proxies are grantd's proxy and a bare one in front of the same API.
type proxies struct{ grantd, bare *client }

func startProxies(b *testing.B, api http.HandlerFunc) proxies {
	b.Helper()
	x := startBench(b, "http://127.0.0.1/token", nil)
	backend := "http://" + serveBench(b, &http.Server{Handler: api})
	spec := demoSpec("http://127.0.0.1/token")
	spec.Overrides["api_base_url"] = json.RawMessage(strconv.Quote(backend))
	if _, _, err := x.core.Registry.Integrations.PutIntegration(b.Context(), "demo", spec, model.Secret{}); err != nil {
		b.Fatal(err)
	}
	ref := x.accounts(b, 1)[0]
	_, key, err := x.core.Registry.Keys.CreateKey(b.Context(), access.Key{Tenant: "*", Permissions: []string{wire.PermProxy}})
	if err != nil {
		b.Fatal(err)
	}
	p := proxy.New(proxy.Config{
		Accounts: x.core.Actors, Integrations: x.core.Registry.Integrations, OnUse: x.core.LastUse.Note, OnResponse: x.core.metrics.Answered,
		Outgoing: outgoing.Options{Allow: []outgoing.Exception{{Prefix: netip.MustParsePrefix("127.0.0.1/32")}}},
	})
	b.Cleanup(func() { p.Close(b.Context()) })
	h := httpapi.New(httpapi.Deps{Accounts: x.core.Actors, Registry: x.core.Registry, KeysCurrent: x.core.Member.Current, Connect: x.core.Connect, Cursors: x.core.cursors(), Proxy: p, Quiet: x.core.Quiet, Audit: x.core.AuditLog()}, httpapi.Options{Logger: slog.New(slog.DiscardHandler)})
	to, err := url.Parse(backend)
	if err != nil {
		b.Fatal(err)
	}
	transport := &http.Transport{MaxIdleConnsPerHost: 64, DisableCompression: true}
	b.Cleanup(transport.CloseIdleConnections)
	bare := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(to) }, Transport: transport}
	return proxies{
		newClient(b, httpapi.Server(h), "/v1/proxy/"+ref.String()+"/x", key.Reveal()),
		newClient(b, &http.Server{Handler: bare}, "/x", "key"),
	}
}

// BenchmarkProxyRate sends small requests to an API on 64 connections. The baseline is a bare
// reverse proxy.
func BenchmarkProxyRate(b *testing.B) {
	p := startProxies(b, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"id":1}`) })
	compare(b,
		func() float64 { return rate(64, func(int) { p.grantd.get() }) },
		func() float64 { return rate(64, func(int) { p.bare.get() }) })
}

// BenchmarkProxyLatency has one caller, which sends one request after another.
func BenchmarkProxyLatency(b *testing.B) {
	p := startProxies(b, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"id":1}`) })
	took := func(c *client) float64 {
		all := make([]float64, 1000)
		for i := range all {
			begin := time.Now()
			c.get()
			all[i] = float64(time.Since(begin).Microseconds())
		}
		return median(all)
	}
	compareIn(b, "-µs", func() float64 { return took(p.grantd) }, func() float64 { return took(p.bare) })
	// These include the allocations of the caller and of the API, which run in the same process.
	b.ReportMetric(testing.AllocsPerRun(1000, func() { p.grantd.get() }), "subject-allocs")
	b.ReportMetric(testing.AllocsPerRun(1000, func() { p.bare.get() }), "baseline-allocs")
}

// BenchmarkProxyCall is for counting the allocations and instructions of a call, which a busy machine does not change.
// They include those of the caller and of the API.
func BenchmarkProxyCall(b *testing.B) {
	p := startProxies(b, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"id":1}`) })
	b.ReportAllocs()
	for b.Loop() {
		p.grantd.get()
	}
}

// BenchmarkProxyGiB measures a download and an upload of 1 GiB, in MiB per second.
func BenchmarkProxyGiB(b *testing.B) {
	const size = 1 << 30
	p := startProxies(b, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			_, _ = io.Copy(io.Discard, r.Body)
			return
		}
		w.Header().Set("Content-Length", strconv.Itoa(size))
		_, _ = io.CopyN(w, zeros{}, size)
	})
	speed := func(c *client, method string) float64 {
		req := c.req.Clone(b.Context())
		req.Method = method
		if method == http.MethodPost {
			req.Body, req.ContentLength = io.NopCloser(io.LimitReader(zeros{}, size)), size
		}
		begin := time.Now()
		res, err := c.c.Do(req)
		if err != nil {
			b.Fatal(err)
		}
		defer res.Body.Close()
		if n, err := io.Copy(io.Discard, res.Body); err != nil || method == http.MethodGet && n != size || res.StatusCode != http.StatusOK {
			b.Fatalf("%d: %d bytes, %v", res.StatusCode, n, err)
		}
		return size >> 20 / time.Since(begin).Seconds()
	}
	for _, method := range []string{http.MethodGet, http.MethodPost} {
		b.Run(method, func(b *testing.B) {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			compareIn(b, "-MiB/s", func() float64 { return speed(p.grantd, method) }, func() float64 { return speed(p.bare, method) })
			runtime.ReadMemStats(&after)
			b.ReportMetric(float64(int64(after.Sys)-int64(before.Sys))/(1<<20), "grown-MiB")
		})
	}
}

// zeros is a reader that never ends.
type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}
