package authserver

import (
	"bytes"
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// maxBody bounds the requests that the proxy records, and the answers that clients read.
const maxBody = 1 << 20

// maxRecord is how many requests a proxy keeps. Older ones are dropped.
const maxRecord = 1 << 16

// Request is a request to the token end point, as it reached the server.
type Request struct {
	Method string
	Path   string
	Grant  string // grant_type
	// Presented identifies the refresh token of the request: equal values mean the same
	// token. It is empty if there was none.
	Presented string
	// Issued is the refresh token of the answer, for tests that continue to use the
	// grant.
	Issued model.Secret
	Began  time.Time
	Ended  time.Time // zero: not answered yet
	Status int       // 0: not answered yet
	Code   string    // error code of the answer
}

// Proxy forwards all requests to a server, and records those to the token end point. It
// is safe for concurrent use.
type Proxy struct {
	front     *httptest.Server
	transport *http.Transport
	target    atomic.Pointer[url.URL]
	key       [32]byte // for the marks

	mu       sync.Mutex
	requests []*Request
}

func newProxy(o Options) *Proxy {
	p := &Proxy{transport: &http.Transport{MaxIdleConnsPerHost: 256}}
	_, _ = rand.Read(p.key[:]) // never fails
	reverse := &httputil.ReverseProxy{
		Transport: p.transport,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(p.target.Load())
			r.Out.Host = r.In.Host // so that the server sees the address that it announces
			r.SetXForwarded()
		},
	}
	p.front = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case p.target.Load() == nil:
			http.Error(w, "the server is not there yet", http.StatusServiceUnavailable)
		case strings.HasSuffix(r.URL.Path, "/token"):
			p.record(w, r, reverse)
		default:
			reverse.ServeHTTP(w, r)
		}
	}))
	if o.Listener != nil {
		_ = p.front.Listener.Close()
		p.front.Listener = o.Listener
	}
	p.front.Start()
	p.front.URL = cmp.Or(o.URL, p.front.URL)
	return p
}

// URL returns the server's address for its clients, without a trailing slash.
func (p *Proxy) URL() string { return p.front.URL }

func (p *Proxy) forwardTo(u *url.URL) { p.target.Store(u) }

// close waits until all requests are answered.
func (p *Proxy) close() {
	p.front.Close()
	p.transport.CloseIdleConnections()
}

// Requests returns what reached the token end point, in the order of arrival.
func (p *Proxy) Requests() []Request {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := make([]Request, len(p.requests))
	for i, r := range p.requests {
		all[i] = *r
	}
	return all
}

// Refreshes returns those of the [Proxy.Requests] that are refreshes.
func (p *Proxy) Refreshes() []Request {
	return slices.DeleteFunc(p.Requests(), func(r Request) bool { return r.Grant != "refresh_token" })
}

// record forwards and records a request to the token end point.
func (p *Proxy) record(w http.ResponseWriter, r *http.Request, next http.Handler) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		http.Error(w, "the body could not be read, or is too long", http.StatusRequestEntityTooLarge)
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	form, _ := url.ParseQuery(string(body)) // a body that is not a form has no grant_type
	noted := &Request{
		Method:    r.Method,
		Path:      r.URL.Path,
		Grant:     form.Get("grant_type"),
		Presented: p.mark(form.Get("refresh_token")),
		Began:     time.Now(),
	}
	p.add(noted)
	seen := httptest.NewRecorder()
	next.ServeHTTP(seen, r)
	p.answered(noted, seen) // first, so that the record is complete when the client has its answer

	maps.Copy(w.Header(), seen.Header())
	w.WriteHeader(seen.Code)
	_, _ = w.Write(seen.Body.Bytes()) // fails if the client has left
}

func (p *Proxy) answered(noted *Request, seen *httptest.ResponseRecorder) {
	var answer struct {
		Error        string `json:"error"`
		RefreshToken string `json:"refresh_token"`
	}
	_ = json.Unmarshal(seen.Body.Bytes(), &answer) // an answer that is not JSON has neither field
	p.mu.Lock()
	defer p.mu.Unlock()
	noted.Ended = time.Now()
	noted.Status = seen.Code
	noted.Code = answer.Error
	noted.Issued = model.NewSecret(answer.RefreshToken)
}

func (p *Proxy) add(r *Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests = append(p.requests, r)
	if over := len(p.requests) - maxRecord; over > 0 {
		p.requests = slices.Delete(p.requests, 0, over)
	}
}

func (p *Proxy) mark(token string) string {
	if token == "" {
		return ""
	}
	mac := hmac.New(sha256.New, p.key[:])
	mac.Write([]byte(token))
	return hex.EncodeToString(mac.Sum(nil)[:8])
}
