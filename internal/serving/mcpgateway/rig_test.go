package mcpgateway

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/registrytest"
	"github.com/grantd/grantd/internal/registry/toolnames"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/wire"
)

// world has two nodes, each with a gateway and a real proxy, which share their accounts.
type world struct {
	t       *testing.T
	network network
	nodes   []*Gateway
	proxies []*proxy.Proxy
	kv      registrytest.KV
	names   *toolnames.Store
	replica bool // Tokens come from a replica.
	unsure  bool // A refused token does not show that its grant has been revoked.
	narrows bool // Accounts yield narrow tokens.

	mu       sync.Mutex
	accounts map[model.Ref]model.AccountView

	integrations map[string]*integration.Integration
}

// inWorld runs a test in virtual time.
func inWorld(t *testing.T, test func(*testing.T, *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, accounts: map[model.Ref]model.AccountView{}, integrations: map[string]*integration.Integration{}}
		w.network.hosts = map[string]http.Handler{}
		w.names = toolnames.New(&w.kv)
		for node := range 2 {
			p := proxy.New(proxy.Config{Accounts: w, Integrations: w, Transport: &w.network})
			g := New(Config{Accounts: w, Integrations: w, Names: w.names, Profiles: w, Proxy: p, Version: "test", CancelAtPeers: func(_ context.Context, c Cancellation) {
				w.nodes[1-node].Cancel(c)
			}})
			defer p.Close(t.Context())
			defer g.Close(t.Context())
			w.nodes, w.proxies = append(w.nodes, g), append(w.proxies, p)
		}
		test(t, w)
	})
}

// serve adds an integration. If s is nil, its server is down.
func (w *world) serve(id string, s *server, tools ...string) *server {
	host := hashOf(id, 8) + ".example"
	w.mu.Lock()
	defer w.mu.Unlock()
	w.integrations[id] = &integration.Integration{ID: id}
	w.integrations[id].MCP = &integration.MCP{URL: "https://" + host + "/mcp", Resource: "https://" + host + "/mcp"}
	if s != nil {
		s.open, s.tools = map[string]bool{}, append(s.tools, toolsNamed(tools...)...)
		w.network.mu.Lock()
		defer w.network.mu.Unlock()
		w.network.hosts[host] = s
	}
	return s
}

// connect makes an account of the tenant acme active. Its token is its id.
func (w *world) connect(id, integration, user string) {
	time.Sleep(time.Millisecond) // Accounts differ in their age.
	w.mu.Lock()
	defer w.mu.Unlock()
	ref := model.Ref{Tenant: "acme", ID: id}
	a, ok := w.accounts[ref]
	if !ok {
		a = model.AccountView{Account: model.Account{Ref: ref, Integration: integration, User: user, Kind: model.KindOAuth2, CreatedAt: time.Now()}}
	}
	a.State = model.StateActive
	a.Credential.Generation++
	a.HistoryNext++
	a.Connections.NextLine = a.HistoryNext
	// Virtual time may stand still between any number of consents.
	a.Connections.Add(model.ConnectionReconnected, time.Now().Add(time.Duration(a.HistoryNext)*time.Millisecond))
	w.accounts[ref] = a
}

// refresh gives an account its next token.
func (w *world) refresh(id string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.accounts[model.Ref{Tenant: "acme", ID: id}]
	a.Credential.Generation++
	w.accounts[a.Ref] = a
}

// give gives an account to a user. An empty user makes it a shared one.
func (w *world) give(ref model.Ref, user string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.accounts[ref]
	a.User = user
	w.accounts[ref] = a
}

func (w *world) remove(id string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.accounts, model.Ref{Tenant: "acme", ID: id})
}

func (w *world) setState(id string, state model.State) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.accounts[model.Ref{Tenant: "acme", ID: id}]
	a.State = state
	w.accounts[a.Ref] = a
}

func (w *world) Account(_ context.Context, ref model.Ref) (model.AccountView, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if a, ok := w.accounts[ref]; ok {
		return a, nil
	}
	return model.AccountView{}, model.ErrNotFound
}

// Accounts returns pages of two accounts.
func (w *world) Accounts(_ context.Context, q model.Query) (page model.Page, _ error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, a := range slices.SortedFunc(maps.Values(w.accounts), func(a, b model.AccountView) int { return strings.Compare(a.ID, b.ID) }) {
		if a.Tenant == q.Tenant && a.ID > q.After.ID && (a.User == "" && q.Match.Shared || a.User == q.Match.User) && (q.Allow == nil || q.Allow(a)) {
			if page.Accounts = append(page.Accounts, a); len(page.Accounts) == 2 {
				page.Next = a.Ref
				break
			}
		}
	}
	return page, nil
}

func (w *world) Token(ctx context.Context, ref model.Ref, _ time.Duration) (model.Token, error) {
	a, err := w.Account(ctx, ref)
	switch a.State {
	case model.StateNeedsReauth:
		err = model.ErrNeedsReauth
	case model.StateDisconnected:
		err = model.ErrDisconnected
	}
	return model.Token{Kind: model.KindOAuth2, TokenType: "Bearer", Secret: model.NewSecret(ref.ID), Generation: a.Credential.Generation, Replica: w.replica}, err
}

// Refresh finds that the grant has been revoked, unless w.unsure is set.
func (w *world) Refresh(_ context.Context, ref model.Ref, _ *uint64) (model.AccountView, error) {
	if w.unsure {
		return model.AccountView{}, &model.Unavailable{Err: model.ErrProviderUnavailable, Cause: model.CauseUnconfirmed}
	}
	w.setState(ref.ID, model.StateNeedsReauth)
	return model.AccountView{}, model.ErrNeedsReauth
}

func (w *world) NarrowToken(ctx context.Context, ref model.Ref, r model.NarrowRequest) (model.Token, error) {
	if w.narrows {
		return w.Token(ctx, ref, 0)
	}
	return model.Token{}, &model.NarrowRefusal{Code: model.CodeNotGranted, Scopes: r.Scopes}
}

func (w *world) NoteCalls(context.Context, model.Ref, model.Calls) error { return nil }

func (w *world) Describe(ctx context.Context, ref model.Ref, _ bool) (model.AccountView, error) {
	return w.Account(ctx, ref)
}

func (w *world) NoteScopeRefusal(context.Context, model.Ref, model.ScopeRefusal) error { return nil }

func (w *world) Integration(id string) (*integration.Integration, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	in, ok := w.integrations[id]
	return in, ok
}

func (w *world) ClientKeys(context.Context, *integration.Integration) (integration.Keys, error) {
	return integration.Keys{}, nil
}

func (w *world) ClientSecret(context.Context, *integration.Integration) (model.Secret, error) {
	return model.Secret{}, nil
}

// client is an agent behind a load balancer that sends each request to the next node.
type client struct {
	w       *world
	key     *access.Key
	modern  bool
	elicits bool
	options Options
	account string // If it is set, the client uses the address of this account.
	sticky  bool   // All requests go to one node.

	deleted          atomic.Bool // The key no longer works.
	sent             atomic.Int64
	linkScopes       atomic.Pointer[[]string] // of the last link
	lastCall         atomic.Pointer[ToolCall] // that was audited
	session, version string
}

// agent returns a client whose key is for a user, and is given links.
func (w *world) agent(user string, modern bool) *client {
	return &client{w: w, modern: modern, key: &access.Key{ID: "k-" + user, Tenant: "acme", User: user, ConfirmURL: "https://app.example/confirm"}}
}

func (c *client) Key() *access.Key { return c.key }
func (c *client) Valid() bool      { return !c.deleted.Load() }
func (c *client) Used(model.Ref)   {}

func (c *client) Called(call ToolCall) { c.lastCall.Store(&call) }

func (c *client) Connectable() (all []*integration.Integration) {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	for _, in := range c.w.integrations {
		if c.key.ConfirmURL != "" && c.key.SeesIntegration(in.ID) {
			all = append(all, in)
		}
	}
	return all
}

func (c *client) IntegrationOfMissing(ref model.Ref) (*integration.Integration, bool) {
	in, ok := c.w.Integration(ref.ID)
	return in, ok && c.key.ConfirmURL != ""
}

const linkPrefix = "https://grants.example/connect/"

func (c *client) Link(ctx context.Context, ref model.Ref, _ string, scopes ...string) (wire.Link, error) {
	c.linkScopes.Store(&scopes)
	if a, err := c.w.Account(ctx, ref); c.key.ConfirmURL == "" || err == nil && !c.key.MayChange(&a) {
		return wire.Link{}, ErrNoLink
	}
	return wire.Link{URL: wire.Secret(linkPrefix + ref.ID), Account: ref.String()}, nil
}

func (c *client) Explain(err error) wire.Problem {
	switch {
	case errors.Is(err, model.ErrNotFound):
		return wire.Problem{Code: wire.CodeNotFound, Status: http.StatusNotFound}
	case isNotConnected(err):
		return wire.Problem{Code: wire.CodeNeedsReauth, Status: http.StatusConflict}
	case errors.Is(err, access.ErrPolicy):
		return wire.Problem{Code: wire.CodeOutsidePolicy, Status: http.StatusForbidden}
	}
	return wire.Problem{Code: wire.CodeAPIUnreachable, Status: http.StatusBadGateway, Detail: err.Error()}
}

// response is what a client got for one HTTP request.
type response struct {
	message // the last one
	before  []message
	http    *httptest.ResponseRecorder
	err     error // for the HTTP API to answer
}

// text returns the text of a tool's result.
func (r response) text() string {
	var content []object
	if json.Unmarshal(r.Result["content"], &content) != nil || len(content) == 0 {
		return "no result: " + r.http.Body.String()
	}
	return content[0].text("text")
}

func (r response) failed() bool { return string(r.Result["isError"]) == "true" }

// link returns the id of the account that the link in a tool's result connects.
func (r response) link(t *testing.T) string {
	t.Helper()
	_, id, ok := strings.Cut(r.text(), "\n"+linkPrefix)
	if !ok || !r.failed() || r.Result.child("_meta").child(metaProblem).child("link").text("url") != linkPrefix+id {
		t.Fatalf("the result has no link: %s", r.http.Body)
	}
	return id
}

// http sends a request. header has pairs of a name and a value.
func (c *client) http(ctx context.Context, method string, body []byte, header ...string) response {
	r := httptest.NewRequestWithContext(ctx, method, "/", bytes.NewReader(body))
	header = slices.Concat([]string{"Authorization", fmt.Sprint("Bearer ", *c.key), "Accept", mediaJSON + ", " + mediaStream, "Content-Type", mediaJSON, headerSession, c.session, headerVersion, c.version}, header)
	for pair := range slices.Chunk(header, 2) {
		if r.Header.Set(pair[0], pair[1]); pair[1] == "" {
			r.Header.Del(pair[0])
		}
	}
	node := c.sent.Add(1) % 2
	if c.sticky {
		node = 0
	}
	res := response{http: httptest.NewRecorder()}
	if c.account == "" {
		res.err = c.w.nodes[node].Serve(res.http, r, c, c.options)
	} else {
		call := proxy.Call{Key: c.key, Ref: model.Ref{Tenant: "acme", ID: c.account}}
		res.err = c.w.nodes[node].ServeAccount(res.http, r, c, call, func(w http.ResponseWriter) error { return c.w.proxies[node].Serve(ctx, w, r, call) })
	}
	for line := range bytes.Lines(res.http.Body.Bytes()) {
		if m, ok := decodeMessage(bytes.TrimPrefix(line, []byte("data: "))); ok && m.isResponse() {
			res.message = m
		} else if ok {
			res.before = append(res.before, m)
		}
	}
	return res
}

func (c *client) capabilities() fields {
	if c.elicits {
		return fields{"elicitation": fields{"url": fields{}}}
	}
	return fields{"elicitation": fields{}}
}

func (c *client) request(ctx context.Context, method string, params fields, header ...string) response {
	if !c.modern {
		return c.http(ctx, http.MethodPost, message{ID: encode("a"), Method: method, Params: params.object()}.encode())
	}
	params = maps.Clone(params)
	params["_meta"] = fields{metaVersion: modernVersion, metaCapabilities: c.capabilities(), "progressToken": "p"}
	name, _ := params["name"].(string)
	return c.http(ctx, http.MethodPost, message{ID: encode("a"), Method: method, Params: params.object()}.encode(),
		append([]string{headerVersion, modernVersion, headerMethod, method, headerName, headerValue(name)}, header...)...)
}

// open makes the handshake, or the discovery.
func (c *client) open() *client {
	c.w.t.Helper()
	var res response
	if c.modern {
		res = c.request(c.w.t.Context(), methodDiscover, fields{})
	} else {
		res = c.request(c.w.t.Context(), methodInitialize, fields{"protocolVersion": legacyVersion, "capabilities": c.capabilities()})
		c.session, c.version = res.http.Header().Get(headerSession), res.Result.text("protocolVersion")
	}
	if res.Result == nil {
		c.w.t.Fatalf("the client cannot begin: %v, %d %s", res.err, res.http.Code, res.http.Body)
	}
	return c
}

func (c *client) call(name string, arguments any) response {
	return c.request(c.w.t.Context(), methodCallTool, fields{"name": name, "arguments": arguments})
}

// list returns the listed tools by name, without toolSearch and toolCall.
func (c *client) list() (map[string]object, response) {
	c.w.t.Helper()
	res := c.request(c.w.t.Context(), methodListTools, fields{})
	var all []object
	if err := json.Unmarshal(res.Result["tools"], &all); err != nil {
		c.w.t.Fatalf("no list of tools: %v, %s", res.err, res.http.Body)
	}
	byName := map[string]object{}
	for _, t := range all {
		if byName[t.text("name")] != nil {
			c.w.t.Errorf("%s is listed twice", t.text("name"))
		}
		byName[t.text("name")] = t
	}
	delete(byName, toolSearch)
	delete(byName, toolCall)
	return byName, res
}

func (c *client) wantTools(want ...string) response {
	c.w.t.Helper()
	tools, res := c.list()
	if got := slices.Sorted(maps.Keys(tools)); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		c.w.t.Errorf("the tools are %q, want %q", got, want)
	}
	return res
}

func wantText(t *testing.T, res response, part string) {
	t.Helper()
	if !strings.Contains(res.text(), part) {
		t.Errorf("the result is %q, want %q in it (error %v)", res.text(), part, res.err)
	}
}
