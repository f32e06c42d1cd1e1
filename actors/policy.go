package actors

import (
	"cmp"
	"fmt"
	"time"

	"github.com/grantd/grantd/actors/limiter"
	"github.com/grantd/grantd/internal/model"
)

// The times and bounds of refreshing. All files of a refresh use them.

// Policy holds the times and bounds of refreshing. The zero value of a field
// means its default, which [Policy.WithDefaults] documents by setting it.
type Policy struct {
	// MarginMin and MarginMax bound how long before expiry a token is
	// refreshed; the moment is drawn between them for each token. For tokens
	// that live less than ShortLifetime both shrink in proportion.
	MarginMin, MarginMax, ShortLifetime time.Duration
	// AssumedLifetime is taken for tokens whose lifetime is not known.
	AssumedLifetime time.Duration
	// CallTimeout ends a request to a provider. ClaimLifetime, counted from
	// before the claim is committed, is when it has surely ended.
	CallTimeout, ClaimLifetime time.Duration
	// CommitTimeout ends the wait for a write to be replicated.
	CommitTimeout time.Duration
	// BackoffMin and BackoffMax bound the wait after a failure.
	BackoffMin, BackoffMax time.Duration
	// MaxRetryAfter bounds what a provider may ask for by Retry-After.
	MaxRetryAfter time.Duration
	// Refusals is how many unrecognised refusals in a row end in needs_reauth, where
	// others are not refused.
	Refusals int
	// PromptReports is how many reports in a row that the API refused a credential are followed up
	// without a pause.
	PromptReports int
	// UncertainHold bounds how long an interrupted refresh of a rotating token
	// waits for its answer to turn up while the old access token still serves.
	UncertainHold time.Duration
	// BrokenProbe is how often one refresh is tried for an integration that is
	// marked misconfigured.
	BrokenProbe time.Duration
	// BreakerFailures consecutive failures of a provider open its circuit, for
	// BreakerMin at first and at most BreakerMax, less up to half by chance.
	BreakerFailures        int
	BreakerMin, BreakerMax time.Duration
	// Concurrency bounds the requests in flight to one integration.
	Concurrency int
	// ShardConcurrency bounds how many scheduled refreshes of one shard are
	// under way at once.
	ShardConcurrency int
	// MaxDelay is how much longer than usual refreshes may wait for their claims until the node
	// refuses to begin more of them for callers.
	MaxDelay time.Duration
	// MaxWaiting bounds the requests of callers that are inside actors.
	MaxWaiting int
	// MaxActors is how many actors may stay without work; beyond it idle ones
	// make room at once. One takes about 3 KB.
	MaxActors int
	// PassivateAfter is how long an actor stays without work.
	PassivateAfter time.Duration
	// VerifyEvery is how often an entered credential is verified that nobody uses.
	VerifyEvery time.Duration
	// RefreshTokenWarning is how long before the end of a refresh token's
	// lifetime its history says so.
	RefreshTokenWarning time.Duration
}

// WithDefaults returns the policy with the default in place of every zero field.
func (p Policy) WithDefaults() Policy {
	set := func(d *time.Duration, v time.Duration) {
		if *d == 0 {
			*d = v
		}
	}
	count := func(n *int, v int) {
		if *n == 0 {
			*n = v
		}
	}
	set(&p.MarginMin, 60*time.Second)
	set(&p.MarginMax, 180*time.Second)
	set(&p.ShortLifetime, 10*time.Minute)
	set(&p.AssumedLifetime, time.Hour)
	set(&p.CallTimeout, 45*time.Second)
	set(&p.CommitTimeout, 5*time.Second)
	set(&p.ClaimLifetime, p.CallTimeout+p.CommitTimeout)
	set(&p.BackoffMin, time.Second)
	set(&p.BackoffMax, 5*time.Minute)
	set(&p.MaxRetryAfter, time.Hour)
	count(&p.Refusals, 4)
	count(&p.PromptReports, 5)
	set(&p.UncertainHold, 10*time.Minute)
	set(&p.BrokenProbe, time.Minute)
	count(&p.BreakerFailures, 10)
	set(&p.BreakerMin, time.Second)
	set(&p.BreakerMax, time.Minute)
	count(&p.Concurrency, 256)
	count(&p.ShardConcurrency, 64)
	set(&p.MaxDelay, 40*time.Millisecond)
	count(&p.MaxWaiting, 65536)
	count(&p.MaxActors, 20_000)
	set(&p.PassivateAfter, time.Minute)
	set(&p.VerifyEvery, 24*time.Hour)
	set(&p.RefreshTokenWarning, 7*24*time.Hour)
	return p
}

// Validate says what cannot work.
func (p Policy) Validate() error {
	p = p.WithDefaults()
	switch {
	case p.MarginMin < 0 || p.MarginMax < p.MarginMin:
		return fmt.Errorf("refresh margin from %v to %v: the first must not be negative nor larger than the second", p.MarginMin, p.MarginMax)
	case p.ShortLifetime < 2*p.MarginMax:
		return fmt.Errorf("short lifetime %v: must be at least twice the largest refresh margin (%v), or short-lived tokens would be refreshed all the time", p.ShortLifetime, p.MarginMax)
	case p.CallTimeout < 0 || p.ClaimLifetime < p.CallTimeout:
		return fmt.Errorf("claim lifetime %v: must not be shorter than the call timeout %v", p.ClaimLifetime, p.CallTimeout)
	case p.BackoffMin < 0 || p.BackoffMax < p.BackoffMin:
		return fmt.Errorf("back-off from %v to %v: the first must not be negative nor larger than the second", p.BackoffMin, p.BackoffMax)
	}
	return nil
}

// margin is how long before expiry a token of this lifetime is refreshed, for
// a draw r of [0,1). For a refreshed token, outcomeOf draws, and nextRefresh applies the margin.
func (p Policy) margin(lifetime time.Duration, r float64) time.Duration {
	m := float64(p.MarginMin) + r*float64(p.MarginMax-p.MarginMin)
	if lifetime < p.ShortLifetime {
		m *= float64(max(lifetime, 0)) / float64(p.ShortLifetime)
	}
	return time.Duration(m)
}

// refreshAt is when a token that was issued and expires at these times is refreshed, for a draw r of [0,1)
// and the account's shard. It is never before issued.
func (p Policy) refreshAt(issued, expires time.Time, r float64, shard int) time.Time {
	lifetime := expires.Sub(issued)
	if lifetime <= 0 {
		return issued
	}
	before := func(r float64) time.Time { return expires.Add(-p.margin(lifetime, r)) }
	return alignWithin(before(1), before(0), before(r), shard)
}

// backoff has the pauses after failures.
func (p Policy) backoff() limiter.Backoff {
	return limiter.Backoff{Min: p.BackoffMin, Max: p.BackoffMax}
}

// longestWait is the longest that an account waits after a failure.
func (p Policy) longestWait() time.Duration { return max(p.BackoffMax, p.MaxRetryAfter) }

// limits are the bounds of the limiter.
func (p Policy) limits() limiter.Policy {
	return limiter.Policy{
		Concurrency: p.Concurrency, BreakerFailures: p.BreakerFailures, BreakerMin: p.BreakerMin, BreakerMax: p.BreakerMax,
		BrokenProbe: p.BrokenProbe, MaxRetryAfter: p.MaxRetryAfter, MarkTimeout: p.CommitTimeout,
		Refusals: p.Refusals, Backoff: p.backoff(),
	}
}

// maxUnprovenRefusalAge is after how long an account has to be authorised again although nothing
// shows that the refusals concern it alone.
const maxUnprovenRefusalAge = 24 * time.Hour

// recoveryWait is how long an account that may recover waits after its nth refusal in a row.
func (p Policy) recoveryWait(n int, r float64) time.Duration {
	return p.backoff().AfterGivingUp(n-p.Refusals, r)
}

// maxClockSkew is how far apart the clocks of two nodes may be: not more than the margin
// before a token's end.
const maxClockSkew = time.Minute

// canServeToken reports whether the account's access token may be handed to a caller that wants it
// to live for minTTL more. minTTL counts up to half of the token's lifetime. Otherwise a
// caller that asks for more than the provider gives would cause a refresh with each call.
//
// A token that was refreshed in the future does not serve: the clock was ahead then and has
// been set back, so the token ends earlier than the record says.
func canServeToken(a *model.Account, minTTL time.Duration, now time.Time) bool {
	if len(a.AccessToken) == 0 || a.LastRefreshAt.Sub(now) > maxClockSkew {
		return false
	}
	if a.ExpiresAt.IsZero() || !a.Kind.Refreshes() { // whether an entered credential still works, its provider says
		return true
	}
	if !a.LastRefreshAt.IsZero() {
		minTTL = min(minTTL, a.ExpiresAt.Sub(a.LastRefreshAt)/2)
	}
	return a.ExpiresAt.Sub(now) > max(minTTL, 0)
}

// expiry is when a new access token expires: as the provider says, else as learned, else as
// the catalogue says, else as assumed.
func (p Policy) expiry(told, learned, catalogue time.Duration, now time.Time) (at time.Time, assumed bool) {
	switch {
	case told > 0:
		return now.Add(told), false
	case learned > 0:
		return now.Add(learned), true
	case catalogue > 0:
		return now.Add(catalogue), true
	default:
		return now.Add(p.AssumedLifetime), true
	}
}

// learnedLifetimeTTL is how long a learned lifetime is trusted.
const learnedLifetimeTTL = 24 * time.Hour

// relearn returns the learned lifetime for the token of a generation. The provider may have
// given short lifetimes only for a while. So about once a day one token is assumed to live
// twice as long. If it does, the next ones are, too, until the usual lifetime is reached
// (0). If it does not, callers' reports correct the lifetime.
func (p Policy) relearn(learned, catalogue time.Duration, generation uint64) time.Duration {
	if learned <= 0 {
		return 0
	}
	if every := max(uint64(learnedLifetimeTTL/learned), 1); generation%every != 0 {
		return learned
	}
	if usual := cmp.Or(max(catalogue, 0), p.AssumedLifetime); 2*learned >= usual {
		return 0
	}
	return 2 * learned
}

// keepAlive brings a refresh forward if the refresh token would end before it, from disuse
// or age: to 80 % of the time that is left.
func keepAlive(at, now time.Time, idle time.Duration) time.Time {
	if idle <= 0 {
		return at
	}
	if latest := now.Add(idle * 4 / 5); latest.Before(at) || at.IsZero() {
		return latest
	}
	return at
}
