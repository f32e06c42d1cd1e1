package behaviour

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
)

const recordsCall = "GET /v1/proxy/{account}/records"

// What each caller tries after each step, for every account that has ever existed.
var (
	readsOfKeys = []string{
		"GET /v1/accounts", "GET /v1/events?after=start&wait=0s&limit=1000", "GET /v1/links",
	}
	readsOfAccounts = []string{
		"GET /v1/accounts/{account}", "GET /v1/accounts/{account}/history", "GET /v1/accounts/{account}/token?details=true",
		"GET /v1/accounts:find?integration=market&tenant={tenant}", "GET /v1/authz/{account}/records",
	}
	// companyHeaders are the ways in which a request names companies.
	companyHeaders = [][]string{{"x"}, {"y"}, {"z"}, {"x", "y"}, {"y", "x"}}
)

// ask sends a caller's request to a node, and shows the whole answer to the judge.
func (p *player) ask(node string, c *caller, call string, header http.Header) (status int, body string) {
	res, content := p.sendAs(p.transportTo(node), c.key, call, header)
	p.access.received(c, call, fmt.Sprint(res.Header)+string(content))
	return res.StatusCode, string(content)
}

// readEverything lets every caller try every read at a node. If the node is settled, it must also serve what is allowed.
func (p *player) readEverything(node string, isSettled bool) {
	for _, c := range p.access.callers {
		if c.isSession {
			p.readAsSession(node, c)
			continue
		}
		for _, name := range p.access.names {
			p.readAccount(node, c, name, isSettled)
		}
		for _, call := range readsOfKeys {
			p.ask(node, c, call, nil)
		}
		p.readWithTools(node, c, isSettled)
	}
}

func (p *player) readAsSession(node string, c *caller) {
	p.ask(node, c, "GET /v1/session/connections", nil)
	for _, link := range p.access.links {
		p.ask(node, c, "GET /v1/session/links/"+link.ID, nil)
	}
	for _, name := range p.access.names {
		p.ask(node, c, "GET /v1/accounts/"+name+"/token", nil)
	}
}

func (p *player) readAccount(node string, c *caller, name string, isSettled bool) {
	placeholders := strings.NewReplacer("{account}", name, "{tenant}", tenantOf(name))
	headers := [][]string{nil}
	if p.is("books") {
		headers = append(headers, companyHeaders...)
		p.ask(node, c, "GET /v1/proxy/"+name+"/connections", nil)
	}
	var answers string
	if p.is("sites") {
		p.ask(node, c, "GET /v1/proxy/"+name+"/accessible-resources", nil)
		for _, site := range []string{"x", "y", "z"} {
			_, body := p.ask(node, c, "GET /v1/proxy/"+name+sitePath+site+"/records", nil)
			answers += body
		}
	}
	for _, companies := range headers {
		_, body := p.ask(node, c, placeholders.Replace(recordsCall), http.Header{companyHeader: companies})
		answers += body
	}
	for _, call := range readsOfAccounts {
		_, body := p.ask(node, c, placeholders.Replace(call), nil)
		answers += body
	}
	if isSettled {
		p.access.checkServed(c, name, answers)
	}
}

// stream is a caller's request for a feed, which runs until grantd or the script closes it.
type stream struct {
	*httptest.ResponseRecorder
	caller     *caller
	node, call string
	cancel     context.CancelFunc
	done       chan struct{}
	mu         sync.Mutex
}

func (s *stream) Write(text []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.ResponseRecorder.Write(text)
}

// take returns what has arrived since the last call.
func (s *stream) take() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.Body.Reset()
	return s.Body.String()
}

func (s *stream) isOpen() bool {
	select {
	case <-s.done:
		return false
	default:
		return true
	}
}

// openStreams lets every caller ask for the feed of every account.
func (p *player) openStreams(node string) {
	for _, c := range p.access.callers {
		for _, name := range slices.Sorted(maps.Keys(p.access.accounts)) {
			ctx, cancel := context.WithCancel(p.t.Context())
			path := "/v1/proxy/" + name + "/feed"
			s := &stream{ResponseRecorder: httptest.NewRecorder(), caller: c, node: node, call: "GET " + path, cancel: cancel, done: make(chan struct{})}
			req := httptest.NewRequestWithContext(ctx, http.MethodGet, nodetest.PublicURL+path, nil)
			req.RequestURI = path
			req.Header.Set("Authorization", "Bearer "+c.key.Reveal())
			p.streams = append(p.streams, s)
			go s.serve(p.c.Handler(node), req)
		}
	}
}

func (s *stream) serve(h http.Handler, req *http.Request) {
	defer close(s.done)
	defer s.cancel()
	defer func() {
		if cause := recover(); cause != nil && cause != http.ErrAbortHandler {
			panic(cause)
		}
	}()
	h.ServeHTTP(s, req)
}

// streamGrace is how long a stream may outlast the right to it.
const streamGrace = 10 * time.Second

// feedStreams has the provider send an event on each open stream, and shows the judge what arrives.
func (p *player) feedStreams() {
	if len(p.streams) == 0 {
		return
	}
	time.Sleep(streamGrace)
	p.apis.publish()
	time.Sleep(time.Second)
	for _, s := range p.streams {
		begun := *s.caller
		begun.expiresAt = time.Time{} // A stream outlasts the expiry of its key.
		p.access.received(&begun, s.call, s.take())
	}
	p.streams = slices.DeleteFunc(p.streams, func(s *stream) bool { return !s.isOpen() })
}

// closeStreams closes the streams at a node, or at all if it is "".
func (p *player) closeStreams(node string) {
	for _, s := range p.streams {
		if node == "" || node == s.node {
			s.cancel()
			<-s.done
		}
	}
}
