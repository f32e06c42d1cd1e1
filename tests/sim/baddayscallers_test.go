package sim

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
)

// tokenSource keeps the grants of a crowd's members. Its methods may be called concurrently.
type tokenSource interface {
	// token returns a member's access token and its expiry.
	token(ctx context.Context, member int) (model.Token, error)
	// report says that the provider's API has refused the member's present token.
	report(ctx context.Context, member int)
}

// grantdSource asks a random node of a world.
type grantdSource struct {
	world   atomic.Pointer[World]
	members []customer
}

func (g *grantdSource) token(ctx context.Context, member int) (tok model.Token, err error) {
	_, err = g.world.Load().do(ctx, func(ctx context.Context, core *node.Core) (err error) {
		tok, err = core.Accounts().Token(ctx, g.members[member].ref, 0)
		return err
	})
	return tok, err
}

func (g *grantdSource) report(ctx context.Context, member int) {
	_, _ = g.world.Load().do(ctx, func(ctx context.Context, core *node.Core) error {
		rec, err := core.Accounts().Account(ctx, g.members[member].ref)
		if err == nil {
			_, err = core.Accounts().Refresh(ctx, rec.Ref, &rec.Credential.Generation)
		}
		return err
	})
}

// dayCaller needs one member's token all day.
type dayCaller struct {
	source tokenSource
	member int
	grant  string
	idle   time.Duration // the longest time between two tries
	goal   time.Duration // the caller slows down if it has no token for so long
	late   bool          // the caller begins only when the trouble is mended

	hopeless atomic.Bool // the grant was revoked, or the source has only a spent refresh token
	refused  atomic.Bool // the provider refuses the grant until the trouble is mended
	waits    atomic.Bool // the caller has asked, and has not got a token yet

	// These fields may be read after run has returned.
	gaps    []tokenGap
	lastErr error
}

// tokenGap is a time in which a caller asked and got no token.
type tokenGap struct {
	Span
	expiry time.Time // of the token that the caller had before
	open   bool      // the day ended first
}

var errBadToken = errors.New("the token has expired, or the provider does not accept it")

// run asks for a token whenever the last one expires, until ctx ends. It also asks when the trouble is mended,
// so that a token from earlier does not hide an account that no longer works.
func (c *dayCaller) run(ctx context.Context, p *strict.Provider, mended <-chan struct{}) {
	if c.late {
		select {
		case <-mended:
		case <-ctx.Done():
		}
	}
	var gap tokenGap
	var hopeful time.Time // since when the caller can expect a token
	for ctx.Err() == nil {
		asked := time.Now()
		if !c.waits.Swap(true) {
			gap.From, hopeful = asked, asked
		}
		tok, err := c.source.token(ctx, c.member)
		if ctx.Err() != nil {
			break
		}
		if err == nil && (!p.TokenLive(tok.Secret) || !tok.ExpiresAt.After(time.Now())) {
			err = errBadToken
		}
		next := tok.ExpiresAt
		if err == nil {
			gap.To = time.Now()
			c.gaps, gap = append(c.gaps, gap), tokenGap{expiry: tok.ExpiresAt}
			c.waits.Store(false)
		} else {
			c.lastErr, next = err, asked.Add(c.interval(asked.Sub(hopeful), mended == nil))
		}
		select {
		case <-time.After(time.Until(next)):
		case <-mended:
			mended, hopeful = nil, time.Now()
		case <-ctx.Done():
		}
	}
	if c.waits.Load() {
		gap.To, gap.open = time.Now(), true
		c.gaps = append(c.gaps, gap)
	}
}

// slowTries is the time between the tries of a caller that has waited long, but is still within its goal.
const slowTries = 5 * time.Second

// interval returns the time between two tries, which is normally a second. To save processor time, callers ask
// less often while the provider would refuse them anyway, and after they have waited for a long time. The first
// member's caller never slows down.
func (c *dayCaller) interval(waited time.Duration, mended bool) time.Duration {
	switch {
	case c.member == 0 || waited < 3*time.Second:
		return time.Second
	case c.hopeless.Load() || c.refused.Load() && !mended:
		return min(waited, c.idle)
	case waited > c.goal:
		return c.idle / 6
	case waited >= 40*time.Second:
		return slowTries
	}
	return time.Second
}
