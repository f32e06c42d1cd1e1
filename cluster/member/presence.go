package member

import (
	"sync/atomic"
	"time"
)

const (
	// absence is the gap between two rounds of [Member.maintain] that shows a pause of the process.
	absence = maintainEvery * 3 / 2
	// findLeaders is how long a node may need after its start or a pause to hear from the leaders.
	findLeaders = 3 * time.Second
)

// presence notices that the process has not been running. One goroutine calls note, and any may call
// returned. The zero value is a process that has just started.
type presence struct {
	run atomic.Pointer[span] // the latest time for which the process has run without a pause
}

type span struct{ from, to time.Time }

// note records that the process runs now.
func (p *presence) note(now time.Time) {
	next := span{now, now}
	if run := p.run.Load(); run != nil && now.Sub(run.to) <= absence {
		next.from = run.from
	}
	p.run.Store(&next)
}

// returned reports whether the process has started or resumed lately. A request can be handled before note
// is called again, so the gap since the last call counts too.
func (p *presence) returned(now time.Time) bool {
	run := p.run.Load()
	return run == nil || now.Sub(run.to) > absence || now.Sub(run.from) < findLeaders
}

// JustReturned reports whether the node has just started, or has just resumed after a pause. Its replicas may
// then be far behind, and it may not know leaders that the other nodes have long had.
func (m *Member) JustReturned() bool { return m.presence.returned(time.Now()) }
