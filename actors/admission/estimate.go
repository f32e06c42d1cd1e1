package admission

import (
	"cmp"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A caller who finds no free place waits for one, unless the answer would come too late. All functions here are
// called with the lane's lock held.

const (
	// maxExpectedWait leaves a tenth of a caller's time for errors of the estimate.
	maxExpectedWait = model.RefreshWaitTimeout * 9 / 10
	// maxBriefWait bounds the wait for a place of callers who meanwhile occupy the slots for valid tokens between nodes.
	maxBriefWait = time.Second
	// averagedCalls is about how many of the last calls make up the average time.
	averagedCalls = 16
)

var errNoPlaceInTime = model.CauseOverloaded.Refusal(model.ScopeIntegration, time.Second,
	"as many token requests of this integration or tenant are under way as refresh.concurrency allows, and others wait")

// turnover measures how fast a lane's places become free.
type turnover struct {
	// average is how long successful calls have kept their places. The timeouts of one customer's server say nothing
	// about the calls of others.
	average      time.Duration
	lastPlacedAt time.Time
}

func (t *turnover) addSuccess(took time.Duration) {
	t.average = cmp.Or(t.average, took)
	t.average += (took - t.average) / averagedCalls
}

// callTime returns how long a call is expected to take. Before the first answer, and during a stall, the age of the
// newest call is a lower bound.
func (t *turnover) callTime(now time.Time) time.Duration {
	return max(t.average, now.Sub(t.lastPlacedAt))
}

// wouldWaitTooLong reports whether a new caller is to be refused.
func (l *lane) wouldWaitTooLong(p *Permit, now time.Time) bool {
	tenant := p.tenant()
	if l.free() > 0 && l.isWithinShare(tenant, now) {
		return false
	}
	callTime := l.turnover.callTime(now)
	untilPlace := callTime * time.Duration(l.callsAhead(tenant)+1) / time.Duration(max(l.inFlight, 1))
	var longestWait time.Duration // The tenant's calls may hang while those of others succeed.
	if first := l.urgent.first(tenant); first != nil {
		longestWait = now.Sub(first.since)
	}
	if p.request.WaitsBriefly {
		return l.urgent.length > 0 && max(untilPlace, longestWait) > maxBriefWait
	}
	return max(untilPlace+callTime, longestWait) > maxExpectedWait
}

// callsAhead estimates how many queued calls get a place before a tenant's new caller.
func (l *lane) callsAhead(tenant string) int {
	rounds := len(l.urgent.byTenant[tenant]) + 1
	callers := min(l.urgent.length, rounds*len(l.urgent.turns))
	return callers + min(l.scheduled.length, callers/callersPerOverdue)
}
