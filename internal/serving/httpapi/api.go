package httpapi

import (
	"io/fs"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/offers"
	"github.com/grantd/grantd/internal/serving/dashboard"
	"github.com/grantd/grantd/internal/util/panics/httppanics"
	"github.com/grantd/grantd/internal/util/telemetry/loglimit"
)

// Options configure the API. The zero value is usable.
type Options struct {
	// Logger is for the API's log lines; nil: slog.Default. Wrap its handler in
	// [LogHandler] to add the ids of requests.
	Logger *slog.Logger
	// Registerer gets the API's own metrics; nil: there are none.
	Registerer prometheus.Registerer
	// Tracer makes the spans of requests with an API key; nil: there are none.
	Tracer trace.Tracer
	// RequestTimeout is the most time for one request; 0: 30 s.
	RequestTimeout time.Duration
	// Manual has the pages for /docs/ and /llms.txt. If it is nil, these paths answer 404.
	Manual fs.FS
}

const defaultRequestTimeout = 30 * time.Second

// api is the handler of all requests. It does not change, except for the pool and the offers, and may be
// used concurrently.
type api struct {
	Deps
	log     *slog.Logger
	tracer  trace.Tracer // nil: there are no spans
	timeout time.Duration
	manual  fs.FS
	metrics *metrics
	mux     *http.ServeMux
	offers  *offers.Offers
	buffers sync.Pool // of *tokenBuffer

	basePath   string // see basepath.go
	lastOrigin atomic.Pointer[comparedOrigin]
	dashboard  *dashboard.Dashboard

	customerLog *loglimit.Kinds
}

// New returns the handler of the whole HTTP API. It starts no goroutine and holds no
// resources.
func New(d Deps, o Options) http.Handler {
	a := &api{Deps: d, log: o.Logger, tracer: o.Tracer, timeout: o.RequestTimeout, manual: o.Manual, offers: offers.New(d.Connect)}
	if a.log == nil {
		a.log = slog.Default()
	}
	if a.timeout <= 0 {
		a.timeout = defaultRequestTimeout
	}
	a.customerLog = loglimit.NewKinds(a.log, connect.LogEvery, connect.LogBurst)
	a.basePath = basePathOf(d.Connect.PublicURL())
	a.dashboard = a.newDashboard()
	a.metrics = newMetrics(o.Registerer, a.log)
	a.mux = newMux(a.routes(), a.metrics)
	return a
}

const writeTimeout = 2 * time.Minute

// Server returns a server for the handler, with suitable limits. The caller listens, serves
// and shuts it down. The server speaks HTTP/1.1 and HTTP/2, the latter also without TLS if
// the client starts with it.
//
// ReadTimeout limits slow bodies. It is longer than the default [Options.RequestTimeout],
// because net/http cancels a request's context with it. WriteTimeout closes the connections of
// clients that do not read their answers. It is longer than any request except an event
// stream, which sets another limit before each write.
func Server(h http.Handler) *http.Server {
	var protocols http.Protocols
	protocols.SetHTTP1(true)
	protocols.SetHTTP2(true)
	protocols.SetUnencryptedHTTP2(true)
	return &http.Server{
		Handler:           httppanics.Watch(h),
		Protocols:         &protocols,
		ReadHeaderTimeout: 5 * time.Second,
		ReadTimeout:       time.Minute,
		WriteTimeout:      writeTimeout,
		HTTP2:             &http.HTTP2Config{WriteByteTimeout: writeTimeout}, // with WriteTimeout alone, connections would have no limit
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    64 << 10, // A query can name model.MaxRepositories repositories.
	}
}
