package schedule

import "time"

// After a provider or a node has stalled, the overdue refreshes would take all processors, and callers with valid
// tokens would wait behind them. While the tokens have time left, the schedule is instead replayed at a multiple of
// its planned pace. That makes no entry later than the one before it.

const (
	// catchUpSpeed is that multiple.
	catchUpSpeed = 2
	// maxCatchUpPause is the longest pause for each task that was begun, so that a small backlog ends soon.
	maxCatchUpPause = 50 * time.Millisecond
)

// catchUp paces the overdue entries of a queue. Those that were planned within minRefreshStep begin together, as a
// batch. The zero value is ready.
type catchUp struct {
	planned, begun time.Time // of the first entry of the last batch
	tasks          int       // in that batch
}

// wait returns how long an entry waits for its turn. If that is 0, the entry counts as begun. An entry does not wait
// until it is later than slack.
func (c *catchUp) wait(planned, now time.Time, slack time.Duration) time.Duration {
	if gap := planned.Sub(c.planned); gap >= minRefreshStep {
		turn := c.begun.Add(min(gap/catchUpSpeed, time.Duration(c.tasks)*maxCatchUpPause))
		if turn.After(now) && turn.Sub(planned) < slack {
			return turn.Sub(now)
		}
		*c = catchUp{planned: planned, begun: now}
	}
	c.tasks++
	return 0
}
