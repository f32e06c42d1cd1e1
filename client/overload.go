package client

import (
	"errors"
	"math/rand/v2"
	"time"

	"github.com/grantd/grantd/wire"
)

// spread lengthens a pause at random by up to extra, so that callers that were refused together do not
// return together.
func spread(pause, extra time.Duration) time.Duration {
	return pause + rand.N(max(extra, 1))
}

// renewalPause returns how long the token is used without asking grantd, after a lookup has failed with err.
func (h *held) renewalPause(err error) time.Duration {
	d := pause(err)
	if CodeOf(err) != wire.CodeOverloaded {
		return d
	}
	spare := h.lifetime - h.age.elapsed() - d
	return spread(d, min(d, spare/2)) // The other half is left for the renewal.
}

// overload is grantd's refusal of a refresh for which it has no capacity. It is immutable.
type overload struct {
	refusal Error
	age     stopwatch
}

// overloadOf returns the overload that err reports, or nil.
func overloadOf(err error, clock *wallClock) *overload {
	e, ok := errors.AsType[*Error](err)
	if !ok || e.Cause != wire.CauseOverloaded || e.RetryAfter <= 0 {
		return nil
	}
	return &overload{*e, startStopwatch(clock)}
}

// active reports whether there is an overload whose Retry-After has not passed.
func (o *overload) active() bool { return o != nil && o.age.within(pause(&o.refusal)) }

// err returns the refusal with a RetryAfter that is spread.
func (o *overload) err() error {
	e := o.refusal
	e.RetryAfter = spread(e.RetryAfter, e.RetryAfter)
	return &e
}
