package client

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/oauth2"

	"github.com/grantd/grantd/wire"
)

// Defaults of [SourceOptions].
const (
	DefaultMinTTL = 30 * time.Second
	DefaultMaxAge = 5 * time.Minute
	// retryPause is how long a token in hand is used after grantd could not be asked,
	// or had no better one.
	retryPause = time.Second
	// validTokenTimeout is how long callers wait for a slow grantd while the token in hand is valid.
	validTokenTimeout = time.Second
	// replacementTimeout applies instead if a refresh ends that token. It outlasts grantd's own wait for the refresh.
	replacementTimeout = 3 * time.Second
	// oauth2Margin is how long before its expiry golang.org/x/oauth2 takes a token for invalid.
	oauth2Margin = 10 * time.Second
	// lookupTimeout bounds the lookups that have no caller's deadline.
	lookupTimeout = 30 * time.Second
	// trustFor is how long a token that replaced a refused one is trusted after a 401.
	// An API that answers 401 for another reason would otherwise cause a refresh for
	// each request.
	trustFor = time.Minute
)

// SourceOptions configure a [TokenSource]. The zero value is usable.
type SourceOptions struct {
	// MinTTL is how long a token must still live to be used without asking grantd; 0:
	// [DefaultMinTTL].
	MinTTL time.Duration
	// MaxAge is how long a token is used without asking grantd, even if it lives
	// longer; 0: [DefaultMaxAge]. After that time at most, a disconnect is noticed.
	MaxAge time.Duration
	// Details makes the source get tokens with [wire.Token.Details], by which a [Transport] then works.
	// The tokens' ExpiresAt is then by this machine's clock, even if that clock is wrong. The actor RPC
	// has no details, so a source of an [RPC] ignores this option.
	Details bool
	// Narrowing makes the source get and report only this narrow token, as of [Client.NarrowToken]; nil: the
	// account's default token.
	Narrowing *wire.Narrowing
}

// TokenSource returns the token of one account and remembers it. It is an
// oauth2.TokenSource and safe for concurrent use. Concurrent lookups become one
// request. While grantd is down or slow, it returns the last token until that
// expires. The times of its requests are randomised, so that many processes do not ask
// at once. It drops the token when its client learns that the account has changed.
type TokenSource struct {
	c       tokens
	account string
	details bool
	minTTL  time.Duration
	maxAge  time.Duration
	clock   *wallClock

	// withDetails returns a second source of the same token, from which a [Transport] learns the API's addresses. It is
	// nil for the actor RPC. The pointer keeps the type comparable.
	withDetails *func() *TokenSource

	lookups merger[wire.Token]
	reports merger[struct{}]
	rereads merger[wire.Token]

	// last is the token in hand; nil: none. It is an atomic pointer also because fmt
	// does not follow those.
	last atomic.Pointer[held]
	// overload is set if grantd has refused the last lookup for lack of capacity.
	overload atomic.Pointer[overload]
	// epoch counts the evidence of changes. A read during which it grows may have an outdated answer.
	epoch atomic.Uint64

	mu sync.Mutex // held to change last and reported together
	// reported is 1 + the newest generation that was reported as refused; 0: none.
	reported uint64
	// replaced runs since the last report got another token.
	replaced stopwatch
	// lastReread runs since a refused API key or password was last read again.
	lastReread stopwatch
	// lastForbidden runs since a denied permission last caused a read.
	lastForbidden stopwatch
	// seen is the account's generation when it was last seen.
	seen uint64
	// minGeneration is the lowest generation that can be valid after the last known change.
	minGeneration uint64
	// renewal is the one that is under way; nil: none.
	renewal *renewal
	// again is the last report if grantd wants it repeated later.
	again report
}

// report is the report of a refused generation that got an error with a time before
// which it must not be repeated.
type report struct {
	generation uint64
	err        error
	age        stopwatch
}

var _ oauth2.TokenSource = (*TokenSource)(nil)

// tokens is the source of tokens: a [Client] or an [RPC].
type tokens interface {
	Token(ctx context.Context, account string, minTTL time.Duration) (wire.Token, error)
	report(ctx context.Context, account string, generation uint64) error
}

func (c *Client) report(ctx context.Context, account string, generation uint64) error {
	path, err := accountPath(account, "/refresh")
	if err != nil {
		return err
	}
	// The answer is not decoded, because this refresh is no evidence against the account's other tokens.
	_, err = call[struct{}](ctx, c, "POST", path, nil, wire.RefreshRequest{StaleGeneration: &generation})
	return err
}

func (r *RPC) report(ctx context.Context, account string, generation uint64) error {
	_, err := r.Refresh(ctx, account, &generation)
	return err
}

// TokenSource returns a source of the tokens of the account "tenant/id". All users of
// the same token should share one.
func (c *Client) TokenSource(account string, o SourceOptions) *TokenSource {
	var from tokens = c
	switch {
	case o.Narrowing != nil:
		narrow := newNarrowTokens(c.narrowToken, o)
		from, o.Narrowing = narrow, &narrow.narrowing
	case o.Details:
		from = detailedTokens{c}
	}
	s := newTokenSource(from, account, o, c.now)
	o.Details = true
	s.withDetails = new(sync.OnceValue(func() *TokenSource { return c.TokenSource(account, o) }))
	return c.sources.add(s)
}

// TokenSource is [Client.TokenSource].
func (r *RPC) TokenSource(account string, o SourceOptions) *TokenSource {
	o.Details = false
	if o.Narrowing != nil {
		return r.sources.add(newTokenSource(newNarrowTokens(r.narrowToken, o), account, o, time.Now))
	}
	return r.sources.add(newTokenSource(r, account, o, time.Now))
}

func newTokenSource(c tokens, account string, o SourceOptions, now func() time.Time) *TokenSource {
	if o.MinTTL <= 0 {
		o.MinTTL = DefaultMinTTL
	}
	if o.MaxAge <= 0 {
		o.MaxAge = DefaultMaxAge
	}
	return &TokenSource{c: c, account: account, details: o.Details, minTTL: o.MinTTL, maxAge: o.MaxAge, clock: &wallClock{now}}
}

// Token is [TokenSource.Get] for golang.org/x/oauth2. It fails for accounts without
// OAuth tokens.
func (s *TokenSource) Token() (*oauth2.Token, error) {
	ctx, cancel := context.WithTimeout(context.Background(), lookupTimeout)
	defer cancel()
	t, err := s.Get(ctx)
	if err != nil {
		return nil, err
	}
	if t.Type != wire.TypeOAuth2 {
		return nil, fmt.Errorf("grantd: account %s holds credentials of the type %s, not an OAuth token; use Get", s.account, t.Type)
	}
	return &oauth2.Token{AccessToken: t.AccessToken.Reveal(), TokenType: t.TokenType, Expiry: s.oauth2Expiry(t)}, nil
}

// oauth2Expiry returns an expiry with which the cache of golang.org/x/oauth2 asks again before the token is replaced.
func (s *TokenSource) oauth2Expiry(t wire.Token) time.Time {
	if t.ReplacesAt.IsZero() {
		return t.ExpiresAt.Time
	}
	now := s.clock.now()
	at := now.Add(max(t.ReplacesAt.Sub(now)-s.minTTL, retryPause) + oauth2Margin)
	if t.ExpiresAt.IsZero() || at.Before(t.ExpiresAt.Time) {
		return at
	}
	return t.ExpiresAt.Time
}

// Get returns a valid token. Final errors (needs_reauth, disconnected, not_found, a
// refused API key) are returned at once, and the token in hand is dropped. Other errors
// are returned only if the token in hand is not valid. If grantd has no capacity for a refresh, that
// error is returned without a request until Retry-After has passed, and its RetryAfter is lengthened at random.
func (s *TokenSource) Get(ctx context.Context) (wire.Token, error) {
	h := s.last.Load()
	if h.fresh() {
		return h.token, nil
	}
	if h.valid() {
		r := s.renew(ctx, h.timeout())
		r.wait(ctx)
		if h = s.last.Load(); h.valid() {
			return h.token, nil
		}
		if err := context.Cause(r.over); final(err) {
			return wire.Token{}, err
		}
	}
	return s.lookups.do(ctx, s.lookup)
}

// renewal is a lookup that goes on in the background while callers use the token in hand.
type renewal struct {
	// over is done when the callers' timeout has expired, or else with the lookup's error as its cause.
	over context.Context
}

// wait waits for the lookup, but leaves a caller half of its time for the use of the token.
func (r *renewal) wait(ctx context.Context) {
	limit := replacementTimeout
	if deadline, ok := ctx.Deadline(); ok {
		limit = time.Until(deadline) / 2
	}
	select {
	case <-r.over.Done():
	case <-ctx.Done():
	case <-time.After(limit):
	}
}

// renew returns the renewal that is under way, or starts one. So a source has at most one goroutine, which
// exits within lookupTimeout.
func (s *TokenSource) renew(ctx context.Context, wait time.Duration) *renewal {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.renewal != nil {
		return s.renewal
	}
	over, end := context.WithCancelCause(context.Background())
	s.renewal = &renewal{over}
	go func() {
		defer time.AfterFunc(wait, func() { end(nil) }).Stop()
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lookupTimeout)
		defer cancel()
		_, err := s.lookup(ctx)
		s.mu.Lock()
		defer s.mu.Unlock()
		s.renewal = nil
		end(err)
	}()
	return s.renewal
}

// lookup reads the token, unless another caller has just done so.
func (s *TokenSource) lookup(ctx context.Context) (wire.Token, error) {
	if h := s.last.Load(); h.fresh() {
		return h.token, nil
	}
	return s.read(ctx)
}

// read asks grantd and remembers the answer.
func (s *TokenSource) read(ctx context.Context) (wire.Token, error) {
	for reads := 1; ; reads++ {
		epoch := s.epoch.Load()
		before := s.last.Load()
		if o := s.overload.Load(); o.active() && !before.valid() {
			return wire.Token{}, o.err()
		}
		got, err := s.fetch(ctx)
		if err == nil && got.lifetime > 0 && !got.valid() {
			got, err = s.fetch(ctx) // the process was suspended while the answer was on its way
		}
		s.mu.Lock()
		if err == nil {
			err = s.checkReplica(got.token)
		}
		if err != nil || epoch == s.epoch.Load() {
			t, err := s.accept(before, got, err)
			s.mu.Unlock()
			return t, err
		}
		s.mu.Unlock()
		if reads == maxReads {
			return got.token, nil
		}
	}
}

// accept remembers the outcome of a read that began while before was cached; s.mu is held.
func (s *TokenSource) accept(before, got *held, err error) (wire.Token, error) {
	if err == nil && !got.token.Replica {
		s.minGeneration = 0
	}
	h, o := s.last.Load(), overloadOf(err, s.clock)
	s.overload.Store(o)
	switch {
	case o != nil && !h.valid():
		s.last.Store(nil)
		return wire.Token{}, o.err()
	case final(err), err != nil && !h.valid():
		s.last.Store(nil)
		return wire.Token{}, err
	case err != nil:
		got = h.paused(h.renewalPause(err))
	case got.token.Generation < s.reported, before != nil && h == nil:
		return got.token, nil // the token was refused or dropped while the lookup was under way
	case (got.token.Replica || h != before) && h.valid() && h.token.Generation > got.token.Generation:
		got = h.paused(retryPause) // the answer is late or its replica lags, so its token may no longer work
	}
	s.last.Store(got)
	return got.token, nil
}

func (s *TokenSource) fetch(ctx context.Context) (*held, error) {
	age := startStopwatch(s.clock)
	t, err := s.c.Token(ctx, s.account, s.minTTL)
	if noneNew(err) && !s.last.Load().valid() {
		t, err = s.c.Token(ctx, s.account, 0) // a token that ends soon is better than none
	}
	if err != nil {
		return nil, err
	}
	return hold(t, age, s.minTTL, s.maxAge), nil
}

// noneNew reports whether grantd could not get a new token. It may have an old one.
func noneNew(err error) bool {
	switch CodeOf(err) {
	case wire.CodeProviderUnavailable, wire.CodeMisconfigured, wire.CodeNoQuorum:
		return true
	}
	return false
}

// pause returns how long to wait after err before asking again.
func pause(err error) time.Duration {
	var e *Error
	if errors.As(err, &e) && e.RetryAfter > 0 {
		return min(e.RetryAfter, time.Minute)
	}
	return retryPause
}

// Refused reports that the provider's API refused the token of this generation,
// and drops the token. There is no request if the generation is not the newest any
// more or was reported before. After that, [TokenSource.Get] returns the new token.
// The error is provider_unavailable if grantd holds back after several reports in a row.
// It is the same for an account without a refresh token, until grantd has confirmed the
// refusal, which takes at least a minute; then it is needs_reauth.
// If an error says when to try again, it is returned without a request until then.
func (s *TokenSource) Refused(ctx context.Context, generation uint64) error {
	for !s.known(generation) {
		_, err := s.reports.do(ctx, func(ctx context.Context) (struct{}, error) {
			return struct{}{}, s.report(ctx, generation)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// known reports whether the generation needs no report.
func (s *TokenSource) known(generation uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.last.Load()
	return s.reported > generation || h != nil && h.token.Generation > generation
}

func (s *TokenSource) report(ctx context.Context, generation uint64) error {
	if s.known(generation) {
		return nil
	}
	if err := s.tooSoon(generation); err != nil {
		return err
	}
	err := s.c.report(ctx, s.account, generation)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil && !final(err) {
		if e, ok := errors.AsType[*Error](err); ok && e.RetryAfter > 0 {
			s.again = report{generation, err, startStopwatch(s.clock)}
		}
		return err
	}
	s.reported = generation + 1
	s.overload.Store(nil)
	if err == nil {
		s.replaced = startStopwatch(s.clock)
	}
	s.drop(generation)
	return err
}

// tooSoon returns the error of the generation's last report if it is too early for
// another one.
func (s *TokenSource) tooSoon(generation uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.again.generation == generation && s.again.age.within(pause(s.again.err)) {
		return s.again.err
	}
	return nil
}

// drop drops the token in hand unless it is newer; s.mu is held.
func (s *TokenSource) drop(generation uint64) {
	if h := s.last.Load(); h != nil && h.token.Generation <= generation {
		s.last.Store(nil)
	}
}

// justReplaced reports whether the token of a generation replaced a refused one a
// moment ago.
func (s *TokenSource) justReplaced(generation uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.reported > 0 && generation >= s.reported && s.replaced.within(trustFor)
}

// forget makes the next Get ask for the token, which may have been replaced.
func (s *TokenSource) forget(generation uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.drop(generation)
}
