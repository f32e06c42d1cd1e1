package connect

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A person whose flow has failed, who has not allowed everything, or who is offered the wrong organisations can start
// again from the page that says so. The page does not know the link. It has the state of the flow that has finished,
// which works only in that flow's browser.

// againUntil is how long people can start again: as long as they can return from the provider.
func (r *record) againUntil() time.Time { return r.ExpiresAt.Add(FlowTTL) }

// mayStartAgain reports whether the link lets the person start again after a flow that has finished.
func (r *record) mayStartAgain(f *flow, now time.Time) bool {
	if !now.Before(r.againUntil()) || r.Held != nil || r.isComplete() {
		return false
	}
	switch f.Step {
	case stepDone:
		return len(f.Missing) > 0
	case stepDenied, stepFailed:
		return r.UsedAt.IsZero() || f.Completes
	}
	return false
}

// isComplete reports whether a flow has connected the account with all scopes. What other flows lack no longer counts then.
func (r *record) isComplete() bool {
	return slices.ContainsFunc(r.Flows, func(f flow) bool { return f.Step == stepDone && len(f.Missing) == 0 })
}

// startAgain begins another flow after the one with this secret has finished. It uses the same
// variables.
func (c *Connect) startAgain(ctx context.Context, name, secret, browser string) (Started, error) {
	leave, err := c.entering.enter(ctx, name)
	if err != nil {
		return Started{}, err
	}
	defer leave()
	r, _, err := c.load(name)
	if err != nil {
		return Started{}, err
	}
	s := c.snapshot(ctx, name, r, caller{browser: browser, secret: secret}).decide()
	if !s.mayTryAgain {
		return Started{}, c.whyNotAgain(ctx, r, &s)
	}
	if err := c.checkNotEnded(r); err != nil { // The snapshot goes on without the revocations, but a flow must not.
		return Started{}, err
	}
	in, ok := c.integration(r.Integration)
	if !ok {
		return Started{}, &model.Unavailable{Err: model.ErrMisconfigured, Reason: "integration " + r.Integration + " does not exist"}
	}
	if err := in.Pause.Err(); err != nil {
		return Started{}, err
	}
	if s.outcome == OutcomeChoose {
		if r, err = c.withdrawChoice(ctx, name, r); err != nil {
			return Started{}, err
		}
	}
	return c.begin(ctx, name, r, in, browser, flow{Variables: s.flow.Variables, Completes: !r.UsedAt.IsZero()})
}

// whyNotAgain returns the error for a browser that may not start again.
func (c *Connect) whyNotAgain(ctx context.Context, r *record, s *standing) error {
	if !r.UsedAt.IsZero() || s.outcome == OutcomePending {
		return ErrUsed
	}
	if !s.isOwn {
		return ErrNoLink
	}
	if err := c.checkNotEnded(r); err != nil {
		return err
	}
	if s.outcome == OutcomeChanged || c.accountChanged(ctx, r) {
		return ErrAccountChanged
	}
	return ErrExpired
}
