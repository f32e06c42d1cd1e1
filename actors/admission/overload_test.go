package admission

import (
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// TestWhatCountsAsOverload checks when callers are refused, with claims and mailboxes that take
// various times.
func TestWhatCountsAsOverload(t *testing.T) {
	const delay = 40 * time.Millisecond
	now := time.Now()
	for _, c := range []struct {
		what                       string
		waiting                    int64
		idle, turn, mailbox, claim time.Duration
		again                      bool // a caller was refused a moment ago
		refused                    bool
	}{
		{"a few wait long", alwaysAdmittedRefreshes - 1, time.Millisecond, 0, 0, time.Minute, false, false},
		{"many wait shortly", 10_000, time.Millisecond, 0, delay / 2, delay / 2, false, false},
		{"many wait shortly, and overload goes on", 10_000, time.Millisecond, 0, delay / 2, delay / 2, true, true},
		{"many wait long", alwaysAdmittedRefreshes, time.Millisecond, 0, delay, delay, false, true},
		{"the processors are busy", alwaysAdmittedRefreshes, time.Millisecond, 2 * delay, 0, 0, false, true},
		{"the disk is always slow", alwaysAdmittedRefreshes, 4 * delay, 0, 0, 4 * delay, false, false},
		{"a node that has just started has a slow disk", alwaysAdmittedRefreshes, 0, 0, 0, 4 * delay, false, false},
		{"a node that has just started is overloaded", alwaysAdmittedRefreshes, 0, 0, 0, noBaselineFactor * delay, false, true},
	} {
		l := Load{idle: c.idle}
		l.waiting.Store(c.waiting)
		if c.again {
			l.refuse(now.Add(-overloadCooldown / 2))
		}
		for _, at := range []time.Time{now.Add(-LoadWindow), now} {
			l.schedLatency.add(c.turn, at)
			l.mailbox.add(c.mailbox, at)
			l.claim.add(c.claim, at)
		}
		if why := l.Refuses(delay, now); (why != nil) != c.refused {
			t.Errorf("%s: refused %v", c.what, why != nil)
		}
	}
}

// TestCallersOfOneAccountCountAsOne lets many callers ask for the same account at the same time.
func TestCallersOfOneAccountCountAsOne(t *testing.T) {
	var l Load
	one, other := model.Ref{Tenant: "acme", ID: "one"}, model.Ref{Tenant: "acme", ID: "other"}
	for i := range 3 {
		if first := l.Join(one); first != (i == 0) {
			t.Errorf("caller %d is the first: %v", i, first)
		}
	}
	if !l.Join(other) {
		t.Error("the callers of two accounts count as one")
	}
	for range 3 {
		l.Leave(one)
	}
	l.Leave(other)
	if len(l.callersByAccount) != 0 || !l.Join(one) {
		t.Errorf("%d accounts are still asked for", len(l.callersByAccount))
	}
}
