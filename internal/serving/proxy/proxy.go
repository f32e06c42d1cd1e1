package proxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/apioutage"
	"github.com/grantd/grantd/internal/providers/apiauth"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/providers/profile"
	"github.com/grantd/grantd/internal/providers/verdict"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/proxy/ratelimit"
	"github.com/grantd/grantd/internal/util/cache"
	"github.com/grantd/grantd/internal/util/outgoing"
	"github.com/grantd/grantd/wire"
)

// Errors of requests that got no answer from the API.
var (
	// ErrTooMany says that the account has as much under way as it may.
	ErrTooMany = errors.New("too many requests")
	// ErrUnreachable says that the API did not answer, or not in HTTP.
	ErrUnreachable = errors.New("the provider's API was not reached")
	// ErrTimeout says that the API did not answer in time.
	ErrTimeout = errors.New("the provider's API did not answer in time")
	// ErrTokenRefused says that the API of an account refuses its token. It stands for an
	// answer 401 after which MCP clients would begin an OAuth flow of their own.
	ErrTokenRefused = errors.New("the provider's API refuses the account's token")
	// ErrClosed says that the node is stopping.
	ErrClosed = errors.New("the proxy is closed")
	// ErrTooLarge says that the credential cannot be added to a request with such a long body.
	ErrTooLarge = errors.New("the body is too large")
)

// errTrace refuses a method whose answer repeats the request, with the credential in it.
var errTrace = fmt.Errorf("%w: the method TRACE is not passed on", model.ErrInvalid)

// Accounts has the tokens. model.Accounts is one.
type Accounts interface {
	model.NarrowTokens
	Token(ctx context.Context, ref model.Ref, minTTL time.Duration) (model.Token, error)
	Refresh(ctx context.Context, ref model.Ref, stale *uint64) (model.AccountView, error)
	Account(ctx context.Context, ref model.Ref) (model.AccountView, error)
	Describe(ctx context.Context, ref model.Ref, again bool) (model.AccountView, error)
	NoteScopeRefusal(ctx context.Context, ref model.Ref, r model.ScopeRefusal) error
	NoteCalls(ctx context.Context, ref model.Ref, seen model.Calls) error
}

// Integrations has the integrations. Integration does not block.
type Integrations interface {
	Integration(id string) (*integration.Integration, bool)
	// ClientSecret and ClientKeys may read the store.
	ClientSecret(ctx context.Context, in *integration.Integration) (model.Secret, error)
	ClientKeys(ctx context.Context, in *integration.Integration) (integration.Keys, error)
}

// Grants uses the OAuth clients of integrations.
type Grants interface {
	// Prove signs the proof that a token needs if it is bound to a key.
	Prove(ctx context.Context, integration string, p apiauth.Proof) (model.Secret, error)
	// ListOrganisations asks the provider which organisations an access token opens. If the request fails, the error is
	// a *model.Failure.
	ListOrganisations(ctx context.Context, a *model.Account, access model.Secret) ([]profile.Listed, error)
}

// Config has the parts that a Proxy works on. All but Profiles, Outgoing, Transport, Limits, Answered, Used and Worked
// are needed.
type Config struct {
	Accounts     Accounts
	Integrations Integrations
	Grants       Grants
	Profiles     Profiles
	// Outgoing says which addresses are reached.
	Outgoing outgoing.Options
	// Transport carries the requests in place of a transport that is made from Outgoing.
	Transport http.RoundTripper
	Limits    Limits
	// Budget has the memory in which the APIs of accounts are cached. It may be nil.
	Budget *cache.Budget
	// Outages gets the outcome of each call, and knows those of other nodes. It may be nil.
	Outages *apioutage.Tracker
	// OnResponse may be nil. It is called once for each request that was meant for an API, with
	// the integration and the status of the answer; 0: there was no answer. latency is how long the API took to begin
	// that answer.
	OnResponse func(integration string, status int, latency time.Duration)
	// OnRateLimited may be nil. It is called each time that an API refuses a request for its rate. waits says that the
	// request waits for its repeat, so that the caller does not get this answer.
	OnRateLimited func(integration string, waits bool)
	// OnWaited may be nil. It is called each time that a request leaves the queue of a rate limit.
	OnWaited func(integration string, waited time.Duration, gotTurn bool)
	// OnUse may be nil. It is called for each request that has got the account's credential, before it is sent.
	OnUse func(model.Ref)
	// OnAreaUsed may be nil. It is called for each request that an API answered with success, with
	// the area of the API, such as "api.example.com/v1/contacts". There are few areas, and they
	// contain no ids.
	OnAreaUsed func(integration, area string)
	// OnCredentialAccepted may be nil. It is called for the same requests if they had an entered credential, with
	// its generation.
	OnCredentialAccepted func(ref model.Ref, generation uint64)
	// OnUnreachable may be nil. It is called for each request for which no connection to the API was made.
	OnUnreachable func(tenant, integration string, address *url.URL)
}

// Proxy forwards requests to the APIs of accounts. Its methods may be called concurrently.
type Proxy struct {
	Config
	transport *outgoing.Transport
	reverse   *httputil.ReverseProxy
	targets   *targets
	loads     loads
	tallies   *tallies
	limiter   *ratelimit.Limiter

	closed   context.Context // ends with Close
	close    context.CancelFunc
	mu       sync.Mutex
	closing  bool           // no further request begins
	inFlight sync.WaitGroup // requests under way
}

// New makes a proxy. Close it.
func New(c Config) *Proxy {
	c.Limits = c.Limits.withDefaults()
	if c.Outages == nil {
		c.Outages = &apioutage.Tracker{}
	}
	p := &Proxy{
		Config: c, transport: newTransport(c.Outgoing, c.Limits),
		targets: newTargets(c),
		loads:   loads{limits: c.Limits, all: make(map[model.Ref]*load)},
		tallies: newTallies(c.Accounts, c.Integrations, c.Outages),
		limiter: ratelimit.New(c.Limits.maxRateLimitWait()),
	}
	p.closed, p.close = context.WithCancel(context.Background())
	p.reverse = &httputil.ReverseProxy{ // p is the transport: RoundTrip, in send.go, adds the token
		Rewrite: rewrite, Transport: p, ModifyResponse: p.answered, ErrorHandler: failed, BufferPool: &buffers{},
		ErrorLog: log.New(io.Discard, "", 0), // its lines can hold addresses, which belong to callers
	}
	return p
}

// maxIdleConnsPerHost lets the connections of a burst of calls serve the next burst. Idle ones close within seconds.
const maxIdleConnsPerHost = 1024

// newTransport returns a transport that also speaks HTTP/2, and has no bound on
// connections: a stream can hold one for hours.
func newTransport(o outgoing.Options, l Limits) *outgoing.Transport {
	t := outgoing.NewTransport(o)
	t.Protocols.SetHTTP2(true)
	t.DialContext = (&dialer{connect: t.DialContext, spare: make(map[string]int)}).dial
	// One stream can keep a connection for hours that other requests use. If the network
	// has dropped it, no answer to a ping comes.
	t.HTTP2 = &http.HTTP2Config{SendPingTimeout: 30 * time.Second, PingTimeout: 15 * time.Second}
	t.MaxConnsPerHost, t.MaxIdleConns = 0, 0
	t.MaxIdleConnsPerHost = maxIdleConnsPerHost
	t.ResponseHeaderTimeout, t.ExpectContinueTimeout = l.AnswerTimeout, time.Second
	return t
}

// Close closes streams and upgraded connections, which would not close by themselves, and refuses the requests that
// wait for a rate limit. Other requests under way are finished, and Close waits for them until ctx is done.
func (p *Proxy) Close(ctx context.Context) {
	p.mu.Lock()
	p.closing = true
	p.mu.Unlock()
	p.close()
	p.limiter.Close()
	gone := make(chan struct{})
	go func() {
		p.inFlight.Wait()
		close(gone)
	}()
	select {
	case <-gone:
	case <-ctx.Done():
	}
	p.tallies.close(ctx)
	p.transport.CloseIdleConnections()
}

func (p *Proxy) begin() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closing {
		p.inFlight.Add(1)
	}
	return !p.closing
}

// enter counts a request as under way, until leave is called.
func (p *Proxy) enter(ref model.Ref, r *http.Request) (leave func(), err error) {
	if !p.begin() {
		return nil, ErrClosed
	}
	unload, err := p.loads.enter(ref, r.ContentLength)
	if err != nil {
		failure := ownFailure(err, 0)
		failure.LastCall = failedCallOf(r, "")
		p.tallies.failed(ref, "", *failure, false)
		p.inFlight.Done()
		return nil, err
	}
	return func() {
		unload()
		p.inFlight.Done()
	}, nil
}

// Call is a request of a caller to the API of an account.
type Call struct {
	Key *access.Key // of the caller
	Ref model.Ref
	// Path is the path below the address of the API, escaped and without a slash at its
	// beginning.
	Path string
	// ProxyBaseURL is the caller's address of the API, such as
	// "https://grants.example.com/v1/proxy/acme/crm".
	ProxyBaseURL string
}

// forward is one request under way.
type forward struct {
	Call
	target    *target
	token     model.Token
	narrowing model.Narrowing // of the token
	to        *url.URL        // without a credential
	body      body
	out       apiauth.Request // a field, so that it needs no allocation of its own
	gotNonce  bool            // was repeated with a nonce
	renewed   bool            // was refused, and that was reported
	// listsTools says that the answer lists the tools of an MCP server, of which the caller's
	// key allows only some.
	listsTools bool
	// lastCallFailed is from the default token, see [model.Token].
	lastCallFailed bool
	isWithheld     bool // from the API, so that the call has no outcome there
	isComposed     bool // by grantd, see [Proxy.Do]
	// isConfined says that the caller's key cannot read the token, and so reaches only what the proxy lets it reach.
	isConfined bool
	// listsOrganisations says that the answer may name organisations that the caller must not see.
	listsOrganisations bool
	relativePath       string // as the caller has written it
	watch              watch
	maxWait            time.Duration // see [HeaderRateLimitWait]

	status   int                // of the API's answer; 0: none yet
	latency  time.Duration      // until that answer began
	verdict  verdict.Verdict    // on that answer
	failure  *model.CallFailure // of the last request to the API; nil: it has not failed
	onStream func()             // is called when the answer may never finish by itself
	err      error
}

type forwardKey struct{}

func forwardOf(ctx context.Context) *forward {
	f, _ := ctx.Value(forwardKey{}).(*forward)
	return f
}

// Serve answers a request with the answer of an account's API, if the policy of the caller's
// key allows the request. lookup bounds the time until there is a token; the rest ends with the
// request. After an error nothing has been written. If the API breaks off its answer, Serve
// panics with http.ErrAbortHandler.
func (p *Proxy) Serve(lookup context.Context, w http.ResponseWriter, r *http.Request, c Call) error {
	if r.Method == http.MethodTrace {
		return errTrace
	}
	leave, err := p.enter(c.Ref, r)
	if err != nil {
		return err
	}
	defer leave()
	f := &forward{Call: c}
	if err := p.prepare(lookup, r, f); err != nil {
		return err
	}
	if f.target.isEarlierSession(r.Header) {
		refuseSession(w)
		return nil
	}
	ctx := trace.ContextWithSpan(r.Context(), trace.SpanFromContext(lookup))
	ctx = p.startWatch(context.WithValue(ctx, forwardKey{}, f), r, f)
	defer f.watch.stop()
	var stop func() bool
	f.onStream = func() { stop = context.AfterFunc(p.closed, f.watch.stop) }
	out := r.WithContext(ctx)
	out.URL = f.to
	if err := f.takeBody(out); err != nil {
		return err
	}
	defer f.body.release()
	defer func() {
		if stop != nil {
			stop()
		}
	}()
	defer p.count(f) // also if the answer breaks off
	answer := &interimWriter{ResponseWriter: w, own: maps.Clone(w.Header())}
	p.reverse.ServeHTTP(answer, out)
	if f.err != nil {
		answer.restore()
	}
	return f.watch.explain(f.err)
}

// count reports the answer to a request, and the area that was used.
func (p *Proxy) count(f *forward) {
	if f.isWithheld || errors.Is(f.err, model.ErrInvalid) { // the request was not sent
		return
	}
	integration := f.target.integration.ID
	if p.OnResponse != nil {
		p.OnResponse(integration, f.status, f.latency)
	}
	if f.status == 0 || f.status >= http.StatusBadRequest || f.verdict != verdict.Accepted && f.verdict != verdict.Unclear {
		return
	}
	if p.OnAreaUsed != nil {
		p.OnAreaUsed(integration, f.target.area(f.to))
	}
	if p.OnCredentialAccepted != nil && !f.token.Kind.Refreshes() && f.verdict == verdict.Accepted {
		p.OnCredentialAccepted(f.Ref, f.token.Generation)
	}
}

// prepare finds the token and the address, and checks that the key may send the request.
func (p *Proxy) prepare(ctx context.Context, r *http.Request, f *forward) (err error) {
	if f.maxWait, err = maxWaitOf(r.Header); err != nil {
		return err
	}
	var usual defaultToken
	if f.target, usual, err = p.lookUp(ctx, f.Ref); err != nil {
		return err
	}
	f.lastCallFailed = usual.token.LastCallFailed
	f.isConfined = !f.Key.Can(wire.PermTokensRead)
	chosen, path := f.baseFromHeader(r.Header.Get(HeaderBaseURL))
	if f.to, err = f.target.address(chosen, path, WithoutKey(r.URL.RawQuery, r.Header)); err != nil {
		return err
	}
	if err := f.checkPolicy(r, path); err != nil {
		return err
	}
	f.relativePath = path
	if err := p.confine(ctx, f, f.target, r.Header, f.to); err != nil {
		p.noteRefusal(f.Ref, r, err)
		return err
	}
	f.listsOrganisations = f.isConfined && r.Method != http.MethodHead && f.target.places != nil && f.target.places.IsList(f.to)
	if f.narrowing, err = f.target.narrowingAt(f.to, f.Key.Narrowing); err != nil {
		return err
	}
	f.token, err = p.tokenFor(ctx, f.Ref, f.narrowing, usual)
	return err
}

// rewrite turns the caller's request into the one to the API.
func rewrite(pr *httputil.ProxyRequest) {
	pr.Out.URL.RawQuery = pr.In.URL.RawQuery // as it came, also what Go's parser would leave out
	pr.Out.Host = pr.Out.URL.Host
	cleanRequest(pr.Out.Header)
	f := forwardOf(pr.In.Context())
	f.target.nameOrganisation(pr.Out.Header)
	f.target.unmarkSession(pr.Out.Header)
	switch {
	case f.listsOrganisations:
		pr.Out.Header.Set("Accept-Encoding", "identity")
		pr.Out.Header.Del("Range") // A part of the list cannot be filtered.
	case f.listsTools, f.target.scheme.QuotedInErrors():
		pr.Out.Header.Set("Accept-Encoding", "identity")
	case f.lastCallFailed: // The error code is wanted also without a rule.
		verdict.LimitEncodings(&model.APIErrors{}, pr.Out.Header)
	default:
		verdict.LimitEncodings(f.target.rule, pr.Out.Header)
	}
}

// answered looks at the head of the API's answer.
func (p *Proxy) answered(res *http.Response) error {
	f := forwardOf(res.Request.Context())
	f.status = res.StatusCode
	f.clean(res.Header, res.StatusCode)
	MarkReplica(res.Header, f.token)
	if !f.isComposed {
		f.target.markSession(res.Header)
	}
	if res.StatusCode == http.StatusForbidden {
		p.noteScopes(res.Request.Context(), f, res.Header)
	}
	if !f.isComposed && (f.target.integration.MCP != nil || advertisesResourceMetadata(res.Header)) {
		if res.StatusCode == http.StatusUnauthorized {
			return ErrTokenRefused
		}
		res.Header.Del("Www-Authenticate")
	}
	if res.StatusCode == http.StatusSwitchingProtocols || strings.HasPrefix(res.Header.Get("Content-Type"), "text/event-stream") {
		f.onStream()
	}
	if f.listsTools {
		hideTools(f.Key, res)
	}
	if f.listsOrganisations && res.StatusCode/100 == 2 && res.ContentLength != 0 {
		return p.hideOrganisations(f, res)
	}
	if f.redactsError(res) {
		return redactBody(res, f.target.scheme.Secrets(f.token))
	}
	return nil
}

func failed(_ http.ResponseWriter, r *http.Request, err error) { forwardOf(r.Context()).err = err }

// buffers are used again for copying. It implements httputil.BufferPool.
type buffers struct{ pool sync.Pool }

const bufferSize = 64 << 10

// Get implements httputil.BufferPool.
func (b *buffers) Get() []byte {
	if buf, ok := b.pool.Get().(*[bufferSize]byte); ok {
		return buf[:]
	}
	return new([bufferSize]byte)[:]
}

// Put implements httputil.BufferPool.
func (b *buffers) Put(buf []byte) { b.pool.Put((*[bufferSize]byte)(buf)) }
