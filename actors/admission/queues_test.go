package admission_test

import (
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// overdue returns an account whose refresh is late by some time, and whose token has some time left.
func overdue(tenant string, late, left time.Duration) *model.Account {
	a := client(tenant)
	a.AccessToken, a.NextRefreshAt, a.ExpiresAt = model.Sealed{1}, time.Now().Add(-late), time.Now().Add(left)
	return a
}

func hasPlace(r *refresh) bool { return len(r.decided) > 0 }

// finish ends the refreshes that have got a place, and returns how many those were.
func finish(all []*refresh) (count int) {
	for _, r := range all {
		if hasPlace(r) && <-r.decided == nil {
			defer r.end(succeeded)
			count++
		}
	}
	return count
}

func TestCallersAndTheScheduleShareAProvidersLimit(t *testing.T) {
	const places, s = 100, time.Second
	for _, limits := range []string{`{"concurrency": 1}`, `{"requests_per_second": 250}`} {
		for name, c := range map[string]struct {
			late, left time.Duration // of the scheduled refreshes
			callerLeft time.Duration
			resting    bool // the callers' accounts
			want       int  // of the places, for the schedule
		}{
			"the schedule is on time":          {left: 120 * s, resting: true},
			"a job wakes accounts":             {late: s, left: 100 * s, resting: true, want: 75},
			"a job forces refreshes":           {late: s, left: 100 * s, callerLeft: time.Hour, want: 75},
			"tokens have expired beside a job": {late: time.Hour, left: -s, resting: true, want: 75},
			"callers after an outage":          {late: time.Hour, left: -s},
		} {
			onNode(t, func(t *testing.T, n *node) {
				n.limit(limits)
				first := n.enter(client("a"), requested)
				var callers, refreshes []*refresh
				for range places {
					a := overdue("b", -time.Hour, c.callerLeft)
					a.Resting = c.resting
					callers, refreshes = append(callers, n.enter(a, requested)), append(refreshes, n.enter(overdue("a", c.late, c.left), scheduled))
				}
				first.end(succeeded)
				got := 0
				for others := 0; got+others < places; wait(time.Millisecond) {
					if finish(callers) > 0 {
						others++
					} else {
						got += finish(refreshes)
					}
				}
				if got != c.want {
					t.Errorf("%s, %s: the schedule gets %d of %d places, want %d", limits, name, got, places, c.want)
				}
			})
		}
	}
}

func TestQueueOfAStalledProviderIsPacedOnlyWhereThatDoesNoHarm(t *testing.T) {
	const count, ms = 100, time.Millisecond
	for name, c := range map[string]struct {
		step, left time.Duration // between the planned times, and until the tokens expire
		limits     string
		want       time.Duration // until the queue is empty
	}{
		"tokens with time left":      {step: 20 * ms, left: time.Minute, want: count * 20 * ms / 2},
		"expired tokens":             {step: 20 * ms},
		"a provider with limits":     {step: 20 * ms, left: time.Minute, limits: `{"concurrency": 1}`},
		"all planned for one moment": {left: time.Minute},
	} {
		onNode(t, func(t *testing.T, n *node) {
			if n.controller.Policy.Concurrency = 1; c.limits != "" {
				n.limit(c.limits)
			}
			stalled := n.enter(client("a"), scheduled)
			var queued []*refresh
			for i := range time.Duration(count) {
				queued = append(queued, n.enter(overdue("a", 10*time.Second-i*c.step, c.left), scheduled))
			}
			begun := time.Now()
			stalled.end(succeeded)
			for _, r := range queued {
				<-r.decided
				caller := n.enter(client("b"), requested)
				if r.end(succeeded); finish([]*refresh{caller}) == 0 {
					t.Fatalf("%s: a caller waits for the backlog", name)
				}
				onTime := n.enter(overdue("c", 0, time.Minute), scheduled)
				if !slices.ContainsFunc(queued, hasPlace) && !hasPlace(onTime) {
					t.Fatalf("%s: another tenant's refresh waits for the backlog", name)
				}
				onTime.Release()
			}
			if took := time.Since(begun); (took - c.want).Abs() > 100*ms {
				t.Errorf("%s: the queue is empty after %v, want %v", name, took, c.want)
			}
		})
	}
}
