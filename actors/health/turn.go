package health

import (
	"time"

	"github.com/grantd/grantd/internal/model"
)

// headStart is for how long after a pause the longest overdue account has the probe to itself. Its shard must come
// back within that time.
const headStart = 250 * time.Millisecond

// turn keeps the next probe for the longest overdue account that any shard has asked about. A failure moves an
// account's entry to the back, so the accounts take turns. If they raced, failing ones could win each time.
// A shard reports an account that has not failed as longer overdue than all accounts that have.
type turn struct {
	due   time.Time // that account's entry in the schedule
	until time.Time
	cause model.Cause
}

// wait returns why an account whose entry is at due must wait, or nil. pause is what stops all accounts, and may be nil.
func (t *turn) wait(due time.Time, pause *model.Unavailable, now time.Time) *model.Unavailable {
	isFirst := !due.After(t.due) || !now.Before(t.until)
	switch {
	case pause != nil && isFirst:
		*t = turn{due: due, until: now.Add(pause.RetryAfter + headStart), cause: pause.Cause}
	case pause == nil && !isFirst:
		return t.cause.Refusal(model.ScopeIntegration, t.until.Sub(now), "another account is the next probe")
	case pause == nil && t.until.Sub(now) > headStart: // The pause has ended early, and the account may have nothing to send.
		t.until = now.Add(headStart)
	}
	return pause
}
