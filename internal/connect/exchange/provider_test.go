package exchange_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"time"
)

// Steps of the provider, at which a test can hold a request.
const (
	stepDiscovery = "discovery" // before the first token request
	stepExchange  = "exchange"  // the code or token has arrived, and has had no effect yet
	stepIssued    = "issued"    // the answer to it is on its way
	stepDescribe  = "describe"  // the node has the tokens, and asks whose they are
	stepRefresh   = "refresh"
)

// provider is Shopify for the hosts of shops, and a plain OAuth server at idp.test. As at Shopify, each exchange and
// each refresh ends the earlier tokens of the same shop or person. A code is "person-number".
type provider struct {
	mu        sync.Mutex
	exchanges []url.Values
	refreshes int
	refused   int               // refreshes with a token that had ended
	newest    map[string]string // the suffix of the tokens that work, by holder
	issued    int
	scope     string
	status    int // of every exchange; 0: the usual one
	isDown    bool
	gates     map[string]*gate
}

// gate holds the next request at a step.
type gate struct{ reached, open chan struct{} }

func (p *provider) hold(step string) *gate {
	g := &gate{make(chan struct{}), make(chan struct{})}
	p.set(func() { p.gates[step] = g })
	return g
}

func (p *provider) set(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
}

func (p *provider) pass(r *http.Request, step string) {
	var g *gate
	p.set(func() {
		g = p.gates[step]
		delete(p.gates, step)
	})
	if g == nil {
		return
	}
	close(g.reached)
	select {
	case <-g.open:
	case <-r.Context().Done():
	}
}

func (p *provider) counts() (exchanges, refreshes, refused int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.exchanges), p.refreshes, p.refused
}

func (p *provider) accepts(holder, accessToken string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return accessToken == "at-"+p.newest[holder]
}

// RoundTrip implements http.RoundTripper.
func (p *provider) RoundTrip(r *http.Request) (*http.Response, error) {
	var isDown bool
	p.set(func() { isDown = p.isDown })
	if isDown {
		return nil, &net.OpError{Op: "dial", Err: net.ErrClosed}
	}
	status, body := p.answer(r)
	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	err := json.NewEncoder(w).Encode(body)
	return w.Result(), cmp.Or(r.Context().Err(), err)
}

type object = map[string]any

func (p *provider) answer(r *http.Request) (int, object) {
	switch path := r.URL.Path; {
	case strings.HasPrefix(path, "/.well-known/"):
		p.pass(r, stepDiscovery)
		return http.StatusOK, object{"issuer": "https://idp.test", "authorization_endpoint": "https://idp.test/auth", "token_endpoint": "https://idp.test/token"}
	case path == "/me":
		p.pass(r, stepDescribe)
		return http.StatusOK, object{"id": strings.Split(r.Header.Get("Authorization"), "-")[1]}
	case strings.HasSuffix(path, "/graphql.json"):
		return http.StatusOK, object{"data": object{"shop": object{"name": "Acme", "myshopifyDomain": strings.Replace(r.URL.Host, "readable", "acme", 1)}}}
	}
	params := paramsOf(r)
	time.Sleep(200 * time.Millisecond) // in virtual time
	if token := params.Get("refresh_token"); token != "" {
		return p.refresh(r, token)
	}
	return p.exchange(r, params)
}

func paramsOf(r *http.Request) url.Values {
	body, _ := io.ReadAll(r.Body)
	var fields map[string]string
	if json.Unmarshal(body, &fields) != nil {
		params, _ := url.ParseQuery(string(body))
		return params
	}
	params := url.Values{}
	for name, value := range fields {
		params.Set(name, value)
	}
	return params
}

func (p *provider) exchange(r *http.Request, params url.Values) (status int, answer object) {
	p.set(func() { p.exchanges = append(p.exchanges, params) })
	p.pass(r, stepExchange)
	defer p.pass(r, stepIssued)
	holder, _, _ := strings.Cut(params.Get("code")+params.Get("assertion"), "-")
	shop, _, _ := strings.Cut(r.URL.Host, ".")
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.status == http.StatusBadRequest:
		return p.status, object{"error": "invalid_subject_token"}
	case p.status != 0:
		return p.status, object{}
	case params.Get("requested_token_type") == onlineToken:
		return http.StatusOK, object{"access_token": "at-staff", "expires_in": 86399, "scope": p.scope}
	case holder == "blocked":
		return http.StatusBadRequest, object{"error": "consent_required"}
	case holder == "bad":
		return http.StatusBadRequest, object{"error": "invalid_grant"}
	}
	return http.StatusOK, p.issue(cmp.Or(holder, shop))
}

func (p *provider) refresh(r *http.Request, token string) (status int, answer object) {
	defer p.pass(r, stepRefresh)
	holder := strings.Split(token, "-")[1]
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refreshes++
	if token != "rt-"+p.newest[holder] {
		p.refused++
		return http.StatusBadRequest, object{"error": "invalid_grant"}
	}
	return http.StatusOK, p.issue(holder)
}

func (p *provider) issue(holder string) object {
	p.issued++
	suffix := fmt.Sprintf("%s-%d", holder, p.issued)
	p.newest[holder] = suffix
	return object{"access_token": "at-" + suffix, "refresh_token": "rt-" + suffix, "expires_in": 3600, "scope": p.scope}
}
